"""Mutants of the reliable link."""

from quorate.kernel import Context, NodeId
from quorate.properties.link import Delivered
from quorate.protocols.links.reliable_link import Ack, Data, Receiver, Sender
from quorate.workbench.mutants import mutant


@mutant(breaks="no duplication")
class DeliversDuplicates(Receiver):
    """The receiver delivers an item again."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        count = self.delivered.get(src) or 0
        if m.number <= count < 5:
            m = Data(count + 1, m.item)
        Receiver.on_data(self, ctx, src, m)


@mutant(breaks="fifo order")
class DeliversInAnyOrder(Receiver):
    """The receiver delivers items in order of arrival."""

    seen: frozenset[tuple[NodeId, int]] = frozenset()

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        if (src, m.number) not in self.seen:
            self.seen |= {(src, m.number)}
            count = sum(sender == src for sender, _ in self.seen)
            ctx.output(Delivered(src, count, m.item))
            ctx.send(src, Ack(count))


@mutant(breaks="delivery")
class SkipsMissingItems(Receiver):
    """The receiver delivers an item although an earlier one is missing."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        count = self.delivered.get(src) or 0
        if m.number > count:
            self.delivered = self.delivered.put(src, m.number - 1)
        Receiver.on_data(self, ctx, src, m)


@mutant(breaks="no creation", senders=2, items=1)
class ConfusesSenders(Receiver):
    """The receiver assigns all items to the same sender."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        Receiver.on_data(self, ctx, "s1", m)


@mutant(breaks="delivery", found_by="seeds")
class AcknowledgesGaps(Receiver):
    """The receiver acknowledges items that it does not deliver."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        if m.number > (self.delivered.get(src) or 0) + 1:
            return ctx.send(src, Ack(m.number))
        Receiver.on_data(self, ctx, src, m)


@mutant(breaks="delivery", found_by="seeds")
class CountsAnyAck(Sender):
    """The sender takes any acknowledgement as one for its next item."""

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        if self.acknowledged < self.sent:
            Sender.on_ack(self, ctx, src, Ack(self.acknowledged + 1))


@mutant(breaks="no duplication", window=1)
class ReusesSequenceNumbers(Receiver):
    """Sequence numbers count modulo 2 while messages may be in transit (the alternating bit)."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        due = (self.delivered.get(src) or 0) + 1
        number = due if m.number % 2 == due % 2 else due - 1
        Receiver.on_data(self, ctx, src, Data(number, m.item))


@mutant(breaks="delivery", found_by="seeds")
class AcknowledgesOnce(Receiver):
    """The receiver does not acknowledge an item again if it arrives again."""

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        if m.number > (self.delivered.get(src) or 0):
            Receiver.on_data(self, ctx, src, m)


@mutant(breaks="delivery", found_by="seeds")
class NeverRetransmits(Sender):
    """The sender does not retransmit."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.ignore("it has been sent")
