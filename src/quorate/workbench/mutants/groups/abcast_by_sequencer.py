"""Mutants of atomic broadcast by a sequencer."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.groups.abcast_by_sequencer import PROPERTIES, Member, Next, Payload
from quorate.workbench import mutants
from quorate.workbench.mutants.groups.causal_multicast import CHANGING, group_world_maker

mutant = partial(
    mutants.mutant, world=group_world_maker(Member, PROPERTIES), at_large={"messages": 3}
)


@mutant(breaks="uniform total order")
class DeliversInArrivalOrder(Member):
    """Messages are delivered on arrival, not in the sequencer's order."""

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Payload | Next) -> None:
        if isinstance(payload, Payload):
            self.deliver(ctx, src, payload.message)


@mutant(breaks="uniform total order")
class SkipsMissingMessages(Member):
    """A member skips a message that is next in order but has not arrived."""

    def deliver_next(self, ctx: Context) -> bool:
        said = self.first_of(self.sequencer)
        if isinstance(said, Next) and self.first_of(said.sender) is None:
            self.take(self.sequencer, said)
            return True
        return Member.deliver_next(self, ctx)


@mutant(breaks="delivery")
class SequencesOnlyOwnMessages(Member):
    """The sequencer orders only its own messages."""

    def may_choose(self) -> bool:
        return False


@mutant(breaks="delivery", nodes=2, members=2)
class EveryMemberIsSequencer(Member):
    """Every member acts as the sequencer."""

    def may_choose(self) -> bool:
        return True


@mutant(breaks="total order", speakers=-2, views=2, at_large=CHANGING)
class FlushesInArrivalOrder(Member):
    """At the end of a view, messages that have no position yet are delivered in arrival order."""

    def ended(self, ctx: Context) -> None:
        for src, payload in self.waiting:
            if isinstance(payload, Payload):
                self.deliver(ctx, src, payload.message)
