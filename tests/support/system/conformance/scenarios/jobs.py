"""Singletons, sharded jobs and scheduled jobs."""

import asyncio
import contextlib
from collections import Counter

from quorate import (
    AsyncClient,
    GiveUp,
    JobKind,
    JobRun,
    JobStatus,
    RunOutcome,
    ShardRun,
    SingletonRun,
)
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


async def _status(stage: Stage) -> JobStatus | None:
    return next((job for job in await stage.client.jobs.list() if job.name == stage.name), None)


async def _has_workers(stage: Stage, count: int) -> None:
    async def are_listed() -> bool:
        status = await _status(stage)
        return status is not None and status.workers == count

    await eventually(are_listed)


async def a_singleton_runs_in_one_worker_and_is_handed_over(stage: Stage) -> None:
    events = []
    tokens = []

    def worker(me: str) -> contextlib.AbstractAsyncContextManager[None]:
        client = stage.new_client()

        @client.singleton(stage.name, ttl=HANG_S)
        async def serve(run: SingletonRun) -> None:
            events.append(f"{me} starts")
            tokens.append(run.token)
            try:
                await asyncio.Event().wait()
            finally:
                events.append(f"{me} stops")

        return client.lifespan()

    async with contextlib.AsyncExitStack() as first:
        await first.enter_async_context(worker("a"))
        await eventually(lambda: events)
        async with worker("b"):
            await _has_workers(stage, 2)
            await stage.outage()
            status = await _status(stage)
            assert status
            assert (status.kind, status.workers) == (JobKind.SINGLETON, 2)
            assert events == ["a starts"]

            await first.aclose()
            await eventually(lambda: len(events) >= 3)
            await stage.client.jobs.pause(stage.name)
            await eventually(lambda: len(events) >= 4)
            await stage.client.jobs.resume(stage.name)
            await eventually(lambda: len(events) >= 5)
    assert events == ["a starts", "a stops", *2 * ["b starts", "b stops"]]
    assert tokens[0] < tokens[1] <= tokens[2]


async def shards_are_spread_and_keep_one_owner_when_their_number_changes(stage: Stage) -> None:
    owners: dict[int, str] = {}  # of the items 0 to 11
    overlaps = []
    started = []

    def worker(me: str, shards: int) -> contextlib.AbstractAsyncContextManager[None]:
        client = stage.new_client()

        @client.sharded(stage.name, shards=shards, ttl=HANG_S)
        async def index(run: ShardRun) -> None:
            items = range(run.shard, 12, run.shards)
            overlaps.extend(owners.keys() & items)
            owners.update(dict.fromkeys(items, me))
            started.append(me)
            try:
                await asyncio.Event().wait()
            finally:
                for item in items:
                    del owners[item]

        return client.lifespan()

    async def until_loads(**loads: int) -> None:
        await eventually(lambda: Counter(owners.values()) == loads)

    async with worker("a", 4):
        await until_loads(a=12)
        async with worker("b", 4):
            await until_loads(a=6, b=6)
            await stage.outage()
            status = await _status(stage)
            assert status
            assert [bool(shard.running_since) for shard in status.shards] == 4 * [True]
            assert Counter(started) == {"a": 4, "b": 2}
            async with worker("c", 3):
                await until_loads(c=12)
                await stage.client.jobs.pause(stage.name)
                await until_loads()
        await stage.client.jobs.resume(stage.name)
        await until_loads(a=12)
    assert not overlaps


async def each_scheduled_time_is_run_once_by_one_of_the_workers(stage: Stage) -> None:
    runs: list[JobRun] = []

    def worker() -> AsyncClient:
        client = stage.new_client()

        @client.every(1, name=stage.name, ttl=HANG_S)
        async def tick(run: JobRun) -> None:
            runs.append(run)

        return client

    async with worker().lifespan(), worker().lifespan():
        await eventually(lambda: runs)
        await stage.outage()
        before = len(runs)
        await eventually(lambda: len(runs) >= before + 2)
    times = [run.scheduled for run in runs]
    assert times == sorted(set(times))
    assert {run.attempt for run in runs} == {1}
    records = await stage.client.jobs.runs(stage.name)
    done = {record.id for record in records if record.outcome is RunOutcome.DONE}
    assert runs[-2].id in done
    assert done <= {run.id for run in runs}
    assert RunOutcome.FAILED not in {record.outcome for record in records}


async def a_triggered_run_is_retried_and_recorded(stage: Stage) -> None:
    attempts = []
    may_end = asyncio.Event()
    worker = stage.new_client()

    @worker.cron("0 0 29 2 *", name=stage.name, ttl=HANG_S, backoff=0.01)
    async def flaky(run: JobRun) -> None:
        attempts.append((run.id, run.attempt))
        if run.attempt == 1:
            await may_end.wait()
            raise ConnectionError("the first attempt fails")

    async def fail() -> None:
        may_end.set()

    async with worker.lifespan():
        await _has_workers(stage, 1)
        await stage.client.jobs.trigger(stage.name)
        await eventually(lambda: attempts)
        await stage.outage(fail)
        await eventually(lambda: stage.client.jobs.runs(stage.name))
    (record,) = await stage.client.jobs.runs(stage.name)
    assert (record.outcome, record.attempts, record.triggered) == (RunOutcome.DONE, 2, True)
    assert attempts == [(record.id, 1), (record.id, 2)]
    await stage.client.jobs.forget(stage.name)
    assert await _status(stage) is None


async def a_failed_run_is_repeated_once_as_itself(stage: Stage) -> None:
    calls = []
    worker, jobs = stage.new_client(), stage.client.jobs

    @worker.cron("0 0 29 2 *", name=stage.name, ttl=HANG_S)
    async def flaky(run: JobRun) -> None:
        calls.append((run.id, run.scheduled, run.attempt))
        if len(calls) == 1:
            raise GiveUp("the first run fails")

    async def is_done() -> bool:
        return len(await jobs.runs(stage.name)) == 2

    async with worker.lifespan():
        await _has_workers(stage, 1)
        await jobs.trigger(stage.name)
        await eventually(lambda: jobs.runs(stage.name))
        await jobs.pause(stage.name)  # so that both requests come before the repetition
        ids = await asyncio.gather(jobs.retry(stage.name), jobs.retry(stage.name))
        await jobs.resume(stage.name)
        await eventually(is_done)
    done, failed = await jobs.runs(stage.name)
    assert (done.outcome, failed.outcome) == (RunOutcome.DONE, RunOutcome.FAILED)
    assert {*ids, done.id} == {failed.id}
    assert calls == [(failed.id, failed.scheduled, 1)] * 2
    await jobs.forget(stage.name)
