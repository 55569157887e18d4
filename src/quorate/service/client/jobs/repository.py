"""The keys of a job. All begin with `quorate/jobs/NAME/`:

- `runs/N`: a ring of the latest records;
- `state`: the `JobState`;
- `workers/…`: a `Registration` for each process that has the job, bound to a lease.
"""

from __future__ import annotations

import asyncio
import logging
import math
from collections.abc import Callable, Mapping
from typing import TypeVar

import msgspec

from quorate._util.decoding import decode_json
from quorate.service.api.errors import OutcomeUnknown, Overloaded, Unavailable
from quorate.service.client.core import ClientCore
from quorate.service.client.jobs.state import JobState
from quorate.service.client.jobs.status import RunOutcome, RunRecord
from quorate.service.client.recipes.lease import key_prefix

log = logging.getLogger("quorate")

NAMESPACE = "quorate/jobs/"
HISTORY_MAX = 100
"""How many records are kept. One transaction deletes them all, and etcd allows 128 operations."""
RETRY_S = 0.1

T = TypeVar("T")


class JobRepository:
    """Reads and writes the state and the records of one job.

    Attributes:
        prefix: The beginning of all its keys.
        state: The key of its state.
        workers: The prefix of the keys of its workers, which sort after `state`.
    """

    def __init__(self, store: ClientCore, job: str) -> None:
        self._store = store
        self.prefix = key_prefix(NAMESPACE, job)
        self.state = self.prefix + b"state"
        self.workers = self.prefix + b"workers/"

    def record(self, number: int) -> bytes:
        """The key of the record with this number. It replaces one that is older."""
        return self.prefix + b"runs/%d" % (number % HISTORY_MAX)

    def records_in(self, values: Mapping[bytes, bytes], limit: int) -> list[RunRecord]:
        """The latest records in a snapshot of the job's keys, newest first."""
        numbers = range(decode_state(values[self.state]).recorded)[::-1][:limit]
        found = [values.get(self.record(number)) for number in numbers]
        return [decode_json(value, RunRecord) for value in found if value]

    async def create(self, state: JobState) -> None:
        """Store the first state of the job, unless there is one."""
        await self._store.compare_and_set(self.state, None, msgspec.json.encode(state))

    async def update(self, change: Callable[[JobState], T]) -> T:
        """Apply `change` to the state atomically, however long that takes, and return its result.

        It is applied again if another process was faster, or if the outcome of the write cannot be
        found out. Raises Unavailable if the job has no state, or the client is closed.
        """
        in_doubt: dict[bytes, T] = {}  # the states whose writes had no answer, with their results
        while True:
            try:
                item = await self._store.get(self.state, math.inf)
                if item is None:
                    raise Unavailable("the job has been forgotten", retryable=False)
                if item.value in in_doubt:
                    return in_doubt[item.value]
                state = decode_state(item.value)
                result = change(state)
                records = state.new_records
                value, writes = self._encode(state)
                # A write in doubt may still be on its way, and only another one keeps it out.
                if value == item.value and not in_doubt:
                    return result
                try:
                    reads = {self.state: item.mod_revision}
                    if await self._store.commit(reads, writes, self._store.store_id):
                        _log_skipped(state.name, records)
                        return result
                except OutcomeUnknown:
                    if value != item.value:
                        in_doubt[value] = result
            except (Unavailable, Overloaded) as error:
                if not error.retryable:
                    raise
                await asyncio.sleep(RETRY_S)

    def _encode(self, state: JobState) -> tuple[bytes, dict[bytes, bytes | None]]:
        """The value of a state, and the writes that store it with its new records."""
        writes: dict[bytes, bytes | None] = {}
        for record in state.new_records:
            writes[self.record(state.recorded)] = msgspec.json.encode(record)
            state.recorded += 1
        state.new_records = []
        value = msgspec.json.encode(state)
        return value, writes | {self.state: value}

    async def delete(self, mod_revision: int, store_id: int) -> bool:
        """Delete the state and the records, unless the state has changed. Returns whether so."""
        keys = [self.state, *map(self.record, range(HISTORY_MAX))]
        return await self._store.commit({self.state: mod_revision}, dict.fromkeys(keys), store_id)


def decode_state(value: bytes) -> JobState:
    """The state in the value of a job's `state` key. Raises BadMessage."""
    state: JobState = decode_json(value, JobState)
    return state


def _log_skipped(job: str, records: list[RunRecord]) -> None:
    for record in records:
        if record.outcome is RunOutcome.SKIPPED:
            others = f" and {record.count - 1} more" if record.count > 1 else ""
            log.warning("job %r: skipped %s%s: %s", job, record.id, others, record.reason)
