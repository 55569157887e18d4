"""Waits that do not depend on the speed of the machine."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
from collections.abc import Awaitable, Callable

from quorate import LockLost

PATIENCE_S = 90.0
"""The timeout of calls and waits, and the ttl of leases that must not end."""


async def eventually(condition: Callable[[], object]) -> None:
    """Wait until a function or a coroutine function returns something true."""
    pause_s = 0.05
    async with asyncio.timeout(PATIENCE_S):
        while True:
            result = condition()
            if await result if inspect.isawaitable(result) else result:
                return
            await asyncio.sleep(pause_s)
            pause_s = min(2 * pause_s, 0.5)


async def with_short_ttl(attempt: Callable[[float], Awaitable[None]]) -> None:
    """Call a function with a ttl so short that a test can wait for its end.

    A busy machine cannot keep such a lease. So whenever the function loses its lock or takes too
    long, it is called again with twice the ttl.
    """
    for ttl_s in (2, 4, 8, 16, 32):
        with contextlib.suppress(LockLost, TimeoutError):
            async with asyncio.timeout(4 * ttl_s):
                return await attempt(ttl_s)
    raise AssertionError(f"not even a lease of {ttl_s} s could be kept")
