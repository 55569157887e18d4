"""Presumed abort: two-phase commit whose coordinator can forget finished transactions.

A coordinator without a record of a transaction answers that it aborted. So aborts need neither
forced writes nor acknowledgements, and participants that only read leave after the first phase.

Source: Mohan, Lindsay and Obermarck, Transaction Management in the R* Distributed Database
Management System, TODS 11(4) 1986, section 3.

Differences: the first participant prepares without a request; an abort is not logged at all.
"""

from typing import ClassVar

from quorate.errors import UsageError
from quorate.kernel import Context, Lazy, Message, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.properties.commit import Began, Decided, Forgotten, Outcome, Released, forgetting
from quorate.protocols import Protocol
from quorate.protocols.commit import gray_lamport_commit
from quorate.protocols.commit.gray_lamport_commit import NOTIFICATIONS, Abort, Commit, Prepared

RETRY_MS = (300, 600)
OTHER = {Outcome.ABORTED: Outcome.COMMITTED, Outcome.COMMITTED: Outcome.ABORTED}


class Read(Message, frozen=True):
    """Participant → coordinator: it has only read, and needs no outcome (READ VOTE in the
    paper)."""


class Ack(Message, frozen=True):
    """Participant → coordinator: it has logged the outcome, and will not ask for it."""


class Coordinator(gray_lamport_commit.Coordinator):
    """A coordinator that forgets a transaction once no participant can ask for its outcome.

    `owing`: the commit record: the participants that have to acknowledge.
    """

    presumed: ClassVar[Outcome] = Outcome.ABORTED
    outcome: Outcome | None = None
    owing: Stable[frozenset[NodeId]] = frozenset()  # the commit record
    ended: Lazy[bool] = False  # not forced: if it is lost, the participants are told again
    readers: frozenset[NodeId] = frozenset()
    acks: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not recovered:
            return gray_lamport_commit.Coordinator.on_start(self, ctx, recovered)
        ctx.output(Began(self.participants))
        if self.owing and not self.ended:
            self.decide(ctx, OTHER[self.presumed])  # again: it may be lost
        else:
            self.forget(ctx)

    def on_read(self, ctx: Context, src: NodeId, m: Read) -> None:
        if self.outcome is None:
            self.readers |= {src}
        self.on_prepared(ctx, src, Prepared())

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer != "again":
            return gray_lamport_commit.Coordinator.on_timer(self, ctx, timer)
        assert self.outcome is not None
        ctx.broadcast(self.owing - self.readers - self.acks, NOTIFICATIONS[self.outcome])
        ctx.set_timer("again", RETRY_MS)

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        if outcome is not self.presumed:
            self.owing = self.owing or self.participants - self.readers
        gray_lamport_commit.Coordinator.decide(self, ctx, outcome)
        ctx.set_timer("again", RETRY_MS)
        self.settle(ctx)

    def tell(self, ctx: Context, outcome: Outcome) -> None:
        ctx.output(Decided(outcome))
        ctx.broadcast((self.owing or self.participants) - self.readers, NOTIFICATIONS[outcome])

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if self.outcome is not OTHER[self.presumed]:
            return ctx.ignore("needs no acknowledgement")
        self.acks |= {src}
        self.settle(ctx)

    def settle(self, ctx: Context) -> None:
        if self.outcome is self.presumed or self.owing - self.readers <= self.acks:
            self.ended = bool(self.owing)
            self.forget(ctx)

    def forget(self, ctx: Context) -> None:
        self.outcome = self.presumed  # the outcome of every transaction without a record
        ctx.cancel_timer("again")
        ctx.output(Forgotten())


class Participant(gray_lamport_commit.Participant):
    """A participant that logs and acknowledges only the outcome that is not presumed. `reads`: it
    changes nothing."""

    presumed: ClassVar[Outcome] = Outcome.ABORTED
    reads: bool = False
    ended: Stable[bool] = False  # the outcome that is not presumed is logged

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not self.ended:
            return gray_lamport_commit.Participant.on_start(self, ctx, recovered)
        self.end(ctx, OTHER[self.presumed])

    def prepare(self, ctx: Context) -> None:
        if not self.reads:
            return gray_lamport_commit.Participant.prepare(self, ctx)
        ctx.cancel_timer("abort")
        ctx.output(Released(voted=True))
        ctx.send(self.coordinator, Read())

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        self.hear(ctx, src, Outcome.COMMITTED)

    def on_abort(self, ctx: Context, src: NodeId, m: Abort) -> None:
        self.hear(ctx, src, Outcome.ABORTED)

    def hear(self, ctx: Context, src: NodeId, outcome: Outcome) -> None:
        if self.outcome is OTHER[outcome]:
            return ctx.ignore("an answer from before the transaction ended")
        if outcome is not self.presumed:
            self.ended = True
            ctx.send(src, Ack())
        self.end(ctx, outcome)

    def end(self, ctx: Context, outcome: Outcome) -> None:
        if not self.reads:
            return gray_lamport_commit.Participant.end(self, ctx, outcome)
        self.outcome = outcome
        ctx.cancel_timer("abort")
        ctx.cancel_timer("prepare")
        ctx.output(Released(voted=False))


PROPERTIES = (*gray_lamport_commit.PROPERTIES, forgetting)


def world(participants: int = 3, readers: int = 1, crashes: int = 0) -> World:
    """Coordinator tm, and participants rm1…, of which the first prepares without a request, and the
    last `readers` have only read."""
    if readers >= participants:
        raise UsageError(f"readers must be less than participants ({participants}), got {readers}")
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    works = (
        Participant(name, "tm", name == "rm1", True, reads=name in names[participants - readers :])
        for name in names
    )
    return World(
        processes=(Coordinator("tm", frozenset(names), frozenset(names[1:])), *works),
        properties=PROPERTIES,
        crashes=crashes,
    )


def small(participants: int = 2, readers: int = 0, crashes: int = 1) -> World:
    """Few participants, so that the checker can explore all states."""
    return world(participants, readers, crashes)


def cost(participants: int, readers: int) -> Cost:
    """until the coordinator forgets"""
    return Cost(
        messages=4 * participants - 2 * readers - 1,
        delays=5,
        forced_writes=2 * (participants - readers) + 1,
        write_delays=4 if readers < participants - 1 else 3,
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
