"""Lets an etcd client join, wait in and leave the queue of one of Quorate's locks.

The Lock service, the Election service and the recipes of etcd's Go client all build on this. The
native side of the same queue is `recipes/locks/lock_queue.py`.
"""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import Iterator
from typing import NamedTuple

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import messages
from quorate.store.api.errors import Compacted, LeaseExpired
from quorate.store.api.etcd_queue_keys import QueueKey, queue_of
from quorate.store.api.items import Item
from quorate.store.api.lock_values import published_value
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.api.values import prefix_end
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.transports.watch import WatchBuffer, WatchSpec

DEFAULT_TTL_MS = 60_000
"""The TTL of the lease that is granted to a caller that passes none."""
VALUE_BYTES_MAX = 256 << 10
"""The maximum size of a candidate's value. Two encoded values must fit into one page of a range."""


class EtcdHolder(msgspec.Struct, frozen=True, omit_defaults=True):
    """The value of an etcd client's queue key. Native clients read it as a `Holder`.

    Attributes:
        host: The client's IP address.
        pid: Always 0.
        since: When the client joined the queue, as a Unix timestamp.
        value: The value with which the client campaigns.
        has_plain_key: Whether the client uses a plain key, which then has that value instead.
    """

    host: str
    pid: int
    since: float
    value: bytes = b""
    has_plain_key: bool = False

    def encode(self) -> bytes:
        """Return this as JSON. Raises GrpcError if the value is too large."""
        if len(self.value) > VALUE_BYTES_MAX:
            raise EtcdError.TOO_LARGE.error()
        return msgspec.json.encode(self)

    @staticmethod
    def at(address: str, value: bytes = b"", *, has_plain_key: bool = False) -> EtcdHolder:
        """A client that joins a queue now."""
        return EtcdHolder(address, 0, time.time(), value=value, has_plain_key=has_plain_key)

    @staticmethod
    def of(item: Item) -> EtcdHolder | None:
        """The client behind a key of a queue; None for a native client."""
        if QueueKey.parse(item.key) is not None:
            with contextlib.suppress(BadMessage):
                holder: EtcdHolder = decode_json(item.value, EtcdHolder)
                return holder
        return None


def as_candidate(item: Item) -> Item:
    """A key of a queue, with the value that it has in an election."""
    holder = EtcdHolder.of(item)
    value = published_value(item.value) if holder is None else holder.value
    return item if value is None else item._replace(value=value)


class Joined(NamedTuple):
    """The result of joining a queue.

    Attributes:
        own: The caller's key.
        first: The key of the lock's holder.
        result: The result of the command, which ends with that of its transaction, if any.
    """

    own: Item
    first: Item
    result: WriteResult

    @staticmethod
    def of(result: WriteResult) -> Joined:
        """Interpret the result of an Enqueue. Raises GrpcError if it has not succeeded."""
        if not result.succeeded:
            raise EtcdError.MIXED_LOCK_CALLS.error()
        pages = [page for page in result.results[:2] if isinstance(page, RangeResult)]
        items = [item for page in pages for item in page.items]
        if len(items) != 2:  # a retry, whose cached results were already evicted
            raise EtcdError.INCOMPLETE.error()
        return Joined(items[0], items[1], result)


def enqueue_command(
    name: bytes, lease: int, holder: EtcdHolder, txn: messages.Txn | None = None
) -> messages.Enqueue:
    """The command that joins the queue of a lock."""
    return messages.Enqueue(queue_of(name), lease, holder.encode(), txn)


async def join(session: ProxySession, name: bytes, lease: int, holder: EtcdHolder) -> Joined:
    """Join a queue, unless the lease already has a place in it. Lease 0 means a new lease."""
    lease = lease or (await session.write(messages.Grant(DEFAULT_TTL_MS))).lease
    written = session.write(enqueue_command(name, lease, holder))

    def withdraw_once_joined(_: object) -> None:
        if not written.cancelled() and written.exception() is None:
            with contextlib.suppress(GrpcError):
                _withdraw(session, Joined.of(written.result()).own.key)

    try:
        return Joined.of(await asyncio.shield(written))
    except LeaseExpired:
        raise GrpcError(StatusCode.UNKNOWN, EtcdError.LEASE_NOT_FOUND.text) from None
    except asyncio.CancelledError:
        written.add_done_callback(withdraw_once_joined)
        raise


@contextlib.contextmanager
def withdrawing_on_error(session: ProxySession, key: bytes) -> Iterator[None]:
    """Leave the queue if the block fails or is cancelled, as it is when the caller disconnects."""
    try:
        yield
    except BaseException:
        _withdraw(session, key)
        raise


def _withdraw(session: ProxySession, key: bytes) -> None:
    # If the key stayed, it would later hold the lock for nobody, until its lease ended. But a key
    # that already holds the lock must stay. Suppose that a client's connection to n1 goes silent,
    # the client retries at n2 with the same lease, and acquires the lock there. When n1 notices the
    # disconnect, deleting the key would pass the lock on while the client relies on it.
    written = session.write(messages.Dequeue(key, if_waiting=True))
    written.add_done_callback(lambda done: done.cancelled() or done.exception())


async def wait_until_first(session: ProxySession, joined: Joined) -> int:
    """Wait until the caller holds the lock, and return a revision at which it did."""
    key = joined.own.key
    if joined.first.key == key:
        return joined.result.revision
    place = QueueKey.parse(key)
    assert place is not None
    while True:
        page = await session.page(messages.Range(place.queue, key + b"\0", limit=2, reverse=True))
        # The caller's own key must be in the same read. If its lease has expired, the waiters
        # behind it no longer wait for it, and both it and the next would find nobody ahead.
        if not page.items or page.items[0].key != key:
            raise EtcdError.SESSION_EXPIRED.error()
        if len(page.items) == 1 and not page.more:
            return page.revision
        ahead = page.items[1].key if len(page.items) > 1 else place.queue
        with contextlib.suppress(Compacted), watching(session, ahead, key, page.revision) as watch:
            await watch.next()


async def read_first(
    session: ProxySession, queue: bytes, revision: int | None = None
) -> RangeResult:
    """Read the key of a lock's holder. The result is empty if the lock is free."""
    return await session.page(messages.Range(queue, prefix_end(queue), limit=1, revision=revision))


@contextlib.contextmanager
def watching(session: ProxySession, first: bytes, last: bytes, since: int) -> Iterator[WatchBuffer]:
    """Watch the keys from `first` to `last`, inclusive, for changes after a revision."""
    watch = session.dispatcher.begin_watch(WatchSpec(first, last + b"\0", since, resync=False))
    try:
        yield watch
    finally:
        session.dispatcher.end_watch(watch)
