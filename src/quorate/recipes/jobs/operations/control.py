"""Operator actions on jobs: list, trigger, retry, pause, resume and forget."""

import asyncio
import bisect
import contextlib
import logging
import secrets
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Mapping
from itertools import islice

import msgspec

from quorate._util.decoding import decode_valid
from quorate.errors import BadMessage, InvalidType, UsageError
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.operations.observation import JobLocks, observe
from quorate.recipes.jobs.shards.shard_locks import ShardQueues
from quorate.recipes.jobs.status import (
    JobKind,
    JobStatus,
    RunOutcome,
    RunRecord,
)
from quorate.recipes.jobs.storage.history import run_to_retry, skipped_ids, was_repeated
from quorate.recipes.jobs.storage.repository import (
    HISTORY_MAX,
    JobRepository,
    decode_state,
)
from quorate.recipes.jobs.storage.state import JobState
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix, name_in
from quorate.recipes.keys.prefix_snapshot import visible_parts, visible_snapshot
from quorate.store.api.errors import OutcomeUnknown, PermissionDenied
from quorate.store.api.items import Change, Item, KeyEvent
from quorate.store.api.key_layout import JOBS_PREFIX, LOCKS_PREFIX, RUNS_PREFIX
from quorate.store.api.values import prefix_end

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
        locks = _Locks(await visible_parts(self._core, LOCKS_PREFIX, self._timeout))
        items, roster = await self._read_jobs()
        records = _items(await visible_snapshot(self._core, RUNS_PREFIX, self._timeout))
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
                if not any(record.count for record in latest):  # the last run is behind those
                    latest = keys.records_in(item, records, HISTORY_MAX)
                versions = decode_valid(folders[keys.versions], Version)
                status = await self._status(state, versions, roster, locks, latest)
                histories.append((status, latest[:limit]))
        return sorted(histories, key=lambda history: history[0].name)

    async def _status(
        self,
        state: JobState,
        versions: list[Version],
        roster: Roster,
        locks: _Locks,
        latest: list[RunRecord],
    ) -> JobStatus:
        latest = [record for record in latest if record.count]  # a former holder's error is no run
        if state.failures and not state.last_error:  # Quorate 0.1.0 has left it only in the record
            errors = (record.reason for record in latest if record.outcome is RunOutcome.FAILED)
            state.last_error = next(errors, "")
        workers = roster.known_workers_of(versions)
        try:
            _, status = await observe(self._core, state, workers, locks.of(state))
        except PermissionDenied, UsageError:  # the latter if the name is too long for a lock
            _, status = await observe(self._core, state, workers, None)
        modules = {version.module for version in versions if roster.workers_of(version)} - {""}
        last_run = latest[0] if latest else None
        return msgspec.structs.replace(status, last_run=last_run, modules=tuple(sorted(modules)))

    async def _read_jobs(self) -> tuple[dict[bytes, Item], Roster]:
        """Return the states and versions that the user may see, and the registrations."""
        parts = await visible_parts(self._core, JOBS_PREFIX, self._timeout)
        roster = Roster(self._core.namespace)
        roster.visible = tuple(parts)
        items = _items(*parts.values())
        return {key: item for key, item in items.items() if not roster.apply(key, True)}, roster

    async def records(self, job: str) -> list[RunRecord]:
        """Return the latest records of a job, newest first."""
        state = await self._state_of(job)
        return await JobRepository(self._core, job).history(state, self._timeout)

    async def skipped(self, job: str, limit: int) -> list[str]:
        """Return the ids of up to `limit` skipped runs that can be retried, newest first."""
        item = await self._state_of(job)
        records = await JobRepository(self._core, job).history(item, self._timeout)
        return list(islice(skipped_ids(decode_state(item.value), records), limit))

    async def retry(self, job: str, run_id: str | None) -> str:
        """Queue a failed or skipped run again, and return its id."""
        if not isinstance(run_id, str | None):
            raise InvalidType(
                f"run_id must be a str, such as RunRecord.id, or None, got {type(run_id).__name__}"
            )
        keys, namespace = JobRepository(self._core, job), self._core.namespace
        item = await self._state_of(job)
        seen, records = decode_state(item.value), await keys.history(item, self._timeout)
        chosen = seen.id_of(run_to_retry(seen, records, run_id, namespace))

        def change(state: JobState, records: list[RunRecord]) -> None:
            if not was_repeated(state, records[: state.recorded - seen.recorded], chosen):
                state.retry(run_to_retry(state, records, chosen, namespace), clock.now())

        async with self._changing() as clock:
            await keys.update_with_history(change)
        return chosen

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
            workers = roster.known_workers_of(decode_valid(stored.items(), Version))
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
        async with self._changing() as clock:
            await keys.update(lambda state: change(state, clock.now()))

    @contextlib.asynccontextmanager
    async def _changing(self) -> AsyncIterator[WallClock]:
        """Limit the time for an update of a job's state, and yield the clock for it."""
        clock = WallClock(self._core)
        await clock.synchronize()
        try:
            async with asyncio.timeout(self._timeout or self._core.timeout):
                yield clock
        except TimeoutError:
            raise OutcomeUnknown(self._core.timeout_message) from None


def _items(*snapshots: Change) -> dict[bytes, Item]:
    return {key: item for snapshot in snapshots for key, item, _ in snapshot.events if item}


class _Locks:
    """The keys of all locks that the user may read, from snapshots by prefix."""

    def __init__(self, parts: Mapping[bytes, Change]) -> None:
        self._readable = tuple(parts)
        self._store_id = max((part.store_id for part in parts.values()), default=0)
        self._events = sorted(
            (event for part in parts.values() for event in part.events), key=_key_of
        )

    def of(self, state: JobState) -> JobLocks | None:
        """Return the locks of a job; None if the user may not read them all."""
        prefix, count = key_prefix(LOCKS_PREFIX, state.name), state.definition.shards
        shards = ShardQueues(state.name, count) if count else None
        if not prefix.startswith(self._readable):
            return None
        if shards is not None:
            if not shards.prefix.startswith(self._readable):
                return None
            shards.apply(Change(0, self._below(shards.prefix), True, self._store_id))
        queue = (event.item for event in self._below(prefix) if event.item)
        first = min(queue, key=lambda item: item.create_revision, default=None)
        return JobLocks(first, self._store_id, shards)

    def _below(self, prefix: bytes) -> tuple[KeyEvent, ...]:
        start = bisect.bisect_left(self._events, prefix, key=_key_of)
        end = bisect.bisect_left(self._events, prefix_end(prefix), key=_key_of)
        return tuple(self._events[start:end])


def _key_of(event: KeyEvent) -> bytes:
    return event.key
