"""Symmetry: one state represents all that differ from it by a permutation of equivalent values."""

import enum
import zlib
from collections.abc import Collection, Hashable, Iterable, Sequence
from itertools import chain, combinations, pairwise
from math import factorial, prod
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.kernel.maps import Map
from quorate.kernel.records import field_names
from quorate.workbench.equal_values import ATOMS, map_parts
from quorate.workbench.modelcheck.specs.memo import MemoTable, Rows
from quorate.workbench.modelcheck.specs.successors import Actions
from quorate.workbench.modelcheck.specs.variables import ABSENT, Row, Variables
from quorate.workbench.modelcheck.state_table import Numbers, RowLayout
from quorate.workbench.modelcheck.symmetry.representatives import (
    CellFunction,
    Representatives,
    Table,
    columns_in,
    table_of,
)

PERMUTATIONS_MAX = 5_040
SAMPLE = 20
"""How many states symmetry is verified on, before the search and again at its end."""


class _Permutation:
    """A renaming of interchangeable values that can be applied to many states at once."""

    def __init__(self, variables: Variables, renaming: dict[str, str]) -> None:
        self.renaming = renaming
        self._variables = variables
        self._targets: list[int] = []  # by column: the column of its image
        self._values = CellFunction(self._image_of_value)

    def add_columns(self) -> None:
        """Find the column to which the renaming maps each column, and create it if necessary."""
        variables = self._variables
        for column in range(len(self._targets), len(variables.columns)):
            name, key = variables.places[column]
            is_entry = key is not ABSENT
            target = variables.entry(name, renamed(key, self.renaming)) if is_entry else column
            self._targets.append(target)

    def image(self, table: Table) -> Table:
        """Apply the renaming to every state in `table`, and return the renamed states.

        `table` must include all known columns, and the columns to which the renaming maps them.
        """
        self.add_columns()
        values: Table = self._values.of(table, self._variables.sizes())[:, :, 0]
        return values.take(np.argsort(self._targets), axis=1)

    def _image_of_value(self, column: int, number: int) -> int:
        columns = self._variables.columns
        value = renamed(columns[column].values[number], self.renaming)
        return columns[self._targets[column]].number(value)


class Canonicalizer:
    """Maps the states of a specification to canonical forms, for symmetry reduction.

    States get the same form if they differ only by a permutation of the values within each group in
    `sets`.
    """

    def __init__(self, actions: Actions, sets: Sequence[Iterable[Hashable]]) -> None:
        self._actions = actions
        self._variables = actions.variables
        groups = _validated_groups(sets)
        self._names = [*chain.from_iterable(groups)]
        self._marks = {name: f"<{at}>" for at, group in enumerate(groups) for name in group}

        self._swaps = {
            (one, other): _Permutation(self._variables, {one: other, other: one})
            for group in groups
            for one, other in combinations(group, 2)
        }
        # The swaps of neighbours, by the place of the first in `_names`. They generate all others.
        self._neighbours = {
            place: self._swaps[pair]
            for place, pair in enumerate(pairwise(self._names))
            if pair in self._swaps
        }

        weights = CellFunction(self._weigh, len(self._names))
        self._representatives = Representatives(
            lambda table: weights.of(table, self._variables.sizes()),
            {place: swap.image for place, swap in self._neighbours.items()},
        )
        self._rotations = [
            _Permutation(self._variables, dict(zip(group, group[by:] + group[:by], strict=True)))
            for group in groups
            for by in range(1, len(group))
        ]

    def canonical(self, columns: list[Numbers]) -> list[Numbers]:
        """Replace each state in `columns` by the one that represents all states symmetric to it."""
        return self._representatives.of(self._table(columns))

    def orbits(self, rows: list[Row]) -> list[Row]:
        """Return the canonical form of each row under symmetry, without trailing zeros."""
        found = self.canonical(columns_of(rows)) if rows else []
        return [trimmed(row) for row in zip(*(column.tolist() for column in found), strict=True)]

    def require_symmetric_actions(self, rows: list[Row]) -> None:
        """Raise UsageError if swapping two values in one of these states changes its successors.

        Successors are compared up to symmetry.
        """
        # The search expands only representatives. If an action favours the value "a", then a state
        # in which "b" plays the part of "a" has other successors, and nothing would explore those.
        table = self._table(columns_of(rows))
        states = [*map(trimmed, map(tuple, table.tolist()))]
        images = {
            swap: [*map(trimmed, map(tuple, swap.image(table).tolist()))]
            for swap in self._swaps.values()
        }

        after = self._orbits_after([*dict.fromkeys(chain(states, *images.values()))])
        for swap, swapped in images.items():
            for row, image in zip(states, swapped, strict=True):
                if after[row] != after[image]:
                    state = self._variables.state(self._variables.spec, row)
                    raise UsageError(
                        "actions must treat the values in `symmetric` alike, but the permutation "
                        f"{swap.renaming} changes the successors of {state}"
                    )

    def require_symmetric_predicates(
        self, tables: Collection[MemoTable], columns: list[Numbers]
    ) -> None:
        """Raise UsageError if permuting the symmetric values changes the result of a predicate.

        The predicates in `tables` are tested on the states in `columns`.

        Trying every permutation of every state would cost as much as a search without symmetry. So
        every state is tried with the rotations of each group, which put each value in each place.
        That finds a predicate that singles out one value. A sample is also tried with all swaps.
        """
        size = columns[0].size
        places = np.linspace(0, size - 1, min(SAMPLE, size), dtype=np.int64)
        sample = [column.take(places) for column in columns]
        for some, permutations in ((columns, self._rotations), (sample, self._swaps.values())):
            expected = {table: table.of(self._packed(some)) for table in tables}
            for permutation in permutations if expected else ():
                images = self._packed(columns_in(permutation.image(self._table(some))))
                for table, results in expected.items():
                    if (table.of(images) != results).any():
                        raise _asymmetry(table, f"the permutation {permutation.renaming}")

    def require_same_result(self, table: MemoTable, row: Row, image: Row) -> None:
        """Raise UsageError if a predicate differs between `row` and its permuted copy `image`."""
        one, other = table.of(self._packed(columns_of([row, image])))
        if one != other:
            raise _asymmetry(table, "a permutation")

    def _packed(self, columns: list[Numbers]) -> Rows:
        fields = RowLayout(self._variables.sizes())
        return Rows(fields.pack(columns[: len(fields.bits)]), fields)

    def _orbits_after(self, rows: list[Row]) -> dict[Row, set[Row]]:
        """Return the successors of each row, in their canonical form under symmetry."""
        packed = self._packed(columns_of(rows))
        steps = [
            (row, self._actions.applied(row, outcome))
            for table in self._actions.tables
            for row, result in zip(rows, table.of(packed).tolist(), strict=True)
            for outcome in self._actions.results[result]
        ]
        found: dict[Row, set[Row]] = {row: set() for row in rows}
        for (row, _), orbit in zip(steps, self.orbits([after for _, after in steps]), strict=True):
            found[row].add(orbit)
        return found

    def _table(self, columns: list[Numbers]) -> Table:
        """Convert `columns` to a table of states that is wide enough to be permuted.

        Renaming a key moves its entry to another column, so all such columns are created first.
        """
        width = 0
        while width < len(self._variables.columns):
            width = len(self._variables.columns)
            for swap in self._neighbours.values():
                swap.add_columns()
        return table_of(columns, width)

    def _weigh(self, column: int, number: int) -> list[int]:
        """Return, for each symmetric name, a hash of how one value of `column` uses that name.

        `number` identifies the value. The hash is 0 if neither the value nor the column's key
        contains the name. Names are sorted by the sums of these hashes to find a canonical state.
        """
        value = self._variables.columns[column].values[number]
        if value is ABSENT:  # or else signatures would change whenever a column is added
            return [0] * len(self._names)
        cell = (*self._variables.places[column], value)
        anonymous = _pattern(cell, self._marks)
        patterns = (_pattern(cell, self._marks | {name: "<this>"}) for name in self._names)
        return [
            0 if pattern == anonymous else zlib.crc32(pattern.encode()) >> 1 for pattern in patterns
        ]


def _validated_groups(sets: Sequence[Iterable[Hashable]]) -> list[tuple[str, ...]]:
    if any(isinstance(some, str) for some in sets):
        raise UsageError(
            f"symmetric must be a tuple of groups, got {sets!r}: write symmetric = (('a', 'b'),)"
        )
    groups: list[Any] = [tuple(some) for some in sets]
    names = [*chain.from_iterable(groups)]
    if not all(isinstance(name, str) for name in names):
        raise UsageError(
            "symmetric values must be str, because a number could also be a count or an "
            f"index; got {sets!r}"
        )
    if len({*names}) < len(names):
        raise UsageError(f"symmetric must name each value only once, got {sets!r}")
    permutations = prod(factorial(len(group)) for group in groups)
    if permutations > PERMUTATIONS_MAX:
        raise UsageError(
            f"symmetric must have at most {PERMUTATIONS_MAX:,} permutations, got "
            f"{permutations:,}: use smaller groups"
        )
    return groups


def _asymmetry(table: MemoTable, permutation: str) -> UsageError:
    return UsageError(
        f"{table.name!r} must treat the values in `symmetric` alike, but {permutation} changes its "
        "result: check without symmetry"
    )


def _pattern(value: Any, marks: dict[str, str]) -> str:
    """Format a value as a string, with the names in `marks` replaced by their marks.

    Sets and maps are sorted after the replacement, so that their order cannot reveal the names.
    """
    if type(value) in ATOMS or isinstance(value, enum.Enum):
        return marks[value] if type(value) is str and value in marks else repr(value)
    if isinstance(value, frozenset | Map):
        members = value.items() if isinstance(value, Map) else value
        return f"{{{','.join(sorted(_pattern(member, marks) for member in members))}}}"
    parts = value if isinstance(value, tuple) else (getattr(value, n) for n in field_names(value))
    return f"{type(value).__name__}({','.join(_pattern(part, marks) for part in parts)})"


def columns_of(rows: list[Row]) -> list[Numbers]:
    """Convert rows to columns. Rows that predate some columns are padded with zeros."""
    width = max(1, *map(len, rows))
    return [*np.array([(*row, *[0] * (width - len(row))) for row in rows], np.int64).T]


def renamed(value: Any, renaming: dict[Any, Any]) -> Any:
    """Return a copy of a value in which strings at any depth are replaced as `renaming` says."""
    if type(value) is str:
        return renaming.get(value, value)
    return map_parts(value, lambda item: renamed(item, renaming))


def trimmed(row: Row) -> Row:
    """Return a row without the zeros at its end, which represent entries found later."""
    end = len(row)
    while end and not row[end - 1]:
        end -= 1
    return row[:end]
