"""What the readers of a client know about a queue is never less strict than the queue."""

import asyncio

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import LockLost
from quorate.recipes.locks.queue_limits import QueueLimits, marked_clear
from quorate.store.api.items import Item
from quorate.store.api.results import RangeResult

WRITER, READER = b'{"permits":1}', b'{"permits":9}'


class Queue:
    """The keys of a lock by revision, as a store has them."""

    def __init__(self):
        self.values, self.store_id, self.revision = {}, 1, 0

    def add(self, value):
        self.revision += 1
        self.values[self.revision] = value

    async def read(self, count, back_from):
        revisions = sorted((it for it in self.values if it <= back_from), reverse=True)[:count]
        items = (Item(b"%d" % it, self.values[it], it, it, 1, it) for it in revisions)
        return RangeResult(tuple(items), store_id=self.store_id)

    async def nearest_writer(self, limits, revision):
        page = await limits.first_page(self.read, revision)
        nearest, has_read_far = await limits.nearest_stricter(self.read, page)
        if has_read_far:
            self.values[revision] = marked_clear(READER, nearest)
        return nearest and nearest.create_revision


def new_limits():
    return QueueLimits(lambda item: item.value.startswith(WRITER[:-1]))


KINDS = ["readers", "writer", "leave", "release", "ask", "ask"]
STEPS = st.tuples(st.sampled_from(KINDS), st.integers(0, 99))


@given(st.lists(STEPS, max_size=40))
def test_a_reader_finds_exactly_the_nearest_writer_ahead(steps):
    """Readers and writers come and go, and the readers of two clients ask in any order."""

    async def main():
        queue, clients = Queue(), [new_limits(), new_limits()]
        for step, number in steps:
            writers = [it for it, value in queue.values.items() if value == WRITER]
            readers = [it for it in queue.values if it not in writers]
            if step == "leave" and writers:
                del queue.values[writers[number % len(writers)]]
            elif step == "release" and readers:
                del queue.values[readers[number % len(readers)]]
            elif step == "ask" and readers:
                own = readers[-1 - number % len(readers)]
                expected = max((it for it in writers if it < own), default=None)
                assert await queue.nearest_writer(clients[number % 2], own) == expected
            else:
                for value in [WRITER] if step == "writer" else [READER] * (number % 30):
                    queue.add(value)

    asyncio.run(main())


def test_a_writer_that_a_restore_has_brought_back_is_found():
    async def main():
        queue, limits = Queue(), new_limits()
        for value in [WRITER, *[READER] * 20]:
            queue.add(value)
        backup = queue.values.copy()
        del queue.values[1]
        assert await queue.nearest_writer(limits, 20) is None
        queue.values, queue.store_id = backup, 2
        assert await queue.nearest_writer(limits, 21) == 1

    asyncio.run(main())


def test_a_restore_between_two_pages_makes_the_reader_queue_again():
    async def main():
        queue, limits = Queue(), new_limits()
        for value in [READER] * 20:
            queue.add(value)
        page = await limits.first_page(queue.read, 20)
        queue.store_id = 2
        with pytest.raises(LockLost):
            await limits.nearest_stricter(queue.read, page)

    asyncio.run(main())


def test_the_mark_of_a_key_with_a_lower_limit_hides_no_other_such_key():
    """A clear key with 2 permits says nothing about further keys with 2 permits ahead of it."""

    async def main():
        queue, limits = Queue(), new_limits()
        for value in [WRITER, *[READER] * 20, marked_clear(WRITER, None), READER]:
            queue.add(value)
        assert await queue.nearest_writer(limits, 23) == 22
        assert await queue.nearest_writer(limits, 21) == 1

    asyncio.run(main())
