"""The interface on which all recipes are built: keys, transactions, leases and watches.

A recipe does not know whether a folder, a Paxos cluster, a PBFT cluster or etcd is behind it.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncIterator, Iterator, Mapping
from typing import Protocol

from quorate._util.tasks import require_asyncio
from quorate.service.api.errors import PermissionDenied, Unavailable
from quorate.service.api.items import Change, Item
from quorate.service.api.messages import Range
from quorate.service.api.results import RangeResult, WriteResult
from quorate.service.api.values import prefix_end, seconds
from quorate.service.client.rpc.watch import Watch, WatchSpec


class Store(Protocol):
    """The replicated store, as one client sees it.

    A call raises RequestFailed if it had no effect, and a write raises OutcomeUnknown if it may
    have had one, or may yet have. A recipe cannot count on finding that out, except for `enqueue`.
    Timeouts are in seconds; None stands for `timeout`.
    """

    timeout: float
    closed: bool

    @property
    def name(self) -> str:
        """The folder or the addresses, which tell stores apart within this process."""

    @property
    def store_id(self) -> int:
        """The id of the store that answered the latest read."""

    @property
    def is_connected(self) -> bool:
        """Whether requests are on their way to a leader, and not waiting for one to be found."""

    @property
    def timeout_message(self) -> str:
        """The message for a call that timed out, with the reason if one is known."""

    def when_closed(self) -> asyncio.Future[None]:
        """A future for `asyncio.wait` that is done when the client has been closed."""

    async def replica_clocks(self, timeout: float) -> list[float]:
        """The time of day on each replica that answers, in seconds since 1970."""

    async def readable_below(self, prefix: bytes, timeout: float | None) -> list[bytes]:
        """The longer prefixes, beginning with this one, whose keys the client's user may read."""

    # Keys and transactions.

    async def get(self, key: bytes, timeout: float | None = None) -> Item | None:
        """Read a key."""

    async def page(self, request: Range, timeout: float | None = None) -> RangeResult:
        """Read one page of a range."""

    async def compare_and_set(
        self, key: bytes, expected: bytes | None, value: bytes, timeout: float | None = None
    ) -> WriteResult:
        """Set a key if it holds `expected`, or is absent if that is None."""

    async def commit(
        self, reads: Mapping[bytes, int], writes: Mapping[bytes, bytes | None], store_id: int
    ) -> bool:
        """Apply `writes` (None deletes) if each key in `reads` still has that `mod_revision` (0 if
        it is absent) in the store with this id. Returns whether they were applied."""

    # Leases.

    def enqueue(self, prefix: bytes, value: bytes, ttl_s: float) -> asyncio.Future[WriteResult]:
        """Create a key at the end of the queue with this prefix, and a lease that ends with it.

        The result has the `lease`, the key's `position`, and the `revision` that created it.
        After OutcomeUnknown, its `resolve` returns the result, or None if there is no such key.
        """

    def queue_key(self, prefix: bytes, queued: WriteResult) -> bytes:
        """The key that `enqueue` has created."""

    async def read_queue(
        self, prefix: bytes, count: int, back_from: int | None, timeout: float | None
    ) -> RangeResult:
        """The `count` oldest keys of a queue, oldest first. With `back_from`, the newest ones that
        were created up to that revision, newest first."""

    async def keep_alive(self, lease_id: int) -> bool:
        """Renew a lease. Returns False if it has ended."""

    async def revoke(self, lease_id: int, timeout: float) -> None:
        """End a lease and delete its keys. This works even after the client was closed."""

    # Watches.

    def begin_watch(self, spec: WatchSpec) -> Watch:
        """Begin a watch."""

    def end_watch(self, watch: Watch) -> None:
        """End a watch."""

    async def catch_up(self, watch: Watch) -> None:
        """Wait until a watch that began with a snapshot has received the keys as they are now, or
        is known to lag: see its `is_catching_up`."""


@contextlib.contextmanager
def watching(store: Store, start: bytes, end: bytes) -> Iterator[Watch]:
    """A watch that begins with a snapshot, resynchronizes, and ends with the `with` block."""
    watch = store.begin_watch(WatchSpec(start, end))
    try:
        yield watch
    finally:
        store.end_watch(watch)


@contextlib.asynccontextmanager
async def unavailable_after(store: Store, timeout: float | None) -> AsyncIterator[None]:
    """Cancel the `with` block and raise Unavailable if it takes longer than `timeout` seconds."""
    require_asyncio()
    try:
        async with asyncio.timeout(store.timeout if timeout is None else seconds(timeout)):
            yield
    except TimeoutError:
        raise Unavailable(store.timeout_message) from None


async def snapshot(store: Store, prefix: bytes, timeout: float | None) -> Change:
    """All keys with a prefix, at one revision."""
    with watching(store, prefix, prefix_end(prefix)) as watch:
        async with unavailable_after(store, timeout):
            return await watch.next()


async def visible_snapshot(store: Store, prefix: bytes, timeout: float | None) -> Change:
    """The keys with a prefix that the client's user may read. If these are not all, they may be of
    several revisions."""
    try:
        return await snapshot(store, prefix, timeout)
    except PermissionDenied:
        prefixes = await store.readable_below(prefix, timeout)
    parts = [await snapshot(store, each, timeout) for each in prefixes]
    events = {event.key: event for part in parts for event in part.events}
    revision = max((part.revision for part in parts), default=0)
    return Change(revision, tuple(events[key] for key in sorted(events)), True, store.store_id)
