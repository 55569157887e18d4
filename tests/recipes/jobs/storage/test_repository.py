"""A change to a job's state takes effect once, whichever responses are lost."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import JobKind, RunOutcome, Unavailable
from quorate.recipes.jobs.storage.state import Definition, DueRun, JobState
from support.recipes.jobs.memory_store import MemoryStore
from support.simulator import World, simulate


def new_store() -> MemoryStore:
    return MemoryStore(JobState("job", Definition(JobKind.SCHEDULE, interval_s=10.0), 1, 0.0, 0.0))


def count_failure(state: JobState) -> int:
    state.failures += 1
    return state.failures


@pytest.mark.parametrize("lost_responses", [[], [True], [False], [False, True]])
def test_a_change_takes_effect_once(lost_responses: list[bool]) -> None:
    store = new_store()
    store.lost_responses = lost_responses.copy()
    assert asyncio.run(store.repository.update(count_failure)) == 1
    assert store.state.failures == 1


def test_a_change_is_applied_again_if_another_process_wrote_first() -> None:
    store = new_store()

    def change(state: JobState) -> None:
        store.revision = 2
        count_failure(state)

    asyncio.run(store.repository.update(change))
    assert (store.commits, store.state.failures) == (2, 1)


def test_an_unchanged_state_is_written_only_to_block_a_write_that_may_be_in_flight() -> None:
    store = new_store()
    asyncio.run(store.repository.update(lambda _: None))
    assert store.commits == 0
    store.lost_responses = [False, False]  # the change, and the first attempt to block it
    changes = iter([count_failure])
    asyncio.run(store.repository.update(lambda state: next(changes, repr)(state)))
    assert (store.revision, store.state.failures) == (2, 0)


def test_a_job_whose_state_was_deleted_cannot_be_changed() -> None:
    store = new_store()
    store.values.clear()
    with pytest.raises(Unavailable):
        asyncio.run(store.repository.update(count_failure))


@simulate(seeds=1)
async def test_an_update_is_retried_with_a_delay_during_an_outage(world: World) -> None:
    store = new_store()
    responses: list[Any] = [Unavailable("no leader"), await store.get(store.repository.state, 0)]
    with mock.patch.object(store, "get", side_effect=responses):
        assert await store.repository.update(count_failure) == 1
    assert world.now > 0.05


def test_a_record_that_has_been_deleted_is_left_out() -> None:
    store = new_store()
    asyncio.run(store.repository.update(lambda state: state.collect(100)))
    assert (len(store.records), store.state.new_records) == (1, [])
    del store.values[store.repository.record(0)]
    assert store.records == []


def test_a_store_that_keeps_fewer_records_drops_those_of_the_store_that_it_came_from() -> None:
    store = MemoryStore(JobState("job", Definition(JobKind.SINGLETON), 1, 0, 0))

    def record(count: int) -> list[float]:
        def finish(state: JobState) -> None:
            state.runs.append(run := DueRun(state.recorded, started=0))
            state.finish(run, RunOutcome.DONE, "", 0)

        for _ in range(count):
            asyncio.run(store.repository.update(finish))
        return [each.scheduled.timestamp() for each in store.records]

    assert record(110) == list(range(10, 110))
    store.target.job_records_max = 20
    assert record(1) == list(range(91, 111))
    assert record(100) == list(range(191, 211))
    assert len(store.values) == 1 + 20


def test_a_record_is_deleted_only_once_the_history_is_full() -> None:
    store = new_store()
    store.target.job_records_max = 2
    state = store.state
    deleted = []
    for now in 100, 200, 300:
        state.runs.clear()
        state.collect(now)
        _, writes = store.repository._encode(state)
        deleted.append([key for key, value in writes.items() if value is None])
    assert deleted == [[], [], [store.repository.record(0)]]
