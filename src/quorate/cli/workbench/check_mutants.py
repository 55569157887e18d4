"""`quorate check --mutants`: checks that each mutant violates the expected property."""

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from quorate._util import progress_display, terminal
from quorate.workbench.modelcheck import Status, check
from quorate.workbench.mutants import Mutant, find_mutants
from quorate.workbench.sim.campaigns import Task, campaign

SEEDS_MAX = 1_000


class MutantResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of the search for a violation in one mutant.

    Attributes:
        breaks: The property that the mutant is expected to violate.
        by: The search method: an engine of the checker, or random seeds.
        violated: The first property that the mutant violated, if any.
        trace_length: The length of the checker's shortest counterexample. None if there is no
            trace, as for a property that no state satisfies.
        distinct: The number of distinct states that the checker visited.
        seed: The first seed that found a violation.
        stop_reason: The limit that ended the search, if any.
    """

    protocol: str
    mutant: str
    summary: str
    breaks: str
    by: str
    violated: str | None
    trace_length: int | None = None
    distinct: int | None = None
    seed: int | None = None
    stop_reason: str | None = None

    @property
    def exit_code(self) -> int:
        """0 if the mutant violated the expected property, 1 if not, and 2 if that is unknown."""
        if self.violated == self.breaks:
            return 0
        return 2 if self.violated is None and self.stop_reason else 1

    @property
    def shown_by(self) -> str:
        """The seed or the length of the counterexample, as the table of results shows it."""
        if self.violated is None:
            return "–"
        if self.seed is not None:
            return f"seed {self.seed}"
        return "no state" if self.trace_length is None else f"{self.trace_length} steps"


def check_mutants(protocols: Iterable[str], options: Mapping[str, Any], json: bool) -> int:
    """Search each mutant of `protocols` for a violation, and print the results.

    Returns the exit code of the command.
    """
    results: list[MutantResult] = []
    with progress_display.ticker() as tick:
        for mutant in (mutant for protocol in protocols for mutant in find_mutants(protocol)):
            tick.show(f"{mutant.protocol}: {mutant.name}")
            by_seeds = mutant.found_by == "seeds"
            results.append(_by_seeds(mutant) if by_seeds else _by_checker(mutant, options))
    return report_mutants(results, json)


def report_mutants(results: list[MutantResult], json: bool) -> int:
    """Print the results of checking mutants, and return the exit code of the command."""
    codes = [result.exit_code for result in results]
    if json:
        terminal.print_json([msgspec.structs.asdict(result) for result in results])
    else:
        _report(results, codes)
    return 1 if 1 in codes else max(codes, default=0)


def _by_checker(mutant: Mutant, options: Mapping[str, Any]) -> MutantResult:
    result = check(mutant.trial(), **options)
    violation = result.violation
    unknown = next((v.reason for v in result.verdicts if v.verdict is Status.UNKNOWN), None)
    return _result(
        mutant,
        by=f"engine {result.engine}",
        violated=violation.name if violation else None,
        trace_length=len(violation.trace.records) if violation and violation.trace else None,
        distinct=result.distinct,
        stop_reason=None if violation else result.stop_reason or unknown,
    )


def _by_seeds(mutant: Mutant) -> MutantResult:
    task = Task(protocol=mutant.protocol, mutant=mutant.name)
    result = campaign(task, first=0, count=SEEDS_MAX, stop_at_failure=True)
    first = result.failures[0] if result.failures else None
    return _result(
        mutant,
        by="seeds of the simulator",
        violated=first.violated if first else None,
        seed=first.seed if first else None,
        stop_reason=None if first else f"{SEEDS_MAX:,} seeds",
    )


def _result(mutant: Mutant, **found: Any) -> MutantResult:
    return MutantResult(
        protocol=mutant.protocol,
        mutant=mutant.name,
        summary=mutant.summary,
        breaks=mutant.breaks,
        **found,
    )


def _report(results: list[MutantResult], codes: list[int]) -> None:
    for protocol in dict.fromkeys(result.protocol for result in results):
        mine = [result for result in results if result.protocol == protocol]
        print(f"{protocol}, by {' or '.join(sorted({result.by for result in mine}))}")
        terminal.table(
            ("mutant", "what is wrong", "caught by", "shown by", "states"),
            [
                (
                    result.mutant,
                    result.summary,
                    result.violated
                    or (f"unknown: {result.stop_reason}" if result.stop_reason else "nothing"),
                    result.shown_by,
                    "–" if result.distinct is None else f"{result.distinct:,}",
                )
                for result in mine
            ],
        )
        print()

    terminal.say(f"{codes.count(0)} of {len(codes)} caught by the expected property")
    if 2 in codes:
        terminal.say(
            "Unknown: the search was cut short. quorate simulate --mutant searches deeper, but not "
            "exhaustively."
        )
