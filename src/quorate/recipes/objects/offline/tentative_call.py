"""What a program learns about a tentative call."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from quorate.errors import InvalidType


@dataclass(frozen=True)
class TentativeCall[R]:
    """A call that was made without waiting for the store.

    This object is not updated if the call commits later. Testing its truth raises `InvalidType`.

    Created by `call_tentative`, `wait_committed` and `tentative_calls` of a replicated object.

    Attributes:
        number: Identifies the call within its directory, also after a restart. The first is 1.
        command: The name of the command.
        arguments: Its arguments by their names, as plain data for display.
        is_committed: Whether the store has ordered the call, which makes its result final.
    """

    number: int
    command: str
    arguments: dict[str, Any]
    is_committed: bool
    _result: Callable[[], R] = field(repr=False, compare=False)

    def __bool__(self) -> bool:
        # With `if room.wait_committed(number):`, a booking that has failed would be confirmed.
        raise InvalidType("a tentative call is neither true nor false; use its result()")

    def result(self) -> R:
        """Return what the command has returned, or raise what it has raised.

        Returns:
            The final result if `is_committed`. Otherwise the tentative result, which was computed
                when the call was made.
        """
        return self._result()
