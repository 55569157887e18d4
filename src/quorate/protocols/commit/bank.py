"""Bank and cash machine: a withdrawal of 300 dollars, with and without two-phase commit.

The account must be charged if, and only if, cash is issued. Two-phase commit achieves it; the
world `naive`, in which the machine sends a request and the bank a reply, loses or creates money.

Source: Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3; Gray and Lamport,
Consensus on Transaction Commit, TODS 31(1) 2006, section 3.
"""

import enum

from quorate.kernel import Actor, Context, Message, Network, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.properties.bank import (
    AMOUNT,
    Deducted,
    Issued,
    balance,
    charged_once,
    issued_once,
    withdrawal,
)
from quorate.properties.commit import Outcome, termination
from quorate.protocols import Protocol
from quorate.protocols.commit.gray_lamport_commit import Coordinator, Participant

FUNDS = 3 * AMOUNT
RETRY_MS = (150, 300)


class Deduct(Message, frozen=True):
    """Cash machine → bank: asks it to charge the account."""


class Done(Message, frozen=True):
    """Bank → cash machine: the account is charged."""


# With two-phase commit.


class Account(Participant):
    """The bank as a participant: charges the account once the withdrawal is committed."""

    settled: Stable[int] = 0  # otherwise a repeated Commit would charge again

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.settled:
            self.report(ctx)
        Participant.on_start(self, ctx, recovered)

    def end(self, ctx: Context, outcome: Outcome) -> None:
        first = self.outcome is None and not self.settled
        Participant.end(self, ctx, outcome)
        if first and outcome is Outcome.COMMITTED:
            self.settled = AMOUNT
            self.report(ctx)

    def report(self, ctx: Context) -> None:
        ctx.output(Deducted(self.settled))


class Drawer(Account):
    """The cash machine as a participant: issues the cash once the withdrawal is committed."""

    def report(self, ctx: Context) -> None:
        ctx.output(Issued(self.settled))


# Without two-phase commit.


class First(enum.StrEnum):
    """The order of the two steps without two-phase commit."""

    DEDUCT = "deduct"
    ISSUE = "issue"


class Bank(Actor):
    """The bank without two-phase commit: charges the account at each request, while there are
    funds."""

    deducted: Stable[int] = 0  # the account itself

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.deducted:
            ctx.output(Deducted(self.deducted))

    def on_deduct(self, ctx: Context, src: NodeId, m: Deduct) -> None:
        if self.deducted == FUNDS:
            return ctx.ignore("insufficient funds")
        self.deducted += AMOUNT
        ctx.output(Deducted(self.deducted))
        ctx.send(src, Done())


class CashMachine(Actor):
    """The cash machine without two-phase commit: asks the bank to charge, and issues the cash.

    `tries`: how many requests it sends without a reply; with more than one, it also asks again
    after a restart. `first`: `issue` if it issues the cash before it asks.
    """

    bank: NodeId
    tries: int = 1
    first: First = First.DEDUCT
    issued: Stable[int] = 0  # the drawer counts the notes it has issued
    asked: int = 0  # requests sent since the last reply

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.issued:
            ctx.output(Issued(self.issued))
        if recovered and self.tries == 1:
            return  # the customer has left
        if self.first is First.ISSUE:
            self.issue(ctx)
        self.ask(ctx)

    def ask(self, ctx: Context) -> None:
        self.asked += 1
        ctx.send(self.bank, Deduct())
        if self.asked < self.tries:
            ctx.set_timer("again", RETRY_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.ask(ctx)

    def on_done(self, ctx: Context, src: NodeId, m: Done) -> None:
        if not self.asked:
            return ctx.ignore("nobody is waiting for cash")
        self.asked = 0
        ctx.cancel_timer("again")
        self.issue(ctx)

    def issue(self, ctx: Context) -> None:
        if not self.issued:
            self.issued = AMOUNT
            ctx.output(Issued(self.issued))


WITHDRAWAL = (charged_once, issued_once, balance, withdrawal)
PROPERTIES = (*WITHDRAWAL, termination)


def world(crashes: int = 0, inquires: bool = True) -> World:
    """Two-phase commit between the bank and the cash machine, which starts it."""
    return World(
        processes=(
            Coordinator("tm", frozenset({"bank", "machine"}), frozenset({"bank"})),
            Account("bank", "tm", False, inquires),
            Drawer("machine", "tm", True, inquires),
        ),
        properties=PROPERTIES,
        crashes=crashes,
    )


def small(crashes: int = 1) -> World:
    """Inquiries are not repeated, so that the checker can explore all states."""
    return world(crashes, inquires=False)


def naive(tries: int = 1, first: First = First.DEDUCT, crashes: int = 1) -> World:
    """A request and a reply, without two-phase commit."""
    return World(
        processes=(Bank("bank"), CashMachine("machine", "bank", tries, first)),
        properties=WITHDRAWAL,
        network=Network.FIFO,
        crashes=crashes,
    )


def cost() -> Cost:
    """until there is a withdrawal"""
    return Cost(messages=5, delays=4, forced_writes=3, write_delays=3)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links",
    quorum="both participants",
    roles=(Coordinator, Account, Drawer, Bank, CashMachine),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "naive": naive},
    cost=cost,
)
