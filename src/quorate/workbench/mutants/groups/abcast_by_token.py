"""Mutants of atomic broadcast by token. Each breaks a rule for passing the token."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.groups.abcast_by_sequencer import PROPERTIES, Member, Next, Payload
from quorate.protocols.groups.abcast_by_token import Passer
from quorate.workbench import mutants
from quorate.workbench.mutants.groups.causal_multicast import group_world_maker

mutant = partial(mutants.mutant, world=group_world_maker(Passer, PROPERTIES))


@mutant(breaks="delivery", found_by="seeds", speakers=-2, uniform=True)
class SequencesAfterPassingToken(Passer):
    """A member that has passed the token on keeps ordering messages until its own announcement is
    delivered."""

    def arrived(self, ctx: Context, src: NodeId, payload: Payload | Next) -> None:
        if isinstance(payload, Payload) and src != self.me and self.sequencer == self.me:
            self.choose(ctx, src)


@mutant(breaks="uniform total order")
class DoesNotAnnounceTokenHolder(Passer):
    """Only the new holder learns that the token has moved."""

    def sequenced(self, sender: NodeId) -> None:
        self.given = False
        if sender == self.me:
            self.sequencer = sender


@mutant(breaks="delivery")
class TokenHolderIgnoresBacklog(Passer):
    """The holder of the token does not order messages that arrived before the token."""

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Payload | Next) -> None:
        Member.handle_multicast(self, ctx, src, payload)
