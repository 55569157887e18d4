"""What becomes of a function that leaves work behind, hangs, or fails while it stops."""

import asyncio
import contextlib
from collections.abc import Callable, Sequence
from typing import Any

import pytest

from quorate import AsyncClient, HealthProblem, HealthReason, LockLost, RunOutcome, SingletonRun
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.doctor.jobs import examine_jobs
from support.recipes.jobs.shards import JOB, Fleet
from support.recipes.jobs.workers import Workers
from support.recipes.simulated_stores import ETCD_API, simulated_store
from support.simulator import World, simulate
from support.waiting import eventually

TTL_S = 4.0
both_kinds = pytest.mark.parametrize("shards", [0, 1], ids=["singleton", "shard"])


async def freeze(world: World, host: str) -> None:
    world.host(host).pause()
    await asyncio.sleep(3 * TTL_S)
    world.host(host).resume()


async def pause_and_resume(operator: AsyncClient) -> None:
    await operator.jobs.pause(JOB)
    await asyncio.sleep(3)
    await operator.jobs.resume(JOB)


async def doctor(operator: AsyncClient) -> list[FindingCode]:
    return [finding.code for finding in await examine_jobs(operator)]


@pytest.mark.parametrize("left", ["nothing", "the run", "a fence", "a value"])
@pytest.mark.parametrize("event", ["pause", "freeze"])
@simulate(seeds=1)
async def test_a_singleton_that_has_returned_starts_again_only_if_it_has_left_work_behind(
    world: World, event: str, left: str
) -> None:
    """What it has left ends with the lock. A function that has left nothing may be a migration."""
    workers, starts, tasks = Workers(world), [], []

    def define(client: AsyncClient, host: str) -> None:
        async def poll(run: SingletonRun) -> None:
            while run.held:
                await asyncio.sleep(1)

        async def write() -> None:
            with contextlib.suppress(LockLost):
                while await client.put("swept", "yes"):
                    await asyncio.sleep(1)

        @client.singleton(JOB, ttl=TTL_S)
        async def sweep(run: SingletonRun) -> None:
            starts.append(world.now)
            if left == "the run":
                tasks.append(asyncio.create_task(poll(run)))
            elif left == "a fence":
                with run.fenced():
                    tasks.append(asyncio.create_task(write()))
            elif left == "a value":
                await run.publish_async("http://a")

    workers.start_with(define, "a")
    await asyncio.sleep(3)
    await (pause_and_resume(workers.operator) if event == "pause" else freeze(world, "a"))
    await asyncio.sleep(10)
    assert len(starts) == (1 if left == "nothing" else 2)
    assert [task.done() for task in tasks] in ([], [True, False])
    assert await doctor(workers.operator) == []


@pytest.mark.parametrize("kind", ["one replica", "postgres", ETCD_API, "pbft"])
@simulate(seeds=1)
async def test_a_shard_that_has_returned_keeps_its_lock_and_its_value(
    world: World, kind: str
) -> None:
    runs = []

    async def announce(run: SingletonRun) -> None:
        runs.append(run)
        await run.publish_async("http://a")

    with simulated_store(world, kind) as store:
        workers = Workers(world, store.where)
        workers.start_with(lambda client, host: client.sharded(JOB, shards=1)(announce), "a")
        await asyncio.sleep(10)
        (run,), (job,) = runs, await workers.operator.jobs.list()
        state = await workers.operator.lock(run.name).state()
        assert (state.token, state.value, job.running_since) == (run.token, b"http://a", None)


@simulate(seeds=1)
async def test_a_singleton_obeys_a_pause_while_another_definition_is_active(world: World) -> None:
    fleet = Fleet(world)
    fleet.start("old", shards=0)
    await eventually(lambda: fleet.running)
    fleet.start("new", shards=2)
    await asyncio.sleep(3)
    await fleet.operator.jobs.pause(JOB)
    await asyncio.sleep(1)
    assert not fleet.running


class Hanging:
    """A function whose first call ignores all requests to stop, and raises when it is woken."""

    def __init__(self) -> None:
        self.calls = 0
        self.is_woken = False

    async def __call__(self, *_: object) -> None:
        self.calls += 1
        if self.calls > 1:
            await asyncio.Event().wait()
        while not self.is_woken:
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.sleep(1)
        raise TimeoutError("the request has ended at last")


async def problems(fleet: Fleet) -> Sequence[HealthProblem]:
    return (await fleet.on("a", fleet.clients["a"].health)).problems


async def reasons(fleet: Fleet) -> list[HealthReason]:
    return [problem.reason for problem in await problems(fleet)]


@both_kinds
@pytest.mark.parametrize("event", ["break", "freeze"])
@simulate(seeds=1)
async def test_work_starts_beside_a_hanging_call_only_at_the_request_of_an_operator(
    world: World, shards: int, event: str
) -> None:
    """After a freeze, the call may merely be slow. Its late error is reported in either case."""
    fleet, failures = Fleet(world), []
    work = fleet.work = Hanging()
    fleet.start("a", shards=shards, ttl=TTL_S, on_failure=lambda run, error: failures.append(error))
    await eventually(lambda: fleet.calls)
    if event == "break":
        await fleet.operator.break_lock(fleet.calls[0].run.name)
    else:
        await freeze(world, "a")
        await asyncio.sleep(20)
        assert (work.calls, await doctor(fleet.operator)) == (1, [FindingCode.JOB_NOT_RUNNING])
        await fleet.operator.jobs.trigger(JOB)
    await asyncio.sleep(20)
    assert (work.calls, await reasons(fleet)) == (2, [HealthReason.RUN_OVERDUE])
    work.is_woken = True
    await asyncio.sleep(3)
    assert (work.calls, await reasons(fleet), len(failures)) == (2, [], 1)
    assert "at last" in (await fleet.operator.jobs.runs(JOB))[0].reason


@simulate(seeds=1)
async def test_a_scheduled_run_is_retried_in_the_only_worker_after_a_break(world: World) -> None:
    workers = Workers(world)
    work = workers.work = Hanging()
    workers.start("a", jobs=[JOB])
    await eventually(lambda: work.calls)
    await workers.operator.break_lock(JOB)
    await asyncio.sleep(10)
    work.is_woken = True
    await asyncio.sleep(2)
    assert (work.calls, (await workers.operator.jobs.list())[0].attempt) == (2, 2)
    assert any("stopping" in event.what and "error" in event.what for event in world.events)


@simulate(seeds=1)
async def test_the_doctor_accepts_a_return_that_a_late_error_follows(world: World) -> None:
    fleet, hanging = Fleet(world), Hanging()
    fleet.work = lambda run: asyncio.sleep(0) if hanging.calls else hanging()
    fleet.start("a", shards=0)
    await eventually(lambda: fleet.calls)
    await fleet.operator.break_lock(JOB)
    await asyncio.sleep(10)
    hanging.is_woken = True
    await asyncio.sleep(2)
    assert (await fleet.operator.jobs.runs(JOB))[0].outcome is RunOutcome.FAILED
    assert (len(fleet.calls), await doctor(fleet.operator)) == (2, [])


@simulate(seeds=1)
async def test_a_singleton_that_ignores_a_pause_is_reported(world: World) -> None:
    fleet = Fleet(world)
    work = fleet.work = Hanging()
    fleet.start("a", shards=0, ttl=TTL_S)
    await eventually(lambda: fleet.calls)
    await fleet.operator.jobs.pause(JOB)
    await asyncio.sleep(15)
    reported = await problems(fleet)
    work.is_woken = True
    assert any(f"--break {JOB}" in each.remedy for each in reported)


STOPS: dict[str, Callable[[Fleet], Any]] = {
    "pause": lambda fleet: fleet.operator.jobs.pause(JOB),
    "break": lambda fleet: fleet.operator.break_lock(fleet.calls[0].run.name),
    "shutdown": lambda fleet: asyncio.sleep(0, fleet.stop("a")),
}


@both_kinds
@pytest.mark.parametrize("stop", STOPS)
@pytest.mark.parametrize("saves", [False, True], ids=["fails to save", "saves"])
@simulate(seeds=1)
async def test_an_error_while_stopping_is_reported_and_the_cancellation_itself_is_not(
    world: World, shards: int, stop: str, saves: bool
) -> None:
    async def work(run: SingletonRun) -> None:
        try:
            await asyncio.Event().wait()
        finally:
            if not saves and len(fleet.calls) == 1:
                raise OSError("the batch was not saved")

    fleet, failures = Fleet(world), []
    fleet.work = work
    fleet.start("a", shards=shards, on_failure=lambda run, error: failures.append(error))
    await eventually(lambda: fleet.calls)
    await STOPS[stop](fleet)
    await asyncio.sleep(3)
    records = [it for it in await fleet.operator.jobs.runs(JOB) if "not saved" in it.reason]
    logged = [event for event in world.events if event.what.startswith("error:")]
    assert [len(failures), len(records), len(logged)] == 3 * [0 if saves else 1]
    assert all(record.outcome is RunOutcome.FAILED for record in records)


@simulate(seeds=1)
async def test_the_history_gets_the_errors_of_all_shards_that_fail_at_once(world: World) -> None:
    """That is more than a worker writes in one second, and the worker is about to exit."""

    async def work(run: SingletonRun) -> None:
        try:
            await asyncio.Event().wait()
        finally:
            raise OSError("the batch was not saved")

    fleet = Fleet(world)
    fleet.work = work
    fleet.start("a", shards=25)
    await eventually(lambda: fleet.loads == [25])
    fleet.stop("a")
    await asyncio.sleep(1)
    assert len(await fleet.operator.jobs.runs(JOB)) == 25


@pytest.mark.parametrize("stop", ["break", "shutdown"])
@simulate(seeds=1)
async def test_the_error_of_an_interrupted_attempt_is_logged_and_stays_in_the_record(
    world: World, stop: str
) -> None:
    async def work(host: str) -> None:
        if len(workers.hosts[JOB]) == 1:
            try:
                await asyncio.Event().wait()
            finally:
                raise OSError("the batch was not saved")

    workers = Workers(world)
    workers.work = work
    workers.start("a", jobs=[JOB], period_s=3600, run_at_start=True)
    await eventually(lambda: workers.hosts[JOB])
    if stop == "break":
        await workers.operator.break_lock(JOB)
    else:
        world.host("a").terminate()
        workers.start("b", jobs=[JOB], period_s=3600)
    await asyncio.sleep(10)
    (record,) = await workers.operator.jobs.runs(JOB)
    assert (record.outcome, "not saved" in record.reason) == (RunOutcome.DONE, True)
    assert sum(event.what.startswith("error:") for event in world.events) == 1


@pytest.mark.parametrize("kind", ["singleton", "sharded", "scheduled"])
@simulate(seeds=1)
async def test_the_doctor_names_a_job_that_waits_for_a_script_but_not_a_short_wait(
    world: World, kind: str
) -> None:
    workers = Workers(world)
    decorators = {
        "singleton": lambda client: client.singleton(JOB),
        "sharded": lambda client: client.sharded(JOB, shards=2),
        "scheduled": lambda client: client.every(1, name=JOB),
    }

    async def work(run: object) -> None:
        await asyncio.sleep(0 if kind == "scheduled" else 3600)

    async with workers.operator.lock(JOB):
        workers.start_with(lambda client, host: decorators[kind](client)(work), "a")
        await asyncio.sleep(3)
        assert await doctor(workers.operator) == [FindingCode.JOB_NOT_RUNNING]
        examination = asyncio.create_task(doctor(workers.operator))
        await asyncio.sleep(1)
    assert await examination == []


@simulate(seeds=1)
async def test_the_doctor_names_a_failing_job_whose_lock_is_always_held_by_on_failure(
    world: World,
) -> None:
    """Each callback takes 2 s, so the doctor's two looks, 3 s apart, find different holders."""

    async def alert(*_: object) -> None:
        await asyncio.sleep(2)

    async def fail(host: str) -> None:
        raise OSError("no disk")

    workers = Workers(world)
    workers.work = fail
    workers.start("a", jobs=[JOB], period_s=1, attempts=1, on_failure=alert)
    await asyncio.sleep(10)
    assert await doctor(workers.operator) == [FindingCode.JOB_FAILING]
