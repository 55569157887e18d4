"""Rejects assignments to the handle of a replicated object or state machine, and its pickling."""

from typing import TYPE_CHECKING, ClassVar, NoReturn, Self

from quorate.errors import InvalidType


class AssignmentGuard:
    """The base of a handle. A subclass lists its own attributes in `__slots__`."""

    _HOW_TO_CHANGE: ClassVar[str]

    def __reduce__(self) -> NoReturn:
        raise InvalidType(
            f"cannot pickle or deep-copy {self!r}; pass its name to the other process, and open it "
            "there"
        )

    def __copy__(self) -> Self:
        return self

    if not TYPE_CHECKING:  # a type checker would otherwise accept every assignment

        def __setattr__(self, name: str, value: object) -> None:
            # After `tickets.sold = 0`, the handle would show 0, although the store has not changed.
            # A test may still replace one of the handle's methods with a mock.
            is_own = hasattr(type(self), name) and (name.startswith("_") or callable(value))
            if not is_own:
                raise AttributeError(
                    f"cannot assign to {name!r} of {self!r}; {self._HOW_TO_CHANGE}"
                )
            super().__setattr__(name, value)

        def __delattr__(self, name: str) -> None:
            if not hasattr(type(self), name):
                raise AttributeError(f"cannot delete {name!r} of {self!r}; {self._HOW_TO_CHANGE}")
            super().__delattr__(name)
