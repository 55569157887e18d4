"""The report on a failing trace that was shrunk."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import Any

import msgspec

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import Trace
from quorate.workbench import display
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.sim import Shrunk, faults_in, shrink
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.export import is_replayable
from quorate.workbench.traces.text_diagram import step_marks, text_diagram

STEPS_SHOWN = 30
"""The most steps to print after the last fault: the run may go on without end."""


def try_to_shrink(trace: Trace) -> Shrunk | None:
    """A small trace that fails in the same way. If there is none, None, with a warning."""
    with terminal.ticker() as tick:
        try:
            return shrink(
                trace,
                (lambda runs, steps: tick.show(f"shrinking: {steps} steps left, {runs} runs"))
                if tick
                else None,
            )
        except (UsageError, KeyboardInterrupt) as error:
            terminal.warn(f"not shrunk: {str(error) or 'interrupted'}")
            return None


def shrunk_as_data(shrunk: Shrunk) -> dict[str, Any]:
    """The report as data for JSON."""
    trace = shrunk.trace
    return {
        "before": shrunk.before,
        "after": shrunk.after,
        "runs": shrunk.runs,
        "settings": trace.header.settings,
        "faults": faults_in(world_of(trace.header), trace),
        "steps": display.lines_of(trace),
    }


def print_shrunk(shrunk: Shrunk, path: Path | None) -> None:
    """Print the small trace, and the faults that are left in it."""
    trace = shrunk.trace
    header = shrunk.trace.header
    steps = "1 step" if shrunk.after == 1 else f"{shrunk.after} steps"
    terminal.say(
        f"{header.violated} is violated in {steps} instead of {shrunk.before:,} "
        f"(found in {shrunk.runs:,} runs)"
        + "".join(f"; {name}={value}" for name, value in header.settings.items())
    )
    print()
    diagram = explained_diagram(trace)
    shown = msgspec.structs.replace(diagram, steps=diagram.steps[: shrunk.after + STEPS_SHOWN])
    print(text_diagram(shown, terminal.width()))
    print()
    lines = display.narration(shown)
    marks = step_marks(diagram)
    display.print_steps(lines[: shrunk.after], None, "", marks=marks)
    if len(lines) > shrunk.after:
        print("      From here on, there are no faults:")
        for number, line in enumerate(lines[shrunk.after :], start=shrunk.after + 1):
            display.print_step(number, line, marks.get(number - 1, " "))
        if later := len(trace.records) - len(lines):
            print(f"      … {later:,} later steps; --trace FILE keeps them")
    display.print_explanation(diagram)
    print()
    faults = faults_in(world_of(header), trace)
    print("Faults that matter:" if faults else "No fault is needed.")
    for fault in faults:
        print(terminal.wrapped(f"  {fault}", "    "))
    if path is not None and is_replayable(path):
        print(f"Step through it again: quorate replay {shlex.quote(str(path))}")
