"""Listing, triggering, pausing, resuming and forgetting jobs, on simulated hosts."""

from __future__ import annotations

import asyncio
from unittest import mock

import pytest

from quorate import AsyncClient, JobKind, RunOutcome, UsageError
from quorate.service.client.jobs import control, repository, scheduler
from quorate.testing import World, simulate
from support.service.client.jobs.office import PERIOD_S, Office, assert_one_outcome_each
from support.service.simulated import ENDPOINTS, start_replicas
from support.waiting import eventually


@simulate(seeds=1)
async def test_a_paused_job_skips_its_times_but_can_be_triggered(world: World) -> None:
    office = Office(world)
    office.hire("w1", "w2")
    await eventually(lambda: office.started)
    await office.operator.jobs.pause("report")
    await asyncio.sleep(2 * PERIOD_S)
    status = await office.status()
    assert (status.paused, status.workers, status.next_time) == (True, 2, None)
    await office.operator.jobs.trigger("report")
    await asyncio.sleep(0.5)
    await office.operator.jobs.resume("report")
    await asyncio.sleep(PERIOD_S)
    records = await office.records()
    assert [each.outcome for each in records] == ["done", "skipped", "skipped", "done", "done"]
    assert records.pop(3).triggered
    assert_one_outcome_each(records)


@simulate(seeds=1)
async def test_the_history_is_bounded_and_can_be_forgotten(world: World) -> None:
    with (
        mock.patch.object(repository, "HISTORY_MAX", 3),
        mock.patch.object(control, "HISTORY_MAX", 3),
    ):
        office = Office(world)
        office.hire("w1", period_s=1)
        await eventually(lambda: len(office.started) == 5)
        with pytest.raises(UsageError, match="workers"):
            await office.operator.jobs.forget("report")
        office.stop("w1")
        await asyncio.sleep(1)
        assert (await office.status()).workers == 0
        assert [each.scheduled.timestamp() for each in await office.records()] == office.times[-3:]
        await office.operator.jobs.forget("report")
    assert not await office.operator.range(prefix="quorate/")
    with pytest.raises(UsageError, match=r"'report'.*quorate jobs"):
        await office.operator.jobs.trigger("report")


@simulate(seeds=1)
async def test_a_singleton_is_paused_resumed_and_triggered(world: World) -> None:
    start_replicas(world)
    events: list[str] = []

    async def serve() -> None:
        client = AsyncClient(ENDPOINTS)

        @client.singleton("mailer")
        async def mailer() -> None:
            events.append("start")
            if len(events) == 1:
                await asyncio.Event().wait()

        async with client.lifespan():
            await asyncio.Event().wait()

    for name in ("w1", "w2"):
        world.host(name).run(serve)
    await eventually(lambda: events)
    async with AsyncClient(ENDPOINTS) as operator:
        (status,) = await operator.jobs.list()
        assert status.kind is JobKind.SINGLETON
        assert status.holder is not None
        assert status.running_since is not None
        steps = (operator.jobs.pause, 1), (operator.jobs.resume, 2), (operator.jobs.trigger, 3)
        for step, starts in steps:
            await step("mailer")
            await asyncio.sleep(0.5)
            (status,) = await operator.jobs.list()
            assert (len(events), status.running_since) == (starts, None)
        records = await operator.jobs.runs("mailer")
    assert [each.reason for each in records] == ["", "", "the job was paused"]
    assert {each.outcome for each in records} == {RunOutcome.DONE}


@simulate(seeds=1)
async def test_times_before_and_after_a_pause_are_not_skipped_in_one_record(world: World) -> None:
    office = Office(world, lambda _: asyncio.sleep(7.5 * PERIOD_S * (len(office.started) == 1)))
    office.hire("w1", catch_up=2)
    await eventually(lambda: office.started)
    await asyncio.sleep(1.2 * PERIOD_S)
    for _ in range(2):  # each pause queues the time before it, and then skips one
        await office.operator.jobs.pause("report")
        await asyncio.sleep(PERIOD_S)
        await office.operator.jobs.resume("report")
        await asyncio.sleep(PERIOD_S)
    await eventually(lambda: len(office.started) > 3)
    assert_one_outcome_each(await office.records())


@simulate(seeds=1)
async def test_a_worker_logs_its_jobs_and_its_store_when_it_starts(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, namespace="staging") as client:
        client.cron("@yearly", name="archive")(lambda: None)
        with mock.patch.object(scheduler, "log") as log:
            async with client.lifespan():
                await eventually(lambda: log.info.called)
    assert all(word in str(log.info.call_args) for word in ("archive", "staging", ENDPOINTS[0]))
