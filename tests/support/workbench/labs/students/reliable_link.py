"""Selective repeat, and five mistakes in it."""

from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.reliable_link import LAB, Deliver, Submit


class Data(Message, frozen=True):
    number: int
    item: str


class Ack(Message, frozen=True):
    number: int


class Sender(Actor):
    receiver: NodeId
    sent: int = 0
    unacked: Map[int, str] = Map()

    def on_submit(self, ctx: Context, src: NodeId, m: Submit) -> None:
        self.sent += 1
        self.unacked = self.unacked.put(self.sent, m.item)
        ctx.send(self.receiver, Data(self.sent, m.item))
        ctx.set_timer("resend", 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        for number, item in self.unacked.items():
            ctx.send(self.receiver, Data(number, item))
        if self.unacked:
            ctx.set_timer("resend", 100)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.unacked = self.unacked.drop([m.number])


class Receiver(Actor):
    delivered: Map[NodeId, int] = Map()
    held: Map[tuple[NodeId, int], str] = Map()

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        ctx.send(src, Ack(m.number))
        if m.number > self.delivered.get(src, 0):
            self.held = self.held.put((src, m.number), m.item)
        while (due := (src, self.delivered.get(src, 0) + 1)) in self.held:
            self.deliver(ctx, src, self.held[due])
            self.delivered = self.delivered.put(*due)
            self.held = self.held.drop([due])

    def deliver(self, ctx: Context, sender: NodeId, item: str) -> None:
        ctx.output(Deliver(sender, item))


class GivesUp(Sender):
    """The sender stops after 100 retransmissions without an acknowledgement."""

    retries: int = 0

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.retries += 1
        if self.retries <= 100:
            super().on_timer(ctx, timer)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.retries = 0
        super().on_ack(ctx, src, m)


class TakesAcksAsCumulative(Sender):
    """The acknowledgement of one item also ends the retransmission of earlier items."""

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.unacked = self.unacked.drop(range(m.number + 1))


class CancelsTheSharedTimer(Sender):
    """The acknowledgement of the newest item cancels the timer of all items."""

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        super().on_ack(ctx, src, m)
        if m.number == self.sent:
            ctx.cancel_timer("resend")


class DeduplicatesByContent(Receiver):
    """An item that equals an earlier one counts as a duplicate."""

    seen: frozenset[tuple[NodeId, str]] = frozenset()

    def deliver(self, ctx: Context, sender: NodeId, item: str) -> None:
        if (sender, item) not in self.seen:
            self.seen |= {(sender, item)}
            super().deliver(ctx, sender, item)


class AcknowledgesBeyondItsWindow(Receiver):
    """An item that does not fit into a window of 16 is acknowledged, but dropped."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        if m.number > self.delivered.get(src, 0) + 16:
            ctx.send(src, Ack(m.number))
        else:
            super().on_data(ctx, src, m)


WORLDS = LAB.solution(sender=Sender, receiver=Receiver)
