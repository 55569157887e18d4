"""A replica of Bayou: serves sessions, and exchanges writes with the other replicas."""

import msgspec

from quorate.errors import StateLost
from quorate.kernel import Actor, Context, Map, Message, NodeId, Stable
from quorate.kernel.parameters import require_at_least
from quorate.properties.convergence import Dot, Held
from quorate.protocols.replication.bayou.log import (
    Base,
    Change,
    Have,
    Log,
    Update,
    Vector,
    Write,
    covers,
    holds,
)

GOSSIP_MS = (150, 300)


class Get(Message, frozen=True):
    """Session → replica: reads a key, if the replica holds the writes of `needs`."""

    number: int
    needs: Vector
    key: str


class Got(Message, frozen=True):
    """Replica → session: the value, and the version vector of the replica."""

    number: int
    value: str | None
    vector: Vector
    held: int
    committed: int


class Put(Message, frozen=True):
    """Session → replica: a write with its dependency check and merge procedure. `reads` counts
    the completed reads that directly precede this write. They have the numbers below `number`."""

    number: int
    needs: Vector
    changes: tuple[Change, ...]
    reads: int = 0


class Accepted(Message, frozen=True):
    """Replica → session: the write is accepted under this stamp."""

    number: int
    dot: Dot


class Refused(Message, frozen=True):
    """Replica → session: the replica lacks writes that the session guarantees need."""

    number: int


class Replica(Actor):
    """Accepts writes, orders them, and exchanges them with other replicas (anti-entropy).

    The log keeps the last `keep` committed writes, and an update carries at most `batch` writes.
    With `drains`, a replica that receives a full update asks for the next one at once.

    The output `Held` contains the whole database. With `tells_each_change`, the replica emits it
    after each change, as the properties require. Otherwise it emits it at most once in each round
    of anti-entropy.
    """

    peers: tuple[NodeId, ...]
    primary: bool
    keep: int = 256
    batch: int = 1024
    drains: bool = True
    tells_each_change: bool = False
    log: Log = Log()
    now: Base = Base()  # the outcome of the log
    is_told: bool = True

    # The log on disk, in parts, so that a write does not rewrite the others or the database.
    base: Stable[Base] = Base()  # otherwise omitted writes could take effect again
    items: Stable[Map[str, str]] = Map()  # otherwise the database of the base would be lost
    writes: Stable[Map[int, Write]] = Map()  # otherwise accepted writes would be lost
    committed: Stable[int] = 0  # otherwise commitments would be reversed

    def __post_init__(self) -> None:
        require_at_least(0, keep=self.keep)
        require_at_least(1, batch=self.batch)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        base = msgspec.structs.replace(self.base, items=Map(self.items.sorted()))
        self.log = type(self.log)(base, tuple(self.writes.values()), self.committed)
        self.now = self.log.outcome
        self.tell(ctx)
        ctx.set_timer("gossip", GOSSIP_MS)

    def store(self, log: Log) -> None:
        """Replace the log, roll the database back, and apply the writes again."""
        if log.base is not self.log.base:
            self.base = msgspec.structs.replace(log.base, items=Map())
            self.items = Map(log.base.items.sorted())
        self.writes = Map(enumerate(log.writes, start=log.base.count + 1))
        self.committed = log.committed
        self.log = log
        self.now = log.outcome

    def append(self, write: Write) -> None:
        """Add a write to the end of the log and apply it. No earlier write is rolled back."""
        self.log = self.log.accept(write)
        self.now = self.log.replay(self.now, (write,))
        self.writes = self.writes.put(self.now.count, write)

    def grown(self, ctx: Context) -> None:
        """React to new writes in the log: commit them if this is the primary, and report them."""
        if self.primary:
            self.log = self.log.commit()
            self.committed = self.log.committed
        self.is_told = False
        if self.tells_each_change:
            self.tell(ctx)

    def tell(self, ctx: Context) -> None:
        """Emit the current log and database as a `Held` output."""
        log = self.log
        dots = tuple(write.dot for write in log.writes)
        ctx.output(Held(log.base.count, dots, log.csn, tuple(self.now.items.sorted())))
        self.is_told = True

    # Sessions.

    def on_get(self, ctx: Context, src: NodeId, m: Get) -> None:
        now = self.now
        if not covers(now.vector, m.needs):
            return ctx.send(src, Refused(m.number))
        ctx.send(src, Got(m.number, now.items.get(m.key), now.vector, now.count, self.log.csn))

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        if not covers(self.now.vector, m.needs):
            return ctx.send(src, Refused(m.number))
        span = self.now.span_of((src, m.number))
        if span is None:
            dot = self.clock() + 1, self.me
            self.append(Write(dot, (src, m.number), m.changes, m.reads))
            self.grown(ctx)
            ctx.send(src, Accepted(m.number, dot))
        elif span.last == m.number:
            ctx.send(src, Accepted(m.number, span.dot))
        else:
            ctx.ignore("not the current operation")

    def clock(self) -> int:
        """Return the latest time of any write that this replica holds."""
        return max((time for _, time in self.now.vector), default=0)

    # Anti-entropy.

    def on_timer(self, ctx: Context, timer: str) -> None:
        if not self.is_told:
            self.tell(ctx)
        if (shorter := self.log.omit(self.keep)) is not self.log:
            self.store(shorter)
        ctx.broadcast(self.peers, Have(self.now.vector, self.log.csn))
        ctx.set_timer("gossip", GOSSIP_MS)

    def on_have(self, ctx: Context, src: NodeId, m: Have) -> None:
        if src not in self.peers:
            return ctx.ignore("an unknown node")
        self.require_own_past(src, m)
        update = self.log.missing(m, self.batch)
        if update is None:
            return ctx.ignore("the sender lacks nothing")
        ctx.send(src, update)

    def on_update(self, ctx: Context, src: NodeId, m: Update) -> None:
        if src not in self.peers:
            return ctx.ignore("an unknown node")
        if m.base is None and m.after > self.log.csn:  # asked for before the disk was lost
            return ctx.ignore("it would leave a gap")
        log = self.log.learn(m)
        if log == self.log:
            return ctx.ignore("nothing new")
        self.require_own_past(src, Have(log.vector, log.csn))
        self.store(log)
        self.grown(ctx)
        if self.drains and len(m.committed) + len(m.tentative) >= self.batch:
            ctx.send(src, Have(self.now.vector, self.log.csn))

    def require_own_past(self, other: NodeId, has: Have) -> None:
        """Raise StateLost if `other` has writes or commitments that this replica made and lost."""
        # With an empty disk, a replica would use its stamps again. The others would believe that
        # they hold the new writes, and never ask for them.
        if not holds(self.now.vector, (dict(has.vector).get(self.me, 0), self.me)):
            raise StateLost(
                f"{self.me} has lost writes that it had accepted, and that {other} holds: replace "
                "it by a replica with a new name, and repeat the writes since its start there"
            )
        if self.primary and has.committed > self.log.csn:
            raise StateLost(
                f"the primary {self.me} lacks commitments that {other} holds: it has lost its disk "
                "or is a second primary, so make the replica with the most commitments the only one"
            )
