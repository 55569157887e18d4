"""Judges the states and steps of a specification while the search finds them."""

from collections.abc import Callable

import numpy as np

from quorate.workbench.modelcheck.search import StateRef
from quorate.workbench.modelcheck.specs.memo import MemoTable, Rows, predicate_table, require_result
from quorate.workbench.modelcheck.specs.refinement import Refinement
from quorate.workbench.modelcheck.specs.successors import Actions
from quorate.workbench.modelcheck.specs.variables import Variables
from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.spec import LIVENESS_KINDS, Property, PropertyKind, Spec

NO_STATE = -1
"""The `StateRef.number` of an initial state that is beyond the bound, and is thus not stored."""

Locate = Callable[[int], StateRef]
"""Maps the index of a row to a reference from which a run to that row can be rebuilt.

The reference holds the number of a stored state. If the run takes one more step from there, it also
holds the row after that step.
"""


class SpecEvaluator:
    """Evaluates everything that a finite run can violate. Findings are kept by property name."""

    def __init__(self, spec: Spec, actions: Actions, properties: list[Property]) -> None:
        variables = actions.variables
        self.violations: dict[str, StateRef] = {}
        self.witnesses: dict[str, StateRef] = {}
        self.everywhere = PropertyGroup(
            self, variables, properties, PropertyKind.ALWAYS, PropertyKind.SOMETIMES
        )
        self.resting = PropertyGroup(self, variables, properties, PropertyKind.AT_REST)
        self.checks_rest = bool(self.resting.undecided)
        self.deadlocks = Deadlocks(variables, properties)
        self.refinements = {
            prop.name: Refinement(prop, spec, variables)
            for prop in properties
            if prop.kind is PropertyKind.REFINES
        }
        self._actions = actions
        actions.step_properties = [p for p in properties if p.kind is PropertyKind.EVERY_STEP]
        for prop in actions.step_properties:
            require_result(prop.name, prop.holds)
        self.checks_steps = bool(self.refinements or actions.step_properties)

    @property
    def has_rested(self) -> bool:
        """Whether any state at rest was reached."""
        return any(table.was_called for table in self.resting.undecided.values())

    def check_initials(self, rows: Rows, locate: Locate) -> None:
        """Check that initial states map to initial states of the abstract specifications."""
        for name, refinement in self.refinements.items():
            for place in refinement.wrong_initials(rows)[:1].tolist():
                self.violations.setdefault(name, locate(place))

    def check_steps(
        self, before: Rows, source: Numbers, after: Rows, labels: Numbers, locate: Locate
    ) -> None:
        """Check steps: step i leads from row `source[i]` of `before` to row i of `after`."""
        for prop in self._actions.step_properties:
            breaks = np.array([prop.name in label.breaks for label in self._actions.labels], bool)
            for place in np.flatnonzero(breaks.take(labels))[:1].tolist():
                self.violations.setdefault(prop.name, locate(place))
        for name, refinement in self.refinements.items():
            if name not in self.violations:
                wrong = refinement.wrong_step(before, source, after)
                if wrong is not None:
                    self.violations[name] = locate(wrong)


class PropertyGroup:
    """Properties that are judged in the same states."""

    def __init__(
        self,
        evaluator: SpecEvaluator,
        variables: Variables,
        properties: list[Property],
        *kinds: PropertyKind,
    ) -> None:
        self._evaluator = evaluator
        self.undecided = {
            prop: predicate_table(variables, prop.name, prop.holds)
            for prop in properties
            if prop.kind in kinds
        }
        self.decided: list[tuple[MemoTable, StateRef]] = []

    def check(self, rows: Rows, locate: Locate) -> None:
        """Evaluate the undecided properties on some states."""
        for prop, table in list(self.undecided.items()):
            seeks_witness = prop.kind is PropertyKind.SOMETIMES
            places = np.flatnonzero(table.of(rows) == seeks_witness)
            if places.size:
                found = self._evaluator.witnesses if seeks_witness else self._evaluator.violations
                found[prop.name] = locate(int(places[0]))
                self.decided.append((self.undecided.pop(prop), found[prop.name]))


class Deadlocks:
    """Collects the states in which no action is enabled.

    As in TLC, an action that changes nothing still counts as enabled.

    Attributes:
        count: The number of such states.
        first: The first such state that the specification does not expect, if any.
        expected_because: The reason why the specification expects the others.
    """

    def __init__(self, variables: Variables, properties: list[Property]) -> None:
        self.count = 0
        self.first: StateRef | None = None
        self._goals = [
            predicate_table(variables, prop.name, prop.holds)
            for prop in properties
            if prop.kind in LIVENESS_KINDS
        ]
        self._expects_all = True
        if variables.spec.allows_deadlock:
            self.expected_because = "`allows_deadlock` is set"
        elif any(prop.kind is PropertyKind.AT_REST for prop in properties):
            self.expected_because = "`at_rest` says where runs may end"
        else:
            self._expects_all = False
            self.expected_because = "the goal of every liveness property holds there"

    def check(self, rows: Rows, locate: Locate) -> None:
        """Judge some states in which no action is enabled."""
        self.count += len(rows)
        if self._expects_all or self.first is not None:
            return
        expected = np.full(len(rows), bool(self._goals))
        for goal in self._goals:
            expected &= goal.of(rows) == 1
        if not expected.all():
            self.first = locate(int(expected.argmin()))
