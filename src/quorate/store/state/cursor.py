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
    """Reads the items from `start` up to, but not including, `end` (b"": no end), as they were when
    the cursor was created.

    The cursor is copy-on-write: nothing is copied up front, and if a key changes before the cursor
    has reached it, the cursor keeps the old item. Otherwise a backup that reads account A, and then
    account Z after a transfer from A to Z, would contain the money twice.
    """

    def __init__(self, items: Any, start: bytes = b"", end: bytes = b"") -> None:
        self._items = items
        self._start = start
        self._end = end
        self._position: bytes | None = None  # the last key that was read
        self._preserved: Any = SortedDict()  # old items; None if the key did not exist

    def preserve(self, key: bytes, item: StoredItem | None) -> None:
        """Save the current `item` of a key that is about to change.

        The item is saved only if the cursor has yet to read that key.
        """
        if key < self._start or (self._end and key >= self._end):
            return
        if (self._position is None or key > self._position) and key not in self._preserved:
            self._preserved[key] = item

    def chunks(self) -> Iterator[Chunk]:
        """Yield the chunks in order. The store may change between chunks."""
        while True:
            live_keys, last = self._next_live_keys()
            preserved_keys, last = self._next_preserved_keys(last)
            chunk = [
                (key, self._items[key])
                for key in live_keys
                if key not in self._preserved and (last is None or key <= last)
            ]
            preserved = [(key, self._preserved.pop(key)) for key in preserved_keys]
            chunk += [(key, item) for key, item in preserved if item is not None]
            self._position = last
            yield sorted(chunk)
            if last is None:
                return

    def _next_live_keys(self) -> tuple[list[bytes], bytes | None]:
        """Return the next chunk of the store's current keys, and the key at which it ends.

        That key is None if the chunk reaches the end of the range.
        """
        at_start = self._position is None
        remaining = self._items.irange(
            self._start if at_start else self._position, self._end or None, (at_start, False)
        )
        keys = []
        size = 0
        for key in islice(remaining, CHUNK_ITEMS):
            keys.append(key)
            size += len(key) + len(self._items[key][VALUE])
            if size > CHUNK_BYTES:
                return keys, key
        return keys, keys[-1] if len(keys) == CHUNK_ITEMS else None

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
            size += len(key) + (len(item[VALUE]) if item else 0)
            if size > CHUNK_BYTES:
                return keys, key
        return keys, last
