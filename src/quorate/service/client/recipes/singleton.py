"""Singletons: a function runs only in the process that holds its lock.

The function is cancelled when the lock is lost. But a paused process notices that only when it
continues, and the function may take a while to end. Meanwhile, another process may run it, too.
Effects that must not happen twice need a fence (fence.py).
"""

from __future__ import annotations

import asyncio
import logging
import random
from collections.abc import Awaitable, Callable

from quorate.service.api.errors import ServiceError, Unavailable
from quorate.service.client.recipes.lock import Lock

log = logging.getLogger("quorate")

PAUSE_S = 1.0
PAUSE_MAX_S = 60.0


class Pauses:
    """The pauses after failed attempts: each is twice as long as the one before."""

    def __init__(self) -> None:
        self._next_s = PAUSE_S

    async def wait(self) -> None:
        """Wait until the next attempt."""
        pause_s, self._next_s = self._next_s, min(2 * self._next_s, PAUSE_MAX_S)
        await asyncio.sleep(pause_s * random.uniform(0.5, 1))


async def keep_going(name: str, job: Callable[[], Awaitable[None]]) -> None:
    """Run a job until it returns; if it raises, run it again after a pause."""
    loop, pauses = asyncio.get_running_loop(), Pauses()
    while True:
        began = loop.time()
        try:
            return await job()
        except (Exception, asyncio.CancelledError) as error:  # it may have awaited a cancelled task
            check_cancelled()
            if isinstance(error, ServiceError):
                log.warning("%s will start again: %s: %s", name, type(error).__name__, error)
                await asyncio.sleep(random.uniform(0, PAUSE_S))
                continue
            log.exception("%s failed, and will start again", name)
            if loop.time() - began > PAUSE_MAX_S:
                pauses = Pauses()
            await pauses.wait()


def check_cancelled() -> None:
    """End the current task if it was cancelled, even if a function that it called ignored that.

    For this, users' functions run in tasks of their own, which are cancelled with the current one:
    some libraries leave a task marked as cancelled after a timeout.
    """
    task = asyncio.current_task()
    if task is not None and task.cancelling():
        raise asyncio.CancelledError


async def lead(
    name: str,
    new_lock: Callable[[], Lock],
    function: Callable[[Lock], Awaitable[None]],
    answered: Callable[[], Awaitable[object]],
) -> None:
    """Run `function` while this process holds the lock, until it returns.

    This process keeps the lock afterwards, so that no other one runs the function again. After an
    outage, it gets the lock back, because the others wait for a while after the service has
    `answered`. Each term has its own lock object: a thread that outlives its term must not see the
    token of the next one.
    """
    done = failed = False

    async def term() -> None:
        nonlocal done, failed
        if failed and not done:
            await answered()
            await asyncio.sleep(2 * PAUSE_S)
        failed = True
        async with new_lock() as lock:
            if lock.lost_place and not done:
                raise Unavailable("it lost its place in the queue, probably in an outage")
            failed = False
            if not done:
                try:
                    await asyncio.ensure_future(function(lock))  # see `check_cancelled`
                except ServiceError as error:
                    if not lock.held:
                        raise  # the lock was lost: start again soon
                    raise RuntimeError(f"its function raised {type(error).__name__}") from error
                check_cancelled()
                done = True
            await asyncio.Event().wait()

    await keep_going(f"singleton {name!r}", term)
