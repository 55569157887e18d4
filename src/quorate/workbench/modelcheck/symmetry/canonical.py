"""Symmetry on whole arrays of rows: replaces each row by the representative of its orbit.

The images of a row with ascending signatures are the same for its whole orbit (group.py). Most rows
have no equal signatures, and so only one such image. They are permuted together, with a table for
each permutation and column. For the others, every permutation is tried. If there are more than
ORDER_MAX permutations, `Orbits` handles the rows one by one.
"""

from __future__ import annotations

from itertools import pairwise

import numpy as np
import numpy.typing as npt

from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.modelcheck.symmetry.group import Element, order_of
from quorate.workbench.modelcheck.symmetry.orbits import Orbits

ORDER_MAX = 720
_UNKNOWN = -1
_Table = npt.NDArray[np.int64]


class Canonicalizer:
    """Orbits, for the columns of many rows at once."""

    def __init__(self, orbits: Orbits) -> None:
        self._orbits = orbits
        self._symmetry = orbits.symmetry
        is_small = order_of(self._symmetry.groups) <= ORDER_MAX
        self._elements = list(self._symmetry.elements()) if is_small else []
        ends = np.cumsum([0, *map(len, self._symmetry.groups)])
        self._groups = [slice(start, end) for start, end in pairwise(ends.tolist())]
        blocks = len(self._symmetry.blocks)
        self._weights = [np.empty((blocks, 0), np.uint64) for _ in orbits.views.columns]
        self._tables: dict[tuple[Element, int], _Table] = {}

    def canonical(self, columns: list[Numbers]) -> list[Numbers]:
        """The representatives of the orbits of some rows."""
        if not self._elements:
            rows = zip(*(values.tolist() for values in columns), strict=True)
            folded = np.array([self._orbits.canonical(row) for row in rows], np.int64)
            return list(folded.reshape(-1, len(columns)).T)
        signatures = np.zeros((len(self._symmetry.blocks), columns[0].size), np.uint64)
        for column, values in enumerate(columns):
            signatures += self._weighed(column).take(values, axis=1)
        places, tied = self._places(signatures)
        images = [values.copy() for values in columns]
        codes = np.zeros(tied.size, np.int64)
        for place in places:
            codes *= len(places)
            codes += place
        codes[tied] = -1
        for code in np.unique(codes).tolist():
            some = np.flatnonzero(codes == code)
            mine = [values.take(some) for values in columns]
            if code < 0:
                mine = self._least(mine, signatures.take(some, axis=1))
            else:
                mine = self._images(self._element(places[:, some[0]]), mine)
            for values, image in zip(images, mine, strict=True):
                values[some] = image
        return images

    def _places(self, signatures: npt.NDArray[np.uint64]) -> tuple[Numbers, npt.NDArray[np.bool_]]:
        """The place of each block in ascending order of signatures, and whether two are equal."""
        places = np.empty(signatures.shape, np.int64)
        tied = np.zeros(signatures.shape[1], bool)
        for group in self._groups:
            mine = signatures[group]
            order = mine.argsort(axis=0, kind="stable")
            np.put_along_axis(places[group], order, np.arange(len(mine))[:, None], axis=0)
            ascending = np.take_along_axis(mine, order, axis=0)
            tied |= (ascending[1:] == ascending[:-1]).any(axis=0)
        return places, tied

    def _element(self, places: Numbers) -> Element:
        return tuple(tuple(places[group].tolist()) for group in self._groups)

    def _least(self, columns: list[Numbers], signatures: npt.NDArray[np.uint64]) -> list[Numbers]:
        """For each row, the smallest of its images with ascending signatures."""
        least = [np.full(values.size, np.iinfo(np.int64).max) for values in columns]
        for element in self._elements:
            ascends = np.ones(columns[0].size, bool)
            for group, places in zip(self._groups, element, strict=True):
                moved = signatures[group][np.argsort(places)]
                ascends &= (moved[1:] >= moved[:-1]).all(axis=0)
            some = np.flatnonzero(ascends)
            images = self._images(element, [values.take(some) for values in columns])
            less = np.zeros(some.size, bool)
            equal = np.ones(some.size, bool)
            for image, values in zip(images, least, strict=True):
                known = values.take(some)
                less |= equal & (image < known)
                equal &= image == known
            for image, values in zip(images, least, strict=True):
                values[some[less]] = image[less]
        return least

    def _images(self, element: Element, columns: list[Numbers]) -> list[Numbers]:
        if element == self._symmetry.identity:
            return columns
        process = self._symmetry.at(element).process
        images = columns.copy()
        for column, values in enumerate(columns):
            target = process[column] if column < len(process) else column
            images[target] = self._table(element, column, values).take(values)
        return images

    def _table(self, element: Element, column: int, values: Numbers) -> _Table:
        """The images of a column's values; complete at least for `values`."""
        size = len(self._orbits.views.columns[column].values)
        table = self._tables.get((element, column))
        if table is None or table.size < size:
            wider = np.full(2 * size, _UNKNOWN, np.int64)
            if table is not None:
                wider[: table.size] = table
            table = self._tables[element, column] = wider
        unknown = values[table.take(values) == _UNKNOWN]
        for value in np.unique(unknown).tolist():
            table[value] = self._orbits.value(element, column, value)
        return table

    def _weighed(self, column: int) -> npt.NDArray[np.uint64]:
        """The weights of the values of a column, for each block."""
        known = self._weights[column]
        size = len(self._orbits.views.columns[column].values)
        if known.shape[1] < size:
            more = [self._orbits.weights(column, value) for value in range(known.shape[1], size)]
            known = np.concatenate([known, np.array(more, np.uint64).T], axis=1)
            self._weights[column] = known
        return known
