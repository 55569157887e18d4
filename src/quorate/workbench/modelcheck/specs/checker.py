"""Checks a specification: searches its states, and gives a verdict on each property."""

import time
from collections.abc import Iterator
from typing import Any, cast

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.kernel.property import truth
from quorate.workbench.garbage_collection import gc_disabled
from quorate.workbench.modelcheck.search import GRAPH_MAX, STATES_MAX, Limits, Progress
from quorate.workbench.modelcheck.specs.evaluator import SpecEvaluator
from quorate.workbench.modelcheck.specs.lint import find_warnings, require_all_declared
from quorate.workbench.modelcheck.specs.result import SpecResult
from quorate.workbench.modelcheck.specs.search import SpecSearch, SpecStates
from quorate.workbench.modelcheck.specs.variables import MustBeKeptWhole, Variables
from quorate.workbench.modelcheck.specs.verdicts import STEP_KINDS, Judge, needs_runs
from quorate.workbench.spec import Property, Spec, initial_states, properties_of


def check_spec(
    spec: Spec,
    *,
    states_max: int = STATES_MAX,
    depth_max: int = 0,
    memory_max_bytes: int = 0,
    keep_going: bool = False,
    symmetry: bool = False,
    progress: Progress | None = None,
    graph_max: int = GRAPH_MAX,
) -> SpecResult:
    """Explore every state of a specification, and give a verdict on each of its properties.

    A deadlock that the specification does not expect is a violation, and so is an exception in an
    action or a property. Both come with the steps that lead to them.

    Args:
        spec: An instance of the specification. Its constructor sets constants, as in
            `Hanoi(disks=3)`.
        states_max: Stop once this many distinct states have been found.
        depth_max: Stop at this depth, where the initial states have depth 1; 0 for no limit.
        memory_max_bytes: Stop once the process uses this much memory; 0 for no limit.
        keep_going: Continue after the first violation, to get a verdict on every property.
        symmetry: If several states differ only by a permutation of the values in `Spec.symmetric`,
            explore just one of those states. The verdicts on liveness, `every_step` and `refines`
            properties are then "unknown".
        progress: Called now and then with the number of distinct states, the number of
            transitions, the depth, and the number of states at that depth.
        graph_max: The most states for which the graph of transitions is kept in memory. With
            more states, the verdict on liveness properties is "unknown".

    Returns:
        The size of the state space and the verdicts. A violation is a result, not an exception.

    Raises:
        UsageError: If the specification has no variable, action or initial state, if an action
            is not deterministic, if a declared property would never be checked, or if `symmetry` is
            set and an action or a property does not treat the symmetric values alike.

    Example:
        >>> from quorate.workbench import check_spec
        >>> from quorate.workbench.spec import Spec, action, always
        >>> class Purse(Spec):
        ...     cents: int = 0
        ...
        ...     @action(coin=(2, 5))
        ...     def add(self, coin):
        ...         if self.cents < 10:
        ...             return self.replace(cents=self.cents + coin)
        ...
        ...     @always
        ...     def not_ten(self):
        ...         return self.cents != 10
        >>> violation = check_spec(Purse()).violation
        >>> [(step.action, step.state.cents) for step in violation.steps]
        [('', 0), ('add(5)', 5), ('add(5)', 10)]
    """
    began = time.perf_counter()
    if not isinstance(spec, Spec):
        raise UsageError(f"spec must be an instance of a specification, got {spec!r}")
    require_all_declared(type(spec))

    limits = Limits(states_max, depth_max, memory_max_bytes)
    whole: frozenset[str] = frozenset()
    while True:
        try:
            spec_states = _spec_states(spec, whole)
            result = _check(spec, spec_states, limits, keep_going, symmetry, progress, graph_max)
        except MustBeKeptWhole as restart:
            whole |= {restart.name}
        else:
            return replace(result, seconds=time.perf_counter() - began)


def _check(
    spec: Spec,
    spec_states: SpecStates,
    limits: Limits,
    keep_going: bool,
    symmetry: bool,
    progress: Progress | None,
    graph_max: int,
) -> SpecResult:
    if symmetry:
        spec_states.use_symmetry()
    properties = properties_of(type(spec), spec_states.actions.constants())
    checked = [prop for prop in properties if not (symmetry and prop.kind in STEP_KINDS)]
    evaluator = SpecEvaluator(spec, spec_states.actions, checked)
    keeps_graph = not symmetry and any(needs_runs(prop, evaluator) for prop in checked)
    keep_max = graph_max if keeps_graph else 0
    search = SpecSearch(
        cast("Any", spec_states), cast("Any", evaluator), keep_going, keep_max=keep_max
    )

    with gc_disabled():
        stats = search.run(limits, progress)
        spec_states.actions.require_constant_arguments()
        if search.failure is None:
            search.require_deterministic()
        judge = Judge(search, properties, stats.ending)
        verdicts = judge.verdicts()

    return SpecResult(
        distinct=stats.distinct,
        generated=stats.transitions,
        depth=stats.depth,
        stop_reason=stats.stop_reason,
        growing=stats.growing,
        warnings=() if stats.stop_reason else tuple(_warnings(search, properties)),
        seconds=0,
        verdicts=verdicts,
        symmetry=symmetry,
        cut=search.cut,
        scope=tuple(judge.scope()),
    )


def _spec_states(spec: Spec, whole: frozenset[str]) -> SpecStates:
    cls = type(spec)
    if not cls.__variables__:
        raise UsageError(
            f"{cls.__name__} must have at least one variable: declare one, as in `n: int = 0`"
        )
    inside: list[Spec] = []
    outside: list[Spec] = []
    for state in initial_states(spec):
        side = inside if truth("within", cls.within(state)) else outside
        side.append(state)
    if not inside:
        raise UsageError(f"{cls.__name__} must have an initial state for which `within` is true")
    return SpecStates(inside, outside, Variables(cls, whole))


def _warnings(search: SpecSearch, properties: list[Property]) -> Iterator[str]:
    taken = {label.name for label in search.spec_states.actions.labels}
    undecided = (search.evaluator.everywhere.undecided | search.evaluator.resting.undecided).items()
    reads_nothing = {prop.name: table.reads_nothing for prop, table in undecided}
    reads_nothing |= search.reads_nothing
    # A property is vacuous only as a whole. `a == b or self.x[a] != self.x[b]` reads nothing for
    # some of its arguments, and `TRUE ~> on` reads nothing in one of its two predicates.
    useful = {prop.__wrapped__ for prop in properties if not reads_nothing.get(prop.name)}
    vacuous = [prop.name for prop in properties if prop.__wrapped__ not in useful]
    return find_warnings(search.spec_states.spec, taken, vacuous)
