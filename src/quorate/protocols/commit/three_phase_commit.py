"""Three-phase commit: atomic commit that does not block, provided that the network is synchronous.

All participants commit the transaction, or all abort it. Between the votes and the commit, the
coordinator announces the commit, so that no participant is uncertain while another has committed.

Without failures, the messages are Prepare, Prepared, PreCommit, Ack and Commit. If the coordinator
is silent, a participant takes over and decides by the states of the others (termination). A node
that has restarted only asks for the outcome, unless all participants have failed (recovery).

Source: Skeen, Nonblocking Commit Protocols, SIGMOD 1981; termination and recovery: Bernstein,
Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, section 7.5.

Differences: the first participant prepares without a request. Each rank has one coordinator. After
a total failure, all participants must recover, and not only the last one that failed. The
coordinator commits only after at least one participant has acknowledged, so that the participants
can decide without waiting for the coordinator to recover.
"""

import enum

from quorate.kernel import Actor, Context, Map, Message, Network, NodeId, Stable, World, placed
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties import commit
from quorate.properties.commit import Began, Decided, Outcome
from quorate.protocols import Protocol

AT_ONCE = (0, 0)
VOTES_MS = (500, 1_000)
WORK_MS = (1_000, 2_000)
INQUIRE_MS = (150, 300)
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


class Prepare(Message, frozen=True):
    """Coordinator → participants: asks them to prepare."""


class Prepared(Message, frozen=True):
    """Participant → coordinator: it is prepared, and can both commit and abort."""


class PreCommit(Message, frozen=True):
    """Coordinator → participants: all are prepared, and the transaction will commit."""


class Ack(Message, frozen=True):
    """Participant → coordinator: acknowledges the pre-commit."""


class Commit(Message, frozen=True):
    """Any node → other nodes: the transaction is committed."""


class Abort(Message, frozen=True):
    """Any node → other nodes: the transaction is aborted."""


class StateReq(Message, frozen=True):
    """New coordinator → participants: asks for their states."""


class State(Message, frozen=True):
    """Participant → new coordinator: its state."""

    status: Status


class Inquire(Message, frozen=True):
    """Any node → other nodes: asks for the outcome."""


class Returned(Message, frozen=True):
    """Participant → participants: it has recovered, and had this state."""

    status: Status


NOTIFICATIONS = {Outcome.COMMITTED: Commit(), Outcome.ABORTED: Abort()}


class Coordinator(Actor):
    """Collects the votes, announces the commit, and commits once that is acknowledged.

    `asked`: the participants that wait for `Prepare` before they prepare.
    """

    participants: frozenset[NodeId]
    asked: frozenset[NodeId] = frozenset()
    prepared: frozenset[NodeId] = frozenset()
    outcome: Stable[Outcome | None] = None  # otherwise it could reverse its decision in a restart
    precommits: Stable[bool] = False  # otherwise it could abort after participants have committed
    acks: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Began(self.participants))
        if not recovered:
            ctx.set_timer("abort", VOTES_MS)
        elif self.outcome is not None:
            self.notify(ctx, self.outcome)  # the notifications may have been lost in the crash
        elif self.precommits:
            self.inquire(ctx)  # the participants may have committed or aborted in the meantime
        else:
            self.decide(ctx, Outcome.ABORTED)

    def on_prepared(self, ctx: Context, src: NodeId, m: Prepared) -> None:
        if self.outcome is not None:
            return ctx.ignore("already decided")
        self.prepared |= {src}
        if src not in self.asked:
            ctx.broadcast(self.asked - self.prepared, Prepare())
        if self.prepared == self.participants:
            ctx.set_timer("commit", AT_ONCE)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "abort":
            self.decide(ctx, Outcome.ABORTED)
        elif timer == "commit":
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

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        self.outcome = outcome
        for timer in ("acks", "inquire", "abort", "commit"):
            ctx.cancel_timer(timer)
        self.notify(ctx, outcome)

    def notify(self, ctx: Context, outcome: Outcome) -> None:
        ctx.output(Decided(outcome))
        ctx.broadcast(self.participants, NOTIFICATIONS[outcome])

    # After a failure, the coordinator and the participants ask each other for the outcome.

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.participants, Inquire())
        ctx.set_timer("inquire", INQUIRE_MS)

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            return ctx.ignore("not decided yet")
        ctx.send(src, NOTIFICATIONS[self.outcome])

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        if self.outcome is None:
            self.decide(ctx, Outcome.COMMITTED)

    def on_abort(self, ctx: Context, src: NodeId, m: Abort) -> None:
        if self.outcome is not None:
            return ctx.ignore("already decided")
        self.decide(ctx, Outcome.ABORTED)


class Participant(Actor):
    """Prepares, pre-commits and commits, and takes over if the coordinator is silent.

    `succession` lists all participants in the order in which they take over. With `begins`, this
    participant prepares without being asked. `world` describes `asks` and `takes_over`.
    """

    coordinator: NodeId
    succession: tuple[NodeId, ...]
    begins: bool = True
    asks: bool = True
    takes_over: bool = True
    prepared: Stable[bool] = False  # otherwise it could abort alone after it voted to commit
    outcome: Outcome | None = None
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
        if self.precommitted:
            return Status.PRECOMMITTED
        if self.prepared:
            return Status.UNCERTAIN
        return Status.WORKING

    # The three phases.

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            return self.recover(ctx)
        ctx.set_timer("abort", WORK_MS)
        if self.begins:
            ctx.set_timer("prepare", AT_ONCE)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.prepared:
            return ctx.ignore("already prepared")
        if self.outcome is not None:
            return ctx.send(src, Abort())
        self.prepare(ctx)

    def prepare(self, ctx: Context) -> None:
        self.prepared = True
        ctx.cancel_timer("abort")
        ctx.output(commit.Prepared())
        ctx.send(self.coordinator, Prepared())
        self.wait(ctx)

    def on_pre_commit(self, ctx: Context, src: NodeId, m: PreCommit) -> None:
        if self.outcome is not None:
            return ctx.ignore("already ended")
        if self.returned:
            return ctx.ignore("others may rely on its earlier state")
        self.precommitted = True
        ctx.send(src, Ack())
        self.wait(ctx)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        self.end(ctx, Outcome.COMMITTED)

    def on_abort(self, ctx: Context, src: NodeId, m: Abort) -> None:
        self.end(ctx, Outcome.ABORTED)

    def end(self, ctx: Context, outcome: Outcome) -> None:
        if outcome is self.outcome:
            return ctx.ignore("already ended")
        self.outcome = outcome
        for timer in ("inquire",) if self.prepared else ("abort", "prepare"):
            ctx.cancel_timer(timer)
        ctx.output(Decided(outcome))
        ctx.cancel_timer("suspect")
        ctx.cancel_timer("collect")

    def wait(self, ctx: Context) -> None:
        """Start the timeout, which is longer for participants that come later in `succession`."""
        timeout_ms = SUSPECT_MS * (1 + self.succession.index(self.me))
        if self.returned:
            ctx.set_timer("inquire", INQUIRE_MS)
        elif self.takes_over:
            ctx.set_timer("suspect", (timeout_ms, timeout_ms))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "prepare":
            self.prepare(ctx)
        elif timer == "abort":
            self.end(ctx, Outcome.ABORTED)  # it has not voted, so nobody can commit
        elif timer == "suspect":
            self.take_over(ctx)
        elif timer == "collect":
            self.conclude(ctx)
        else:
            self.inquire(ctx)

    # The termination protocol, run by a participant that takes over.

    def take_over(self, ctx: Context) -> None:
        """Replace the silent coordinator, and start to collect the states of the participants."""
        self.states = Map({self.me: self.status})
        ctx.broadcast(self.others if self.asks else (), StateReq())
        ctx.set_timer("collect", COLLECT_MS)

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
        """Decide by the states received, once all participants have responded or timed out."""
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
        """Log an outcome that this participant has decided, and send it to the others."""
        self.concluded = outcome
        self.end(ctx, outcome)
        ctx.broadcast(self.others, NOTIFICATIONS[outcome])

    # The recovery protocol, run by a participant that has restarted.

    def recover(self, ctx: Context) -> None:
        """Repeat a logged decision, abort if not prepared, or else ask for the outcome."""
        if self.concluded is not None:
            self.finish(ctx, self.concluded)  # the notifications may have been lost in the crash
        elif not self.prepared:
            self.end(ctx, Outcome.ABORTED)  # its work is lost
        else:
            self.returned = Map({self.me: self.status})
            ctx.output(commit.Prepared())
            self.inquire(ctx)
            self.conclude_together(ctx)

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.others, Returned(self.status))
        ctx.send(self.coordinator, Inquire())
        self.wait(ctx)

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            return ctx.ignore("not decided yet")
        ctx.send(src, NOTIFICATIONS[self.outcome])

    def on_returned(self, ctx: Context, src: NodeId, m: Returned) -> None:
        """Record a restarted participant's state. Such nodes decide only if all have restarted."""
        if self.outcome is not None:
            return ctx.send(src, NOTIFICATIONS[self.outcome])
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


PROPERTIES = commit.CONDITIONS


def world(
    participants: int = 3,
    asks: bool = True,
    spontaneous: bool = False,
    colocated: bool = False,
    takes_over: bool = True,
) -> World:
    """Coordinator tm, and participants rm1…, of which the first prepares without a request.

    With `takes_over`, the participants run the termination protocol. With `asks`, a participant
    that takes over asks for the states of the others; otherwise it decides by its own state. With
    `spontaneous`, all participants prepare without a request. With `colocated`, tm shares a node
    with rm1.
    """
    require_at_least(1, participants=participants)
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    first = names if spontaneous else names[:1]
    works = (
        Participant(rm, "tm", names, begins=rm in first, asks=asks, takes_over=takes_over)
        for rm in names
    )
    asked = frozenset(names) - frozenset(first)
    roles: tuple[Actor, ...] = (Coordinator("tm", frozenset(names), asked), *works)
    shared = {"tm": "n1", "rm1": "n1"}
    return World(
        processes=placed(roles, lambda role: shared.get(role, role)) if colocated else roles,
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
