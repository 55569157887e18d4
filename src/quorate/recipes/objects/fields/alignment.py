"""Matches the entries of an old sequence with a new sequence in which few of them have moved."""

from collections import defaultdict
from collections.abc import Sequence
from itertools import compress, count
from operator import ne
from typing import Any, NamedTuple

Columns = Sequence[list[Any]]
"""Lists of one length, whose values at an index together identify the entry at that index."""

CHUNK_LENGTH = 128
"""How many entries are compared at once. Comparing lists is far faster than comparing entries."""


class Alignment[T](NamedTuple):
    """Where the entries of an old sequence are in a new one.

    Attributes:
        entries: For each index of the new sequence, its old entry, or else None.
        missing: The indexes without an old entry, in ascending order.
        dropped: The old entries that the new sequence lacks.
    """

    entries: list[Any]
    missing: list[int]
    dropped: list[T]


def align[T](entries: list[T], old: Columns, new: Columns) -> Alignment[T]:
    """Find the entries of an old sequence in a new one.

    Row `i` of `old` identifies `entries[i]`. An entry is placed at an index where `new` has an
    equal row, and no entry is placed twice.
    """
    old_length, new_length = len(entries), len(new[0])
    displaced = sorted(set().union(*map(_differences, old, new, strict=False)))

    # An entry that has lost its place is spare, and can be used wherever an equal row is now.
    spare = defaultdict[tuple[Any, ...], list[T]](list)
    old_indexes = [*displaced, *range(new_length, old_length)]
    for index, row in _rows(old, old_indexes):
        spare[row].append(entries[index])

    aligned: list[T | None] = [*entries[:new_length], *[None] * (new_length - old_length)]
    missing = []
    for index, row in _rows(new, [*displaced, *range(old_length, new_length)]):
        if equal := spare.get(row):
            aligned[index] = equal.pop()
        else:
            aligned[index] = None
            missing.append(index)
    return Alignment(aligned, missing, [entry for equal in spare.values() for entry in equal])


def _differences(old: list[Any], new: list[Any]) -> list[int]:
    """Return the indexes at which both lists have a value, and the values differ."""
    indexes: list[int] = []
    for start in range(0, min(len(old), len(new)), CHUNK_LENGTH):
        chunk = slice(start, start + CHUNK_LENGTH)
        if old[chunk] != new[chunk]:
            indexes += compress(count(start), map(ne, old[chunk], new[chunk], strict=False))
    return indexes


def _rows(columns: Columns, indexes: list[int]) -> zip[tuple[int, tuple[Any, ...]]]:
    values = (map(column.__getitem__, indexes) for column in columns)
    return zip(indexes, zip(*values, strict=True), strict=True)
