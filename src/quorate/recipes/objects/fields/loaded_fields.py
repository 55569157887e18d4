"""The fields of a temporary instance. Each kind of field loads and saves its value in its own way.

`mapping_field` has the kind for a `MutableMapping`.
"""

import abc
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate.recipes.codec import Codec, Context
from quorate.recipes.objects.commit.transactions import Table
from quorate.recipes.objects.commit.workspace import Source
from quorate.recipes.objects.fields.alignment import Alignment, align
from quorate.recipes.objects.fields.decoded_items import DecodedItem, ItemDecoder, changed_items
from quorate.recipes.objects.fields.item_cache import ItemCache, ItemCaches
from quorate.recipes.objects.fields.read_view import ReadView
from quorate.recipes.objects.schema.definition import FieldDefinition

ItemWrites = list[tuple[str, bytes | None]]
"""Stored keys with the new JSON of their items, or with None to delete them."""
FieldWrite = bytes | Table | ItemWrites
"""The new JSON of a field, all its items, or the changes of single items, if there are any."""

SINGLE_WRITE_COST = 5
"""Roughly how many times longer it takes to write an item individually than as a part of a whole
table."""

_split_array = msgspec.json.Decoder(list[msgspec.Raw]).decode


def no_overlap() -> None:
    """Do nothing, because no commit can overlap with a function on the event loop."""


@dataclass(slots=True)
class Loading:
    """Everything that is needed to load the fields for one command or read function.

    Attributes:
        source: The stored fields.
        schema: The JSON of their schema.
        decoder: Decodes them.
        caches: Their decoded items.
        is_read: Whether the function is a read, and not a command.
        check_overlap: Ends the function if what was just loaded may belong to a later state.
    """

    source: Source
    schema: bytes
    decoder: ItemDecoder
    caches: ItemCaches
    is_read: bool
    check_overlap: Callable[[], None] = no_overlap


class LoadedField(abc.ABC):
    """The decoded value of one field, for the duration of one command or read function.

    Attributes:
        value: What the function gets.
        items: The decoded items that the function may have seen.
        cache: The cache from which they come, if any.
        changed: After `find_changes`, the items that were changed in place.
        is_restructured: After `find_changes` in a read, whether items were added, replaced, moved
            or removed.
        replaced: After `encode`, the items whose stored JSON is not kept.
    """

    value: Any
    items: Collection[DecodedItem]
    cache: ItemCache | None = None
    changed: Collection[DecodedItem] = ()
    is_restructured = False
    replaced: Collection[DecodedItem] = ()

    def __init__(self, field: FieldDefinition, loading: Loading, codec: Codec) -> None:
        self.field = field
        self._loading = loading
        self._codec = codec  # of one item

    def find_changes(self) -> None:
        """Check the items after the function has run, and evict the changed ones from the cache."""
        if self.cache is None:
            self.changed = changed_items(self.items)
        else:
            self.changed = self.cache.evict_changed(self.items, is_read=self._loading.is_read)

    def differs_from_stored(self) -> bool:
        """Check whether a read has changed what would be stored, which is an error.

        Changes of the keys of a `defaultdict` do not count, because a mere lookup adds a key.
        """
        if self.is_restructured and not isinstance(self.value, defaultdict):
            return True
        differs = self._loading.decoder.differs_from_stored
        return any(differs(self._codec, item) for item in self.changed)

    def load_overwritten(self, value: Any) -> None:  # noqa: B027 (most kinds load all items at once)
        """Add to `items` the stored items that a command has replaced without reading them."""

    @abc.abstractmethod
    def encode(self, value: Any, context: Context) -> FieldWrite:
        """Return the write that stores `value`, the field's value after a command.

        Raises UsageError if the value cannot be stored.
        """

    def first_kept(self, parts: dict[int, object]) -> object | None:
        """Return a mutable object that was encoded, but also belongs to an unchanged item.

        `parts` has the encoded objects by their `id`. Returns None if none of them is shared.
        """
        suspects: Iterable[DecodedItem | None] = self.items
        if self.cache is not None:
            suspects = set(map(self.cache.owner_of, parts.values()))
        for item in suspects:
            if item is not None and item not in self.replaced:
                for observation in item.observations:
                    if id(observation[1]) in parts:
                        return parts[id(observation[1])]
        return None

    def close(self) -> None:  # noqa: B027 (most kinds do not use the source after loading)
        """End the use of the stored fields."""

    def _encode_whole(self, value: Any, context: Context) -> bytes:
        self.replaced = set(self.items)
        return self.field.codec.encode(value, context)


class SmallField(LoadedField):
    """A field that is too small to be cached, and is decoded again for each command or read."""

    def __init__(
        self, field: FieldDefinition, loading: Loading, json: bytes, *, is_stored: bool
    ) -> None:
        super().__init__(field, loading, field.codec)
        item = loading.decoder.item(field.codec, json)
        self.items = (item,)
        self.value = item.value
        self._is_stored = is_stored

    def encode(self, value: Any, context: Context) -> FieldWrite:
        if self._is_stored and value is self.value and not self.changed:
            return []
        return self._encode_whole(value, context)


class _CachedField(LoadedField):
    """A field whose items are all loaded at once, from a cache."""

    cache: ItemCache

    def __init__(self, field: FieldDefinition, loading: Loading, codec: Codec) -> None:
        super().__init__(field, loading, codec)
        self.cache = loading.caches.acquire(field.stored_name, loading.schema)
        # An earlier function may have kept an item, for example in a global variable, and the
        # program may have changed that item since. This command would then commit that change.
        if not loading.is_read:
            self.cache.evict_changed(is_read=False)
        self.cache.update(loading.source, field.stored_name, self._fetch, self._decode)
        self.items = self.cache.items

    @abc.abstractmethod
    def _fetch(self) -> Table | list[bytes]:
        """Return the JSON of all stored items."""

    @abc.abstractmethod
    def _decode(self, position: Any, json: bytes) -> DecodedItem:
        """Decode the item with a stored key or an index."""

    def _json(self) -> bytes:
        return self._loading.source.json(self.field.stored_name) or b""

    def _raise_misfit(self) -> None:
        """Raise the error for stored items that do not form a valid value of the field.

        The whole field is decoded for this purpose, so that its codec describes the problem.
        """
        self._loading.decoder.item(self.field.codec, self._json())

    def _align(
        self, values: list[Any], keys: tuple[list[Any], list[Any]] | None = None
    ) -> Alignment[DecodedItem]:
        """Find the unchanged items among the values that a command has left, and set `replaced`.

        Args:
            values: The values after the command.
            keys: The keys of a mapping before and after the command.
        """
        old, new = [self.cache.without_evicted(self.cache.values)], [values]
        if keys is not None:
            old.append(keys[0])
            new.append(keys[1])
        alignment = align(self.cache.items, old, new, by_identity=True)
        self.replaced = set(alignment.dropped)
        return alignment


class ValueField(_CachedField):
    """A large field that is cached as one item, such as a set, a record or a list of numbers."""

    def __init__(self, field: FieldDefinition, loading: Loading) -> None:
        super().__init__(field, loading, field.codec)
        (self.value,) = self.cache.values

    def _fetch(self) -> list[bytes]:
        return [self._json()]

    def _decode(self, position: int, json: bytes) -> DecodedItem:
        return self._loading.decoder.item(self._codec, json)

    def encode(self, value: Any, context: Context) -> FieldWrite:
        if value is self.value and not self.changed:
            return []
        return self._encode_whole(value, context)


class ListField(_CachedField):
    """A large list. Each function gets a new list of the cached elements."""

    def __init__(self, field: FieldDefinition, loading: Loading) -> None:
        assert field.elements is not None
        super().__init__(field, loading, field.elements)
        self.value = self.cache.values.copy()

    def _fetch(self) -> list[bytes]:
        try:
            return list(map(bytes, _split_array(self._json())))
        except DECODE_ERRORS:
            self._raise_misfit()
            raise

    def _decode(self, position: int, json: bytes) -> DecodedItem:
        return self._loading.decoder.item(self._codec, json, position)

    def find_changes(self) -> None:
        super().find_changes()
        if self._loading.is_read:  # only the error depends on this, because the list is a copy
            self.is_restructured = self.value != self.cache.values

    def encode(self, value: Any, context: Context) -> FieldWrite:
        if type(value) is not list or id(value) in context.mutable:
            return self._encode_whole(value, context)
        context.require_unshared(value)
        alignment = self._align(value)
        if not alignment.displaced and not alignment.dropped:
            return []
        jsons = alignment.column(self.cache.jsons, attrgetter("json"))
        for index in alignment.missing:
            jsons[index] = self._codec.encode(value[index], context, index)
        return b"[%b]" % b",".join(jsons)


class DictField(_CachedField):
    """A large dict of any kind.

    A command gets a new dict of the cached items. A read gets the mapping of a `ReadView`.
    """

    def __init__(self, field: FieldDefinition, loading: Loading) -> None:
        assert field.items is not None
        self._key_codec = field.items.keys
        super().__init__(field, loading, field.items.values)
        if loading.is_read:
            self.cache.view = self.cache.view or ReadView(self._build())
            self.value = self.cache.view.mapping
        else:
            self.value = self._build()
            self._keys = list(self.value)
            self._factory = getattr(self.value, "default_factory", None)

    def _fetch(self) -> Table:
        return self._loading.source.table(self.field.stored_name)

    def _decode(self, position: str, json: bytes) -> DecodedItem:
        decoder = self._loading.decoder
        return decoder.item(self._codec, json, decoder.key(self._key_codec, position), position)

    def _build(self) -> Any:
        pairs = {item.key: item.value for item in self.items}
        if len(pairs) < len(self.items):
            self._raise_misfit()
        return self.field.build_mapping(pairs)

    def find_changes(self) -> None:
        if self._loading.is_read:
            assert self.cache.view is not None
            uses = self.cache.view.take_uses()
            if not uses.is_iterated:
                self.items = list(filter(None, map(self.cache.owner_of, uses.values)))
            if uses.is_mutated:
                self.is_restructured = True
                self.cache.view = None
        super().find_changes()

    def encode(self, value: Any, context: Context) -> FieldWrite:
        is_same_kind = (
            type(value) is type(self.value)
            and getattr(value, "default_factory", None) is self._factory
        )
        if not is_same_kind or id(value) in context.mutable:
            return self._encode_whole(value, context)
        context.require_unshared(value)
        keys, values = list(value), list(value.values())
        alignment, stored_texts = self._align(values, (self._keys, keys)), self.cache.texts
        if not alignment.displaced and not alignment.dropped:
            return []
        texts = alignment.column(stored_texts, attrgetter("text"))
        jsons = alignment.column(self.cache.jsons, attrgetter("json"))
        for index in alignment.missing:
            texts[index] = self._key_codec.encode(keys[index], context)
            jsons[index] = self._codec.encode(values[index], context, keys[index])
        if texts != stored_texts and len(set(texts)) < len(texts):
            return self.field.codec.encode(value)  # the codec rejects two keys with the same JSON
        # Writes of single items leave all stored keys where they are, and add new ones at the end.
        are_few = len(alignment.displaced) * SINGLE_WRITE_COST < len(texts)
        if are_few and texts[: len(stored_texts)] == stored_texts:
            return [(texts[index], jsons[index]) for index in alignment.displaced]
        return dict(zip(texts, jsons, strict=True))
