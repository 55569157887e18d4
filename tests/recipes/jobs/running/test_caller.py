"""How one call is stopped, left behind and reported, with a lock that the test controls."""

import asyncio
import contextlib
import logging
import time
from collections.abc import Callable, Coroutine, Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import JobKind, LockLost, SingletonRun
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.hooks import Hooks
from quorate.recipes.jobs.operations.job_health import SETTLE_S
from quorate.recipes.jobs.running.caller import Caller
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.invocation import AFTER_GRACE_S
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.reporter import HOOK_MAX_S, Reporter
from support.simulator import World, simulate

TTL_S = 10
HOUR_S = 3600


class Job:
    """The caller and the reporter of a worker that has acquired the lock."""

    def __init__(
        self,
        function: Callable[[], object] = bool,
        on_failure: Callable[..., object] | None = None,
        kind: JobKind = JobKind.SINGLETON,
    ) -> None:
        spec = mock.Mock(function=function, run_parameter=None, on_failure=on_failure)
        spec.lock.ttl_s, spec.definition.kind = TTL_S, kind
        self.stopping, self.health = asyncio.Event(), mock.Mock()
        self.reporter = Reporter(spec, mock.Mock(), self.health, self.stopping)
        self.records: list[Any] = []
        self.reporter.records = mock.Mock(add=self.records.append)
        self.caller = Caller(
            spec, Hooks(), mock.Mock(), self.health, self.reporter, self.stopping, mock.Mock()
        )
        self.lock = mock.Mock(held=True, lease=mock.Mock(expired=asyncio.Event(), was_revoked=True))
        self.lock.spec.name, self.lock.spec.core.namespace = "job", ""
        self.hold = LockHold(self.lock)
        self.hold.count_as_holder, self.hold.let_helpers_wait = mock.Mock(), mock.Mock()
        self.run = SingletonRun(self.hold.signal)

    async def start(self, *monitors: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Start the call, and return its task a second later."""
        task = asyncio.create_task(self.caller.call(self.hold, self.run, *monitors))
        await asyncio.sleep(1)
        return task

    async def fail(self) -> asyncio.Task[None]:
        """Start to report a failure, and return that task a second later."""
        report = self.reporter.call_on_failure(self.hold, self.run, Failure(OSError()))
        task = asyncio.create_task(report)
        await asyncio.sleep(1)
        return task

    def lose_lock(self) -> None:
        self.lock.held = False
        self.lock.lease.expired.set()


class Work:
    """A coroutine that waits for its cancellation, cleans up, and then raises `error`, if given."""

    def __init__(self, cleanup_s: float = 0, error: Exception | None = None) -> None:
        self.steps: list[str] = []
        self._cleanup_s, self._error = cleanup_s, error

    async def run(self, *_: object) -> None:
        self.steps.append("started")
        try:
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.Event().wait()
            await asyncio.sleep(self._cleanup_s)
            self.steps.append("cleaned up")
        finally:
            self.steps.append("ended")
            if self._error:
                raise self._error


@contextlib.contextmanager
def logged_errors() -> Iterator[list[type | None]]:
    """Yield a list with the class of the exception in each warning or error that is logged."""
    errors: list[type | None] = []

    def handle(record: logging.LogRecord) -> None:
        if record.levelno >= logging.WARNING:
            errors.append(record.exc_info and record.exc_info[0])

    with mock.patch.object(logging.getLogger("quorate"), "handle", handle):
        yield errors


def other_tasks() -> set[asyncio.Task[Any]]:
    return asyncio.all_tasks() - {asyncio.current_task()}


@pytest.mark.parametrize("is_closed", [False, True])
@simulate(seeds=1)
async def test_a_call_that_is_left_behind_is_a_loss_and_is_reported_unless_the_worker_has_closed(
    world: World, is_closed: bool
) -> None:
    """Without the exception, a function that has not even ended would count as done."""
    started, alerts = time.time(), Work()
    job = Job(Work(cleanup_s=30, error=OSError()).run, alerts.run)
    with logged_errors() as errors:
        task = await job.start()
        job.lose_lock()
        with pytest.raises(LockLost):
            await task
        assert world.now == pytest.approx(1 + SETTLE_S, abs=0.1)
        if is_closed:
            job.caller.close()
        await asyncio.sleep(30)
        job.caller.close()
        await asyncio.sleep(1)
    assert errors.count(OSError) == 1
    starts = [record.started.timestamp() for record in job.records]
    assert starts == ([] if is_closed else [pytest.approx(started, abs=0.1)])
    assert (bool(alerts.steps), other_tasks()) == (not is_closed, set())


@pytest.mark.parametrize("was_cancelled", [False, True])
@simulate(seeds=1)
async def test_closing_cancels_a_call_or_its_cleanup_and_logs_its_error(
    world: World, was_cancelled: bool
) -> None:
    job = Job(Work(HOUR_S * was_cancelled, OSError()).run)
    with logged_errors() as errors:
        task = await job.start()
        if was_cancelled:
            job.hold.cancel(StopReason.SHUTDOWN)
            await asyncio.sleep(1)
        job.caller.close()
        await asyncio.sleep(1)
    assert (task.done(), errors, job.hold.interruption) == (True, [OSError], StopReason.SHUTDOWN)


@simulate(seeds=1)
async def test_a_cancelled_caller_waits_for_the_cleanup_and_logs_its_error(world: World) -> None:
    job = Job(Work(cleanup_s=5, error=OSError()).run)
    with logged_errors() as errors:
        task = await job.start()
        task.cancel()
        await asyncio.wait({task})
    assert (task.cancelled(), errors, job.stopping.is_set()) == (True, [OSError], False)


@pytest.mark.parametrize("hangs", [False, True])
@simulate(seeds=1)
async def test_the_cancellation_of_all_tasks_is_a_shutdown_that_lasts_until_the_worker_closes(
    world: World, hangs: bool
) -> None:
    """`asyncio.run` does that after `sys.exit`. Only a call that has ended gets its record."""

    async def work() -> None:
        for _ in range(3 if hangs else 1):  # the first two of these sleeps are cancelled
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.sleep(HOUR_S)

    job = Job(work)
    task = await job.start()
    for each in other_tasks():
        each.cancel()
    await asyncio.sleep(5)
    assert (job.stopping.is_set(), task.done()) == (True, not hangs)
    job.caller.close()
    await asyncio.sleep(1)
    assert task.cancelled() == hangs


@pytest.mark.parametrize("is_blocking", [False, True])
@simulate(seeds=1)
async def test_a_function_does_not_start_after_a_request_to_stop(
    world: World, is_blocking: bool
) -> None:
    function = mock.Mock() if is_blocking else mock.AsyncMock()
    job = Job(function)
    job.hold.cancel(StopReason.SHUTDOWN)
    await (await job.start())
    assert (function.called, job.hold.interruption) == (False, StopReason.SHUTDOWN)
    assert job.hold.call.failure.is_cancellation


@pytest.mark.parametrize("function_type", [mock.Mock, mock.AsyncMock])
@pytest.mark.parametrize(
    ("kind", "error", "may_wait"),
    [
        (JobKind.SINGLETON, None, False),
        (JobKind.SINGLETON, OSError, True),
        (JobKind.SCHEDULE, None, True),
    ],
)
@simulate(seeds=1)
async def test_helpers_stop_after_a_failure_and_may_wait_for_a_lock_that_will_be_released(
    world: World, function_type: type, kind: JobKind, error: type | None, may_wait: bool
) -> None:
    job = Job(function_type(side_effect=error, return_value=None), kind=kind)
    await (await job.start())
    assert (job.run.should_stop, job.hold.let_helpers_wait.called) == (bool(error), may_wait)
    job.hold.count_as_holder.assert_called_once()


@pytest.mark.parametrize("is_asked", [False, True])
@simulate(seeds=1)
async def test_an_error_that_a_cancellation_has_replaced_is_logged(
    world: World, is_asked: bool
) -> None:
    """A cancellation that nobody has asked for is a failure, whose traceback has that error."""

    async def work() -> None:
        try:
            raise OSError
        finally:
            await asyncio.sleep(2)
            raise asyncio.CancelledError

    job = Job(work)
    with logged_errors() as errors:
        task = await job.start()
        if is_asked:
            job.hold.cancel(StopReason.PAUSED)
        await task
    assert (errors, job.hold.failure is None) == ([OSError] * is_asked, is_asked)


@pytest.mark.parametrize("reason", [StopReason.PAUSED, StopReason.SHUTDOWN])
@simulate(seeds=1)
async def test_a_function_that_polls_is_cancelled_after_a_ttl_except_in_a_shutdown(
    world: World, reason: StopReason
) -> None:
    """A shutdown has its own grace period. The function is stuck only if it then goes on."""
    job = Job(Work(cleanup_s=HOUR_S).run)
    assert not job.run.should_stop
    await job.start(job.caller.stop_function(job.hold, reason))
    is_paused = reason is StopReason.PAUSED
    for seconds, expected in (0, (0, 0)), (TTL_S, (is_paused, 0)), (SETTLE_S, 2 * (is_paused,)):
        await asyncio.sleep(seconds)
        assert (job.run.interrupted, job.health.report_stuck.called) == expected


@pytest.mark.parametrize(("is_held", "expected"), [(True, LockLost), (False, OSError)])
@simulate(seeds=1)
async def test_a_loss_is_a_failure_of_its_own_only_if_it_is_that_of_another_lock(
    world: World, is_held: bool, expected: type
) -> None:
    async def work() -> None:
        try:
            raise OSError
        finally:
            job.lock.held = is_held
            raise LockLost("in a finally")

    job = Job(work)
    await (await job.start())
    assert (type(job.hold.failure.error), job.hold.was_lost) == (expected, not is_held)


@pytest.mark.parametrize("error", [None, KeyError, asyncio.CancelledError])
@simulate(seeds=1)
async def test_an_exception_of_on_failure_is_only_logged(world: World, error: type | None) -> None:
    job = Job(on_failure=mock.AsyncMock(side_effect=error, return_value=None))
    with logged_errors() as errors:
        await (await job.fail())
    assert (errors, other_tasks()) == ([error] if error else [], set())


@pytest.mark.parametrize("is_stopping", [False, True])
@simulate(seeds=1)
async def test_a_callback_that_hangs_is_cancelled_and_logged_once(
    world: World, is_stopping: bool
) -> None:
    async def hang(*_: object) -> None:
        await asyncio.Event().wait()

    job = Job(on_failure=hang)
    if is_stopping:
        job.reporter.end_grace()
    with logged_errors() as errors:
        await (await job.fail())
        assert world.now == pytest.approx(AFTER_GRACE_S if is_stopping else HOOK_MAX_S, abs=0.1)
        await asyncio.sleep(1)
    assert (errors, other_tasks()) == ([None], set())


@pytest.mark.parametrize(
    ("cancels_all", "has_grace", "waits"),
    [(True, True, True), (True, False, False), (False, True, False)],
)
@simulate(seeds=1)
async def test_a_cancelled_report_waits_for_the_callback_only_in_the_grace_period_of_an_exit(
    world: World, cancels_all: bool, has_grace: bool, waits: bool
) -> None:
    alerts = Work(cleanup_s=5)
    job = Job(on_failure=alerts.run)
    if not has_grace:
        job.reporter.end_grace()
    task = await job.fail()
    for each in other_tasks() if cancels_all else {task}:
        each.cancel()
    await asyncio.wait({task})
    assert (task.cancelled(), world.now) == (True, pytest.approx(1 + 5 * waits, abs=0.1))
    await asyncio.sleep(6)
    assert alerts.steps[-1] == "ended"


@simulate(seeds=1)
async def test_nothing_waits_for_a_callback_that_ignores_its_last_cancellation(
    world: World,
) -> None:
    job = Job(on_failure=Work(cleanup_s=HOUR_S).run)
    job.reporter.end_grace()
    await (await job.fail())
    await asyncio.sleep(1)
    assert len(other_tasks()) == 1  # the callback itself


@simulate(seeds=1)
async def test_a_thread_that_never_sees_a_request_to_stop_is_not_interrupted(world: World) -> None:
    """It has done all its work, which must not be repeated."""
    job = Job(lambda: time.sleep(5))
    task = await job.start()
    job.hold.cancel(StopReason.TIME_LIMIT)
    await task
    assert job.hold.interruption is None
