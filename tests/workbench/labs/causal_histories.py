"""A solution of the lab `causal_multicast` without vector clocks: a text carries its history."""

from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.causal_multicast import LAB, Deliver, Multicast

Text = tuple[NodeId, int, str]
"""The sender, the position in its history, and the content."""


class History(Message, frozen=True):
    texts: tuple[Text, ...]


class Received(Message, frozen=True):
    length: int


class Member(Actor):
    members: tuple[NodeId, ...]
    delivered: tuple[Text, ...] = ()
    published: int = 0
    acknowledged: Map[NodeId, int] = Map()

    def on_multicast(self, ctx: Context, src: NodeId, m: Multicast) -> None:
        self.deliver(ctx, (self.me, len(self.delivered), m.text))
        self.published = len(self.delivered)
        self.on_timer(ctx, "resend")

    def on_timer(self, ctx: Context, timer: str) -> None:
        for member in self.members:
            if member != self.me and self.acknowledged.get(member, 0) < self.published:
                ctx.send(member, History(self.delivered[: self.published]))
                ctx.set_timer("resend", 100)

    def on_history(self, ctx: Context, src: NodeId, m: History) -> None:
        for text in m.texts:
            self.deliver(ctx, text)
        ctx.send(src, Received(len(m.texts)))

    def on_received(self, ctx: Context, src: NodeId, m: Received) -> None:
        if m.length == self.published:
            self.acknowledged = self.acknowledged.put(src, m.length)

    def deliver(self, ctx: Context, text: Text) -> None:
        if text not in self.delivered:
            self.delivered += (text,)
            ctx.output(Deliver(text[2]))


WORLDS = LAB.solution(member=Member)
