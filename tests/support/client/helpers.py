"""Small tools that several tests of the client share."""

import asyncio
import contextlib
import functools
import logging
from collections.abc import Callable, Coroutine, Iterator
from contextlib import AbstractContextManager
from typing import Any
from unittest import mock

import msgspec

from quorate import HealthProblem


def on_a_loop(test: Callable[..., Coroutine[Any, Any, None]]) -> Callable[..., None]:
    """Run a test in an event loop, for its futures. No time passes, and nothing is awaited."""

    @functools.wraps(test)
    def run(*args: Any, **named: Any) -> None:
        asyncio.run(test(*args, **named))

    return run


def spy(cls: type, method: str) -> AbstractContextManager[Any]:
    """Count the calls of a method within a `with` block, and leave its behaviour as it is."""
    return mock.patch.object(cls, method, autospec=True, side_effect=getattr(cls, method))


@contextlib.contextmanager
def logged_problems(attribute: str = "health_problem") -> Iterator[list[HealthProblem]]:
    """Collect the problems that are logged within a `with` block, or with "health_recovery", the
    problems whose end is logged."""
    problems: list[HealthProblem] = []

    def collect(record: logging.LogRecord) -> bool:
        if hasattr(record, attribute):
            problems.append(getattr(record, attribute))
        return True

    logger = logging.getLogger("quorate")
    logger.addFilter(collect)
    try:
        yield problems
    finally:
        logger.removeFilter(collect)


async def times_out() -> None:
    """Time out as in aiohttp before 3.10.9, where the task stays marked as cancelled."""
    task = asyncio.current_task()
    assert task is not None
    task.cancel()
    try:
        await asyncio.Event().wait()
    except asyncio.CancelledError:
        raise TimeoutError from None


class Held(msgspec.Struct):
    """The attributes of a lock that a fence uses."""

    token: int
    name: str = "ledger"
    lineage: int | None = None
    shared: bool = False
    held: bool = True
