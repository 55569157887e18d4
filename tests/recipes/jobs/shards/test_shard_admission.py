"""Shards never run beside an exclusive holder of their job's lock, and follow it at a fence."""

import asyncio
import contextlib
import sqlite3
import threading
from pathlib import Path

import pytest

import quorate
from quorate import AsyncClient, Client, ShardRun
from support.recipes.jobs.shards import JOB, Fleet
from support.simulator import World, simulate
from support.waiting import HANG_S, eventually


async def stop_slowly(run: ShardRun) -> None:
    """Take three seconds to stop, as a function does that has a batch to finish."""
    while not run.should_stop:
        await asyncio.sleep(0.1)
    await asyncio.sleep(3)


async def running_fleet(world: World) -> Fleet:
    fleet = Fleet(world)
    fleet.work = stop_slowly
    fleet.start("a", shards=2)
    await eventually(lambda: fleet.loads == [2])
    return fleet


@simulate(seeds=1)
async def test_the_lock_of_the_job_is_free_only_when_its_shards_have_stopped(world: World) -> None:
    """A singleton of another deployment knows nothing but this lock, and neither does a script."""
    fleet = await running_fleet(world)
    assert not await fleet.operator.lock(JOB).acquire(timeout=5)
    assert (len(fleet.calls), (await fleet.status()).holder) == (2, None)
    await fleet.operator.jobs.pause(JOB)
    async with fleet.operator.lock(JOB, wait=4):
        assert not fleet.running
        await fleet.operator.jobs.resume(JOB)
        await asyncio.sleep(30)
        (problem,) = fleet.clients["a"].health().problems
        assert (fleet.running, f"lock {JOB!r}" in problem.cause) == ([], True)
    await eventually(lambda: fleet.loads == [2])
    assert not fleet.clients["a"].health().problems


@simulate(seeds=1)
async def test_a_scheduled_job_of_the_same_name_waits_for_the_shards(world: World) -> None:
    fleet = await running_fleet(world)
    beside: list[int] = []

    async def deploy() -> None:
        async def count() -> None:
            beside.append(len(fleet.running))

        async with AsyncClient() as client:
            client.every(1, name=JOB)(count)
            await client.run()

    world.host("new").run(deploy)
    await asyncio.sleep(10)
    assert set(beside) == {0}


@simulate(seeds=1)
async def test_a_frozen_worker_loses_its_shards_before_the_lock_of_the_job(world: World) -> None:
    """Otherwise its fenced writes would take effect beside the next holder of the job's lock."""
    fleet = await running_fleet(world)
    await fleet.operator.jobs.pause(JOB)
    await fleet.operator.jobs.resume(JOB)
    await asyncio.sleep(7)
    await fleet.operator.break_lock(f"{JOB}/shards-2/0")  # its next lease is renewed at other times
    await asyncio.sleep(1.5)
    assert fleet.loads == [2]
    fleet.crash("a")
    async with fleet.operator.lock(JOB):
        assert [shard.holder for shard in (await fleet.status()).shards] == [None, None]


@simulate(seeds=1)
async def test_breaking_the_lock_of_the_job_restarts_its_shards(world: World) -> None:
    fleet = await running_fleet(world)
    assert await fleet.operator.break_lock(JOB)
    await asyncio.sleep(10)
    assert (fleet.loads, len(fleet.calls)) == ([2], 4)
    assert not await fleet.operator.lock(JOB).acquire(blocking=False)


@simulate(seeds=1)
async def test_breaking_the_lock_of_the_job_fences_its_shards_at_once(world: World) -> None:
    """The shard writes right after the break, before its worker can have noticed that."""
    fleet = await running_fleet(world)
    client, run = fleet.clients["a"], fleet.calls[0].run

    async def write(value: str, breaks: bool) -> None:
        if breaks:
            await client.break_lock(JOB)
        with run.fenced():
            await client.put("index", value)

    await world.host("a").run(write, "fresh", False)
    with pytest.raises(quorate.LockLost):
        await world.host("a").run(write, "stale", True)
    await asyncio.sleep(0.1)
    assert await fleet.on("a", lambda: [call.run.held for call in fleet.calls[:2]]) == 2 * [False]
    assert (await fleet.operator.get("index")).value == b"fresh"


@simulate(seeds=1)
async def test_a_fence_accepts_the_shards_after_a_script_has_used_it(world: World) -> None:
    """A deployment stops all workers, and migrates the database under the lock of the job."""
    fleet = await running_fleet(world)
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        quorate.create_fence(database)
        fleet.stop("a")
        await eventually(lambda: not fleet.running)
        async with fleet.operator.lock(JOB) as lock:
            with database:
                quorate.fence(database, lock)
        fleet.start("b", "c", shards=2)
        await asyncio.sleep(10)
        assert fleet.loads == [1, 1]
        for call in fleet.running:
            with database:
                quorate.fence(database, call.run)


@simulate(seeds=1)
async def test_replacing_all_workers_in_turn_restarts_only_the_shards_that_move(
    world: World,
) -> None:
    """Both shards begin in "a". One moves to "b", and the other to "b" and then to "c"."""
    fleet = await running_fleet(world)
    fleet.start("b", shards=2)
    await asyncio.sleep(10)
    fleet.stop("a")
    await asyncio.sleep(10)
    fleet.start("c", shards=2)
    await asyncio.sleep(10)
    assert [call.host for call in fleet.calls] == ["a", "a", "b", "b", "c"]


def test_a_thread_that_outlives_its_event_loop_keeps_the_lock_of_the_job(tmp_path: Path) -> None:
    """The lease is left to expire, which gives the process time to exit."""
    started, may_end = threading.Event(), threading.Event()

    def hang(run: ShardRun) -> None:
        started.set()
        may_end.wait()

    async def serve() -> None:
        async with AsyncClient(tmp_path) as worker:
            worker.sharded(JOB, shards=1, ttl=HANG_S)(hang)
            running = asyncio.create_task(worker.run(grace=0))
            assert await asyncio.to_thread(started.wait, HANG_S)
            await worker.close()
            await asyncio.gather(running, return_exceptions=True)

    with Client(tmp_path) as operator:
        try:
            asyncio.run(serve())
            assert operator.lock(JOB).locked()
        finally:
            may_end.set()
