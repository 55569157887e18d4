"""ABCAST by sequencer: one member decides the delivery order for the whole group.

All members of a group deliver the same messages in the same order. Messages are multicast with view
synchrony (see `views`); the sequencer multicasts the order.

Source: Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 9(3)
1991, section 5.3; Kaashoek and Tanenbaum, Group Communication in the Amoeba Distributed Operating
System, ICDCS 1991, method BB.

Differences: a sets-order message names one message, not several.
"""

import msgspec

from quorate.kernel import Context, Message, NodeId, Property, World
from quorate.kernel.cost import Cost
from quorate.properties.delivery import (
    delivered,
    delivery,
    fifo_order,
    no_creation,
    no_duplication,
    total_order,
    uniform_agreement,
    uniform_total_order,
)
from quorate.protocols import Protocol
from quorate.protocols.groups.views import Ack, Data, Payload, Settled, Speaker, View, worlds


class Next(Message, frozen=True):
    """Sets the order: the next undelivered message of `sender` is delivered next."""

    sender: NodeId


class Member(Speaker[Payload | Next]):
    """Multicasts its messages, and delivers all in the order that the sequencer sets.

    The sequencer's own messages need no `Next`: they are delivered in the order in which it sent
    them, relative to its other multicasts.

    `sequencer`: the first member of the view; `waiting`: payloads received in FIFO order and not
    yet delivered, each with its sender.
    """

    sequencer: NodeId = NodeId("")
    waiting: tuple[tuple[NodeId, Payload | Next], ...] = ()

    def say(self, ctx: Context, message: str) -> None:
        self.multicast(ctx, Payload(message))

    def arrived(self, ctx: Context, src: NodeId, payload: Payload | Next) -> None:
        """Order a message when it is received, even if it may not be delivered yet."""
        if isinstance(payload, Payload) and src != self.me and self.may_choose():
            self.choose(ctx, src)

    def may_choose(self) -> bool:
        return self.sequencer == self.me

    def choose(self, ctx: Context, sender: NodeId) -> None:
        self.multicast(ctx, Next(sender))

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Payload | Next) -> None:
        self.waiting += ((src, payload),)
        while self.deliver_next(ctx):
            pass

    def deliver_next(self, ctx: Context) -> bool:
        """Deliver the next message in the order, if it has been received."""
        said = self.first_of(self.sequencer)
        sender = said.sender if isinstance(said, Next) else self.sequencer
        payload = self.first_of(sender)
        if not isinstance(payload, Payload):
            return False
        self.take(sender, payload)
        if isinstance(said, Next):
            self.take(self.sequencer, said)
            self.sequenced(sender)
        self.deliver(ctx, sender, payload.message)
        return True

    def sequenced(self, sender: NodeId) -> None:
        """Called when a message of `sender` is delivered in the sequencer's order."""

    def first_of(self, sender: NodeId) -> Payload | Next | None:
        return next((payload for src, payload in self.waiting if src == sender), None)

    def take(self, sender: NodeId, payload: Payload | Next) -> None:
        at = self.waiting.index((sender, payload))
        self.waiting = self.waiting[:at] + self.waiting[at + 1 :]

    def ended(self, ctx: Context) -> None:
        """Deliver messages that the sequencer has not ordered, by rank of their senders."""
        assert self.view is not None
        for sender in self.view.members:
            for src, payload in self.waiting:
                if src == sender and isinstance(payload, Payload):
                    self.deliver(ctx, sender, payload.message)

    def installed(self, ctx: Context, view: View) -> None:
        self.sequencer = view.members[0]
        self.waiting = ()
        self.outbox = tuple(queued for queued in self.outbox if isinstance(queued, Payload))
        super().installed(ctx, view)


PROPERTIES: tuple[Property, ...] = (
    no_duplication,
    no_creation,
    fifo_order,
    total_order,
    uniform_agreement,
    uniform_total_order,
    delivered,
    delivery,
)


def cost(nodes: int, uniform: bool) -> Cost:
    """for a message of another member than the sequencer, until all have delivered it"""
    return Cost(
        messages=6 * nodes - 7 if uniform else 2 * (nodes - 1),
        delays=4 if uniform else 2,
        forced_writes=0,
        write_delays=0,
        counted=(Data, Ack, Settled),
        exceptions={"delays": -1} if uniform and nodes == 2 else {},
    )


def cash(nodes: int = 2, uniform: bool = False) -> World:
    """A cash machine, n1, and the rest of its group. It pays out when it delivers its own message,
    may then crash, and the payment must not be lost."""
    small = worlds(Member, PROPERTIES)["small"]
    group = small(nodes, 2, speakers=1, uniform=uniform, views=2, crashing=1, crashes=1)
    return msgspec.structs.replace(group, properties=(uniform_agreement,))


PROTOCOL = Protocol(
    __name__,
    model="that of `views`, on which it is built",
    quorum="all members of the view if uniform, else none",
    roles=(Member,),
    properties=PROPERTIES,
    worlds={**worlds(Member, PROPERTIES), "cash": cash},
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"messages": 1, "speakers": -1, "crashing": 0, "beats": False, "views": 1},
)
