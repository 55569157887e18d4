"""Sequential specifications of objects, against which concurrent histories are checked.

To specify another object, subclass Model:

    class Counter(Model):
        '''A counter: `add` n → the new total; `get` → the total.'''

        name = "counter"
        operations = ("add", "get")
        initial = 0

        def step(self, state, name, argument, result):
            total = state + argument if name == "add" else state
            return total if result in (total, UNKNOWN) else None
"""

from __future__ import annotations

import enum
import re
from bisect import bisect_left
from collections.abc import Hashable, Mapping, Sequence
from itertools import accumulate
from types import MappingProxyType, NoneType
from typing import Any, ClassVar

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Map, brief

Atom = int | float | str | bytes | bool | None
Value = Atom | tuple[Atom | tuple[Atom, ...], ...]


class Unknown(enum.Enum):
    """The result of an operation that did not return."""

    UNKNOWN = "?"


UNKNOWN = Unknown.UNKNOWN


class Operation(msgspec.Struct, frozen=True, kw_only=True):
    """An operation with its result.

    It precedes another one if it `returned` before the other was `called`, or if both are of one
    process, which runs one operation at a time. `called` and `returned` may be times of one clock
    or positions in a log. If it is unknown whether the operation took effect, `returned` is None
    and `result` is UNKNOWN. `key` names the object if there are several.
    """

    process: int | str | None
    name: str
    argument: Value = None
    result: Value | Unknown = None
    key: Value = None
    called: int
    returned: int | None


class Model:
    """A sequential specification: an initial state, and the effect of each operation.

    States are immutable, hashable, and not None. `operations`: the names of the operations.
    """

    name: ClassVar[str]
    operations: ClassVar[tuple[str, ...]]
    initial: Any

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """Return the state after an operation, or None if it cannot return `result` in this state.

        A result of UNKNOWN is always possible. The method must be pure. A history's lists are
        tuples here. Its maps are frozensets of pairs, which dict() converts back.
        """
        raise NotImplementedError

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """Return whether an operation with this result may be placed as soon as it is possible.

        With a known result, this need only be true where the operation leaves the state unchanged.
        It speeds up the search; False is always safe.
        """
        return False

    def shown(self, state: Any) -> str:
        """Format a state for people."""
        return brief(state)

    def informed(self, operations: Sequence[Operation]) -> Model:
        """Return the model for one part of a history.

        Override this for a `step` that refuses operations that never returned, if no result in this
        part can show their effect.
        """
        return self

    def pruned(self, operations: Sequence[Operation]) -> Model:
        """Return the model with which to restart a long search.

        Its `step` may refuse operations that never returned in states where they cannot help.
        """
        return self

    def parts(self, operations: Sequence[Operation]) -> Mapping[Hashable, Sequence[Operation]]:
        """Split a history into parts that can be checked separately: one for each object.

        A history is linearizable if its part on each object is (Herlihy and Wing 1990, theorem 1;
        Horn and Kroening, FORTE 2015). Override this if keys are not independent objects.
        """
        parts: dict[Any, list[Operation]] = {}
        for operation in operations:
            parts.setdefault(operation.key, []).append(operation)
        return parts


def _revision(op: Operation) -> int:
    """The revision of a KeyValue that the result names; 0 if none."""
    named = op.result[2] if type(op.result) is tuple and len(op.result) == 4 else op.result
    return named if type(named) is int else 0


def refuse_model(model: Model) -> None:
    """Raise UsageError for a model that lacks a field, or whose states are not values."""
    try:
        first = model.initial
        hash(first)
    except (AttributeError, TypeError) as error:
        raise UsageError(f"{type(model).__name__}.initial: {error}") from error
    if first is None or getattr(type(first), "__hash__", None) is object.__hash__:
        raise UsageError(f"{model.name}.initial must be a value, such as () or 0, not {first!r}")


def fields_of(model: Model) -> str:
    """The fields of a model as text; no step may change them."""
    shared = [each for each in vars(type(model)).values() if isinstance(each, list | dict | set)]
    return repr((vars(model), shared))


def marked(value: Any) -> tuple[Any, Any]:
    """A value for use in states: unlike in Python, True and 1 differ, even inside other values."""
    if type(value) is tuple:
        return value, tuple([marked(each)[1] for each in value])
    if type(value) is frozenset:
        return value, frozenset(map(marked, value))
    return value, type(value) is bool


_OTHER = re.compile(r"[-+]?\d+(\.\d+)?|–|None|True|False|.*[ (){}'\"].*")


def shown(value: Any) -> str:
    """Format a value for people, so that "1", 1 and b"1" look different, as do "a" and "a "."""
    if type(value) is tuple:
        return f"({' '.join(map(shown, value))})"
    if type(value) is frozenset:
        return f"{{{' '.join(sorted(map(shown, value)))}}}"
    is_other = type(value) is bytes or (type(value) is str and _OTHER.fullmatch(value))
    return repr(value) if is_other else brief(value)


class Register(Model):
    """A register, initially `value`: `read` → value; `write` value."""

    name = "register"
    operations: ClassVar[tuple[str, ...]] = ("read", "write")

    def __init__(self, value: Value = None) -> None:
        self.initial = marked(value)

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "read"

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        if name == "write":
            return marked(argument)
        return state if result is UNKNOWN or state == marked(result) else None

    def shown(self, state: Any) -> str:
        """See Model."""
        return shown(state[0])


class CasRegister(Register):
    """A register with compare-and-set: `cas` (old, new) sets new if the value is old, and returns
    False if it was not."""

    name = "cas-register"
    operations = ("read", "write", "cas")

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "read" or (name == "cas" and result is False)

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        if name != "cas":
            return super().step(state, name, argument, result)
        if type(argument) is not tuple:
            raise TypeError("it takes (old, new)")
        old, new = argument
        done = state == marked(old)
        if result is not UNKNOWN and done == (result is False):
            return None
        return marked(new) if done else state


class TextRegister(Register):
    """A register of text, initially empty, with `append` text. Porcupine's key-value store has one
    for each key."""

    name = "text-register"
    operations = ("read", "write", "append")
    _read: tuple[str, ...] | None = None

    def __init__(self, value: Value = "") -> None:
        super().__init__(value)

    def informed(self, operations: Sequence[Operation]) -> Model:
        """See Model."""
        model = type(self)(self.initial[0])
        model._read = tuple({op.result for op in operations if type(op.result) is str})
        return model

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model. A write that never returned matters only if a read begins with its text."""
        if name == "append":
            state, name, argument = None, "write", state[0] + argument
        if name == "write" and result is UNKNOWN and not self._is_read(argument):
            return None
        return super().step(state, name, argument, result)

    def _is_read(self, text: str) -> bool:
        return self._read is None or any(read.startswith(text) for read in self._read)


class Store:
    """A map with a revision, which counts its changes.

    For a KeyValue, it holds (value, created, modified, version) for each key.
    """

    __slots__ = ("digest", "items", "revision")

    def __init__(self, revision: int, items: Map[Any, Any], digest: int = 0) -> None:
        self.revision, self.items, self.digest = revision, items, digest

    def __hash__(self) -> int:
        return self.digest

    def bind(self, key: Any, item: Any) -> Store:
        """The store after one more change, which sets a key to `item` or, if None, removes it."""
        # Hashing all items each time would take time proportional to the size of the map.
        digest = self.digest ^ hash((key, self.items.get(key))) ^ hash((key, item))
        items = self.items.drop([key]) if item is None else self.items.put(key, item)
        return Store(self.revision + 1, items, digest)

    def __eq__(self, other: object) -> bool:
        same = isinstance(other, Store) and self.revision == other.revision
        return same and self.items == other.items  # type: ignore[attr-defined]


class KeyValue(Model):
    """Keys with revisions, as in the service: each change of any key increments the revision.

    `put` (key, value) → revision; `delete` key → revision, or 0; `cas` (key, old, new) → revision,
    or 0; an old value of None means that the key does not exist. `get` key → None, or (value,
    created, modified, version); created and modified are revisions. The keys share the revision, so
    they form one object, and the key is part of the argument.
    """

    name = "key-value"
    operations = ("get", "put", "delete", "cas")
    initial = Store(0, Map())
    _results = MappingProxyType(
        {"get": (tuple, NoneType), "put": (int,), "delete": (int,), "cas": (int,)}
    )
    _changes: Mapping[int, Any] = MappingProxyType({})
    """By revision: the key and result of a get; None if a call that returned made the change."""
    _stays: Mapping[Any, int] = MappingProxyType({})
    """By key and revision of its last change: the revision until which it surely did not change."""

    def pruned(self, operations: Sequence[Operation]) -> Model:
        """See Model."""
        ended = sorted((op.returned, _revision(op)) for op in operations if op.returned is not None)
        ends = [end for end, _ in ended]
        highest = [0, *accumulate((revision for _, revision in ended), max)]
        changes: dict[int, Any] = {}
        stays: dict[Any, int] = {}
        for op in sorted(operations, key=lambda op: op.called):
            revision = _revision(op)
            key = op.argument[0] if type(op.argument) is tuple and op.argument else op.argument
            if revision and op.name != "get":
                changes[revision] = None
            elif revision:
                changes.setdefault(revision, (key, op.result))
                stays[key, revision] = highest[bisect_left(ends, op.called)]
        model = type(self)()
        model._changes, model._stays = changes, stays
        return model

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "get" or result == 0

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        key, *given = argument if isinstance(argument, tuple) else (argument,)
        if result is not UNKNOWN and type(result) not in self._results[name]:
            raise TypeError(f"{name} never returns {brief(result)}; is each key a register?")
        held = state.items.get(key)
        if name == "get":
            return state if result is UNKNOWN or result == held else None
        if name == "delete":
            changes = held is not None
        else:
            changes = name == "put" or given[0] == (held and held[0])
        revision = state.revision + 1 if changes else 0
        if result is not UNKNOWN and result != revision:
            return None
        if not changes:
            return state
        created, version = (revision, 1) if held is None else (held[1], held[3] + 1)
        item = None if name == "delete" else (given[-1], created, revision, version)
        if result is UNKNOWN and (
            self._changes.get(revision, (key, item)) != (key, item)
            or (held and revision <= self._stays.get((key, held[2]), 0))
        ):
            return None  # another call has made this change, or the key was seen without it
        return state.bind(key, item)

    def shown(self, state: Any) -> str:
        """See Model."""
        held = sorted((shown(key), shown(item[0])) for key, item in state.items.items())
        items = ", ".join(f"{key}={value}" for key, value in held)
        return f"revision {state.revision}: {{{items}}}"


class Counter(Model):
    """A counter, initially 0: `add` number (default: 1) → the new value; `read` → the value.

    The result of `add` may also be None or, as in Jepsen's histories, the number added.
    """

    name = "counter"
    operations = ("add", "read")
    initial = 0

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "read"

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        if name == "read":
            return state if result is UNKNOWN or result == state else None
        after = state + (1 if argument is None else argument)
        says_nothing = result in (UNKNOWN, None, argument)
        return after if says_nothing or result == after else None
