"""Output that `quorate check` has for both worlds and specifications: progress, scope, warnings."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorate._platform.process_info import resident_bytes
from quorate._util import terminal
from quorate.workbench import display
from quorate.workbench.modelcheck.result import Status
from quorate.workbench.modelcheck.search import FIRST_VIOLATION, Progress

if TYPE_CHECKING:
    from quorate.workbench.modelcheck import Result, Verdict, specs


def print_verdicts(verdicts: Sequence[Verdict] | Sequence[specs.SpecVerdict]) -> None:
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


def print_scope(result: Result | specs.SpecResult) -> None:
    """Print what the verdicts assume and leave out."""
    if result.scope:
        print()
    for sentence in result.scope:
        terminal.say(sentence)


def print_warnings(result: Result | specs.SpecResult) -> None:
    """Print what keeps a search from ending, and likely mistakes."""
    if result.growing:
        names = " and ".join(result.growing)
        messages_pile_up = any(name.startswith("the messages on") for name in result.growing)
        grow = "keeps" if len(result.growing) == 1 and not messages_pile_up else "keep"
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
    display.print_warnings(result.warnings)


def progress_on(tick: terminal.Ticker) -> Progress:
    """Return a function that shows the progress of a search."""
    began = time.monotonic()

    def progress(distinct: int, transitions: int, depth: int, frontier: int) -> None:
        rate = transitions / (time.monotonic() - began + 1e-9)
        tick.show(
            f"{distinct:,} states, {rate:,.0f} transitions/s, depth {depth} with {frontier:,}, "
            f"{resident_bytes() / 1e6:,.0f} MB"
        )

    return progress
