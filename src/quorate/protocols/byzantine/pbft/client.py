"""The client of PBFT.

Source: Castro and Liskov, TOCS 20(4) 2002, sections 4.1 and 5.1; quorums of replies with read-only
operations: Berger, Reiser and Bessani, Making Reads in BFT State Machine Replication Fast,
Linearizable, and Live, SRDS 2021.
"""

from quorate.kernel import Actor, Context, Map, NodeId
from quorate.properties.linearizable import Called, Returned
from quorate.properties.replication import Accepted, Requested
from quorate.protocols.byzantine.pbft.messages import (
    Group,
    Invoke,
    Read,
    ReadAccepted,
    ReadReply,
    Reply,
    Request,
)
from quorate.protocols.byzantine.pbft.reading import Reading
from quorate.protocols.byzantine.pbft.state import READ_ONLY, Operation

RETRY_MS = (300, 400)
RETRY_FACTORS = (1, 1, 1, 2, 2, 4)
"""The factors by which successive retries lengthen `RETRY_MS`, if the group has a clock.

Every replica handles every retry, so at a fixed rate the waiting clients would keep an overloaded
cluster busy with retries alone.
"""
READ_MS = 100
"""How long a read waits for a quorum of matching replies before it is retried as an ordered
request. A group with a clock uses a fifth of the maximum delay instead."""


class Client(Actor):
    """Requests operations, one at a time, and accepts a result that enough replicas report."""

    group: Group
    count: int
    done: int = 0
    operation: Operation | None = None
    view: int = 0
    replies: Map[NodeId, Reply] = Map()
    reading: Reading = Reading()
    is_reading: bool = False  # whether the operation is being tried without ordering
    retries: int = 0  # of the operation; an index into RETRY_FACTORS

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.request_next(ctx)

    def request_next(self, ctx: Context) -> None:
        """Request the next of the `count` built-in operations, if any is left."""
        if self.done < self.count:
            number = self.done + 1
            is_read = self.group.reads and number % 2 == 0
            op = READ_ONLY if is_read else f"{self.me}.{number}".encode()
            if self.group.reads:
                ctx.output(Called("read" if is_read else "add"))
            self.invoke(ctx, Invoke(number, op, is_read))

    def on_invoke(self, ctx: Context, src: NodeId, m: Invoke) -> None:
        if src != self.me or self.operation is not None or m.timestamp <= self.done:
            return ctx.ignore("not the next request of its host")
        self.invoke(ctx, m)

    def invoke(self, ctx: Context, m: Invoke) -> None:
        """Begin an operation: send a read to all replicas, or a request to the primary."""
        self.operation = Operation(self.me, m.timestamp, m.op)
        if self.group.reads and m.read_only:
            self.is_reading = True
            self.reading = self.reading.begin(m.needs_version)
            ctx.broadcast(self.group.nodes, Read(m.timestamp, m.op))
            wait_ms = self.group.clock.delay_ms // 5 if self.group.clock else READ_MS
            return ctx.set_timer("retry", (wait_ms, wait_ms))
        # The backups forward a request to the primary. A client that cannot reach the primary would
        # otherwise wait for its retry timer before each write.
        primary = self.group.primary(self.view)
        to = self.group.nodes if primary in m.unlinked else (primary,)
        self.send_request(ctx, self.operation, to)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.operation is not None:
            if self.group.clock and self.group.resends:
                self.retries = min(self.retries + 1, len(RETRY_FACTORS) - 1)
            self.send_request(ctx, self.operation, self.group.nodes)

    def send_request(self, ctx: Context, operation: Operation, to: tuple[NodeId, ...]) -> None:
        """Ask the replicas `to` to order an operation, and schedule any retry."""
        self.is_reading = False
        ctx.output(Requested(operation.client, operation.timestamp, operation.op))
        seal = self.group.seal_retry if to == self.group.nodes else self.group.seal
        ctx.broadcast(to, Request(seal(ctx, operation)))
        if self.group.resends:
            factor = RETRY_FACTORS[self.retries]
            ctx.set_timer("retry", (factor * RETRY_MS[0], factor * RETRY_MS[1]))

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        operation = self.operation
        if operation is None or m.timestamp != operation.timestamp or src not in self.group.nodes:
            return ctx.ignore("not a reply to the current request")
        self.replies = self.replies.put(src, m)
        same = {n: reply for n, reply in self.replies.items() if reply.result == m.result}
        if self.is_enough(same):
            ctx.output(Accepted(self.me, m.timestamp, m.result))
            # Take the highest view that f + 1 replies reach. If the highest of all counted, a
            # faulty replica could name a view that it leads, receive every next request, and delay
            # each until the client's retry timer expired.
            views = sorted(reply.view for reply in same.values())
            self.view = views[-self.group.strong.faults - 1 :][0]
            self.finish(ctx, m.timestamp, m.result)

    def on_read_reply(self, ctx: Context, src: NodeId, m: ReadReply) -> None:
        operation = self.operation
        if not self.is_reading or operation is None or m.timestamp != operation.timestamp:
            return ctx.ignore("not a reply to the current request")
        if src not in self.group.nodes or src in self.reading.replies:
            return ctx.ignore("not the first reply of a replica")
        self.reading = self.reading.add(src, m)
        reply = self.reading.accepted(self.group)
        if reply is not None and reply.result is not None:
            if self.group.served:
                ctx.output(ReadAccepted(reply.result, reply.version))
            else:
                ctx.output(Accepted(self.me, m.timestamp, reply.result))
            self.finish(ctx, m.timestamp, reply.result)
        elif self.reading.is_hopeless(self.group):
            self.send_request(ctx, operation, (self.group.primary(self.view),))

    def finish(self, ctx: Context, timestamp: int, result: bytes) -> None:
        """End the current operation, and go on to the next."""
        if self.group.reads and not self.group.served:
            ctx.output(Returned(int(result)))
        self.done = timestamp
        self.operation = None
        self.retries = 0
        self.is_reading = False
        self.reading = self.reading.begin(False)
        self.replies = Map()
        ctx.cancel_timer("retry")
        self.request_next(ctx)

    def is_enough(self, same: dict[NodeId, Reply]) -> bool:
        """Return whether these matching replies are enough to accept their result."""
        # One of f + 1 final replies is from a correct replica, so their result is true. A
        # tentative reply may still be rolled back by a view change, unless a quorum has sent one.
        # With unordered reads every result needs a quorum, so that the replies to any later read
        # include one from a correct replica that has executed the operation.
        final = frozenset(node for node, reply in same.items() if not reply.tentative)
        final_suffice = not self.group.reads and self.group.weak.won(final)
        return final_suffice or self.group.strong.won(frozenset(same))
