"""Sequential specifications of registers, maps, counters, locks, queues and sets.

Concurrent histories are checked against them.
"""

import collections
import enum
import math
from bisect import bisect_left
from collections.abc import Hashable, Iterable, Mapping, Sequence
from itertools import accumulate
from types import MappingProxyType, NoneType
from typing import Any, ClassVar

import msgspec
from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.kernel import Map
from quorate.kernel.formatting import brief
from quorate.properties.history.sequences import SharedQueue, SharedText
from quorate.properties.history.values import format_value, with_type

Atom = int | float | str | bytes | bool | None
Value = Atom | tuple[Atom | tuple[Atom, ...], ...]

COPIED_CHARACTERS_MAX = 256


class Unknown(enum.Enum):
    """The result of an operation that did not return."""

    UNKNOWN = "?"


UNKNOWN = Unknown.UNKNOWN


class RecordedOperation(msgspec.Struct, frozen=True, kw_only=True):
    """An operation of a history, with its result.

    An operation A precedes an operation B if A returned before B was called, or if A comes before B
    in the same process.

    Attributes:
        process: The client, which runs one operation at a time.
        name: The name of the operation, such as "read".
        argument: Its argument; a tuple if there are several.
        result: Its result, or `UNKNOWN` if it may or may not have taken effect.
        key: The object that the operation applies to, if the history has several objects.
        called: When the operation was called, as a position in a log or as a time in any unit. All
            times must come from the same clock.
        returned: When it returned, in the same unit; None if the result is `UNKNOWN`.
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

    A subclass sets the three attributes and implements `step`. The other methods are optional.

    Attributes:
        name: The name of the model in reports.
        operations: The names of its operations.
        initial: The initial state. States are immutable, hashable, and not None.

    Example:
        >>> from quorate.workbench.history import UNKNOWN, Model, Recorder, check_history
        >>> class Total(Model):
        ...     name = "total"
        ...     operations = ("add", "get")
        ...     initial = 0
        ...
        ...     def step(self, state, name, argument, result):
        ...         total = state + argument if name == "add" else state
        ...         return total if result in (total, UNKNOWN) else None
        >>> recorder = Recorder()
        >>> recorder.call("alice", "add", 2)
        >>> recorder.ok("alice", 2)
        >>> check_history(recorder.operations(), Total()).verdict
        'holds'
    """

    name: ClassVar[str]
    operations: ClassVar[tuple[str, ...]]
    initial: Any

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """Apply an operation to a state. This must be a pure function.

        Lists in arguments and results are passed as tuples. Maps are passed as frozensets of (key,
        value) pairs, which you can convert back with `dict()`.

        Args:
            state: The state before the operation.
            name: The name of the operation.
            argument: Its argument.
            result: The recorded result of the operation. Treat `UNKNOWN` as a valid result in every
                state.

        Returns:
            The next state, or None if the operation cannot have that result in this state.
        """
        raise NotImplementedError

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        """Say whether an operation with the given result leaves the state unchanged.

        The search adds such an operation to the sequential order as soon as the operation is valid
        there. This only speeds up the search, so returning False is always safe.

        Args:
            name: The name of the operation.
            argument: Its argument.
            result: Its recorded result.

        Returns:
            True if an operation with this result leaves the state unchanged.
        """
        return False

    def format_state(self, state: Any) -> str:
        """Format a state for a report.

        Args:
            state: A state of this model.

        Returns:
            One line of text.
        """
        return brief(state)

    def specialized(self, operations: Sequence[RecordedOperation]) -> Model:
        """Adapt the model to one part of a history, before the search begins.

        An operation that never returned matters only if some result in this part can show its
        effect. Override this method to return a model whose `step` rejects such an operation when
        no result can.

        Args:
            operations: The operations of the part.

        Returns:
            The model with which to search this part. The default is `self`.
        """
        return self

    def pruned(self, operations: Sequence[RecordedOperation]) -> Model:
        """Adapt the model to one part of a history whose search is taking long.

        The new model can shorten the search by ruling out operations that never returned. Its
        `step` may return None for such an operation, but only if applying the operation in the
        given state cannot help to find a valid order.

        Args:
            operations: The operations of the part.

        Returns:
            The model with which to restart the search. The default is `self`, in which case the
            current search continues.
        """
        return self

    def partition(
        self, operations: Sequence[RecordedOperation]
    ) -> Mapping[Hashable, Sequence[RecordedOperation]]:
        """Split a history into parts that can be checked separately.

        A history is linearizable if, for each object, the operations on that object are
        linearizable (Herlihy and Wing 1990, theorem 1; Horn and Kroening, FORTE 2015). Override
        this if keys are not independent objects.

        Args:
            operations: The whole history.

        Returns:
            The operations of each part; by default one part for each key.
        """
        parts: dict[Any, list[RecordedOperation]] = {}
        for operation in operations:
            parts.setdefault(operation.key, []).append(operation)
        return parts


def _revision(op: RecordedOperation) -> int:
    """Return the revision in the result of a `KeyValue` operation, or 0 if it has none."""
    named = op.result[2] if type(op.result) is tuple and len(op.result) == 4 else op.result
    return named if type(named) is int else 0


def validate_model(model: Model) -> None:
    """Raise UsageError for a model that lacks a field, or whose states are not values."""
    try:
        first = model.initial
        hash(first)
    except (AttributeError, TypeError) as error:
        raise UsageError(f"{type(model).__name__}.initial: {error}") from error
    if first is None or getattr(type(first), "__hash__", None) is object.__hash__:
        raise UsageError(f"{model.name}.initial must be a value, such as () or 0, got {first!r}")


def fields_of(model: Model) -> str:
    """Return the fields of a model as text, which is used to detect a `step` that changes them."""
    shared = [
        member for member in vars(type(model)).values() if isinstance(member, list | dict | set)
    ]
    return repr((vars(model), shared))


class Register(Model):
    """A register, in which `write(value)` stores a value and `read` returns the current value.

    Args:
        value: The initial value.
    """

    name = "register"
    operations: ClassVar[tuple[str, ...]] = ("read", "write")

    def __init__(self, value: Value = None) -> None:
        self.initial = with_type(value)

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name == "read"

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        if name == "write":
            return with_type(argument)
        return state if result is UNKNOWN or state == with_type(result) else None

    def format_state(self, state: Any) -> str:
        return format_value(state[0])


class CasRegister(Register):
    """A register that also has compare-and-set.

    `cas(old, new)` writes `new` if the current value is `old`. Otherwise, it returns False.
    """

    name = "cas-register"
    operations = ("read", "write", "cas")

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name == "read" or (name == "cas" and result is False)

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        if name != "cas":
            return super().step(state, name, argument, result)
        if type(argument) is not tuple:
            raise TypeError("argument must be a pair (old, new)")
        old, new = argument
        done = state == with_type(old)
        if result is not UNKNOWN and done == (result is False):
            return None
        return with_type(new) if done else state


class TextRegister(Register):
    """A register that holds a string, and also has the operation `append(text)`.

    Porcupine's key-value store has one such register for each key.

    Args:
        value: The initial text.
    """

    name = "text-register"
    operations = ("read", "write", "append")
    _read: tuple[str, ...] | None = None

    def __init__(self, value: Value = "") -> None:
        super().__init__(value)

    def specialized(self, operations: Sequence[RecordedOperation]) -> Model:
        model = type(self)(self.initial[0])
        model._read = tuple({op.result for op in operations if type(op.result) is str})
        return model

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        text = state[0]
        if name == "read":
            if isinstance(text, SharedText) and type(result) is str:
                return state if text.matches(result) else None
            return super().step(state, name, argument, result)
        if name == "append":
            argument = _appended(text, argument)
        # A write that never returned matters only if a read begins with its text.
        if result is UNKNOWN and not self._is_read(argument):
            return None
        return with_type(argument)

    def _is_read(self, text: str | SharedText) -> bool:
        if self._read is None:
            return True
        if isinstance(text, SharedText):
            return any(map(text.is_prefix_of, self._read))
        return any(read.startswith(text) for read in self._read)

    def format_state(self, state: Any) -> str:
        return format_value(str(state[0]) if isinstance(state[0], SharedText) else state[0])


def _appended(text: Any, piece: Any) -> Any:
    """Return `text + piece`, but do not copy a long text."""
    if isinstance(text, str) and len(text) > COPIED_CHARACTERS_MAX:
        text = SharedText(text)
    if isinstance(text, SharedText):
        if type(piece) is not str:
            raise TypeError("argument must be a string")
        return SharedText(piece, text) if piece else text
    return text + piece


class VersionedMap:
    """A map with a revision, which counts its changes.

    For a KeyValue, it holds (value, created, modified, version) for each key.
    """

    __slots__ = ("digest", "items", "revision")

    def __init__(self, revision: int, items: Map[Any, Any], digest: int = 0) -> None:
        self.revision = revision
        self.items = items
        self.digest = digest

    def __hash__(self) -> int:
        return self.digest

    def bind(self, key: Any, item: Any) -> VersionedMap:
        """Return the next revision of the map, with `key` set to `item`. None removes the key."""
        # Hashing all items each time would take time proportional to the size of the map.
        digest = self.digest ^ hash((key, self.items.get(key))) ^ hash((key, item))
        items = self.items.drop([key]) if item is None else self.items.put(key, item)
        return VersionedMap(self.revision + 1, items, digest)

    def __eq__(self, other: object) -> bool:
        same = isinstance(other, VersionedMap) and self.revision == other.revision
        return same and self.items == other.items  # type: ignore[attr-defined]


class KeyValue(Model):
    """A key-value store in which every change increments one revision, as in the service.

    `put(key, value)`, `delete(key)` and `cas(key, old, new)` return the new revision, or 0 if they
    changed nothing. In `cas`, an `old` value of None means that the key must not exist.

    `get(key)` returns `(value, created, modified, version)`, where `created` and `modified` are
    revisions. It returns None if the key does not exist.

    All keys share the revision, so they form one object, and the key is part of the argument.
    """

    name = "key-value"
    operations = ("get", "put", "delete", "cas")
    initial = VersionedMap(0, Map())
    _results = MappingProxyType(
        {"get": (tuple, NoneType), "put": (int,), "delete": (int,), "cas": (int,)}
    )
    _changes: Mapping[int, Any] = MappingProxyType({})
    """Maps a revision to the key and the result of a get that observed its change. The entry is
    None if an operation that returned made the change."""
    _stays: Mapping[Any, int] = MappingProxyType({})
    """Maps a key and the revision of one of its changes to the revision up to which the key
    certainly did not change again."""

    def pruned(self, operations: Sequence[RecordedOperation]) -> Model:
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
        model._changes = changes
        model._stays = stays
        return model

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name == "get" or result == 0

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        key, *given = argument if isinstance(argument, tuple) else (argument,)
        if result is not UNKNOWN and type(result) not in self._results[name]:
            raise TypeError(
                f"invalid result {brief(result)} for {name}; if each key is a register, use a "
                "register model"
            )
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

    def format_state(self, state: Any) -> str:
        held = sorted(
            (format_value(key), format_value(item[0])) for key, item in state.items.items()
        )
        items = ", ".join(f"{key}={value}" for key, value in held)
        return f"revision {state.revision}: {{{items}}}"


class Counter(Model):
    """A counter that starts at 0.

    `add(number)` adds the number, which is 1 by default, and returns the new value. `read` returns
    the current value.

    The result of `add` may also be None or, as in Jepsen's histories, the number added.
    """

    name = "counter"
    operations = ("add", "read")
    initial = 0

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name == "read"

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        if name == "read":
            return state if result is UNKNOWN or result == state else None
        after = state + (1 if argument is None else argument)
        says_nothing = result in (UNKNOWN, None, argument)
        return after if says_nothing or result == after else None


class LockModel(Model):
    """A lock with fencing tokens.

    `acquire` returns a token that is higher than all earlier tokens, or None if the lock is already
    held. `release(token)` returns True, or False if the lock is not held under that token. If the
    result of a release is recorded as None, either outcome is accepted.
    """

    name = "lock"
    operations = ("acquire", "release")
    initial = (0, 0)  # the holder's token, or 0; the highest token given

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return result is False or (name == "acquire" and result is None)

    def specialized(self, operations: Sequence[RecordedOperation]) -> Model:
        if any(op.name == "release" and op.argument is None for op in operations):
            raise UsageError(
                "release must have the token as its argument; for a lock without tokens, use "
                "the model mutex"
            )
        return self

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        holder, highest = state
        if name == "acquire" and isinstance(result, bool):
            raise TypeError(
                "a token must be a number; for a lock without tokens, use the model mutex"
            )
        if name == "release":
            releases = holder == argument
            if result not in (UNKNOWN, None) and bool(result) != releases:
                return None
            return (0, highest) if releases else state
        if result is UNKNOWN:
            # The token is unknown, so nobody can release it. Assume the lowest possible one, which
            # permits the most later tokens.
            return state if holder else (UNKNOWN, highest + 1)
        if result is None:
            return state if holder else None
        return (result, result) if not holder and result > highest else None


class Mutex(Model):
    """A lock without tokens.

    `acquire` succeeds if the lock is free, and `release` succeeds if it is held. An operation that
    does not succeed returns False.
    """

    name = "mutex"
    operations = ("acquire", "release")
    initial = False  # whether it is held

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return result is False

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        if state == (name == "release"):
            return None if result is False else not state
        return state if result in (UNKNOWN, False) else None


# Two things keep the search short for queues and sets. The possible effect of a call that never
# returned is recorded in the state at once, so that a later result may show it. And `partition`
# narrows an operation to the moment that is best for all others, if there surely is one.

COLLECTIONS = (tuple, frozenset)

EMPTY = VersionedMap(0, Map())


class FifoQueue(Model):
    """A first-in, first-out queue.

    `enqueue(value)` adds a value. `dequeue` removes and returns the oldest value, or returns None
    if the queue is empty.
    """

    name = "fifo-queue"
    operations = ("enqueue", "dequeue")
    initial: Any = (SharedQueue(), 0)  # its values; how many of those in `_before` have entered
    _before: Mapping[Any, int] = MappingProxyType({})
    """Maps each value that was enqueued and dequeued exactly once to the number of such values that
    were certainly dequeued before it."""

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name == "dequeue" and result is None

    def partition(
        self, operations: Sequence[RecordedOperation]
    ) -> Mapping[Hashable, Sequence[RecordedOperation]]:
        # An enqueue that never returned matters only if its value came out.
        parts: dict[Hashable, Sequence[RecordedOperation]] = {}
        for key, part in super().partition(operations).items():
            out = {with_type(op.result) for op in part if op.name == "dequeue"}
            parts[key] = [
                op
                for op in part
                if op.name != "enqueue" or op.returned is not None or with_type(op.argument) in out
            ]
        return parts

    def pruned(self, operations: Sequence[RecordedOperation]) -> Model:
        entered = collections.Counter(
            with_type(op.argument) for op in operations if op.name == "enqueue"
        )
        out = [op for op in operations if op.name == "dequeue" and op.returned is not None]
        left = collections.Counter(with_type(op.result) for op in out)
        once = [
            op for op in out if entered[with_type(op.result)] == left[with_type(op.result)] == 1
        ]
        ends = sorted(op.returned or 0 for op in once)
        model = type(self)()
        model._before = {with_type(op.result): bisect_left(ends, op.called) for op in once}
        return model

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        # This rules out some calls that never returned: an enqueue before those of values that left
        # earlier, and a dequeue of a value that another call took.
        values, entered = state
        if name == "enqueue":
            before = self._before.get(with_type(argument))
            if result is UNKNOWN and before is not None and entered < before:
                return None
            return values.appended(with_type(argument)), entered + (before is not None)
        first, rest = values.popped() if values else (with_type(None), values)
        if result is UNKNOWN:
            return state if first in self._before else (rest, entered)
        return (rest, entered) if with_type(result) == first else None

    def format_state(self, state: Any) -> str:
        return format_value(tuple([value for value, _ in reversed(state[0])][::-1]))


class UnorderedQueue(Model):
    """A queue that may return its values in any order.

    `enqueue(value)` adds a value. `dequeue` removes and returns any value, or returns None if the
    queue is empty. `drain` dequeues values one at a time until the queue is empty, and returns them
    as a list.
    """

    name = "unordered-queue"
    operations = ("enqueue", "dequeue", "drain")
    initial = (EMPTY, EMPTY, 0)  # sure and possible copies of each value; how many may be gone

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return result is UNKNOWN or (result is None and name == "dequeue")

    def partition(
        self, operations: Sequence[RecordedOperation]
    ) -> Mapping[Hashable, Sequence[RecordedOperation]]:
        # If a value surely entered before it left, its stay is made minimal.
        parts: dict[Hashable, Sequence[RecordedOperation]] = {}
        for key, part in (
            super().partition([step for op in operations for step in _single(op)]).items()
        ):
            entered: dict[Any, float] = {}
            left: dict[Any, float] = {}
            for op in part:
                value = _value(op)
                if op.name != "enqueue":
                    left[value] = min(op.called, left.get(value, math.inf))
                elif value in entered or op.returned is None:
                    entered[value] = math.inf
                else:
                    entered[value] = op.returned
            brief = {value for value, at in entered.items() if at < left.get(value, math.inf)}
            narrow = [_narrowed(op) if _value(op) in brief else op for op in part]
            parts[key] = sorted(narrow, key=lambda op: (op.called, op.returned or math.inf))
        return parts

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        values, late, lost = state
        if name == "enqueue":
            if result is UNKNOWN:
                return values, _counted(late, argument, 1), lost
            return _counted(values, argument, 1), late, lost
        if result is UNKNOWN:
            return values, late, lost + (1 if name == "dequeue" else math.inf)
        if name == "drain":
            raise TypeError("the result must be a list")
        if result is None:
            left = sum(values.items.values())
            return (EMPTY if left else values, late, lost - left) if left <= lost else None
        if with_type(result) in values.items:
            return _counted(values, result, -1), late, lost
        return (
            (values, _counted(late, result, -1), lost) if with_type(result) in late.items else None
        )

    def format_state(self, state: Any) -> str:
        return _listed(state[0].items, state[1].items)


def _single(op: RecordedOperation) -> Iterable[RecordedOperation]:
    """Split a completed drain into its dequeues. Any other operation is kept as it is."""
    if op.name != "drain" or type(op.result) is not tuple:
        return [op]
    return [replace(op, name="dequeue", result=value) for value in (*op.result, None)]


def _value(op: RecordedOperation) -> Any:
    return with_type(op.argument if op.name == "enqueue" else op.result)


def _narrowed(op: RecordedOperation) -> RecordedOperation:
    """Narrow an enqueue to the instant of its return, and any other operation to its call."""
    if op.name == "enqueue":
        return replace(op, called=op.returned)
    return replace(op, returned=op.called)


def _counted(values: VersionedMap, value: Any, more: int) -> VersionedMap:
    value = with_type(value)
    return values.bind(value, (values.items.get(value) or 0) + more or None)


class Set(Model):
    """A set that starts empty. `add(value)` adds a value, and `read` returns all values."""

    name = "set"
    operations = ("add", "read")
    initial: Any = (EMPTY, frozenset())  # its values; others that may be in it

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name == "read" or result is UNKNOWN

    def partition(
        self, operations: Sequence[RecordedOperation]
    ) -> Mapping[Hashable, Sequence[RecordedOperation]]:
        # A value is added as early as possible if no later read lacks it; otherwise as late as
        # possible, if no earlier read has it.
        parts: dict[Hashable, Sequence[RecordedOperation]] = {}
        for key, part in super().partition(operations).items():
            reads: list[Any] = [
                op for op in part if op.name == "read" and type(op.result) in COLLECTIONS
            ]
            added = {with_type(op.argument) for op in part if op.name == "add"}
            lacked: dict[Any, int] = {}  # until when
            for read in sorted(reads, key=lambda op: op.returned, reverse=True):
                lacking = added.difference(map(with_type, read.result))
                lacked |= dict.fromkeys(lacking, read.returned)
                added -= lacking
            seen: dict[Any, int] = {}  # since when
            for read in sorted(reads, key=lambda op: op.called, reverse=True):
                seen |= dict.fromkeys(map(with_type, read.result), read.called)
            parts[key] = [
                _moved(op, lacked, seen) if op.name == "add" else op
                for op in part
                if op.name != "add" or op.returned is not None or with_type(op.argument) in seen
            ]
        return parts

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        values, late = state
        if name == "add":
            value = with_type(argument)
            if value in values.items:
                return state
            if result is UNKNOWN:
                return values, late | {value}
            return values.bind(value, True), late - {value}
        if result is UNKNOWN:
            return state
        if type(result) not in COLLECTIONS:
            raise TypeError("the result must be a collection of all values")
        # The revision is the number of values. Reading the map of an old state would copy it.
        if not len(set(result)) - len(late) <= values.revision <= len(result):
            return None
        read = set(map(with_type, result))
        new = {observed for observed in read if observed not in values.items}
        if not new <= late or len(read) - len(new) < values.revision:
            return None
        for fresh in new:
            values = values.bind(fresh, True)
        return values, late - new

    def format_state(self, state: Any) -> str:
        return _listed(state[0].items, state[1])


def _moved(
    op: RecordedOperation, lacked: Mapping[Any, int], seen: Mapping[Any, int]
) -> RecordedOperation:
    value = with_type(op.argument)
    if op.returned is None:
        return op
    if lacked.get(value, -math.inf) < op.called:
        return replace(op, returned=op.called)
    return replace(op, called=op.returned) if op.returned < seen.get(value, math.inf) else op


def _listed(values: Iterable[Any], late: Iterable[Any]) -> str:
    """Format the `values` that are present, and the `late` values that may be present.

    Both collections contain pairs made by `with_type`.
    """
    some, others = (
        format_value(tuple(sorted([value for value, _ in which], key=repr)))
        for which in (values, late)
    )
    return some if others == "()" else f"{some}, perhaps with some of {others}"


MODELS: dict[str, Model] = {
    model.name: model
    for model in (
        Register(), CasRegister(), TextRegister(), KeyValue(), LockModel(), Mutex(), Counter(),
        Set(), FifoQueue(), UnorderedQueue(),
    )
}  # fmt: skip
"""The built-in models, by the names that `quorate check-history --model` takes."""
