"""Coverage of recorded runs: the reachable states that they visit.

States are those of the whole world, as the checker counts them on a network that is a set, but
regardless of the number of crashes so far. There is no state between a crash and the restart after
it, because the checker treats both as one move. If nodes may stop for good, a node counts as
stopped in that time.
"""

from __future__ import annotations

from typing import NamedTuple

from quorate.errors import UsageError
from quorate.kernel import Crash, Effect, Network, NodeState, Record, Trace, World, forces
from quorate.workbench.modelcheck.evaluator import Evaluator
from quorate.workbench.modelcheck.numpy_engine import NumpySearch
from quorate.workbench.modelcheck.search import Limits
from quorate.workbench.modelcheck.state_vector import Row, Views
from quorate.workbench.modelcheck.world_model import Envelope, LocalState, Model
from quorate.workbench.traces.crash_effects import unheard_steps


class Visited(NamedTuple):
    """The numbers of the reachable states visited, and how many other states were visited.

    Other states need more crashes than the checker was allowed, or a disk fault that it does not
    have.
    """

    states: frozenset[int]
    beyond: int


class Reachable:
    """The reachable states of a world, by number.

    Raises UsageError if they cannot be compared with a run: the network is not a set, a node is
    Timed, or there are too many states.
    """

    def __init__(
        self,
        world: World,
        states_max: int,
        crashes: int | None = None,
    ) -> None:
        if world.network is not Network.SET:
            raise UsageError(
                f"coverage requires a world with Network.SET, got {world.network.value}: choose "
                "another world"
            )
        model = Model(world, world.network, world.crashes if crashes is None else crashes)
        if model.timed:
            raise UsageError(
                "coverage requires a world without Timed actors, because a run does not record "
                "their clocks"
            )
        self._views = Views(model)
        search = NumpySearch(self._views, Evaluator(model, ()), keep_going=True)
        stop_reason = search.run(Limits(states_max)).stop_reason
        if stop_reason is not None:
            raise UsageError(
                f"coverage requires a complete search, but it ended at {stop_reason}: choose a "
                "smaller world"
            )
        self._numbers: dict[Row, int] = {}
        for row in search.rows(list(range(len(search)))):
            self._numbers.setdefault(_uncounted(self._views, row), len(self._numbers))

    def __len__(self) -> int:
        return len(self._numbers)

    def visited(self, trace: Trace) -> Visited:
        """The states that a run visits. Raises UsageError for a run of another world."""
        return _Walk(self._views, self._numbers).along(trace)


def _uncounted(views: Views, row: Row) -> Row:
    """A state without the number of crashes, which has its own column after the processes."""
    observers = () if views.observers_at is None else (row[views.observers_at],)
    return (*row[: views.processes], *observers)


class _Walk:
    """One run, translated to the states of the model."""

    def __init__(self, views: Views, numbers: dict[Row, int]) -> None:
        model = views.model
        self._model = model
        self._views = views
        self._numbers = numbers
        self._index = {initial.me: process for process, initial in enumerate(model.initials)}
        self._here = [LocalState(initial) for initial in model.initials]
        # A model without crashes keeps no unforced writes, but a run may crash and lose some.
        self._nodes = [NodeState(initial) for initial in model.initials]
        self._forced: list[list[LocalState]] = [
            [] for _ in model.initials
        ]  # before each forcing step
        self._ids: list[int | None] = [
            model.intern(p, local._replace(up=False)) if p in model.traitors else None
            for p, local in enumerate(self._here)
        ]  # None: not started, or down
        self._inboxes = [views.inbox.empty for _ in model.initials]
        self._observers = 0

    def along(self, trace: Trace) -> Visited:
        silent = unheard_steps(trace.records)
        states: set[int] = set()
        beyond: set[Row] = set()
        for index, record in enumerate(trace.records):
            if " raised " in record.line:
                break  # a violation, and the end of the run
            process = self._index[record.node]
            if process in self._model.traitors:
                continue
            self._take(process, record, index not in silent)
            locals = [number for number in self._ids if number is not None]
            if len(locals) == len(self._ids):
                state = self._state(locals)
                number = self._numbers.get(state)
                if number is None:
                    beyond.add(state)
                else:
                    states.add(number)
        return Visited(frozenset(states), len(beyond))

    def _state(self, locals: list[int]) -> Row:
        columns = self._views.columns
        at = self._views.observers_at
        values = zip(locals, self._inboxes, strict=True)
        row = tuple([column.number(view) for column, view in zip(columns, values, strict=False)])
        return row if at is None else (*row, columns[at].number(self._observers))

    def _take(self, process: int, record: Record, heard: bool) -> None:
        model = self._model
        event = record.event
        before = self._here[process]
        down = isinstance(event, Crash)
        if isinstance(event, Crash) and event.undone:
            before = self._forced[process][-event.undone]
        node = self._nodes[process]
        if isinstance(event, Crash):
            if event.during is not None:
                node.step(event.during)
            node.crash(event)
            event = Crash(event.during, event.sent)
        else:
            node.step(event)
        after, effects, sent = model.apply(process, before, event)
        if down:
            after = after._replace(actor=node.actor)
            self._forced[process] = []
        elif forces(effects):
            self._forced[process].append(before)
        if heard:
            self._let_out(process, effects, sent)
        else:
            after = after._replace(outputs=before.outputs)
        self._here[process] = after
        self._ids[process] = self._number(process, after, down)

    def _let_out(self, process: int, effects: tuple[Effect, ...], sent: list[Envelope]) -> None:
        model = self._model
        for envelope in map(model.envelope, sent):
            target = model.target[envelope]
            self._inboxes[target] = self._views.inbox.put(self._inboxes[target], (envelope,))
        emitted = model.observers.number(model.outputs_of(process, effects))
        self._observers = model.observers.after(self._observers, emitted)

    def _number(self, process: int, local: LocalState, down: bool) -> int | None:
        if down and not self._model.stops:
            return None
        if down:
            local = LocalState(self._model.initials[process], outputs=local.outputs, up=False)
        return self._model.intern(process, local)
