"""The persistent map that actors keep their collections in."""

from __future__ import annotations

from collections.abc import (
    Collection,
    Hashable,
    ItemsView,
    Iterable,
    Iterator,
    KeysView,
    Mapping,
    ValuesView,
)
from typing import Any, Generic, TypeVar

import msgspec

K = TypeVar("K", bound=Hashable)
V = TypeVar("V")


class Delta(msgspec.Struct, frozen=True, gc=False):
    """What changed in a Map: new or replaced entries, and keys that went."""

    updated: tuple[tuple[Any, Any], ...] = ()
    removed: tuple[Any, ...] = ()


TOUCHED_MAX = 256
COPIED_MAX = 64  # a dict of so many entries is copied faster than its changes are noted


class Map(Generic[K, V]):
    """A persistent map: `put` and `drop` give a new map and leave this one as it was.

    A small map is a dict, copied for each change. A large one hands its dict on to the map made of
    it, and keeps what was changed: read again, it takes a copy of its own (ADR 0003). Hence a map
    belongs to one thread.

    A map that the kernel has persisted once remembers, through the next step, which keys were
    touched, so that a step writes what it changed and never compares whole maps.
    """

    # _since: where this map came from: () when it is on record, (map on record, *keys touched
    # since) when made of one, None when that is not known, or when it would be more keys than is
    # worth. _heir: in place of _entries, the map that has them now, and what it changed.
    __slots__ = ("_entries", "_hash", "_heir", "_since")

    _entries: dict[K, V]
    _heir: tuple[Map[K, V], dict[K, V]]
    _since: tuple[Any, ...] | None

    def __init__(self, entries: Mapping[K, V] | Iterable[tuple[K, V]] = ()) -> None:
        self._entries = dict(entries)
        self._since = None

    @classmethod
    def fromkeys(cls, keys: Iterable[K], value: V) -> Map[K, V]:
        """A map that binds all of `keys` to one value."""
        return cls(dict.fromkeys(keys, value))

    def __reduce__(self) -> tuple[Any, ...]:
        return Map, (dict(self._entries),)

    def put(self, key: K, value: V) -> Map[K, V]:
        """The map with `key` bound to `value`."""
        entries = self._entries
        if len(entries) > COPIED_MAX:
            later = self._made((key,))
            later._entries[key] = value
            return later
        new: Map[K, V] = _new(Map)
        new._entries = entries = entries.copy()
        entries[key] = value
        if self._since is None:
            new._since = None
        else:
            new._since = self._touching((key,)) if self._since else (self, key)
        return new

    def _touching(self, keys: tuple[K, ...]) -> tuple[Any, ...] | None:
        if self._since is None or len(self._since) > TOUCHED_MAX:
            return None
        return (self._since or (self,)) + keys

    def _made(self, touched: Collection[K]) -> Map[K, V]:
        """A map like this one, in which the entries at `touched` are about to change."""
        new: Map[K, V] = _new(Map)
        new._since = self._touching(tuple(touched))
        entries = self._entries
        if len(entries) <= COPIED_MAX:
            new._entries = entries.copy()
        else:
            new._entries = entries
            self._heir = new, {key: entries.get(key, _ABSENT) for key in touched}
            del self._entries
            self.__class__ = _Former
            self._since = None if self._since else self._since  # or they would hold each other
        return new

    def update(self, entries: Mapping[K, V]) -> Map[K, V]:
        """The map with all of `entries` bound."""
        if not entries:
            return self
        new = self._made(entries)
        new._entries.update(entries)
        return new

    def drop(self, keys: Iterable[K]) -> Map[K, V]:
        """The map without `keys`; absent keys are passed over."""
        entries = self._entries
        gone = dict.fromkeys([key for key in keys if key in entries])
        if not gone:
            return self
        new = self._made(gone)
        for key in gone:
            del new._entries[key]
        return new

    def get(self, key: K, default: V | None = None) -> V | None:
        """The value at `key`, or `default`."""
        return self._entries.get(key, default)

    def __getitem__(self, key: K) -> V:
        return self._entries[key]

    def __contains__(self, key: object) -> bool:
        return key in self._entries

    def __iter__(self) -> Iterator[K]:
        return iter(self._kept())

    def __len__(self) -> int:
        return len(self._entries)

    def _kept(self) -> dict[K, V]:
        """The entries, for a reader who may change the map meanwhile."""
        entries = self._entries
        return entries if len(entries) <= COPIED_MAX else entries.copy()

    def keys(self) -> KeysView[K]:
        """Keys in no particular order, as from iterating: sort them wherever it can be seen."""
        return self._kept().keys()

    def items(self) -> ItemsView[K, V]:
        """Entries in no particular order; sort them wherever the order can be seen."""
        return self._kept().items()

    def values(self) -> ValuesView[V]:
        """Values in no particular order."""
        return self._kept().values()

    def sorted(self) -> Iterator[tuple[K, V]]:
        """Entries in the order of their keys."""
        entries = self._entries
        return iter([(key, entries[key]) for key in _in_order(entries)])

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Map):
            return self is other or self._entries == other._entries
        return isinstance(other, dict) and self._entries == other

    def __hash__(self) -> int:
        try:
            return self._hash
        except AttributeError:  # not asked for before, which is the rule
            self._hash: int = hash(frozenset(self._entries.items()))
            return self._hash

    def __repr__(self) -> str:
        return "{" + ", ".join(f"{key!r}: {value!r}" for key, value in self.sorted()) + "}"

    def _was(self, key: K) -> Any:
        """The value at `key`, or _ABSENT."""
        return self._entries.get(key, _ABSENT)

    def delta_since(self, before: Map[K, V]) -> Delta:
        """What differs from `before`: by the keys touched if it is known which, else by all."""
        since = self._since
        new = self._entries
        if not since or since[0] is not before:
            touched = _in_order({*before._entries, *new})
        elif len(since) > 2:
            touched = _in_order(set(since[1:]))
        else:  # one key, and as a rule it was bound: all that follows would take longer than a step
            key = since[1]
            now = new.get(key, _ABSENT)
            if now is not _ABSENT and before._was(key) != now:
                return Delta(((key, now),))
            touched = [key]
        old = {key: before._was(key) for key in touched}
        updated = [key for key in touched if key in new and old[key] != new[key]]
        removed = [key for key in touched if key not in new and old[key] is not _ABSENT]
        return Delta(tuple([(key, new[key]) for key in updated]), tuple(removed))

    def track(self) -> None:
        """Kernel and recovery only: this value is on record, remember what changes from here."""
        self._since = ()

    def apply(self, delta: Delta) -> Map[K, V]:
        """The map with `delta` applied."""
        return self.update(dict(delta.updated)).drop(delta.removed)


class _Former(Map[K, V]):
    """A large map that has handed its entries on."""

    __slots__ = ()

    @property
    def _entries(self) -> dict[K, V]:  # type: ignore[override]
        """Entries of its own, with which it is a Map again."""
        changes: list[dict[K, V]] = []
        owner: Map[K, V] = self
        while type(owner) is _Former:
            owner, replaced = owner._heir
            changes.append(replaced)
        entries = owner._entries.copy()
        for replaced in reversed(changes):
            for key, value in replaced.items():
                if value is _ABSENT:
                    del entries[key]
                else:
                    entries[key] = value
        del self._heir
        again: Any = self
        again.__class__ = Map
        again._entries = entries
        return entries

    def _was(self, key: K) -> Any:
        owner: Map[K, V] = self
        while type(owner) is _Former:
            owner, replaced = owner._heir
            if key in replaced:
                return replaced[key]
        return owner._was(key)


def _in_order(keys: Collection[Any]) -> list[Any]:
    """Keys in an order that is always the same, also of kinds that have none, such as Enums."""
    try:
        return sorted(keys)
    except TypeError:
        return sorted(keys, key=repr)


_new: Any = object.__new__
_ABSENT: Any = object()
