"""The value of a `MutableMapping` field while a command or a read function runs."""

from collections.abc import (
    ItemsView,
    Iterable,
    Iterator,
    KeysView,
    Mapping,
    MutableMapping,
    ValuesView,
)
from itertools import chain, islice
from operator import attrgetter, itemgetter, length_hint
from typing import Any, Protocol, Self

from quorate.errors import UsageError
from quorate.recipes.codec import KeyCodec
from quorate.recipes.objects.commit.transactions import Table
from quorate.recipes.objects.fields.decoded_items import DecodedItem
from quorate.recipes.objects.fields.item_cache import ItemCache

FULL_SCAN_DIVISOR = 32
"""A loop that has visited 1 / FULL_SCAN_DIVISOR of a mapping's items will probably visit them
all."""

_ABSENT: Any = object()


class StoredItems(Protocol):
    """The items of a field as they are stored, without the changes of the running function."""

    keys: KeyCodec

    def length(self) -> int:
        """Return the number of items."""

    def json(self, text: str) -> bytes | None:
        """Return the JSON of an item, or None if it is absent."""

    def table(self) -> Table:
        """Begin an iteration, and return the JSON of all items."""

    def key(self, text: str) -> Any:
        """Return the key for which a stored key stands, without decoding the item's value."""

    def load(self, text: str, json: bytes, key: Any = ...) -> DecodedItem:
        """Return a decoded item. Within one command or read, a key always gives the same item."""

    def load_all(self) -> ItemCache | None:
        """Load all items at once, if that is likely to save time. Otherwise return None."""


class _KeysView(KeysView[Any]):
    """Unlike its base class, and like the view of a `dict`, this supports `reversed`."""

    _mapping: LazyMapping

    def __reversed__(self) -> Iterator[Any]:
        return reversed(self._mapping)


class _ValuesView(ValuesView[Any]):
    _mapping: LazyMapping

    def __iter__(self) -> Iterator[Any]:
        return chain.from_iterable(self._mapping._scan(with_keys=False))

    def __reversed__(self) -> Iterator[Any]:
        return (self._mapping[key] for key in reversed(self._mapping))


class _ItemsView(ItemsView[Any, Any]):
    _mapping: LazyMapping

    def __iter__(self) -> Iterator[tuple[Any, Any]]:
        return chain.from_iterable(self._mapping._scan(with_keys=True))

    def __reversed__(self) -> Iterator[tuple[Any, Any]]:
        return ((key, self._mapping[key]) for key in reversed(self._mapping))


class LazyMapping(MutableMapping[Any, Any]):
    """Behaves like a `dict`, but decodes only the items that are used. A copy is a real `dict`.

    This is not a subclass of `dict`, because C code bypasses the methods of a subclass. A change
    that bypassed them would be lost silently.

    Attributes:
        assigned: The key and the value of each item that was set, by its stored key.
        deleted: The stored keys that were deleted. Those that were set again are also in `added`.
        added: The keys that come after all stored ones, in their order.
        is_cleared: Whether all stored items were deleted at once.
        is_modified: Whether any item was set or deleted.
        taken_from_cache: How many items the loops that have ended took straight from a cache.
    """

    __slots__ = (
        "_field", "_label", "_skipped", "added", "assigned", "deleted", "is_cleared", "is_modified",
        "taken_from_cache",
    )  # fmt: skip

    def __init__(self, label: str, field: StoredItems) -> None:
        self.assigned: dict[str, tuple[Any, Any]] = {}
        self.deleted: set[str] = set()
        self.added: dict[str, None] = {}
        self.is_cleared = False
        self.is_modified = False
        self.taken_from_cache = 0
        self._label = label
        self._field: StoredItems | None = field
        # Each running loop over cached items, and the items that `_interrupt_loops` has skipped.
        self._skipped: dict[Iterator[Any], list[Any]] = {}

    def close(self) -> None:
        """Make any later use of the mapping raise UsageError.

        After its function has returned, the mapping could show a different state, and changes to
        the mapping would not be stored.
        """
        self._field = None
        if self._skipped:
            self._interrupt_loops()

    def _note_modification(self) -> None:
        self.is_modified = True
        if self._skipped:
            self._interrupt_loops()

    def _interrupt_loops(self) -> None:
        """Make each loop that takes its items straight from the cache go on one by one."""
        # Suppose that the body of a loop replaces an item which the loop has not reached yet. The
        # loop would otherwise return the old item, and a change to that one would be lost.
        # The garbage collector may end an abandoned loop at any moment, which removes its entry.
        for loop, skipped in self._skipped.copy().items():
            skipped.extend(loop)

    def _open_field(self) -> StoredItems:
        if self._field is None:
            raise UsageError(
                f"{self._label} can be used only while its command or read function runs; "
                "return it, or keep a copy made with dict()"
            )
        return self._field

    def _is_deleted(self, text: str) -> bool:
        return self.is_cleared or text in self.deleted

    def _is_stored(self, text: str) -> bool:
        return not self._is_deleted(text) and self._open_field().json(text) is not None

    def get(self, key: Any, default: Any = None) -> Any:
        field = self._open_field()
        if key is None and key not in self:
            return default
        text = field.keys.encode(key)
        if self.is_modified:
            if text in self.assigned:
                return self.assigned[text][1]
            if self._is_deleted(text):
                return default
        if (json := field.json(text)) is None:
            return default
        return field.load(text, json, key).value

    def __getitem__(self, key: Any) -> Any:
        if (value := self.get(key, _ABSENT)) is _ABSENT:
            raise KeyError(key)
        return value

    def __contains__(self, key: object) -> bool:
        keys = self._open_field().keys
        # A key of another type is an error, and not a miss: 1.0 would find the key 1 in a dict.
        try:
            text = keys.encode(key)
        except UsageError:
            if key is None:
                return False
            raise
        return text in self.assigned or self._is_stored(text)

    def __setitem__(self, key: Any, value: Any) -> None:
        text = self._open_field().keys.encode(key)
        if not self._is_stored(text):
            self.added[text] = None
        self.assigned[text] = key, value
        self._note_modification()

    def __delitem__(self, key: Any) -> None:
        if key not in self:
            raise KeyError(key)
        text = self._open_field().keys.encode(key)
        if self._is_stored(text):
            self.deleted.add(text)
        self.added.pop(text, None)
        self.assigned.pop(text, None)
        self._note_modification()

    def __len__(self) -> int:
        field = self._open_field()
        stored = 0 if self.is_cleared else field.length() - len(self.deleted)
        return stored + len(self.added)

    def __iter__(self) -> Iterator[Any]:
        added = list(self.added)
        yield from self._stored_keys(self._table())
        yield from (key for key, _ in self._added_pairs(added))

    def __reversed__(self) -> Iterator[Any]:
        table = self._table()
        yield from (key for key, _ in self._added_pairs(reversed(list(self.added))))
        yield from self._stored_keys(reversed(table))

    def keys(self) -> KeysView[Any]:
        return _KeysView(self)

    def values(self) -> ValuesView[Any]:
        return _ValuesView(self)

    def items(self) -> ItemsView[Any, Any]:
        return _ItemsView(self)

    def _table(self) -> Table:
        field = self._open_field()
        return {} if self.is_cleared else field.table()

    def _stored_keys(self, texts: Iterable[str]) -> Iterator[Any]:
        for text in texts:
            if not (self.is_modified and self._is_deleted(text)):
                yield self._open_field().key(text)

    def _scan(self, *, with_keys: bool) -> Iterator[Iterable[Any]]:
        """Yield iterables that together contain all values, or all pairs if `with_keys`.

        The first few items are loaded one by one, because the caller's loop may end early. The rest
        come from the cache if possible, which runs no Python code for each item, until the mapping
        is modified.
        """

        def selected(pairs: Iterable[tuple[Any, Any]]) -> Iterable[Any]:
            return pairs if with_keys else map(itemgetter(1), pairs)

        table, added = self._table(), list(self.added)
        stored: Iterator[tuple[str, bytes]] = iter(table.items())
        first = len(table) // FULL_SCAN_DIVISOR
        yield selected(self._stored_pairs(islice(stored, first)))
        cache = None if self.is_cleared else self._open_field().load_all()
        if cache is not None and not self.is_modified:
            items = cache.items
            loop = iter(items[first:] if with_keys else cache.values[first:])
            self._skipped[loop] = []
            try:
                yield map(attrgetter("key", "value"), loop) if with_keys else loop
            finally:
                skipped = len(self._skipped.pop(loop))
                self.taken_from_cache += len(items) - first - skipped - length_hint(loop)
            stored = map(attrgetter("text", "json"), items[len(items) - skipped :])
        yield selected(self._stored_pairs(stored))
        yield selected(self._added_pairs(added))

    def _stored_pairs(self, stored: Iterable[tuple[str, bytes]]) -> Iterator[tuple[Any, Any]]:
        for text, json in stored:
            if self.is_modified and self._is_deleted(text):
                continue
            if text in self.assigned:
                yield self.assigned[text]
            else:
                item = self._open_field().load(text, json)
                yield item.key, item.value

    def _added_pairs(self, texts: Iterable[str]) -> Iterator[tuple[Any, Any]]:
        return (self.assigned[text] for text in texts if text in self.added)

    def clear(self) -> None:
        self._open_field()
        self.assigned, self.deleted, self.added = {}, set(), {}
        self.is_cleared = True
        self._note_modification()

    def popitem(self) -> tuple[Any, Any]:
        for key in reversed(self):  # as in a dict, the last item comes first
            return key, self.pop(key)
        raise KeyError("popitem(): dictionary is empty")

    def copy(self) -> dict[Any, Any]:
        """Return all items as a `dict`."""
        return dict(self.items())

    def __or__(self, other: Mapping[Any, Any]) -> dict[Any, Any]:
        return {**self, **other}

    def __ror__(self, other: Mapping[Any, Any]) -> dict[Any, Any]:
        return {**other, **self}

    def __ior__(self, other: Mapping[Any, Any]) -> Self:
        self.update(other)
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        return dict, (), None, None, iter(self.copy().items())

    def __repr__(self) -> str:
        return f"<{self._label}, closed>" if self._field is None else repr(self.copy())
