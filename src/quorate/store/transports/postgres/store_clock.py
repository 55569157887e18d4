"""Relates the store's time and the database's wall clock to this process's monotonic clock.

With each entry, the database advances the store's time by as much as its wall clock has advanced
since the previous entry. A step backwards therefore only loses time, and leases last longer.

A step forwards is dangerous. If an operator sets the clock ahead by a minute, the next entry would
expire all leases while their holders still relied on them. PostgreSQL has no monotonic clock, so
each append carries a limit from the monotonic clock of its author, and the database discards the
time beyond it. That protects the store unless the first append after the step comes from a process
that has connected only since the step.
"""

from quorate._util import clock
from quorate.store.transports.postgres.table import Head

STEP_MAX_MS = 250
"""How far the store's time may run ahead of this process's expectation. An append that is delayed
for longer loses the excess, which is safe."""
RATE_MAX = 1.01
"""The maximum rate of the database's clock, relative to that of this process."""


class StoreClock:
    """What this process knows of the time in the database. Local times are from `clock.now()`.

    Attributes:
        has_stepped: Whether the database's clock has been set since the latest entry. An entry
            should be appended now, to limit the step or to let the store's time advance again.
    """

    def __init__(self) -> None:
        self.has_stepped = False
        self._trusted: tuple[int, float] | None = None  # a store's time, and a local time before it
        self._head: Head | None = None
        self._received_at = 0.0

    @property
    def now_max_ms(self) -> int | None:
        """The highest value that the store's time can have now, unless a clock was set."""
        if self._trusted is None:
            return None
        store_ms, sent_at = self._trusted
        return store_ms + int(1000 * RATE_MAX * (clock.now() - sent_at)) + STEP_MAX_MS

    def observe(self, head: Head, sent_at: float) -> None:
        """Take note of the response to a request that was sent at this local time."""
        self._received_at = clock.now()
        self._head = head
        limit_ms = self.now_max_ms
        # A step that is already in the log cannot be undone, so it becomes the new basis.
        is_ahead = limit_ms is not None and head.now_ms <= limit_ms < head.current_ms
        if not is_ahead:
            self._trusted = head.current_ms, sent_at
        self.has_stepped = is_ahead or head.clock_ms < head.appended_ms

    def database_ms(self, local_ms: int) -> int:
        """The reading of the database's wall clock at a local time, or a little less."""
        assert self._head is not None
        return self._head.clock_ms + local_ms - int(1000 * self._received_at)

    def local_time(self, store_ms: int) -> float:
        """The local time at which the store's time will have passed this value."""
        assert self._head is not None
        return self._received_at + (store_ms + 1 - self._head.current_ms) / 1000
