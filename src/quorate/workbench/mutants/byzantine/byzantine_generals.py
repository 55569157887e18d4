"""Mutants of the Byzantine generals, with one traitor."""

from quorate.kernel import Context, NodeId
from quorate.properties.consensus import Decided
from quorate.protocols.byzantine.byzantine_generals import RETREAT, Lieutenant, Path, Says
from quorate.workbench.mutants import mutant

FORGED_RELAYS = tuple(("p4", Says(RETREAT, ("p1", name))) for name in ("p2", "p3"))
"""p3 tells p4 to retreat, and claims that p2 said the same."""


@mutant(breaks="obedience", traitors="p3")
class DoesNotRelayOrders(Lieutenant):
    """A lieutenant does not tell the others what it was told."""

    def on_says(self, ctx: Context, src: NodeId, m: Says) -> None:
        if self.is_path(m.path, src) and m.path not in self.told:
            self.told = self.told.put(m.path, m.order)


@mutant(breaks="agreement")
class TrustsTheCommander(Lieutenant):
    """A lieutenant obeys the commander's order, whatever the others report."""

    def verdict(self) -> str:
        return self.told.get((self.commander,)) or RETREAT


@mutant(breaks="agreement")
class AcceptsLateOrders(Lieutenant):
    """A lieutenant accepts orders too late to relay them."""

    def on_says(self, ctx: Context, src: NodeId, m: Says) -> None:
        now = self.round
        self.round = 1
        Lieutenant.on_says(self, ctx, src, m)
        self.round = now


@mutant(breaks="obedience", byzantine={"p3": FORGED_RELAYS}, symmetry=())
class DoesNotCheckSender(Lieutenant):
    """A lieutenant does not check that the sender is the last on the path."""

    def is_path(self, path: Path, src: NodeId) -> bool:
        return Lieutenant.is_path(self, path, path[-1])


@mutant(breaks="termination of all", byzantine={"p1": ()})
class HasNoDefaultOrder(Lieutenant):
    """A lieutenant that received no order does not decide."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.round += 1
        if (self.commander,) in self.told:
            ctx.output(Decided(self.verdict()))
