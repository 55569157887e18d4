"""Finds infinite runs in which ballots grow forever, by merging states with shifted rounds.

To *fold* a state is to subtract the same number from all of its rounds, so that the lowest round is
1. A run whose ballots grow forever then becomes a cycle in a finite graph.

Soundness does not depend on the folding, because every run that is found is a run of the world
itself. The run returns to an earlier state, except that a number is added to every round. `confirm`
repeats the last lap with slightly higher and with much higher rounds, and requires each transition
to have the same result. So the lap can be repeated forever, and each repetition serves the same
deliveries, timers and choices. If no run is found, that proves nothing, because only states with
few messages in flight are searched.
"""

from collections.abc import Iterable
from functools import partial
from itertools import chain
from typing import Any

from quorate.errors import UsageError
from quorate.kernel import Network
from quorate.kernel.ballot_cycles import round_range, with_rounds
from quorate.workbench.modelcheck.liveness.state_graph import StateGraph
from quorate.workbench.modelcheck.local_state import LocalState
from quorate.workbench.modelcheck.state_vector import ProcessStates, Row
from quorate.workbench.modelcheck.world_model import Model

SPREAD_MAX = 2
LAPS_AHEAD = (1, 1_000_000)


class BallotFolding:
    """Keeps a search finite by folding states: shifting their rounds so that the lowest is 1.

    A state is left out of the search if more than `flight_max` messages are in flight, or if its
    rounds differ by more than SPREAD_MAX.
    """

    def __init__(self, process_states: ProcessStates, flight_max: int) -> None:
        self._process_states = process_states
        self._model = process_states.model
        self._flight_max = flight_max
        self._fields = process_states.model.world.rounds
        self._folded: dict[Row, tuple[Row | None, int]] = {}
        self._ranges: dict[Any, tuple[int, int]] = {}

    def fold(self, row: Row) -> Row | None:
        """Return the state `row` with its round numbers shifted so that the lowest is 1.

        Returns None if the state has too many messages in flight, or rounds that are too far apart.
        """
        known = self._folded.get(row)
        if known is None:
            known = self._folded[row] = self._fold(row)
        return known[0]

    def _fold(self, row: Row) -> tuple[Row | None, int]:
        """Return the result of `fold` for `row`, and the amount that was added to every round."""
        model = self._model
        process_states = self._process_states
        values = [process_states.columns[p].values[row[p]] for p in range(process_states.processes)]
        flights = [list(process_states.inbox.in_flight(inbox)) for _, inbox in values]
        if sum(map(len, flights)) > self._flight_max:
            return None, 0

        locals = [model.locals[p][local] for p, (local, _) in enumerate(values)]
        envelopes = (model.envelopes[envelope] for envelope in chain(*flights))
        low, high = self._range([*locals, *envelopes])
        if high - low > SPREAD_MAX:
            return None, 0

        by = 1 - low if low else 0
        if not by:
            return row, 0

        new = list(row)
        for process, (local, flight) in enumerate(zip(locals, flights, strict=True)):
            sent = tuple(
                model.envelope(self.moved(model.envelopes[envelope], by)) for envelope in flight
            )
            inbox = process_states.inbox.put(process_states.inbox.empty, sent)
            process_state = model.intern(process, self.moved(local, by)), inbox
            new[process] = process_states.columns[process].number(process_state)
        return tuple(new), by

    def moved(self, value: Any, by: int) -> Any:
        """Return `value` with `by` added to every round number that it contains."""
        return with_rounds(value, self._fields, partial(_add, by)) if by else value

    def added(self, graph: StateGraph, number: int) -> int:
        """Return the amount that folding added to every round after the transition `number`."""
        row = graph.row(graph.source(number))
        after = self._process_states.after(row, *graph.transition(number))
        return 0 if after is None else self._folded[after][1]

    def labels(self, graph: StateGraph, labels: frozenset[int], number: int) -> frozenset[int]:
        """Return the labels that the events in `labels` have after the transition `number`.

        Folding may shift all round numbers after a transition. An event that contains a round
        number then gets a different label.
        """
        by = self.added(graph, number)
        if not by:
            return labels
        classes = graph.classes
        return frozenset(graph.label_of(self.moved(classes[label], by)) for label in labels)

    def _range(self, values: Iterable[Any]) -> tuple[int, int]:
        low = 0
        high = 0
        for value in values:
            known = self._ranges.get(value)
            if known is None:
                known = self._ranges[value] = round_range(value, self._fields)
            if known[0]:
                low = min(low or known[0], known[0])
                high = max(high, known[1])
        return low, high

    def confirm(self, before: tuple[LocalState, ...], lap: Iterable[tuple[int, Any]]) -> None:
        """Verify that the steps of a cycle behave the same when all round numbers are higher.

        `lap` holds the steps, and `before` the local states in which they begin. Raises UsageError
        if a step depends on the absolute value of a round number.
        """
        here = list(before)
        for process, trace_event in lap:
            after, _, sent = self._model.apply(process, here[process], trace_event)
            for by in LAPS_AHEAD:
                again, _, others = self._model.apply(
                    process, self.moved(here[process], by), self.moved(trace_event, by)
                )
                moved = [self.moved(envelope, by) for envelope in sent]
                if (again, others) != (self.moved(after, by), moved):
                    raise UsageError(
                        "behaviour must not depend on the absolute value of the fields in "
                        f"World.rounds ({sorted(self._fields)}), but {after.actor.me} behaves "
                        f"differently when {by} is added to every round"
                    )
            here[process] = after


def _add(by: int, round: int) -> int:
    return round + by


def ballots_grow(model: Model) -> bool:
    """Return whether the ballots of a world can grow forever, and its states can be folded."""
    world = model.world
    other = world.bounds or world.observers or world.byzantine
    return bool(world.rounds) and model.network is Network.MULTISET and not other
