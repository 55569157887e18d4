"""etcd's Lock service.

It uses the same keys as the mutex of etcd's Go client, so the two exclude each other: each caller
puts a key under the lock's name, and the oldest key holds the lock. These are not Quorate's locks.
"""

from __future__ import annotations

import contextlib

from quorate.service.api import messages
from quorate.service.api.errors import Compacted, LeaseExpired
from quorate.service.api.items import Item
from quorate.service.api.values import prefix_end
from quorate.service.client.rpc.watch import WatchSpec
from quorate.service.etcd import schema
from quorate.service.etcd.errors import EtcdError
from quorate.service.etcd.grpc import GrpcError, StatusCode
from quorate.service.server.etcd import kv, kv_commands
from quorate.service.server.etcd.proxy_sessions import ProxySession
from quorate.service.server.etcd.range_reader import RangeReader

DEFAULT_TTL_MS = 60_000
"""The TTL of the lease that is granted to a caller that passes none."""


async def lock(session: ProxySession, request: schema.LockRequest) -> schema.LockResponse:
    """Handle Lock. Returns once the caller holds the lock."""
    lease = request.lease or (await session.write(messages.Grant(DEFAULT_TTL_MS))).lease
    prefix = request.name + b"/"
    key = b"%s%x" % (prefix, lease)
    put = kv_commands.put_of(schema.PutRequest(key=key, lease=lease))
    is_absent = messages.Comparison(key, messages.Target.VERSION, messages.Relation.EQUAL, 0)
    try:
        await session.write(messages.Txn([is_absent], [put]))
    except LeaseExpired:
        raise GrpcError(StatusCode.UNKNOWN, EtcdError.LEASE_NOT_FOUND.text) from None
    response = schema.LockResponse(key=key)
    try:
        response.header.revision = await _wait_until_oldest(session, prefix, key)
    except BaseException:
        # This includes cancellation. If a caller disconnected and its key stayed in the queue, the
        # key would later hold the lock for nobody, until a lease that may last much longer expired.
        session.write(messages.Delete(key)).add_done_callback(lambda done: done.exception())
        raise
    return response


async def unlock(session: ProxySession, request: schema.UnlockRequest) -> schema.UnlockResponse:
    """Handle Unlock."""
    deleted = await kv.delete_range(session, schema.DeleteRangeRequest(key=request.key))
    return schema.UnlockResponse(header=deleted.header)


async def _wait_until_oldest(session: ProxySession, prefix: bytes, key: bytes) -> int:
    """Wait until `key` is the oldest in the queue, and return a revision at which that was true."""
    while True:
        with contextlib.suppress(Compacted):
            revision = (await session.info()).revision
            query = messages.Range(prefix, prefix_end(prefix), revision=revision)
            ahead = _next_ahead(await RangeReader(session).read(query), key)
            if ahead is None:
                return revision
            await _wait_for_change(session, ahead.key, revision)


def _next_ahead(queue: list[Item], key: bytes) -> Item | None:
    own = next((item for item in queue if item.key == key), None)
    if own is None:
        raise GrpcError(StatusCode.UNKNOWN, "mutex: session is expired")
    ahead = (item for item in queue if item.create_revision < own.create_revision)
    return max(ahead, key=lambda item: item.create_revision, default=None)


async def _wait_for_change(session: ProxySession, key: bytes, since: int) -> None:
    watch = session.dispatcher.begin_watch(WatchSpec(key, key + b"\0", since, resync=False))
    try:
        await watch.next()
    finally:
        session.dispatcher.end_watch(watch)
