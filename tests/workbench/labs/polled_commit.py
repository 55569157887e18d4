"""A solution of the lab `two_phase_commit`: each participant repeats its vote until it is told."""

from quorate.properties.commit import Decided, Outcome, Prepared
from quorate.workbench import Actor, Context, Message, NodeId, Stable
from quorate.workbench.labs.two_phase_commit import LAB


class Vote(Message, frozen=True):
    is_yes: bool


class Decision(Message, frozen=True):
    outcome: Outcome


class Coordinator(Actor):
    participants: tuple[NodeId, ...]
    outcome: Stable[Outcome | None] = None
    prepared: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("abort", 500)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.decide(Outcome.ABORTED)

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if m.is_yes:
            self.prepared |= {src}
        if len(self.prepared) >= len(self.participants):
            self.decide(Outcome.COMMITTED)
        if self.outcome is not None:
            ctx.send(src, Decision(self.outcome))

    def decide(self, outcome: Outcome) -> None:
        if self.outcome is None:
            self.outcome = outcome


class Participant(Actor):
    coordinator: NodeId
    can_commit: bool

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "vote")

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.can_commit:
            ctx.output(Prepared())
        ctx.send(self.coordinator, Vote(self.can_commit))
        ctx.set_timer("vote", 100)

    def on_decision(self, ctx: Context, src: NodeId, m: Decision) -> None:
        ctx.cancel_timer("vote")
        ctx.output(Decided(m.outcome))


WORLDS = LAB.solution(coordinator=Coordinator, participant=Participant)
