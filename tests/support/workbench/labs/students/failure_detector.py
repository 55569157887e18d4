"""Chandra and Toueg's detector (1996, figure 10), and five mistakes in it."""

from quorate.workbench import Actor, Context, Map, Message, NodeId, Timer
from quorate.workbench.labs.failure_detector import LAB, Suspect, Trust

FIRST_TIMEOUT_MS = 300


class Heartbeat(Message, frozen=True):
    pass


class Detector(Actor):
    peers: tuple[NodeId, ...]
    mistakes: Map[NodeId, int] = Map()
    suspected: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.beat(ctx)
        for peer in self.peers:
            ctx.set_timer(("silence", peer), FIRST_TIMEOUT_MS)

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        if timer == "beat":
            self.beat(ctx)
        else:
            self.suspected |= {timer[1]}
            ctx.output(Suspect(timer[1]))

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        if src in self.suspected:
            self.suspected -= {src}
            self.mistakes = self.mistakes.put(src, self.mistakes.get(src, 0) + 1)
            ctx.output(Trust(src))
        ctx.set_timer(("silence", src), self.timeout_ms(self.mistakes.get(src, 0)))

    def beat(self, ctx: Context) -> None:
        ctx.broadcast(self.peers, Heartbeat())
        ctx.set_timer("beat", 100)

    def timeout_ms(self, mistakes: int) -> int:
        return FIRST_TIMEOUT_MS + 50 * mistakes


class FixedTimeout(Detector):
    """Once a peer has been heard, its timeout is fixed at five seconds."""

    def timeout_ms(self, mistakes: int) -> int:
        return 5_000


class CapsTheTimeout(Detector):
    """The timeout doubles, but only up to ten seconds."""

    def timeout_ms(self, mistakes: int) -> int:
        return min(FIRST_TIMEOUT_MS * 2**mistakes, 10_000)


class ResetsTheTimeout(Detector):
    """A punctual heartbeat resets the timeout to its first value."""

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        if src not in self.suspected:
            self.mistakes = self.mistakes.drop([src])
        super().on_heartbeat(ctx, src, m)


class SkipsSuspects(Detector):
    """Suspects get no heartbeats, so two nodes can suspect each other forever."""

    def beat(self, ctx: Context) -> None:
        ctx.broadcast([peer for peer in self.peers if peer not in self.suspected], Heartbeat())
        ctx.set_timer("beat", 100)


class TrustsForGood(Detector):
    """The heartbeat that ends a suspicion does not restart the timer."""

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        was_suspected = src in self.suspected
        super().on_heartbeat(ctx, src, m)
        if was_suspected:
            ctx.cancel_timer(("silence", src))


WORLDS = LAB.solution(detector=Detector)
