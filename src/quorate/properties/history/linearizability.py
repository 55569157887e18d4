"""Linearizability: each operation takes effect at one moment between its call and its return.

Source: Herlihy and Wing, Linearizability, TOPLAS 12(3) 1990. The checker searches depth first for a
sequential order that respects real time (Wing and Gong, JPDC 17, 1993), and remembers the pairs of
placed operations and state that it has tried (Lowe, Testing for linearizability, Concurrency and
Computation 29(4) 2017). Each object is checked separately, in growing turns, so that a hard object
does not hide a violation of another one.
"""

from collections.abc import Iterable, Sequence
from typing import Literal

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.models import Model, RecordedOperation, fields_of, validate_model
from quorate.properties.history.wgl import Budget, BudgetExceeded, Counterexample, Search

STEPS_MAX = 2_000_000  # each takes about 200 bytes

TURN = 256  # steps of the search for one object before the next one's turn


class LinearizabilityResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of `check_history`.

    Attributes:
        verdict: "holds", "violated" or "unknown".
        model: The name of the model.
        operations: The number of operations in the history.
        indefinite: How many operations may or may not have taken effect.
        parts: The number of parts that were checked separately, usually one for each key.
        steps: The number of steps that the search took.
        reason: Why the verdict is unknown; otherwise empty.
        counterexample: The evidence for a violation; otherwise None.
    """

    verdict: Literal["holds", "violated", "unknown"]
    model: str
    operations: int
    indefinite: int
    parts: int
    steps: int
    reason: str = ""
    counterexample: Counterexample | None = None


def check_history(
    history: Sequence[RecordedOperation],
    model: Model,
    *,
    steps_max: int = STEPS_MAX,
    timeout_s: float | None = None,
) -> LinearizabilityResult:
    """Check whether a history of concurrent operations is linearizable.

    Args:
        history: The operations, from `Recorder.operations` or `read_history`.
        model: The sequential specification of each object in the history.
        steps_max: The maximum number of search steps. Each step takes about 200 bytes of memory.
        timeout_s: The time limit of the search, in seconds; None for no limit.

    Returns:
        The result. Its verdict is "unknown" if the search has reached a limit.

    Raises:
        UsageError: If the model does not know an operation, raises an error, or changes itself.

    Example:
        Bob reads the old value after Alice's write has returned:

        >>> from quorate.workbench.history import Recorder, Register, check_history
        >>> recorder = Recorder()
        >>> recorder.call("alice", "write", 1)
        >>> recorder.ok("alice")
        >>> recorder.call("bob", "read")
        >>> recorder.ok("bob", 0)
        >>> result = check_history(recorder.operations(), Register(0))
        >>> result.verdict
        'violated'
        >>> [(op.process, op.name) for op in result.counterexample.next]
        [('bob', 'read')]
    """
    for operation in history:
        if operation.name not in model.operations:
            raise UsageError(
                f"model {model.name} does not support the operation {operation.name!r}; choose "
                "from: " + ", ".join(model.operations)
            )
    validate_model(model)
    before = fields_of(model)
    budget = Budget(steps_max, timeout_s)
    parts = model.partition(history)
    counterexample: Counterexample | None = None
    reason = ""
    try:
        counterexample = _round_robin(
            Search(model, key, part, budget) for key, part in parts.items()
        )
    except BudgetExceeded as spent:
        reason = str(spent)
    if fields_of(model) != before:
        raise UsageError(
            f"{model.name}.step must return the new state and must not modify the model"
        )
    return LinearizabilityResult(
        verdict="violated" if counterexample else "unknown" if reason else "holds",
        model=model.name,
        operations=len(history),
        indefinite=sum(operation.returned is None for operation in history),
        parts=len(parts),
        steps=budget.steps,
        reason=reason,
        counterexample=counterexample,
    )


def _round_robin(searches: Iterable[Search]) -> Counterexample | None:
    """Run the searches in rotation, and return the first violation found, or None.

    In each round, every unfinished search runs for a limited number of steps, and that limit grows
    from round to round. After the first round, the unfinished searches are simplified if possible.
    Raises BudgetExceeded if the searches exhaust their budget.
    """
    turn = TURN
    while True:
        unfinished = []
        for search in searches:
            if not search.run(turn):
                unfinished.append(search)
            elif search.counterexample is not None:
                return search.counterexample
        if not unfinished:
            return None
        if turn == TURN:
            unfinished = [
                simplified for search in unfinished if (simplified := search.simplified())
            ]
        searches = unfinished
        turn = 4 * turn
