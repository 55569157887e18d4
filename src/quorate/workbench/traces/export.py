"""Writes trace files, in the format given by the end of the file's name."""

from collections.abc import Callable, Iterable
from pathlib import Path

import msgspec

from quorate._platform.files import write_output
from quorate.errors import UsageError
from quorate.kernel import Actor, Trace
from quorate.workbench.traces.chrome import chrome
from quorate.workbench.traces.diagram_model import SpaceTime, build_diagram
from quorate.workbench.traces.html import html
from quorate.workbench.traces.jepsen import edn, json_lines
from quorate.workbench.traces.mermaid import mermaid
from quorate.workbench.traces.notation import Notation
from quorate.workbench.traces.shiviz import shiviz
from quorate.workbench.traces.text_diagram import text_diagram
from quorate.workbench.traces.text_explanation import explanation_text

TEXT_WIDTH = 120
REPLAYABLE_SUFFIXES = (".json", ".jsonl", ".trace", "")
"""The suffixes of Quorate's own trace format, which can be replayed."""


def _text(diagram: SpaceTime) -> str:
    why = f"\n{explanation_text(diagram, TEXT_WIDTH)}\n" if diagram.explanation else ""
    return f"{text_diagram(diagram, TEXT_WIDTH)}\n{why}"


FORMATS: dict[str, Callable[[SpaceTime], str]] = {
    ".html": html,
    ".txt": _text,
    ".shiviz": shiviz,
    ".edn": edn,
    ".history.jsonl": json_lines,
    ".chrome.json": chrome,
    ".mmd": mermaid,
}
"""The function that writes each of the other formats, by the suffix of the file name."""
FOR_READERS = (".html", ".txt")
"""The formats that people read, as opposed to other programs."""


def is_replayable(path: Path) -> bool:
    """Return whether the suffix of `path` selects Quorate's own format, which can be replayed."""
    return path.suffix in REPLAYABLE_SUFFIXES and not any(
        path.name.endswith(end) for end in FORMATS
    )


def check_name(path: Path) -> Path:
    """Check that the suffix of `path` selects a format, and return `path`.

    Raises UsageError if the format is unknown.
    """
    if not is_replayable(path) and not any(path.name.endswith(end) for end in FORMATS):
        known = ", ".join((*REPLAYABLE_SUFFIXES[:-1], *FORMATS))
        raise UsageError(f"unknown trace format for {path}; the name must end in one of: {known}")
    return path


def write_trace(
    trace: Trace,
    processes: Iterable[Actor],
    path: Path,
    explain: Callable[[Trace], SpaceTime] | None = None,
) -> None:
    """Write a trace to a file, in the format given by its name.

    `processes` holds the initial states of the trace's nodes. `explain` builds the diagram for the
    formats that people read. Raises UsageError if the format is unknown, or if the file cannot be
    written.
    """
    name = check_name(path).name
    processes = tuple(processes)
    try:
        if is_replayable(path):
            trace.write(path)
        else:
            write = next(FORMATS[end] for end in FORMATS if name.endswith(end))
            diagram = explain(trace) if explain else build_diagram(trace, processes, Notation())
            if not name.endswith(FOR_READERS):
                plain = build_diagram(trace, processes)
                diagram = msgspec.structs.replace(plain, traitors=diagram.traitors)
            write_output(path, write(diagram))
    except OSError as error:
        raise UsageError(f"cannot write {path}: {error.strerror}") from error
