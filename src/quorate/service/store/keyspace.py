"""The keys of the store, in order, with their values and revisions."""

from __future__ import annotations

import contextlib
import zlib
from collections.abc import Iterator, Mapping
from typing import Any

from sortedcontainers import SortedDict

from quorate.service.api.messages import PAGE_MAX, Range
from quorate.service.store.cursor import Chunk, Cursor, StoredItem
from quorate.service.store.history import Change, History


class Keyspace:
    """A sorted map in which each change has the next revision. It knows nothing of leases.

    A range goes from `start` up to, but not including, `end`; an `end` of b"" means no end.

    Attributes:
        revision: The revision of the latest change.
        size_bytes: The size of all keys and values.
        digest: A checksum of all items, which is the same on each replica at the same slot.
        history: The latest changes.
    """

    def __init__(
        self,
        items: Mapping[bytes, StoredItem] | None = None,
        *,
        revision: int = 0,
        size_bytes: int = 0,
        digest: int = 0,
    ) -> None:
        self.revision = revision
        self.size_bytes = size_bytes
        self.digest = digest
        self.history = History(compacted=revision)
        self._items: Any = SortedDict(items or {})
        self._cursors: list[Cursor] = []

    def __len__(self) -> int:
        return len(self._items)

    def get(self, key: bytes) -> StoredItem | None:
        """The item at a key."""
        item: StoredItem | None = self._items.get(key)
        return item

    def put(self, key: bytes, value: bytes) -> int:
        """Set a key. Returns the new revision."""
        self.revision += 1
        revision = self.revision
        old = self._items.get(key)
        if old is None:
            self._replace(key, old, (value, revision, revision, 1))
        else:
            self._replace(key, old, (value, old[1], revision, old[3] + 1))
        return revision

    def delete(self, key: bytes) -> bool:
        """Remove a key. Returns whether it existed."""
        old = self._items.get(key)
        if old is None:
            return False
        self.revision += 1
        self._replace(key, old, None)
        return True

    def _replace(self, key: bytes, old: StoredItem | None, new: StoredItem | None) -> None:
        """Make a change, and keep cursors, size, digest and history in step with it."""
        for cursor in self._cursors:
            cursor.preserve(key, old)
        size = len(key)
        seed = zlib.crc32(key) ^ size
        if old is not None:
            self.size_bytes -= size + len(old[0])
            self.digest ^= _digest(seed, old)
        if new is None:
            del self._items[key]
        else:
            self._items[key] = new
            size += len(new[0])
            self.size_bytes += size
            self.digest ^= _digest(seed, new)
        self.history.append((key, new, self.revision), size)

    def items(self, start: bytes = b"", end: bytes = b"") -> Iterator[tuple[bytes, StoredItem]]:
        """The items of a range, in order. The store must not change meanwhile."""
        for key in self._items.irange(start, end or None, (True, False)):
            yield key, self._items[key]

    def page(self, query: Range, page_bytes: int) -> tuple[Chunk, bool]:
        """The first items of a range, about `page_bytes` at most, and whether more follow."""
        limit = min(query.limit or PAGE_MAX, PAGE_MAX)
        room = page_bytes
        page: Chunk = []
        for key, item in self.items(query.start, query.end):
            if len(page) == limit or room <= 0:
                return page, True
            page.append((key, item))
            room -= len(key) + len(item[0])
        return page, False

    def changes(self, start: bytes, end: bytes, since: int) -> list[Change] | None:
        """The changes to a range after revision `since`. None if some of them are compacted, or
        the revision lies in the future and so is of another store."""
        if not self.history.compacted <= since <= self.revision:
            return None
        return [
            change
            for change in self.history.after(since)
            if change[0] >= start and (not end or change[0] < end)
        ]

    @contextlib.contextmanager
    def cursor(self, start: bytes = b"", end: bytes = b"") -> Iterator[Iterator[Chunk]]:
        """The items of a range as they are now, in chunks. The store may change meanwhile."""
        cursor = Cursor(self._items, start, end)
        self._cursors.append(cursor)
        try:
            yield cursor.chunks()
        finally:
            self._cursors.remove(cursor)


def _digest(seed: int, item: StoredItem) -> int:
    """The digest of an item; `seed` is the checksum of its key. The digests of all items are
    combined by XOR, so that a change updates the total without reading other items."""
    return (zlib.crc32(item[0], seed) + 1) * (item[2] * 0x9E3779B97F4A7C15 + 1) & 0xFFFFFFFFFFFFFFFF
