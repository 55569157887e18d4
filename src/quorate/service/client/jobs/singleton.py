"""Singletons: a function runs only in the process that holds its lock.

The function is told to stop when the lock is lost. But a paused process notices that only when it
continues, and the function may take a while to end. Meanwhile, another process may run it, too.
Effects that must not happen twice need a fence.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging

from quorate.service.api.errors import LockLost, ServiceError, Unavailable
from quorate.service.client.jobs.context import SingletonRun, StopReason
from quorate.service.client.jobs.invocation import describe
from quorate.service.client.jobs.state import BACKOFF_MAX_S, WORKER_LOST, JobState, Run
from quorate.service.client.jobs.status import RunOutcome
from quorate.service.client.jobs.supervisor import RETRY_S
from quorate.service.client.jobs.worker import Turn, Worker, first_of

log = logging.getLogger("quorate")

HEAD_START_S = 2 * RETRY_S
"""How long other processes stay out of the queue after an outage, so that one whose function has
returned gets its lock back."""


class Singleton:
    """The turns that a worker takes at a singleton.

    When the function has returned, its process keeps the lock, so that no other one runs it again.
    """

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self._name = worker.spec.name
        self._roster = worker.roster
        self._has_returned = False
        self._had_outage = False

    async def take_turn(self) -> None:
        """Wait for the lock, and hold it until the function has to start again."""
        if not self._has_returned:
            await self._roster.wait_until(lambda state: not state.is_paused)
            if self._had_outage:
                await self._worker.spec.lock.store.get(self._worker.keys.state)  # until it is over
                await asyncio.sleep(HEAD_START_S)
        self._had_outage = True  # unless the lock is acquired below
        async with self._worker.turn() as turn:
            if turn.contender.lost_place and not self._has_returned:
                raise Unavailable("it lost its place in the queue, probably in an outage")
            self._had_outage = False
            if not self._has_returned:
                await self._back_off(turn)
                if await self._worker.keys.update(lambda state: self._claim(state, turn)):
                    await self._call(turn)
            if self._has_returned:
                await self._rest(turn)

    async def _back_off(self, turn: Turn) -> None:
        """Wait after a failure in any process, unless an operator steps in."""
        state = self._roster.state
        if state is None or not state.retry_at:
            return
        longest_s = state.definition.pause_s(state.failures)  # `retry_at` is by another clock
        await first_of(
            asyncio.sleep(min(state.retry_at - self._worker.clock.now(), longest_s)),
            self._roster.wait_until(lambda state: state.is_paused or not state.retry_at),
            self._worker.stopping.wait(),
            turn.lock_lost(),
        )

    async def _rest(self, turn: Turn) -> None:
        """Keep the lock after the function has returned, until it is triggered."""

        async def await_trigger() -> None:
            await self._roster.wait_until(lambda state: state.is_restart_due)
            self._has_returned = False

        await first_of(await_trigger(), self._worker.stopping.wait(), turn.lock_lost())

    def _claim(self, state: JobState, turn: Turn) -> bool:
        """Close the run of a former holder, and begin a new one. Returns whether it has begun."""
        if state.run_of(turn.token) is not None:  # by a write whose answer was lost
            return True
        if not self._worker.may_start(state, turn) or state.is_paused:
            return False
        attempt = self._worker.new_attempt(turn)
        for former in list(state.runs):
            if former.is_refunded:
                state.finish(former, RunOutcome.DONE, StopReason.SHUTDOWN.value, attempt.started)
            else:
                state.finish(former, RunOutcome.FAILED, WORKER_LOST, attempt.started)
        run = Run(attempt.started)
        state.runs.append(run)
        state.begin(run, attempt)
        state.is_restart_due = False
        return True

    async def _call(self, turn: Turn) -> None:
        """Call the function, and record how it has ended."""
        context = SingletonRun(turn.signal)
        log.info("singleton %r: starting", self._name)
        monitors = self._stop_if_paused(turn), self._stop_at_shutdown(turn), self._recover(turn)
        error = await self._worker.call(turn, context, *monitors)
        reason = turn.interruption
        if reason is StopReason.LOCK_LOST or (error is not None and not context.held):
            raise LockLost(f"lock {self._name!r} was lost while it was used") from error
        if reason is None and error is not None:
            log.error("singleton %r has failed, and will start again", self._name, exc_info=error)
            await self._record_end(turn, RunOutcome.FAILED, describe(error))
            await self._worker.report_failure(context, error)
            return
        self._has_returned = reason is None
        log.info(
            "singleton %r has ended: %s", self._name, reason.value if reason else "it returned"
        )
        await self._record_end(turn, RunOutcome.DONE, reason.value if reason else "")

    async def _record_end(self, turn: Turn, outcome: RunOutcome, reason: str) -> None:
        now = self._worker.clock.now()

        def finish(state: JobState, run: Run) -> None:
            state.finish(run, outcome, reason, now)
            state.is_restart_due = False  # a trigger has no effect on a function that is running
            if outcome is RunOutcome.FAILED:
                state.retry_at = now + state.definition.pause_s(state.failures)

        await self._worker.update_run(turn, finish)

    async def _stop_if_paused(self, turn: Turn) -> None:
        await self._roster.wait_until(lambda state: state.is_paused)
        _ask_to_stop(turn, StopReason.PAUSED)
        await asyncio.sleep(self._worker.spec.lock.ttl_s)
        turn.cancel(StopReason.PAUSED)

    async def _stop_at_shutdown(self, turn: Turn) -> None:
        await self._worker.stopping.wait()
        _ask_to_stop(turn, StopReason.SHUTDOWN)

    async def _recover(self, turn: Turn) -> None:
        """Forget earlier failures once the function has run for a while."""

        def forget_failures(state: JobState, _: Run) -> None:
            state.failures = 0

        await asyncio.sleep(BACKOFF_MAX_S)
        with contextlib.suppress(ServiceError):
            await self._worker.update_run(turn, forget_failures)


def _ask_to_stop(turn: Turn, reason: StopReason) -> None:
    """Set `should_stop`. A coroutine that never reads it is cancelled without a grace period."""
    if turn.signal.is_polled:
        turn.signal.set(reason)
    else:
        turn.cancel(reason)
