"""Scheduled jobs: each run takes place in only one of many processes.

Each job has a key that records the latest scheduled time that was begun, how often it was started,
and whether it is done. Each process waits for the next time on its own. Then all queue for the lock
of the job, and the holder does what the key shows to be due. If it dies, the next in the queue
takes over. Between two runs, no lease has to be renewed, and nothing has to be cleaned up.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections.abc import Awaitable, Callable
from copy import copy
from datetime import UTC, datetime

import msgspec
from msgspec.structs import replace

from quorate.service.api.errors import LockLost, OutcomeUnknown, RequestFailed
from quorate.service.client.recipes.cron import Schedule
from quorate.service.client.recipes.lock import AsyncLock
from quorate.service.client.recipes.lock_queue import Contender, LockSpec
from quorate.service.client.recipes.restart_policy import (
    RETRY_MAX_S,
    RETRY_S,
    log,
    raise_if_cancelled,
    run_isolated,
    supervise,
)
from quorate.service.client.recipes.store import Store
from quorate.service.client.recipes.wall_clock import WallClock
from quorate.service.client.rpc.backoff import Backoff

NAMESPACE = "quorate/cron/"
FUTURE_MAX_S = 86400.0
"""A recorded time that is further ahead is ignored: a clock was wrong then, or is wrong now."""
LEAP_MAX_S = 60.0
"""The same limit if the job has skipped the times before it."""


class JobRun(msgspec.Struct, frozen=True):
    """One attempt at a scheduled job, as `AsyncClient.cron` passes it to the job's function.

    It can be passed to `fence` in place of a lock.

    Attributes:
        job: The name of the job.
        scheduled: The time for which it runs, in the job's time zone.
        attempt: 1 for the first attempt for that time, 2 for the second, and so on.
        lock: The lock that is held while the job runs.
    """

    job: str
    scheduled: datetime
    attempt: int
    lock: AsyncLock

    @property
    def id(self) -> str:
        """An idempotency key: the same for each attempt, and different for each scheduled time."""
        return f"{self.job}/{self.scheduled.astimezone(UTC):%Y-%m-%dT%H:%MZ}"

    @property
    def name(self) -> str:
        """The name of the job's lock."""
        return self.lock.name

    @property
    def token(self) -> int:
        """The fencing token of the job's lock."""
        return self.lock.token


class Progress(msgspec.Struct, frozen=True):
    """How far a job has come. Times are in seconds since 1970.

    If clocks were wrong, runs may have been recorded for the future. The job then begins again
    from now on. When `streak_start` comes, the runs from there to `future_end` count as done.

    Attributes:
        slot: The latest scheduled time that was begun.
        attempt: How often it was started.
        done: Whether it has succeeded, or failed for the last time.
        future_end: The last run that was recorded for the future; 0 if there was none.
        streak_start: No scheduled time was skipped from this one on.
    """

    slot: float
    attempt: int
    done: bool
    future_end: float = 0.0
    streak_start: float = 0.0


class ProgressKey:
    """The key in which a job's progress is stored."""

    def __init__(self, store: Store, job: str) -> None:
        self._store = store
        self._key = f"{NAMESPACE}{job}".encode()
        self._last_seen: bytes | None = None

    async def load(self) -> Progress | None:
        """Read the progress; None if the job has none yet."""
        item = await self._store.get(self._key)
        if item is None:
            self._last_seen = None
            return None
        self._last_seen = item.value
        return msgspec.json.decode(item.value, type=Progress)

    async def save(self, progress: Progress) -> Progress:
        """Store `progress`, and return it.

        Raises LockLost if another process has changed the key since this one last read or wrote it.
        """
        value = msgspec.json.encode(progress)
        result = None
        while result is None:
            try:
                # It must not time out: the release of the lock, which is sent later, could overtake
                # the next attempt, and another process would run the job again.
                result = await self._store.compare_and_set(
                    self._key, self._last_seen, value, math.inf
                )
            except OutcomeUnknown as error:
                with contextlib.suppress(OutcomeUnknown):  # nobody knows: try again
                    result = await error.resolve(None)
            except RequestFailed:
                if self._store.closed:
                    raise
                await asyncio.sleep(RETRY_S)
        if not result.succeeded:
            raise LockLost("another process has taken over the job")
        self._last_seen = value
        return progress


class Job:
    """A function and its schedule."""

    def __init__(
        self,
        name: str,
        schedule: Schedule,
        function: Callable[[JobRun], Awaitable[None]],
        *,
        lock: LockSpec,
        clock: WallClock,
        attempts: int,
        catch_up: int,
    ) -> None:
        if attempts < 1 or catch_up < 1:
            raise ValueError("attempts and catch_up must be at least 1")
        self._name = name
        self._schedule = schedule
        self._function = function
        self._lock = lock
        self._clock = clock
        self._attempts = attempts
        self._catch_up = catch_up

    async def run(self) -> None:
        """Take part in running the job, until cancelled."""
        key = ProgressKey(self._lock.store, self._name)
        await supervise(f"cron job {self._name!r}", lambda: self._follow_schedule(key))

    async def _follow_schedule(self, key: ProgressKey) -> None:
        await self._clock.synchronize()
        while True:
            progress = self._plausible(await key.load())
            if progress is None or not progress.done or self._due_slots(progress):
                async with AsyncLock(Contender(self._lock)) as lock:
                    await self._clock.synchronize()
                    await self._run_next_due(key, lock)
            else:
                await self._clock.sleep_until(self._schedule.after(progress.slot))

    def _due_slots(self, progress: Progress) -> list[float]:
        return self._schedule.latest(self._catch_up, progress.slot, self._clock.now())

    def _plausible(self, progress: Progress | None) -> Progress | None:
        """The progress that counts now; None if it lies in the future, or there is none."""
        now = self._clock.now()
        if progress is None or progress.slot > now + FUTURE_MAX_S:
            return None
        if min(progress.slot, progress.streak_start) > now + LEAP_MAX_S:
            return None
        if progress.done and progress.slot < progress.future_end and progress.streak_start <= now:
            return replace(progress, slot=progress.future_end)
        return progress

    def _restarted(self, implausible: Progress | None) -> Progress:
        """The progress of a job for which only times from now on are due."""
        now = self._clock.now()
        fresh = Progress(slot=now, attempt=0, done=True)
        if implausible is None:
            return fresh
        slot = implausible.slot
        is_over = implausible.done or implausible.attempt >= self._attempts
        return replace(
            fresh,
            future_end=slot if is_over else slot - 1,  # then only the earlier ones are over
            streak_start=implausible.streak_start if implausible.streak_start > now else slot,
        )

    def _advanced(self, progress: Progress, slot: float) -> Progress:
        """The progress of a job that is about to run for `slot`."""
        if progress.slot >= progress.future_end and slot > self._schedule.after(progress.slot):
            progress = replace(progress, streak_start=slot)
        return replace(progress, slot=slot, attempt=0, done=False)

    async def _run_next_due(self, key: ProgressKey, lock: AsyncLock) -> None:
        """Run the job for the first scheduled time that is due, if any, until it is done."""
        stored = await key.load()
        progress = self._plausible(stored) or await key.save(self._restarted(stored))
        if progress.done:
            due = self._due_slots(progress)
            if not due:
                return
            progress = self._advanced(progress, due[0])

        backoff = Backoff(RETRY_S, RETRY_MAX_S)
        while progress.attempt < self._attempts:
            progress = await key.save(replace(progress, attempt=progress.attempt + 1))
            if await self._attempt(progress, lock):
                break
            if progress.attempt < self._attempts:
                await backoff.wait()
        else:
            log.error("cron job %r: the last attempt for %s failed", self._name, progress.slot)

        # Record the end even if the lock is lost meanwhile; otherwise the job would run again. The
        # copy keeps a later `load` from changing what this write expects to find.
        saving = asyncio.ensure_future(copy(key).save(replace(progress, done=True)))
        saving.add_done_callback(_ignore_error)
        await asyncio.shield(saving)

    async def _attempt(self, progress: Progress, lock: AsyncLock) -> bool:
        """Call the function. Returns whether it succeeded."""
        scheduled = datetime.fromtimestamp(progress.slot, self._schedule.tz)
        run = JobRun(self._name, scheduled, progress.attempt, lock)
        succeeded = True
        try:
            await run_isolated(self._function(run))
        except Exception:
            log.exception("cron job %r: attempt %d failed", self._name, progress.attempt)
            succeeded = False
        raise_if_cancelled()
        return succeeded


def _ignore_error(task: asyncio.Future[Progress]) -> None:
    """Keep asyncio from warning that the error of a task was never retrieved."""
    if not task.cancelled():
        task.exception()
