"""Readers share a lock, and nobody enters beyond the limit of a contender ahead."""

import asyncio
import contextlib
import pickle
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

import quorate
from quorate import AsyncClient, AsyncLock, InvalidType, UsageError
from quorate.client.async_client import core_of
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.locks.queue_entries import Holder
from quorate.recipes.locks.queue_inspection import has_waiters
from quorate.recipes.locks.queue_waiter import Waiter
from quorate.store.api.messages import RaiseTokens
from quorate.store.api.results import RangeResult
from quorate.store.state import keyspace
from support.recipes.objects import Site, on_site
from support.recipes.simulated_stores import ETCD_API, simulated_store
from support.simulator import World, simulate, start_service

READER = 0
"""Stands for `shared=True` in a list of permits."""


def lock_with(site: Site, permits: int) -> AsyncLock:
    if permits == READER:
        return site.client.lock("catalog", shared=True)
    return site.client.semaphore("catalog", permits)


async def queue_up(site: Site, *permits: int) -> list[asyncio.Task[None]]:
    """Let contenders join in this order. Each holds the lock until its task is cancelled."""

    async def hold(lock: AsyncLock) -> None:
        async with lock:
            asyncio.current_task().set_name("holding")
            await asyncio.Future()

    tasks = []
    for each in permits:
        tasks.append(asyncio.create_task(hold(lock_with(site, each))))
        site.stack.callback(tasks[-1].cancel)
        await asyncio.sleep(0.1)
    return tasks


async def holders(site: Site, tasks: list[asyncio.Task[None]]) -> list[int]:
    """Return the positions of the tasks that are in their blocks, as `locks` lists them too."""
    await asyncio.sleep(1)
    live = [task for task in tasks if not task.done()]
    listed = [entry.holds for entry in await site.client.locks()]
    assert listed == [task.get_name() == "holding" for task in live]
    return [tasks.index(task) for task in live if task.get_name() == "holding"]


@on_site
async def test_a_writer_waits_for_earlier_readers_and_later_readers_wait_for_it(site: Site) -> None:
    tasks = await queue_up(site, READER, READER, 1, READER, READER)
    for leaving, expected in (1, [0, 1]), (0, [0]), (2, [2]), (3, [3, 4]):
        assert await holders(site, tasks) == expected
        tasks[leaving].cancel()


@on_site
async def test_a_writer_that_gives_up_lets_the_readers_behind_it_in(site: Site) -> None:
    tasks = await queue_up(site, READER, 1, READER, 1, READER)
    tasks[1].cancel()
    assert await holders(site, tasks) == [0, 2]


@on_site
async def test_a_reader_keeps_waiting_if_the_writer_ahead_leaves_behind_another(site: Site) -> None:
    tasks = await queue_up(site, 1, 1, READER)
    tasks[1].cancel()
    assert await holders(site, tasks) == [0]


@on_site
async def test_a_semaphore_obeys_the_lowest_limit_ahead_of_it(site: Site) -> None:
    """A lock admits nobody else, and the semaphore with 2 permits then admits one more."""
    tasks = await queue_up(site, 1, 2, 5, 5, 5)
    for leaving, expected in (0, [0]), (1, [1, 2]), (2, [2, 3, 4]):
        assert await holders(site, tasks) == expected
        tasks[leaving].cancel()


@on_site
async def test_a_semaphore_that_has_waited_still_obeys_a_lock_ahead(site: Site) -> None:
    """The store wakes the last contender when one key is ahead, but that key is a lock's."""
    tasks = await queue_up(site, 1, 2, 2)
    tasks[1].cancel()
    assert await holders(site, tasks) == [0]


@on_site
async def test_a_reader_finds_a_writer_on_a_later_page_of_the_queue(site: Site) -> None:
    site.patch(keyspace, "PAGE_MAX", 2)
    tasks = await queue_up(site, 1, *[READER] * 4)
    await asyncio.sleep(1)
    assert [task.get_name() == "holding" for task in tasks] == [True, *[False] * 4]


@on_site
async def test_locked_and_an_attempt_without_waiting_agree(site: Site) -> None:
    """Behind two readers, there is room for a reader, and for a semaphore with 3 permits."""
    await queue_up(site, READER, READER)
    for permits, is_free in (READER, True), (3, True), (2, False), (1, False):
        lock = lock_with(site, permits)
        assert (not await lock.locked(), await lock.acquire(blocking=False)) == (is_free, is_free)
        if is_free:
            await lock.release()
    await queue_up(site, 1)
    reader = lock_with(site, READER)
    assert (await reader.locked(), await reader.acquire(blocking=False)) == (True, False)


@on_site
async def test_breaking_a_shared_lock_evicts_its_readers_and_no_waiter(site: Site) -> None:
    tasks = await queue_up(site, READER, READER, 1, READER)
    assert await site.client.break_lock("catalog")
    await asyncio.gather(*tasks[:2], return_exceptions=True)
    assert await holders(site, tasks) == [2]


@on_site
async def test_only_a_contender_that_must_wait_counts_as_a_waiter(site: Site) -> None:
    spec = lock_with(site, READER)._spec
    await queue_up(site, READER, READER)
    assert not await has_waiters(spec)
    await queue_up(site, 1)
    assert await has_waiters(spec)
    assert [entry.holder.shared for entry in await site.client.locks()] == [True, True, False]


@on_site
async def test_a_holder_from_before_a_new_store_id_is_shown_without_a_token(site: Site) -> None:
    """The tokens are raised while a lock and a seat are held, and a second process waits.

    The waiter will get a token of the new id, and others can tell that one once it has the lock."""
    client = site.client
    first, second = client.lock("it"), site.new_client().lock("it")
    async with client.semaphore("seats", 2):
        await first.acquire()
        waiting = asyncio.create_task(second.acquire())
        while len(await client.locks()) < 3:
            await asyncio.sleep(0.1)
        await core_of(client).write(RaiseTokens(raised := first.token + 10**12))
        holder, waiter, seat = await client.locks()
        assert (holder.token, seat.token, (await first.state()).token) == (0, 0, 0)
        async with first.changes() as changes:
            assert (await anext(changes)).token == 0
        await first.release()
        await waiting
        await asyncio.sleep(1)
        assert (await first.state()).token == second.token == waiter.token > raised
        await second.release()


@on_site
async def test_a_reader_whose_key_is_revoked_before_its_first_read_queues_again(site: Site) -> None:
    """No writer would wait for this reader, although it finds only another reader ahead."""

    async def revoke_and_read(read: Any) -> RangeResult:
        _, own = await site.client.range(prefix="quorate/locks/")
        await core_of(site.client).revoke(own.lease, 5, forced=True)
        return await read()

    await queue_up(site, READER)
    site.intercept_once(ClientCore, "read_queue", revoke_and_read)
    async with lock_with(site, READER) as lock:
        assert lock.token in [entry.token for entry in await site.client.locks()]


@on_site
async def test_a_waiter_counts_only_the_keys_ahead_among_those_that_it_watches(site: Site) -> None:
    """On etcd and PBFT, keys are not sorted like their queue. Here, a, c and d hold the three
    permits, and b is behind the waiter. A changed value frees no permit, but a deletion does."""
    client, value = site.client, msgspec.json.encode(Holder("app", 1, 0.0, permits=3))
    for key in "abcd":
        await client.put(key, value)
    waiter = Waiter(lock_with(site, 3)._spec, mock.Mock(remaining_s=60), mock.Mock())
    waiting = asyncio.create_task(waiter._wait_for_vacancy({b"a": 3, b"c": 3, b"d": 3}))
    await asyncio.sleep(1)
    await client.put("a", value)
    await asyncio.sleep(1)
    assert not waiting.done()
    await client.delete("a")
    await asyncio.wait_for(waiting, 1)


@on_site
async def test_what_needs_one_holder_rejects_a_shared_lock(site: Site) -> None:
    async with lock_with(site, READER) as lock:
        with pytest.raises(UsageError, match="shared"):
            await lock.publish("value")


@on_site
async def test_the_writes_of_readers_are_fenced_side_by_side(site: Site) -> None:
    """A fence for keys, and one in another process, treats a semaphore like a shared lock."""
    for permits in READER, 2:
        locks = [lock_with(site, permits) for _ in range(2)]
        for lock in locks:
            assert await asyncio.create_task(lock.acquire())
        for lock in locks[::-1]:
            assert "Fencing-Shared" in quorate.fence_headers(lock)
            with lock.fenced():
                await site.client.put("row", "")
        await site.client.break_lock("catalog")
        for lock in locks:
            with pytest.raises(quorate.LockLost), lock.fenced():
                await site.client.put("row", "")


def test_shared_must_be_a_bool_and_survives_pickling(tmp_path: Path) -> None:
    client = quorate.Client(tmp_path)
    with pytest.raises(InvalidType, match="shared"):
        client.lock("catalog", shared="false")
    locks = client.lock("a", shared=True), client.lock("a"), client.semaphore("a", 2**40)
    assert [lock.shared for lock in pickle.loads(pickle.dumps(locks))] == [True, False, False]


async def hold_for(lock: AsyncLock, seconds: float, after_s: float = 0) -> None:
    await asyncio.sleep(after_s)
    async with lock:
        await asyncio.sleep(seconds)


def reader_of(client: AsyncClient) -> AsyncLock:
    return client.lock("catalog", shared=True, ttl=600)


CROWDS = {
    "readers": lambda one, _, n: [hold_for(reader_of(one), 0.1) for _ in range(n)],
    "one object": lambda one, _, n: [hold_for(it, 0.1) for it in [reader_of(one)] * n],
    "behind a writer": lambda one, _, n: [
        hold_for(reader_of(one) if i else one.lock("catalog"), 0.1) for i in range(n)
    ],
    "every tenth a writer": lambda one, _, n: [
        hold_for(one.lock("catalog", shared=i % 10 > 0, ttl=600), 0) for i in range(n)
    ],
    "half as many permits": lambda one, _, n: [
        hold_for(one.semaphore("catalog", n // 2, ttl=600), 0.1) for _ in range(n)
    ],
    "a client each": lambda _, many, n: [
        hold_for(reader_of(many()), n / 50, after_s=i / 50) for i in range(n)
    ],
    "a client each, behind a writer": lambda one, many, n: [
        hold_for(one.lock("catalog"), 1 + n / 50),
        *(hold_for(reader_of(many()), 1, after_s=0.5 + i / 50) for i in range(n)),
    ],
}


@pytest.mark.parametrize("crowd", CROWDS)
@simulate(seeds=1)
async def test_a_contender_reads_as_many_keys_in_any_crowd(world: World, crowd: str) -> None:
    """In a crowd of three or five times the size, each may read 1.3 times as many keys."""

    async def counted(*arguments: Any) -> RangeResult:
        page = await read_queue(*arguments)
        keys[-1] += len(page.items)
        return page

    def new_client() -> AsyncClient:
        stack.push_async_callback((client := AsyncClient(endpoints)).close)
        return client

    endpoints, read_queue, keys = start_service(world, ["n1"]), ClientCore.read_queue, []
    async with contextlib.AsyncExitStack() as stack:
        stack.enter_context(mock.patch.object(ClientCore, "read_queue", counted))
        # Across clients, the second page of 72 keys must be full in both crowds.
        for size in (150, 450) if crowd.startswith("a client each") else (40, 200):
            keys.append(0)
            await asyncio.gather(*CROWDS[crowd](new_client(), new_client, size))
            keys[-1] /= size
    assert keys[1] <= 1.3 * keys[0]


@pytest.mark.parametrize("store", ["one replica", "pbft", ETCD_API])
@simulate(seeds=1)
async def test_a_crowd_obeys_a_writer_far_ahead_but_not_one_that_has_gone(
    world: World, store: str
) -> None:
    """Twelve readers are more than a first page. The writer is known to the first client's readers,
    of which one stays while the others leave, so that the client keeps its outdated knowledge."""
    with simulated_store(world, store) as running:
        async with AsyncClient(running.where) as one, AsyncClient(running.where) as other:
            first = asyncio.create_task(hold_for(reader_of(one), 1000))
            writer = asyncio.create_task(hold_for(other.lock("catalog"), 0, after_s=1))
            crowd = [asyncio.create_task(hold_for(reader_of(one), 1000, 2)) for _ in range(12)]
            await asyncio.sleep(4)
            for client in one, other:
                assert not await reader_of(client).acquire(blocking=False)
            writer.cancel()
            await asyncio.sleep(2)
            for client in one, other:
                assert await asyncio.create_task(reader_of(client).acquire(blocking=False))
            assert [it.holds for it in await one.locks()] == [True] * 15
            for task in first, *crowd:
                task.cancel()
