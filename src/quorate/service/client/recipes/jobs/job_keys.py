"""The keys of a job. All begin with `quorate/jobs/NAME/`:

- `runs/N`: a ring of the latest records;
- `state`: the `JobState`;
- `workers/…`: a `Registration` for each process that has the job, bound to a lease.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections.abc import Callable, Mapping
from typing import TypeVar

import msgspec

from quorate._util.decoding import decode_json
from quorate.service.api.errors import OutcomeUnknown, Overloaded, Unavailable
from quorate.service.client.recipes.jobs.restart_policy import RETRY_S, log
from quorate.service.client.recipes.jobs.state import JobState
from quorate.service.client.recipes.jobs.status import RunOutcome, RunRecord
from quorate.service.client.recipes.lease import key_prefix
from quorate.service.client.recipes.store import Store

NAMESPACE = "quorate/jobs/"
HISTORY_MAX = 100
"""How many records are kept. One transaction deletes them all, and etcd allows 128 operations."""

T = TypeVar("T")


class JobKeys:
    """Reads and writes the state and the records of one job.

    Attributes:
        prefix: The beginning of all its keys.
        state: The key of its state.
        workers: The prefix of the keys of its workers, which sort after `state`.
    """

    def __init__(self, store: Store, job: str) -> None:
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

        It is applied again if another process was faster, or if the outcome of the write is
        unknown. Raises Unavailable if the job has no state, or the client is closed.
        """
        while True:
            try:
                item = await self._store.get(self.state, math.inf)
                if item is None:
                    raise Unavailable("the job has been forgotten", retryable=False)
                state = decode_state(item.value)
                result = change(state)
                if await self._replace(item.value, item.mod_revision, state):
                    return result
            except (Unavailable, Overloaded) as error:
                if not error.retryable:
                    raise
                await asyncio.sleep(RETRY_S / 10)

    async def _replace(self, old: bytes, mod_revision: int, state: JobState) -> bool:
        """Write a state with its new records. Returns whether they are known to be stored."""
        records = state.new_records
        state.new_records = []
        writes: dict[bytes, bytes | None] = {}
        for record in records:
            writes[self.record(state.recorded)] = msgspec.json.encode(record)
            state.recorded += 1
        writes[self.state] = msgspec.json.encode(state)
        if writes[self.state] == old:
            return True
        with contextlib.suppress(OutcomeUnknown):
            if await self._store.commit({self.state: mod_revision}, writes, self._store.store_id):
                _log_skipped(state.name, records)
                return True
        return False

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
