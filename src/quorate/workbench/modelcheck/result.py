"""The result of checking a world: counts, and a verdict on each property."""

from __future__ import annotations

from typing import Any

import msgspec

from quorate.kernel import (
    Kind,
    Trace,
)


class Verdict(msgspec.Struct, frozen=True):
    """The verdict on a property: "holds", "violated", or "unknown" with the reason.

    `limited`: the reason is a limit of the search.
    """

    name: str
    kind: str
    verdict: str
    reason: str = ""
    trace: Trace | None = None
    limited: bool = False


class Result(msgspec.Struct, frozen=True, kw_only=True):
    """The result of a search.

    `bounds`: the limits of the world's own actors, on which the verdicts depend. `stop_reason`:
    what ended the search early, if anything did. `steps`: how often a handler ran. With `symmetry`,
    states are counted once for each orbit, and transitions from one state of each.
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
        """The first violated property."""
        return next((v for v in self.verdicts if v.verdict == "violated"), None)

    @property
    def exit_code(self) -> int:
        """0: all hold; 1: one is violated; 2: one is unknown.

        An unknown Eventually property counts only if a limit is the reason.
        """
        if self.violation is not None:
            return 1
        judged = [v for v in self.verdicts if v.limited or v.kind != Kind.EVENTUALLY.value]
        unknown = any(v.verdict == "unknown" for v in judged)
        return 2 if unknown or (self.stop_reason and not judged) else 0

    def to_json(self) -> dict[str, Any]:
        """The result as plain data."""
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
