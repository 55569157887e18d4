"""The message delay that the replicas measure, and to which their timeouts adapt.

Each `Status` message carries the time at which it was sent. Its age on arrival includes the
network, the sender's fsync, and the receiver's backlog and stalls. For each peer, a replica keeps
the highest age, called the peak. It reports the highest of these peaks after discarding the f
highest. It applies the same rule to the reports of all replicas to obtain the delay that it adopts.
All peaks decay, so the timeouts of a cluster that has recovered return to the configured ones.

The duration of requests is deliberately not measured. The primary controls it, and could raise the
timeouts step by step by staying just below them.

Source: Amir et al., Prime: Byzantine Replication under Attack, TDSC 8(4) 2011, which also derives
the bound for the primary from the delays between all replicas.
"""

from collections.abc import Iterable
from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.byzantine.pbft.clock import Clock

HEADROOM = 2
"""A future message delay is assumed to be at most this many times the measured delay."""
GROWTH_MAX = 16
"""The limit of the adapted delay, as a multiple of the configured one."""
DECAY_PERCENT = 1
"""The percentage by which a recorded delay shrinks per status period. It halves in about 14 s."""


class Delays(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The recent message delays, in milliseconds. Delays of 0 are left out.

    Attributes:
        peaks: The longest delay of each peer's messages to this replica.
        reports: The delay that each peer has last reported.
    """

    peaks: Map[NodeId, int] = Map()
    reports: Map[NodeId, int] = Map()

    def observe(self, clock: Clock, peer: NodeId, age_ms: int, reported_ms: int) -> Self:
        """Note the age of a peer's status, and the delay that the peer reports in it."""
        # The age is a difference of two clocks, so only what exceeds the skew is certainly delay.
        limit_ms = GROWTH_MAX * clock.delay_ms // HEADROOM
        peak_ms = max(min(age_ms - clock.skew_ms, limit_ms), self.peaks.get(peer) or 0)
        return type(self)(
            _with(self.peaks, peer, peak_ms), _with(self.reports, peer, min(reported_ms, limit_ms))
        )

    def after(self, periods: int) -> Self:
        """Let all delays decay, including the last report of a replica that is down."""
        return type(self)(_decayed(self.peaks, periods), _decayed(self.reports, periods))

    def without(self, node: NodeId) -> Self:
        """Forget the delays of a replica."""
        return replace(self, peaks=self.peaks.drop([node]), reports=self.reports.drop([node]))

    def measured_ms(self, faults: int) -> int:
        """Return the delay to report: the highest peak after discarding the `faults` highest."""
        return _reached_by_a_correct_one(self.peaks.values(), faults)

    def expected_ms(self, faults: int) -> int:
        """Return the delay that timeouts must allow for. It is 0 in a healthy cluster."""
        reports = (*self.reports.values(), self.measured_ms(faults))
        return HEADROOM * _reached_by_a_correct_one(reports, faults)


def _reached_by_a_correct_one(delays_ms: Iterable[int], faults: int) -> int:
    """Return the highest delay that remains without the `faults` highest ones, or 0."""
    # If the highest delay counted, the faulty primary r1 could backdate its statuses, or report a
    # delay of minutes, and then hold each request for the longest timeout without being replaced.
    # The f + 1 highest delays include one of a correct replica.
    return max(sorted(delays_ms, reverse=True)[faults:], default=0)


def _with(delays_ms: Map[NodeId, int], node: NodeId, delay_ms: int) -> Map[NodeId, int]:
    return delays_ms.put(node, delay_ms) if delay_ms > 0 else delays_ms.drop([node])


def _decayed(delays_ms: Map[NodeId, int], periods: int) -> Map[NodeId, int]:
    percent = 100 - periods * DECAY_PERCENT
    return Map((node, ms * percent // 100) for node, ms in delays_ms.sorted() if ms > 1)
