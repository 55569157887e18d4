"""Primary-backup replication: the primary executes all operations, and sends the results to the
backups.

Operations on a counter are linearizable although replicas fail. The primary is the first member of
the current view.

Source: Budhiraja, Marzullo, Schneider and Toueg, The Primary-Backup Approach, in Mullender,
Distributed Systems, 1993.

Differences: reads are sent to the backups like all operations, since a primary that was replaced
may not know it.
"""

from quorate.kernel import Actor, Context, Map, Message, NodeId, World
from quorate.kernel.cost import Cost
from quorate.properties.linearizable import (
    Called,
    History,
    Returned,
    answered,
    linearizable_counter,
)
from quorate.properties.register import seen
from quorate.protocols import Protocol
from quorate.protocols.groups.views import (
    Ack,
    Data,
    Group,
    Member,
    Settled,
    View,
    crash_tolerant_votes,
)
from quorate.protocols.groups.views.messages import MODEL_TIMEOUT_MS

PAUSE_MS = (20, 500)
RETRY_MS = (100, 200)


class Call(Message, frozen=True):
    """Client → replica: an operation, to execute once."""

    number: int
    adds: bool


class Answer(Message, frozen=True):
    """Primary → client: the result, known to all members of the view."""

    number: int
    total: int


class Done(Message, frozen=True):
    """The result of a client's operation."""

    client: NodeId
    answer: Answer


class State(Message, frozen=True):
    """The counter, and the last answer to each client."""

    total: int = 0
    answers: Map[NodeId, Answer] = Map()

    def after(self, done: Done) -> State:
        return State(done.answer.total, self.answers.put(done.client, done.answer))


class Replica(Member[Done, State]):
    """Executes operations as the primary, and records their results as a backup.

    `kept`: the state after all results that are stable in the view; `ahead`: the primary's state,
    which includes operations not yet answered.
    """

    kept: State = State()
    ahead: State = State()

    def on_call(self, ctx: Context, src: NodeId, m: Call) -> None:
        if self.view is None or self.is_wedged or self.view.members[0] != self.me:
            return ctx.ignore("not the primary, or about to be replaced")
        last = self.ahead.answers.get(src)
        if last is None or last.number < m.number:
            done = Done(src, Answer(m.number, self.ahead.total + m.adds))
            self.ahead = self.ahead.after(done)
            self.multicast(ctx, done)
        elif last == self.kept.answers.get(src):
            ctx.send(src, last)

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Done) -> None:
        self.kept = self.kept.after(payload)
        if src == self.me:
            ctx.send(payload.client, payload.answer)

    def installed(self, ctx: Context, view: View) -> None:
        """Drop results that the former primary did not deliver to the members of the view."""
        self.ahead = self.kept
        self.outbox = ()

    def state(self) -> State:
        return self.kept

    def adopt(self, ctx: Context, state: State) -> None:
        self.kept = state


class Client(Actor):
    """Increments or reads the counter, one operation at a time."""

    replicas: tuple[NodeId, ...]
    calls: int
    done: int = 0
    tries: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("call", PAUSE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        call = Call(self.done + 1, adds=self.done % 2 == 0)
        if timer == "again":
            self.tries = (self.tries + 1) % len(self.replicas)
        else:
            ctx.output(Called("add" if call.adds else "read"))
        ctx.send(self.replicas[self.tries], call)
        ctx.set_timer("again", RETRY_MS)

    def on_answer(self, ctx: Context, src: NodeId, m: Answer) -> None:
        if m.number != self.done + 1:
            return ctx.ignore("already answered")
        self.done += 1
        ctx.output(Returned(m.total))
        ctx.cancel_timer("again")
        if self.done < self.calls:
            ctx.set_timer("call", PAUSE_MS)


PROPERTIES = (linearizable_counter, seen, answered)


def world(
    nodes: int = 3,
    clients: int = 2,
    calls: int = 8,
    crashing: int = 1,
    uniform: bool = True,
    beats: bool = True,
    views: int = 0,
    crashes: int = 0,
) -> World:
    """Replicas n1…, of which the first `crashing` may crash, and clients with `calls` operations
    each."""
    votes = crash_tolerant_votes(nodes, crashing)
    group = Group(
        votes,
        nodes,
        uniform,
        beats=beats,
        views=views,
        rounds=0 if beats else 1,
        timeout_ms=MODEL_TIMEOUT_MS,
    )
    replicas = tuple(Replica(name, group) for name in votes.nodes)
    users = tuple(Client(f"c{i}", votes.nodes, calls) for i in range(1, clients + 1))
    return World(
        processes=(*replicas, *users),
        observers=(History("history"),),
        properties=PROPERTIES if beats or views == 1 else PROPERTIES[:2],
        crashable=frozenset(votes.nodes[:crashing]),
        crashes=crashes,
        synchronous=not beats and views == 1,
    )


def small(
    nodes: int = 2,
    clients: int = 2,
    calls: int = 1,
    crashing: int = 1,
    uniform: bool = True,
    views: int = 2,
    crashes: int = 1,
) -> World:
    """Without heartbeats, so that the checker can explore all states."""
    return world(nodes, clients, calls, crashing, uniform, False, views, crashes)


def cost(nodes: int) -> Cost:
    """for an operation sent to the primary, until its client has the answer"""
    return Cost(
        messages=3 * nodes - 1,
        delays=4,
        forced_writes=0,
        write_delays=0,
        counted=(Call, Data, Ack, Settled, Answer),
    )


PROTOCOL = Protocol(
    __name__,
    model="that of `views`, on which it is built",
    quorum="all members of the view",
    roles=(Replica, Client),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"clients": 1, "calls": 1, "crashing": 0, "beats": False, "views": 1},
)
