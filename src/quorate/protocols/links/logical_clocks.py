"""Logical clocks: Lamport timestamps and vector timestamps, side by side.

A Lamport timestamp is greater than those of all events that happened before; vector timestamps also
tell which events are concurrent.

Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7) 1978;
Mattern, Virtual Time and Global States of Distributed Systems, 1989; Fidge 1988.

Differences: a message names the event of its sending, which the clocks do not need but the
properties do. Lamport's event is called a step here.
"""

from quorate.kernel import Actor, Context, Message, Network, NodeId, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.causality import (
    Happened,
    Past,
    Step,
    Vector,
    clock_condition,
    exact_vectors,
    heard_by_all,
    needless_order,
)
from quorate.protocols import Protocol

PAUSE_MS = (0, 2_000)
ENDLESS = -1


class Word(Message, frozen=True):
    """Node → nodes: an application message, with the number and the timestamps of its sending."""

    number: int
    time: int
    vector: Vector


class Node(Actor):
    """Performs local steps and sends messages, and timestamps every step."""

    nodes: tuple[NodeId, ...]
    sends: int
    acts: int
    vector: Vector
    time: int = 0
    number: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.pause(ctx)

    def pause(self, ctx: Context) -> None:
        for timer, left in (("send", self.sends), ("act", self.acts)):
            if left:
                ctx.set_timer(timer, PAUSE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.happen(ctx, None)
        if timer == "send":
            self.sends -= self.sends > 0
            others = [node for node in self.nodes if node != self.me]
            ctx.broadcast(others, Word(self.number, self.time, self.vector))
        else:
            self.acts -= self.acts > 0
        self.pause(ctx)

    def on_word(self, ctx: Context, src: NodeId, m: Word) -> None:
        self.time = max(self.time, m.time)
        self.vector = tuple(map(max, self.vector, m.vector, strict=False))
        self.happen(ctx, Step(src, m.number))

    def happen(self, ctx: Context, cause: Step | None) -> None:
        """Advance both clocks, and emit the step with its timestamps."""
        self.number += 1
        self.time += 1
        self.vector = tuple(
            count + (node == self.me) for node, count in zip(self.nodes, self.vector, strict=True)
        )
        ctx.output(Happened(self.number, self.time, self.vector, cause))


PROPERTIES = (clock_condition, exact_vectors, needless_order, heard_by_all)


def world(nodes: int = 3, sends: int = ENDLESS, acts: int = ENDLESS, sending: int = 0) -> World:
    """Nodes n1…, of which the first `sending` send `sends` messages and perform `acts` local steps
    each; 0 senders: all nodes; -1: unlimited."""
    require_at_least(2, nodes=nodes)
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    processes = []
    for index, name in enumerate(names):
        tells = index < (sending or nodes)
        zero = (0,) * nodes
        processes.append(Node(name, names, sends * tells, acts * tells, zero))
    return World(
        processes=tuple(processes),
        observers=(Past("past", names),),
        properties=PROPERTIES,
        network=Network.MULTISET,  # with duplicates, the number of steps would be infinite
        crashable=frozenset(),
    )


def small(nodes: int = 2, sends: int = 1, acts: int = 1) -> World:
    """Few steps, so that the checker can explore all states."""
    return world(nodes, sends, acts)


def cost(nodes: int) -> Cost:
    """until all have received a message"""
    return Cost(messages=nodes - 1, delays=1, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; no crashes; fair-loss links",
    quorum="none",
    roles=(Node,),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"sends": 1, "acts": 0, "sending": 1},
)
