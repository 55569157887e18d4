"""Histories: what clients called, when, and with what result.

A history has a line of JSON for each call and for each end of a call, in Jepsen's terms:

    {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 3}
    {"process": 0, "type": "ok", "f": "write", "key": "x", "value": null}

`invoke` begins an operation, and `ok` ends it with a result. `fail` says that it certainly did not
happen. `info` says that the outcome is unknown: it may take effect at any later time, or never. An
operation that never ends counts as `info`. A process has one open operation at a time. An `info`
that ends no operation, perhaps with process null, is about something else, such as a fault.
"""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Iterable, Sequence
from copy import deepcopy
from pathlib import Path
from typing import Any, Literal

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.models import UNKNOWN, Operation
from quorate.properties.history.timestamps import moments


class Entry(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A line of a log.

    `value`: the argument of a call, or the result at its end. `time`: a number in any unit, or text
    in ISO 8601.
    """

    process: int | str | None
    type: Literal["invoke", "ok", "fail", "info"]
    f: str = ""
    key: Any = None
    value: Any = None
    time: Any = None


class Recorder:
    """Records a history as it happens; clients may be tasks or threads.

    Files of several processes can be concatenated, because each entry has a time.
    """

    def __init__(self) -> None:
        self._entries: list[Entry] = []
        self._time_ns = 0
        self._lock = threading.Lock()

    def call(self, process: int | str, name: str, argument: Any = None, key: Any = None) -> None:
        """Record that a process is about to call an operation."""
        self._add(Entry(process=process, type="invoke", f=name, key=key, value=deepcopy(argument)))

    def ok(self, process: int | str, result: Any = None) -> None:
        """Record that the process's operation was done, with this result."""
        self._add(Entry(process=process, type="ok", f="", value=deepcopy(result)))

    def fail(self, process: int | str) -> None:
        """Record that the process's operation certainly did not happen, and never will."""
        self._add(Entry(process=process, type="fail", f=""))

    def info(self, process: int | str) -> None:
        """Record that the process's operation may have happened, or may yet happen."""
        self._add(Entry(process=process, type="info", f=""))

    def _add(self, entry: Entry) -> None:
        with self._lock:
            self._time_ns = max(self._time_ns, time.time_ns())  # the clock may be set back
            self._entries.append(msgspec.structs.replace(entry, time=self._time_ns))

    def operations(self) -> tuple[Operation, ...]:
        """The history so far."""
        with self._lock:
            return operations_of(tuple(self._entries))

    def write(self, path: Path | str) -> None:
        """Write the history so far to a file, as lines of JSON.

        Bytes become base64, and values that JSON lacks become text.
        """
        with self._lock:
            lines = [msgspec.json.encode(written(entry)) for entry in self._entries]
        Path(path).write_bytes(b"".join(line + b"\n" for line in lines))


def written(value: Any) -> Any:
    """Convert a value for JSON, so that different values stay different."""
    match value:
        case Entry():
            fields = {"key": written(value.key), "value": written(value.value)}
            return msgspec.structs.replace(value, **fields)
        case str():  # may hold half a character, as file names do
            return value.encode("utf-8", "backslashreplace").decode()
        case float() if not math.isfinite(value):
            return repr(value)
        case list() | tuple():
            return [written(item) for item in value]
        case set() | frozenset():
            return sorted(map(written, value), key=repr)
        case dict() if all(isinstance(key, str) for key in value):
            return {written(key): written(item) for key, item in value.items()}
        case dict():
            return written(set(frozen(value)))
    return value


def operations_of(entries: Sequence[Entry]) -> tuple[Operation, ...]:
    """The operations of a log, in order of their calls; those that failed are left out.

    Raises UsageError if a process ends an operation that it did not begin, or begins two at once.
    """
    found, at = [], moments([(entry.process, entry.time) for entry in entries])
    for called, returned in pair(entries):
        call, end = entries[called - 1], entries[returned - 1] if returned else None
        if end is None or end.type == "info":
            found.append(_operation(call, at[called - 1], None, UNKNOWN))
        elif returned and end.type == "ok":
            found.append(_operation(call, at[called - 1], at[returned - 1], frozen(end.value)))
    return tuple(sorted(found, key=lambda operation: operation.called))


def pair(entries: Sequence[Entry]) -> Iterable[tuple[int, int | None]]:
    """The call and the end of each operation, as positions counted from 1, in order of the calls.

    Raises UsageError as `operations_of` does.
    """
    open_at: dict[Any, int] = {}
    ends: dict[int, int | None] = {}
    for at, entry in enumerate(entries, start=1):
        begun = open_at.pop(entry.process, None)
        if entry.type == "invoke":
            if begun is not None:
                raise UsageError(
                    f"entry {at}: process {entry.process} calls {entry.f} while its "
                    f"{entries[begun - 1].f} is open; concurrent callers need a process each, "
                    "and a call whose client crashed ends with info"
                )
            open_at[entry.process] = at
            ends[at] = None
        elif begun is not None:
            _refuse_other(entries[begun - 1], entry, at)
            ends[begun] = at
        elif entry.type != "info":  # an info may be about a fault instead
            raise UsageError(
                f"entry {at}: process {entry.process} ends an operation ({entry.type}) "
                "that it did not begin"
            )
    return ends.items()


def _refuse_other(call: Entry, end: Entry, at: int) -> None:
    """Raise UsageError if a process ends another operation than it called."""
    for began, ended in ((call.f, end.f), (call.key, end.key)):
        if ended not in ("", None, began) and end.type != "info":
            raise UsageError(
                f"entry {at}: process {end.process} ends {ended!r}, but it had begun {began!r}"
            )


def _operation(call: Entry, called: int, returned: int | None, result: Any) -> Operation:
    return Operation(
        process=call.process,
        name=call.f,
        argument=frozen(call.value),
        result=result,
        key=frozen(call.key),
        called=called,
        returned=returned,
    )


def frozen(value: Any) -> Any:
    """Make a value hashable: lists become tuples, and mappings frozensets of pairs."""
    if isinstance(value, set | frozenset):
        return frozenset(map(frozen, value))
    if isinstance(value, bytearray):
        return bytes(value)
    if isinstance(value, list | tuple):
        return tuple([item if type(item) is int else frozen(item) for item in value])
    if isinstance(value, dict):
        return frozenset((key, frozen(item)) for key, item in value.items())
    return value
