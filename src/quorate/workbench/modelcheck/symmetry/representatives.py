"""Chooses the representatives of many states' orbits at once, for worlds and for specifications.

Trying every permutation on every state costs more than a search without symmetry. So each name gets
a signature, which sums up how the state uses that name, and the state is permuted until the
signatures ascend. Other orders are tried only among names with equal signatures.

Source: Ip and Dill, Better Verification Through Symmetry, FMSD 9(1/2) 1996.
"""

from collections.abc import Callable, Mapping
from typing import Any

import numpy as np
import numpy.typing as npt

from quorate.workbench.modelcheck.state_table import Numbers

Table = npt.NDArray[np.int32]
"""States as numbers: `table[state, column]`."""

CELLS_MAX = 1 << 18
"""The most numbers that are permuted at once, so that they stay in the CPU cache."""


def table_of(columns: list[Numbers], width: int) -> Table:
    """Convert the columns of some states to a table with `width` columns.

    Missing columns are filled with zeros. Any further columns must hold only zeros.
    """
    table = np.zeros((width, columns[0].size), np.int32)
    table[: len(columns)] = columns[:width]
    return np.ascontiguousarray(table.T)


def columns_in(table: Table) -> list[Numbers]:
    """Return the columns of a table."""
    return [*table.T.astype(np.int64, order="C")]


class CellFunction:
    """Applies a function of a column and a value's number to every cell of a table.

    The function returns `width` numbers of the type `dtype`, and is called once for each pair.
    """

    def __init__(
        self, function: Callable[[int, int], Any], width: int = 1, dtype: Any = np.int32
    ) -> None:
        self._function = function
        self._sizes: list[int] = []
        self._starts = np.zeros(0, np.int64)  # by column: the place of its first value
        self._results = np.zeros((0, width), dtype)
        self._is_known = np.zeros(0, bool)

    def of(self, table: Table, sizes: list[int]) -> Any:
        """Return the function's results, indexed by state and then by column.

        `sizes` holds the current number of values of each column.
        """
        if sizes != self._sizes:
            self._grow(sizes)
        cells = table + self._starts
        if not self._is_known.all():
            is_needed = np.zeros_like(self._is_known)
            is_needed[cells] = True
            new = np.flatnonzero(is_needed & ~self._is_known)
            columns = self._starts.searchsorted(new, "right") - 1
            results = map(
                self._function,
                columns.tolist(),
                (new - self._starts[columns]).tolist(),
                strict=False,
            )
            width = self._results.shape[1]
            self._results[new] = np.array([*results], self._results.dtype).reshape(-1, width)
            self._is_known[new] = True
        return self._results.take(cells, axis=0)

    def _grow(self, sizes: list[int]) -> None:
        starts = np.cumsum([0, *sizes[:-1]])
        shifts = np.repeat(starts[: len(self._sizes)] - self._starts, self._sizes)
        places = np.arange(shifts.size) + shifts
        results = np.zeros((sum(sizes), self._results.shape[1]), self._results.dtype)
        results[places] = self._results
        is_known = np.zeros(sum(sizes), bool)
        is_known[places] = self._is_known
        self._sizes, self._starts, self._results, self._is_known = sizes, starts, results, is_known


class Representatives:
    """Replaces states by the representatives of their orbits.

    `weights` returns, for each state, column and name, what the column adds to the signature of the
    name. `neighbours` maps the position of a name to the permutation that swaps that name with the
    next one.
    """

    def __init__(
        self, weights: Callable[[Table], Any], neighbours: Mapping[int, Callable[[Table], Table]]
    ) -> None:
        self._weights = weights
        self._neighbours = neighbours

    def of(self, table: Table) -> list[Numbers]:
        """Return the representatives of some states as columns. This overwrites `table`."""
        # A representative is always an image of the state, so states of different orbits are never
        # merged, however poor the signatures are. The reverse only saves work: signatures are
        # permuted along with their names, so all states of an orbit have the same images with
        # ascending signatures, and the least of those images is the representative.
        size = max(1, CELLS_MAX // table.shape[1])
        for start in range(0, len(table) if self._neighbours else 0, size):
            part = table[start : start + size]
            self._break_ties(part, self._sort(part))
        return columns_in(table)

    def _sort(self, table: Table) -> Any:
        """Permute each state in place so that its signatures ascend, and return the signatures."""
        signatures = np.einsum("scn->ns", self._weights(table))
        is_sorted = False
        while not is_sorted:
            is_sorted = True
            for place, swap in self._neighbours.items():
                left, right = signatures[place : place + 2]
                some = np.flatnonzero(left > right)
                if some.size:
                    is_sorted = False
                    table[some] = swap(table[some])
                    left[some], right[some] = right[some], left[some]
        return signatures

    def _break_ties(self, table: Table, signatures: Any) -> None:
        """Choose a canonical form for the states in which several names have equal signatures.

        Each such state is replaced by the smallest state that results from permuting those names.
        """
        ties = signatures[:-1] == signatures[1:]
        # Names with equal signatures are mostly alike in every way, such as nodes that have not
        # begun. A state that none of their swaps changes is its only such image.
        varies = np.zeros(len(table), bool)
        for place, swap in self._neighbours.items():
            some = np.flatnonzero(ties[place] & ~varies)
            if some.size:
                varies[some] = (swap(table[some]) != table[some]).any(axis=1)
        if varies.any():
            table[varies] = self._least_images(table[varies], ties[:, varies])

    def _least_images(self, table: Table, ties: npt.NDArray[np.bool_]) -> Table:
        """Return the least image of each state under swaps of neighbours with equal signatures."""
        numbers: dict[bytes, int] = {}
        parts: list[tuple[Table, npt.NDArray[np.bool_], Numbers]] = []

        def number(states: Table, tied: npt.NDArray[np.bool_]) -> Numbers:
            known = len(numbers)
            keys = states.view(f"V{states[0].nbytes}").ravel().tolist()
            found = np.array([numbers.setdefault(key, len(numbers)) for key in keys])
            distinct, places = np.unique(found, return_index=True)
            new = places[distinct >= known]
            if new.size:
                parts.append((states[new], tied[:, new], found[new]))
            return found

        # Find all images, and record which swap leads from which image to which.
        given = number(table, ties)
        links = []
        for states, tied, sources in parts:  # grows until no swap leads to a new state
            images = [
                (swap(states[some]), tied[:, some], sources[some])
                for place, swap in self._neighbours.items()
                if (some := np.flatnonzero(tied[place])).size
            ]
            after, still_tied, before = zip(*images, strict=True)
            links.append((np.hstack(before), number(np.vstack(after), np.hstack(still_tied))))

        # Rank the images, and propagate the least rank along the swaps.
        source, target = map(np.hstack, zip(*links, strict=True))
        every = np.vstack([states for states, _, _ in parts])
        order = np.lexsort(every.T[::-1])  # columns that are added later do not change this order
        least = np.argsort(order)
        while (least[target] < least[source]).any():
            np.minimum.at(least, source, least[target])
        found: Table = every[order[least[given]]]
        return found
