"""Mutants of atomic broadcast by timestamps."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.groups.abcast_by_sequencer import PROPERTIES
from quorate.protocols.groups.abcast_by_timestamps import Member, Numbered, Offer, Place
from quorate.workbench import mutants
from quorate.workbench.mutants.groups.causal_multicast import CHANGING, group_world_maker

mutant = partial(mutants.mutant, world=group_world_maker(Member, PROPERTIES))


@mutant(breaks="uniform total order")
class FinalizesFirstTimestamp(Member):
    """The first timestamp that another member proposes becomes final."""

    def on_offer(self, ctx: Context, src: NodeId, m: Offer) -> None:
        assert self.view is not None
        for node in self.view.members:
            if src != self.me and (m.number, node) not in self.offers:
                self.offers = self.offers.put((m.number, node), m.time)
        Member.on_offer(self, ctx, src, m)


@mutant(breaks="uniform total order")
class OvertakesPendingMessages(Member):
    """A message is delivered although others may still get an earlier timestamp."""

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Numbered | Place) -> None:
        if isinstance(payload, Place):
            self.deliver(ctx, src, self.dequeue((src, payload.number)))


@mutant(breaks="uniform total order")
class DoesNotAdvanceClock(Member):
    """A final timestamp does not advance a member's clock."""

    def place(self, sender: NodeId, payload: Place, deliverable: bool = False) -> None:
        clock = self.clock
        Member.place(self, sender, payload, deliverable)
        self.clock = clock


@mutant(breaks="total order", speakers=-2, views=2, at_large=CHANGING)
class FlushesByLocalTimestamps(Member):
    """At the end of a view, messages without a final timestamp are ordered by the member's own
    proposals."""

    def ended(self, ctx: Context) -> None:
        for _, key in self.queue:
            self.deliver(ctx, key[0], self.waiting[key].message)
