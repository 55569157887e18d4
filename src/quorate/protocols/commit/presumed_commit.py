"""Presumed commit: two-phase commit in which commits need no acknowledgement.

A coordinator without a record of a transaction answers that it committed. It therefore logs the
participants before the first phase, and only aborts are acknowledged.

Source: Mohan, Lindsay and Obermarck, Transaction Management in the R* Distributed Database
Management System, TODS 11(4) 1986, section 4.

Differences: the collecting record is written when the transaction begins; participants do not log a
commit at all.
"""

from typing import ClassVar

from quorate.errors import UsageError
from quorate.kernel import Context, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.properties.commit import Outcome
from quorate.protocols import Protocol
from quorate.protocols.commit import presumed_abort
from quorate.protocols.commit.gray_lamport_commit import Prepare


class Coordinator(presumed_abort.Coordinator):
    """A coordinator that logs the participants before it asks them to prepare.

    `owing`: the collecting record of the paper, then the record of an abort.
    """

    presumed: ClassVar[Outcome] = Outcome.COMMITTED
    owing: Stable[frozenset[NodeId]] = frozenset()  # the collecting record

    def on_start(self, ctx: Context, recovered: bool) -> None:
        presumed_abort.Coordinator.on_start(self, ctx, recovered)
        if not recovered:
            # Logged before the requests to prepare: a prepared participant may ask for the outcome.
            self.owing = self.participants
            ctx.broadcast(self.participants, Prepare())

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        if outcome is self.presumed:
            self.owing = frozenset()  # one forced write commits and removes the collecting record
        presumed_abort.Coordinator.decide(self, ctx, outcome)


class Participant(presumed_abort.Participant):
    """A participant that logs and acknowledges aborts only."""

    presumed: ClassVar[Outcome] = Outcome.COMMITTED


PROPERTIES = presumed_abort.PROPERTIES


def world(participants: int = 3, readers: int = 1, crashes: int = 0) -> World:
    """Coordinator tm, and participants rm1…, of which the last `readers` have only read; all
    prepare on request."""
    if readers >= participants:
        raise UsageError(f"readers must be less than participants ({participants}), got {readers}")
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    works = (
        Participant(name, "tm", False, True, reads=name in names[participants - readers :])
        for name in names
    )
    return World(
        processes=(Coordinator("tm", frozenset(names), frozenset(names)), *works),
        properties=PROPERTIES,
        crashes=crashes,
    )


def small(participants: int = 2, readers: int = 0, crashes: int = 1) -> World:
    """Few participants, so that the checker can explore all states."""
    return world(participants, readers, crashes)


def cost(participants: int, readers: int) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=3 * participants - readers,
        delays=3,
        forced_writes=participants - readers + 2,
        write_delays=3,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous; crash-recovery; fair-loss links; blocks if the coordinator stops between "
        "the phases"
    ),
    quorum="all participants",
    roles=(Coordinator, Participant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
