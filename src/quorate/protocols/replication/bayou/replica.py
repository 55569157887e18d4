"""A replica of Bayou: serves sessions, and exchanges writes with the other replicas."""

from __future__ import annotations

from quorate.kernel import Actor, Context, Message, NodeId, Stable
from quorate.properties.convergence import Dot, Held
from quorate.protocols.replication.bayou.log import Change, Have, Log, Update, Vector, covers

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
    """Session → replica: a write with its dependency check and merge procedure."""

    number: int
    needs: Vector
    changes: tuple[Change, ...]


class Accepted(Message, frozen=True):
    """Replica → session: the write is accepted under this stamp."""

    number: int
    dot: Dot


class Refused(Message, frozen=True):
    """Replica → session: the replica lacks writes that the session guarantees need."""

    number: int


class Replica(Actor):
    """Accepts writes, orders them, and exchanges them with other replicas (anti-entropy)."""

    peers: tuple[NodeId, ...]
    primary: bool
    keep: int
    batch: int
    log: Stable[Log] = Log()  # otherwise accepted writes, perhaps propagated, would be lost

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.tell(ctx)
        ctx.set_timer("gossip", GOSSIP_MS)

    def tell(self, ctx: Context) -> None:
        log = self.log
        dots = tuple(write.dot for write in log.writes)
        ctx.output(Held(log.base.count, dots, log.csn, log.outcome.items))

    def grow(self, ctx: Context, log: Log) -> None:
        self.log = log.commit() if self.primary else log
        self.tell(ctx)

    # Sessions.

    def on_get(self, ctx: Context, src: NodeId, m: Get) -> None:
        if not covers(self.log.vector, m.needs):
            return ctx.send(src, Refused(m.number))
        log = self.log
        now = self.log.outcome
        value = dict(now.items).get(m.key)
        ctx.send(src, Got(m.number, value, now.vector, now.count, log.csn))

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        if not covers(self.log.vector, m.needs):
            return ctx.send(src, Refused(m.number))
        done = dict(self.log.outcome.done)
        if (src, m.number) not in done:
            self.grow(ctx, self.log.accept(self.me, (src, m.number), m.changes))
            done = dict(self.log.outcome.done)
        ctx.send(src, Accepted(m.number, done[src, m.number]))

    # Anti-entropy.

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.log = self.log.omit(self.keep)
        ctx.broadcast(self.peers, Have(self.log.vector, self.log.csn))
        ctx.set_timer("gossip", GOSSIP_MS)

    def on_have(self, ctx: Context, src: NodeId, m: Have) -> None:
        update = self.log.missing(m, self.batch)
        if update is None:
            return ctx.ignore("the sender lacks nothing")
        ctx.send(src, update)

    def on_update(self, ctx: Context, src: NodeId, m: Update) -> None:
        log = self.log.learn(m)
        if log == self.log:
            return ctx.ignore("nothing new")
        self.grow(ctx, log)
