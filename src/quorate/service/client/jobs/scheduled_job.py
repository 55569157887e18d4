"""Scheduled jobs: each run takes place in only one of many processes.

Each process waits for the next time on its own. Then all queue for the lock of the job, and the
holder makes one attempt at what the job's state shows to be due. If it dies, the next in the queue
takes over.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import time
from datetime import datetime

from quorate.service.api.errors import LockLost, ServiceError
from quorate.service.client.jobs.context import JobRun, StopReason
from quorate.service.client.jobs.invocation import describe
from quorate.service.client.jobs.state import WORKER_LOST, JobState, Run
from quorate.service.client.jobs.status import RunOutcome
from quorate.service.client.jobs.worker import Turn, Worker, first_of

log = logging.getLogger("quorate")


class ScheduledJob:
    """The turns that a worker takes at a scheduled job."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self._name = worker.spec.name
        self._definition = worker.spec.definition
        self._clock = worker.clock
        self._knows_the_time = False

    async def take_turn(self) -> None:
        """Wait until something is due, and make one attempt unless another process is faster."""
        if not self._knows_the_time:
            await self._clock.synchronize()
            self._knows_the_time = True
        await self._wait_until_due()
        async with self._worker.turn() as turn:
            if not self._is_due(self._worker.roster.state):
                return
            await self._clock.synchronize()
            run = await self._worker.keys.update(lambda state: self._claim(state, turn))
            if run is None:
                return
            if run.attempt is not None and run.attempt.token == turn.token:
                await self._attempt(turn, run)
            else:
                log.error("job %r: %s has failed: %s", self._name, run.id(self._name), WORKER_LOST)
                await self._worker.report_failure(self._context(turn, run), LockLost(WORKER_LOST))

    async def _wait_until_due(self) -> None:
        roster = self._worker.roster
        while not self._is_due(state := roster.state):
            if state is None:
                await roster.changed.wait()
            else:
                await first_of(roster.changed.wait(), self._clock.sleep_until(_due_at(state)))

    def _is_due(self, state: JobState | None) -> bool:
        now = self._clock.now()
        return state is not None and (_due_at(state) <= now or state.is_in_the_future(now))

    def _claim(self, state: JobState, turn: Turn) -> Run | None:
        """Begin an attempt at the next run, or give it up if it has none left. Returns the run."""
        if (begun := state.run_of(turn.token)) is not None:  # by a write whose answer was lost
            return begun
        if not self._worker.may_start(state, turn):
            return None
        now = self._clock.now()
        state.collect(now)
        state.skip_late_runs(now)
        run = state.next_run()
        if run is None or now < state.retry_at:
            return None
        if state.has_attempts_left(run):
            state.begin(run, self._worker.new_attempt(turn))
        else:
            state.finish(run, RunOutcome.FAILED, WORKER_LOST, now)
        return run

    def _context(self, turn: Turn, run: Run) -> JobRun:
        return JobRun(
            turn.signal,
            id=run.id(self._name),
            scheduled=datetime.fromtimestamp(run.scheduled, self._definition.schedule.zone),
            attempt=run.attempts,
        )

    async def _attempt(self, turn: Turn, run: Run) -> None:
        """Call the function, and record how it has ended."""
        context = self._context(turn, run)
        log.info("job %r: starting %s, attempt %d", self._name, context.id, context.attempt)
        started = time.monotonic()
        error = await self._worker.call(turn, context, self._watch_duration(turn, context))
        match turn.interruption:
            case None if error is None:
                elapsed_s = time.monotonic() - started
                log.info("job %r: %s is done after %.3f s", self._name, context.id, elapsed_s)
                await self._record_done(turn)
            case None:
                assert error is not None
                await self._record_failure(turn, context, error)
            case StopReason.TIME_LIMIT:
                timeout = TimeoutError(f"it took more than {self._definition.time_limit_s:g} s")
                timeout.__cause__ = error
                await self._record_failure(turn, context, timeout)
            case StopReason.SHUTDOWN:
                log.info("job %r: %s was interrupted, and will start again", self._name, context.id)
                await self._worker.update_run(turn, JobState.refund)
            case _:  # the next holder of the lock treats it like the attempt of a dead worker
                log.warning("job %r: %s has ended without its lock", self._name, context.id)

    async def _record_done(self, turn: Turn) -> None:
        now = self._clock.now()
        await self._worker.update_run(
            turn, lambda state, run: state.finish(run, RunOutcome.DONE, "", now)
        )

    async def _record_failure(self, turn: Turn, context: JobRun, error: BaseException) -> None:
        attempts = self._definition.attempts
        message = "job %r: attempt %d of %d at %s has failed"
        log.error(message, self._name, context.attempt, attempts, context.id, exc_info=error)
        now = self._clock.now()
        await self._worker.update_run(
            turn, lambda state, run: state.fail(run, describe(error), now)
        )
        if context.attempt >= attempts:
            await self._worker.report_failure(context, error)

    async def _watch_duration(self, turn: Turn, context: JobRun) -> None:
        """Enforce the time limit. Without one, report a run that holds up the next."""
        limit_s = self._definition.time_limit_s
        if limit_s is None:
            now = self._clock.now()
            await asyncio.sleep(next(self._definition.schedule.times_after(now)) - now)
            log.warning("job %r: %s still runs, and holds up the next run", self._name, context.id)
        else:
            await asyncio.sleep(limit_s)
            message = "job %r: %s has exceeded its time limit of %g s, and is told to stop"
            log.warning(message, self._name, context.id, limit_s)
            turn.cancel(StopReason.TIME_LIMIT)
        with contextlib.suppress(ServiceError):
            await self._worker.update_run(turn, JobState.mark_overdue)


def _due_at(state: JobState) -> float:
    """When the holder of the lock next has something to do."""
    if state.next_run() is None:
        return state.next_scheduled()
    return state.retry_at
