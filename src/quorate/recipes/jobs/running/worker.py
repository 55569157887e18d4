"""One process's participation in one job: holding the lock, and graceful shutdown.

The kinds of jobs differ in when they acquire a lock and in what they record. This module
has everything that they share.
"""

import asyncio
import contextlib
import functools
import logging
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Mapping
from datetime import UTC
from typing import Any

from msgspec.structs import replace

from quorate._util import clock as boot_clock
from quorate._util.backoff import Backoff
from quorate._util.net import process_name
from quorate._util.tasks import TaskSet
from quorate.recipes.jobs.context import JobRun, RunContext, ShardRun, StopReason, StopSignal
from quorate.recipes.jobs.fleet.fallback import Fallback
from quorate.recipes.jobs.fleet.placement import Placement
from quorate.recipes.jobs.hooks import Hooks
from quorate.recipes.jobs.operations.job_health import SETTLE_S, JobHealth
from quorate.recipes.jobs.operations.lock_notes import annotate
from quorate.recipes.jobs.running.invocation import JobInvocation, describe
from quorate.recipes.jobs.running.supervisor import JobSupervisor
from quorate.recipes.jobs.shards.shard_locks import lock_of_other_layout
from quorate.recipes.jobs.signature import bind_run
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.status import RunOutcome, RunRecord
from quorate.recipes.jobs.storage.record_queue import RecordQueue
from quorate.recipes.jobs.storage.state import Attempt, DueRun, JobState, as_datetime, storable
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.recipes.locks.fencing.waits import subject_of
from quorate.recipes.locks.lock_ownership import record_job_as_holder
from quorate.recipes.locks.lock_queue import Contender
from quorate.store.api.errors import Fenced, LockLost, ServiceError
from quorate.store.api.values import qualified_name

log = logging.getLogger("quorate")

HOOK_MAX_S = 60.0
"""How long a worker waits for the job's `on_failure` callback."""
LAYOUT_POLL_S = 0.05, 1.0
"""The first and the longest delay between two looks at the locks of another number of shards."""

type RunChange = Callable[[JobState, DueRun], None]


class LockHold:
    """One acquisition of a job's lock, during which the function is called at most once.

    Attributes:
        contender: The holder of the lock.
        admission: For a shard, its worker's share of the job's lock; otherwise None.
        token: The fencing token. Unlike the contender's, it is kept after the release.
        signal: The request to stop.
        call: The invocation of the function, once it has started.
        started: When the function has started, as a Unix timestamp.
        obstacle: What blocks the function's fence, as noted in the key of the lock.
    """

    def __init__(self, contender: Contender, admission: Contender | None = None) -> None:
        self.contender = contender
        self.admission = admission
        self.token = contender.token
        self.signal = StopSignal(contender)
        self.call: JobInvocation | None = None
        self.started = 0.0
        self.obstacle = ""

    @property
    def is_running(self) -> bool:
        """Whether the function has started, and its task or thread has not finished."""
        return self.call is not None and (self.call.is_in_thread or not self.call.task.done())

    @property
    def interruption(self) -> StopReason | None:
        """Why the function was interrupted; None if it never learned of a request to stop."""
        return self.signal.reason if self.signal.is_delivered else None

    @property
    def error(self) -> BaseException | None:
        """The exception of a function that has ended, unless that only passes on why it had to."""
        assert self.call is not None
        error = self.call.error
        is_cancellation = isinstance(error, asyncio.CancelledError) and self.signal.is_delivered
        is_loss = isinstance(error, LockLost | Fenced) and not self.contender.held
        return None if is_cancellation or is_loss else error

    @property
    def was_lost(self) -> bool:
        """Whether the function has ended without finishing its work, and without its lock."""
        assert self.call is not None
        has_raised = self.call.error is not None
        return self.interruption is StopReason.LOCK_LOST or (has_raised and not self.contender.held)

    def count_as_holder(self) -> None:
        """Count the calling thread or task as the holder, so that it cannot wait for itself."""
        for contender in self.contender, self.admission:
            if contender is not None:
                record_job_as_holder(contender)

    def cancel(self, reason: StopReason) -> None:
        """Ask the function to stop, and cancel it if it is a coroutine."""
        self.signal.set(reason)
        if self.call is not None and self.call.cancel():
            self.signal.is_delivered = True

    def ask_to_stop(self, reason: StopReason) -> None:
        """Set `should_stop`. A coroutine that never reads it is cancelled at once."""
        if self.signal.is_polled:
            self.signal.set(reason)
        else:
            self.cancel(reason)

    def loss(self) -> LockLost:
        """Return the exception for the loss of the lock, with the cause if that is known."""
        message = f"lock {self.contender.spec.name!r} was lost while in use"
        return LockLost(self.contender.explain_loss(message))

    async def lock_lost(self) -> None:
        """Wait until the lease of the lock has expired."""
        assert self.contender.lease is not None
        await self.contender.lease.expired.wait()


class Worker:
    """Participates in one job from `start` to `stop`.

    Attributes:
        spec: The job.
        clock: The time of day.
        repository: The job's state in the store.
        placement: When it is this worker's turn.
        versions: The latest known state, and whether this worker's definition is active.
        health: Why the job is not running, if it should be.
        fallback: Lets another release run the job if this one fails everywhere.
        stopping: Set when `stop` begins.
        on_queued: Called when this worker queues for the job's lock.
    """

    def __init__(self, spec: JobSpec, clock: WallClock, hooks: Hooks, placement: Placement) -> None:
        core = spec.lock.core
        self.spec = spec
        self.clock = clock
        self.placement = placement
        self.versions = placement.versions
        self.repository = self.versions.repository
        self.health = JobHealth(
            core.health, spec.name, spec.definition, spec.lock.ttl_s, core.namespace
        )
        self.fallback = Fallback(spec.name, self.versions)
        self.health.has_lost_work = self.is_standing_down
        self.stopping = asyncio.Event()
        self.on_queued: Callable[[], object] = lambda: None
        self._hooks = hooks
        self._holds: list[LockHold] = []  # only a sharded job has several
        self._queued_at: float | None = None
        self._tasks = TaskSet()
        self._records = RecordQueue(self.repository, self.health.work)
        self._left_behind: set[LockHold] = set()
        self._late_reports = TaskSet()  # of the calls that were left behind, and have now ended
        self._is_closed = False

    def start(self, run_once: Callable[[], Awaitable[None]], supervisor: JobSupervisor) -> None:
        """Call `run_once` repeatedly until `stop`."""

        async def run_until_stopped() -> None:
            try:
                while not self.stopping.is_set():
                    await run_once()
                    self.health.work.recover()
            except ServiceError:
                if not self.stopping.is_set():
                    raise

        self._working = supervisor.spawn(run_until_stopped, self.health.work, "cannot run")

    @property
    def is_quiet(self) -> bool:
        """Whether no problem can arise until the job changes or this worker queues for its lock."""
        return self._queued_at is None and not self.health.has_suspicion

    def is_standing_down(self) -> bool:
        """Return whether another release runs the job, because this one has failed everywhere."""
        return self.versions.has_stood_down and self.versions.state is None

    def check_health(self) -> None:
        """Report what keeps the job from running, or that nothing does any more."""
        if not self.stopping.is_set():
            self.health.check_requests(self.spec.lock.core.renewed_at)
            versions = self.versions
            self.health.check_state(versions.error)
            self.health.check_name(versions.modules, versions.has_mixed_code, versions.taken_name)
            self.health.check(versions.stored_state, self._queued_at)

    def note_blocked_fences(self, causes: Mapping[str, str]) -> None:
        """Tell the doctor which calls wait at a fence, given these health problems by subject."""
        for hold in self._holds:
            if (obstacle := causes.get(subject_of(hold.contender.spec.name), "")) != hold.obstacle:
                hold.obstacle = obstacle
                self._tasks.spawn(annotate(hold.signal, obstacle=obstacle))

    async def stop(self, grace_s: float) -> None:
        """Start no new runs, and give a running function `grace_s` seconds to finish.

        A thread that is still running after that keeps the lock, and its outcome is still recorded.
        """
        self.stopping.set()
        self._tasks.cancel_soon()
        self.fallback.close()
        tasks = set()
        holds = self._holds.copy()
        for hold in holds:
            hold.signal.set(StopReason.SHUTDOWN)
            if not self.spec.definition.shards:
                tasks.add(asyncio.create_task(self._refund_attempt(hold)))
        if holds:
            await asyncio.wait({self._working}, timeout=grace_s)
        else:
            self._working.cancel()
        for hold in holds:
            hold.cancel(StopReason.SHUTDOWN)
        if any(hold.call is not None and hold.call.is_in_thread for hold in holds):
            log.warning("job %r is still running at the end of its grace period", self.spec.name)
        else:
            tasks.add(self._working)
        tasks.add(asyncio.create_task(self._flush_after(tasks & {self._working})))
        _, unfinished = await asyncio.wait(tasks, timeout=self.spec.lock.core.timeout)
        for task in unfinished:
            task.cancel()

    async def _flush_after(self, tasks: set[asyncio.Task[None]]) -> None:
        if tasks:
            await asyncio.wait(tasks)
        await self._late_reports.join()
        await self._records.flush()

    def close(self) -> None:
        """End all health problems, and the background work that has not stopped in time."""
        self._is_closed = True
        self._late_reports.cancel_soon()
        self.health.close()
        self.fallback.close()
        self._records.close()

    async def _refund_attempt(self, hold: LockHold) -> None:
        """Stop counting the running attempt, so that a deployment does not use up retries."""
        # Record the refund at the start of the grace period, and not at its end. The process may be
        # killed before the function finishes, and the next worker would then count the attempt as
        # lost and, with `attempts=1`, mark the run as failed.
        if hold.is_running and hold.signal.reason is StopReason.SHUTDOWN:
            await self.try_update_run(hold, JobState.refund)

    @contextlib.asynccontextmanager
    async def hold_lock(self) -> AsyncIterator[LockHold | None]:
        """Wait for the job's lock, and hold it for an `async with` block.

        The block gets None if another worker has taken the job instead. Leaving the queue then
        saves the renewals of a lease, which for a singleton would go on for weeks.
        """
        contender = Contender(self.spec.lock)
        self._queued_at = boot_clock.now()
        self.on_queued()
        try:
            await self._acquire(contender)
        finally:
            self._queued_at = None
        if not contender.token:
            yield None
            return
        async with self.holding(contender) as hold:
            yield hold

    @contextlib.asynccontextmanager
    async def holding(
        self, contender: Contender, admission: Contender | None = None
    ) -> AsyncIterator[LockHold]:
        """Hold a lock that has been acquired, for an `async with` block."""
        hold = LockHold(contender, admission)
        self._holds.append(hold)
        try:
            yield hold
        finally:
            hold.signal.set(StopReason.ENDED)  # wakes the threads that the function has left behind
            try:
                await self._release_if_ended(hold)
            finally:
                self._holds.remove(hold)

    async def wait_for_other_layouts(self) -> None:
        """Wait until no process holds a lock of this job for another number of shards."""
        spec, backoff = self.spec, Backoff(*LAYOUT_POLL_S)
        normal_until = boot_clock.now() + spec.lock.ttl_s + SETTLE_S
        try:
            while name := await lock_of_other_layout(
                spec.lock.core, spec.name, spec.definition.shards
            ):
                if boot_clock.now() > normal_until:
                    self.health.report_other_layout(name)
                await backoff.wait()
        finally:
            self.health.layout.recover()

    async def _acquire(self, contender: Contender) -> None:
        """Acquire the lock, unless another worker says first that it holds the lock."""
        loop = asyncio.get_running_loop()

        async def leave_if_taken() -> None:
            await self.versions.wait_until(self.placement.is_held_by_another)
            waiting.reschedule(loop.time())

        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(None) as waiting:
                watcher = asyncio.create_task(leave_if_taken())
                try:
                    await contender.acquire()
                finally:
                    watcher.cancel()

    async def _release_if_ended(self, hold: LockHold) -> None:
        """Release the lock, unless the function is still running."""
        # A thread cannot be cancelled. If the event loop shuts down 2 s into a 60 s run, releasing
        # the lock would let another worker start the same run immediately, beside the thread.
        # Leaving the lease to expire instead gives the process a TTL in which to exit.
        if not hold.is_running or hold in self._left_behind:
            await hold.contender.release()

    def begin(self, state: JobState, run: DueRun, hold: LockHold) -> None:
        """Record an attempt by this process, starting now."""
        state.begin(run, Attempt(hold.token, process_name(), self.clock.now()))
        self.placement.take(state)

    def may_start(self, state: JobState, hold: LockHold) -> bool:
        """Whether this worker may start an attempt. Raises LockLost if it has lost the lock."""
        # Reading the state can take arbitrarily long, so check the lease again. Worker A acquires
        # the lock, and an outage delays its read beyond the TTL. Worker B acquires the lock, but
        # has not recorded an attempt yet, so the state looks idle to A. Without this check, A
        # would call the function without the lock, and B would take the run over while it executes.
        hold.contender.check()
        # The local check cannot see a revocation. An operator breaks A's lock, and B records an
        # attempt while A's deadline is still seconds away. A must find B's higher token in the
        # state, or A would take B's attempt for that of a dead worker and run beside it.
        state.reject_former_holder(hold.token)
        return self.versions.is_active(state) and not self.stopping.is_set()

    async def update_run(self, hold: LockHold, change: RunChange) -> bool:
        """Update the run of this hold. Returns False if another worker has taken the run over."""
        # The condition is the attempt's token, not the lock. If A loses the lock and finishes
        # before anyone else starts, recording "done" saves a second execution. But once B has
        # started its own attempt, a late "done" from A must not end the run that B is executing.

        def change_own_run(state: JobState) -> bool:
            run = state.run_of(hold.token)
            if run is not None:
                change(state, run)
            return run is not None

        return await self.repository.update(change_own_run)

    async def try_update_run(self, hold: LockHold, change: RunChange) -> None:
        """Make an update that the work can do without, and ignore an error of the store."""
        with contextlib.suppress(ServiceError):
            await self.update_run(hold, change)

    async def call(
        self, hold: LockHold, run: RunContext, *monitors: Coroutine[Any, Any, None]
    ) -> None:
        """Call the function while `monitors` run concurrently. The hold then has its outcome.

        Raises LockLost if the function hangs, and an operator has asked to go on without it.
        """
        self.health.work.recover()
        function = bind_run(self.spec.function, self.spec.run_parameter, run)
        losing = asyncio.create_task(self._stop_if_lost(hold))
        tasks = [losing, *map(asyncio.create_task, monitors)]
        hold.started = time.time()
        call = hold.call = JobInvocation(
            function,
            self._hooks.wrappers_for(run),
            self._hooks.thread_wrappers,
            hold.count_as_holder,
        )
        call.task.add_done_callback(lambda _: self._note_end(hold, run))
        if hold.signal.reason is not None:  # shutdown began while the attempt was being recorded
            hold.cancel(hold.signal.reason)
        try:
            await asyncio.wait({call.task, losing}, return_when=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            hold.cancel(StopReason.SHUTDOWN)
            if not call.is_in_thread:
                await asyncio.wait({call.task})
                self._log_error(hold)
            raise
        finally:
            for task in tasks:
                task.cancel()
            self.health.duration.close()
        if not call.task.done():
            self._left_behind.add(hold)
            raise hold.loss()

    def _note_end(self, hold: LockHold, run: RunContext) -> None:
        self.health.forget_call(hold.token)
        if hold in self._left_behind:
            self._left_behind.discard(hold)
            if self._is_closed:
                self._log_error(hold)
            else:
                self._late_reports.spawn(self.report_stopping_error(hold, run))

    async def stop_function(self, hold: LockHold, reason: StopReason) -> None:
        """Ask the function to stop, cancel it after a TTL, and report it if it then goes on.

        This is a monitor for `call`, so the end of the function cancels it.
        """
        hold.ask_to_stop(reason)
        if reason is not StopReason.SHUTDOWN:  # which has its own grace period
            await asyncio.sleep(self.spec.lock.ttl_s)
            hold.cancel(reason)
            await self._report_if_stuck(hold, reason)

    async def _report_if_stuck(self, hold: LockHold, reason: StopReason) -> None:
        await asyncio.sleep(SETTLE_S)
        if hold.is_running and not self.stopping.is_set():
            lock = hold.contender
            self.health.report_stuck(hold.token, lock.spec.name, reason, is_held=lock.held)

    async def _stop_if_lost(self, hold: LockHold) -> None:
        """Stop the function when its lock is lost. Returns when the work may start beside it."""
        await hold.lock_lost()
        log.warning("job %r lost its lock; asking the function to stop", hold.contender.spec.name)
        hold.cancel(StopReason.LOCK_LOST)
        if not (self.stopping.is_set() or self.spec.definition.shards):
            self._tasks.spawn(self._report_lost_lock(hold))
        # Only an operator can say that the function hangs. If the work started again after each
        # outage, a slow function that never checks `should_stop` would run in ever more threads.
        assert hold.contender.lease is not None
        waits = [self._report_if_stuck(hold, StopReason.LOCK_LOST)]
        if not hold.contender.lease.was_revoked:
            waits.append(self.versions.until_triggered())
        await asyncio.gather(*waits)

    async def _report_lost_lock(self, hold: LockHold) -> None:
        """Tell the other workers that this one has lost the lock."""
        # They do not queue while the state says that a live worker holds the lock. If an operator
        # breaks the lock of a thread that hangs, nobody would take the job over without this.
        await self.try_update_run(hold, lambda state, _: self.placement.pass_on(state))

    def record(self, hold: LockHold, run: RunContext, outcome: RunOutcome, reason: str) -> None:
        """Add a call that is no run in the job's state to the history, as that of a shard is."""
        lock = hold.contender.spec
        prefix = f"shard {run.shard}: " if isinstance(run, ShardRun) else ""
        record = RunRecord(
            id=DueRun(hold.started).id(qualified_name(lock.core.namespace, lock.name)),
            scheduled=as_datetime(hold.started),
            started=as_datetime(hold.started),
            ended=as_datetime(time.time()),
            attempts=1,
            worker=process_name(),
            outcome=outcome,
            reason=storable(prefix + reason),
        )
        if isinstance(run, JobRun):  # the outcome of its scheduled time is in another record
            scheduled = run.scheduled.astimezone(UTC)
            record = replace(record, id=run.id, scheduled=scheduled, attempts=run.attempt, count=0)
        self._records.add(record)

    async def report_stopping_error(self, hold: LockHold, run: RunContext) -> None:
        """Report the exception, if any, of a call that had to stop anyway."""
        if (error := self._log_error(hold)) is not None:
            self.record(hold, run, RunOutcome.FAILED, describe(error))
            await self.call_on_failure(hold, run, error)

    def _log_error(self, hold: LockHold) -> BaseException | None:
        if (error := hold.error) is not None:
            log.error(
                "job %r failed while it was stopping", hold.contender.spec.name, exc_info=error
            )
        return error

    async def report_failure(self, hold: LockHold, run: RunContext, error: BaseException) -> None:
        """Report a failure as a problem of this worker's health, and call `on_failure`."""
        if not self.stopping.is_set():
            self.health.report_failure(error, run.shard if isinstance(run, ShardRun) else None)
        await self.call_on_failure(hold, run, error)

    async def call_on_failure(self, hold: LockHold, run: RunContext, error: BaseException) -> None:
        """Call the job's `on_failure`, if it has one. An exception from that is only logged."""
        if self.spec.on_failure is None:
            return
        callback = functools.partial(self.spec.on_failure, run, error)
        call = JobInvocation(callback, (), self._hooks.thread_wrappers, hold.count_as_holder)
        try:
            await asyncio.wait({call.task}, timeout=HOOK_MAX_S)
        finally:
            call.cancel()
        if not call.task.done():
            log.error("job %r: on_failure timed out after %g s", self.spec.name, HOOK_MAX_S)
        elif call.error is not None:
            log.error("job %r: on_failure raised an exception", self.spec.name, exc_info=call.error)
