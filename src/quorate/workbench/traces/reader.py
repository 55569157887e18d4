"""Reads trace files: lines of JSON that begin with a header, as `Trace.write` writes them."""

from functools import reduce
from operator import or_
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.files import explain_os_errors
from quorate._util.input_limits import (
    JSON_DEPTH_MAX,
    RECORDING_BYTES_MAX,
    SETTINGS_BYTES_MAX,
    check_json_depth,
    read_input,
)
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import (
    At,
    Choice,
    Crash,
    For,
    Header,
    Message,
    Note,
    Receive,
    Record,
    Start,
    Timeout,
    Trace,
)
from quorate.kernel.jsonl import value_of
from quorate.kernel.trace import FORMAT
from quorate.kernel.values import decode_hook


def is_spec_trace(path: Path) -> bool:
    """Return whether a file begins like the trace of a specification, which has no header."""
    try:
        with path.open("rb") as file:
            return file.read(100).lstrip(b"{ \t\r\n").startswith(b'"specification"')
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror}") from error


def read_header(path: Path) -> Header:
    """Return the header of a trace file. Raises UsageError if the file is not a Quorate trace."""
    try:
        with path.open("rb") as file:
            line = file.readline(SETTINGS_BYTES_MAX)
        check_json_depth(line, JSON_DEPTH_MAX)
        header = msgspec.json.decode(line, type=prepared(Header))
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror}") from error
    except (ValueError, msgspec.DecodeError) as error:
        raise UsageError(f"{path} is not a quorate trace: {error}") from error
    if header.format != FORMAT:
        raise UsageError(
            f"unsupported trace format {header.format} in {path}; this version of Quorate "
            f"reads format {FORMAT}"
        )
    return header


def message_union(messages: tuple[type, ...]) -> Any:
    """Return the union of these message types.

    Raises UsageError if it cannot be decoded from JSON.
    """
    kinds: Any = reduce(or_, messages) if messages else Message
    try:
        msgspec.json.Decoder(prepared(kinds), dec_hook=decode_hook)
    except TypeError as error:
        raise UsageError(
            f"the protocol's message types cannot be decoded from JSON: {error}"
        ) from error
    return kinds


def read_trace(path: Path, messages: tuple[type, ...]) -> Trace:
    """Return the trace in a file whose messages are of the given classes."""
    header = read_header(path)
    with explain_os_errors(f"cannot read {path}"):
        data = read_input(path, RECORDING_BYTES_MAX)
    kinds = message_union(messages)

    records = []
    notes = []
    lines = data.split(b"\n")
    # A crash or a full disk may cut off the last line of a node's recording. Any other trace was
    # written at once, so a part of it would silently show another run.
    if not lines[-1].strip() or header.executor == "runtime":
        lines.pop()
    for number, line in enumerate(lines[1:], start=2):
        try:
            check_json_depth(line, JSON_DEPTH_MAX)
            raw = value_of(line)
            if "note" in raw:
                notes.append(msgspec.convert(raw, prepared(Note)))
                continue
            typed = {"event": _event(raw["event"], kinds), "lost": tuple(raw.get("lost", ()))}
            records.append(Record(**raw | typed))
        except (ValueError, msgspec.DecodeError, KeyError, TypeError) as error:
            hint = "; the file may be cut off" if number == len(lines) else ""
            raise UsageError(
                f"{path}, line {number}: invalid trace record ({error}){hint}"
            ) from error
    return Trace(header, tuple(records), tuple(notes))


def _event(raw: Any, messages: Any) -> Any:
    kind = raw["type"]
    if kind == "Receive":
        try:
            return Receive(
                raw["src"], msgspec.convert(raw["msg"], prepared(messages), dec_hook=decode_hook)
            )
        except msgspec.ValidationError as error:
            text = f"{raw['src']} sent {raw['msg']['type']}, but not as declared: {error}"
            raise msgspec.ValidationError(text) from error
    if kind == "For":
        return For(raw["role"], _event(raw["event"], messages))
    if kind == "At":
        return At(raw["at_ms"], _event(raw["event"], messages))
    if kind == "Crash":
        during = raw["during"]
        inner = None if during is None else _event(during, messages)
        return Crash(inner, raw["sent"], raw["forgets"], raw["undone"], raw["unheard"])
    return msgspec.convert(raw, prepared(Start | Timeout | Choice))
