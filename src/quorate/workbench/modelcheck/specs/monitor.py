"""Judges one run of a specification, step by step, as the checker judges all of them.

Random walks and replays use this. It works on ordinary states, and needs no search.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import pairwise
from typing import Any

from quorate.errors import UsageError
from quorate.kernel.property import truth
from quorate.workbench.modelcheck.specs.lint import require_all_declared
from quorate.workbench.modelcheck.specs.memo import require_result
from quorate.workbench.modelcheck.specs.result import SpecVerdict
from quorate.workbench.modelcheck.specs.steps import Step
from quorate.workbench.modelcheck.specs.verdicts import NO_DEADLOCK, NO_FAILURE, location_of
from quorate.workbench.modelcheck.verdict import Status
from quorate.workbench.spec import (
    LIVENESS_KINDS,
    Action,
    Fairness,
    FairnessCondition,
    Label,
    Property,
    PropertyKind,
    Spec,
    declared,
    initial_states,
    named_steps,
    properties_of,
)

Move = tuple[Label, Spec]


class StepRelation:
    """The initial states of a specification, and the steps from any state."""

    def __init__(self, spec: Spec) -> None:
        self.spec = type(spec)
        self.initials = initial_states(spec)
        if not self.initials:
            raise UsageError(f"{self.spec.__name__} must have at least one initial state")
        self._actions = declared(self.spec, Action)
        if not self._actions and self.spec.next is Spec.next:
            raise UsageError(
                f"{self.spec.__name__} must have at least one @action, or override `next`"
            )

    def moves(self, state: Spec) -> list[Move]:
        """Return all steps from a state, including those that change nothing."""
        found = [
            (action.label(given), after)
            for action in self._actions
            for given in action.choices(state)
            for after in action.successors(state, given)
        ]
        found += named_steps(self.spec, state)
        for label, after in found:
            if not isinstance(after, self.spec):
                raise UsageError(
                    f"{label.name} must return a state, got {after!r}: use self.replace(…)"
                )
        return found


class Rules:
    """The step relation and the properties against which a specification's runs are judged.

    `abstract` maps the name of each `refines` property to the abstract step relation.
    """

    def __init__(self, spec: Spec) -> None:
        if not isinstance(spec, Spec):
            raise UsageError(f"spec must be an instance of a specification, got {spec!r}")
        require_all_declared(type(spec))
        self.relation = StepRelation(spec)
        self.properties = properties_of(type(spec), self.relation.initials[0])
        self.abstract: dict[str, StepRelation] = {}
        for prop in self.properties:
            require_result(prop.name, prop.holds)
            if prop.kind is PropertyKind.REFINES:
                other = prop.abstract(spec) if callable(prop.abstract) else prop.abstract
                if not isinstance(other, Spec):
                    raise UsageError(
                        f"{prop.name!r} must refine an instance of a specification, got {other!r}"
                    )
                self.abstract[prop.name] = StepRelation(other)

    def of_kind(self, *kinds: PropertyKind) -> list[Property]:
        """Return the properties of these kinds."""
        return [prop for prop in self.properties if prop.kind in kinds]

    def expects_deadlock(self, state: Spec) -> bool:
        """Return whether a run may end in a state without a successor."""
        if self.relation.spec.allows_deadlock or self.of_kind(PropertyKind.AT_REST):
            return True
        goals = self.of_kind(*LIVENESS_KINDS)
        return bool(goals) and all(_holds(prop, state) for prop in goals)


class Monitor:
    """Judges one run of a specification, to which `take` adds one step at a time.

    Attributes:
        steps: The run so far.
        moves: The possible next steps that change the state. There are none beyond the bound, or
            after an exception.
        violations: The violated properties by name, each with the run up to its violation.
        witnessed: The names of the `sometimes` properties that have held.
        is_cut: Whether the run has left the bound of `within`.
    """

    def __init__(self, rules: Rules) -> None:
        self._rules = rules
        self.steps: list[Step] = []
        self.moves: list[Move] = []
        self.violations: dict[str, SpecVerdict] = {}
        self.witnessed: set[str] = set()
        self.is_cut = False
        self._moves_at: list[list[Move]] = []

    def take(self, action: str, state: Spec) -> None:
        """Add a state to the run, and judge it and the step to it."""
        _require_immutable(state)
        self.steps.append(Step(action, state))
        self.moves = []
        with self._recording_failure():
            self._judge_state(state)
            self._judge_step(state)
            self.is_cut = not truth("within", self._rules.relation.spec.within(state))
            if not self.is_cut:
                self._find_moves(state)
        self._moves_at.append(self.moves)

    def repeat_forever(self, loop: int | None) -> None:
        """Judge the infinite run that repeats the steps from index `loop` on.

        The last state must equal the state before step `loop`. If `loop` is None, the run stays in
        its last state instead. An unfair run violates nothing.
        """
        first = len(self.steps) - 1 if loop is None else loop - 1
        states = [step.state for step in self.steps]
        is_complete = not self.is_cut and NO_FAILURE not in self.violations
        if not is_complete or _violated_fairness(states[first:], self._moves_at[first:]):
            return

        how: dict[str, Any] = {"loop": loop, "stutters": loop is None}
        with self._recording_failure():
            for prop in self._rules.of_kind(*LIVENESS_KINDS):
                if not _holds_forever(prop, states, first):
                    self._violate(prop.name, prop.kind, **how)
            for prop in self._rules.of_kind(PropertyKind.REFINES):
                abstract = self._rules.abstract[prop.name]
                images = [self._image(prop, state) for state in states[first:]]
                moves = [_changing(image, abstract.moves(image)) for image in images]
                if condition := _violated_fairness(images, moves):
                    reason = f"it is not fair to {condition.name} of {abstract.spec.__name__}"
                    self._violate_refinement(prop, reason, **how)

    def _judge_state(self, state: Spec) -> None:
        for prop in self._rules.of_kind(PropertyKind.ALWAYS):
            if not _holds(prop, state):
                self._violate(prop.name, prop.kind)
        for prop in self._rules.of_kind(PropertyKind.SOMETIMES):
            if _holds(prop, state):
                self.witnessed.add(prop.name)

    def _judge_step(self, state: Spec) -> None:
        before = self.steps[-2].state if len(self.steps) > 1 else None
        for prop in self._rules.of_kind(PropertyKind.EVERY_STEP):
            if before is not None and not _holds(prop, before, state):
                self._violate(prop.name, prop.kind)

        for prop in self._rules.of_kind(PropertyKind.REFINES):
            abstract = self._rules.abstract[prop.name]
            allowed = abstract.initials
            if before is not None:
                old = self._image(prop, before)
                allowed = [old, *(after for _, after in abstract.moves(old))]
            if self._image(prop, state) not in allowed:
                what = "initial state" if before is None else "last step"
                self._violate_refinement(
                    prop, f"{abstract.spec.__name__} does not allow the {what}"
                )

    def _find_moves(self, state: Spec) -> None:
        moves = self._rules.relation.moves(state)
        self.moves = _changing(state, moves)
        if not self.moves:
            for prop in self._rules.of_kind(PropertyKind.AT_REST):
                if not _holds(prop, state):
                    self._violate(prop.name, prop.kind)
        if not moves and not self._rules.expects_deadlock(state):
            self._violate(NO_DEADLOCK, PropertyKind.ALWAYS, "no action is enabled")

    def _image(self, prop: Property, state: Spec) -> Spec:
        image = prop.holds(state)
        abstract = self._rules.abstract[prop.name].spec
        if not isinstance(image, abstract):
            raise UsageError(
                f"{prop.name!r} must return a state of {abstract.__name__}, got {image!r}"
            )
        return image

    def _violate(self, name: str, kind: PropertyKind, reason: str = "", **how: Any) -> None:
        if name not in self.violations:
            how.setdefault("steps", tuple(self.steps))
            self.violations[name] = SpecVerdict(name, kind, Status.VIOLATED, reason, **how)

    def _violate_refinement(self, prop: Property, reason: str, **how: Any) -> None:
        steps = (
            Step(step.action, step.state, self._image(prop, step.state)) for step in self.steps
        )
        self._violate(prop.name, prop.kind, reason, steps=tuple(steps), **how)

    @contextmanager
    def _recording_failure(self) -> Iterator[None]:
        try:
            yield
        except UsageError:
            raise
        except Exception as error:
            self._violate(NO_FAILURE, PropertyKind.ALWAYS, f"{error!r}{location_of(error)}")


def _holds(prop: Property, *states: Spec) -> bool:
    return truth(prop.name, prop.holds(*states))


def _require_immutable(state: Spec) -> None:
    try:
        hash(state)
    except TypeError as error:
        raise UsageError(
            f"variables must be immutable, got {state!r}: use tuple, frozenset or Map"
        ) from error


def _changing(state: Spec, moves: list[Move]) -> list[Move]:
    return [(label, after) for label, after in moves if after != state]


def _violated_fairness(
    lap: Sequence[Spec], moves: Sequence[list[Move]]
) -> FairnessCondition | None:
    """Return a fairness condition that repeating `lap` forever would violate, or None.

    `moves` holds the possible steps from each state of the lap.
    """
    enabled = [{label.condition for label, _ in some if label.condition} for some in moves]
    taken = {
        label.condition
        for (_, state), some in zip(pairwise(lap), moves, strict=False)
        for label, after in some
        if after == state
    }
    for condition in sorted(set[FairnessCondition]().union(*enabled) - taken):
        if condition.fairness is Fairness.STRONG or all(condition in some for some in enabled):
            return condition
    return None


def _holds_forever(prop: Property, states: Sequence[Spec], first: int) -> bool:
    """Return whether a liveness property holds if the run repeats `states[first:]` forever."""
    if prop.kind is PropertyKind.EVENTUALLY_ALWAYS:
        return all(_holds(prop, state) for state in states[first:])
    if any(_holds(prop, state) for state in states[first:]):
        return True
    if prop.kind is PropertyKind.EVENTUALLY:
        return any(_holds(prop, state) for state in states[:first])
    if prop.source is None:
        return False
    for state in reversed(states):
        if _holds(prop, state):
            return True
        if truth(prop.name, prop.source(state)):
            return False
    return True
