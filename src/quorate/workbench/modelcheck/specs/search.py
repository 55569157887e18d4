"""Adapts the numpy engine to the states, actions and properties of a specification."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.workbench.modelcheck.numpy_engine import NumpySearch
from quorate.workbench.modelcheck.search import (
    BEYOND,
    Reached,
)
from quorate.workbench.modelcheck.specs.memo import asking
from quorate.workbench.modelcheck.specs.successors import Actions, Successors
from quorate.workbench.modelcheck.specs.symmetry import SAMPLE, Folding, shortened
from quorate.workbench.modelcheck.specs.variables import Row, Variables
from quorate.workbench.modelcheck.state_table import BLOCK, Numbers, Words
from quorate.workbench.modelcheck.unbounded_growth import fields_of, risen, rising
from quorate.workbench.spec import Property, Spec

SAMPLED = 1_000
"""How many states to examine for variables that keep growing."""


class SpecViews:
    """The states of a specification in the form that a search needs."""

    processes = 0
    model = None
    observers_at = None

    def __init__(self, initials: list[Spec], spec: type[Spec]) -> None:
        self.spec = spec
        self.variables = Variables(spec)
        self._initials = [self.variables.row(state) for state in initials]
        self.actions = Actions(self.variables, self._initials)
        self.folding: Folding | None = None

    def fold(self) -> None:
        """Let one state represent all that differ by a permutation of interchangeable values."""
        if not self.spec.symmetric:
            raise UsageError(f"{self.spec.__name__} names no symmetric values")
        self.folding = Folding(self.actions, self.spec.symmetric)
        self.folding.refuse_asymmetric(self._initials[:SAMPLE])

    def run_through(self, rows: list[Row]) -> list[Row]:
        """The states of a run through the orbits that these rows represent."""
        if self.folding is None:
            return rows
        run = rows[:1]
        for orbit in rows[1:]:
            after = [found for _, found in self.actions.after(run[-1])]
            orbits = self.folding.orbits(after)
            run.append(after[orbits.index(shortened(orbit))])
        return run

    @property
    def columns(self) -> list[Any]:
        """The columns of the rows."""
        return self.variables.columns

    @property
    def taken(self) -> list[Any]:
        """The label of each transition, by number, with process 0, the only one."""
        return [(0, label) for label in self.actions.labels]

    def starts(self) -> list[tuple[Row, Any]]:
        """The initial states."""
        width = len(self.variables.columns)
        return [((*row, *[0] * (width - len(row))), ()) for row in self._initials]


class SpecEvaluator:
    """Shows states to the properties about single states."""

    def __init__(self, variables: Variables, properties: list[Property]) -> None:
        self.broken: dict[str, Reached] = {}
        self.reached: dict[str, Reached] = {}
        self.everywhere = _PropertyGroup(self, variables, properties, "always", "sometimes")
        self.resting = _PropertyGroup(self, variables, properties, "at rest")
        self.judges_rest = bool(self.resting.asked)

    @property
    def has_rested(self) -> bool:
        """Whether any state at rest was reached."""
        return any(table.is_asked for table in self.resting.asked.values())


class _PropertyGroup:
    """Properties that are judged in the same states."""

    def __init__(
        self, judge: SpecEvaluator, variables: Variables, properties: list[Property], *kinds: str
    ) -> None:
        self._judge = judge
        self.successors: Successors
        self.asked = {
            prop: asking(variables, prop.name, prop.holds)
            for prop in properties
            if prop.kind in kinds
        }

    def show(self, words: Words, numbers: Numbers) -> None:
        """Show some states, each with its number."""
        rows = self.successors.rows(words)
        for prop, table in list(self.asked.items()):
            sought = prop.kind == "sometimes"
            places = np.flatnonzero(table.of(rows) == sought)
            if places.size:
                found = self._judge.reached if sought else self._judge.broken
                found[prop.name] = Reached(int(numbers[places[0]]), ())
                del self.asked[prop]


class SpecSearch(NumpySearch):
    """One search."""

    views: Any
    judge: Any

    def _prepare(self) -> None:
        variables = self.views.variables
        spec = self.views.spec
        bounded = spec.within is not Spec.within
        within = asking(variables, "within", spec.within) if bounded else None
        self._columns_at_first = len(self.views.columns)
        self._successors = Successors(self.views.actions, within)
        self._folding = self.views.folding
        self._everywhere = self.judge.everywhere
        self._resting = self.judge.resting
        self._everywhere.successors = self._resting.successors = self._successors
        self.blind: list[str] = []
        """The properties about runs that read no variable."""

    def effort(self) -> int:
        """The number of values; with more entries, each state takes longer."""
        columns = self.views.columns
        met = len(columns) - self._columns_at_first
        return sum(len(column.values) for column in columns) + 2 * met * met

    def grows(self) -> tuple[str, ...]:
        states = self._found([*range(0, len(self), max(1, len(self) // SAMPLED))])
        return tuple(dict.fromkeys(rising(states, fields_of)))

    def deepens(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(risen(map(self._found, self.latest()), fields_of)))

    def _found(self, numbers: list[int]) -> list[Spec]:
        rows = self.rows(numbers)
        return [self.views.variables.state(self.views.spec, row) for row in rows]

    def _refuse_wider(self) -> None:
        self._successors.refuse_wider()

    def _every(self, targets: Numbers, source: Numbers, taken: Numbers) -> tuple[Numbers, ...]:
        places, labels = self._successors.beyond
        targets = np.append(targets, np.full(places.size, BEYOND))
        return targets, np.append(source, places), np.append(taken, labels)

    def refuse_fickle(self) -> None:
        """Raise UsageError if actions or predicates give another answer the second time.

        With symmetry, also if they give another answer after a permutation.
        """
        some = np.linspace(0, len(self) - 1, min(SAMPLE, len(self)), dtype=np.int64)
        rows = self.rows(some.tolist())
        predicates = [*self.judge.everywhere.asked.values()]
        for table in (*self.views.actions.tables, *predicates):
            table.refuse_fickle(rows[::4])
        folding = self.views.folding
        if folding is not None:
            folding.refuse_asymmetric(rows)
            for start in range(0, len(self), BLOCK):
                numbers = np.arange(start, min(start + BLOCK, len(self)))
                folding.refuse_partial(predicates, self.columns(numbers))

    def where(self, name: str, holds: Callable[[Any], Any]) -> Any:
        """The states in which a predicate holds."""
        table = asking(self.views.variables, name, holds)
        words = self._states.words[:, : len(self)]
        parts = (words[:, start : start + BLOCK] for start in range(0, len(self), BLOCK))
        found = np.concatenate([table.of(self._successors.rows(part)) == 1 for part in parts])
        if table.is_blind:
            self.blind.append(name)
        return found
