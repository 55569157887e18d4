"""Records the steps of a live node as a trace in the kernel's format, which can be replayed.

The settings in the header contain the node as configured and its durable state at the start, so
that a run that began with recovery can be replayed, too. They also contain the time, so that the
recordings of several nodes can be merged.
"""

from __future__ import annotations

import asyncio
import base64
import logging
import time
from pathlib import Path

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, Effect, Event, Header, Record, digest, encode_hook, roles_of
from quorate.kernel.jsonl import lines
from quorate.runtime.boot import place_of, written
from quorate.runtime.state_codec import encode_image

_log = logging.getLogger(__name__)

BUFFER_BYTES = 64 << 10
BUFFER_S = 0.25
_ENCODER = msgspec.json.Encoder(enc_hook=encode_hook, order="deterministic")


class TraceWriter:
    """Writes a trace while the node runs: whole lines, after a short delay, without syncing."""

    def __init__(self, path: Path, initial: Actor, actor: Actor) -> None:
        """`initial` is the node as configured, and `actor` the node after recovery. Raises
        UsageError if `path` exists."""
        header = Header(
            protocol=place_of(type(roles_of(actor)[0])).rpartition(":")[0],
            executor="runtime",
            settings={
                "initial": written(initial),
                "durable": base64.b64encode(encode_image(actor)).decode(),
                "began_us": time.time_ns() // 1_000,
            },
        )
        try:
            self._file = path.open("xb", buffering=0)
        except OSError as error:
            raise UsageError(
                f"cannot record to {path}: {error.strerror}; name a new file for each run"
            ) from error
        self._node = actor.me
        self._ended = False
        self._began = time.monotonic()
        self._buffer = bytearray(_ENCODER.encode(header) + b"\n")
        self._later: asyncio.TimerHandle | None = None
        self.flush()

    def write(self, event: Event, effects: tuple[Effect, ...]) -> None:
        """Record one step."""
        if self._ended:
            return
        at_us = int((time.monotonic() - self._began) * 1_000_000)
        self._buffer += lines(_ENCODER, Record(at_us, self._node, event, digest(effects)))
        if len(self._buffer) > BUFFER_BYTES:
            self.flush()
        elif self._later is None:  # so that little is lost if the node is killed
            self._later = asyncio.get_running_loop().call_later(BUFFER_S, self.flush)

    def flush(self) -> None:
        """Write the buffer to the file. If that fails, only the recording ends, not the node."""
        if self._later is not None:
            self._later.cancel()
            self._later = None
        try:
            self._file.write(self._buffer)
        except OSError as error:
            _log.warning("the recording of %s ends here: %s", self._node, error.strerror)
            self._ended = True
        self._buffer.clear()

    def close(self) -> None:
        """End the recording."""
        if not self._file.closed:
            self.flush()
            self._ended = True
            self._file.close()
