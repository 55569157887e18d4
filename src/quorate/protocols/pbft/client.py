"""The client of PBFT.

Source: Castro and Liskov, TOCS 20(4) 2002, sections 4.1 and 5.1; quorums of replies with read-only
operations: Berger, Reiser and Bessani, Making Reads in BFT State Machine Replication Fast,
Linearizable, and Live, SRDS 2021.
"""

from __future__ import annotations

from quorate.kernel import Actor, Context, Map, NodeId
from quorate.properties.linearizable import Called, Returned
from quorate.properties.replication import Accepted, Requested
from quorate.protocols.pbft.messages import Group, Invoke, Read, Reply, Request
from quorate.protocols.pbft.state import READ_ONLY, Operation

RETRY_MS = (300, 400)


class Client(Actor):
    """Requests operations, one at a time, and accepts a result that f + 1 replicas report."""

    group: Group
    count: int
    done: int = 0
    operation: Operation | None = None
    view: int = 0
    replies: Map[NodeId, Reply] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.request_next(ctx)

    def request_next(self, ctx: Context) -> None:
        """Request the next of its own operations, if there is one."""
        if self.done < self.count:
            number = self.done + 1
            is_read = self.group.reads and number % 2 == 0
            op = READ_ONLY if is_read else f"{self.me}.{number}".encode()
            if self.group.reads:
                ctx.output(Called("read" if is_read else "add"))
            self.invoke(ctx, Operation(self.me, number, op))

    def on_invoke(self, ctx: Context, src: NodeId, m: Invoke) -> None:
        if src != self.me or self.operation is not None or m.timestamp <= self.done:
            return ctx.ignore("not the next request of its host")
        self.invoke(ctx, Operation(self.me, m.timestamp, m.op))

    def invoke(self, ctx: Context, operation: Operation) -> None:
        self.operation = operation
        if self.group.reads and operation.op == READ_ONLY:
            ctx.broadcast(self.group.nodes, Read(operation.timestamp))
            return ctx.set_timer("retry", RETRY_MS)
        self.send_request(ctx, operation, (self.group.primary(self.view),))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.operation is not None:
            self.send_request(ctx, self.operation, self.group.nodes)

    def send_request(self, ctx: Context, operation: Operation, to: tuple[NodeId, ...]) -> None:
        ctx.output(Requested(operation.client, operation.timestamp, operation.op))
        ctx.broadcast(to, Request(self.group.seal(ctx, operation)))
        if self.group.resends:
            ctx.set_timer("retry", RETRY_MS)

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        operation = self.operation
        if operation is None or m.timestamp != operation.timestamp or src not in self.group.nodes:
            return ctx.ignore("not a reply to the current request")
        self.replies = self.replies.put(src, m)
        same = {n: reply for n, reply in self.replies.items() if reply.result == m.result}
        if self.is_enough(same):
            ctx.output(Accepted(self.me, m.timestamp, m.result))
            if self.group.reads:
                ctx.output(Returned(int(m.result)))
            self.view = min(reply.view for reply in same.values())
            self.done = m.timestamp
            self.operation = None
            self.replies = Map()
            ctx.cancel_timer("retry")
            self.request_next(ctx)

    def is_enough(self, same: dict[NodeId, Reply]) -> bool:
        """Return whether these equal replies are enough: a quorum; or f + 1 final ones, unless
        read-only operations are enabled, since a read must see every operation that has
        returned."""
        final = frozenset(node for node, reply in same.items() if not reply.tentative)
        final_suffice = not self.group.reads and self.group.weak.won(final)
        return final_suffice or self.group.strong.won(frozenset(same))
