"""A solution of the lab `failure_detector`: it counts the pings that got no response."""

from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.failure_detector import LAB, Suspect, Trust


class Ping(Message, frozen=True):
    pass


class Pong(Message, frozen=True):
    pass


class Detector(Actor):
    peers: tuple[NodeId, ...]
    missed: Map[NodeId, int] = Map()
    limit: int = 3

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("ping", 200)

    def on_timer(self, ctx: Context, timer: str) -> None:
        for peer in self.peers:
            self.missed = self.missed.put(peer, self.missed.get(peer, 0) + 1)
            if self.missed[peer] > self.limit:
                ctx.output(Suspect(peer))
        ctx.broadcast(self.peers, Ping())
        ctx.set_timer("ping", 200)

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        ctx.send(src, Pong())

    def on_pong(self, ctx: Context, src: NodeId, m: Pong) -> None:
        if self.missed.get(src, 0) > self.limit:
            self.limit += 10
        self.missed = self.missed.put(src, 0)
        ctx.output(Trust(src))


WORLDS = LAB.solution(detector=Detector)
