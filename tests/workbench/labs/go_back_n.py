"""A solution of the lab `reliable_link`: the sender repeats its whole queue until it is empty."""

from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.reliable_link import LAB, Deliver, Submit


class Items(Message, frozen=True):
    first: int
    items: tuple[str, ...]


class Received(Message, frozen=True):
    count: int


class Sender(Actor):
    receiver: NodeId
    acknowledged: int = 0
    queue: tuple[str, ...] = ()

    def on_submit(self, ctx: Context, src: NodeId, m: Submit) -> None:
        self.queue += (m.item,)
        self.on_timer(ctx, "resend")

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.queue:
            ctx.send(self.receiver, Items(self.acknowledged, self.queue))
            ctx.set_timer("resend", 100)

    def on_received(self, ctx: Context, src: NodeId, m: Received) -> None:
        if m.count > self.acknowledged:
            self.queue = self.queue[m.count - self.acknowledged :]
            self.acknowledged = m.count


class Receiver(Actor):
    counts: Map[NodeId, int] = Map()

    def on_items(self, ctx: Context, src: NodeId, m: Items) -> None:
        for number, item in enumerate(m.items, start=m.first):
            if number >= self.counts.get(src, 0):
                self.counts = self.counts.put(src, number + 1)
                ctx.output(Deliver(src, item))
        ctx.send(src, Received(self.counts[src]))


WORLDS = LAB.solution(sender=Sender, receiver=Receiver)
