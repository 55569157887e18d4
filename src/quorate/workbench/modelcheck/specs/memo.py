"""Memo tables, which call a function only once for all states that it cannot tell apart.

What a function reads is kept as a tree: the column that it reads first and, for each value there,
the column that it reads next, until it returns. Whole arrays of rows walk down the tree at once.

Where that does not pay (see budget.py), the function is called for each state, as in a plain
search. The results are the same, so nothing else in the checker depends on the choice.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from inspect import isgeneratorfunction
from math import prod
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.kernel.property import truth
from quorate.workbench.lint.introspection import returns_nothing
from quorate.workbench.modelcheck.specs.budget import Budget
from quorate.workbench.modelcheck.specs.plain_states import plain_states
from quorate.workbench.modelcheck.specs.variables import Row, Variables
from quorate.workbench.modelcheck.state_table import Numbers, RowLayout, RowSet, Words

FEW = 64
"""Up to this many rows are looked up one by one."""
DENSE_MAX = 1 << 17
"""The most entries in an array of results, so that the array stays in the CPU cache."""
VALUES_MAX = 256
"""If a column has at most this many values, a node of the tree reserves an edge for each."""
PLAIN_MAX = 1 << 10
"""The most rows that are turned into ordinary states at a time."""
NONDETERMINISTIC = (
    "{} must be deterministic, but gave two results for the same state: make each random choice an "
    "argument, and keep everything else that matters in variables"
)
_UNKNOWN = -1
_RESULTS = -2  # an edge with the value _RESULTS - n leads to result n


class SpecRaised(UsageError):
    """A function of the specification raised an exception, which is this error's `__cause__`.

    `name` is the name of the action or property, and `row` is the state that it was called with.
    """

    def __init__(self, name: str, row: Row, error: Exception) -> None:
        super().__init__(f"{name} raises {error!r}")
        self.row = row


@contextmanager
def calling(name: str, variables: Variables, row: Row) -> Iterator[None]:
    """Turn an exception from a function of the specification into SpecRaised."""
    try:
        yield
    except Exception as error:
        error.add_note(f"the state: {variables.state(variables.spec, row)}")
        if isinstance(error, UsageError):
            raise
        raise SpecRaised(name, row, error) from error


class GrowableArrays:
    """Several numpy arrays of equal length, to which values can be appended."""

    def __init__(self, dtype: Any, count: int) -> None:
        self._room = np.empty((count, 64), dtype)
        self._size = 0

    def __len__(self) -> int:
        return self._size

    @property
    def rows(self) -> Any:
        """A view of the filled part of the arrays, with one row for each array."""
        return self._room[:, : self._size]

    def add(self, rows: Any) -> None:
        """Add values to each array."""
        new = np.array(rows, self._room.dtype).reshape(len(self._room), -1)
        size = self._size + new.shape[1]
        if size > self._room.shape[1]:
            room = np.empty((len(self._room), 2 * size), self._room.dtype)
            room[:, : self._size] = self.rows
            self._room = room
        self._room[:, self._size : size] = new
        self._size = size


class Rows:
    """A batch of packed rows with their layout. Columns added since then read as 0."""

    def __init__(self, words: Words, fields: RowLayout) -> None:
        self.words = words
        self._fields = fields
        self._flat = np.ascontiguousarray(words).reshape(-1)
        self._columns: dict[int, Numbers] = {}

    def __len__(self) -> int:
        return int(self.words.shape[1])

    def values(self, places: Numbers, columns: Numbers) -> Numbers:
        """Return the value in column `columns[i]` of row `places[i]`, for each i."""
        if len(self.words) > 1:
            places = places + self._fields.words.take(columns, mode="clip") * len(self)
        found = self._flat.take(places) >> self._fields.shifts.take(columns, mode="clip")
        found &= self._fields.masks.take(columns, mode="clip")
        values: Numbers = found.view(np.int64)
        return values

    def column(self, column: int) -> Numbers:
        """Return the value that each row has in one column."""
        known = self._columns.get(column)
        if known is None:
            later = column >= len(self._fields.bits)
            known = np.zeros(len(self), np.int64)
            known = self._columns[column] = known if later else self._fields.get(self.words, column)
        return known

    def some(self, places: Numbers) -> Rows:
        """Return the rows at these indices as a new batch."""
        return Rows(self.words.take(places, axis=1), self._fields)

    def table(self, start: int, end: int) -> Numbers:
        """Unpack the rows from `start` to `end` into an array indexed by column and row."""
        return self._fields.table(self.words[:, start:end])

    def all(self) -> list[Row]:
        """Unpack all rows into tuples of numbers."""
        return self._fields.rows(self.words)

    def rows(self, places: Numbers) -> list[Row]:
        """Unpack the rows at these indices into tuples of numbers."""
        return self._fields.rows(self.words.take(places, axis=1))


class DenseMemo:
    """A cache with an array entry for each combination of values in the columns `reads`.

    This is faster than walking down the tree, but needs the number of combinations to be small.
    """

    def __init__(self, variables: Variables, places_max: int = DENSE_MAX) -> None:
        self._columns = variables.columns
        self._places_max = places_max
        self.reads: dict[int, None] = {}
        self._sizes: list[int] | None = None

    def of(self, rows: Rows, compute: Callable[[Rows], Numbers]) -> Numbers | None:
        """Return the result for each row, or None if there are too many combinations to cache.

        `compute` is called for the rows whose results are unknown, and may add columns to `reads`.
        """
        while self._fits() and len(rows):
            key = np.zeros(len(rows), np.int64)
            for column, size in zip(self.reads, self._sizes or (), strict=True):
                if size > 1:
                    key *= size
                    key += rows.column(column)

            found: Numbers = self._results.take(key).astype(np.int64)
            unknown = np.flatnonzero(found == _UNKNOWN)
            if not unknown.size:
                return found

            known = len(self.reads)
            keys, first = np.unique(key.take(unknown), return_index=True)
            results = compute(rows.some(unknown.take(first)))
            # The key stands for a state only if it covers every column that the function has read.
            # If these calls read a further column, two states with one key may have different
            # results, so nothing is stored, and the keys are computed again.
            if len(self.reads) == known:
                self._results[keys] = results
        return None

    def sizes(self, columns: Iterable[int]) -> list[int]:
        """Return the number of values of each column, rounded up to a power of two if over 8."""
        sizes = [len(self._columns[column].values) for column in columns]
        return [size if size <= 8 else 1 << (size - 1).bit_length() for size in sizes]

    def _fits(self) -> bool:
        sizes = self.sizes(self.reads)
        count = prod(sizes)
        if sizes != self._sizes:
            self._sizes = sizes
            if count <= self._places_max:
                self._results = np.full(count, _UNKNOWN, np.int32)
        return count <= self._places_max


class _Stale(Exception):
    """A table is out of date: a variable that its function iterates over has a new entry."""


class Unprofitable(Exception):
    """Raised when a memo table costs more than it saves. The caller must use `call_plainly`."""


class MemoTable:
    """Caches a function of a state by the values that the function reads.

    `compute` takes a state, which may record what is read, and returns the number of a result.
    `name` identifies the function in error messages.
    """

    def __init__(self, variables: Variables, name: str, compute: Callable[[Any], int]) -> None:
        self._variables = variables
        self.name = name
        self.compute = compute
        self.budget = Budget(variables.reserve)
        self._forget()

    def _forget(self) -> None:
        self._scanned: dict[str, int] = {}
        # Each node holds the column that is read, its first edge, and its number of edges. The
        # edges for any further values are in `_many`.
        self._nodes: list[tuple[int, int, int]] = []
        # Each edge holds the node that it leads to, _UNKNOWN, or a result. Edge 0 leads to the
        # root.
        self._edges = [_UNKNOWN]
        # Edges of nodes with many values, by node and value.
        self._many: dict[tuple[int, int], int] = {}
        # Copies of the nodes and edges in numpy arrays, for looking up many rows at once.
        self._all_nodes = GrowableArrays(np.int64, 3)
        self._all_edges = GrowableArrays(np.int64, 1)
        self._all_many = RowSet(RowLayout([1 << 31, 1 << 31]))
        self._many_edges = GrowableArrays(np.int64, 1)
        self._dirty: list[int] = [0]  # the edges that have changed since they were last copied
        self._dense = DenseMemo(self._variables)

    @property
    def reads(self) -> dict[int, None]:
        """The columns that the cached function has read in any call, as the keys of a dict."""
        return self._dense.reads

    @property
    def was_called(self) -> bool:
        """Whether the search has asked for the function's result in any state."""
        return self.budget.served > 0

    @property
    def reads_nothing(self) -> bool:
        """Whether the function returned without reading anything."""
        return self._edges[0] <= _RESULTS

    @property
    def scanned(self) -> int:
        """The total number of entries in the variables that the function iterates over.

        When this number grows, the cached results are out of date.
        """
        return sum(len(self._variables.entries[name]) for name in self._scanned)

    def of(self, rows: Rows) -> Numbers:
        """Return the function's result for each row, from the table or else by plain calls."""
        try:
            results = self.look_up(rows)
        except Unprofitable:
            (results,) = call_plainly(self._variables, [self], rows)
        else:
            self.budget.record(len(rows))
        return results

    def look_up(self, rows: Rows) -> Numbers:
        """Return the function's result for each row, and add new results to the table.

        Raises Unprofitable if the table is suspended or exhausts its budget. Otherwise, the caller
        must record the look-up in `budget`.
        """
        while not self.budget.is_suspended:
            try:
                return self._look_up(rows)
            except _Stale:
                self._forget()
            except Unprofitable:
                self._forget()
                self.budget.suspend(len(rows))
        raise Unprofitable

    def require_deterministic(self, rows: Iterable[Row]) -> None:
        """Call the function again for some rows, and raise UsageError if a result differs."""
        with suppress(_Stale):
            self._check_fresh()
            for row in rows:
                known = self._result_for(row, None)
                if known != self.compute(self._variables.tracked_state(row)):
                    raise UsageError(NONDETERMINISTIC.format(self.name))

    def _look_up(self, rows: Rows) -> Numbers:
        """Look rows up in the dense cache or else in the tree. Raises _Stale or Unprofitable."""
        self._check_fresh()
        found = self._dense.of(rows, self._walk)
        return self._walk(rows) if found is None else found

    def _walk(self, rows: Rows) -> Numbers:
        """Return the function's result for each row, from the decision tree of cached results."""
        if len(rows) <= FEW:
            return np.array([self._result_for(row, self.budget) for row in rows.all()], np.int64)

        places = np.arange(len(rows))
        edges = np.zeros(len(rows), np.int64)
        results = np.empty(len(rows), np.int64)
        while places.size:
            leads = self._follow(rows, places, edges)
            ends = leads <= _RESULTS
            if ends.any():
                results[places.compress(ends)] = _RESULTS - leads.compress(ends)
                goes_on = ~ends
                places = places.compress(goes_on)
                leads = leads.compress(goes_on)
            if places.size:
                edges = self._edge(leads, rows.values(places, self._all_nodes.rows[0].take(leads)))
        return results

    def _result_for(self, row: Row, budget: Budget | None) -> int:
        """Look up one row in the tree of cached results, and call the function on a miss."""
        edge = 0
        while (lead := self._edges[edge]) > _RESULTS:
            if lead == _UNKNOWN:
                self._learn(row, budget)
            else:
                column = self._nodes[lead][0]
                edge = self._edge_of(lead, row[column] if column < len(row) else 0)
        return _RESULTS - lead

    def _follow(self, rows: Rows, places: Numbers, edges: Numbers) -> Numbers:
        """Return the target of each edge, after calling the function for any unknown edge."""
        self._sync_arrays()
        leads: Numbers = self._all_edges.rows[0].take(edges)
        unknown = np.flatnonzero(leads == _UNKNOWN)
        if unknown.size:
            _, first = np.unique(edges.take(unknown), return_index=True)
            for row in rows.rows(places.take(unknown.take(first))):
                self._learn(row, self.budget)
            self._sync_arrays()
            leads = self._all_edges.rows[0].take(edges)
        return leads

    def _sync_arrays(self) -> None:
        """Copy new nodes and edges of the decision tree to the arrays used for batch look-ups."""
        if self._dirty:
            known = len(self._all_edges)
            self._all_nodes.add(list(zip(*self._nodes[len(self._all_nodes) :], strict=True)))
            self._all_edges.add([self._edges[known:]])
            self._all_edges.rows[0, self._dirty] = [self._edges[edge] for edge in self._dirty]
            self._dirty = []

    def _edge(self, nodes: Numbers, values: Numbers) -> Numbers:
        """Return the edge that leaves `nodes[i]` for `values[i]`, for each i."""
        _, first, count = self._all_nodes.rows
        edges: Numbers = first.take(nodes) + values
        other = np.flatnonzero(values >= count.take(nodes))
        if other.size:
            keys = [nodes.take(other), values.take(other)]
            found, new = self._all_many.add(self._all_many.fields.pack(keys))
            pairs = zip(*(key.take(new).tolist() for key in keys), strict=True)
            self._many_edges.add([[self._edge_of(*pair) for pair in pairs]])
            self._sync_arrays()
            edges[other] = self._many_edges.rows[0].take(found)
        return edges

    def _edge_of(self, node: int, value: int) -> int:
        _, first, count = self._nodes[node]
        if value < count:
            return first + value
        edge = self._many.setdefault((node, value), len(self._edges))
        if edge == len(self._edges):
            self._edges.append(_UNKNOWN)
            self._dirty.append(edge)
        return edge

    def _learn(self, row: Row, budget: Budget | None) -> None:
        """Call the function for a row, and record what it read before it returned."""
        # A deterministic function can tell two states apart only by what it reads. In a state with
        # the same value in the first column that it read here, it reads the same column next, and
        # so on to the same result. So the result is reused for every state on this path of the
        # tree. A function that also depends on a global variable or on chance would have its first
        # result reused where another is due, and a violation could be missed. The loop below and
        # `require_deterministic` test for that, but cannot rule it out.
        state = self._variables.tracked_state(row)
        try:
            result = self.compute(state)
        except Exception:
            with calling(self.name, self._variables, row):  # too slow to enter for every call
                raise

        if budget is not None and not budget.spend(len(state._read_set.columns)):
            raise Unprofitable
        self._scanned = {**state._read_set.scanned, **self._scanned}
        self._dense.reads |= state._read_set.columns
        self._check_fresh()  # the call itself may have added entries

        edge = 0
        for column in state._read_set.columns:
            node = self._edges[edge]
            if node == _UNKNOWN:
                node = self._edges[edge] = len(self._nodes)
                self._dirty.append(edge)
                values = len(self._variables.columns[column].values)
                room = max(2, values + values // 2) if values <= VALUES_MAX else 0
                self._nodes.append((column, len(self._edges), room))
                self._edges += [_UNKNOWN] * room
            elif node <= _RESULTS or self._nodes[node][0] != column:
                raise UsageError(NONDETERMINISTIC.format(self.name))
            edge = self._edge_of(node, row[column] if column < len(row) else 0)
        self._edges[edge] = _RESULTS - result
        self._dirty.append(edge)

    def _check_fresh(self) -> None:
        # A function that loops over a Map or a set reads the columns of the entries that are known
        # so far. An entry that is found later is on none of its paths. If the table were kept,
        # `all(vote.is_valid for vote in self.votes)` would stay true for a state that differs only
        # by a new, invalid vote. So the table starts from scratch.
        entries = self._variables.entries
        if any(len(entries[name]) > count for name, count in self._scanned.items()):
            raise _Stale


def call_plainly(variables: Variables, tables: list[MemoTable], rows: Rows) -> list[Numbers]:
    """Call the function of each table for every row without caching, and return the results."""
    found = [np.empty(len(rows), np.int64) for _ in tables]
    for start in range(0, len(rows) if tables else 0, PLAIN_MAX):
        states = plain_states(variables, rows.table(start, start + PLAIN_MAX))
        for table, results in zip(tables, found, strict=True):
            some: list[int] = []
            try:
                some.extend(map(table.compute, states))
            except Exception:
                (row,) = rows.rows(np.array([start + len(some)]))
                with calling(table.name, variables, row):
                    raise
            results[start : start + len(some)] = some
    for table in tables:
        table.budget.record(len(rows))
    return found


def predicate_table(variables: Variables, name: str, holds: Callable[[Any], Any]) -> MemoTable:
    """Create a memo table for a predicate. Its results are 0 for false and 1 for true."""
    require_result(name, holds)
    return MemoTable(variables, name, lambda state: int(truth(name, holds(state))))


def require_result(name: str, holds: Callable[..., Any]) -> None:
    """Raise UsageError if a predicate lacks a return statement."""
    function = getattr(holds, "func", holds)  # unwrap a functools.partial
    if returns_nothing(getattr(function, "__code__", None)) and not isgeneratorfunction(function):
        raise UsageError(f"{name!r} must return a bool, but has no return statement")
