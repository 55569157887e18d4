"""The keys of one job in memory, to test its worker without replicas."""

from types import SimpleNamespace
from typing import Any
from unittest import mock

import msgspec

from quorate import Item, OutcomeUnknown, RunRecord
from quorate.recipes.jobs.storage.repository import JobRepository, decode_state
from quorate.recipes.jobs.storage.state import JobState
from quorate.store.health.registry import HealthRegistry


class MemoryStore:
    """Implements the calls that a JobRepository makes.

    Attributes:
        lost_responses: For each of the next commits, whether it takes effect before its caller gets
            OutcomeUnknown.
        commits: How many commits have been attempted.
    """

    store_id = 1
    timeout = 5.0
    namespace = ""

    def __init__(self, state: JobState) -> None:
        core: Any = self
        self.health = HealthRegistry()
        self.target = SimpleNamespace(job_records_max=100)
        self.repository = JobRepository(core, state.name)
        self.values = {self.repository.state: msgspec.json.encode(state)}
        self.revision = 1
        self.lost_responses: list[bool] = []
        self.commits = 0

    @property
    def state(self) -> JobState:
        return decode_state(self.values[self.repository.state])

    @property
    def records(self) -> list[RunRecord]:
        """Oldest first."""
        items = {key: Item(key, value, 1, 1, 1) for key, value in self.values.items()}
        return self.repository.records_in(items[self.repository.state], items, 100)[::-1]

    async def get(self, key: bytes, timeout: float) -> Item | None:
        return Item(key, self.values[key], 1, self.revision, 1) if key in self.values else None

    async def commit(
        self, reads: dict[bytes, int], writes: dict[bytes, Any], _: int, *, quiet: bool = False
    ) -> bool:
        self.commits += 1
        is_current = set(reads.values()) == {self.revision}
        if is_current and self.lost_responses[:1] != [False]:
            self.values = {key: it for key, it in (self.values | writes).items() if it is not None}
            self.revision += 1
        if self.lost_responses:
            del self.lost_responses[0]
            raise OutcomeUnknown("timed out", mock.AsyncMock())
        return is_current
