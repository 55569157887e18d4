"""Turns the state of a job and its locks into the facts of a diagnosis, and into a status.

Operators and workers get those keys in different ways, but both interpret them here.
"""

import time
from collections.abc import Collection
from datetime import datetime
from typing import Any, NamedTuple

from quorate._util.decoding import TIMESTAMP_MAX
from quorate.recipes.jobs.operations.diagnosis import Facts, HeldLock, Work, diagnose
from quorate.recipes.jobs.operations.lock_notes import obstacle_in
from quorate.recipes.jobs.shards.shard_locks import ShardQueues, key_of_other_layout, lock_name
from quorate.recipes.jobs.status import STABLE_S, JobKind, JobStatus, ShardStatus
from quorate.recipes.jobs.storage.state import WORKER_LOST, DueRun, JobState, as_datetime
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import name_in
from quorate.recipes.locks.holder_tokens import token_of
from quorate.recipes.locks.queue_entries import holder_in
from quorate.store.api.items import Item

LATE_S = 1.0
"""How long a worker may take to start work that is due, before that work counts as waiting."""


class JobLocks(NamedTuple):
    """The locks of a job.

    Attributes:
        first: The first key in the queue of the lock with the job's name, if there is one.
        store_id: The id of the store from which that was read.
        shards: The queues of the shards, if the job has any.
    """

    first: Item | None
    store_id: int
    shards: ShardQueues | None = None


class Observation(NamedTuple):
    """A job at one moment. Its status lacks `last_run` and `modules`."""

    facts: Facts
    status: JobStatus


async def observe(
    core: ClientCore, state: JobState, workers: Collection[str] | None, locks: JobLocks | None
) -> Observation:
    """Interpret the keys of a job. `workers` and `locks` are None if the user may not see them."""
    observer = _Observer(core, state, workers)
    if locks is None:
        return observer.without_locks()
    if locks.shards is None:
        return observer.of_one_lock(locks)
    blocker = locks.first
    if blocker is None or holder_in(blocker.value).shared:  # as all workers of the job do
        count = state.definition.shards
        is_complete = all(map(locks.shards.entries, range(count)))
        blocker = None if is_complete else await key_of_other_layout(core, state.name, count)
    return observer.of_shards(locks.shards, blocker)


class _Observer:
    def __init__(self, core: ClientCore, state: JobState, workers: Collection[str] | None) -> None:
        self._core = core
        self._state = state
        self._workers = workers
        self._failover = core.target.failover()
        self._now = time.time()

    def without_locks(self) -> Observation:
        self._workers = None
        facts = self._facts()
        state, cause, _ = diagnose(facts)
        numbers = range(self._state.definition.shards)
        shards = tuple(ShardStatus(shard=n, state=state, cause=cause) for n in numbers)
        return self._observation(facts, shards=shards, next_time=self._next_time(is_running=False))

    def of_one_lock(self, locks: JobLocks) -> Observation:
        state, first = self._state, self._if_alive(locks.first)
        run = None if first is None else self._run_of(first, locks.store_id)
        attempt = run.attempt if run else None
        current = run or next((run for run in state.runs if run.started is not None), None)
        retry_error = current.error if current else ""
        last_error = state.last_error or "an unknown error"
        next_time = self._next_time(is_running=attempt is not None)
        is_late = next_time is not None and next_time.timestamp() + LATE_S < self._now
        work = Work(
            lock=_held(first),
            running_s=self._now - attempt.started if attempt else None,
            is_due=attempt is None and is_late,
            is_overdue=attempt is not None and attempt.is_overdue,
            obstacle=obstacle_in(first.value) if first and attempt else "",
            error=retry_error or (last_error if state.failures else ""),
            is_retrying=bool(retry_error),
            probation_s=state.probation_s,
        )
        if state.definition.kind is JobKind.SINGLETON:
            work = self._as_singleton(work, has_next_time=next_time is not None)
        else:
            work = work._replace(ended_s=self._now - state.last_ended)
        running_since = _as_time(attempt.started) if attempt else None
        return self._observation(
            self._facts(work),
            holder=work.lock.holder if work.lock else None,
            running_since=running_since,
            overdue=work.is_overdue and running_since is not None,
            next_time=next_time,
            attempt=current.attempts + current.is_refunded if current else 0,
            retrying=work.is_retrying,
            error=retry_error or state.last_error,
        )

    def _run_of(self, key: Item, store_id: int) -> DueRun | None:
        """Return the run of the lock's holder. The attempt of a former holder does not count."""
        run = self._state.run_of(token_of(self._core, key, store_id))
        if run is None and self._core.target.predates_id(key, store_id):
            # The holder has outlasted a failover, after which its token cannot be derived from the
            # store's id. A singleton would otherwise seem to be locked out by its own worker.
            holder = str(holder_in(key.value))
            runs = (it for it in self._state.runs if it.attempt and it.attempt.worker == holder)
            return next(runs, None)
        return run

    def _as_singleton(self, work: Work, *, has_next_time: bool) -> Work:
        state = self._state
        if work.running_s is not None:
            # The death of a worker is no fault of the function, unless it happens again and again.
            is_takeover = state.failures == 1 and state.last_error == WORKER_LOST
            return work._replace(error="") if is_takeover or work.has_succeeded else work
        has_owner = work.lock is not None and (
            self._workers is None or state.owner in self._workers
        )
        if has_owner and state.is_held and not (state.runs or state.is_restart_due):
            return work._replace(has_returned=True)
        return work if has_next_time else work._replace(is_due=True)

    def of_shards(self, queues: ShardQueues, blocker: Item | None) -> Observation:
        blocking = _held(self._if_alive(blocker))
        found = [self._shard(queues, n, blocking) for n in range(self._state.definition.shards)]
        facts = self._facts(*(work for work, _, _ in found))
        shards = []
        for number, (work, since, failures) in enumerate(found):
            state, cause, _ = diagnose(facts, work)
            holder = work.lock.holder if work.lock and work.lock is not blocking else None
            shards.append(
                ShardStatus(
                    shard=number,
                    state=state,
                    cause=cause,
                    holder=holder,
                    running_since=since,
                    failures=failures,
                    error=work.error,
                )
            )
        worst = max(shards, key=lambda shard: shard.failures)
        starts = (shard.running_since for shard in shards if shard.running_since)
        return self._observation(
            facts,
            shards=tuple(shards),
            running_since=min(starts, default=None),
            failures=worst.failures,
            error=f"shard {worst.shard}: {worst.error}" if worst.failures else "",
        )

    def _shard(
        self, queues: ShardQueues, number: int, blocking: HeldLock | None
    ) -> tuple[Work, datetime | None, int]:
        """Return the facts about a shard, since when it runs, and how often it has failed."""
        entries = queues.entries(number)
        if not (entries and self._if_alive(entries[0].item)):
            return Work(number, blocking, is_due=True), None, 0
        item, holder, note = entries[0]
        state = self._state
        lock = HeldLock(lock_name(state.name, number, state.definition.shards), holder)
        if not note.worker:
            return Work(number, lock, is_due=True), None, 0
        # Each failure gives the lock a new key, so an old note means that the function still runs.
        failures = (
            note.failures if self._now - note.starts_at < max(STABLE_S, note.probation_s) else 0
        )
        since = max(holder.since, note.starts_at)
        is_running = not (note.has_returned or (failures and self._now < note.starts_at))
        work = Work(
            number,
            lock,
            running_s=self._now - since if is_running else None,
            has_returned=note.has_returned,
            obstacle=obstacle_in(item.value),
            error=note.error if failures else "",
            probation_s=note.probation_s,
        )
        return work, _as_time(since) if is_running else None, failures

    def _if_alive(self, key: Item | None) -> Item | None:
        """Return a key of a lock, unless nothing shows that its process has survived a failover."""
        # A dump has the locks of all workers that were running at the time, and a restore extends
        # their leases. Those keys would show work as running that has stopped days ago.
        if key is None or (self._failover and not self._failover.is_renewed(key.lease)):
            return None
        return key

    def _facts(self, *work: Work) -> Facts:
        failover = self._failover
        return Facts(
            self._state.name,
            self._core.namespace,
            work,
            is_paused=self._state.is_paused,
            workers=None if self._workers is None else len(self._workers),
            time_limit_s=self._state.definition.time_limit_s,
            grace_left_s=failover.grace_left_s if failover else 0.0,
            is_unused=failover is not None and failover.is_pending,
            has_schedule=self._state.definition.kind is JobKind.SCHEDULE,
        )

    def _observation(self, facts: Facts, **fields: Any) -> Observation:
        state, definition = self._state, self._state.definition
        common: dict[str, Any] = {
            "name": state.name,
            "kind": definition.kind,
            "schedule": definition.schedule_text,
            "tz": definition.tz,
            "paused": state.is_paused,
            "workers": facts.workers,
            "failures": state.failures,
            "attempts": definition.attempts,
            "error": state.last_error,
            **dict.fromkeys(("holder", "running_since", "next_time", "last_run")),
        }
        return Observation(facts, JobStatus(**common | diagnose(facts)._asdict() | fields))

    def _next_time(self, *, is_running: bool) -> datetime | None:
        state = self._state
        if state.is_paused or state.definition.shards:
            return None
        if state.retry_at or state.definition.kind is JobKind.SINGLETON:
            return _as_time(state.retry_at) if state.retry_at else None
        waiting = state.runs[1:] if is_running else state.runs
        if waiting:
            run = waiting[0]  # one that an operator has retried is due from then on
            return _as_time(run.started if run.started and run.is_untried else run.scheduled)
        # Beyond this range, adding an interval may not change the time, and the search would hang.
        if _as_time(state.cursor) is None:
            return None
        try:
            return _as_time(state.next_scheduled())
        except ValueError, ArithmeticError, LookupError, StopIteration:  # no usable schedule
            return None


def _held(key: Item | None) -> HeldLock | None:
    return None if key is None else HeldLock(name_in(key.key), holder_in(key.value))


def _as_time(timestamp: float) -> datetime | None:
    """Return a stored time, or None if it is out of range. Any user may have written the state."""
    return as_datetime(timestamp) if 0 <= timestamp <= TIMESTAMP_MAX else None
