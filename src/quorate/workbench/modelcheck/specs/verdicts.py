"""Turns the findings of a search of a specification into verdicts, and says what they cover."""

import traceback
from collections.abc import Iterator
from functools import cached_property
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING

from msgspec.structs import replace

from quorate._util.sizes import format_count
from quorate.workbench.modelcheck.search import StateRef
from quorate.workbench.modelcheck.specs.evaluator import SpecEvaluator
from quorate.workbench.modelcheck.specs.result import SpecVerdict
from quorate.workbench.modelcheck.specs.search import SpecSearch
from quorate.workbench.modelcheck.specs.steps import Step
from quorate.workbench.modelcheck.specs.symmetry import trimmed
from quorate.workbench.modelcheck.specs.variables import Row
from quorate.workbench.modelcheck.verdict import BOUNDED, Status
from quorate.workbench.spec import LIVENESS_KINDS, Fairness, Property, PropertyKind, fairness_of

if TYPE_CHECKING:
    from quorate.workbench.modelcheck.specs.liveness import SpecGraph

STEP_KINDS = (PropertyKind.EVERY_STEP, PropertyKind.REFINES)
NO_DEADLOCK = "no deadlock"
NO_FAILURE = "no step fails"


def needs_runs(prop: Property, evaluator: SpecEvaluator) -> bool:
    """Return whether checking a property involves infinite runs, and so needs the state graph."""
    refinement = evaluator.refinements.get(prop.name)
    return prop.kind in LIVENESS_KINDS or (refinement is not None and refinement.is_fair)


class Judge:
    """Gives the verdicts after a search.

    `stop_reason` says what ended the search early, if anything.
    """

    def __init__(
        self, search: SpecSearch, properties: list[Property], stop_reason: str | None
    ) -> None:
        self._search = search
        self._evaluator: SpecEvaluator = search.evaluator
        self._properties = properties
        self._stop_reason = stop_reason
        self._has_graph = search.kept is not None
        self._judged_runs = False

    def verdicts(self) -> tuple[SpecVerdict, ...]:
        """Return the verdicts on all properties.

        If there was an exception, its verdict comes first. The verdict on a deadlock comes last.
        """
        found = [self._verdict(prop) for prop in self._properties]
        if self._search.failure is not None:
            error, state = self._search.failure
            found.insert(
                0, self._violation(NO_FAILURE, state, f"{error}{location_of(error.__cause__)}")
            )
        deadlock = self._evaluator.deadlocks.first
        if deadlock is not None:
            found.append(self._violation(NO_DEADLOCK, deadlock, "no action is enabled"))
        return tuple(found)

    def scope(self) -> Iterator[str]:
        """Yield sentences on what the verdicts assume and leave out. Call `verdicts` first."""
        if self._search.cut:
            yield (
                f"The bound `within` cut the search in {format_count(self._search.cut, 'place')}. "
                "The states just beyond it were judged, but not explored."
            )
        if self._search.spec_states.canonicalizer is not None:
            yield (
                "Symmetry is assumed as declared. It was tested for the actions on a sample of "
                "states, and for the properties on some permutations of every state."
            )
        if self._judged_runs:
            yield self._assumed_fairness()

        deadlocks = self._evaluator.deadlocks
        if deadlocks.first is not None:
            yield (
                "If runs may end, say where with @at_rest, or set `allows_deadlock = True` to let "
                "them end anywhere."
            )
        elif deadlocks.count:
            yield (
                f"No action is enabled in {format_count(deadlocks.count, 'state')}. "
                f"That is not reported as a deadlock, because {deadlocks.expected_because}."
            )
        elif self._stop_reason is None:
            yield (
                "No explored state is a deadlock." if self._search.cut else "There is no deadlock."
            )

    def _assumed_fairness(self) -> str:
        fair = fairness_of(self._search.spec_states.spec)
        parts = [
            f"{fairness} fairness of {', '.join(name for name in fair if fair[name] is fairness)}"
            for fairness in Fairness
            if fairness in fair.values()
        ]
        return f"Runs assume {' and '.join(parts)}." if parts else "No action is fair."

    def _verdict(self, prop: Property) -> SpecVerdict:
        verdict = SpecVerdict(prop.name, prop.kind, Status.UNKNOWN)
        evaluator = self._evaluator
        if prop.name in evaluator.violations:
            steps = self._steps(self._search.run_to(evaluator.violations[prop.name]))
            return self._with_images(replace(verdict, verdict=Status.VIOLATED, steps=steps))
        if prop.name in evaluator.witnesses:
            return replace(verdict, verdict=Status.HOLDS)

        symmetry = self._search.spec_states.canonicalizer is not None
        if symmetry and prop.kind in (*STEP_KINDS, *LIVENESS_KINDS):
            what = "steps" if prop.kind in STEP_KINDS else "runs"
            return replace(
                verdict, reason=f"{what} are not judged under symmetry: check without it"
            )
        if self._stop_reason is not None:
            return replace(verdict, reason=f"the search ended at {self._stop_reason}")

        if needs_runs(prop, evaluator):
            with self._search.recording_failure():
                return self._with_images(self._verdict_on_runs(prop, verdict))
            return replace(verdict, reason="it raises an exception")
        if prop.kind is PropertyKind.SOMETIMES:
            if self._search.cut:
                return replace(verdict, reason=f"no state shows it {BOUNDED}")
            return replace(verdict, verdict=Status.VIOLATED, reason="no state shows it")
        never_rests = prop.kind is PropertyKind.AT_REST and not evaluator.has_rested
        return self._holds(verdict, "no state is at rest" if never_rests else "")

    def _holds(self, verdict: SpecVerdict, remark: str) -> SpecVerdict:
        remarks = (remark, BOUNDED if self._search.cut else "")
        return replace(verdict, verdict=Status.HOLDS, reason=" ".join(filter(None, remarks)))

    @cached_property
    def _graph(self) -> SpecGraph:
        # Imported here, because scipy takes a while to load and no other property needs it.
        from quorate.workbench.modelcheck.specs.liveness import SpecGraph

        return SpecGraph(self._search)

    def _verdict_on_runs(self, prop: Property, unknown: SpecVerdict) -> SpecVerdict:
        if not self._has_graph:
            reason = f"this needs the graph of over {self._search.keep_max:,} states"
            return replace(unknown, reason=reason)
        self._judged_runs = True
        refinement = self._evaluator.refinements.get(prop.name)
        graph = self._graph

        is_cut = False
        remark = ""
        for runs in graph.unfair_for(refinement) if refinement else (graph.violating(prop),):
            lasso = graph.fair_run(runs)
            if lasso is not None:
                return replace(
                    unknown,
                    verdict=Status.VIOLATED,
                    reason=runs.reason,
                    steps=self._steps(self._search.rows(lasso.states)),
                    loop=lasso.loop,
                    stutters=lasso.loop is None,
                )
            is_cut = is_cut or graph.has_cut_run(runs)
            if runs.begins is not None and not runs.begins.any():
                remark = "no state asks for it"

        if is_cut:
            return replace(unknown, reason="it fails only where `within` ends a run")
        return self._holds(unknown, remark)

    def _with_images(self, verdict: SpecVerdict) -> SpecVerdict:
        """Add the abstract states to the counterexample of a refinement."""
        refinement = self._evaluator.refinements.get(verdict.name)
        if refinement is None or not verdict.steps:
            return verdict
        steps = tuple(replace(step, image=refinement.image(step.state)) for step in verdict.steps)
        what = "last step" if len(steps) > 1 else "initial state"
        reason = verdict.reason or f"{refinement.abstract.__name__} does not allow the {what}"
        return replace(verdict, steps=steps, reason=reason)

    def _violation(self, name: str, end: StateRef, reason: str) -> SpecVerdict:
        steps = self._steps(self._search.run_to(end))
        return SpecVerdict(name, PropertyKind.ALWAYS, Status.VIOLATED, reason, steps)

    def _steps(self, rows: list[Row]) -> tuple[Step, ...]:
        """Return the states of a run, each with the action that led to it."""
        spec_states = self._search.spec_states
        rows = spec_states.run_through(rows)
        names = ["", *(self._action_between(before, after) for before, after in pairwise(rows))]
        states = [spec_states.variables.state(spec_states.spec, row) for row in rows]
        return tuple(map(Step, names, states, strict=False))

    def _action_between(self, before: Row, after: Row) -> str:
        for label, found in self._search.spec_states.actions.after(before):
            if trimmed(found) == trimmed(after):
                return str(label.name)
        raise AssertionError("no transition leads from a state's parent to the state")


def location_of(error: BaseException | None) -> str:
    """Return the innermost line outside Quorate that an exception passed through."""
    assert error is not None
    for frame, line in reversed([*traceback.walk_tb(error.__traceback__)]):
        module = frame.f_globals.get("__name__", "")
        # Files of users are loaded under names like "quorate.protocols:/path".
        if ":" in module or module.partition(".")[0] not in ("quorate", "contextlib"):
            code = frame.f_code
            return f" in {Path(code.co_filename).name}, line {line}, in {code.co_name}"
    return ""
