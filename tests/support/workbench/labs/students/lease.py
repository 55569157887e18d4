"""Gray and Cheriton's lease, granted by a majority and fenced, and five mistakes in it."""

from quorate.properties.lease import Used, Written
from quorate.workbench import Actor, Ballot, Context, Message, NodeId, Stable, Timed
from quorate.workbench.labs.lease import LAB


class Acquire(Message, frozen=True):
    token: Ballot


class Grant(Message, frozen=True):
    token: Ballot


class Write(Message, frozen=True):
    token: Ballot


class WriteAck(Message, frozen=True):
    pass


class Client(Timed):
    acceptors: tuple[NodeId, ...]
    resource: NodeId
    lease_ms: int
    token: Stable[Ballot] = Ballot()
    asked_at_ms: int = 0
    grants: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.token = Ballot(self.token.round + 1, self.me)
        self.asked_at_ms, self.grants = ctx.at_ms, frozenset()
        ctx.broadcast(self.acceptors, Acquire(self.token))
        ctx.set_timer("retry", (self.lease_ms, 3 * self.lease_ms))

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if m.token != self.token:
            return
        self.grants |= {src}
        is_valid = ctx.at_ms < self.asked_at_ms + self.lease_ms
        if is_valid and 2 * len(self.grants) > len(self.acceptors):
            ctx.output(Used(self.token))
            ctx.send(self.resource, Write(self.token))

    def on_write_ack(self, ctx: Context, src: NodeId, m: WriteAck) -> None:
        ctx.cancel_timer("retry")


class Acceptor(Timed):
    term_ms: int
    highest: Stable[Ballot] = Ballot()
    is_taken: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            self.is_taken = True
            ctx.set_timer("term", self.term_ms)

    def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
        if not self.is_taken and m.token > self.highest:
            self.highest, self.is_taken = m.token, True
            ctx.set_timer("term", self.term_ms)
            ctx.send(src, Grant(m.token))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.is_taken = False


class Resource(Actor):
    highest: Stable[Ballot] = Ballot()

    def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
        if self.is_current(m.token):
            self.highest = m.token
            ctx.output(Written(m.token))
            ctx.send(src, WriteAck())

    def is_current(self, token: Ballot) -> bool:
        return token >= self.highest


class CountsFromTheFirstGrant(Client):
    """The lease is measured from the arrival of the first grant, and not from the request."""

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if m.token == self.token and not self.grants:
            self.asked_at_ms = ctx.at_ms
        super().on_grant(ctx, src, m)


class GivesUp(Client):
    """A client stops after 50 attempts."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.token.round < 50:
            super().on_timer(ctx, timer)


class GrantsRightAfterARestart(Acceptor):
    """A restarted acceptor does not wait for its last grant to expire."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        pass


class RenewsWithoutExtending(Acceptor):
    """The holder gets another grant, which ends when its first grant does."""

    def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
        if self.is_taken and src == self.highest.proposer and m.token > self.highest:
            self.highest = m.token
            ctx.send(src, Grant(m.token))
        else:
            super().on_acquire(ctx, src, m)


class FencesByRound(Resource):
    """Tokens are compared by their rounds, without the names that break ties."""

    def is_current(self, token: Ballot) -> bool:
        return token.round >= self.highest.round


WORLDS = LAB.solution(client=Client, acceptor=Acceptor, resource=Resource)
