"""Judges histories of registers and queues without a search, if each value was written only once.

Source: Gibbons and Korach, Testing Shared Memories, SIAM J. Comput. 26(4) 1997, for registers;
Henzinger, Sezgin and Vafeiadis, Aspect-Oriented Linearizability Proofs, CONCUR 2013, for queues.
A search takes time exponential in the number of concurrent operations; this is fast.
"""

import heapq
import math
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from quorate.properties.history.models import (
    CasRegister,
    FifoQueue,
    Model,
    RecordedOperation,
    Register,
    TextRegister,
)
from quorate.properties.history.values import with_type

REGISTERS = (Register, CasRegister, TextRegister)


def find_violation(
    model: Model, operations: Sequence[RecordedOperation]
) -> Sequence[RecordedOperation] | None:
    """Find a few operations that are not linearizable, whatever the other operations did.

    Returns an empty sequence if some order explains all operations, and None if only a search can
    tell.
    """
    if type(model) in REGISTERS and (wrong := _read_before_write(model.initial, operations)):
        return wrong
    puts = [op for op in operations if op.name in ("write", "enqueue")]
    written = {with_type(op.argument) for op in puts}
    if len(written) < len(puts):
        return None
    if type(model) is FifoQueue:  # a result of None may be a value, or mean that it was empty
        return None if with_type(None) in written else _of_queue(operations)
    if type(model) not in REGISTERS or model.initial in written:
        return None
    if any(op.name not in Register.operations for op in operations):
        return None
    return _of_register(model.initial, operations)


def _read_before_write(
    initial: Any, operations: Sequence[RecordedOperation]
) -> Sequence[RecordedOperation]:
    """Find a read that returned a value before any call had tried to write that value.

    Returns the read and the later writes of the value, or an empty sequence if none is found.
    """
    sources: dict[Any, list[RecordedOperation]] = {}
    for op in operations:
        if op.name == "append":
            return ()  # it leaves any text
        if op.name == "write":
            sources.setdefault(with_type(op.argument), []).append(op)
        elif op.name == "cas" and type(op.argument) is tuple:
            sources.setdefault(with_type(op.argument[-1]), []).append(op)
    since = {value: min(op.called for op in known) for value, known in sources.items()}
    for op in operations:
        value = with_type(op.result)
        if op.name == "read" and value != initial and _ends(op) < since.get(value, math.inf):
            return _by_call_time([op, *sources.get(value, ())])
    return ()


def _ends(op: RecordedOperation) -> float:
    return math.inf if op.returned is None else op.returned


class _Zone(NamedTuple):
    """The write and the reads of one value of a register, which must be adjacent in any order.

    Among these operations, `first` was the first to return, and `last` was the last to be called.
    """

    ends: float
    begins: float
    write: Sequence[RecordedOperation]
    first: RecordedOperation
    last: RecordedOperation
    operations: Sequence[RecordedOperation]

    @property
    def evidence(self) -> list[RecordedOperation]:
        return [*self.write, self.first, self.last]


def _of_register(
    initial: Any, operations: Sequence[RecordedOperation]
) -> Sequence[RecordedOperation] | None:
    writes = {with_type(op.argument): op for op in operations if op.name == "write"}
    reads: dict[Any, list[RecordedOperation]] = {}
    for op in operations:
        if op.name == "read" and op.returned is not None:
            reads.setdefault(with_type(op.result), []).append(op)
    spans = []
    for value in {**writes, **reads}:
        write = writes.get(value)
        seen = reads.get(value, [])
        if write is None and value != initial:
            return seen[:1]
        if write is not None and write.returned is None and not seen:
            continue  # it may never have happened
        own = [write] if write else []
        first = min((*own, *seen), key=_ends)
        last = max((*own, *seen), key=lambda op: op.called)
        if write and _ends(first) < write.called:
            return [write, first]
        ends = _ends(first) if write else -math.inf
        spans.append(_Zone(ends, last.called, own, first, last, [*own, *seen]))
    longest = None  # of the earlier spans, the one that begins last
    for span in sorted(spans, key=lambda span: span.ends):
        if longest and span.ends < longest.begins and longest.ends < span.begins:
            return _by_call_time([*longest.evidence, *span.evidence])
        if longest is None or span.begins > longest.begins:
            longest = span
    return () if _in_some_order(spans, _process_order(operations, spans)) else None


def _process_order(
    operations: Sequence[RecordedOperation], spans: Sequence[_Zone]
) -> Iterator[tuple[int, int]]:
    """Yield pairs of indexes of spans that a process has ordered, although their times have not."""
    number = {id(op): at for at, span in enumerate(spans) for op in span.operations}
    for before, op in _back_to_back(operations):
        one = number[id(before)]
        other = number[id(op)]
        if one != other or op.name == "write":
            yield one, other


def _back_to_back(
    operations: Sequence[RecordedOperation],
) -> Iterator[tuple[RecordedOperation, RecordedOperation]]:
    """Yield pairs of operations in which a process called the second just as the first returned."""
    former: dict[Any, RecordedOperation] = {}
    for op in operations:
        if op.returned is not None:
            before = former.get(op.process)
            if before is not None and before.returned == op.called:
                yield before, op
            former[op.process] = op


def _in_some_order(spans: Sequence[_Zone], pairs: Iterable[tuple[int, int]]) -> bool:
    """Whether the spans can be put in an order that respects their times and these pairs.

    No span may begin after a later one ends. Source: Kahn, CACM 5(11) 1962.
    """
    later: dict[int, list[int]] = {}
    waits = [0] * len(spans)
    for one, other in pairs:
        later.setdefault(one, []).append(other)
        waits[other] += 1
    if not later:
        return True  # no two spans conflict, which is sufficient
    ends = [(span.ends, at) for at, span in enumerate(spans)]
    heapq.heapify(ends)
    begins = sorted(range(len(spans)), key=lambda at: spans[at].begins, reverse=True)
    placed = set[int]()
    begun = set[int]()
    while len(placed) < len(spans):
        while ends[0][1] in placed:
            heapq.heappop(ends)
        end, first = heapq.heappop(ends)
        while ends and ends[0][1] in placed:
            heapq.heappop(ends)
        if not ends or spans[first].begins <= ends[0][0]:
            begun.add(first)
        heapq.heappush(ends, (end, first))
        while begins and spans[begins[-1]].begins <= end:
            if (at := begins.pop()) not in placed:
                begun.add(at)
        free = next((at for at in begun if not waits[at]), None)
        if free is None:
            return False
        placed.add(free)
        begun.discard(free)
        for other in later.get(free, ()):
            waits[other] -= 1
    return True


def _of_queue(operations: Sequence[RecordedOperation]) -> Sequence[RecordedOperation] | None:
    """Find a violation in the history of a FIFO queue, with results as in `find_violation`.

    If a dequeue never returned, this function can find a violation, but cannot rule one out.
    """
    entered = {with_type(op.argument): op for op in operations if op.name == "enqueue"}
    left: dict[Any, RecordedOperation] = {}
    took = [op for op in operations if op.name == "dequeue"]
    for op in took:
        value = with_type(op.result)
        if op.returned is None or op.result is None:
            continue
        if value not in entered:
            return [op]
        if value in left or op.returned < entered[value].called:
            return _by_call_time([entered[value], op, left.get(value, op)])
        left[value] = op
    all_returned = all(op.returned is not None for op in took)
    stays = [
        op
        for value, op in entered.items()
        if all_returned and value not in left and op.returned is not None
    ]
    through = [_Stay(entered[value], op) for value, op in left.items()]
    through += [_Stay(op, None) for op in stays]
    wrong = _overtaken(through) or _not_empty(through, [op for op in took if op.result is None])
    return wrong or (() if all_returned and not any(_back_to_back(operations)) else None)


class _Stay(NamedTuple):
    """A value of a queue: the operation that put it in, and the one that took it out, if any."""

    put: RecordedOperation
    take: RecordedOperation | None

    @property
    def until(self) -> float:
        """The earliest time at which it may have left."""
        return self.take.called if self.take else math.inf

    @property
    def evidence(self) -> Sequence[RecordedOperation]:
        return [self.put, self.take] if self.take else [self.put]


def _overtaken(through: Sequence[_Stay]) -> Sequence[RecordedOperation]:
    """Find two values that were dequeued out of order, and return their operations."""
    waiting = sorted(through, key=lambda stay: _ends(stay.put), reverse=True)
    latest = None
    for stay in sorted(through, key=lambda stay: stay.put.called):
        while waiting and _ends(waiting[-1].put) < stay.put.called:
            latest = max(
                filter(None, (latest, waiting.pop())), key=lambda candidate: candidate.until
            )
        if latest and stay.take and latest.until > _ends(stay.take):
            return _by_call_time([*latest.evidence, *stay.evidence])
    return ()


def _not_empty(
    through: Sequence[_Stay], empty: Sequence[RecordedOperation]
) -> Sequence[RecordedOperation]:
    """Find a dequeue that reported an empty queue while the queue certainly held a value.

    Returns that dequeue and the operations that prove it wrong, or else an empty sequence.
    """
    chains: list[list[_Stay]] = []  # each value of a chain entered before the previous one left
    for stay in sorted(through, key=lambda stay: _ends(stay.put)):
        since = _ends(stay.put)
        if since >= stay.until:
            continue  # it may have left at once
        if not chains or chains[-1][-1].until <= since:
            chains.append([stay])
        elif stay.until > chains[-1][-1].until:
            chains[-1].append(stay)
    begins = [_ends(chain[0].put) for chain in chains]
    for op in empty:
        at = bisect_left(begins, op.called) - 1
        if at >= 0 and chains[at][-1].until > _ends(op):
            there = [stay for stay in chains[at] if stay.until >= op.called]
            there = [stay for stay in there if _ends(stay.put) <= _ends(op)]
            return _by_call_time(
                [op, *(operation for stay in there for operation in stay.evidence)]
            )
    return ()


def _by_call_time(operations: Iterable[RecordedOperation]) -> Sequence[RecordedOperation]:
    """The operations in order of their calls, without duplicates."""
    return sorted({id(op): op for op in operations}.values(), key=lambda op: op.called)
