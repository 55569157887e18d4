"""Waits that do not depend on the speed of the machine."""

import asyncio
import inspect
import time
from collections.abc import Callable
from typing import Any

HANG_S = 120.0
"""After this long, a test counts as hung. It is the timeout of calls and waits that must succeed,
and the ttl of leases that must not end."""
POLL_S = 0.05


class StillFalse(AssertionError):
    """A condition has not become true in time."""


def wait_until[T](condition: Callable[[], T | None], limit_s: float = HANG_S) -> T:
    """Call a function until it returns something true, and return that. Raises StillFalse."""
    deadline = time.monotonic() + limit_s
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise StillFalse(f"still false after {limit_s} s")
        time.sleep(POLL_S)
    return result


def seconds_until(condition: Callable[[], object], limit_s: float = HANG_S) -> float | None:
    """How long a condition takes to become true; None if the limit comes first."""
    start = time.monotonic()
    try:
        wait_until(condition, limit_s)
    except StillFalse:
        return None
    return time.monotonic() - start


async def eventually(condition: Callable[[], Any], limit_s: float = HANG_S) -> Any:
    """`wait_until` for asyncio, in real or virtual time. The condition may be a coroutine function.

    Calls become rarer as the wait grows, so that many waiting tasks do not overload a service.
    Raises TimeoutError.
    """
    now = asyncio.get_running_loop().time
    start = now()
    async with asyncio.timeout(limit_s):
        while True:
            result = condition()
            if result := await result if inspect.isawaitable(result) else result:
                return result
            await asyncio.sleep(min(POLL_S + (now() - start) / 10, 10 * POLL_S))
