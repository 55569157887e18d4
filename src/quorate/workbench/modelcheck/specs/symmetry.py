"""Symmetry: one state represents all that differ from it by a permutation of equivalent values."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from itertools import permutations, product
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.workbench.equal_values import map_parts
from quorate.workbench.modelcheck.specs.memo import MemoTable, Rows
from quorate.workbench.modelcheck.specs.successors import Actions
from quorate.workbench.modelcheck.specs.variables import Row
from quorate.workbench.modelcheck.state_table import Numbers, RowLayout

Renaming = dict[Any, Any]
Images = dict[int, tuple[int, list[int]]]
"""For one renaming, by column: the column of its image, and the image of each of its values."""

PERMUTATIONS_MAX = 5_040
SAMPLE = 20
"""How many states symmetry is verified on, before the search and again at its end."""


class Canonicalizer:
    """Permutations of the values in some sets, acting on columns.

    The representative of an orbit is its first state in the order of numbers, column by column.
    Further columns or values do not change that order.
    """

    def __init__(self, actions: Actions, sets: Sequence[Iterable[Hashable]]) -> None:
        self._actions = actions
        self._variables = actions.variables
        if any(isinstance(some, str) for some in sets):
            raise UsageError(
                f"symmetric must be a tuple of groups, got {sets!r}: write symmetric = (('a', "
                "'b'),)"
            )
        choices = [
            [dict(zip(some, other, strict=True)) for other in permutations(some)]
            for some in map(tuple, sets)
        ]
        if any(not isinstance(value, str) for some in choices for value in some[0]):
            raise UsageError(
                "symmetric values must be str, because a number could also be a count or an "
                f"index; got {sets!r}"
            )
        every = [{k: v for part in chosen for k, v in part.items()} for chosen in product(*choices)]
        if len(every) > PERMUTATIONS_MAX:
            raise UsageError(
                f"symmetric must have at most {PERMUTATIONS_MAX:,} permutations, got "
                f"{len(every):,}: use smaller groups"
            )
        self._renamings = every[1:]  # the first is the identity
        self._groups = [tuple(some[0]) for some in choices]
        self._images: list[Images] = [{} for _ in self._renamings]

    def canonical(self, columns: list[Numbers]) -> list[Numbers]:
        """The representatives of the orbits of some states."""
        best = columns
        for renaming, images in zip(self._renamings, self._images, strict=True):
            image = self._image(columns, renaming, images)
            zeros = np.zeros_like(columns[0])
            best = [*best, *[zeros] * (len(image) - len(best))]
            image += [zeros] * (len(best) - len(image))
            less = np.zeros(zeros.size, bool)
            equal = np.ones(zeros.size, bool)
            for mine, other in zip(best, image, strict=True):
                less |= equal & (other < mine)
                equal &= other == mine
            best = [np.where(less, other, mine) for mine, other in zip(best, image, strict=True)]
        return best

    def require_symmetric_actions(self, rows: list[Row]) -> None:
        """Raise UsageError unless the actions treat some states like their images."""
        for row in rows:
            own = self._after(row)
            for renaming, images in self._selected(self._is_swap):
                image = self._image([np.array([value]) for value in row], renaming, images)
                if self._after(tuple(int(column[0]) for column in image)) != own:
                    state = self._variables.state(self._variables.spec, row)
                    raise UsageError(
                        "actions must treat the values in `symmetric` alike, but the permutation "
                        f"{renaming} changes the successors of {state}"
                    )

    def require_symmetric_predicates(
        self, tables: Iterable[MemoTable], columns: list[Numbers]
    ) -> None:
        """Raise UsageError if a predicate distinguishes one of some states from an image of it.

        Trying every permutation of every state would cost as much as a search without symmetry. So
        every state is tried with the rotations of each group, which put each value in each place.
        That finds a predicate that singles out one value. A sample is also tried with all swaps.
        """
        self._compare_predicates(tables, columns, self._is_rotation)
        size = columns[0].size
        sample = np.linspace(0, size - 1, min(SAMPLE, size), dtype=np.int64)
        self._compare_predicates(tables, [each.take(sample) for each in columns], self._is_swap)

    def _selected(self, select: Callable[[Renaming], bool]) -> list[tuple[Renaming, Images]]:
        pairs = zip(self._renamings, self._images, strict=True)
        return [(renaming, images) for renaming, images in pairs if select(renaming)]

    def _is_swap(self, renaming: Renaming) -> bool:
        return len([old for old, new in renaming.items() if old != new]) == 2

    def _is_rotation(self, renaming: Renaming) -> bool:
        """Whether a renaming rotates one group, and leaves the others as they are."""
        images = ((group, tuple(renaming[value] for value in group)) for group in self._groups)
        (group, image), *others = [pair for pair in images if pair[0] != pair[1]]
        start = group.index(image[0])
        return not others and image == group[start:] + group[:start]

    def _compare_predicates(
        self,
        tables: Iterable[MemoTable],
        columns: list[Numbers],
        select: Callable[[Renaming], bool],
    ) -> None:
        said: list[Numbers] = []
        for renaming, images in [({}, {}), *self._selected(select)]:
            image = self._image(columns, renaming, images)
            fields = RowLayout(self._variables.sizes())
            rows = Rows(fields.pack(image), fields)
            found = [table.of(rows) for table in tables]
            said = said or found
            for table, before, now in zip(tables, said, found, strict=True):
                if (before != now).any():
                    raise UsageError(
                        f"{table.name!r} must treat the values in `symmetric` alike, but the "
                        f"permutation {renaming} changes its result: check without symmetry"
                    )

    def orbits(self, rows: list[Row]) -> list[Row]:
        """The representatives of the orbits of some rows, without zeros at the end."""
        width = max(map(len, rows), default=0)
        padded = np.array([(*row, *[0] * (width - len(row))) for row in rows], np.int64)
        found = zip(*(column.tolist() for column in self.canonical(list(padded.T))), strict=True)
        return [trimmed(row) for row in found]

    def _after(self, row: Row) -> set[Row]:
        after = [found for _, found in self._actions.after(row)]
        return set(self.orbits(after)) if after else set()

    def _image(
        self,
        columns: list[Numbers],
        renaming: Renaming,
        images: Images,
    ) -> list[Numbers]:
        """The columns of the states after a renaming."""
        found: dict[int, Numbers] = {}
        for column, (name, key) in enumerate(self._places()):
            if column == len(columns):
                break
            if column not in images:
                base = self._variables.bases[name]
                target = (
                    base if key is None else self._variables.entry(name, renamed(key, renaming))
                )
                images[column] = target, []
            target, table = images[column]
            for value in self._variables.columns[column].values[len(table) :]:
                table.append(self._variables.columns[target].number(renamed(value, renaming)))
            found[target] = np.array(table, np.int64).take(columns[column])
        zeros = np.zeros_like(columns[0])
        return [found.get(column, zeros) for column in range(max(max(found) + 1, len(columns)))]

    def _places(self) -> Iterator[tuple[str, Any]]:
        """For each column: its variable, and its key if it is an entry."""
        places: dict[int, tuple[str, Any]] = {}
        for name, base in self._variables.bases.items():
            places[base] = name, None
            places |= {c: (name, key) for key, c in self._variables.entries[name].items()}
        return (places[column] for column in sorted(places))


def renamed(value: Any, renaming: dict[Any, Any]) -> Any:
    """A value in which some texts are renamed."""
    if type(value) is str:
        return renaming.get(value, value)
    return map_parts(value, lambda item: renamed(item, renaming))


def trimmed(row: Row) -> Row:
    """A row without the zeros at its end, which represent entries found later."""
    end = len(row)
    while end and not row[end - 1]:
        end -= 1
    return row[:end]
