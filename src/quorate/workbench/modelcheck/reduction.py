"""State-space reduction: merges invisible transitions and drops dead messages.

The argument that this misses nothing is in
docs/design/workbench.md#a-reduced-search-loses-no-violation.

Invisible  A transition is invisible if its process sends nothing to others, outputs nothing new and
           does not crash, and if no property reads what it changes. It only takes messages from its
           own inbox, to which other processes only add, so it can be postponed past all of their
           transitions. A reduced search takes invisible transitions right before a visible one of
           the same process, and only if the visible one would differ without them. Any that are
           left over at the end matter only to states at rest.
Dead       A message in an inbox is dead if its receiver ignores it in its current local state and
           in every later one. States that differ only in dead messages behave the same, so these
           messages are dropped. Which local states a process can reach is not known until all have
           been seen. The search guesses from those seen so far, and is repeated until the guess was
           right. A search that drops too much may miss a violation, but never invents one, because
           a run in which messages are lost is still a run.
"""

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any

from quorate.kernel import TraceEvent
from quorate.workbench.modelcheck.inbox import bits_of
from quorate.workbench.modelcheck.local_state import Move
from quorate.workbench.modelcheck.state_vector import (
    Arrival,
    ProcessState,
    ProcessStates,
    Transition,
)
from quorate.workbench.modelcheck.world_model import Model

INVISIBLE_MAX = 1_000
"""The most process states to follow through invisible transitions, which may never end."""


class Reduction:
    """Decides which transitions a reduced search may postpone, and which messages it may drop.

    A transition may be postponed if it is *invisible* to properties and other processes. A message
    may be dropped if it is *dead*, which means that its receiver will always ignore it.

    `reads_actors` says whether anything that is evaluated in every state reads local states, and
    not just outputs.
    """

    def __init__(self, model: Model, reads_actors: bool) -> None:
        self._model = model
        self._reads_actors = reads_actors
        # For each process, the successors of each local state. `_next` holds those known when this
        # search began, and `_seen` also holds those found since.
        self._next: list[dict[int, set[int]]] = [{} for _ in model.initials]
        self._seen: list[dict[int, set[int]]] = [{} for _ in model.initials]
        self._dead: dict[tuple[int, int], bool] = {}
        self._bits: list[dict[int, tuple[int, int]]] = [{} for _ in model.initials]

    def is_invisible(self, process: int, local: int, after: int) -> bool:
        """Return whether a change of local state is invisible to properties."""
        # The search skips the states in which only such a change has happened. That loses no
        # violation only if each property has the same value before and after the change. A property
        # that reads actors may see any field, as "at most one leader" sees a node that leads
        # briefly and sends nothing, so then no change of the local state is invisible.
        if self._reads_actors:
            return after == local
        outputs = self._model.outputs[process]
        return outputs[after] == outputs[local]

    def record_transition(self, process: int, local: int, after: int) -> None:
        """Record that a process may go from one local state to another."""
        self._seen[process].setdefault(local, set()).add(after)

    def dead(self, process: int, local: int, envelopes: int) -> int:
        """Return the envelopes that `process` is assumed to ignore from the state `local` on.

        Both `envelopes` and the result are bit sets. The result does not change during one search.
        """
        asked, dead = self._bits[process].get(local, (0, 0))
        new = envelopes & ~asked
        if new:
            for envelope in bits_of(new):
                dead |= self._is_dead(envelope, local) << envelope
            self._bits[process][local] = asked | new, dead
        return dead & envelopes

    def is_settled(self) -> bool:
        """Return whether the search has confirmed that every dropped message would be ignored.

        Call this after each search. If the result is False, the search must be repeated, and will
        then use the new knowledge.
        """
        # Dropping a message can hide the very local state in which that message matters, so the
        # guess has to be confirmed. Take the first step of any run that delivers a dropped message
        # with an effect. The steps before it need no dropped message, so the search has seen the
        # receiver's local states up to there, and the message is not dead by what was seen. So if
        # all dropped messages are still dead, no run has such a step.
        believed = self._dead
        self._dead = {}
        self._bits = [{} for _ in self._bits]
        for known, seen in zip(self._next, self._seen, strict=True):
            for local, after in seen.items():
                known.setdefault(local, set()).update(after)
        return all(self._is_dead(*key) for key, dead in believed.items() if dead)

    def _is_dead(self, envelope: int, local: int) -> bool:
        key = (envelope, local)
        known = self._dead.get(key)
        if known is None:
            known = self._dead[key] = self._is_always_ignored(envelope, local)
        return known

    def _is_always_ignored(self, envelope: int, local: int) -> bool:
        following = self._next[self._model.target[envelope]]
        todo = [local]
        met = {local}
        for here in todo:
            if not self._ignores(here, envelope):
                return False
            new = following.get(here, set()) - met
            met |= new
            todo += new
        return True

    def _ignores(self, local: int, envelope: int) -> bool:
        model = self._model
        process = model.target[envelope]
        if model.delivery_move(envelope, local) is not None:
            return False
        if not (model.crashes and model.crashable[process]):
            return True
        # A crash while the message is handled must lead nowhere new either. Otherwise dropping the
        # message would drop that crash too.
        crashes = {move[:4] for move in model.crash_moves(process, local)}
        return all(move[:4] in crashes for move in model.delivery_crash_moves(envelope, local))


class ReducedProcessStates(ProcessStates):
    """Process states for a reduced search.

    Inboxes omit the messages that their receiver will always ignore. A transition that no property
    or other process can observe is merged into a later transition that depends on it.
    """

    def __init__(self, model: Model, reduction: Reduction) -> None:
        super().__init__(model)
        self._reduction = reduction
        self._by_events: dict[tuple[int, int], dict[Any, list[Transition]]] = {}

    def invisible_path(self, process: int, before: int, after: int) -> tuple[TraceEvent, ...]:
        return InvisibleClosure(self, process, before).path(after)

    def ends(self, process: int, process_state: int) -> list[int]:
        """Return the states in which `process` can come to rest by invisible transitions alone.

        A transition is invisible if no property or other process can observe it.
        """
        process_states = InvisibleClosure(self, process, process_state).process_states
        return [
            end
            for reached in process_states
            for end in super(ReducedProcessStates, self).ends(process, reached)
        ]

    def with_same_events(
        self, process: int, process_state: int, transition: Transition
    ) -> list[Transition]:
        """Return the transitions from a process state with the same events as `transition`."""
        known = self._by_events.get((process, process_state))
        if known is None:
            known = self._by_events[process, process_state] = {}
            for candidate in self.local_transitions(process, process_state):
                known.setdefault(candidate.trace_events, []).append(candidate)
        return known.get(transition.trace_events, [])

    def _to_take(self, process: int, process_state: int) -> Iterable[Transition]:
        found: dict[tuple[Any, ...], Transition] = {}
        for transition in InvisibleClosure(self, process, process_state).visible_transitions():
            found.setdefault(transition[:3], transition)
        return found.values()

    def _transition(self, process: int, process_state: int, inbox: Any, move: Move) -> Transition:
        transition = super()._transition(process, process_state, inbox, move)
        local = self.local(process, process_state)
        self._reduction.record_transition(process, local, move.local)
        # Only a transition that commutes with those of all other processes may be postponed. One
        # that sends, crashes or informs an observer changes another column of the state. In
        # lock-step, an undelivered message keeps the round from ending, and a node with a clock
        # would handle the event at a later time.
        if transition.actions or self.model.lockstep or process in self.model.timed:
            return transition
        invisible = self._reduction.is_invisible(process, local, move.local)
        return transition._replace(invisible=invisible)

    def _process_state(self, process: int, local: int, inbox: Any) -> ProcessState:
        dead = self._reduction.dead(process, local, self.inbox.bits(inbox))
        return local, self.inbox.drop(inbox, dead) if dead else inbox

    def _arrive(
        self, process: int, process_state: ProcessState, arrival: Arrival
    ) -> ProcessState | None:
        after = super()._arrive(process, process_state, arrival)
        if after is not None and after[0] != process_state[0]:  # time has passed
            self._reduction.record_transition(process, process_state[0], after[0])
        return after


class InvisibleClosure:
    """The states that a process reaches from `start` by invisible transitions alone.

    `process_states` lists them, nearest first.
    """

    def __init__(self, all_process_states: ReducedProcessStates, process: int, start: int) -> None:
        self._all = all_process_states
        self._process = process
        # By process state, the last transition of each shortest path to it, with the process state
        # before that.
        self._last: dict[int, list[tuple[int, Transition]]] = {start: []}
        levels = {start: 0}
        self.process_states = [start]
        self._expanded = 0

        for here in self.process_states:
            if len(self.process_states) > INVISIBLE_MAX:
                break
            self._expanded += 1
            for transition in all_process_states.local_transitions(process, here):
                to = transition.to
                if not transition.invisible:
                    continue
                if to not in levels:
                    levels[to] = levels[here] + 1
                    self._last[to] = []
                    self.process_states.append(to)
                if levels[to] == levels[here] + 1:
                    self._last[to].append((here, transition))

    def path(self, process_state: int) -> tuple[TraceEvent, ...]:
        """Return the events on a shortest path to a process state."""
        path: list[tuple[TraceEvent, ...]] = []
        while self._last[process_state]:
            process_state, transition = self._last[process_state][0]
            path.append(transition.trace_events)
        return tuple(chain.from_iterable(reversed(path)))

    def visible_transitions(self) -> Iterator[Transition]:
        """Yield each visible transition, joined with the invisible ones that must precede it."""
        for here in self.process_states[: self._expanded]:
            path = self.path(here)
            last = self._last[here]
            for transition in self._all.local_transitions(self._process, here):
                if transition.invisible or any(
                    self._can_wait(*previous, transition) for previous in last
                ):
                    continue
                yield transition._replace(trace_events=path + transition.trace_events)

        # Beyond INVISIBLE_MAX, the process states that were not expanded become ordinary states.
        # Leaving them out would hide what a node does after a long series of invisible steps, such
        # as counting to a limit.
        for here in self.process_states[self._expanded :]:
            yield Transition(here, (), True, False, False, self.path(here))

    def _can_wait(self, before: int, invisible: Transition, then: Transition) -> bool:
        """Return whether an invisible transition could just as well be taken after `then`."""
        # Leaving out the order "invisible, then visible" loses nothing if the opposite order has
        # the same effects on others and ends in the same process state. The search takes the
        # visible transition alone, and can still take the invisible one before a later transition
        # that needs it.
        return any(
            first[1:] == then[1:]
            and any(
                after.invisible and after.to == then.to
                for after in self._all.with_same_events(self._process, first.to, invisible)
            )
            for first in self._all.with_same_events(self._process, before, then)
        )
