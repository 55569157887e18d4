"""Mutants of Ben-Or's consensus."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.consensus.ben_or import COIN, Node, Phase, Proposal, Report
from quorate.workbench import mutants

mutant = partial(mutants.mutant, rounds=2, at_large={"rounds": 0})


@mutant(breaks="agreement")
class DecidesOnOneProposal(Node):
    """A node decides on a single proposal."""

    def next_round(self, ctx: Context, value: str) -> None:
        if self.phase is Phase.PROPOSALS:
            return self.decide(ctx, value)
        Node.next_round(self, ctx, value)


@mutant(breaks="agreement")
class ProposesWithoutMajority(Node):
    """A node proposes a value that no majority has reported."""

    def on_report(self, ctx: Context, src: NodeId, m: Report) -> None:
        if self.phase is Phase.REPORTS and m.round == self.round:
            return self.say(ctx, Proposal(m.round, m.value), Phase.PROPOSALS)
        Node.on_report(self, ctx, src, m)


@mutant(breaks="agreement")
class FlipsCoinDespiteProposal(Node):
    """A node flips its coin although it has received a proposal."""

    def next_round(self, ctx: Context, value: str) -> None:
        if self.phase is Phase.PROPOSALS:
            self.phase = Phase.COIN
            return ctx.choose("coin", COIN)
        Node.next_round(self, ctx, value)


@mutant(breaks="agreement")
class CountsAnyRound(Node):
    """A node counts reports of earlier rounds."""

    def on_report(self, ctx: Context, src: NodeId, m: Report) -> None:
        Node.on_report(self, ctx, src, Report(self.round, m.value))


@mutant(breaks="agreement", crashes=1)
class ForgetsSentMessages(Node):
    """A node's messages of the current round do not survive a crash."""

    said: tuple[Report | Proposal, ...] = ()
