"""Mutants of the interactive generals. Two or three nodes are enough to catch them."""

from quorate.protocols.byzantine.byzantine_generals import ATTACK, Says
from quorate.workbench.mutants import mutant
from quorate.workbench.mutants.byzantine import byzantine_generals
from quorate.workbench.mutants.consensus import interactive_consistency

LIE = ("n1.3", Says(ATTACK, ("n3.3",)))
"""n3 tells n1 to attack, and sends nothing else."""


@mutant(breaks="agreement", faults=1, byzantine={"n3.3": (LIE,)})
class TrustsTheCommander(byzantine_generals.TrustsTheCommander):
    """A lieutenant obeys the commander's order, whatever the others report."""


@mutant(breaks="completeness", faults=1)
class DoesNotRelayOrders(byzantine_generals.DoesNotRelayOrders):
    """A lieutenant does not tell the others what it was told."""


@mutant(breaks="completeness", nodes=2)
class DecidesIncompleteVector(interactive_consistency.DecidesIncompleteVector):
    """A node decides before all instances have decided."""


@mutant(breaks="completeness", nodes=2)
class SwapsVectorEntries(interactive_consistency.SwapsVectorEntries):
    """A node enters a value for the wrong node."""
