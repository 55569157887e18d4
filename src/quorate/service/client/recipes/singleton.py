"""Singletons: a function runs only in the process that holds its lock.

The function is cancelled when the lock is lost. But a paused process notices that only when it
continues, and the function may take a while to end. Meanwhile, another process may run it, too.
Effects that must not happen twice need a fence.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from quorate.service.api.errors import ServiceError, Unavailable
from quorate.service.client.recipes.lock import AsyncLock
from quorate.service.client.recipes.lock_queue import Contender, LockSpec
from quorate.service.client.recipes.restart_policy import (
    RETRY_S,
    raise_if_cancelled,
    run_isolated,
    supervise,
)

HEAD_START_S = 2 * RETRY_S
"""How long other processes stay out of the queue after an outage, so that one whose function has
returned gets its lock back."""


class Singleton:
    """A function that runs while this process holds a lock, until it returns.

    The process keeps the lock afterwards, so that no other one runs the function again.
    """

    def __init__(self, spec: LockSpec, function: Callable[[AsyncLock], Awaitable[None]]) -> None:
        self._spec = spec
        self._function = function

    async def run(self) -> None:
        """Compete for the lock, until cancelled."""
        has_returned = False
        had_outage = False

        async def term() -> None:
            nonlocal has_returned, had_outage
            if had_outage and not has_returned:
                await self._spec.store.get(b"")  # the head start counts from the end of the outage
                await asyncio.sleep(HEAD_START_S)
            had_outage = True  # unless the lock is acquired below
            # A new lock each time: a thread that outlives its term must not see the next token.
            contender = Contender(self._spec)
            async with AsyncLock(contender) as lock:
                if contender.lost_place and not has_returned:
                    raise Unavailable("it lost its place in the queue, probably in an outage")
                had_outage = False
                if not has_returned:
                    await self._call(lock)
                    has_returned = True
                await asyncio.Event().wait()

        await supervise(f"singleton {self._spec.name!r}", term)

    async def _call(self, lock: AsyncLock) -> None:
        try:
            await run_isolated(self._function(lock))
        except ServiceError as error:
            if not lock.held:
                raise
            # The service works, so this is a failure of the function, which gets a backoff.
            raise RuntimeError(f"its function raised {type(error).__name__}") from error
        raise_if_cancelled()
