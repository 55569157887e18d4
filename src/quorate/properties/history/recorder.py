"""Records the history of concurrent clients while they run."""

from __future__ import annotations

import threading
import time
from copy import deepcopy
from pathlib import Path
from typing import Any

import msgspec

from quorate.properties.history.entries import Entry, operations_of
from quorate.properties.history.models import Operation
from quorate.properties.history.values import to_json_value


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
            lines = [msgspec.json.encode(_for_json(entry)) for entry in self._entries]
        Path(path).write_bytes(b"".join(line + b"\n" for line in lines))


def _for_json(entry: Entry) -> Entry:
    return msgspec.structs.replace(
        entry, key=to_json_value(entry.key), value=to_json_value(entry.value)
    )
