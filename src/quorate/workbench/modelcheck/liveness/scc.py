"""Strongly connected components of a graph of states, and the fair runs that stay in them.

Consider a run that visits every state and transition of a component over and over. It is fair if
each class of events either happens somewhere in the component, or is impossible somewhere in it.
Otherwise, no run that stays in the component is fair. A state without successors is a component
like any other.
Source: Manna and Pnueli, Temporal Verification of Reactive Systems: Safety, 1995, section 5.5.
"""

from collections import deque
from typing import Any

import msgspec
import numpy as np
from scipy.sparse import csr_array
from scipy.sparse.csgraph import connected_components

from quorate.workbench.modelcheck.liveness.ballot_folding import BallotFolding
from quorate.workbench.modelcheck.liveness.state_graph import NOT_FAIR, Int32s, Mask, StateGraph
from quorate.workbench.modelcheck.state_table import BLOCK, Numbers

FOLDED_SEARCH_MAX = 100_000  # pairs (state, obligations) for each part of a lap


class Lasso(msgspec.Struct, frozen=True):
    """An infinite run, as transitions of a graph.

    `stem` leads to the state `at`; `cycle` leads from there back to it, forever. If `cycle` is
    empty, the run stays in that state.
    """

    at: int
    stem: tuple[int, ...]
    cycle: tuple[int, ...]


class Components:
    """The strongly connected components of a graph, and which of them are fair.

    If `ballots` is given, round numbers are shifted between states, so the same event can have
    different labels. Every component is then marked as fair, and fairness is tested only when `lap`
    searches for a cycle.
    """

    def __init__(self, graph: StateGraph, ballots: BallotFolding | None = None) -> None:
        self.graph = graph
        self._ballots = ballots
        self.component_of, self.count = _components(graph)
        self.fair: Mask = np.ones(self.count, dtype=bool)
        self._resent = (
            graph.sent_within(self.component_of) if graph.losable.any() else np.empty(0, np.int64)
        )
        if ballots is None:
            self._mark_unfair()
        self._enabled: dict[int, frozenset[int]] = {}

    def _is_required(self, here: Int32s, label: Int32s) -> Mask:
        """Return whether fairness requires each event `label[i]` in the component `here[i]`.

        A delivery that may be lost is required only if the message is sent over and over.
        """
        required: Mask = label != NOT_FAIR
        losable = np.flatnonzero(self.graph.losable.take(label))
        sent = here[losable].astype(np.int64) * len(self.graph.classes) + label[losable]
        required[losable] = np.isin(sent, self._resent)
        return required

    def _mark_unfair(self) -> None:
        """Mark a component as unfair if a required event is always enabled but never taken."""
        graph = self.graph
        classes = len(self.graph.classes) or 1
        size = np.bincount(self.component_of, minlength=self.count)
        states, labels = graph.waiting
        required_here = self._is_required(self.component_of.take(states), labels)
        able = [states[required_here] * classes + labels[required_here]]
        served = [np.empty(0, np.int64)]

        for start in range(0, len(graph), BLOCK):
            first = graph.first[start : start + BLOCK + 1]
            part = slice(first[0], first[-1])
            place = np.repeat(np.arange(first.size - 1), np.diff(first))
            here = self.component_of.take(start + place)
            target = graph.target[part]
            label = graph.label[part]
            required = self._is_required(here, label)
            stays = required & (target >= 0) & (self.component_of.take(target) == here)

            # Most components are single states that some event must leave; handle these first.
            alone = size.take(self.component_of[start : start + BLOCK]) == 1
            leaves = required & ~stays & alone.take(place) & graph.is_single.take(label)
            self.fair[here[leaves]] = False
            settled = np.zeros(alone.size, bool)
            settled[place[leaves]] = True

            required &= ~settled.take(place)
            stays &= required
            able.append(sorted_distinct((start + place[required]) * classes + label[required]))
            served.append(sorted_distinct(here[stays].astype(np.int64) * classes + label[stays]))

        enabled = np.concatenate(able)
        pair, states = np.unique(
            self.component_of[enabled // classes].astype(np.int64) * classes + enabled % classes,
            return_counts=True,
        )
        # A component is discarded only if some event is enabled in all of its states and happens on
        # none of its transitions. Every run that stays there, on whichever smaller cycle, then
        # starves that event, so no fair run is lost. Under strong fairness this would not be
        # enough; see `specs/liveness.py`.
        always = pair[states == size[pair // classes]]
        self.fair[always[~np.isin(always, np.concatenate(served))] // classes] = False

    def lasso(self, start: int) -> Lasso | None:
        """Return a fair run that visits `start` again and again, or None if none is found."""
        cycle = self.lap(start)
        return None if cycle is None else Lasso(start, tuple(self.graph.path(start)[1]), cycle)

    def lap(self, start: int) -> tuple[int, ...] | None:
        """Return the transitions of a fair cycle through `start`, or None if none is found.

        Each class of events that is enabled in `start` is an *obligation*. The cycle meets an
        obligation by taking such an event, or by passing a state in which the class is disabled.
        """
        at = start
        obligations = self._enabled_in(start)
        lap: list[int] = []
        while obligations:
            found = self._path_to_obligation(at, obligations)
            if found is None:
                return None
            part, at, obligations = found
            lap += part
        back = self._path_back(at, start)
        return None if back is None else (*lap, *back)

    def _path_to_obligation(
        self, at: int, obligations: frozenset[int]
    ) -> tuple[list[int], int, frozenset[int]] | None:
        """Find a shortest path from the state `at` that meets one of the obligations.

        Returns the path's transitions, its last state and the remaining obligations, or None.
        """
        parents: dict[Any, tuple[Any, int]] = {}
        queue = deque([(at, obligations)])
        seen = {(at, obligations)}
        while queue and (self._ballots is None or len(seen) < FOLDED_SEARCH_MAX):
            here = queue.popleft()
            for number, target, label in self._transitions_in_component(here[0]):
                there = target, self._remaining_obligations(number, target, label, here[1])
                if len(there[1]) < len(here[1]):
                    return [*_path_from_parents(parents, here), number], *there
                if there not in seen:
                    seen.add(there)
                    parents[there] = here, number
                    queue.append(there)
        return None

    def _path_back(self, at: int, start: int) -> list[int] | None:
        """Return a shortest path from `at` to `start` within their component, or None."""
        parents: dict[Any, tuple[Any, int]] = {}
        queue = deque([at])
        seen = {at}
        while queue:
            here = queue.popleft()
            if here == start:
                return _path_from_parents(parents, here)
            for number, target, _ in self._transitions_in_component(here):
                if target not in seen:
                    seen.add(target)
                    parents[target] = here, number
                    queue.append(target)
        return None

    def _transitions_in_component(self, at: int) -> list[tuple[int, int, int]]:
        """Return the transitions of a state that stay in its component."""
        component_of = self.component_of
        return [
            edge
            for edge in self.graph.leaving(at)
            if edge[1] >= 0 and component_of[edge[1]] == component_of[at]
        ]

    def _remaining_obligations(
        self, number: int, target: int, label: int, obligations: frozenset[int]
    ) -> frozenset[int]:
        """Return the labels of the events that a fair cycle must still take after a transition.

        A label is removed from `obligations` if the transition `number` takes that event, or if the
        event is disabled in the state `target`.
        """
        left = obligations - {label}
        if self._ballots is not None:
            left = self._ballots.labels(self.graph, left, number)
        return left & self._enabled_in(target)

    def _enabled_in(self, at: int) -> frozenset[int]:
        """Return the labels of the events that are enabled in a state and subject to fairness."""
        known = self._enabled.get(at)
        if known is None:
            states, waiting = self.graph.waiting
            waits = waiting[slice(*np.searchsorted(states, (at, at + 1)))].tolist()
            leaves = [label for _, _, label in self.graph.leaving(at)]
            labels = np.array(leaves + waits, np.int32)
            required_here = labels[
                self._is_required(np.full(labels.size, self.component_of[at], np.int32), labels)
            ]
            known = self._enabled[at] = frozenset(required_here.tolist())
        return known


def _components(graph: StateGraph) -> tuple[Int32s, int]:
    """Return the component of each state, and the number of components."""
    inside = graph.target >= 0
    first = graph.first
    target = graph.target[inside]
    if target.size < inside.size:
        first = np.concatenate([[0], np.cumsum(inside)])[first]
    links = csr_array(
        (np.ones(target.size, bool), target, first.astype(np.int32)), shape=(len(graph),) * 2
    )
    links.sum_duplicates()  # with duplicates, scipy 1.17 never returns
    count, component_of = connected_components(links, connection="strong")
    return component_of, int(count)


def sorted_distinct(numbers: Numbers) -> Numbers:
    """Return the distinct numbers in order. For millions, sorting is faster than np.unique."""
    inorder = np.sort(numbers)
    first = np.ones(len(inorder), dtype=bool)
    first[1:] = inorder[1:] != inorder[:-1]
    return inorder[first]


def _path_from_parents(parents: dict[Any, tuple[Any, int]], at: Any) -> list[int]:
    path = []
    while at in parents:
        at, number = parents[at]
        path.append(number)
    return path[::-1]
