"""Locks, semaphores and groups."""

import asyncio
import json
import os
from contextvars import Context
from functools import partial

import pytest

from quorate import AsyncClient, LockLost, LockState, SingletonRun
from support.recipes.bank import Bank
from support.system.conformance import holders
from support.system.conformance.holders import with_short_ttl
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


async def a_lock_has_one_holder_at_a_time_and_its_tokens_rise(stage: Stage) -> None:
    tokens = []

    async def hold(client: AsyncClient) -> None:
        async with client.lock(stage.name, ttl=HANG_S) as lock:
            tokens.append(lock.token)
            await client.get(stage.name)  # long enough for an intruder to get an answer, too
            assert tokens[-1] == lock.token

    await stage.outage(*(partial(hold, each) for each in (stage.client, stage.rival, stage.rival)))
    assert tokens == sorted(set(tokens))
    await stage.queue_reaches(0)


async def a_holder_and_its_waiters_keep_their_places(stage: Stage) -> None:
    turns = []

    async def wait(number: int) -> None:
        client = stage.rival if number % 2 else stage.client
        async with client.lock(stage.name, ttl=HANG_S) as lock:
            turns.append((number, lock.token))

    async with asyncio.TaskGroup() as tasks, stage.client.lock(stage.name, ttl=HANG_S) as lock:
        for number in range(4):
            tasks.create_task(wait(number))
            await stage.queue_reaches(number + 2)
        holder, *waiters = await stage.queue()
        assert (holder.token, holder.holds, holder.holder.pid) == (lock.token, True, os.getpid())
        assert not any(waiter.holds for waiter in waiters)
        await stage.outage()
        # A restart of PostgreSQL raises the tokens that have not been issued yet.
        places = [waiter.holder for waiter in waiters]
        first, *waiters = await stage.queue()
        assert (first, [waiter.holder for waiter in waiters]) == (holder, places)
        assert not turns
    assert turns == list(enumerate(waiter.token for waiter in waiters))


async def a_waiter_that_gives_up_leaves_the_queue(stage: Stage) -> None:
    other = stage.rival.lock(stage.name, ttl=HANG_S)
    async with stage.client.lock(stage.name, ttl=HANG_S):
        assert await other.locked()
        assert not await other.acquire(blocking=False)
        assert not await other.acquire(timeout=0.1)
        await stage.queue_reaches(1)
    assert not await other.locked()
    assert await other.acquire(blocking=False)
    await other.release()


async def a_broken_lock_passes_on_and_its_holder_is_cancelled(stage: Stage) -> None:
    async def hold() -> None:
        async with stage.client.lock(stage.name, ttl=3600):
            await asyncio.Event().wait()

    holding = asyncio.create_task(hold())
    await stage.queue_reaches(1)
    await stage.outage()
    assert await stage.rival.break_lock(stage.name)
    async with stage.rival.lock(stage.name, ttl=HANG_S):
        with pytest.raises(LockLost):
            await holding


async def a_lock_is_renewed_beyond_its_ttl(stage: Stage) -> None:
    async def hold(ttl_s: float) -> None:
        async with stage.client.lock(stage.name, ttl=ttl_s) as lock:
            await asyncio.sleep(2 * ttl_s)
            tokens = [entry.token for entry in await stage.queue()]
            if not tokens and stage.differences.may_revoke_leases:
                raise LockLost("the former leader has revoked the lease")
            assert tokens == [lock.token]

    await asyncio.gather(with_short_ttl(hold), stage.outage())


async def a_semaphore_admits_as_many_as_it_has_permits(stage: Stage) -> None:
    inside = 0

    async def hold(client: AsyncClient) -> None:
        nonlocal inside
        async with client.semaphore(stage.name, 3, ttl=HANG_S):
            inside += 1
            assert inside <= 2
            await client.get(stage.name)
            inside -= 1

    permits = [stage.client.semaphore(stage.name, 3, ttl=HANG_S) for _ in range(4)]
    assert [await permit.acquire(blocking=False) for permit in permits] == [True, True, True, False]
    assert [entry.holds for entry in await stage.queue()] == [True] * 3
    await permits[0].release()
    await permits[2].release()
    await stage.outage(*(partial(hold, client) for client in 2 * [stage.client, stage.rival]))
    permits[1].check()
    await permits[1].release()
    await stage.queue_reaches(0)


async def a_group_lists_its_members_in_the_order_of_joining(stage: Stage) -> None:
    client, group = stage.client, stage.name

    async def visit() -> None:
        async with stage.rival.join_group(group, "guest", ttl=HANG_S):
            assert await client.members(group) == [{"port": 2}, {"port": 1}, "guest"]

    async with (
        client.join_group(group, {"port": 2}, ttl=HANG_S),
        client.join_group(group, {"port": 1}, ttl=HANG_S),
    ):
        await stage.outage(visit)
    assert await client.members(group) == []


async def all_that_a_dead_process_held_passes_on(stage: Stage) -> None:
    client, name = stage.client, stage.name
    async with stage.process(holders.__name__, "everything", stage.where, name) as doomed:
        former = json.loads(await doomed.stdout.readline())
    await stage.outage()

    async with client.lock(name, ttl=HANG_S) as lock:
        assert lock.token > former["lock"]
    async with client.semaphore(f"{name}-semaphore", 2, ttl=HANG_S):
        pass

    async def is_empty() -> bool:
        return await client.members(name) == []

    await eventually(is_empty)

    tokens = asyncio.Queue[int]()
    worker = stage.new_client()

    @worker.singleton(f"{name}-singleton", ttl=HANG_S)
    async def succeed(run: SingletonRun) -> None:
        tokens.put_nowait(run.token)
        await asyncio.Event().wait()

    async with worker.lifespan(grace=0):
        assert await tokens.get() > former["singleton"]


async def a_published_value_is_read_and_followed_until_the_lock_passes_on(stage: Stage) -> None:
    other = stage.rival.lock(stage.name, ttl=HANG_S)
    async with other.changes() as changes:
        assert await anext(changes) == await other.state() == LockState()
        async with stage.client.lock(stage.name, ttl=HANG_S) as lock:
            holder = (await anext(changes)).holder
            waiter = asyncio.create_task(other.acquire())
            await stage.queue_reaches(2)
            for value in b"\xff" * 65536, b"", b"http://a":
                await lock.publish(value)
                expected = LockState(holder, lock.token, value)
                assert await other.state() == await anext(changes) == expected
            await stage.outage()
            assert await other.state() == expected
            assert not waiter.done()
        await waiter
        state = await anext(changes)
        assert (state.token, state.value) == (other.token, None)
        await other.release()
        assert await anext(changes) == LockState()


async def readers_share_a_lock_and_a_writer_keeps_its_place_among_them(stage: Stage) -> None:
    turns = []

    async def hold(shared: bool) -> None:
        async with stage.rival.lock(stage.name, shared=shared, ttl=HANG_S):
            turns.append((shared, [entry.holds for entry in await stage.queue()]))

    async with asyncio.TaskGroup() as tasks, stage.client.lock(stage.name, shared=True, ttl=HANG_S):
        # With this context, the tasks would use the key of this reader instead of queueing.
        await tasks.create_task(hold(True), context=Context())
        await stage.queue_reaches(1)
        for number, shared in enumerate([False, True]):
            tasks.create_task(hold(shared), context=Context())
            await stage.queue_reaches(number + 2)
        await stage.outage()
        assert [entry.holds for entry in await stage.queue()] == [True, False, False]
    assert turns == [(True, [True, True]), (False, [True, False]), (True, [True])]


async def a_nested_reader_overtakes_a_writer_and_outlasts_its_holder(stage: Stage) -> None:
    outer = stage.client.lock(stage.name, shared=True, ttl=HANG_S)
    inner = stage.rival.lock(stage.name, shared=True)
    await outer.acquire()
    writer = asyncio.create_task(stage.rival.lock(stage.name, ttl=HANG_S)(asyncio.sleep)(0))
    await stage.queue_reaches(2)
    async with inner:
        await outer.release()
        await stage.outage()
        assert [entry.holds for entry in await stage.queue()] == [True, False]
    await writer


async def a_semaphore_does_not_enter_a_lock_that_is_held(stage: Stage) -> None:
    async with stage.client.lock(stage.name, ttl=HANG_S):
        await stage.outage()
        assert not await stage.rival.semaphore(stage.name, 3, ttl=HANG_S).acquire(timeout=0.1)


async def a_lock_fences_keys_and_objects(stage: Stage) -> None:
    client, key = stage.client, stage.prefix + "key"
    bank = client.replicated(stage.name, Bank)
    writes = partial(client.put, key, "late"), partial(bank.call, Bank.deposit, "ada", 1)

    async def deposit() -> None:
        with lock.fenced():
            await bank.call(Bank.deposit, "ada", 0)

    for write in writes:
        lock = client.lock(stage.name, ttl=HANG_S)
        await lock.acquire()
        block = lock.fenced()
        await stage.outage(deposit)
        with block:
            await client.put(key, "on time")
            await bank.call(Bank.deposit, "ada", 10)
        await stage.rival.break_lock(stage.name)
        with pytest.raises(LockLost), block:
            await write()
        await lock.release()
    assert ((await client.get(key)).value, await bank.read(Bank.balance, "ada")) == (b"on time", 20)
