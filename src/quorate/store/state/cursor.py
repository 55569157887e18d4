"""A consistent view of a range of keys, read chunk by chunk while the store changes."""

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any, Final

import msgspec
from sortedcontainers import SortedDict

CHUNK_BYTES = 256 << 10
CHUNK_ITEMS = 500

StoredItem = tuple[bytes, int, int, int, int]
"""What the store keeps for a key: its value, create revision, mod revision, version and lease. This
is a plain tuple, because a tuple takes the least memory."""
VALUE: Final = 0
CREATE_REVISION: Final = 1
MOD_REVISION: Final = 2
VERSION: Final = 3
LEASE: Final = 4
"""The indexes of the fields of a `StoredItem`. The members of `messages.Target` have the same
values, but are slower to use than plain integers."""
Chunk = list[tuple[bytes, StoredItem]]
"""Keys with their items, in key order."""


def in_chunks[T](records: Iterable[T]) -> Iterator[list[T]]:
    """Group records into chunks. A record that is larger than CHUNK_BYTES gets its own chunk."""
    chunk: list[T] = []
    chunk_bytes = 0
    for record in records:
        size = len(msgspec.msgpack.encode(record))
        if chunk and (chunk_bytes + size > CHUNK_BYTES or len(chunk) == CHUNK_ITEMS):
            yield chunk
            chunk = []
            chunk_bytes = 0
        chunk.append(record)
        chunk_bytes += size
    if chunk:
        yield chunk


class Cursor:
    """Reads the items from `start` up to, but not including, `end` (b"": no end), as they were at
    `revision`.

    The cursor is copy-on-write: nothing is copied up front, and if a key changes before the cursor
    has reached it, the cursor keeps the old item. Otherwise a backup that reads account A, and then
    account Z after a transfer from A to Z, would contain the money twice. Items that were written
    after the revision are skipped, so a new key needs no record.
    """

    def __init__(self, items: Any, start: bytes, end: bytes, revision: int) -> None:
        self._items = items
        self._start = start
        self._end = end
        self._revision = revision
        # Without this bound, the cursor would chase a client that writes keys in ascending order.
        after_all = (items.peekitem()[0] if items else b"") + b"\0"
        self._live_end = min(end or after_all, after_all)
        self._position: bytes | None = None  # the last key that was read
        self._preserved: Any = SortedDict()  # old items

    def preserve(self, key: bytes, item: StoredItem | None) -> None:
        """Save the current `item` of a key that is about to change.

        The item is saved only if it existed at the revision, and the cursor has yet to read it.
        """
        if item is None or item[MOD_REVISION] > self._revision:
            return
        if key < self._start or (self._end and key >= self._end):
            return
        if self._position is None or key > self._position:
            self._preserved[key] = item

    def chunks(self) -> Iterator[Chunk]:
        """Yield the chunks in order. The store may change between chunks."""
        while True:
            chunk, last = self._next_live_items()
            preserved_keys, last = self._next_preserved_keys(last)
            if preserved_keys:
                chunk = [pair for pair in chunk if last is None or pair[0] <= last]
                chunk += [(key, self._preserved.pop(key)) for key in preserved_keys]
                chunk.sort()
            self._position = last
            yield chunk
            if last is None:
                return

    def _next_live_items(self) -> tuple[Chunk, bytes | None]:
        """Return the next chunk of the store's unchanged items, and the key at which it ends.

        That key is None if the chunk reaches the end of the range.
        """
        at_start = self._position is None
        remaining = self._items.irange(
            self._start if at_start else self._position, self._live_end, (at_start, False)
        )
        keys = list(islice(remaining, CHUNK_ITEMS))
        chunk = []
        size = 0
        for key, item in zip(keys, map(self._items.get, keys), strict=True):
            if item[MOD_REVISION] <= self._revision:
                chunk.append((key, item))
                size += len(key) + len(item[VALUE])
                if size > CHUNK_BYTES:
                    return chunk, key
        return chunk, keys[-1] if len(keys) == CHUNK_ITEMS else None

    def _next_preserved_keys(self, last: bytes | None) -> tuple[list[bytes], bytes | None]:
        """Return the preserved keys up to `last`, and the key at which the chunk ends.

        The chunk ends before `last` if the preserved items alone exceed CHUNK_BYTES.
        """
        keys = []
        size = 0
        for key, item in self._preserved.items():
            if last is not None and key > last:
                break
            keys.append(key)
            size += len(key) + len(item[VALUE])
            if size > CHUNK_BYTES:
                return keys, key
        return keys, last
