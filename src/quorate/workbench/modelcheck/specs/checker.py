"""Checks a specification: searches its states, and gives a verdict on each property."""

from __future__ import annotations

import time
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, cast

import numpy as np

from quorate.errors import UsageError
from quorate.kernel import Kind, truth
from quorate.workbench.modelcheck.evaluator import state_verdict
from quorate.workbench.modelcheck.search import GRAPH_MAX, STATES_MAX, Limits, Progress, gc_disabled
from quorate.workbench.modelcheck.specs.lint import find_warnings
from quorate.workbench.modelcheck.specs.result import Result, Step, Verdict
from quorate.workbench.modelcheck.specs.search import SpecEvaluator, SpecSearch, SpecViews
from quorate.workbench.modelcheck.specs.successors import Actions
from quorate.workbench.modelcheck.specs.variables import Row
from quorate.workbench.spec import Property, Spec, declared, initial_states

LIVENESS_KINDS = ("eventually", "leads to")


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
) -> Result:
    """Explore every state of a specification, and give a verdict on each of its properties.

    Args:
        spec: An instance of the specification. Its constructor sets constants, as in
            `Hanoi(disks=3)`.
        states_max: Stop once this many distinct states have been found.
        depth_max: Stop at this depth, where the initial states have depth 1; 0 for no limit.
        memory_max_bytes: Stop once the process uses this much memory; 0 for no limit.
        keep_going: Continue after the first violation, to get a verdict on every property.
        symmetry: Explore only one of all states that differ by a permutation of the values in
            `Spec.symmetric`. Liveness properties are then not checked.
        progress: Called now and then with the number of distinct states, the number of
            transitions, the depth, and the number of states at that depth.
        graph_max: The most states for which the graph of transitions is kept in memory. With
            more states, the verdict on liveness properties is "unknown".

    Returns:
        The size of the state space and the verdicts. A violation is a result, not an exception.

    Raises:
        UsageError: If the specification has no variable, action or initial state, if an action
            is not deterministic, or if `symmetry` is set and a permutation makes a difference.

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
    if not spec.variables:
        raise UsageError(f"{type(spec).__name__} has no variables: declare them as in `n: int = 0`")
    first = [state for state in initial_states(spec) if truth("within", state.within())]
    if not first:
        raise UsageError(f"{type(spec).__name__} has no initial state within its limits")
    views = SpecViews(first, type(spec))
    if symmetry:
        views.use_symmetry()
    properties = declared(type(spec), Property)
    evaluator: Any = SpecEvaluator(views.variables, properties)
    checks_liveness = not symmetry and any(prop.kind in LIVENESS_KINDS for prop in properties)
    keep_max = graph_max if checks_liveness else 0
    search = SpecSearch(cast("Any", views), evaluator, keep_going, keep_max=keep_max)
    with gc_disabled():
        stats = search.run(Limits(states_max, depth_max, memory_max_bytes), progress)
        views.actions.require_constant_arguments()
        search.require_deterministic()
        verdicts = tuple(_verdicts(search, properties, stats.stop_reason))
    return Result(
        distinct=stats.distinct,
        generated=stats.transitions,
        depth=stats.depth,
        stop_reason=stats.stop_reason,
        growing=stats.growing,
        warnings=() if stats.stop_reason else tuple(_warnings(search)),
        seconds=time.perf_counter() - began,
        verdicts=verdicts,
    )


def _warnings(search: SpecSearch) -> Iterator[str]:
    taken = {label.name.partition("(")[0] for label in search.views.actions.labels}
    undecided = (search.evaluator.everywhere.undecided | search.evaluator.resting.undecided).items()
    vacuous = [prop.name for prop, table in undecided if table.reads_nothing]
    return find_warnings(search.views.spec, taken, [*vacuous, *search.vacuous])


def _verdicts(
    search: SpecSearch, properties: list[Property], stop_reason: str | None
) -> Iterator[Verdict]:
    runs = None
    if (
        stop_reason is None
        and search.kept is not None
        and any(p.kind in LIVENESS_KINDS for p in properties)
    ):
        # Imported here, because scipy takes a while to load and no other property needs it.
        from quorate.workbench.modelcheck.specs.liveness import SpecGraph

        runs = SpecGraph(search, None)
    for prop in properties:
        if prop.kind not in LIVENESS_KINDS:
            yield _state_verdict(search, prop, stop_reason)
        elif runs is None:
            why = f"this needs the graph of over {search.keep_max:,} states"
            why = why if stop_reason is None else f"the search ended at {stop_reason}"
            if search.views.canonicalizer is not None:
                why = "runs are not judged under symmetry: check without it"
            yield Verdict(prop.name, prop.kind, "unknown", why)
        else:
            yield _liveness_verdict(search, prop, runs)


def _state_verdict(search: SpecSearch, prop: Property, stop_reason: str | None) -> Verdict:
    verdict, reason = state_verdict(prop.name, Kind(prop.kind), search.evaluator, stop_reason)
    broken = search.evaluator.violations.get(prop.name)
    steps = () if broken is None else _steps(search, search.ancestry(broken.number))
    return Verdict(prop.name, prop.kind, verdict, reason, steps)


def _liveness_verdict(search: SpecSearch, prop: Property, runs: Any) -> Verdict:
    name = prop.name
    kind = prop.kind
    begins = np.zeros(len(search), bool)
    if prop.source is None:
        begins[: len(search.initials)] = True
    else:
        begins = search.where(name, prop.source)
    ends = search.where(name, prop.holds)
    run = runs.avoiding(begins, ends)
    if run is not None:
        return Verdict(name, kind, "violated", steps=_steps(search, run[0]), loop=run[1])
    if runs.leaves(begins, ends):
        return Verdict(name, kind, "unknown", "it fails only where `within` ends a run")
    return Verdict(name, kind, "holds", "" if begins.any() else "no state asks for it")


def _steps(search: SpecSearch, numbers: list[int]) -> tuple[Step, ...]:
    """The states of a run, each with the action that led to it."""
    views = search.views
    rows = views.run_through(search.rows(numbers))
    names = [
        "",
        *(_action_between(views.actions, before, after) for before, after in pairwise(rows)),
    ]
    states = [views.variables.state(views.spec, row) for row in rows]
    return tuple(map(Step, names, states))


def _action_between(actions: Actions, before: Row, after: Row) -> str:
    for label, found in actions.after(before):
        if all(a == b for a, b in zip(found, after)):  # noqa: B905 - one may have spare columns
            return label.name
    raise AssertionError("a state does not follow from the one it was reached from")
