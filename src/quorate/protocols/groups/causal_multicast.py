"""CBCAST: causal multicast by vector timestamps.

A member delivers a message only after all messages that its sender had delivered or sent before it.

Source: Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 9(3)
1991, section 5.1; across views: section 6.

Differences: the sender's own entry of a timestamp is not compared, since `views` already delivers
the messages of each sender in FIFO order.
"""

from quorate.kernel import Context, NodeId, Property
from quorate.kernel.cost import Cost
from quorate.properties.delivery import (
    agreement,
    causal_order,
    delivered,
    delivery,
    no_creation,
    no_duplication,
    uniform_agreement,
)
from quorate.protocols import Protocol
from quorate.protocols.groups.views import Ack, Data, Payload, Settled, Speaker, View, worlds


class Stamped(Payload, frozen=True):
    """A message with its vector timestamp: how many messages of each member its sender had
    delivered."""

    vector: tuple[int, ...]


class Member(Speaker[Stamped]):
    """Timestamps its messages, and delays those of others until their causes are delivered.

    `vector`: how many messages of each member, by rank, it has delivered in this view; `waiting`:
    messages delayed, with the sender of each.
    """

    vector: tuple[int, ...] = ()
    waiting: tuple[tuple[NodeId, Stamped], ...] = ()

    def say(self, ctx: Context, message: str) -> None:
        self.multicast(ctx, Stamped(message, self.vector))

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Stamped) -> None:
        self.waiting += ((src, payload),)
        while ready := next((pair for pair in self.waiting if self.is_ready(*pair)), None):
            sender, stamped = ready
            at = self.waiting.index(ready)  # only this one: a later message may be equal to it
            self.waiting = self.waiting[:at] + self.waiting[at + 1 :]
            self.vector = tuple(
                count + (node == sender)
                for node, count in zip(self.members, self.vector, strict=True)
            )
            self.deliver(ctx, sender, stamped.message)

    def is_ready(self, sender: NodeId, stamped: Stamped) -> bool:
        """Return whether everything that the sender had delivered is delivered here."""
        return all(
            theirs <= mine or node == sender
            for node, theirs, mine in zip(self.members, stamped.vector, self.vector, strict=True)
        )

    @property
    def members(self) -> tuple[NodeId, ...]:
        assert self.view is not None
        return self.view.members

    def installed(self, ctx: Context, view: View) -> None:
        """Reset the vector timestamps, since all members have delivered the same messages.
        Messages still delayed depend on ones that are lost with their senders, and no member
        delivers them."""
        self.vector = (0,) * len(view.members)
        self.waiting = ()
        self.outbox = tuple(Stamped(queued.message, self.vector) for queued in self.outbox)
        super().installed(ctx, view)


PROPERTIES: tuple[Property, ...] = (
    no_duplication,
    no_creation,
    causal_order,
    agreement,
    uniform_agreement,
    delivered,
    delivery,
)


def cost(nodes: int, uniform: bool) -> Cost:
    """for a message, until all members know that it is stable, if uniform"""
    return Cost(
        messages=(3 if uniform else 1) * (nodes - 1),
        delays=3 if uniform else 1,
        forced_writes=0,
        write_delays=0,
        counted=(Data, Ack, Settled),
        exceptions={"delays": -1} if uniform and nodes == 2 else {},
    )


PROTOCOL = Protocol(
    __name__,
    model="that of `views`, on which it is built",
    quorum="all members of the view if uniform, else none",
    roles=(Member,),
    properties=PROPERTIES,
    worlds=worlds(Member, PROPERTIES),
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"messages": 1, "speakers": 1, "crashing": 0, "beats": False, "views": 1},
)
