"""The result of checking a world: counts, and a verdict on each property."""

from __future__ import annotations

import enum
from typing import Any

import msgspec

from quorate.kernel import Kind, Trace


class Status(enum.StrEnum):
    """The answer of a checker about one property. A member equals its text, such as "holds".

    Attributes:
        HOLDS: The property was checked, and nothing violates it.
        VIOLATED: The property is false.
        UNKNOWN: The property could not be decided; the verdict says why.
    """

    HOLDS = "holds"
    VIOLATED = "violated"
    UNKNOWN = "unknown"


class Verdict(msgspec.Struct, frozen=True):
    """The verdict on one property of a world.

    Attributes:
        name: The name of the property.
        kind: "always", "sometimes", "at rest" or "eventually".
        verdict: Whether it holds.
        reason: Why the verdict is unknown, or a qualification of it; otherwise empty.
        trace: The counterexample, if a run violates the property.
        limited: Whether a liveness property is unknown because of a limit of the search.
    """

    name: str
    kind: str
    verdict: Status
    reason: str = ""
    trace: Trace | None = None
    limited: bool = False


class Result(msgspec.Struct, frozen=True, kw_only=True):
    """The result of `check`.

    Attributes:
        distinct: The number of distinct states; with `symmetry`, one for each orbit.
        transitions: The number of initial states and generated successors, as TLC counts them.
        depth: The number of levels of the search; the initial states are the first.
        seconds: The duration of the search.
        steps: The number of events that the actors' handlers were called for.
        engine: "numpy" or "plain".
        network: The name of the kind of network.
        crashes: The most crashes in one run.
        symmetry: Whether symmetry reduction was used.
        reduced: Whether the search skipped what no property can observe.
        bounds: The bounds that the world sets itself. The verdicts hold only within them.
        stop_reason: Why the search ended before it had seen every state, such as "the first
            violation" or "1000 states"; None if it is complete.
        growing: The fields that kept growing until a limit ended the search. They
            probably need a bound.
        verdicts: A verdict for each property.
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
    warnings: tuple[str, ...] = ()

    @property
    def violation(self) -> Verdict | None:
        """The verdict on the first violated property; None if there is none."""
        return next((v for v in self.verdicts if v.verdict is Status.VIOLATED), None)

    @property
    def exit_code(self) -> int:
        """0: all hold; 1: one is violated; 2: one is unknown.

        An unknown Eventually property counts only if a limit is the reason.
        """
        if self.violation is not None:
            return 1
        judged = [v for v in self.verdicts if v.limited or v.kind != Kind.EVENTUALLY.value]
        unknown = any(v.verdict is Status.UNKNOWN for v in judged)
        return 2 if unknown or (self.stop_reason and not judged) else 0

    def to_json(self) -> dict[str, Any]:
        """Convert the result to the data that `quorate check --json` prints.

        Returns:
            The attributes by name, with the verdicts under "properties". Of a trace, only the
            length is given.
        """
        data = msgspec.structs.asdict(self)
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
