"""Refinement: the image of each state in an abstract specification, and the steps it allows.

Source: Abadi and Lamport, The Existence of Refinement Mappings, 1991.
"""

from collections.abc import Iterator
from typing import Any

import numpy as np

from quorate.errors import UsageError
from quorate.workbench.modelcheck.specs.memo import MemoTable, Rows, calling
from quorate.workbench.modelcheck.specs.variables import Row, Variables, untracked
from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.spec import (
    Action,
    FairnessCondition,
    Property,
    Spec,
    declared,
    fairness_of,
    initial_states,
    named_steps,
)

AbstractSteps = dict[int, set[FairnessCondition]]
"""Maps each successor of an abstract state to the fairness conditions that the step satisfies."""


class Refinement:
    """Checks one `refines` property. Abstract states are numbered as they are found.

    The table `images` maps each state to the number of its image, the abstract state that it stands
    for. `is_fair` says whether the abstract specification assumes any fairness, which must then be
    checked too.
    """

    def __init__(self, prop: Property, spec: Spec, variables: Variables) -> None:
        abstract = prop.abstract(spec) if callable(prop.abstract) else prop.abstract
        if not isinstance(abstract, Spec):
            raise UsageError(
                f"{prop.name!r} must refine an instance of a specification, got {abstract!r}"
            )
        self.name = prop.name
        self.abstract = type(abstract)
        self.is_fair = bool(fairness_of(self.abstract))
        self._mapping = prop.holds
        self._variables = variables
        self._actions = declared(self.abstract, Action)
        self._states: list[Spec] = []
        self._numbers: dict[Spec, int] = {}
        self._steps: dict[int, AbstractSteps] = {}
        self._initials = [self._number(state) for state in initial_states(abstract)]
        self.images = MemoTable(variables, prop.name, lambda state: self._number(self.image(state)))

    def image(self, state: Any) -> Spec:
        """Return the abstract state that a state stands for."""
        image = self._mapping(state)
        if not isinstance(image, self.abstract):
            raise UsageError(
                f"{self.name!r} must return a state of {self.abstract.__name__}, got {image!r}"
            )
        names = self.abstract.__variables__
        return self.abstract(**{name: untracked(getattr(image, name)) for name in names})

    def wrong_initials(self, rows: Rows) -> Numbers:
        """Return the indices of the rows whose image is not an initial abstract state."""
        return np.flatnonzero(~np.isin(self.images.of(rows), self._initials))

    def wrong_step(self, before: Rows, source: Numbers, after: Rows) -> int | None:
        """Return the index of the first step that the abstract specification forbids, or None.

        Step i leads from the row at `source[i]` in `before` to row i in `after`.
        """
        # Whether a step is allowed depends only on the two images, so one step is checked for each
        # pair of them. A step that leaves the image unchanged is always allowed: it is a stuttering
        # step of the abstract specification.
        old = self.images.of(before).take(source)
        new = self.images.of(after)
        _, firsts = np.unique(old * len(self._states) + new, return_index=True)
        for place in np.sort(firsts[old[firsts] != new[firsts]]).tolist():
            image = int(old[place])
            if image not in self._steps:
                self.explore(image, before.rows(source[place : place + 1])[0])
            if new[place] not in self._steps[image]:
                return int(place)
        return None

    def explore(self, image: int, row: Row) -> AbstractSteps:
        """Return the steps from the abstract state `image`.

        `row` is a state with that image, which is shown if an abstract action raises an exception.
        """
        if image not in self._steps:
            steps: AbstractSteps = {}
            with calling(self.abstract.__name__, self._variables, row):
                for condition, after in self._successors(self._states[image]):
                    conditions = steps.setdefault(self._number(after), set())
                    if condition is not None:
                        conditions.add(condition)
            steps.pop(image, None)
            self._steps[image] = steps
        return self._steps[image]

    def _successors(self, state: Spec) -> Iterator[tuple[FairnessCondition | None, Spec]]:
        for action in self._actions:
            for given in action.choices(state):
                for after in action.successors(state, given):
                    yield action.label(given).condition, after
        for label, after in named_steps(self.abstract, state):
            yield label.condition, after

    def _number(self, state: Spec) -> int:
        if not isinstance(state, self.abstract):
            raise UsageError(
                f"the actions of {self.abstract.__name__} must return states, got {state!r}"
            )
        number = self._numbers.setdefault(state, len(self._states))
        if number == len(self._states):
            self._states.append(state)
        return number
