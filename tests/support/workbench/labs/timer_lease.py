"""A lease whose acceptor measures a term with a timer, unlike the catalogue's. Nobody retries."""

from collections.abc import Mapping
from functools import partial

from quorate.kernel import Actor, Ballot, Context, Message, NodeId, Timed, WorldMaker
from quorate.properties.lease import Used
from quorate.workbench.labs.lease import LAB


class Acquire(Message, frozen=True):
    token: Ballot


class Grant(Message, frozen=True):
    token: Ballot


class Client(Timed):
    acceptors: tuple[NodeId, ...]
    resource: NodeId
    lease_ms: int
    asked_ms: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.asked_ms = ctx.at_ms
        ctx.broadcast(self.acceptors, Acquire(Ballot(1, self.me)))

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if ctx.at_ms < self.asked_ms + self.lease_ms:
            ctx.output(Used(m.token))


class Acceptor(Timed):
    term_ms: int
    share: float
    highest: Ballot = Ballot()
    is_granted: bool = False

    def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
        if not self.is_granted and m.token > self.highest:
            self.highest, self.is_granted = m.token, True
            ctx.set_timer("term", int(self.term_ms * self.share))
            ctx.send(src, Grant(m.token))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.is_granted = False


def solve_lease_with_timers(share: float) -> Mapping[str, WorldMaker]:
    """`share`: the part of a term for which the acceptor waits."""
    return LAB.solution(client=Client, acceptor=partial(Acceptor, share=share), resource=Actor)
