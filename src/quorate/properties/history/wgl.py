"""The search of Wing, Gong and Lowe for a sequential order of the operations on one object.

Three rules shorten it:

Reads    An operation that is possible now and only reads (see Model) is placed at once. In any
         order of the rest, it can be moved to the front.
Twins    Of two equal operations that never returned, the one called first is placed first, because
         they are interchangeable.
Open     If a state was reached with some of the operations that never returned, it is not searched
         again with these and others. Whatever can follow can also follow without the others.
"""

import time
from collections.abc import Sequence
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel.formatting import brief
from quorate.properties.history.models import UNKNOWN, Model, RecordedOperation
from quorate.properties.history.unique_writes import find_violation
from quorate.properties.history.values import with_type

CLOCK_EVERY = 1_024
COMPARED_MAX = 50  # for each step: sets of operations that never returned


class Counterexample(msgspec.Struct, frozen=True):
    """The evidence that a history is not linearizable: the longest valid order of operations.

    Attributes:
        key: The part of the history that is not linearizable.
        order: The longest sequential order that was found.
        state: The state of the model after that order, as text.
        next: The candidates for the next operation after `order`. None of them is valid there.
        left: How many of the operations that returned are not in `order`.
        total: The number of operations in this part that returned.
        alone: Whether the evidence is limited to a few operations whose results are wrong
            regardless of what the other operations did.
    """

    key: Any
    order: tuple[RecordedOperation, ...]
    state: str
    next: tuple[RecordedOperation, ...]
    left: int
    total: int
    alone: bool = False


class BudgetExceeded(Exception):
    """The search has exceeded the limit named in the message."""


class Budget:
    """The number of steps, and the time, that several searches may take together."""

    def __init__(self, steps_max: int, timeout_s: float | None) -> None:
        self.steps = 0
        self.steps_max = steps_max
        self.compared = 0
        self._timeout_s = timeout_s
        self._began = time.monotonic()

    def spend(self) -> None:
        """Count a step. Raises BudgetExceeded if a limit is exceeded."""
        if self.steps >= self.steps_max or self.compared > COMPARED_MAX * self.steps_max:
            raise BudgetExceeded(f"{self.steps_max:,} steps were not enough")
        self.steps += 1
        if self._timeout_s is None or self.steps % CLOCK_EVERY:
            return
        if time.monotonic() - self._began > self._timeout_s:
            raise BudgetExceeded(f"{self._timeout_s:g} s were not enough")


_Option = tuple[int, Any]
"""An operation by number, and the state after it."""
_Placed = tuple[int, Any, tuple[int, int, int], list[_Option]]
"""An operation by number, and the position of the search before it."""
_Point = tuple[Any, list[_Option], list[_Placed]]
"""The position of a search: the state, the options, and the operations placed."""


class Search:
    """The search for an order of one part of a history.

    Operations are numbered in the order of their calls, first those that returned, then the others.
    A linked list holds the calls and returns of the operations not yet placed, in order of time.
    Operations called before its first return may be placed next. Entry 0 is the head. Operation i
    has its call at entry `calls[i]` and its return at `returns[i]`.
    """

    def __init__(
        self,
        model: Model,
        key: Any,
        operations: Sequence[RecordedOperation],
        budget: Budget,
        alone: bool = False,
    ) -> None:
        self._model = model.specialized(operations)
        self._key = key
        self._budget = budget
        self._alone = alone
        inorder = sorted(operations, key=lambda op: (op.returned is None, op.called))
        self._ops = inorder
        self._definite = sum(op.returned is not None for op in inorder)
        self._left = self._definite
        self._reads = [model.is_read_only(op.name, op.argument, op.result) for op in inorder]
        # An operation called at the time at which another returns is concurrent with it.
        marks = [(op.called, 0, i) for i, op in enumerate(inorder)]
        marks += [(op.returned, 1, i) for i, op in enumerate(inorder) if op.returned is not None]
        marks.sort()
        self._entry = [-1, *(~i if end else i for _, end, i in marks), -1]
        self._calls = [0] * len(inorder)
        self._returns = [0] * len(inorder)
        for at, (_, end, i) in enumerate(marks, start=1):
            (self._returns if end else self._calls)[i] = at
        self._next = [*range(1, len(marks) + 2), 0]
        self._prev = [0, *range(len(marks) + 1)]
        self._end = len(marks) + 1
        self._twin = self._twins()
        self._low = 0  # operations below `low` that returned are placed; bit i stands for low + i
        self._bits = 0
        self._open = 0  # the placed operations that never returned
        self._seen: dict[tuple[int, int, Any], list[int]] = {}
        self._order: list[int] = []  # the longest found; then: number left, state, next ones
        self._longest: tuple[int, Any, list[int]] | None = None
        self._shared = 0  # how many of its first operations the current order shares
        self.counterexample: Counterexample | None = None
        self._point: _Point = model.initial, self._options(model.initial), []

    def simplified(self) -> Search | None:
        """Return a simpler search to run instead of this one.

        The new search either covers only a few operations that are certainly wrong, or uses a
        pruned model. Returns None if a valid order certainly exists, and this search itself if it
        cannot be simplified.
        """
        few = find_violation(self._model, self._ops)
        if few is not None:
            return Search(self._model, self._key, few, self._budget, alone=True) if few else None
        pruned = self._model.pruned(self._ops)
        if pruned is self._model:
            return self
        return Search(pruned, self._key, self._ops, self._budget)

    def _twins(self) -> list[int]:
        """Return, for each operation, the number of one that must be placed before it, or -1.

        For an operation that never returned, this is the previous equal operation that never
        returned (its twin). For any other operation, it is the previous operation of the same
        process, if that one returned exactly when this one was called.
        """
        last: dict[Any, int] = {}
        twin = [-1] * len(self._ops)
        for i, op in enumerate(self._ops[: self._definite]):
            former = last.get(op.process, -1)
            if former >= 0 and (self._ops[former].returned or 0) >= op.called:
                twin[i] = former
            last[op.process] = i
        last = {}
        for i in range(self._definite, len(self._ops)):
            same = (self._ops[i].name, with_type(self._ops[i].argument))
            twin[i] = last.get(same, -1)
            last[same] = i
        return twin

    def run(self, steps: int) -> bool:
        """Continue the search for about `steps` steps, and return whether it has ended.

        If the search ends without a valid order, `counterexample` holds the longest order that it
        found. Raises BudgetExceeded if the budget is exhausted.
        """
        state, options, stack = self._point
        while self._left:
            while options:
                i, after = options.pop()
                before = self._low, self._bits, self._open
                self._mark(i)
                if i < self._definite and not self._is_new(after, self._open):
                    self._low, self._bits, self._open = before
                    continue
                self._budget.spend()
                stack.append((i, state, before, options))
                self._lift(i)
                state = after
                options = self._options(state)
                break
            else:
                self._note(stack, state)
                if not stack:
                    self.counterexample = self._explained()
                    return True
                i, state, (self._low, self._bits, self._open), options = stack.pop()
                self._shared = min(self._shared, len(stack))
                self._unlift(i)
            steps -= 1
            if steps < 0:
                self._point = state, options, stack
                return False
        return True

    def _is_new(self, state: Any, placed: int) -> bool:
        """Record that the search has reached `state`, and return whether it must be explored.

        `placed` is the bit set of the placed operations that never returned. The state need not be
        explored if it was reached before with the same completed operations, and with a subset of
        `placed`.
        """
        reached = self._seen.setdefault((self._low, self._bits, state), [])
        self._budget.compared += len(reached)
        for fewer in reached:
            if fewer & placed == fewer:
                return False
        reached.append(placed)
        return True

    def _candidates(self) -> list[int]:
        """Return the unplaced operations that were called before any unplaced one returned."""
        found = []
        entry = self._next[0]
        following = self._next
        while entry != self._end and (i := self._entry[entry]) >= 0:
            found.append(i)
            entry = following[entry]
        return found

    def _options(self, state: Any) -> list[_Option]:
        """The operations that may be placed next; the last one is tried first."""
        step = self._model.step
        ops = self._ops
        options: list[_Option] = []
        for i in self._candidates():
            twin = self._twin[i]
            if twin >= 0 and not self._is_placed(twin):
                continue
            op = ops[i]
            try:
                after = step(state, op.name, op.argument, op.result)
                hash(after)
            except Exception as error:
                raise self._step_error(op, state, error) from error
            if after is None:
                continue
            same = after == state
            if same and op.returned is None:
                continue  # it may never take effect
            if self._reads[i] and (same or op.returned is None):
                return [(i, after)]
            options.append((i, after))
        first = self._definite
        options = [
            (i, after)
            for i, after in options
            if i < first or self._is_new(after, self._open | 1 << i - first)
        ]
        # Operations that returned first are tried first; those that never returned need not be
        # placed.
        last = self._end
        options.sort(key=lambda option: self._returns[option[0]] or last, reverse=True)
        if len(options) > 1 and options[-1][0] >= first:
            options.sort(key=lambda option: self._permits(option[1]))
        return options

    def _permits(self, state: Any) -> bool:
        """Whether an operation that returned may be placed next in this state."""
        for op in [self._ops[i] for i in self._candidates() if i < self._definite]:
            try:
                if self._model.step(state, op.name, op.argument, op.result) is not None:
                    return True
            except Exception as error:
                raise self._step_error(op, state, error) from error
        return False

    def _step_error(self, op: RecordedOperation, state: Any, error: Exception) -> UsageError:
        result = "an unknown result" if op.result is UNKNOWN else f"result {brief(op.result)}"
        return UsageError(
            f"model {self._model.name} failed on {op.name} {brief(op.argument)} of process "
            f"{op.process} with {result}, in state {self._model.format_state(state)}: "
            f"{type(error).__name__}: {error}"
        )

    def _is_placed(self, i: int) -> bool:
        if i >= self._definite:
            return bool(self._open >> i - self._definite & 1)
        return i < self._low or bool(self._bits >> i - self._low & 1)

    def _mark(self, i: int) -> None:
        if i >= self._definite:
            self._open |= 1 << i - self._definite
            return
        self._bits |= 1 << i - self._low
        while self._bits & 1:
            self._bits >>= 1
            self._low += 1

    def _lift(self, i: int) -> None:
        following = self._next
        prev = self._prev
        for entry in (self._calls[i], self._returns[i]):
            if entry:
                before = prev[entry]
                after = following[entry]
                following[before] = after
                prev[after] = before
        self._left -= i < self._definite

    def _unlift(self, i: int) -> None:
        following = self._next
        prev = self._prev
        for entry in (self._returns[i], self._calls[i]):
            if entry:
                following[prev[entry]] = prev[following[entry]] = entry
        self._left += i < self._definite

    def _note(self, stack: Sequence[_Placed], state: Any) -> None:
        """Keep the order found if it is the longest. Only the changed part is copied."""
        if self._longest is None or self._left < self._longest[0]:
            self._order[self._shared :] = [step[0] for step in stack[self._shared :]]
            self._shared = len(stack)
            waiting = [i for i in self._candidates() if i < self._definite]
            self._longest = self._left, state, waiting

    def _explained(self) -> Counterexample | None:
        """Build a counterexample from the longest order that the search has found."""
        if self._longest is None:
            return None
        left, state, waiting = self._longest
        return Counterexample(
            key=self._key,
            order=tuple([self._ops[i] for i in self._order]),
            state=self._model.format_state(state),
            next=tuple([self._ops[i] for i in waiting]),
            left=left,
            total=self._definite,
            alone=self._alone,
        )
