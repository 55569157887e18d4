"""Mutants of Chandra and Toueg's consensus."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.consensus.chandra_toueg import Ack, Nack, Node, Propose
from quorate.workbench import mutants

mutant = partial(mutants.mutant, at_large={"rounds": 0})


@mutant(breaks="agreement")
class TakesOldestEstimate(Node):
    """A coordinator proposes the oldest estimate that it received."""

    def hear(self, ctx: Context, node: NodeId, stamp: int, value: str) -> None:
        Node.hear(self, ctx, node, -stamp, value)


@mutant(breaks="agreement")
class ProposesWithoutMajority(Node):
    """A coordinator proposes without estimates of a majority."""

    def hear(self, ctx: Context, node: NodeId, stamp: int, value: str) -> None:
        for other in self.others:
            self.heard |= {(other, -1, "")}
        Node.hear(self, ctx, node, stamp, value)


@mutant(breaks="agreement", rounds=3)
class DoesNotUpdateTimestamp(Node):
    """A node that adopts a proposal does not update its timestamp."""

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        stamp = self.stamp
        Node.on_propose(self, ctx, src, m)
        self.stamp = stamp


@mutant(breaks="agreement")
class AcknowledgesOldRounds(Node):
    """A node acknowledges proposals of rounds that it has left."""

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        if self.decided is None and m.round < self.round:
            return ctx.send(src, Ack(m.round))
        Node.on_propose(self, ctx, src, m)


@mutant(breaks="agreement")
class CountsNacksAsAcks(Node):
    """A coordinator counts rejections as acknowledgements."""

    def on_nack(self, ctx: Context, src: NodeId, m: Nack) -> None:
        Node.on_ack(self, ctx, src, Ack(m.round))


@mutant(breaks="agreement", crashes=1)
class ForgetsRound(Node):
    """A node's round does not survive a crash."""

    round: int = 0


@mutant(breaks="agreement", crashes=1)
class ForgetsEstimate(Node):
    """A node's estimate does not survive a crash."""

    estimate: str = ""
    stamp: int = 0
