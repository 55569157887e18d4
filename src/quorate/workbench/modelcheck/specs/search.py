"""Adapts the numpy engine to the states, actions and properties of a specification."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.workbench.modelcheck.numpy_engine import NumpySearch
from quorate.workbench.modelcheck.search import UNEXPLORED, StateRef
from quorate.workbench.modelcheck.specs.evaluator import NO_STATE, PropertyGroup
from quorate.workbench.modelcheck.specs.memo import MemoTable, Rows, SpecRaised, predicate_table
from quorate.workbench.modelcheck.specs.successors import Actions, Successors
from quorate.workbench.modelcheck.specs.symmetry import SAMPLE, Canonicalizer, columns_of, trimmed
from quorate.workbench.modelcheck.specs.variables import Row, Variables
from quorate.workbench.modelcheck.state_table import BLOCK, Numbers, Words
from quorate.workbench.modelcheck.unbounded_growth import (
    rising_across,
    rising_along,
    sizes_of_fields,
)
from quorate.workbench.spec import Spec

SAMPLED = 1_000
"""How many states to examine for variables that keep growing."""


class SpecStates:
    """The states of a specification, in the form that a search needs.

    `outside` holds the initial states that are beyond the bound.
    """

    # A specification has no processes, so the parts of a search that are about them do nothing.
    processes = 0
    model = None
    observers_at = None

    def __init__(self, initials: list[Spec], outside: list[Spec], variables: Variables) -> None:
        self.spec = variables.spec
        self.variables = variables
        self._initials = [self.variables.row(state) for state in initials]
        self.outside = [self.variables.row(state) for state in outside]
        self.actions = Actions(self.variables, self._initials)
        self.canonicalizer: Canonicalizer | None = None

    def use_symmetry(self) -> None:
        """Let one state represent all that differ by a permutation of interchangeable values."""
        if not self.spec.symmetric:
            raise UsageError(
                f"symmetry reduction requires {self.spec.__name__}.symmetric: declare it, as in "
                "symmetric = (('a', 'b'),)"
            )
        self.canonicalizer = Canonicalizer(self.actions, self.spec.symmetric)
        self.canonicalizer.require_symmetric_actions(self._initials[:SAMPLE])

    def run_through(self, rows: list[Row]) -> list[Row]:
        """Return a run of the specification whose states are symmetric to `rows`, in order."""
        if self.canonicalizer is None:
            return rows
        run: list[Row] = []
        for row, orbit in zip(rows, self.canonicalizer.orbits(rows), strict=True):
            options = [*self._initials, *self.outside]
            if run:
                options = [found for _, found in self.actions.after(run[-1])]
            if trimmed(row) not in map(trimmed, options):
                row = options[self.canonicalizer.orbits(options).index(orbit)]
            run.append(row)
        return run

    @property
    def columns(self) -> list[Any]:
        """The columns of the rows."""
        return self.variables.columns

    def initial_states(self) -> list[tuple[Row, Any]]:
        """Return each initial state as a full-width row, with an empty path."""
        width = len(self.variables.columns)
        return [((*row, *[0] * (width - len(row))), ()) for row in self._initials]


class _StoredStates:
    """Checks a group of properties on the states that the search has stored.

    If `remember` is set, `shown` collects the numbers of the checked states.
    """

    def __init__(self, group: PropertyGroup, successors: Successors, remember: bool) -> None:
        self.shown: list[Numbers] = []
        self._remember = remember
        self._group = group
        self._successors = successors

    def check(self, words: Words, numbers: Numbers) -> None:
        """Evaluate the properties on some states, each given with its number."""
        if self._remember and numbers.size:
            self.shown.append(numbers)
        self._group.check(self._successors.rows(words), lambda at: StateRef(int(numbers[at]), ()))


class SpecSearch(NumpySearch):
    """A numpy search whose rows hold the variables of a specification.

    Attributes:
        cut: The number of steps and initial states that are beyond the bound.
        failure: The exception that ended the search, if any, and the state in which it was raised.
    """

    evaluator: Any
    cut = 0
    failure: tuple[SpecRaised, StateRef] | None = None

    @property
    def spec_states(self) -> Any:
        """The `SpecStates`, which the engine uses in place of the `ProcessStates` of a world."""
        return self.process_states

    def _prepare(self) -> None:
        variables = self.spec_states.variables
        spec = self.spec_states.spec
        bounded = self.has_bound()
        self._within = predicate_table(variables, "within", spec.within) if bounded else None
        self._columns_at_first = len(self.spec_states.columns)
        self._successors = Successors(self.spec_states.actions, self._within)
        self._canonicalizer = self.spec_states.canonicalizer
        self._everywhere = _StoredStates(self.evaluator.everywhere, self._successors, False)
        symmetry = self._canonicalizer is not None
        self._resting = _StoredStates(self.evaluator.resting, self._successors, symmetry)
        self._expanding = 0  # the first state of the chunk
        self.reads_nothing: dict[str, bool] = {}
        """For each property of runs that was judged: whether no variable affects its verdict."""

    def _start(self) -> None:
        with self.recording_failure():
            super()._start()
            inside = self._successors.rows(self._states.words[:, : len(self)])
            self.evaluator.check_initials(inside, lambda at: StateRef(at, ()))
            outside = self.spec_states.outside
            self.cut += len(outside)
            if outside:
                rows = self._successors.rows(self._pack(outside))
                for check in (self.evaluator.everywhere.check, self.evaluator.check_initials):
                    check(rows, lambda at: StateRef(NO_STATE, outside[at]))

    def _expand(self, start: int, end: int) -> None:
        self._expanding = start
        with self.recording_failure():
            super()._expand(start, end)
            self._judge_steps(self._successors.rows(self._states.words[:, start:end]))

    def _judge_steps(self, before: Rows) -> None:
        """Check the latest expansion, which computed the successors of the states `before`.

        This looks for deadlocks, checks the properties of steps, and checks the successors that lie
        beyond the bound of `within`.
        """
        moves = self._successors.moves
        stuck = self._successors.stuck
        beyond = self._successors.beyond
        if stuck.size:
            numbers = self._expanding + stuck
            self.evaluator.deadlocks.check(
                before.some(stuck), lambda at: StateRef(int(numbers[at]), ())
            )
        if beyond.size:
            self.cut += beyond.size
            rows = self._successors.rows(moves.after.take(beyond, axis=1))
            self.evaluator.everywhere.check(rows, lambda at: self._end_of_move(beyond[at]))
        if self.evaluator.checks_steps:
            after = self._successors.rows(moves.after)
            self.evaluator.check_steps(before, moves.source, after, moves.label, self._end_of_move)

    def _end_of_move(self, place: int) -> StateRef:
        moves = self._successors.moves
        (row,) = self._successors.fields.rows(moves.after[:, place : place + 1])
        return StateRef(self._expanding + int(moves.source[place]), row)

    def _pack(self, rows: list[Row]) -> Words:
        words: Words = self._successors.fields.pack(columns_of(rows))
        return words

    @contextmanager
    def recording_failure(self) -> Iterator[None]:
        """Catch an exception from a function of the specification, and keep it in `failure`."""
        try:
            yield
        except SpecRaised as error:
            self.failure = error, self._locate(error.row)

    def _locate(self, row: Row) -> StateRef:
        """Return a reference to a row, from which a run to that row can be rebuilt.

        The row is a stored state, the target of one of the latest steps, or else an initial state.
        """
        wanted = self._pack([row])
        stored = np.flatnonzero((self._states.words[:, : len(self)] == wanted).all(axis=0))
        if stored.size:
            return StateRef(int(stored[0]), ())
        moved = np.flatnonzero((self._successors.moves.after == wanted).all(axis=0))
        return self._end_of_move(int(moved[0])) if moved.size else StateRef(NO_STATE, row)

    def _stopped(self) -> bool:
        return self.failure is not None or super()._stopped()

    def run_to(self, end: StateRef) -> list[Row]:
        """Return the rows of a shortest run from an initial state to `end`."""
        numbers = [] if end.number == NO_STATE else self.ancestry(end.number)
        return [*(self.rows(numbers) if numbers else ()), *([end.row] if end.row else ())]

    def has_bound(self) -> bool:
        return self.spec_states.spec.within is not Spec.within

    def effort(self) -> int:
        """Estimate the work done so far from the number of distinct values.

        New columns weigh more than new values, because each of them slows down every state.
        """
        columns = self.spec_states.columns
        new_columns = len(columns) - self._columns_at_first
        return sum(len(column.values) for column in columns) + 2 * new_columns * new_columns

    def growing_fields(self) -> tuple[str, ...]:
        states = self._decoded_states([*range(0, len(self), max(1, len(self) // SAMPLED))])
        return tuple(dict.fromkeys(rising_along(states, sizes_of_fields)))

    def growing_by_level(self) -> tuple[str, ...]:
        return tuple(
            dict.fromkeys(
                rising_across(
                    map(self._decoded_states, self.sample_recent_levels()), sizes_of_fields
                )
            )
        )

    def _decoded_states(self, numbers: list[int]) -> list[Spec]:
        rows = self.rows(numbers)
        return [self.spec_states.variables.state(self.spec_states.spec, row) for row in rows]

    def _check_overflow(self) -> None:
        self._successors.check_overflow()

    def _with_unexplored(
        self, targets: Numbers, source: Numbers, taken: Numbers
    ) -> tuple[Numbers, ...]:
        beyond = self._successors.beyond
        places = self._successors.moves.source.take(beyond)
        labels = self._successors.moves.label.take(beyond)
        targets = np.append(targets, np.full(places.size, UNEXPLORED))
        return targets, np.append(source, places), np.append(taken, labels)

    def require_deterministic(self) -> None:
        """Raise UsageError if an action or a predicate gives another result when called again.

        With symmetry, UsageError is also raised if a permutation of the state changes a result.
        """
        some = np.linspace(0, len(self) - 1, min(SAMPLE, len(self)), dtype=np.int64)
        rows = self.rows(some.tolist())
        predicates = [*self.evaluator.everywhere.undecided.values()]
        images = [refinement.images for refinement in self.evaluator.refinements.values()]
        for table in (*self.spec_states.actions.tables, *predicates, *images):
            with suppress(SpecRaised):  # the search may have ended before expanding this state
                table.require_deterministic(rows[::4])

        canonicalizer = self.spec_states.canonicalizer
        if canonicalizer is not None:
            canonicalizer.require_symmetric_actions(rows)
            # A representative need not be reachable itself, if the initial states are not
            # symmetric. So a finding counts only if the end of a real run shows it too.
            for table, end in (*self.evaluator.everywhere.decided, *self.evaluator.resting.decided):
                run = self.run_to(end)
                canonicalizer.require_same_result(
                    table, run[-1], self.spec_states.run_through(run)[-1]
                )

            if self._within is not None:
                predicates.append(self._within)
            for start in range(0, len(self), BLOCK):
                numbers = np.arange(start, min(start + BLOCK, len(self)))
                canonicalizer.require_symmetric_predicates(predicates, self.columns(numbers))
            if self._resting.shown:
                resting = self.columns(np.concatenate(self._resting.shown))
                tables = self.evaluator.resting.undecided.values()
                canonicalizer.require_symmetric_predicates(tables, resting)

    def results(self, table: MemoTable) -> Numbers:
        """Return the result of a table's function for every stored state."""
        words = self._states.words[:, : len(self)]
        parts = (words[:, start : start + BLOCK] for start in range(0, len(self), BLOCK))
        return np.concatenate([table.of(self._successors.rows(part)) for part in parts])

    def where(self, name: str, holds: Callable[[Any], Any]) -> Any:
        """Return a mask of the states in which a predicate of the property `name` holds.

        For a `leads_to` property, call this for the source first and for the goal second, because
        `reads_nothing` depends on that order.
        """
        table = predicate_table(self.spec_states.variables, name, holds)
        found = self.results(table) == 1
        # `on ~> TRUE` checks nothing, but `on ~> FALSE` and `TRUE ~> on` do.
        is_trivial = self.reads_nothing.get(name, True) or bool(found.all())
        self.reads_nothing[name] = table.reads_nothing and is_trivial
        return found
