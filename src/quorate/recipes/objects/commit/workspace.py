"""The reads and the uncommitted changes of a batch of calls."""

from dataclasses import dataclass, field
from itertools import compress
from operator import ne
from typing import Protocol

from quorate.recipes.objects.commit.deltas import Delta, delta_between
from quorate.recipes.objects.commit.document import Document, item_size
from quorate.recipes.objects.commit.transactions import (
    INTERNAL_PREFIX,
    WHOLE_OBJECT,
    DeleteField,
    FieldRead,
    SetValue,
    Table,
    UpdateTable,
    Write,
    as_json,
    as_stored,
    fingerprint,
)

ITEM_READS_MAX = 5000
"""After reading this many items of a table, a transaction depends on the whole table instead."""

_FieldChange = tuple[Write | None, int]
"""The write for one field, or None if it is unchanged, and by how many bytes the field grows."""


class Source(Protocol):
    """Stored fields: a `Document`, or a `Workspace`, which also records what is read."""

    def json(self, name: str) -> bytes | None:
        """Return the JSON of a whole field, or None if it is absent."""

    def is_table(self, name: str) -> bool:
        """Check whether a field exists and is a table."""

    def table(self, name: str) -> Table:
        """Return all items of a table."""

    def item(self, name: str, key: str) -> bytes | None:
        """Return the JSON of an item, or None if it is absent."""

    def length(self, name: str) -> int:
        """Return the number of items in a table."""

    def size_of(self, name: str) -> int:
        """Estimate the bytes of a field; 0 if it is absent. This does not count as a read."""

    def cacheable_version(self, name: str) -> int | None:
        """Return the version under which a field may be cached, or None if it has none now."""


@dataclass(slots=True)
class _Patch:
    """Changes of single items. A key in both `deleted` and `items` moves to the table's end."""

    deleted: dict[str, None] = field(default_factory=dict)
    items: Table = field(default_factory=dict)


class Workspace:
    """A view of a document that holds uncommitted changes, and records every read.

    The document must not change between the first read and `writes`.

    Attributes:
        reads: What has been read of the document.
        item_bytes: The total size of the items that `set_item` has been given.
    """

    def __init__(self, document: Document) -> None:
        self.reads: dict[str, FieldRead] = {}
        self.item_bytes = 0
        self._document = document
        self._replaced: dict[str, bytes | Table | None] = {}  # bytes are JSON, even of a table
        self._patches: dict[str, _Patch] = {}
        self._sizes: dict[str, int] = {}  # of the fields that were replaced by JSON

    # Reading.

    def names(self) -> list[str]:
        """Return the names of the user's fields."""
        self._read_whole(WHOLE_OBJECT)
        names = dict.fromkeys([*self._document.fields, *self._replaced])
        return [
            name
            for name in names
            if not name.startswith(INTERNAL_PREFIX) and self._replaced.get(name, b"") is not None
        ]

    def json(self, name: str) -> bytes | None:
        """Return the JSON of a whole field, or None if it is absent."""
        if name in self._replaced:
            value = self._replaced[name]
            return None if value is None else as_json(value)
        if name in self._patches:
            return as_json(self.table(name))
        self._read_whole(name)
        return self._document.json(name)

    def is_table(self, name: str) -> bool:
        """Check whether a field exists and is a table."""
        if name in self._replaced:
            return self._replaced_table(name) is not None
        return name in self._patches or self._document.is_table(name)

    def table(self, name: str) -> Table:
        """Return all items of a table, which the caller must not change."""
        if name in self._replaced:
            return self._replaced_table(name) or {}
        self._read_whole(name)
        table = self._document.table(name)
        if (patch := self._patches.pop(name, None)) is not None:
            table = self._replaced[name] = table.copy()
            for key in patch.deleted:
                table.pop(key, None)
            table.update(patch.items)
        return table

    def item(self, name: str, key: str) -> bytes | None:
        """Return the JSON of an item, or None if it is absent."""
        if name in self._replaced:
            return self.table(name).get(key)
        if (patch := self._patches.get(name)) is not None:
            if key in patch.items:
                return patch.items[key]
            if key in patch.deleted:
                return None
        item = self._document.item(name, key)
        read = self._read_of(name)
        if read.version is None and key not in read.items:
            read.items[key] = fingerprint(item)
            if len(read.items) > ITEM_READS_MAX:
                self._read_whole(name)
        return item

    def peek_items(self, names: list[str], key: str) -> list[bytes]:
        """Return an item of each of some tables, or b"" where it is absent.

        This may record no read, so the caller must read a field that changes with those tables.
        """
        if not all(it.keys().isdisjoint(names) for it in (self._replaced, self._patches)):
            return [self.item(name, key) or b"" for name in names]
        return [table.get(key, b"") for table in map(self._document.table, names)]

    def length(self, name: str) -> int:
        """Return the number of items in a table."""
        if name in self._replaced:
            return len(self.table(name))
        table = self._document.table(name)
        length = self._read_of(name).length = len(table)
        if (patch := self._patches.get(name)) is not None:
            length -= sum(key in table for key in patch.deleted)
            length += sum(key not in table or key in patch.deleted for key in patch.items)
        return length

    def size_of(self, name: str) -> int:
        """Estimate the bytes of a field; 0 if it is absent. This does not count as a read."""
        if name in self._sizes:
            return self._sizes[name]
        return self._document.size_of(name)

    def cacheable_version(self, name: str) -> int | None:
        """Return the version of a field, or None if this workspace has changed the field."""
        # A cache asks only for the version, and then serves the whole field. Without this read, a
        # call could commit although another process has changed what the call has seen.
        self._read_whole(name)
        if name in self._replaced or name in self._patches:
            return None
        return self._document.cacheable_version(name)

    def _read_of(self, name: str) -> FieldRead:
        if name not in self.reads:
            self.reads[name] = FieldRead()
        return self.reads[name]

    def _read_whole(self, name: str) -> None:
        self.reads[name] = FieldRead(self._document.version_of(name))

    def _replaced_table(self, name: str) -> Table | None:
        value = self._replaced[name]
        if isinstance(value, bytes):
            value = self._replaced[name] = as_stored(value)
        return value if isinstance(value, dict) else None

    # Changing. Each change also counts as a read, because it is logged as a difference.

    def set_field(self, name: str, json: bytes | Table | None) -> None:
        """Replace a whole field, or delete it if `json` is None."""
        self._read_whole(name)
        self._patches.pop(name, None)
        self._replaced[name] = json
        if not isinstance(json, dict):
            self._sizes[name] = len(json or b"")

    def set_item(self, name: str, key: str, json: bytes | None) -> None:
        """Set an item, or delete it if `json` is None. An absent field becomes a table."""
        self.item(name, key)
        if name in self._replaced:
            items = self._replaced[name] = self.table(name)
        else:
            patch = self._patches.setdefault(name, _Patch())
            items = patch.items
            if json is None:
                patch.deleted[key] = None
        if json is None:
            items.pop(key, None)
        else:
            items[key] = json
            self.item_bytes += len(key) + len(json)

    def writes(self) -> tuple[dict[str, Write], int]:
        """Return the changes, and by how many bytes they make the document grow."""
        assert self._replaced.keys().isdisjoint(self._patches), "a replaced field has no patch"
        changes: dict[str, _FieldChange] = {}
        for name, replacement in self._replaced.items():
            changes[name] = self._change_by_replacing(name, replacement)
        for name, patch in self._patches.items():
            changes[name] = _change_by_patching(self._document.table(name), patch)

        writes: dict[str, Write] = {}
        growth = 0
        for name, (write, field_growth) in changes.items():
            # A write is a difference from the old value. If the field had not been read, the write
            # could commit after another change, and would be applied to a different value.
            assert name in self.reads, "each written field has been read"
            if write is not None:
                writes[name] = write
            growth += field_growth
        return writes, growth

    def _change_by_replacing(self, name: str, new: bytes | Table | None) -> _FieldChange:
        """Return the change that gives a field a new value, or deletes it if `new` is None."""
        old = self._document.fields.get(name)
        if new is None:
            if old is None:
                return None, 0
            return DeleteField(), -old.size
        if isinstance(new, bytes):
            new = as_stored(new)
        if isinstance(new, dict):
            return self._change_to_table(name, new)

        old_json = None
        if old is not None and isinstance(old.value, bytes):
            old_json = old.value
        if new == old_json:
            return None, 0
        return SetValue(delta_between(old_json, new)), len(new) - self._document.size_of(name)

    def _change_to_table(self, name: str, new: Table) -> _FieldChange:
        """Return the change that makes a field a table with exactly these items."""
        if self._document.is_table(name):
            old = self._document.table(name)
            patch = _patch_between(old, new)
            # A patch lists each deleted key. If the new items are smaller, clear the table.
            if len(patch.deleted) <= len(new) or _keys_size(patch) < _table_size(new):
                return _change_by_patching(old, patch)
        new_size = _table_size(new)
        return UpdateTable(dict(new), clears=True), new_size - self._document.size_of(name)


def _table_size(table: Table) -> int:
    return sum(map(item_size, table, table.values(), strict=False))


def _keys_size(patch: _Patch) -> int:
    return sum(item_size(key, b"") for key in patch.deleted)


def _change_by_patching(table: Table, patch: _Patch) -> _FieldChange:
    """Return the change that applies a patch to a table, without the items that stay the same."""
    deleted = [key for key in patch.deleted if key in table]
    growth = -sum(item_size(key, table[key]) for key in deleted)
    deltas: dict[str, Delta] = {}
    for key, item in patch.items.items():
        # Deletions are applied first, so an item that moves to the end has no old value.
        before = None if key in patch.deleted else table.get(key)
        if item != before:
            deltas[key] = delta_between(before, item)
            growth += item_size(key, item) - item_size(key, before)
    if deltas or deleted:
        return UpdateTable(deltas, deleted), growth
    return None, 0


def _patch_between(old: Table, new: Table) -> _Patch:
    """Return the changes of items that turn one table into another, including its order."""
    old_keys, new_keys = list(old), list(new)
    if new_keys[: len(old_keys)] == old_keys:  # the usual case needs no loop in Python
        changed = [
            *compress(new_keys, map(ne, old.values(), new.values(), strict=False)),
            *new_keys[len(old) :],
        ]
        return _Patch({}, {key: new[key] for key in changed})
    # A key can be added only at the end. So the longest beginning of the new order that occurs in
    # the old order stays in place, and all other keys are deleted and added again.
    remaining = iter(old_keys)
    staying = set[str]()
    for key in new_keys:
        if key not in remaining:  # this consumes the old keys up to and including the match
            break
        staying.add(key)
    deleted = dict.fromkeys(key for key in old_keys if key not in staying)
    items = {key: item for key, item in new.items() if key not in staying or item != old[key]}
    return _Patch(deleted, items)
