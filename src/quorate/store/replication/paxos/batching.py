"""Decides when the next round of batched requests starts, and detects rounds that have stalled."""

from quorate._util.histogram import Histogram

DELAY_S_MIN = 0.001
DELAY_S_MAX = 0.002
"""The bounds of the time for which a round waits for more requests."""
STALLED_S_MIN = 0.5
STALLED_FACTOR = 4
"""A round has stalled after this many times the usual duration, but not before STALLED_S_MIN."""
STUCK_S = 3.0
"""How long a round may take before the leader asks another replica to take over."""


class Batcher:
    """Times rounds of the protocol, each of which carries all requests that have arrived.

    Many clients send their next request as soon as they get a response, but those requests arrive
    one by one. A round costs every replica more than a few requests do, and later requests would
    have to wait for it to finish. So a round starts only when as many requests as last time have
    arrived, or after a short delay. All times are in seconds, on the caller's clock.

    Args:
        latency: Records the duration of each round, once for each request in it.

    Attributes:
        stalled: Whether the round is taking so much longer than usual that the other replicas may
            have elected a new leader, because of a stuck disk or a partition. Set by `check`.
    """

    def __init__(self, latency: Histogram) -> None:
        self.stalled = False
        self._latency = latency
        self._began: float | None = None  # None between rounds
        self._usual_s = 0.0  # a moving average of the duration
        self._expected = 0  # how many requests the next round waits for
        self._wait_until = 0.0
        self._reported_stuck = 0.0

    def begin(self, now: float) -> None:
        """Record the start of a round."""
        self._began = now

    def end(self, now: float, completed: int, waiting: int) -> None:
        """Record that a round has completed some requests, and that `waiting` more have arrived."""
        took_s = 0.0 if self._began is None else now - self._began
        self._began = None
        self.stalled = False
        self._latency.observe(took_s, completed)
        self._usual_s += (took_s - self._usual_s) / 4
        self._expected = completed + waiting
        self._wait_until = now + min(max(took_s, DELAY_S_MIN), DELAY_S_MAX)

    def expect(self, requests: int) -> None:
        """Let the next round wait for at least this many requests, within the usual delay."""
        self._expected = max(self._expected, requests)

    def delay_s(self, now: float, waiting: int) -> float:
        """Return how long to wait for more requests, given that `waiting` have already arrived.

        A result of 0 means that the round should begin now.
        """
        return 0.0 if waiting >= self._expected else max(self._wait_until - now, 0.0)

    def check(self, now: float, disk_s: float = 0.0) -> None:
        """Set `stalled` to whether the current round is taking much longer than usual.

        Slow disks explain `disk_s` seconds. Without that allowance, a healthy leader would send its
        clients away whenever a few quick rounds were followed by an ordinary one.
        """
        longest_s = max(STALLED_S_MIN, STALLED_FACTOR * self._usual_s, disk_s)
        self.stalled = self._began is not None and now - self._began > longest_s

    def report_stuck(self, now: float, disk_s: float = 0.0) -> bool:
        """Return whether the current round should now be reported as stuck.

        The round is first allowed `disk_s` seconds for slow disks. After that, this method returns
        True once for every STUCK_S seconds that pass.
        """
        if self._began is None or now - max(self._began + disk_s, self._reported_stuck) < STUCK_S:
            return False
        self._reported_stuck = now
        return True
