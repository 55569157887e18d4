"""Finds fair runs of a specification that never do what a liveness property asks for.

Every infinite run ends up in one strongly connected component. A run may also stay in one state
forever, so a single state is a component too. A weak condition rules out a component if it is
enabled in all of its states, but satisfied by none of its steps. A strong condition that no step
satisfies rules out only the states in which it is enabled; the rest is split into components again.
Source: Emerson and Lei, Modalities for Model Checking: Branching Time Logic Strikes Back, 1987.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np
import numpy.typing as npt
from scipy.sparse import csr_array
from scipy.sparse.csgraph import breadth_first_order, connected_components

from quorate.workbench.modelcheck.liveness.scc import sorted_distinct
from quorate.workbench.modelcheck.search import UNEXPLORED
from quorate.workbench.modelcheck.specs.refinement import Refinement
from quorate.workbench.modelcheck.specs.search import SpecSearch
from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.spec import Fairness, Property, PropertyKind

Mask = npt.NDArray[np.bool_]
Integers = npt.NDArray[np.signedinteger[Any]]
NOT_FAIR = -1


class BadRuns(NamedTuple):
    """A set of runs that violate a property.

    Such a run reaches one of the states `begins`. From there on, it stays in the states `stays`,
    takes only `steps`, and returns to `visits` again and again. A mask of None stands for all
    states or steps. `reason` says what is wrong with the run, if the kind of property does not.
    """

    begins: Mask | None = None
    stays: Mask | None = None
    visits: Mask | None = None
    steps: Mask | None = None
    reason: str = ""


class Lasso(NamedTuple):
    """An infinite run, whose `states` repeat from the index `loop` on.

    If `loop` is None, the run stays in its last state forever.
    """

    states: list[int]
    loop: int | None


class SpecGraph:
    """The graph of all states of a specification, in arrays with one entry for each step."""

    def __init__(self, search: SpecSearch) -> None:
        assert search.kept is not None
        counts, target, label = (
            np.concatenate(column) for column in zip(*search.kept, strict=True)
        )
        search.kept = None  # frees as much memory as the arrays take
        self._search = search
        self._size = len(search)
        source = np.repeat(np.arange(self._size, dtype=np.int32), counts)

        labels = search.spec_states.actions.labels
        conditions = list(dict.fromkeys(label.condition for label in labels if label.condition))
        numbers = {condition: number for number, condition in enumerate(conditions)}
        by_label = [numbers.get(label.condition, NOT_FAIR) for label in labels]
        condition = np.array(by_label, np.int32).take(label)
        self._conditions = len(conditions) or 1
        self._is_strong = np.array(
            [condition.fairness is Fairness.STRONG for condition in conditions], bool
        )

        inside = target != UNEXPLORED
        self._source = source[inside]
        self._target = target[inside]
        self._condition = condition[inside]
        # A step that leaves the bound is not in the graph, but still counts as enabled. Otherwise a
        # run that stops at the bound would look fair, and be reported as a violation although the
        # specification would go on. `has_cut_run` finds such runs, so that the verdict is not
        # "holds" either.
        self._enabled = self._pairs(source, condition)
        self._enabled_inside = self._enabled
        if not inside.all():
            self._enabled_inside = self._pairs(self._source, self._condition)

    def _pairs(self, owner: Integers, condition: Integers) -> Numbers:
        """Encode each distinct pair of a state (or component) and a condition as one number."""
        fair = condition != NOT_FAIR
        return sorted_distinct(owner[fair].astype(np.int64) * self._conditions + condition[fair])

    def violating(self, prop: Property) -> BadRuns:
        """Return the runs that violate a liveness property."""
        asks = None if prop.source is None else self._search.where(prop.name, prop.source)
        fails = ~self._search.where(prop.name, prop.holds)
        if prop.kind is PropertyKind.EVENTUALLY_ALWAYS:
            return BadRuns(visits=fails)
        if prop.kind is PropertyKind.ALWAYS_EVENTUALLY:
            return BadRuns(stays=fails)
        if asks is not None:
            return BadRuns(asks, fails)
        return BadRuns(np.arange(self._size) < len(self._search.initials), fails)

    def unfair_for(self, refinement: Refinement) -> Iterator[BadRuns]:
        """Yield the runs that violate each fairness condition of the abstract specification.

        There is one `BadRuns` for each condition. It describes runs of the concrete specification.
        """
        images, examples, image = np.unique(
            self._search.results(refinement.images), return_index=True, return_inverse=True
        )
        rows = self._search.rows(examples.tolist())
        steps = [refinement.explore(*pair) for pair in zip(images.tolist(), rows, strict=True)]
        enabled = [{condition for some in step.values() for condition in some} for step in steps]

        pairs, pair = np.unique(
            image.take(self._source) * images.size + image.take(self._target), return_inverse=True
        )
        satisfied = [
            steps[before].get(int(images[after]), ())
            for before, after in zip(*np.divmod(pairs, images.size), strict=True)
        ]

        for condition in sorted({condition for some in enabled for condition in some}):
            able = np.array([condition in some for some in enabled], bool).take(image)
            others = np.array([condition not in some for some in satisfied], bool).take(pair)
            reason = f"{condition.name} of {refinement.abstract.__name__} is fair, but not taken"
            if condition.fairness is Fairness.STRONG:
                yield BadRuns(visits=able, steps=others, reason=reason)
            else:
                yield BadRuns(stays=able, steps=others, reason=reason)

    def fair_run(self, runs: BadRuns) -> Lasso | None:
        """Return a fair run among the violating runs that `runs` describes, or None."""
        return self._find(runs, self._enabled)

    def has_cut_run(self, runs: BadRuns) -> bool:
        """Return whether `runs` contains a fair run if steps out of `within` count as disabled.

        The result is False if that bound disables no fair action in any state.
        """
        is_cut = self._enabled_inside.size < self._enabled.size
        return is_cut and self._find(runs, self._enabled_inside) is not None

    def _find(self, runs: BadRuns, enabled: Numbers) -> Lasso | None:
        stays = np.ones(self._size, bool) if runs.stays is None else runs.stays
        steps = stays.take(self._source) & stays.take(self._target)
        if runs.steps is not None:
            steps &= runs.steps

        starts = np.flatnonzero(stays if runs.begins is None else stays & runs.begins)
        order, parents = self._reach(starts, steps)
        alive = np.zeros(self._size, bool)
        alive[order] = True

        component, alive = self._fair_components(alive, steps, enabled)
        ends = order[(alive if runs.visits is None else alive & runs.visits).take(order)]
        if not ends.size:
            return None

        first, *rest = self._path(parents, int(ends[0]))
        stem = [*self._search.ancestry(first), *rest]
        inside = component == component[stem[-1]]
        steps &= inside.take(self._source) & inside.take(self._target)
        lap = self._lap(stem[-1], inside, steps, enabled)
        return Lasso([*stem, *lap], len(stem) if lap else None)

    def _fair_components(self, alive: Mask, steps: Mask, enabled: Numbers) -> tuple[Numbers, Mask]:
        """Find the strongly connected components in which a fair run can stay forever.

        Returns the component of each state, and a mask of the `alive` states in such components.
        """
        state, condition = np.divmod(enabled, self._conditions)
        while True:
            steps = steps & alive.take(self._source) & alive.take(self._target)
            links = self._links(self._source[steps], self._target[steps])
            component = connected_components(links, connection="strong")[1].astype(np.int64)
            inner = steps & (component.take(self._source) == component.take(self._target))
            satisfied = self._pairs(component.take(self._source[inner]), self._condition[inner])
            pair = component.take(state) * self._conditions + condition
            starved = alive.take(state) & ~np.isin(pair, satisfied)

            strong = self._is_strong.take(condition)
            weak, states = np.unique(pair[starved & ~strong], return_counts=True)
            owner = weak // self._conditions
            unfair = owner[states == np.bincount(component).take(owner)]
            alive = alive & ~np.isin(component, unfair)

            avoided = state[starved & strong & alive.take(state)]
            if not avoided.size:
                return component, alive
            # Dropping the whole component would lose violations: a smaller cycle within it, on
            # which the strong condition is never enabled, is fair. So only the states that enable
            # the condition are dropped, and the rest is split again.
            alive[avoided] = False

    def _lap(self, start: int, inside: Mask, steps: Mask, enabled: Numbers) -> list[int]:
        """Return the states of a fair cycle from `start` within the fair component `inside`.

        The result is empty if staying in `start` forever is fair.
        """
        state, condition = np.divmod(enabled, self._conditions)
        way = [start]
        taken: set[int] = set()
        while True:
            lap = way + self._walk(way[-1], np.arange(self._size) == start, steps)
            visited = np.unique(lap)
            able, states = np.unique(condition[np.isin(state, visited)], return_counts=True)
            required = able[self._is_strong.take(able) | (states == visited.size)].tolist()
            unmet = next(
                (requirement for requirement in required if requirement not in taken), None
            )
            if unmet is None:
                return lap[1:]

            # Take a step that satisfies the unmet condition. If the component has no such step, the
            # condition must be weak, and the cycle visits a state that disables it instead.
            satisfying = steps & (self._condition == unmet)
            goal = np.zeros(self._size, bool)
            if satisfying.any():
                goal[self._source[satisfying]] = True
                way += self._walk(way[-1], goal, steps)
                way.append(int(self._target[satisfying & (self._source == way[-1])][0]))
                taken.add(unmet)
            else:
                goal[state[condition == unmet]] = True
                way += self._walk(way[-1], inside & ~goal, steps)

    def _walk(self, start: int, goal: Mask, steps: Mask) -> list[int]:
        """Return the states after `start` on a shortest path to one of `goal`."""
        order, parents = self._reach(np.array([start]), steps)
        return self._path(parents, int(order[goal.take(order)][0]))[1:]

    def _path(self, parents: Numbers, end: int) -> list[int]:
        path = [end]
        while parents[path[-1]] < self._size:
            path.append(int(parents[path[-1]]))
        return path[::-1]

    def _reach(self, starts: Numbers, steps: Mask) -> tuple[Numbers, Numbers]:
        """Return the states reachable from `starts`, nearest first, and each state's parent.

        The parent of each start is an artificial root, whose number is the number of states.
        """
        source = np.append(self._source[steps], np.full(starts.size, self._size, np.int32))
        target = np.append(self._target[steps], starts.astype(np.int32))
        order, parents = breadth_first_order(self._links(source, target, 1), self._size)
        return order[1:], parents

    def _links(self, source: Numbers, target: Numbers, more_states: int = 0) -> csr_array:
        # A matrix that is built from coordinate pairs has no duplicate entries. With duplicates,
        # the search for components in scipy 1.17 never returns.
        shape = (self._size + more_states,) * 2
        return csr_array((np.ones(source.size, bool), (source, target)), shape=shape)
