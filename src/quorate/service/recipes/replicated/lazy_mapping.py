"""The value of a `MutableMapping` field while a command or a read function runs."""

from __future__ import annotations

from collections.abc import (
    Callable,
    ItemsView,
    Iterator,
    KeysView,
    Mapping,
    MutableMapping,
    ValuesView,
)
from typing import Any, Protocol, Self

from quorate.errors import UsageError
from quorate.service.api.codec import Codec
from quorate.service.recipes.replicated.definition import FieldDefinition
from quorate.service.recipes.replicated.transactions import Table

_ABSENT: Any = object()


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


class _KeysView(KeysView[Any]):
    """Unlike its base class, and like the view of a `dict`, this supports `reversed`."""

    _mapping: LazyMapping

    def __reversed__(self) -> Iterator[Any]:
        return reversed(self._mapping)


class _ValuesView(ValuesView[Any]):
    _mapping: LazyMapping

    def __reversed__(self) -> Iterator[Any]:
        return (self._mapping[key] for key in reversed(self._mapping))


class _ItemsView(ItemsView[Any, Any]):
    _mapping: LazyMapping

    def __reversed__(self) -> Iterator[tuple[Any, Any]]:
        return ((key, self._mapping[key]) for key in reversed(self._mapping))


class LazyMapping(MutableMapping[Any, Any]):
    """Behaves like a `dict`, but decodes only the items that are used. A copy is a real `dict`.

    This is not a subclass of `dict`, because C code bypasses the methods of a subclass. A change
    that bypassed them would be lost silently.

    Attributes:
        used: The key and the value of each item that was loaded or set, by its stored key.
        deleted: The stored keys that were deleted. Those that were set again are also in `added`.
        added: The keys that come after all stored ones, in their order.
        is_cleared: Whether all stored items were deleted at once.
    """

    __slots__ = ("_decode", "_field", "_items", "_source", "added", "deleted", "is_cleared", "used")

    def __init__(
        self, field: FieldDefinition, source: Source, decode: Callable[[Codec, bytes, Any], Any]
    ) -> None:
        assert field.items is not None
        self.used: dict[str, tuple[Any, Any]] = {}
        self.deleted: set[str] = set()
        self.added: dict[str, None] = {}
        self.is_cleared = False
        self._field = field
        self._items = field.items
        self._source: Source | None = source
        self._decode = decode

    def close(self) -> None:
        """Reject any later use, which would see another state and could change nothing."""
        self._source = None

    def _open_source(self) -> Source:
        if self._source is None:
            raise UsageError(
                f"{self._field.label} can be used only while its command or read function runs; "
                "return it, or keep a copy made with dict()"
            )
        return self._source

    def stored(self, text: str) -> bytes | None:
        """Return the JSON of an item as it was loaded, unless the item has been deleted since."""
        source = self._open_source()
        if self.is_cleared or text in self.deleted:
            return None
        return source.item(self._field.name, text)

    def get(self, key: Any, default: Any = None) -> Any:
        if (text := self._text_for_lookup(key)) is None:
            return default
        if text in self.used:
            return self.used[text][1]
        if (json := self.stored(text)) is None:
            return default
        value = self._decode(self._items.values, json, key)
        self.used[text] = key, value
        return value

    def _text_for_lookup(self, key: Any) -> str | None:
        # A key of another type is an error, and not a miss: 1.0 would find the key 1 in a dict.
        try:
            return self._items.keys.encode(key)
        except UsageError:
            if key is None:
                return None
            raise

    def __getitem__(self, key: Any) -> Any:
        if (value := self.get(key, _ABSENT)) is _ABSENT:
            raise KeyError(key)
        return value

    def __contains__(self, key: object) -> bool:
        text = self._text_for_lookup(key)
        return text is not None and (text in self.used or self.stored(text) is not None)

    def __setitem__(self, key: Any, value: Any) -> None:
        text = self._items.keys.encode(key)
        if self.stored(text) is None:
            self.added[text] = None
        self.used[text] = key, value

    def __delitem__(self, key: Any) -> None:
        if key not in self:
            raise KeyError(key)
        text = self._items.keys.encode(key)
        if self.stored(text) is not None:
            self.deleted.add(text)
        self.added.pop(text, None)
        self.used.pop(text, None)

    def __len__(self) -> int:
        source = self._open_source()
        stored = 0 if self.is_cleared else source.length(self._field.name) - len(self.deleted)
        return stored + len(self.added)

    def __iter__(self) -> Iterator[Any]:
        added = list(self.added)
        yield from self._keys(iter(self._table()))
        yield from (self._items.keys.decode(text) for text in added if text in self.added)

    def __reversed__(self) -> Iterator[Any]:
        table = self._table()
        yield from map(self._items.keys.decode, reversed(list(self.added)))
        yield from self._keys(reversed(table))

    def keys(self) -> KeysView[Any]:
        return _KeysView(self)

    def values(self) -> ValuesView[Any]:
        return _ValuesView(self)

    def items(self) -> ItemsView[Any, Any]:
        return _ItemsView(self)

    def _table(self) -> Table:
        source = self._open_source()
        return {} if self.is_cleared else source.table(self._field.name)

    def _keys(self, texts: Iterator[str]) -> Iterator[Any]:
        decode = self._items.keys.decode
        return (decode(text) for text in texts if not (self.is_cleared or text in self.deleted))

    def clear(self) -> None:
        self._open_source()
        self.used, self.deleted, self.added, self.is_cleared = {}, set(), {}, True

    def popitem(self) -> tuple[Any, Any]:
        for key in reversed(self):  # as in a dict, the last item comes first
            return key, self.pop(key)
        raise KeyError("popitem(): dictionary is empty")

    def copy(self) -> dict[Any, Any]:
        """Return all items as a `dict`."""
        return {key: self[key] for key in self}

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
        return f"<{self._field.label}, closed>" if self._source is None else repr(self.copy())
