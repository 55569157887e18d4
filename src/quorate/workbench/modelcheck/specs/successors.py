"""Finds the successors of many states at once, by the actions of a specification."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from math import prod
from typing import Any, NamedTuple

import numpy as np

from quorate.errors import UsageError
from quorate.kernel.property import truth
from quorate.workbench.modelcheck.numpy_successors import ColumnOverflow
from quorate.workbench.modelcheck.specs.memo import (
    DenseMemo,
    GrowableArrays,
    MemoTable,
    Rows,
    Unprofitable,
    call_plainly,
)
from quorate.workbench.modelcheck.specs.plain_states import differences
from quorate.workbench.modelcheck.specs.variables import (
    ReadSet,
    Row,
    Variables,
    Writes,
    replace_tracked,
)
from quorate.workbench.modelcheck.state_table import Numbers, RowLayout, Words
from quorate.workbench.spec import (
    Action,
    Label,
    Property,
    Spec,
    declared,
    named_steps,
    variables_of,
)

NO_OUTCOMES = 0
"""The result of an action that is not enabled."""
SPARE = 8  # the fewest columns kept free for new entries
GROUP_MAX = 1 << 10
"""The most combinations of values in the columns that one `ActionGroup` reads."""
GROUPS_TRIED = 16
JOINT_ROWS_MIN = 1 << 12
"""The fewest rows for which joint evaluation is worthwhile."""


class Moves(NamedTuple):
    """A batch of steps that change the state.

    Step i leads from the row at index `source[i]` to row i of `after`, and has `label[i]`.
    """

    after: Words
    source: Numbers
    label: Numbers


class Actions:
    """The actions of a specification, with a memo table for each combination of arguments.

    An *outcome* is one possible step, which consists of a label and the writes that it makes. A
    *result* is the tuple of all outcomes of an action in one state. Both are numbered.
    """

    def __init__(self, variables: Variables, initials: list[Row]) -> None:
        self.variables = variables
        self._initials = initials
        self._given: list[ReadSet] = []  # what was read while the arguments were listed
        self.step_properties: list[Property] = []
        """The properties that determine `Label.breaks`. Set them before the first step."""
        self.labels: list[Label] = []
        self.writes: list[Writes] = []  # by outcome
        self.label_of: list[int] = []  # by outcome
        self.results: list[tuple[int, ...]] = [()]  # by result: its outcomes
        self._outcome_ids: dict[tuple[int, Writes], int] = {}
        self._label_ids: dict[Label, int] = {}
        self._result_ids: dict[tuple[int, ...], int] = {(): NO_OUTCOMES}
        self._functions: list[tuple[str, Callable[[Any], int]]] = [
            (action.name, partial(self._evaluate, action, given, action.label(given)))
            for action in declared(variables.spec, Action)
            for given in action.choices(self.constants())
        ]
        if variables.spec.next is not Spec.next:
            self._functions.append(("next", self._evaluate_next))
        if not self._functions:
            raise UsageError(
                f"{variables.spec.__name__} must have at least one @action whose arguments all "
                "have values, or override `next`"
            )
        self.tables = [MemoTable(variables, *function) for function in self._functions]

    def constants(self) -> Any:
        """Return a state from which to read constants.

        `require_constant_arguments` later verifies that nothing else was read from it.
        """
        state = self.variables.tracked_state(self._initials[0])
        self._given.append(state._read_set)
        return state

    def require_constant_arguments(self) -> None:
        """Raise UsageError if the arguments of actions or properties depend on a variable."""
        # The arguments of an action are listed once, in the first initial state. If they came from
        # a variable that changes, such as the set of messages sent, the action would never be tried
        # with a message that is sent later, and its successors would be missing.
        read = set[int]().union(*(reading.columns for reading in self._given))
        scanned = set[str]().union(*(reading.scanned for reading in self._given))
        looked_at: dict[int, str] = {}
        for name, base in self.variables.bases.items():
            columns = {base, *self.variables.entries[name].values()}
            looked_at |= dict.fromkeys(columns if name in scanned else columns & read, name)

        held = {(c, row[c] if c < len(row) else 0) for row in self._initials for c in looked_at}
        held |= {write for writes in self.writes for write in writes if write[0] in looked_at}
        for column, count in Counter(column for column, _ in held).items():
            if count > 1:
                raise UsageError(
                    "the arguments of actions and properties must depend only on constants, but "
                    f"{looked_at[column]!r} changes: list all values that they may take, and test "
                    "the state in the method"
                )

    def _evaluate(self, action: Action, given: dict[str, Any], label: Label, state: Any) -> int:
        outcomes = [
            self._outcome(label, state, successor) for successor in action.successors(state, given)
        ]
        return self._result(outcomes) if outcomes else NO_OUTCOMES

    def _evaluate_next(self, state: Any) -> int:
        steps = named_steps(self.variables.spec, state)
        return self._result(self._outcome(label, state, successor) for label, successor in steps)

    def _outcome(self, label: Label, before: Any, state: Any) -> int:
        if not isinstance(state, self.variables.spec):
            raise UsageError(
                f"{label.name} must return a state, got {state!r}: use self.replace(…)"
            )
        is_plain = type(before) is self.variables.plain_class
        if not is_plain and "_read_set" not in vars(state):  # it was not made by `replace`
            state = replace_tracked(before, **variables_of(state))

        if self.step_properties:
            broken = (p for p in self.step_properties if not truth(p.name, p.holds(before, state)))
            label = label._replace(breaks=tuple(prop.name for prop in broken))

        number = self._label_ids.setdefault(label, len(self.labels))
        if number == len(self.labels):
            self.labels.append(label)

        if is_plain:
            outcome = number, differences(self.variables, before, state)
        else:
            outcome = number, self.variables.writes(state)
        known = self._outcome_ids.setdefault(outcome, len(self.writes))
        if known == len(self.writes):
            self.writes.append(outcome[1])
            self.label_of.append(number)
        return known

    def joint(self, results: Iterable[int]) -> int:
        """Merge the results of several actions, and return the number of the merged result.

        A result lists the steps that an action can take in one state. `results` holds the numbers
        of the results to merge.
        """
        return self._result(outcome for result in results for outcome in self.results[result])

    def _result(self, outcomes: Any) -> int:
        result = tuple(outcomes)
        known = self._result_ids.setdefault(result, len(self.results))
        if known == len(self.results):
            self.results.append(result)
        return known

    def after(self, row: Row) -> Iterator[tuple[Label, Row]]:
        """Yield each successor of one state, with the label of the step to it."""
        for _, function in self._functions:
            for outcome in self.results[function(self.variables.tracked_state(row))]:
                yield self.labels[self.label_of[outcome]], self.applied(row, outcome)

    def applied(self, row: Row, outcome: int) -> Row:
        """Return a row with the writes of an outcome applied."""
        new = [*row, *[0] * (len(self.variables.columns) - len(row))]
        for column, value in self.writes[outcome]:
            new[column] = value
        return tuple(new)


class ActionGroup:
    """Several actions that share one cache, so that one look-up gives the steps of all of them.

    Actions can be grouped if the columns that they read have few combinations of values.
    """

    def __init__(self, actions: Actions) -> None:
        self._actions = actions
        self._dense = DenseMemo(actions.variables, GROUP_MAX)
        self.tables: list[MemoTable] = []

    def count_shared_columns(self, table: MemoTable) -> int:
        """Count the columns that both `table` and this group read.

        Returns -1 if adding the table would make the group's cache too large.
        """
        both = self._dense.reads | table.reads
        if prod(self._dense.sizes(both)) > GROUP_MAX:
            return -1
        return len(self._dense.reads) + len(table.reads) - len(both)

    def add(self, table: MemoTable) -> None:
        """Add a table to this group."""
        self.tables.append(table)
        self._dense.reads |= table.reads

    def of(self, rows: Rows) -> Numbers | None:
        """Return, for each row, the number of the merged result of all actions in this group.

        Returns None if the group's cache cannot be used. The caller must then evaluate each action
        separately.
        """
        try:
            found = self._dense.of(rows, self._evaluate) if len(self.tables) > 1 else None
        except Unprofitable:
            return None
        if found is not None:
            for table in self.tables:
                table.budget.record(len(rows))
        return found

    def _evaluate(self, rows: Rows) -> Numbers:
        results = [table.look_up(rows).tolist() for table in self.tables]
        for table in self.tables:
            self._dense.reads |= table.reads
        return np.array([self._actions.joint(of_row) for of_row in zip(*results, strict=True)])


class Successors:
    """Computes the successors of many packed rows at once.

    Each outcome is applied as two bit masks, one that clears its columns and one that sets their
    new values. The table `within` gives 1 for the states that are to be explored.
    """

    def __init__(self, actions: Actions, within: MemoTable | None) -> None:
        self.actions = actions
        self._within = within
        self._generated = 0
        nothing = np.empty(0, np.int64)
        self.moves = Moves(np.empty((1, 0), np.uint64), nothing, nothing)
        """The steps found by the last call of `of`, including those beyond the bound."""
        self.beyond = nothing
        """The indices in `moves` of the steps that lead beyond the bound."""
        self.stuck = nothing
        """The indices of the rows in which no action is enabled."""
        self._pending: list[Numbers] = []
        self._groups: list[ActionGroup] = []
        self._grouped_by: list[tuple[MemoTable, int, int]] = []
        self.lay_out()

    def lay_out(self) -> RowLayout:
        """Compute a new row layout, with enough bits for the values of each column."""
        sizes = self.actions.variables.sizes(ahead=True)
        spare = SPARE + len(sizes) // 2
        free = RowLayout(sizes).free or spare  # the bits left before another word is needed
        self.fields = RowLayout(sizes + [2] * min(spare, free))
        self._masks = GrowableArrays(np.uint64, 2 * self.fields.width)
        self._labels = GrowableArrays(np.int64, 1)
        # The outcomes of a result are adjacent, and so are their masks.
        self._outcomes = GrowableArrays(np.int64, 1)
        self._placed = GrowableArrays(np.uint64, 2 * self.fields.width)
        # For each result, the index of its first outcome and its number of outcomes.
        self._results = GrowableArrays(np.int64, 2)
        return self.fields

    def rows(self, words: Words) -> Rows:
        """Wrap packed rows with the current layout, so that memo tables can read them."""
        return Rows(words, self.fields)

    def count(self, taken: Numbers) -> int:
        """Count the successors from the last call of `of`, including unexplored ones."""
        return self._generated

    def resting(self, rows: Words) -> tuple[Words, Numbers]:
        """Return the rows that no action changes, and their indices.

        `rows` must be the rows that were last passed to `of`.
        """
        places = np.flatnonzero(np.bincount(self.moves.source, minlength=rows.shape[1]) == 0)
        return rows.take(places, axis=1), places

    def _evaluate(self, rows: Rows) -> list[Numbers]:
        """Evaluate all actions on some rows, and return an array of results per table or group."""
        results = []
        single = self.actions.tables
        if len(rows) >= JOINT_ROWS_MIN:
            single = [table for table in single if table.budget.is_suspended]
            for group in self._current_groups():
                joint = group.of(rows)
                if joint is None:
                    single += group.tables
                else:
                    results.append(joint)

        found = {}
        for table in single:
            with suppress(Unprofitable):
                found[table] = table.look_up(rows)
                table.budget.record(len(rows))

        plain = [table for table in single if table not in found]
        found |= zip(plain, call_plainly(self.actions.variables, plain, rows), strict=True)
        return results + [found[table] for table in single]

    def _current_groups(self) -> list[ActionGroup]:
        """Return the groups of active tables, and regroup them if what they read has changed."""
        tables = [table for table in self.actions.tables if not table.budget.is_suspended]
        reads = [(table, len(table.reads), table.scanned) for table in tables]
        if reads != self._grouped_by:
            self._grouped_by = reads
            self._groups = []
            for table in tables:
                self._add_to_group(table)
        return self._groups

    def _add_to_group(self, table: MemoTable) -> None:
        """Put a table into the group that reads most of the same columns, or into a new one."""
        fits = [
            joint
            for joint in self._groups[-GROUPS_TRIED:]
            if joint.count_shared_columns(table) >= 0
        ]
        if not fits:
            fits = [ActionGroup(self.actions)]
            self._groups += fits
        max(fits, key=lambda joint: joint.count_shared_columns(table)).add(table)

    def of(self, rows: Words) -> tuple[Words, Numbers, Numbers]:
        """Return the successors that differ from their source, with source indices and labels.

        Raises ColumnOverflow if a new value does not fit its column.
        """
        results = self._pending or self._evaluate(self.rows(rows))
        self._pending = results  # after an overflow, the same rows come again
        self._learn()
        self._pending = []

        # List the outcomes of each row.
        first, count = self._results.rows
        found = []
        for result in results:
            many = count.take(result)
            source = np.flatnonzero(many)
            start = first.take(result.take(source))
            many = many.take(source)
            if many.size and many.max() > 1:
                begin = np.repeat(start - np.cumsum(many) + many, many)
                source = np.repeat(source, many)
                start = begin + np.arange(begin.size)
            found.append((source, start))
        source, places = (np.concatenate(column) for column in zip(*found, strict=True))

        # Apply the masks of each outcome to its source row.
        new = np.empty((len(rows), source.size), np.uint64)
        stays = np.ones(source.size, bool)
        for word, old in enumerate(rows):
            before = old.take(source)
            new[word] = before & self._placed.rows[2 * word].take(places)
            new[word] |= self._placed.rows[2 * word + 1].take(places)
            stays &= new[word] == before

        self._generated = source.size
        disabled = np.ones(rows.shape[1], bool)
        disabled[source] = False
        self.stuck = np.flatnonzero(disabled)
        moves = np.flatnonzero(~stays)
        labels = self._labels.rows[0].take(self._outcomes.rows[0].take(places.take(moves)))
        self.moves = Moves(new.take(moves, axis=1), source.take(moves), labels)
        return self._bounded(self.moves)

    def _bounded(self, moves: Moves) -> Moves:
        if self._within is None:
            return moves
        inside = self._within.of(self.rows(moves.after)) == 1
        self._learn()
        self.beyond = np.flatnonzero(~inside)
        return Moves._make(array.compress(inside, axis=-1) for array in moves)

    def check_overflow(self) -> None:
        """Raise ColumnOverflow if the row layout has no room for a new column or value."""
        sizes = self.actions.variables.sizes()
        spare = len(self.fields.bits) - len(sizes)
        if spare < 0 or not self.fields.fits(sizes + [1] * spare):
            raise ColumnOverflow

    def _learn(self) -> None:
        """Extend the look-up arrays with the results of actions found since the last call.

        Raises ColumnOverflow if the row layout has no room for a new column or value.
        """
        self.check_overflow()
        actions = self.actions
        fields = self.fields
        new = actions.writes[len(self._labels) :]
        masks = [[0] * len(new) for _ in range(2 * fields.width)]
        for number, writes in enumerate(new):
            for column, value in writes:
                word = 2 * fields.word[column]
                shift = fields.shift[column]
                masks[word][number] |= ((1 << fields.bits[column]) - 1) << shift
                masks[word + 1][number] |= value << shift
        keep = [~np.array(mask, np.uint64) if i % 2 == 0 else mask for i, mask in enumerate(masks)]
        self._masks.add(keep)
        self._labels.add([actions.label_of[len(self._labels) :]])

        results = actions.results[len(self._results) :]
        counts = [len(result) for result in results]
        ends = np.cumsum([len(self._outcomes), *counts])
        self._results.add([ends[:-1], counts])
        outcomes = np.array([outcome for result in results for outcome in result], np.int64)
        self._outcomes.add([outcomes])
        self._placed.add(self._masks.rows.take(outcomes, axis=1))
