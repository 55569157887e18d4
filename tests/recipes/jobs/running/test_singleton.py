"""A function that runs in one of many workers, on simulated hosts that fail."""

import asyncio
import itertools
import time
from collections.abc import Callable
from typing import Any
from unittest import mock

import pytest

from quorate import HealthReason, JobKind, LockLost, RunOutcome, SingletonRun
from quorate.client.async_client import AsyncClient
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.fleet.versions import JobVersions
from quorate.recipes.jobs.hooks import Hooks
from quorate.recipes.jobs.running import worker as worker_module
from quorate.recipes.jobs.running.singleton import Singleton
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.storage.state import BACKOFF_MAX_S, Attempt, Definition, DueRun, JobState
from quorate.store.api.errors import Unavailable
from support.client.helpers import logged_problems, times_out
from support.recipes.jobs.memory_store import MemoryStore
from support.simulator import Host, World, simulate
from support.system.simulated import ENDPOINTS, NAMES, start_replicas

TTL_S = 2.0
BEAT_S = 0.05
NOTICE_S = 0.3
"""How soon a resumed worker is cancelled."""

Work = Callable[[SingletonRun], object]


async def worker(work: Work, ttl: float = TTL_S) -> None:
    """The program of each worker."""
    client = AsyncClient(ENDPOINTS, timeout=TTL_S)
    client.singleton("mailer", ttl=ttl)(work)
    async with client:
        await client.run()


class Workers:
    """Three workers, one of which records heartbeats."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.beats: list[tuple[float, str]] = []
        self.cancelled: list[str] = []
        start_replicas(world)
        for name in ("w1", "w2", "w3"):
            world.host(name).run(worker, self.work_on(name))

    def work_on(self, name: str) -> Work:
        async def mailer(lock: SingletonRun) -> None:
            try:
                while True:
                    self.beats.append((self._world.now, name))
                    await asyncio.sleep(BEAT_S)
            except asyncio.CancelledError:
                self.cancelled.append(name)
                raise

        return mailer

    async def leader(self) -> Host:
        """The host that records heartbeats, once there is one."""
        while not self.beats or self.beats[-1][0] < self._world.now - 2 * BEAT_S:
            await asyncio.sleep(BEAT_S)
        return self._world.host(self.beats[-1][1])

    def who_beat(self, since_s: float) -> set[str]:
        return {name for at_s, name in self.beats if at_s > since_s}


STRIKES: dict[str, tuple[Callable[[Host], None], Callable[[Host], None]]] = {
    "pause": (Host.pause, Host.resume),
    "crash": (Host.crash, Host.restart),
    "isolation": (Host.isolate, Host.heal),
}


@pytest.mark.parametrize("strike", STRIKES)
@simulate(seeds=3)
async def test_another_worker_takes_over_within_the_ttl(world: World, strike: str) -> None:
    begin, end = STRIKES[strike]
    workers = Workers(world)
    former = await workers.leader()
    await asyncio.sleep(1)
    struck_s = world.now
    begin(former)
    await asyncio.sleep(TTL_S + 0.5)
    first_s = min(at_s for at_s, name in workers.beats if name != former.name)
    assert struck_s < first_s < struck_s + TTL_S + 0.2
    end(former)
    await asyncio.sleep(NOTICE_S)
    noticed_s = world.now
    await asyncio.sleep(2 * TTL_S)
    (successor,) = workers.who_beat(noticed_s)
    assert successor != former.name
    assert workers.cancelled == ([] if strike == "crash" else [former.name])


@simulate(seeds=3)
async def test_a_function_that_raises_is_restarted_after_growing_pauses(world: World) -> None:
    start_replicas(world)
    starts: list[float] = []

    async def fails(lock: SingletonRun) -> None:
        starts.append(world.now)
        raise OSError("no mail server")

    world.host("w1").run(worker, fails)
    await asyncio.sleep(40)
    pauses = [after - before for before, after in itertools.pairwise(starts)]
    assert len(pauses) >= 4
    assert all(2**n / 2 <= pause < 2**n + 0.5 for n, pause in enumerate(pauses))


@simulate(seeds=1)
async def test_a_function_that_can_never_write_its_result_is_not_restarted_at_once(
    world: World,
) -> None:
    """Otherwise, it would send its mail twice a second, forever."""
    start_replicas(world)
    starts: list[float] = []

    async def sends(lock: SingletonRun) -> None:
        starts.append(world.now)
        raise Unavailable("the store is full: delete something first")

    world.host("w1").run(worker, sends)
    await asyncio.sleep(20)
    assert 2 < len(starts) < 8


@simulate(seeds=1)
async def test_a_function_that_finds_its_lock_lost_queues_again_without_a_backoff(
    world: World,
) -> None:
    start_replicas(world)
    starts: list[float] = []

    async def checks(lock: SingletonRun) -> None:
        starts.append(world.now)
        if len(starts) == 1:
            await lock._contender.release()
        lock.check()

    with logged_problems() as problems:
        world.host("w1").run(worker, checks)
        await asyncio.sleep(10)
    assert len(starts) == 2
    assert [problem.reason for problem in problems] == [HealthReason.LOCK_LOST]


@simulate(seeds=1)
async def test_a_function_that_awaits_a_cancelled_future_is_restarted(world: World) -> None:
    """The error is the same as for a cancelled task, but the worker was not cancelled."""
    start_replicas(world)
    starts: list[float] = []

    async def waits(lock: SingletonRun) -> None:
        starts.append(world.now)
        news = asyncio.get_running_loop().create_future()
        news.cancel()
        await news

    world.host("w1").run(worker, waits)
    await asyncio.sleep(10)
    assert len(starts) > 1


@simulate(seeds=1)
async def test_a_function_is_restarted_after_a_timeout_in_a_library(world: World) -> None:
    start_replicas(world)
    starts: list[float] = []

    async def asks(lock: SingletonRun) -> None:
        starts.append(world.now)
        await times_out()

    world.host("w1").run(worker, asks)
    await asyncio.sleep(10)
    assert len(starts) > 1


@pytest.mark.parametrize(("ttl", "outage_s"), [(10.0, 20), (TTL_S, 2.5)])
@simulate(seeds=2)
async def test_a_function_that_returned_runs_in_no_other_worker(
    world: World, ttl: float, outage_s: float
) -> None:
    start_replicas(world)
    starts: list[str] = []

    def once(name: str) -> Work:
        async def migrate(lock: SingletonRun) -> None:
            starts.append(name)

        return migrate

    for name in ("w1", "w2"):
        world.host(name).run(worker, once(name), ttl)
    await asyncio.sleep(20)
    assert len(starts) == 1
    for replica in NAMES:
        world.host(replica).pause()
    await asyncio.sleep(outage_s)
    for replica in NAMES:
        world.host(replica).resume()
    await asyncio.sleep(20)
    assert len(starts) == 1, "it ran again after an outage"
    world.host(starts[0]).crash()
    await asyncio.sleep(20)
    assert len(set(starts)) == 2


@simulate(seeds=1)
async def test_a_function_that_blocks_for_three_times_its_ttl_keeps_its_lock(world: World) -> None:
    start_replicas(world)
    starts: list[float] = []

    def blocks(run: SingletonRun) -> None:
        starts.append(world.now)
        time.sleep(3 * TTL_S)

    for name in ("w1", "w2"):
        world.host(name).run(worker, blocks)
    await asyncio.sleep(4 * TTL_S)
    assert len(starts) == 1


TOKEN = 5
DURATION_S = 100


class Scripted:
    """One worker of a singleton, with a store, a watch and a lock that the test controls.

    Attributes:
        runs: The argument of each call. A call takes DURATION_S.
        error: What the function raises at its end, if anything.
        task: The worker's current iteration, which covers one hold of the lock.
    """

    def __init__(self, **fields: Any) -> None:
        self.runs: list[SingletonRun] = []
        self.error: Exception | None = None
        self.on_failure = mock.Mock()
        definition = Definition(JobKind.SINGLETON)
        self.store: Any = MemoryStore(JobState("job", definition, 1, 0.0, 0.0, **fields))
        self.lock = mock.Mock(token=TOKEN, acquire=mock.AsyncMock(), release=mock.AsyncMock())
        self.lock.lease.expired = asyncio.Event()
        version = Version("program", "job", definition)
        self.versions = JobVersions(self.store.repository, version, Roster(""))
        self.placement = mock.Mock(versions=self.versions, wait_for_turn=mock.AsyncMock())
        self.placement.is_held_by_another.return_value = False
        spec = JobSpec.checked(
            self.store, "job", definition, self._function, TTL_S, self.on_failure, False
        )
        self.worker = worker_module.Worker(spec, mock.Mock(now=time.time), Hooks(), self.placement)
        self._singleton = Singleton(self.worker)
        self.update_view()

    @property
    def outcomes(self) -> list[tuple[RunOutcome, str]]:
        return [(record.outcome, record.reason) for record in self.store.records]

    def update_view(self) -> None:
        self.versions.stored_state = self.store.state
        self.versions.notify()

    async def change(self, change: Callable[[JobState], object]) -> None:
        await self.store.repository.update(change)
        self.update_view()
        await asyncio.sleep(0.1)

    async def run_for(self, seconds: float) -> None:
        """Begin an iteration, and leave it running."""
        with mock.patch.object(worker_module, "Contender", return_value=self.lock):
            self.task = asyncio.create_task(self._singleton.run_once())
            await asyncio.sleep(seconds)

    async def _function(self, run: SingletonRun) -> None:
        self.runs.append(run)
        await asyncio.sleep(DURATION_S)
        if self.error is not None:
            raise self.error


def pause(state: JobState) -> None:
    state.set_paused(True, time.time())


def trigger(state: JobState) -> None:
    state.trigger("manual", time.time())


@pytest.mark.parametrize(
    "change", [pause, lambda state: state.redefine(Definition(JobKind.SCHEDULE), 2, 0)]
)
@simulate(seeds=1)
async def test_the_stored_state_decides_on_a_start_and_not_the_view(
    world: World, change: Callable[[JobState], None]
) -> None:
    job = Scripted()
    await job.store.repository.update(change)
    job.lock.acquire.side_effect = job.update_view
    await job.run_for(1)
    assert (job.runs, job.outcomes, job.task.result()) == ([], [], None)
    await job.run_for(1)
    assert (job.lock.acquire.call_count, job.task.done()) == (1, False)


@simulate(seeds=1)
async def test_a_former_holder_does_not_start_beside_its_successor(world: World) -> None:
    job = Scripted(runs=[DueRun(0, started=0, attempt=Attempt(TOKEN + 1, "successor", 0))])
    await job.run_for(1)
    assert (job.runs, isinstance(job.task.exception(), LockLost)) == ([], True)


@pytest.mark.parametrize(
    ("token", "is_refunded", "outcomes"),
    [(TOKEN - 1, False, ["failed"]), (TOKEN - 1, True, ["done"]), (TOKEN, False, [])],
    ids=["dead worker", "graceful shutdown", "own start without a response"],
)
@simulate(seeds=1)
async def test_a_start_closes_the_run_of_a_former_holder(
    world: World, token: int, is_refunded: bool, outcomes: list[str]
) -> None:
    job = Scripted(
        runs=[DueRun(0, started=0, attempt=Attempt(token, "", 0), is_refunded=is_refunded)]
    )
    await job.run_for(1)
    assert [outcome for outcome, _ in job.outcomes] == outcomes
    assert [run.attempt.token for run in job.store.state.runs] == [TOKEN]
    assert len(job.runs) == 1


@simulate(seeds=1)
async def test_a_worker_queues_only_when_it_is_its_turn(world: World) -> None:
    job = Scripted()
    job.placement.wait_for_turn.side_effect = [False, True]
    await job.run_for(1)
    assert (job.placement.wait_for_turn.call_count, len(job.runs)) == (2, 1)


@simulate(seeds=1)
async def test_a_function_that_has_returned_starts_again_only_for_a_later_trigger(
    world: World,
) -> None:
    """When the function returns, the watch still shows the trigger that came while it ran."""
    job = Scripted(is_restart_due=True)
    await job.run_for(1)
    assert not job.store.state.is_restart_due
    await job.change(lambda state: state.trigger("while it runs", 0))
    await asyncio.sleep(DURATION_S)
    await job.change(lambda _: None)
    assert (job.outcomes, job.task.done()) == ([(RunOutcome.DONE, "")], False)
    assert job.placement.take.call_count == 2  # at the start, and after the return
    job.runs.clear()  # so the function has left nothing behind
    job.lock.lease.expired.set()
    await job.task
    job.lock.lease.expired.clear()
    await job.run_for(1)  # it gets the lock back ahead of the other workers
    assert (len(job.runs), job.placement.wait_for_turn.call_count) == (0, 1)
    await job.change(trigger)
    await job.run_for(1)
    assert len(job.runs) == 1


@simulate(seeds=1)
async def test_a_failure_after_a_long_run_is_reported_and_has_the_shortest_backoff(
    world: World,
) -> None:
    job = Scripted(failures=5)
    job.error = OSError("no mail server")
    await job.run_for(BACKOFF_MAX_S - 1)
    assert job.store.state.failures == 5
    await asyncio.wait_for(job.task, DURATION_S)
    assert job.outcomes == [(RunOutcome.FAILED, "OSError: no mail server")]
    assert job.store.state.retry_at - time.time() == pytest.approx(1, abs=0.1)
    job.on_failure.assert_called_once_with(job.runs[0], job.error)
    job.placement.pass_on.assert_called_once()


@simulate(seeds=1)
async def test_a_trigger_ends_the_backoff(world: World) -> None:
    job = Scripted(failures=9, retry_at=time.time() + 60)
    await job.run_for(30)
    assert not job.runs
    await job.change(trigger)
    assert job.runs


@pytest.mark.parametrize("end", ["is cancelled", "raises", "returns"])
@simulate(seeds=1)
async def test_a_return_or_an_error_is_recorded_after_the_lock_is_lost(
    world: World, end: str
) -> None:
    job = Scripted()
    job.error = OSError() if end == "raises" else None
    await job.run_for(1)
    job.lock.held, job.lock.spec = False, job.worker.spec.lock
    if end == "is cancelled":
        job.lock.lease.expired.set()
    await asyncio.sleep(DURATION_S)
    if end == "returns":
        assert job.outcomes == [(RunOutcome.DONE, "")]
    else:
        outcomes = [(RunOutcome.FAILED, "OSError")] if end == "raises" else []
        assert (job.outcomes, isinstance(job.task.exception(), LockLost)) == (outcomes, True)


@simulate(seeds=1)
async def test_a_function_that_returns_because_its_lock_is_lost_is_not_done(world: World) -> None:
    job = Scripted()
    await job.run_for(1)
    job.lock.held = False
    assert job.runs[0].should_stop
    await asyncio.sleep(DURATION_S)
    assert (job.outcomes, isinstance(job.task.exception(), LockLost)) == ([], True)


@pytest.mark.parametrize("polls", [False, True])
@simulate(seeds=1)
async def test_a_pause_cancels_a_coroutine_at_once_or_after_a_ttl_if_it_polls(
    world: World, polls: bool
) -> None:
    job = Scripted()
    await job.run_for(1)
    assert not (polls and job.runs[0].should_stop)
    await job.change(pause)
    assert (job.runs[0].should_stop, job.task.done()) == (True, not polls)
    await asyncio.wait_for(job.task, TTL_S)
    assert job.outcomes == [(RunOutcome.DONE, StopReason.PAUSED.value)]
    assert (job.placement.take.call_count, job.store.state.retry_at) == (1, 0)


@simulate(seeds=1)
async def test_a_coroutine_that_never_polls_gets_no_grace_period(world: World) -> None:
    job = Scripted()
    await job.run_for(1)
    job.worker.stopping.set()
    await asyncio.wait_for(job.task, 0.1)
    assert job.outcomes == [(RunOutcome.DONE, StopReason.SHUTDOWN.value)]


@simulate(seeds=1)
async def test_a_worker_that_leaves_the_queue_starts_nothing(world: World) -> None:
    job = Scripted()
    job.lock.token = 0
    await job.run_for(1)
    assert (job.runs, job.task.result()) == ([], None)
