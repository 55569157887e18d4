"""`--mutants` for specifications: checks that a search or random walks catch each mutant."""

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Any

from quorate.cli.workbench.check_mutants import MutantResult, report_mutants
from quorate.cli.workbench.spec_target import SpecTarget
from quorate.protocols import configured
from quorate.workbench.modelcheck.specs import SpecVerdict, check_spec, simulate_spec
from quorate.workbench.modelcheck.verdict import Status
from quorate.workbench.spec import Spec, broken_property

Findings = dict[str, Any]
"""The fields of a MutantResult that depend on the search."""


def check_spec_mutants(target: SpecTarget, options: Mapping[str, Any], json: bool) -> int:
    """Search each mutant exhaustively, print the results, and return the exit code."""
    return _catch_all(target, partial(_by_checker, options), json)


def simulate_spec_mutants(target: SpecTarget, seeds: range, steps_max: int, json: bool) -> int:
    """Try to catch each mutant of a specification by random walks."""
    return _catch_all(target, partial(_by_walks, seeds, steps_max), json)


def _catch_all(target: SpecTarget, catch: Callable[[Spec, str], Findings], json: bool) -> int:
    results = []
    for name, kind in target.mutants().items():
        breaks = broken_property(kind)
        assert breaks is not None
        state: Any = configured(kind, target.settings)  # type: ignore[arg-type]
        summary = " ".join((kind.__doc__ or "").split()).removesuffix(".")
        results.append(
            MutantResult(
                protocol=target.title,
                mutant=name,
                summary=summary,
                breaks=breaks,
                **catch(state, breaks),
            )
        )
    return report_mutants(results, json)


def _by_checker(options: Mapping[str, Any], spec: Spec, breaks: str) -> Findings:
    result = check_spec(spec, **options)
    if result.violation and not _expected(result.verdicts, breaks):
        # Another property was violated first, so search beyond that violation.
        result = check_spec(spec, **{**options, "keep_going": True})
    expected = _expected(result.verdicts, breaks)
    violation = expected or result.violation
    unknown = [v.reason for v in _named(result.verdicts, breaks) if v.verdict is Status.UNKNOWN]
    return {
        "by": "the checker",
        "violated": breaks if expected else violation and violation.name,
        "trace_length": len(violation.steps) - 1 if violation and violation.steps else None,
        "distinct": result.distinct,
        "stop_reason": None if violation else result.stop_reason or next(iter(unknown), None),
    }


def _by_walks(seeds: range, steps_max: int, spec: Spec, breaks: str) -> Findings:
    found: Findings = {"violated": None, "stop_reason": f"{len(seeds):,} seeds"}
    while seeds:
        walks = simulate_spec(spec, seeds, steps_max=steps_max, shrink=False)
        if _expected(walks.verdicts, breaks):
            found = {"violated": breaks, "seed": walks.seed}
            break
        if walks.violation and not found["violated"]:
            found = {"violated": walks.violation.name, "seed": walks.seed}
        seeds = seeds[walks.walks :]
    return {"by": "random walks", **found}


def _named(verdicts: Iterable[SpecVerdict], name: str) -> list[SpecVerdict]:
    """Return the verdicts on the property `name`, including those named `name(arguments)`."""
    return [
        verdict for verdict in verdicts if name in (verdict.name, verdict.name.partition("(")[0])
    ]


def _expected(verdicts: Iterable[SpecVerdict], breaks: str) -> SpecVerdict | None:
    return next((v for v in _named(verdicts, breaks) if v.verdict is Status.VIOLATED), None)
