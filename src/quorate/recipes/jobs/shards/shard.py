"""One worker's time with one shard: from queueing for its lock until it gives the shard up."""

import asyncio
import logging
import random
import time
from dataclasses import dataclass

from msgspec.structs import replace

from quorate._util import clock
from quorate._util.backoff import Backoff
from quorate._util.tasks import first_of
from quorate.recipes.jobs.context import ShardRun, StopReason
from quorate.recipes.jobs.operations.lock_notes import annotate
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.jobs.shards.shard_locks import (
    ShardNote,
    ShardQueues,
    key_of_other_layout,
    lock_name,
)
from quorate.recipes.jobs.status import STABLE_S, RunOutcome, probation_after
from quorate.recipes.jobs.storage.state import BACKOFF_MAX_S, JobState, Layout, storable
from quorate.recipes.locks.lock_queue import Contender
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.store.api.errors import ACCESS_ERRORS, ServiceError

log = logging.getLogger("quorate")

AWAY_S = 300.0, 86_400.0
"""The first and the longest time for which a shard stays away from a worker in which it failed."""


@dataclass
class Setbacks:
    """How one shard has fared in one worker since it last worked there.

    Attributes:
        failures: How often the function has failed in this worker.
        departures: How often that has made the shard leave its home in this worker.
    """

    failures: int = 0
    departures: int = 0


class Shard:
    """Queues for the lock of a shard, and calls the job's function for as long as it may.

    A shard whose function fails twice in a row asks for another worker. Once it has worked there
    for a while, it is released, so that its former worker gets another chance.

    Args:
        worker: The worker of the whole job.
        number: The number of the shard.
        queues: The queues of all shards.
        admission: The worker's share of the job's lock.
        setbacks: How the shard has fared in this worker so far. This object updates them.

    Attributes:
        layout: The layout in which the function is running or has returned; otherwise None.
        has_met_other_layout: Whether the shard was given up because another layout is in use.
        has_worked: Whether the latest call has returned, or has run for a while.
    """

    def __init__(
        self,
        worker: Worker,
        number: int,
        queues: ShardQueues,
        admission: Contender,
        setbacks: Setbacks,
    ) -> None:
        spec = worker.spec
        self.layout: Layout | None = None
        self.has_met_other_layout = False
        self.has_worked = False
        self._worker = worker
        self._number = number
        self._shards = spec.definition.shards
        self._queues = queues
        self._admission = admission
        self._setbacks = setbacks
        name = lock_name(spec.name, number, self._shards)
        self._lock = LockSpec(spec.lock.core, name, spec.lock.ttl_s)
        self._subject = f"job {spec.name!r}: shard {number} of {self._shards}"
        self._reason: StopReason | None = None
        self._stopping = asyncio.Event()
        self._holder: Contender | None = None
        self._wait_s = 0.0  # that the latest failure in this worker has asked for

    @property
    def is_held(self) -> bool:
        """Whether this worker holds the shard's lock. A thread keeps that even after `run`."""
        return self._holder is not None and self._holder.held

    def stop(self, reason: StopReason) -> None:
        """Leave the queue, or ask the function to stop and then release the lock."""
        self._reason = self._reason or reason
        self._stopping.set()
        if reason is StopReason.LOCK_LOST and self._holder is not None:
            self._holder.abandon()  # without the job's lock, the shard's own is worth nothing

    async def run(self, note: ShardNote) -> None:
        """Work until the shard is given up or lost. Raises ACCESS_ERRORS."""
        if note.failures:  # a healthy worker need not wait out the backoff of a broken one
            delay_s = self._worker.spec.definition.retry_delay_s(self._setbacks.failures + 1)
            note = replace(note, starts_at=min(note.starts_at, time.time() + delay_s))
        try:
            await self._hold_repeatedly(note)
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
                async with self._worker.holding(waiter, self._admission) as hold:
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
        while all(entry.note != note for entry in self._queues.entries(self._number)):
            await self._queues.changed.wait()

    async def _serve(self, hold: LockHold, note: ShardNote) -> ShardNote | None:
        """Do what a note says. Returns the note for the next hold, or None to give the shard up."""
        if note.failures and await self._back_off(hold, note):
            return replace(note, starts_at=time.time())
        if self._stopping.is_set() or not await self._is_alone():
            return None
        layout = await self._worker.repository.update(lambda state: self._join(state, hold))
        if layout is None or self._stopping.is_set():
            return None
        self.layout = layout
        returning = asyncio.create_task(self._return_home(note))
        try:
            return await self._call(hold, note, layout)
        finally:
            returning.cancel()
            self.layout = None

    async def _back_off(self, hold: LockHold, note: ShardNote) -> bool:
        """Wait out the backoff after a failure. Returns whether a trigger has ended it."""
        longest_s = max(self._worker.spec.definition.retry_delay_s(note.failures), self._wait_s)
        return await self._rest(hold, min(note.starts_at - time.time(), longest_s))

    async def _rest(self, hold: LockHold, seconds: float | None) -> bool:
        """Keep the lock for a time, or without a limit. Returns whether a trigger ends that."""
        trigger = asyncio.create_task(self._worker.versions.until_triggered())
        try:
            ends = asyncio.wait({trigger}, timeout=seconds), self._stopping.wait(), hold.lock_lost()
            await first_of(*ends)
            hold.check()
            return trigger.done()
        finally:
            trigger.cancel()

    async def _is_alone(self) -> bool:
        """Check that no worker runs the job with another number of shards."""
        # An item of shard 3 of 16 may belong to shard 19 of 32, so it could have two owners
        # with two locks. Each worker reads the other layouts AFTER it has got its own lock. Of
        # two workers with different layouts, at least one therefore sees the key of the other.
        other = await key_of_other_layout(self._lock.core, self._worker.spec.name, self._shards)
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
        run = ShardRun(hold.signal, asyncio.get_running_loop(), *place, self._admission)
        log.info("%s: starting", self._subject)
        since = clock.now()
        await worker.caller.call(hold, run, self._stop_when_asked(hold), self._recover(hold, note))
        failure, reason, lasted_s = hold.failure, hold.interruption, clock.now() - since
        if reason is not None or hold.was_lost:
            was_lost = hold.was_lost
            await worker.reporter.report_stopping_error(hold, run)
            if was_lost or reason is None:
                raise hold.loss()
            log.info("%s stopped: %s", self._subject, reason.value)
            return None
        if failure is None:
            return await self._stay(hold, run, note)
        failure.log("%s failed and will be restarted", self._subject)
        self.has_worked = False
        self._setbacks.failures += 1
        worker.reporter.record(hold, run, RunOutcome.FAILED, failure.text)
        failures = 1 if lasted_s > max(BACKOFF_MAX_S, note.probation_s) else note.failures + 1
        probation_s = probation_after(lasted_s, is_repeated=bool(note.failures))
        note = replace(note, probation_s=probation_s)
        self._wait_s = failure.wait_s
        starts_at = time.time() + max(worker.spec.definition.retry_delay_s(failures), self._wait_s)
        await worker.reporter.report_failure(hold, run, failure)
        # After `RetryAfter` the shard stays, because another worker would not wait for that long.
        note = self._passed_on(note) if note.failures and not self._wait_s else note
        return replace(note, failures=failures, error=storable(failure.text), starts_at=starts_at)

    def _passed_on(self, note: ShardNote) -> ShardNote:
        """Return a note that asks the next worker to take the shard."""
        if note.home not in self._worker.versions.peers():
            away_s = Backoff(*AWAY_S, jitter=None).delay_s(self._setbacks.departures)
            self._setbacks.departures += 1
            note = replace(note, home=note.worker, moves=0, away_s=away_s)
        return replace(note, moves=note.moves + 1, is_leaving=True)

    async def _stay(self, hold: LockHold, run: ShardRun, note: ShardNote) -> ShardNote | None:
        """Keep the lock after a return. Returns the note for a restart, if one is triggered."""
        # A new hold would have another token, and would stop what the function has left running.
        log.info("%s stopped: the function returned", self._subject)
        self._worker.reporter.record(hold, run, RunOutcome.DONE, "the function returned")
        self._note_success()
        note = _without_failures(note)
        noting = asyncio.create_task(annotate(hold.signal, note=replace(note, has_returned=True)))
        try:
            return note if await self._rest(hold, None) else None
        finally:
            noting.cancel()

    async def _stop_when_asked(self, hold: LockHold) -> None:
        await self._stopping.wait()
        assert self._reason is not None
        await self._worker.caller.stop_function(hold, self._reason)

    async def _recover(self, hold: LockHold, note: ShardNote) -> None:
        """Withdraw the failures once the function has run for a while."""
        stable_s = max(STABLE_S, note.probation_s)
        await asyncio.sleep(stable_s)
        if not self._stopping.is_set():
            self._note_success()
        if note.moves:
            await asyncio.sleep(BACKOFF_MAX_S - stable_s)
            await annotate(hold.signal, note=_without_failures(note))

    def _note_success(self) -> None:
        self.has_worked = True
        self._setbacks.failures = self._setbacks.departures = 0
        self._worker.health.forget_shard(self._number)

    async def _return_home(self, note: ShardNote) -> None:
        if note.home not in ("", note.worker):
            await asyncio.sleep(note.away_s)
            if note.home in self._worker.versions.peers():
                self.stop(StopReason.MOVED)


def _without_failures(note: ShardNote) -> ShardNote:
    return replace(note, failures=0, error="", moves=0, is_leaving=False, probation_s=0.0)
