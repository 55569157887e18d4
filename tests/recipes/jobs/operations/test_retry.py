"""An operator repeats failed and skipped runs, on simulated hosts."""

import asyncio
import contextlib
from datetime import datetime, timedelta
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import (
    AsyncClient,
    AsyncJobs,
    GiveUp,
    InvalidType,
    JobRun,
    PermissionDenied,
    RunOutcome,
    UsageError,
)
from quorate.admin.doctor.jobs import examine_jobs
from support.recipes.jobs.office import PERIOD_S, Office
from support.recipes.jobs.shards import Fleet
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, NAMES
from support.waiting import eventually
from system.test_users import start_secured

NEVER_S = 10**9
"""The period of a job that runs only when it is triggered."""


class Flaky:
    """A job with two workers, which fails while it `is_broken`."""

    def __init__(self, world: World, **options: Any) -> None:
        self.is_broken = True
        self.hangs_after: datetime | None = None  # runs for later times wait while this is set
        self.calls: list[JobRun] = []
        self.office = Office(world, self._work)
        self.office.hire("w1", "w2", **{"attempts": 1} | options)
        self.jobs = self.office.operator.jobs

    async def _work(self, run: JobRun) -> None:
        self.calls.append(run)
        while self.hangs_after and run.scheduled > self.hangs_after:
            await asyncio.sleep(0.1)
        if self.is_broken:
            raise OSError(f"the disk is full in {run.id}")

    async def outcomes(self, count: int) -> list[str]:
        """Wait until there are so many records, and return their ids, oldest first."""
        await eventually(self.jobs.list)
        while len(records := await self.office.records()) < count:
            await asyncio.sleep(0.05)
        return [record.id for record in records]

    async def fail_once(self) -> str:
        id, *_ = await self.outcomes(1)
        self.is_broken = False
        return id

    def attempts_of(self, id: str) -> list[int]:
        return [run.attempt for run in self.calls if run.id == id]


@simulate(seeds=1)
async def test_three_operators_at_once_cause_one_repetition_with_fresh_attempts(
    world: World,
) -> None:
    """The first two attempts take longer than `max_delay`, which must not skip the repetition."""
    job = Flaky(world, attempts=2, backoff=1.5, max_delay=1)
    id = await job.fail_once()
    assert await asyncio.gather(*(job.jobs.retry("report") for _ in range(3))) == [id] * 3
    await asyncio.sleep(2 * PERIOD_S)
    assert job.attempts_of(id) == [1, 2, 1]
    assert {run.scheduled for run in job.calls if run.id == id} == {job.calls[0].scheduled}
    for choice in id, None:  # the run is done
        with pytest.raises(UsageError):
            await job.jobs.retry("report", choice)
    await asyncio.sleep(1)
    assert job.attempts_of(id) == [1, 2, 1]


@pytest.mark.parametrize("fails_again", [False, True])
@simulate(seeds=1)
async def test_a_lost_response_causes_one_repetition(world: World, fails_again: bool) -> None:
    """The responses stop at each millisecond of the call, until long after the run has ended."""
    job = Flaky(world, period_s=NEVER_S)
    await eventually(job.jobs.list)
    links = [world.link(replica, world.host("ada").name) for replica in NAMES]

    async def retry_with_loss(id: str, delay_s: float) -> None:
        async with AsyncClient(ENDPOINTS, timeout=0.5) as client:
            await client.jobs.runs("report")  # which connects
            call = asyncio.create_task(client.jobs.retry("report", timeout=30))
            await asyncio.sleep(delay_s)
            for link in links:
                link.partition(one_way=True)
            await asyncio.sleep(1)
            for link in links:
                link.heal()
            assert await call == id

    for step in range(12):
        job.is_broken = True
        await job.jobs.trigger("report")
        id = (await job.outcomes(2 * step + 1))[-1]
        job.is_broken = fails_again
        await world.host("ada").run(retry_with_loss, id, step / 1000)
        await asyncio.sleep(0.5)
        assert job.attempts_of(id) == [1, 1]


@simulate(seeds=1)
async def test_an_old_run_does_not_set_the_last_success_back(world: World) -> None:
    job = Flaky(world)
    id = await job.fail_once()
    await job.outcomes(3)
    with pytest.raises(UsageError):  # a later run has succeeded, so it takes the id
        await job.jobs.retry("report")
    await job.jobs.retry("report", id)
    await eventually(lambda: len(job.calls) == 5)
    _, _, third, again, fourth = job.calls
    assert again.id == id
    assert again.last_success == fourth.last_success == third.scheduled


@pytest.mark.parametrize("period_s", [PERIOD_S, NEVER_S], ids=["scheduled", "triggered"])
@simulate(seeds=1)
async def test_a_failure_lasts_until_that_run_or_a_later_one_succeeds(
    world: World, period_s: float
) -> None:
    """Three runs fail. The triggered ones probably have the same time, in whole seconds."""
    job = Flaky(world, period_s=period_s)
    await eventually(job.jobs.list)
    for count in 1, 2, 3:
        if period_s == NEVER_S:
            await job.jobs.trigger("report")
        ids = await job.outcomes(count)
    first, second, third = ids
    job.is_broken = False

    await job.jobs.retry("report", first)
    await job.outcomes(4)
    status = await job.office.status()
    assert (status.state, status.failures) == ("failed", 2)
    assert third in status.error
    assert "quorate jobs retry report" in status.remedy

    assert await job.jobs.retry("report") == third
    await job.outcomes(5)
    status = await job.office.status()
    assert (status.state, status.failures) == ("idle", 0)
    with pytest.raises(UsageError):  # a caller that asks again must not get the second run
        await job.jobs.retry("report")
    assert job.attempts_of(second) == [1]


@simulate(seeds=1)
async def test_retries_wait_for_the_end_of_a_pause_and_run_oldest_first(world: World) -> None:
    job = Flaky(world)
    failed = await job.fail_once()
    await job.jobs.pause("report")
    _, *skipped = await job.outcomes(3)
    for id in skipped[1], failed, skipped[0], failed:
        await job.jobs.retry("report", id)
    await asyncio.sleep(PERIOD_S)
    assert len(job.calls) == 1
    await job.jobs.resume("report")
    await eventually(lambda: len(job.calls) >= 4)
    assert [run.id for run in job.calls[1:4]] == [failed, *skipped]


@simulate(seeds=1)
async def test_the_retry_of_a_triggered_run_waits_for_the_end_of_a_pause_too(world: World) -> None:
    job = Flaky(world, period_s=NEVER_S)
    await eventually(job.jobs.list)
    await job.jobs.trigger("report")
    id = await job.fail_once()
    await job.jobs.pause("report")
    await job.jobs.retry("report")
    await asyncio.sleep(PERIOD_S)
    assert job.attempts_of(id) == [1]
    await job.jobs.resume("report")
    assert await job.outcomes(2) == [id, id]
    assert (await job.office.records())[1].triggered


@simulate(seeds=1)
async def test_each_time_of_a_record_for_several_can_be_retried_once(world: World) -> None:
    """No worker runs for six periods, so one record stands for the missed times."""
    job = Flaky(world, jitter=3)
    failed = await job.fail_once()
    for host in "w1", "w2":
        job.office.stop(host)
    await asyncio.sleep(1)
    await job.jobs.retry("report")
    await asyncio.sleep(6 * PERIOD_S)
    job.office.hire("w3", attempts=1, jitter=3)
    await job.outcomes(4)
    assert job.attempts_of(failed) == [1, 1]
    [record] = [record for record in await job.office.records() if record.count > 2]
    assert "no worker" in record.reason  # the retry was only waiting, and has delayed nothing

    def id_after(seconds: float) -> str:
        time = (record.scheduled + timedelta(seconds=seconds)).replace(tzinfo=None)
        return f"report/{time.isoformat(timespec='milliseconds')}Z"

    second = await job.jobs.retry("report", id_after(PERIOD_S))
    await eventually(lambda: job.attempts_of(second))
    await asyncio.sleep(1)
    for id in second, id_after(PERIOD_S + 1):  # one is done, and the other was never scheduled
        with pytest.raises(UsageError):
            await job.jobs.retry("report", id)
    assert job.attempts_of(second) == [1]


@simulate(seeds=1)
async def test_a_run_can_be_retried_until_it_leaves_the_history(world: World) -> None:
    """The history has 100 records, and each period of a pause adds one."""
    job = Flaky(world, period_s=0.1)
    id = await job.fail_once()
    await job.jobs.pause("report")
    await asyncio.sleep(11)
    with pytest.raises(UsageError, match=id):
        await job.jobs.retry("report", id)
    oldest = (await job.office.records())[5].id
    assert await job.jobs.retry("report", oldest) == oldest


@simulate(seeds=1)
async def test_an_earlier_success_does_not_hide_a_failure_that_has_left_the_history(
    world: World,
) -> None:
    """Two runs fail. While the retry of the first waits, a pause adds more than 100 records."""
    job = Flaky(world, period_s=0.1)
    first, second, *_ = await job.outcomes(2)
    await job.jobs.pause("report")
    await job.jobs.retry("report", first)
    await asyncio.sleep(11)
    job.is_broken, job.hangs_after = False, job.calls[0].scheduled
    await job.jobs.resume("report")
    await asyncio.sleep(1)
    assert job.attempts_of(first) == [1, 1]
    status = await job.office.status()
    assert (status.failures, second in status.error) == (1, True)
    with pytest.raises(UsageError):
        await job.jobs.retry("report")
    job.hangs_after = None
    await asyncio.sleep(1)
    assert (await job.office.status()).failures == 0


@simulate(seeds=1)
async def test_a_former_holders_error_is_no_failed_run(world: World) -> None:
    """The first attempt loses its lock, and raises only after another worker has done the run."""
    calls, is_done = [], asyncio.Event()

    async def work(run: JobRun) -> None:
        calls.append(run.id)
        if len(calls) == 1:
            while not is_done.is_set():
                with contextlib.suppress(asyncio.CancelledError):
                    await asyncio.sleep(0.1)
            raise GiveUp("the fence has rejected the write")

    office = Office(world, work)
    office.hire("w1", "w2", period_s=NEVER_S)
    jobs = office.operator.jobs
    await eventually(jobs.list)
    await jobs.trigger("report")
    await eventually(lambda: calls)
    await office.operator.break_lock("report")
    await eventually(office.records)
    is_done.set()
    await asyncio.sleep(3)

    done, late = await office.records()
    assert (done.outcome, late.outcome, late.count) == (RunOutcome.DONE, RunOutcome.FAILED, 0)
    status = await office.status()
    assert (status.last_run, status.state, status.failures) == (done, "idle", 0)
    for id in None, done.id:
        with pytest.raises(UsageError):
            await jobs.retry("report", id)


@simulate(seeds=1)
async def test_a_mistaken_request_changes_nothing(world: World) -> None:
    job = Flaky(world, period_s=NEVER_S, attempts=2, backoff=5)
    await eventually(job.jobs.list)
    await job.jobs.trigger("report")
    await eventually(lambda: job.calls)
    id = job.calls[0].id
    for choice in None, id:  # the run still has an attempt left
        with pytest.raises(UsageError):
            await job.jobs.retry("report", choice)
    await job.outcomes(1)
    for name, choice in ("reprot", None), ("report", ""), ("report", id[:-1]), ("report", "x/y"):
        with pytest.raises(UsageError):
            await job.jobs.retry(name, choice)
    with pytest.raises(InvalidType):
        await job.jobs.retry("report", (await job.office.records())[0])
    await asyncio.sleep(2)
    assert job.attempts_of(id) == [1, 2]


@pytest.mark.parametrize("shards", [0, 1], ids=["singleton", "shard"])
@simulate(seeds=1)
async def test_a_former_holders_error_is_not_the_last_run_of_work_that_has_returned(
    world: World, shards: int
) -> None:
    """The first call is cut off until another worker has done the work, and then raises."""
    fleet, may_end = Fleet(world), asyncio.Event()

    async def work(run: object) -> None:
        if len(fleet.calls) == 1:
            while not may_end.is_set():
                with contextlib.suppress(asyncio.CancelledError):
                    await asyncio.sleep(0.1)
            raise OSError("the write was rejected")

    fleet.work = work
    fleet.start("w1", "w2", shards=shards, ttl=2)
    await eventually(lambda: fleet.calls)
    former = world.host(fleet.calls[0].host)
    former.isolate()
    await eventually(lambda: fleet.calls[1:])
    former.heal()
    await asyncio.sleep(3)
    may_end.set()
    await asyncio.sleep(1)
    status = await fleet.status()
    records = await fleet.operator.jobs.runs(status.name)
    assert [record.count for record in records if "OSError" in record.reason] == [0]
    assert status.last_run.outcome is RunOutcome.DONE


@simulate(seeds=1)
async def test_only_a_pause_makes_the_doctor_pass_with_a_failed_run(world: World) -> None:
    async def passes() -> bool:
        return all(finding.is_warning for finding in await examine_jobs(job.office.operator))

    job = Flaky(world, period_s=NEVER_S, attempts=2, backoff=5)
    await eventually(job.jobs.list)
    await job.jobs.trigger("report")
    await asyncio.sleep(2)
    assert await passes()  # the run has an attempt left
    await job.outcomes(1)
    assert not await passes()
    in_grace = replace(await job.office.status(), state="grace period")  # only PostgreSQL has one
    with mock.patch.object(AsyncJobs, "list", return_value=[in_grace]):
        assert not await passes()
    await job.jobs.pause("report")
    assert await passes()


@simulate(seeds=1)
async def test_a_retry_needs_only_the_permission_to_run_the_job_in_its_namespace(
    world: World,
) -> None:
    """Two runs fail, so the worker has to read the history when the first one succeeds."""
    calls = []

    async def connect(user: str, job: str) -> AsyncClient:
        await root.users.set_role(user, lock=[f"shop/{job}*"])
        await root.users.set(user, roles=[user])
        token = (await root.users.create_token(user)).secret
        url = f"quorate://{token}@{','.join(ENDPOINTS)}?insecure"
        return AsyncClient(url, namespace="shop", timeout=30)

    async with start_secured(world) as root, await connect("worker", "report") as client:

        @client.every(NEVER_S)
        async def report(run: JobRun) -> None:
            calls.append(run.id)
            if len(calls) <= 2:
                raise GiveUp

        async with client.lifespan():
            await eventually(client.jobs.list)
            for _ in range(2):
                await client.jobs.trigger("report")
                await asyncio.sleep(1)
            first, second = calls
            async with await connect("stranger", "mailer") as other:
                with pytest.raises(PermissionDenied):
                    await other.jobs.retry("report")
            await client.jobs.retry("report", first)
            await asyncio.sleep(1)
            [status] = await client.jobs.list()
            assert status.failures == 1
            assert "quorate jobs retry report --namespace shop" in status.remedy
            assert await root.jobs.retry("shop/report") == second
            await asyncio.sleep(1)
    assert calls == [first, second] * 2
