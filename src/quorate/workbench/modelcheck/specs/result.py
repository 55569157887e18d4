"""The result of checking a specification: counts, and a verdict on each property."""

from __future__ import annotations

from typing import Any

import msgspec

from quorate.workbench.spec import Spec


class Step(msgspec.Struct, frozen=True):
    """A state of a counterexample, and the action that led to it; "" at the start."""

    action: str
    state: Spec


class Verdict(msgspec.Struct, frozen=True):
    """The verdict on a property: "holds", "violated", or "unknown" with the reason.

    `loop`: the index of the first step that repeats forever.
    """

    name: str
    kind: str
    verdict: str
    reason: str = ""
    steps: tuple[Step, ...] = ()
    loop: int | None = None


class Result(msgspec.Struct, frozen=True, kw_only=True):
    """The result of a search, with counts like those of TLC.

    `generated`: the initial states and every successor. `depth`: the levels of the search.
    `stop_reason`: what ended it early, if anything; `growing`: the variables that kept growing
    until then. `warnings`: likely mistakes that break no property.
    """

    distinct: int
    generated: int
    depth: int
    seconds: float
    stop_reason: str | None
    growing: tuple[str, ...]
    verdicts: tuple[Verdict, ...]
    warnings: tuple[str, ...] = ()

    @property
    def violation(self) -> Verdict | None:
        """The verdict on the first broken property."""
        return next((v for v in self.verdicts if v.verdict == "violated"), None)

    @property
    def exit_code(self) -> int:
        """0: all hold; 1: one is violated; 2: unknown."""
        if self.violation is not None:
            return 1
        return 2 if self.stop_reason or any(v.verdict == "unknown" for v in self.verdicts) else 0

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
