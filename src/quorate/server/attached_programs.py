"""The local programs that keep an embedded replica running; see `store.api.attachment`."""

import asyncio
import contextlib
import time

from quorate._util.decoding import DECODE_ERRORS
from quorate.store.api.attachment import Attach, LocalStatus, decode_line, encode_line


class AttachedPrograms:
    """Tracks the attached programs, and tells them the replica's status.

    Attributes:
        changed: Set when a program has attached or detached.
    """

    def __init__(self) -> None:
        self.changed = asyncio.Event()
        self._requests: dict[asyncio.StreamWriter, Attach] = {}
        self._told: dict[asyncio.StreamWriter, str] = {}
        self._detached_at = time.monotonic()
        self._warning = ""

    @property
    def requests(self) -> list[Attach]:
        """The message with which each program has attached."""
        return list(self._requests.values())

    @property
    def idle_s(self) -> float:
        """For how many seconds no program has been attached."""
        return 0.0 if self._requests else time.monotonic() - self._detached_at

    def accept(self) -> asyncio.Protocol:
        """Return the protocol for a new connection."""
        return asyncio.StreamReaderProtocol(asyncio.StreamReader(), self._serve)

    def warn(self, warning: str) -> None:
        """Add a warning to the next status that reaches any program."""
        self._warning = warning

    def publish(self, problem: str) -> None:
        """Send the status to each program that does not have it yet."""
        for writer in self._requests:
            is_news = self._warning or self._told.get(writer) != problem
            if is_news and not writer.is_closing():
                writer.write(encode_line(LocalStatus(problem, self._warning)))
        self._told = dict.fromkeys(self._requests, problem)
        if self._requests:
            self._warning = ""

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError, *DECODE_ERRORS), contextlib.closing(writer):
            writer.write(b"\n")
            self._requests[writer] = decode_line(await reader.readline(), Attach)
            self.changed.set()
            try:
                await reader.read()
            finally:
                del self._requests[writer]
                self._detached_at = time.monotonic()
                self.changed.set()
