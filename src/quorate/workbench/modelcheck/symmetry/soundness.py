"""A model that verifies that every step commutes with every permutation of a symmetry."""

import enum
from collections.abc import Iterable
from typing import Any

from quorate.errors import UsageError
from quorate.kernel import Network, World
from quorate.kernel.formatting import brief
from quorate.workbench.modelcheck.evaluator import Evaluator, Locals
from quorate.workbench.modelcheck.local_state import LocalState, Move
from quorate.workbench.modelcheck.observer_states import Observers
from quorate.workbench.modelcheck.symmetry.group import (
    SYMMETRY_ADVICE,
    Permutation,
    Symmetry,
    compose,
)
from quorate.workbench.modelcheck.symmetry.renaming import with_sorted_options
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.traces.step_descriptions import describe


class Query(enum.IntEnum):
    """Identifies a kind of step, such as a delivery or a crash, that is tested for symmetry."""

    START = enum.auto()
    INTERNAL = enum.auto()
    BYZANTINE = enum.auto()
    DELIVERY = enum.auto()
    CRASH = enum.auto()
    DELIVERY_CRASH = enum.auto()
    OBSERVE = enum.auto()


Call = tuple[Query, int, int]
"""A call of one of the model's functions: which function, and its two arguments."""


class SymmetricModel(Model):
    """A model that raises UsageError, and names the step, if any of its steps is not symmetric.

    For each query, the model applies each generator of the group to its result, and compares the
    outcome with the result of the renamed query. It then does the same for that query, until
    the orbit is complete.
    """

    def __init__(self, world: World, network: Network, crashes: int) -> None:
        super().__init__(world, network, crashes)
        self._checked: set[Call] = set()
        self.observers = _VerifiedObservers(world, self)
        self.symmetry = Symmetry(self)

    def initial_moves(self, process: int) -> tuple[Move, ...]:
        return self._verified((Query.START, process, 0))

    def internal_moves(self, process: int, local: int) -> tuple[Move, ...]:
        return self._verified((Query.INTERNAL, process, local))

    def byzantine_moves(self, process: int, local: int) -> tuple[Move, ...]:
        return self._verified((Query.BYZANTINE, process, local))

    def delivery_move(self, envelope: int, local: int) -> Move | None:
        return next(iter(self._verified((Query.DELIVERY, envelope, local))), None)

    def crash_moves(self, process: int, local: int) -> tuple[Move, ...]:
        return self._verified((Query.CRASH, process, local))

    def delivery_crash_moves(self, envelope: int, local: int) -> tuple[Move, ...]:
        return self._verified((Query.DELIVERY_CRASH, envelope, local))

    def intern(self, process: int, state: LocalState) -> int:
        return super().intern(process, with_sorted_options(state))

    def _verified(self, call: Call) -> tuple[Move, ...]:
        result = self._result(call)
        self.verify(call)
        return result

    def verify(self, call: Call) -> None:
        """Raise UsageError unless the step that `call` describes is symmetric.

        Renaming the nodes before the step must give the same result as renaming them after it.
        """
        # The search expands one state of each orbit, and takes the others' successors to be images
        # of its own. If a handler favours n1, say by `min(nodes)`, a state in which n2 plays the
        # part of n1 has other successors, which nothing would explore. Every permutation is a
        # product of generators, so it is enough to test the generators, provided that the renamed
        # steps are tested too, although the search may never take them.
        todo = [call]
        while todo:
            original = todo.pop()
            if original in self._checked:
                continue
            self._checked.add(original)
            for element in self.symmetry.generators:
                permutation = self.symmetry.permutation(element)
                renamed = self._rename(original, permutation)
                if original[0] == Query.OBSERVE:
                    self._compare_observers(original, renamed, permutation)
                else:
                    self._compare(original, renamed, permutation)
                todo.append(renamed)

    def _result(self, call: Call) -> tuple[Move, ...]:
        kind, first, second = call
        match kind:
            case Query.START:
                return super().initial_moves(first)
            case Query.INTERNAL:
                return super().internal_moves(first, second)
            case Query.BYZANTINE:
                return super().byzantine_moves(first, second)
            case Query.CRASH:
                return super().crash_moves(first, second)
            case Query.DELIVERY_CRASH:
                return super().delivery_crash_moves(first, second)
        move = super().delivery_move(first, second)
        return () if move is None else (move,)

    def _rename(self, call: Call, permutation: Permutation) -> Call:
        kind, first, second = call
        match kind:
            case Query.START:
                return kind, permutation.process[first], second
            case Query.INTERNAL | Query.BYZANTINE | Query.CRASH:
                return kind, permutation.process[first], permutation.local(first, second)
            case Query.OBSERVE:
                return kind, permutation.observers(first), permutation.emitted(second)
        process = self.target[first]
        return kind, permutation.envelope(first), permutation.local(process, second)

    def _process(self, call: Call) -> int:
        kind, first, _ = call
        is_envelope = kind in (Query.DELIVERY, Query.DELIVERY_CRASH)
        return self.target[first] if is_envelope else first

    def _compare(self, original: Call, renamed: Call, permutation: Permutation) -> None:
        process = self._process(original)
        expected = {}
        for move in self._result(original):
            local = permutation.local(process, move.local)
            sent = self._canonical_order(map(permutation.envelope, move.sent))
            emitted = permutation.emitted(move.emitted)
            expected[local, sent, emitted, move.crashes, move.idle] = move
        found = {
            (
                move.local,
                self._canonical_order(move.sent),
                move.emitted,
                move.crashes,
                move.idle,
            ): move
            for move in self._result(renamed)
        }
        if expected.keys() == found.keys():
            return

        missing = [move for key, move in expected.items() if key not in found]
        extra = [move for key, move in found.items() if key not in expected]
        here = self._describe_first(process, original, missing)
        there = self._describe_first(self._process(renamed), renamed, extra)
        raise UsageError(
            f"{permutation}: the step “{here}” must have the counterpart "
            f"“{permutation.renaming.text(here)}”, got “{there}”; {SYMMETRY_ADVICE}"
        )

    def _compare_observers(self, original: Call, renamed: Call, permutation: Permutation) -> None:
        after = Observers.after(self.observers, *original[1:])
        if permutation.observers(after) != Observers.after(self.observers, *renamed[1:]):
            outputs = self.observers.emitted[original[2]]
            raise UsageError(
                f"{permutation}: observers treat {brief(outputs)} differently from "
                f"{brief(permutation.renaming.emitted(outputs))}; {SYMMETRY_ADVICE}"
            )

    def _canonical_order(self, sent: Iterable[int]) -> tuple[int, ...]:
        """Sort messages by link. Within a link, their order is kept only if it is visible."""
        if self.queues:
            return tuple(sorted(sent, key=lambda envelope: self.envelopes[envelope][:2]))
        return tuple(sorted(sent))

    def _describe_first(self, process: int, call: Call, moves: list[Move]) -> str:
        """Describe the first of some moves for an error message."""
        if not moves:
            return "nothing"
        before = LocalState(self.initials[process])
        if call[0] != Query.START:
            before = self.locals[process][call[2]]
        trace_event = moves[0].trace_events[0]
        after, effects, _ = self.apply(process, before, trace_event)
        return describe(before.actor, trace_event, after.actor, effects)


class _VerifiedObservers(Observers):
    def __init__(self, world: World, model: SymmetricModel) -> None:
        super().__init__(world.observers, model.guard)
        self._model = model

    def after(self, state: int, emitted: int) -> int:
        if emitted:
            self._model.verify((Query.OBSERVE, state, emitted))
        return super().after(state, emitted)


class OrbitEvaluator(Evaluator):
    """Judges every member of a state's orbit, so that properties need not be symmetric.

    A member is identified by the state and the permutation that leads to it.
    """

    def __init__(self, model: SymmetricModel) -> None:
        super().__init__(model)
        self._symmetry = model.symmetry
        self._seen: set[Any] = set()

    def check_state(self, state: Any, locals: Locals, observers: int = 0) -> None:
        self._check_orbit(False, state, locals, observers)

    def check_at_rest(self, state: Any, locals: Locals, observers: int = 0) -> None:
        self._check_orbit(True, state, locals, observers)

    def _check_orbit(self, rests: bool, state: Any, locals: Locals, observers: int) -> None:
        """Check the properties in a state and in every state that is symmetric to it.

        States that properties cannot distinguish from an earlier one are skipped. If `rests` is
        true, the AtRest properties are checked, and otherwise the Always and Sometimes properties.
        """
        # Symmetric steps make every member of the orbit reachable, but a property may still single
        # out a node. "n1 never leads" can hold in the representative, in which n2 leads, and fail
        # in its image.
        check = super().check_at_rest if rests else super().check_state
        todo = [(self._symmetry.identity, locals, observers)]
        while todo:
            element, locals, observers = todo.pop()
            if not self._is_new(rests, locals, observers):
                continue
            check((state, element), locals, observers)
            for generator in self._symmetry.generators:
                image = self._symmetry.permutation(generator).states(locals, observers)
                todo.append((compose(generator, element), *image))

    def _is_new(self, rests: bool, locals: Locals, observers: int) -> bool:
        seen: Any = (locals, observers)
        if not (self.rest_reads_states if rests else self.reads_actors):
            outputs = self._model.outputs
            seen = tuple([outputs[process][local] for process, local in enumerate(locals)])
        known = len(self._seen)
        self._seen.add((rests, seen))
        return len(self._seen) > known
