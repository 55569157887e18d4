"""The result of checking a specification: counts, and a verdict on each property."""

from __future__ import annotations

from typing import Any

import msgspec

from quorate.workbench.modelcheck.result import Status
from quorate.workbench.spec import PropertyKind, Spec, variables_of


class Step(msgspec.Struct, frozen=True):
    """One state of a counterexample.

    Attributes:
        action: The action that led to the state, with its arguments; empty for an initial state.
        state: The values of the variables.
        image: For a refinement, the abstract state that `state` maps to; otherwise None.
    """

    action: str
    state: Spec
    image: Spec | None = None


class SpecVerdict(msgspec.Struct, frozen=True):
    """The verdict on one property of a specification.

    Attributes:
        name: The name of the property, with its arguments if it has any.
        kind: When it must hold.
        verdict: Whether it holds.
        reason: Why the verdict is unknown, or a qualification of it; otherwise empty.
        steps: The counterexample, from an initial state on, if a run violates the property.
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
    """The result of `check_spec`, with counts like those of TLC.

    Attributes:
        distinct: The number of distinct states.
        generated: The number of initial states and generated successors, known ones included.
        depth: The number of levels of the search; the initial states are the first.
        seconds: The duration of the search.
        stop_reason: Why the search ended before it had seen every state, such as "the first
            violation" or "1000 states"; None if it is complete.
        growing: The variables that kept growing until a limit ended the search. They
            probably need a bound.
        verdicts: A verdict for each property. An exception adds a violation of "no step fails"
            at the start, and a deadlock one of "no deadlock" at the end.
        cut: The number of steps and initial states that are beyond the bound of `within`.
        scope: What the verdicts assume and what they leave out, as sentences: the bound,
            fairness and deadlocks.
        warnings: Likely mistakes that violate no property.
    """

    distinct: int
    generated: int
    depth: int
    seconds: float
    stop_reason: str | None
    growing: tuple[str, ...]
    verdicts: tuple[SpecVerdict, ...]
    cut: int = 0
    scope: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()

    @property
    def violation(self) -> SpecVerdict | None:
        """The verdict on the first violated property; None if there is none."""
        return next((v for v in self.verdicts if v.verdict is Status.VIOLATED), None)

    @property
    def exit_code(self) -> int:
        """0: all hold; 1: one is violated; 2: unknown."""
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
