"""Checks a specification: searches its states, and gives a verdict on each promise."""

from __future__ import annotations

import time
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, cast

import numpy as np

from quorate.errors import UsageError
from quorate.kernel import Kind, truth
from quorate.workbench.modelcheck.evaluator import fared
from quorate.workbench.modelcheck.search import (
    GRAPH_MAX,
    STATES_MAX,
    Limits,
    Progress,
    _no_collecting,
)
from quorate.workbench.modelcheck.specs.lint import oversights
from quorate.workbench.modelcheck.specs.result import Found, Judged, Step
from quorate.workbench.modelcheck.specs.search import _Judge, _Search, _Views
from quorate.workbench.modelcheck.specs.successors import Actions
from quorate.workbench.modelcheck.specs.variables import Row
from quorate.workbench.spec import Promise, Spec, initials, members

OF_RUNS = ("eventually", "leads to")


def check_spec(
    spec: Spec,
    *,
    states_max: int = STATES_MAX,
    depth_max: int = 0,
    memory_max_bytes: int = 0,
    go_on: bool = False,
    symmetry: bool = False,
    progress: Progress | None = None,
    graph_max: int = GRAPH_MAX,
) -> Found:
    """Explore every state of a specification, from the initial states of `spec` on.

    `go_on`: look for a violation of every promise, not just the first. `symmetry`: one state
    represents all that differ from it by a permutation of `Spec.symmetric`. Raises UsageError if
    such a permutation is found to make a difference.
    """
    began = time.perf_counter()
    if not spec.variables:
        raise UsageError(f"{type(spec).__name__} has no variables: declare them as in `n: int = 0`")
    first = [state for state in initials(spec) if truth("within", state.within())]
    if not first:
        raise UsageError(f"{type(spec).__name__} has no initial state within its limits")
    views = _Views(first, type(spec))
    if symmetry:
        views.fold()
    promises = members(type(spec), Promise)
    judge: Any = _Judge(views.variables, promises)
    judges_runs = not symmetry and any(promise.kind in OF_RUNS for promise in promises)
    keep_max = graph_max if judges_runs else 0
    search = _Search(cast("Any", views), judge, go_on, keep_max=keep_max)
    with _no_collecting():
        extent = search.run(Limits(states_max, depth_max, memory_max_bytes), progress)
        views.actions.refuse_changed()
        search.refuse_fickle()
        verdicts = tuple(_verdicts(search, promises, extent.cut))
    return Found(
        distinct=extent.distinct,
        generated=extent.transitions,
        depth=extent.depth,
        cut=extent.cut,
        growing=extent.growing,
        oversights=() if extent.cut else tuple(_oversights(search)),
        seconds=time.perf_counter() - began,
        verdicts=verdicts,
    )


def _oversights(search: _Search) -> Iterator[str]:
    taken = {label.name.partition("(")[0] for label in search.views.actions.labels}
    asked = (search.judge.everywhere.asked | search.judge.resting.asked).items()
    blind = [promise.name for promise, table in asked if table.is_blind]
    return oversights(search.views.spec, taken, [*blind, *search.blind])


def _verdicts(search: _Search, promises: list[Promise], cut: str | None) -> Iterator[Judged]:
    runs = None
    if cut is None and search.kept is not None and any(p.kind in OF_RUNS for p in promises):
        # Imported here, because scipy takes a while to load and no other promise needs it.
        from quorate.workbench.modelcheck.specs.liveness import Runs

        runs = Runs(search, None)
    for promise in promises:
        if promise.kind not in OF_RUNS:
            yield _of_states(search, promise, cut)
        elif runs is None:
            why = f"this needs the graph of over {search.keep_max:,} states"
            why = why if cut is None else f"the search ended at {cut}"
            if search.views.folding is not None:
                why = "runs are not judged under symmetry: check without it"
            yield Judged(promise.name, promise.kind, "unknown", why)
        else:
            yield _of_runs(search, promise, runs)


def _of_states(search: _Search, promise: Promise, cut: str | None) -> Judged:
    verdict, reason = fared(promise.name, Kind(promise.kind), search.judge, cut)
    broken = search.judge.broken.get(promise.name)
    steps = () if broken is None else _steps(search, search.ancestry(broken.number))
    return Judged(promise.name, promise.kind, verdict, reason, steps)


def _of_runs(search: _Search, promise: Promise, runs: Any) -> Judged:
    name, kind = promise.name, promise.kind
    begins = np.zeros(len(search), bool)
    if promise.source is None:
        begins[: len(search.initials)] = True
    else:
        begins = search.where(name, promise.source)
    ends = search.where(name, promise.holds)
    run = runs.avoiding(begins, ends)
    if run is not None:
        return Judged(name, kind, "violated", steps=_steps(search, run[0]), loop=run[1])
    if runs.leaves(begins, ends):
        return Judged(name, kind, "unknown", "it fails only where `within` ends a run")
    return Judged(name, kind, "holds", "" if begins.any() else "no state asks for it")


def _steps(search: _Search, numbers: list[int]) -> tuple[Step, ...]:
    """The states of a run, each with the action that led to it."""
    views = search.views
    rows = views.run_through(search.rows(numbers))
    names = ["", *(_between(views.actions, before, after) for before, after in pairwise(rows))]
    states = [views.variables.state(views.spec, row) for row in rows]
    return tuple(map(Step, names, states))


def _between(actions: Actions, before: Row, after: Row) -> str:
    for label, found in actions.after(before):
        if all(a == b for a, b in zip(found, after)):  # noqa: B905 - one may have spare columns
            return label.name
    raise AssertionError("a state does not follow from the one it was reached from")
