"""Decides whether a copy gets the entries of other processes at once, or in batches.

The store holds back the changes of a *paced* watch until its next response to the client. So a task
that waits for the result of its own request needs nothing from this module. A task that waits for
another process must declare a *demand*. ADR 99 has the reasons.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import random
from collections import deque
from collections.abc import Iterator
from weakref import WeakSet

from quorate.recipes.keys.core import ClientCore
from quorate.store.transports.watch import WatchBuffer

BUSY_ENTRIES = 5
BUSY_INTERVALS = 1.5
"""An object is busy if BUSY_ENTRIES entries of other processes, for which no task has waited, have
arrived within this many refresh intervals. With fewer entries, refreshes would save nothing."""
REFRESH_SHARES = (0.8, 0.95)
"""A refresh begins after a random share of the interval in this range. That leaves time for the
response, and keeps the processes from all refreshing at the same moment."""


class Pacer:
    """Paces the watch of a busy object, and refreshes the copy while the watch is paced.

    Args:
        core: The store.
        interval_s: How far the copy may lag behind. With 0, the watch is never paced.
    """

    def __init__(self, core: ClientCore, interval_s: float) -> None:
        self._core = core
        self._interval_s = interval_s
        self._loop = asyncio.get_running_loop()
        self._watch: WatchBuffer | None = None
        self._arrivals = deque([-math.inf] * BUSY_ENTRIES, BUSY_ENTRIES)
        self._demands = WeakSet[object]()
        self._postponed_until = math.inf
        self._timer: asyncio.TimerHandle | None = None

    @property
    def is_paced(self) -> bool:
        """Whether the store may be holding back entries."""
        return self._watch is not None and self._watch.is_paced

    # For the tasks that wait.

    def add_demand(self, owner: object) -> None:
        """Get each entry at once, until `remove_demand` or until the owner is garbage-collected."""
        self._demands.add(owner)
        # The count starts again, so that a task that waits in a loop causes no request each time.
        self._arrivals.extend([-math.inf] * BUSY_ENTRIES)
        self._update()

    def remove_demand(self, owner: object) -> None:
        """End the demand of an owner, if it has one."""
        self._demands.discard(owner)

    @contextlib.contextmanager
    def demand(self) -> Iterator[None]:
        """Get each entry at once during a `with` block. A task must not nest such blocks."""
        self.add_demand(task := asyncio.current_task())
        try:
            yield
        finally:
            self.remove_demand(task)

    @contextlib.contextmanager
    def postponed(self, delay_s: float) -> Iterator[None]:
        """Treat the object as busy, and refresh after a delay unless the `with` block has ended.

        This is for the one task that knows that many entries will come before it needs any.
        """
        self._postponed_until = self._loop.time() + delay_s
        try:
            self._count(BUSY_ENTRIES)
            yield
        finally:
            self._postponed_until = math.inf

    # For the follower.

    def note_batch(self, watch: WatchBuffer, foreign_entries: int) -> None:
        """Note that the copy has applied all that has arrived, with so many entries of others."""
        self._watch = watch
        if foreign_entries or watch.is_paced:
            self._count(foreign_entries)

    def detach(self) -> None:
        """Forget the watch, because it has ended."""
        self._watch = None
        self._update()

    # Decisions.

    def _count(self, entries: int) -> None:
        if not self._demands:
            self._arrivals.extend([self._loop.time()] * min(entries, BUSY_ENTRIES))
            self._update()

    def _update(self, *, refreshes: bool = False) -> None:
        """Pace the watch exactly if the object is busy, and set the time of the next refresh."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if (watch := self._watch) is None:
            return

        now = self._loop.time()
        is_busy = now - self._arrivals[0] < BUSY_INTERVALS * self._interval_s
        if refreshes or is_busy != watch.is_paced:
            self._core.pace_watch(watch, is_paced=is_busy)
        if watch.is_paced:
            due = now + random.uniform(*REFRESH_SHARES) * self._interval_s
            self._timer = self._loop.call_at(min(due, self._postponed_until), self._refresh)

    def _refresh(self) -> None:
        self._postponed_until = math.inf
        self._update(refreshes=True)
