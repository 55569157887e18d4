"""Matches the entries of an old sequence with a new sequence in which few of them have moved."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from itertools import compress, count
from operator import is_not, length_hint, ne
from typing import Any, NamedTuple

Columns = Sequence[list[Any]]
"""Lists of one length, whose values at an index together identify the entry at that index."""

CHUNK_LENGTH = 128
"""How many entries are compared at once. Comparing lists is far faster than comparing entries."""


class Alignment[T](NamedTuple):
    """Where the entries of an old sequence are in a new one.

    Attributes:
        entries: For each index of the new sequence, its old entry, or else None.
        displaced: The indexes that have not kept their old entry, in ascending order.
        missing: Those of them that have no old entry at all.
        dropped: The old entries that the new sequence lacks.
    """

    entries: list[Any]
    displaced: list[int]
    missing: list[int]
    dropped: list[T]

    def column(self, old: list[Any], value_of: Callable[[T], Any]) -> list[Any]:
        """Return `value_of` each new entry, or None where the entry is missing.

        `old` has `value_of` each old entry, so only the displaced entries need to be visited.
        """
        entries, new = self.entries, _resized(old, len(self.entries))
        for index in self.displaced:
            new[index] = None if (entry := entries[index]) is None else value_of(entry)
        return new


def align[T](
    entries: list[T], old: Columns, new: Columns, *, by_identity: bool = False
) -> Alignment[T]:
    """Find the entries of an old sequence in a new one.

    Row `i` of `old` identifies `entries[i]`. An entry is placed at an index where `new` has an
    equal row, and no entry is placed twice. With `by_identity`, two rows are equal only if they
    consist of the very same objects.
    """
    old_length, new_length = len(entries), len(new[0])
    compare = _other_objects if by_identity else _differences
    differing = sorted(set().union(*map(compare, old, new, strict=False)))

    # An entry that has lost its place is spare, and can be used wherever an equal row is now.
    spare = defaultdict[tuple[Any, ...], list[T]](list)
    for index, row in _rows(old, [*differing, *range(new_length, old_length)], by_identity):
        spare[row].append(entries[index])

    aligned, missing = _resized(entries, new_length), []
    displaced = [*differing, *range(old_length, new_length)]
    for index, row in _rows(new, displaced, by_identity):
        if equal := spare.get(row):
            aligned[index] = equal.pop()
        else:
            aligned[index] = None
            missing.append(index)
    dropped = [entry for equal in spare.values() for entry in equal]
    return Alignment(aligned, displaced, missing, dropped)


def _resized(values: list[Any], length: int) -> list[Any]:
    """Return a copy that is cut off at `length`, or filled up with None."""
    resized = values[:length]
    resized += [None] * (length - len(values))
    return resized


def _other_objects(old: list[Any], new: list[Any]) -> list[int]:
    """Return the indexes at which both lists have an object, but not the same one."""
    rest = iter(old)
    differences = map(is_not, rest, new, strict=False)
    if not any(differences):  # this stops after the first one, and is faster than counting
        return []
    first = len(old) - length_hint(rest) - 1
    return [first, *compress(count(first + 1), differences)]


def _differences(old: list[Any], new: list[Any]) -> list[int]:
    """Return the indexes at which both lists have a value, and the values differ."""
    indexes: list[int] = []
    for start in range(0, min(len(old), len(new)), CHUNK_LENGTH):
        chunk = slice(start, start + CHUNK_LENGTH)
        if old[chunk] != new[chunk]:
            indexes += compress(count(start), map(ne, old[chunk], new[chunk], strict=False))
    return indexes


def _rows(
    columns: Columns, indexes: list[int], by_identity: bool
) -> zip[tuple[int, tuple[Any, ...]]]:
    values = [map(column.__getitem__, indexes) for column in columns]
    if by_identity:
        values = [map(id, objects) for objects in values]
    return zip(indexes, zip(*values, strict=True), strict=True)
