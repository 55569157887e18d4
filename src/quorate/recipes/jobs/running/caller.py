"""Calls a job's function under its lock, stops it when it must stop, and leaves it if it hangs."""

import asyncio
import functools
import logging
import time
from collections.abc import Callable, Coroutine
from typing import Any

from quorate._util.tasks import TaskSet
from quorate.recipes.jobs.context import RunContext, StopReason
from quorate.recipes.jobs.fleet.versions import JobVersions
from quorate.recipes.jobs.hooks import Hooks, call_wrappers
from quorate.recipes.jobs.operations.job_health import SETTLE_S, JobHealth
from quorate.recipes.jobs.running.invocation import JobInvocation
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.reporter import Reporter, log_stopping_error
from quorate.recipes.jobs.signature import bind_run
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.status import JobKind

log = logging.getLogger("quorate")


class Caller:
    """Makes the calls of one job in one worker, and follows each of them to its end.

    Args:
        spec: The job.
        hooks: The hooks of its client.
        versions: The latest known state of the job.
        health: Where a call that does not stop is reported.
        reporter: Reports the failure of a call that was left behind.
        stopping: Set when the worker's shutdown begins.
        on_lock_lost: Called when a running function has lost its lock.

    Attributes:
        late_reports: Report the calls that were left behind, and have now ended.
    """

    def __init__(
        self,
        spec: JobSpec,
        hooks: Hooks,
        versions: JobVersions,
        health: JobHealth,
        reporter: Reporter,
        stopping: asyncio.Event,
        on_lock_lost: Callable[[LockHold], None],
    ) -> None:
        self.late_reports = TaskSet()
        self._spec = spec
        self._hooks = hooks
        self._versions = versions
        self._health = health
        self._reporter = reporter
        self._stopping = stopping
        self._on_lock_lost = on_lock_lost
        self._calls: dict[LockHold, JobInvocation] = {}  # those that have not ended
        self._closed: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    def close(self) -> None:
        """Give up on the calls that have not ended. Their errors will still be logged."""
        self._closed.cancel()
        self.late_reports.cancel_soon()
        for hold, call in self._calls.items():
            hold.cancel(StopReason.SHUTDOWN)
            call.give_up()
            call.report_late(functools.partial(log_stopping_error, hold))

    async def call(
        self, hold: LockHold, run: RunContext, *monitors: Coroutine[Any, Any, None]
    ) -> None:
        """Call the function while `monitors` run concurrently. The hold then has its outcome.

        Raises LockLost if the function hangs, and an operator has asked to go on without it.
        """
        self._health.note_start()
        losing = asyncio.create_task(self._stop_if_lost(hold))
        tasks = [losing, *map(asyncio.create_task, monitors)]
        call = self._start(hold, run)
        try:
            await asyncio.wait({call.ended, losing}, return_when=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            hold.cancel(StopReason.SHUTDOWN)
            if losing.cancelling():
                # After `sys.exit`, `asyncio.run` cancels all tasks, and waits for them. That is a
                # shutdown like any other: the function gets its grace period and its record.
                self._stopping.set()
                await asyncio.wait({call.ended, self._closed}, return_when=asyncio.FIRST_COMPLETED)
                if call.ended.done():
                    return
            call.report_late(functools.partial(log_stopping_error, hold))
            if not (call.is_in_thread or losing.cancelling()):
                await asyncio.wait({call.ended})
            raise
        finally:
            for task in tasks:
                task.cancel()
            self._health.duration.close()
        if not call.ended.done():
            hold.is_left_behind = True
            raise hold.loss()

    def _start(self, hold: LockHold, run: RunContext) -> JobInvocation:
        hold.started = time.time()
        call = JobInvocation(
            bind_run(self._spec.function, self._spec.run_parameter, run),
            self._hooks.wrappers_for(run),
            call_wrappers,
            hold.count_as_holder,
            functools.partial(self._note_exit, hold),
        )
        hold.call = self._calls[hold] = call
        call.ended.add_done_callback(lambda _: self._note_end(hold, run))
        if hold.signal.reason is not None:  # shutdown began while the attempt was being recorded
            hold.cancel(hold.signal.reason)
        return call

    def _note_exit(self, hold: LockHold, has_raised: bool) -> None:
        """React to the end of the function, in its own thread or task."""
        if has_raised:
            hold.signal.note_failure()
        # A singleton or a shard keeps its lock after a return, so its helpers could wait forever.
        if has_raised or self._spec.definition.kind is JobKind.SCHEDULE:
            hold.let_helpers_wait()

    def _note_end(self, hold: LockHold, run: RunContext) -> None:
        raised = self._calls.pop(hold).failure
        if raised is not None and raised.unhandled is not None and hold.failure is None:
            message = "job %r was cancelled while it was handling an exception"
            raised.unhandled.log(message, hold.contender.spec.name, level=logging.WARNING)
        self._health.forget_call(hold.token)
        if hold.is_left_behind and log_stopping_error(hold) and not self._closed.done():
            self.late_reports.spawn(self._reporter.report_stopping_error(hold, run))

    async def stop_function(self, hold: LockHold, reason: StopReason) -> None:
        """Ask the function to stop, cancel it after a TTL, and report it if it then goes on.

        This is a monitor for `call`, so the end of the function cancels it.
        """
        hold.ask_to_stop(reason)
        if reason is not StopReason.SHUTDOWN:  # which has its own grace period
            await asyncio.sleep(self._spec.lock.ttl_s)
            hold.end_grace(reason)
            await self._report_if_stuck(hold, reason)

    async def _report_if_stuck(self, hold: LockHold, reason: StopReason) -> None:
        await asyncio.sleep(SETTLE_S)
        if hold.is_running and not self._stopping.is_set():
            lock = hold.contender
            self._health.report_stuck(hold.token, lock.spec.name, reason, is_held=lock.held)

    async def _stop_if_lost(self, hold: LockHold) -> None:
        """Stop the function when its lock is lost. Returns when the work may start beside it."""
        await hold.lock_lost()
        log.warning("job %r lost its lock; asking the function to stop", hold.contender.spec.name)
        hold.cancel(StopReason.LOCK_LOST)
        self._on_lock_lost(hold)
        # Only an operator can say that the function hangs. If the work started again after each
        # outage, a slow function that never checks `should_stop` would run in ever more threads.
        assert hold.contender.lease is not None
        waits = [self._report_if_stuck(hold, StopReason.LOCK_LOST)]
        if not hold.contender.lease.was_revoked:
            waits.append(self._versions.until_triggered())
        await asyncio.gather(*waits)
