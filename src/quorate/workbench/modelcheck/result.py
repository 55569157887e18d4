"""The result of checking a world: counts, and a verdict on each property."""

from typing import Any

import msgspec

from quorate._util import terminal
from quorate._util.sizes import format_count
from quorate.kernel import Kind
from quorate.workbench import listing
from quorate.workbench.bounded_runs import left_open
from quorate.workbench.modelcheck.report import (
    print_caveats,
    print_headline,
    print_verdicts,
    printed_by,
)
from quorate.workbench.modelcheck.verdict import Status, Verdict


class Result(msgspec.Struct, frozen=True, kw_only=True):
    """The result of `check`. Printing it gives a readable report.

    Attributes:
        distinct: The number of distinct states. With `symmetry`, states that differ only by a
            permutation count as one.
        transitions: The number of initial states and generated successors, as TLC counts them.
        depth: The number of levels of the search; the initial states are the first level.
        seconds: The duration of the search.
        steps: The number of events that the actors' handlers were called for.
        engine: "numpy" or "plain".
        network: The name of the kind of network.
        crashes: The most crashes in one run.
        symmetry: Whether symmetry reduction was used.
        reduced: Whether the search skipped the steps and messages that no property can observe.
        bounds: The bounds that the world sets itself. The verdicts hold only within them.
        stop_reason: Why the search ended before it had seen every state, such as "the first
            violation" or "1000 states"; None if it is complete.
        growing: The fields that kept growing until a limit ended the search. They
            probably need a bound.
        verdicts: A verdict for each property.
        cut: The number of states beyond the bound of `World.within`.
        warnings: Likely mistakes that violate no property.
    """

    distinct: int
    transitions: int
    depth: int
    seconds: float
    steps: int
    engine: str
    network: str
    crashes: int
    symmetry: bool
    reduced: bool
    bounds: tuple[str, ...]
    stop_reason: str | None
    growing: tuple[str, ...]
    verdicts: tuple[Verdict, ...]
    cut: int = 0
    warnings: tuple[str, ...] = ()

    def __str__(self) -> str:
        return printed_by(lambda: print_result(self))

    @property
    def violation(self) -> Verdict | None:
        """The verdict on the first violated property; None if there is none."""
        return next((v for v in self.verdicts if v.verdict is Status.VIOLATED), None)

    @property
    def exit_code(self) -> int:
        """The exit code: 0 if all properties hold, 1 if any is violated, and otherwise 2.

        The code is never 0 if the search ended early. If an `eventually` property is unknown only
        because of the world's own bounds, it does not affect the code, and `scope` names it.
        """
        if self.violation is not None:
            return 1
        unknown = any(v.verdict is Status.UNKNOWN and not v.bounded for v in self.verdicts)
        return 2 if unknown or self.stop_reason else 0

    @property
    def scope(self) -> tuple[str, ...]:
        """Sentences that say what was not checked, such as deadlocks or states beyond a bound.

        There are no such sentences if a property is violated.
        """
        if self.violation is not None:
            return ()
        sentences = []
        if self.bounds:
            sentences.append(f"Nothing is checked beyond the bounds: {'; '.join(self.bounds)}.")
        if self.cut:
            states = format_count(self.cut, "state")
            sentences.append(
                f"The bound `within` cut the search at {states}. The states just beyond it were "
                "judged, but not explored."
            )
        if names := [v.name for v in self.verdicts if v.bounded]:
            sentences.append(left_open(names))
        endings = (Kind.AT_REST.value, Kind.EVENTUALLY.value)
        if not any(v.kind in endings for v in self.verdicts):
            sentences.append(
                "Deadlocks are not checked: no `at_rest` or `eventually` property says how runs "
                "must end."
            )
        return tuple(sentences)

    def to_json(self) -> dict[str, Any]:
        """Convert the result to the data that `quorate check --json` prints.

        Returns:
            The attributes and `scope` by name, with the verdicts under "properties". Each trace is
            represented only by its length.
        """
        data = msgspec.structs.asdict(self)
        data["scope"] = self.scope
        data["properties"] = [
            {
                "name": v.name,
                "kind": v.kind,
                "verdict": v.verdict,
                "reason": v.reason,
                "trace_length": len(v.trace.records) if v.trace else None,
            }
            for v in data.pop("verdicts")
        ]
        return data


def print_result(result: Result) -> None:
    """Print the summary of a world's check, and the steps of its counterexample."""
    print_summary(result)
    violation = result.violation
    if violation is not None and (trace := violation.trace) is not None:
        print_headline(violation, trace, result.reduced)
        listing.print_steps([record.line for record in trace.records], None, "", trace.header.loop)


def print_summary(result: Result) -> None:
    """Print the counts of a world's check, its verdicts, and what they leave out."""
    terminal.say(
        f"{result.distinct:,} distinct states"
        + (" up to symmetry" if result.symmetry else "")
        + (", reduced" if result.reduced else "")
        + f", {result.transitions:,} transitions, "
        f"depth {result.depth}, {result.seconds:.1f} s"
        + (f"; cut off at {result.stop_reason}" if result.stop_reason else "")
    )
    print_verdicts(result.verdicts)
    print_caveats(result.scope, result.growing, result.warnings)
