"""Command consensus: all nodes decide the commander's order, unless the commander fails.

The Byzantine generals' problem with crash faults, reduced to consensus: lieutenants run flooding
consensus on the order that each received.

Source: Coulouris, Dollimore and Kindberg, Distributed Systems, 5th edition 2012, section 15.5.1.
"""

from quorate.kernel import (
    Actor,
    Context,
    Message,
    Network,
    NodeId,
    Output,
    Process,
    Threshold,
    World,
    instance,
)
from quorate.kernel.cost import Cost
from quorate.properties.consensus import (
    Commanded,
    Decided,
    Failed,
    agreement,
    decision,
    full_termination,
    obedience,
    plain_agreement,
)
from quorate.protocols import Protocol
from quorate.protocols.consensus.flooding_consensus import SUSPECT_MS, Back, Invoke, Node

DEFAULT = "none"
"""The value proposed by a lieutenant that has received no order."""
C = "c"
"""The name of the instance of consensus."""


class Order(Message, frozen=True):
    """Commander → lieutenants: the value to decide."""

    value: str


class Commander(Actor):
    """Sends its order to all lieutenants, and decides it."""

    lieutenants: tuple[NodeId, ...]
    order: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            ctx.output(Failed())
            return ctx.broadcast(self.lieutenants, Back(0))
        ctx.output(Commanded(self.order))
        ctx.broadcast(self.lieutenants, Order(self.order))
        ctx.output(Decided(self.order))


class Lieutenant(Actor):
    """Proposes the order it received, or a default, and decides the result of the consensus.

    `suspect_ms`: the timeout for the order; 0: it waits until the commander restarts and says so.
    """

    commander: NodeId
    suspect_ms: int = 0
    is_waiting: bool = True

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            self.is_waiting = False
            ctx.output(Failed())
        elif self.suspect_ms:
            ctx.set_timer("suspect", (self.suspect_ms, self.suspect_ms))

    def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
        self.propose(ctx, m.value)

    def on_back(self, ctx: Context, src: NodeId, m: Back) -> None:
        self.propose(ctx, DEFAULT)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.propose(ctx, DEFAULT)

    def propose(self, ctx: Context, value: str) -> None:
        if not self.is_waiting:
            return ctx.ignore("already proposed, or failed")
        self.is_waiting = False
        ctx.cancel_timer("suspect")
        ctx.send(instance(self.me, C), Invoke(value))

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if isinstance(output, Decided):
            ctx.output(output)


def roles(
    me: NodeId, generals: tuple[NodeId, ...], order: str, faults: int, suspect_ms: int
) -> tuple[Actor, ...]:
    """The roles of one general; the first of them is the commander. `faults`: the failures to
    tolerate."""
    commander, *rest = generals
    if me == commander:
        return (Commander(me, tuple(rest), order),)
    group = Threshold(tuple(instance(name, C) for name in rest), 1)
    # Lieutenants may start with a difference of one timeout for the order.
    node = Node(instance(me, C), group, faults + 1, None, 2 * suspect_ms)
    return Lieutenant(me, commander, suspect_ms), node


PROPERTIES = (agreement, plain_agreement, obedience, decision, full_termination)


def world(
    generals: int = 4, faults: int = 0, order: str = "attack", suspect_ms: int = SUSPECT_MS
) -> World:
    """Commander p1 and lieutenants p2…. `faults`: the failures to tolerate; 0: all but one
    general."""
    base = _generals(generals, faults or generals - 2, order, suspect_ms)
    return World(processes=base, properties=PROPERTIES, synchronous=True)


def small(generals: int = 3, faults: int = 1, order: str = "attack", crashes: int = 1) -> World:
    """There are no timeouts: failures are known only from restarted nodes."""
    return World(
        processes=_generals(generals, faults, order, 0),
        properties=PROPERTIES,
        network=Network.FIFO,
        crashes=crashes,
    )


def _generals(generals: int, faults: int, order: str, suspect_ms: int) -> tuple[Process, ...]:
    names = tuple(f"p{i}" for i in range(1, generals + 1))
    return tuple(Process(me, roles(me, names, order, faults, suspect_ms)) for me in names)


def cost(generals: int) -> Cost:
    """until all have decided"""
    return Cost(
        messages=(generals - 1) * (1 + (generals - 1) * (generals - 2)),
        delays=generals,
        forced_writes=0,
        write_delays=0,
    )


PROTOCOL = Protocol(
    __name__,
    model="that of the consensus which the lieutenants run: here, `flooding_consensus`",
    quorum="that of the consensus which the lieutenants run: here, all that have not failed",
    roles=(Commander, Lieutenant, Node),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
