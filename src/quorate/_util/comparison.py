"""The one test of whether two values are the same, which is stricter than `==`.

A program can tell many equal values apart: 1, True and 1.0; a named tuple and a tuple; dicts in
different orders; deques with different limits; times in different zones; and instances whose
`__eq__` ignores a field. So neither a codec nor a model checker may replace a value by one that is
merely equal. In the other direction, a NaN is the same as another NaN.

A mapping whose order of insertion is invisible says so with a method `_unordered_entries`, which
returns its entries as a dict.
"""

from collections import defaultdict, deque
from collections.abc import Iterable
from datetime import datetime, time, timezone
from decimal import Decimal
from functools import cached_property
from operator import is_
from typing import Any, NamedTuple
from uuid import UUID

from msgspec import Struct, structs

from quorate._util.frozen_time import real_class

_SAME_IF_EQUAL = frozenset({str, int, bool, bytes, UUID})
_RECORD_MARKERS = "__dataclass_fields__", "__attrs_attrs__", "__pydantic_fields_set__"
_BOOKKEEPING = frozenset({"__orig_class__", "__pydantic_fields_set__", "_attrs_cached_hash"})


class Difference(NamedTuple):
    """The innermost parts in which two values differ, and their path, such as `.orders[3]`."""

    one: Any
    other: Any
    path: str = ""

    def within(self, step: str) -> Difference:
        """Return the same difference, as seen from the value that contains this one."""
        return self._replace(path=step + self.path)


def first_difference(one: Any, other: Any, allows_float: bool = False) -> Difference | None:
    """Return the first difference between two values, or None if they are the same.

    With `allows_float`, an int in `one` may be an equal float in `other`.
    """
    if one is other:
        return None
    kind = type(one)
    if kind is type(other):
        if kind in _SAME_IF_EQUAL:
            return None if one == other else Difference(one, other)
        if kind is tuple or kind is list:
            return _in_items(one, other, allows_float)
    # The checker's own sets and maps count as the ordinary ones. Some only claim their class.
    if isinstance(one, frozenset) and isinstance(other, frozenset):
        return _in_members(frozenset(one), frozenset(other), allows_float)
    entries: Any = getattr(one.__class__, "_unordered_entries", None)
    if entries and entries == getattr(other.__class__, "_unordered_entries", None):
        return _in_unordered(entries(one), entries(other), allows_float)
    if kind is not type(other) and real_class(kind) is not real_class(type(other)):
        is_allowed = allows_float and kind is int and type(other) is float and one == other
        return None if is_allowed else Difference(one, other)
    return _in_instances(one, other, allows_float)


def _in_instances(one: Any, other: Any, allows_float: bool) -> Difference | None:
    """Compare two instances of one class."""
    if isinstance(one, Struct):
        pairs = zip(structs.astuple(one), structs.astuple(other), strict=True)
        return _in_fields(one.__struct_fields__, pairs, allows_float)
    if isinstance(one, float | Decimal):  # The text tells 0.0 from -0.0, and 1.5 from 1.50.
        return None if repr(one) == repr(other) else Difference(one, other)
    if isinstance(one, datetime | time):
        return None if _time_parts(one) == _time_parts(other) else Difference(one, other)
    if isinstance(one, set):
        return _in_members(one, other, allows_float)
    if isinstance(one, dict | list | tuple | deque):
        if not _have_same_settings(one, other):
            return Difference(one, other)
        compare: Any = _in_entries if isinstance(one, dict) else _in_items
        return compare(one, other, allows_float) or _in_attributes(one, other, allows_float)
    if any(hasattr(type(one), marker) for marker in _RECORD_MARKERS):
        return _in_attributes(one, other, allows_float)
    if one != other:
        return Difference(one, other)
    found = first_difference(_contents(one), _contents(other), allows_float)
    return found and Difference(found.one, found.other)


def _in_items(one: Any, other: Any, allows_float: bool) -> Difference | None:
    if len(one) != len(other):
        return Difference(one, other)
    if all(map(is_, one, other, strict=False)):
        return None
    for index, (mine, theirs) in enumerate(zip(one, other, strict=True)):
        if mine is not theirs and (found := first_difference(mine, theirs, allows_float)):
            return found.within(f"[{index}]")
    return None


def _in_members(one: Any, other: Any, allows_float: bool) -> Difference | None:
    if one != other:
        return Difference(one, other)
    own = {*map(id, one)}
    fresh = [member for member in other if id(member) not in own]
    members = {member: member for member in one} if fresh else {}
    for member in fresh:
        if found := first_difference(members[member], member, allows_float):
            return Difference(found.one, found.other)
    return None


def _in_entries(one: Any, other: Any, allows_float: bool) -> Difference | None:
    if len(one) != len(other):
        return Difference(one, other)
    return _in_pairs(zip(one.items(), other.items(), strict=True), allows_float)


def _in_unordered(one: Any, other: Any, allows_float: bool) -> Difference | None:
    if one.keys() != other.keys():
        return Difference(one, other)
    entries = {entry[0]: entry for entry in other.items()}
    return _in_pairs(((entry, entries[entry[0]]) for entry in one.items()), allows_float)


def _in_pairs(pairs: Iterable[tuple[Any, Any]], allows_float: bool) -> Difference | None:
    for (key, mine), (other_key, theirs) in pairs:
        if key is other_key and mine is theirs:
            continue
        found = first_difference(key, other_key, allows_float)
        if found := found or first_difference(mine, theirs, allows_float):
            return found.within(f"[{key!r:.40}]")
    return None


def _in_attributes(one: Any, other: Any, allows_float: bool) -> Difference | None:
    mine, theirs = _attributes(one), _attributes(other)
    if mine.keys() != theirs.keys():
        return Difference(one, other, f".{min(mine.keys() ^ theirs.keys())}")
    return _in_fields(mine, ((mine[name], theirs[name]) for name in mine), allows_float)


def _in_fields(
    names: Iterable[str], pairs: Iterable[tuple[Any, Any]], allows_float: bool
) -> Difference | None:
    for name, (mine, theirs) in zip(names, pairs, strict=True):
        if mine is not theirs and (found := first_difference(mine, theirs, allows_float)):
            return found.within(f".{name}")
    return None


def _attributes(value: Any) -> dict[str, Any]:
    state: Any = object.__getstate__(value)
    if type(state) is tuple:  # the `__dict__`, and the slots
        state = (state[0] or {}) | state[1]
    return _without_caches(type(value), state or {})


def _without_caches(kind: type, state: dict[str, Any]) -> dict[str, Any]:
    """Leave out the attributes that only say whether something has been computed yet."""
    return {
        name: item
        for name, item in state.items()
        if name not in _BOOKKEEPING and not isinstance(getattr(kind, name, None), cached_property)
    }


def _have_same_settings(one: Any, other: Any) -> bool:
    """Return whether two containers of one class have the same limit, or equivalent factories."""
    if not isinstance(one, defaultdict):
        return not isinstance(one, deque) or one.maxlen == other.maxlen
    mine, theirs = one.default_factory, other.default_factory
    # One factory must not be called to compare it with itself. Its results may differ each time,
    # or may contain another such defaultdict, as in a tree, and then the comparison would not end.
    if mine is theirs or mine is None or theirs is None:
        return mine is theirs
    return first_difference(mine(), theirs()) is None


def _time_parts(value: datetime | time) -> tuple[Any, ...]:
    zone: Any = value.tzinfo
    offset = value.utcoffset()
    if zone is not None and (key := getattr(zone, "key", None)):
        zone = key
    elif zone is not None and zone.utcoffset(None) is not None:
        # Libraries have their own classes for a fixed offset, which behave like the standard one.
        zone = str(zone if isinstance(zone, timezone) else timezone(zone.utcoffset(None)))
    return value.replace(tzinfo=None), value.fold, offset, zone


def _contents(value: Any) -> Any:
    """Return all that an object holds, in plain containers: what `copy` needs to make it again."""
    try:
        arguments, state = (*value.__reduce_ex__(2), None)[1:3]
    except TypeError:  # It cannot be copied, so only its text can show a difference.
        return repr(value)
    if type(state) is dict:
        state = dict(sorted(_without_caches(type(value), state).items()))
    return arguments, state or None
