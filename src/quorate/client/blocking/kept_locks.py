"""Ends the wait of a Django transaction that is probably part of a deadlock.

A transaction keeps each lock that it has released until its commit. Suppose that request A takes
the locks "ada" and "bob" in consecutive blocks, and request B takes them in the opposite order.
Neither has nested its locks, but each keeps its first lock, and waits for the other's forever.

The store does not know which waiter keeps which lock, so nobody can see such a cycle. But each
transaction in a cycle sees that somebody waits for a lock that it keeps, and limits its own wait.
"""

import asyncio
import contextlib
import itertools
import random
from collections.abc import Sequence

from quorate.errors import UsageError
from quorate.recipes.locks.lock_queue import Contender
from quorate.recipes.locks.queue_inspection import has_waiters
from quorate.recipes.locks.shared_keys import OuterHold
from quorate.store.api.errors import ServiceError

LIMITS_S = 20.0, 30.0
"""The range from which a limit is drawn. With equal limits, both requests would fail together."""
POLL_S = 1.0


async def acquire_unless_deadlocked(
    contender: Contender, kept: Sequence[Contender], *outer: Sequence[OuterHold]
) -> None:
    """Wait for a lock, but not for long while somebody waits for one of the locks in `kept`.

    `outer` has the acquisitions around the caller, as `Contender.acquire` takes them.

    Raises:
        UsageError: If the limit has passed. `Lock.acquire` would turn a TimeoutError into False,
            which the caller of an unlimited wait does not test for.
    """
    try:
        async with asyncio.timeout(None) as limit:
            watcher = asyncio.create_task(_expire_when_blocking(limit, kept))
            try:
                await contender.acquire(None, *outer)
            finally:
                watcher.cancel()
    except TimeoutError:
        if not limit.expired():
            raise
        raise UsageError(
            f"waiting for lock {contender.spec.name!r} is probably a deadlock: this transaction "
            f"keeps lock {watcher.result().spec.name!r} until it commits, and somebody has waited "
            f"for that lock for more than {LIMITS_S[0]:g} s. Retry the transaction, and acquire "
            "locks in a fixed order. To wait longer, pass wait="
        ) from None


async def _expire_when_blocking(limit: asyncio.Timeout, kept: Sequence[Contender]) -> Contender:
    """Let `limit` expire once a kept lock has had waiters for long enough. Returns that lock."""
    loop = asyncio.get_running_loop()
    # A waiter is noticed up to POLL_S late. The program may have seeded `random` in each process.
    limit_s = random.SystemRandom().uniform(LIMITS_S[0], LIMITS_S[1] - POLL_S)
    deadlines: dict[Contender, float] = {}
    while True:
        # The last check is at the deadline itself. Otherwise two limits would often end together.
        await asyncio.sleep(min([POLL_S, *(at - loop.time() for at in deadlines.values())]))
        answers = await asyncio.gather(*map(_is_awaited, kept))
        awaited = itertools.compress(kept, answers)
        deadlines = {lock: deadlines.get(lock, loop.time() + limit_s) for lock in awaited}
        for lock, deadline in deadlines.items():
            if deadline <= loop.time():
                limit.reschedule(deadline)
                return lock


async def _is_awaited(kept: Contender) -> bool:
    """Return whether somebody is known to wait for a lock, which may belong to another client."""
    if kept.held and (loop := kept.spec.core.loop) is not None:
        with contextlib.suppress(ServiceError):
            return await asyncio.wrap_future(
                asyncio.run_coroutine_threadsafe(has_waiters(kept.spec), loop)
            )
    return False
