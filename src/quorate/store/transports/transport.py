"""The interface between a client and its store.

`dispatcher.Dispatcher` implements it for Quorate's own replicas, and `etcd.transport.EtcdTransport`
for etcd. A `StoreTarget` creates the right one; all code above this interface is the same for both.
"""

import asyncio
from collections.abc import Callable
from typing import Any, Protocol

from quorate._util.fork import ProcessToken
from quorate.store.api import messages
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.transports.start_wait import StartWait
from quorate.store.transports.watch import WatchBuffer, WatchSpec


class ClientTransport(Protocol):
    """Carries the requests of one client on one event loop, after they have been validated.

    `ClientCore` documents the methods of the same names in more detail.

    Attributes:
        loop: The event loop.
        process: The process in which the loop runs.
    """

    loop: asyncio.AbstractEventLoop
    process: ProcessToken

    @property
    def store_id(self) -> int:
        """The id of the store that served the latest read."""

    @property
    def is_connected(self) -> bool:
        """Whether there is a connection over which requests can be sent."""

    @property
    def is_suspected(self) -> bool:
        """Whether the store has been silent for so long that new writes are held back."""

    def may_connect(self, waited_s: float) -> bool:
        """Return whether a first connection seems to be under way, after this long without one."""

    @property
    def timeout_message(self) -> str:
        """The message for a call that timed out, with the reason if one is known."""

    def start_deadline(self, wait: StartWait) -> float:
        """Until when calls wait for a server that this client has started; otherwise -inf."""

    def has_kept_writes(self, store_id: int) -> bool:
        """Check whether all that the client saw under an earlier store id is known to remain."""

    def present_id(self, store_id: int) -> int:
        """Return the id under which a request is served that names `store_id`.

        The two differ only after a clean restart of PostgreSQL.
        """

    def when_closed(self) -> asyncio.Future[None]:
        """Return a future that is done after `stop`."""

    def on_each_connection(self, callback: Callable[[], None]) -> None:
        """Call a function whenever a new connection begins to carry the requests."""

    def stop(self, why: str) -> None:
        """Close the connection, and fail everything that is pending."""

    async def close(self) -> None:
        """Stop, and wait until no task is left."""

    def write(self, command: messages.Command, timeout_s: float) -> asyncio.Future[WriteResult]:
        """Send a command, and return the future of its result."""

    def read(self, request: messages.Read, timeout_s: float) -> asyncio.Future[Any]:
        """Send a read, and return the future of its response."""

    def enqueue(
        self, put: messages.Put, timeout_s: float, also: messages.Txn | None = None
    ) -> asyncio.Future[WriteResult]:
        """Send a sequential Put with a TTL, atomically with `also`. Returns a future result."""

    def queue_key(self, prefix: bytes, queued: WriteResult) -> bytes:
        """Return the key that `enqueue` created."""

    async def read_queue(
        self, prefix: bytes, count: int, back_from: int | None, timeout_s: float
    ) -> RangeResult:
        """Read keys of a queue, in the order of their creation or in reverse."""

    async def shortest_ttl_ms(self, timeout_s: float) -> int:
        """Return the shortest TTL that the store keeps. It lengthens any shorter one to this."""

    async def readable_below(self, prefix: bytes, timeout_s: float) -> list[bytes]:
        """Return the prefixes that start with `prefix` and that the client's user may read."""

    def begin_watch(self, spec: WatchSpec) -> WatchBuffer:
        """Begin a watch."""

    def end_watch(self, watch: WatchBuffer) -> None:
        """End a watch, unless it has ended or belongs to another transport."""

    def pace_watch(self, watch: WatchBuffer, *, is_paced: bool) -> None:
        """Begin or end the pacing of a watch, and request the changes that were held back."""

    async def catch_up(self, watch: WatchBuffer, timeout_s: float) -> None:
        """Wait until a watch is up to date."""
