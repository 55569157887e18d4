"""Available copies: read one replica, write all that are available, as in Coda.

Files can be read and written while any replica is reachable. Under a partition, replicas on both
sides accept writes; version vectors detect the conflict. With quorum voting there is none.

Source: Satyanarayanan et al., Coda: A Highly Available File System for a Distributed Workstation
Environment, IEEE Trans. Computers 39(4) 1990; Bernstein, Hadzilacos and Goodman, Concurrency
Control and Recovery in Database Systems, 1987, chapter 8; voting: Gifford, Weighted Voting for
Replicated Data, SOSP 1979.

Differences: replicas answer a query with the file itself, where Coda fetches it from one of them;
entries of a version vector are numbers of writes, not counts; of conflicting versions the later one
is kept and the client is informed, where Coda makes the file inaccessible until it is repaired; a
version overwritten before its vector is known may be reported as a conflict; each operation waits
for the timeout of a silent replica. As in the papers, a replica with an empty disk passes for an
outdated one: reads repair it, but with voting, one may miss a write in the meantime.
"""

import enum
from collections.abc import Iterable
from itertools import zip_longest

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    Map,
    Message,
    Network,
    NodeId,
    QuorumSystem,
    Stable,
    Threshold,
    World,
)
from quorate.kernel.cost import Cost
from quorate.properties.linearizable import Called, History, Returned
from quorate.properties.register import Conflict, atomic, finished, seen, undisputed
from quorate.protocols import Protocol
from quorate.protocols.replication._caller import Caller

# A version vector says which write each replica has received. Of two versions, one is newer if its
# vector is at least as high in every entry; if neither is, they are in conflict: each was written
# where the other was not available.

Vector = tuple[int, ...]
"""A version vector: for each replica, in order, the number of the latest write it has received."""


class Copy(msgspec.Struct, frozen=True, order=True, cache_hash=True):
    """A version of a file: its number and writer, its version vector (empty until its write has
    ended), and its value. Later versions are greater."""

    stamp: tuple[int, NodeId] = (0, "")
    vector: Vector = ()
    value: str | None = None


def joined(vectors: Iterable[Vector]) -> Vector:
    """The least vector that is at least as high as all of these."""
    return tuple(map(max, zip_longest(*vectors, fillvalue=0)))


def in_conflict(one: Copy, other: Copy) -> bool:
    """Return whether neither version is newer than the other."""
    return joined((one.vector, other.vector)) not in (one.vector, other.vector)


class Call(Message, frozen=True):
    """Program → client, within the node: writes a value to a file; None reads the file."""

    file: str
    value: str | None = None


class Query(Message, frozen=True):
    """Client → replicas: asks for the version of a file."""

    number: int
    file: str


class Latest(Message, frozen=True):
    """Replica → client: its version of the file."""

    number: int
    copy: Copy


class Store(Message, frozen=True):
    """Client → replicas: a version to store, unless the replica has a later one."""

    number: int
    file: str
    copy: Copy


class Stored(Message, frozen=True):
    """Replica → client: it has this version, or a later one."""

    number: int


class Settle(Message, frozen=True):
    """Client → replicas: the version vector, which says which replicas have the version."""

    file: str
    copy: Copy


class Replica(Actor):
    """Stores the latest version of each file, with its version vector."""

    copies: Stable[Map[str, Copy]] = Map()  # otherwise a completed write could be lost

    def on_query(self, ctx: Context, src: NodeId, m: Query) -> None:
        ctx.send(src, Latest(m.number, self.copies.get(m.file) or Copy()))

    def on_store(self, ctx: Context, src: NodeId, m: Store) -> None:
        self.keep(m.file, m.copy)
        ctx.send(src, Stored(m.number))

    def on_settle(self, ctx: Context, src: NodeId, m: Settle) -> None:
        self.keep(m.file, m.copy)

    def keep(self, file: str, copy: Copy) -> None:
        if copy > (self.copies.get(file) or Copy()):
            self.copies = self.copies.put(file, copy)


# Both phases of an operation go to all replicas that answer in time, which Coda calls the
# accessible volume storage group, so that each of them has the latest version when it ends.

PAUSE_MS = (0, 300)
TIMEOUT_MS = (250, 300)

Task = tuple[str, str | None]
"""A file, and the value to write to it; None: read it."""


class Phase(enum.Enum):
    """The phase of a client's operation."""

    IDLE = "idle"
    QUERY = "query"
    STORE = "store"


class Client(Caller[Task]):
    """Queries all replicas, then has the available ones store the latest version, or a new one."""

    quorum: QuorumSystem
    tasks: tuple[Task, ...] = ()
    patience_ms: tuple[int, int] = TIMEOUT_MS
    number: int = 0
    phase: Phase = Phase.IDLE
    awaited: frozenset[NodeId] = frozenset()
    heard: frozenset[NodeId] = frozenset()
    found: frozenset[Copy] = frozenset()
    copy: Copy = Copy()

    def __post_init__(self) -> None:
        if not 0 < self.patience_ms[0] <= self.patience_ms[1]:
            raise UsageError(f"patience_ms must be a positive range, got {self.patience_ms}")

    @property
    def task(self) -> Task:
        return self.tasks[self.number - self.offset - 1]

    @property
    def is_idle(self) -> bool:
        return self.phase is Phase.IDLE and self.number >= len(self.tasks)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.tasks:
            self.call(ctx)

    def on_call(self, ctx: Context, src: NodeId, m: Call) -> None:
        self.enqueue(ctx, (m.file, m.value))

    def perform(self, ctx: Context, task: Task) -> None:
        self.tasks = (task,)
        self.number = self.offset = max(self.number, self.origin)
        self.call(ctx)

    def pause(self, ctx: Context) -> None:
        if self.number < len(self.tasks):
            ctx.set_timer("call", PAUSE_MS)
        self.call_next(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "call":
            self.call(ctx)
        elif self.quorum.won(self.heard):
            self.advance(ctx)  # silent replicas are not available
        else:
            self.count_retry(ctx, "a quorum")
            self.ask(ctx, frozenset(self.quorum.nodes) - self.heard)

    def call(self, ctx: Context) -> None:
        self.number += 1
        file, value = self.task
        self.found = frozenset()
        ctx.output(Called("read" if value is None else "write", value, file))
        self.begin(ctx, Phase.QUERY, frozenset(self.quorum.nodes))

    def begin(self, ctx: Context, phase: Phase, nodes: frozenset[NodeId]) -> None:
        self.phase = phase
        self.awaited = nodes
        self.heard = frozenset()
        self.ask(ctx, nodes)

    def ask(self, ctx: Context, nodes: frozenset[NodeId]) -> None:
        file, _ = self.task
        query = Query(self.number, file)
        store = Store(self.number, file, self.copy)
        ctx.broadcast(nodes, query if self.phase is Phase.QUERY else store)
        ctx.set_timer("patience", self.patience_ms)

    def on_latest(self, ctx: Context, src: NodeId, m: Latest) -> None:
        if self.phase is not Phase.QUERY or m.number != self.number or src not in self.quorum.nodes:
            return ctx.ignore("not the current query")
        self.found |= {m.copy}
        self.hear(ctx, src)

    def on_stored(self, ctx: Context, src: NodeId, m: Stored) -> None:
        if self.phase is not Phase.STORE or m.number != self.number or src not in self.quorum.nodes:
            return ctx.ignore("not the current store")
        self.hear(ctx, src)

    def hear(self, ctx: Context, src: NodeId) -> None:
        self.heard |= {src}
        if self.heard >= self.awaited:
            self.advance(ctx)

    def advance(self, ctx: Context) -> None:
        if self.phase is Phase.STORE:
            self.settle(ctx)
            return self.end(ctx)
        file, value = self.task
        self.copy = max(self.found)
        self.compare(ctx, file)
        if value is not None:
            # A write that a crash of this client cut short may have the same number.
            writer = f"{self.me}/{self.origin:x}" if self.origin else self.me
            self.copy = Copy((self.copy.stamp[0] + 1, writer), (), value)
        elif len({copy.stamp for copy in self.found}) == 1:
            return self.end(ctx)  # all available replicas have this version
        self.begin(ctx, Phase.STORE, self.heard)

    def compare(self, ctx: Context, file: str) -> None:
        """Report conflicting versions, which exist only if two quorums need not intersect."""
        lost = {copy.value for copy in self.found if in_conflict(self.copy, copy)}
        if lost and not self.quorum.intersects(self.quorum):
            ctx.output(Conflict(file, self.copy.value, tuple(sorted(map(str, lost)))))

    def settle(self, ctx: Context) -> None:
        """Send the version vector, computed from the replicas that stored the version."""
        nodes = self.quorum.nodes
        number = self.copy.stamp[0]
        known = joined(((0,) * len(nodes), *(copy.vector for copy in self.found)))
        pairs = zip_longest(nodes, known)  # another client may know of added replicas
        vector = tuple(number if node in self.heard else old for node, old in pairs)
        self.copy = msgspec.structs.replace(self.copy, vector=vector)
        ctx.broadcast(self.heard, Settle(self.task[0], self.copy))

    def end(self, ctx: Context) -> None:
        self.phase = Phase.IDLE
        written = self.task[1]
        ctx.output(Returned(self.copy.value if written is None else None))
        ctx.cancel_timer("patience")
        self.pause(ctx)


PROPERTIES = (atomic, undisputed, seen, finished)


def world(tasks: str = "wrwr wrwr rrrr", replicas: int = 3, votes: int = 1) -> World:
    """Replicas s1…, and a client c1… for each word of `tasks`: w for a write, r for a read.

    `votes`: the replicas that an operation needs: 1 for available copies, a majority for quorum
    voting.
    """
    names = tuple(f"s{i}" for i in range(1, replicas + 1))
    quorum = Threshold(names, votes)
    clients = []
    for index, word in enumerate(tasks.split(), start=1):
        if set(word) - {"w", "r"}:
            raise UsageError(f"tasks must consist of the letters w and r, got {word!r}")
        mine = tuple(
            ("x", f"c{index}.{number}" if letter == "w" else None)
            for number, letter in enumerate(word, start=1)
        )
        clients.append(Client(f"c{index}", quorum, mine))
    return World(
        processes=(*clients, *(Replica(name) for name in names)),
        observers=(History("history"),),
        properties=PROPERTIES,
        crashable=frozenset(names),
        synchronous=2 * votes <= replicas,
    )


def small(tasks: str = "wr r", replicas: int = 2, votes: int = 1) -> World:
    """Few operations, so that the checker can explore all states."""
    base = world(tasks, replicas, votes)
    network = Network.ROUNDS if base.synchronous else Network.SET
    return msgspec.structs.replace(base, network=network)


def equal(replicas: int = 3, votes: int = 2) -> World:
    """Two clients write the same values, again and again."""
    base = world("w w", replicas, votes)
    tasks = (("x", "a"), ("x", None), ("x", "a"), ("x", "b"), ("x", None)) * 2
    clients = (msgspec.structs.replace(client, tasks=tasks) for client in base.processes[:2])
    return msgspec.structs.replace(base, processes=(*clients, *base.processes[2:]))


def cost(replicas: int) -> Cost:
    """until a write returns"""
    return Cost(
        messages=4 * replicas,
        delays=4,
        forced_writes=replicas,
        write_delays=1,
        counted=(Query, Latest, Store, Stored),
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous: a silent replica has failed; with quorum voting: asynchronous; "
        "crash-recovery; fair-loss links"
    ),
    quorum=(
        "the available replicas, two sets of which need not intersect; with quorum voting, a "
        "majority"
    ),
    roles=(Client, Replica),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "equal": equal},
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"tasks": "w"},
)
