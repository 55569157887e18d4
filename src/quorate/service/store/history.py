"""The latest changes to keys, from which watches are served."""

from __future__ import annotations

from collections import deque
from itertools import takewhile

from quorate.service.store.cursor import StoredItem

HISTORY_MAX = 10_000
HISTORY_BYTES_MAX = 64 << 20

Change = tuple[bytes, StoredItem | None, int]
"""A key, its new item (None: deleted), and the revision of the change."""


class History:
    """A bounded list of changes. It is not part of snapshots.

    Attributes:
        compacted: All changes after this revision are known.
    """

    def __init__(self, compacted: int = 0) -> None:
        self.compacted = compacted
        self._changes: deque[Change] = deque()
        self._size_bytes = 0

    def append(self, change: Change, size_bytes: int) -> None:
        """Add a change whose key and value have this size, and forget the oldest if necessary."""
        changes = self._changes
        changes.append(change)
        self._size_bytes += size_bytes
        while len(changes) > HISTORY_MAX or self._size_bytes > HISTORY_BYTES_MAX:
            key, item, self.compacted = changes.popleft()
            self._size_bytes -= len(key) + (len(item[0]) if item else 0)

    def after(self, revision: int) -> list[Change]:
        """The known changes after a revision, oldest first. Older ones cost no time."""
        newer = list(takewhile(lambda change: change[2] > revision, reversed(self._changes)))
        newer.reverse()
        return newer
