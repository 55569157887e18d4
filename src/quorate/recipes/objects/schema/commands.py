"""The decorator that marks the commands of a replicated class."""

import inspect
from collections.abc import Callable
from typing import Any

from quorate.errors import InvalidType

MARK = "__quorate_command__"
"""The attribute that makes a function a command."""


def command[Method: Callable[..., Any]](method: Method, /) -> Method:
    """Mark a method as a command, which may change a replicated object.

    Only marked methods can be passed to the object's `call`.

    The method runs in the caller's process, and what it has changed is stored. It may use the
    clock, random numbers and any helper. **It runs again after a conflict with another call, so it
    must have no external effects,** such as sending a message or writing to a database.

    Args:
        method: An instance method.

    Returns:
        The same method, which can still be called on an ordinary instance.

    Raises:
        InvalidType: If the method is asynchronous, static, or a generator.

    Example:
        >>> import dataclasses, quorate
        >>> @dataclasses.dataclass
        ... class Tickets:
        ...     sold: int = 0
        ...
        ...     @quorate.command
        ...     def sell(self, count: int) -> int:
        ...         self.sold += count
        ...         return self.sold
        >>> Tickets().sell(2)
        2
    """
    suspends = inspect.CO_COROUTINE | inspect.CO_GENERATOR | inspect.CO_ASYNC_GENERATOR
    if not inspect.isfunction(method) or method.__code__.co_flags & suspends:
        name = getattr(method, "__qualname__", method)
        raise InvalidType(
            f"a command must be an instance method without `async` or `yield`, got {name}"
        )
    setattr(method, MARK, True)
    return method
