"""Jobs that run once for each scheduled time, on simulated hosts that fail."""

import asyncio
import contextlib
import itertools
import os
import random
import time
from datetime import UTC, datetime
from typing import Any

import pytest

from quorate import AsyncClient, JobRun, RunOutcome
from quorate.store.transports.native import session
from support.client.helpers import times_out
from support.recipes.jobs.office import PERIOD_S, TTL_S, Office, assert_one_outcome_each
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, NAMES, start_replicas
from support.waiting import eventually

WORKERS = ("w1", "w2", "w3")


async def forever(_: JobRun) -> None:
    await asyncio.Event().wait()


@simulate(seeds=1)
async def test_a_job_runs_once_for_each_time_even_after_a_timeout_in_a_library(
    world: World,
) -> None:
    async def asks(_: JobRun) -> None:
        with contextlib.suppress(TimeoutError):
            await times_out()

    office = Office(world, asks)
    office.hire(*WORKERS)
    await eventually(lambda: len(office.started) == 4)
    assert office.started == [(office.times[0] + n * PERIOD_S, 1) for n in range(4)]


@pytest.mark.parametrize("attempts", [1, 1000])
@simulate(seeds=2)
async def test_each_time_gets_one_outcome_whatever_fails(world: World, attempts: int) -> None:
    office = Office(world, lambda _: asyncio.sleep(random.uniform(0, 2)))
    office.hire(*WORKERS, attempts=attempts, catch_up=100)
    await eventually(lambda: office.started)
    for hosts in (WORKERS, NAMES):
        world.random_faults(hosts, 30, ["pause", "crash", "isolation"], pause_s=2.0)
    await asyncio.sleep(30 + 4 * PERIOD_S)
    records = await office.records()
    assert len(records) >= 8
    assert_one_outcome_each(records)
    assert len(office.started) == len(set(office.started))
    assert all(attempt <= attempts for _, attempt in office.started)
    assert attempts == 1 or {record.outcome for record in records} == {RunOutcome.DONE}


@simulate(seeds=1)
async def test_a_job_that_raises_is_retried_after_a_backoff_and_then_reported(world: World) -> None:
    starts: list[float] = []
    reported: list[tuple[int, bool, str]] = []

    async def fails(_: JobRun) -> None:
        starts.append(world.now)
        raise OSError("no disk")

    def on_failure(run: JobRun, error: BaseException) -> None:
        reported.append((run.attempt, run.will_retry, str(error)))

    office = Office(world, fails)
    office.hire("w1", "w2", attempts=3, period_s=10, backoff=2, on_failure=on_failure)
    await eventually(lambda: len(reported) == 3)
    assert [round(b - a) for a, b in itertools.pairwise(starts)] == [2, 4]
    assert reported == [(1, True, "no disk"), (2, True, "no disk"), (3, False, "no disk")]
    (record,) = await office.records()
    assert (record.outcome, record.attempts) == (RunOutcome.FAILED, 3)
    assert record.reason == "OSError: no disk"
    assert (await office.status()).failures == 1


@simulate(seeds=1)
async def test_the_record_of_a_run_that_succeeds_at_last_has_each_error(world: World) -> None:
    async def fails_twice(run: JobRun) -> None:
        if run.attempt < 3:
            raise OSError(f"trouble {run.attempt}")

    office = Office(world, fails_twice)
    office.hire("w1", period_s=10, backoff=0.1)
    await eventually(lambda: len(office.started) == 3)
    await asyncio.sleep(1)
    (record,) = await office.records()
    assert record.outcome is RunOutcome.DONE
    assert [line[-9:] for line in record.reason.splitlines()] == ["trouble 1", "trouble 2"]


@simulate(seeds=1)
async def test_an_error_at_a_shutdown_is_reported_and_announces_the_restart(world: World) -> None:
    """The run has only one attempt, but a shutdown does not use that up."""
    reported = []

    async def fails_to_stop(run: JobRun) -> None:
        if office.hosts == ["w1"]:
            with contextlib.suppress(asyncio.CancelledError):
                await forever(run)
            raise OSError("cannot close")

    office = Office(world, fails_to_stop)
    options = {"attempts": 1, "on_failure": lambda run, error: reported.append(run.will_retry)}
    office.hire("w1", period_s=10, **options)
    await eventually(lambda: office.started)
    office.stop("w1")
    office.hire("w2", period_s=10, **options)
    await asyncio.sleep(5)
    (record,) = await office.records()
    assert (reported, record.outcome) == ([True], RunOutcome.DONE)
    assert "cannot close" in record.reason


@pytest.mark.parametrize("late_s", [3, 12], ids=["while it stops", "after it was left behind"])
@simulate(seeds=1)
async def test_an_error_after_a_takeover_gets_a_record_of_its_own(
    world: World, late_s: float
) -> None:
    """The lock is broken, and the other worker does the run. The first call is waited for 5 s."""
    reported = []

    async def fails_late(run: JobRun) -> None:
        if run.attempt == 1:
            with contextlib.suppress(asyncio.CancelledError):
                await forever(run)
            await asyncio.sleep(late_s)
            raise OSError("too late")

    office = Office(world, fails_late)
    office.hire("w1", "w2", period_s=30, on_failure=lambda _, error: reported.append(str(error)))
    await eventually(lambda: office.started)
    await office.operator.break_lock("report")
    await asyncio.sleep(late_s + 4)
    done, late = await office.records()
    assert (done.outcome, done.count, reported) == (RunOutcome.DONE, 1, ["too late"])
    assert (late.id, late.count, late.reason) == (done.id, 0, "OSError: too late")


@simulate(seeds=1)
async def test_a_shutdown_waits_for_the_report_of_a_call_that_was_left_behind(world: World) -> None:
    """The call raises 8 s after its lock was broken. Its callback takes 1 s, during which the
    worker is told to stop."""
    reported = []

    async def fails_late(run: JobRun) -> None:
        if run.attempt == 1:
            with contextlib.suppress(asyncio.CancelledError):
                await forever(run)
            await asyncio.sleep(8)
            raise OSError("too late")

    async def on_failure(run: JobRun, error: BaseException) -> None:
        office.stop("w1")
        await asyncio.sleep(1)
        reported.append(str(error))

    office = Office(world, fails_late)
    office.hire("w1", period_s=30, on_failure=on_failure)
    await eventually(lambda: office.started)
    await office.operator.break_lock("report")
    await asyncio.sleep(14)
    assert reported == ["too late"]


@simulate(seeds=1)
async def test_a_run_whose_worker_dies_in_its_last_attempt_has_failed(world: World) -> None:
    office = Office(world, forever)
    office.hire("w1", "w2", period_s=10, attempts=1)
    await eventually(lambda: office.started)
    world.host(office.hosts[0]).crash()
    await asyncio.sleep(TTL_S + 1)
    (record,) = await office.records()
    assert (record.outcome, len(office.started)) == (RunOutcome.FAILED, 1)
    assert record.worker.startswith(f"{office.hosts[0]}:")


@pytest.mark.parametrize(
    ("ttl_s", "busy_s", "outage_s", "known_s"),
    [(1, 0, 3, session.SESSION_IDLE_S), (1, 0, 3, 1), (6, 3.5, 9.7, session.SESSION_IDLE_S)],
)
@simulate(seeds=100 if "QUORATE_SEEDS" in os.environ else (0, 5))
async def test_a_job_that_has_returned_in_an_outage_is_not_run_again(
    world: World,
    monkeypatch: pytest.MonkeyPatch,
    ttl_s: float,
    busy_s: float,
    outage_s: float,
    known_s: float,
) -> None:
    """This holds whether or not the service still knows the outcome of a write afterwards."""

    async def strikes(_: JobRun) -> None:
        if len(office.started) == 1:
            for name in NAMES:
                world.host(name).pause()
            await asyncio.sleep(busy_s)

    monkeypatch.setattr(session, "SESSION_IDLE_S", known_s)
    office = Office(world, strikes)
    office.hire(*WORKERS, ttl=ttl_s)
    await eventually(lambda: office.started)
    await asyncio.sleep(outage_s)
    for name in NAMES:
        world.host(name).resume()
    await eventually(lambda: len(office.started) > 1)
    assert {attempt for _, attempt in office.started} == {1}


@pytest.mark.parametrize("catch_up", [0, 2])
@simulate(seeds=1)
async def test_missed_times_are_made_up_for_up_to_the_limit(world: World, catch_up: int) -> None:
    office = Office(world)
    office.hire("w1", catch_up=catch_up)
    await eventually(lambda: office.started)
    world.host("w1").crash()
    await asyncio.sleep(4 * PERIOD_S + TTL_S + 0.3)
    world.host("w1").restart()
    await asyncio.sleep(1)
    assert len(office.started) == 1 + catch_up
    records = await office.records()
    assert_one_outcome_each(records)
    assert sum(each.count for each in records if each.reason.startswith("missed")) == 4 - catch_up


@simulate(seeds=1)
async def test_an_orderly_stop_does_not_use_up_an_attempt(world: World) -> None:
    office = Office(world, lambda _: asyncio.sleep(3))
    office.hire(*WORKERS, period_s=10, attempts=1, ttl=10)
    await eventually(lambda: office.started)
    for count in (2, 3):
        office.stop(office.hosts[-1], grace_s=0.5)
        await asyncio.sleep(1.2)
        assert office.started == [office.started[0]] * count
    office.stop(office.hosts[-1], grace_s=5)  # this one may finish
    await asyncio.sleep(4)
    (record,) = await office.records()
    assert (record.outcome, record.attempts) == (RunOutcome.DONE, 1)


@simulate(seeds=1)
async def test_a_run_that_hangs_is_reported(world: World) -> None:
    office = Office(world, forever)
    office.hire("w1")
    await eventually(lambda: office.started)
    assert not (await office.status()).overdue
    await asyncio.sleep(PERIOD_S + 0.5)
    assert (await office.status()).overdue
    assert any(event.what.startswith("warning: job 'report'") for event in world.events)


@simulate(seeds=1)
async def test_a_time_limit_ends_a_run_that_hangs(world: World) -> None:
    office = Office(world, forever)
    office.hire("w1", time_limit=1, attempts=1)
    await eventually(lambda: len(office.started) == 2)
    (record,) = await office.records()
    assert record.reason.startswith("TimeoutError")


@simulate(seeds=1)
async def test_the_newest_schedule_is_active_from_its_next_time(world: World) -> None:
    office = Office(world)
    office.hire("old1", "old2", period_s=4)
    await eventually(lambda: office.started)
    await asyncio.sleep(3.2)  # the new schedule has had a time since the last run
    deployed = time.time()
    office.hire("new", period_s=3)
    await asyncio.sleep(2)
    world.host("old1").crash()
    world.host("old1").restart()  # this takes nothing back
    await asyncio.sleep(7)
    assert set(office.hosts[1:]) == {"new"}
    assert all(each > deployed and each % 3 == 0 for each in office.times[1:])

    office.stop("new")  # a rollback
    await asyncio.sleep(0.5)
    assert (await office.status()).schedule == "every 4 s"
    before = len(office.started)
    await eventually(lambda: len(office.started) > before)
    assert office.times[-1] % 4 == 0
    assert office.times[-1] > deployed + 9


@simulate(seeds=1)
async def test_a_time_that_was_missed_before_a_change_of_schedule_is_not_lost(world: World) -> None:
    office = Office(world)
    office.hire("old")
    await eventually(lambda: office.started)
    office.stop("old")
    await asyncio.sleep(PERIOD_S + 1)
    office.hire("new", period_s=86_400)
    await asyncio.sleep(2)
    assert office.times == [office.times[0], office.times[0] + PERIOD_S]


@pytest.mark.parametrize("wrong_s", [1e6, -3600])
@simulate(seeds=1)
async def test_a_wrong_clock_on_the_only_worker_has_no_effect(world: World, wrong_s: float) -> None:
    office = Office(world)
    office.hire("w1")
    await eventually(lambda: office.started)
    world.host("w1").clocks.jump(wrong_s)
    await asyncio.sleep(2.5 * PERIOD_S)
    world.host("w1").crash()
    world.host("w1").restart()
    await asyncio.sleep(2 * PERIOD_S)
    assert office.times == [office.times[0] + n * PERIOD_S for n in range(5)]


@pytest.mark.parametrize("wrong_s", [1e6, 7200, -1e6])
@simulate(seeds=1)
async def test_a_job_goes_on_and_repeats_nothing_after_all_clocks_were_wrong(
    world: World, wrong_s: float
) -> None:
    office = Office(world)
    office.hire("w1", catch_up=3)
    for seconds in (wrong_s, -wrong_s):
        await asyncio.sleep(1.4 * PERIOD_S)
        for name in ("w1", *NAMES):
            world.host(name).clocks.jump(seconds)
    before = len(office.started)
    await eventually(lambda: len(office.started) >= before + 4)
    assert len(office.times) == len(set(office.times))


@simulate(seeds=1)
async def test_a_run_has_its_scheduled_time_and_an_id(world: World) -> None:
    start_replicas(world)
    runs = list[JobRun]()

    async def serve() -> None:
        client = AsyncClient(ENDPOINTS)
        client.cron("* * * * *", tz="Asia/Kolkata", name="report")(lambda run: runs.append(run))
        async with client.lifespan():
            await eventually(lambda: runs, 70)

    await world.host("w1").run(serve)
    (run,) = runs
    assert f"{run.scheduled:%S %z}" == "00 +0530"
    assert run.id == time.strftime("report/%Y-%m-%dT%H:%MZ", run.scheduled.utctimetuple())
    assert run.name == "report"


@simulate(seeds=1)
async def test_the_default_retries_outlast_a_restart_of_a_database(world: World) -> None:
    async def query(run: JobRun) -> None:
        if time.time() - run.scheduled.timestamp() < 100:
            raise ConnectionError

    office = Office(world, query)
    office.hire("w1", period_s=10**9, run_at_start=True, ttl=60)
    await asyncio.sleep(130)
    assert [each.outcome for each in await office.records()] == [RunOutcome.DONE]


@simulate(seeds=3)
async def test_workers_that_start_together_share_one_run_at_start(world: World) -> None:
    office = Office(world)
    options: dict[str, Any] = {"period_s": 10**9, "run_at_start": True}
    office.hire("w1", "w2", "w3", **options)
    await asyncio.sleep(8)
    assert len(office.started) == 1
    office.hire("w4", **options)
    await asyncio.sleep(4)
    assert len(office.started) == 2
    await office.operator.jobs.pause("report")
    office.hire("w5", **options)
    await asyncio.sleep(4)
    assert len(office.started) == 2


@simulate(seeds=1)
async def test_runs_in_two_namespaces_have_different_ids(world: World) -> None:
    Office(world)
    ids: list[str] = []
    clients = [AsyncClient(ENDPOINTS, namespace=name) for name in ("staging", "live")]
    for client in clients:

        @client.every(PERIOD_S)
        async def report(run: JobRun) -> None:
            ids.append(run.id)

    async with clients[0].lifespan(), clients[1].lifespan():
        await asyncio.sleep(2 * PERIOD_S)
        oldest = [(await client.jobs.runs("report"))[-1].id for client in clients]
    assert [each.partition("/")[0] for each in oldest] == ["staging", "live"]
    assert set(oldest) <= set(ids)


@simulate(seeds=1)
async def test_an_interval_begins_at_its_start_and_all_workers_agree_on_its_jitter(
    world: World,
) -> None:
    start = round(time.time()) + 3 * PERIOD_S + 1
    office = Office(world)
    office.hire("w1", "w2", start_at=datetime.fromtimestamp(start, UTC), jitter=PERIOD_S / 2)
    await eventually(lambda: len(office.started) == 3)
    assert start < office.times[0] < start + PERIOD_S / 2
    assert office.times == pytest.approx(
        [office.times[0] + n * PERIOD_S for n in range(3)], abs=1e-4
    )
    next_time = (await office.status()).next_time
    assert next_time is not None
    assert (next_time.timestamp() - office.times[0] + 0.001) % PERIOD_S < 0.002


@simulate(seeds=1)
async def test_a_run_knows_the_last_one_that_has_succeeded_in_any_worker(world: World) -> None:
    known: list[float | None] = []

    async def fails_the_second_time(run: JobRun) -> None:
        known.append(run.last_success and run.last_success.timestamp())
        assert len(known) != 2

    office = Office(world, fails_the_second_time)
    office.hire("w1", "w2", attempts=1)
    await eventually(lambda: len(known) == 4)
    assert known == [None, office.times[0], office.times[0], office.times[2]]
