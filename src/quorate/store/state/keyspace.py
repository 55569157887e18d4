"""The keys of the store, in order, with their values and revisions."""

import contextlib
import heapq
from collections.abc import Iterator, Mapping
from itertools import groupby, islice
from operator import itemgetter
from typing import Any
from zlib import crc32

from sortedcontainers import SortedDict

from quorate.store.api.items import Item
from quorate.store.api.key_layout import RETIRED_KEY
from quorate.store.api.limits import PAGE_MAX
from quorate.store.api.messages import Range
from quorate.store.state.cursor import (
    CREATE_REVISION,
    LEASE,
    MOD_REVISION,
    VALUE,
    VERSION,
    Chunk,
    Cursor,
    StoredItem,
)
from quorate.store.state.history import Change, History
from quorate.store.state.invariants import require
from quorate.store.state.key_owners import KeyOwners
from quorate.store.state.rules import ITEM_BYTES


class _ChangedKeys(set[bytes]):
    """A set of changed keys.

    When a key changes, the keyspace calls `preserve` on this set, just as it does on each cursor.
    Writes therefore need no extra check for whether changes are being tracked.
    """

    def preserve(self, key: bytes, item: StoredItem | None) -> None:
        self.add(key)


class Keyspace:
    """A sorted map with a history. All changes between two calls of `commit` have one revision.

    A range goes from `start` up to, but not including, `end`; an `end` of b"" means no end.

    Attributes:
        revision: The revision of the latest change.
        next_revision: The revision that the next change will get.
        memory_bytes: The approximate memory that the items use.
        digest: A checksum of all changes so far. Replicas at the same slot have the same digest.
        history: The latest changes.
        owners: The user who is charged for each key.
        writer: The user who becomes the owner of the keys that are put; "" for nobody.
        is_retired: Whether RETIRED_KEY exists. Each command and read checks this.
    """

    def __init__(
        self,
        items: Mapping[bytes, StoredItem] | None = None,
        history: History | None = None,
        *,
        revision: int = 0,
        size_bytes: int = 0,
        digest: int = 0,
        owners: dict[bytes, str] | None = None,
    ) -> None:
        self.revision = revision
        self.next_revision = revision + 1
        self.digest = digest
        self.history = History(compacted=revision) if history is None else history
        self._items: Any = items if isinstance(items, SortedDict) else SortedDict(items or {})
        self._cursors: list[Cursor | _ChangedKeys] = []
        self.memory_bytes = size_bytes + ITEM_BYTES * len(self._items)
        self.owners = KeyOwners(owners or {}, self.memory_of)
        self.writer = ""
        self.is_retired = RETIRED_KEY in self._items

    def memory_of(self, key: bytes) -> int:
        """Return the approximate memory that an existing key uses."""
        return len(key) + len(self._items[key][VALUE]) + ITEM_BYTES

    def __len__(self) -> int:
        return len(self._items)

    @property
    def size_bytes(self) -> int:
        """The size of all keys and values."""
        return self.memory_bytes - ITEM_BYTES * len(self._items)

    @property
    def has_cursors(self) -> bool:
        """Whether a range is being read in chunks."""
        return bool(self._cursors)

    def get(self, key: bytes) -> StoredItem | None:
        """Return the item of a key, or None if the key does not exist."""
        item: StoredItem | None = self._items.get(key)
        return item

    def put(self, key: bytes, value: bytes, lease: int = 0) -> StoredItem | None:
        """Set a key. Returns its previous item, if it had one."""
        revision = self.next_revision
        old: StoredItem | None = self._items.get(key)
        if old is None:
            self._replace(key, old, (value, revision, revision, 1, lease))
        else:
            self._replace(
                key, old, (value, old[CREATE_REVISION], revision, old[VERSION] + 1, lease)
            )
        return old

    def delete(self, key: bytes) -> StoredItem:
        """Remove a key that exists. Returns its item."""
        old: StoredItem = self._items[key]
        self._replace(key, old, None)
        return old

    def commit(self) -> None:
        """End the current revision, if anything has changed."""
        if self.revision == self.next_revision:
            self.next_revision += 1
            self.history.trim()

    def skip_revision(self, count: int = 1) -> None:
        """Advance the revision without changing a key."""
        self.revision += count
        self.next_revision = self.revision + 1

    def _replace(self, key: bytes, old: StoredItem | None, new: StoredItem | None) -> None:
        """Change one key, and update the cursors, sizes, digest and history accordingly."""
        for cursor in self._cursors:
            cursor.preserve(key, old)
        if key == RETIRED_KEY:
            self.is_retired = new is not None
        key_size = len(key)
        old_size = key_size
        if old is not None:
            old_size += len(old[VALUE])
            self.memory_bytes -= old_size + ITEM_BYTES
        digest = crc32(key, self.digest) ^ key_size
        if new is None:
            del self._items[key]
        else:
            if old is None:
                self._items[key] = new
            else:  # the order of keys stays, so skip the Python code of SortedDict
                dict.__setitem__(self._items, key, new)
            self.memory_bytes += key_size + len(new[VALUE]) + ITEM_BYTES
            digest = crc32(new[VALUE], digest + 1) ^ new[LEASE]
        if self.writer or self.owners.by_key:
            owner = "" if new is None else self.writer
            new_size = 0 if new is None else key_size + len(new[VALUE])
            self.owners.transfer(key, old_size + ITEM_BYTES, owner, new_size + ITEM_BYTES)
        self.digest = digest & 0xFFFFFFFF
        self.revision = self.next_revision
        self.history.append((key, new, self.revision, old), old_size)

    def check_invariants(self) -> None:
        """Raise ProtocolBug unless the items are consistent. Call this between commands."""
        require(self.next_revision == self.revision + 1, "each command commits its revision")
        # `_replace` bypasses SortedDict for existing keys, so the dict and the order could differ.
        items = dict.items(self._items)
        require(list(self._items) == sorted(dict.keys(self._items)), "each key is in the order")
        size_bytes = sum(len(key) + len(item[VALUE]) for key, item in items)
        require(self.size_bytes == size_bytes, "the keys' memory equals a recount")
        require(all(key in self._items for key in self.owners.by_key), "each owned key exists")
        recount = KeyOwners(self.owners.by_key, self.memory_of)
        require(
            self.owners.memory_bytes == recount.memory_bytes,
            "the memory of each user's keys equals a recount",
        )
        require(
            all(
                0 < item[CREATE_REVISION] <= item[MOD_REVISION] <= self.revision
                for _, item in items
            ),
            "no item is modified before its creation, or after the store's revision",
        )

    def leased_keys(self) -> dict[int, set[bytes]]:
        """Return the keys of each lease, according to the items. This scans all items."""
        keys: dict[int, set[bytes]] = {}
        for key, item in dict.items(self._items):
            if item[LEASE]:
                keys.setdefault(item[LEASE], set()).add(key)
        return keys

    def track_changes(self) -> set[bytes]:
        """Return a set to which each changed key is added. The caller clears it."""
        changed = _ChangedKeys()
        self._cursors.append(changed)
        return changed

    def release(self) -> dict[bytes, StoredItem]:
        """Hand over the sorted items to a keyspace that replaces this one."""
        items: dict[bytes, StoredItem] = self._items
        return items

    def keys(self, start: bytes, end: bytes | None, limit: int) -> list[bytes]:
        """Return the first `limit` keys of a range. An `end` of None selects only `start`."""
        if end is None:
            return [start] if start in self._items else []
        return list(islice(self._items.irange(start, end or None, (True, False)), limit))

    def stored_items(self, start: bytes, end: bytes | None, limit: int) -> list[StoredItem]:
        """Return the items of the keys that `keys` selects."""
        if end is None:
            item = self._items.get(start)
            return [] if item is None else [item]
        return list(map(self._items.get, self.keys(start, end, limit)))

    def key_before(self, key: bytes, distance: int) -> bytes | None:
        """Return the key that is `distance` places before `key`, or None if there are too few.

        The keys in between are not visited.
        """
        index = self._items.bisect_left(key) - distance
        return self._items.peekitem(index)[0] if index >= 0 else None

    def items(
        self, start: bytes = b"", end: bytes = b"", *, reverse: bool = False
    ) -> Iterator[tuple[bytes, StoredItem]]:
        """Iterate over the items of a range. The store must not change during the iteration."""
        for key in self._items.irange(start, end or None, (True, False), reverse):
            yield key, self._items[key]

    def page(self, query: Range, page_bytes: int) -> tuple[list[Item], bool]:
        """Return the first items of a range, up to about `page_bytes`, and whether more follow.

        The revision of the query must be within the history.
        """
        limit = min(query.limit or PAGE_MAX, PAGE_MAX)
        room = page_bytes
        page: list[Item] = []
        for key, item in self._items_at(query):
            if len(page) == limit or room <= 0:
                return page, True
            # The constructor of a NamedTuple is a Python function, which is slow for every item.
            page.append(tuple.__new__(Item, (key, *item)))
            room -= len(key) + len(item[VALUE])
        return page, False

    def count(self, query: Range) -> int:
        """Return the number of keys in a range, without visiting them."""
        items = self._items
        after: int = items.bisect_left(query.end) if query.end else len(items)
        present: int = max(after - items.bisect_left(query.start), 0)
        # Each changed key maps to the item that it had at the revision, or to None.
        undone = {key: old for run in reversed(self._runs(query)) for key, _, _, old in run}
        existed = sum(item is not None for item in undone.values())
        return present + existed - sum(key in items for key in undone)

    def _items_at(self, query: Range) -> Iterator[tuple[bytes, StoredItem]]:
        present = self.items(query.start, query.end, reverse=query.reverse)
        if not (runs := self._runs(query)):
            return present
        # Among equal keys, the merge keeps the order of its arguments. So the first of a key is
        # what its earliest change has replaced, or else its present item.
        former = [map(itemgetter(0, 3), run) for run in runs]
        merged = heapq.merge(*former, present, key=itemgetter(0), reverse=query.reverse)
        firsts = (next(same) for _, same in groupby(merged, itemgetter(0)))
        return (pair for pair in firsts if pair[1] is not None)

    def _runs(self, query: Range) -> list[Iterator[Change]]:
        if query.revision is None:
            return []
        return self.history.first_changes(
            query.revision, query.start, query.end, reverse=query.reverse
        )

    @contextlib.contextmanager
    def cursor(
        self, start: bytes = b"", end: bytes = b"", revision: int | None = None
    ) -> Iterator[Iterator[Chunk]]:
        """Yield an iterator over the chunks of a range. The store may change between chunks.

        The items are as they are now, or as they were at `revision`, which must not be compacted.
        """
        revision = self.revision if revision is None else revision
        cursor = Cursor(self._items, start, end, revision)
        for key, _, _, old in self.history.after(revision):
            cursor.preserve(key, old)
        self._cursors.append(cursor)
        try:
            yield cursor.chunks()
        finally:
            self._cursors.remove(cursor)
