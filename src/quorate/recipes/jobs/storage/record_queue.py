"""Adds records to the history of a job in the background, so that no shard waits for that."""

import asyncio
import collections
import contextlib

from quorate._util.tasks import wait_for_event
from quorate.recipes.jobs.running.supervisor import supervise
from quorate.recipes.jobs.status import RunRecord
from quorate.recipes.jobs.storage.repository import HISTORY_MAX, JobRepository
from quorate.store.api.errors import ACCESS_ERRORS
from quorate.store.health.registry import HealthIndicator

RECORDS_MAX = 10
"""The most records that a worker writes in one second. All shards may fail at once."""


class RecordQueue:
    """The records that one worker has yet to write. It has no task while there are none."""

    def __init__(self, repository: JobRepository, health: HealthIndicator) -> None:
        self._repository = repository
        self._health = health
        self._waiting = collections.deque[RunRecord](maxlen=HISTORY_MAX)  # as in the history
        self._batch: list[RunRecord] = []  # kept until it is written, so that a retry has it
        self._is_urgent = asyncio.Event()
        self._writer: asyncio.Task[None] | None = None

    def add(self, record: RunRecord) -> None:
        """Write a record soon."""
        self._waiting.append(record)
        self._start_writer()

    def _start_writer(self) -> None:
        if self._writer is None or self._writer.done():
            self._writer = asyncio.create_task(self._write_with_retries())

    async def flush(self) -> None:
        """Write the remaining records without delay. A cancellation abandons them."""
        self._is_urgent.set()
        if self._batch or self._waiting:  # after `sys.exit`, the writer has been cancelled
            self._start_writer()
        if self._writer is not None:
            await self._writer

    def close(self) -> None:
        """Abandon the remaining records."""
        if self._writer is not None:
            self._writer.cancel()

    async def _write_with_retries(self) -> None:
        with contextlib.suppress(*ACCESS_ERRORS):  # the worker's other requests report these
            await supervise(self._write, self._health, "cannot record a run")

    async def _write(self) -> None:
        while self._batch or self._waiting:
            while self._waiting and len(self._batch) < RECORDS_MAX:
                self._batch.append(self._waiting.popleft())
            await self._repository.update(lambda state: state.new_records.extend(self._batch))
            self._batch.clear()
            await wait_for_event(self._is_urgent, 1)
