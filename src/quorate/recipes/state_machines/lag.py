"""Notices a copy that applies entries more slowly than they arrive."""

import asyncio

from quorate.recipes.state_machines.log import MachineLog
from quorate.store.health.problems import HealthReason
from quorate.store.transports.watch import WatchBuffer

LAG_S = 2.0
"""A copy lags if it has not applied a change this long after the change has arrived."""


class LagMonitor:
    """Measures how long changes wait in the buffer of a watch, and reports a long wait."""

    def __init__(self, log: MachineLog) -> None:
        self._health = log.core.health.indicator(str(log))
        self._loop = asyncio.get_running_loop()
        self._target = 0  # the newest revision that had arrived at `_marked_at`
        self._marked_at = 0.0

    def measure(self, watch: WatchBuffer, revision: int) -> float:
        """Return a lower bound of the lag in seconds, after `revision` was applied."""
        now = self._loop.time()
        if not watch.changes:
            self._target = 0
            self._health.recover()
            return 0.0
        if revision >= self._target:
            if now - self._marked_at <= LAG_S:
                self._health.recover()
            self._target, self._marked_at = watch.changes[-1].revision, now
        lag_s = now - self._marked_at
        if lag_s > LAG_S:
            self._health.report(
                HealthReason.OBJECT_LAGGING,
                f"this copy is {len(watch.changes):,} changes and at least {lag_s:.0f} s behind",
                "give this process more CPU time, or make the commands cheaper",
            )
        return lag_s

    def restart(self) -> None:
        """Measure from scratch, because the copy skips the changes that have been waiting."""
        self._target = 0

    def close(self) -> None:
        """Stop reporting the lag as a health problem."""
        self._health.close()
