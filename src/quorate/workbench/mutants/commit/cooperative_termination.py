"""Mutants of cooperative termination."""

from quorate.kernel import Context, NodeId
from quorate.protocols.commit.cooperative_termination import Inquire, Participant
from quorate.protocols.commit.gray_lamport_commit import Abort
from quorate.workbench.mutants import mutant


@mutant(breaks="no participant waits for what another knows")
class WithholdsDecision(Participant):
    """A participant that knows the outcome does not respond to others."""

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is not None:
            return ctx.ignore("let the coordinator tell")
        Participant.on_inquire(self, ctx, src, m)


@mutant(breaks="AC1 agreement")
class AbortsWhileUncertain(Participant):
    """A prepared participant aborts when another asks for the outcome."""

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            self.abort(ctx)
        Participant.on_inquire(self, ctx, src, m)


@mutant(breaks="AC1 agreement")
class VotesYesAfterAbort(Participant):
    """A participant that told another to abort still votes to commit."""

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None and not self.prepared:
            return ctx.send(src, Abort())
        Participant.on_inquire(self, ctx, src, m)
