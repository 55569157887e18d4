"""Mutants of Paxos."""

from functools import partial

import msgspec

from quorate.kernel import (
    Ballot,
    Context,
    Flexible,
    Network,
    NodeId,
    Threshold,
    World,
    at_rest,
)
from quorate.properties.consensus import Decided
from quorate.protocols.paxos import paxos
from quorate.protocols.paxos.paxos import Accepted, Acceptor, Phase, Proposer, Vote
from quorate.workbench import mutants

decided_at_rest = at_rest("decided at rest", lambda state: any(state.outputs(Decided)))
"""When nothing further can happen, some node has decided."""


def rivals(proposers: int = 2, acceptors: int = 3, rounds: int = 1) -> World:
    """Build a world in which each proposer contacts only one majority of the acceptors.

    p1 leads up to `rounds` rounds, and every other proposer leads one.
    """
    base = paxos.small(proposers, acceptors, thrifty=True)
    first = base.processes[0]
    assert isinstance(first, Proposer)
    first.rounds_max = rounds
    return _bounded(base)


def changing_proposal(rounds: int = 2) -> World:
    """Build a world with one proposer, which proposes a different value after a crash."""
    return mutants.swapped(rivals(1, rounds=rounds), FreshValue)


class ProposerPlan(msgspec.Struct, frozen=True):
    """The acceptors that a proposer needs in each phase, and the rounds that it leads."""

    phase1: tuple[NodeId, ...]
    phase2: tuple[NodeId, ...]
    first: int = 1
    last: int = 1


def with_fixed_quorums(asks: tuple[ProposerPlan, ...]) -> World:
    """Build a world with one proposer for each of `asks`, which sets its quorums and rounds."""
    acceptors = {node for ask in asks for node in (*ask.phase1, *ask.phase2)}
    base = paxos.small(len(asks), len(acceptors), learners=0)
    proposers = [process for process in base.processes if isinstance(process, Proposer)]
    for proposer, ask in zip(proposers, asks, strict=True):
        quorums = (Threshold(nodes, len(nodes)) for nodes in (ask.phase1, ask.phase2))
        proposer.quorums = Flexible(*quorums)
        proposer.round = ask.first - 1
        proposer.rounds_max = ask.last
    return _bounded(base)


def _bounded(base: World) -> World:
    """Record the rounds that each proposer may lead in the world's `bounds`."""
    proposers = (process for process in base.processes if isinstance(process, Proposer))
    bounds = (
        f"{p.me} begins with round {p.round + 1} and stops after round {p.rounds_max}"
        for p in proposers
    )
    return msgspec.structs.replace(base, bounds=tuple(bounds))


LOW_VOTE_AFTER_A_HIGH_ONE = (
    ProposerPlan(("a2", "a3"), ("a2", "a3")),
    ProposerPlan(("a1", "a3"), ("a1", "a2")),  # a2 votes without having promised
    ProposerPlan(("a2", "a3"), ("a2", "a3")),
)
TWO_VOTES_REPORTED = (
    ProposerPlan(("a1", "a2"), ("a1", "a2")),
    ProposerPlan(("a2", "a3"), ("a2", "a3")),
    ProposerPlan(("a1", "a3"), ("a1", "a3")),
)
# One promise is a quorum where every acceptor must accept.
TWO_ROUNDS_OF_ONE = (
    ProposerPlan(("a2",), ("a1", "a2"), last=2),
    ProposerPlan(("a2",), ("a1", "a2")),
    ProposerPlan(("a1",), ("a1", "a2"), first=2, last=2),
)

mutant = partial(mutants.mutant, world=rivals, at_large={"rounds": 0})


@mutant(breaks="agreement", crashes=1)
class ForgetsVote(Acceptor):
    """An acceptor's vote does not survive a crash."""

    vote: Vote | None = None


@mutant(breaks="agreement", crashes=1)
class ForgetsPromise(Acceptor):
    """An acceptor's promise does not survive a crash."""

    promised: Ballot = Ballot()


@mutant(breaks="agreement")
class PromisesLowerBallot(Acceptor):
    """An acceptor promises a ballot lower than its promise."""

    def on_prepare(self, ctx: Context, src: NodeId, m: paxos.Prepare) -> None:
        self.promised = m.ballot
        ctx.send(src, paxos.Promise(m.ballot, self.vote))


@mutant(breaks="agreement")
class AcceptsBelowPromise(Acceptor):
    """An acceptor accepts a ballot lower than its promise."""

    def on_accept(self, ctx: Context, src: NodeId, m: paxos.Accept) -> None:
        self.promised = max(self.promised, m.ballot)
        self.vote = Vote(m.ballot, m.value)
        ctx.send(src, Accepted(m.ballot))


@mutant(breaks="agreement", world=with_fixed_quorums, asks=LOW_VOTE_AFTER_A_HIGH_ONE, at_large={})
class AcceptsWithoutRaisingPromise(Acceptor):
    """An acceptor that accepts a ballot does not raise its promise to it."""

    def on_accept(self, ctx: Context, src: NodeId, m: paxos.Accept) -> None:
        promised = self.promised
        Acceptor.on_accept(self, ctx, src, m)
        self.promised = promised


class FreshValue(Proposer):
    """A correct proposer whose client asks for another value after a crash."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            self.value += "'"
        Proposer.on_start(self, ctx, recovered)


@mutant(breaks="agreement", crashes=1)
class ReusesBallot(FreshValue):
    """A proposer's round does not survive a crash."""

    round: int = 0


@mutant(breaks="agreement")
class IgnoresVotes(Proposer):
    """A proposer ignores the votes that promises report."""

    def on_promise(self, ctx: Context, src: NodeId, m: paxos.Promise) -> None:
        # This repeats the original method, so that a report shows the one rule that is missing.
        if m.ballot != self.ballot or self.phase is not Phase.PREPARING:
            return ctx.ignore("not the current round")
        self.promises |= {(src, m.vote)}
        if not self.quorums.phase1.won(frozenset(node for node, _ in self.promises)):
            return
        self.proposal = self.value
        self.phase = Phase.ACCEPTING
        self.promises = frozenset()
        ctx.broadcast(self.quorums.phase2.nodes, paxos.Accept(self.ballot, self.proposal))


@mutant(breaks="agreement", world=with_fixed_quorums, asks=TWO_VOTES_REPORTED, at_large={})
class TakesFirstVote(Proposer):
    """A proposer adopts the first vote that is reported, not the highest."""

    def on_promise(self, ctx: Context, src: NodeId, m: paxos.Promise) -> None:
        if any(vote is not None for _, vote in self.promises):
            m = paxos.Promise(m.ballot, None)
        Proposer.on_promise(self, ctx, src, m)


@mutant(breaks="agreement", rounds=2)
class ReusesPromisesInNextRound(Proposer):
    """A proposer counts promises of its previous round."""

    def prepare(self, ctx: Context) -> None:
        promises = self.promises
        round = self.round
        Proposer.prepare(self, ctx)
        if self.round > round:
            self.promises = promises


@mutant(breaks="agreement", rounds=2)
class CountsOldPromises(Proposer):
    """A proposer counts promises for earlier ballots that arrive late."""

    def on_promise(self, ctx: Context, src: NodeId, m: paxos.Promise) -> None:
        Proposer.on_promise(self, ctx, src, paxos.Promise(self.ballot, m.vote))


@mutant(breaks="agreement")
class ProposesTwoValuesInOneBallot(Proposer):
    """A proposer chooses its value again when a late promise arrives."""

    def on_promise(self, ctx: Context, src: NodeId, m: paxos.Promise) -> None:
        if m.ballot == self.ballot and self.phase is Phase.ACCEPTING:
            self.proposal = m.vote.value if m.vote else self.value
            return ctx.broadcast(
                self.quorums.phase2.nodes, paxos.Accept(self.ballot, self.proposal)
            )
        Proposer.on_promise(self, ctx, src, m)


@mutant(
    breaks="agreement",
    world=with_fixed_quorums,
    asks=TWO_ROUNDS_OF_ONE,
    network=Network.MULTISET,
    at_large={},
)
class ReusesAcceptancesInNextRound(Proposer):
    """A proposer counts acceptances of its previous round."""

    def prepare(self, ctx: Context) -> None:
        accepted = self.accepted
        round = self.round
        Proposer.prepare(self, ctx)
        if self.round > round:
            self.accepted = accepted


@mutant(
    breaks="agreement",
    world=with_fixed_quorums,
    asks=TWO_ROUNDS_OF_ONE,
    network=Network.MULTISET,
    at_large={},
)
class CountsOldAcceptances(Proposer):
    """A proposer counts acceptances of earlier ballots that arrive late."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        Proposer.on_accepted(self, ctx, src, Accepted(self.ballot))


@mutant(breaks="validity", crashes=1)
class CountsAcceptancesAfterCrash(Proposer):
    """A restarted proposer counts acceptances of the round that it lost in the crash."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if m.ballot == self.ballot:
            self.phase = Phase.ACCEPTING
        Proposer.on_accepted(self, ctx, src, m)


@mutant(
    breaks="decided at rest",
    proposers=1,
    properties=(*paxos.PROPERTIES, decided_at_rest),
    at_large={},
)
class GivesUpOnDuplicates(Proposer):
    """A proposer takes a duplicate reply for a rejection."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if src in self.accepted:
            self.phase = Phase.IDLE  # taken for a pre-emption
        else:
            Proposer.on_accepted(self, ctx, src, m)


@mutant(
    breaks="dynamic uniformity",
    world=changing_proposal,
    crashes=1,
    properties=(paxos.dynamic_uniformity, *paxos.PROPERTIES),
)
class DecidesBeforeMajorityAccepts(FreshValue):
    """A proposer decides its value before a majority has accepted it."""

    def on_promise(self, ctx: Context, src: NodeId, m: paxos.Promise) -> None:
        phase = self.phase
        Proposer.on_promise(self, ctx, src, m)
        if phase is not self.phase:
            ctx.output(Decided(self.proposal))


@mutant(breaks="agreement", world=paxos.flexible, phase1=1, phase2=1)
class QuorumTooSmall:
    """Quorums need not intersect."""
