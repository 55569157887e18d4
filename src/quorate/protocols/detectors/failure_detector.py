"""Ping failure detector: suspect a node that does not answer repeated pings in time.

An eventually perfect failure detector (◇P): every failed node is suspected permanently, and in the
end no other one is. `Node` sends the pings, and its base class `Monitor` tracks who is suspected. A
probe is a ping with its retries. A node's incarnation is the number of times that it has started;
another node records 0 until it learns that number.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, figure 10, with pings in place of heartbeats.

Differences: nodes recover, and announce it; a timeout doubles after each mistake, so that there
are few mistakes whatever the bound is; a node that has lost its disk is told its last incarnation
number; nodes outside the configured group are not monitored.
"""

import enum

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Context, Map, Message, NodeId, Stable, Threshold, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least, require_member
from quorate.properties.detection import (
    ACCURATE,
    EVENTUALLY_PERFECT,
    LIVE,
    Began,
    Detector,
    Suspected,
    Trusted,
)
from quorate.protocols import Protocol

TRIES = 3
REST_MS = (80, 120)
PROBE = "probe"  # the timer for a node's next probe, or for the answer to it


class Ping(Message, frozen=True):
    """Node → node: a probe; its retries have the same number."""

    probe: int


class Pong(Message, frozen=True):
    """Node → node: answers a ping, with the sender's incarnation number."""

    probe: int
    incarnation: int


class Back(Message, frozen=True):
    """Node → nodes: the sender has restarted, with this incarnation number."""

    incarnation: int


class Outdated(Message, frozen=True):
    """Node → suspected node: the sender ignores that node's messages, because it has seen newer
    ones. The fields are the highest incarnation and heartbeat number that the sender has seen."""

    incarnation: int
    number: int = 0


class Patience(enum.StrEnum):
    """The policy for a detector's timeout. Each policy gives the detector different guarantees."""

    GROWS = "grows"  # doubles after each mistake: eventually accurate (class ◇P)
    FIXED = "fixed"  # complete, and accurate only if the timeout exceeds all delays
    ENDLESS = "endless"  # accurate but not complete


class Watch(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The state that a detector keeps about another node.

    `tries` counts the pings of the current probe, and is 0 between two probes.
    """

    incarnation: int = 0
    suspected: bool = False
    mistakes: int = 0
    number: int = 0  # of the latest probe or heartbeat
    tries: int = 0
    answered: int = 0  # consecutive probes answered, or heartbeats received, in time


class Monitor(Detector):
    """The base of all detectors: counts its own incarnations, and tracks those of the others."""

    group: Threshold  # one node is enough to go on
    patience: Patience
    wait_ms: int
    incarnation: Stable[int] = 0  # otherwise a restarted node could not be told from a slow one
    watches: Map[NodeId, Watch] = Map()

    def __post_init__(self) -> None:
        require_at_least(1, wait_ms=self.wait_ms)
        require_member(self.me, self.group.nodes)
        if not isinstance(self.patience, Patience):
            raise UsageError(f"patience must be a member of Patience, got {self.patience!r}")

    def monitored(self) -> tuple[NodeId, ...]:
        return tuple(node for node in self.group.nodes if node != self.me)

    def suspects(self, node: NodeId) -> bool:
        return self.watches[node].suspected

    def knows(self, node: NodeId) -> int:
        return self.watches[node].incarnation

    def steady(self, node: NodeId) -> int:
        return self.watches[node].answered

    def note(self, node: NodeId, **news: int) -> None:
        """Update the given fields of the `Watch` of a node."""
        self.watches = self.watches.put(node, msgspec.structs.replace(self.watches[node], **news))

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.incarnation += 1
        ctx.output(Began(self.incarnation))
        self.watches = Map((node, Watch()) for node in self.monitored())
        if self.incarnation > 1:
            ctx.broadcast(self.monitored(), Back(self.incarnation))
        self.begin(ctx)

    def begin(self, ctx: Context) -> None:
        """Start to monitor the other nodes. Each detector defines this."""
        raise NotImplementedError

    def on_back(self, ctx: Context, src: NodeId, m: Back) -> None:
        if src not in self.watches:
            return ctx.ignore("an unknown node")
        if m.incarnation <= self.watches[src].incarnation:
            return ctx.ignore("already heard")
        self.hear(ctx, src, m.incarnation)

    def supersede(self, ctx: Context, incarnation: int) -> None:
        """Continue with an incarnation number above `incarnation`, which another node has seen.

        A node that has lost its disk counts its incarnations from 1 again. Unless it skipped ahead,
        the others would ignore it, and suspect it forever.
        """
        self.incarnation = incarnation + 1
        ctx.output(Began(self.incarnation))

    def hear(self, ctx: Context, node: NodeId, incarnation: int) -> None:
        """Trust a node, because a message from it has arrived.

        If its incarnation has grown, the node has failed and restarted in the meantime. Otherwise
        any suspicion of it was a mistake.
        """
        watch = self.watches[node]
        gone = 0 < watch.incarnation < incarnation
        if gone and not watch.suspected:
            ctx.output(Suspected(node, watch.incarnation))
        if watch.suspected or incarnation > watch.incarnation:
            ctx.output(Trusted(node, incarnation))
        mistaken = watch.suspected and not gone
        self.note(
            node, incarnation=incarnation, suspected=False, mistakes=watch.mistakes + mistaken
        )

    def suspect(self, ctx: Context, node: NodeId) -> None:
        """Mark a node as suspected of having failed. The node may in fact only be slow."""
        ctx.output(Suspected(node, self.watches[node].incarnation))
        self.note(node, suspected=True, answered=0)

    def waits_ms(self, node: NodeId) -> int:
        """Return the timeout for a node. With `Patience.GROWS`, each false suspicion doubles it."""
        grown = self.watches[node].mistakes if self.patience is Patience.GROWS else 0
        return self.wait_ms << grown


class Node(Monitor):
    """Pings the others, and answers their pings."""

    probes_max: int = 0

    def __post_init__(self) -> None:
        super().__post_init__()
        require_at_least(0, probes_max=self.probes_max)

    def begin(self, ctx: Context) -> None:
        for node in self.monitored():
            self.probe(ctx, node)

    # Probing.

    def probe(self, ctx: Context, node: NodeId) -> None:
        probe = self.watches[node].number + 1
        if self.probes_max and probe > self.probes_max:
            return ctx.ignore("no probes left")
        self.note(node, number=probe, tries=0)
        self.ping(ctx, node)

    def ping(self, ctx: Context, node: NodeId) -> None:
        watch = self.watches[node]
        ctx.send(node, Ping(watch.number))
        self.note(node, tries=min(watch.tries + 1, TRIES))
        ctx.set_timer((PROBE, node), self.waits_ms(node))

    def on_timer(self, ctx: Context, timer: tuple[str, NodeId]) -> None:
        _, node = timer
        watch = self.watches[node]
        if not watch.tries:
            self.probe(ctx, node)
        elif watch.tries < TRIES or self.patience is Patience.ENDLESS:
            self.ping(ctx, node)
        else:
            self.suspect(ctx, node)

    def suspect(self, ctx: Context, node: NodeId) -> None:
        super().suspect(ctx, node)
        self.pause(ctx, node)

    def pause(self, ctx: Context, node: NodeId) -> None:
        """End the current probe of a node, and schedule the next one."""
        self.note(node, tries=0)
        ctx.set_timer((PROBE, node), REST_MS)

    # Answering.

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        ctx.send(src, Pong(m.probe, self.incarnation))

    def on_pong(self, ctx: Context, src: NodeId, m: Pong) -> None:
        if src not in self.watches:
            return ctx.ignore("an unknown node")
        if m.incarnation < self.watches[src].incarnation:
            if self.suspects(src) and not self.probes_max:  # a bounded run loses no disk
                ctx.send(src, Outdated(self.knows(src)))
            return ctx.ignore("an earlier incarnation")
        self.hear(ctx, src, m.incarnation)
        watch = self.watches[src]
        if m.probe != watch.number or not watch.tries:
            return ctx.ignore("not the current probe")
        self.note(src, answered=watch.answered + 1)
        self.pause(ctx, src)

    def on_outdated(self, ctx: Context, src: NodeId, m: Outdated) -> None:
        if m.incarnation <= self.incarnation:
            return ctx.ignore("already heard")
        self.supersede(ctx, m.incarnation)


def world(
    nodes: int = 3, patience: Patience = Patience.GROWS, wait_ms: int = 20, probes: int = 0
) -> World:
    """Build nodes n1…, which monitor each other.

    `wait_ms` is the initial timeout. `probes` limits how often one node probes another, and 0 means
    no limit.
    """
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    group = Threshold(names, 1)
    return World(
        processes=tuple(Node(name, group, patience, wait_ms, probes_max=probes) for name in names),
        properties=EVENTUALLY_PERFECT,
        bounds=(f"probes of each node by each other node: {probes}",) if probes else (),
    )


def small(nodes: int = 2, probes: int = 1, crashes: int = 1) -> World:
    """Few probes, so that the checker can explore all states."""
    return msgspec.structs.replace(world(nodes, probes=probes), crashes=crashes)


def accurate(nodes: int = 3, probes: int = 0, crashes: int = 0) -> World:
    """Accurate but not complete: a node that does not restart is never suspected."""
    base = world(nodes, Patience.ENDLESS, probes=probes)
    return msgspec.structs.replace(base, properties=ACCURATE, crashes=crashes)


def live(nodes: int = 3, wait_ms: int = 1, probes: int = 0, crashes: int = 0) -> World:
    """Complete but not accurate: a fixed timeout, shorter than the message delay."""
    base = world(nodes, Patience.FIXED, wait_ms, probes)
    return msgspec.structs.replace(base, properties=LIVE, crashes=crashes)


def cost(nodes: int) -> Cost:
    """until each has heard from all others"""
    return Cost(messages=2 * nodes * (nodes - 1), delays=2, forced_writes=nodes, write_delays=1)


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
