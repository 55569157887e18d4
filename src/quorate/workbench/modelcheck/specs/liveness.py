"""Checks properties about runs: whether every fair run gets from one kind of state to another."""

from __future__ import annotations

from typing import Any

import numpy as np
import numpy.typing as npt
from scipy.sparse import csr_array
from scipy.sparse.csgraph import breadth_first_order

from quorate.workbench.modelcheck.liveness.scc import Components
from quorate.workbench.modelcheck.liveness.state_graph import NOT_FAIR, StateGraph
from quorate.workbench.modelcheck.search import UNEXPLORED
from quorate.workbench.modelcheck.state_table import Numbers

Mask = npt.NDArray[np.bool_]


class SpecGraph(StateGraph):
    """The runs of a specification, as a graph of its states. Each fair action is a class."""

    def _class_of(self, process: int, label: Any) -> int:
        return self.label_of((label.name,)) if label.fair else NOT_FAIR

    def leaves(self, begins: Mask, ends: Mask) -> bool:
        """Whether a run can avoid `ends` until it leaves the states that are explored."""
        every = self.label
        self.label = np.where(self.target == UNEXPLORED, np.int32(NOT_FAIR), every)
        try:
            return self.avoiding(begins, ends) is not None
        finally:
            self.label = every

    def avoiding(self, begins: Mask, ends: Mask) -> tuple[list[int], int | None] | None:
        """A fair run that reaches one of `begins`, and from then on avoids `ends`; None if none.

        Returns its states, and the index from which it repeats itself; None if it stays put.
        """
        every = self.target
        starts = np.flatnonzero(begins & ~ends)
        outside = np.append(ends, True)  # UNEXPLORED is the last
        self.target = np.where(outside.take(every), np.int32(UNEXPLORED), every)
        try:
            order, parents = self._reached(starts)
            components = Components(self)
            fair = order[components.fair[components.of[order]]]
            for at in fair.tolist():
                lap = components.lap(at)
                if lap is not None:
                    return self._run(at, parents, lap)
            return None
        finally:
            self.target = every

    def _run(self, at: int, parents: Numbers, lap: tuple[int, ...]) -> tuple[list[int], int | None]:
        way = [at]
        while parents[way[-1]] < len(self):
            way.append(int(parents[way[-1]]))
        states = [*self._search.ancestry(way.pop()), *reversed(way)]
        loop = len(states) if lap else None
        return [*states, *(int(self.target[number]) for number in lap)], loop

    def _reached(self, starts: Numbers) -> tuple[Numbers, Numbers]:
        """The states reachable from `starts`, nearest first, and the predecessor of each state.

        The predecessor of a start is the number of states.
        """
        inside = self.target >= 0
        first = np.concatenate([[0], np.cumsum(inside)])[self.first]
        target = np.concatenate([self.target[inside], starts])
        links = csr_array(
            (np.ones(target.size, bool), target, np.append(first, target.size)),
            shape=(len(self) + 1,) * 2,
        )
        order, parents = breadth_first_order(links, len(self))
        return order[1:], parents
