"""The vector clocks of Birman, Schiper and Stephenson, and five mistakes in them."""

from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.causal_multicast import LAB, Deliver, Multicast


class Data(Message, frozen=True):
    clock: Map[NodeId, int]
    text: str


class Ack(Message, frozen=True):
    number: int


class Member(Actor):
    members: tuple[NodeId, ...]
    clock: Map[NodeId, int] = Map()
    held: Map[tuple[NodeId, int], Data] = Map()
    unacked: Map[tuple[NodeId, int], Data] = Map()

    def on_multicast(self, ctx: Context, src: NodeId, m: Multicast) -> None:
        number = self.clock.get(self.me, 0) + 1
        self.clock = self.clock.put(self.me, number)
        ctx.output(Deliver(m.text))
        for peer in self.members:
            if peer != self.me:
                self.unacked = self.unacked.put((peer, number), Data(self.clock, m.text))
                ctx.send(peer, Data(self.clock, m.text))
        ctx.set_timer("resend", 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        for (peer, _), data in self.unacked.items():
            ctx.send(peer, data)
        if self.unacked:
            ctx.set_timer("resend", 100)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.unacked = self.unacked.drop([(src, m.number)])

    def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
        ctx.send(src, Ack(m.clock[src]))
        if self.is_new(src, m):
            self.held = self.held.put((src, m.clock[src]), m)
            while self.deliver_ready(ctx):
                pass

    def is_new(self, sender: NodeId, data: Data) -> bool:
        return data.clock[sender] > self.clock.get(sender, 0)

    def deliver_ready(self, ctx: Context) -> bool:
        before = self.clock
        for (sender, number), data in self.held.items():
            if number == self.clock.get(sender, 0) + 1 and self.has_causes(sender, data):
                self.clock = self.clock.put(sender, number)
                self.held = self.held.drop([(sender, number)])
                ctx.output(Deliver(data.text))
        return self.clock != before

    def has_causes(self, sender: NodeId, data: Data) -> bool:
        causes = data.clock.drop([sender])
        return all(count <= self.clock.get(member, 0) for member, count in causes.items())


class ComparesSums(Member):
    """Vector clocks are compared by their sums."""

    def has_causes(self, sender: NodeId, data: Data) -> bool:
        return sum(data.clock.values()) <= sum(self.clock.values()) + 1


class ScansOnce(Member):
    """The held texts are scanned once, although a delivery can release a text that was passed."""

    def deliver_ready(self, ctx: Context) -> bool:
        super().deliver_ready(ctx)
        return False


class DeduplicatesByContent(Member):
    """A text that equals an earlier one of its sender counts as a duplicate."""

    seen: frozenset[tuple[NodeId, str]] = frozenset()

    def is_new(self, sender: NodeId, data: Data) -> bool:
        is_new = (sender, data.text) not in self.seen
        self.seen |= {(sender, data.text)}
        return is_new


class GivesUp(Member):
    """A member stops after 50 retransmissions without an acknowledgement."""

    retries: int = 0

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.retries += 1
        if self.retries <= 50:
            super().on_timer(ctx, timer)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.retries = 0
        super().on_ack(ctx, src, m)


class ResendsWithTheCurrentClock(Member):
    """A retransmission carries the current clock, so two texts can wait for each other."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        for (peer, number), data in self.unacked.items():
            ctx.send(peer, Data(self.clock.put(self.me, number), data.text))
        if self.unacked:
            ctx.set_timer("resend", 100)


WORLDS = LAB.solution(member=Member)
