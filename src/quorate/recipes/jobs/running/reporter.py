"""Reports the failures of one worker's calls to the log, health, the history and `on_failure`."""

import asyncio
import functools
import logging
import time
from datetime import UTC

from msgspec.structs import replace

from quorate._util.net import process_name
from quorate._util.tasks import first_of
from quorate.recipes.jobs.context import JobRun, RunContext, ShardRun
from quorate.recipes.jobs.hooks import call_wrappers
from quorate.recipes.jobs.operations.job_health import JobHealth
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.invocation import AFTER_GRACE_S, JobInvocation
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.status import RunOutcome, RunRecord
from quorate.recipes.jobs.storage.record_queue import RecordQueue
from quorate.recipes.jobs.storage.repository import JobRepository
from quorate.recipes.jobs.storage.state import DueRun, as_datetime, storable
from quorate.store.api.values import qualified_name

log = logging.getLogger("quorate")

HOOK_MAX_S = 60.0
"""How long a worker waits for the job's `on_failure` callback."""


class Reporter:
    """Tells all who must know how a call of one job has ended.

    Attributes:
        records: The records that have yet to be written.
    """

    def __init__(
        self, spec: JobSpec, repository: JobRepository, health: JobHealth, stopping: asyncio.Event
    ) -> None:
        self.records = RecordQueue(repository, health.work)
        self._spec = spec
        self._health = health
        self._stopping = stopping
        self._grace_has_ended = asyncio.Event()

    def end_grace(self) -> None:
        """From now on, wait only briefly for each call of `on_failure`."""
        self._grace_has_ended.set()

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
            # The next holder records the outcome of any other call, and may have done the work.
            count=int(isinstance(run, ShardRun) and not hold.was_lost),
        )
        if isinstance(run, JobRun):
            scheduled = run.scheduled.astimezone(UTC)
            record = replace(record, id=run.id, scheduled=scheduled, attempts=run.attempt)
        self.records.add(record)

    async def report_stopping_error(self, hold: LockHold, run: RunContext) -> None:
        """Report the failure, if any, of a call that had to stop anyway."""
        if (failure := log_stopping_error(hold)) is not None:
            self.record(hold, run, RunOutcome.FAILED, failure.text)
            await self.call_on_failure(hold, run, failure)

    async def report_failure(self, hold: LockHold, run: RunContext, failure: Failure) -> None:
        """Report a failure as a problem of this worker's health, and call `on_failure`."""
        if not self._stopping.is_set():
            self._health.report_failure(failure, run.shard if isinstance(run, ShardRun) else None)
        await self.call_on_failure(hold, run, failure)

    async def call_on_failure(self, hold: LockHold, run: RunContext, failure: Failure) -> None:
        """Call the job's `on_failure`, if it has one. An exception from that is only logged."""
        if self._spec.on_failure is None:
            return
        name = self._spec.name
        callback = functools.partial(self._spec.on_failure, run, failure.error)
        call = JobInvocation(callback, (), call_wrappers, hold.count_as_holder)

        def log_error() -> None:
            if (raised := call.failure) and not (raised.is_cancellation and call.is_cancelled):
                raised.log("job %r: on_failure raised an exception", name)

        call.report_late(log_error)
        started = time.monotonic()
        ending = asyncio.create_task(asyncio.wait({call.ended}, timeout=HOOK_MAX_S))
        too_late = asyncio.create_task(self._until_too_late())
        try:
            await asyncio.wait({ending, too_late}, return_when=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            try:
                # After `sys.exit`, `asyncio.run` cancels all tasks. The process would end in the
                # middle of the callback, although its grace period has only begun.
                if too_late.cancelling() and not self._grace_has_ended.is_set():
                    await first_of(asyncio.wait({call.ended}), self._until_too_late())
            finally:
                call.end_grace()
            raise
        finally:
            ending.cancel()
            too_late.cancel()
        if not call.ended.done():
            log.error("job %r: on_failure timed out after %.1f s", name, time.monotonic() - started)
            call.give_up()

    async def _until_too_late(self) -> None:
        await self._grace_has_ended.wait()
        await asyncio.sleep(AFTER_GRACE_S)


def log_stopping_error(hold: LockHold) -> Failure | None:
    """Log and return the failure, if any, of a call that had to stop. Any thread may call this."""
    if (failure := hold.failure) is not None:
        failure.log("job %r failed while it was stopping", hold.contender.spec.name)
    return failure
