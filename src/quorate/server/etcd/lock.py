"""etcd's Lock service, on the queues of Quorate's locks, and the fencing tokens of its holders."""

from __future__ import annotations

import msgspec

from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.server.etcd import kv, lock_queue, range_reader
from quorate.server.etcd.lock_queue import EtcdHolder
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import messages
from quorate.store.api.etcd_queue_keys import QueueKey, queue_of
from quorate.store.api.store_ids import fencing_token, lineage_of
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError

TOKEN_PREFIX = b"quorate/token/"
"""Followed by a holder's key, this names a key that is not stored, but computed when it is read."""


async def lock(
    session: ProxySession, request: schema.LockRequest, address: str
) -> schema.LockResponse:
    """Handle Lock from the client at `address`. Returns once the caller holds the lock."""
    joined = await lock_queue.join(session, request.name, request.lease, EtcdHolder.at(address))
    response = schema.LockResponse(key=joined.own.key)
    with lock_queue.withdrawing_on_error(session, joined.own.key):
        response.header.revision = await lock_queue.wait_until_first(session, joined)
    return response


async def unlock(session: ProxySession, request: schema.UnlockRequest) -> schema.UnlockResponse:
    """Handle Unlock."""
    if QueueKey.parse(request.key) is None:  # it may be a plain key
        deleted = await kv.delete_range(session, schema.DeleteRangeRequest(key=request.key))
        return schema.UnlockResponse(header=deleted.header)
    response = schema.UnlockResponse()
    response.header.revision = (await session.write(messages.Dequeue(request.key))).revision
    return response


async def read_token(session: ProxySession, request: schema.RangeRequest) -> schema.RangeResponse:
    """Handle a Range of TOKEN_PREFIX and a key. It is empty unless that key holds its lock now."""
    if request.range_end or request.revision > 0:
        raise EtcdError.INVALID_TOKEN_READ.error()
    key = request.key.removeprefix(TOKEN_PREFIX)
    asked = QueueKey.parse(key)
    page = await lock_queue.read_first(
        session, asked.queue if asked else queue_of(key.rpartition(b"/")[0])
    )
    response = schema.RangeResponse()
    response.header.revision = page.revision
    # The store id must come from the read that shows the key as the holder. Suppose that a key from
    # revision 900 were combined with the id of a store that has since been restored to revision
    # 500. That token would exceed those of the next 400 holders, and the fence would reject them.
    for item in page.items:
        holder = QueueKey.parse(item.key)
        if holder is not None and key in (holder.key, holder.plain_key):
            value = {
                "token": fencing_token(page.store_id, item.create_revision),
                "lineage": lineage_of(page.store_id),
                "fence": storage_name(holder.name.decode(errors="backslashreplace")),
            }
            found = item._replace(key=request.key, value=msgspec.json.encode(value))
            await range_reader.extend(response.kvs, [found])
            response.count = 1
    return response
