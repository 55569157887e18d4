"""A lease that is acquired in two phases and released after use, and five mistakes in it.

Source: Trencseni, Gazso and Reinhardt, PaxosLease: Diskless Paxos for Leases, 2012. Here the
promises are stored, because the lab's tokens must grow.
"""

from quorate.properties.lease import Used, Written
from quorate.workbench import Actor, Ballot, Context, Message, NodeId, Stable, Timed
from quorate.workbench.labs.lease import LAB


class Prepare(Message, frozen=True):
    token: Ballot


class Vacant(Message, frozen=True):
    token: Ballot


class Rejected(Message, frozen=True):
    promised: Ballot


class Propose(Message, frozen=True):
    token: Ballot


class Accepted(Message, frozen=True):
    token: Ballot


class Release(Message, frozen=True):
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
    highest: Ballot = Ballot()
    vacant: frozenset[NodeId] = frozenset()
    accepted_by: frozenset[NodeId] = frozenset()
    until_ms: int | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.release(ctx)
        self.token = Ballot(max(self.token, self.highest).round + 1, self.me)
        self.vacant, self.accepted_by = frozenset(), frozenset()
        ctx.broadcast(self.acceptors, Prepare(self.token))
        ctx.set_timer("retry", (self.lease_ms // 4, self.lease_ms))

    def release(self, ctx: Context) -> None:
        if self.until_ms is not None:
            self.until_ms = None
            ctx.broadcast(self.acceptors, Release(self.token))

    def on_rejected(self, ctx: Context, src: NodeId, m: Rejected) -> None:
        self.highest = max(self.highest, m.promised)

    def on_vacant(self, ctx: Context, src: NodeId, m: Vacant) -> None:
        if m.token != self.token or self.is_majority(self.vacant):
            return
        self.vacant |= {src}
        if self.is_majority(self.vacant):
            self.until_ms = ctx.at_ms + self.lease_ms
            ctx.broadcast(self.acceptors, Propose(self.token))

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if m.token != self.token or self.until_ms is None or self.is_majority(self.accepted_by):
            return
        self.accepted_by |= {src}
        if self.is_majority(self.accepted_by) and ctx.at_ms < self.until_ms:
            ctx.output(Used(self.token))
            ctx.send(self.resource, Write(self.token))

    def on_write_ack(self, ctx: Context, src: NodeId, m: WriteAck) -> None:
        ctx.cancel_timer("retry")
        self.release(ctx)

    def is_majority(self, nodes: frozenset[NodeId]) -> bool:
        return 2 * len(nodes) > len(self.acceptors)


class Acceptor(Timed):
    term_ms: int
    promised: Stable[Ballot] = Ballot()
    holder: Ballot = Ballot()
    until_ms: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.until_ms = ctx.at_ms + (self.term_ms if recovered else 0)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if m.token < self.promised or ctx.at_ms < self.until_ms:
            return ctx.send(src, Rejected(self.promised))
        self.promised = m.token
        ctx.send(src, Vacant(m.token))

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        if not self.accepts(ctx, m.token):
            return ctx.send(src, Rejected(self.promised))
        self.promised = max(self.promised, m.token)
        self.holder, self.until_ms = m.token, ctx.at_ms + self.term_ms
        ctx.send(src, Accepted(m.token))

    def accepts(self, ctx: Context, token: Ballot) -> bool:
        return token >= self.promised

    def on_release(self, ctx: Context, src: NodeId, m: Release) -> None:
        if m.token == self.holder:
            self.until_ms = ctx.at_ms


class Resource(Actor):
    highest: Stable[Ballot] = Ballot()

    def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
        if m.token >= self.highest:
            self.highest = m.token
            ctx.output(Written(m.token))
            ctx.send(src, WriteAck())


class WaitsOneSecondAfterARestart(Acceptor):
    """A restarted acceptor waits for one second, however long a term is."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.until_ms = ctx.at_ms + (1_000 if recovered else 0)


class TakesAnyReleaseAfterARestart(Acceptor):
    """A restarted acceptor does not know the holder, so it lets any release end its wait."""

    def on_release(self, ctx: Context, src: NodeId, m: Release) -> None:
        if self.holder in (m.token, Ballot()):
            self.until_ms = ctx.at_ms


class ReleasesByName(Acceptor):
    """A delayed release of an earlier token ends the current grant of the same client."""

    def on_release(self, ctx: Context, src: NodeId, m: Release) -> None:
        if src == self.holder.proposer:
            self.until_ms = ctx.at_ms


class AcceptsWheneverVacant(Acceptor):
    """An acceptor without a grant accepts any token, although it has promised a higher one."""

    def accepts(self, ctx: Context, token: Ballot) -> bool:
        return token >= self.promised or ctx.at_ms >= self.until_ms


class CountsOldAcceptances(Client):
    """A delayed acceptance of an earlier token counts for the current one."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        super().on_accepted(ctx, src, Accepted(self.token))


WORLDS = LAB.solution(client=Client, acceptor=Acceptor, resource=Resource)
