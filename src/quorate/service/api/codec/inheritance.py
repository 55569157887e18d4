"""Passes the unknown fields of a replaced record on to the new record in its place.

`dataclasses.replace` returns a new instance, of which an edit knows nothing. So the plain data from
before the command is compared with the plain data from after it, to find the replaced records.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Hashable, Iterable, Iterator
from typing import Any

from quorate.service.api.codec.records import add_unknown
from quorate.service.api.codec.schema import TYPE_KEY, Context, to_json

_COMPARISONS_MAX = 100_000
"""The most pairs of a removed and an added item that are compared in one gap of a list. The items
of a larger gap are paired by position."""


class Inheritance:
    """Adds unknown fields to the plain data of the new records of an edit."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._instances = {
            id(data): instance for data, instance in (*context.loaded, *context.dumped)
        }
        self._decoded_from = {id(instance): data for data, instance in context.loaded}
        self._still_stored = {id(instance) for _, instance in context.dumped}

    def apply(self, values: Iterable[tuple[Any, Any]]) -> None:
        """Complete the new plain data, given the old and the new plain data of each value."""
        for old, new in values:
            self._visit(old, new)
        for new, instance in self._context.dumped:
            if (old := self._decoded_from.get(id(instance))) is not None:
                self._visit_fields(old, new)

    def _visit(self, old: Any, new: Any) -> None:
        if type(old) is list and type(new) is list:
            for old_item, new_item in self._corresponding_items(old, new):
                self._visit(old_item, new_item)
        elif type(old) is dict and type(new) is dict:
            replaced, record = self._instances.get(id(old)), self._instances.get(id(new))
            if type(replaced) is not type(record):
                return
            if id(replaced) in self._still_stored or id(record) in self._decoded_from:
                return  # The unknown fields of a decoded instance stay with that instance.
            self._visit_fields(old, new)
            if found := self._context.unknown.get(id(replaced)):
                unknown = found[0]
                if TYPE_KEY in new:  # The new record keeps this release's name for its class.
                    unknown = unknown | {TYPE_KEY: new[TYPE_KEY]}
                add_unknown(new, record, unknown, old)

    def _visit_fields(self, old: dict[str, Any], new: dict[str, Any]) -> None:
        for name, item in new.items():
            if name in old and old[name] is not item:
                self._visit(old[name], item)

    def _corresponding_items(self, old: list[Any], new: list[Any]) -> Iterator[tuple[Any, Any]]:
        """Yield the pairs of an old item and the new item that takes its place.

        An item that is in both lists, a survivor, is paired with itself. The other items form gaps,
        and a removed item is paired only with an item that was added after the same survivor. A set
        has no order, so it is a single gap.
        """
        if not any(type(item) in (dict, list) for item in new):
            return
        origins = self._origins(old, new)
        is_set = id(new) in self._context.sets
        gaps: dict[int | None, tuple[list[Any], list[Any]]] = defaultdict(lambda: ([], []))
        survivors = set(origins.values())
        neighbour = None
        for index, item in enumerate(old):
            if index not in survivors:
                gaps[neighbour][0].append(item)
            elif not is_set:
                neighbour = index
        neighbour = None
        for index, item in enumerate(new):
            if index not in origins:
                gaps[neighbour][1].append(item)
                continue
            yield old[origins[index]], item
            if not is_set:
                neighbour = origins[index]
        for removed, added in gaps.values():
            # The position alone is not enough. A command that replaces all records and sorts them
            # would give the unknown fields of each record to another one.
            if len(removed) * len(added) > _COMPARISONS_MAX:
                yield from zip(removed, added, strict=False)
            else:
                yield from _most_similar(removed, added)

    def _origins(self, old: list[Any], new: list[Any]) -> dict[int, int]:
        """Return the old index of each new item that is the same instance, or an equal copy."""
        indexes: dict[Hashable, deque[int]] = defaultdict(deque)
        for index, item in enumerate(old):
            indexes[self._identity(item)].append(index)
        return {
            index: candidates.popleft()
            for index, item in enumerate(new)
            if (candidates := indexes.get(self._identity(item)))
        }

    def _identity(self, data: Any) -> Hashable:
        instance = id(self._instances.get(id(data)))
        if instance in self._still_stored and instance in self._decoded_from:
            return instance
        return to_json(self._known_part(data))

    def _known_part(self, data: Any) -> Any:
        if type(data) is list:
            return [self._known_part(item) for item in data]
        if type(data) is not dict:
            return data
        unknown, _ = self._context.unknown.get(id(self._instances.get(id(data))), ((), None))
        return {name: self._known_part(data[name]) for name in data if name not in unknown}


def _most_similar(removed: list[Any], added: list[Any]) -> Iterator[tuple[Any, Any]]:
    """Pair items one to one, beginning with the most similar ones, and then the nearest ones."""
    pairs = sorted(
        (-_equal_parts(old, new), abs(old_index - new_index), old_index, new_index)
        for old_index, old in enumerate(removed)
        for new_index, new in enumerate(added)
    )
    unpaired_old, unpaired_new = set(range(len(removed))), set(range(len(added)))
    for *_, old_index, new_index in pairs:
        if old_index in unpaired_old and new_index in unpaired_new:
            unpaired_old.remove(old_index)
            unpaired_new.remove(new_index)
            yield removed[old_index], added[new_index]


def _equal_parts(old: Any, new: Any) -> int:
    if type(old) is dict and type(new) is dict:
        return sum(name in old and old[name] == item for name, item in new.items())
    if type(old) is list and type(new) is list:
        return sum(one == other for one, other in zip(old, new, strict=False))
    return 0
