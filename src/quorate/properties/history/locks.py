"""Sequential specifications of locks."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from quorate.errors import UsageError
from quorate.properties.history.models import UNKNOWN, Model, Operation


class Lock(Model):
    """A lock with fencing tokens.

    `acquire` → a token higher than all earlier ones, or None if it is held; `release` token → True,
    or False if it is not held under that token, or None if the result is unknown.
    """

    name = "lock"
    operations = ("acquire", "release")
    initial = (0, 0)  # the holder's token, or 0; the highest token given

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return result is False or (name == "acquire" and result is None)

    def informed(self, operations: Sequence[Operation]) -> Model:
        """See Model."""
        if any(op.name == "release" and op.argument is None for op in operations):
            raise UsageError("release of a lock takes the token; without tokens, it is a mutex")
        return self

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        holder, highest = state
        if name == "acquire" and isinstance(result, bool):
            raise TypeError("a token is a number; is it a mutex?")
        if name == "release":
            releases = holder == argument
            if result not in (UNKNOWN, None) and bool(result) != releases:
                return None
            return (0, highest) if releases else state
        if result is UNKNOWN:
            # The token is unknown, so nobody can release it. Assume the lowest possible one, which
            # permits the most later tokens.
            return state if holder else (UNKNOWN, highest + 1)
        if result is None:
            return state if holder else None
        return (result, result) if not holder and result > highest else None


class Mutex(Model):
    """A lock without tokens: `acquire` if it is free; `release` if it is held; otherwise False."""

    name = "mutex"
    operations = ("acquire", "release")
    initial = False  # whether it is held

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return result is False

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        if state == (name == "release"):
            return None if result is False else not state
        return state if result in (UNKNOWN, False) else None
