"""Mutants of the signed generals, with one traitor."""

from functools import partial

from quorate.kernel import Context, Message, NodeId
from quorate.protocols.byzantine import signed_generals
from quorate.protocols.byzantine.signed_generals import Endorsed, Lieutenant, Path, signed_by
from quorate.workbench import mutants


def with_extra_orders(
    traitor: NodeId, path: Path
) -> dict[NodeId, tuple[tuple[NodeId, Message], ...]]:
    """Return a traitor's usual messages, plus both orders signed by the generals in `path`."""
    usual = signed_generals.world(traitors=traitor).byzantine[traitor]
    orders = (signed_generals.ATTACK, signed_generals.RETREAT)
    more = tuple((to, signed_by(path, order)) for to in ("p2", "p4") for order in orders)
    return {traitor: usual + more}


mutant = partial(mutants.mutant, generals=4)


@mutant(breaks="agreement")
class AcceptsLateOrders(Lieutenant):
    """A lieutenant accepts orders with fewer signatures than rounds have begun."""

    def on_endorsed(self, ctx: Context, src: NodeId, m: Endorsed) -> None:
        now = self.round
        self.round = 1
        Lieutenant.on_endorsed(self, ctx, src, m)
        self.round = now


@mutant(breaks="agreement")
class DoesNotRelayOrders(Lieutenant):
    """A lieutenant does not relay orders."""

    def on_endorsed(self, ctx: Context, src: NodeId, m: Endorsed) -> None:
        faults = self.faults
        self.faults = 0
        Lieutenant.on_endorsed(self, ctx, src, m)
        self.faults = faults


@mutant(breaks="agreement", byzantine=with_extra_orders("p1", ("p1", "p1")), symmetry=())
class CountsDuplicateSignatures(Lieutenant):
    """A lieutenant counts two signatures of one general as two."""

    def is_path(self, path: Path, src: NodeId) -> bool:
        return path[:1] == (self.commander,) and path[-1] == src


@mutant(breaks="obedience", byzantine=with_extra_orders("p3", ("p3",)), symmetry=())
class AcceptsAnySignature(Lieutenant):
    """A lieutenant accepts orders that the commander has not signed."""

    def is_path(self, path: Path, src: NodeId) -> bool:
        return len(path) == len(set(path)) and path[-1:] == (src,)
