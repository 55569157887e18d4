"""Operator actions on jobs: list, trigger, pause, resume and forget."""

import asyncio
import logging
import secrets
import time
from collections import defaultdict
from collections.abc import Callable, Mapping
from datetime import datetime

import msgspec

from quorate._util.decoding import TIMESTAMP_MAX, decode_valid
from quorate.errors import BadMessage, UsageError
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.shards.shard_locks import ShardEntry, ShardQueues
from quorate.recipes.jobs.status import (
    STABLE_S,
    JobKind,
    JobStatus,
    RunOutcome,
    RunRecord,
    ShardStatus,
)
from quorate.recipes.jobs.storage.repository import (
    HISTORY_MAX,
    JobRepository,
    decode_state,
)
from quorate.recipes.jobs.storage.state import JobState, as_datetime
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import name_in
from quorate.recipes.keys.prefix_snapshot import snapshot, visible_parts, visible_snapshot
from quorate.recipes.locks.lock_queue import QueueEntry, list_queues
from quorate.store.api.errors import OutcomeUnknown, PermissionDenied
from quorate.store.api.items import Change, Item
from quorate.store.api.key_layout import JOBS_PREFIX, RUNS_PREFIX

log = logging.getLogger(__name__)


class JobControl:
    """Reads and changes the jobs of any client. `timeout` is in seconds; None is the store's."""

    def __init__(self, core: ClientCore, timeout: float | None) -> None:
        self._core = core
        self._timeout = timeout

    async def statuses(self) -> list[JobStatus]:
        """Return the jobs that the user may see, sorted by name."""
        return [status for status, _ in await self.histories(1)]

    async def histories(self, limit: int) -> list[tuple[JobStatus, list[RunRecord]]]:
        """Return the jobs like `statuses`, each with up to `limit` records, newest first."""
        # The locks come first. Otherwise a run that ends now would have neither holder nor record.
        queues = await list_queues(self._core, self._timeout)
        items, roster = await self._read_jobs()
        records = _items(await visible_snapshot(self._core, RUNS_PREFIX, self._timeout))
        holders = {entry.lock: entry for entry in queues if entry.holds}
        folders = defaultdict[bytes, list[tuple[bytes, bytes]]](list)
        for key, item in items.items():
            folders[key[: key.rindex(b"/") + 1]].append((key, item.value))
        histories = []
        for key, item in items.items():
            if key.endswith(b"/state"):
                try:
                    keys = JobRepository(self._core, name_in(key))
                    if key != keys.state:  # no worker reads this key, whatever name it resembles
                        continue
                    state = decode_state(item.value)
                except (BadMessage, UsageError) as error:  # it must not hide the jobs of others
                    log.warning("ignoring the malformed job at %r: %r", key, str(error))
                    continue
                state.name = name_in(key)  # permissions apply to the key, and not to the value
                latest = keys.records_in(item, records, limit)
                versions = decode_valid(folders[keys.versions], Version)
                status = _status(state, versions, roster, holders, latest)
                if state.definition.shards:
                    status = await self._with_shards(status, state.definition.shards)
                histories.append((status, latest))
        return sorted(histories, key=lambda history: history[0].name)

    async def _with_shards(self, job: JobStatus, count: int) -> JobStatus:
        """Add to the status of a sharded job what the locks of its shards say."""
        workers = job.workers
        try:
            queues = ShardQueues(job.name, count)
            queues.apply(await snapshot(self._core, queues.prefix, self._timeout))
            shards = tuple(_shard_status(n, queues.entries(n)) for n in range(count))
        except PermissionDenied, UsageError:  # the latter if the name is too long for a lock
            shards, workers = tuple(ShardStatus(shard=n) for n in range(count)), None
        worst = max(shards, key=lambda shard: shard.failures)
        starts = (shard.running_since for shard in shards if shard.running_since)
        return msgspec.structs.replace(
            job,
            shards=shards,
            holder=None,  # all workers share the lock of the job
            workers=workers,
            running_since=min(starts, default=None),
            next_time=None,
            failures=worst.failures,
            error=f"shard {worst.shard}: {worst.error}" if worst.failures else "",
        )

    async def _read_jobs(self) -> tuple[dict[bytes, Item], Roster]:
        """Return the states and versions that the user may see, and the registrations."""
        parts = await visible_parts(self._core, JOBS_PREFIX, self._timeout)
        roster = Roster(self._core.namespace)
        roster.visible = tuple(parts)
        items = _items(*parts.values())
        return {key: item for key, item in items.items() if not roster.apply(key, True)}, roster

    async def records(self, job: str) -> list[RunRecord]:
        """Return the latest records of a job, newest first."""
        keys = JobRepository(self._core, job)
        state = await self._state_of(job)
        records = _items(await snapshot(self._core, keys.runs, self._timeout))
        return keys.records_in(state, records, HISTORY_MAX)

    async def trigger(self, job: str) -> None:
        """Request a run now."""
        trigger = f"manual-{secrets.token_hex(4)}"

        def change(state: JobState, now: float) -> None:
            if state.is_paused and state.definition.kind is JobKind.SINGLETON:
                raise UsageError(f"cannot trigger {job!r} while it is paused; resume it")
            state.trigger(trigger, now)

        await self._update(job, change)

    async def set_paused(self, job: str, is_paused: bool) -> None:
        """Pause or resume a job."""
        await self._update(job, lambda state, now: state.set_paused(is_paused, now))

    async def forget(self, job: str) -> None:
        """Delete the state and the records of a job that has no worker."""
        keys = JobRepository(self._core, job)
        while True:
            state = await self._state_of(job)
            store_id = self._core.store_id
            items, roster = await self._read_jobs()
            stored = {
                key: item.value for key, item in items.items() if key.startswith(keys.versions)
            }
            workers = _count_workers(decode_valid(stored.items(), Version), roster)
            if workers is None:
                raise UsageError(
                    f"cannot tell whether job {job!r} has workers; use a user that may see all "
                    "jobs of its program"
                )
            if workers:
                raise UsageError(f"cannot forget job {job!r} while it has workers; stop them first")
            if await keys.delete(state.mod_revision, stored, store_id):
                return

    async def _state_of(self, job: str) -> Item:
        """Return the key with a job's state. Raises UsageError if there is no such job."""
        state = await self._core.get(JobRepository(self._core, job).state, self._timeout)
        if state is None:
            raise UsageError(f"no such job: {job!r}; run `quorate jobs` to list the jobs")
        return state

    async def _update(self, job: str, change: Callable[[JobState, float], None]) -> None:
        keys = JobRepository(self._core, job)
        await self._state_of(job)
        clock = WallClock(self._core)
        await clock.synchronize()
        try:
            async with asyncio.timeout(self._timeout or self._core.timeout):
                await keys.update(lambda state: change(state, clock.now()))
        except TimeoutError:
            raise OutcomeUnknown(self._core.timeout_message) from None


def _items(*snapshots: Change) -> dict[bytes, Item]:
    return {key: item for snapshot in snapshots for key, item, _ in snapshot.events if item}


def _count_workers(versions: list[Version], roster: Roster) -> int | None:
    """Return the number of a job's workers; None if the user sees none, but may not see all."""
    versions = [version for version in versions if not version.is_waiting]
    is_complete = all(roster.workers_of(version) is not None for version in versions)
    return len(roster.all_workers_of(versions)) or (0 if is_complete else None)


def _status(
    state: JobState,
    versions: list[Version],
    roster: Roster,
    holders: Mapping[str, QueueEntry],
    latest: list[RunRecord],
) -> JobStatus:
    definition = state.definition
    entry = holders.get(state.name)
    run = state.run_of(entry.token) if entry else None  # a dead worker's attempt does not count
    attempt = run.attempt if run else None
    next_time = _next_time(state, is_running=attempt is not None)
    running_since = _as_time(attempt.started) if attempt else None
    current = run or next((run for run in state.runs if run.started is not None), None)
    retry_error = current.error if current else ""
    # Quorate 0.1.0 leaves the error only in the record.
    errors = (record.reason for record in latest if record.outcome is RunOutcome.FAILED)
    last_error = state.last_error or (next(errors, "") if state.failures else "")
    return JobStatus(
        name=state.name,
        kind=definition.kind,
        schedule=definition.schedule_text,
        tz=definition.tz,
        paused=state.is_paused,
        workers=_count_workers(versions, roster),
        holder=entry.holder if entry else None,
        running_since=running_since,
        overdue=running_since is not None and attempt is not None and attempt.is_overdue,
        next_time=_as_time(next_time) if next_time else None,
        last_run=latest[0] if latest else None,
        failures=state.failures,
        modules=tuple(
            sorted({version.module for version in versions if roster.workers_of(version)} - {""})
        ),
        attempt=current.attempts + current.is_refunded if current else 0,
        attempts=definition.attempts,
        retrying=bool(retry_error),
        error=retry_error or last_error,
    )


def _shard_status(number: int, entries: list[ShardEntry]) -> ShardStatus:
    if not entries:
        return ShardStatus(shard=number)
    _, holder, note = entries[0]
    age_s = time.time() - note.starts_at
    # Each failure gives the lock a new key, so an old note means that the function still runs.
    failures = note.failures if age_s < STABLE_S else 0
    is_running = bool(note.worker) and not (note.has_returned or (failures and age_s < 0))
    return ShardStatus(
        shard=number,
        holder=holder,
        running_since=_as_time(max(holder.since, note.starts_at)) if is_running else None,
        failures=failures,
        error=note.error if failures else "",
    )


def _next_time(state: JobState, *, is_running: bool) -> float | None:
    if state.is_paused:
        return None
    if state.retry_at or state.definition.kind is JobKind.SINGLETON:
        return state.retry_at or None
    waiting = state.runs[1:] if is_running else state.runs
    if waiting:
        return waiting[0].scheduled
    # Beyond this range, adding an interval may not change the time, and the search would not end.
    if _as_time(state.cursor) is None:
        return None
    try:
        return state.next_scheduled()
    except ValueError, ArithmeticError, LookupError, StopIteration:  # no usable schedule
        return None


def _as_time(timestamp: float) -> datetime | None:
    """Return a stored time, or None if it is out of range. Any user may have written the state."""
    return as_datetime(timestamp) if 0 <= timestamp <= TIMESTAMP_MAX else None
