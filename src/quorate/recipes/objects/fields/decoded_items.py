"""A decoded value together with its JSON, and the decoder that creates such items."""

from collections.abc import Iterable
from typing import Any

from quorate.errors import BadMessage, UsageError
from quorate.recipes.codec import NO_KEY, Codec, Context, KeyCodec, Resolution
from quorate.recipes.codec.change_detection import Observation, observe
from quorate.recipes.codec.converter import PartialRecord
from quorate.store.api.errors import SchemaMismatch


class DecodedItem:
    """An item of a mapping, an element of a list, or a whole field.

    Attributes:
        text: The stored key, if the item belongs to a mapping.
        key: The key, or the index at which the item was decoded, or NO_KEY.
        json: The stored value.
        value: The decoded value, which a function of the user may have changed since.
        observations: What the parts of the key and the value contained right after decoding.
            Changes are detected by comparing the parts with these observations.
        partial: The records in the value whose class lacks fields of other releases.
        index: The position in a cache's `items`, or None if the item has never been among them.
        is_evicted: Whether a cache has discarded the item.
    """

    __slots__ = ("index", "is_evicted", "json", "key", "observations", "partial", "text", "value")

    def __init__(self, text: str | None, key: Any, json: bytes, value: Any) -> None:
        self.text = text
        self.key = key
        self.json = json
        self.value = value
        observations: list[Observation] = []
        observe((value, key), observations)
        self.observations = tuple(observations)  # a tuple needs less memory
        self.partial: tuple[PartialRecord, ...] = ()
        self.index: int | None = None
        self.is_evicted = False


def changed_items(items: Iterable[DecodedItem]) -> set[DecodedItem]:
    """Return the items in which any part has changed since the item was decoded."""
    changed = set()
    for item in items:
        for observation in item.observations:
            if observation[0].changed_parts((observation,)):
                changed.add(item)
                break
    return changed


class ItemDecoder:
    """Decodes the items of one schema. Raises SchemaMismatch if they do not fit the class."""

    def __init__(self, class_name: str, resolution: Resolution) -> None:
        self.resolution = resolution
        self._class_name = class_name
        # Decoding changes a context only to note unknown fields. Otherwise, threads can share one.
        self._context = None if resolution.has_unknown_fields else Context(resolution)
        self._scalars: dict[Codec, DecodedItem] = {}

    def scalar(self, codec: Codec, json: bytes) -> Any:
        """Return the decoded value of a scalar field.

        Such a value is immutable, so it is cached and shared between the user's functions.
        """
        item = self._scalars.get(codec)
        if item is None or item.json != json:
            item = self._scalars[codec] = self.item(codec, json)
        return item.value

    def item(
        self, codec: Codec, json: bytes, key: Any = NO_KEY, text: str | None = None
    ) -> DecodedItem:
        """Decode a value."""
        context = self._context or Context(self.resolution)
        try:
            item = DecodedItem(text, key, json, codec.decode(json, context, key))
        except BadMessage as error:
            raise does_not_fit(self._class_name, error) from None
        if context.partial:
            item.partial = tuple(context.partial.values())
        return item

    def key(self, codec: KeyCodec, text: str) -> Any:
        """Decode a key."""
        try:
            return codec.decode(text)
        except BadMessage as error:
            raise does_not_fit(self._class_name, error) from None

    def differs_from_stored(self, codec: Codec, item: DecodedItem) -> bool:
        """Check whether an item that a read has touched would now be stored as other JSON.

        The result is False if the read has only replaced a part of the item by an equal value.
        """
        if codec.has_defaultdict:  # a read may look up a missing key, which adds that key
            return False
        stored = codec.encode(self.item(codec, item.json).value)
        try:
            return codec.encode(item.value) != stored
        except UsageError:
            return True


def does_not_fit(class_name: str, error: BadMessage) -> SchemaMismatch:
    """Return the error for stored data that the class cannot represent."""
    return SchemaMismatch(
        f"the stored data does not fit {class_name} in this process, because {error}",
        "if a newer release has written it, upgrade this process; if you have changed the "
        "field, add a migration; otherwise correct the value with `quorate objects export` and "
        "`quorate objects import`",
    )
