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
import time
from collections.abc import Awaitable, Callable
from copy import copy
from datetime import UTC, datetime
from statistics import median_low

import msgspec
from msgspec.structs import replace

from quorate.service.api import messages
from quorate.service.api.errors import LockLost, OutcomeUnknown, RequestFailed
from quorate.service.client.recipes.cron import Schedule
from quorate.service.client.recipes.lock import Lock
from quorate.service.client.recipes.singleton import (
    PAUSE_S,
    Pauses,
    check_cancelled,
    keep_going,
    log,
)
from quorate.service.client.rpc.admin import reports_of
from quorate.service.client.rpc.dispatcher import Dispatcher

PREFIX = "quorate/cron/"
SLEEP_MAX_S = 30.0
"""The longest sleep of a waiting process: then it checks whether its clock was set."""
CLOCKS_DIFFER_S = 1.0
CLOCK_ANSWER_S = 0.5
VOID_S = 86400.0
"""A recorded time that is further ahead is void: a clock was wrong then, or is wrong now."""
LEAP_S = 60.0
"""The same limit if the job has skipped the times before it."""


class JobRun(msgspec.Struct, frozen=True):
    """One run of a job.

    `scheduled` is its time, in the job's time zone, and `attempt` how often it has been started for
    that time. `fence(connection, run)` works as it does with a lock.
    """

    job: str
    scheduled: datetime
    attempt: int
    lock: Lock

    @property
    def id(self) -> str:
        """An idempotency key: the same for each attempt, and different for each scheduled time."""
        return f"{self.job}/{self.scheduled.astimezone(UTC):%Y-%m-%dT%H:%MZ}"

    @property
    def name(self) -> str:
        """The name of the lock."""
        return self.lock.name

    @property
    def token(self) -> int:
        """The token of the lock."""
        return self.lock.token


class Progress(msgspec.Struct, frozen=True):
    """The latest scheduled time that was begun, how often it was started, and whether it is done.

    No time from `since` on was skipped. If a clock was wrong, runs may be recorded for the future.
    Then the job begins again from now on, and these runs, which last until `ahead`, count as done
    once `since`, the first of them, has come.
    """

    slot: float
    attempt: int
    done: bool
    ahead: float = 0.0
    since: float = 0.0


class Clock:
    """The time of day, corrected by the replicas' clocks if this host's clock is wrong."""

    def __init__(self) -> None:
        self._ahead_s = self._set = 0.0
        self._comparing: asyncio.Task[None] | None = None

    def now(self) -> float:
        """Seconds since 1970."""
        if self._was_set():
            self._ahead_s = 0.0
        return time.time() - self._ahead_s

    def _was_set(self) -> bool:
        """Whether this host's clock was set since it was last compared."""
        return abs(time.time() - time.monotonic() - self._set) > CLOCKS_DIFFER_S

    async def compare(self, client: Dispatcher) -> None:
        """Compare this host's clock with the replicas'. Concurrent calls share one request, because
        each takes a connection."""
        loop, asked = asyncio.get_running_loop(), self._comparing
        if asked is None or asked.done() or asked.get_loop() is not loop:
            asked = self._comparing = loop.create_task(self._compare(client))
        await asyncio.shield(asked)

    async def _compare(self, client: Dispatcher) -> None:
        places = [f"{host}:{port}" if port else host for host, port in client._endpoints]
        shown = [report.clock for report in await reports_of(places, CLOCK_ANSWER_S)]
        if not shown:
            return  # keep the result of the last comparison
        here = time.time()
        ahead_s = here - median_low([here, *shown])
        self._ahead_s = ahead_s if abs(ahead_s) > CLOCKS_DIFFER_S else 0.0
        self._set = here - time.monotonic()

    async def wait_until(self, moment: float, client: Dispatcher) -> None:
        """Return at `moment`, or when this host's clock was set."""
        while (left_s := moment - self.now()) > 0:
            await asyncio.sleep(min(left_s, SLEEP_MAX_S))
            if self._was_set():
                return await self.compare(client)


class Job:
    """A function and when it runs."""

    def __init__(
        self,
        name: str,
        schedule: Schedule,
        function: Callable[[JobRun], Awaitable[None]],
        attempts: int,
        catch_up: int,
        clock: Clock | None = None,
    ) -> None:
        if attempts < 1 or catch_up < 1:
            raise ValueError("attempts and catch_up must be at least 1")
        self.name, self._schedule, self._function = name, schedule, function
        self._attempts, self._catch_up = attempts, catch_up
        self._clock = clock or Clock()

    async def run(self, client: Dispatcher, new_lock: Callable[[], Lock]) -> None:
        """Take part in running the job, until cancelled."""
        record = Record(client, f"{PREFIX}{self.name}".encode())

        async def follow() -> None:
            await self._clock.compare(client)
            while True:
                progress = self._valid(await record.load())
                if progress is None or not progress.done or self._due(progress):
                    async with new_lock() as lock:
                        await self._clock.compare(client)
                        await self._work_off(record, lock)
                else:
                    await self._clock.wait_until(self._schedule.after(progress.slot), client)

        await keep_going(f"cron job {self.name!r}", follow)

    def _due(self, progress: Progress) -> list[float]:
        return self._schedule.latest(self._catch_up, progress.slot, self._clock.now())

    def _valid(self, progress: Progress | None) -> Progress | None:
        now = self._clock.now()
        if progress is None or progress.slot > now + VOID_S:
            return None
        if min(progress.slot, progress.since) > now + LEAP_S:
            return None
        since = progress.since or progress.ahead  # earlier versions did not record it
        if progress.done and progress.slot < progress.ahead and since <= now:
            return replace(progress, slot=progress.ahead)
        return progress

    async def _work_off(self, record: Record, lock: Lock) -> None:
        """Run the job for the first scheduled time that is due, if any, until it is done."""
        found, pauses = await record.load(), Pauses()
        progress = self._valid(found)
        if progress is None:  # no valid record: only times from now on are due
            now, ahead, since = self._clock.now(), 0.0, 0.0
            if found is not None:
                over = found.done or found.attempt >= self._attempts
                ahead = found.slot if over else found.slot - 1  # earlier ones are over
                since = found.since if found.since > now else found.slot
            progress = await record.save(Progress(now, 0, True, ahead, since))
        if progress.done:
            if not (due := self._due(progress)):
                return
            since = progress.since
            if progress.slot >= progress.ahead and due[0] > self._schedule.after(progress.slot):
                since = due[0]
            progress = replace(progress, slot=due[0], attempt=0, done=False, since=since)
        while progress.attempt < self._attempts:
            progress = await record.save(replace(progress, attempt=progress.attempt + 1))
            if await self._attempt(progress, lock):
                break
            if progress.attempt < self._attempts:
                await pauses.wait()
        else:
            log.error("cron job %r: the last attempt for %s failed", self.name, progress.slot)
        last = copy(record)  # a later `record.load()` does not change it
        saving = asyncio.ensure_future(last.save(replace(progress, done=True)))
        saving.add_done_callback(lambda _: saving.cancelled() or saving.exception())  # no warning
        await asyncio.shield(saving)  # even if the lock is lost: otherwise the job would run again

    async def _attempt(self, progress: Progress, lock: Lock) -> bool:
        """Call the function. Returns whether it succeeded."""
        scheduled = datetime.fromtimestamp(progress.slot, self._schedule.tz)
        returned = True
        try:
            run = JobRun(self.name, scheduled, progress.attempt, lock)
            await asyncio.ensure_future(self._function(run))  # see `check_cancelled`
        except Exception:
            log.exception("cron job %r: attempt %d failed", self.name, progress.attempt)
            returned = False
        check_cancelled()
        return returned


class Record:
    """The key that keeps the progress of a job."""

    def __init__(self, client: Dispatcher, key: bytes) -> None:
        self._client, self._key = client, key
        self._held: bytes | None = None

    async def load(self) -> Progress | None:
        """Read the progress from the key."""
        item = await self._client.read(messages.Get(self._key))
        self._held = None if item is None else item[0]
        return None if item is None else msgspec.json.decode(item[0], type=Progress)

    async def save(self, progress: Progress) -> Progress:
        """Store `progress`, and return it. Raises LockLost if another process has changed the key
        since this one last read or wrote it."""
        value = msgspec.json.encode(progress)
        result = None
        while result is None:
            try:
                change = messages.CompareAndSet(self._key, self._held, value)
                # It must not time out: the release of the lock, which is sent later, could overtake
                # the next attempt, and another process would run the job again.
                result = await self._client.write(change, math.inf)
            except OutcomeUnknown as error:
                with contextlib.suppress(OutcomeUnknown):  # nobody knows: try again
                    result = await error.resolve(None)
            except RequestFailed:
                if self._client._closed:
                    raise
                await asyncio.sleep(PAUSE_S)
        if not result.succeeded:
            raise LockLost("another process has taken over the job")
        self._held = value
        return progress
