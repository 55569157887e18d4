"""ABCAST by timestamps: members propose a timestamp for each message, and the highest is final.

All members of a group deliver the same messages in the same order, that of their final timestamps.
This is Skeen's protocol, used by ISIS.

Source: Birman and Joseph, Reliable Communication in the Presence of Failures, TOCS 5(1) 1987,
section 3.2.

Differences: proposed timestamps are repeated with heartbeats; final timestamps are sent in the
order of the messages.
"""

from bisect import bisect_left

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


Key = tuple[NodeId, int]
"""Identifies a message in a view: its sender and its number. Texts may be equal."""


class Numbered(Payload, frozen=True):
    """A message, with its number among those of its sender."""

    number: int


class Place(Message, frozen=True):
    """Sets the final timestamp of the sender's message with this number."""

    number: int
    time: Time


class Offer(Message, frozen=True):
    """Member → sender: proposes a timestamp for the sender's message."""

    view: int
    number: int
    time: Time


class Entry(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """An undelivered message with its timestamp: proposed, or `is_final`; it is `deliverable` once
    its final timestamp is stable."""

    message: str
    time: Time
    is_final: bool = False
    deliverable: bool = False


class Member(Speaker[Numbered | Place]):
    """Proposes timestamps for messages of others, and sets the final ones for its own.

    `clock`: the latest time proposed or received; `waiting`: messages received and not delivered;
    `queue`: their keys by timestamp; `unplaced`: the numbers of this member's own messages without
    a final timestamp; `offers`: the timestamps proposed for those.
    """

    clock: int = 0
    numbered: int = 0
    waiting: Map[Key, Entry] = Map()
    queue: tuple[tuple[Time, Key], ...] = ()
    unplaced: tuple[int, ...] = ()
    offers: Map[tuple[int, NodeId], Time] = Map()

    def say(self, ctx: Context, message: str) -> None:
        self.numbered += 1
        self.multicast(ctx, Numbered(message, self.numbered))

    def arrived(self, ctx: Context, src: NodeId, payload: Numbered | Place) -> None:
        if isinstance(payload, Place):
            return self.place(src, payload)
        self.add(src, payload)
        if src == self.me:
            self.unplaced += (payload.number,)
        self.offer(ctx, src, payload.number)

    def add(self, sender: NodeId, payload: Numbered) -> None:
        self.clock += 1
        self.enqueue((sender, payload.number), Entry(payload.message, Time(self.clock, self.me)))

    def enqueue(self, key: Key, entry: Entry) -> None:
        at = bisect_left(self.queue, (entry.time, key))
        self.queue = (*self.queue[:at], (entry.time, key), *self.queue[at:])
        self.waiting = self.waiting.put(key, entry)

    def dequeue(self, key: Key) -> str:
        entry = self.waiting[key]
        at = bisect_left(self.queue, (entry.time, key))
        self.queue = self.queue[:at] + self.queue[at + 1 :]
        self.waiting = self.waiting.drop([key])
        return entry.message

    def offer(self, ctx: Context, sender: NodeId, number: int) -> None:
        offer = Offer(self.reached, number, self.waiting[sender, number].time)
        if sender == self.me:
            self.on_offer(ctx, self.me, offer)
        else:
            ctx.send(sender, offer)

    def on_offer(self, ctx: Context, src: NodeId, m: Offer) -> None:
        # A restarted sender uses the same numbers again. An offer from an earlier view could give
        # the new message a timestamp below one that the offering member has already delivered.
        view = self.view
        if view is None or view.number != m.view or self.is_wedged or m.number not in self.unplaced:
            return ctx.ignore("its position is final, or it gets none in this view")
        self.offers = self.offers.put((m.number, src), m.time)
        while self.unplaced:
            number = self.unplaced[0]
            needed = [(number, node) for node in view.members]
            if not all(offer in self.offers for offer in needed):
                return
            final = max(self.offers[offer] for offer in needed)
            self.offers = self.offers.drop(needed)
            self.unplaced = self.unplaced[1:]
            self.multicast(ctx, Place(number, final))

    def place(self, sender: NodeId, payload: Place, deliverable: bool = False) -> None:
        """Set a message's final timestamp; timestamps proposed from now on are higher."""
        self.clock = max(self.clock, payload.time.count)
        key = sender, payload.number
        message = self.dequeue(key)
        self.enqueue(key, Entry(message, payload.time, is_final=True, deliverable=deliverable))

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Numbered | Place) -> None:
        if isinstance(payload, Place):
            self.place(src, payload, deliverable=True)
        elif (src, payload.number) not in self.waiting:
            self.add(src, payload)
        while self.queue and self.waiting[key := self.queue[0][1]].deliverable:
            self.deliver(ctx, key[0], self.dequeue(key))

    def beat(self, ctx: Context) -> None:
        super().beat(ctx)
        for (sender, number), entry in self.waiting.sorted():
            if sender != self.me and not entry.is_final:
                self.offer(ctx, sender, number)

    def ended(self, ctx: Context) -> None:
        """Deliver messages with a final timestamp first, then the others by rank of their
        senders."""
        assert self.view is not None
        rank = self.view.members.index
        left = [
            (0 if entry.is_final else 1 + rank(sender), entry.time, sender, entry.message)
            for (sender, _), entry in self.waiting.items()
        ]
        for _, _, sender, message in sorted(left):
            self.deliver(ctx, sender, message)

    def installed(self, ctx: Context, view: View) -> None:
        self.clock = 0
        self.waiting = Map()
        self.queue = ()
        self.unplaced = ()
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
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"messages": 1, "speakers": 1, "crashing": 0, "beats": False, "views": 1},
)
