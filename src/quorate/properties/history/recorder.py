"""Records the history of concurrent clients while they run."""

import threading
import time
from copy import deepcopy
from pathlib import Path
from typing import Any

import msgspec

from quorate._platform.files import write_output
from quorate.properties.history.entries import Entry, operations_of
from quorate.properties.history.models import RecordedOperation
from quorate.properties.history.values import to_json_value


class Recorder:
    """Records a history as it happens. Tasks and threads may share one recorder.

    Call `call` before each operation, and `ok`, `fail` or `info` after it. An operation that never
    ends counts as `info`. The files of several recorders can be concatenated, because each entry
    has a time.
    """

    def __init__(self) -> None:
        self._entries: list[Entry] = []
        self._time_ns = 0
        self._lock = threading.Lock()

    def call(self, process: int | str, name: str, argument: Any = None, key: Any = None) -> None:
        """Record that a client is about to call an operation.

        Args:
            process: The client. It may have only one operation open at a time.
            name: The name of the operation, such as "write".
            argument: Its argument; a tuple if there are several.
            key: The object that the operation applies to, if the history has several objects.
        """
        self._add(Entry(process=process, type="invoke", f=name, key=key, value=deepcopy(argument)))

    def ok(self, process: int | str, result: Any = None) -> None:
        """Record that a client's operation has returned.

        Args:
            process: The client.
            result: The result of the operation.
        """
        self._add(Entry(process=process, type="ok", f="", value=deepcopy(result)))

    def fail(self, process: int | str) -> None:
        """Record that a client's operation had no effect, and never will.

        Args:
            process: The client.
        """
        self._add(Entry(process=process, type="fail", f=""))

    def info(self, process: int | str) -> None:
        """Record that a client's operation may have taken effect, or may yet, as after a timeout.

        Args:
            process: The client.
        """
        self._add(Entry(process=process, type="info", f=""))

    def _add(self, entry: Entry) -> None:
        with self._lock:
            self._time_ns = max(self._time_ns, time.time_ns())  # the clock may be set back
            self._entries.append(msgspec.structs.replace(entry, time=self._time_ns))

    def operations(self) -> tuple[RecordedOperation, ...]:
        """Return the history so far, for `check_history`.

        Returns:
            The operations in the order of their calls, without those that failed.

        Raises:
            UsageError: If a client ended an operation that it had not called, or had two operations
                open at once.
        """
        with self._lock:
            return operations_of(tuple(self._entries))

    def write(self, path: Path | str) -> None:
        """Write the history so far as lines of JSON, which `quorate check-history` reads.

        Bytes become base64, and other values that JSON lacks become text.

        Args:
            path: The file to create or replace.
        """
        with self._lock:
            lines = [msgspec.json.encode(_for_json(entry)) for entry in self._entries]
        write_output(path, b"".join(line + b"\n" for line in lines))


def _for_json(entry: Entry) -> Entry:
    return msgspec.structs.replace(
        entry, key=to_json_value(entry.key), value=to_json_value(entry.value)
    )
