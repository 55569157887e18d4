"""Evaluates properties on states, once for all states that a predicate cannot tell apart."""

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any, cast

from quorate.kernel import GlobalState, Kind, NodeId, Property
from quorate.kernel.handler_coverage import noted
from quorate.kernel.process import roles_of
from quorate.kernel.property import grouped
from quorate.workbench.lint.predicate_dependencies import HiddenActors, LiveActors
from quorate.workbench.modelcheck.observer_states import Emitted
from quorate.workbench.modelcheck.verdict import BOUNDED, Status
from quorate.workbench.modelcheck.world_model import Model

Locals = tuple[int, ...]
"""A global state without its network: the number of each process's local state."""


def state_verdict(
    name: str, kind: Kind, evaluator: Any, stop_reason: str | None, is_cut: bool = False
) -> tuple[Status, str]:
    """Return the verdict on a property of single states, and the reason for the verdict.

    `stop_reason` is what ended the search early, if anything. `is_cut` says whether states beyond
    the bound of `within` were left unexplored.
    """
    if name in evaluator.violations:
        return Status.VIOLATED, ""
    if name in evaluator.witnesses:
        return Status.HOLDS, ""
    if stop_reason is not None:
        return Status.UNKNOWN, f"the search ended at {stop_reason}"
    if kind is Kind.SOMETIMES:
        if is_cut:
            return Status.UNKNOWN, f"no state shows it {BOUNDED}"
        return Status.VIOLATED, "no state shows it"
    never_rests = kind is Kind.AT_REST and not evaluator.has_rested
    remarks = ("no state is at rest" if never_rests else "", BOUNDED if is_cut else "")
    return Status.HOLDS, " ".join(filter(None, remarks))


class _TrackingState:
    """A substitute for GlobalState that records which types of output a predicate reads.

    Outputs of other types cannot affect the predicate. The actors are hidden, because the
    predicate's results are cached by outputs alone.
    """

    def __init__(self, outputs: Emitted, reader: str) -> None:
        self._outputs = outputs
        self.actors = HiddenActors(reader)
        self.types: set[type] = set()

    @property
    def emitted(self) -> Emitted:
        self.types.add(object)
        return self._outputs

    def outputs[A](self, cls: type[A]) -> list[tuple[NodeId, A]]:
        self.types.add(cls)
        return [(node, output) for node, output in self._outputs if isinstance(output, cls)]

    def roles[A](self, cls: type[A]) -> Iterator[A]:
        return (actor for actor in self.actors.values() if isinstance(actor, cls))


class _Predicate:
    """A property that reads only outputs, with a cache of its results."""

    def __init__(self, prop: Property, model: Model) -> None:
        self.prop = prop
        self._model = model
        self._types: set[type] = {object} if prop.per else set()
        self._forget()
        self._groups: dict[Emitted, bool] = {}

    def _forget(self) -> None:
        self._numbers: dict[Emitted, int] = {}
        self._relevant: list[dict[int, int]] = [{} for _ in self._model.initials]
        self._results: dict[tuple[int, ...], bool] = {}

    def holds(self, outputs: Locals, locals: Locals) -> bool:
        """Return whether the property holds for the outputs in the local states `locals`.

        `outputs` holds the model's number for the outputs of each process.
        """
        key = self._key(outputs, locals)
        known = self._results.get(key)
        if known is None:
            emitted = (self._model.locals[p][local].outputs for p, local in enumerate(locals))
            known = self._evaluate_uncached(tuple(chain.from_iterable(emitted)))
            self._results[self._key(outputs, locals)] = known
        return known

    def _key(self, outputs: Locals, locals: Locals) -> tuple[int, ...]:
        try:
            return tuple(
                [seen[number] for seen, number in zip(self._relevant, outputs, strict=True)]
            )
        except KeyError:
            types = tuple(self._types)
            for process, (number, local) in enumerate(zip(outputs, locals, strict=True)):
                emitted = self._model.locals[process][local].outputs
                some = tuple(emission for emission in emitted if isinstance(emission[1], types))
                relevant = self._numbers.setdefault(some, len(self._numbers))
                self._relevant[process][number] = relevant
            return self._key(outputs, locals)

    def _evaluate_uncached(self, emitted: Emitted) -> bool:
        if self.prop.per is not None:
            state = GlobalState(HiddenActors(self.prop.name), emitted)
            return all(map(self._holds_in_group, grouped(self.prop.per, state)))
        asked = _TrackingState(emitted, self.prop.name)
        holds = self.prop.holds_in(cast("GlobalState", asked))
        _require_any_order(self._model, self.prop, GlobalState(asked.actors, emitted), holds)
        # Results are reused for all states with the same outputs of the types that the predicate
        # has asked for so far. A predicate may ask for another type only in some states, such as
        # for `Prepared` once there is a `Decided`. The old keys would then merge states that the
        # predicate can tell apart.
        if not asked.types <= self._types:
            self._types |= asked.types
            self._forget()
        return holds

    def _holds_in_group(self, group: GlobalState) -> bool:
        known = self._groups.get(group.emitted)
        if known is None:
            noted.add(("judged", self.prop.name))
            known = self._groups[group.emitted] = self.prop.holds_in(group)
            _require_any_order(self._model, self.prop, group, known)
        return known


class _PropertyGroup:
    """Properties that are checked in the same states, and the states checked so far."""

    def __init__(self, model: Model, properties: Iterable[Property], *kinds: Kind) -> None:
        properties = [prop for prop in properties if prop.kind in kinds]
        self.on_outputs = [_Predicate(prop, model) for prop in properties if not prop.reads_actors]
        self.on_states = [prop for prop in properties if prop.reads_actors]
        self.reads_actors = bool(self.on_states)
        self.outputs: set[Locals] = set()
        self.states: set[tuple[int, Locals]] = set()


class Evaluator:
    """Evaluates a world's properties on the states that a search finds.

    `violations` and `witnesses` map the name of a property to the search's identifier of the state
    that decided it. A property is no longer evaluated once it is violated or, for a Sometimes
    property, once it holds. By default, all properties of the world are evaluated.
    """

    def __init__(self, model: Model, properties: tuple[Property, ...] | None = None) -> None:
        self._model = model
        properties = model.world.properties if properties is None else properties
        self._everywhere = _PropertyGroup(model, properties, Kind.ALWAYS, Kind.SOMETIMES)
        self._resting = _PropertyGroup(model, properties, Kind.AT_REST)
        self.violations: dict[str, Any] = {}
        self.witnesses: dict[str, Any] = {}
        self.raised_in: Any = None
        """The state in which a predicate raised an exception, if one did."""
        self.reads_actors = self._everywhere.reads_actors
        self.rest_reads_states = self._resting.reads_actors
        self.checks_rest = bool(self._resting.on_outputs or self._resting.on_states)

    @property
    def has_rested(self) -> bool:
        """Whether any state at rest was reached."""
        return bool(self._resting.outputs)

    def check_state(self, state: Any, locals: Locals, observers: int = 0) -> None:
        """Check the Always and Sometimes properties in a state.

        `observers` is the model's number for the joint state of the observers.
        """
        self._evaluate(self._everywhere, state, locals, observers)

    def check_at_rest(self, state: Any, locals: Locals, observers: int = 0) -> None:
        """Check AtRest in a state in which nothing more can happen."""
        self._evaluate(self._resting, state, locals, observers)

    def _evaluate(self, group: _PropertyGroup, state: Any, locals: Locals, observers: int) -> None:
        try:
            self._evaluate_new(group, state, locals, observers)
        except Exception:
            self.raised_in = state
            raise

    def _evaluate_new(
        self, group: _PropertyGroup, state: Any, locals: Locals, observers: int
    ) -> None:
        outputs = tuple([self._model.outputs[p][local] for p, local in enumerate(locals)])
        # A state is skipped if one with the same outputs has been judged. That is sound because
        # these predicates cannot read anything else: one that touches an actor raises an exception,
        # and the search restarts with that predicate in `on_states`.
        if outputs not in group.outputs:
            group.outputs.add(outputs)
            self._record_failures(locals, state)
            for predicate in tuple(group.on_outputs):
                if self._decides(predicate.prop, predicate.holds(outputs, locals), state):
                    group.on_outputs.remove(predicate)
        if group.on_states and (observers, locals) not in group.states:
            group.states.add((observers, locals))
            global_state = global_state_of(self._model, locals, observers)
            for prop in tuple(group.on_states):
                holds = prop.holds_in(global_state)
                _require_any_order(self._model, prop, global_state, holds)
                if self._decides(prop, holds, state):
                    group.on_states.remove(prop)

    def _decides(self, prop: Property, holds: bool, state: Any) -> bool:
        """Record `state` if it violates `prop` or, for a Sometimes property, satisfies it.

        `holds` is the predicate's result in that state. Returns True if the state was recorded, in
        which case the property need not be evaluated again.
        """
        if holds != (prop.kind is Kind.SOMETIMES):
            return False
        (self.witnesses if holds else self.violations)[prop.name] = state
        return True

    def _record_failures(self, locals: Locals, state: Any) -> None:
        for process, local in enumerate(locals):
            failure = self._model.locals[process][local].failure
            if failure:
                me = self._model.initials[process].me
                self.violations.setdefault(f"no step fails ({me}: {failure})", state)


def _require_any_order(model: Model, prop: Property, state: GlobalState, holds: bool) -> None:
    """Raise UsageError if a property gives another result with the sets in another order."""
    if model.guard is None:
        return
    actors = state.actors if prop.reads_actors else {}

    def ask(emitted: Emitted, *states: Any) -> bool:
        return prop.holds_in(GlobalState(LiveActors(zip(actors, states, strict=True)), emitted))

    model.guard.check_result(prop.name, holds, ask, state.emitted, *actors.values())


def global_state_of(model: Model, locals: Locals, observers: int) -> GlobalState:
    """Build the GlobalState that properties see, from the numbers of the states of its parts.

    The result contains the roles of all running nodes, the observers, and all outputs so far.
    """
    here = [model.locals[process][local] for process, local in enumerate(locals)]
    actors = LiveActors(
        (role.me, role) for local in here if local.up for role in roles_of(local.actor)
    )
    actors.update((observer.me, observer) for observer in model.observers.states[observers])
    return GlobalState(actors, tuple(output for local in here for output in local.outputs))
