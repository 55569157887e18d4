"""Closing an object, or an inner block of the client, never stops or fails a job."""

import asyncio
import contextlib
import gc
import threading
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

import pytest

import quorate
from quorate import AsyncClient, Client, RunOutcome, Unavailable
from quorate.client.async_client import core_of
from quorate.recipes.jobs.running.invocation import AFTER_GRACE_S
from support.client.programs import Program
from support.recipes.simulated_stores import ETCD_API, simulated_store
from support.servers.server import Database
from support.simulator import World, simulate, start_service
from support.waiting import HANG_S, eventually, wait_until

DAY_S = 86_400


@dataclass
class Hall:
    reports: int = 0

    @quorate.command
    def note_report(self) -> int:
        self.reports += 1
        return self.reports


def new_client(world: World) -> AsyncClient:
    start_service(world, ["n1"])
    return AsyncClient(timeout=30)


@pytest.mark.parametrize("is_waiting", [False, True], ids=["between calls", "in a call"])
@simulate(seeds=1)
async def test_a_job_uses_an_object_that_is_closed_before_the_jobs_stop(
    world: World, is_waiting: bool
) -> None:
    """The program leaves both blocks while the job is a second away from its last call."""
    client, started = new_client(world), asyncio.Event()
    hall = client.replicated("hall", Hall)

    @client.every(DAY_S, run_at_start=True, attempts=1)
    async def report() -> None:
        started.set()
        if is_waiting:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(1):
                    await hall.wait_until(lambda state: state.reports > 5)
        else:
            await asyncio.sleep(1)
        await hall.call(Hall.note_report)

    async with client.lifespan(), hall:
        await started.wait()
        await asyncio.sleep(0.5)
    assert [record.outcome for record in await client.jobs.runs("report")] == [RunOutcome.DONE]
    with pytest.raises(Unavailable):  # the jobs have stopped, so the object is closed now
        await hall.call(Hall.note_report)


@simulate(seeds=1)
async def test_only_the_copies_that_jobs_may_need_outlast_their_blocks(world: World) -> None:
    """Each of five requests has its own handle. A sixth handle is shared with the job."""
    client = new_client(world)
    shared = client.replicated("hall", Hall)
    requests = [client.replicated("hall", Hall) for _ in range(5)]  # so that none is collected

    @client.singleton("report")
    async def report() -> None:
        await shared.call(Hall.note_report)
        await asyncio.Event().wait()

    async with client:
        running = asyncio.create_task(client.run())
        await asyncio.sleep(3)
        for hall in *requests, shared:
            async with hall:
                await hall.call(Hall.note_report)
        assert len(core_of(client).open_copies) == 1
        running.cancel()
        await asyncio.sleep(3)
        assert not core_of(client).open_copies


@simulate(seeds=1)
async def test_a_handle_that_is_kept_for_the_jobs_can_still_be_collected(world: World) -> None:
    """A request shares its handle with a task that outlives the block."""
    client = new_client(world)
    client.singleton("report")(lambda: None)

    async def request() -> None:
        async with client.replicated("hall", Hall) as hall:
            await hall.call(Hall.note_report)
            watcher = asyncio.create_task(hall.wait_until(lambda state: state.reports > 5))
            await asyncio.sleep(0.1)
            watcher.cancel()

    async with client.lifespan():
        await asyncio.sleep(1)
        await request()
        await asyncio.sleep(1)
        gc.collect()
        await asyncio.sleep(1)
        assert not core_of(client).open_copies


@pytest.mark.parametrize("first", ["run", "block"])
@simulate(seeds=1)
async def test_a_block_beside_run_leaves_the_client_open(world: World, first: str) -> None:
    client, ticks = new_client(world), []

    @client.every(1)
    async def tick() -> None:
        async with client:
            ticks.append(await client.put("tick", "yes"))

    async def block() -> None:
        async with client:
            await asyncio.sleep(2)

    works = [client.run, block] if first == "run" else [block, client.run]
    tasks = [asyncio.create_task(work()) for work in works]
    await eventually(lambda: len(ticks) > 3)
    assert [task.done() for task in tasks] == [work is block for work in works]


@simulate(seeds=1)
async def test_the_block_around_run_still_closes_the_client(world: World) -> None:
    async with new_client(world) as client:
        running = asyncio.create_task(client.run())
        await asyncio.sleep(1)
    with pytest.raises(Unavailable):
        await asyncio.wait_for(running, 1)


def test_a_blocking_client_is_closed_only_by_the_block_around_its_jobs(tmp_path: Path) -> None:
    """The job is still in its own block when the program leaves the outer one."""
    inside, ended = threading.Event(), []
    with Client(tmp_path, timeout=HANG_S) as client, client.replicated("hall", Hall) as hall:

        @client.singleton("report")
        def report(run: quorate.SingletonRun) -> None:
            with client:
                client.put("status", "started")
            with client:
                inside.set()
                run.sleep(HANG_S)
                ended.append(hall.call(Hall.note_report))

        client.start(grace=HANG_S)
        assert inside.wait(HANG_S)
        with client:  # as in a request
            pass
        assert (client.get("status").value, ended) == (b"started", [])
    assert ended == [1]
    with pytest.raises(Unavailable):
        client.get("status")


@pytest.mark.parametrize("hangs", ["on_failure", "cleanup"])
@simulate(seeds=1)
async def test_closing_does_not_wait_for_the_timeout_if_the_users_code_hangs(
    world: World, hangs: str
) -> None:
    """The grace period is 2 s, and the client's timeout is 30 s. The lock is released."""
    client = new_client(world)

    async def hang(*_: object) -> None:
        await asyncio.Event().wait()

    @client.singleton("report", on_failure=hang)
    async def report() -> None:
        try:
            if hangs == "on_failure":
                raise OSError
            await hang()
        except asyncio.CancelledError:
            await hang()

    async with client.lifespan(grace=2):
        await asyncio.sleep(3)
        began = world.now
    assert 2 <= world.now - began < 2 + AFTER_GRACE_S + 0.5
    assert await client.locks() == []


@simulate(seeds=1)
async def test_a_shutdown_and_a_lost_lock_cancel_a_function_only_once(world: World) -> None:
    """A pause cancels the function. The two other reasons arrive during its cleanup of 5 s."""
    client, saved = new_client(world), []

    @client.singleton("report")
    async def report() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(5)
            saved.append(True)

    async with client.lifespan():
        await asyncio.sleep(3)
        await client.jobs.pause("report")
        await asyncio.sleep(1)
        await client.break_lock("report")
        await asyncio.sleep(1)
    assert saved == [True]


def test_a_blocking_client_closes_although_a_callback_ignores_its_cancellation(
    tmp_path: Path,
) -> None:
    called = threading.Event()

    async def hang(*_: object) -> None:
        called.set()
        while True:
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.sleep(DAY_S)

    client = Client(tmp_path, timeout=DAY_S)
    client.singleton("report", on_failure=hang)(lambda: 1 / 0)
    client.start(grace=0)
    assert called.wait(HANG_S)
    closing = threading.Thread(target=client.close, daemon=True)
    closing.start()
    closing.join(HANG_S)
    assert not closing.is_alive()


def test_an_error_after_the_client_has_closed_is_logged(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    started, closed, error = threading.Event(), threading.Event(), OSError()
    with Client(tmp_path, timeout=HANG_S) as client:

        @client.singleton("upload")
        def upload() -> None:
            started.set()
            closed.wait(HANG_S)
            raise error

        client.start(grace=0)
        assert started.wait(HANG_S)
    closed.set()
    wait_until(lambda: any(it.exc_info and it.exc_info[1] is error for it in caplog.records))


@pytest.mark.parametrize("kind", ["one replica", ETCD_API, "pbft"])
@simulate(seeds=1)
async def test_a_cleanup_can_use_an_object_after_all_tasks_were_cancelled(
    world: World, kind: str
) -> None:
    """`asyncio.run` does that after `sys.exit`, also to the tasks of the object and the client."""
    reports = []

    async def serve(where: str) -> None:
        client = AsyncClient(where)
        hall = client.replicated("hall", Hall)

        @client.singleton("report")
        async def report() -> None:
            try:
                reports.append(await hall.call(Hall.note_report))
                await asyncio.Event().wait()
            finally:
                reports.append(await hall.call(Hall.note_report))

        with contextlib.suppress(asyncio.CancelledError):
            async with hall, client.lifespan():
                await asyncio.Event().wait()

    async def cancel_all() -> None:
        for task in asyncio.all_tasks() - {asyncio.current_task()}:
            task.cancel()

    with simulated_store(world, kind) as store:
        await asyncio.sleep(5)
        world.host("a").run(serve, store.where)
        await eventually(lambda: reports)
        await world.host("a").run(cancel_all)
        await asyncio.sleep(5)
        assert (reports, await AsyncClient(store.where).locks()) == ([1, 2], [])


@simulate(seeds=1)
async def test_a_timeout_within_the_connection_is_not_taken_for_an_exit(world: World) -> None:
    """`asyncio.timeout` cancels its task, and takes that back in the next iteration."""
    core = core_of(new_client(world))
    connection = core.when_closed()
    with mock.patch.object(type(connection), "cancelling", lambda task: int(task is connection)):
        assert core.when_closed() is connection


EXITING = """
    import asyncio, dataclasses, signal, sys, time, quorate

    @dataclasses.dataclass
    class Position:
        row: int = 0

        @quorate.command
        def save(self) -> None:
            self.row += 1

    client = quorate.AsyncClient(timeout=60)
    position = client.replicated("position", Position)

    def terminate_soon():
        loop.call_soon_threadsafe(signal.raise_signal, signal.SIGTERM)

    async def waits(run):
        try:
            await position.call(Position.save)
            terminate_soon()
            await asyncio.sleep(3600)
        finally:
            await asyncio.sleep(0.1)
            await position.call(Position.save)
            print("saved")

    async def computes(run):
        try:
            signal.raise_signal(signal.SIGTERM)  # so the handler raises in this coroutine
        finally:
            print("saved")

    def blocks(run):
        terminate_soon()
        run.sleep(3600)
        time.sleep(0.1)
        print("saved")

    async def awaits_alert(run, error):
        try:
            terminate_soon()
            await asyncio.sleep(3600)
        finally:
            await asyncio.sleep(2)  # longer than it would get after the grace period
            print("saved")

    def alerts(run, error):
        terminate_soon()
        time.sleep(2)
        print("saved")

    async def main():
        global loop
        loop = asyncio.get_running_loop()
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(7))
        async with client.lifespan(grace=50):
            await asyncio.sleep(3600)
"""


@pytest.mark.parametrize(
    "job",
    [
        "singleton('work', ttl=3600)(waits)",
        "singleton('work', ttl=3600)(computes)",
        "sharded('work', shards=1, ttl=3600)(blocks)",
        "every(86400, name='work', ttl=3600, run_at_start=True, attempts=1)(waits)",
    ],
)
def test_sys_exit_in_a_signal_handler_is_a_graceful_shutdown(job: str, tmp_path: Path) -> None:
    """Each lease lasts an hour, so a lock that is free afterwards was released."""
    with Client(tmp_path, timeout=HANG_S) as client:
        client.locks()
        with Program(tmp_path, EXITING, f"client.{job}; asyncio.run(main())") as program:
            assert program.finish(7) == ["saved"]
        assert client.locks() == []
        assert RunOutcome.FAILED not in [record.outcome for record in client.jobs.runs("work")]


@pytest.mark.parametrize("callback", ["alerts", "awaits_alert"])
def test_on_failure_gets_the_grace_period_after_sys_exit(callback: str, tmp_path: Path) -> None:
    job = f"client.singleton('work', ttl=3600, on_failure={callback})(lambda: 1 / 0)"
    quiet = "import logging; logging.disable()"
    with Program(tmp_path, EXITING, f"{quiet}; {job}; asyncio.run(main())") as program:
        assert program.finish(7) == ["saved"]


@pytest.mark.external
def test_a_cleanup_can_use_an_object_on_postgresql_after_sys_exit(postgres: Database) -> None:
    """The simulation cannot show this, because the follower has no thread of its own there."""
    job = "client.singleton('work')(waits); asyncio.run(main())"
    with Program(postgres.url(), EXITING, job) as program:
        assert program.finish(7) == ["saved"]


@simulate(seeds=1)
async def test_a_client_without_jobs_keeps_no_closed_object(world: World) -> None:
    async with (client := new_client(world)).lifespan():
        await asyncio.sleep(1)
        async with client.replicated("hall", Hall) as hall:
            pass
        with pytest.raises(Unavailable):
            await hall.call(Hall.note_report)
