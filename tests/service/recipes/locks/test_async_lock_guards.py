"""What an asyncio lock reports and raises, against a scripted store."""

from __future__ import annotations

import asyncio
import contextlib
import math
import pickle
from typing import Any

import pytest

from quorate import AsyncClient, AsyncLock, LockLost
from quorate.service.api.store_ids import lineage_of
from quorate.service.recipes.locks.lock_base import wait_seconds
from quorate.service.recipes.locks.lock_ownership import own_leases
from quorate.service.recipes.locks.lock_queue import LockSpec
from quorate.testing import World, simulate
from support.service.recipes.scripted_core import never, scripted_core

TTL_S = 1.0


def lock_on(core: Any) -> AsyncLock:
    return AsyncLock(None, LockSpec(core, "a", TTL_S))


async def lose_lease(core: Any) -> None:
    """Wait until the lock's watchdog cancels the caller."""
    core.keep_alive.return_value = False
    await never()


@simulate(seeds=1)
async def test_a_lock_has_a_lineage_and_passes_its_check_only_once_acquired(world: World) -> None:
    lock = lock_on(scripted_core())
    assert lock.lineage is None
    with pytest.raises(LockLost):
        lock.check()
    async with lock:
        lock.check()
        assert lock.lineage == lineage_of(3)
        assert len(own_leases("a", blocks_thread=False)) == 1


@simulate(seeds=1)
async def test_a_task_whose_attempt_has_failed_does_not_see_the_holders_token(world: World) -> None:
    async def contend() -> tuple[bool, int]:
        core.grant_s = TTL_S / 10
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(TTL_S / 20):
                await lock.acquire()
        return lock.held, lock.token

    core = scripted_core()
    lock = lock_on(core)
    async with lock:
        assert await asyncio.create_task(contend()) == (False, 0)


@simulate(seeds=1)
async def test_the_object_bound_by_as_reports_on_its_block_until_it_is_reused(world: World) -> None:
    async with lock_on(scripted_core()) as view:
        await asyncio.create_task(view.acquire())  # another permit, as of a semaphore
    assert not await asyncio.to_thread(lambda: view.held)
    async with view:
        assert view.held


@simulate(seeds=1)
async def test_a_block_that_ignores_the_cancellation_still_raises_lock_lost(world: World) -> None:
    async def work() -> None:
        async with lock_on(core):
            with contextlib.suppress(asyncio.CancelledError):
                await lose_lease(core)

    core = scripted_core()
    with pytest.raises(LockLost):
        await work()
    await asyncio.sleep(TTL_S)
    core.revoke.assert_called_once()


@pytest.mark.parametrize("is_cancelled", [False, True], ids=["released", "cancelled"])
@simulate(seeds=1)
async def test_the_error_of_a_block_takes_precedence_over_lock_lost(
    world: World, is_cancelled: bool
) -> None:
    async def fail() -> None:
        async with lock_on(core) as lock:
            with contextlib.suppress(asyncio.CancelledError):
                await (lose_lease(core) if is_cancelled else lock.release())
            raise KeyError

    core = scripted_core()
    with pytest.raises(KeyError):
        await fail()


@simulate(seeds=1)
async def test_an_external_cancellation_takes_precedence_over_lock_lost(world: World) -> None:
    async def work() -> None:
        async with lock_on(core):
            try:
                await lose_lease(core)
            finally:
                task.cancel()

    core = scripted_core()
    task = asyncio.create_task(work())
    await asyncio.wait([task])
    assert task.cancelled()


def test_a_timeout_of_minus_one_means_no_limit() -> None:
    assert wait_seconds(True, -1) == math.inf


@pytest.mark.parametrize(("wait", "wait_s"), [(None, math.inf), (3, 3)])
def test_a_pickled_lock_keeps_its_wait(wait: int | None, wait_s: float) -> None:
    lock = AsyncClient("host:7001").lock("a", wait=wait)
    assert pickle.loads(pickle.dumps(lock))._spec.wait_s == wait_s
