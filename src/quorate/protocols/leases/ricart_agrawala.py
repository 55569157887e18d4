"""Ricart-Agrawala: mutual exclusion by permission from all other nodes.

Nodes enter the critical section one at a time, in the order of the Lamport timestamps of their
requests. A node defers its reply to requests that are later than its own.

Source: Ricart and Agrawala, An Optimal Algorithm for Mutual Exclusion in Computer Networks, CACM
24(1) 1981, section 2.

Differences: requests are repeated until all have replied, since messages may be lost; a reply names
the request that it answers, since it may be duplicated or late.
"""

from quorate.kernel import Actor, Context, Message, NodeId, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.exclusion import (
    Asked,
    Door,
    Entered,
    Left,
    Stamp,
    entered,
    exclusion,
    order,
    turns,
)
from quorate.protocols import Protocol

IDLE_MS = (0, 200)
STAY_MS = (5, 50)
REPEAT_MS = (80, 120)


class Request(Message, frozen=True):
    """Node → nodes: requests the critical section."""

    time: int


class Reply(Message, frozen=True):
    """Node → node: permits the request with this timestamp."""

    time: int


class Node(Actor):
    """Requests the critical section, and defers replies to later requests."""

    others: tuple[NodeId, ...]
    turns: int
    clock: int = 0
    asked: int | None = None
    given: frozenset[NodeId] = frozenset()
    inside: bool = False
    waiting: frozenset[Stamp] = frozenset()  # deferred requests

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.pause(ctx)

    def pause(self, ctx: Context) -> None:
        if self.turns:
            ctx.set_timer("request", IDLE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "request":
            self.turns -= 1
            self.clock += 1
            self.asked = self.clock
            self.given = frozenset()
            ctx.output(Asked((self.clock, self.me)))
            self.request(ctx)
        elif timer == "repeat":
            self.request(ctx)
        else:
            self.leave(ctx)

    def request(self, ctx: Context) -> None:
        assert self.asked is not None
        ctx.broadcast([node for node in self.others if node not in self.given], Request(self.asked))
        ctx.set_timer("repeat", REPEAT_MS)

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        self.clock = max(self.clock, m.time)
        if self.asked is not None and (self.asked, self.me) < (m.time, src):
            self.waiting |= {(m.time, src)}
        else:
            ctx.send(src, Reply(m.time))

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        if m.time != self.asked or self.inside:
            return ctx.ignore("not for the current request")
        self.given |= {src}
        if self.given.issuperset(self.others):
            self.inside = True
            ctx.output(Entered((m.time, self.me)))
            ctx.cancel_timer("repeat")
            ctx.set_timer("leave", STAY_MS)

    def leave(self, ctx: Context) -> None:
        assert self.asked is not None
        ctx.output(Left((self.asked, self.me)))
        for time, node in sorted(self.waiting):
            ctx.send(node, Reply(time))
        self.asked = None
        self.inside = False
        self.waiting = frozenset()
        self.pause(ctx)


PROPERTIES = (exclusion, order, entered, turns)


def world(nodes: int = 3, turns: int = 4, asking: int = 0) -> World:
    """Nodes n1…, of which the first `asking` enter the critical section `turns` times each; 0: all
    nodes."""
    require_at_least(2, nodes=nodes)
    names = [f"n{i}" for i in range(1, nodes + 1)]
    processes = []
    for index, name in enumerate(names):
        others = tuple(other for other in names if other != name)
        processes.append(Node(name, others, turns if index < (asking or nodes) else 0))
    return World(
        processes=tuple(processes),
        observers=(Door("door"),),
        properties=PROPERTIES,
        crashable=frozenset(),
    )


def small(nodes: int = 2, turns: int = 1) -> World:
    """Few turns, so that the checker can explore all states."""
    return world(nodes, turns)


def cost(nodes: int) -> Cost:
    """until a node without competitors is in the critical section"""
    return Cost(messages=2 * (nodes - 1), delays=2, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; no crashes; fair-loss links",
    quorum="all other nodes",
    roles=(Node,),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"turns": 1, "asking": 1},
)
