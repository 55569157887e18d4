"""Locks, groups and jobs."""

import asyncio
import contextlib
from collections.abc import Iterable
from typing import Any

import quorate
from benchmarks.growth.bench import BOTH, TIMEOUT_S, Bench, Interface, scenario
from benchmarks.growth.model import Tally
from quorate.recipes.keys.lease import WATCH_AFTER_S
from quorate.sql.connection import resolve

HOLD_S = 2 * WATCH_AFTER_S
"""Long enough for every holder to watch its key. Otherwise only the larger size would do so."""


@scenario(50, *BOTH)
async def locks(bench: Bench, n: int) -> None:
    """locks that one client holds"""
    client = await bench.client()
    async with contextlib.AsyncExitStack() as stack:
        with bench.row("acquire and hold"):
            for number in range(n):
                await bench.enter(client.lock(f"lock {number}", ttl=TIMEOUT_S), stack)
            await bench.sleep(HOLD_S)
        with bench.row("locks()"):
            await resolve(client.locks())
        with bench.row("release"):
            await stack.aclose()


async def hold_all(locks: Iterable[Any]) -> None:
    async def hold(lock: Any) -> None:
        async with lock:
            await asyncio.sleep(0)

    await asyncio.gather(*map(hold, locks))


@scenario(50, Interface.ASYNC)
async def waiters(bench: Bench, n: int) -> None:
    """tasks that want one lock at the same time"""
    client = await bench.client()
    kinds = {
        "a lock": lambda: client.lock("lock", ttl=TIMEOUT_S),
        "a semaphore of 5": lambda: client.semaphore("few", 5, ttl=TIMEOUT_S),
    }
    for job, make in kinds.items():
        with bench.row(job):
            await hold_all(make() for _ in range(n))
    with bench.row("a semaphore of n/2"):
        await hold_all(client.semaphore("many", n // 2, ttl=TIMEOUT_S) for _ in range(n))


@scenario(50, Interface.ASYNC)
async def shared_locks(bench: Bench, n: int) -> None:
    """tasks that want one lock at the same time"""
    client = await bench.client()
    with bench.row("readers"):
        await hold_all(client.lock("a", shared=True, ttl=TIMEOUT_S) for _ in range(n))
    with bench.row("readers, and every tenth a writer"):
        await hold_all(client.lock("b", shared=i % 10 > 0, ttl=TIMEOUT_S) for i in range(n))


@scenario(30, *BOTH)
async def fenced_writes(bench: Bench, n: int) -> None:
    """calls, each of which must cost the same however many came before it"""
    client = await bench.client()
    tally = await bench.enter(client.replicated("tally", Tally))
    with bench.row("update with a ttl"):
        for number in range(n):
            await resolve(client.update(f"rate/{number // 2}", lambda it: it + 1, 0, ttl=600))
    lock = await bench.enter(client.lock("lock", ttl=TIMEOUT_S))
    with lock.fenced():
        with bench.row("fenced put"):
            for number in range(n):
                await resolve(client.put(f"key {number}", ""))
        with bench.row("fenced call"):
            for _ in range(n):
                await resolve(tally.call(Tally.add))


@scenario(10, *BOTH)
async def groups(bench: Bench, n: int) -> None:
    """members of a group, each of which sees the others join and leave"""
    client = await bench.client()
    async with contextlib.AsyncExitStack() as stack:
        with bench.row("join", power=2):
            members = [
                await bench.enter(
                    client.join_group("g", f"m{i}", messages=str, ttl=TIMEOUT_S), stack
                )
                for i in range(n)
            ]
        with bench.row("50 messages to all"):
            for number in range(50):
                await resolve(members[number % n].send(str(number)))
            for member in members:
                event = None
                while not (isinstance(event, quorate.GroupMessage) and event.body == "49"):
                    event = await bench.next(member)
        with bench.row("leave", power=2):
            await stack.aclose()


@scenario(50, *BOTH)
async def jobs(bench: Bench, n: int) -> None:
    """scheduled jobs"""
    client, ran = await bench.client(), set()

    def job(run: Any) -> None:
        ran.add(run.name)

    with bench.row("start, and run each once"):
        for number in range(n):
            client.every(3600, name=f"job {number}", run_at_start=True, ttl=TIMEOUT_S)(job)
        stop = await bench.start(client)
        await bench.until(lambda: len(ran) == n)
    with bench.row("jobs.list()"):
        assert len(await resolve(client.jobs.list())) == n
    if bench.interface is Interface.CLIENT:
        bench.interface = Interface.COMMAND
        bench.command("jobs")
        bench.command("doctor", codes="01")
        bench.interface = Interface.CLIENT
    with bench.row("stop"):
        await resolve(stop())


@scenario(10, *BOTH)
async def job_runs(bench: Bench, n: int) -> None:
    """runs of one job, each of which must cost the same however many came before it"""
    client, runs = await bench.client(), []

    def job(run: Any) -> None:
        runs.append(run)

    client.every(3600, name="job", run_at_start=True, ttl=TIMEOUT_S)(job)
    await bench.start(client)
    await bench.until(lambda: runs)
    with bench.row("trigger, and run"):
        for number in range(1, n + 1):
            await resolve(client.jobs.trigger("job"))
            await bench.until(lambda: len(runs) > number)  # noqa: B023
    with bench.row("jobs.runs()"):
        assert await resolve(client.jobs.runs("job"))
    if bench.interface is Interface.CLIENT:
        bench.interface = Interface.COMMAND
        bench.command("jobs show job")
        bench.command("jobs trigger job")


@scenario(25, *BOTH)
async def shards(bench: Bench, n: int) -> None:
    """shards of one job"""
    owners: dict[int, int] = {}

    async def join(worker: int) -> Any:
        async def serve(run: Any) -> None:
            owners[run.shard] = worker
            await asyncio.Event().wait()  # until it is cancelled

        client = await bench.client()
        client.sharded("job", shards=n, ttl=60)(serve)
        await bench.start(client)
        return client

    with bench.row("start on one worker"):
        await join(0)
        await bench.until(lambda: len(owners) == n)
    with bench.row("move half to a second worker"):
        client = await join(1)
        await bench.until(lambda: sum(owners.values()) >= n // 2)
    with bench.row("jobs.list()"):
        await resolve(client.jobs.list())
