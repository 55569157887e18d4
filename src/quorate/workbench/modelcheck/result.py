"""The result of checking a world: counts, and a verdict on each property."""

from __future__ import annotations

import enum
from typing import Any

import msgspec

from quorate._util.sizes import format_count
from quorate.kernel import Kind, Trace

BOUNDED = "up to the bound"
"""Qualifies a verdict if `within` kept the search from exploring some states."""


class Status(enum.StrEnum):
    """The verdict of a checker about one property. A member equals its text, such as "holds".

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
        bounded: Whether a liveness property is unknown because the world's own bounds end its
            runs, so that no search of this world could decide it.
    """

    name: str
    kind: str
    verdict: Status
    reason: str = ""
    trace: Trace | None = None
    bounded: bool = False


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

    @property
    def violation(self) -> Verdict | None:
        """The verdict on the first violated property; None if there is none."""
        return next((v for v in self.verdicts if v.verdict is Status.VIOLATED), None)

    @property
    def exit_code(self) -> int:
        """0: all hold; 1: one is violated; 2: one is unknown.

        A search that ended early is never 0. An Eventually property that the world's own bounds
        leave open does not count; `scope` names it.
        """
        if self.violation is not None:
            return 1
        unknown = any(v.verdict is Status.UNKNOWN and not v.bounded for v in self.verdicts)
        return 2 if unknown or self.stop_reason else 0

    @property
    def scope(self) -> tuple[str, ...]:
        """What the verdicts leave out, as sentences: bounds and deadlocks.

        It is empty if a property is violated.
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
        if names := ", ".join(repr(v.name) for v in self.verdicts if v.bounded):
            sentences.append(f"The bounds leave {names} open, which the exit code does not count.")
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
            The attributes and `scope` by name, with the verdicts under "properties". Of a trace,
            only the length is given.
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
