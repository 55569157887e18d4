"""ABCAST by timestamps: members propose a timestamp for each message, and the highest is final.

All members of a group deliver the same messages in the same order, that of their final timestamps.
This is Skeen's protocol, used by ISIS.

Source: Birman and Joseph, Reliable Communication in the Presence of Failures, TOCS 5(1) 1987,
section 3.2.

Differences: proposed timestamps are repeated with heartbeats; final timestamps are sent in the
order of the messages.
"""

from __future__ import annotations

import msgspec

from quorate.kernel import Context, Map, Message, NodeId
from quorate.kernel.cost import Cost
from quorate.protocols import Protocol
from quorate.protocols.groups.abcast_by_sequencer import PROPERTIES
from quorate.protocols.groups.views import Ack, Data, Payload, Settled, Speaker, View, worlds


class Time(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """A Lamport timestamp; no two are equal."""

    count: int
    by: NodeId


class Place(Message, frozen=True):
    """Sets the final timestamp of a message."""

    message: str
    time: Time


class Offer(Message, frozen=True):
    """Member → sender: proposes a timestamp for the sender's message."""

    message: str
    time: Time


class Entry(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """An undelivered message with its timestamp: proposed, or `is_final`; it `deliverable` once its
    final timestamp is stable."""

    sender: NodeId
    time: Time
    is_final: bool = False
    deliverable: bool = False


class Member(Speaker[Payload | Place]):
    """Proposes timestamps for messages of others, and sets the final ones for its own.

    `clock`: the latest time proposed or received; `waiting`: messages received and not delivered;
    `offers`: timestamps proposed for this member's own messages.
    """

    clock: int = 0
    waiting: Map[str, Entry] = Map()
    offers: Map[tuple[str, NodeId], Time] = Map()

    def say(self, ctx: Context, message: str) -> None:
        self.multicast(ctx, Payload(message))

    def arrived(self, ctx: Context, src: NodeId, payload: Payload | Place) -> None:
        if isinstance(payload, Payload):
            self.offer(ctx, payload.message, self.add(src, payload.message))
        else:
            self.place(payload)

    def add(self, sender: NodeId, message: str) -> Entry:
        self.clock += 1
        entry = Entry(sender, Time(self.clock, self.me))
        self.waiting = self.waiting.put(message, entry)
        return entry

    def offer(self, ctx: Context, message: str, entry: Entry) -> None:
        if entry.sender == self.me:
            self.on_offer(ctx, self.me, Offer(message, entry.time))
        else:
            ctx.send(entry.sender, Offer(message, entry.time))

    def on_offer(self, ctx: Context, src: NodeId, m: Offer) -> None:
        entry = self.waiting.get(m.message)
        if self.view is None or self.is_wedged or entry is None or entry.is_final:
            return ctx.ignore("its position is final, or it gets none in this view")
        self.offers = self.offers.put((m.message, src), m.time)
        # A member that is alone in its view gets its offers while it is still sending its outbox.
        queued = {queued.message for queued in self.outbox if isinstance(queued, Place)}
        mine = (
            (message, entry)
            for message, entry in self.waiting.items()
            if entry.sender == self.me and message not in queued
        )
        for _, message in sorted(
            (entry.time, message) for message, entry in mine if not entry.is_final
        ):
            offers = [self.offers.get((message, node)) for node in self.view.members]
            if None in offers:
                break
            self.multicast(ctx, Place(message, max(filter(None, offers))))

    def place(self, payload: Place, deliverable: bool = False) -> None:
        """Set a message's final timestamp; timestamps proposed from now on are higher."""
        self.clock = max(self.clock, payload.time.count)
        self.offers = self.offers.drop(
            [offer for offer in self.offers if offer[0] == payload.message]
        )
        sender = self.waiting[payload.message].sender
        entry = Entry(sender, payload.time, is_final=True, deliverable=deliverable)
        self.waiting = self.waiting.put(payload.message, entry)

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Payload | Place) -> None:
        if isinstance(payload, Place):
            self.place(payload, deliverable=True)
        elif payload.message not in self.waiting:
            self.add(src, payload.message)
        while self.waiting:
            message, entry = min(self.waiting.items(), key=lambda item: item[1].time)
            if not entry.deliverable:
                return
            self.waiting = self.waiting.drop([message])
            self.deliver(ctx, message)

    def beat(self, ctx: Context) -> None:
        super().beat(ctx)
        for message, entry in self.waiting.sorted():
            if entry.sender != self.me and not entry.is_final:
                self.offer(ctx, message, entry)

    def ended(self, ctx: Context) -> None:
        """Deliver messages with a final timestamp first, then the others by rank of their
        senders."""
        assert self.view is not None
        rank = self.view.members.index
        left = [
            ((0, entry.time) if entry.is_final else (1 + rank(entry.sender), entry.time), message)
            for message, entry in self.waiting.items()
        ]
        for _, message in sorted(left):
            self.deliver(ctx, message)

    def installed(self, ctx: Context, view: View) -> None:
        self.clock = 0
        self.waiting = Map()
        self.offers = Map()
        self.outbox = tuple(queued for queued in self.outbox if isinstance(queued, Payload))
        super().installed(ctx, view)


def cost(nodes: int, uniform: bool) -> Cost:
    """for a message, until all have delivered it"""
    return Cost(
        messages=(6 if uniform else 3) * (nodes - 1),
        delays=5 if uniform else 3,
        forced_writes=0,
        write_delays=0,
        counted=(Data, Ack, Settled, Offer),
        exceptions={"delays": -1} if uniform and nodes == 2 else {},
    )


PROTOCOL = Protocol(
    __name__,
    model="that of `views`, on which it is built",
    quorum="all members of the view",
    roles=(Member,),
    properties=PROPERTIES,
    worlds=worlds(Member, PROPERTIES),
    cost=cost,
    failure_free={"messages": 1, "speakers": 1, "crashing": 0, "beats": False, "views": 1},
)
