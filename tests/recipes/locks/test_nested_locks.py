"""A request for a lock inside an acquisition of the same lock never waits for that acquisition."""

import asyncio
import contextlib
import contextvars
from concurrent.futures import ThreadPoolExecutor
from contextvars import Context
from unittest import mock

import pytest

from quorate import AsyncClient, Client, LockLost, PermissionDenied, UsageError
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.locks.lock_ownership import record_end_of_job, record_job_as_holder
from quorate.recipes.locks.lock_queue import Contender
from support.recipes.objects import Site, on_site
from support.recipes.simulated_stores import ETCD_API, simulated_store
from support.simulator import simulate, start_service
from support.waiting import wait_until

TTL_S = 2


async def stranger(client, *, shared=False):
    """Queue in a task that no holder has started. The task ends once it has held the lock."""
    work = client.lock("catalog", shared=shared)(asyncio.sleep)(0)
    task = asyncio.create_task(work, context=Context())
    await asyncio.sleep(0.5)
    return task


async def reader_task(client):
    """Start a task that holds the shared lock until it is cancelled."""
    task = asyncio.create_task(client.lock("catalog", shared=True)(asyncio.sleep)(1000))
    await asyncio.sleep(0.5)
    return task


@pytest.mark.parametrize("store", ["one replica", "postgres", "pbft", ETCD_API])
@simulate(seeds=1)
async def test_the_tasks_of_a_reader_overtake_a_writer_and_keep_it_out_until_they_end(world, store):
    """The inner reader uses another client, and outlives the outer one by five TTLs."""
    with simulated_store(world, store) as running:
        async with AsyncClient(running.where) as outer, AsyncClient(running.where) as inner:
            async with outer.lock("catalog", shared=True, ttl=TTL_S):
                writer = await stranger(outer)
                reader = await reader_task(inner)
                assert len(await outer.locks()) == 2
            await asyncio.sleep(5 * TTL_S)
            assert (reader.done(), writer.done()) == (False, False)
            reader.cancel()
            await asyncio.wait_for(writer, TTL_S / 2)


@on_site
async def test_a_holder_of_any_kind_may_read_and_holds_on_afterwards(site: Site):
    client = site.client
    for outer in (
        client.lock("catalog"),
        client.lock("catalog", shared=True),
        client.semaphore("catalog", 3),
    ):
        async with outer:
            writer = await stranger(client)
            async with client.lock("catalog", shared=True, wait=0) as inner, inner.fenced():
                assert inner.token == outer.token
                await client.put("read", "")
            await asyncio.sleep(20)
            assert (outer.held, inner.held, writer.done()) == (True, False, False)
        await asyncio.wait_for(writer, 1)


@on_site
async def test_a_holder_that_would_wait_for_itself_gets_an_error(site: Site):
    """A semaphore inside a reader would wait for the writer, which waits for the reader."""
    client = site.client
    for shared, permits in (True, 1), (False, 1), (False, 3), (True, 3):
        async with client.lock("catalog", shared=shared):
            writer = await stranger(client)
            with pytest.raises(UsageError, match="'catalog'"):
                await client.semaphore("catalog", permits).acquire()
        await writer
    async with client.semaphore("catalog", 2), client.semaphore("catalog", 3):
        assert len(await client.locks()) == 2


@on_site
async def test_a_task_of_a_writer_waits_unless_the_writer_has_started_it_as_a_reader(site: Site):
    client = site.client
    read = client.lock("catalog", shared=True)(asyncio.sleep)
    async with client.lock("catalog"):
        async with client.lock("catalog", shared=True):
            await asyncio.wait_for(asyncio.create_task(read(0)), 1)
        waiting = asyncio.create_task(read(0))
        await asyncio.sleep(5)
        assert not waiting.done()
    await waiting


@on_site
async def test_a_task_queues_once_the_reader_that_has_started_it_is_done(site: Site):
    """Otherwise, a background task could overtake writers forever."""

    async def read_later():
        await asyncio.sleep(5)
        return await client.lock("catalog", shared=True).acquire(blocking=False)

    client = site.client
    async with client.lock("catalog", shared=True):
        late = asyncio.create_task(read_later())
        reader = await reader_task(client)
    writer = await stranger(client)
    assert not await late
    reader.cancel()
    await writer


@on_site
async def test_a_writer_that_goes_on_as_a_reader_admits_readers_but_no_writer(site: Site):
    client = site.client
    exclusive, shared = client.lock("catalog"), client.lock("catalog", shared=True)
    await exclusive.acquire()
    await shared.acquire()
    reader, writer = await stranger(client, shared=True), await stranger(client)
    assert not reader.done()
    await exclusive.release()
    await asyncio.sleep(20)
    assert (shared.held, reader.done(), writer.done()) == (True, True, False)
    await shared.release()
    await asyncio.wait_for(writer, 1)


@on_site
async def test_breaking_a_lock_cancels_its_nested_readers_too(site: Site):
    outer = site.client.lock("catalog", shared=True, ttl=600)
    await outer.acquire()
    reader = await reader_task(site.client)
    await site.client.break_lock("catalog")
    await asyncio.sleep(1)
    assert (outer.held, type(reader.exception())) == (False, LockLost)


@pytest.mark.parametrize("step", ["get", "keep_alive"])
@simulate(seeds=1)
async def test_a_reader_queues_if_the_outer_lock_ends_while_it_joins(world, step):
    """The response to one of its two requests takes 1 s, in which the lock is released or broken.

    A release is noticed although its revocation has not arrived, which is held back here."""
    real = getattr(ClientCore, step)

    async def slow(core, *arguments):
        await asyncio.sleep(step == "keep_alive")
        response = await real(core, *arguments)
        await asyncio.sleep(step == "get")
        return response

    async def never_arrives(*_):
        pass

    async with AsyncClient(start_service(world, ["n1"])) as client:
        outer, inner = (client.lock("catalog", shared=True) for _ in range(2))
        await outer.acquire()
        token = outer.token
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(ClientCore, step, slow)
            joining = asyncio.create_task(inner.acquire())
            await asyncio.sleep(0.1)
            if step == "get":
                patch.setattr(ClientCore, "revoke", never_arrives)
                await outer.release()
            else:
                await client.break_lock("catalog")
            assert await joining
        assert inner.token > token


@on_site
async def test_a_reader_queues_if_it_may_not_renew_the_lease_of_the_outer_one(site: Site):
    """A program may have a client for each of two users."""
    site.patch(ClientCore, "keep_alive", mock.AsyncMock(side_effect=PermissionDenied("foreign")))
    lock = site.client.lock("catalog", shared=True)
    async with lock as outer, lock as inner:
        assert inner.token > outer.token
    assert await site.client.locks() == []


@simulate(seeds=1)
async def test_a_lock_of_the_same_name_in_another_cluster_admits_nobody(world):
    """Both clusters are new, so their first locks have the same key."""
    async with (
        AsyncClient(start_service(world, ["a"])) as one,
        AsyncClient(start_service(world, ["b"])) as two,
    ):
        assert await asyncio.create_task(two.lock("catalog").acquire(), context=Context())
        async with one.lock("catalog", shared=True):
            assert not await two.lock("catalog", shared=True).acquire(blocking=False)


@on_site
async def test_the_function_of_a_job_holds_its_lock_and_is_told_how_to_name_the_job(site: Site):
    async def function():
        record_job_as_holder(of_worker)
        assert await site.client.lock("catalog", shared=True).acquire(blocking=False)
        await site.client.lock("catalog").acquire()

    of_worker = Contender(site.client.lock("catalog")._spec)
    await of_worker.acquire()
    with pytest.raises(UsageError, match="name="):
        await asyncio.create_task(function())


@on_site
async def test_a_task_of_a_job_may_wait_for_the_lock_of_the_job_only_after_its_end(site: Site):
    """A job that awaits such a task would never release its lock."""
    helper = site.client.lock("catalog")(asyncio.sleep)
    of_worker = Contender(site.client.lock("catalog")._spec)
    await of_worker.acquire()
    record_job_as_holder(of_worker)
    with pytest.raises(UsageError, match="name="):
        await asyncio.wait_for(asyncio.create_task(helper(0)), 1)
    record_end_of_job(of_worker)
    left_behind = asyncio.create_task(helper(0))
    await asyncio.sleep(1)
    await of_worker.release()
    await left_behind


@on_site
async def test_a_lock_of_the_same_name_in_another_namespace_admits_nobody(site: Site):
    """The lease of the outer lock is in the same store, so the inner reader could renew it."""
    shop = site.new_client(namespace="shop")
    assert await asyncio.create_task(shop.lock("catalog").acquire(), context=Context())
    async with site.client.lock("catalog", shared=True):
        assert not await shop.lock("catalog", shared=True).acquire(blocking=False)


@on_site
async def test_a_reader_queues_if_the_key_of_the_outer_one_takes_no_more_users(site: Site):
    """This happens if the outer reader is another process, which has deleted its file."""
    site.patch(Contender, "users_with", lambda *_: None)
    lock = site.client.lock("catalog", shared=True)
    async with lock as outer, lock as inner:
        assert inner.token > outer.token


@on_site
async def test_a_holder_of_one_permit_may_wait_for_the_permit_of_another_holder(site: Site):
    semaphore = site.client.semaphore("catalog", 2)
    other = asyncio.create_task(semaphore(asyncio.sleep)(1))
    await asyncio.sleep(0.5)
    async with semaphore, semaphore:
        await other


@pytest.mark.parametrize("winner", ["the refused task", "another task"])
@simulate(seeds=1)
async def test_the_helper_of_a_refused_task_sees_only_that_tasks_later_hold(world, winner):
    """A program is refused at its start, starts a readiness probe, and then waits for the lock."""

    async def probe():
        await asyncio.sleep(5)
        return lock.held

    async with AsyncClient(start_service(world, ["n1"])) as client:
        lock = client.lock("leader")
        async with client.lock("leader"):
            assert not await lock.acquire(blocking=False)
        helper = asyncio.create_task(probe())
        lead = lock(asyncio.sleep)(10)
        await (lead if winner == "the refused task" else asyncio.create_task(lead))
        assert await helper is (winner == "the refused task")


@pytest.fixture
def client(tmp_path):
    with Client(tmp_path / "store", timeout=30) as client:
        yield client


def test_a_blocking_reader_shares_its_lock_with_threads_that_have_its_context(client):
    def read():
        with contextlib.suppress(TimeoutError), client.lock("catalog", shared=True, wait=0) as lock:
            return lock.token

    with ThreadPoolExecutor(2) as pool:
        with client.lock("catalog", shared=True) as outer:
            writer = pool.submit(client.lock("catalog")(bool))
            wait_until(lambda: len(client.locks()) == 2)
            assert read() == pool.submit(contextvars.copy_context().run, read).result()
            assert read() == outer.token
            assert pool.submit(Context().run, read).result() is None
        writer.result()


@pytest.mark.parametrize("shared", [True, False])
def test_a_task_that_blocks_its_loop_joins_another_task_only_if_that_reads(client, shared):
    """The first task cannot go on while the second waits. A writer may be halfway through."""

    async def hold(shared):
        with client.lock("catalog", shared=shared) as lock:
            await asyncio.sleep(0)
            return lock.token

    async def main():
        return await asyncio.gather(hold(shared), hold(True), return_exceptions=True)

    first, second = asyncio.run(main())
    assert second == first if shared else isinstance(second, UsageError)
