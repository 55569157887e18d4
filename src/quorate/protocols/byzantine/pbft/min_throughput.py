"""The minimum throughput that a primary must sustain.

A faulty primary that delays each request until just before the view timeout is never suspected. So
a primary must reach half of the best throughput of earlier periods, and the requirement rises from
period to period until the primary is replaced. An idle period does not raise the requirement much
above the actual throughput. A period in which nothing at all is executed is left to the view timer,
whose timeout grows until it exceeds the delays of the network. Unlike in the paper, a primary that
serves all requests promptly is not replaced, however few they are.

Source: Clement et al., Making Byzantine Fault Tolerant Systems Tolerate Byzantine Faults, NSDI
2009, section 4.2.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

PERIOD_TIMEOUTS = 2
"""The length of a measurement period, in view timeouts."""
PROMPT_DELAYS = 0.25
"""A request counts as waiting after it has been pending for this fraction of `Clock.delay_ms`."""


class MinThroughput(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The measurement of the primary's throughput in the current period.

    In the methods, `count` is the total number of operations that have ever been executed.

    Attributes:
        count_before: The count when the period began.
        required: The number of operations that the primary must execute in a period.
        was_waiting: Whether requests were waiting as the period began, in this view.
    """

    count_before: int = 0
    required: int = 1
    was_waiting: bool = False

    def is_missed(self, count: int, is_waiting: bool) -> bool:
        """Return whether requests waited at both ends of the period, and too few were executed."""
        return self.was_waiting and is_waiting and 0 < count - self.count_before < self.required

    def adjust(self, count: int, is_waiting: bool) -> Self:
        """Set the required throughput for the next period.

        If the primary has missed the requirement, it is halved for the next primary. Otherwise it
        rises, but is capped at one operation more than this period has executed.
        """
        if self.is_missed(count, is_waiting):
            return replace(self, required=max(self.required // 2, 1))
        executed = count - self.count_before
        raised = max(self.required, executed // 2)
        # After an idle period, the requirement is only just above what was actually executed.
        return replace(self, required=min(raised, executed) + 1)

    def next_period(self, count: int, is_waiting: bool) -> Self:
        """Begin a period."""
        return replace(self, count_before=count, was_waiting=is_waiting)

    def next_view(self) -> Self:
        """Do not judge a new primary by the period in which it took over."""
        return replace(self, was_waiting=False)

    def skip_to(self, count: int) -> Self:
        """Reset after a state transfer, whose skipped operations must not count as throughput."""
        return replace(self, count_before=count, required=1)
