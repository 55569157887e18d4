"""The plain engine: states are expanded one by one."""

from __future__ import annotations

from collections.abc import Callable
from itertools import product
from typing import Any

from quorate.workbench.modelcheck.search import BEYOND, Reached, Search
from quorate.workbench.modelcheck.state_vector import Row


class PythonSearch(Search):
    """One search. `fold` may replace each state found by another one, or by None."""

    chunk = 1_024
    fold: Callable[[Row], Row | None] | None = None

    def __len__(self) -> int:
        return len(self._states)

    def rows(self, numbers: list[int]) -> list[Row]:
        return [self._states[number] for number in numbers]

    def columns(self, numbers: Any) -> list[Any]:
        import numpy as np  # which this engine can do without

        rows = np.array(self.rows(numbers.tolist()), np.int64)
        return list(rows.reshape(-1, len(self.views.columns)).T)

    def _start(self) -> None:
        self._states: list[Row] = []
        self._parents: list[int] = []
        self._numbers: dict[Row, int] = {}
        if self._orbits is not None:
            self.fold = self._orbits.canonical
        for row in self.initials:
            self._add(row, len(self))

    def _expand(self, start: int, end: int) -> None:
        counts: list[int] = []
        targets: list[int] = []
        taken: list[int] = []
        for number in range(start, end):
            row = self._states[number]
            before = len(targets)
            for each, after in self.views.successors(row):
                targets.append(self._add(after, number))
                taken.append(each)
                self._transitions += not self.views.taken[each][1].again
            counts.append(len(targets) - before)
            if self.judge.judges_rest:
                self._judge_rest(number, row)
        if self.kept is not None:
            self.kept.append((counts, targets, taken))

    def parent(self, number: int) -> int:
        return self._parents[number]

    def _add(self, found: Row, parent: int) -> int:
        row = found if self.fold is None else self.fold(found)
        if row is None:
            return BEYOND
        number = self._numbers.setdefault(row, len(self._states))
        if number == len(self._states):
            self._states.append(row)
            self._parents.append(parent)
            name = Reached(number, row)
            self.judge.see(name, self.views.locals(row), self.views.observers(row))
        return number

    def _judge_rest(self, number: int, row: Row) -> None:
        count = self.views.processes
        for views in product(*(self.views.ends(p, view) for p, view in enumerate(row[:count]))):
            rest = (*views, *row[count:])
            if self.views.rests(rest):
                name = Reached(number, rest)
                self.judge.rest(name, self.views.locals(rest), self.views.observers(rest))
