"""Copy a sorted store piece by piece while it changes."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from itertools import islice
from typing import Any

from sortedcontainers import SortedDict

PIECE_BYTES = 256 << 10
PIECE_ITEMS = 500

Item = tuple[bytes, int, int, int]
"""Value, revision of creation, revision of the last change, changes since creation."""
Piece = list[tuple[bytes, Item]]
Pieces = contextlib.AbstractContextManager[Iterator[Piece]]


class Copy:
    """A snapshot of the items from `start` up to, but not including, `end` (b"": no end).

    The items come in pieces while the store keeps changing. The old value of an item that changes
    before it is copied is kept for the copy.
    """

    def __init__(self, items: Any, start: bytes = b"", end: bytes = b"") -> None:
        self._items, self._start, self._end = items, start, end
        self._at: bytes | None = None  # the last key copied
        self._before: Any = SortedDict()  # old items; None: the key did not exist

    def changes(self, key: bytes, item: Item | None) -> None:
        """Note that `key`, which holds `item`, is about to change."""
        if key < self._start or (self._end and key >= self._end):
            return
        if (self._at is None or key > self._at) and key not in self._before:
            self._before[key] = item

    def pieces(self) -> Iterator[Piece]:
        """Yield the pieces in order. The store may change between two."""
        last = False
        while not last:
            keys, size = [], 0
            begins = self._at is None
            above = self._items.irange(
                self._start if begins else self._at, self._end or None, (begins, False)
            )
            for key in islice(above, PIECE_ITEMS):
                keys.append(key)
                size += len(key) + len(self._items[key][0])
                if size > PIECE_BYTES:
                    break
            else:
                last = len(keys) < PIECE_ITEMS
            end = None if last else keys[-1]
            kept, size = [], 0
            for key, item in self._before.items():
                if end is not None and key > end:
                    break
                kept.append(key)
                size += len(key) + (len(item[0]) if item else 0)
                if size > PIECE_BYTES:  # many items were changed or removed
                    last, end = False, key
                    break
            piece = [
                (key, self._items[key])
                for key in keys
                if key not in self._before and (end is None or key <= end)
            ]
            piece += [(key, item) for key in kept if (item := self._before.pop(key)) is not None]
            self._at = end
            yield sorted(piece)


@contextlib.contextmanager
def copied(
    items: Any, copies: list[Copy], start: bytes = b"", end: bytes = b""
) -> Iterator[Iterator[Piece]]:
    """The pieces of a new copy, which is in `copies`, and so told of changes, until the end."""
    copy = Copy(items, start, end)
    copies.append(copy)
    try:
        yield copy.pieces()
    finally:
        copies.remove(copy)
