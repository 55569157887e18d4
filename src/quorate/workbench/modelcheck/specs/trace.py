"""Writes the trace of a specification as JSON, as text or as a web page, and reads the JSON."""

import html
import importlib.resources
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Any

import msgspec

from quorate._platform.files import write_output
from quorate._util.files import explain_os_errors
from quorate._util.input_limits import (
    JSON_DEPTH_MAX,
    RECORDING_BYTES_MAX,
    check_json_depth,
    read_input,
)
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import Map
from quorate.kernel.formatting import brief
from quorate.workbench.equal_values import map_parts
from quorate.workbench.modelcheck.specs.steps import Step, changes, format_value, narration
from quorate.workbench.spec import Spec, variables_of

FORMAT = 1


class RecordedStep(msgspec.Struct, frozen=True):
    """An action with its arguments, and the variables after it, as `exact_state` gives them."""

    action: str
    state: dict[str, str]


class SpecTrace(msgspec.Struct, frozen=True, kw_only=True):
    """A recorded run of a specification.

    `specification` has the form FILE.py:Name, and `settings` holds the constants as they were given
    to --set. `loop` and `stutters` have the same meaning as in `SpecVerdict`.
    """

    specification: str
    format: int = FORMAT
    mutant: str | None = None
    settings: dict[str, str] = {}
    violated: str | None = None
    loop: int | None = None
    stutters: bool = False
    steps: Annotated[tuple[RecordedStep, ...], msgspec.Meta(min_length=1)] = ()


class _Verbatim(str):
    """A string that appears without quotes inside the `repr` of another value."""

    __slots__ = ()
    __repr__ = str.__str__


def exact_state(state: Spec) -> dict[str, str]:
    """Format each variable as an unambiguous string that is the same in every process."""
    return {name: repr(_with_sorted_sets(value)) for name, value in variables_of(state).items()}


def _with_sorted_sets(value: Any) -> Any:
    if isinstance(value, frozenset):
        members = sorted(repr(_with_sorted_sets(member)) for member in value)
        return _Verbatim(f"{{{', '.join(members)}}}" if members else "frozenset()")
    return map_parts(value, _with_sorted_sets)


def read_spec_trace(path: Path) -> SpecTrace:
    """Read a trace from a JSON file. Raises UsageError if the file is damaged."""
    with explain_os_errors(f"cannot read {path}"):
        data = read_input(path, RECORDING_BYTES_MAX)
    try:
        check_json_depth(data, JSON_DEPTH_MAX)
        trace = msgspec.json.decode(data, type=prepared(SpecTrace))
    except (ValueError, msgspec.DecodeError) as error:
        raise UsageError(f"{path} is not the trace of a specification: {error}") from error

    if trace.format != FORMAT:
        raise UsageError(f"{path} has trace format {trace.format}; this version reads {FORMAT}")
    steps = trace.steps
    if not steps:
        raise UsageError(f"a trace must have at least one step, but {path} has none")
    if trace.loop is not None and not (
        0 < trace.loop < len(steps) and steps[trace.loop - 1].state == steps[-1].state
    ):
        raise UsageError(f"{path} is damaged: the steps from {trace.loop} on are not a loop")
    return trace


def check_spec_trace_name(path: Path) -> None:
    """Raise UsageError unless the extension of `path` names a format for specifications."""
    from quorate.workbench.traces.export import is_replayable  # imported late: it loads all formats

    if path.suffix not in (".html", ".txt") and not is_replayable(path):
        raise UsageError(
            "the trace of a specification must be written as .html, .txt or .json (which can be "
            f"replayed), got {path}"
        )


def write_spec_trace(trace: SpecTrace, steps: Sequence[Step], path: Path) -> None:
    """Write a run in the format that the extension of `path` selects.

    `trace` supplies the description of the run, and `steps` its states.
    """
    check_spec_trace_name(path)
    if path.suffix == ".html":
        text = _page(trace, steps)
    elif path.suffix == ".txt":
        lines = [f"{number:4}  {line}" for number, line in enumerate(narration(steps))]
        text = "\n".join([_title(trace), _ending(trace, steps), *lines, ""])
    else:
        recorded = tuple(RecordedStep(step.action, exact_state(step.state)) for step in steps)
        text = msgspec.json.encode(msgspec.structs.replace(trace, steps=recorded)).decode() + "\n"

    try:
        write_output(path, text)
    except OSError as error:
        raise UsageError(f"cannot write {path}: {error.strerror}") from error


def _title(trace: SpecTrace) -> str:
    parts = [Path(trace.specification).name, *(f"{k}={v}" for k, v in trace.settings.items())]
    return "; ".join([*parts, f"mutant {trace.mutant}"] if trace.mutant else parts)


def _ending(trace: SpecTrace, steps: Sequence[Step]) -> str:
    last = len(steps) - 1
    if trace.violated is None:
        return "Nothing is violated."
    if trace.loop is not None:
        return f"{trace.violated} is violated: steps {trace.loop} to {last} can repeat forever."
    if trace.stutters:
        return f"{trace.violated} is violated: nothing has to happen after step {last}."
    return f"{trace.violated} is violated at step {last}."


def _page(trace: SpecTrace, steps: Sequence[Step]) -> str:
    shown = []
    before = None
    for step in steps:
        values = variables_of(step.state)
        if step.image is not None:
            abstract = type(step.image).__name__
            values |= {f"{abstract}.{k}": v for k, v in variables_of(step.image).items()}
        changed = "" if before is None else " | ".join(changes(before, step.state))
        parts = [[name, _parts(value)] for name, value in values.items()]
        shown.append({"action": step.action, "changes": changed, "variables": parts})
        before = step.state

    data = {"steps": shown, "loop": trace.loop, "violated": trace.violated is not None}
    page = importlib.resources.files(__package__).joinpath("viewer.html")
    return page.read_text(encoding="utf-8").replace(
        "{{HEADER}}",
        f"<title>{html.escape(_title(trace))}</title>\n"
        f"<header><h1>{html.escape(_title(trace))}</h1>"
        f'<p id="ending">{html.escape(_ending(trace, steps))}</p></header>\n'
        f'<data id="data" value="{html.escape(msgspec.json.encode(data).decode())}"></data>',
    )


def _parts(value: Any) -> list[str]:
    """Split a value into the pieces that the web page highlights when they change."""
    if isinstance(value, Map):
        return [f"{brief(key)}: {format_value(item)}" for key, item in value.sorted()]
    if isinstance(value, frozenset):
        return sorted(map(brief, value))
    return [brief(value)]
