"""The numpy engine: states are expanded many at a time, as packed rows."""

from collections.abc import Callable
from functools import partial
from typing import Any

import numpy as np

from quorate.workbench.modelcheck.evaluator import Locals
from quorate.workbench.modelcheck.numpy_successors import ColumnOverflow, Successors
from quorate.workbench.modelcheck.search import Search, StateRef
from quorate.workbench.modelcheck.state_table import Numbers, RowLayout, RowSet, Words
from quorate.workbench.modelcheck.state_vector import ProcessStates, Row
from quorate.workbench.modelcheck.symmetry.canonical import Canonicalizer

Evaluate = Callable[[StateRef, Locals, int], None]


class NumpySearch(Search):
    """A search that keeps its states packed in a `RowSet`, and expands them chunk by chunk."""

    chunk = 1 << 15  # small enough to fit in the CPU cache

    def __len__(self) -> int:
        return len(self._states)

    def rows(self, numbers: list[int]) -> list[Row]:
        found: list[Row] = self._successors.fields.rows(self._states.words.take(numbers, axis=1))
        return found

    def columns(self, numbers: Numbers) -> list[Numbers]:
        words = self._states.words.take(numbers, axis=1)
        fields = self._successors.fields
        return [fields.get(words, column) for column in range(len(self.process_states.columns))]

    def _prepare(self) -> None:
        """Set up the transitions, and the evaluators of new states and of states at rest."""
        self._successors: Any = Successors(self.process_states, self.evaluator.checks_rest)
        self._canonicalizer = None if self._orbits is None else Canonicalizer(self._orbits)
        shown = partial(_DistinctStates, self.process_states, self._successors)
        self._everywhere: Any = shown(self.evaluator.check_state, self.evaluator.reads_actors)
        self._resting: Any = shown(self.evaluator.check_at_rest, self.evaluator.rest_reads_states)

    def _start(self) -> None:
        self._prepare()
        self._states = RowSet(self._successors.fields)
        self._parents = np.empty(0, np.int32)
        columns = [np.array(values, np.int64) for values in zip(*self.initials, strict=True)]
        if self._canonicalizer is not None:
            columns = self._canonicalizer.canonical(columns)
        self._states.lay_out(self._successors.lay_out())
        self._add(self._successors.fields.pack(columns), None)

    def _expand(self, start: int, end: int) -> None:
        # Columns are packed tightly, so a new value may force a wider layout and another try.
        explored = self._explored(start, end)
        while not self._try_expand(start, end, explored):
            self._states.lay_out(self._successors.lay_out())

    def _explored(self, start: int, end: int) -> Numbers | None:
        """Return the indices of the states of a chunk that are within the bound.

        Returns None if the search has no bound.
        """
        if self.bound is None:
            return None
        rows = self._states.words[:, start:end]
        columns = self._successors.kinds(rows, True)
        kinds, firsts = RowSet(RowLayout([1] * len(columns))).add_columns(columns)
        results = [
            self.bound.contains(self.process_states.locals(row), self.process_states.observers(row))
            for row in self._successors.fields.rows(rows.take(firsts, axis=1))
        ]
        inside = np.array(results, bool).take(kinds)
        self.bound.cut += (start + np.flatnonzero(~inside)).tolist()
        return np.flatnonzero(inside)

    def _try_expand(self, start: int, end: int, explored: Numbers | None) -> bool:
        """Expand some states. Returns False, and does nothing, if a new value needs more bits."""
        rows = self._states.words[:, start:end]
        if explored is not None:
            rows = rows.take(explored, axis=1)
        if not rows.shape[1]:
            if self.kept is not None:
                self.kept.append((np.zeros(end - start, np.int32), [], []))
            return True

        try:
            new, source, taken = self._successors.of(rows)
            new = self._canonical(new)
            if self.evaluator.checks_rest:
                resting, places = self._successors.resting(rows)
        except ColumnOverflow:
            return False

        if explored is not None:
            source = explored.take(source)
        if self.evaluator.checks_rest:
            places = places if explored is None else explored.take(places)
            self._resting.check(resting, start + places)

        self._transitions += self._successors.count(taken)
        targets = self._add(new, start + source)

        if self.kept is not None:
            targets, source, taken = self._with_unexplored(targets, source, taken)
            # A chunk has fewer than 2**16 states, and numpy sorts 16-bit keys by radix, faster.
            order = source.astype(np.uint16).argsort(kind="stable")
            counts = np.bincount(source, minlength=end - start)
            targets = targets.take(order)
            taken = taken.take(order)
            self.kept.append((counts, targets.astype(np.int32), taken.astype(np.int32)))
        return True

    def _with_unexplored(
        self, targets: Numbers, source: Numbers, taken: Numbers
    ) -> tuple[Numbers, ...]:
        """Return the arrays of transitions unchanged. This is a hook for subclasses.

        The search of a specification overrides it to add the transitions that lead to UNEXPLORED.
        """
        return targets, source, taken

    def _canonical(self, rows: Words) -> Words:
        """Replace each row by the row that represents all states symmetric to it.

        Raises ColumnOverflow if a new value does not fit its column.
        """
        if self._canonicalizer is None or not rows.shape[1]:
            return rows
        fields = self._successors.fields
        # Most successors are reached by several steps, and finding those costs less than permuting.
        numbers, distinct = RowSet(fields).add(rows)
        rows = rows.take(distinct, axis=1)
        columns = [fields.get(rows, column) for column in range(len(self.process_states.columns))]
        columns = self._canonicalizer.canonical(columns)
        self._check_overflow()
        packed: Words = fields.pack(columns).take(numbers, axis=1)
        return packed

    def _check_overflow(self) -> None:
        if not self._successors.fields.fits(self.process_states.sizes()):
            raise ColumnOverflow

    def parent(self, number: int) -> int:
        return int(self._parents[number])

    def _add(self, rows: Words, source: Numbers | None) -> Numbers:
        """Store the states in `rows`, check the new ones, and return the number of each state.

        `source` holds the parent of each state, or is None for initial states.
        """
        size = len(self)
        found, places = self._states.add(rows)
        new = np.arange(size, len(self))
        if len(self) > self._parents.size:
            parents = np.empty(self._states.words.shape[1], np.int32)
            parents[:size] = self._parents[:size]
            self._parents = parents
        self._parents[new] = new if source is None else source.take(places)
        self._everywhere.check(self._states.words[:, size : len(self)], new)
        return found


class _DistinctStates:
    """Passes states to the evaluator, but only one of all that look the same to properties."""

    def __init__(
        self,
        process_states: ProcessStates,
        successors: Successors,
        evaluate: Evaluate,
        reads_actors: bool,
    ) -> None:
        self._process_states = process_states
        self._successors = successors
        self._evaluate = evaluate
        self._reads_actors = reads_actors
        observed = reads_actors and process_states.observers_at is not None
        self._kinds = RowSet(RowLayout([1] * (process_states.processes + observed)))

    def check(self, rows: Words, numbers: Numbers) -> None:
        """Evaluate the properties on some states, given as packed rows and their numbers."""
        if not numbers.size:
            return
        _, places = self._kinds.add_columns(self._successors.kinds(rows, self._reads_actors))
        new = self._successors.fields.rows(rows.take(places, axis=1))
        for number, row in zip(numbers.take(places).tolist(), new, strict=True):
            self._evaluate(
                StateRef(number, row),
                self._process_states.locals(row),
                self._process_states.observers(row),
            )
