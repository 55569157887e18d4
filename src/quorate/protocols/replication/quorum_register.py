"""Quorum register (ABD): a linearizable register, replicated without consensus.

A client reads the latest version from one quorum, and stores a version at another before it
returns.

Source: Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, JACM 42(1)
1995, section 3; several writers: Lynch and Shvartsman, FTCS 1997; weighted votes: Gifford, Weighted
Voting for Replicated Data, SOSP 1979.

Differences: clients do not crash; operations are numbered, so that late answers are recognized, and
repeated until a quorum has answered; a read writes the value back, where Gifford locks it; two
write quorums need not intersect, since a write queries first.
"""

import enum

from quorate.errors import UsageError
from quorate.kernel import Actor, Context, Message, NodeId, QuorumSystem, Stable, Weighted, World
from quorate.kernel.cost import Cost
from quorate.properties.linearizable import Called, History, Returned
from quorate.properties.register import atomic, finished, seen
from quorate.protocols import Protocol

PAUSE_MS = (0, 300)
REPEAT_MS = (80, 120)

Version = tuple[int, NodeId]
UNWRITTEN: Version = (0, "")


class Query(Message, frozen=True):
    """Client → replicas: asks for the latest version."""

    number: int


class Latest(Message, frozen=True):
    """Replica → client: its version, and the value."""

    number: int
    version: Version
    value: str | None


class Store(Message, frozen=True):
    """Client → replicas: a version to store, unless the replica has a later one."""

    number: int
    version: Version
    value: str | None


class Stored(Message, frozen=True):
    """Replica → client: it has this version, or a later one."""

    number: int


class Phase(enum.Enum):
    """The phase of a client's operation."""

    IDLE = "idle"
    QUERY = "query"
    STORE = "store"


class Client(Actor):
    """Queries a quorum for the latest version, then stores a version at a quorum."""

    reading: QuorumSystem
    writing: QuorumSystem
    writes: bool
    calls: int
    number: int = 0
    phase: Phase = Phase.IDLE
    heard: frozenset[NodeId] = frozenset()
    version: Version = UNWRITTEN
    value: str | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("call", PAUSE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "call":
            self.call(ctx)
        else:
            self.ask(ctx)

    def call(self, ctx: Context) -> None:
        self.number += 1
        written = f"{self.me}.{self.number}" if self.writes else None
        ctx.output(Called("write", written) if self.writes else Called("read"))
        self.version = UNWRITTEN
        self.value = None
        self.begin(ctx, Phase.QUERY)

    def begin(self, ctx: Context, phase: Phase) -> None:
        self.phase = phase
        self.heard = frozenset()
        self.ask(ctx)

    def ask(self, ctx: Context) -> None:
        """Send the current phase's message to all replicas that have not answered it."""
        query = Query(self.number)
        store = Store(self.number, self.version, self.value)
        silent = [node for node in self.reading.nodes if node not in self.heard]
        ctx.broadcast(silent, query if self.phase is Phase.QUERY else store)
        ctx.set_timer("repeat", REPEAT_MS)

    def on_latest(self, ctx: Context, src: NodeId, m: Latest) -> None:
        if self.phase is not Phase.QUERY or m.number != self.number:
            return ctx.ignore("not the current query")
        self.heard |= {src}
        if m.version > self.version:
            self.version = m.version
            self.value = m.value
        if self.reading.won(self.heard):
            if self.writes:
                self.version = (self.version[0] + 1, self.me)
                self.value = f"{self.me}.{self.number}"
            self.begin(ctx, Phase.STORE)  # reads write back, too

    def on_stored(self, ctx: Context, src: NodeId, m: Stored) -> None:
        if self.phase is not Phase.STORE or m.number != self.number:
            return ctx.ignore("not the current store")
        self.heard |= {src}
        if self.writing.won(self.heard):
            self.end(ctx)

    def end(self, ctx: Context) -> None:
        self.phase = Phase.IDLE
        ctx.output(Returned(None if self.writes else self.value))
        ctx.cancel_timer("repeat")
        if self.number < self.calls:
            ctx.set_timer("call", PAUSE_MS)


class Replica(Actor):
    """Stores the latest version it has received."""

    version: Stable[Version] = UNWRITTEN  # otherwise a completed write could be lost
    value: Stable[str | None] = None

    def on_query(self, ctx: Context, src: NodeId, m: Query) -> None:
        ctx.send(src, Latest(m.number, self.version, self.value))

    def on_store(self, ctx: Context, src: NodeId, m: Store) -> None:
        if m.version > self.version:
            self.version = m.version
            self.value = m.value
        ctx.send(src, Stored(m.number))


PROPERTIES = (atomic, seen, finished)


def world(
    writers: int = 2,
    readers: int = 2,
    writes: int = 3,
    reads: int = 4,
    replicas: int = 3,
    reading: int = 0,
    writing: int = 0,
) -> World:
    """Writers w1… and readers r1…, with `writes` and `reads` operations each, and replicas s1….

    `reading` and `writing`: the sizes of read and write quorums; 0: majorities. Raises UsageError
    if they need not intersect.
    """
    majority = replicas // 2 + 1
    quorums = reading or majority, writing or majority
    return weighted("1" * replicas, *quorums, writers, readers, writes, reads)


def small(
    writers: int = 1,
    readers: int = 1,
    writes: int = 1,
    reads: int = 1,
    replicas: int = 3,
    reading: int = 0,
    writing: int = 0,
) -> World:
    """Few operations, so that the checker can explore all states."""
    return world(writers, readers, writes, reads, replicas, reading, writing)


def weighted(
    votes: str = "211",
    reading: int = 2,
    writing: int = 3,
    writers: int = 2,
    readers: int = 2,
    writes: int = 3,
    reads: int = 4,
) -> World:
    """Gifford's weighted voting. `votes`: a digit for each replica s1…; `reading` and `writing`:
    the votes of a read and of a write quorum. A replica without votes is a weak representative.
    Raises UsageError if quorums need not intersect."""
    if not (votes.isascii() and votes.isdecimal()):
        raise UsageError(f"votes must have one digit per replica, such as 211, got {votes!r}")
    weights = tuple(map(int, votes))
    names = tuple(f"s{i}" for i in range(1, len(votes) + 1))
    query, store = (Weighted(names, weights, count) for count in (reading, writing))
    total = sum(weights)
    if not (1 <= reading <= total and 1 <= writing <= total and query.intersects(store)):
        raise UsageError(
            f"reading and writing must each be between 1 and {total}, and add up to more than "
            f"{total} so that quorums intersect, got reading={reading} and writing={writing}"
        )
    clients = [Client(f"w{i}", query, store, True, writes) for i in range(1, writers + 1)]
    clients += [Client(f"r{i}", query, store, False, reads) for i in range(1, readers + 1)]
    return World(
        processes=(*clients, *(Replica(name) for name in names)),
        observers=(History("history"),),
        properties=PROPERTIES,
        crashable=frozenset(names),
    )


def cost(replicas: int) -> Cost:
    """until an operation returns"""
    return Cost(messages=4 * replicas, delays=4, forced_writes=replicas, write_delays=1)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links",
    quorum=(
        "any read and write quorums that intersect, by number or by weight: by default, "
        "majorities of replicas"
    ),
    roles=(Client, Replica),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "weighted": weighted},
    simulated=("main", "weighted"),
    cost=cost,
    failure_free={"writers": 1, "readers": 0, "writes": 1},
)
