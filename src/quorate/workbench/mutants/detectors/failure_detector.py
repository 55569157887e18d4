"""Mutants of the ping failure detector."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.properties.detection import Suspected
from quorate.protocols.detectors import failure_detector
from quorate.protocols.detectors.failure_detector import PROBE, TRIES, Node, Pong
from quorate.workbench.mutants import mutant

accurate = partial(mutant, world=failure_detector.accurate, nodes=2, probes=1, crashes=1)
live = partial(mutant, world=failure_detector.world, found_by="seeds")


@accurate(breaks="strong accuracy")
class TreatsTimeoutAsCrash(Node):
    """A detector that must be accurate suspects a silent node."""

    def on_timer(self, ctx: Context, timer: tuple[str, NodeId]) -> None:
        if self.watches[timer[1]].tries == TRIES:
            return self.suspect(ctx, timer[1])
        Node.on_timer(self, ctx, timer)


@accurate(breaks="strong accuracy")
class SuspectsNewIncarnation(Node):
    """A node that reports its restart is suspected in its new incarnation."""

    def hear(self, ctx: Context, node: NodeId, incarnation: int) -> None:
        if 0 < self.watches[node].incarnation < incarnation:
            ctx.output(Suspected(node, incarnation))
        Node.hear(self, ctx, node, incarnation)


@accurate(breaks="strong accuracy")
class SuspectsOnStaleIncarnation(Node):
    """A reply of an earlier incarnation is taken as a sign that the current one has failed."""

    def on_pong(self, ctx: Context, src: NodeId, m: Pong) -> None:
        known = self.watches[src].incarnation
        if m.incarnation < known:
            ctx.output(Suspected(src, known))
        Node.on_pong(self, ctx, src, m)


@mutant(breaks="only started incarnations are trusted")
class TreatsSlowNodeAsRestarted(Node):
    """A node that was suspected by mistake is reported as having restarted."""

    def hear(self, ctx: Context, node: NodeId, incarnation: int) -> None:
        Node.hear(self, ctx, node, incarnation + self.watches[node].suspected)


@accurate(breaks="a failure is noticed")
class ForgetsIncarnation(Node):
    """A node's incarnation number does not survive a crash."""

    incarnation: int = 0


@live(breaks="eventual strong accuracy", wait_ms=1)
class NeverIncreasesTimeout(Node):
    """The timeout does not grow after a false suspicion."""

    def note(self, node: NodeId, **news: int) -> None:
        Node.note(self, node, **{**news, "mistakes": 0})


@live(breaks="eventual strong accuracy", nodes=2)
class StopsProbingSuspects(Node):
    """A suspected node is not probed again."""

    def suspect(self, ctx: Context, node: NodeId) -> None:
        Node.suspect(self, ctx, node)
        ctx.cancel_timer((PROBE, node))


@live(breaks="strong completeness")
class StopsProbingAfterReply(Node):
    """A node that has replied is not probed again."""

    def on_pong(self, ctx: Context, src: NodeId, m: Pong) -> None:
        Node.on_pong(self, ctx, src, m)
        if not self.watches[src].tries:
            ctx.cancel_timer((PROBE, src))


@live(breaks="recovery notification", nodes=2)
class AnnouncesRestartOnlyOnce(Node):
    """A restarted node reports its new incarnation only once, not in every reply."""

    def on_pong(self, ctx: Context, src: NodeId, m: Pong) -> None:
        Node.on_pong(self, ctx, src, Pong(m.probe, self.watches[src].incarnation or m.incarnation))
