"""Adapts a connection's requests to a server whose commits are slow."""

import math

from quorate._util import clock

SLOW_S = 0.4
"""A request that takes longer shows that commits are slow."""
MEMORY_S = 15.0
"""For how long they count as slow, unless a write is fast."""
FLUSH_DELAY_MS = 80
EXTRA_SILENCE_S = 3.0


class FlushPace:
    """What one connection has seen of the duration of commits."""

    def __init__(self) -> None:
        self._slow_until = -math.inf
        self._unknown_until = clock.now() + MEMORY_S

    @property
    def delay_ms(self) -> int:
        """How long a flush waits for the processes that the previous flush has just served."""
        # Without the delay, each request would just miss a flush and take two, and a call that is
        # queued behind another request of its process would take four.
        return FLUSH_DELAY_MS if clock.now() < self._slow_until else 0

    @property
    def extra_silence_s(self) -> float:
        """How much longer than usual the server may be silent."""
        # A commit may wait for the fsyncs of other sessions and then for its own. A process that
        # abandoned each such commit would never complete a write, so a new connection waits longer,
        # too.
        return EXTRA_SILENCE_S if clock.now() < max(self._slow_until, self._unknown_until) else 0.0

    def observe(self, duration_s: float, *, has_appended: bool) -> None:
        """Record a request. One that has appended nothing may have had nothing to flush."""
        if duration_s > SLOW_S:
            self._slow_until = clock.now() + MEMORY_S
        elif has_appended:
            self._slow_until = self._unknown_until = -math.inf
