"""Mutants of Dynamic Paxos Commit."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.properties.commit import Began, Outcome
from quorate.protocols.commit import paxos_commit
from quorate.protocols.commit.dynamic_paxos_commit import (
    Join,
    Joined,
    Participant,
    Registrar,
    Transaction,
)
from quorate.protocols.commit.paxos_commit import Values
from quorate.workbench import mutants

mutant = partial(mutants.mutant, crashable=frozenset(), at_large={"rounds": 0})


@mutant(breaks="AC3 unanimity")
class AllowsLateJoins(Registrar):
    """Participants may join after acceptors have voted on the set of participants."""

    def on_join(self, ctx: Context, src: NodeId, m: Join) -> None:
        self.joined |= {src}
        ctx.output(Began(frozenset({src})))
        ctx.send(src, Joined())


@mutant(
    breaks="AC1 agreement", participants=1, leaders=2, crashes=2, crashable=frozenset({"reg", "a1"})
)
class ForgetsMembers(Registrar):
    """A restarted registrar may choose another set of participants in the same ballot."""

    members: tuple[NodeId, ...] | None = None


@mutant(breaks="AC1 agreement")
class WorksBeforeJoining(Participant):
    """A participant works, and may abort, before it is registered."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.join(ctx)
        paxos_commit.Participant.on_start(self, ctx, recovered)


@mutant(breaks="AC3 unanimity", crashable=None)
class IgnoresMissingVotes(Transaction, frozen=True, cache_hash=True, gc=False):
    """Acceptors and leaders wait only for the participants that have voted."""

    def verdict(self, votes: Values) -> Outcome | None:
        """The outcome for the participants that have voted."""
        known = dict(votes)
        members = [
            known[participant] for participant in self.concerned(votes) if participant in known
        ]
        if not members:
            return None
        return Outcome.ABORTED if "aborted" in members else Outcome.COMMITTED


@mutant(breaks="AC1 agreement")
class AbortsWhilePrepared(Participant):
    """A prepared participant that receives nothing aborts."""

    def inquire(self, ctx: Context) -> None:
        self.end(ctx, Outcome.ABORTED)
