"""A worker and an operator name the same cause, and only a success is a recovery."""

import asyncio
import contextlib
import re
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from campaigns.postgres.seeded import database, fail_over
from quorate import AsyncClient, HealthProblem, HealthReason, JobStatus, ShardStatus
from quorate.admin.doctor.jobs import examine_jobs
from quorate.recipes.jobs.operations.diagnosis import (
    Facts,
    HeldLock,
    State,
    Work,
    diagnose,
    waiting_work,
)
from quorate.recipes.jobs.status import STABLE_S
from quorate.recipes.jobs.storage.state import WORKER_LOST
from quorate.recipes.locks.queue_entries import Holder
from support.client.helpers import logged_problems
from support.recipes.jobs.workers import Workers
from support.simulator import World, simulate
from support.waiting import eventually

GRACE_S = 60
URL = f"postgresql://db/shop?failover_grace={GRACE_S}"

each_kind = pytest.mark.parametrize("kind", ["singleton", "sharded", "scheduled"])


class Program:
    """Workers with the job "sync", whose function reads the store once a second."""

    def __init__(self, world: World, kind: str, store: str | None = None, ttl: float = 10) -> None:
        self.workers = Workers(world, store)
        self.operator = self.workers.operator
        self.successes = 0
        self.error: Exception | None = None
        self._world, self._kind, self._ttl = world, kind, ttl

    def start(self, host: str) -> None:
        self.workers.start_with(self._define, host)

    def _define(self, client: AsyncClient, host: str) -> None:
        async def step() -> None:
            await client.get("orders")
            if self.error:
                raise self.error
            self.successes += 1

        async def loop(run: Any) -> None:
            while True:
                await step()
                await asyncio.sleep(1)

        if self._kind == "scheduled":
            client.every(2, name="sync", ttl=self._ttl, attempts=1)(step)
        elif self._kind == "sharded":
            client.sharded("sync", shards=2, ttl=self._ttl)(loop)
        else:
            client.singleton("sync", ttl=self._ttl)(loop)

    async def until_success(self) -> None:
        before = self.successes
        await eventually(lambda: self.successes > before)

    async def problems(self, host: str) -> tuple[HealthProblem, ...]:
        async def read() -> tuple[HealthProblem, ...]:
            return self.workers.clients[host].health().problems

        return await self._world.host(host).run(read)

    async def status(self) -> JobStatus:
        (status,) = await self.operator.jobs.list()
        return status


@contextlib.contextmanager
def recoveries() -> Iterator[Any]:
    """Yield a function that returns the logged recoveries, apart from that of an outage."""
    with logged_problems("health_recovery") as logged:
        yield lambda: [
            it.reason for it in logged if it.reason is not HealthReason.STORE_UNAVAILABLE
        ]


@each_kind
@simulate(seeds=1)
async def test_nothing_recovers_in_an_outage_or_in_the_grace_period_after_it(
    world: World, kind: str
) -> None:
    """The outage of 40 s outlasts every lease, and the waits that once counted as recoveries."""
    with database(world) as server, recoveries() as recovered, logged_problems() as logged:
        program = Program(world, kind, URL)
        program.start("a")
        await program.until_success()
        world.host("db").pause()
        await asyncio.sleep(40)
        fail_over(world, server, server.tables.backup())
        await asyncio.sleep(GRACE_S / 2)

        status = await program.status()
        (problem,) = (it for it in await program.problems("a") if "grace" in it.cause)
        (finding,) = await examine_jobs(program.operator)
        assert (status.state, problem.reason) == ("grace period", HealthReason.GRACE_PERIOD)
        for text in status.cause, problem.cause, finding.problem:
            assert int(re.findall(r"(\d+) s", text)[0]) == pytest.approx(GRACE_S / 2, abs=8)
        assert (recovered(), finding.is_warning) == ([], True)

        await program.until_success()
        await asyncio.sleep(STABLE_S + 5)
        assert HealthReason.GRACE_PERIOD in recovered()
        assert HealthReason.LOCK_HELD not in {it.reason for it in logged}
        assert (await program.problems("a"), await examine_jobs(program.operator)) == ((), [])


@pytest.mark.parametrize("survives", [False, True])
@pytest.mark.parametrize("kind", ["singleton", "sharded"])
@simulate(seeds=1)
async def test_after_a_failover_only_a_holder_that_has_renewed_its_lock_is_running(
    world: World, kind: str, survives: bool
) -> None:
    """With a TTL of 45 s, the keys of a dead holder are still there after 25 s of grace."""
    with database(world) as server:
        program = Program(world, kind, URL, ttl=45)
        program.start("a")
        await program.until_success()
        await asyncio.sleep(5)
        if not survives:
            world.host("a").crash()
        fail_over(world, server, server.tables.backup())
        if not survives:
            program.start("b")
        await asyncio.sleep(25)
        status = await program.status()
        states = {part.state for part in (status, *status.shards)}
        reasons = [it.reason for it in await program.problems("a" if survives else "b")]
    if survives:
        assert (states, reasons) == ({"running"}, [])
    else:
        assert (states, status.running_since) == ({"grace period"}, None)
        assert reasons == [HealthReason.GRACE_PERIOD]


@each_kind
@simulate(seeds=1)
async def test_a_holder_is_named_and_its_release_is_no_recovery_for_a_job_that_then_fails(
    world: World, kind: str
) -> None:
    program = Program(world, kind)
    program.error = OSError("the volume is gone")
    with recoveries() as recovered:
        async with program.operator.lock("sync"):
            program.start("a")
            await asyncio.sleep(15)
            status, (problem,) = await program.status(), await program.problems("a")
            (entry, *_) = await program.operator.locks()
            assert (problem.reason, problem.cause) == (HealthReason.LOCK_HELD, status.cause)
            assert str(entry.holder) in status.cause
        await asyncio.sleep(2 * STABLE_S)
        status, (problem,) = await program.status(), await program.problems("a")
        assert (status.state, status.cause in problem.cause, recovered()) == ("failed", True, [])

        program.error = None
        await program.until_success()
        if kind != "scheduled":
            await asyncio.sleep(STABLE_S - 3)
            assert ((await program.status()).state, recovered()) == ("failed", [])
        await asyncio.sleep(8)
        assert set(recovered()) == {HealthReason.LOCK_HELD, problem.reason}
        assert ((await program.status()).cause, await program.problems("a")) == ("", ())


@each_kind
@simulate(seeds=1)
async def test_the_pause_of_a_failing_job_is_no_recovery(world: World, kind: str) -> None:
    """The function works again, but is paused 3 s later, which resets its count of failures."""
    program = Program(world, kind)
    program.error = OSError("the volume is gone")
    with recoveries() as recovered:
        program.start("a")
        await asyncio.sleep(5)
        if kind != "scheduled":
            program.error = None
            await program.until_success()
            await asyncio.sleep(3)
        await program.operator.jobs.pause("sync")
        await asyncio.sleep(3 * STABLE_S)
        assert recovered() == []
        program.error = None
        await program.operator.jobs.resume("sync")
        await asyncio.sleep(STABLE_S + 5)
        assert (len(recovered()), await program.problems("a")) == (2, ())


def test_a_sharded_job_names_the_shards_that_have_its_worst_state() -> None:
    running, failing = Work(running_s=20), Work(error="KeyError: 'mapping'")
    work = [running, failing, failing, running, Work(is_due=True)]

    def worst_of(count: int) -> tuple[State, str]:
        shards = tuple(each._replace(shard=number) for number, each in enumerate(work[:count]))
        state, cause, _ = diagnose(Facts("indexer", "", shards, workers=1))
        return state, " ".join(cause.split()[:2])

    assert worst_of(1) == (State.RUNNING, "")
    assert worst_of(4) == (State.FAILED, "shards 1-2")
    assert worst_of(5) == (State.NOT_RUNNING, "shard 4")


@pytest.mark.parametrize(
    ("work", "state"),
    [
        (Work(), State.WORKERS_UNKNOWN),
        (Work(ended_s=STABLE_S + 1), State.WORKERS_UNKNOWN),
        (Work(ended_s=1), State.IDLE),
        (Work(has_returned=True), State.IDLE),
        (Work(running_s=1), State.RUNNING),
        (Work(is_due=True), State.NOT_RUNNING),
    ],
)
def test_a_user_who_cannot_see_the_workers_needs_a_lock_or_a_recent_run(
    work: Work, state: State
) -> None:
    assert diagnose(Facts("report", "", (work,), workers=None)).state is state


LOCK = HeldLock("report", Holder("a", 1, 0))


@pytest.mark.parametrize(
    ("work", "facts", "state"),
    [
        (Work(), {}, State.IDLE),
        (Work(), {"workers": 0}, State.NO_WORKER),
        (Work(), {"is_unused": True}, State.NO_WORKER),
        (Work(lock=LOCK, running_s=9, is_overdue=True), {}, State.OVERDUE),
        (Work(is_overdue=True), {}, State.IDLE),
        (Work(error="OSError", is_retrying=True), {}, State.RETRYING),
    ],
)
def test_the_state_of_a_job_whose_workers_are_visible(
    work: Work, facts: dict[str, Any], state: State
) -> None:
    assert diagnose(Facts("report", "", (work,), workers=1)._replace(**facts)).state is state


def test_a_shard_has_its_own_state_and_a_working_job_has_no_cause() -> None:
    running, returned = Work(0, running_s=1), Work(1, has_returned=True)
    facts = Facts("indexer", "", (running, returned), workers=1)
    assert diagnose(facts, returned) == (State.IDLE, "", "")
    assert diagnose(facts) == (State.RUNNING, "", "")
    assert returned.has_succeeded


def test_the_cause_has_the_time_limit_or_the_loss_of_a_worker() -> None:
    def cause_of(work: Work) -> str:
        return diagnose(Facts("report", "", (work,), workers=1, time_limit_s=90)).cause

    assert "90 s" in cause_of(Work(lock=LOCK, is_overdue=True))
    assert "LockLost" not in cause_of(Work(error=f"LockLost: {WORKER_LOST}"))


def test_a_restart_of_the_database_is_blamed_only_if_workers_are_still_registered() -> None:
    causes = [
        diagnose(Facts("report", "", workers=workers, is_unused=is_unused)).cause
        for workers, is_unused in [(0, False), (0, True), (1, True)]
    ]
    assert causes[0] == causes[1] != causes[2]


def test_only_the_work_that_waits_is_remembered_for_a_second_look() -> None:
    """Otherwise a shard that always runs would confirm the brief wait of another."""
    shards = ShardStatus(shard=0, state=State.RUNNING), ShardStatus(shard=1, state=State.LOCKED_OUT)
    assert waiting_work(mock.Mock(state=State.LOCKED_OUT, shards=shards)) == {1}
    assert waiting_work(mock.Mock(state=State.RUNNING, shards=())) == set()
