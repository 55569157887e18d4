"""Checks a specification: searches its states, and gives a verdict on each promise."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from itertools import pairwise
from typing import Any, cast

import msgspec
import numpy as np

from quorate.errors import UsageError
from quorate.kernel import Kind, truth
from quorate.workbench.modelcheck.checker import GRAPH_MAX, STATES_MAX, _no_collecting
from quorate.workbench.modelcheck.evaluator import fared
from quorate.workbench.modelcheck.numpy_engine import ArraySearch
from quorate.workbench.modelcheck.search import BEYOND, Limits, Progress, Reached
from quorate.workbench.modelcheck.specs.lint import oversights
from quorate.workbench.modelcheck.specs.memo import asking
from quorate.workbench.modelcheck.specs.successors import Actions, Successors
from quorate.workbench.modelcheck.specs.symmetry import SAMPLE, Folding, shortened
from quorate.workbench.modelcheck.specs.variables import Row, Variables
from quorate.workbench.modelcheck.state_table import BLOCK, Numbers, Words
from quorate.workbench.modelcheck.unbounded_growth import fields_of, risen, rising
from quorate.workbench.spec import Promise, Spec, initials, members

OF_RUNS = ("eventually", "leads to")
SAMPLED = 1_000
"""How many states to examine for variables that keep growing."""


class Step(msgspec.Struct, frozen=True):
    """A state of a counterexample, and the action that led to it; "" at the start."""

    action: str
    state: Spec


class Judged(msgspec.Struct, frozen=True):
    """The verdict on a promise: "holds", "violated", or "unknown" with the reason.

    `loop`: the index of the first step that repeats forever.
    """

    name: str
    kind: str
    verdict: str
    reason: str = ""
    steps: tuple[Step, ...] = ()
    loop: int | None = None


class Found(msgspec.Struct, frozen=True, kw_only=True):
    """The result of a search, with counts like those of TLC.

    `generated`: the initial states and every successor. `depth`: the levels of the search. `cut`:
    what ended it early, if anything; `growing`: the variables that kept growing until then.
    `oversights`: likely mistakes that break no promise.
    """

    distinct: int
    generated: int
    depth: int
    seconds: float
    cut: str | None
    growing: tuple[str, ...]
    verdicts: tuple[Judged, ...]
    oversights: tuple[str, ...] = ()

    @property
    def violation(self) -> Judged | None:
        """The verdict on the first broken promise."""
        return next((v for v in self.verdicts if v.verdict == "violated"), None)

    @property
    def exit_code(self) -> int:
        """0: all hold; 1: one is violated; 2: unknown."""
        if self.violation is not None:
            return 1
        return 2 if self.cut or any(v.verdict == "unknown" for v in self.verdicts) else 0

    def to_json(self) -> dict[str, Any]:
        """The result as plain data; values are written as text."""
        data = msgspec.structs.asdict(self)
        data["properties"] = [
            msgspec.structs.asdict(verdict)
            | {
                "steps": [
                    {
                        "action": step.action,
                        "state": {name: str(value) for name, value in vars(step.state).items()},
                    }
                    for step in verdict.steps
                ]
            }
            for verdict in data.pop("verdicts")
        ]
        return data


class _Views:
    """The states of a specification in the form that a search needs."""

    processes = 0
    model = None
    observers_at = None

    def __init__(self, initials: list[Spec], spec: type[Spec]) -> None:
        self.spec, self.variables = spec, Variables(spec)
        self._initials = [self.variables.row(state) for state in initials]
        self.actions = Actions(self.variables, self._initials)
        self.folding: Folding | None = None

    def fold(self) -> None:
        """Let one state represent all that differ by a permutation of interchangeable values."""
        if not self.spec.symmetric:
            raise UsageError(f"{self.spec.__name__} names no symmetric values")
        self.folding = Folding(self.actions, self.spec.symmetric)
        self.folding.refuse_asymmetric(self._initials[:SAMPLE])

    def run_through(self, rows: list[Row]) -> list[Row]:
        """The states of a run through the orbits that these rows represent."""
        if self.folding is None:
            return rows
        run = rows[:1]
        for orbit in rows[1:]:
            after = [found for _, found in self.actions.after(run[-1])]
            orbits = self.folding.orbits(after)
            run.append(after[orbits.index(shortened(orbit))])
        return run

    @property
    def columns(self) -> list[Any]:
        """The columns of the rows."""
        return self.variables.columns

    @property
    def taken(self) -> list[Any]:
        """The label of each transition, by number, with process 0, the only one."""
        return [(0, label) for label in self.actions.labels]

    def starts(self) -> list[tuple[Row, Any]]:
        """The initial states."""
        width = len(self.variables.columns)
        return [((*row, *[0] * (width - len(row))), ()) for row in self._initials]


class _Judge:
    """Shows states to the promises about single states."""

    def __init__(self, variables: Variables, promises: list[Promise]) -> None:
        self.broken: dict[str, Reached] = {}
        self.reached: dict[str, Reached] = {}
        self.everywhere = _Watch(self, variables, promises, "always", "sometimes")
        self.resting = _Watch(self, variables, promises, "at rest")
        self.judges_rest = bool(self.resting.asked)

    @property
    def has_rested(self) -> bool:
        """Whether any state at rest was reached."""
        return any(table.is_asked for table in self.resting.asked.values())


class _Watch:
    """Promises that are judged in the same states."""

    def __init__(
        self, judge: _Judge, variables: Variables, promises: list[Promise], *kinds: str
    ) -> None:
        self._judge = judge
        self.successors: Successors
        self.asked = {
            promise: asking(variables, promise.name, promise.holds)
            for promise in promises
            if promise.kind in kinds
        }

    def show(self, words: Words, numbers: Numbers) -> None:
        """Show some states, each with its number."""
        rows = self.successors.rows(words)
        for promise, table in list(self.asked.items()):
            sought = promise.kind == "sometimes"
            places = np.flatnonzero(table.of(rows) == sought)
            if places.size:
                found = self._judge.reached if sought else self._judge.broken
                found[promise.name] = Reached(int(numbers[places[0]]), ())
                del self.asked[promise]


class _Search(ArraySearch):
    """One search."""

    views: Any
    judge: Any

    def _prepare(self) -> None:
        variables, spec = self.views.variables, self.views.spec
        bounded = spec.within is not Spec.within
        within = asking(variables, "within", spec.within) if bounded else None
        self._columns_at_first = len(self.views.columns)
        self._successors = Successors(self.views.actions, within)
        self._folding = self.views.folding
        self._everywhere, self._resting = self.judge.everywhere, self.judge.resting
        self._everywhere.successors = self._resting.successors = self._successors
        self.blind: list[str] = []
        """The promises about runs that read no variable."""

    def effort(self) -> int:
        """The number of values; with more entries, each state takes longer."""
        columns = self.views.columns
        met = len(columns) - self._columns_at_first
        return sum(len(column.values) for column in columns) + 2 * met * met

    def grows(self) -> tuple[str, ...]:
        states = self._found([*range(0, len(self), max(1, len(self) // SAMPLED))])
        return tuple(dict.fromkeys(rising(states, fields_of)))

    def deepens(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(risen(map(self._found, self.latest()), fields_of)))

    def _found(self, numbers: list[int]) -> list[Spec]:
        rows = self.rows(numbers)
        return [self.views.variables.state(self.views.spec, row) for row in rows]

    def _refuse_wider(self) -> None:
        self._successors.refuse_wider()

    def _every(self, targets: Numbers, source: Numbers, taken: Numbers) -> tuple[Numbers, ...]:
        places, labels = self._successors.beyond
        targets = np.append(targets, np.full(places.size, BEYOND))
        return targets, np.append(source, places), np.append(taken, labels)

    def refuse_fickle(self) -> None:
        """Raise UsageError if actions or predicates give another answer the second time.

        With symmetry, also if they give another answer after a permutation.
        """
        some = np.linspace(0, len(self) - 1, min(SAMPLE, len(self)), dtype=np.int64)
        rows = self.rows(some.tolist())
        predicates = [*self.judge.everywhere.asked.values()]
        for table in (*self.views.actions.tables, *predicates):
            table.refuse_fickle(rows[::4])
        folding = self.views.folding
        if folding is not None:
            folding.refuse_asymmetric(rows)
            for start in range(0, len(self), BLOCK):
                numbers = np.arange(start, min(start + BLOCK, len(self)))
                folding.refuse_partial(predicates, self.columns(numbers))

    def where(self, name: str, holds: Callable[[Any], Any]) -> Any:
        """The states in which a predicate holds."""
        table = asking(self.views.variables, name, holds)
        words = self._states.words[:, : len(self)]
        parts = (words[:, start : start + BLOCK] for start in range(0, len(self), BLOCK))
        found = np.concatenate([table.of(self._successors.rows(part)) == 1 for part in parts])
        if table.is_blind:
            self.blind.append(name)
        return found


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
