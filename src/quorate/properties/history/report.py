"""Reports the result of a linearizability check as text."""

import textwrap
from collections.abc import Iterator

from quorate.kernel.formatting import brief
from quorate.properties.history.linearizability import LinearizabilityResult
from quorate.properties.history.models import UNKNOWN, RecordedOperation
from quorate.properties.history.values import format_value
from quorate.properties.history.wgl import Counterexample

LAST = 12


def report(result: LinearizabilityResult, width: int = 80, last: int | None = LAST) -> str:
    """Explain the result of `check_history`, as `quorate check-history` does.

    Args:
        result: The result to explain.
        width: The maximum length of a line. Only a single long word can exceed it.
        last: How many operations to show from the end of the longest valid order; None for all.

    Returns:
        The verdict and any counterexample, in several lines.
    """
    apart = f" on {result.parts:,} objects" if result.parts > 1 else ""
    lines = [
        f"{result.model}: {result.verdict}; {result.operations:,} operations{apart}, "
        f"{result.indefinite:,} with unknown outcome, {result.steps:,} steps"
    ]
    if result.reason:
        lines.append(f"unknown, because {result.reason}")
    if result.counterexample is not None:
        lines += ["", *_explain(result.counterexample, last)]
    return "\n".join(
        textwrap.fill(
            line,
            width,
            subsequent_indent=" " * 12,
            break_long_words=False,
            break_on_hyphens=False,
        )
        for line in lines
    )


def _explain(counterexample: Counterexample, last: int | None) -> Iterator[str]:
    of = "" if counterexample.key is None else f" of {brief(counterexample.key)}"
    count = len(counterexample.order)
    first = 0 if last is None else max(0, count - last)
    which = "are wrong whatever the others did" if counterexample.alone else "returned"
    yield (
        f"The longest order found{of} has {counterexample.total - counterexample.left:,} "
        f"of the {counterexample.total:,} "
        f"operations that {which}:"
    )
    if first:
        yield f"      … {first:,} earlier ones"
    for number, operation in enumerate(counterexample.order[first:], start=first + 1):
        yield f"{number:5}  {_shown(operation)}"
    yield f"The state is then {counterexample.state}. One of these must be next, but none fits:"
    for operation in counterexample.next:
        yield f"    ✗  {_shown(operation)}, from {operation.called} to {operation.returned}"


def _shown(operation: RecordedOperation) -> str:
    words = [operation.name]
    if operation.argument is not None:
        words.append(format_value(operation.argument))
    if operation.result is UNKNOWN:
        words.append("→ unknown")
    elif repr(operation.result) != repr(operation.argument):
        words.append(f"→ {format_value(operation.result)}")
    return f"process {operation.process}: " + " ".join(words)
