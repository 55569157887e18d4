"""Decides when requests go through the protocol, and when a leader hangs."""

from __future__ import annotations

HOLD_S = 0.001, 0.002
HANGS_S = 0.5
HANGS_TIMES = 4
STUCK_S = 3.0


class Rounds:
    """Sends requests in rounds, each with all requests that have arrived.

    Many callers ask again as soon as they are answered, but their requests arrive one by one. A
    round costs every replica more than a few requests do, and later requests would have to wait for
    its end. So a round begins only when as many requests as last time have arrived, or after about
    as long as the last round took.

    `hangs` is set by `watch` if a round takes so much longer than usual that the other replicas may
    have a new leader, because the disk is stuck or the links are cut.
    """

    def __init__(self) -> None:
        self._began: float | None = None
        self._until = self._usual_s = self._told = 0.0
        self._expected = 0
        self.hangs = False

    def begin(self, now: float) -> None:
        """Note that a round begins."""
        self._began = now

    def end(self, now: float, answered: int, waiting: int) -> None:
        """Note that the round ended with `answered` requests, and that `waiting` have arrived."""
        took_s = 0.0 if self._began is None else now - self._began
        self._began, self.hangs = None, False
        self._usual_s += (took_s - self._usual_s) / 4
        self._expected = answered + waiting
        least, most = HOLD_S
        self._until = now + min(max(took_s, least), most)

    def wait_s(self, now: float, waiting: int) -> float:
        """How long to wait for more requests than `waiting`; 0 to begin the round."""
        return 0.0 if waiting >= self._expected else max(self._until - now, 0.0)

    def watch(self, now: float) -> None:
        """Check whether the round hangs, and set `hangs`."""
        longest_s = max(HANGS_S, HANGS_TIMES * self._usual_s)
        self.hangs = self._began is not None and now - self._began > longest_s

    def is_stuck(self, now: float) -> bool:
        """Whether the round has hung for STUCK_S, or for as long again since the last True."""
        if self._began is None or now - max(self._began, self._told) < STUCK_S:
            return False
        self._told = now
        return True
