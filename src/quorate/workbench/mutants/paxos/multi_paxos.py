"""Mutants of Multi-Paxos."""

from functools import partial

from quorate.kernel import Ballot, Context, Flexible, Map, NodeId, Threshold, World
from quorate.protocols.paxos import multi_paxos
from quorate.protocols.paxos.multi_paxos import Replica, ReplicaState, Vote
from quorate.workbench import mutants


def small_or_main(
    small: bool = True,
    rounds: int = 1,
    truncate: int = 0,
    second: tuple[NodeId, ...] = ("n2", "n3"),
    clients: int = 2,
    values: int = 20,
    every: int = 4,
) -> World:
    """Build a world with two competing leaders, or the main world if `small` is false.

    `clients`, `values` and `every` apply only to the main world, where `every` is the number of
    slots between truncations of the log. The shrinker lowers these settings to shorten a trace.
    """
    if small:
        return multi_paxos.rivals(rounds=rounds, truncate=truncate, second=second)
    return multi_paxos.world(clients=clients, values=values, truncate=every)


mutant = partial(mutants.mutant, world=small_or_main, at_large={"small": False})


@mutant(breaks="log agreement", crashes=1)
class ForgetsVotes(Replica):
    """A replica's votes do not survive a crash."""

    votes: Map[int, Vote] = Map()
    decided: int = 0


@mutant(breaks="log agreement", crashes=1)
class ForgetsPromise(Replica):
    """A replica's promise does not survive a crash."""

    promised: Ballot = Ballot()


@mutant(breaks="log agreement")
class IgnoresVotes(Replica):
    """A new leader ignores the votes that promises report."""

    def on_promise(self, ctx: Context, src: NodeId, m: multi_paxos.Promise) -> None:
        Replica.on_promise(self, ctx, src, multi_paxos.Promise(m.ballot, (), m.acceptor))


@mutant(breaks="log agreement")
class PromiseOmitsDecidedSlots(Replica):
    """A promise omits slots that its sender has decided."""

    def on_prepare(self, ctx: Context, src: NodeId, m: multi_paxos.Prepare) -> None:
        after = max(m.after, self.decided)
        Replica.on_prepare(self, ctx, src, multi_paxos.Prepare(m.ballot, after))


@mutant(breaks="log agreement", truncate=1)
class PromiseOmitsTruncatedSlots(Replica):
    """A promise omits slots that its sender has truncated."""

    def on_prepare(self, ctx: Context, src: NodeId, m: multi_paxos.Prepare) -> None:
        after = max(m.after, self.snapshot.slot)
        Replica.on_prepare(self, ctx, src, multi_paxos.Prepare(m.ballot, after))


@mutant(breaks="log agreement")
class AcceptsBelowPromise(Replica):
    """A replica accepts ballots lower than its promise."""

    def on_accept(self, ctx: Context, src: NodeId, m: multi_paxos.Accept) -> None:
        if m.ballot < self.promised and m.slot > self.snapshot.slot:
            self.votes = self.votes.put(m.slot, Vote(m.ballot, m.value))
            return ctx.send(src, multi_paxos.Accepted(m.ballot, m.slot, self.me))
        Replica.on_accept(self, ctx, src, m)


@mutant(breaks="log agreement", second=("n1", "n2", "n3"))
class DecidesVotesOfOldBallots(Replica):
    """A vote of an older ballot is taken as decided."""

    def learn(self, ctx: Context, ballot: Ballot, decided: int) -> None:
        while self.decided < decided:
            vote = self.votes.get(self.decided + 1)
            if vote is None:
                return
            self.decide(ctx, self.decided + 1, vote)


@mutant(breaks="log agreement", rounds=2)
class CountsOldPromises(Replica):
    """A leader counts promises for its earlier ballots."""

    def on_promise(self, ctx: Context, src: NodeId, m: multi_paxos.Promise) -> None:
        if self.state is ReplicaState.CANDIDATE:
            m = multi_paxos.Promise(self.ballot, m.votes, m.acceptor)
        Replica.on_promise(self, ctx, src, m)


@mutant(breaks="log agreement")
class QuorumTooSmall(Replica):
    """One acceptance is enough to decide."""

    def __post_init__(self) -> None:
        too_few = Threshold(self.quorums.phase2.nodes, 1)
        self.quorums = Flexible(self.quorums.phase1, too_few)
