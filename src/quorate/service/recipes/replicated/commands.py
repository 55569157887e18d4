"""What the class of a replicated object uses: the decorator, a clock and random numbers."""

from __future__ import annotations

import inspect
import linecache
import random
import re
from collections.abc import Callable, Iterable
from contextvars import ContextVar
from datetime import UTC, datetime
from typing import Any, TypeVar, overload

from quorate.errors import InvalidType, InvalidValue

Method = TypeVar("Method", bound=Callable[..., Any])

MARK = "__quorate_replaces__"
"""The attribute that makes a function a command. It holds the versions that are replaced."""
VERSION_DIGITS = 10


@overload
def command(method: Method, /) -> Method: ...
@overload
def command(*, replaces: str | Iterable[str] = ()) -> Callable[[Method], Method]: ...
def command(method: Any = None, /, *, replaces: str | Iterable[str] = ()) -> Any:
    """Mark a method that changes a replicated object. Only such methods can be called on it.

    Every process runs the method on its own copy, so its effect must depend only on the state and
    the arguments. It must do no I/O, and must not iterate over a set. Use `command_time` and
    `command_random` instead of the usual clocks and random numbers.

    Args:
        method: The method. Its arguments are encoded by their annotations.
        replaces: The versions of earlier commands whose logged calls this method applies. A version
            is a hash of a command's code, which `quorate objects show` prints.

    Returns:
        The same method, which can still be called on an ordinary instance.

    Raises:
        InvalidType: If the method is asynchronous, static, or a generator.
        InvalidValue: If `replaces` is not a version.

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
    versions = (replaces,) if isinstance(replaces, str) else tuple(replaces)
    for version in versions:
        if not re.fullmatch(f"[0-9a-f]{{{VERSION_DIGITS}}}", version):
            raise InvalidValue(
                f"replaces must be a version that `quorate objects show` prints, got {version!r}"
            )

    def mark(function: Any) -> Any:
        suspends = inspect.CO_COROUTINE | inspect.CO_GENERATOR | inspect.CO_ASYNC_GENERATOR
        if not inspect.isfunction(function) or function.__code__.co_flags & suspends:
            name = getattr(function, "__qualname__", function)
            raise InvalidType(
                f"a command must be an instance method without `async` or `yield`, got {name}"
            )
        # Versions are computed from the source, which a deployment may replace after this import.
        linecache.getlines(function.__code__.co_filename, function.__globals__)
        setattr(function, MARK, versions)
        return function

    return mark if method is None else mark(method)


class CallContext:
    """The inputs of the running command besides its arguments, which all copies share."""

    __slots__ = ("generator", "index", "seed", "timestamp")

    def __init__(self, timestamp: float, seed: str, index: int) -> None:
        self.timestamp = timestamp
        self.seed = seed
        self.index = index
        self.generator: random.Random | None = None


current_call: ContextVar[CallContext | None] = ContextVar("current_call", default=None)


def command_time() -> datetime:
    """Return the time of the running command, which is the same in all copies.

    The time comes from the caller's clock. If the clocks of hosts differ, a later command can have
    an earlier time. On an ordinary instance, as in a unit test, this is the current time.

    Returns:
        A time in UTC.

    Example:
        >>> import datetime, quorate
        >>> expires = quorate.command_time() + datetime.timedelta(minutes=10)
    """
    call = current_call.get()
    return datetime.now(UTC) if call is None else datetime.fromtimestamp(call.timestamp, UTC)


def command_random() -> random.Random:
    """Return a generator that gives the running command the same numbers in all copies.

    Its seed is in the store, so do not use it for secrets. On an ordinary instance, as in a unit
    test, the generator is seeded from the module `random`.

    Returns:
        The generator of this call.

    Example:
        >>> import quorate
        >>> winner = quorate.command_random().choice(["ada", "grace"])
    """
    call = current_call.get()
    if call is None:
        return random.Random(random.getrandbits(64))
    if call.generator is None:
        call.generator = random.Random(f"{call.seed}.{call.index}")
    return call.generator
