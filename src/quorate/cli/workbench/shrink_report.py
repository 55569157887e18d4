"""The report on a failing trace that was shrunk."""

from pathlib import Path
from typing import Any

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.sizes import format_count
from quorate.errors import UsageError
from quorate.kernel import Kind, Trace
from quorate.workbench import display, listing
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.sim.fault_summary import faults_in
from quorate.workbench.sim.shrinker import Shrunk, shrink
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.export import is_replayable
from quorate.workbench.traces.text_diagram import step_marks, text_diagram

STEPS_SHOWN = 30
"""The most steps to print after the last fault: the run may go on without end."""


def try_to_shrink(trace: Trace) -> Shrunk | None:
    """Return a small trace that fails in the same way. If there is none, warn and return None."""
    with progress_display.ticker() as tick:
        try:
            return shrink(
                trace, lambda runs, steps: tick.show(f"shrinking: {steps} steps left, {runs} runs")
            )
        except (UsageError, KeyboardInterrupt) as error:
            terminal.warn(f"not shrunk: {str(error) or 'interrupted'}")
            return None


def shrunk_as_data(shrunk: Shrunk) -> dict[str, Any]:
    """Convert the result of shrinking a trace to a dict for JSON output."""
    trace = shrunk.trace
    return {
        "before": shrunk.before,
        "after": shrunk.after,
        "runs": shrunk.runs,
        "settings": trace.header.settings,
        "faults": faults_in(world_of(trace.header), trace),
        "steps": display.lines_of(trace),
    }


def _headline(shrunk: Shrunk) -> str:
    header = shrunk.trace.header
    kinds = {prop.name: prop.kind for prop in world_of(header).properties}
    settings = ", ".join(f"{name}={value}" for name, value in header.settings.items())
    ending = f", with {settings}:" if settings else ":"
    if kinds.get(str(header.violated)) is Kind.EVENTUALLY:
        # No particular step violates a liveness property, so a number of steps would mislead.
        return f"{header.violated} is violated: it does not come to hold in this run{ending}"
    is_exception = str(header.violated).startswith("no step fails")
    what = "a handler raises an exception" if is_exception else f"{header.violated} is violated"
    steps = format_count(shrunk.after, "step")
    origin = f" (shrunk from {shrunk.before:,})" if shrunk.after < shrunk.before else ""
    return f"{what} in {steps}{origin}{ending}"


def print_shrunk(shrunk: Shrunk, path: Path | None) -> None:
    """Print a shrunk trace: its diagram, its steps, and the faults that remain in it."""
    trace = shrunk.trace
    header = shrunk.trace.header
    terminal.say(_headline(shrunk))
    print()

    diagram = explained_diagram(trace)
    shown = msgspec.structs.replace(diagram, steps=diagram.steps[: shrunk.after + STEPS_SHOWN])
    print(text_diagram(shown, terminal.width()))
    print()

    lines = display.narration(shown)
    marks = step_marks(diagram)
    listing.print_steps(lines[: shrunk.after], None, "", marks=marks)
    if len(lines) > shrunk.after:
        if shrunk.after:
            print("      From here on, there are no faults:")
        for number, line in enumerate(lines[shrunk.after :], start=shrunk.after + 1):
            listing.print_step(number, line, marks.get(number - 1, " "))
        if later := len(trace.records) - len(lines):
            kept = "--trace FILE keeps them" if path is None else "the saved trace has them"
            print(f"      … {later:,} later steps; {kept}")
    display.print_explanation(diagram)
    print()

    faults = faults_in(world_of(header), trace)
    title = "Faults that matter:" if shrunk.is_minimal else "Faults in this run:"
    print(title if faults else "No fault is needed.")
    for fault in faults:
        print(terminal.wrapped(f"  {fault}", "    "))
    if path is not None and is_replayable(path):
        replay = f"quorate replay {display.trace_arguments(path, header)}"
        display.offer_command("Step through it again", replay)
