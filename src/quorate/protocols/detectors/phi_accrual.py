"""φ accrual failure detector: suspect nodes by the distribution of their heartbeat intervals.

A node is suspected once φ, the logarithm of how unlikely its silence is, reaches a threshold.

Source: Hayashibara, Défago, Yared and Katayama, The φ Accrual Failure Detector, SRDS 2004, section
4.

Differences: φ is exact for the normal distribution, not the logistic approximation of Akka; the
deviation has a minimum, as in Akka; a timer is set for the moment at which φ reaches the threshold,
instead of polling φ.
"""

import math
from functools import cache

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Clocks, Context, Map, NodeId, Threshold, Timed, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.detection import EVENTUALLY_PERFECT, LIVE
from quorate.protocols import Protocol
from quorate.protocols.detectors import heartbeat
from quorate.protocols.detectors.failure_detector import Patience

FAR = 40.0  # deviations, beyond which the tail of the distribution underflows


def phi(silence_ms: float, mean_ms: float, deviation_ms: float) -> float:
    """The suspicion level φ: -log10 of the probability that a heartbeat arrives later than this, if
    intervals are normally distributed. At a threshold of k, one suspicion in 10^k is a mistake."""
    later = math.erfc((silence_ms - mean_ms) / (deviation_ms * math.sqrt(2))) / 2
    return -math.log10(later) if later else math.inf


@cache
def reach(threshold: float) -> float:
    """The number of deviations beyond the mean at which φ reaches the threshold."""
    least = -FAR
    most = FAR
    while (middle := (least + most) / 2) not in (least, most):
        least, most = (middle, most) if phi(middle, 0, 1) < threshold else (least, middle)
    return most


class Node(heartbeat.Node, Timed):
    """Sends heartbeats, and suspects nodes by the distribution of their heartbeat intervals."""

    threshold: float = 8.0
    window_max: int = 100
    deviation_min_ms: float = 10.0
    arrived_ms: Map[NodeId, int] = Map()  # by its own clock
    intervals_ms: Map[NodeId, tuple[int, ...]] = Map()  # the last `window_max`

    def __post_init__(self) -> None:
        super().__post_init__()
        require_at_least(1, window_max=self.window_max)
        if not (self.threshold > 0 and self.deviation_min_ms > 0):
            raise UsageError(
                "threshold and deviation_min_ms must be positive, "
                f"got {self.threshold} and {self.deviation_min_ms}"
            )

    def expect(self, ctx: Context, node: NodeId) -> None:
        if self.watches[node].number:  # called for a heartbeat
            self.learn(node, ctx.at_ms)
        heartbeat.Node.expect(self, ctx, node)

    def learn(self, node: NodeId, at_ms: int) -> None:
        if node in self.arrived_ms:
            interval_ms = at_ms - self.arrived_ms[node]
            window = (*self.window(node), interval_ms)[-self.window_max :]
            self.intervals_ms = self.intervals_ms.put(node, window)
        self.arrived_ms = self.arrived_ms.put(node, at_ms)

    def hear(self, ctx: Context, node: NodeId, incarnation: int) -> None:
        if (
            incarnation > self.watches[node].incarnation
        ):  # an interval across a restart does not count
            self.arrived_ms = self.arrived_ms.drop((node,))
            self.intervals_ms = self.intervals_ms.drop((node,))
        heartbeat.Node.hear(self, ctx, node, incarnation)

    def window(self, node: NodeId) -> tuple[int, ...]:
        """The last intervals of a node; at first an estimate, with a deviation of a quarter of the
        mean."""
        guess = (self.wait_ms - self.wait_ms // 4, self.wait_ms + self.wait_ms // 4)
        return self.intervals_ms.get(node) or guess

    def estimate(self, node: NodeId) -> tuple[float, float]:
        """The mean and the deviation of a node's heartbeat intervals, in ms."""
        window = self.window(node)
        mean_ms = sum(window) / len(window)
        variance = sum([(interval - mean_ms) ** 2 for interval in window]) / len(window)
        return mean_ms, max(math.sqrt(variance), self.deviation_min_ms)

    def phi(self, node: NodeId, at_ms: int) -> float:
        """The suspicion level of a node at a time of this node's clock; 0 until its first heartbeat
        in the current incarnation."""
        if node not in self.arrived_ms:
            return 0.0
        return phi(at_ms - self.arrived_ms[node], *self.estimate(node))

    def waits_ms(self, node: NodeId) -> int:
        """The silence, in ms, at which φ reaches the threshold."""
        mean_ms, deviation_ms = self.estimate(node)
        return max(math.ceil(mean_ms + reach(self.threshold) * deviation_ms), 0)


def world(
    nodes: int = 3,
    threshold: float = 8.0,
    window: int = 100,
    deviation_ms: float = 10.0,
    first_ms: int = 100,
    beats: int = 0,
) -> World:
    """Nodes n1…, which monitor each other.

    `threshold`: the φ at which a node is suspected; `window`: the number of intervals kept;
    `deviation_ms`: their minimum deviation; `first_ms`: their initial estimate; `beats`: the
    maximum; 0: unlimited.
    """
    require_at_least(1, nodes=nodes)
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    initial = Node(
        names[0],
        Threshold(names, 1),
        Patience.FIXED,
        first_ms,
        beats_max=beats,
        threshold=threshold,
        window_max=window,
        deviation_min_ms=deviation_ms,
    )
    return World(
        processes=tuple(msgspec.structs.replace(initial, me=name) for name in names),
        properties=EVENTUALLY_PERFECT,
        bounds=(f"each node has {beats} heartbeats",) if beats else (),
    )


def small(nodes: int = 2, beats: int = 2, crashes: int = 1, ticks: int = 1) -> World:
    """Few heartbeats and clock readings, so that the checker can explore all states."""
    clocks = Clocks(tick_ms=100, ticks=ticks, drift_ppm=0)
    return msgspec.structs.replace(world(nodes, beats=beats), crashes=crashes, clocks=clocks)


def live(nodes: int = 3, threshold: float = 0.5) -> World:
    """Complete but not accurate: a threshold that about one interval in three reaches."""
    return msgspec.structs.replace(world(nodes, threshold), properties=LIVE)


def cost(nodes: int) -> Cost:
    """until each has heard from all others"""
    return Cost(messages=nodes * (nodes - 1), delays=1, forced_writes=nodes, write_delays=1)


PROTOCOL = Protocol(
    __name__,
    model=(
        "crash-recovery; fair-loss links; any number of nodes may fail; accurate once heartbeat "
        "intervals are distributed like the earlier ones"
    ),
    quorum="none",
    roles=(Node,),
    properties=EVENTUALLY_PERFECT,
    worlds={"main": world, "small": small, "live": live},
    simulated=("main", "live"),
    cost=cost,
)
