"""`quorate replay --model`: checks whether a specification allows the log of a running system."""

from collections.abc import Iterator, Sequence
from json import loads
from pathlib import Path
from typing import Any

import msgspec

from quorate._util import terminal
from quorate._util.escaping import shortened
from quorate._util.files import explain_os_errors
from quorate._util.input_limits import (
    JSON_DEPTH_MAX,
    RECORDING_BYTES_MAX,
    check_json_depth,
    read_input,
)
from quorate.cli.workbench.check_spec import spec_in
from quorate.errors import UsageError
from quorate.protocols import configured
from quorate.workbench import display, listing
from quorate.workbench.modelcheck.specs.steps import changes
lazy from quorate.workbench.modelcheck.specs.trace_validation import Validation, validate_log

MOVES_SHOWN = 5
CHARACTERS_SHOWN = 100  # for each variable


def follow_log(
    log: Path,
    target: str,
    settings: Sequence[str],
    unlogged: Sequence[str],
    everything: bool,
    json: bool,
) -> int:
    """Validate a log against the specification `target`, and print the result.

    Returns the exit code: 0 if the specification allows all lines, 1 if it does not, and 2 if that
    is unknown.
    """
    spec = spec_in(target)
    if spec is None:
        raise UsageError(
            f"--model must be a file with a specification (quorate.workbench.spec), got {target}"
        )
    given = display.parse_settings(settings)
    state: Any = configured(spec, given)  # type: ignore[arg-type]
    with explain_os_errors(f"cannot read {log}"):  # read only once, because the file may be a pipe
        lines = read_input(log, RECORDING_BYTES_MAX).splitlines()
    found = validate_log(state, _objects(log, lines), unlogged=unlogged)

    if json:
        terminal.print_json(
            {
                "lines": found.lines,
                "line": found.line or None,
                "violated": found.broken or None,
                "stop_reason": found.stop_reason or None,
                "possible": [{"step": m.name, "unlike": m.unlike} for m in found.moves],
                "unread": found.unread,
                "unchecked": found.unchecked,
            }
        )
        return found.exit_code

    name = f"{target.partition(':')[0]}, {spec.__name__}"
    if found.line:
        line = lines[found.line - 1].decode(errors="replace")
        print(f"{found.line:4}  {shortened(line.strip(), terminal.width() - 6)}\n")
        _print_mismatch(found, name, everything)
    elif found.stop_reason:
        terminal.say(f"Unknown: there are more than {found.stop_reason}.")
    else:
        terminal.say(f"{name} allows all of {log}: {found.lines:,} lines.")

    if found.unread:
        print()
        terminal.say(f"Not compared, because the specification has no {', '.join(found.unread)}.")
    if found.unchecked:
        print()
        terminal.say(f"Not checked, because only invariants are: {', '.join(found.unchecked)}.")
    return found.exit_code


def _objects(log: Path, lines: Sequence[bytes]) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield the number and the JSON object of each line. Raises UsageError for an invalid line."""
    for number, line in enumerate(lines, start=1):
        if line.strip():
            try:
                yield number, _object(line)
            except ValueError as error:  # msgspec's errors are ValueErrors, too
                raise UsageError(
                    f"{log}, line {number}: expected a JSON object ({error})"
                ) from error


def _object(line: bytes) -> dict[str, Any]:
    check_json_depth(line, JSON_DEPTH_MAX)
    try:
        return msgspec.json.decode(line, type=dict[str, Any])
    except msgspec.DecodeError:  # it may contain NaN, or begin with a byte order mark
        return msgspec.convert(loads(line), dict[str, Any])


def _print_mismatch(found: Validation, name: str, everything: bool) -> None:
    if found.broken:
        terminal.say(f"After line {found.line}, {found.broken} is violated in {name}. The state:")
    else:
        terminal.say(f"Line {found.line} is not possible in {name}. The state before it:")

    print()
    assert found.before is not None
    for change in changes(None, found.before):
        print(terminal.wrapped(f"  {shortened(change, CHARACTERS_SHOWN)}", "      "))
    if found.broken:
        return

    print("\nWhat could have come next:\n" if found.moves else "\nNothing could have come next.")
    shown = found.moves if everything else found.moves[:MOVES_SHOWN]
    for number, move in enumerate(shown, start=1):
        details = move.unlike or [
            shortened(c, CHARACTERS_SHOWN) for c in changes(found.before, move.state)
        ]
        listing.print_step(number, " | ".join((move.name, *details)))
    if len(shown) < len(found.moves):
        print(f"      … {len(found.moves) - len(shown)} more; --all prints them")
