"""A release returns before its flush, but is ordered, and is resent if a crash loses it."""

import asyncio
import random

import pytest
from msgspec.structs import replace

from campaigns.postgres.guards import Program, started
from campaigns.postgres.seeded import database, fail_over
from quorate.store.transports.postgres import follower
from support.simulator import World, simulate

TTL_S = 600.0
"""Far longer than a run, so that only a release frees the lock."""


async def is_locked(program: Program) -> bool:
    return bool(await program(program.client.lock("it").locked))


@simulate(seeds=3)
async def test_each_later_request_of_another_process_sees_the_release(world: World) -> None:
    with database(world, slots=8, can_listen=world.draw.random() < 0.5) as server:
        holder, other = await started(world, "holder", "other")
        server.flush_s = 0.02
        early = 0
        for _ in range(6):
            lock, _ = await holder.acquire(TTL_S)
            await holder(lock.release)
            early += bool(server.tables.unflushed)
            if random.random() < 0.5:
                assert not await is_locked(other)
            else:
                lock = other.client.lock("it", ttl=TTL_S)
                assert await other(lock.acquire, blocking=False)
                await other(lock.release)
        assert early


@pytest.mark.parametrize("keeps_connection", [False, True], ids=["direct", "pooled"])
@simulate(seeds=1)
async def test_a_release_that_a_crash_has_lost_is_resent(
    world: World, keeps_connection: bool
) -> None:
    with database(world) as server:
        holder, other = await started(world, "holder", "other")
        lock, token = await holder.acquire(TTL_S)
        await holder(lock.release)
        holder.host.pause()
        assert server.tables.unflushed.pop()
        if not keeps_connection:
            fail_over(world, server, server.tables)
        await other.put("takes the slot of the release")
        assert await is_locked(other)
        holder.host.resume()
        async with asyncio.timeout(2):
            assert (await other.acquire(TTL_S))[1] > token


@simulate(seeds=1)
async def test_a_release_that_a_failover_has_lost_is_resent(world: World) -> None:
    with database(world) as server:
        holder, other = await started(world, "holder", "other")
        lock, _ = await holder.acquire(TTL_S)
        standby = server.tables.backup()
        await holder(lock.release)
        assert server.tables.unflushed
        fail_over(world, server, standby)
        await holder(holder.client.info)
        await holder.put("follows the release")
        assert not await is_locked(other)


@simulate(seeds=1)
async def test_a_release_that_is_not_appended_does_not_return_early(world: World) -> None:
    with database(world) as server:
        holder, other = await started(world, "holder", "other")
        lock, _ = await holder.acquire(TTL_S)
        server.tables.head = replace(server.tables.head, is_intact=False)
        async with asyncio.timeout(follower.RELEASE_DELAY_S * 0.9):
            await holder(lock.release)
        holder.host.pause()
        assert not await is_locked(other)


@pytest.mark.parametrize("can_listen", [True, False])
@simulate(seeds=1)
async def test_a_waiter_in_the_same_process_gets_the_lock_at_once(
    world: World, can_listen: bool
) -> None:
    with database(world, can_listen=can_listen):
        (program,) = await started(world, "a")
        lock, _ = await program.acquire(TTL_S)
        waiting = program.acquire(TTL_S)
        await asyncio.sleep(5)
        await program(lock.release)
        await asyncio.wait_for(waiting, follower.RELEASE_DELAY_S / 2)


@simulate(seeds=1)
async def test_a_stream_of_releases_is_flushed_while_it_lasts(world: World) -> None:
    with database(world) as server:
        (program,) = await started(world, "a")
        locks = [program.client.lock(str(number), ttl=TTL_S) for number in range(10)]
        for lock in locks:
            await program(lock.acquire)
        for lock in locks:
            await program(lock.release)
            assert len(server.tables.unflushed) <= 1


@pytest.mark.parametrize("earlier_writes", [1, 2], ids=["odd slots", "even slots"])
@simulate(seeds=1)
async def test_the_author_of_a_release_may_be_chosen_for_a_snapshot(
    world: World, earlier_writes: int
) -> None:
    with database(world, slots=8) as server:
        (program,) = await started(world, "a")
        for _ in range(earlier_writes):
            await program.put("x")
        for _ in range(20):
            lock, _ = await program.acquire(TTL_S)
            await program(lock.release)
        assert len(server.tables.log) < 24
