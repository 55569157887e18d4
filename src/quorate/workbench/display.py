"""Prints traces on a terminal, and defines the options that the workbench's commands share."""

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated

from quorate._platform import shell
from quorate._util.parameters import Argument, Option
from quorate._util.terminal import warn, width, wrapped
from quorate.errors import UsageError
from quorate.kernel import Header, Network
from quorate.kernel.parameters import unquoted
from quorate.workbench.listing import print_steps
lazy from quorate.kernel import Trace
lazy from quorate.kernel.process import messages_of
lazy from quorate.workbench.explanation import explained_diagram
lazy from quorate.workbench.explanation.drift import describe_drift
lazy from quorate.workbench.trace_world import world_of
lazy from quorate.workbench.traces import export, reader
lazy from quorate.workbench.traces.diagram_model import SpaceTime
lazy from quorate.workbench.traces.export import check_name
lazy from quorate.workbench.traces.text_diagram import step_marks, text_diagram
lazy from quorate.workbench.traces.text_explanation import explanation_text

PROTOCOL_HELP = "A name from `quorate protocols`, 2pc, 3pc, or your own FILE.py."

ProtocolName = Annotated[str, Argument(metavar="PROTOCOL", help="A name from `quorate protocols`.")]
AnyProtocol = Annotated[str | None, Argument(metavar="PROTOCOL", help=PROTOCOL_HELP)]
StatesMax = Annotated[int, Option(min=1, help="Stop after this many states.")]
NetworkModel = Annotated[
    Network | None, Option(help="The network model. Default: the model that the world defines.")
]

Settings = Annotated[
    list[str], Option("--set", metavar="NAME=VALUE", help="Change a setting; repeatable.")
]

MutantName = Annotated[
    str | None,
    Option(
        "--mutant",
        metavar="NAME",
        help="Run this mutant, a deliberately broken variant of the protocol.",
    ),
]


def _trace_file(path: Path | None) -> Path | None:
    if path is None:
        return None
    # Fail now, not after hours of search, whose result would be lost.
    if path.is_dir() or not os.access(path if path.exists() else path.parent, os.W_OK):
        raise UsageError(
            f"cannot write {path}: the path must be a file in an existing, writable directory"
        )
    return check_name(path)


Imports = Annotated[
    list[str],
    Option(
        "--import",
        metavar="FILE.py",
        help="Your own file from which a trace was recorded; repeatable. A trace cannot import "
        "anything by itself.",
    ),
]
TraceFile = Annotated[
    Path | None,
    Option(
        "--trace",
        metavar="FILE",
        callback=_trace_file,
        help="Write the trace to this file. The extension selects the format: .html, .txt, "
        ".shiviz, .edn, .history.jsonl, .chrome.json, .mmd, or .json, which can be replayed.",
    ),
]


def parse_settings(pairs: Sequence[str]) -> dict[str, str]:
    """Parse `name=value` pairs. Raises UsageError for an invalid or repeated one."""
    settings: dict[str, str] = {}
    for pair in pairs:
        name, equals, value = map(unquoted, unquoted(pair).partition("="))
        if not (name and equals):
            raise UsageError(f"--set must be NAME=VALUE, got {pair!r}")
        if name in settings:
            raise UsageError(f"--set {name} must be given only once")
        settings[name] = value
    return settings


def print_command(command: str, prefix: str = "  ") -> None:
    """Print a command to copy. A long command continues on further lines, as the shell allows."""
    print(shell.continued(prefix + command, width(), " " * 6))


def offer_command(label: str, command: str) -> None:
    """Print a command after a label or, if both do not fit into one line, below it."""
    if len(f"{label}: {command}") <= width():
        print(f"{label}: {command}")
    else:
        print(wrapped(f"{label}:"))
        print_command(command)


def lines_of(trace: Trace) -> tuple[str, ...]:
    """Return the steps of a trace, one line each."""
    return tuple(record.line for record in trace.records)


def narration(diagram: SpaceTime) -> tuple[str, ...]:
    """Describe each step of a diagram in one line, including any fields that a crash reset."""
    return tuple(" | ".join((step.line, *step.lost)) for step in diagram.steps)


def print_diagram(
    trace: Trace, lines_max: int = 0, detailed: bool = False, hidden: Sequence[str] = ()
) -> SpaceTime:
    """Print the space-time diagram of a trace, and return the diagram.

    If `lines_max` is set, only the first and the last lines of a longer diagram are printed.
    If `detailed`, the fields of a message are shown even if they do not fit into its arrow.
    `hidden` names the messages, outputs and timers that are not drawn.
    """
    diagram = explained_diagram(trace)
    if drift := describe_drift(trace):
        print(f"{wrapped(drift)}\n")
    print(text_diagram(diagram, width(), lines_max, detailed, hidden))
    return diagram


def print_run(
    trace: Trace, lines_max: int = 0, last: int | None = None, hint: str = "", concise: bool = False
) -> None:
    """Print the diagram of a run, its steps, and the explanation of its violation, if any.

    `lines_max` limits the diagram as in `print_diagram`, and `last` the steps as in `print_steps`.
    If `concise`, the steps are left out, because the diagram already shows the run. A run that
    ends in a loop keeps its steps, because only their list shows where the loop begins.
    """
    diagram = print_diagram(trace, lines_max, detailed=concise)
    if not concise or trace.header.loop is not None:
        print()
        print_steps(narration(diagram), last, hint, trace.header.loop, step_marks(diagram))
    print_explanation(diagram)


def print_explanation(diagram: SpaceTime, with_source: bool = True) -> None:
    """Print an empty line, and then why the run violates its property.

    Nothing is printed for a run that violates no property.
    """
    if diagram.explanation is not None:
        print(f"\n{explanation_text(diagram, width(), with_source)}")


def trace_arguments(path: Path | str, header: Header) -> str:
    """Return the arguments with which `quorate replay` and `quorate play` open a trace."""
    if not header.protocol.endswith(".py"):
        return shell.quote(str(path))
    file = Path(header.protocol)
    file = file.relative_to(Path.cwd()) if file.is_relative_to(Path.cwd()) else file
    return shell.join([str(path), "--import", str(file)])


def write_trace(trace: Trace, path: Path) -> None:
    """Write a trace in the format that the extension of `path` selects.

    Prints a warning if the format is meant for replaying, but the trace's messages could not be
    read back.
    """
    processes = world_of(trace.header).processes
    export.write_trace(trace, processes, path, explained_diagram)
    if export.is_replayable(path):
        try:
            reader.message_union(messages_of(processes))
        except UsageError as error:
            warn(f"quorate: {path} cannot be replayed, because {error}")
