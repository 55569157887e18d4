"""Reliable link: FIFO delivery over a network that loses, duplicates and reorders (sliding window).

Each item is delivered once and in the order of sending.

Source: Stenning, A Data Transfer Protocol, Computer Networks 1(2) 1976; Lynch, Distributed
Algorithms, 1996, section 22.2.

Differences: sequence numbers are unbounded, since the network reorders; Stenning's wrap around. The
receiver does not buffer items that arrive out of order.
"""

from __future__ import annotations

from quorate.kernel import Actor, Context, Map, Message, NodeId, World
from quorate.kernel.cost import Cost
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
    """Another role of the node → sender, within the node: an item to send."""

    item: str


class Data(Message, frozen=True):
    """Sender → receiver: an item, with its sequence number."""

    number: int
    item: str


class Ack(Message, frozen=True):
    """Receiver → sender: all items up to this number are delivered."""

    number: int


class Sender(Actor):
    """Numbers the items, and resends those in the window until they are acknowledged."""

    to: NodeId
    items: tuple[str, ...]
    window: int
    sent: int = 0
    acknowledged: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for number, item in enumerate(self.items, start=1):
            ctx.output(Sent(self.to, number, item))
        self.fill(ctx)

    def on_give(self, ctx: Context, src: NodeId, m: Give) -> None:
        self.items += (m.item,)
        ctx.output(Sent(self.to, len(self.items), m.item))
        self.fill(ctx)

    def fill(self, ctx: Context) -> None:
        """Send new items, as far as the window permits."""
        while self.sent < min(len(self.items), self.acknowledged + self.window):
            self.sent += 1
            self.send(ctx, self.sent)
        if self.acknowledged < self.sent:
            ctx.set_timer("resend", RESEND_MS)
        else:
            ctx.cancel_timer("resend")

    def send(self, ctx: Context, number: int) -> None:
        ctx.send(self.to, Data(number, self.items[number - 1]))

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if m.number <= self.acknowledged:
            return ctx.ignore("nothing new")
        self.acknowledged = m.number
        self.fill(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        for number in range(self.acknowledged + 1, self.sent + 1):
            self.send(ctx, number)
        ctx.set_timer("resend", RESEND_MS)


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
        ctx.send(src, Ack(count))


PROPERTIES = (no_creation, no_duplication, fifo_order, delivery, link_use)


def world(senders: int = 2, items: int = 10, window: int = 4) -> World:
    """Senders s1…, each with `items` for receiver r. `window`: the maximum number of items in
    transit."""
    names = [f"s{i}" for i in range(1, senders + 1)]
    ends = [
        Sender(name, "r", tuple(f"{name}.{n}" for n in range(1, items + 1)), window)
        for name in names
    ]
    return World(processes=(*ends, Receiver("r")), properties=PROPERTIES, crashable=frozenset())


def small(senders: int = 1, items: int = 3, window: int = 2) -> World:
    """Few items, so that the checker can explore all states."""
    return world(senders, items, window)


def cost(senders: int, items: int) -> Cost:
    """with a window of one, until all is delivered"""
    return Cost(messages=2 * senders * items, delays=2 * items - 1, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; no crashes; fair-loss links",
    quorum="none",
    roles=(Sender, Receiver),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"senders": 1, "items": 3, "window": 1},
)
