"""Reliable link: FIFO delivery over a network that loses, duplicates and reorders (sliding window).

Each item is delivered once and in the order of sending.

Source: Stenning, A Data Transfer Protocol, Computer Networks 1(2) 1976; Lynch, Distributed
Algorithms, 1996, section 22.2.

Differences: sequence numbers are unbounded, since the network reorders; Stenning's wrap around. The
receiver does not buffer items that arrive out of order. The paper's nodes do not crash, and no link
survives a crash without a disk (Lynch, section 22.3). So the two ends compare their counts, and the
sender stops with `StateLost` if one has forgotten. `DurableSender` and `DurableReceiver` continue
after a restart; the receiver may then repeat its latest deliveries, with the same numbers.
"""

from quorate.errors import StateLost
from quorate.kernel import Actor, Context, Map, Message, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.link import (
    Delivered,
    Sent,
    delivery,
    fifo_order,
    link_use,
    no_creation,
    no_duplication,
)
from quorate.protocols import Protocol

RESEND_MS = (40, 60)


class Give(Message, frozen=True):
    """Program → sender, within the node: an item to send."""

    item: str


class Data(Message, frozen=True):
    """Sender → receiver: an item, with its sequence number."""

    number: int
    item: str


class Ack(Message, frozen=True):
    """Receiver → sender: all items up to this number are delivered."""

    number: int


class Compare(Message, frozen=True):
    """Sender → receiver: asks for its count, which must be at least this."""

    acknowledged: int


class Count(Message, frozen=True):
    """Receiver → sender: how many items it has delivered, and the number in the `Compare`."""

    number: int
    acknowledged: int


class Record(Message, frozen=True):
    """Receiver → itself: the items of `sender` up to this number have been output."""

    sender: NodeId
    number: int


class Sender(Actor):
    """Numbers the items, and resends those in the window until they are acknowledged.

    `items`: those to send at the start; `compares`: False only where neither end can crash.
    """

    to: NodeId
    items: tuple[str, ...] = ()
    window: int = 256
    sent: int = 0
    acknowledged: int = 0
    unacknowledged: Map[int, str] = Map()
    compares: bool = True
    compared: bool = False

    def __post_init__(self) -> None:
        require_at_least(1, window=self.window)

    @property
    def given(self) -> int:
        return self.acknowledged + len(self.unacknowledged)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not self.given:
            self.unacknowledged = Map(enumerate(self.items, start=1))
        for number, item in self.unacknowledged.items():
            ctx.output(Sent(self.to, number, item))
        self.compare(ctx)
        self.fill(ctx)

    def on_give(self, ctx: Context, src: NodeId, m: Give) -> None:
        is_idle = not self.unacknowledged
        self.unacknowledged = self.unacknowledged.put(self.given + 1, m.item)
        ctx.output(Sent(self.to, self.given, m.item))
        self.send_new(ctx)
        if is_idle:  # otherwise a steady stream of items would postpone the timer forever
            ctx.set_timer("resend", RESEND_MS)

    def fill(self, ctx: Context) -> None:
        """Fill the window, and restart the timer."""
        self.send_new(ctx)
        if self.unacknowledged:
            ctx.set_timer("resend", RESEND_MS)
        else:
            ctx.cancel_timer("resend")

    def send_new(self, ctx: Context) -> None:
        # A sender that has lost its state begins at 1 again. The receiver would take the new items
        # for duplicates, and acknowledge them without delivering them.
        if self.compares and not self.compared:
            return
        while self.sent < min(self.given, self.acknowledged + self.window):
            self.sent += 1
            self.send(ctx, self.sent)

    def send(self, ctx: Context, number: int) -> None:
        ctx.send(self.to, Data(number, self.unacknowledged[number]))

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if src != self.to or not self.acknowledged < m.number <= self.sent:
            return ctx.ignore("nothing new")
        self.unacknowledged = self.unacknowledged.drop(range(self.acknowledged + 1, m.number + 1))
        self.acknowledged = m.number
        self.fill(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.compare(ctx)
        for number in range(self.acknowledged + 1, self.sent + 1):
            self.send(ctx, number)
        ctx.set_timer("resend", RESEND_MS)

    def compare(self, ctx: Context) -> None:
        if self.compares:
            ctx.send(self.to, Compare(self.acknowledged))

    def on_count(self, ctx: Context, src: NodeId, m: Count) -> None:
        if src == self.to and not m.acknowledged <= m.number <= self.sent:
            raise StateLost(
                f"{self.me} has sent {self.sent} items and {src} has delivered {m.number}, so one "
                "has lost its state: give the sender a new name and directory, and use "
                "DurableSender and DurableReceiver to survive restarts"
            )
        if src != self.to or self.compared:
            return ctx.ignore("nothing new")
        self.compared = True
        self.fill(ctx)


class Receiver(Actor):
    """Delivers items in order, and acknowledges them."""

    delivered: Map[NodeId, int] = Map()

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        count = self.delivered.get(src) or 0
        if m.number > count + 1:
            return ctx.ignore("not its turn")
        if m.number == count + 1:
            count += 1
            self.delivered = self.delivered.put(src, count)
            ctx.output(Delivered(src, count, m.item))
        # Duplicates are acknowledged again, since the first Ack may be lost.
        self.acknowledge(ctx, src, count)

    def acknowledge(self, ctx: Context, sender: NodeId, count: int) -> None:
        ctx.send(sender, Ack(count))

    def on_compare(self, ctx: Context, src: NodeId, m: Compare) -> None:
        ctx.send(src, Count(self.delivered.get(src) or 0, m.acknowledged))


class DurableSender(Sender):
    """A sender that keeps its items on disk until they are acknowledged."""

    sent: Stable[int] = 0  # otherwise it would reject the receiver's count
    acknowledged: Stable[int] = 0  # otherwise it would reuse numbers
    unacknowledged: Stable[Map[int, str]] = Map()  # otherwise accepted items would be lost


class DurableReceiver(Receiver):
    """A receiver that keeps its counts on disk."""

    recorded: Stable[Map[NodeId, int]] = Map()  # otherwise it would wait for acknowledged items

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.delivered = self.recorded

    def acknowledge(self, ctx: Context, sender: NodeId, count: int) -> None:
        # A step's writes precede its outputs. If the step that delivers an item also recorded the
        # count, a crash between the two would lose the item. So a later step records it.
        ctx.send(self.me, Record(sender, count))

    def on_record(self, ctx: Context, src: NodeId, m: Record) -> None:
        count = max(m.number, self.recorded.get(m.sender) or 0)
        self.recorded = self.recorded.put(m.sender, count)
        self.delivered = self.delivered.put(m.sender, max(count, self.delivered.get(m.sender) or 0))
        ctx.send(m.sender, Ack(count))


PROPERTIES = (no_creation, no_duplication, fifo_order, delivery, link_use)


def world(senders: int = 2, items: int = 10, window: int = 4) -> World:
    """Senders s1…, each with `items` for receiver r. `window`: the maximum number of items in
    transit."""
    require_at_least(1, senders=senders)
    names = [f"s{i}" for i in range(1, senders + 1)]
    ends = [
        Sender(name, "r", tuple(f"{name}.{n}" for n in range(1, items + 1)), window, compares=False)
        for name in names
    ]
    return World(processes=(*ends, Receiver("r")), properties=PROPERTIES, crashable=frozenset())


def small(senders: int = 1, items: int = 3, window: int = 2) -> World:
    """Few items, so that the checker can explore all states."""
    return world(senders, items, window)


def equal(items: int = 3, window: int = 2, crashes: int = 1) -> World:
    """Equal items between durable ends, which may crash."""
    ends = DurableSender("s1", "r", ("+1",) * items, window), DurableReceiver("r")
    return World(processes=ends, properties=PROPERTIES, crashes=crashes)


def cost(senders: int, items: int) -> Cost:
    """with a window of one, until all is delivered"""
    return Cost(messages=2 * senders * items, delays=2 * items - 1, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; no crashes, unless the ends are durable; fair-loss links",
    quorum="none",
    roles=(Sender, Receiver, DurableSender, DurableReceiver),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "equal": equal},
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"senders": 1, "items": 3, "window": 1},
)
