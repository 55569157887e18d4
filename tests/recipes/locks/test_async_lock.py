"""The asyncio lock and semaphore, on simulated hosts that fail."""

import asyncio
import contextlib
import gc
import inspect
import math
import pickle
import random
import weakref
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncLock
from quorate.client.async_client import AsyncClient
from quorate.errors import UsageError
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.locks.lock_base import wait_seconds
from quorate.recipes.locks.lock_ownership import outer_holds
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.store.api.errors import LockLost, ServiceError, Unavailable
from quorate.store.api.store_ids import lineage_of
from quorate.store.transports.native.dispatcher import TIMED_OUT
from support.client.helpers import spy
from support.recipes.scripted_core import never, scripted_core
from support.simulator import World, simulate, start_service
from support.simulator.host import Host
from support.system.simulated import ENDPOINTS, NAMES, start_replicas

TTL_S = 1.0


async def in_another_task(method: Any) -> Any:
    """Call a method in a new task. In `create_task(method())`, this task would be the caller."""

    async def call() -> Any:
        return await method()

    return await asyncio.create_task(call())


@simulate(seeds=2)
async def test_a_semaphore_limits_the_number_of_holders(world: World) -> None:
    start_replicas(world)
    inside = 0
    most = 0
    entered = 0

    async def export() -> None:
        nonlocal inside, most, entered
        async with AsyncClient(ENDPOINTS, timeout=TTL_S) as client:
            while True:
                try:
                    async with client.semaphore("export", 3, ttl=TTL_S):
                        inside += 1
                        entered += 1
                        most = max(most, inside)
                        try:
                            await asyncio.sleep(random.uniform(0, 0.5))
                        finally:
                            inside -= 1
                except ServiceError:
                    pass

    for number in range(6):
        world.host(f"w{number}").run(export)
    await asyncio.sleep(10)
    assert most == 3
    assert entered > 50


@simulate(seeds=1)
async def test_abandoning_a_place_in_a_semaphore_does_not_wake_all_waiters(world: World) -> None:
    """Otherwise, each of 1,000 waiters would read the whole queue whenever a holder leaves."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:

        async def export(number: int) -> None:
            async with client.semaphore("export", 20):
                await asyncio.sleep(0.2 + number % 20 / 10)

        with spy(ClientCore, "begin_watch") as begun:
            await asyncio.gather(*map(export, range(60)))
        assert begun.call_count < 200


@simulate(seeds=1)
async def test_a_client_without_a_connection_is_not_told_that_the_lock_is_held(
    world: World,
) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        lock = client.lock("a", wait=1)
        async with client.lock("a"):
            assert not await asyncio.create_task(lock.acquire())
        world.host("scenario").isolate()
        with pytest.raises(Unavailable):
            await lock.acquire()


@simulate(seeds=1)
async def test_acquiring_a_lock_without_a_response_raises_unavailable(world: World) -> None:
    """OutcomeUnknown would suggest that the protected work may have been done."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        await client.get("a")
        for name in NAMES:
            world.host(name).pause()
        for place in (client.lock("a"), client.join_group("web", "me")):
            with pytest.raises(Unavailable, match=TIMED_OUT):
                await place.__aenter__()


@simulate(seeds=1)
async def test_a_single_attempt_to_acquire_a_lock_fails_when_responses_stop(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.get("a")
        world.host("scenario").isolate()
        with pytest.raises(Unavailable):
            await asyncio.wait_for(client.lock("a", wait=0).acquire(), 60)


@pytest.mark.parametrize("permits", [1, 2])
def test_tasks_share_a_lock_as_in_asyncio(permits: int) -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        inside = 0
        most = 0
        tokens = set()
        async with AsyncClient(ENDPOINTS) as client:
            gate = client.semaphore("export", permits)

            async def work() -> None:
                nonlocal inside, most
                async with gate as place:
                    inside += 1
                    most = max(most, inside)
                    await asyncio.sleep(0.1)
                    assert place.held
                    tokens.add(place.token)
                    inside -= 1

            async with asyncio.timeout(30), asyncio.TaskGroup() as tasks:
                for _ in range(6):
                    tasks.create_task(work())
            assert (most, len(tokens)) == (permits, 6)
            assert await client.locks() == []
            await gate.acquire()
            with pytest.raises(UsageError, match="task"):
                await in_another_task(gate.release)
            assert gate.held
            await gate.release()

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_cancellation_at_the_end_of_the_wait_is_not_lost(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client, client.lock("a"):
        loop = asyncio.get_running_loop()
        waiting = loop.create_task(client.lock("a", wait=1).acquire())
        await asyncio.sleep(0)
        loop.call_at(loop.time() + 1, waiting.cancel)
        with pytest.raises(asyncio.CancelledError):
            await waiting


@simulate(seeds=1)
async def test_the_holder_of_a_lock_notices_that_its_key_was_deleted(world: World) -> None:
    """Otherwise, two clients would hold the lock from then on."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        lock = client.lock("a", ttl=TTL_S)
        await lock.acquire()
        for item in await client.range():
            await client.delete(item.key)
        await asyncio.sleep(TTL_S / 2)
        assert not lock.held


@simulate(seeds=2)
async def test_waiting_for_a_lock_fails_when_all_replicas_are_gone(world: World) -> None:
    start_replicas(world)
    async with (
        AsyncClient(ENDPOINTS, timeout=TTL_S) as holder,
        AsyncClient(ENDPOINTS, timeout=TTL_S) as client,
    ):
        await holder.lock("a").acquire()
        waiting = asyncio.create_task(client.lock("a", ttl=TTL_S).acquire())
        await asyncio.sleep(TTL_S)
        for name in NAMES:
            world.host(name).crash()
        with pytest.raises(Unavailable):
            await asyncio.wait_for(waiting, 3 * TTL_S)


@pytest.mark.parametrize("permits", [1, 2])
def test_a_task_does_not_wait_for_a_lock_that_it_holds(permits: int) -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        async with (
            AsyncClient(ENDPOINTS) as client,
            AsyncClient(ENDPOINTS[::-1]) as other,
            asyncio.timeout(60),
        ):
            gate = client.semaphore("order", permits)
            for _ in range(permits):
                await gate.acquire()
            began = world.now
            for inner in (gate, other.semaphore("order", permits)):
                with pytest.raises(UsageError, match="deadlock"):
                    await inner.acquire()
                assert not await inner.acquire(timeout=30)
            assert world.now - began < 10
            assert len(await client.locks()) == permits

            child = asyncio.create_task(gate.acquire())  # another task may wait
            await asyncio.sleep(1)
            await gate.release()
            assert await child

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_a_task_waits_for_a_lock_whose_name_it_holds_in_another_cluster(world: World) -> None:
    async with (
        AsyncClient(start_service(world, ["a"])) as one,
        AsyncClient(start_service(world, ["b"])) as two,
    ):
        holding = asyncio.create_task(two.lock("order")(asyncio.sleep)(5))
        await asyncio.sleep(2)
        async with one.lock("order"), two.lock("order"):
            await asyncio.wait_for(holding, 1)


@simulate(seeds=1)
async def test_acquire_times_out_as_in_threading(world: World) -> None:
    """A task that has finished holds the lock, so each attempt waits for as long as it may."""
    async with AsyncClient(start_service(world, ["n1"])) as client:
        lock = client.lock("a")
        assert not await lock.locked()
        assert await in_another_task(lambda: lock.acquire(timeout=1e-9)), "it is free"
        assert await lock.locked()
        for options, wait_s in [({"blocking": False}, 0), ({"timeout": 2}, 2), ({"timeout": 9}, 9)]:
            began = world.now
            assert await lock.acquire(**options) is False  # type: ignore[arg-type]
            assert wait_s <= world.now - began < wait_s + 0.5
            assert (lock.held, lock.token) == (False, 0), "it must not see the other hold"
        with pytest.raises(ValueError, match="blocking=False"):
            await lock.acquire(False, 1)
        await lock.release()  # for the task that has ended
        assert await client.locks() == []


@simulate(seeds=1)
async def test_a_decorated_function_runs_once_at_a_time(world: World) -> None:
    async with AsyncClient(start_service(world, ["n1"])) as client:
        lock = client.lock("a")
        steps = []

        @lock
        async def work(number: int) -> int:
            steps.append(number)
            await asyncio.sleep(1)
            steps.append(number)
            return lock.token

        first, second = await asyncio.gather(work(1), work(number=2))
        assert steps == [1, 1, 2, 2]
        assert 0 < first < second
        with pytest.raises(UsageError, match=r"\bClient"):
            lock(print)  # type: ignore[arg-type]


@pytest.mark.parametrize("permits", [1, 2])
def test_a_broken_lock_passes_on_and_its_holders_are_cancelled_soon(permits: int) -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        tokens = []
        async with AsyncClient(ENDPOINTS) as client, AsyncClient(ENDPOINTS) as operator:

            async def work() -> None:
                async with client.semaphore("a", permits, ttl=600) as lock:
                    tokens.append(lock.token)
                    await asyncio.Event().wait()

            assert not await operator.break_lock("a")
            *holders, waiter = [asyncio.create_task(work()) for _ in range(permits + 1)]
            await asyncio.sleep(2)
            world.host(random.choice(NAMES)).restart()
            await asyncio.sleep(5)
            assert await operator.break_lock("a")
            await asyncio.sleep(1)
            assert [type(holder.exception()) for holder in holders] == [LockLost] * permits
            assert tokens[permits] > max(tokens[:permits])
            assert not waiter.done()
            waiter.cancel()

    simulate(scenario, seeds=2)


@simulate(seeds=1)
async def test_losing_a_lock_to_a_blocked_loop_says_why(world: World) -> None:
    start_replicas(world)
    told = list[str]()

    async def work() -> None:
        async with AsyncClient(ENDPOINTS, timeout=TTL_S) as client:
            with pytest.raises(LockLost) as lost:
                async with client.lock("a", ttl=TTL_S):
                    await asyncio.sleep(20)
            told.append(str(lost.value))

    for strike in (Host.isolate, Host.pause):
        host = world.host(strike.__name__)
        running = host.run(work)
        await asyncio.sleep(5)
        strike(host)
        await asyncio.sleep(5)
        host.resume()
        await running
    async with AsyncClient(ENDPOINTS) as client:
        with pytest.raises(LockLost) as early:
            async with client.lock("b") as lock:
                await lock.release()
    assert ["blocked" in text for text in (*told, str(early.value))] == [False, True, False]


def test_a_program_killed_while_it_held_a_lock_is_garbage_collected() -> None:
    """Otherwise, thousands of simulated runs would use more and more memory."""
    holders: list[weakref.ref[AsyncClient]] = []

    async def hold() -> None:
        async with AsyncClient(ENDPOINTS) as client, client.lock("a"):
            holders.append(weakref.ref(client))
            await asyncio.sleep(1000)

    async def scenario(world: World) -> None:
        start_replicas(world)
        host = world.host("w1")
        host.run(hold)
        while not holders:
            await asyncio.sleep(0.1)
        host.crash()

    simulate(scenario, seeds=1)
    gc.collect()
    assert [holder() for holder in holders] == [None]


# What an asyncio lock reports and raises, against a scripted store.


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
        assert len(outer_holds(lock._spec, blocks_thread=False)[0]) == 1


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
        await in_another_task(view.acquire)  # another permit, as of a semaphore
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


@simulate(seeds=1)
async def test_a_lock_belongs_to_the_task_that_calls_acquire(world: World) -> None:
    """Other tasks run the coroutines, as under `gather` or `shield`. With a limit of 0 s,
    the coroutine never starts. A task that has timed out must not see or release the lock."""

    async def time_out(limit_s: float) -> None:
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(asyncio.create_task(lock.acquire()), limit_s)
        assert (lock.held, lock.token) == (False, 0)
        with pytest.raises(UsageError):
            await lock.release()

    async with AsyncClient(start_service(world, ["n1"])) as client:
        lock = client.lock("a")
        assert await asyncio.create_task(lock.acquire())
        await asyncio.gather(time_out(0), time_out(1))
        assert lock.held
        await asyncio.shield(lock.release())
        assert not await lock.locked()


@simulate(seeds=1)
async def test_a_call_from_outside_a_task_belongs_to_the_task_that_runs_it(world: World) -> None:
    """No task is running in a callback, just as none is in `asyncio.run(lock.acquire())`."""
    lock, loop = lock_on(scripted_core()), asyncio.get_running_loop()
    call = loop.create_future()
    loop.call_soon(lambda: call.set_result(lock.acquire()))
    assert await (await asyncio.wait_for(call, 1))
    with pytest.raises(UsageError):
        await in_another_task(lock.release)
    await lock.release()


def test_a_mock_of_a_lock_can_be_awaited() -> None:
    """`acquire` and `release` are plain functions, but users' tests replace them as coroutines."""
    lock = mock.MagicMock(AsyncLock)
    assert isinstance(lock.acquire, mock.AsyncMock)
    assert isinstance(lock.release, mock.AsyncMock)


def test_acquire_and_release_count_as_coroutine_functions() -> None:
    """Frameworks ask this before they await a callback, as in `addAsyncCleanup(lock.release)`."""
    lock = AsyncClient("host:7001").lock("a")
    assert inspect.iscoroutinefunction(lock.acquire)
    assert inspect.iscoroutinefunction(lock.release)
    assert not lock.held


@simulate(seeds=1)
async def test_a_helper_sees_the_present_acquisition_and_not_a_released_one(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        lock = client.lock("invoices")

        async def token() -> int:
            return lock.token

        await lock.acquire()
        await lock.release()
        await lock.acquire()
        assert await asyncio.create_task(token()) == lock.token > 0
        await lock.release()
