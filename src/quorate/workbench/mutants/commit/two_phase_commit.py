"""Mutants of two-phase commit."""

from quorate.kernel import Context, NodeId
from quorate.properties.commit import Outcome
from quorate.protocols.commit.two_phase_commit import (
    VOTES_TIMEOUT_MS,
    Coordinator,
    Participant,
    Prepare,
    Vote,
    veto,
    world,
)
from quorate.workbench.mutants import mutant


@mutant(breaks="AC2 stability")
class CoordinatorForgetsDecision(Coordinator):
    """The coordinator's decision does not survive a crash."""

    outcome: Outcome | None = None


@mutant(breaks="AC3 unanimity")
class PresumesCommit(Coordinator):
    """A restarted coordinator without a decision commits."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered and self.outcome is None:
            self.outcome = Outcome.COMMITTED
        Coordinator.on_start(self, ctx, recovered)


@mutant(breaks="AC3 unanimity")
class CommitsWithoutAllVotes(Coordinator):
    """The coordinator commits as soon as one participant votes to."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        Coordinator.on_vote(self, ctx, src, m)
        if self.outcome is None:
            self.decide(ctx, Outcome.COMMITTED)


@mutant(breaks="AC3 unanimity")
class CountsDuplicateVotes(Coordinator):
    """The coordinator counts votes, not participants."""

    count: int = 0

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        Coordinator.on_vote(self, ctx, src, m)
        if self.outcome is None:
            self.count += 1
            if self.count == len(self.participants):
                self.decide(ctx, Outcome.COMMITTED)


@mutant(breaks="AC1 agreement", world=veto)
class IgnoresAVeto(Coordinator):
    """The coordinator counts a vote to abort like a vote to commit."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        Coordinator.on_vote(self, ctx, src, Vote(yes=True))


@mutant(breaks="AC2 stability")
class AbortsAfterCommit(Coordinator):
    """The coordinator's timeout stays active after a commit."""

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        Coordinator.decide(self, ctx, outcome)
        if outcome is Outcome.COMMITTED:
            ctx.set_timer("timeout", VOTES_TIMEOUT_MS)


@mutant(breaks="AC4 commit is reachable")
class AlwaysAborts(Coordinator):
    """The coordinator aborts although the votes are unanimous."""

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        Coordinator.decide(self, ctx, Outcome.ABORTED)


@mutant(breaks="AC5 termination", found_by="seeds", world=world, participants=2)
class DoesNotResendDecision(Coordinator):
    """The coordinator announces its decision only once."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if self.outcome is None:
            return Coordinator.on_vote(self, ctx, src, m)
        ctx.ignore("already announced")


@mutant(breaks="AC1 agreement")
class ParticipantForgetsVote(Participant):
    """A prepared participant aborts after a crash."""

    prepared: bool = False


@mutant(breaks="AC1 agreement")
class PreparesAfterAbort(Participant):
    """An aborted participant prepares when it is asked to."""

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.outcome is Outcome.ABORTED and not self.prepared and self.can_commit:
            return self.vote_to_commit(ctx)
        Participant.on_prepare(self, ctx, src, m)


@mutant(breaks="AC1 agreement")
class AbortsWhilePrepared(Participant):
    """A prepared participant that receives nothing aborts."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.vote_to_abort(ctx)
