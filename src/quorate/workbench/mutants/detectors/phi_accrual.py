"""Mutants of the accrual failure detector."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.detectors import phi_accrual
from quorate.protocols.detectors.heartbeat import SILENCE, Beat
from quorate.protocols.detectors.phi_accrual import Node
from quorate.workbench import mutants

mutant = partial(mutants.mutant, world=phi_accrual.world, nodes=2, found_by="seeds")


@mutant(breaks="eventual strong accuracy", first_ms=20)
class NeverSamplesIntervals(Node):
    """A node keeps the initial guess at the interval between heartbeats."""

    def window(self, node: NodeId) -> tuple[int, ...]:
        return Node(self.me, self.group, self.patience, self.wait_ms).window(node)


@mutant(breaks="eventual strong accuracy", window=1)
class HasNoMinimumDeviation(Node):
    """The deviation has no lower bound, and is estimated from one interval."""

    def estimate(self, node: NodeId) -> tuple[float, float]:
        self.deviation_min_ms = 0.1
        return Node.estimate(self, node)


@mutant(breaks="strong completeness")
class StopsMonitoringAfterHeartbeat(Node):
    """A node that has sent a heartbeat is not monitored any more."""

    def on_beat(self, ctx: Context, src: NodeId, m: Beat) -> None:
        Node.on_beat(self, ctx, src, m)
        ctx.cancel_timer((SILENCE, src))
