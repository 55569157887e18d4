"""Finds out whether a decoded value has changed, without encoding it.

A *part* is a record or a mutable container within a value. The value is unchanged if each of its
parts still refers to the very same objects, in the same order. Comparing with `==` would not do: it
runs the user's code, and misses that 1 has become True, or Decimal("1.5") has become
Decimal("1.50"). An object that was replaced by an equal one only causes a needless encoding.

Each check is generated for one class of records, as `dataclasses` generates `__eq__`. Python runs
such a loop several times faster than one that looks attributes up by their names.
"""

import contextlib
import functools
import inspect
import keyword
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable
from operator import is_not
from typing import Any

from quorate.recipes.codec.record_classes import (
    derived_attributes,
    is_frozen,
    is_record,
    spare_slots,
    state_attributes,
)

Observation = tuple[Any, ...]
"""A `Check`, a part, and then the objects to which that part referred when it was decoded."""
_Observer = Callable[[Any], Observation]

SHORT_LENGTH_MAX = 8
"""A container of up to this many items has a check for its length, which needs no inner loop."""

_IMMUTABLE_COLLECTIONS = tuple, frozenset
_SCALARS = frozenset({type(None), bool, int, float, str, bytes, type})


class Check:
    """Compares the parts of one kind with their observations.

    Args:
        count: How many objects an observation has. The conditions call them `seen0`, `seen1`, ...
        conditions: Expressions, of which one is true if `part` has changed.
        setup: A statement that runs before the conditions.
        is_immutable: Whether only `object.__setattr__` can change such a part.

    Attributes:
        changed_parts: Takes observations, and returns the parts that differ from them.
    """

    def __init__(
        self, count: int, conditions: list[str], *, setup: str = "", is_immutable: bool = False
    ) -> None:
        self.is_immutable = is_immutable
        names = "".join(f", seen{index}" for index in range(count))
        source = f"""
def changed(observations):
    found = []
    for _, part{names} in observations:
        try:
            {setup}
            if {" or ".join(conditions)}:
                found.append(part)
        except AttributeError:  # an attribute was deleted
            found.append(part)
    return found
"""
        namespace: dict[str, Any] = {"is_not": is_not}
        exec(source, namespace)
        self.changed_parts: Callable[[Iterable[Observation]], list[Any]] = namespace["changed"]


class _RecordCheck(Check):
    """The check of one class of records."""

    def __init__(self, cls: type) -> None:
        self._derived = {
            name: inspect.getattr_static(cls, name, None) for name in derived_attributes(cls)
        }
        values = list(map(_expression_for, state_attributes(cls)))
        values.append("type(part)")
        conditions = [f"{value} is not seen{index}" for index, value in enumerate(values)]
        # An attribute that is not a field must not outlive the function that has set it.
        if cls.__dictoffset__:
            conditions.append(f"len(part.__dict__) != seen{len(values)}")
            values.append("len(part.__dict__)")
        conditions += [f"hasattr(part, {name!r})" for name in spare_slots(cls)]
        self.observe: _Observer = eval(
            f"lambda part: (check, part, {', '.join(values)})", {"check": self}
        )
        super().__init__(len(values), conditions, is_immutable=is_frozen(cls) and not self._derived)
        if self._derived:
            self._compare, self.changed_parts = self.changed_parts, self._reset_and_compare

    def _reset_and_compare(self, observations: Iterable[Observation]) -> list[Any]:
        # The value of a `cached_property` is no change. It is deleted, because it may be mutable,
        # or depend on the time, and the next function must see what a fresh record would show.
        for name, descriptor in self._derived.items():
            for observation in observations:
                if isinstance(descriptor, functools.cached_property):
                    getattr(observation[1], "__dict__", {}).pop(name, None)
                else:  # attrs keeps the value in a slot
                    with contextlib.suppress(AttributeError):
                        object.__delattr__(observation[1], name)
        return self._compare(observations)


def _expression_for(attribute: str) -> str:
    if attribute.isidentifier() and not keyword.iskeyword(attribute):
        return f"part.{attribute}"
    return f"getattr(part, {attribute!r})"  # a generated class can have a field such as "from"


@functools.cache
def _short_check(length: int, *views: str) -> Check:
    """Return the check of a container for which each of the expressions `views` has this length."""
    names = [f"item{index}" for index in range(length * len(views))]
    unpacking = "; ".join(
        f"[{', '.join(names[number * length : (number + 1) * length])}] = {view}"
        for number, view in enumerate(views)
    )
    # Catching the ValueError of another length would also swallow that of a signal handler.
    setup = f"if (has_length := len(part) == {length}): {unpacking}"
    conditions = [f"{name} is not seen{index}" for index, name in enumerate(names)]
    return Check(len(names), ["not has_length", *conditions], setup=setup)


_MEMBERS_DIFFER = ["len(part) != len(seen0)", "seen0 and any(map(is_not, part, seen0))"]
_VALUES_DIFFER = "seen1 and any(map(is_not, part.values(), seen1))"
_COLLECTION = Check(1, _MEMBERS_DIFFER)
_MAPPING = Check(2, [*_MEMBERS_DIFFER, _VALUES_DIFFER])
_DEFAULTDICT = Check(3, [*_MEMBERS_DIFFER, _VALUES_DIFFER, "part.default_factory is not seen2"])


def observe(values: Iterable[Any], observations: list[Observation]) -> None:
    """Append the observations of all parts of some values. Plain scalars have none."""
    for value in values:
        cls: Any = type(value)
        if cls in _SCALARS:
            continue
        if (observer := _observer_of(cls)) is not None:
            observation = observer(value)
            observations.append(observation)
            observe(observation[2:], observations)
        elif isinstance(value, _IMMUTABLE_COLLECTIONS) and not _SCALARS.issuperset(
            map(type, value)
        ):
            observe(value, observations)


@functools.lru_cache(maxsize=1024)
def _observer_of(cls: Any) -> _Observer | None:
    if cls in (list, set, deque):
        return _observe_collection
    if cls in (dict, OrderedDict, Counter, defaultdict):
        return _observe_mapping
    if is_record(cls) and not issubclass(cls, tuple):
        return _RecordCheck(cls).observe
    return None


def _observe_collection(part: Any) -> Observation:
    if len(part) <= SHORT_LENGTH_MAX:
        return _short_check(len(part), "part"), part, *part
    return _COLLECTION, part, tuple(part)


def _observe_mapping(part: Any) -> Observation:
    if type(part) is defaultdict:
        return _DEFAULTDICT, part, tuple(part), tuple(part.values()), part.default_factory
    if len(part) <= SHORT_LENGTH_MAX:
        return _short_check(len(part), "part", "part.values()"), part, *part, *part.values()
    return _MAPPING, part, tuple(part), tuple(part.values())
