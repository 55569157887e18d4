"""A total order on the values in actors' states. The order is the same in every process."""

import enum
from collections.abc import Collection
from operator import lt
from typing import Any

from quorate.kernel.records import field_names

_TOTALLY_ORDERED = (str, int, bytes)


def in_order(values: Collection[Any]) -> list[Any]:
    """Sort distinct values, even if `<` is undefined for them, as for enums and mixed types.

    The result does not depend on the order in which the values are given.
    """
    try:
        ordered = sorted(values)
        # `sorted` also succeeds if `<` is only a partial order, as it is for sets and for tuples
        # that contain sets. It then leaves incomparable values in the order in which they came.
        if len(ordered) < 2 or type(ordered[0]) in _TOTALLY_ORDERED:
            return ordered
        if all(map(lt, ordered, ordered[1:], strict=False)):
            return ordered
    except TypeError:
        pass
    return sorted(values, key=sort_key)


def sort_key(value: Any) -> tuple[Any, ...]:
    """Return a key by which any two values can be compared.

    If two values can be compared with `<`, their keys have the same order as the values.
    """
    if isinstance(value, int | float):
        return ("0 number", value)
    if isinstance(value, str):
        return ("1 str", value)
    if isinstance(value, bytes):
        return ("2 bytes", value)
    if isinstance(value, tuple):
        return ("3 tuple", *map(sort_key, value))
    if isinstance(value, frozenset):
        return ("4 set", len(value), *sorted(map(sort_key, value)))
    name = type(value).__name__
    if isinstance(value, enum.Enum):
        return ("5 enum", name, value.name)
    if names := field_names(value):
        return ("6 record", name, *(sort_key(getattr(value, field)) for field in names))
    if hasattr(value, "items"):  # a Map
        return ("7 map", *map(sort_key, value.items()))
    return ("8 other", name, repr(value))
