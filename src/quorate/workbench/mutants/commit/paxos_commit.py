"""Mutants of Paxos Commit."""

from functools import partial

import msgspec

from quorate.kernel import Ballot, Context, NodeId, World
from quorate.properties.commit import Outcome, agreement
from quorate.protocols.commit import paxos_commit
from quorate.protocols.commit.paxos_commit import (
    Accept,
    Accepted,
    Acceptor,
    Leader,
    Participant,
    Value,
    Values,
    Vote,
)
from quorate.workbench import mutants


def duel(rounds: int = 1) -> World:
    """Build a world in which two leaders are about to start competing ballots.

    Only one acceptor knows that the participant has prepared.
    """
    world = paxos_commit.world(participants=1, leaders=2, rounds=rounds, apart=True)
    fields: dict[NodeId, dict[str, object]] = {
        "rm1": {"prepared": True, "inquires": False},
        "a1": {"votes": (("rm1", "prepared"),)},
        **{leader: {"inquiries": 1} for leader in ("l1", "l2")},
    }
    processes = (
        msgspec.structs.replace(process, **fields.get(process.me, {}))
        for process in world.processes
    )
    return msgspec.structs.replace(world, processes=tuple(processes), properties=(agreement,))


mutant = partial(mutants.mutant, faster=True, crashable=frozenset(), at_large={"rounds": 0})


@mutant(breaks="AC1 agreement", crashes=1, crashable=frozenset({"a2"}))
class ForgetsPromise(Acceptor):
    """An acceptor's promise does not survive a crash."""

    promised: Ballot = Ballot()


@mutant(breaks="AC1 agreement", crashes=1, crashable=frozenset({"a2"}))
class ForgetsVotes(Acceptor):
    """An acceptor's votes do not survive a crash."""

    ballot: Ballot = Ballot()
    votes: Values = ()


@mutant(breaks="AC1 agreement")
class VotesBelowPromise(Acceptor):
    """An acceptor votes in ballot 0 although it has promised a higher one."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        promised = self.promised
        self.promised = Ballot()
        Acceptor.on_vote(self, ctx, src, m)
        self.promised = promised


@mutants.mutant(breaks="AC1 agreement", world=duel, at_large={"rounds": 0})
class AcceptsBelowPromise(Acceptor):
    """An acceptor accepts a ballot lower than its promise."""

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        self.promised = min(self.promised, m.ballot)
        Acceptor.on_accept(self, ctx, src, m)


@mutant(breaks="AC3 unanimity")
class PresumesPrepared(Leader):
    """A leader decides prepared for a participant whose vote no acceptor reports."""

    def suitable(self, instance: NodeId, free: Value = "prepared") -> Value:
        return Leader.suitable(self, instance, free)


@mutant(breaks="AC1 agreement")
class AlwaysAborts(Leader):
    """A leader decides aborted for every participant, whatever acceptors report."""

    def suitable(self, instance: NodeId, free: Value = "aborted") -> Value:
        return "aborted"


@mutant(breaks="AC2 stability", faster=False, crashes=1, crashable=frozenset({"l1"}))
class ReusesBallotAfterCrash(Leader):
    """A restarted leader counts promises for its ballot from before the crash."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.asking = recovered
        Leader.on_start(self, ctx, recovered)


@mutant(breaks="AC1 agreement")
class DecidesWithoutQuorum(Participant):
    """A participant decides on the vote of one acceptor."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        self.accepted |= {(acceptor, m.values) for acceptor in self.tx.acceptors.nodes}
        Participant.on_accepted(self, ctx, src, m)


@mutant(breaks="AC1 agreement", crashes=1, crashable=frozenset({"rm1"}))
class ParticipantForgetsVote(Participant):
    """A prepared participant aborts after a crash."""

    prepared: bool = False


@mutant(breaks="AC1 agreement")
class AbortsWhilePrepared(Participant):
    """A prepared participant that receives nothing aborts."""

    def inquire(self, ctx: Context) -> None:
        self.end(ctx, Outcome.ABORTED)
