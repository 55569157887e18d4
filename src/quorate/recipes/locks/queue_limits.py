"""Finds the keys with a lower limit ahead of a reader or a semaphore, without reading all keys.

The store counts the keys ahead of a contender, but does not interpret their limits. If each of *n*
readers read them all, the crowd would cost *n*². Keys join a queue only at its end, and their
limits never fall. So **a span of revisions that has no stricter key is *clear* forever,** and
nobody need read it again. The contenders of one client pool the clear spans that they have found.
For those of other clients, a contender that had to read far writes its span into its own key.
"""

import asyncio
import bisect
import contextlib
from collections.abc import Awaitable, Callable, Hashable
from operator import itemgetter
from weakref import WeakValueDictionary

from quorate.store.api.errors import LockLost
from quorate.store.api.items import Item
from quorate.store.api.lock_values import notes_in, with_fields
from quorate.store.api.results import RangeResult

FIRST_PAGE = 9
"""How many keys a contender reads at first, including its own."""
GROWTH = 8
"""By which factor a page is longer than the one before, if that has led to no clear span."""

type Read = Callable[[int, int], Awaitable[RangeResult]]
"""Reads a number of keys, newest first, among those that were created up to a revision."""


def marked_clear(holder_json: bytes, nearest: Item | None) -> bytes:
    """Note in a contender's JSON that no stricter key is between `nearest` and its own."""
    after = 0 if nearest is None else nearest.create_revision
    return with_fields(holder_json, clear_after=after)


def _clear_after(item: Item) -> int:
    """Return the latest revision at which a key ahead of this one may have a lower limit."""
    before = item.create_revision - 1
    marked = notes_in(item.value).clear_after
    return before if marked is None else min(marked, before)


class _ClearSpans:
    """Disjoint spans of one store's revisions, each without its start and with its end."""

    def __init__(self, store_id: int) -> None:
        self.store_id = store_id
        self._spans: list[tuple[int, int]] = []  # oldest first

    def add(self, start: int, end: int) -> int:
        """Add a span, and return its start after merging it with those that it touches."""
        first = bisect.bisect_left(self._spans, start, key=itemgetter(1))
        last = bisect.bisect_right(self._spans, end, key=itemgetter(0))
        if first < last:
            start, end = min(start, self._spans[first][0]), max(end, self._spans[last - 1][1])
        self._spans[first:last] = [(start, end)]
        return start


class QueueLimits:
    """What the contenders with one limit, in one client, know about the keys of a queue."""

    def __init__(self, is_stricter: Callable[[Item], bool]) -> None:
        self._is_stricter = is_stricter
        self._clear = _ClearSpans(0)
        self._reading = asyncio.Lock()  # otherwise a crowd would read one long page many times

    @classmethod
    def of(cls, queue: Hashable, is_stricter: Callable[[Item], bool]) -> QueueLimits:
        """Return the knowledge about a queue. It lasts while a contender refers to it."""
        key = queue, asyncio.get_running_loop()
        if (limits := _all.get(key)) is None:
            limits = _all[key] = cls(is_stricter)
        return limits

    @staticmethod
    def first_page(read: Read, revision: int) -> Awaitable[RangeResult]:
        """Read a contender's own key, and a few keys ahead of it."""
        return read(FIRST_PAGE, revision)

    async def nearest_stricter(self, read: Read, page: RangeResult) -> tuple[Item | None, bool]:
        """Return the nearest key ahead that has a lower limit, if any, and whether it read far.

        Args:
            read: Reads the queue.
            page: The result of `first_page`, which must have the contender's own key.

        Raises:
            LockLost: If the store is replaced meanwhile.
        """
        if page.store_id != self._clear.store_id:  # a restored store may have keys that were gone
            self._clear = _ClearSpans(page.store_id)
        clear, revision = self._clear, page.items[0].create_revision
        count, reads = FIRST_PAGE, 1
        async with contextlib.AsyncExitStack() as stack:
            while True:
                nearest, start = self._scan(page, count)
                start = clear.add(start, revision)
                if nearest is not None or start <= 0:
                    return nearest, count > FIRST_PAGE or reads > 2
                # A known span begins at a stricter key, so a short page is usually enough there.
                if start == page.items[-1].create_revision - 1:
                    if count == FIRST_PAGE:
                        await stack.enter_async_context(self._reading)
                        if clear.add(start, revision) < start:  # another has read on meanwhile
                            await stack.aclose()
                            continue
                    count *= GROWTH
                page, reads = await read(count, start), reads + 1
                # A restored store may have a writer in a span that was clear in the former one.
                if page.store_id != clear.store_id:
                    raise LockLost("the store was replaced")

    def _scan(self, page: RangeResult, count: int) -> tuple[Item | None, int]:
        """Return the first stricter key of a page, if any, and the start of the span behind it."""
        for item in page.items:
            if self._is_stricter(item):
                return item, item.create_revision
        # A key that is not stricter has at least this limit, so its span is clear for this one too.
        return None, min(map(_clear_after, page.items)) if len(page.items) == count else 0


_all = WeakValueDictionary[Hashable, QueueLimits]()
