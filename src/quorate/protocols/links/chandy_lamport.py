"""Chandy-Lamport: a consistent snapshot of a running system, taken by markers.

The nodes send each other money. The snapshot has the balance of each node and the money in transit
on each channel; their sum is the amount of money in the system.

Source: Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems,
TOCS 3(1) 1985, section 3.

Differences: every node has a channel to every other; the recorded state stays at the nodes, since
the paper leaves open how it is collected; acknowledgements of the links are not counted in the
cost.
"""

from quorate.errors import UsageError
from quorate.kernel import Actor, Context, Map, NodeId, Output, Process, World, instance
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.kernel.process import runner_of
from quorate.properties.link import Delivered
from quorate.properties.snapshot import (
    Arrived,
    Channel,
    Moved,
    Opened,
    Recorded,
    conservation,
    consistent_cut,
    exact_channels,
    money_under_way,
    snapshot_ends,
)
from quorate.protocols import Protocol
from quorate.protocols.links.reliable_link import Data, Give, Receiver, Sender

PAUSE_MS = (0, 200)
MARKER = "marker"


class Node(Actor):
    """Sends money to others, and records its state and that of its incoming channels once.

    Its n-th transfer moves n dollars. `open`: the channels being recorded, with the amounts
    received on each since.
    """

    others: tuple[NodeId, ...]
    balance: int
    transfers: int
    initiates: bool
    moved: int = 0
    recorded: bool = False
    open: Map[NodeId, tuple[int, ...]] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Opened(self.balance))
        if self.initiates:
            ctx.set_timer("record", PAUSE_MS)
        self.pause(ctx)

    def pause(self, ctx: Context) -> None:
        if self.moved < self.transfers:
            ctx.set_timer("move", PAUSE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "move":
            self.move(ctx)
        elif self.recorded:
            ctx.ignore("a marker came first")
        else:
            self.record(ctx)

    def move(self, ctx: Context) -> None:
        to = self.others[self.moved % len(self.others)]
        self.moved += 1
        self.balance -= self.moved
        ctx.output(Moved(to, self.moved))
        self.give(ctx, to, str(self.moved))
        self.pause(ctx)

    def give(self, ctx: Context, to: NodeId, item: str) -> None:
        ctx.send(instance(self.me, to), Give(item))

    def record(self, ctx: Context) -> None:
        """Record the balance, and send a marker on every channel before any other message."""
        self.recorded = True
        ctx.output(Recorded(self.balance))
        self.open = Map((node, ()) for node in self.others)
        for node in self.others:
            self.give(ctx, node, MARKER)

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Delivered):
            return
        src = runner_of(output.src)
        if output.item == MARKER:
            self.close(ctx, src)
        else:
            self.arrive(ctx, src, int(output.item))

    def arrive(self, ctx: Context, src: NodeId, amount: int) -> None:
        self.balance += amount
        ctx.output(Arrived(src, amount))
        if src in self.open:
            self.open = self.open.put(src, (*self.open[src], amount))

    def close(self, ctx: Context, src: NodeId) -> None:
        """A marker ends the recording of a channel: its state is what arrived since this node
        recorded its own."""
        if not self.recorded:
            self.record(ctx)
        ctx.output(Channel(src, self.open[src]))
        self.open = self.open.drop([src])


PROPERTIES = (consistent_cut, exact_channels, conservation, money_under_way, snapshot_ends)


def world(
    nodes: int = 3, transfers: int = 8, initiators: int = 1, balance: int = 100, window: int = 4
) -> World:
    """Nodes n1…, each with a balance and a number of transfers; the first `initiators` start a
    snapshot. `window`: of the links."""
    require_at_least(2, nodes=nodes)
    if transfers * (transfers + 1) > 2 * balance:
        raise UsageError(
            f"balance must be at least {transfers * (transfers + 1) // 2} "
            f"for transfers={transfers}, got {balance}"
        )
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    processes = []
    for index, me in enumerate(names):
        others = tuple(name for name in names if name != me)
        node = Node(me, others, balance, transfers, index < initiators)
        # A channel leads from n1.n2, n1's end of it, to n2.n2, where all channels to n2 end.
        ends = [
            Sender(instance(me, to), instance(to, to), (), window, compares=False) for to in others
        ]
        processes.append(Process(me, (node, *ends, Receiver(instance(me, me)))))
    return World(processes=tuple(processes), properties=PROPERTIES, crashable=frozenset())


def small(
    nodes: int = 2, transfers: int = 1, initiators: int = 1, balance: int = 10, window: int = 2
) -> World:
    """Few transfers, so that the checker can explore all states."""
    return world(nodes, transfers, initiators, balance, window)


def cost(nodes: int) -> Cost:
    """until all is recorded"""
    return Cost(
        messages=nodes * (nodes - 1), delays=2, forced_writes=0, write_delays=0, counted=(Data,)
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous; no crashes; reliable FIFO channels, here by `reliable_link` over fair-loss"
        " links"
    ),
    quorum="all nodes",
    roles=(Node, Sender, Receiver),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"transfers": 0},
)
