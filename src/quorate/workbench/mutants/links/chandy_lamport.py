"""Mutants of Chandy and Lamport's snapshots."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.links import chandy_lamport
from quorate.protocols.links.chandy_lamport import MARKER, PAUSE_MS, Node
from quorate.workbench import mutants
from quorate.workbench.mutants.links.reliable_link import DeliversInAnyOrder

mutant = partial(
    mutants.mutant,
    world=chandy_lamport.world,
    nodes=2,
    transfers=1,
    window=2,
    at_large={"nodes": 3, "transfers": 8},
)


@mutant(breaks="consistent cut")
class ChannelsReorder(DeliversInAnyOrder):
    """Messages sent after a marker may arrive before it."""


@mutant(breaks="consistent cut")
class DelaysMarkers(Node):
    """A node may send money between recording its state and sending markers."""

    marking: bool = False

    def give(self, ctx: Context, to: NodeId, item: str) -> None:
        if item == MARKER and not self.marking:
            return ctx.set_timer("mark", PAUSE_MS)
        Node.give(self, ctx, to, item)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer != "mark":
            return Node.on_timer(self, ctx, timer)
        self.marking = True
        for node in self.others:
            self.give(ctx, node, MARKER)
        self.marking = False


@mutant(breaks="consistent cut")
class DelaysRecordingState(Node):
    """A node may continue for a while after a marker before it records its state."""

    marked: frozenset[NodeId] = frozenset()

    def close(self, ctx: Context, src: NodeId) -> None:
        if self.recorded:
            return Node.close(self, ctx, src)
        self.marked |= {src}
        ctx.set_timer("record", PAUSE_MS)

    def record(self, ctx: Context) -> None:
        Node.record(self, ctx)
        for node in sorted(self.marked):
            self.close(ctx, node)


@mutant(breaks="conservation of money")
class RecordsAnOlderBalance(Node):
    """A node records its balance from before its latest transfer."""

    def record(self, ctx: Context) -> None:
        self.balance += self.moved
        Node.record(self, ctx)
        self.balance -= self.moved


@mutant(breaks="conservation of money", initiators=2)
class RecordsTwice(Node):
    """An initiator that has recorded its state on receipt of a marker records it again."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "record":
            self.record(ctx)
        else:
            self.move(ctx)

    def close(self, ctx: Context, src: NodeId) -> None:
        if not self.recorded or src in self.open:
            Node.close(self, ctx, src)


@mutant(breaks="conservation of money")
class RecordsNoChannel(Node):
    """Messages that arrive between the recording and the marker are not recorded."""

    def arrive(self, ctx: Context, src: NodeId, amount: int) -> None:
        before = self.open
        Node.arrive(self, ctx, src, amount)
        self.open = before


@mutant(breaks="exact channels")
class RecordsDeliveredAsInTransit(Node):
    """Messages received before the recording are recorded as in transit, too."""

    came: tuple[tuple[NodeId, int], ...] = ()

    def arrive(self, ctx: Context, src: NodeId, amount: int) -> None:
        self.came += ((src, amount),)
        Node.arrive(self, ctx, src, amount)

    def record(self, ctx: Context) -> None:
        Node.record(self, ctx)
        for src, amount in self.came:
            self.open = self.open.put(src, (*self.open[src], amount))


@mutant(breaks="the snapshot ends", nodes=3)
class SendsMarkerOnOneChannel(Node):
    """Markers are sent on one channel only."""

    def give(self, ctx: Context, to: NodeId, item: str) -> None:
        if item != MARKER or to == self.others[0]:
            Node.give(self, ctx, to, item)


@mutant(breaks="money is recorded in transit")
class TransfersNoMoney(Node):
    """Nodes never transfer money."""

    def pause(self, ctx: Context) -> None:
        ctx.cancel_timer("move")
