"""Jobs that run once for each scheduled time, on simulated hosts that fail."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import random
import time
from collections.abc import Awaitable, Callable
from datetime import timedelta
from functools import partial
from typing import Any, cast
from unittest import mock

import msgspec
import pytest

from quorate import Item
from quorate.service.api.errors import Unavailable
from quorate.service.api.results import WriteResult
from quorate.service.client.async_client import AsyncClient, channel_of
from quorate.service.client.recipes.cron import Schedule
from quorate.service.client.recipes.lock_queue import LockSpec
from quorate.service.client.recipes.scheduled_job import Job, JobRun, Progress, ProgressKey
from quorate.service.client.recipes.wall_clock import WallClock
from quorate.service.client.rpc import session
from quorate.testing import World, simulate
from service.client.helpers import times_out
from service.simulated import ENDPOINTS, NAMES, start_replicas

TTL_S = 1.0
PERIOD_S = 4.0
FAULTS_S = 40.0
WORKERS = ("w1", "w2", "w3")


class Often(Schedule):
    """Due every few seconds, because cron's minutes would be slow to simulate."""

    def after(self, moment: float) -> float:
        return (moment // PERIOD_S + 1) * PERIOD_S

    def latest(self, count: int, after: float, until: float) -> list[float]:
        first = int(after // PERIOD_S) + 1
        last = int(until // PERIOD_S)
        return [number * PERIOD_S for number in range(first, last + 1)][-count:]


def nightly_job(
    store: Any,
    function: Callable[[JobRun], Awaitable[None]],
    *,
    attempts: int,
    catch_up: int = 1,
    ttl_s: float = TTL_S,
    clock: Any = None,
) -> Job:
    """A job that is due every few seconds."""
    return Job(
        "nightly",
        Often("0 3 * * *"),
        function,
        lock=LockSpec(store, "cron/nightly", ttl_s),
        clock=clock or WallClock(store),
        attempts=attempts,
        catch_up=catch_up,
    )


class Office:
    """Workers that run a job, and a record of the runs: (scheduled time, attempt)."""

    ttl_s = TTL_S

    def __init__(self, world: World, attempts: int, catch_up: int = 100) -> None:
        self.started: list[tuple[float, int]] = []
        self.done: list[tuple[float, int]] = []
        self.fails = 0
        self.world = world
        self._attempts = attempts
        self._catch_up = catch_up
        start_replicas(world)
        for name in WORKERS:
            world.host(name).run(self._work)

    async def _work(self) -> None:
        async with AsyncClient(ENDPOINTS, timeout=self.ttl_s) as client:
            job = nightly_job(
                channel_of(client),
                self._nightly,
                attempts=self._attempts,
                catch_up=self._catch_up,
                ttl_s=self.ttl_s,
            )
            await job.run()

    async def _nightly(self, run: JobRun) -> None:
        me = run.scheduled.timestamp(), run.attempt
        self.started.append(me)
        await asyncio.sleep(random.uniform(0, 1))
        if self.fails:
            self.fails -= 1
            raise OSError("no disk")
        self.done.append(me)


@pytest.mark.slow
@simulate(seeds=2)
async def test_a_job_runs_once_for_each_time(world: World) -> None:
    office = Office(world, attempts=3)
    await asyncio.sleep(6 * PERIOD_S)
    slots = [slot for slot, _ in office.started]
    assert len(slots) >= 4
    assert slots == [slots[0] + n * PERIOD_S for n in range(len(slots))]
    assert {attempt for _, attempt in office.started} == {1}


@pytest.mark.slow
@pytest.mark.parametrize("attempts", [1, 1000])
@simulate(seeds=3)
async def test_each_attempt_starts_once_whatever_fails(world: World, attempts: int) -> None:
    office = Office(world, attempts)
    await asyncio.sleep(2 * PERIOD_S)
    first = office.started[0][0]
    for hosts in (WORKERS, NAMES):
        world.random_faults(hosts, FAULTS_S, ["pause", "crash", "isolation"], pause_s=2.0)
    await asyncio.sleep(FAULTS_S + 4 * PERIOD_S)
    assert len(office.started) == len(set(office.started))
    assert all(attempt <= attempts for _, attempt in office.started)
    if attempts > 1:  # each missed time is made up for in the end
        done = {slot for slot, _ in office.done}
        assert done >= {first + n * PERIOD_S for n in range(int(FAULTS_S / PERIOD_S))}


@pytest.mark.slow
@simulate(seeds=3)
async def test_a_job_that_raises_is_retried_and_then_given_up(world: World) -> None:
    office = Office(world, attempts=2)
    office.fails = 3
    await asyncio.sleep(6 * PERIOD_S)
    first = office.started[0][0]
    second = first + PERIOD_S
    assert office.started[:4] == [(first, 1), (first, 2), (second, 1), (second, 2)]
    assert office.done[0] == (second, 2)


class Asking(Office):
    """A job that continues if an answer takes too long."""

    async def _nightly(self, run: JobRun) -> None:
        with contextlib.suppress(TimeoutError):
            await times_out()
        await super()._nightly(run)


@pytest.mark.slow
@simulate(seeds=1)
async def test_a_job_continues_after_a_timeout_in_a_library(world: World) -> None:
    office = Asking(world, attempts=3)
    await asyncio.sleep(5 * PERIOD_S)
    assert len(office.started) >= 4
    assert {attempt for _, attempt in office.started} == {1}


class Unheard(Office):
    """A job that returns just when all replicas hang."""

    async def _nightly(self, run: JobRun) -> None:
        self.started.append((run.scheduled.timestamp(), run.attempt))
        if len(self.started) == 1:
            for name in NAMES:
                self.world.host(name).pause()


@pytest.mark.parametrize("known_s", [session.FORGOTTEN_S, 1.0])
@simulate(seeds=1)
async def test_a_job_that_has_returned_is_not_run_again_after_an_outage(
    world: World, monkeypatch: pytest.MonkeyPatch, known_s: float
) -> None:
    """This holds whether or not the service still knows the outcome of a write afterwards."""
    monkeypatch.setattr(session, "FORGOTTEN_S", known_s)
    office = Unheard(world, attempts=3)
    while not office.started:
        await asyncio.sleep(0.1)
    await asyncio.sleep(3 * TTL_S)
    for name in NAMES:
        world.host(name).resume()
    await asyncio.sleep(PERIOD_S)
    assert {attempt for _, attempt in office.started} == {1}


class Unreached(Office):
    """A job that returns when its client has given up the leader, but still has the lock."""

    ttl_s = 6.0

    async def _nightly(self, run: JobRun) -> None:
        self.started.append((run.scheduled.timestamp(), run.attempt))
        if len(self.started) == 1:
            for name in NAMES:
                self.world.host(name).pause()
            await asyncio.sleep(3.5)


@simulate(seeds=1)
async def test_the_lock_of_a_job_is_not_released_before_it_is_recorded_as_done(
    world: World,
) -> None:
    """The record timed out, and was not tried again before the replicas were back."""
    office = Unreached(world, attempts=3)
    while not office.started:
        await asyncio.sleep(0.1)
    await asyncio.sleep(3.5 + office.ttl_s + 0.2)
    for name in NAMES:
        world.host(name).resume()
    await asyncio.sleep(PERIOD_S)
    assert {attempt for _, attempt in office.started} == {1}


class Store:
    """A store with one key, which cannot be written while the service is `away`."""

    closed = False
    away = False

    def __init__(self, progress: Progress) -> None:
        self.value = msgspec.json.encode(progress)

    async def get(self, key: bytes) -> Item:
        return Item(key, self.value, 1, 1, 1)

    async def compare_and_set(
        self, key: bytes, expected: bytes | None, value: bytes, timeout: float
    ) -> WriteResult:
        if self.away:
            raise Unavailable("no leader")
        if expected != self.value:
            return WriteResult(False)
        self.value = value
        return WriteResult(True, 1)


@simulate(seeds=1)
async def test_a_late_record_does_not_replace_a_newer_one(world: World) -> None:
    store = Store(Progress(time.time() - PERIOD_S, 1, done=True))
    record = ProgressKey(cast("Any", store), "nightly")

    async def function(_: JobRun) -> None:
        store.away = True

    job = nightly_job(store, function, attempts=3)
    working = asyncio.create_task(job._run_next_due(record, mock.Mock()))
    await asyncio.sleep(0.1)
    working.cancel()  # as when the lock is lost
    others = store.value = msgspec.json.encode(Progress(time.time(), 1, done=False))
    await record.load()
    store.away = False
    await asyncio.sleep(3)
    assert store.value == others, world.now


@pytest.mark.slow
@simulate(seeds=3)
async def test_missed_times_are_made_up_for_up_to_the_limit(world: World) -> None:
    office = Office(world, attempts=3, catch_up=2)
    await asyncio.sleep(2 * PERIOD_S)
    for name in WORKERS:
        world.host(name).crash()
    before = len(office.started)
    await asyncio.sleep(10 * PERIOD_S)
    for name in WORKERS:
        world.host(name).restart()
    await asyncio.sleep(PERIOD_S * 0.9)
    made_up = [slot for slot, attempt in office.started[before:] if attempt == 1]
    assert len(made_up) in (2, 3)  # another time may have become due
    assert made_up == [made_up[0] + n * PERIOD_S for n in range(len(made_up))]


@pytest.mark.slow
@simulate(seeds=2)
async def test_a_clock_that_is_far_ahead_has_no_effect(world: World) -> None:
    office = Office(world, attempts=3)
    await asyncio.sleep(2 * PERIOD_S)
    world.host("w1").clocks.jump(1e6)
    await asyncio.sleep(4 * PERIOD_S)
    for name in ("w2", "w3"):
        world.host(name).pause()
    await asyncio.sleep(4 * PERIOD_S)
    slots = sorted({slot for slot, _ in office.started})
    assert len(slots) >= 9
    assert slots == [slots[0] + n * PERIOD_S for n in range(len(slots))]


@pytest.mark.slow
@pytest.mark.parametrize("runs", [False, True])
@simulate(seeds=1)
async def test_the_only_worker_runs_on_time_although_its_clock_is_late(
    world: World, runs: bool
) -> None:
    """The clock is set while the worker runs, or before it starts."""
    office = Office(world, attempts=3)
    await asyncio.sleep(2.5 * PERIOD_S)
    for name in WORKERS[runs:]:
        world.host(name).crash()
    before = len(office.started)
    world.host("w1").clocks.jump(-3600)
    if not runs:
        world.host("w1").restart()
    await asyncio.sleep(4 * PERIOD_S)
    assert len(office.started) - before >= 3


@pytest.mark.slow
@pytest.mark.parametrize("ahead_s", [1e6, 7200.0])
@simulate(seeds=2)
async def test_a_job_continues_after_all_clocks_were_far_ahead_and_then_corrected(
    world: World, ahead_s: float
) -> None:
    office = Office(world, attempts=3, catch_up=1)
    for seconds in (ahead_s, -ahead_s):
        await asyncio.sleep(2.4 * PERIOD_S)  # workers are waiting when the clocks are set
        for name in (*WORKERS, *NAMES):
            world.host(name).clocks.jump(seconds)
    before = len(office.started)
    await asyncio.sleep(60)
    assert len(office.started) - before > 5
    assert len(office.started) == len(set(office.started))


@pytest.mark.slow
@pytest.mark.parametrize("attempts", [1, 3])
@simulate(seeds=1)
async def test_no_run_is_repeated_after_all_clocks_were_wrong_for_a_while(
    world: World, attempts: int
) -> None:
    """With one attempt, the workers are killed during a run, which must not start again."""
    office = Office(world, attempts, catch_up=1)
    while not (office.started if attempts == 1 else office.done):
        await asyncio.sleep(0.1)
    for seconds in (-1e6, 1e6):
        for name in (*WORKERS, *NAMES):
            world.host(name).clocks.jump(seconds)
        for name in WORKERS:
            world.host(name).crash()
            world.host(name).restart()
        await asyncio.sleep(PERIOD_S / 4)
    await asyncio.sleep(2 * PERIOD_S)
    assert len(office.started) >= 3
    assert len(office.started) == len(set(office.started))


@pytest.mark.slow
@simulate(seeds=1)
async def test_a_run_has_its_scheduled_time_and_an_id(world: World) -> None:
    start_replicas(world)
    client = AsyncClient(ENDPOINTS, timeout=TTL_S)
    runs = list[JobRun]()

    @client.cron("*/1 * * * *", tz="Europe/Berlin")
    async def report(run: JobRun) -> None:
        runs.append(run)

    world.host("w1").run(partial(_run, client))
    await asyncio.sleep(130)
    first, second, *_ = runs
    assert second.scheduled - first.scheduled == timedelta(minutes=1)
    assert f"{first.scheduled:%S %z}" == "00 +0100"
    assert first.id == f"report/{first.scheduled - timedelta(hours=1):%Y-%m-%dT%H:%M}Z" != second.id
    assert first.name == "cron/report"


async def _run(client: AsyncClient) -> None:
    async with client:
        await client.run()


def test_a_time_that_becomes_due_while_the_clock_is_checked_is_not_skipped() -> None:
    async def body() -> None:
        waits = asyncio.get_running_loop().create_future()

        async def sleep_until(moment: float) -> None:
            waits.set_result(moment)
            await asyncio.Event().wait()

        clock = mock.Mock(spec=WallClock, sleep_until=sleep_until)
        clock.now.side_effect = itertools.count(2 * PERIOD_S - 0.3, 0.2)
        store = Store(Progress(PERIOD_S, 1, done=True))
        job = nightly_job(store, mock.AsyncMock(), attempts=1, clock=clock)
        running = asyncio.create_task(job.run())
        assert await waits == 2 * PERIOD_S
        running.cancel()

    asyncio.run(body())
