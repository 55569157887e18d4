"""Applies a world's symmetry to whole arrays of rows, with the same results as `Orbits.fold`."""

from collections.abc import Callable
from functools import partial

import numpy as np

from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.modelcheck.symmetry.group import Element
from quorate.workbench.modelcheck.symmetry.orbits import Orbits
from quorate.workbench.modelcheck.symmetry.representatives import (
    CellFunction,
    Representatives,
    Table,
    table_of,
)


class Canonicalizer:
    """Finds the representatives of the orbits of many rows at once."""

    def __init__(self, orbits: Orbits) -> None:
        self._orbits = orbits
        symmetry = orbits.symmetry
        weights = CellFunction(orbits.weights, len(symmetry.blocks), np.uint64)
        neighbours = {
            place: self._permutation(symmetry.exchange(group, block, block + 1))
            for place, (group, block) in enumerate(symmetry.blocks)
            if (group, block + 1) in symmetry.blocks
        }
        self._representatives = Representatives(
            lambda table: weights.of(table, orbits.process_states.sizes()), neighbours
        )

    def canonical(self, columns: list[Numbers]) -> list[Numbers]:
        """Replace each state in `columns` by the one that represents all states symmetric to it."""
        return self._representatives.of(table_of(columns, len(columns)))

    def _permutation(self, swap: Element) -> Callable[[Table], Table]:
        process_states = self._orbits.process_states
        values = CellFunction(partial(self._orbits.value, swap))
        # A swap is its own inverse, so the target of a column is also its source.
        process = self._orbits.symmetry.permutation(swap).process
        sources = [*process, *range(len(process), len(process_states.columns))]
        return lambda table: values.of(table, process_states.sizes())[:, :, 0].take(sources, axis=1)
