"""Jobs do what ordinary functions do: they fork, use pools, and call `sys.exit`."""

import asyncio
import pickle
import threading
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, InvalidType, fence_file
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.doctor.jobs import examine_jobs
from support.client.helpers import Held
from support.client.programs import Program
from support.waiting import HANG_S, wait_until

CLIENT = """
    import asyncio, concurrent.futures, multiprocessing, os, signal, sys, threading, time, quorate
    client = quorate.Client(timeout=60)
"""


def test_a_child_that_is_terminated_during_its_fork_ends(tmp_path: Path) -> None:
    """The child's first hook signals it, which is before Quorate's hook restores the handlers."""
    early = (
        "import os, signal; os.register_at_fork("
        "after_in_child=lambda: doomed and os.kill(os.getpid(), signal.SIGTERM)); doomed = False"
    )
    job = """
        @client.singleton("thumbnails")
        def thumbnails():
            global doomed
            doomed = True
            if (pid := os.fork()) == 0:
                os._exit(0)
            print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
            doomed = False
            if (pid := os.fork()) == 0:
                os._exit(signal.getsignal(signal.SIGTERM) is not signal.SIG_DFL)
            print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
            print(signal.pthread_sigmask(signal.SIG_BLOCK, ()))
            os.kill(os.getpid(), signal.SIGTERM)
        client.run()
    """
    with Program(tmp_path, early, CLIENT, job) as program:
        assert program.finish() == ["-15", "0", "set()"]


POOLS = """
    started = threading.Event()

    @client.singleton("backup")
    def backup(run):
        started.set()
        run.sleep(3600)
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            print(pool.submit(abs, -1).result())
        with concurrent.futures.ProcessPoolExecutor(1) as pool:
            print(pool.submit(abs, -2).result())

    client.start(grace=3600)
    started.wait()
"""


def test_pools_work_during_the_grace_period_at_exit(tmp_path: Path) -> None:
    idle_pool = "web = concurrent.futures.ThreadPoolExecutor(1); web.submit(int).result()"
    with Program(tmp_path, CLIENT, POOLS, idle_pool) as program:
        assert program.finish() == ["1", "2"]


def test_jobs_outlive_the_main_thread_while_another_thread_serves(tmp_path: Path) -> None:
    server = """
        runs = []
        client.singleton("mailer")(lambda run: (runs.append(run), run.sleep(3600)))
        client.start()
        while not runs:
            time.sleep(0.01)

        def serve():
            exiting.wait()
            print(runs[0].should_stop)

        exiting = threading.Event()
        threading._threading_atexits.insert(0, exiting.set)  # runs after all the others
        threading.Thread(target=serve).start()
    """
    with Program(tmp_path, CLIENT, server) as program:
        assert program.finish() == ["False"]


def test_sys_exit_in_a_coroutine_or_its_tasks_only_fails_the_run(tmp_path: Path) -> None:
    jobs = """
        import logging; logging.disable()

        async def direct():
            sys.exit(2)

        async def in_a_task():
            await asyncio.create_task(direct())

        async def interrupted():
            raise KeyboardInterrupt

        def decorated():
            return direct()

        for job in direct, in_a_task, interrupted, decorated:
            client.every(10**9, attempts=1, run_at_start=True)(job)
        client.start()
        while sum(job.failures for job in client.jobs.list()) < 4:
            time.sleep(0.01)
        print(*(job.last_run.reason.partition(":")[0] for job in client.jobs.list()))
    """
    with Program(tmp_path, CLIENT, jobs) as program:
        assert program.finish() == [3 * "SystemExit " + "KeyboardInterrupt"]


def test_a_lock_can_be_pickled_unless_it_is_held(tmp_path: Path) -> None:
    with Client(tmp_path, timeout=60) as client:
        semaphore = client.semaphore("api", 2, wait=0)
        with semaphore as permit:
            for held in semaphore, permit:
                with pytest.raises(InvalidType, match="'api'"):
                    pickle.dumps(held)
        other, copy = pickle.loads(pickle.dumps((client, semaphore)))
        with other, semaphore, copy as second:
            assert second.held
            with pytest.raises(TimeoutError), client.semaphore("api", 2, wait=0):
                pass
    lock = AsyncClient(tmp_path).lock("invoices")
    assert repr(pickle.loads(pickle.dumps(lock))) == repr(lock)


def test_a_thread_that_has_finished_a_migration_is_not_repeated_after_a_pause(folder: Path) -> None:
    """Neither its thread nor its fence keeps the run in use. The second job has passed its run on,
    and its restart shows that the worker has seen the pause and its end."""
    migrations, kept = [], []
    with Client(folder, timeout=HANG_S) as client:

        @client.singleton("migrate", ttl=HANG_S)
        def migrate(run):
            with run.fenced():
                migrations.append(client.put("schema", "2"))

        client.singleton("sweep", ttl=HANG_S)(lambda run: kept.append(run))
        client.start()
        wait_until(lambda: sum(job.last_run is not None for job in client.jobs.list()) == 2)
        for name in "migrate", "sweep":
            client.jobs.pause(name)
        wait_until(lambda: not client.lock("sweep").locked())
        assert client.lock("migrate").locked()
        for name in "migrate", "sweep":
            client.jobs.resume(name)
        wait_until(lambda: len(kept) == 2)
    assert (len(migrations), kept[0].should_stop) == (1, True)


def test_the_doctor_names_a_shard_that_waits_at_a_fence_until_it_passes(folder: Path) -> None:
    """The test keeps the file's fence open with an old token, as a frozen former owner would."""

    async def examine() -> list[FindingCode]:
        async with AsyncClient(folder, timeout=HANG_S) as operator:
            return [finding.code for finding in await examine_jobs(operator)]

    index, passed = folder.parent / "index", threading.Event()
    with Client(folder, timeout=HANG_S) as client:

        @client.sharded("indexer", shards=1, ttl=HANG_S)
        def work(run):
            with fence_file(index, run):
                passed.set()
            run.sleep(3600)

        with fence_file(index, Held(1, "indexer")):
            client.start()
            wait_until(lambda: asyncio.run(examine()) == [FindingCode.FENCE_BLOCKED])
        assert passed.wait(HANG_S)
        wait_until(lambda: asyncio.run(examine()) == [])
