"""What the tasks, threads and processes that a job starts can do with its lock and its run."""

import asyncio
import functools
import threading
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, RunOutcome, SingletonRun, UsageError
from support.client.programs import Program
from support.simulator import World, simulate, start_service
from support.waiting import HANG_S, eventually, wait_until

DAY_S = 86_400


@pytest.mark.parametrize("way", ["gather", "to_thread"])
def test_a_job_cannot_wait_for_its_own_lock_through_a_helper(way: str, tmp_path: Path) -> None:
    errors: list[BaseException] = []
    client = AsyncClient(tmp_path, timeout=HANG_S)

    async def take() -> None:
        async with client.lock("report"):
            pass

    def take_blocking() -> None:
        with Client(tmp_path, timeout=HANG_S) as other, other.lock("report"):
            pass

    @client.every(DAY_S, run_at_start=True, on_failure=lambda _, error: errors.append(error))
    async def report() -> None:
        await (asyncio.gather(take()) if way == "gather" else asyncio.to_thread(take_blocking))

    async def main() -> None:
        async with client.lifespan():
            await eventually(lambda: errors)

    asyncio.run(main())
    assert isinstance(errors[0], UsageError)


@simulate(seeds=1)
async def test_a_task_that_a_scheduled_run_leaves_behind_gets_the_lock_afterwards(
    world: World,
) -> None:
    start_service(world, ["n1"])
    client, tasks = AsyncClient(), []

    async def follow_up() -> int:
        async with client.lock("report") as lock:
            return lock.token

    @client.every(DAY_S, run_at_start=True)
    async def report() -> None:
        tasks.append(asyncio.create_task(follow_up()))

    async with client.lifespan():
        await eventually(lambda: tasks)
        assert await tasks[0]


def test_a_thread_stops_as_soon_as_its_function_has_raised(tmp_path: Path) -> None:
    """`on_failure` waits for the thread. Its question must not make the failure an interruption."""
    stopped, seen = threading.Event(), []

    def helper(run: SingletonRun) -> None:
        run.sleep(DAY_S)
        stopped.set()

    def alert(run: SingletonRun, error: BaseException) -> None:
        seen.append((stopped.wait(HANG_S), run.interrupted))

    with Client(tmp_path, timeout=HANG_S) as client:

        @client.singleton("prices", on_failure=alert)
        def prices(run: SingletonRun) -> None:
            threading.Thread(target=helper, args=(run,), daemon=True).start()
            raise OSError

        client.start()
        wait_until(lambda: seen)
        assert seen[0] == (True, False)
        assert client.jobs.runs("prices")[-1].outcome is RunOutcome.FAILED


FORK = """
    import os, sqlite3, threading, quorate
    client, done = quorate.Client(timeout=60), threading.Event()

    def fenced(run):
        with run.fenced():
            pass

    def try_out(run):
        database = sqlite3.connect(":memory:")
        quorate.create_fence(database)
        uses = lambda: run.should_stop, lambda: run.sleep(0), run.check, lambda: fenced(run)
        for use in *uses, lambda: quorate.fence(database, run):
            try:
                use()
                print("works", end=" ")
            except quorate.UsageError:
                print("rejected", end=" ")
        print(run.name, run.attempt, run.token > 0)

    @client.every(86400, run_at_start=True)
    def export(run):
        if not os.fork():
            try_out(run)
            os._exit(0)
        os.wait()
        try_out(run)
        done.set()

    client.start()
    done.wait()
"""


def test_a_forked_child_can_only_read_the_data_of_a_run(tmp_path: Path) -> None:
    with Client(tmp_path, timeout=HANG_S) as client:
        client.locks()  # so that the program has no server as a child
        with Program(tmp_path, FORK) as program:
            lines = program.finish()
    assert lines == [5 * f"{outcome} " + "export 1 True" for outcome in ("rejected", "works")]


STARVED = """
    from gevent import monkey; monkey.patch_all()
    import logging, time, quorate
    from quorate.recipes.jobs.operations import monitor

    logging.disable()
    monitor.INTERVAL_S, monitor.STALL_S = 0.01, 0.2
    block = monkey.get_original("time", "sleep")
    client, started = quorate.Client(timeout=60), []

    def is_reported():
        return any("gevent" in problem.cause for problem in client.health().problems)

    @client.singleton("mailer")
    def mailer(run):
        while is_reported():
            block(0.01)
        block(0.5)  # a job that computes is running
        started.append(is_reported())
        run.sleep(3600)

    client.start()
    while not started:
        time.sleep(0.01)
    while not is_reported():
        block(0.01)  # as gunicorn's master does
    while is_reported():
        time.sleep(0.01)
    print(started)
"""


def test_health_says_so_while_the_main_thread_keeps_greenlets_from_running(tmp_path: Path) -> None:
    with Program(tmp_path, STARVED) as program:
        assert program.finish() == ["[False]"]


@pytest.mark.parametrize("is_sharded", [False, True])
@simulate(seeds=1)
async def test_a_function_cannot_wait_for_the_lock_of_its_own_job(
    world: World, is_sharded: bool
) -> None:
    start_service(world, ["n1"])
    client, errors = AsyncClient(), []
    define = functools.partial(client.sharded, shards=1) if is_sharded else client.singleton

    @define("report", on_failure=lambda _, error: errors.append(error))
    async def report(run: SingletonRun) -> None:
        async with client.lock("report"):
            pass

    async with client.lifespan():
        await asyncio.sleep(3)
    assert isinstance(errors[0], UsageError)
