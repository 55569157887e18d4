"""Scheduled jobs: each run takes place in only one of many processes.

Each worker sleeps until the next scheduled time. Then the worker whose turn it is takes the job's
lock, and makes one attempt at the run that the job's state shows as due. If that worker dies, the
next one takes over.
"""

import asyncio
import logging
import time
from datetime import datetime
from typing import TypeGuard

from quorate._util.tasks import first_of
from quorate.recipes.jobs.context import JobRun, StopReason
from quorate.recipes.jobs.fleet.fallback import FALLBACK_FAILURES
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.worker import RunChange, Worker
from quorate.recipes.jobs.status import RunOutcome
from quorate.recipes.jobs.storage.history import open_failures
from quorate.recipes.jobs.storage.schedule import Schedule
from quorate.recipes.jobs.storage.state import EARLIER_ERROR, WORKER_LOST, DueRun, JobState
from quorate.store.api.errors import LockLost

log = logging.getLogger("quorate")


class ScheduledJob:
    """One worker's loop for a scheduled job: wait, acquire the lock, make one attempt."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self._name = worker.spec.name
        self._definition = worker.spec.definition
        self._clock = worker.clock
        self._knows_the_time = False
        self._start_to_serve = worker.spec.defined_at

    async def run_once(self) -> None:
        """Wait until something is due, and make one attempt unless another process is faster."""
        if not self._knows_the_time:
            await self._clock.synchronize()
            self._knows_the_time = True
        if self._start_to_serve is not None:
            await self._request_run_at_start(self._start_to_serve)
            self._start_to_serve = None
        await self._wait_for_turn()
        async with self._worker.hold_lock() as hold:
            # The previous holder may have done the run. This check of the cached state only
            # saves requests: `_start_run` decides on the stored state, atomically with its write.
            cached = self._worker.versions.state
            if hold is None or not self._is_due(cached):
                return
            # A host cannot notice that its clocks stood still. Suppose that this virtual machine
            # was suspended for ten minutes, and that another worker has recorded some missed times
            # since. With its last comparison, this worker would take the job's state for that of a
            # wrong clock, rewind it, and run times that already have an outcome.
            await self._clock.synchronize(force=cached.is_in_the_future(self._clock.now()))
            run, state = await self._worker.repository.update(
                lambda state: (self._start_run(state, hold), state)
            )
            if run is None:
                return
            context = _context_of(run, state, hold)
            if run.attempt is not None and run.attempt.token == hold.token:
                # Only a run that has been overtaken can be earlier than one that has failed.
                may_be_behind = state.failures > 0 and run.scheduled <= state.last_ended
                await self._attempt(hold, context, state.schedule, may_be_behind=may_be_behind)
            else:
                log.error("job %r: run %s failed: %s", self._name, context.id, WORKER_LOST)
                failure = Failure(LockLost(WORKER_LOST))
                await self._worker.reporter.report_failure(hold, context, failure)

    async def _request_run_at_start(self, defined_at: float) -> None:
        await self._worker.versions.wait_until(lambda state: True)
        started = self._clock.now() - (time.monotonic() - defined_at)
        await self._worker.repository.update(
            lambda state: state.request_at_start(started, self._clock.now())
        )

    async def _wait_for_turn(self) -> None:
        """Wait until something is due, and the workers before this one have left it undone."""
        versions, placement = self._worker.versions, self._worker.placement
        following_since = time.monotonic()
        while True:
            state = versions.state
            if state is None:
                await versions.changed.wait()
                following_since = time.monotonic()
            elif placement.is_held_by_another(state):
                await self._wait_for_holder(state)
            elif not self._is_due(state):
                wait_s = placement.least_wait_s(state) if state.is_on_schedule() else 0.0
                await self._wait_for_change(_due_at(state) + wait_s)
            else:
                # This worker may learn of one run only when the next is due. If its wait began
                # then, and not at the scheduled time, a dead owner would cost two waits.
                late_s = self._clock.now() - _due_at(state) if state.is_on_schedule() else 0.0
                waited_s = max(min(late_s, time.monotonic() - following_since), 0.0)
                if await placement.wait_for_turn(state, waited_s=waited_s):
                    return

    async def _wait_for_holder(self, state: JobState) -> None:
        """Wait until the state changes, or the worker that holds the lock leaves."""
        # The holder may end its run with a quiet write, and then die. So poll when the next run
        # should have started. One poll is enough, because a run that ends later is not routine.
        placement, changed = self._worker.placement, self._worker.versions.changed
        await self._wait_for_change(state.next_scheduled() + placement.least_wait_s(state))
        if not changed.is_set() and await placement.wait_to_check():
            await placement.poll()
            await changed.wait()

    async def _wait_for_change(self, until: float) -> None:
        await first_of(self._worker.versions.changed.wait(), self._clock.sleep_until(until))

    def _is_due(self, state: JobState | None) -> TypeGuard[JobState]:
        now = self._clock.now()
        return state is not None and (_due_at(state) <= now or state.is_in_the_future(now))

    def _start_run(self, state: JobState, hold: LockHold) -> DueRun | None:
        """Start an attempt at the next run, or fail it if it has none left. Returns the run."""
        # If the write of this change succeeded but its response was lost, the change is applied
        # again. Without this check, the worker would take its own attempt for that of a dead
        # worker, and with `attempts=1` would fail a run that nobody has executed.
        if (begun := state.run_of(hold.token)) is not None:
            return begun
        if not self._worker.may_start(state, hold):
            return None
        now = self._clock.now()
        state.collect(now)
        state.skip_late_runs(now)
        run = state.next_run()
        if run is None or now < state.retry_at:
            return None
        if state.has_attempts_left(run):
            self._worker.begin(state, run, hold)
        else:
            state.finish(run, RunOutcome.FAILED, WORKER_LOST, now)
        return run

    async def _attempt(
        self, hold: LockHold, context: JobRun, schedule: Schedule, *, may_be_behind: bool
    ) -> None:
        """Call the function, and record its outcome."""
        log.info("job %r: starting run %s, attempt %d", self._name, context.id, context.attempt)
        started = time.monotonic()
        watching = self._watch_duration(hold, schedule)
        await self._worker.caller.call(hold, context, watching)
        assert hold.call is not None
        raised, failure = hold.call.failure, hold.failure
        match hold.interruption:
            case None if raised is None:
                elapsed_s = time.monotonic() - started
                log.info("job %r: run %s finished in %.3f s", self._name, context.id, elapsed_s)
                await self._record_done(hold, may_be_behind=may_be_behind)
            case None:
                assert raised is not None
                await self._record_failure(hold, context, failure or raised)
            case StopReason.TIME_LIMIT:
                limit_s = self._definition.time_limit_s
                message = f"the run exceeded its time limit of {limit_s:g} s"
                timeout = Failure.of_time_limit(message, failure or raised)
                await self._record_failure(hold, context, timeout)
            # An interrupted run restarts at once, which would override `GiveUp` and `RetryAfter`.
            case StopReason.SHUTDOWN if failure is None or not (failure.is_final or failure.wait_s):
                await self._record_interruption(hold, context, failure)
            case _ if failure is not None:
                await self._record_failure(hold, context, failure)
            case _:  # the next holder of the lock treats it like the attempt of a dead worker
                log.warning("job %r: run %s stopped after losing its lock", self._name, context.id)

    async def _record_done(self, hold: LockHold, *, may_be_behind: bool) -> None:
        now, records = self._clock.now(), []
        if may_be_behind:
            records = await self._worker.repository.update_with_history(lambda _, records: records)

        def finish(state: JobState, run: DueRun) -> None:
            state.finish(run, RunOutcome.DONE, "", now)
            # If January and February have failed, a retry of January must not hide February. The
            # state knows only the latest failure, and none if Quorate 0.4.0 has written it.
            if later := open_failures([*state.new_records, *records]):
                state.failures = len(later)
                state.last_error = later[-1].reason.partition(f"\n{EARLIER_ERROR}")[0]
            self._worker.placement.share(state)

        await self._worker.update_run(hold, finish)

    async def _record_interruption(
        self, hold: LockHold, context: JobRun, failure: Failure | None
    ) -> None:
        message = "job %r: run %s was interrupted and will restart"
        if failure is None:
            log.info(message, self._name, context.id)
            await self._worker.update_run(hold, JobState.refund)
            return
        failure.log(message, self._name, context.id)

        def refund(state: JobState, run: DueRun) -> None:
            state.refund(run)
            run.add_error(failure.text)

        context.will_retry = True
        try:
            await self._store_error(hold, context, failure, refund)
        finally:
            await self._worker.reporter.call_on_failure(hold, context, failure)

    async def _record_failure(self, hold: LockHold, context: JobRun, failure: Failure) -> None:
        worker, attempts = self._worker, self._definition.attempts
        message = "job %r: attempt %d of %d failed for run %s"
        failure.log(message, self._name, context.attempt, attempts, context.id)
        now, stands_down = self._clock.now(), False

        def fail(state: JobState, run: DueRun) -> None:
            nonlocal stands_down
            state.fail(run, failure.text, now, is_final=failure.is_final, wait_s=failure.wait_s)
            worker.placement.pass_on(state)
            context.will_retry = run in state.runs
            stands_down = self._must_stand_down(state, will_retry=context.will_retry)

        try:
            await self._store_error(hold, context, failure, fail)
            if stands_down:
                worker.fallback.begin()
        finally:  # even if the store is full
            await worker.reporter.report_failure(hold, context, failure)

    def _must_stand_down(self, state: JobState, *, will_retry: bool) -> bool:
        """Return whether to leave the job to another release, after a failed attempt."""
        # Each failure passes the job to the next worker, so all of them have had their turn. The
        # other release then makes the remaining attempts, and the run is not lost.
        versions = self._worker.versions
        if not (versions.has_rival and versions.is_active(state)):
            return False
        fewest = FALLBACK_FAILURES if will_retry else 1
        return state.failed_attempts >= max(fewest, len(versions.peers()))

    async def _store_error(
        self, hold: LockHold, context: JobRun, failure: Failure, change: RunChange
    ) -> None:
        """Store an error with `change`, or in a record of its own if the run was taken over."""
        if not await self._worker.update_run(hold, change):
            self._worker.reporter.record(hold, context, RunOutcome.FAILED, failure.text)

    async def _watch_duration(self, hold: LockHold, schedule: Schedule) -> None:
        """Enforce the time limit. Without one, warn about a run that delays the next run."""
        limit_s = self._definition.time_limit_s
        if limit_s is None:
            now = self._clock.now()
            await asyncio.sleep(next(schedule.times_after(now)) - now)
        else:
            await asyncio.sleep(limit_s)
        self._worker.health.report_overdue()
        if limit_s is not None:
            hold.cancel(StopReason.TIME_LIMIT)
        await self._worker.try_update_run(hold, JobState.mark_overdue)


def _context_of(run: DueRun, state: JobState, hold: LockHold) -> JobRun:
    zone = state.schedule.zone
    last = state.last_success
    return JobRun(
        hold.signal,
        id=state.id_of(run),
        scheduled=datetime.fromtimestamp(run.scheduled, zone),
        attempt=run.attempts,
        last_success=None if last is None else datetime.fromtimestamp(last, zone),
        will_retry=state.has_attempts_left(run),
    )


def _due_at(state: JobState) -> float:
    """Return when the holder of the lock next has something to do."""
    if state.next_run() is None:
        return state.next_scheduled()
    return state.retry_at
