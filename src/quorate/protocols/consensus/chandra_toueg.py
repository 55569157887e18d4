"""Chandra-Toueg: consensus by rotating coordinators, each of which leads until it is suspected.

The nodes decide one of the values proposed. A coordinator proposes the most recent estimate of a
majority, and decides once a majority has adopted it.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 6.2 (figure 6).

Differences: a node that has adopted an estimate waits for the decision before it enters the next
round; nodes skip rounds to catch up; a node that knows the decision replies with it, where the
paper uses reliable broadcast; nodes recover from crashes.
"""

from quorate.kernel import Actor, Context, Majority, Message, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.properties.consensus import (
    Decided,
    Proposed,
    agreement,
    decision,
    termination,
    validity,
)
from quorate.protocols import Protocol

SUSPECT_MS = (100, 200)
BACKOFF_MAX = 20


class Estimate(Message, frozen=True):
    """Node → coordinator: its estimate, with the round in which it adopted it (phase 1)."""

    round: int
    value: str
    stamp: int


class Propose(Message, frozen=True):
    """Coordinator → nodes: the most recent estimate of a majority (phase 2)."""

    round: int
    value: str


class Ack(Message, frozen=True):
    """Node → coordinator: it has adopted the proposed estimate (phase 3)."""

    round: int


class Nack(Message, frozen=True):
    """Node → coordinator: it suspected the coordinator and left the round (phase 3)."""

    round: int


class Decide(Message, frozen=True):
    """Node → nodes: the decided value (phase 4)."""

    value: str


class Node(Actor):
    """Takes part in every round, and coordinates every n-th."""

    quorum: Majority
    initial_value: str
    rounds_max: int = 0
    round: Stable[int] = 0  # otherwise a coordinator could propose two values in one round
    estimate: Stable[str] = ""  # otherwise a majority could forget the value it adopted
    stamp: Stable[int] = 0  # otherwise a later coordinator could prefer an older value
    decided: Stable[str | None] = None  # otherwise it would have to learn the decision again
    heard: frozenset[tuple[NodeId, int, str]] = frozenset()  # each with its stamp and value
    acks: frozenset[NodeId] = frozenset()

    @property
    def coordinator(self) -> NodeId:
        nodes = self.quorum.nodes
        return nodes[(self.round - 1) % len(nodes)]

    @property
    def others(self) -> tuple[NodeId, ...]:
        return tuple(node for node in self.quorum.nodes if node != self.me)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Proposed(self.initial_value))
        if self.decided is not None:
            return ctx.output(Decided(self.decided))
        self.estimate = self.estimate or self.initial_value
        self.begin(ctx, self.round + 1)

    def begin(self, ctx: Context, round: int) -> None:
        """Phase 1: send this node's estimate to the coordinator of the round."""
        if self.rounds_max and round > self.rounds_max:
            return ctx.ignore("no rounds left")
        self.round = round
        self.heard = frozenset()
        self.acks = frozenset()
        if self.coordinator == self.me:
            self.hear(ctx, self.me, self.stamp, self.estimate)
        else:
            ctx.send(self.coordinator, Estimate(round, self.estimate, self.stamp))
        patience = min(round, BACKOFF_MAX)
        ctx.set_timer("suspect", (SUSPECT_MS[0] * patience, SUSPECT_MS[1] * patience))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.coordinator != self.me:
            ctx.send(self.coordinator, Nack(self.round))
        self.begin(ctx, self.round + 1)

    def on_estimate(self, ctx: Context, src: NodeId, m: Estimate) -> None:
        if self.decided is not None:
            return ctx.send(src, Decide(self.decided))
        if m.round > self.round:
            self.begin(ctx, m.round)
        if m.round != self.round or self.acks:
            return ctx.ignore("not the current stage")
        self.hear(ctx, src, m.stamp, m.value)

    def hear(self, ctx: Context, node: NodeId, stamp: int, value: str) -> None:
        """Phase 2: the coordinator proposes the most recent estimate of a majority."""
        self.heard |= {(node, stamp, value)}
        if not self.quorum.won(frozenset(node for node, _, _ in self.heard)):
            return
        _, value = max((stamp, value) for _, stamp, value in self.heard)
        self.estimate = value
        self.stamp = self.round
        self.heard = frozenset()
        self.acks = frozenset({self.me})
        ctx.broadcast(self.others, Propose(self.round, value))
        self.count(ctx)

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        """Phase 3: adopt the proposal, unless this node has suspected the coordinator and left the
        round."""
        if self.decided is not None:
            return ctx.send(src, Decide(self.decided))
        if m.round < self.round:
            return ctx.send(src, Nack(m.round))
        if m.round > self.round:
            self.begin(ctx, m.round)
        if m.round != self.round:
            return ctx.ignore("no rounds left")
        self.estimate = m.value
        self.stamp = m.round
        ctx.send(src, Ack(m.round))

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if self.decided is not None or m.round != self.round:
            return ctx.ignore("not the current stage")
        self.acks |= {src}
        self.count(ctx)

    def count(self, ctx: Context) -> None:
        """Phase 4: decide once a majority has adopted the value, so that later coordinators propose
        it too."""
        if self.quorum.won(self.acks):
            self.decide(ctx, self.estimate)
            ctx.broadcast(self.others, Decide(self.estimate))

    def on_nack(self, ctx: Context, src: NodeId, m: Nack) -> None:
        if self.decided is not None:
            return ctx.send(src, Decide(self.decided))
        if m.round != self.round or self.coordinator != self.me:
            return ctx.ignore("not the current stage")
        self.begin(ctx, self.round + 1)

    def on_decide(self, ctx: Context, src: NodeId, m: Decide) -> None:
        if self.decided is not None:
            return ctx.ignore("already decided")
        self.decide(ctx, m.value)

    def decide(self, ctx: Context, value: str) -> None:
        self.decided = value
        self.heard = frozenset()
        self.acks = frozenset()
        ctx.output(Decided(value))
        ctx.cancel_timer("suspect")


PROPERTIES = (agreement, validity, decision, termination)


def world(nodes: int = 3, rounds: int = 0, crashes: int = 0) -> World:
    """Nodes n1…, each of which proposes a value of its own. `rounds`: the maximum; 0: unlimited."""
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    return World(
        processes=tuple(
            Node(name, Majority(names), f"v{i}", rounds) for i, name in enumerate(names, 1)
        ),
        properties=PROPERTIES,
        crashes=crashes,
        bounds=(f"each node stops after round {rounds}",) if rounds else (),
    )


def small(nodes: int = 3, rounds: int = 2, crashes: int = 0) -> World:
    """Few rounds, so that the checker can explore all states."""
    return world(nodes, rounds, crashes)


def cost(nodes: int) -> Cost:
    """until all have decided"""
    return Cost(messages=4 * (nodes - 1), delays=4, forced_writes=2 * nodes + 1, write_delays=4)


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous with a failure detector of class ◇S, here a growing timeout; "
        "crash-recovery; fair-loss links; n ≥ 2f + 1"
    ),
    quorum="a majority of nodes",
    roles=(Node,),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
