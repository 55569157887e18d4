"""Forwarding of decisions: a replica executes a batch that f + 1 others report as committed.

A faulty primary can leave f correct replicas out, and the rest see no reason to replace it. If it
also keeps its own replies back, clients that wait for a quorum wait forever. Forwarding lets those
replicas keep up, and also one that has left the view alone.

Source: Berger, Reiser and Bessani, Making Reads in BFT State Machine Replication Fast,
Linearizable, and Live, SRDS 2021.

Differences: votes have no signatures here, so f + 1 equal reports take the place of one proof; a
replica asks when it has stalled, and for several decisions at once.
"""

from __future__ import annotations

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId, Threshold

FORWARDED_MAX = 16
"""How many decisions a replica gets for asking once."""


class Decisions(msgspec.Struct, frozen=True, gc=False):
    """What a replica knows to be committed above its stable checkpoint, and who has asked for it.

    Attributes:
        known: The digest of the committed batch at each sequence number.
        reports: The digests that other replicas have forwarded, until f + 1 agree.
        askers: The sequence number up to which each replica has asked.
        asked: The one up to which this replica has asked.
        checked: The one that it had executed when it last looked whether it has stalled.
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
        """Note that a replica has forwarded a batch, and decide if enough have."""
        reports = self.reports.put((seq, src), digest)
        reporters = frozenset(node for node in weak.nodes if reports.get((seq, node)) == digest)
        if not self.is_convincing(weak, reporters):
            return replace(self, reports=reports)
        reports = reports.drop([(seq, node) for node in weak.nodes if (seq, node) in reports])
        return replace(self, reports=reports).decide(seq, digest)

    def is_convincing(self, weak: Threshold, reporters: frozenset[NodeId]) -> bool:
        """Return whether one of these replicas is correct."""
        return weak.won(reporters)

    def without(self, node: NodeId) -> Self:
        """Forget the reports of a replica."""
        reported = [key for key in self.reports if key[1] == node]
        return replace(self, reports=self.reports.drop(reported))

    def asked_by(self, src: NodeId, executed: int) -> Self:
        """Note that a replica wants the decisions after the one that it has `executed`."""
        return replace(self, askers=self.askers.put(src, executed + FORWARDED_MAX))

    def waiting_for(self, seq: int) -> tuple[NodeId, ...]:
        """The replicas that have asked for a decision before it was made."""
        return tuple(n for n, last in self.askers.sorted() if last - FORWARDED_MAX < seq <= last)

    def above(self, stable: int) -> Self:
        """Drop what a stable checkpoint makes unnecessary."""
        known = self.known.drop([seq for seq in self.known if seq <= stable])
        reports = self.reports.drop([key for key in self.reports if key[0] <= stable])
        return replace(self, known=known, reports=reports)
