"""A session of Bayou: the operations of one client, at replicas that satisfy its guarantees.

A session keeps two version vectors: one for the writes that it has made, and one for the writes
that it may have read. A replica rejects an operation unless it holds all the writes that the
session's guarantees require:

- read your writes: a read needs the writes made
- monotonic reads: a read needs the writes read
- writes follow reads: a write needs the writes read
- monotonic writes: a write needs the writes made
"""

import msgspec

from quorate.kernel import Context, Message, NodeId
from quorate.kernel.parameters import require_at_least
from quorate.properties.linearizable import Called
from quorate.properties.sessions import Read, Wrote
from quorate.protocols.replication._caller import Caller
from quorate.protocols.replication.bayou.log import Change, Vector, joined
from quorate.protocols.replication.bayou.replica import Accepted, Get, Got, Put, Refused

PAUSE_MS = (0, 300)
TIMEOUT_MS = (80, 120)
BEHIND_MS = (20, 60)


class Task(Message, frozen=True):
    """Program → session, within the node: a read of `key`, or a write if there are `changes`. A
    write applies the first change whose dependency check succeeds."""

    key: str
    changes: tuple[Change, ...] = ()


class Guarantees(msgspec.Struct, frozen=True, cache_hash=True):
    """The session guarantees that a session asks for."""

    read_your_writes: bool = True
    monotonic_reads: bool = True
    writes_follow_reads: bool = True
    monotonic_writes: bool = True


ALL = Guarantees()


class Session(Caller[Task]):
    """Runs a client's operations in order, at replicas that satisfy its session guarantees."""

    replicas: tuple[NodeId, ...]
    tasks: tuple[Task, ...] = ()
    guarantees: Guarantees = ALL
    number: int = 0
    open: bool = False
    at: int = 0  # the index in `replicas` of the replica that it uses
    written: Vector = ()
    read: Vector = ()
    reads: int = 0  # since its last write

    def __post_init__(self) -> None:
        require_at_least(1, replicas=len(self.replicas))

    @property
    def task(self) -> Task:
        return self.tasks[self.number - self.offset - 1]

    @property
    def is_idle(self) -> bool:
        return not self.open and self.number >= len(self.tasks)

    def on_task(self, ctx: Context, src: NodeId, m: Task) -> None:
        self.enqueue(ctx, m)

    def perform(self, ctx: Context, task: Task) -> None:
        self.tasks = (task,)
        self.number = self.offset = max(self.number, self.origin)
        self.on_timer(ctx, "call")

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.pause(ctx)

    def pause(self, ctx: Context) -> None:
        """Schedule the next configured task, or begin the next operation of the program."""
        if self.number < len(self.tasks):
            ctx.set_timer("call", PAUSE_MS)
        self.call_next(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "call":
            if self.open:  # the operation is abandoned, and may be a write
                self.reads = 0
            self.number += 1
            self.open = True
            task = self.task
            written = task.changes[0].value if task.changes else None
            ctx.output(Called("write" if task.changes else "read", written, task.key))
        else:
            self.count_retry(ctx, "a replica that has the writes which it has made or read")
            self.at = (self.at + 1) % len(self.replicas)
        self.ask(ctx)

    def ask(self, ctx: Context) -> None:
        """Send the current operation to a replica, with the writes that the replica must hold."""
        task = self.task
        replica = self.replicas[self.at]
        guarantees = self.guarantees
        if task.changes:
            needs = self.needs(guarantees.writes_follow_reads, guarantees.monotonic_writes)
            ctx.send(replica, Put(self.number, needs, task.changes, self.reads))
        else:
            needs = self.needs(guarantees.monotonic_reads, guarantees.read_your_writes)
            ctx.send(replica, Get(self.number, needs, task.key))
        ctx.set_timer("elsewhere", TIMEOUT_MS)

    def needs(self, after_reads: bool, after_writes: bool) -> Vector:
        """Return the writes that a replica must hold before it may serve the current operation.

        `after_reads` includes the writes that this session may have read, and `after_writes`
        includes the writes that it has made.
        """
        read = self.read if after_reads else ()
        written = self.written if after_writes else ()
        return joined(read, written)

    def on_refused(self, ctx: Context, src: NodeId, m: Refused) -> None:
        if not self.is_open(m.number):
            return ctx.ignore("not the current operation")
        ctx.set_timer("elsewhere", BEHIND_MS)

    def on_got(self, ctx: Context, src: NodeId, m: Got) -> None:
        if not self.is_open(m.number):
            return ctx.ignore("not the current operation")
        self.read = joined(self.read, m.vector)
        ctx.output(Read(m.value, m.number, src, m.held, m.committed))
        self.end(ctx)

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if not self.is_open(m.number):
            return ctx.ignore("not the current operation")
        time, replica = m.dot
        self.written = joined(self.written, ((replica, time),))
        ctx.output(Wrote(None, m.number, m.dot))
        self.end(ctx)

    def is_open(self, number: int) -> bool:
        return self.open and number == self.number

    def end(self, ctx: Context) -> None:
        self.open = False
        self.reads = 0 if self.task.changes else self.reads + 1
        ctx.cancel_timer("elsewhere")
        self.pause(ctx)
