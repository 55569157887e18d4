"""Tasks: functions that are called later, through the messages of an outbox."""

from __future__ import annotations

import functools
import inspect
import typing
import warnings
import weakref
from collections.abc import Callable
from datetime import datetime
from typing import Any, Generic, ParamSpec, TypeVar

import msgspec

from quorate.errors import InvalidType, InvalidValue
from quorate.service.api.values import Duration
from quorate.service.sql.connection import adapt
from quorate.service.sql.outbox.message import OutboxMessage

P = ParamSpec("P")
R = TypeVar("R")


class UnknownTask(Exception):
    """A message calls a task that this process does not have."""


class _Call(msgspec.Struct, frozen=True):
    """The payload of a message."""

    task: str
    arguments: dict[str, Any]


class Task(Generic[P, R]):
    """A function that workers can call later. Created by `Outbox.task`.

    Calling the task calls the function at once, as if it were not decorated.

    Attributes:
        name: The name by which stored calls refer to the function.
    """

    def __init__(self, send: Callable[..., Any], function: Callable[P, R], name: str) -> None:
        functools.update_wrapper(self, function)
        self.name = name
        self._send = send
        self._function = function
        self._signature = inspect.signature(function)
        for parameter in self._signature.parameters.values():
            if parameter.kind not in (parameter.POSITIONAL_OR_KEYWORD, parameter.KEYWORD_ONLY):
                raise InvalidType(
                    f"task {name!r} must take all its arguments by name, "
                    f"got the parameter {parameter}"
                )

    def __call__(self, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call the function now, in this process."""
        return self._function(*args, **kwargs)

    def later(
        self,
        connection: Any,
        *,
        key: str | None = None,
        delay: Duration | None = None,
        at: datetime | None = None,
        repeat: str | Duration | None = None,
        tz: str = "UTC",
        catch_up: int = 1,
        name: str | None = None,
    ) -> Callable[P, Any]:
        """Return a function that takes the task's arguments, and adds a call to the transaction.

        A worker makes the call once the transaction has committed. The options are those of
        `Outbox.send`.

        Args:
            connection: The connection or session of the transaction.
            key: Calls with the same key are made one at a time, in order.
            delay: Seconds until the call is due.
            at: The time at which the call is due. It must have a time zone.
            repeat: A cron expression, or an interval in seconds. Requires `name`.
            tz: The time zone of a cron expression.
            catch_up: How many of the latest missed times of `repeat` are made up for.
            name: The name by which the call is replaced, or cancelled with `Outbox.cancel`.

        Returns:
            A function with the parameters of the task. It returns the id of the message, or a
            coroutine for it if the connection is asynchronous. It raises `InvalidType` if its
            arguments do not match the task's parameters and their annotations, and otherwise what
            `Outbox.send` raises. If it is never called, a `RuntimeWarning` says so.

        Raises:
            InvalidType: If `connection` is not a supported connection or session.

        Example:
            >>> import sqlite3, quorate.sql
            >>> database = sqlite3.connect("shop.db")
            >>> quorate.sql.create_outbox(database)
            >>> outbox = quorate.sql.Outbox("mail")
            >>> @outbox.task
            ... def survey(customer: int) -> None:
            ...     print("asking", customer)
            >>> with database:
            ...     id = survey.later(database, delay=3600)(7)
            >>> database.close()
        """
        # `task.later(7)`, written like Celery's `task.delay(7)`, never calls the function that is
        # returned. Without this check, it would store nothing and raise nothing.
        try:
            adapt(connection)
        except InvalidType as error:
            raise InvalidType(f"{error}; write task.later(connection)(arguments)") from None

        def send(*args: P.args, **kwargs: P.kwargs) -> Any:
            warn_if_unused.detach()
            return self._send(
                connection,
                _Call(self.name, self._encode(args, kwargs)),
                key=key,
                delay=delay,
                at=at,
                repeat=repeat,
                tz=tz,
                catch_up=catch_up,
                name=name,
            )

        # For a task without parameters, `task.later(connection)` looks complete, but stores
        # nothing. Python warns in the same way of a coroutine that was never awaited.
        message = f"task {self.name!r} was never scheduled; write task.later(connection)(arguments)"
        warn_if_unused = weakref.finalize(send, warnings.warn, message, RuntimeWarning, 2)
        return send

    def _encode(self, args: tuple[Any, ...], kwargs: dict[str, Any]) -> dict[str, Any]:
        """The arguments as JSON values. They are decoded, too, so that mistakes fail the caller."""
        try:
            bound = self._signature.bind(*args, **kwargs)
            arguments: dict[str, Any] = msgspec.json.decode(msgspec.json.encode(bound.arguments))
        except TypeError as error:
            raise InvalidType(f"invalid arguments for task {self.name!r}: {error}") from None
        self._decode(arguments)
        return arguments

    def _decode(self, arguments: dict[str, Any]) -> dict[str, Any]:
        decoded = {}
        for name, value in arguments.items():
            try:
                decoded[name] = msgspec.convert(value, self._types.get(name, Any), str_keys=True)
            except msgspec.ValidationError as error:
                raise InvalidType(
                    f"invalid argument {name!r} for task {self.name!r}: {error}"
                ) from None
        return decoded

    @functools.cached_property
    def _types(self) -> dict[str, Any]:
        """Evaluated on first use, because an annotation may name a class that is defined later."""
        return typing.get_type_hints(self._function, include_extras=True)


class TaskRegistry:
    """The tasks of one outbox, and the handler that calls them."""

    def __init__(self) -> None:
        self._tasks: dict[str, Task[..., Any]] = {}
        self._is_async: bool | None = None

    def add(self, task: Task[..., Any]) -> None:
        """Register a task. Raises InvalidValue or InvalidType if it does not suit the others."""
        if task.name in self._tasks:
            raise InvalidValue(f"a task named {task.name!r} already exists; pass a different name=")
        is_async = inspect.iscoroutinefunction(task._function)
        if self._is_async not in (None, is_async):
            kind = "an `async def`" if self._is_async else "a plain `def`"
            raise InvalidType(
                f"task {task.name!r} must be {kind}, because an outbox calls only one kind of "
                "function; define asynchronous tasks before serve(), in an outbox of their own"
            )
        self._is_async = is_async
        self._tasks[task.name] = task

    def handler(self) -> Callable[[OutboxMessage], object]:
        """Return the handler for a relay. Tasks that are added later must be of its kind."""

        async def call_coroutine(message: OutboxMessage) -> None:
            await self._call(message)

        self._is_async = bool(self._is_async)
        # The relay must see what a plain task returns. An `async def` behind a plain decorator only
        # returns a coroutine, and its call would be deleted as delivered without having run.
        return call_coroutine if self._is_async else self._call

    def _call(self, message: OutboxMessage) -> Any:
        call = msgspec.convert(message.payload, _Call)
        if (task := self._tasks.get(call.task)) is None:
            raise UnknownTask(f"this worker has no task {call.task!r}")
        return task(**task._decode(call.arguments))
