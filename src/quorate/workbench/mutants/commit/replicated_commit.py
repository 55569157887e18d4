"""Mutants of two-phase commit over a replicated log."""

from functools import partial

from quorate.kernel import Ballot, Context, NodeId
from quorate.properties.commit import Outcome
from quorate.protocols.commit import gray_lamport_commit
from quorate.protocols.commit.gray_lamport_commit import Prepared
from quorate.protocols.commit.paxos_commit import Acceptor, Leader, Value, Values
from quorate.protocols.commit.replicated_commit import Coordinator, Participant
from quorate.workbench import mutants

mutant = partial(mutants.mutant, crashable=frozenset(), at_large={"rounds": 0})
rivals = partial(mutant, participants=1, faults=0, leaders=2)


@mutant(breaks="AC1 agreement")
class AnnouncesBeforeReplicating(Coordinator):
    """The coordinator announces its decision before a quorum has accepted it."""

    def tell(self, ctx: Context, outcome: Outcome) -> None:
        gray_lamport_commit.Coordinator.tell(self, ctx, outcome)
        Coordinator.tell(self, ctx, outcome)


@rivals(breaks="AC1 agreement", crashes=2, crashable=frozenset({"tm", "a1"}))
class DecidesAgainAfterCrash(Coordinator):
    """A restarted coordinator decides again in the same ballot."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        gray_lamport_commit.Coordinator.on_start(self, ctx, recovered)


@mutant(breaks="AC3 unanimity")
class CommitsWithoutAllVotes(Coordinator):
    """The coordinator commits before all participants are prepared."""

    def on_prepared(self, ctx: Context, src: NodeId, m: Prepared) -> None:
        if self.outcome is None:
            self.decide(ctx, Outcome.COMMITTED)


@rivals(breaks="AC1 agreement", crashes=1, crashable=frozenset({"a1"}))
class ForgetsVotes(Acceptor):
    """An acceptor's vote does not survive a crash."""

    ballot: Ballot = Ballot()
    votes: Values = ()


@mutant(breaks="AC3 unanimity")
class PresumesCommit(Leader):
    """A leader that finds no decision commits."""

    def suitable(self, instance: NodeId, free: Value = "prepared") -> Value:
        return Leader.suitable(self, instance, free)


@mutant(breaks="AC1 agreement")
class AbortsWhilePrepared(Participant):
    """A prepared participant that receives nothing aborts."""

    def inquire(self, ctx: Context) -> None:
        self.end(ctx, Outcome.ABORTED)
