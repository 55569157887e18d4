"""Stores the state and the run history of a job. A job has these keys:

- `quorate/jobs/NAME/state`: the `JobState`;
- `quorate/jobs/NAME/versions/PROGRAM`: a `Version` for each version of a program that has the job;
- `quorate/jobs/NAME/workers/…`: the registrations of workers whose first job this is (`Roster`);
- `quorate/runs/NAME/N`: a ring of the latest records.
"""

import asyncio
import logging
import math
from collections.abc import Callable, Iterable, Mapping
from itertools import takewhile

import msgspec

from quorate._util.decoding import decode_json, decode_valid
from quorate._util.frozen_time import encode_frozen
from quorate.recipes.jobs.status import RunOutcome, RunRecord
from quorate.recipes.jobs.storage.state import Definition, JobState
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix
from quorate.recipes.keys.prefix_snapshot import snapshot
from quorate.store.api.errors import OutcomeUnknown, Overloaded, Unavailable
from quorate.store.api.items import Item
from quorate.store.api.key_layout import JOBS_PREFIX, RUNS_PREFIX

log = logging.getLogger("quorate")

HISTORY_MAX = 100
"""The size of the ring. One transaction deletes all records, and etcd allows 128 operations."""
RETRY_S = 0.1

type HistoryChange[T] = Callable[[JobState, list[RunRecord]], T]


class JobRepository:
    """Reads and writes the state and the records of one job.

    Attributes:
        prefix: The prefix of all keys of the job, except for its records.
        state: The key of the job's state.
        versions: The prefix of the job's versions.
        runs: The prefix of the job's records.
    """

    def __init__(self, core: ClientCore, job: str) -> None:
        self._core = core
        self._job = job
        self.prefix = key_prefix(JOBS_PREFIX, job)
        self.state = self.prefix + b"state"
        self.versions = self.prefix + b"versions/"
        self.runs = key_prefix(RUNS_PREFIX, job)

    def record(self, number: int) -> bytes:
        """Return the key of the record with this number. The keys form a ring buffer."""
        return self.runs + b"%d" % (number % HISTORY_MAX)

    def records_in(self, state: Item, items: Mapping[bytes, Item], limit: int) -> list[RunRecord]:
        """Return the latest records up to a state, newest first, in a snapshot that is no older."""
        numbers = range(decode_state(state.value).recorded)[::-1][:limit]
        keys = takewhile(  # a newer record has replaced one of the oldest
            lambda key: key in items and items[key].mod_revision <= state.mod_revision,
            map(self.record, numbers),
        )
        found = [(key, items[key].value) for key in keys]
        records: list[RunRecord] = decode_valid(found, RunRecord)
        return records

    async def history(self, state: Item, timeout: float | None) -> list[RunRecord]:
        """Read all records up to a state, newest first."""
        found = await snapshot(self._core, self.runs, timeout)
        items = {key: item for key, item, _ in found.events if item}
        return self.records_in(state, items, HISTORY_MAX)

    def new_state(self, definition: Definition, generation: int, now: float) -> JobState:
        """Return the initial state of the job."""
        namespace = self._core.namespace
        return JobState(self._job, definition, generation, now, now, namespace=namespace)

    async def update[T](self, change: Callable[[JobState], T]) -> T:
        """Apply `change` to the state atomically, and return its result.

        This retries without a time limit: `change` is called again after a conflict with another
        process, and after a write whose outcome is unknown.

        Raises:
            Unavailable: If the job has no state, or the client is closed.
        """
        return await self._update(lambda state, _: change(state), reads_history=False)

    async def update_with_history[T](self, change: HistoryChange[T]) -> T:
        """Like `update`, but also pass `change` the records up to that state, newest first."""
        return await self._update(change, reads_history=True)

    async def _update[T](self, change: HistoryChange[T], *, reads_history: bool) -> T:
        # The values of writes that got no response, each with the result of its `change`.
        unresolved_writes: dict[bytes, T] = {}
        unresolved_revision = None  # the mod_revision on which the latest of them depends
        while True:
            try:
                item = await self._core.get(self.state, math.inf)
                if item is None:
                    raise Unavailable("the job's state has been deleted", retryable=False)
                if item.value in unresolved_writes:
                    return unresolved_writes[item.value]
                state = decode_state(item.value)
                result = change(state, await self.history(item, math.inf) if reads_history else [])
                records = state.new_records
                value, writes = self._encode(state)
                # Normally an unchanged state needs no write. But if an earlier write timed out, it
                # may still be in flight, and its condition (the key's mod_revision) may still hold.
                # Rewriting the same value bumps the revision, so the late write fails instead of
                # starting an attempt that nobody executes. Once the revision has changed, for any
                # reason, no late write can succeed.
                if value == item.value and item.mod_revision != unresolved_revision:
                    return result
                try:
                    # The state and its new records are one transaction, conditional on the revision
                    # that was read. Two workers that both saw a run as due cannot both start it,
                    # and a crash cannot remove a run from the queue without leaving its record.
                    reads = {self.state: item.mod_revision}
                    quiet = state.is_routine_after(decode_state(item.value))
                    if await self._core.commit(reads, writes, self._core.store_id, quiet=quiet):
                        _log_skipped(state.name, records)
                        return result
                except OutcomeUnknown:
                    if value != item.value:
                        unresolved_writes[value] = result
                        unresolved_revision = item.mod_revision
            except (Unavailable, Overloaded) as error:
                if not error.retryable:
                    raise
                await asyncio.sleep(RETRY_S)

    def _encode(self, state: JobState) -> tuple[bytes, dict[bytes, bytes | None]]:
        """Return the value of a state, and the writes that store it with its new records."""
        writes: dict[bytes, bytes | None] = {}
        kept = min(self._core.target.job_records_max, HISTORY_MAX)
        for record in state.new_records:
            # The ring has the same size on every store, so that a store can be moved.
            if state.recorded >= kept:
                writes[self.record(state.recorded - kept)] = None
            writes[self.record(state.recorded)] = msgspec.json.encode(
                record, enc_hook=encode_frozen
            )
            state.recorded += 1
        state.new_records = []
        value = msgspec.json.encode(state)
        return value, writes | {self.state: value}

    async def replace_version(self, key: bytes, mod_revision: int, value: bytes) -> None:
        """Write the record of a version, unless that has changed."""
        await self._core.commit({key: mod_revision}, {key: value}, self._core.store_id)

    async def delete(self, mod_revision: int, versions: Iterable[bytes], store_id: int) -> bool:
        """Delete the state, the records and some versions. False if the state has changed."""
        keys = [self.state, *versions, *map(self.record, range(HISTORY_MAX))]
        return await self._core.commit({self.state: mod_revision}, dict.fromkeys(keys), store_id)


def decode_state(value: bytes) -> JobState:
    """Return the state in the value of a job's `state` key. Raises BadMessage."""
    state: JobState = decode_json(value, JobState)
    return state


def _log_skipped(job: str, records: list[RunRecord]) -> None:
    for record in records:
        if record.outcome is RunOutcome.SKIPPED:
            others = f" and {record.count - 1} more" if record.count > 1 else ""
            log.warning("job %r: skipped %s%s: %s", job, record.id, others, record.reason)
