"""Records reach the history once each, whenever they are added."""

import asyncio
from collections.abc import Callable
from types import SimpleNamespace
from unittest import mock

import pytest

from quorate.recipes.jobs.storage.record_queue import RecordQueue
from support.simulator import World, simulate


def queue_into(history: list[int]) -> RecordQueue:
    async def update(change: Callable[[object], None]) -> None:
        change(SimpleNamespace(new_records=history))
        await asyncio.sleep(0.25)

    return RecordQueue(mock.Mock(update=update), mock.Mock())


@simulate(seeds=1)
async def test_a_record_that_arrives_as_the_writer_wakes_up_is_written_once(world: World) -> None:
    """The writer rests for a second after a write, and the second record comes just then."""
    history: list[int] = []
    queue = queue_into(history)
    queue.add(1)
    await asyncio.sleep(0.5)
    asyncio.get_running_loop().call_later(0.75, queue.add, 2)
    await asyncio.sleep(5)
    assert history == [1, 2]


@pytest.mark.parametrize("is_writing", [False, True])
@simulate(seeds=1)
async def test_a_flush_writes_the_records_of_a_writer_that_was_cancelled(
    world: World, is_writing: bool
) -> None:
    """`asyncio.run` cancels all tasks after `sys.exit`."""
    history: list[int] = []
    queue = queue_into(history)
    queue.add(1)
    if is_writing:
        await asyncio.sleep(0.1)
        history.clear()  # the write has not reached the store
    for task in asyncio.all_tasks() - {asyncio.current_task()}:
        task.cancel()
    await asyncio.sleep(0.1)
    await queue.flush()
    assert history == [1]
