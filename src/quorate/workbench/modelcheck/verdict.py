"""The verdict on one property."""

import enum

import msgspec

from quorate.kernel import Trace

FIRST_VIOLATION = "the first violation"
"""The reason for which a search has stopped, if it was not told to continue after a violation."""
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
        verdict: Whether the property holds.
        reason: Why the verdict is unknown, or a caveat about the verdict. Empty if neither applies.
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
