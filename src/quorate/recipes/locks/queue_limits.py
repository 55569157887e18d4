"""Finds the keys with a lower limit ahead of a reader or a semaphore, without reading all keys.

The store counts the keys ahead of a contender, but does not interpret their limits. If each of *n*
readers read them all, the crowd would cost *n*². Keys join a queue only at its end, and their
limits never fall. So the contenders of one client pool what they have read, and each reads only as
far back as the keys that another has seen. For those of other clients, a holder that had to read
far marks its key as *clear:* no key ahead of it has a lower limit, so nobody need read past it.
"""

import asyncio
import bisect
from collections.abc import Awaitable, Callable, Hashable
from operator import attrgetter
from weakref import WeakValueDictionary

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.store.api.items import Item
from quorate.store.api.results import RangeResult

FIRST_PAGE = 9
"""How many keys a contender reads at first, including its own."""
GROWTH = 8
"""By which factor each further page is longer."""
WHOLE_QUEUE = 2**32

type Read = Callable[[int, int], Awaitable[RangeResult]]
"""Reads a number of keys, newest first, beginning with the one that was created at a revision."""

_created = attrgetter("create_revision")


class _Mark(msgspec.Struct):
    """The part of a holder's JSON that says whether its key is clear."""

    is_clear: bool = False


def marked_clear(holder_json: bytes) -> bytes:
    """Add the mark of a clear key to the JSON that describes a holder."""
    return msgspec.json.encode(msgspec.json.decode(holder_json) | {"is_clear": True})


def _is_clear(item: Item) -> bool:
    try:
        mark: _Mark = decode_json(item.value, _Mark)
    except BadMessage:
        return False
    return mark.is_clear


class QueueLimits:
    """What the contenders with one limit, in one client, know about the keys of a queue."""

    def __init__(self, is_stricter: Callable[[Item], bool]) -> None:
        self._is_stricter = is_stricter
        self._store_id = 0
        self._known_through = 0  # a revision; each stricter key up to here is in `_stricter`
        self._stricter: list[Item] = []  # oldest first; some may be gone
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
        """
        revision = page.items[0].create_revision
        async with self._reading:
            count = FIRST_PAGE
            while not self._learn(page, count, revision):
                count *= GROWTH
                page = await read(count, revision)
            nearest = self._nearest_before(revision)
        # A key that another contender has seen may have gone since.
        while nearest is not None and nearest not in page.items:
            page = await read(1, nearest.create_revision)
            if nearest in page.items:
                break
            async with self._reading:
                # So may many others, as after a wait behind a line of writers. Read all of them.
                if self._known_through < revision or nearest is self._nearest_before(revision):
                    page = await read(WHOLE_QUEUE, revision)
                    self._learn(page, WHOLE_QUEUE, revision)
                nearest = self._nearest_before(revision)
        return nearest, count > FIRST_PAGE

    def _nearest_before(self, revision: int) -> Item | None:
        index = bisect.bisect_left(self._stricter, revision, key=_created)
        return self._stricter[index - 1] if index else None

    def _learn(self, page: RangeResult, count: int, revision: int) -> bool:
        """Merge the result of `read`. Returns False if unknown keys may be ahead of the page."""
        if page.store_id != self._store_id:  # a restored store may have keys that were gone
            self._store_id, self._known_through, self._stricter = page.store_id, 0, []
        oldest = page.items[-1].create_revision if len(page.items) == count else 0
        if oldest > self._known_through:
            if not any(_is_clear(item) and not self._is_stricter(item) for item in page.items):
                return False
            oldest = 0
        start = bisect.bisect_left(self._stricter, oldest, key=_created)
        end = bisect.bisect_right(self._stricter, revision, key=_created)
        self._stricter[start:end] = filter(self._is_stricter, reversed(page.items))
        self._known_through = max(self._known_through, revision)
        return True


_all = WeakValueDictionary[Hashable, QueueLimits]()
