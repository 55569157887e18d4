"""Forwarding of decisions: a replica executes a batch that f + 1 others report as committed.

A faulty primary can leave f correct replicas out, and the others see no reason to replace it. If it
also withholds its own replies, a client that needs a quorum of replies waits forever. Forwarding
lets the excluded replicas keep up. It also helps a replica that has left the view alone.
Fetching the state instead would cost too much with a real store.

Source: Berger, Reiser and Bessani, Making Reads in BFT State Machine Replication Fast,
Linearizable, and Live, SRDS 2021.

Differences: votes have no signatures here, so f + 1 equal reports take the place of one proof; a
replica asks when it has stalled, and for several decisions at once.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId, Threshold

FORWARDED_MAX = 16
"""The maximum number of decisions that a replica gets for one request."""


class Decisions(msgspec.Struct, frozen=True, gc=False):
    """What a replica knows to be committed above its stable checkpoint, and who has asked for it.

    Attributes:
        known: The digest of the committed batch at each sequence number.
        reports: The digests that other replicas have forwarded, until f + 1 agree.
        askers: The sequence number up to which each replica has asked.
        asked: The sequence number up to which this replica has asked.
        checked: The last executed sequence number at the time of the last check for a stall.
    """

    known: Map[int, bytes] = Map()
    reports: Map[tuple[int, NodeId], bytes] = Map()
    askers: Map[NodeId, int] = Map()
    asked: int = 0
    checked: int = 0

    def decide(self, seq: int, digest: bytes) -> Self:
        """Note that a batch is committed."""
        return replace(self, known=self.known.put(seq, digest))

    def report(self, weak: Threshold, src: NodeId, seq: int, digest: bytes) -> Self:
        """Note that `src` has forwarded a batch, which counts as committed after f + 1 reports."""
        reports = self.reports.put((seq, src), digest)
        reporters = frozenset(node for node in weak.nodes if reports.get((seq, node)) == digest)
        if not self.is_convincing(weak, reporters):
            return replace(self, reports=reports)
        reports = reports.drop([(seq, node) for node in weak.nodes if (seq, node) in reports])
        return replace(self, reports=reports).decide(seq, digest)

    def is_convincing(self, weak: Threshold, reporters: frozenset[NodeId]) -> bool:
        """Return whether at least one of these replicas is correct."""
        # A forwarded decision carries no proof. If one report were enough, the faulty r1 could
        # leave r4 out, wait for it to ask, and make it execute a batch that nobody has committed.
        return weak.won(reporters)

    def without(self, node: NodeId) -> Self:
        """Forget the reports of a replica."""
        reported = [key for key in self.reports if key[1] == node]
        return replace(self, reports=self.reports.drop(reported))

    def asked_by(self, src: NodeId, executed: int) -> Self:
        """Note that a replica wants the decisions after the one that it has `executed`."""
        return replace(self, askers=self.askers.put(src, executed + FORWARDED_MAX))

    def waiting_for(self, seq: int) -> tuple[NodeId, ...]:
        """Return the replicas that have asked for a decision before it was made."""
        return tuple(n for n, last in self.askers.sorted() if last - FORWARDED_MAX < seq <= last)

    def above(self, stable: int) -> Self:
        """Drop the decisions and reports up to the stable checkpoint's sequence number."""
        known = self.known.drop([seq for seq in self.known if seq <= stable])
        reports = self.reports.drop([key for key in self.reports if key[0] <= stable])
        return replace(self, known=known, reports=reports)
