"""Mutants of the heartbeat failure detector."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.properties.detection import Suspected
from quorate.protocols.detectors import heartbeat
from quorate.protocols.detectors.heartbeat import BEAT, SILENCE, Beat, Node
from quorate.workbench.mutants import mutant

accurate = partial(mutant, world=heartbeat.accurate, nodes=2, beats=1, crashes=1)
live = partial(mutant, world=heartbeat.world, nodes=2, found_by="seeds")


@accurate(breaks="strong accuracy")
class TreatsTimeoutAsCrash(Node):
    """A detector that must be accurate suspects a silent node."""

    def expect(self, ctx: Context, node: NodeId) -> None:
        ctx.set_timer((SILENCE, node), self.wait_ms)


@accurate(breaks="strong accuracy")
class SuspectsOnStaleIncarnation(Node):
    """A heartbeat of an earlier incarnation is taken as a sign that the current one has failed."""

    def on_beat(self, ctx: Context, src: NodeId, m: Beat) -> None:
        known = self.watches[src].incarnation
        if m.incarnation < known:
            ctx.output(Suspected(src, known))
        Node.on_beat(self, ctx, src, m)


@accurate(breaks="a failure is noticed")
class ForgetsIncarnation(Node):
    """A node's incarnation number does not survive a crash."""

    incarnation: int = 0


@live(breaks="eventual strong accuracy", wait_ms=50)
class NeverIncreasesTimeout(Node):
    """The timeout does not grow after a false suspicion."""

    def note(self, node: NodeId, **news: int) -> None:
        Node.note(self, node, **{**news, "mistakes": 0})


@live(breaks="strong completeness")
class StopsMonitoringAfterHeartbeat(Node):
    """A node that has sent a heartbeat is not monitored any more."""

    def on_beat(self, ctx: Context, src: NodeId, m: Beat) -> None:
        Node.on_beat(self, ctx, src, m)
        ctx.cancel_timer((SILENCE, src))


@live(breaks="strong completeness")
class IgnoresHeartbeatsAfterRestart(Node):
    """Heartbeats of a new incarnation are ignored until their number exceeds the previous one's."""

    def hear(self, ctx: Context, node: NodeId, incarnation: int) -> None:
        number = self.watches[node].number
        Node.hear(self, ctx, node, incarnation)
        self.note(node, number=number)

    def on_beat(self, ctx: Context, src: NodeId, m: Beat) -> None:
        watch = self.watches[src]
        if (m.incarnation, m.number) < (watch.incarnation, watch.number):
            return ctx.ignore("an earlier heartbeat")  # and its sender is not told
        Node.on_beat(self, ctx, src, m)


@live(breaks="eventual strong accuracy")
class StopsSendingHeartbeats(Node):
    """A node that suspects another stops sending heartbeats."""

    def suspect(self, ctx: Context, node: NodeId) -> None:
        Node.suspect(self, ctx, node)
        ctx.cancel_timer(BEAT)


@live(breaks="recovery notification")
class AnnouncesRestartOnlyOnce(Node):
    """A restarted node reports its new incarnation only once, not in every heartbeat."""

    def on_beat(self, ctx: Context, src: NodeId, m: Beat) -> None:
        Node.on_beat(self, ctx, src, Beat(m.number, self.watches[src].incarnation or m.incarnation))
