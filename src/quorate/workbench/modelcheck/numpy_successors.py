"""The transitions of `ProcessStates` as arrays, to find the successors of many rows at once.

What a process can do depends on its process state alone. Tables hold the transitions of each
process state; they are filled when the process state is first seen. A transition adds a constant to
its row. Each of its actions adds another one, which is looked up by action and process state.
"""

from typing import Any

import numpy as np
import numpy.typing as npt

from quorate.workbench.modelcheck.state_table import Numbers, RowLayout, Words
from quorate.workbench.modelcheck.state_vector import Actions, ProcessStates

_UNKNOWN = -2
_NEVER = -1
_NONE = -1
_SEVERAL = -2
_WORD = (1 << 64) - 1


class ColumnOverflow(Exception):
    """A column has more values than its bits can represent."""


class _ProcessTables:
    """The transitions of one process, by process state."""

    def __init__(self) -> None:
        self.known = 0  # how many process states have an entry in the arrays
        self.local = np.zeros(1, np.int64)
        self.outputs = np.zeros(1, np.int64)
        self.count = np.full(1, _UNKNOWN, np.int64)
        self.first = np.zeros(1, np.int64)
        self.end = np.zeros(1, np.int64)  # the process state at rest, _NONE or _SEVERAL
        self.ends: dict[int, list[int]] = {}  # all process states at rest, if `end` is _SEVERAL
        # For each process state at rest, the actions of its regular transitions.
        self.actions_at_rest: dict[int, list[Actions]] = {}


class Successors:
    """Computes the successors of packed rows, from tables that are filled on demand.

    `checks_rest` must be true if `resting` will be called.
    """

    def __init__(self, process_states: ProcessStates, checks_rest: bool) -> None:
        self.process_states = process_states
        self.fields = RowLayout(process_states.sizes())
        self._checks_rest = checks_rest
        self._by_process = [_ProcessTables() for _ in range(process_states.processes)]
        # These arrays are indexed by the number of a transition.
        self._process = np.zeros(1, np.int64)
        self._change = np.zeros(1, np.int64)
        self._step = np.zeros(1, np.uint64)
        self._acts = np.zeros(1, np.int64)
        self._duplicates: list[int] = []
        # Each distinct tuple of actions has a number. For each column, `_action` maps that number
        # to the tuple's action on the column.
        self._action = [np.full(1, _NEVER, np.int64) for _ in process_states.columns]
        self._acts_ids: dict[Actions, int] = {(): 0}
        self._after_by = [np.full((1, 1), _UNKNOWN, np.int32) for _ in process_states.columns]

    def lay_out(self) -> RowLayout:
        """Compute and return a new row layout, with enough bits for the values of each column."""
        self.fields = RowLayout(self.process_states.sizes())
        shifts = np.array(self.fields.shift, np.uint64)
        self._step = self._change.view(np.uint64) << shifts.take(self._process)
        return self.fields

    def count(self, taken: Numbers) -> int:
        """Count the transitions in `taken`, except for those that are marked as duplicates."""
        duplicates = np.isin(taken, self._duplicates).sum() if self._duplicates else 0
        return taken.size - int(duplicates)

    def kinds(self, rows: Words, by_state: bool) -> list[Numbers]:
        """Return the parts of some rows that properties can see, as columns.

        By default, each column holds the model's number for the outputs of one process. With
        `by_state`, the columns hold the local states and the state of the observers.
        """
        kinds = []
        for process in range(self.process_states.processes):
            mine = self._tables_of(process)
            shown = mine.local if by_state else mine.outputs
            kinds.append(shown.take(self.fields.get(rows, process)))
        if by_state and self.process_states.observers_at is not None:
            kinds.append(self.fields.get(rows, self.process_states.observers_at))
        return kinds

    def of(self, rows: Words) -> tuple[Words, Numbers, Numbers]:
        """Return all successors of some rows, each with its source's index and its transition.

        Raises ColumnOverflow if a new value does not fit its column.
        """
        process_states = [
            self._filled_column(rows, process) for process in range(self.process_states.processes)
        ]
        counts = [
            table.count.take(v) for table, v in zip(self._by_process, process_states, strict=True)
        ]
        ends = np.cumsum([0, *(count.sum() for count in counts)])
        new = np.empty((self.fields.width, ends[-1]), np.uint64)
        source = np.empty(ends[-1], np.int64)
        taken = np.empty(ends[-1], np.int64)

        everyone = np.arange(rows.shape[1])
        for process, table in enumerate(self._by_process):
            count = counts[process]
            part = slice(ends[process], ends[process + 1])
            mine = source[part] = np.repeat(everyone, count)
            first = np.repeat(
                table.first.take(process_states[process]) - np.cumsum(count) + count, count
            )
            which = np.add(first, np.arange(first.size), out=taken[part])
            for word, old in zip(new, rows, strict=True):
                word[part] = old.take(mine)
            new[self.fields.word[process], part] += self._step.take(which)

        kept = self._act(rows, new, source, self._acts.take(taken))
        if kept is not None:
            new = new.compress(kept, axis=1)
            source = source.compress(kept)
            taken = taken.compress(kept)
        return new, source, taken

    def resting(self, rows: Words) -> tuple[Words, Numbers]:
        """Return the states at rest among `rows`, or reachable from them by invisible steps.

        A step is invisible if no property or other process can observe it.

        The second result holds the index of each state's source row. Call `of` first.
        """
        columns = [
            self.fields.get(rows, column) for column in range(len(self.process_states.columns))
        ]
        for process, known in enumerate(self._by_process):
            columns[process] = known.end.take(columns[process])
        places = np.flatnonzero(np.all([column != _NONE for column in columns], axis=0))
        columns = [column.take(places) for column in columns]
        for process in range(self.process_states.processes):
            columns, places = self._split_states_at_rest(process, rows, columns, places)

        rest = np.ones(places.size, bool)
        for process, known in enumerate(self._by_process):
            for process_state in np.unique(columns[process]).tolist():
                for acts in known.actions_at_rest.get(process_state, ()):
                    mine = np.flatnonzero(columns[process] == process_state)
                    rest[mine] &= ~self._changes(acts, [column.take(mine) for column in columns])
        columns = [column.compress(rest) for column in columns]
        return self.fields.pack(columns), places.compress(rest)

    def _split_states_at_rest(
        self, process: int, rows: Words, columns: list[Numbers], places: Numbers
    ) -> tuple[list[Numbers], Numbers]:
        """Repeat each row once for each state in which `process` can come to rest from there.

        Returns the expanded `columns`, and the expanded `places`, which are indices into `rows`.
        """
        several = columns[process] == _SEVERAL
        if not several.any():
            return columns, places
        mine = self.fields.get(rows, process).take(places)
        ends = [
            self._by_process[process].ends[process_state] if many else [end]
            for process_state, end, many in zip(
                mine.tolist(), columns[process].tolist(), several.tolist(), strict=True
            )
        ]
        repeats = [len(options) for options in ends]
        columns = [np.repeat(column, repeats) for column in columns]
        columns[process] = np.array([end for options in ends for end in options], np.int64)
        return columns, np.repeat(places, repeats)

    def _changes(self, acts: Actions, columns: list[Numbers]) -> npt.NDArray[np.bool_]:
        """Return a mask of the rows in which `acts` are all possible and would change a value."""
        changes = np.zeros(columns[0].size, bool)
        may = np.ones(columns[0].size, bool)
        for column, action in acts:
            after = self._after(column, np.full(columns[0].size, action), columns[column])
            changes |= after != columns[column]
            may &= after != _NEVER
        return changes & may

    def _act(
        self, rows: Words, new: Words, source: Numbers, acts: Numbers
    ) -> npt.NDArray[np.bool_] | None:
        """Update the successor rows in `new` with each transition's effects on other columns.

        An example of such an effect is adding a message to the inbox of another process.

        Returns a mask of the transitions that are possible, or None if all of them are.
        """
        acting = np.flatnonzero(acts)
        acts = acts.take(acting)
        kept = None
        for column, by_acts in enumerate(self._action):
            action = by_acts.take(acts)
            some = np.flatnonzero(action != _NEVER)
            if not some.size:
                continue
            at = acting.take(some)
            before = self.fields.get(rows, column).take(source.take(at))
            after = self._after(column, action.take(some), before)
            never = after == _NEVER
            if never.any():
                kept = np.ones(source.size, bool) if kept is None else kept
                kept[at[never]] = False
                after[never] = before[never]
            new[self.fields.word[column], at] += self.fields.step(after - before, column)
        return kept

    # Filling the tables.

    def _tables_of(self, process: int) -> _ProcessTables:
        """Return the tables of a process, after adding an entry for each new process state."""
        mine = self._by_process[process]
        values = self.process_states.columns[process].values
        for process_state in range(mine.known, len(values)):
            local = self.process_states.local(process, process_state)
            mine.local = _put(mine.local, process_state, local)
            mine.outputs = _put(
                mine.outputs, process_state, self.process_states.model.outputs[process][local]
            )
            mine.count = _put(mine.count, process_state, _UNKNOWN)
        mine.known = len(values)
        return mine

    def _filled_column(self, rows: Words, process: int) -> Numbers:
        """Return the state of a process in each row, after computing any missing transitions."""
        mine = self._tables_of(process)
        process_states = self.fields.get(rows, process)
        unknown = mine.count.take(process_states) == _UNKNOWN
        if unknown.any():
            for process_state in np.unique(process_states[unknown]).tolist():
                self._fill(process, mine, process_state)
            self._check_overflow()
        return process_states

    def _fill(self, process: int, mine: _ProcessTables, process_state: int) -> None:
        numbers = self.process_states.transitions(process, process_state)
        for number in numbers:
            transition = self.process_states.taken[number][1]
            change = transition.to - process_state
            step = (change << self.fields.shift[process]) & _WORD
            self._process = _put(self._process, number, process)
            self._change = _put(self._change, number, change)
            self._step = _put(self._step, number, step)
            self._acts = _put(self._acts, number, self._acts_number(transition.actions))
            if transition.is_duplicate:
                self._duplicates.append(number)
        mine.first = _put(mine.first, process_state, numbers.start)
        mine.count = _put(mine.count, process_state, len(numbers))

        if self._checks_rest:
            ends = mine.ends[process_state] = self.process_states.ends(process, process_state)
            end = _NONE if not ends else _SEVERAL if ends[1:] else ends[0]
            mine.end = _put(mine.end, process_state, end)
            for end in ends:
                transitions = self.process_states.local_transitions(process, end)
                mine.actions_at_rest[end] = [
                    t.actions for t in transitions if t.is_regular and t.actions
                ]

    def _acts_number(self, actions: Actions) -> int:
        number = self._acts_ids.get(actions)
        if number is None:
            number = self._acts_ids[actions] = len(self._acts_ids)
            found = dict(actions)
            for column, by_acts in enumerate(self._action):
                self._action[column] = _put(by_acts, number, found.get(column, _NEVER))
        return number

    def _after(self, column: int, action: Numbers, before: Numbers) -> Numbers:
        """Return the values of a column after each `action[i]` is applied to `before[i]`."""
        known = self._after_by[column]
        holder = self.process_states.columns[column]
        sizes = len(holder.actions), len(holder.values)
        if any(size > room for size, room in zip(sizes, known.shape, strict=True)):
            rooms = zip(sizes, known.shape, strict=True)
            shape = [max(size, 2 * room) if size > room else room for size, room in rooms]
            wider = np.full(shape, _UNKNOWN, np.int32)
            wider[: known.shape[0], : known.shape[1]] = known
            known = self._after_by[column] = wider

        flat = known.reshape(-1)
        places = action * known.shape[1] + before
        after = flat.take(places)
        unknown = after == _UNKNOWN
        if unknown.any():
            for place in np.unique(places[unknown]).tolist():
                flat[place] = holder.act(*divmod(place, known.shape[1]))
            self._check_overflow()
            after = flat.take(places)
        return after.astype(np.int64)

    def _check_overflow(self) -> None:
        if not self.fields.fits(self.process_states.sizes()):
            raise ColumnOverflow


def _put(array: Any, place: int, value: Any) -> Any:
    """Store a value at an index, and return the array, or a larger copy if it was too short."""
    if place >= array.size:
        array = np.concatenate([array, np.zeros(max(place + 1, array.size), array.dtype)])
    array[place] = value
    return array
