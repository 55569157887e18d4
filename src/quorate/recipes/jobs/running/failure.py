"""Turns an exception of a user's function into text, by functions that cannot fail.

An exception is the user's code too. Its `__str__` may raise, query a database or return a number,
and its `__bool__` may return False. So only `on_failure` and the log get the exception itself.
"""

import asyncio
import logging
import traceback
from collections.abc import Iterable
from types import FrameType
from typing import cast

from quorate._util.interrupts import is_own_frame
from quorate.recipes.jobs.errors import GiveUp, RetryAfter, wait_in_seconds
from quorate.store.api.errors import Fenced, LockLost

log = logging.getLogger("quorate")


class Failure:
    """An exception that has left a user's function.

    Attributes:
        error: The exception, for `on_failure`.
        is_cancellation: Whether the exception is a `CancelledError`.
        is_loss: Whether the exception says that a lock was lost.
        is_final: Whether the function has asked for no further attempt, with `GiveUp`.
        wait_s: The least wait before the next attempt that it has asked for, with `RetryAfter`.
        hidden: The failure that such a loss has replaced, as a fenced write in a `finally` does.
        unhandled: The failure that was being handled when the function was cancelled. It may have
            been passing through a `finally`, or the function may have been waiting for a retry.
        text: The description for records and health problems, which includes `hidden`.
    """

    def __init__(self, error: BaseException) -> None:
        self.error = error
        self.is_cancellation = _is_cancellation(error)
        self.is_loss = _is_loss(error)
        members = _members(error)
        # If one task of a group gives up and another has timed out, a retry can still help.
        self.is_final = all(issubclass(type(member), GiveUp) for member in members)
        self.wait_s = max(map(_wait_s, members))
        self.hidden: Failure | None = None
        self.unhandled: Failure | None = None
        stops, behind = _look_behind_stops(error)
        if stops and behind is not None:
            if any(map(_is_cancellation, stops)):
                self.unhandled = Failure(behind)
            else:
                self.hidden = Failure(behind)
        self.text = describe(error)
        if self.hidden is not None:
            self.text += f", after {self.hidden.text}"
        self._is_logged = False

    @classmethod
    def of_time_limit(cls, message: str, raised: Failure | None) -> Failure:
        """Return the failure of a call that took too long, given what it raised when it ended."""
        if raised is not None and not raised.is_cancellation:
            message += f", and then raised {raised.text}"
        timeout = TimeoutError(message)
        timeout.__cause__ = None if raised is None else raised.error
        failure = cls(timeout)
        if raised is not None:
            failure.is_final, failure.wait_s = raised.is_final, raised.wait_s
        return failure

    def log(self, message: str, *arguments: object, level: int = logging.ERROR) -> None:
        """Log a message with the traceback, unless the failure has been logged before."""
        if not self._is_logged:
            self._is_logged = True
            error = self.error  # `logging` would drop the traceback of a false exception
            log.log(level, message, *arguments, exc_info=(type(error), error, error.__traceback__))


def describe(error: BaseException) -> str:
    """Return the class and the message of any exception, as text that every database accepts."""
    try:
        message = str.__str__(str(error))  # `__str__` may return a subclass with methods of its own
    except BaseException:
        message = "<exception str() failed>"
    text = f"{type(error).__name__}: {message}".removesuffix(": ")
    return text.replace("\0", "").encode(errors="replace").decode()


def _members(error: BaseException) -> list[BaseException]:
    """Return the exceptions in a group and its subgroups, or else the exception itself."""
    members, pending = [], [error]
    while pending:
        if issubclass(type(error := pending.pop()), BaseExceptionGroup):
            pending += vars(BaseExceptionGroup)["exceptions"].__get__(error)  # not an override
        else:
            members.append(error)
    return members


def _wait_s(error: BaseException) -> float:
    if not issubclass(type(error), RetryAfter):
        return 0.0
    try:
        return wait_in_seconds(cast("RetryAfter", error).seconds)
    except BaseException:  # a subclass can put anything there
        return 0.0


def _is_cancellation(error: BaseException) -> bool:
    return issubclass(type(error), asyncio.CancelledError)


def _is_loss(error: BaseException) -> bool:
    return issubclass(type(error), LockLost | Fenced)


def _look_behind_stops(
    error: BaseException,
) -> tuple[list[BaseException], BaseException | None]:
    """Return the losses and cancellations that end a chain of exceptions, and the one before.

    An earlier exception counts only if it has reached the program's code that a later one has left.
    """
    # Quorate turns a `WrongStore` into a `LockLost`, and may be cancelled while it waits for a
    # retry. And a program may run its event loop in an `except` block, as `asyncio.run` does after
    # `sys.exit`. Each of those exceptions is in the chain, although the function has never seen it.
    stops: list[BaseException] = []
    left: set[FrameType] = set()
    for link in _chain(error):
        reached = _frames_of_program(link)
        if link is not error and left.isdisjoint(reached):
            continue
        if not (_is_loss(link) or _is_cancellation(link)):
            return stops, link
        stops.append(link)
        left |= reached
    return stops, None


def _chain(error: BaseException | None) -> Iterable[BaseException]:
    links: dict[int, BaseException] = {}
    while error is not None and id(error) not in links:  # a program can assign a cycle
        links[id(error)] = error
        error = error.__context__
    return links.values()


def _frames_of_program(error: BaseException) -> set[FrameType]:
    frames = (frame for frame, _ in traceback.walk_tb(error.__traceback__))
    return {it for it in frames if not is_own_frame(it)}
