"""The explanation of a violation, as data. `workbench.explanation` computes it.

The terminal, the playground, the HTML viewer and the lecture all draw this one structure.
"""

import msgspec

from quorate.kernel import NodeId
from quorate.workbench.traces.notation import Slots


class Fact(msgspec.Struct, frozen=True):
    """A true statement about a run, and the index of the step that it refers to, if any."""

    text: str
    step: int | None = None


class Mutation(msgspec.Struct, frozen=True):
    """How a mutant differs from the protocol.

    Attributes:
        name: The name of the mutant.
        summary: What is wrong with it, in a sentence.
        diff: Lines of source code, each after "-" (original), "+" (mutant) or " " (both).
        departures: The first steps in which the original code would have acted differently.
    """

    name: str
    summary: str
    diff: tuple[str, ...]
    departures: tuple[Fact, ...]


class Explanation(msgspec.Struct, frozen=True):
    """Why a run violates a property.

    Attributes:
        name: The name of the property.
        statement: What the property requires, in a sentence.
        facts: The outputs and states that violate the property, in the order of their steps.
        context: Other outputs that the property reads, and those that it looks for in vain.
        logs: The logs of the roles in `facts` and `context`, at the time of the violation.
        byzantine: The nodes that do not follow the protocol.
        mutation: The changed code, if the run is of a mutant.
    """

    name: str
    statement: str
    facts: tuple[Fact, ...] = ()
    context: tuple[Fact, ...] = ()
    logs: tuple[Slots, ...] = ()
    byzantine: tuple[NodeId, ...] = ()
    mutation: Mutation | None = None

    @property
    def fact_steps(self) -> frozenset[int]:
        """The steps to mark as violating the property."""
        return frozenset(fact.step for fact in self.facts if fact.step is not None)

    @property
    def departure_steps(self) -> frozenset[int]:
        """The steps to mark as those in which the mutant differs from the original."""
        departures = self.mutation.departures if self.mutation else ()
        return frozenset(fact.step for fact in departures if fact.step is not None)
