"""Adapts the numpy engine to the states, actions and properties of a specification."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.workbench.modelcheck.numpy_engine import NumpySearch
from quorate.workbench.modelcheck.search import UNEXPLORED, StateRef
from quorate.workbench.modelcheck.specs.memo import predicate_table
from quorate.workbench.modelcheck.specs.successors import Actions, Successors
from quorate.workbench.modelcheck.specs.symmetry import SAMPLE, Canonicalizer, trimmed
from quorate.workbench.modelcheck.specs.variables import Row, Variables
from quorate.workbench.modelcheck.state_table import BLOCK, Numbers, Words
from quorate.workbench.modelcheck.unbounded_growth import (
    rising_across,
    rising_along,
    sizes_of_fields,
)
from quorate.workbench.spec import Property, Spec

SAMPLED = 1_000
"""How many states to examine for variables that keep growing."""


class SpecViews:
    """The states of a specification in the form that a search needs."""

    # A specification has no processes, so the parts of a search that are about them do nothing.
    processes = 0
    model = None
    observers_at = None

    def __init__(self, initials: list[Spec], spec: type[Spec]) -> None:
        self.spec = spec
        self.variables = Variables(spec)
        self._initials = [self.variables.row(state) for state in initials]
        self.actions = Actions(self.variables, self._initials)
        self.canonicalizer: Canonicalizer | None = None

    def use_symmetry(self) -> None:
        """Let one state represent all that differ by a permutation of interchangeable values."""
        if not self.spec.symmetric:
            raise UsageError(f"{self.spec.__name__} names no symmetric values")
        self.canonicalizer = Canonicalizer(self.actions, self.spec.symmetric)
        self.canonicalizer.require_symmetric_actions(self._initials[:SAMPLE])

    def run_through(self, rows: list[Row]) -> list[Row]:
        """The states of a run through the orbits that these rows represent."""
        if self.canonicalizer is None:
            return rows
        run = rows[:1]
        for orbit in rows[1:]:
            after = [found for _, found in self.actions.after(run[-1])]
            orbits = self.canonicalizer.orbits(after)
            run.append(after[orbits.index(trimmed(orbit))])
        return run

    @property
    def columns(self) -> list[Any]:
        """The columns of the rows."""
        return self.variables.columns

    @property
    def taken(self) -> list[Any]:
        """The label of each transition, by number, with process 0, the only one."""
        return [(0, label) for label in self.actions.labels]

    def initial_states(self) -> list[tuple[Row, Any]]:
        """The initial states."""
        width = len(self.variables.columns)
        return [((*row, *[0] * (width - len(row))), ()) for row in self._initials]


class SpecEvaluator:
    """Evaluates the properties that are about single states."""

    def __init__(self, variables: Variables, properties: list[Property]) -> None:
        self.violations: dict[str, StateRef] = {}
        self.witnesses: dict[str, StateRef] = {}
        self.everywhere = _PropertyGroup(self, variables, properties, "always", "sometimes")
        self.resting = _PropertyGroup(self, variables, properties, "at rest")
        self.checks_rest = bool(self.resting.undecided)

    @property
    def has_rested(self) -> bool:
        """Whether any state at rest was reached."""
        return any(table.was_called for table in self.resting.undecided.values())


class _PropertyGroup:
    """Properties that are judged in the same states."""

    def __init__(
        self,
        evaluator: SpecEvaluator,
        variables: Variables,
        properties: list[Property],
        *kinds: str,
    ) -> None:
        self._evaluator = evaluator
        self.successors: Successors
        self.undecided = {
            prop: predicate_table(variables, prop.name, prop.holds)
            for prop in properties
            if prop.kind in kinds
        }

    def check(self, words: Words, numbers: Numbers) -> None:
        """Evaluate the undecided properties on some states, each given with its number."""
        rows = self.successors.rows(words)
        for prop, table in list(self.undecided.items()):
            seeks_witness = prop.kind == "sometimes"
            places = np.flatnonzero(table.of(rows) == seeks_witness)
            if places.size:
                found = self._evaluator.witnesses if seeks_witness else self._evaluator.violations
                found[prop.name] = StateRef(int(numbers[places[0]]), ())
                del self.undecided[prop]


class SpecSearch(NumpySearch):
    """A numpy search whose rows hold the variables of a specification."""

    views: Any
    evaluator: Any

    def _prepare(self) -> None:
        variables = self.views.variables
        spec = self.views.spec
        bounded = spec.within is not Spec.within
        within = predicate_table(variables, "within", spec.within) if bounded else None
        self._columns_at_first = len(self.views.columns)
        self._successors = Successors(self.views.actions, within)
        self._canonicalizer = self.views.canonicalizer
        self._everywhere = self.evaluator.everywhere
        self._resting = self.evaluator.resting
        self._everywhere.successors = self._successors
        self._resting.successors = self._successors
        self.vacuous: list[str] = []
        """The properties about runs that read no variable."""

    def effort(self) -> int:
        """The number of values; with more entries, each state takes longer."""
        columns = self.views.columns
        met = len(columns) - self._columns_at_first
        return sum(len(column.values) for column in columns) + 2 * met * met

    def growing_fields(self) -> tuple[str, ...]:
        states = self._found([*range(0, len(self), max(1, len(self) // SAMPLED))])
        return tuple(dict.fromkeys(rising_along(states, sizes_of_fields)))

    def growing_by_level(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(rising_across(map(self._found, self.latest()), sizes_of_fields)))

    def _found(self, numbers: list[int]) -> list[Spec]:
        rows = self.rows(numbers)
        return [self.views.variables.state(self.views.spec, row) for row in rows]

    def _check_overflow(self) -> None:
        self._successors.check_overflow()

    def _with_unexplored(
        self, targets: Numbers, source: Numbers, taken: Numbers
    ) -> tuple[Numbers, ...]:
        places, labels = self._successors.beyond
        targets = np.append(targets, np.full(places.size, UNEXPLORED))
        return targets, np.append(source, places), np.append(taken, labels)

    def require_deterministic(self) -> None:
        """Raise UsageError if actions or predicates give another answer the second time.

        With symmetry, also if they give another answer after a permutation.
        """
        some = np.linspace(0, len(self) - 1, min(SAMPLE, len(self)), dtype=np.int64)
        rows = self.rows(some.tolist())
        predicates = [*self.evaluator.everywhere.undecided.values()]
        for table in (*self.views.actions.tables, *predicates):
            table.require_deterministic(rows[::4])
        canonicalizer = self.views.canonicalizer
        if canonicalizer is not None:
            canonicalizer.require_symmetric_actions(rows)
            for start in range(0, len(self), BLOCK):
                numbers = np.arange(start, min(start + BLOCK, len(self)))
                canonicalizer.require_symmetric_predicates(predicates, self.columns(numbers))

    def where(self, name: str, holds: Callable[[Any], Any]) -> Any:
        """The states in which a predicate holds."""
        table = predicate_table(self.views.variables, name, holds)
        words = self._states.words[:, : len(self)]
        parts = (words[:, start : start + BLOCK] for start in range(0, len(self), BLOCK))
        found = np.concatenate([table.of(self._successors.rows(part)) == 1 for part in parts])
        if table.reads_nothing:
            self.vacuous.append(name)
        return found
