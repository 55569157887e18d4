"""Mutants of the cash withdrawal with two-phase commit."""

from functools import partial

from quorate.kernel import Context
from quorate.properties.commit import Outcome
from quorate.protocols.commit import bank
from quorate.protocols.commit.bank import AMOUNT, Account, Coordinator, Drawer, Participant
from quorate.workbench import mutants

mutant = partial(
    mutants.mutant,
    world=bank.world,
    crashes=1,
    inquires=False,
    unlimited_faults=False,
    at_large={"inquires": True},
)


@mutant(breaks="cash issued = money deducted")
class CoordinatorForgetsDecision(Coordinator):
    """The coordinator's decision does not survive a crash."""

    outcome: Outcome | None = None


@mutant(breaks="cash is issued")
class CoordinatorAlwaysAborts(Coordinator):
    """The coordinator aborts every withdrawal."""

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        Coordinator.decide(self, ctx, Outcome.ABORTED)


@mutant(breaks="charged once")
class AccountDeductsAgain(Account):
    """The account deducts the amount each time it is told to commit."""

    def end(self, ctx: Context, outcome: Outcome) -> None:
        Participant.end(self, ctx, outcome)
        if outcome is Outcome.COMMITTED:
            self.settled += AMOUNT
            self.report(ctx)


@mutant(breaks="cash issued = money deducted")
class AccountForgetsThatItIsPrepared(Account):
    """The account forgets in a crash that it is prepared."""

    prepared: bool = False


@mutant(breaks="issued once")
class DrawerIssuesAgain(Drawer):
    """The drawer issues cash each time it is told to commit."""

    def end(self, ctx: Context, outcome: Outcome) -> None:
        Participant.end(self, ctx, outcome)
        if outcome is Outcome.COMMITTED:
            self.settled += AMOUNT
            self.report(ctx)


@mutant(breaks="cash issued = money deducted")
class DrawerIssuesOnceItIsPrepared(Drawer):
    """The drawer issues cash before the decision."""

    def prepare(self, ctx: Context) -> None:
        Drawer.prepare(self, ctx)
        self.settled = AMOUNT
        self.report(ctx)
