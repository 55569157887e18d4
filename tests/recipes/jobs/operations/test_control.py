"""Listing, triggering, pausing, resuming and forgetting jobs, on simulated hosts."""

import asyncio
import time
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import (
    AsyncClient,
    Item,
    JobKind,
    JobStatus,
    OutcomeUnknown,
    RunOutcome,
    RunRecord,
    UsageError,
)
from quorate.client.async_client import core_of
from quorate.recipes.jobs import scheduler
from quorate.recipes.jobs.fleet.roster import Version
from quorate.recipes.jobs.operations import control
from quorate.recipes.jobs.operations.observation import JobLocks, observe
from quorate.recipes.jobs.storage import repository
from quorate.recipes.jobs.storage.state import Attempt, Definition, DueRun, JobState, as_datetime
from quorate.store.api.items import Change
from support.recipes.jobs.office import PERIOD_S, Office, assert_one_outcome_each
from support.recipes.jobs.workers import Workers
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, start_replicas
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


EVERY_10_S = Definition(JobKind.SCHEDULE, interval_s=10)
STATE = JobState("report", EVERY_10_S, 1, 20, 20)
STATE_KEY = "quorate/jobs/report/state"


def status_of(**fields: Any) -> JobStatus:
    """The status of a job whose lock is held with the token 5."""
    state = msgspec.structs.replace(STATE, **fields)
    key = Item(b"quorate/locks/report/1", b'{"token": 5}', 1, 1, 1, 1)
    core = mock.Mock(namespace="", target=mock.Mock(complete_ids=(), restart_ids=()))
    core.target.failover.return_value = None
    return asyncio.run(observe(core, state, ["worker"], JobLocks(key, 0))).status


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, 30),
        ({"is_paused": True}, None),
        ({"retry_at": 25}, 25),
        ({"runs": [DueRun(10, attempt=Attempt(5, "holder", 11)), DueRun(20)]}, 20),
        ({"runs": [DueRun(10, attempt=Attempt(4, "dead", 11)), DueRun(20)]}, 10),
        ({"definition": Definition(JobKind.SINGLETON), "runs": [DueRun(10)]}, None),
        ({"definition": Definition(JobKind.SCHEDULE, cron="never")}, None),
        ({"retry_at": 1e300}, None),
        ({"cursor": 1e300}, None),
        ({"cursor": -1, "definition": Definition(JobKind.SCHEDULE, cron="@weekly")}, None),
    ],
)
def test_the_next_time_is_that_of_a_retry_a_waiting_run_or_the_schedule(
    fields: dict[str, Any], expected: float | None
) -> None:
    assert status_of(**fields).next_time == (expected and as_datetime(expected))


def test_only_the_attempt_of_the_holder_is_running() -> None:
    for token, expected in (5, (as_datetime(11), True)), (4, (None, False)):
        status = status_of(runs=[DueRun(10, attempt=Attempt(token, "", 11, is_overdue=True))])
        assert (status.running_since, status.overdue) == expected


@simulate(seeds=1)
async def test_a_job_is_listed_once_under_the_name_of_its_key(world: World) -> None:
    operator = Workers(world).operator
    await operator.put("quorate/jobs/a/state", msgspec.json.encode(STATE))
    await operator.put("quorate/jobs/a/nested/state", msgspec.json.encode(STATE))
    dead = Version("v1", "a", EVERY_10_S, module="billing")
    await operator.put("quorate/jobs/a/versions/v1", msgspec.json.encode(dead))
    await operator.put("quorate/jobs/b/state", b"malformed")
    assert [(job.name, job.modules) for job in await operator.jobs.list()] == [("a", ())]


@simulate(seeds=1)
async def test_a_waiter_for_the_lock_does_not_hide_the_running_attempt(world: World) -> None:
    workers = Workers(world)
    workers.work = lambda host: asyncio.sleep(10)
    workers.start("w1")
    await eventually(lambda: workers.hosts["report"])
    waiting = asyncio.create_task(workers.operator.lock("report").acquire())
    await asyncio.sleep(1)
    (status,) = await workers.operator.jobs.list()
    assert status.running_since is not None
    waiting.cancel()


@simulate(seeds=1)
async def test_forgetting_is_retried_after_a_conflict_and_spares_other_jobs(world: World) -> None:
    async def delete_after_a_write(*arguments: Any) -> bool:
        patch.undo()
        await operator.put(STATE_KEY, msgspec.json.encode(STATE))
        return await repository.JobRepository.delete(*arguments)

    operator = Workers(world).operator
    for key in STATE_KEY, "quorate/jobs/other/state":
        await operator.put(key, msgspec.json.encode(STATE))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(repository.JobRepository, "delete", delete_after_a_write)
        await operator.jobs.forget("report")
    assert [job.name for job in await operator.jobs.list()] == ["other"]


@simulate(seeds=1)
async def test_a_change_that_times_out_has_an_unknown_outcome(world: World) -> None:
    operator = Workers(world).operator
    await operator.put(STATE_KEY, msgspec.json.encode(STATE))
    with (
        mock.patch.object(repository.JobRepository, "update", side_effect=TimeoutError),
        pytest.raises(OutcomeUnknown),
    ):
        await operator.jobs.pause("report")


@simulate(seeds=1)
async def test_an_operator_whose_clock_is_ahead_skips_no_future_times(world: World) -> None:
    async def pause() -> None:
        async with AsyncClient() as client:
            await client.jobs.pause("report")

    operator = Workers(world).operator
    state = msgspec.structs.replace(STATE, cursor=time.time())
    await operator.put(STATE_KEY, msgspec.json.encode(state))
    world.host("laptop").clocks.jump(3600)
    await world.host("laptop").run(pause)
    assert await operator.jobs.runs("report") == []


@simulate(seeds=1)
async def test_a_pause_and_a_broken_lock_stop_a_triggered_run_until_it_is_resumed(
    world: World,
) -> None:
    office = Office(world, lambda run: asyncio.Event().wait())
    office.hire("w1", "w2", period_s=10**9)
    jobs = office.operator.jobs
    await eventually(jobs.list)
    await jobs.trigger("report")
    await eventually(lambda: office.started)
    await jobs.pause("report")
    await office.operator.break_lock("report")
    await asyncio.sleep(20)
    assert [attempt for _, attempt in office.started] == [1]
    await jobs.resume("report")
    await eventually(lambda: len(office.started) == 2)
    assert office.started[1] == (office.times[0], 2)


@pytest.mark.parametrize(
    ("readable", "is_visible"),
    [
        (b"quorate/locks/report", True),
        (b"quorate/locks/report/", False),
        (b"quorate/locks/report%2F", False),
    ],
)
def test_the_locks_of_a_sharded_job_count_only_if_the_user_may_read_them_all(
    readable: bytes, is_visible: bool
) -> None:
    """A lock that the user may not read would otherwise look free, and its work as not running."""
    state = msgspec.structs.replace(STATE, definition=Definition.sharded(2))
    assert (control._Locks({readable: Change(1, ())}).of(state) is not None) == is_visible


@pytest.mark.parametrize("latest", [RunOutcome.FAILED, RunOutcome.SKIPPED])
@simulate(seeds=1)
async def test_the_error_of_a_job_from_an_earlier_release_is_taken_from_its_record(
    world: World, latest: RunOutcome
) -> None:
    def fail(state: JobState) -> None:
        time = as_datetime(10)
        record = RunRecord(id="1", scheduled=time, ended=time, outcome=latest, reason="why")
        state.failures = 1
        state.new_records.append(record)

    operator = Workers(world).operator
    await operator.put(STATE_KEY, msgspec.json.encode(STATE))
    await repository.JobRepository(core_of(operator), "report").update(fail)
    (status,) = await operator.jobs.list()
    assert status.error == ("why" if latest is RunOutcome.FAILED else "")
