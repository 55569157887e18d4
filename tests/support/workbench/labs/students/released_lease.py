"""A lease that is used once and released at once, and a mistake in it."""

from quorate.properties.lease import Used
from quorate.workbench import Ballot, Context, Message, NodeId, Stable, Timed
from quorate.workbench.labs.lease import LAB
from support.workbench.labs.students.lease import Acquire, Grant, Resource, Write, WriteAck


class Denied(Message, frozen=True):
    highest: Ballot


class Release(Message, frozen=True):
    token: Ballot


class Client(Timed):
    acceptors: tuple[NodeId, ...]
    resource: NodeId
    lease_ms: int
    token: Stable[Ballot] = Ballot()
    highest: Ballot = Ballot()
    until_ms: int | None = None
    grants: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.token = Ballot(max(self.token, self.highest).round + 1, self.me)
        self.until_ms, self.grants = ctx.at_ms + self.lease_ms, frozenset()
        ctx.broadcast(self.acceptors, Acquire(self.token))
        ctx.set_timer("retry", (self.lease_ms, 3 * self.lease_ms))

    def on_denied(self, ctx: Context, src: NodeId, m: Denied) -> None:
        self.highest = max(self.highest, m.highest)

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if m.token != self.token or self.until_ms is None:
            return
        self.grants |= {src}
        if 2 * len(self.grants) > len(self.acceptors) and ctx.at_ms < self.until_ms:
            self.until_ms = None
            ctx.output(Used(m.token))
            ctx.send(self.resource, Write(m.token))
            ctx.broadcast(self.acceptors, Release(m.token))

    def on_write_ack(self, ctx: Context, src: NodeId, m: WriteAck) -> None:
        ctx.cancel_timer("retry")


class Acceptor(Timed):
    term_ms: int
    highest: Stable[Ballot] = Ballot()
    until_ms: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.until_ms = ctx.at_ms + (self.term_ms if recovered else 0)

    def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
        if ctx.at_ms < self.until_ms or m.token <= self.highest:
            return ctx.send(src, Denied(self.highest))
        self.highest, self.until_ms = m.token, ctx.at_ms + self.term_ms
        ctx.send(src, Grant(m.token))

    def on_release(self, ctx: Context, src: NodeId, m: Release) -> None:
        if m.token == self.highest:
            self.until_ms = ctx.at_ms


class WaitsAShortTermAfterARestart(Acceptor):
    """A restarted acceptor waits for 200 ms, however long a term is."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.until_ms = ctx.at_ms + (200 if recovered else 0)


WORLDS = LAB.solution(client=Client, acceptor=Acceptor, resource=Resource)
