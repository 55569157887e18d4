"""The part of a client that knows which kind of service it talks to.

`dispatcher.Dispatcher` implements it for Quorate's own replicas, and `etcd.backend.EtcdBackend` for
etcd. Everything above it is the same for both.
"""

from __future__ import annotations

import asyncio
from typing import Any, Protocol

from quorate._util.fork import ProcessToken
from quorate.service.api import messages
from quorate.service.api.results import RangeResult, WriteResult
from quorate.service.client.rpc.watch import WatchBuffer, WatchSpec


class ClientTransport(Protocol):
    """Carries the requests of one client on one event loop, after they have been validated.

    `Store` describes the members that have the same names there.

    Attributes:
        loop: The event loop.
        process: The process in which it runs.
    """

    loop: asyncio.AbstractEventLoop
    process: ProcessToken

    @property
    def store_id(self) -> int:
        """The id of the store that answered the latest read."""

    @property
    def is_connected(self) -> bool:
        """Whether requests are on their way, and not waiting for a connection."""

    @property
    def timeout_message(self) -> str:
        """The message for a call that timed out, with the reason if one is known."""

    def when_closed(self) -> asyncio.Future[None]:
        """A future that is done after `stop`."""

    def stop(self, why: str) -> None:
        """End the connection, and fail everything that is pending."""

    async def close(self) -> None:
        """Stop, and wait until no task is left."""

    def write(self, command: messages.Command, timeout_s: float) -> asyncio.Future[WriteResult]:
        """The result of a command."""

    def read(self, request: messages.Read, timeout_s: float) -> asyncio.Future[Any]:
        """The answer to a read."""

    def enqueue(self, put: messages.Put, timeout_s: float) -> asyncio.Future[WriteResult]:
        """The result of a sequential Put with a time to live."""

    def queue_key(self, prefix: bytes, queued: WriteResult) -> bytes:
        """The key that `enqueue` has created."""

    async def read_queue(
        self, prefix: bytes, count: int, back_from: int | None, timeout_s: float
    ) -> RangeResult:
        """Some keys of a queue, in the order of their creation or its reverse."""

    async def readable_below(self, prefix: bytes, timeout_s: float) -> list[bytes]:
        """The longer prefixes, beginning with this one, whose keys the client's user may read."""

    def begin_watch(self, spec: WatchSpec) -> WatchBuffer:
        """Begin a watch."""

    def end_watch(self, watch: WatchBuffer) -> None:
        """End a watch, unless it has ended or belongs to another backend."""

    async def catch_up(self, watch: WatchBuffer, timeout_s: float) -> None:
        """Wait until a watch shows the present."""
