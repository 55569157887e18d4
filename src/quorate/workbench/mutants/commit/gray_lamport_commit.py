"""Mutants of Gray and Lamport's two-phase commit."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.properties.commit import Outcome
from quorate.protocols.commit import gray_lamport_commit
from quorate.protocols.commit.gray_lamport_commit import (
    AT_ONCE,
    Coordinator,
    Inquire,
    Participant,
    Prepare,
    Prepared,
)
from quorate.workbench.mutants import mutant

# The small world does not repeat its inquiries, so it needs every message to arrive.
small = partial(mutant, unlimited_faults=False)


@small(breaks="AC2 stability")
class CoordinatorForgetsDecision(Coordinator):
    """The coordinator's decision does not survive a crash."""

    outcome: Outcome | None = None


@small(breaks="AC3 unanimity")
class PresumesCommit(Coordinator):
    """A restarted coordinator without a decision commits."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered and self.outcome is None:
            return self.decide(ctx, Outcome.COMMITTED)
        Coordinator.on_start(self, ctx, recovered)


@small(breaks="AC3 unanimity")
class CommitsWithoutAllVotes(Coordinator):
    """The coordinator commits as soon as one participant is prepared."""

    def on_prepared(self, ctx: Context, src: NodeId, m: Prepared) -> None:
        Coordinator.on_prepared(self, ctx, src, m)
        if self.outcome is None:
            ctx.set_timer("commit", AT_ONCE)


@small(breaks="AC3 unanimity")
class CountsDuplicateVotes(Coordinator):
    """The coordinator counts Prepared messages, not participants."""

    count: int = 0

    def on_prepared(self, ctx: Context, src: NodeId, m: Prepared) -> None:
        Coordinator.on_prepared(self, ctx, src, m)
        if self.outcome is None:
            self.count += 1
            if self.count == len(self.participants):
                ctx.set_timer("commit", AT_ONCE)


@small(breaks="AC2 stability")
class AbortsAfterCommit(Coordinator):
    """The coordinator's timeout stays active after a commit."""

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        Coordinator.decide(self, ctx, outcome)
        if outcome is Outcome.COMMITTED:
            ctx.set_timer("abort", AT_ONCE)  # the timeout was never called off


@small(breaks="AC4 commit is reachable")
class AlwaysAborts(Coordinator):
    """The coordinator aborts although all participants are prepared."""

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        Coordinator.decide(self, ctx, Outcome.ABORTED)


@mutant(breaks="AC5 termination", found_by="seeds", world=gray_lamport_commit.world, participants=2)
class DoesNotResendDecision(Coordinator):
    """The coordinator announces its decision only once."""

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            return Coordinator.on_inquire(self, ctx, src, m)
        ctx.ignore("already told")


@small(breaks="AC1 agreement")
class ParticipantForgetsVote(Participant):
    """A prepared participant aborts after a crash."""

    prepared: bool = False


@small(breaks="AC1 agreement")
class PreparesAfterLosingWork(Participant):
    """A participant that lost its work in a crash still prepares."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        Participant.on_start(self, ctx, recovered and self.prepared)


@small(breaks="AC1 agreement")
class PreparesAfterAbort(Participant):
    """An aborted participant prepares when it is asked to."""

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if not self.prepared:
            self.prepare(ctx)


@mutant(breaks="AC1 agreement", world=gray_lamport_commit.world, participants=2)
class AbortsWhilePrepared(Participant):
    """A prepared participant that receives nothing aborts."""

    def inquire(self, ctx: Context) -> None:
        self.end(ctx, Outcome.ABORTED)
