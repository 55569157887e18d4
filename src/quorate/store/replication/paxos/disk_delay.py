"""Extends the timeouts of a replica whose own disk is slow, so that it waits longer for peers.

Heartbeats and their responses wait for the fsyncs of their senders. All disks may become slow at
once, as on shared storage. Without longer timeouts, each new leader would then be deposed before
its first heartbeat was acknowledged, until the protocol's backoff had grown enough. With fsyncs of
a second, no lease would be renewed for half a minute. Replicas with fast disks do not extend their
timeouts, so they still replace a slow leader.
"""

import math
import time
from collections.abc import Callable

SLOW_SYNC_S = 0.1
"""The duration at which an fsync counts as slow. The default timeouts cover faster fsyncs."""
SYNCS_PER_ROUND = 4
"""The number of fsyncs that can delay one round of the protocol.

A request and its response may each wait for the fsync in progress, and for the next fsync.
"""
SYNC_MAX_S = 2.0
"""The maximum time that the timeouts allow for one fsync.

This limit ensures that a leader whose disk hangs still steps down.
"""
DECAY = 0.8
MEMORY_S = 10.0
"""How long a slow fsync keeps the timeouts extended, unless fast fsyncs follow."""


class DiskDelay:
    """Estimates how long fsyncs delay a protocol round, if all disks are like the local disk.

    Args:
        running_s: Returns for how long the present fsync has been running.
    """

    def __init__(self, running_s: Callable[[], float]) -> None:
        self._running_s = running_s
        self._sync_s = 0.0
        self._synced_at = -math.inf

    def on_sync(self, duration_s: float) -> None:
        """Record an fsync. The estimate rises at once, and falls gradually."""
        if duration_s >= SLOW_SYNC_S or self._sync_s >= SLOW_SYNC_S:  # a healthy disk pays nothing
            self._sync_s = max(duration_s, DECAY * self._sync_s)
            self._synced_at = time.monotonic()

    def sync_s(self) -> float:
        """Return the seconds to allow for one fsync; 0 for a healthy disk."""
        return self._allowance_s(self._running_s())

    def _allowance_s(self, running_s: float) -> float:
        is_recent = time.monotonic() < self._synced_at + MEMORY_S
        sync_s = max(running_s, self._sync_s if is_recent else 0.0)
        return 0.0 if sync_s < SLOW_SYNC_S else min(sync_s, SYNC_MAX_S)

    def round_s(self) -> float:
        """Return the seconds to allow for a request and its response."""
        return SYNCS_PER_ROUND * self.sync_s()

    def usual_round_s(self) -> float:
        """Return `round_s` without the fsync that is running, which may never end."""
        return SYNCS_PER_ROUND * self._allowance_s(0.0)
