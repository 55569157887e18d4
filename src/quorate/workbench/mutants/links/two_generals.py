"""Mutants of the two generals."""

from functools import partial

from quorate.kernel import Context
from quorate.properties.generals import Attacks
from quorate.protocols.links import two_generals
from quorate.protocols.links.two_generals import General
from quorate.workbench import mutants

mutant = partial(mutants.mutant, world=two_generals.world, letters=2)


@mutant(breaks="nobody attacks unless ordered", ordered=False)
class AlwaysAttacks(General):
    """A general attacks whatever it has received."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.output(Attacks())


@mutant(breaks="both decide")
class WaitsForCertainty(General):
    """A general that is not certain does not decide."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.had >= self.needs:
            General.on_timer(self, ctx, timer)


@mutant(breaks="both attack")
class NeverAcknowledges(General):
    """Generals do not acknowledge letters."""

    def write(self, ctx: Context, number: int) -> None:
        if number == 1:
            General.write(self, ctx, number)
