"""Three-phase commit: atomic commit that does not block, provided that the network is synchronous.

All participants commit the transaction, or all abort it. Between the votes and the commit, the
coordinator announces the commit, so that no participant is uncertain while another has committed.

Source: Skeen, Nonblocking Commit Protocols, SIGMOD 1981; termination and recovery: Bernstein,
Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, section 7.5.

Differences: one coordinator for each rank; after a total failure all participants must recover, not
only the last that failed; the coordinator commits only if at least one participant has
acknowledged, so that they need not wait for it.
"""

from __future__ import annotations

import enum

from quorate.kernel import Actor, Context, Map, Message, Network, NodeId, Stable, World, placed
from quorate.kernel.cost import Cost
from quorate.properties.commit import Began, Outcome
from quorate.protocols import Protocol, two_phase_commit
from quorate.protocols.two_phase_commit import INQUIRE_MS, NEWS, Commit, Inquire

ACKS_MS = (500, 500)
COLLECT_MS = (200, 200)
SUSPECT_MS = 2_000


class Status(enum.Enum):
    """The state of a participant."""

    WORKING = "working"
    UNCERTAIN = "uncertain"
    PRECOMMITTED = "precommitted"
    COMMITTED = "committed"
    ABORTED = "aborted"


class PreCommit(Message, frozen=True):
    """Coordinator → participants: all are prepared, and the transaction will commit."""


class Ack(Message, frozen=True):
    """Participant → coordinator: acknowledges the pre-commit."""


class StateReq(Message, frozen=True):
    """New coordinator → participants: asks for their states."""


class State(Message, frozen=True):
    """Participant → new coordinator: its state."""

    status: Status


class Returned(Message, frozen=True):
    """Participant → participants: it has recovered, and had this state."""

    status: Status


class Coordinator(two_phase_commit.Coordinator):
    """A coordinator of two-phase commit that sends a pre-commit before it commits."""

    precommits: Stable[bool] = False  # otherwise it could abort after participants have committed
    acks: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.precommits and self.outcome is None:
            ctx.output(Began(self.participants))
            return self.inquire(ctx)  # the participants may have committed or aborted without it
        two_phase_commit.Coordinator.on_start(self, ctx, recovered)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "abort":
            return self.decide(ctx, Outcome.ABORTED)
        if timer == "commit":
            self.precommits = True
            ctx.cancel_timer("abort")
            ctx.broadcast(self.participants, PreCommit())
            ctx.set_timer("acks", ACKS_MS)
        elif self.acks:  # a participant that has not acknowledged has failed
            self.decide(ctx, Outcome.COMMITTED)
        else:
            self.inquire(ctx)  # all have failed, and may abort when they recover

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.acks |= {src}
        if self.acks == self.participants and self.outcome is None:
            self.decide(ctx, Outcome.COMMITTED)

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            return ctx.ignore("not decided yet")
        ctx.send(src, NEWS[self.outcome])

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.participants, Inquire())
        ctx.set_timer("inquire", INQUIRE_MS)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        if self.outcome is None:
            self.decide(ctx, Outcome.COMMITTED)

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        ctx.cancel_timer("acks")
        ctx.cancel_timer("inquire")
        two_phase_commit.Coordinator.decide(self, ctx, outcome)


class Participant(two_phase_commit.Participant, kw_only=True):
    """A participant of two-phase commit that runs the termination protocol when the coordinator is
    silent."""

    succession: tuple[NodeId, ...]
    asks: bool = True
    takes_over: bool = True
    precommitted: Stable[bool] = False  # otherwise a total failure could undo a commit
    concluded: Stable[Outcome | None] = None  # its decision, if it took over
    states: Map[NodeId, Status] = Map()
    unacknowledged: frozenset[NodeId] | None = None
    returned: Map[NodeId, Status] = Map()  # the participants that restarted

    @property
    def others(self) -> tuple[NodeId, ...]:
        return tuple(node for node in self.succession if node != self.me)

    @property
    def status(self) -> Status:
        if self.outcome is not None:
            return Status(self.outcome.value)
        prepared = Status.UNCERTAIN if self.prepared else Status.WORKING
        return Status.PRECOMMITTED if self.precommitted else prepared

    def wait(self, ctx: Context) -> None:
        """Start the timeout, which leaves participants of higher rank the time to take over
        first."""
        patience = SUSPECT_MS * (1 + self.succession.index(self.me))
        if self.returned:
            ctx.set_timer("inquire", INQUIRE_MS)
        elif self.takes_over:
            ctx.set_timer("suspect", (patience, patience))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "suspect":
            self.states = Map({self.me: self.status})
            ctx.broadcast(self.others if self.asks else (), StateReq())
            ctx.set_timer("collect", COLLECT_MS)
        elif timer == "collect":
            self.conclude(ctx)
        else:
            two_phase_commit.Participant.on_timer(self, ctx, timer)

    def on_pre_commit(self, ctx: Context, src: NodeId, m: PreCommit) -> None:
        if self.outcome is not None:
            return ctx.ignore("already ended")
        if self.returned:
            return ctx.ignore("others may rely on its earlier state")
        self.precommitted = True
        ctx.send(src, Ack())
        self.wait(ctx)

    # The termination protocol, run by a participant that takes over.

    def on_state_req(self, ctx: Context, src: NodeId, m: StateReq) -> None:
        if self.returned and self.outcome is None:
            return ctx.ignore("others may have decided without it")
        ctx.send(src, State(self.status))
        if self.prepared and self.outcome is None:
            self.wait(ctx)

    def on_state(self, ctx: Context, src: NodeId, m: State) -> None:
        if not self.states or self.unacknowledged is not None or self.outcome is not None:
            return ctx.ignore("not asking")
        self.states = self.states.put(src, m.status)
        if len(self.states) == len(self.succession):
            self.conclude(ctx)

    def conclude(self, ctx: Context) -> None:
        """Decide by the states received, once all participants have answered or timed out."""
        statuses = {status for _, status in self.states.items()}
        if self.unacknowledged is not None or Status.COMMITTED in statuses:
            self.finish(ctx, Outcome.COMMITTED)
        elif statuses & {Status.ABORTED, Status.WORKING}:
            self.finish(ctx, Outcome.ABORTED)
        elif Status.PRECOMMITTED in statuses:
            # Uncertain participants are pre-committed first, otherwise the next one to take over
            # could abort.
            self.precommitted = True
            self.unacknowledged = frozenset(
                node
                for node, status in self.states.items()
                if node != self.me and status is Status.UNCERTAIN
            )
            ctx.broadcast(self.unacknowledged, PreCommit())
            ctx.set_timer("collect", COLLECT_MS)
        else:
            self.finish(ctx, Outcome.ABORTED)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if not self.unacknowledged or self.outcome is not None:
            return ctx.ignore("not asking")
        self.unacknowledged -= {src}
        if not self.unacknowledged:
            self.finish(ctx, Outcome.COMMITTED)

    def finish(self, ctx: Context, outcome: Outcome) -> None:
        self.concluded = outcome
        self.end(ctx, outcome)
        ctx.broadcast(self.others, NEWS[outcome])

    def end(self, ctx: Context, outcome: Outcome) -> None:
        two_phase_commit.Participant.end(self, ctx, outcome)
        ctx.cancel_timer("suspect")
        ctx.cancel_timer("collect")

    # The recovery protocol, run by a participant that has restarted.

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.concluded is not None:
            return self.finish(ctx, self.concluded)  # again: it may be lost
        if self.prepared:
            self.returned = Map({self.me: self.status})
        two_phase_commit.Participant.on_start(self, ctx, recovered)
        self.conclude_together(ctx)

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.others, Returned(self.status))
        two_phase_commit.Participant.inquire(self, ctx)

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            return ctx.ignore("not decided yet")
        ctx.send(src, NEWS[self.outcome])

    def on_returned(self, ctx: Context, src: NodeId, m: Returned) -> None:
        """Collect the states of restarted participants: they decide only after a total failure."""
        if self.outcome is not None:
            return ctx.send(src, NEWS[self.outcome])
        if not self.returned:
            return ctx.ignore("others will tell it the outcome")
        self.returned = self.returned.put(src, m.status)
        self.conclude_together(ctx)

    def conclude_together(self, ctx: Context) -> None:
        """Decide by the logged states, once all participants have restarted."""
        if len(self.returned) == len(self.succession):
            statuses = {status for _, status in self.returned.items()}
            precommitted = Status.PRECOMMITTED in statuses
            self.finish(ctx, Outcome.COMMITTED if precommitted else Outcome.ABORTED)


PROPERTIES = two_phase_commit.PROPERTIES


def world(
    participants: int = 3,
    asks: bool = True,
    spontaneous: bool = False,
    colocated: bool = False,
    takes_over: bool = True,
) -> World:
    """Coordinator tm, and participants rm1…, of which the first prepares without a request.

    `asks`: a participant that takes over asks for the others' states; otherwise it decides by its
    own. `takes_over`: there is a termination protocol. `spontaneous`: all prepare without a
    request; `colocated`: tm shares a node with rm1.
    """
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    first = names if spontaneous else names[:1]
    works = (
        Participant(rm, "tm", rm in first, succession=names, asks=asks, takes_over=takes_over)
        for rm in names
    )
    asked = frozenset(names) - frozenset(first)
    roles: tuple[Actor, ...] = (Coordinator("tm", frozenset(names), asked), *works)
    return World(
        processes=placed(roles, two_phase_commit.beside) if colocated else roles,
        properties=PROPERTIES,
        synchronous=True,
        returning=True,
    )


def small(participants: int = 2, crashes: int = 3) -> World:
    """Recovery only: nobody takes over, all nodes recover, and the network may be asynchronous."""
    base = world(participants, takes_over=False)
    return World(processes=base.processes, properties=PROPERTIES, crashes=crashes)


def asynchronous(participants: int = 2, crashes: int = 0, asks: bool = True) -> World:
    """Timeouts may fire while messages are in transit, and agreement is violated.

    Its links are reliable; `--network set` makes them lose and reorder messages.
    """
    base = world(participants, asks)
    return World(
        processes=base.processes, properties=PROPERTIES, network=Network.FIFO, crashes=crashes
    )


def cost(participants: int, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=5 * participants - 1 - 4 * colocated,
        delays=6 - colocated,
        forced_writes=2 * participants + 2,
        write_delays=5,
        spontaneous_write_delays=4,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous; reliable links; crash-recovery of any number of nodes; after a total "
        "failure, participants wait until all have recovered"
    ),
    quorum=(
        "all participants to commit; all that have not failed to terminate; all after a total "
        "failure"
    ),
    roles=(Coordinator, Participant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "asynchronous": asynchronous},
    cost=cost,
)
