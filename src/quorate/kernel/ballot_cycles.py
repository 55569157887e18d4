"""Helps to find infinite runs in which the same states repeat with ever higher round numbers.

Protocols compare and increment rounds, but never depend on their absolute values. So states that
differ only by a constant added to every round behave alike, and a run from one to the other can be
repeated infinitely. A round of 0 means that there is no round yet, so it is never changed.
"""

from collections.abc import Callable
from typing import Any

import msgspec

from quorate.kernel.maps import Map
from quorate.kernel.records import field_names, with_fields
from quorate.kernel.values import Ballot


def with_rounds(value: Any, fields: frozenset[str], change: Callable[[int], int]) -> Any:
    """Apply `change` to every round in `value`, both in ballots and in the integer `fields`."""
    cls = type(value)
    if cls is Ballot:
        return Ballot(change(value.round), value.proposer) if value.round else value
    if isinstance(value, msgspec.Struct):
        items = []
        for name, item in zip(cls.__struct_fields__, msgspec.structs.astuple(value), strict=True):
            is_round = name in fields and type(item) is int and item != 0
            if is_round:
                items.append(change(item))
            else:
                items.append(with_rounds(item, fields, change))
        return cls(*items)
    if cls is tuple or cls is frozenset:
        return cls([with_rounds(item, fields, change) for item in value])
    if cls is Map:
        return Map(with_rounds(tuple(value.items()), fields, change))
    if names := field_names(value):
        parts = {name: with_rounds(getattr(value, name), fields, change) for name in names}
        return with_fields(value, parts)
    return value


def round_range(value: Any, fields: frozenset[str]) -> tuple[int, int]:
    """Return the lowest and the highest round in `value`, or 0 and 0 if there is none."""
    rounds = [0]

    def note(round: int) -> int:
        rounds.append(round)
        return round

    with_rounds(value, fields, note)
    return min(rounds[1:], default=0), max(rounds)


def repeats(before: Any, after: Any, fields: frozenset[str]) -> bool:
    """Return whether `after` equals `before` with a constant added to every round."""
    if not fields:
        return bool(before == after)
    lowest_before, _ = round_range(before, fields)
    lowest_after, _ = round_range(after, fields)
    offset = lowest_after - lowest_before
    shifted = with_rounds(before, fields, lambda round: round + offset)
    return bool(shifted == after)
