"""Mutants of three-phase commit.

The first mutants break the protocol although messages are timely. The others break its recovery
after a crash.
"""

from functools import partial

from quorate.kernel import Context, Map, NodeId
from quorate.properties.commit import Outcome
from quorate.protocols.commit import three_phase_commit
from quorate.protocols.commit.three_phase_commit import (
    Coordinator,
    Participant,
    PreCommit,
    Status,
)
from quorate.workbench.mutants import mutant

timely = partial(mutant, world=three_phase_commit.world, participants=2, found_by="seeds")
small = partial(mutant, unlimited_faults=False)


@timely(breaks="AC1 agreement")
class SkipsPrecommit(Coordinator):
    """The coordinator skips the pre-commit phase."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.decide(ctx, Outcome.COMMITTED if timer == "commit" else Outcome.ABORTED)


@timely(breaks="AC1 agreement")
class AbortsDespitePrecommit(Participant):
    """A new leader aborts although a participant is pre-committed."""

    def conclude(self, ctx: Context) -> None:
        if Status.COMMITTED in {status for _, status in self.states.items()}:
            return self.finish(ctx, Outcome.COMMITTED)
        self.finish(ctx, Outcome.ABORTED)


@timely(breaks="AC1 agreement", participants=3)
class CommitsWhileOthersUncertain(Participant):
    """A new leader commits before uncertain participants are pre-committed."""

    def conclude(self, ctx: Context) -> None:
        if Status.PRECOMMITTED in {status for _, status in self.states.items()}:
            return self.finish(ctx, Outcome.COMMITTED)
        Participant.conclude(self, ctx)


@timely(breaks="AC1 agreement")
class TakesOverBeforeTimeout(Participant):
    """A participant takes over without waiting for the maximum message delay."""

    def wait(self, ctx: Context) -> None:
        ctx.set_timer("suspect", (1, 100))


@timely(breaks="AC1 agreement")
class SkipsTerminationProtocol(Participant):
    """A participant that receives nothing aborts."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "suspect":
            return self.end(ctx, Outcome.ABORTED)
        Participant.on_timer(self, ctx, timer)


@small(breaks="AC1 agreement")
class ForgetsPrecommit(Participant):
    """A participant's pre-committed state does not survive a crash."""

    precommitted: bool = False


@small(breaks="AC1 agreement")
class AcceptsPrecommitAfterRestart(Participant):
    """A restarted participant accepts a late PreCommit."""

    def on_pre_commit(self, ctx: Context, src: NodeId, m: PreCommit) -> None:
        returned = self.returned
        self.returned = Map()
        Participant.on_pre_commit(self, ctx, src, m)
        self.returned = returned


@small(breaks="AC1 agreement")
class DecidesAloneAfterRestart(Participant):
    """A restarted participant decides without asking the others."""

    def conclude_together(self, ctx: Context) -> None:
        if self.returned:
            precommitted = Status.PRECOMMITTED in dict(self.returned.items()).values()
            self.finish(ctx, Outcome.COMMITTED if precommitted else Outcome.ABORTED)


@small(breaks="AC1 agreement")
class CoordinatorForgetsPrecommit(Coordinator):
    """A restarted coordinator aborts although it has sent PreCommit."""

    precommits: bool = False


@small(breaks="AC1 agreement")
class CommitsWithoutAcks(Coordinator):
    """The coordinator commits although no participant has acknowledged PreCommit."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "acks":
            return self.decide(ctx, Outcome.COMMITTED)
        Coordinator.on_timer(self, ctx, timer)
