"""Two-phase commit as in Bernstein, Hadzilacos and Goodman (section 7.4), and five mistakes."""

from quorate.properties.commit import Decided, Outcome, Prepared
from quorate.workbench import Actor, Context, Message, NodeId, Stable
from quorate.workbench.labs.two_phase_commit import LAB


class VoteRequest(Message, frozen=True):
    pass


class Vote(Message, frozen=True):
    is_yes: bool


class DecisionRequest(Message, frozen=True):
    pass


class Decision(Message, frozen=True):
    outcome: Outcome


class Coordinator(Actor):
    participants: tuple[NodeId, ...]
    outcome: Stable[Outcome | None] = None
    yes: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            self.decide(ctx, Outcome.ABORTED)
        else:
            ctx.broadcast(self.participants, VoteRequest())
            ctx.set_timer("votes", 200)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.decide(ctx, Outcome.ABORTED)

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if not m.is_yes:
            return self.decide(ctx, Outcome.ABORTED)
        self.yes |= {src}
        if len(self.yes) == len(self.participants):
            self.decide(ctx, Outcome.COMMITTED)

    def on_decision_request(self, ctx: Context, src: NodeId, m: DecisionRequest) -> None:
        if self.outcome is not None:
            ctx.send(src, Decision(self.outcome))

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        if self.outcome is None:
            self.outcome = outcome
            ctx.cancel_timer("votes")
            ctx.broadcast(self.participants, Decision(outcome))


class Participant(Actor):
    coordinator: NodeId
    can_commit: bool
    is_prepared: Stable[bool] = False
    outcome: Stable[Outcome | None] = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.outcome is None:
            ctx.set_timer("wait", 200)
        else:
            ctx.output(Decided(self.outcome))

    def on_vote_request(self, ctx: Context, src: NodeId, m: VoteRequest) -> None:
        if self.can_commit and self.outcome is not Outcome.ABORTED:
            self.is_prepared = True
            ctx.output(Prepared())
            ctx.send(src, Vote(True))
        else:
            self.decide(ctx, Outcome.ABORTED)
            ctx.send(src, Vote(False))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.is_prepared:
            ctx.send(self.coordinator, DecisionRequest())
            ctx.set_timer("wait", 200)
        else:
            self.decide(ctx, Outcome.ABORTED)

    def on_decision(self, ctx: Context, src: NodeId, m: Decision) -> None:
        self.decide(ctx, m.outcome)

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        self.outcome = outcome
        ctx.cancel_timer("wait")
        ctx.output(Decided(outcome))


class AbortsInDoubt(Participant):
    """A prepared participant aborts after 50 requests for the decision."""

    requests: int = 0

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.requests += 1
        if self.requests > 50:
            self.decide(ctx, Outcome.ABORTED)
        else:
            super().on_timer(ctx, timer)


class GivesUp(Participant):
    """A prepared participant stops asking after 50 requests for the decision."""

    requests: int = 0

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.requests += 1
        if self.requests <= 50:
            super().on_timer(ctx, timer)


class SilentAfterARestart(Participant):
    """A logged decision is not emitted again, although the crash may have swallowed the output."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.outcome is None:
            super().on_start(ctx, recovered)


class CountsMessages(Coordinator):
    """A duplicate of a vote counts as another vote."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        super().on_vote(ctx, f"voter {min(len(self.yes), len(self.participants))}", m)


class PresumesAbortTooEarly(Coordinator):
    """A request for the decision gets "abort" while the votes are still being collected."""

    def on_decision_request(self, ctx: Context, src: NodeId, m: DecisionRequest) -> None:
        ctx.send(src, Decision(Outcome.ABORTED if self.outcome is None else self.outcome))


WORLDS = LAB.solution(coordinator=Coordinator, participant=Participant)
