"""Reports the outcome of a check as text."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable, Iterator

from quorate.kernel import brief
from quorate.properties.history.linearizability import Outcome
from quorate.properties.history.models import UNKNOWN, Operation
from quorate.properties.history.values import shown
from quorate.properties.history.wgl import Stuck

LAST = 12


def report(outcome: Outcome, width: int = 80, last: int | None = LAST) -> str:
    """Describe an outcome, with the `last` operations of the longest order (None: all).

    Lines have at most `width` columns, unless a word is longer.
    """
    apart = f" on {outcome.parts:,} objects" if outcome.parts > 1 else ""
    lines = [
        f"{outcome.model}: {outcome.verdict}; {outcome.operations:,} operations{apart}, "
        f"{outcome.indefinite:,} with unknown outcome, {outcome.steps:,} steps"
    ]
    if outcome.reason:
        lines.append(f"unknown, because {outcome.reason}")
    if outcome.stuck is not None:
        lines += ["", *_explain(outcome.stuck, last)]
    return wrapped(lines, width, 12)


def wrapped(lines: Iterable[str], width: int, indent: int) -> str:
    """Wrap lines to `width` columns, unless a word is longer; continuation lines are indented."""
    return "\n".join(
        textwrap.fill(
            line,
            width,
            subsequent_indent=" " * indent,
            break_long_words=False,
            break_on_hyphens=False,
        )
        for line in lines
    )


def _explain(stuck: Stuck, last: int | None) -> Iterator[str]:
    of = "" if stuck.key is None else f" of {brief(stuck.key)}"
    count = len(stuck.order)
    first = 0 if last is None else max(0, count - last)
    which = "are wrong whatever the others did" if stuck.alone else "returned"
    yield (
        f"The longest order found{of} has {stuck.total - stuck.left:,} of the {stuck.total:,} "
        f"operations that {which}:"
    )
    if first:
        yield f"      … {first:,} earlier ones"
    for number, operation in enumerate(stuck.order[first:], start=first + 1):
        yield f"{number:5}  {_shown(operation)}"
    yield f"The state is then {stuck.state}. One of these must be next, but none fits:"
    for operation in stuck.next:
        yield f"    ✗  {_shown(operation)}, from {operation.called} to {operation.returned}"


def _shown(operation: Operation) -> str:
    words = [operation.name]
    if operation.argument is not None:
        words.append(shown(operation.argument))
    if operation.result is UNKNOWN:
        words.append("→ unknown")
    elif repr(operation.result) != repr(operation.argument):
        words.append(f"→ {shown(operation.result)}")
    return f"process {operation.process}: " + " ".join(words)
