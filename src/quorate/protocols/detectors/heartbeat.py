"""Heartbeat failure detector: suspect a node whose heartbeats stop.

An eventually perfect failure detector (◇P): every failed node is suspected permanently, and in the
end no other one is.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, figure 10.

Differences: nodes recover, and announce it; a timeout doubles after each mistake, so that there
are few mistakes whatever the bound is; a node that has lost its disk is told its last incarnation
number; nodes outside the configured group are not monitored.
"""

import msgspec

from quorate.kernel import Context, Message, NodeId, Threshold, Timer, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.detection import ACCURATE, EVENTUALLY_PERFECT, LIVE
from quorate.protocols import Protocol
from quorate.protocols.detectors.failure_detector import Back, Monitor, Outdated, Patience

BEAT_MS = (80, 120)
BEAT = "beat"
SILENCE = "silence"  # the timeout for a node's next heartbeat


class Beat(Message, frozen=True):
    """Node → nodes: a heartbeat, with the sender's incarnation number."""

    number: int
    incarnation: int


class Node(Monitor):
    """Sends heartbeats, and suspects nodes whose heartbeats do not arrive in time."""

    beats_max: int = 0
    beats: int = 0

    def __post_init__(self) -> None:
        super().__post_init__()
        require_at_least(0, beats_max=self.beats_max)

    def begin(self, ctx: Context) -> None:
        self.beat(ctx)
        for node in self.monitored():
            self.expect(ctx, node)

    def beat(self, ctx: Context) -> None:
        self.beats += 1
        ctx.broadcast(self.monitored(), Beat(self.beats, self.incarnation))
        if not self.beats_max or self.beats < self.beats_max:
            ctx.set_timer(BEAT, BEAT_MS)

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        if timer == BEAT:
            self.beat(ctx)
        else:
            self.suspect(ctx, timer[1])

    def on_beat(self, ctx: Context, src: NodeId, m: Beat) -> None:
        if src not in self.watches:
            return ctx.ignore("an unknown node")
        watch = self.watches[src]
        is_old = (m.incarnation, m.number) < (watch.incarnation, watch.number)
        if is_old and watch.suspected and not self.beats_max:  # a bounded run loses no disk
            ctx.send(src, Outdated(watch.incarnation, watch.number))
        if m.incarnation < watch.incarnation:
            return ctx.ignore("an earlier incarnation")
        if m.incarnation == watch.incarnation and m.number <= watch.number:
            return ctx.ignore("an earlier heartbeat")
        self.hear(ctx, src, m.incarnation)
        self.note(src, number=m.number, answered=watch.answered + 1)
        self.expect(ctx, src)

    def on_back(self, ctx: Context, src: NodeId, m: Back) -> None:
        if src not in self.watches:
            return ctx.ignore("an unknown node")
        Monitor.on_back(self, ctx, src, m)
        if not self.watches[src].number:  # a node may fail before its first heartbeat arrives
            self.expect(ctx, src)

    def on_outdated(self, ctx: Context, src: NodeId, m: Outdated) -> None:
        if (m.incarnation, m.number) <= (self.incarnation, self.beats):
            return ctx.ignore("an earlier heartbeat")
        self.supersede(ctx, m.incarnation)

    def hear(self, ctx: Context, node: NodeId, incarnation: int) -> None:
        if incarnation > self.watches[node].incarnation:
            self.note(node, number=0)
        Monitor.hear(self, ctx, node, incarnation)

    def expect(self, ctx: Context, node: NodeId) -> None:
        """Start the timeout for the next heartbeat of a node."""
        if self.patience is not Patience.ENDLESS:
            ctx.set_timer((SILENCE, node), self.waits_ms(node))


def world(
    nodes: int = 3, patience: Patience = Patience.GROWS, wait_ms: int = 250, beats: int = 0
) -> World:
    """Nodes n1…, which monitor each other. `wait_ms`: the initial timeout; `beats`: the maximum;
    0: unlimited."""
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    group = Threshold(names, 1)
    return World(
        processes=tuple(Node(name, group, patience, wait_ms, beats_max=beats) for name in names),
        properties=EVENTUALLY_PERFECT,
        bounds=(f"each node has {beats} heartbeats",) if beats else (),
    )


def small(nodes: int = 2, beats: int = 2, crashes: int = 1) -> World:
    """Few heartbeats, so that the checker can explore all states."""
    return msgspec.structs.replace(world(nodes, beats=beats), crashes=crashes)


def accurate(nodes: int = 3, beats: int = 0, crashes: int = 0) -> World:
    """Accurate but not complete: a failure is noticed only when the node restarts."""
    base = world(nodes, Patience.ENDLESS, beats=beats)
    return msgspec.structs.replace(base, properties=ACCURATE, crashes=crashes)


def live(nodes: int = 3, wait_ms: int = 79, beats: int = 0, crashes: int = 0) -> World:
    """Complete but not accurate: a fixed timeout, shorter than the interval between heartbeats."""
    base = world(nodes, Patience.FIXED, wait_ms, beats)
    return msgspec.structs.replace(base, properties=LIVE, crashes=crashes)


def cost(nodes: int) -> Cost:
    """until each has heard from all others"""
    return Cost(messages=nodes * (nodes - 1), delays=1, forced_writes=nodes, write_delays=1)


PROTOCOL = Protocol(
    __name__,
    model="crash-recovery; fair-loss links; accurate once message delays are bounded",
    quorum="none",
    roles=(Node,),
    properties=EVENTUALLY_PERFECT,
    worlds={"main": world, "small": small, "accurate": accurate, "live": live},
    simulated=("main", "accurate", "live"),
    cost=cost,
)
