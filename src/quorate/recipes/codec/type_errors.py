"""Collects the errors in the declarations of a class, so that its author sees them all at once."""

import contextlib
from collections.abc import Iterator

from quorate.errors import InvalidType


class TypeErrors:
    """The errors that have been found so far."""

    def __init__(self) -> None:
        self._errors: list[InvalidType] = []

    @contextlib.contextmanager
    def collecting(self) -> Iterator[None]:
        """Keep an InvalidType that the block raises, and continue after the block."""
        try:
            yield
        except InvalidType as error:
            self._errors.append(error)

    def raise_all(self) -> None:
        """Raise one InvalidType with a line for each error, if there are any."""
        if len(self._errors) > 1:
            raise InvalidType("\n".join(dict.fromkeys(map(str, self._errors))))
        if self._errors:
            raise self._errors[0]
