"""Keeps the decoded items of large fields from one command or read to the next.

Functions of the user get the cached values themselves. An item that a function has changed is
evicted, and is decoded again when it is needed. That is also how a failed call is rolled back.

See docs/design/objects-and-jobs.md#decoded-items-are-kept.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from operator import attrgetter
from typing import Any

from quorate.recipes.codec.change_detection import Check, Observation
from quorate.recipes.objects.commit.transactions import Table
from quorate.recipes.objects.commit.workspace import Source
from quorate.recipes.objects.fields.alignment import align
from quorate.recipes.objects.fields.decoded_items import DecodedItem, changed_items
from quorate.recipes.objects.fields.read_view import ReadView

SINGLE_CHECK_COST = 4
"""Roughly how many times longer it takes to check an item for changes individually than during a
check of the whole cache."""

_EVICTED = object()


class ItemCache:
    """The decoded items of one field. Only one function may use them at a time.

    Attributes:
        by_text: The items of a mapping, by their stored keys. Their JSON may be out of date.
        items: All items of the field in their order, as of the latest `update`.
        values: Their values.
        texts: Their stored keys.
        jsons: Their JSON.
        version: The version of the field that `items` has, or None if that is unknown.
        view: The mapping of `items` that read functions get; None until a read needs it.
        size: The bytes of JSON of all cached items.
        additions: How many items have been added so far.
        search_credit: The time that recent searches of commands would have saved by loading all
            items at once. Its unit is the time for loading one item individually.
    """

    def __init__(self) -> None:
        self.by_text: dict[str, DecodedItem] = {}
        self.items: list[DecodedItem] = []
        self.values: list[Any] = []
        self.texts: list[Any] = []
        self.jsons: list[bytes] = []
        self.version: int | None = None
        self.view: ReadView | None = None
        self.size = 0
        self.additions = 0
        self.search_credit = 0
        self._evicted_indexes: list[int] = []
        self._observations = defaultdict[Check, dict[int, Observation]](dict)
        self._owners: dict[int, DecodedItem] = {}

    def owner_of(self, part: object) -> DecodedItem | None:
        """Return the cached item whose value is or contains `part`, or None if there is none."""
        return self._owners.get(id(part))

    def without_evicted(self, column: list[Any]) -> list[Any]:
        """Return `values` or `jsons` in a form in which the evicted items match nothing."""
        if not self._evicted_indexes:
            return column
        column = column.copy()
        for index in self._evicted_indexes:
            column[index] = _EVICTED
        return column

    def add(self, item: DecodedItem) -> None:
        """Add an item, and evict the one with the same key."""
        if item.text is not None:
            if item.text in self.by_text:
                self.evict([self.by_text[item.text]])
            self.by_text[item.text] = item
        for observation in item.observations:
            part_id = id(observation[1])
            self._observations[observation[0]][part_id] = observation
            self._owners[part_id] = item
        if item.observations:  # the value may be a tuple that contains the parts
            self._owners[id(item.value)] = item
        self.size += len(item.json)
        self.additions += 1

    def evict(self, items: Iterable[DecodedItem]) -> None:
        """Remove items from the cache. Those that have already been evicted are skipped."""
        for item in items:
            if item.is_evicted:
                continue
            item.is_evicted = True
            self.version = None
            if item.index is not None:
                self._evicted_indexes.append(item.index)
            if item.text is not None:
                del self.by_text[item.text]
            for check, part, *_ in item.observations:
                self._observations[check].pop(id(part), None)
                self._owners.pop(id(part), None)
            self._owners.pop(id(item.value), None)
            self.size -= len(item.json)

    def evict_changed(
        self,
        suspects: Collection[DecodedItem] | None = None,
        *,
        is_read: bool,
        keep: Iterable[DecodedItem] = (),
    ) -> set[DecodedItem]:
        """Evict and return the items that have changed since they were decoded.

        Args:
            suspects: The items that must be checked. By default, all are.
            is_read: Whether frozen records may be skipped. A command can change a frozen record
                with `object.__setattr__`, and that change must not be lost.
            keep: Items that are neither evicted nor returned, even if they have changed.
        """
        if suspects is not None and len(suspects) * SINGLE_CHECK_COST < len(self.by_text):
            changed = changed_items(suspects)
        else:
            changed = set()
            for check, observations in self._observations.items():
                if not (is_read and check.is_immutable):
                    parts = check.changed_parts(observations.values())
                    changed.update(self._owners[id(part)] for part in parts)
        changed.difference_update(keep)
        self.evict(changed)
        return changed

    def update(
        self,
        source: Source,
        name: str,
        fetch: Callable[[], Table | list[bytes]],
        decode: Callable[[Any, bytes], DecodedItem],
    ) -> None:
        """Bring `items` up to date with a stored field, and decode only the items that are new.

        Args:
            source: The stored fields.
            name: The name of the field.
            fetch: Returns the JSON of all items.
            decode: Decodes an item, given its stored key or its index, and its JSON.
        """
        version = source.cacheable_version(name)
        if version is not None and version == self.version:
            return
        stored = fetch().copy()
        # The event loop may have changed the table while this thread was fetching it. The mixture
        # must not be kept under the old version, for which another thread's clone may still ask.
        if source.cacheable_version(name) != version:
            version = None
        if isinstance(stored, dict):
            self._replace(list(stored), list(stored.values()), decode)
        else:
            self._replace([None] * len(stored), stored, decode)
        self.version = version

    def _replace(
        self, texts: list[Any], jsons: list[Any], decode: Callable[[Any, bytes], DecodedItem]
    ) -> None:
        """Set `items` to those with these stored keys and this JSON, reusing the cached ones."""
        old = self.texts, self.without_evicted(self.jsons)
        alignment = align(self.items, old, (texts, jsons))
        items, missing = alignment.entries, alignment.missing
        self.evict(alignment.dropped)
        try:
            for index in missing:
                text, json = texts[index], jsons[index]
                item = self.by_text.get(text)
                if item is None or item.json != json:
                    item = decode(index if text is None else text, json)
                    self.add(item)
                items[index] = item
        except BaseException:
            # Without a key, an item could not be found again, and each attempt would add another.
            decoded = filter(None, map(items.__getitem__, missing))
            self.evict(item for item in decoded if item.text is None)
            raise
        if len(self.by_text) > len(items):  # some were loaded one by one, and deleted since
            self.evict(set(self.by_text.values()).difference(items))
        for index in alignment.displaced:
            items[index].index = index
        self.values = alignment.column(self.values, attrgetter("value"))
        self.items, self.texts, self.jsons = items, texts, jsons
        self.view = None
        self._evicted_indexes = []


class ItemCaches:
    """The caches of an object's fields.

    Attributes:
        by_name: The cache of each field that has one. Any thread may delete an entry.
    """

    def __init__(self) -> None:
        self.by_name: dict[str, ItemCache] = {}
        self._schema = b""

    def acquire(self, name: str, schema: bytes) -> ItemCache:
        """Return the cache of a field, for a function that uses this schema."""
        # The schema decides what an item's JSON means. For example, an import can bring back a
        # schema with other defaults, while the JSON of most items stays the same.
        if schema != self._schema:
            self.by_name.clear()
            self._schema = schema
        return self.by_name.get(name) or self.by_name.setdefault(name, ItemCache())
