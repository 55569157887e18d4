"""The plain engine: states are expanded one by one."""

from collections.abc import Callable
from itertools import product
from typing import Any

from quorate.workbench.modelcheck.search import UNEXPLORED, Search, StateRef
from quorate.workbench.modelcheck.state_vector import Row


class PythonSearch(Search):
    """A search that keeps its states as tuples. It is the reference for the numpy engine.

    `fold` may replace each state found by another one, or leave it out by returning None.
    """

    chunk = 1_024
    fold: Callable[[Row], Row | None] | None = None

    def __len__(self) -> int:
        return len(self._states)

    def rows(self, numbers: list[int]) -> list[Row]:
        return [self._states[number] for number in numbers]

    def columns(self, numbers: Any) -> list[Any]:
        import numpy as np  # imported here, because the search itself runs without numpy

        rows = np.array(self.rows(numbers.tolist()), np.int64)
        return list(rows.reshape(-1, len(self.process_states.columns)).T)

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
            if not self._explores(number, row):
                counts.append(0)
                continue
            before = len(targets)
            for label, after in self.process_states.successors(row):
                targets.append(self._add(after, number))
                taken.append(label)
                self._transitions += not self.process_states.taken[label][1].is_duplicate
            counts.append(len(targets) - before)
            if self.evaluator.checks_rest:
                self._check_rest(number, row)
        if self.kept is not None:
            self.kept.append((counts, targets, taken))

    def _explores(self, number: int, row: Row) -> bool:
        bound = self.bound
        if bound is None or bound.contains(
            self.process_states.locals(row), self.process_states.observers(row)
        ):
            return True
        bound.cut.append(number)
        return False

    def parent(self, number: int) -> int:
        return self._parents[number]

    def _add(self, found: Row, parent: int) -> int:
        row = found if self.fold is None else self.fold(found)
        if row is None:
            return UNEXPLORED
        number = self._numbers.setdefault(row, len(self._states))
        if number == len(self._states):
            self._states.append(row)
            self._parents.append(parent)
            name = StateRef(number, row)
            self.evaluator.check_state(
                name, self.process_states.locals(row), self.process_states.observers(row)
            )
        return number

    def _check_rest(self, number: int, row: Row) -> None:
        count = self.process_states.processes
        for process_states in product(
            *(
                self.process_states.ends(p, process_state)
                for p, process_state in enumerate(row[:count])
            )
        ):
            rest = (*process_states, *row[count:])
            if self.process_states.rests(rest):
                name = StateRef(number, rest)
                self.evaluator.check_at_rest(
                    name, self.process_states.locals(rest), self.process_states.observers(rest)
                )
