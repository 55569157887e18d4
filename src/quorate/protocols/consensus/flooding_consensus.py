"""Flooding consensus: exchange all known values for f + 1 rounds, then decide the least.

One of f + 1 rounds has no failure, and after it all nodes know the same values.

Source: Lynch, Distributed Algorithms, 1996, section 6.2.1 (FloodSet).

Differences: nodes are not in lock-step: one that has heard from all others starts the next round at
once, and messages of later rounds are kept; timeouts double from round to round, since the lag
between nodes can.
"""

from typing import Any

from quorate.kernel import Actor, Context, Message, Network, NodeId, Threshold, World
from quorate.kernel.cost import Cost
from quorate.properties.consensus import (
    Decided,
    Failed,
    Proposed,
    agreement,
    decision,
    full_termination,
    plain_agreement,
    validity,
)
from quorate.protocols import Protocol

SUSPECT_MS = 200
ASK_MS = (100, 200)


class Invoke(Message, frozen=True):
    """Another role of the node → node, within the node: the value to propose."""

    value: str


class Values(Message, frozen=True):
    """Node → nodes: all values it knows in this round."""

    round: int
    values: frozenset[str]


class Back(Message, frozen=True):
    """Node → nodes: the sender has restarted. `Patient` nodes then resend their values."""

    round: int


class Node(Actor):
    """Ends a round once each other node has sent its values or failed.

    The node proposes `initial_value`. If that is None, it waits for an `Invoke` with the value.
    `suspect_ms` is the timeout of round 1. If it is 0, the node has no timeouts, and learns of a
    failure only when the failed node restarts.
    """

    group: Threshold  # the nodes needed for the others to go on
    rounds: int
    initial_value: str | None
    suspect_ms: int = 0
    round: int = 0
    known: frozenset[str] = frozenset()
    heard: frozenset[tuple[int, NodeId, frozenset[str]]] = frozenset()
    failed: frozenset[NodeId] = frozenset()

    @property
    def others(self) -> tuple[NodeId, ...]:
        return tuple(node for node in self.group.nodes if node != self.me)

    @property
    def is_done(self) -> bool:
        return self.round > self.rounds

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            self.rejoin(ctx)
        elif self.initial_value is not None:
            self.propose(ctx, self.initial_value)

    def on_wish(self, ctx: Context, src: NodeId, m: Invoke) -> None:
        self.propose(ctx, m.value)

    def propose(self, ctx: Context, value: str) -> None:
        if self.is_done:
            return ctx.ignore("it has failed")
        ctx.output(Proposed(value))
        self.known = frozenset({value})
        self.begin(ctx, 1)

    # Rounds.

    def begin(self, ctx: Context, round: int) -> None:
        """Start a round by sending all known values to the other nodes."""
        self.round = round
        ctx.broadcast(self.others, Values(round, self.known))
        self.set_timer(ctx)
        self.listen(ctx)

    def set_timer(self, ctx: Context) -> None:
        if self.suspect_ms:
            # Nodes may start a round as far apart as the sum of all earlier timeouts.
            timeout_ms = self.suspect_ms << (self.round - 1)
            ctx.set_timer("suspect", (timeout_ms, timeout_ms))

    def on_values(self, ctx: Context, src: NodeId, m: Values) -> None:
        if m.round < self.round:
            return ctx.ignore("a round that is over")
        if src in self.failed:
            return ctx.ignore("considered failed")
        self.heard |= {(m.round, src, m.values)}
        self.listen(ctx)

    def missing(self) -> frozenset[NodeId]:
        """Return the nodes whose values this node still awaits in the current round."""
        heard = {node for round, node, _ in self.heard if round == self.round}
        return frozenset(self.group.nodes) - heard - self.failed - {self.me}

    def listen(self, ctx: Context) -> None:
        """End the round once all expected messages have arrived, or their senders failed."""
        if not self.round or self.missing():
            return
        for round, _, values in self.heard:
            if round == self.round:
                self.known |= values
        self.heard = frozenset(
            (round, sender, values) for round, sender, values in self.heard if round > self.round
        )
        if self.round == self.rounds:
            self.decide(ctx)
        else:
            self.begin(ctx, self.round + 1)

    def decide(self, ctx: Context) -> None:
        self.leave()
        ctx.cancel_timer("suspect")
        ctx.output(Decided(min(self.known)))

    def leave(self) -> None:
        """Stop taking part, by moving beyond the last round."""
        self.round = self.rounds + 1
        self.heard = frozenset()
        self.failed = frozenset()

    # The failure detector: timeouts, and announcements of restarted nodes.

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.suspect(ctx, self.missing())

    def on_back(self, ctx: Context, src: NodeId, m: Back) -> None:
        if self.is_done:
            return ctx.ignore("already decided")
        self.suspect(ctx, frozenset({src}))

    def suspect(self, ctx: Context, nodes: frozenset[NodeId]) -> None:
        """Treat nodes as failed, in this round and all later ones."""
        self.failed |= nodes
        self.heard = frozenset(
            (round, sender, values)
            for round, sender, values in self.heard
            if sender not in nodes or round == self.round
        )
        self.listen(ctx)

    def rejoin(self, ctx: Context) -> None:
        """Stop taking part, since messages were missed in the crash, and tell the other nodes."""
        self.leave()
        ctx.output(Failed())
        ctx.broadcast(self.others, Back(0))


class Patient(Node):
    """Decides after one round, in which it waits for as many nodes as its `group` requires.

    Unlike a plain `Node`, it also waits for the values of nodes that have restarted.
    """

    def missing(self) -> frozenset[NodeId]:
        missing = Node.missing(self)
        enough = self.group.won(frozenset(self.group.nodes) - missing)
        return frozenset() if enough else missing

    def rejoin(self, ctx: Context) -> None:
        """Start again after a restart, and ask the others to repeat their values."""
        ctx.broadcast(self.others, Back(1))
        Node.on_start(self, ctx, recovered=False)

    def set_timer(self, ctx: Context) -> None:
        ctx.set_timer("ask", ASK_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        """Ask the missing nodes for their values again."""
        ctx.broadcast(self.missing(), Back(self.round))
        self.set_timer(ctx)

    def on_back(self, ctx: Context, src: NodeId, m: Back) -> None:
        ctx.send(src, Values(1, self.known))

    def decide(self, ctx: Context) -> None:
        ctx.cancel_timer("ask")
        Node.decide(self, ctx)


PROPERTIES = (agreement, plain_agreement, validity, decision, full_termination)


def world(nodes: int = 4, faults: int = 0, suspect_ms: int = SUSPECT_MS) -> World:
    """Build nodes n1…, each of which proposes its own value.

    `faults` is the number of failures to tolerate. If it is 0, all nodes but one may fail.
    """
    return _world(nodes, faults or nodes - 1, suspect_ms, synchronous=True)


def small(nodes: int = 3, faults: int = 1, crashes: int = 1) -> World:
    """There are no timeouts: failures are known only from restarted nodes."""
    return _world(nodes, faults, network=Network.FIFO, crashes=crashes)


def mistaken(nodes: int = 3, faults: int = 1, crashes: int = 0) -> World:
    """Timeouts over links with unbounded delays: the failure detector makes mistakes."""
    return _world(nodes, faults, SUSPECT_MS, network=Network.FIFO, crashes=crashes)


def patient(votes: str = "abc", waits: int = 0, crashes: int = 1) -> World:
    """Every node waits for all others: safe, but it blocks until all have recovered.

    `votes` has one letter for each node, which is the value that it proposes. `waits` is the number
    of values to wait for, and 0 means all of them.
    """
    names = tuple(f"n{i}" for i in range(1, len(votes) + 1))
    group = Threshold(names, waits or len(votes))
    nodes = (Patient(name, group, 1, vote) for name, vote in zip(names, votes, strict=True))
    return World(processes=tuple(nodes), properties=PROPERTIES, crashes=crashes)


def _world(nodes: int, faults: int, suspect_ms: int = 0, **how: Any) -> World:
    group = Threshold(tuple(f"n{i}" for i in range(1, nodes + 1)), 1)
    return World(
        processes=tuple(
            Node(name, group, faults + 1, f"v{i}", suspect_ms)
            for i, name in enumerate(group.nodes, 1)
        ),
        properties=PROPERTIES,
        **how,
    )


def cost(nodes: int) -> Cost:
    """until all have decided"""
    return Cost(messages=nodes * nodes * (nodes - 1), delays=nodes, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model="synchronous; crash faults; the patient variant is asynchronous, but blocks",
    quorum="none: a node waits for all that have not failed",
    roles=(Node, Patient),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "mistaken": mistaken, "patient": patient},
    cost=cost,
)
