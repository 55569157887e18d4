"""The graph of the states and transitions that a search found, for judging whole runs.

Fairness is about classes of events: the delivery of an envelope, a timer, a choice. Each transition
is labelled with the class of its event, or with NOT_FAIR for a crash or a lie, which is never
required. An event that only waits for its node to make a choice counts as enabled.
"""

from collections.abc import Hashable
from itertools import pairwise
from typing import Any

import numpy as np
import numpy.typing as npt

from quorate.kernel import Choice, GlobalState, Receive, Timeout, TraceEvent
from quorate.kernel.events import core
from quorate.kernel.process import address
from quorate.workbench.lint.predicate_dependencies import HiddenActors
from quorate.workbench.modelcheck.evaluator import global_state_of
from quorate.workbench.modelcheck.search import UNEXPLORED, Search
from quorate.workbench.modelcheck.state_table import BLOCK, Numbers, RowLayout, RowSet
from quorate.workbench.modelcheck.state_vector import Path, Row, Transition

NOT_FAIR = -1
Mask = npt.NDArray[np.bool_]
Int32s = npt.NDArray[np.int32]


class StateGraph:
    """The graph of all states, stored in arrays. States are numbered level by level.

    Attributes:
        first: The transitions of state i have the numbers in `range(first[i], first[i + 1])`.
        target: For each transition, the state that it leads to, or UNEXPLORED.
        label: For each transition, the class of its event.
        stop_reason: What ended the search early, if anything.
        cut: The states beyond the bound of `within`, whose transitions are unknown.
    """

    def __init__(self, search: Search, stop_reason: str | None) -> None:
        assert search.kept is not None
        self.process_states = search.process_states
        self.model = search.process_states.model
        self.stop_reason = stop_reason
        self._lossy = not (self.model.reliable or self.model.world.delivers)
        self._search = search
        self.cut: Numbers = np.array(search.bound.cut if search.bound else [], np.int64)

        counts, targets, taken = (
            np.concatenate(
                [np.empty(0, np.int32), *(np.asarray(kept[n], np.int32) for kept in search.kept)]
            )
            for n in range(3)
        )
        search.kept = None  # frees as much memory as the arrays take
        self.first: Numbers = np.concatenate([[0], np.cumsum(counts, dtype=np.int64)])
        targets[targets >= len(counts)] = UNEXPLORED  # found, but not expanded
        self.target: Int32s = targets
        self._taken: Int32s = taken

        self._classes: dict[tuple[Hashable, ...], int] = {}
        labels = [self._class_of(*taken) for taken in self.process_states.taken]
        self.label: Int32s = np.array(labels, np.int32).take(taken)
        # For each transition in `taken`, the labels of the deliveries of the messages that it
        # sends. These are empty unless messages may be lost.
        self._resends = [self._arrivals(transition) for _, transition in self.process_states.taken]
        # For each label, whether it delivers a message that may be lost. The extra last entry is
        # for NOT_FAIR.
        lossy = self._lossy
        losable = [
            lossy and isinstance(core(event_class[-1]), Receive) for event_class in self._classes
        ]
        self.losable = np.array([*losable, False], bool)
        # For each label, whether a state has at most one transition with it. That is false for a
        # choice, which has a transition for each option, and for NOT_FAIR.
        self.is_single = np.array(
            [*(len(event_class) == 2 for event_class in self._classes), False]
        )
        # The events that wait only for their node to make a choice, as an array of states in
        # ascending order and an array of labels.
        self.waiting = self._waiting()

    def __len__(self) -> int:
        return len(self.first) - 1

    def leading_to(self, states: Mask) -> Mask:
        """Return all states from which one of `states` can be reached."""
        source = self.sources()
        reach = states.copy()
        while True:
            before = reach.sum()
            reach[source[reach[self.target]]] = True
            if reach.sum() == before:
                return reach

    @property
    def classes(self) -> list[tuple[Hashable, ...]]:
        """The classes of events, by label."""
        return list(self._classes)

    def label_of(self, events: tuple[Hashable, ...]) -> int:
        """Return the number that labels a class of events, such as the expiry of one timer."""
        return self._classes.setdefault(events, len(self._classes))

    def leaving(self, at: int) -> list[tuple[int, int, int]]:
        """Return the transitions of a state: their numbers, targets and labels."""
        first, end = self.first[at : at + 2].tolist()
        targets = self.target[first:end].tolist()
        labels = self.label[first:end].tolist()
        return list(zip(range(first, end), targets, labels, strict=True))

    def sources(self) -> Int32s:
        """Return the state that each transition leaves."""
        return np.repeat(np.arange(len(self), dtype=np.int32), np.diff(self.first))

    def source(self, number: int) -> int:
        """Return the state that a transition leaves."""
        return int(np.searchsorted(self.first, number, "right")) - 1

    def path(self, at: int) -> tuple[Path, list[int]]:
        """Return a shortest path from an initial state to the state `at`.

        The result holds the events that start the processes, and the numbers of the transitions.
        """
        states = self._search.ancestry(at)
        numbers = [
            next(number for number, target, _ in self.leaving(before) if target == after)
            for before, after in pairwise(states)
        ]
        return self._search.initials[self.row(states[0])], numbers

    def event(self, number: int) -> tuple[int, tuple[TraceEvent, ...]]:
        """Return the process that takes the transition `number`, and the transition's events."""
        process, transition = self.transition(number)
        return process, transition.trace_events

    def transition(self, number: int) -> tuple[int, Transition]:
        """Return the process that takes the transition `number`, and the `Transition` itself."""
        return self.process_states.taken[int(self._taken[number])]

    def row(self, at: int) -> Row:
        """Return the row of numbers that represents a state."""
        return self._search.rows([at])[0]

    def global_state(self, at: int, reads_actors: bool = True) -> GlobalState:
        """Return the state with the number `at`, in the form that properties see."""
        row = self.row(at)
        state = global_state_of(
            self.model, self.process_states.locals(row), self.process_states.observers(row)
        )
        return state if reads_actors else GlobalState(HiddenActors(""), state.emitted)

    def where(
        self,
        holds: Any,
        reads_actors: bool = True,
        among: Numbers | None = None,
    ) -> Mask:
        """Return whether a predicate holds in each of the states `among`, by default in all.

        The predicate is called only once for all states that it cannot tell apart.
        """
        among = np.arange(len(self)) if among is None else among
        processes = range(self.process_states.processes)
        tables = [self._locals(process, reads_actors) for process in processes]
        known = RowSet(
            RowLayout([1] * (len(tables) + (self.process_states.observers_at is not None)))
        )

        results: list[bool] = []
        seen = [np.empty(0, np.int64)]
        for start in range(0, among.size, BLOCK):
            some = among[start : start + BLOCK]
            columns = self._search.columns(some)
            kinds = [table.take(c) for table, c in zip(tables, columns, strict=False)]
            if self.process_states.observers_at is not None:
                kinds.append(columns[self.process_states.observers_at] * reads_actors)
            found, places = known.add_columns(kinds)
            global_states = (
                self.global_state(at, reads_actors) for at in some.take(places).tolist()
            )
            results += [bool(holds(state)) for state in global_states]
            seen.append(found)
        return np.array(results, bool).take(np.concatenate(seen))

    def all_up(self) -> Mask:
        """Return a mask of the states in which every non-Byzantine node is running."""
        up = np.ones(len(self), bool)
        columns = self._search.columns(np.arange(len(self)))
        for process in set(range(self.process_states.processes)) - self.model.traitors:
            local_up = np.array([local.up for local in self.model.locals[process]])
            up &= local_up.take(self._locals(process, True)).take(columns[process])
        return up

    def _locals(self, process: int, reads_actors: bool) -> Numbers:
        """Return an array that maps each state of `process` to the number of its local state.

        If `reads_actors` is false, the array holds the number assigned to the process's outputs
        instead.
        """
        values = self.process_states.columns[process].values
        locals = np.array([local for local, _ in values], np.int64)
        outputs = np.array(self.model.outputs[process], np.int64)
        return locals if reads_actors else outputs.take(locals)

    def _waiting(self) -> tuple[Numbers, Int32s]:
        states = [np.empty(0, np.int64)]
        labels = [np.empty(0, np.int32)]
        for process, known in enumerate(self.model.locals):
            if not any(local.offers for local in known):
                continue
            by_state = self._search.columns(np.arange(len(self)))[process]
            process_states: dict[int, list[int]] = {}
            for process_state in range(len(self.process_states.columns[process].values)):
                for label in self._waiting_for_choice(process, process_state):
                    process_states.setdefault(label, []).append(process_state)
            for label, some in process_states.items():
                states.append(np.flatnonzero(np.isin(by_state, some)))
                labels.append(np.full(states[-1].size, label, np.int32))
        order = np.argsort(np.concatenate(states), kind="stable")
        return np.concatenate(states)[order], np.concatenate(labels)[order]

    def _waiting_for_choice(self, process: int, process_state: int) -> list[int]:
        """Return the classes of messages and timers that wait for a choice of a process."""
        local, inbox = self.process_states.columns[process].values[process_state]
        before = self.model.locals[process][local]
        if not (before.up and before.offers):
            return []
        events = [
            self.model.delivery_event(envelope)
            for envelope in self.process_states.inbox.deliverable(inbox)
        ]
        events += [address(before.actor, role, Timeout(timer)) for role, timer in before.armed()]
        classes = [(process, event) for event in events if not before.takes(event)]
        return [
            self._classes[event_class] for event_class in classes if event_class in self._classes
        ]

    def sent_within(self, component_of: Int32s) -> Numbers:
        """Return the messages that are sent over and over by runs that stay in one component.

        `component_of` holds the component of each state. The result is sorted, and each of its
        numbers is `component * len(classes) + label`, where `label` is that of the delivery.
        """
        sends = np.array([bool(labels) for labels in self._resends], bool)
        found: set[int] = set()
        for start in range(0, len(self), BLOCK):
            first = self.first[start : start + BLOCK + 1]
            part = slice(first[0], first[-1])
            here = component_of[start + np.repeat(np.arange(first.size - 1), np.diff(first))]
            target = self.target[part]
            taken = self._taken[part]
            stays = (target >= 0) & (component_of.take(target) == here) & sends.take(taken)
            pairs = np.unique(here[stays].astype(np.int64) * len(sends) + taken[stays])
            for component, number in (divmod(pair, len(sends)) for pair in pairs.tolist()):
                base = component * len(self._classes)
                found.update(base + label for label in self._resends[number])
        return np.array(sorted(found), np.int64)

    def _arrivals(self, transition: Transition) -> tuple[int, ...]:
        """Return the labels of the events that deliver the messages sent by `transition`.

        The result is empty if the network cannot lose messages.
        """
        if not self._lossy:
            return ()
        target = self.model.target
        event = self.model.delivery_event
        return tuple(
            self.label_of((target[envelope], event(envelope))) for envelope in transition.sent
        )

    def _class_of(self, process: int, transition: Transition) -> int:
        if not transition.is_regular:
            return NOT_FAIR
        event = transition.trace_events[0]
        inner = core(event)
        if isinstance(inner, Choice):  # all options are one class
            return self.label_of((process, getattr(event, "role", None), inner.key))
        return self.label_of((process, event))
