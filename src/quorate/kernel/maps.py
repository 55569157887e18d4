"""The persistent map that actors keep their collections in."""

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
from typing import Any

import msgspec

from quorate.kernel.ordering import in_order


class Delta(msgspec.Struct, frozen=True, gc=False):
    """What changed in a Map: new or replaced entries, and the keys that were removed."""

    updated: tuple[tuple[Any, Any], ...] = ()
    removed: tuple[Any, ...] = ()


TOUCHED_MAX = 256  # beyond so many touched keys, a delta compares the whole maps
COPIED_MAX = 64  # a dict of so many entries is copied faster than its changes are noted


class Map[K: Hashable, V]:
    """An immutable mapping for the fields of actors and messages.

    `put`, `update` and `drop` return a new map and leave this one as it was. They take constant
    time even for large maps, and only the changed entries of a `Stable` map are written to disk.
    Reading works as with a dict, except that a map iterates by ascending key and not in the order
    of insertion, so that equal maps behave equally. To serve clients in the order of their arrival,
    keep them in a tuple. A map must be used by one thread only.

    Args:
        entries: A mapping, or pairs of keys and values.

    Example:
        >>> from quorate.workbench import Map
        >>> empty = Map()
        >>> votes = empty.put("n2", False).put("n1", True)
        >>> votes
        {'n1': True, 'n2': False}
        >>> list(votes)
        ['n1', 'n2']
        >>> votes.drop(["n2"]), empty
        ({'n1': True}, {})
    """

    # A small map is a dict, copied for each change. A large one hands its dict on to the map made
    # from it, and keeps only an undo record; if it is read again, it rebuilds a copy.
    #
    # _successor  In place of _entries: the map that has them now, and the undo record.
    # _keys       The keys in ascending order, once the map has been iterated over.
    # _since      Lets a step write what it changed without comparing whole maps. It is () if this
    #             map is on disk, (map on disk, *keys touched since) if it was made from such a map,
    #             and None if that is not known or the keys are too many.
    __slots__ = ("_entries", "_hash", "_keys", "_since", "_successor")

    _entries: dict[K, V]
    _successor: tuple[Map[K, V], dict[K, V]]
    _since: tuple[Any, ...] | None

    def __init__(self, entries: Mapping[K, V] | Iterable[tuple[K, V]] = ()) -> None:
        self._entries = dict(entries)
        self._since = None

    @classmethod
    def fromkeys(cls, keys: Iterable[K], value: V) -> Map[K, V]:
        """Make a map in which all keys have the same value.

        Args:
            keys: The keys.
            value: The value that every key gets.

        Returns:
            The new map.
        """
        return cls(dict.fromkeys(keys, value))

    def __reduce__(self) -> tuple[Any, ...]:
        return Map, (dict(self._entries),)

    def put(self, key: K, value: V) -> Map[K, V]:
        """Set one entry.

        Args:
            key: The key, which may be present already.
            value: Its new value.

        Returns:
            A new map with that entry.
        """
        entries = self._entries
        if len(entries) > COPIED_MAX:
            later = self._derive((key,))
            later._entries[key] = value
            return later
        new: Map[K, V] = _new(Map)
        entries = entries.copy()
        new._entries = entries
        entries[key] = value
        if self._since is None:
            new._since = None
        else:
            new._since = self._since_touching((key,)) if self._since else (self, key)
        return new

    def _since_touching(self, keys: tuple[K, ...]) -> tuple[Any, ...] | None:
        """Return the value of `_since` for a map that is made from this one by changing `keys`."""
        if self._since is None or len(self._since) > TOUCHED_MAX:
            return None
        return (self._since or (self,)) + keys

    def _derive(self, touched: Collection[K]) -> Map[K, V]:
        """Return a map like this one, in which the entries at `touched` are about to change."""
        new: Map[K, V] = _new(Map)
        new._since = self._since_touching(tuple(touched))
        entries = self._entries
        if len(entries) <= COPIED_MAX:
            new._entries = entries.copy()
        else:
            new._entries = entries
            self._successor = new, {key: entries.get(key, _ABSENT) for key in touched}
            del self._entries
            self.__class__ = _Superseded
            if self._since:
                self._since = None  # otherwise the maps would refer to each other in a cycle
        return new

    def update(self, entries: Mapping[K, V]) -> Map[K, V]:
        """Set several entries.

        Args:
            entries: The keys and their new values.

        Returns:
            A map with those entries.
        """
        if not entries:
            return self
        new = self._derive(entries)
        new._entries.update(entries)
        return new

    def drop(self, keys: Iterable[K]) -> Map[K, V]:
        """Remove entries.

        Args:
            keys: The keys to remove. Absent ones are ignored.

        Returns:
            A map without those keys.
        """
        entries = self._entries
        gone = dict.fromkeys([key for key in keys if key in entries])
        if not gone:
            return self
        new = self._derive(gone)
        for key in gone:
            del new._entries[key]
        return new

    def get(self, key: K, default: V | None = None) -> V | None:
        """Look up a key.

        Args:
            key: The key.
            default: The result if the key is absent.

        Returns:
            The value, or `default`.
        """
        return self._entries.get(key, default)

    def __getitem__(self, key: K) -> V:
        return self._entries[key]

    def __contains__(self, key: object) -> bool:
        return key in self._entries

    def __iter__(self) -> Iterator[K]:
        # The order of insertion must not be visible. Two runs in which a server hears from Ann and
        # Bob in different orders lead to equal maps, so the checker explores only one of them. If
        # the server then served the first key, a bug that needs Bob to be first would be missed.
        # Sorting here, and not in `put`, keeps writes as cheap as those of a dict.
        entries = self._entries
        if len(entries) < 2:
            return iter(entries)
        keys: list[K] | None = getattr(self, "_keys", None)
        if keys is None:
            keys = self._keys = in_order(entries)
        return iter(keys)

    def __len__(self) -> int:
        return len(self._entries)

    def _readable(self) -> dict[K, V]:
        """Return a copy of the entries by ascending key, which later maps do not change."""
        entries = self._entries
        return entries if len(entries) < 2 else {key: entries[key] for key in self}

    def keys(self) -> KeysView[K]:
        """List the keys.

        Returns:
            The keys in ascending order.
        """
        return self._readable().keys()

    def items(self) -> ItemsView[K, V]:
        """List the entries.

        Returns:
            Pairs of keys and values by ascending key.
        """
        return self._readable().items()

    def values(self) -> ValuesView[V]:
        """List the values.

        Returns:
            The values, by ascending key.
        """
        return self._readable().values()

    def sorted(self) -> Iterator[tuple[K, V]]:
        """Iterate over the entries, as `iter(map.items())` does.

        Returns:
            Pairs of keys and values, by ascending key.
        """
        entries = self._entries
        return iter([(key, entries[key]) for key in self])

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Map):
            return self is other or self._entries == other._entries
        return isinstance(other, dict) and self._entries == other

    def __hash__(self) -> int:
        try:
            return self._hash
        except AttributeError:  # computed on first use, since most maps are never hashed
            self._hash: int = hash(frozenset(self._entries.items()))
            return self._hash

    def __repr__(self) -> str:
        return "{" + ", ".join(f"{key!r}: {value!r}" for key, value in self.sorted()) + "}"

    def _unordered_entries(self) -> dict[K, V]:
        """Return the entries unsorted, so that `first_difference` compares them in any order."""
        return self._entries

    def _lookup(self, key: K) -> Any:
        """Return the value at `key`, or _ABSENT."""
        return self._entries.get(key, _ABSENT)


class _Superseded[K: Hashable, V](Map[K, V]):
    """A large map whose dict now belongs to a later map. It keeps only an undo record."""

    __slots__ = ()

    @property
    def _entries(self) -> dict[K, V]:  # type: ignore[override]
        """Rebuild the entries by undoing later changes, and become a plain Map again."""
        changes: list[dict[K, V]] = []
        owner: Map[K, V] = self
        while type(owner) is _Superseded:
            owner, replaced = owner._successor
            changes.append(replaced)
        entries = owner._entries.copy()
        for replaced in reversed(changes):
            for key, value in replaced.items():
                if value is _ABSENT:
                    del entries[key]
                else:
                    entries[key] = value
        del self._successor
        again: Any = self
        again.__class__ = Map
        again._entries = entries
        return entries

    def _lookup(self, key: K) -> Any:
        owner: Map[K, V] = self
        while type(owner) is _Superseded:
            owner, replaced = owner._successor
            if key in replaced:
                return replaced[key]
        return owner._lookup(key)


def track[K: Hashable, V](value: Map[K, V]) -> None:
    """Note that a map is on disk, so that maps made from it remember which keys they touch."""
    value._since = ()


def delta_between[K: Hashable, V](before: Map[K, V], after: Map[K, V]) -> Delta:
    """Return what differs between two maps. Compares only the touched keys if they are known."""
    since = after._since
    new = after._entries
    if not since or since[0] is not before:
        touched = in_order({*before._entries, *new})
    elif len(since) > 2:
        touched = in_order(set(since[1:]))
    else:
        # The usual case is that one key was set. The general code would take longer than the step.
        key = since[1]
        now = new.get(key, _ABSENT)
        if now is not _ABSENT and before._lookup(key) != now:
            return Delta(((key, now),))
        touched = [key]
    old = {key: before._lookup(key) for key in touched}
    updated = [key for key in touched if key in new and old[key] != new[key]]
    removed = [key for key in touched if key not in new and old[key] is not _ABSENT]
    return Delta(tuple([(key, new[key]) for key in updated]), tuple(removed))


_new: Any = object.__new__
_ABSENT: Any = object()
