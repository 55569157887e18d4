"""One worker of a scheduled job, with a store and a lock that the test controls."""

import asyncio
import contextlib
import gc
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import (
    JobKind,
    JobRun,
    LockLost,
    PermissionDenied,
    RunOutcome,
    StoreFull,
    Unavailable,
)
from quorate._util.tasks import first_of
from quorate.recipes.jobs.hooks import Hooks
from quorate.recipes.jobs.running import worker as worker_module
from quorate.recipes.jobs.running.reporter import HOOK_MAX_S
from quorate.recipes.jobs.running.scheduled_job import ScheduledJob
from quorate.recipes.jobs.running.supervisor import JobSupervisor
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.storage.repository import JobRepository
from quorate.recipes.jobs.storage.state import Attempt, Definition, DueRun, JobState
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.locks.lock_queue import Contender
from quorate.recipes.locks.queue_inspection import evict_holders
from support.recipes.jobs.memory_store import MemoryStore
from support.recipes.jobs.office import PERIOD_S, TTL_S, Office
from support.simulator import World, simulate
from support.waiting import HANG_S, eventually

SCRIPTED_PERIOD_S = 700  # the first scheduled time comes 400 s after the start of a simulation
TOKEN = 5


@pytest.fixture
def _scripted_lock() -> Iterator[None]:
    with mock.patch.object(worker_module, "Contender", lambda spec: spec.core.contender):
        yield


class Job:
    """A job with one run that is due now. It also plays the worker's view of the job's versions.

    Attributes:
        duration_s: How long the function takes.
        error: What the function raises at its end, if anything.
        cleanup_s: How long the function takes to end once it is cancelled.
        events: "started", "cancelled" and "ended", as they happen to the function.
        failures: The errors that `on_failure` was given.
    """

    def __init__(
        self,
        *,
        run: DueRun | None = None,
        hook_s: float = 1,
        run_at_start: bool = False,
        **options: Any,
    ) -> None:
        self.duration_s, self.cleanup_s = 10.0, 0.0
        self.error: Exception | None = None
        self.events: list[str] = []
        self.failures: list[BaseException] = []
        self.changed = asyncio.Event()
        self.has_rival = False
        self.is_active = mock.Mock(return_value=True)
        self.supervisor = JobSupervisor()
        self._hook_s = hook_s
        now = time.time()
        definition = Definition(JobKind.SCHEDULE, interval_s=SCRIPTED_PERIOD_S, **options)
        self.store: Any = MemoryStore(
            JobState("job", definition, 1, now, now, runs=[run or DueRun(now)])
        )
        self.lock = self.store.contender = mock.Mock(token=TOKEN, held=True)
        self.lock.acquire = mock.AsyncMock(side_effect=self._round_trip)
        self.lock.release = mock.AsyncMock()
        self.lock.lease.expired = asyncio.Event()
        self.clock = mock.Mock(now=time.time, synchronize=mock.AsyncMock())
        self.clock.sleep_until = lambda moment: asyncio.sleep(moment - time.time() + 0.001)
        spec = JobSpec.checked(
            self.store, "job", definition, self._function, 5, self._on_failure, run_at_start
        )
        self.repository = self.store.repository
        self.placement = mock.Mock(versions=self, wait_for_turn=mock.AsyncMock(return_value=True))
        self.placement.is_held_by_another.return_value = False
        self.placement.least_wait_s.return_value = 0.0
        self.worker: Any = Worker(spec, self.clock, Hooks(), self.placement)
        self.run_once = ScheduledJob(self.worker).run_once

    @property
    def state(self) -> JobState:
        state: JobState = self.store.state
        return state

    @property
    def outcomes(self) -> list[RunOutcome]:
        return [record.outcome for record in self.store.records]

    async def started(self) -> Job:
        self.worker.start(self.run_once, self.supervisor)
        await asyncio.sleep(1)
        return self

    async def wait_until(self, condition: Callable[[JobState], bool]) -> None:
        while not condition(self.state):
            await self.changed.wait()

    async def _round_trip(self) -> None:
        await asyncio.sleep(0.01)

    async def _function(self, run: JobRun) -> None:
        self.events.append("started")
        try:
            await asyncio.sleep(self.duration_s)
        except asyncio.CancelledError:
            self.events.append("cancelled")
            await asyncio.sleep(self.cleanup_s)
            raise
        finally:
            self.events.append("ended")
        if self.error is not None:
            raise self.error

    async def _on_failure(self, run: JobRun, error: BaseException) -> None:
        await asyncio.sleep(self._hook_s)
        self.failures.append(error)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_is_recorded_and_the_worker_waits_for_the_next_without_the_lock(
    world: World,
) -> None:
    job = await Job().started()
    assert job.state.runs[0].attempt is not None
    assert not job.state.runs[0].attempt.is_overdue
    await asyncio.sleep(20)
    assert (job.events, job.outcomes) == (["started", "ended"], [RunOutcome.DONE])
    assert (job.lock.acquire.call_count, job.lock.release.call_count) == (1, 1)
    assert job.clock.synchronize.call_count == 2  # at the start, and before the attempt
    commits = job.store.commits
    job.lock.lease.expired.set()  # nothing watches the former hold
    await job.worker.stop(grace_s=60)
    assert world.now < 22
    assert (job.store.commits, len(asyncio.all_tasks())) == (commits, 1)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_whose_definition_is_not_active_starts_nothing(world: World) -> None:
    job = Job()
    job.is_active.return_value = False
    await job.run_once()
    assert job.events == []


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_that_is_stopped_before_it_takes_a_run_starts_nothing(world: World) -> None:
    job = Job()

    async def synchronize(**_: object) -> None:
        await asyncio.sleep(0.6)

    job.clock.synchronize.side_effect = synchronize
    await job.started()
    await job.worker.stop(grace_s=60)
    assert (job.events, job.state.runs[0].started) == ([], None)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_that_is_stopped_while_it_takes_a_run_gives_the_attempt_back(
    world: World,
) -> None:
    job = Job()
    commit = job.store.commit

    async def slow_commit(*arguments: Any, **options: Any) -> Any:
        await asyncio.sleep(2)
        return await commit(*arguments, **options)

    job.store.commit = slow_commit
    await job.started()
    await job.worker.stop(grace_s=60)
    assert (job.events, job.state.runs[0].attempts) == ([], 0)
    assert not job.store.health.snapshot().problems


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_refund_that_the_store_rejects_does_not_disturb_the_shutdown(world: World) -> None:
    """The store is full when the grace period begins, and has room when the call ends 9 s later."""
    job = await Job().started()
    errors: list[object] = []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: errors.append(context))
    with mock.patch.object(job.store, "commit", side_effect=StoreFull("it is full")) as commit:
        stopping = asyncio.create_task(job.worker.stop(grace_s=60))
        await asyncio.sleep(1)
        commit.assert_awaited_once()
        commit.side_effect = None  # the exception's traceback would keep a failed task alive
    await stopping
    gc.collect()  # asyncio reports the exception of a task when it collects the task
    assert (job.outcomes, errors) == ([RunOutcome.DONE], [])


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_start_whose_response_was_lost_is_not_repeated(world: World) -> None:
    """Another change came after it, so the worker cannot recognize the state that it wrote."""
    job = Job(run=DueRun(0, started=0, attempts=1, attempt=Attempt(TOKEN, "this worker", 0)))
    await job.run_once()
    assert job.outcomes == [RunOutcome.DONE]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_the_last_attempt_of_a_dead_worker_fails_the_run(world: World) -> None:
    job = Job(run=DueRun(0, started=0, attempts=1, attempt=Attempt(TOKEN - 1, "dead", 0)))
    await job.run_once()
    assert (job.events, job.outcomes) == ([], [RunOutcome.FAILED])
    assert list(map(type, job.failures)) == [LockLost]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_planned_retry_takes_place_under_a_definition_with_fewer_attempts(
    world: World,
) -> None:
    """Another release has failed three of its eight attempts. This one allows only one."""
    job = Job(run=DueRun(0, started=0, attempts=3, error="OSError"), attempts=1)
    await job.run_once()
    assert job.outcomes == [RunOutcome.DONE]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_with_an_outdated_view_respects_the_backoff(world: World) -> None:
    job = Job()

    async def another_worker_fails(**_: object) -> None:
        if job.lock.acquire.called:
            await job.store.repository.update(lambda it: setattr(it, "retry_at", time.time() + 9))

    job.clock.synchronize.side_effect = another_worker_fails
    await job.run_once()
    assert job.events == []


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_that_is_too_late_is_skipped(world: World) -> None:
    job = Job(run=DueRun(0), max_delay_s=1)
    await job.run_once()
    assert (job.events, job.outcomes) == ([], [RunOutcome.SKIPPED])


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_on_failure_is_called_after_each_attempt(world: World) -> None:
    job = Job(attempts=2)
    job.error = ValueError()
    await job.run_once()
    assert (job.outcomes, job.failures) == ([], [job.error])
    await job.run_once()
    assert (job.outcomes, job.failures) == ([RunOutcome.FAILED], 2 * [job.error])


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_is_cancelled_at_its_time_limit_and_so_is_a_slow_on_failure(
    world: World,
) -> None:
    job = Job(time_limit_s=5, hook_s=HOOK_MAX_S + 1)
    job.cleanup_s = 2
    running = asyncio.create_task(job.run_once())
    await asyncio.sleep(4)
    assert job.events == ["started"]
    await asyncio.sleep(2)
    attempt = job.state.runs[0].attempt
    assert attempt is not None
    assert attempt.is_overdue
    await running
    await asyncio.sleep(2)
    assert (job.events[1], job.outcomes, job.failures) == ("cancelled", [RunOutcome.FAILED], [])


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_that_loses_its_lock_is_cancelled_and_not_recorded(world: World) -> None:
    job = Job()
    running = asyncio.create_task(job.run_once())
    await asyncio.sleep(1)
    job.lock.lease.expired.set()
    await running
    assert (job.events, job.outcomes) == (["started", "cancelled", "ended"], [])


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_former_holder_does_not_finish_the_attempt_of_its_successor(world: World) -> None:
    job = Job()
    running = asyncio.create_task(job.run_once())
    await asyncio.sleep(1)
    successor = Attempt(TOKEN + 1, "successor", 0)
    await job.store.repository.update(lambda state: state.begin(state.runs[0], successor))
    await running
    assert (job.outcomes, job.state.runs[0].attempt) == ([], successor)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_stop_refunds_the_attempt_before_the_grace_period_ends(world: World) -> None:
    job = await Job().started()
    job.cleanup_s = 1
    stopping = asyncio.create_task(job.worker.stop(grace_s=5))
    await asyncio.sleep(1)
    assert (job.events, job.state.runs[0].attempts) == (["started"], 0)
    await stopping
    assert (job.events, job.outcomes) == (["started", "cancelled", "ended"], [])
    job.lock.release.assert_called_once()


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_stop_does_not_refund_an_attempt_that_has_exceeded_its_time_limit(
    world: World,
) -> None:
    job = Job(time_limit_s=0.5)
    job.cleanup_s = 5
    await job.started()
    stopping = asyncio.create_task(job.worker.stop(grace_s=60))
    await asyncio.sleep(1)
    assert job.state.runs[0].attempts == 1
    await stopping


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_stop_during_an_outage_ends_the_worker_after_a_timeout(world: World) -> None:
    job = await Job().started()
    job.store.get = mock.AsyncMock(side_effect=Unavailable("no leader"))
    await job.worker.stop(grace_s=0)
    await asyncio.sleep(1)
    assert len(asyncio.all_tasks()) == 1


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_cancelled_worker_keeps_the_lock_until_its_coroutine_has_ended(
    world: World,
) -> None:
    job = Job()
    job.cleanup_s = 2
    running = asyncio.create_task(job.run_once())
    await asyncio.sleep(1)
    running.cancel()
    await asyncio.sleep(1)
    assert (job.events, job.lock.release.called) == (["started", "cancelled"], False)
    await asyncio.sleep(2)
    assert (running.cancelled(), job.lock.release.called) == (True, True)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_denied_permission_is_reported_once(world: World) -> None:
    job = Job()
    job.lock.acquire.side_effect = denied = PermissionDenied("revoked")
    await job.started()
    await job.supervisor.spawn(job.run_once, mock.Mock(), "cannot run")
    assert job.supervisor.denial.result() is denied
    await job.worker._working


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_first_of_raises_the_first_error_and_cancels_the_others(world: World) -> None:
    with pytest.raises(LockLost):
        await first_of(asyncio.sleep(60), mock.AsyncMock(side_effect=LockLost("lost"))())
    await asyncio.sleep(0.1)
    assert len(asyncio.all_tasks()) == 1


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_that_finishes_within_the_grace_period_is_done(world: World) -> None:
    job = await Job().started()
    await job.worker.stop(grace_s=60)
    assert job.outcomes == [RunOutcome.DONE]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_waits_for_the_state_and_then_queues_the_times_that_are_due(
    world: World,
) -> None:
    job = Job()

    def go_back(state: JobState) -> None:
        state.runs.clear()
        state.cursor -= SCRIPTED_PERIOD_S

    await job.store.repository.update(go_back)
    with mock.patch.object(Job, "state", None):
        running = asyncio.create_task(job.run_once())
        await asyncio.sleep(1)
    job.changed.set()
    job.changed.clear()
    await running
    assert job.outcomes == [RunOutcome.DONE]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_without_a_time_limit_is_overdue_but_not_cancelled_at_the_next_time(
    world: World,
) -> None:
    job = Job()
    job.duration_s = 2 * SCRIPTED_PERIOD_S
    await job.started()
    await asyncio.sleep(SCRIPTED_PERIOD_S)
    attempt = job.state.runs[0].attempt
    assert attempt is not None
    assert (attempt.is_overdue, job.events) == (True, ["started"])


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_nothing_watches_a_run_after_its_end(world: World) -> None:
    await Job().run_once()
    await asyncio.sleep(1)
    assert len(asyncio.all_tasks()) == 1


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_stop_does_not_wait_for_a_thread_beyond_the_grace_period_or_free_its_lock(
    world: World,
) -> None:
    job = await Job().started()
    job.worker._holds[0].call.is_in_thread = True
    await job.worker.stop(grace_s=1)
    assert world.now < 3
    job.worker._working.cancel()  # as when the event loop shuts down
    await asyncio.sleep(0.1)
    assert (job.worker._working.done(), job.lock.release.called) == (True, False)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_carries_on_after_an_error_of_the_service(world: World) -> None:
    job = Job()
    job.lock.acquire.side_effect = [Unavailable("no leader"), None]
    await job.started()
    await asyncio.sleep(30)
    assert job.outcomes == [RunOutcome.DONE]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_run_at_start_requests_one_run_once_the_job_has_a_state(world: World) -> None:
    job = Job(run_at_start=True)
    await job.store.repository.update(lambda state: state.runs.clear())
    with mock.patch.object(job, "wait_until", wraps=job.wait_until) as wait_until:
        await job.started()
    assert wait_until.await_count == 2  # for the state, and in the lock's queue
    await job.store.repository.update(lambda state: setattr(state, "start_requested", 0.0))
    await asyncio.sleep(30)
    assert [record.triggered for record in job.store.records] == [True]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_run_can_fail_without_an_on_failure_callback(world: World) -> None:
    job = Job()
    job.error = ValueError()
    job.worker.spec = job.worker.spec._replace(on_failure=None)
    await job.run_once()
    assert job.outcomes == [RunOutcome.FAILED]


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_needs_health_checks_only_while_it_is_queued(world: World) -> None:
    job = Job()
    quiet_when_queued: list[bool] = []
    job.worker.on_queued = lambda: quiet_when_queued.append(job.worker.is_quiet)
    await job.run_once()
    assert (quiet_when_queued, job.worker.is_quiet) == ([False], True)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_that_leaves_the_queue_starts_nothing(world: World) -> None:
    job = Job()
    job.lock.token = 0
    await job.run_once()
    assert (job.events, job.store.commits) == ([], 0)


@pytest.mark.usefixtures("_scripted_lock")
@pytest.mark.parametrize("fails", [False, True])
@simulate(seeds=1)
async def test_a_worker_takes_the_job_and_then_shares_it_or_passes_it_on(
    world: World, fails: bool
) -> None:
    job = Job()
    job.error = OSError() if fails else None
    await job.run_once()
    calls = [name for name, _, _ in job.placement.method_calls]
    assert calls[-2:] == ["take", "pass_on" if fails else "share"]


@pytest.mark.usefixtures("_scripted_lock")
@pytest.mark.parametrize("lost_after_s", [0, 2])
@simulate(seeds=1)
async def test_the_report_of_a_lost_lock_does_not_outlive_the_worker(
    world: World, lost_after_s: float
) -> None:
    job = await Job().started()
    job.store.get = mock.AsyncMock(side_effect=Unavailable("no leader"))
    asyncio.get_running_loop().call_later(lost_after_s, job.lock.lease.expired.set)
    await asyncio.sleep(1)
    await job.worker.stop(grace_s=3)
    await asyncio.sleep(1)
    assert len(asyncio.all_tasks()) == 1


# A worker starts a job only while it holds the lock, and keeps the lock while the job runs.


@contextlib.contextmanager
def after_first_acquire(action: Callable[[ClientCore], Awaitable[object]]) -> Iterator[None]:
    """Run `action` when a worker has got the lock, and has not looked at the job's state yet."""
    acquire = Contender.acquire

    async def acquire_and_act(self: Contender) -> None:
        await acquire(self)
        patch.undo()
        await action(self.spec.core)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Contender, "acquire", acquire_and_act)
        yield


@simulate(seeds=1)
async def test_a_worker_that_has_lost_the_lock_does_not_use_up_an_attempt(world: World) -> None:
    office = Office(world)

    async def lose_the_lock(core: ClientCore) -> None:
        assert await evict_holders(core, "report", None)
        await asyncio.sleep(TTL_S / 2)

    with after_first_acquire(lose_the_lock):
        office.hire("a", attempts=1, catch_up=5)
        await asyncio.sleep(2 * PERIOD_S)
    assert {record.outcome for record in await office.records()} == {RunOutcome.DONE}


@simulate(seeds=1)
async def test_a_worker_does_not_take_a_run_from_a_later_holder(world: World) -> None:
    """The worker still believes in its lease, as after an eviction that it has not heard of."""
    office = Office(world)
    taken_over: list[bool] = []

    def begin_as_successor(state: JobState) -> None:
        state.collect(time.time())
        state.begin(state.runs[0], Attempt(2**62, "successor", time.time()))

    async def take_over(core: ClientCore) -> None:
        await JobRepository(core, "report").update(begin_as_successor)
        taken_over.append(True)

    with after_first_acquire(take_over):
        office.hire("a", attempts=3)
        await asyncio.sleep(2 * PERIOD_S)
    assert taken_over
    assert office.started == []


def test_the_lock_is_not_released_while_the_thread_of_the_job_runs() -> None:
    """A thread cannot be cancelled, so it runs on when the worker's event loop shuts down."""
    started, may_end = threading.Event(), threading.Event()
    contender, workers = mock.AsyncMock(), []
    contender.lease.expired = asyncio.Event()

    def job() -> None:
        started.set()
        may_end.wait(HANG_S)

    async def hold_and_call() -> None:
        spec = JobSpec.checked(
            mock.Mock(namespace=""), "job", Definition(JobKind.SINGLETON), job, TTL_S, None, False
        )
        worker = Worker(spec, mock.Mock(), Hooks(), mock.Mock())
        workers.append(worker)
        async with worker.hold_lock() as hold:
            assert hold is not None
            await worker.caller.call(hold, mock.Mock())

    async def main() -> None:
        working = asyncio.create_task(hold_and_call())
        await eventually(lambda: started.is_set() or working.done())
        assert not working.done()
        workers[0].close()  # as at the end of the grace period

    try:
        with mock.patch.object(worker_module, "Contender", return_value=contender):
            asyncio.run(main())
    finally:
        may_end.set()
    contender.release.assert_not_called()


@simulate(seeds=1)
async def test_a_worker_checks_its_health_until_it_stops(world: World) -> None:
    core = mock.Mock(namespace="")
    definition = Definition(JobKind.SINGLETON)
    spec = JobSpec.checked(core, "job", definition, lambda: None, TTL_S, None, False)
    worker = Worker(spec, mock.Mock(), Hooks(), mock.Mock())
    worker.health = health = mock.Mock()
    worker.check_health()
    health.check.assert_called_once()
    health.reset_mock()
    worker.stopping.set()
    worker.check_health()
    assert not health.mock_calls


@pytest.mark.parametrize(
    ("kind", "is_holder", "has_failed_over", "may_be_waiting"),
    [
        (JobKind.SINGLETON, False, True, True),
        (JobKind.SINGLETON, True, True, False),
        (JobKind.SINGLETON, False, False, False),
        (JobKind.SCHEDULE, False, True, False),
    ],
)
@simulate(seeds=1)
async def test_outside_the_queue_only_a_standby_after_a_failover_may_be_waiting(
    world: World, kind: JobKind, is_holder: bool, has_failed_over: bool, may_be_waiting: bool
) -> None:
    spec = mock.Mock(definition=Definition(kind), **{"lock.core.namespace": ""})
    spec.name = "job"
    spec.lock.core.target.failover.return_value = mock.Mock() if has_failed_over else None
    worker = Worker(spec, mock.Mock(), Hooks(), mock.Mock())
    worker.health = health = mock.Mock()
    async with worker.holding(mock.AsyncMock(held=is_holder)):
        worker.check_health()
    health.check.assert_called_once_with(mock.ANY, may_be_waiting=may_be_waiting)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_a_worker_without_a_lock_does_not_use_the_grace_period(world: World) -> None:
    """It is queued, and an outage keeps it from leaving the queue."""

    async def acquire() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.Event().wait()

    job = Job()
    job.lock.acquire = acquire
    await job.started()
    await job.worker.stop(grace_s=60)
    assert world.now == pytest.approx(1 + job.store.timeout, abs=0.1)


@pytest.mark.usefixtures("_scripted_lock")
@simulate(seeds=1)
async def test_the_records_are_flushed_after_the_reports_of_calls_that_were_left_behind(
    world: World,
) -> None:
    job = await Job().started()
    job.worker.reporter.records = records = mock.AsyncMock()
    report = job.worker.caller.late_reports.spawn(asyncio.sleep(1))
    seen: list[bool] = []
    records.flush.side_effect = lambda: seen.append(report.done())
    await job.worker.stop(grace_s=0)
    assert seen == [True]


@simulate(seeds=1)
async def test_closing_abandons_a_record_that_cannot_be_written(world: World) -> None:
    job = Job()
    job.store.get = mock.AsyncMock(side_effect=Unavailable("no leader"))
    job.worker.reporter.records.add(mock.Mock())
    job.worker.close()
    await asyncio.sleep(1)
    assert len(asyncio.all_tasks()) == 1


@pytest.mark.parametrize("is_left_behind", [False, True])
@simulate(seeds=1)
async def test_the_lock_of_a_running_function_is_released_only_if_that_was_left_behind(
    world: World, is_left_behind: bool
) -> None:
    job = Job()
    async with job.worker.holding(job.lock) as hold:
        hold.call = mock.Mock(ended=asyncio.Future())
        hold.is_left_behind = is_left_behind
    assert job.lock.release.called == is_left_behind


@simulate(seeds=1)
async def test_a_worker_pauses_between_its_looks_at_another_layout(world: World) -> None:
    with mock.patch.object(worker_module, "key_of_other_layout", side_effect=[mock.Mock(), None]):
        await Job().worker.wait_for_other_layouts()
    assert world.now > 0
