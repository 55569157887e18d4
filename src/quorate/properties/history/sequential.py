"""Sequential consistency: one order of all operations that preserves the order of each process.

Source: Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess
Programs, IEEE Trans. Computers 28(9) 1979.

Unlike linearizability, it ignores real time, and cannot be checked separately for each object. So a
depth-first search covers all registers together, and remembers the points it has visited. Two rules
shorten it:

Reads    A read that is possible now is placed at once.
Unknown  A write that never returned may come anywhere after the earlier operations of its process.
         It matters only to reads of its value, so it is placed right before one, or left out.
"""

import math
from collections.abc import Iterator, Sequence
from operator import itemgetter
from typing import Any, Literal, NamedTuple

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.linearizability import (
    STEPS_MAX,
    LinearizabilityResult,
    check_history,
)
from quorate.properties.history.models import RecordedOperation, Register
from quorate.properties.history.values import with_type
from quorate.properties.history.wgl import Budget, BudgetExceeded

NAME = "sequentially consistent registers"
ALONE = 1_000  # steps for each register, before the search for an order of all

Contents = tuple[Any, ...]
"""The values of the registers, in the order of their keys."""


class _Point(NamedTuple):
    """A point of the search: the number of placed operations of each process, the placed writes
    that never returned, and the values of the registers."""

    done: tuple[int, ...]
    unknown: frozenset[int]
    contents: Contents


def check_sequential(
    history: Sequence[RecordedOperation], steps_max: int = STEPS_MAX, timeout_s: float | None = None
) -> LinearizabilityResult:
    """Check whether a history of registers, one for each key, is sequentially consistent.

    The verdict is unknown after more than `steps_max` steps of the search, or `timeout_s` seconds.
    Raises UsageError for operations other than reads and writes.
    """
    strange = {op.name for op in history} - set(Register.operations)
    if strange:
        raise UsageError(f"unsupported register operation {min(strange)!r}")
    budget = Budget(steps_max, timeout_s)
    reason = ""
    # A linearizable history is sequentially consistent, which is usually faster to find out.
    few = min(steps_max, ALONE + 4 * len(history))
    found = check_history(history, Register(), steps_max=few, timeout_s=timeout_s)
    if found.verdict == "holds":
        return msgspec.structs.replace(found, model=NAME, parts=1)
    verdict: Literal["holds", "violated", "unknown"] = "holds"
    try:
        # If no order explains one register, none explains them all.
        parts = Register().partition(history).values()
        wrong = any(_Search(part).run(budget, ALONE) is False for part in parts)
        if wrong or not _Search(history).run(budget):
            verdict = "violated"
    except BudgetExceeded as spent:
        verdict = "unknown"
        reason = str(spent)
    return LinearizabilityResult(
        verdict=verdict,
        model=NAME,
        operations=len(history),
        indefinite=sum(op.returned is None for op in history),
        parts=1,
        steps=budget.steps,
        reason=reason,
    )


class _Late(NamedTuple):
    """A write that never returned.

    `place` is the number of operations that its `process` had completed before the write.
    """

    write: RecordedOperation
    process: int
    place: int


class _Search:
    def __init__(self, history: Sequence[RecordedOperation]) -> None:
        keys = sorted({op.key for op in history}, key=repr)
        self._at = {key: index for index, key in enumerate(keys)}
        inorder = [
            msgspec.structs.replace(
                op, argument=with_type(op.argument), result=with_type(op.result)
            )
            for op in sorted(history, key=lambda op: op.called)
        ]
        processes: dict[Any, list[RecordedOperation]] = {op.process: [] for op in inorder}
        numbers = {process: number for number, process in enumerate(processes)}
        self.unknown: list[_Late] = []
        for op in inorder:
            line = processes[op.process]
            if op.returned is not None:
                line.append(op)
            elif op.name == "write":
                self.unknown.append(_Late(op, numbers[op.process], len(line)))
        self._lines = list(processes.values())
        self._writes: dict[tuple[Any, Any], list[tuple[int, int]]] = {}
        for process, line in enumerate(self._lines):
            for place, op in enumerate(line):
                if op.name == "write":
                    self._writes.setdefault((op.key, op.argument), []).append((process, place))
        self._begin = _Point((0,) * len(self._lines), frozenset(), (with_type(None),) * len(keys))
        self.seen = {self._begin}

    def run(self, budget: Budget, steps_max: float = math.inf) -> bool | None:
        """Return whether a valid order exists, or None if the search exceeds `steps_max` steps.

        Raises BudgetExceeded if `budget` is exhausted.
        """
        ends = tuple(map(len, self._lines))
        stack = [self._begin]
        while stack:
            point = self._read(stack.pop())
            if point.done == ends:
                return True
            if len(self.seen) > steps_max:
                return None
            budget.spend()
            fresh = [after for after in self._after(point) if after not in self.seen]
            self.seen.update(fresh)
            stack += fresh
        return False

    def _read(self, point: _Point) -> _Point:
        """Place all reads that are possible now."""
        done = list(point.done)
        for process, line in enumerate(self._lines):
            at = done[process]
            while at < len(line) and line[at].name == "read":
                if point.contents[self._at[line[at].key]] != line[at].result:
                    break
                at += 1
            done[process] = at
        return _Point(tuple(done), point.unknown, point.contents)

    def _after(self, point: _Point) -> Iterator[_Point]:
        """Return the points that the search can reach by placing one more write.

        That write is either the next operation of a process, or a write that never returned and
        whose value a read needs. There are no such points if a read needs a value that can no
        longer be written.

        The search tries the last point first. The write that was called first therefore comes last,
        because most valid orders are close to the order in real time.
        """
        writes: list[tuple[int, _Point]] = []
        for process, (done, line) in enumerate(zip(point.done, self._lines, strict=True)):
            if done == len(line):
                continue
            op = line[done]
            if op.name == "write":
                after = (*point.done[:process], done + 1, *point.done[process + 1 :])
                writes.append((op.called, _Point(after, point.unknown, self._written(point, op))))
                continue
            late = [number for number in self._unknown(op) if number not in point.unknown]
            for number in late:
                write, writer, place = self.unknown[number]
                if point.done[writer] >= place:
                    used = point.unknown | {number}
                    before = _Point(point.done, used, self._written(point, write))
                    writes.append((op.called, before))
            comes = self._writes.get((op.key, op.result), ())
            if not late and all(place < point.done[writer] for writer, place in comes):
                return iter(())
        writes.sort(key=itemgetter(0), reverse=True)
        return (after for _, after in writes)

    def _unknown(self, read: RecordedOperation) -> Iterator[int]:
        """The writes that never returned and may have written the value of a read."""
        for number, (write, _, _) in enumerate(self.unknown):
            if (write.key, write.argument) == (read.key, read.result):
                yield number

    def _written(self, point: _Point, write: RecordedOperation) -> Contents:
        at = self._at[write.key]
        return (*point.contents[:at], write.argument, *point.contents[at + 1 :])
