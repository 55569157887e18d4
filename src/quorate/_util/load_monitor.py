"""Notices when requests have to wait for a server's processor.

A client sees only that a response is late. The server knows whether the cause is its own load, for
which fewer requests are the remedy, or something else, such as a disk.

See docs/design/clients-and-failover.md#the-backlog-stays-in-the-client.
"""

import asyncio
import math
import time

PROBE_S = 0.01
"""The delay of the timer with which the lag of the event loop is measured."""
LAG_S = 0.005
"""A timer that fires this much too late has had to wait for other work."""
BUSY_S = 0.5
"""For how long a sign of load counts. A busy server may need that long for its next responses."""


class LoadMonitor:
    """A server is busy if a client has had to wait for its turn, or if timers keep being late."""

    def __init__(self) -> None:
        self._busy_at = self._lagged_at = self._responded_at = -math.inf
        self._is_probing = False

    def note_wait(self) -> None:
        """Record that a client has to wait for its turn."""
        self._busy_at = time.monotonic()

    def note_response(self) -> bool:
        """Record a response to a client, and return whether the server is busy."""
        now = time.monotonic()
        # Only responses in quick succession start the timer, so that a single call costs nothing
        # and an idle server stays asleep.
        if now < self._responded_at + PROBE_S and not self._is_probing:
            self._probe(now)
        self._responded_at = now
        return now < self._busy_at + BUSY_S

    def _probe(self, now: float) -> None:
        self._is_probing = True
        asyncio.get_running_loop().call_later(PROBE_S, self._on_timer, now + PROBE_S)

    def _on_timer(self, due: float) -> None:
        self._is_probing = False
        if (now := time.monotonic()) > due + LAG_S:
            if due < self._lagged_at + BUSY_S:
                self._busy_at = now
            else:  # one late timer may be due to a garbage collection or a stalled fsync
                self._probe(now)
            self._lagged_at = now
