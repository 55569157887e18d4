"""One worker's time with one shard: from queueing for its lock until it gives the shard up."""

import asyncio
import logging
import random
import time
from collections.abc import Callable

from quorate._util import clock
from quorate._util.net import process_name
from quorate._util.tasks import first_of
from quorate.recipes.jobs.context import ShardRun, StopReason
from quorate.recipes.jobs.invocation import describe
from quorate.recipes.jobs.job_health import SETTLE_S
from quorate.recipes.jobs.shard_locks import (
    ShardNote,
    ShardQueues,
    lock_name,
    lock_of_other_layout,
)
from quorate.recipes.jobs.state import (
    BACKOFF_MAX_S,
    DueRun,
    JobState,
    Layout,
    as_datetime,
    storable,
)
from quorate.recipes.jobs.status import STABLE_S, RunOutcome, RunRecord
from quorate.recipes.jobs.supervisor import RETRY_S
from quorate.recipes.jobs.worker import LockHold, Worker
from quorate.recipes.locks.lock_queue import Contender, LockSpec
from quorate.store.api.errors import ACCESS_ERRORS, LockLost, ServiceError
from quorate.store.api.values import qualified_name

log = logging.getLogger("quorate")


class Shard:
    """Queues for the lock of a shard, and calls the job's function for as long as it may.

    A shard whose function has failed stays with its worker. If it moved on, each worker in turn
    would have one shard too many, and would interrupt a healthy one.

    Args:
        worker: The worker of the whole job.
        number: The number of the shard.
        queues: The queues of all shards.
        record: Adds a record to the history of the job.

    Attributes:
        layout: The layout in which the function is running; None while it is not.
        has_met_other_layout: Whether the shard was given up because another layout is in use.
    """

    def __init__(
        self, worker: Worker, number: int, queues: ShardQueues, record: Callable[[RunRecord], None]
    ) -> None:
        spec = worker.spec
        self.layout: Layout | None = None
        self.has_met_other_layout = False
        self._worker = worker
        self._number = number
        self._shards = spec.definition.shards
        self._queues = queues
        self._record = record
        name = lock_name(spec.name, number, self._shards)
        self._lock = LockSpec(spec.lock.core, name, spec.lock.ttl_s)
        self._subject = f"job {spec.name!r}: shard {number} of {self._shards}"
        self._reason: StopReason | None = None
        self._stopping = asyncio.Event()
        self._holder: Contender | None = None

    @property
    def is_held(self) -> bool:
        """Whether this worker holds the shard's lock. A thread keeps that even after `run`."""
        return self._holder is not None and self._holder.held

    def stop(self, reason: StopReason) -> None:
        """Leave the queue, or ask the function to stop and then release the lock."""
        self._reason = self._reason or reason
        self._stopping.set()

    async def run(self, worker_id: str) -> None:
        """Work until the shard is given up or lost. Raises ACCESS_ERRORS."""
        try:
            await self._hold_repeatedly(ShardNote(worker_id))
        except ACCESS_ERRORS:
            raise
        except ServiceError as error:
            if not self._stopping.is_set():
                self._worker.health.work.report_error(error, f"cannot run shard {self._number}")
                await first_of(asyncio.sleep(random.uniform(0, RETRY_S)), self._stopping.wait())
        finally:
            self._worker.health.forget_shard(self._number)

    async def _hold_repeatedly(self, note: ShardNote) -> None:
        """Hold the lock once for each call of the function, so that each call has a new token."""
        waiter, acquired = self._queue(note)
        hold = None
        try:
            while True:
                await first_of(asyncio.wait({acquired}), self._stopping.wait())
                if self._stopping.is_set():
                    return
                acquired.result()
                self._holder = waiter
                async with self._worker.holding(waiter) as hold:
                    following = await self._serve(hold, note)
                    if following is None or self._stopping.is_set():
                        return
                    # Queue again before the release. If the shard looked free for a moment, another
                    # worker could take it, and would restart a failing function without a backoff.
                    note = following
                    waiter, acquired = self._queue(note)
                    await first_of(
                        self._until_queued(note),
                        asyncio.wait({acquired}),
                        hold.lock_lost(),
                        self._stopping.wait(),
                    )
        finally:
            acquired.cancel()
            if hold is None or hold.contender is not waiter:
                await asyncio.gather(acquired, return_exceptions=True)
                await waiter.release()

    def _queue(self, note: ShardNote) -> tuple[Contender, asyncio.Task[None]]:
        waiter = Contender(self._lock, note)
        return waiter, asyncio.create_task(waiter.acquire())

    async def _until_queued(self, note: ShardNote) -> None:
        while all(claim.note != note for claim in self._queues.claims(self._number)):
            await self._queues.changed.wait()

    async def _serve(self, hold: LockHold, note: ShardNote) -> ShardNote | None:
        """Do what a note says. Returns the note for the next hold, or None to give the shard up."""
        if (note.has_returned or note.failures) and await self._rest(hold, note):
            return ShardNote(note.worker, note.failures, note.error, time.time())
        if self._stopping.is_set() or not await self._is_alone():
            return None
        layout = await self._worker.repository.update(lambda state: self._join(state, hold))
        if layout is None or self._stopping.is_set():
            return None
        self.layout = layout
        try:
            return await self._call(hold, note, layout)
        finally:
            self.layout = None

    async def _rest(self, hold: LockHold, note: ShardNote) -> bool:
        """Wait out a backoff, or forever after a return. Returns whether a trigger has ended it."""
        versions = self._worker.versions
        seen = versions.stored_state and versions.stored_state.last_trigger

        def is_triggered(state: JobState) -> bool:
            return seen is not None and state.last_trigger != seen

        ends = [versions.wait_until(is_triggered), self._stopping.wait(), hold.lock_lost()]
        if not note.has_returned:
            longest_s = self._worker.spec.definition.retry_delay_s(note.failures)
            ends.append(asyncio.sleep(min(note.starts_at - time.time(), longest_s)))
        await first_of(*ends)
        hold.contender.check()
        return note.has_returned or bool(versions.state and is_triggered(versions.state))

    async def _is_alone(self) -> bool:
        """Check that no worker runs the job with another number of shards."""
        # An item of shard 3 of 16 may belong to shard 19 of 32, so it could have two owners
        # with two locks. Each worker reads the other layouts AFTER it has got its own lock. Of
        # two workers with different layouts, at least one therefore sees the key of the other.
        other = await lock_of_other_layout(self._lock.core, self._worker.spec.name, self._shards)
        self.has_met_other_layout = other is not None
        return other is None

    def _join(self, state: JobState, hold: LockHold) -> Layout | None:
        """Return the layout in which the function may start; None if it must not start."""
        if not self._worker.may_start(state, hold) or state.is_paused:
            return None
        if hold.contender.store_id != self._lock.core.store_id:  # as after `raise-tokens`
            return None
        return state.begin_layout(hold.contender.store_id, hold.token)

    async def _call(self, hold: LockHold, note: ShardNote, layout: Layout) -> ShardNote | None:
        """Call the function. Returns the note for the next hold, unless it was interrupted."""
        worker = self._worker
        place = worker.spec.name, self._number, self._shards, layout.token
        run = ShardRun(hold.signal, asyncio.get_running_loop(), *place)
        log.info("%s: starting", self._subject)
        started, since = time.time(), clock.now()
        error = await worker.call(hold, run, self._stop_when_asked(hold), self._recover())
        reason = hold.interruption
        if reason is StopReason.LOCK_LOST or (error is not None and not run.held):
            lost = hold.explain_loss(f"lock {self._lock.name!r} was lost while in use")
            raise LockLost(lost) from error
        if reason is not None:
            log.info("%s stopped: %s", self._subject, reason.value)
            return None
        if error is None:
            log.info("%s stopped: the function returned", self._subject)
            self._record(self._record_of(started, RunOutcome.DONE, "the function returned"))
            worker.health.forget_shard(self._number)
            return ShardNote(note.worker, has_returned=True)
        log.error("%s failed and will be restarted", self._subject, exc_info=error)
        self._record(self._record_of(started, RunOutcome.FAILED, describe(error)))
        failures = 1 if clock.now() > since + BACKOFF_MAX_S else note.failures + 1
        starts_at = time.time() + worker.spec.definition.retry_delay_s(failures)
        await worker.report_failure(run, error, self._number)
        return ShardNote(note.worker, failures, storable(describe(error)), starts_at)

    def _record_of(self, started: float, outcome: RunOutcome, reason: str) -> RunRecord:
        name = qualified_name(self._lock.core.namespace, self._lock.name)
        return RunRecord(
            id=DueRun(started).id(name),
            scheduled=as_datetime(started),
            started=as_datetime(started),
            ended=as_datetime(time.time()),
            attempts=1,
            worker=process_name(),
            outcome=outcome,
            reason=storable(f"shard {self._number}: {reason}"),
        )

    async def _stop_when_asked(self, hold: LockHold) -> None:
        await self._stopping.wait()
        assert self._reason is not None
        hold.ask_to_stop(self._reason)
        if self._reason is not StopReason.SHUTDOWN:  # which has its own grace period
            await asyncio.sleep(self._lock.ttl_s)
            hold.cancel(self._reason)
            await asyncio.sleep(SETTLE_S)  # the end of the function cancels this task
            self._worker.health.report_stuck(self._number, self._reason, self._lock.name)

    async def _recover(self) -> None:
        await asyncio.sleep(STABLE_S)
        if not self._stopping.is_set():
            self._worker.health.forget_shard(self._number)
