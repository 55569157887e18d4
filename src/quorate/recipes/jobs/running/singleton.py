"""Singletons: a function runs only in the process that holds its lock.

The function is asked to stop when the lock is lost. But a paused process notices the loss only when
it resumes, and the function may take a while to return. In the meantime, another process may run
the function, too. Side effects that must not happen twice need a fence.
"""

import asyncio
import logging

from quorate._util.tasks import first_of
from quorate.recipes.jobs.context import Remnant, SingletonRun, StopReason
from quorate.recipes.jobs.fleet.fallback import FALLBACK_FAILURES
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.jobs.status import RunOutcome, probation_after
from quorate.recipes.jobs.storage.state import BACKOFF_MAX_S, WORKER_LOST, DueRun, JobState

log = logging.getLogger("quorate")


class Singleton:
    """One worker's loop for a singleton: acquire the lock, call the function, record the outcome.

    After the function returns, its process keeps the lock, so that no other process calls it again.
    If it has left a `Remnant`, a pause or a loss ends the hold, and it is called again afterwards.
    """

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self._name = worker.spec.name
        self._versions = worker.versions
        self._remnant: Remnant | None = None  # after a return

    async def run_once(self) -> None:
        """Wait for the lock, and hold it until the function has to start again."""
        if self._remnant is None or self._remnant.exists:
            self._remnant = None
            await self._wait_for_turn()
        async with self._worker.hold_lock() as hold:
            if hold is None:
                # Another worker has started the function again. If this one still tried to get its
                # lock back, it would join the queue and leave it in an endless loop.
                self._remnant = None
                return
            if self._remnant is None:
                await self._back_off(hold)
                if await self._worker.repository.update(lambda state: self._start_run(state, hold)):
                    await self._call(hold)
            if self._remnant is not None:
                await self._idle(hold, self._remnant)

    async def _wait_for_turn(self) -> None:
        while True:
            await self._versions.wait_until(lambda state: not state.is_paused)
            state = self._versions.state
            assert state is not None
            if await self._worker.placement.wait_for_turn(state, self._backoff_s(state)):
                return

    def _backoff_s(self, state: JobState) -> float:
        """The seconds that remain of the backoff after any worker's failure."""
        # Another host computed `retry_at`. If that host's clock is an hour ahead, waiting until
        # `retry_at` would stop the singleton for an hour, so wait at most as long as it planned.
        longest_s = state.retry_at - state.last_ended if state.last_ended else BACKOFF_MAX_S
        return max(min(state.retry_at - self._worker.clock.now(), longest_s), 0.0)

    async def _back_off(self, hold: LockHold) -> None:
        """Wait out the backoff, unless an operator intervenes."""
        state = self._versions.state
        if state is None or not state.retry_at:
            return
        await first_of(
            asyncio.sleep(self._backoff_s(state)),
            self._versions.wait_until(lambda state: state.is_paused or not state.retry_at),
            self._worker.stopping.wait(),
            hold.lock_lost(),
        )

    async def _idle(self, hold: LockHold, remnant: Remnant) -> None:
        """Keep the lock after the function has returned, until it has to stop or restart."""

        async def await_trigger() -> None:
            # The watch may lag, and show a trigger that the last call has already cleared. Acting
            # on that would run a finished function again, so the stored state must confirm it.
            while True:
                await self._versions.wait_until(lambda state: state.is_restart_due)
                changed = self._versions.changed
                if await self._worker.repository.update(lambda state: state.is_restart_due):
                    break
                await changed.wait()
            self._remnant = None

        async def await_pause() -> None:
            reason = await self._until_forbidden()
            if remnant.exists:
                hold.signal.set(reason)
                self._remnant = None
            else:
                await hold.lock_lost()

        ends = await_trigger(), await_pause(), self._worker.stopping.wait(), hold.lock_lost()
        await first_of(*ends)

    def _start_run(self, state: JobState, hold: LockHold) -> bool:
        """Close the run of any former holder and start a new run. Returns whether it started."""
        if state.run_of(hold.token) is not None:  # an earlier write succeeded, without a response
            return True
        if not self._worker.may_start(state, hold) or state.is_paused:
            return False
        now = self._worker.clock.now()
        for former in list(state.runs):
            if former.is_refunded:
                state.finish(former, RunOutcome.DONE, StopReason.SHUTDOWN.value, now)
            else:
                state.finish(former, RunOutcome.FAILED, WORKER_LOST, now)
        run = DueRun(now)
        state.runs.append(run)
        self._worker.begin(state, run, hold)
        state.is_restart_due = False
        return True

    async def _call(self, hold: LockHold) -> None:
        """Call the function, and record its outcome."""
        context = SingletonRun(hold.signal, asyncio.get_running_loop())
        log.info("singleton %r: starting", self._name)
        monitors = (
            self._stop_if_forbidden(hold),
            self._stop_at_shutdown(hold),
            self._reset_failures(hold),
        )
        await self._worker.caller.call(hold, context, *monitors)
        failure, reason = hold.failure, hold.interruption
        if hold.was_lost:
            await self._worker.reporter.report_stopping_error(hold, context)
            raise hold.loss()
        if failure is not None:
            await self._report_failure(hold, context, failure)
            return
        why = reason.value if reason else ""
        log.info("singleton %r stopped: %s", self._name, why or "the function returned")
        if reason is None:
            self._remnant = Remnant(context)
            del context
            self._remnant.note_return()
        await self._record_end(hold, RunOutcome.DONE, why)

    async def _report_failure(
        self, hold: LockHold, context: SingletonRun, failure: Failure
    ) -> None:
        worker, is_stopping = self._worker, hold.interruption is not None
        sequel = "while it was stopping" if is_stopping else "and will be restarted"
        failure.log("singleton %r failed %s", self._name, sequel)
        try:
            failures = await self._record_end(hold, RunOutcome.FAILED, failure.text, failure.wait_s)
        finally:  # even if the store is full
            reporter = worker.reporter
            report = reporter.call_on_failure if is_stopping else reporter.report_failure
            await report(hold, context, failure)
        # Each failure passes the job to the next worker, so all of them have had their turn.
        if not is_stopping and failures >= max(FALLBACK_FAILURES, len(self._versions.peers())):
            worker.fallback.begin()

    async def _record_end(
        self, hold: LockHold, outcome: RunOutcome, reason: str, wait_s: float = 0.0
    ) -> int:
        """Record the outcome of the call. Returns how many calls in a row have now failed."""
        now, is_interrupted = self._worker.clock.now(), hold.interruption is not None

        def finish(state: JobState) -> int:
            if (run := state.run_of(hold.token)) is None:  # another worker has taken it over
                return 0
            is_repeated = bool(state.last_error)
            state.finish(run, outcome, reason, now)
            state.is_restart_due = False  # a trigger has no effect on a function that is running
            if outcome is RunOutcome.FAILED and not is_interrupted:
                state.retry_at = now + max(state.definition.retry_delay_s(state.failures), wait_s)
                state.probation_s = probation_after(now - run.scheduled, is_repeated=is_repeated)
                self._worker.placement.pass_on(state)
            elif not is_interrupted:
                self._worker.placement.take(state)
            return state.failures

        return await self._worker.repository.update(finish)

    async def _until_forbidden(self) -> StopReason:
        """Wait until the job is paused, or its name turns out to be that of another program."""
        # A singleton goes on while another definition is active, and must still obey a pause.
        while not ((state := self._versions.stored_state) and state.is_paused):
            if self._versions.taken_name:
                return StopReason.REDEFINED
            await self._versions.changed.wait()
        return StopReason.PAUSED

    async def _stop_if_forbidden(self, hold: LockHold) -> None:
        await self._worker.caller.stop_function(hold, await self._until_forbidden())

    async def _stop_at_shutdown(self, hold: LockHold) -> None:
        await self._worker.stopping.wait()
        hold.ask_to_stop(StopReason.SHUTDOWN)

    async def _reset_failures(self, hold: LockHold) -> None:
        """Reset the count of consecutive failures once the function has run for a while."""

        def forget_failures(state: JobState, _: DueRun) -> None:
            state.failures, state.probation_s = 0, 0.0

        await asyncio.sleep(BACKOFF_MAX_S)
        if (state := self._versions.stored_state) and state.probation_s > BACKOFF_MAX_S:
            await asyncio.sleep(state.probation_s - BACKOFF_MAX_S)
        await self._worker.try_update_run(hold, forget_failures)
