"""Records the steps of a live node as a trace in the kernel's format, which can be replayed.

The settings in the header contain the node as configured and its durable state at the start, so
that a run that began with recovery can be replayed, too. They also contain the time, so that the
recordings of several nodes can be merged.
"""

import asyncio
import base64
import enum
import json
import logging
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.files import open_file
from quorate.errors import UsageError
from quorate.kernel import Actor, Effect, Event, Header, Map, Record
from quorate.kernel.jsonl import lines
from quorate.kernel.process import roles_of
from quorate.kernel.records import field_names, is_frozen_record
from quorate.kernel.trace import digest
from quorate.kernel.values import encode_hook
from quorate.runtime.state_codec import encode_image

_log = logging.getLogger(__name__)

BUFFER_BYTES = 64 << 10
BUFFER_S = 0.25
_ENCODER = msgspec.json.Encoder(enc_hook=encode_hook, order="deterministic")
_SCALARS = (str, int, float, type(None))  # a bool is an int
_COLLECTIONS: dict[str, Callable[[Any], Any]] = {
    "tuple": tuple,
    "frozenset": frozenset,
    "Map": Map,
}


class TraceWriter:
    """Writes a trace while the node runs: whole lines, after a short delay, without syncing."""

    def __init__(self, path: Path, initial: Actor, actor: Actor) -> None:
        """Start a recording.

        `initial` is the node as configured, and `actor` the node after recovery. Raises UsageError
        if `path` exists.
        """
        header = Header(
            protocol=import_path(type(roles_of(actor)[0])).rpartition(":")[0],
            executor="runtime",
            settings={
                "initial": to_plain(initial),
                "durable": base64.b64encode(encode_image(actor)).decode(),
                "began_us": time.time_ns() // 1_000,
            },
        )
        try:
            self._file = open(path, "xb", buffering=0, opener=open_file)  # noqa: SIM115
        except OSError as error:
            raise UsageError(
                f"cannot record to {path}: {error.strerror}; use a new file for each run"
            ) from error
        self._node = actor.me
        self._ended = False
        self._began = time.monotonic()
        self._buffer = bytearray(_ENCODER.encode(header) + b"\n")
        self._flush_timer: asyncio.TimerHandle | None = None
        self.flush()

    def write(self, event: Event, effects: tuple[Effect, ...]) -> None:
        """Record one step."""
        if self._ended:
            return
        at_us = int((time.monotonic() - self._began) * 1_000_000)
        self._buffer += lines(_ENCODER, Record(at_us, self._node, event, digest(effects)))
        if len(self._buffer) > BUFFER_BYTES:
            self.flush()
        elif self._flush_timer is None:  # so that little is lost if the node is killed
            self._flush_timer = asyncio.get_running_loop().call_later(BUFFER_S, self.flush)

    def flush(self) -> None:
        """Write the buffer to the file. If that fails, only the recording ends, not the node."""
        if self._flush_timer is not None:
            self._flush_timer.cancel()
            self._flush_timer = None
        try:
            self._file.write(self._buffer)
        except OSError as error:
            _log.warning("stopped recording node %s: %s", self._node, error.strerror)
            self._ended = True
        self._buffer.clear()

    def close(self) -> None:
        """End the recording."""
        if not self._file.closed:
            self.flush()
            self._ended = True
            self._file.close()


# The header holds the initial actor as plain data that can be read without any configuration: each
# value names its class, with the module or file that defines it.


def to_plain(value: Any) -> Any:
    """Convert a value of an actor to data for JSON. Everything except text and numbers becomes an
    object with one entry, whose name is the type."""
    if isinstance(value, enum.Enum):
        return {import_path(type(value)): value.name}
    if isinstance(value, _SCALARS):
        return value
    if isinstance(value, bytes):
        return {"bytes": base64.b64encode(value).decode()}
    if isinstance(value, msgspec.Struct) or is_frozen_record(type(value)):
        fields = {name: to_plain(getattr(value, name)) for name in field_names(value)}
        return {import_path(type(value)): fields}
    if isinstance(value, tuple):
        return {"tuple": [to_plain(item) for item in value]}
    if isinstance(value, frozenset):
        return {"frozenset": sorted((to_plain(item) for item in value), key=json.dumps)}
    if isinstance(value, Map):
        return {"Map": [to_plain(entry) for entry in value.sorted()]}
    raise UsageError(f"cannot record a value of type {type(value).__name__}: {value!r}")


def from_plain(data: Any, class_at: Callable[[str], Any]) -> Any:
    """Convert the result of `to_plain` back to a value. `class_at` finds a class by its import
    path."""
    if not isinstance(data, dict):
        return data
    ((kind, inner),) = data.items()
    if kind == "bytes":
        return base64.b64decode(inner)
    if kind in _COLLECTIONS:
        return _COLLECTIONS[kind]([from_plain(item, class_at) for item in inner])
    found = class_at(kind)
    if isinstance(inner, str):
        return found[inner]
    return found(**{name: from_plain(item, class_at) for name, item in inner.items()})


def import_path(kind: type) -> str:
    """Return where a class is defined, as `package.module:Name` or `FILE.py:Name`.

    The second form is for a program, or for a module outside a package. FILE is relative to the
    current directory if it is below that directory.
    """
    name = kind.__module__
    file = getattr(sys.modules[name], "__file__", None)
    if file is not None and ("." not in name or ":" in name):
        path = Path(file).resolve()
        here = Path.cwd()
        name = str(path.relative_to(here) if path.is_relative_to(here) else path)
    return f"{name}:{kind.__qualname__}"
