"""Random walks through a specification that is too large to search."""

import random
from collections.abc import Callable, Iterable
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.workbench.modelcheck.specs.monitor import Monitor, Rules
from quorate.workbench.modelcheck.specs.result import SpecVerdict
from quorate.workbench.modelcheck.specs.steps import Step
from quorate.workbench.modelcheck.specs.trace import exact_state
from quorate.workbench.modelcheck.verdict import Status
from quorate.workbench.spec import LIVENESS_KINDS, Property, PropertyKind, Spec

STEPS_MAX = 100


class SpecWalks(msgspec.Struct, frozen=True, kw_only=True):
    """The result of `simulate_spec`.

    Attributes:
        walks: The number of walks. The simulation stops after the first walk that violates a
            property.
        steps: The number of steps in all walks together.
        ended: The number of walks that reached a state that no action changes.
        cut: The number of walks that left the bound of `within`.
        seed: The seed of the last walk.
        last: The states of the last walk.
        verdicts: A verdict for each property, and for a deadlock or an exception. Walks can show
            only that a `sometimes` property holds, or that a property of another kind is violated.
            All other verdicts are "unknown".
    """

    walks: int
    steps: int
    ended: int
    cut: int
    seed: int
    last: tuple[Step, ...]
    verdicts: tuple[SpecVerdict, ...]

    @property
    def violation(self) -> SpecVerdict | None:
        """The verdict on the first violated property; None if there is none."""
        return next(
            (verdict for verdict in self.verdicts if verdict.verdict is Status.VIOLATED), None
        )


def simulate_spec(
    spec: Spec,
    seeds: Iterable[int] = range(100),
    *,
    steps_max: int = STEPS_MAX,
    shrink: bool = True,
    progress: Callable[[int], None] | None = None,
) -> SpecWalks:
    """Take random walks through a specification, and judge them as `check_spec` would.

    Each step picks one of the enabled actions, and then one of its results. A liveness property is
    violated if a walk could continue forever as a fair run that does not satisfy the property,
    either by staying in one state or by repeating a loop that the walk has made.

    Args:
        spec: An instance of the specification.
        seeds: One seed for each walk. The same seed gives the same walk.
        steps_max: The most steps in one walk.
        shrink: Whether to shorten a finite counterexample by removing unnecessary steps.
        progress: Called after each walk with the number of walks so far.

    Returns:
        The counts and the verdicts. A violation is a result, not an exception.

    Raises:
        UsageError: If there is no seed, or if the specification is malformed.

    Example:
        >>> from quorate.workbench import simulate_spec
        >>> from quorate.workbench.spec import Spec, action, always
        >>> class Drunkard(Spec):
        ...     at: int = 0
        ...
        ...     @action(by=(-1, 1))
        ...     def stagger(self, by):
        ...         return self.replace(at=self.at + by)
        ...
        ...     @always
        ...     def stays_dry(self):
        ...         return self.at < 3
        >>> [step.state.at for step in simulate_spec(Drunkard()).violation.steps]
        [0, 1, 2, 3]
    """
    rules = Rules(spec)
    initials = sorted(rules.relation.initials, key=_order)
    witnessed: set[str] = set()
    counts = dict.fromkeys(("walks", "steps", "ended", "cut"), 0)
    run = None

    for seed in seeds:
        try:
            run = _walk(rules, initials, random.Random(seed), steps_max)
        except BaseException as error:  # such as the interruption of an action that hangs
            error.add_note(f"in the walk of seed {seed}")
            raise
        witnessed |= run.witnessed
        counts["walks"] += 1
        counts["steps"] += len(run.steps) - 1
        counts["ended"] += not run.moves and not run.is_cut
        counts["cut"] += run.is_cut
        if run.violations:
            break
        if progress is not None:
            progress(counts["walks"])
    if run is None:
        raise UsageError("seeds must not be empty")

    found = {name: _shrunk(rules, v) if shrink else v for name, v in run.violations.items()}
    verdicts = [found.pop(p.name, _unrefuted(p, witnessed)) for p in rules.properties]
    return SpecWalks(
        **counts, seed=seed, last=tuple(run.steps), verdicts=(*verdicts, *found.values())
    )


def _walk(rules: Rules, initials: list[Spec], draw: random.Random, steps_max: int) -> Monitor:
    judges_runs = bool(rules.of_kind(*LIVENESS_KINDS, PropertyKind.REFINES))
    visits: dict[Spec, list[int]] = {}
    run = Monitor(rules)
    run.take("", draw.choice(initials))
    while not run.violations:
        if judges_runs:
            earlier = visits.setdefault(run.steps[-1].state, [])
            # The longest loop is most often fair, and the shortest most often misses a goal.
            for loop in dict.fromkeys((None, *earlier[-1:], *earlier[:1])):
                run.repeat_forever(loop)
            earlier.append(len(run.steps))
        if run.violations or not run.moves or len(run.steps) > steps_max:
            break
        # Sorted, because the order of a set differs between processes.
        name = draw.choice(sorted({label.name for label, _ in run.moves}))
        results = [after for label, after in run.moves if label.name == name]
        run.take(name, draw.choice(sorted(results, key=_order) if results[1:] else results))
    return run


def _order(state: Spec) -> Any:
    return tuple(exact_state(state).values())


def _unrefuted(prop: Property, witnessed: set[str]) -> SpecVerdict:
    if prop.name in witnessed:
        return SpecVerdict(prop.name, prop.kind, Status.HOLDS)
    verb = "shows" if prop.kind is PropertyKind.SOMETIMES else "violates"
    return SpecVerdict(prop.name, prop.kind, Status.UNKNOWN, f"no walk {verb} it")


def _shrunk(rules: Rules, violation: SpecVerdict) -> SpecVerdict:
    """Shorten a finite counterexample by taking shortcuts.

    From each state, the new run steps to the successor that comes latest in the original run.
    """
    steps = violation.steps
    if violation.loop is not None or violation.stutters or len(steps) < 3:
        return violation

    # The last step stays, because it may be the step that is wrong.
    places = {step.state: place for place, step in enumerate(steps[:-1])}
    run = Monitor(rules)
    run.take("", steps[0].state)
    while places[run.steps[-1].state] < len(steps) - 2:
        known = [(label.name, after) for label, after in run.moves if after in places]
        if not known:
            raise UsageError(
                "actions must be deterministic, but one gave different results for the same "
                "state: make each random choice an argument"
            )
        run.take(*max(known, key=lambda move: places[move[1]]))
    run.take(steps[-1].action, steps[-1].state)
    return run.violations.get(violation.name, violation)
