"""The leases behind locks and groups: their renewal and their end."""

from __future__ import annotations

import asyncio
import time
from unittest import mock

from quorate.service.client.async_client import AsyncClient
from quorate.service.recipes.core import ClientCore
from quorate.testing import World, simulate
from support.service.client.helpers import spy
from support.service.simulated import ENDPOINTS, NAMES, start_replicas


@simulate(seeds=1)
async def test_holding_a_lock_of_a_closed_client_does_not_keep_the_processor_busy(
    world: World,
) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.lock("a").acquire()
    with spy(ClientCore, "write") as write:
        await asyncio.sleep(10)
    assert 1 < write.call_count < 100


@simulate(seeds=1)
async def test_a_lock_is_not_held_after_the_machine_slept(world: World) -> None:
    """The clocks of event loops stop during sleep."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        lock = client.lock("invoices", ttl=5)
        assert await lock.acquire()  # True, as in asyncio, so that `if await …` works
        assert lock.held
        awake = time.clock_gettime
        with mock.patch.object(time, "clock_gettime", lambda clock: awake(clock) + 5):
            assert not lock.held


@simulate(seeds=1)
async def test_a_lock_released_while_there_is_no_leader_is_free_soon_after(world: World) -> None:
    """The store's time stops without a leader, so the lease does not expire."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        lock = client.lock("a", ttl=600)
        await lock.acquire()
        for name in NAMES:
            world.host(name).pause()
        await lock.release()
        await asyncio.sleep(5)
        for name in NAMES:
            world.host(name).resume()
        async with client.lock("a", wait=10):
            pass


@simulate(seeds=1)
async def test_a_lock_is_released_when_its_holder_ends_after_another_task_closed_the_client(
    world: World,
) -> None:
    start_replicas(world)

    async def hold() -> asyncio.Task[None]:
        async def work() -> None:
            async with client.lock("a", ttl=600):
                await asyncio.sleep(60)

        async with AsyncClient(ENDPOINTS) as client:
            task = asyncio.create_task(work())
            await asyncio.sleep(1)
        return task

    task = await hold()
    async with AsyncClient(ENDPOINTS) as other:
        assert len(await other.locks()) == 1  # the holder is still running
        task.cancel()
        await asyncio.wait({task})
        assert await other.locks() == []
    tasks = asyncio.all_tasks()
    task = await hold()
    for name in NAMES:
        world.host(name).crash()
    task.cancel()
    await asyncio.wait({task})
    assert asyncio.all_tasks() <= tasks, "asyncio would report a pending task at exit"


@simulate(seeds=1)
async def test_repeated_cancellation_leaves_locks_and_groups_at_once(world: World) -> None:
    """AnyIO, and therefore FastAPI, cancels tasks repeatedly."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:

        async def hold_or_wait() -> None:
            async with client.join_group("web", "me"), client.lock("a"):
                await asyncio.sleep(60)

        tasks = [asyncio.create_task(hold_or_wait()) for _ in range(2)]
        await asyncio.sleep(1)
        assert len(await client.locks()) == len(await client.members("web")) == 2
        for task in tasks:
            while not task.done():
                task.cancel()
                await asyncio.sleep(0)
        await asyncio.sleep(1)
        assert await client.locks() == await client.members("web") == []
