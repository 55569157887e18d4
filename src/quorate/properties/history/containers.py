"""Sequential specifications of queues and sets.

Two things keep the search short if the order of values does not matter. The possible effect of a
call that never returned is recorded in the state at once, so that a later result may show it. And
`parts` narrows an operation to the moment that is best for all others, if there surely is one.
"""

from __future__ import annotations

import math
from bisect import bisect_left
from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from types import MappingProxyType
from typing import Any

from msgspec.structs import replace

from quorate.kernel import Map
from quorate.properties.history.models import UNKNOWN, Model, Operation, Store, marked, shown

COLLECTIONS = (tuple, frozenset)
EMPTY = Store(0, Map())


class FifoQueue(Model):
    """A queue: `enqueue` value; `dequeue` → the oldest value, or None if it is empty."""

    name = "fifo-queue"
    operations = ("enqueue", "dequeue")
    initial: Any = ((), 0)  # its values; how many of those in `_before` have entered
    _before: Mapping[Any, int] = MappingProxyType({})
    """For each value that entered and left once: how many such values surely left before it."""

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "dequeue" and result is None

    def parts(self, operations: Sequence[Operation]) -> Mapping[Hashable, Sequence[Operation]]:
        """See Model. An enqueue that never returned matters only if its value came out."""
        parts: dict[Hashable, Sequence[Operation]] = {}
        for key, part in super().parts(operations).items():
            out = {marked(op.result) for op in part if op.name == "dequeue"}
            parts[key] = [
                op
                for op in part
                if op.name != "enqueue" or op.returned is not None or marked(op.argument) in out
            ]
        return parts

    def pruned(self, operations: Sequence[Operation]) -> Model:
        """See Model."""
        entered = Counter(marked(op.argument) for op in operations if op.name == "enqueue")
        out = [op for op in operations if op.name == "dequeue" and op.returned is not None]
        left = Counter(marked(op.result) for op in out)
        once = [op for op in out if entered[marked(op.result)] == left[marked(op.result)] == 1]
        ends = sorted(op.returned or 0 for op in once)
        model = type(self)()
        model._before = {marked(op.result): bisect_left(ends, op.called) for op in once}
        return model

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model.

        This rules out some calls that never returned: an enqueue before those of values that left
        earlier, and a dequeue of a value that another call took.
        """
        values, entered = state
        if name == "enqueue":
            before = self._before.get(marked(argument))
            if result is UNKNOWN and before is not None and entered < before:
                return None
            return (*values, marked(argument)), entered + (before is not None)
        first = values[0] if values else marked(None)
        if result is UNKNOWN:
            return state if first in self._before else (values[1:], entered)
        return (values[1:], entered) if marked(result) == first else None

    def shown(self, state: Any) -> str:
        """See Model."""
        return shown(tuple([value for value, _ in state[0]]))


class UnorderedQueue(Model):
    """A queue without an order.

    `enqueue` value; `dequeue` → any of its values, or None if it is empty; `drain` → a list of the
    values dequeued, one after the other, until it was empty.
    """

    name = "unordered-queue"
    operations = ("enqueue", "dequeue", "drain")
    initial = (EMPTY, EMPTY, 0)  # sure and possible copies of each value; how many may be gone

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return result is UNKNOWN or (result is None and name == "dequeue")

    def parts(self, operations: Sequence[Operation]) -> Mapping[Hashable, Sequence[Operation]]:
        """See Model. If a value surely entered before it left, its stay is made minimal."""
        parts: dict[Hashable, Sequence[Operation]] = {}
        for key, part in super().parts([each for op in operations for each in _single(op)]).items():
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
        """See Model."""
        values, late, lost = state
        if name == "enqueue":
            if result is UNKNOWN:
                return values, _counted(late, argument, 1), lost
            return _counted(values, argument, 1), late, lost
        if result is UNKNOWN:
            return values, late, lost + (1 if name == "dequeue" else math.inf)
        if name == "drain":
            raise TypeError("it returns a list")
        if result is None:
            left = sum(values.items.values())
            return (EMPTY if left else values, late, lost - left) if left <= lost else None
        if marked(result) in values.items:
            return _counted(values, result, -1), late, lost
        return (values, _counted(late, result, -1), lost) if marked(result) in late.items else None

    def shown(self, state: Any) -> str:
        """See Model."""
        return _listed(state[0].items, state[1].items)


def _single(op: Operation) -> Iterable[Operation]:
    """The operation, or those that a drain consists of."""
    if op.name != "drain" or type(op.result) is not tuple:
        return [op]
    return [replace(op, name="dequeue", result=value) for value in (*op.result, None)]


def _value(op: Operation) -> Any:
    return marked(op.argument if op.name == "enqueue" else op.result)


def _narrowed(op: Operation) -> Operation:
    """The same operation, as late as possible if it enqueues, otherwise as early as possible."""
    if op.name == "enqueue":
        return replace(op, called=op.returned)
    return replace(op, returned=op.called)


def _counted(values: Store, value: Any, more: int) -> Store:
    value = marked(value)
    return values.bind(value, (values.items.get(value) or 0) + more or None)


class Set(Model):
    """A set, initially empty: `add` value; `read` → all its values."""

    name = "set"
    operations = ("add", "read")
    initial: Any = (EMPTY, frozenset())  # its values; others that may be in it

    def only_reads(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "read" or result is UNKNOWN

    def parts(self, operations: Sequence[Operation]) -> Mapping[Hashable, Sequence[Operation]]:
        """See Model.

        A value is added as early as possible if no later read lacks it; otherwise as late as
        possible, if no earlier read has it.
        """
        parts: dict[Hashable, Sequence[Operation]] = {}
        for key, part in super().parts(operations).items():
            reads: list[Any] = [
                op for op in part if op.name == "read" and type(op.result) in COLLECTIONS
            ]
            added = {marked(op.argument) for op in part if op.name == "add"}
            lacked: dict[Any, int] = {}  # until when
            for read in sorted(reads, key=lambda op: op.returned, reverse=True):
                lacking = added.difference(map(marked, read.result))
                lacked |= dict.fromkeys(lacking, read.returned)
                added -= lacking
            seen: dict[Any, int] = {}  # since when
            for read in sorted(reads, key=lambda op: op.called, reverse=True):
                seen |= dict.fromkeys(map(marked, read.result), read.called)
            parts[key] = [
                _moved(op, lacked, seen) if op.name == "add" else op
                for op in part
                if op.name != "add" or op.returned is not None or marked(op.argument) in seen
            ]
        return parts

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        values, late = state
        if name == "add":
            value = marked(argument)
            if value in values.items:
                return state
            if result is UNKNOWN:
                return values, late | {value}
            return values.bind(value, True), late - {value}
        if result is UNKNOWN:
            return state
        if type(result) not in COLLECTIONS:
            raise TypeError("it returns all values")
        # The revision is the number of values. Reading the map of an old state would copy it.
        if not len(set(result)) - len(late) <= values.revision <= len(result):
            return None
        read = set(map(marked, result))
        new = {each for each in read if each not in values.items}
        if not new <= late or len(read) - len(new) < values.revision:
            return None
        for each in new:
            values = values.bind(each, True)
        return values, late - new

    def shown(self, state: Any) -> str:
        """See Model."""
        return _listed(state[0].items, state[1])


def _moved(op: Operation, lacked: Mapping[Any, int], seen: Mapping[Any, int]) -> Operation:
    value = marked(op.argument)
    if op.returned is None:
        return op
    if lacked.get(value, -math.inf) < op.called:
        return replace(op, returned=op.called)
    return replace(op, called=op.returned) if op.returned < seen.get(value, math.inf) else op


def _listed(values: Iterable[Any], late: Iterable[Any]) -> str:
    """Format marked values for people, with others that may be present."""
    some, others = (
        shown(tuple(sorted([each for each, _ in which], key=repr))) for which in (values, late)
    )
    return some if others == "()" else f"{some}, perhaps with some of {others}"
