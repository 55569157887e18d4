"""A process that a reader has started reads too, although a writer is waiting for that reader."""

import asyncio
import contextlib
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextvars import Context

import pytest

from quorate import AsyncClient, Client
from quorate._platform import process_info
from quorate.recipes.locks import lock_queue
from support.recipes.simulated_stores import ETCD_API, simulated_store
from support.simulator import simulate
from support.waiting import wait_until

READ_UNTIL_EOF = """
import sys, quorate
with quorate.Client(sys.argv[1], timeout=60) as client:
    with client.lock("catalog", shared=True, ttl=600, wait=60) as lock:
        print(lock.token, flush=True)
        sys.stdin.read()
        with lock.fenced():
            client.put("read", "")
"""
THROUGH_A_CHILD = ["-c", "import subprocess, sys; sys.exit(subprocess.call(sys.argv[1:]))"]


@pytest.mark.parametrize("between", [[], [sys.executable, *THROUGH_A_CHILD]], ids=["child", "far"])
def test_a_process_overtakes_a_writer_and_keeps_it_out_after_the_reader_ends(tmp_path, between):
    """With a TTL of 600 s, the writer gets its turn only if the process revokes the lease."""
    store = tmp_path / "store"
    command = [*between, sys.executable, "-c", READ_UNTIL_EOF, store]
    with Client(store, timeout=60) as client, ThreadPoolExecutor(1) as pool:
        with client.lock("catalog", shared=True, ttl=600) as outer:
            write = client.lock("catalog", ttl=600, wait=90)(lambda: client.get("read"))
            writer = pool.submit(Context().run, write)
            wait_until(lambda: len(client.locks()) == 2)
            child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            token = outer.token
            assert int(child.stdout.readline()) == token
        with child:
            assert [it.token for it in client.locks() if it.holds] == [token]
        assert child.returncode == 0
        assert writer.result() is not None


def test_only_the_processes_above_are_ancestors():
    pids = os.getppid(), os.getpid(), 0
    assert [process_info.is_ancestor(pid) for pid in pids] == [True, False, False]


PARENT, STRANGER, CHILD = 1001, 1002, 1003


@contextlib.asynccontextmanager
async def family(world, tmp_path, store="one replica"):
    """Yield a function that takes the lock as the process with some id, until it is cancelled."""

    async def hold(lock):
        async with lock:
            asyncio.current_task().set_name("holding")
            await asyncio.Future()

    async def start(pid, *, shared=True, work=hold):
        patch.setattr(lock_queue, "Holder", lambda host, _, *rest: real(host, pid, *rest))
        lock = client.lock("catalog", shared=shared, ttl=600)
        tasks.append(asyncio.create_task(work(lock), context=Context()))
        await asyncio.sleep(3 if pid == CHILD else 0.3)
        return tasks[-1]

    real, tasks = lock_queue.Holder, []
    with simulated_store(world, store) as running, pytest.MonkeyPatch.context() as patch:
        patch.setattr("tempfile.tempdir", str(tmp_path))
        patch.setattr(process_info, "is_ancestor", lambda pid: pid == PARENT)
        async with AsyncClient(running.where) as client:
            await client.put("ready", "")
            yield start, patch
            await end(*tasks)


async def end(*tasks):
    for task in tasks:
        task.cancel()
    await asyncio.sleep(2)


def holding(*tasks):
    return [task.get_name() == "holding" for task in tasks]


@pytest.mark.parametrize("store", ["one replica", "postgres", "pbft", ETCD_API])
@simulate(seeds=1)
async def test_the_writer_waits_for_the_last_of_a_family(world, tmp_path, store):
    async with family(world, tmp_path, store) as (start, _):
        parent, writer = await start(PARENT), await start(STRANGER, shared=False)
        first, second = await start(CHILD), await start(CHILD)
        await end(parent, first)
        assert holding(first, second, writer) == [True, True, False]
        await end(second)
        assert holding(writer) == [True]


@pytest.mark.parametrize("queue", ["a stranger reads", "the parent writes", "the parent waits"])
@simulate(seeds=1)
async def test_a_process_queues_unless_an_ancestor_reads(world, tmp_path, queue):
    async with family(world, tmp_path) as (start, _):
        await start(STRANGER)
        await start(PARENT if queue == "the parent writes" else STRANGER, shared=False)
        await start(PARENT if queue == "the parent waits" else STRANGER)
        child = await start(CHILD)
        await asyncio.sleep(20)
        assert holding(child) == [False]


@simulate(seeds=1)
async def test_the_worker_of_a_job_does_not_use_the_key_of_an_ancestor(world, tmp_path):
    """The writer is a version with other shards, which each further worker must let go first."""
    async with family(world, tmp_path) as (start, _):
        await start(PARENT)
        await start(STRANGER, shared=False)
        worker = await start(CHILD, work=lambda lock: lock_queue.Contender(lock._spec).acquire())
        assert not worker.done()


@simulate(seeds=1)
async def test_a_process_finds_its_ancestor_behind_many_readers(world, tmp_path):
    """Forty readers are more than the first two searches read."""
    async with family(world, tmp_path) as (start, _):
        for pid in [STRANGER] * 40 + [PARENT]:
            await start(pid)
        await start(STRANGER, shared=False)
        child = await start(CHILD)
        await asyncio.sleep(5)
        assert holding(child) == [True]


@simulate(seeds=1)
async def test_a_process_keeps_its_place_if_the_ancestor_does_not_respond(world, tmp_path):
    """A paused holder misses the request, and would revoke the lease whoever else relied on it."""
    async with family(world, tmp_path) as (start, patch):
        patch.setattr(lock_queue, "offer_if_wanted", lambda *_: None)
        await start(PARENT)
        writer, child = await start(STRANGER, shared=False), await start(CHILD)
        assert holding(writer, child) == [False, False]
        await end(writer)
        await asyncio.sleep(2)
        assert holding(child) == [True]


def test_a_command_overtakes_a_writer_and_passes_the_lock_on(tmp_path):
    """The innermost command would wait for itself, and learns that only from its environment."""
    store = tmp_path / "store"
    lock = [sys.executable, "-m", "quorate", "lock", "--endpoints", store]
    command = [*lock, "--shared", "catalog", "--", *lock, "catalog", "--", sys.executable, "-V"]
    with Client(store, timeout=60) as client, ThreadPoolExecutor(1) as pool:
        with client.lock("catalog", shared=True, ttl=600):
            writer = pool.submit(Context().run, client.lock("catalog", ttl=600)(bool))
            wait_until(lambda: len(client.locks()) == 2)
            done = subprocess.run(command, capture_output=True, text=True, timeout=90, check=False)
            assert "would deadlock" in done.stderr
        writer.result()
