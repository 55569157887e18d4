"""Counts of durations in buckets, cheap enough to keep for each fsync."""

from bisect import bisect_left

BOUNDS_S = tuple(0.00025 * 2**power for power in range(18))
"""The upper bound of each bucket: from 0.25 ms to 33 s. They include the bounds of etcd."""


class Histogram:
    """The distribution of a duration.

    Attributes:
        counts: How many durations fell into each bucket. The last one has no upper bound.
        sum_s: Their sum.
    """

    def __init__(self) -> None:
        self.counts = [0] * (len(BOUNDS_S) + 1)
        self.sum_s = 0.0

    @property
    def count(self) -> int:
        """How many durations there were."""
        return sum(self.counts)

    def observe(self, duration_s: float, times: int = 1) -> None:
        """Record `times` occurrences of a duration."""
        self.counts[bisect_left(BOUNDS_S, duration_s)] += times
        self.sum_s += duration_s * times
