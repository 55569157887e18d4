"""A solution of the lab `lease`: a timer ends each grant, and nobody renews or releases one."""

from quorate.properties.lease import Used, Written
from quorate.workbench import Actor, Ballot, Context, Message, NodeId, Stable, Timed
from quorate.workbench.labs.lease import LAB


class Acquire(Message, frozen=True):
    token: Ballot


class Grant(Message, frozen=True):
    token: Ballot


class Write(Message, frozen=True):
    token: Ballot


class Done(Message, frozen=True):
    pass


class Client(Timed):
    acceptors: tuple[NodeId, ...]
    resource: NodeId
    lease_ms: int
    round: Stable[int] = 0
    asked_ms: int = 0
    grants: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.round += 1
        self.asked_ms = ctx.at_ms
        self.grants = frozenset()
        ctx.broadcast(self.acceptors, Acquire(Ballot(self.round, self.me)))
        ctx.set_timer("retry", (self.lease_ms, 3 * self.lease_ms))

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if m.token.round != self.round:
            return
        self.grants |= {src}
        is_current = ctx.at_ms < self.asked_ms + self.lease_ms
        if len(self.grants) > len(self.acceptors) // 2 and is_current:
            ctx.output(Used(m.token))
            ctx.send(self.resource, Write(m.token))

    def on_done(self, ctx: Context, src: NodeId, m: Done) -> None:
        ctx.cancel_timer("retry")


class Acceptor(Timed):
    term_ms: int
    highest: Stable[Ballot] = Ballot()
    is_granted: Stable[bool] = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.is_granted:
            ctx.set_timer("term", self.term_ms)

    def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
        if not self.is_granted and m.token > self.highest:
            self.highest = m.token
            self.is_granted = True
            ctx.set_timer("term", self.term_ms)
            ctx.send(src, Grant(m.token))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.is_granted = False


class Resource(Actor):
    highest: Stable[Ballot] = Ballot()

    def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
        if m.token >= self.highest:
            self.highest = m.token
            ctx.output(Written(m.token))
            ctx.send(src, Done())


WORLDS = LAB.solution(client=Client, acceptor=Acceptor, resource=Resource)
