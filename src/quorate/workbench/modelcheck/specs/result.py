"""The result of checking a specification: counts, and a verdict on each property."""

from typing import Any

import msgspec

from quorate._util import terminal
from quorate.workbench.modelcheck.report import (
    print_caveats,
    print_verdicts,
    printed_by,
)
from quorate.workbench.modelcheck.specs.steps import Step, print_spec_steps
from quorate.workbench.modelcheck.verdict import Status
from quorate.workbench.spec import PropertyKind, Spec, variables_of


class SpecVerdict(msgspec.Struct, frozen=True):
    """The verdict on one property of a specification.

    Attributes:
        name: The name of the property, with its arguments if it has any.
        kind: When the property must hold.
        verdict: Whether the property holds.
        reason: Why the verdict is unknown, or a caveat about the verdict. Empty if neither applies.
        steps: The steps of the counterexample, if there is one. They start at an initial state.
        loop: The index in `steps` from which the counterexample repeats forever, if it does.
        stutters: Whether the counterexample stays in its last state forever.
    """

    name: str
    kind: PropertyKind
    verdict: Status
    reason: str = ""
    steps: tuple[Step, ...] = ()
    loop: int | None = None
    stutters: bool = False

    def to_json(self) -> dict[str, Any]:
        """Convert the verdict to the data that `--json` prints.

        Returns:
            The attributes by name. Variables are given as text.
        """
        steps = [
            {"action": step.action, "state": _as_text(step.state)}
            | ({} if step.image is None else {"image": _as_text(step.image)})
            for step in self.steps
        ]
        return msgspec.structs.asdict(self) | {"steps": steps}


class SpecResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of `check_spec`, with counts like those of TLC. Printing it gives a report.

    Attributes:
        distinct: The number of distinct states.
        generated: The number of initial states and generated successors, including states that the
            search had already seen.
        depth: The number of levels of the search; the initial states are the first level.
        seconds: The duration of the search.
        stop_reason: Why the search ended before it had seen every state, such as "the first
            violation" or "1000 states"; None if it is complete.
        growing: The variables that kept growing until a limit ended the search. They
            probably need a bound.
        verdicts: A verdict for each property. If an exception was raised, the verdicts begin with a
            violation of "no step fails". If a deadlock was found, they end with a violation of "no
            deadlock".
        symmetry: Whether symmetry reduction was used.
        cut: The number of steps and initial states that are beyond the bound of `within`.
        scope: Sentences that say what the verdicts assume and what was not checked. They cover the
            bound of `within`, fairness and deadlocks.
        warnings: Likely mistakes that violate no property.
    """

    distinct: int
    generated: int
    depth: int
    seconds: float
    stop_reason: str | None
    growing: tuple[str, ...]
    verdicts: tuple[SpecVerdict, ...]
    symmetry: bool = False
    cut: int = 0
    scope: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()

    def __str__(self) -> str:
        return printed_by(lambda: print_spec_result(self))

    @property
    def violation(self) -> SpecVerdict | None:
        """The verdict on the first violated property; None if there is none."""
        return next((v for v in self.verdicts if v.verdict is Status.VIOLATED), None)

    @property
    def exit_code(self) -> int:
        """The exit code: 0 if all properties hold, 1 if any is violated, 2 if that is unknown."""
        if self.violation is not None:
            return 1
        return (
            2 if self.stop_reason or any(v.verdict is Status.UNKNOWN for v in self.verdicts) else 0
        )

    def to_json(self) -> dict[str, Any]:
        """Convert the result to the data that `quorate check --json` prints.

        Returns:
            The attributes by name, with the verdicts under "properties". Variables are given
            as text.
        """
        data = msgspec.structs.asdict(self)
        data["properties"] = [verdict.to_json() for verdict in data.pop("verdicts")]
        return data


def _as_text(state: Spec) -> dict[str, str]:
    return {name: str(value) for name, value in variables_of(state).items()}


def print_spec_result(result: SpecResult) -> None:
    """Print the counts of a specification's check, its verdicts and its counterexample."""
    folded = " up to symmetry" if result.symmetry else ""
    terminal.say(
        f"{result.distinct:,} distinct states{folded}, {result.generated:,} generated, "
        f"depth {result.depth}, {result.seconds:.1f} s"
        + (f"; cut off at {result.stop_reason}" if result.stop_reason else "")
    )
    print_verdicts(result.verdicts)
    print_caveats(result.scope, result.growing, result.warnings)
    violation = result.violation
    if violation is not None and violation.steps:
        print_spec_counterexample(violation, is_shortest=True)


def print_spec_counterexample(violation: SpecVerdict, is_shortest: bool) -> None:
    """Print how a property is violated."""
    count = len(violation.steps) - 1
    detail = f" in as few as {count} steps" if is_shortest else f" after {count} steps"
    if violation.loop is not None:
        detail = f", because steps {violation.loop} to {count} can repeat forever"
    elif violation.stutters:
        detail = f", because nothing has to happen after step {count}"
    headline = f"{violation.name} is violated{detail}:"
    print(f"\n{terminal.wrapped(headline)}\n")
    print_spec_steps(violation.steps, violation.loop)
