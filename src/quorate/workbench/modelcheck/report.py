"""The parts of the readable report of a check."""

import contextlib
import io
from collections.abc import Callable, Sequence
from typing import Protocol

from quorate._util import terminal
from quorate.kernel import Kind, Trace
from quorate.workbench import listing
from quorate.workbench.modelcheck.verdict import FIRST_VIOLATION, Status, Verdict


class _AnyVerdict(Protocol):
    """The verdict on a property of a world or of a specification."""

    @property
    def name(self) -> str: ...
    @property
    def kind(self) -> str: ...
    @property
    def verdict(self) -> Status: ...
    @property
    def reason(self) -> str: ...


def printed_by(report: Callable[[], None]) -> str:
    """Return the text that a function prints."""
    with contextlib.redirect_stdout(io.StringIO()) as text:
        report()
    return text.getvalue().rstrip()


def print_headline(verdict: Verdict, trace: Trace, reduced: bool) -> None:
    """Print the line above a counterexample.

    `reduced` says that the search was reduced, so that a shorter counterexample may exist.
    """
    headline = f"{verdict.name} is violated{_detail(verdict, trace, reduced)}:"
    print(f"\n{terminal.wrapped(headline)}\n")


def _detail(verdict: Verdict, trace: Trace, reduced: bool) -> str:
    count = len(trace.records)
    loop = trace.header.loop
    if loop is not None:
        return f", because steps {loop + 1} to {count} can repeat forever"
    if verdict.kind == Kind.EVENTUALLY.value:
        return f", because nothing changes after step {count}"
    return f" in {'' if reduced else 'as few as '}{count} steps"


def print_verdicts(verdicts: Sequence[_AnyVerdict]) -> None:
    """Print a table of verdicts, if there are any.

    After a violation, the undecided properties share one line below the table, so that they do not
    hide the violated one.
    """
    if not verdicts:
        return

    is_violated = any(v.verdict is Status.VIOLATED for v in verdicts)
    undecided = [v for v in verdicts if is_violated and v.verdict is Status.UNKNOWN]
    print()
    terminal.table(
        ("property", "kind", "verdict", ""),
        [(v.name, v.kind, v.verdict, v.reason) for v in verdicts if v not in undecided],
    )

    if undecided:
        names = ", ".join(v.name for v in undecided)
        reasons = dict.fromkeys(v.reason for v in undecided)
        if any(FIRST_VIOLATION in reason for reason in reasons):
            terminal.say(f"Undecided at {FIRST_VIOLATION}: {names}.")
        else:
            terminal.say(f"Undecided: {names} ({'; '.join(reasons)}).")


def print_caveats(scope: Sequence[str], growing: Sequence[str], warnings: Sequence[str]) -> None:
    """Print what the verdicts leave out, what keeps a search from ending, and likely mistakes."""
    if scope:
        print()
    for sentence in scope:
        terminal.say(sentence)

    if growing:
        names = " and ".join(growing)
        messages_pile_up = any(name.startswith("the messages on") for name in growing)
        grow = "keeps" if len(growing) == 1 and not messages_pile_up else "keep"
        print()
        terminal.say(
            f"{names} {grow} growing. Without a bound, the search never ends: set one. If there "
            "is one, --depth-max N searches N steps deep."
            + (
                " --network set keeps only one copy of repeated messages."
                if messages_pile_up
                else ""
            )
        )
    listing.print_warnings(warnings)
