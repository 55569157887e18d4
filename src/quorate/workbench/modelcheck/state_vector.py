"""Global states as rows of small numbers: one for the state of each process.

A process state determines what it can do next: its local state, and the messages on their way to
it. Every message has one receiver. So a transition changes the state of its own process, and has an
action on the state of each receiver. The number of crashes and the state of the observers have
their own columns. Process states and actions are numbered in the order in which they are found.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import partial, reduce
from itertools import product
from typing import Any, NamedTuple

from quorate.kernel import TraceEvent
from quorate.workbench.modelcheck.evaluator import Locals
from quorate.workbench.modelcheck.inbox import INBOXES, Inbox
from quorate.workbench.modelcheck.local_state import Move
from quorate.workbench.modelcheck.world_model import Model

Row = tuple[int, ...]
Path = list[tuple[int, tuple[TraceEvent, ...]]]
"""Events in order, each with the index of its process."""
ProcessState = tuple[int, Any]
"""A local state, by the model's number, and an inbox."""
Actions = tuple[tuple[int, int], ...]
"""The effects of a transition on other columns, as pairs of a column and an action's number."""
Arrival = tuple[tuple[int, ...], int]
"""An action on a process state: the envelopes that reach its inbox, in order, and a round.

If the sender ends a lock-step round with this step, the second item is the number of rounds that
the sender had ended before. Otherwise it is -1.
"""

TIME_PASSES: Arrival = (), -2


class Transition(NamedTuple):
    """A transition of one process.

    A state is at rest if all its regular transitions stutter and have no actions.

    Attributes:
        to: The state of the process afterwards.
        actions: Its actions on other columns.
        is_regular: Whether it is neither a crash nor the arrival of a Byzantine message.
        stutters: Whether it leaves the process state unchanged.
        invisible: Whether a reduced search may postpone it; see reduction.py.
        trace_events: Its events, for a counterexample.
        is_duplicate: Whether another event has the same result, and is counted in its place.
        sent: The envelopes that it sends.
    """

    to: int
    actions: Actions
    is_regular: bool
    stutters: bool
    invisible: bool
    trace_events: tuple[TraceEvent, ...]
    is_duplicate: bool = False
    sent: tuple[int, ...] = ()


class Column:
    """The values of one column of the rows, and the actions that change them."""

    def __init__(self, act: Callable[[Any, Any], Any]) -> None:
        self._act = act
        self._value_ids: dict[Hashable, int] = {}
        self._action_ids: dict[Hashable, int] = {}
        self._after: dict[tuple[int, int], int] = {}
        self.values: list[Any] = []
        self.actions: list[Any] = []

    def number(self, value: Any) -> int:
        """Return the number of a value, and assign one if the value is new."""
        known = self._value_ids.get(value)
        if known is None:
            known = self._value_ids[value] = len(self.values)
            self.values.append(value)
        return known

    def action(self, action: Any) -> int:
        """Return the number of an action, and assign one if the action is new."""
        known = self._action_ids.get(action)
        if known is None:
            known = self._action_ids[action] = len(self.actions)
            self.actions.append(action)
        return known

    def act(self, action: int, number: int) -> int:
        """Apply an action to a value, and return the new value's number, or -1 if impossible."""
        value = self._act(self.values[number], self.actions[action])
        return -1 if value is None else self.number(value)

    def after(self, action: int, number: int) -> int:
        """Apply an action to a value as `act` does, and cache the result."""
        known = self._after.get((action, number))
        if known is None:
            known = self._after[action, number] = self.act(action, number)
        return known


class ProcessStates:
    """The columns of a world's rows, and the transitions from each process state.

    This does not depend on any particular search. `taken` lists the transitions that searches have
    used, each with its process; the index is the transition's number. With `by_event`, each event
    keeps its own transition even if another event has the same result, as fairness requires.
    """

    def __init__(self, model: Model, by_event: bool = False) -> None:
        self.model = model
        self._by_event = by_event
        self._local: dict[tuple[int, int], tuple[Transition, ...]] = {}
        self._numbers: dict[tuple[int, int], range] = {}
        self.taken: list[tuple[int, Transition]] = []
        self.processes = len(model.initials)
        self.columns = [Column(partial(self._arrive, p)) for p in range(self.processes)]
        self.inbox: Inbox = INBOXES[model.network](model)
        self._budget = self._add(self._spend, bool(model.crashes))
        self.observers_at = self._add(self._observe, bool(model.world.observers))

    def _add(self, act: Callable[[Any, Any], Any], needed: bool) -> int | None:
        if not needed:
            return None
        self.columns.append(Column(act))
        return len(self.columns) - 1

    def sizes(self) -> list[int]:
        """Return how many values each column has so far."""
        return [len(column.values) for column in self.columns]

    def initial_states(self) -> Iterator[tuple[Row, Path]]:
        """Yield each initial state with its path, one for each way that all processes can start."""
        for moves in product(*map(self.model.initial_moves, range(self.processes))):
            crashes = sum(move.crashes for move in moves)
            if crashes > self.model.crashes:
                continue

            inboxes = [self.inbox.empty for _ in moves]
            for envelope in (envelope for move in moves for envelope in move.sent):
                target = self.model.target[envelope]
                inboxes[target] = self.inbox.put(inboxes[target], (envelope,))

            begun = enumerate(zip(moves, inboxes, strict=True))
            values: list[Any] = [
                self._process_state(p, move.local, inbox) for p, (move, inbox) in begun
            ]
            if self.model.crashes:
                values.append(crashes)
            if self.model.world.observers:
                values.append(reduce(self.model.observers.after, [m.emitted for m in moves], 0))
            row = tuple(c.number(v) for c, v in zip(self.columns, values, strict=True))
            yield row, [(process, move.trace_events) for process, move in enumerate(moves)]

    def local_transitions(self, process: int, process_state: int) -> tuple[Transition, ...]:
        """Return every transition from a process state, always in the same order."""
        # What a process can do depends only on its process state, which is its local state and its
        # inbox, so one list serves all global states with that process state. Whatever depends on
        # other columns, such as the crashes that are left or the end of a round, is an action that
        # `after` tests in each state.
        known = self._local.get((process, process_state))
        if known is None:
            known = self._local[process, process_state] = tuple(
                self._transitions(process, process_state)
            )
        return known

    def transitions(self, process: int, process_state: int) -> range:
        """Return the numbers of the transitions that a search takes from a process state."""
        numbers = self._numbers.get((process, process_state))
        if numbers is None:
            first = len(self.taken)
            self.taken += (
                (process, transition) for transition in self._to_take(process, process_state)
            )
            numbers = self._numbers[process, process_state] = range(first, len(self.taken))
        return numbers

    def successors(self, row: Row) -> Iterator[tuple[int, Row]]:
        """Yield the number of each transition from a state, with the state that it leads to."""
        for process in range(self.processes):
            for number in self.transitions(process, row[process]):
                after = self.after(row, *self.taken[number])
                if after is not None:
                    yield number, after

    def invisible_path(self, process: int, before: int, after: int) -> tuple[TraceEvent, ...]:
        """Return the events of a shortest invisible path between two states of a process."""
        raise AssertionError("an unreduced search has no invisible transitions")

    def _to_take(self, process: int, process_state: int) -> Iterable[Transition]:
        return self.local_transitions(process, process_state)

    def after(self, row: Row, process: int, transition: Transition) -> Row | None:
        """Return the state after a transition, or None if the transition is impossible in `row`."""
        to, actions = transition[:2]
        if not actions:
            return (*row[:process], to, *row[process + 1 :])
        new = list(row)
        new[process] = to
        for column, action in actions:
            after = new[column] = self.columns[column].after(action, row[column])
            if after < 0:
                return None
        return tuple(new)

    def ends(self, process: int, process_state: int) -> list[int]:
        """Return `[process_state]` if the process may be at rest in that state, or else `[]`."""
        regular = (t for t in self.local_transitions(process, process_state) if t.is_regular)
        return [process_state] if all(transition.stutters for transition in regular) else []

    def rests(self, row: Row) -> bool:
        """Return whether a state is at rest, which means that no regular transition changes it."""
        return all(
            self.after(row, process, transition) in (row, None)
            for process in range(self.processes)
            for transition in self.local_transitions(process, row[process])
            if transition.is_regular
        )

    def local(self, process: int, process_state: int) -> int:
        """Return the model's number for the local state within a process state."""
        local: int = self.columns[process].values[process_state][0]
        return local

    def locals(self, row: Row) -> Locals:
        """Return the number of each process's local state in a row."""
        return tuple([self.local(process, row[process]) for process in range(self.processes)])

    def observers(self, row: Row) -> int:
        """Return the model's number for the state of the observers in a row."""
        at = self.observers_at
        return 0 if at is None else int(self.columns[at].values[row[at]])

    def _transitions(self, process: int, process_state: int) -> Iterator[Transition]:
        """Yield the ticks, deliveries, timers, choices, lies and crashes, always in this order."""
        model = self.model
        if process in model.timed[:1]:  # the first process with a clock ticks for all of them
            yield from self._tick_transitions(process, process_state)

        local, inbox = self.columns[process].values[process_state]
        transition = partial(self._transition, process, process_state)
        for envelope in self.inbox.deliverable(inbox):
            move = model.delivery_move(envelope, local)
            if move is not None:
                yield transition(self.inbox.take(inbox, envelope), move)

        counted = model.internal_moves(process, local)
        events = model.moves_by_event(process, local) if self._by_event else ((None, counted),)
        for move in (move for _, moves in events for move in moves):
            if not (move.tick and inbox):
                yield transition(inbox, move)._replace(is_duplicate=move not in counted)
        for move in model.byzantine_moves(process, local):
            yield transition(inbox, move)._replace(is_regular=False)

        if not (model.crashes and model.crashable[process]):
            return
        for move in model.crash_moves(process, local):
            if not (move.tick and inbox):
                yield transition(inbox, move)
        for envelope in self.inbox.deliverable(inbox):
            for move in model.delivery_crash_moves(envelope, local):
                yield transition(self.inbox.take(inbox, envelope), move)

    def _transition(self, process: int, process_state: int, inbox: Any, move: Move) -> Transition:
        local = self.local(process, process_state)
        sent: dict[int, tuple[int, ...]] = {}
        for envelope in move.sent:
            target = self.model.target[envelope]
            sent[target] = (*sent.get(target, ()), envelope)
        sent = {target: self.inbox.canonical_order(envelopes) for target, envelopes in sent.items()}
        own = self.inbox.put(inbox, sent.pop(process, ()))

        rounds = self.model.locals[process][local].rounds if move.tick else -1
        others = set(range(self.processes)) - {process} if move.tick else set(sent)
        actions = [
            (other, self.columns[other].action((sent.get(other, ()), rounds)))
            for other in sorted(others)
        ]
        if move.crashes and self._budget is not None:
            actions.append((self._budget, self.columns[self._budget].action(move.crashes)))
        if move.emitted and self.observers_at is not None:
            shown = self.columns[self.observers_at].action((move.emitted, move.idle))
            actions.append((self.observers_at, shown))

        to = self.columns[process].number(self._process_state(process, move.local, own))
        # On a reliable link, every send adds a copy, even of a message that is never handled.
        stutters = to == process_state and not (self.model.reliable and move.sent)
        return Transition(
            to, tuple(actions), not move.crashes, stutters, False, move.trace_events, sent=move.sent
        )

    def _tick_transitions(self, process: int, process_state: int) -> Iterator[Transition]:
        """Yield the transition in which all clocks advance by a tick, unless time has ended."""
        to = self._arrive(process, self.columns[process].values[process_state], TIME_PASSES)
        if to is not None:
            others = (other for other in self.model.timed if other != process)
            actions = tuple((other, self.columns[other].action(TIME_PASSES)) for other in others)
            yield Transition(self.columns[process].number(to), actions, True, False, False, ())

    def _process_state(self, process: int, local: int, inbox: Any) -> ProcessState:
        return local, inbox

    def _arrive(
        self, process: int, process_state: ProcessState, arrival: Arrival
    ) -> ProcessState | None:
        """Return a process's state after messages reach its inbox, or after its clock ticks.

        Returns None if time has ended, or if the sender is ending a lock-step round for which this
        process is not ready.
        """
        (local, inbox) = process_state
        (sent, rounds) = arrival
        if arrival == TIME_PASSES:
            later = self.model.after_tick(process, local)
            return None if later is None else self._process_state(process, later, inbox)
        if rounds >= 0:  # the sender may end its round only if this process is ready for that
            waiting = inbox and self.model.locals[process][local].up
            if waiting or self.model.is_behind(process, local, rounds):
                return None
        return self._process_state(process, local, self.inbox.put(inbox, sent))

    def _spend(self, used: int, crashes: int) -> int | None:
        return used + crashes if used + crashes <= self.model.crashes else None

    def _observe(self, state: int, shown: tuple[int, bool]) -> int | None:
        emitted, idle = shown
        after = self.model.observers.after(state, emitted)
        return None if idle and after == state else after
