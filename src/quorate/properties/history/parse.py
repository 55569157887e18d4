"""Reads histories from files: lines of JSON, and Jepsen's history.edn, history.txt and jepsen.log.

Source: jepsen-io/jepsen, `print.clj`, `store.clj` and `independent.clj`. Entries of Jepsen's
nemesis and unrelated lines of a log are left out.
"""

import gzip
import io
import json
import re
import sys
import warnings
import zlib
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.input_limits import (
    HISTORY_DEPTH_MAX,
    RECORDING_BYTES_MAX,
    check_json_depth,
    read_at_most,
    read_input,
)
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.properties.history.edn import NotEdn, Symbol, Tagged, read_edn
from quorate.properties.history.entries import Entry, operations_of, pair_entries
from quorate.properties.history.models import RecordedOperation
from quorate.properties.history.timestamps import (
    STAMP,
    field_with_time,
    is_time,
    to_number,
    why_times_are_ignored,
)
from quorate.properties.history.values import to_json_value

NEMESIS = ":nemesis"
_NO_CLIENTS = (NEMESIS, "nemesis")
GZIP = b"\x1f\x8b"
UTF_16 = (b"\xff\xfe", b"\xfe\xff")  # as PowerShell writes it


def read_history(
    path: Path | str, independent: bool | None = None
) -> tuple[RecordedOperation, ...]:
    """Read a history from a file, for `check_history`.

    Args:
        path: A file with lines of JSON, or Jepsen's history.edn, history.txt or jepsen.log. The
            file may be compressed with gzip; "-" means standard input.
        independent: Whether each value is `[key value]`, as jepsen.independent writes it. With
            None, this is detected automatically, provided that some call has the value `[key nil]`.

    Returns:
        The operations in the order of their calls, without those that failed. If the file has times
        that cannot be used, that is the order of the lines, and a warning says so.

    Raises:
        UsageError: If the file cannot be read, is not a history, has more than 512 MiB, or is
            nested more than 100 levels deep.
    """
    entries = read_entries(path, independent)
    if warning := ignored_times(entries):
        # Python shows the same text only once, so without the path a second file would be silent.
        warnings.warn(f"{path}: {warning}", stacklevel=2)
    return operations_of(entries)


def ignored_times(entries: Sequence[Entry]) -> str:
    """Return a warning if the entries have times that do not decide their order, or else ""."""
    # The files of two clients are concatenated. By its lines, all of one client's operations come
    # first, so a stale read would pass.
    why = why_times_are_ignored([(entry.process, entry.time) for entry in entries])
    for at, entry in enumerate(entries, start=1):
        if entry.unread_time:
            why = f'entry {at} has a time {entry.unread_time}; only the field "time" is read'
            break
    return f"ordering operations by line, not by timestamp, because {why}" if why else ""


def read_entries(path: Path | str, independent: bool | None = None) -> list[Entry]:
    """Read the entries of a history file, in any format that this module supports.

    `independent` says whether each value is `[key value]`, as jepsen.independent writes it. If it
    is None, that form is detected, provided that some call has the value `[key nil]`. Raises
    UsageError, with the line number, if the file is not a history.
    """
    text = _text(path) + "\n"
    entries = [
        entry
        for entry in _entries(path, text)
        if entry.process not in _NO_CLIENTS and (entry.process, entry.type) != (None, "info")
    ]
    if not entries:
        raise UsageError(f"{path} contains no history entries")
    _check_field_names(path, text, entries)
    entries = _by_client(entries)
    if _looks_independent(entries) if independent is None else independent:
        return split_keys(entries)
    return entries


_MISNAMED = {
    ("invoke", "value"): "val|values|args?|arguments?|input",
    ("ok", "value"): "val|values|results?|ret|returned|response|output",
    ("invoke", "key"): "kye|keys|obj|object",
}

_MEANINGFUL = r'(?!\s|null|true|"ok"|""|\[\s*\]|\{\s*\})'  # a value that says something


def _check_field_names(path: Path | str, text: str, entries: Sequence[Entry]) -> None:
    """Raise UsageError if the JSON seems to use another name for the field "value" or "key".

    Such a field would be ignored, and the verdict on the history would be meaningless.
    """
    for (kind, name), others in _MISNAMED.items():
        if not any(getattr(entry, name) is not None for entry in entries if entry.type == kind):
            other = re.search(rf'"({others})"\s*:\s*{_MEANINGFUL}', text, re.IGNORECASE)
            if other and repr(other[1]) not in repr([entry.value for entry in entries]):
                raise UsageError(
                    f'{path}: {kind} entries must have the field "{name}"; rename "{other[1]}" to '
                    f'"{name}"'
                )


def _by_client(entries: list[Entry]) -> list[Entry]:
    """Sort the entries by client and time, if their calls and ends do not pair up as given.

    That happens if the file lists the newest entry first, or has no order at all. If any entry
    lacks a time, the entries are returned unchanged.
    """
    try:
        pair_entries(entries)
    except UsageError:
        times = [to_number(entry.time) for entry in entries]
        if None not in times:
            timed = list(zip(entries, times, strict=True))
            if times == sorted(times, reverse=True):
                timed.reverse()  # including those with equal times
            timed.sort(key=lambda pair: (str(pair[0].process), pair[1]))
            return [entry for entry, _ in timed]
    return entries


def _text(path: Path | str) -> str:
    """Read the text of a file, which may be compressed. The path `-` means standard input."""
    try:
        if str(path) == "-":
            data = read_at_most(sys.stdin.buffer, RECORDING_BYTES_MAX)
        else:
            data = read_input(Path(path), RECORDING_BYTES_MAX)
        if data.startswith(GZIP):
            data = read_at_most(gzip.GzipFile(fileobj=io.BytesIO(data)), RECORDING_BYTES_MAX)
        encoding = "utf-16" if data.startswith(UTF_16) else "utf-8-sig"
        return io.TextIOWrapper(io.BytesIO(data), encoding).read()  # with any kind of line ending
    except (OSError, EOFError, zlib.error) as error:
        raise UsageError(f"cannot read {path}: {getattr(error, 'strerror', 0) or error}") from error
    except UnicodeDecodeError as error:
        raise UsageError(f"{path} must be UTF-8 text: {error.reason}") from error


_MAPS = re.compile(r"(?:\s++|;[^\n]*+\n)*+(?:[\[(]\s*+)?(?:\{\s*:|#\w)")
"""Matches the beginning of a text that consists of EDN maps or records."""
_LOGGED = re.compile(r"\s*(\d{4}-\d\d-\d\d.*?\s)?(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b")
_KINDS = ":(invoke|ok|fail|info)"
_OPERATION = re.compile(rf"(?<!\S)(\S++)\t{_KINDS}\t(\S++)(?:\t(.*)|\s*+$)")
_PASTED = re.compile(rf"\s*+(\S++)\s++{_KINDS}\s++(\S++)(?:\s++(.*))?")
"""Matches an operation whose tabs have become spaces, as happens after copy and paste."""
_PASTED_IN_LOG = re.compile(rf"(?<!\S)({NEMESIS}|[^\s:{{]\S*+)\s++{_KINDS}\s++(:\S++)(?:\s++(.*))?")
"""Like `_PASTED`, within a line. It must not match prose, or a printed map such as `:type :ok`."""
_ENTRY_START = re.compile(rf"\{{|{_KINDS}")
_JSON_TYPE = re.compile(r'"type"\s*+:\s*+"(?:invoke|ok|fail|info)"')
_JOINED = re.compile(rf"(?<!\S)\d++\s++{_KINDS}\s++:\w")
_DAMAGED = re.compile(
    rf"(?:^\s*+|jepsen\.(?:util|print)\W++)\d++\s++(?:{_KINDS}(?!\S)|\S++\s++:)"
    rf"|(?<!\S)\d++\s++{_KINDS}\s*+$|^\s*+{_KINDS}\s++:"
)
"""Matches what is left of an operation in a line that was wrapped or edited."""


def _entries(path: Path | str, text: str) -> Iterator[Entry]:
    at = 0
    try:
        if _MAPS.match(text):
            for at, form in read_edn(text):  # noqa: B007
                for item in form if isinstance(form, tuple) else (form,):
                    yield from _of_map(item)
            return
        in_log = False
        stamp = ""
        opening = ("{", "[") if text.lstrip().startswith("[") else "{"
        while at < len(text):
            end = text.index("\n", at)
            line = text[at:end]
            in_log = in_log or _LOGGED.match(line) is not None
            if _has_json_entry(line) if in_log else line.lstrip().startswith(opening):
                entries, at = _json(text, text.index("{", at) if in_log else at, end)
            else:
                entries = [*_of_line(line, in_log)] if line.strip() else []
                at = end + 1
            # The times in front of a log's lines matter only if they contradict their order.
            if entries and (found := STAMP.search(_ENTRY_START.split(line, 1)[0])):
                if found[0] < stamp and entries[0].time is None:
                    where = "in front of it that is earlier than that of the entry before"
                    entries[0] = msgspec.structs.replace(entries[0], unread_time=where)
                stamp = found[0]
            yield from entries
    except ValueError as error:  # including those of msgspec
        at = error.at if isinstance(error, NotEdn) else at
        number = text.count("\n", 0, at) + 1
        raise UsageError(f"{path}, line {number}: invalid history entry ({error})") from error


_entry_of = msgspec.json.Decoder(prepared(Entry)).decode
_any_json = json.JSONDecoder().raw_decode


def _json(text: str, at: int, end: int) -> tuple[list[Entry], int]:
    """Parse the JSON object or array at `at`, and return its entries and the position after it.

    The value may span several lines, and may use Python's extensions to JSON, such as NaN.
    """
    line = text[at:end]
    if line.count("[") + line.count("{") > HISTORY_DEPTH_MAX:
        check_json_depth(line, HISTORY_DEPTH_MAX)
    try:
        entry = _entry_of(line)
        if entry.time is None:
            entry = _with_unread_time(entry, msgspec.json.decode(line))
        return [entry], end + 1
    except msgspec.DecodeError:
        check_json_depth(text, HISTORY_DEPTH_MAX, at)
        value, end = _any_json(text, end - len(line.lstrip()))
    objects = to_json_value(value if isinstance(value, list) else [value])
    entries = msgspec.convert(objects, prepared(list[Entry]))
    return [_with_unread_time(*pair) for pair in zip(entries, objects, strict=True)], end


def _with_unread_time(entry: Entry, fields: dict[str, Any]) -> Entry:
    """Note in an entry without a `time` whether another of its fields seems to hold one."""
    others = {name: value for name, value in fields.items() if name not in Entry.__struct_fields__}
    if entry.time is None and (name := field_with_time(others)):
        return msgspec.structs.replace(entry, unread_time=f"in the field {name!r:.60}")
    return entry


def _has_json_entry(line: str) -> bool:
    """Return whether a line of a log has an entry in JSON, as when a program prints both."""
    return "{" in line and bool(_JSON_TYPE.search(line)) and not _operation_in(line, in_log=True)


def _operation_in(line: str, in_log: bool) -> re.Match[str] | None:
    return _OPERATION.search(line) or (_PASTED_IN_LOG.search if in_log else _PASTED.match)(line)


def _of_line(line: str, in_log: bool) -> Iterator[Entry]:
    """Yield the entry in a line, if any. Tabs separate its process, type, function and value."""
    # A line that is skipped by mistake may be the only evidence of a violation, and the verdict
    # would be "holds". So whatever resembles an operation is either read or rejected.
    found = _operation_in(line, in_log)
    if found is None:
        if in_log and not _DAMAGED.search(line):
            return
        raise ValueError(
            "expected a JSON object, or process, type, function and value separated by tabs"
        )
    process, kind, name, rest = found.groups()
    rest = rest or ""
    has_value = kind in ("invoke", "ok")  # others may give a reason, as free text
    ignored = line[: found.start()], rest.partition("\t")[2] if has_value else rest
    if any(_JOINED.search(re.sub(r'"[^"]*+"', "", text)) for text in ignored):
        raise ValueError("expected one operation in a line, got several")
    if process == NEMESIS:
        return
    value = None
    if has_value:
        try:
            values = [form for _, form in read_edn(rest.partition("\t")[0])]
        except NotEdn as error:
            raise ValueError(str(error)) from None
        if len(values) != 1:
            raise ValueError(f"expected one value, got {len(values)}")
        value = values[0]
    entry = _entry({"process": process, "type": kind, "f": name, "value": value})
    if any(map(is_time, ignored[1].split("\t"))):
        entry = msgspec.structs.replace(entry, unread_time="after its value")
    yield entry


def _of_map(form: Any) -> Iterator[Entry]:
    if isinstance(form, Tagged):
        form = form.value  # a record: #jepsen.history.Op{...}
    try:
        fields = {str(key).removeprefix(":"): value for key, value in form}
    except TypeError, ValueError:
        raise ValueError(f"expected a map, got {form!r}") from None
    if fields.get("process") != Symbol(NEMESIS):
        yield _entry(fields)


def _entry(fields: dict[str, Any]) -> Entry:
    names = {
        name: str(fields.get(name, default)).removeprefix(":")
        for name, default in (("process", "0"), ("type", "none"), ("f", ""))
    }
    process = names["process"]
    known = {"process": int(process) if process.isdecimal() else process}
    rest = {name: fields.get(name) for name in ("value", "key", "time")}
    return _with_unread_time(msgspec.convert(names | known | rest, prepared(Entry)), fields)


def _looks_independent(entries: Sequence[Entry]) -> bool:
    """Return whether the entries seem to have been written by jepsen.independent.

    In that case, every call has a pair as its value and has no `key`, and at least one of the pairs
    is `[key nil]`.
    """
    calls = [entry for entry in entries if entry.type == "invoke"]
    pairs = all(_is_pair(call.value) and call.key is None for call in calls)
    return pairs and any(call.value[1] is None for call in calls)


def _is_pair(value: Any) -> bool:
    return isinstance(value, tuple | list) and len(value) == 2


def split_keys(entries: Sequence[Entry]) -> list[Entry]:
    """Split each value, [key value], into key and value. Raises UsageError for another value."""
    return [_split_key(entry, at) for at, entry in enumerate(entries, start=1)]


def _split_key(entry: Entry, at: int) -> Entry:
    if entry.type not in ("invoke", "ok") or (entry.type == "ok" and entry.value is None):
        return entry
    if not _is_pair(entry.value):
        raise UsageError(
            f"entry {at}: expected [key value], got {entry.value!r}; try --no-independent"
        )
    key, value = entry.value
    return msgspec.structs.replace(entry, key=key, value=value)
