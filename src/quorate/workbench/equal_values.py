"""Equal values that a program can still tell apart.

A model checker explores only one of all equal states, so equal states must behave equally. Python
has three exceptions among immutable values. Equal frozensets may iterate in different orders,
depending on how they were built and on PYTHONHASHSEED. Values of different types may be equal, such
as 1, True and 1.0. And the `__eq__` of a class may ignore a part of its instances, such as a field
with `compare=False`. This module removes the first exception, and `_util.comparison` finds
the others.

See docs/design/workbench.md#equal-states-must-behave-equally.
"""

from collections.abc import Callable, Iterable, Iterator
from operator import is_
from typing import Any, Self

from quorate.kernel.maps import Map
from quorate.kernel.ordering import in_order
from quorate.kernel.records import field_names, with_fields

ATOMS = frozenset({str, int, bool, float, bytes, type(None)})


def _keeping_class(name: str) -> Any:
    """Wrap the frozenset method `name`, so that its result has the same class as the set."""
    operation = getattr(frozenset, name)

    def method(self: Any, *others: Any) -> Any:
        result = operation(self, *others)
        return result if result is NotImplemented else type(self)(result)

    return method


class SortedSet(frozenset[Any]):
    """A frozenset that iterates in ascending order, as do the sets that are derived from it."""

    __slots__ = ("_members",)
    _members: list[Any]

    @classmethod
    def of_sorted(cls, members: list[Any]) -> Self:
        """Make a set from members that are already sorted, without sorting them again."""
        made = cls(members)
        made._members = members
        return made

    def __iter__(self) -> Iterator[Any]:
        try:
            return iter(self._members)
        except AttributeError:  # sorted on first use, since many sets are never iterated over
            self._members = in_order([*frozenset.__iter__(self)])
            return iter(self._members)

    def __repr__(self) -> str:
        return f"frozenset({{{', '.join(map(repr, self))}}})" if self else "frozenset()"

    __or__ = _keeping_class("__or__")
    __and__ = _keeping_class("__and__")
    __sub__ = _keeping_class("__sub__")
    __xor__ = _keeping_class("__xor__")
    __ror__ = _keeping_class("__ror__")
    __rand__ = _keeping_class("__rand__")
    __rsub__ = _keeping_class("__rsub__")
    __rxor__ = _keeping_class("__rxor__")
    union = _keeping_class("union")
    intersection = _keeping_class("intersection")
    difference = _keeping_class("difference")
    symmetric_difference = _keeping_class("symmetric_difference")


def with_sets_as(kind: Callable[[Iterable[Any]], Any], value: Any) -> Any:
    """Return an equal value in which each frozenset, at any depth, is of the class `kind`.

    Parts that need no change are shared, so the result is `value` itself if it contains no set.
    """
    own = type(value)
    if own in ATOMS or (
        own is kind and all(map(ATOMS.__contains__, map(type, _unsorted_members(value))))
    ):
        return value
    # `type`, not `isinstance`: the checker's tracked sets and maps claim to be of these classes.
    if issubclass(own, frozenset):
        members = [with_sets_as(kind, member) for member in _unsorted_members(value)]
        return (
            value
            if own is kind and all(map(is_, members, _unsorted_members(value), strict=False))
            else kind(members)
        )
    if issubclass(own, Map):
        entries = tuple(value._entries.items())
        changed = with_sets_as(kind, entries)
        return value if changed is entries else Map(changed)
    if issubclass(own, tuple):
        items = [with_sets_as(kind, item) for item in value]
        return (
            value
            if all(map(is_, items, value, strict=False))
            else getattr(own, "_make", tuple)(items)
        )
    before = {name: getattr(value, name) for name in field_names(value)}
    after = {name: with_sets_as(kind, item) for name, item in before.items()}
    return (
        value
        if all(map(is_, after.values(), before.values(), strict=False))
        else with_fields(value, after)
    )


_unsorted_members = frozenset.__iter__


def map_parts(value: Any, change: Callable[[Any], Any]) -> Any:
    """Return a copy of `value` with `change` applied to each of its direct parts.

    The parts are the items of a tuple or frozenset, the keys and values of a Map, or the fields of
    a record. A value without parts is returned unchanged.
    """
    if type(value) in ATOMS:
        return value
    if isinstance(value, tuple):
        items = tuple(map(change, value))
        return value._make(items) if hasattr(value, "_make") else items
    if isinstance(value, frozenset):
        return SortedSet(map(change, value))
    if isinstance(value, Map):
        return Map((change(key), change(item)) for key, item in value.items())
    fields = {name: change(getattr(value, name)) for name in field_names(value)}
    return with_fields(value, fields) if fields else value
