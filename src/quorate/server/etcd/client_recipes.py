"""Recognizes the locks that etcd's clients build from plain keys, and makes them take part.

`Mutex` and `Election` of Go's package `concurrency`, and hence `etcdctl lock` and `etcdctl elect`,
do not call the Lock or Election service. They create the key `NAME/LEASE` in a transaction, and
then repeatedly read the newest older key under `NAME/` and watch it, until there is none. Both
requests have a fixed form. So the transaction also joins the queue of Quorate's lock `NAME`, and
the read also finds the keys in that queue. The store removes the queue key with the plain key.

Such a key is returned under an alias, `NAME/` followed by the key, which can be watched.

No other response changes: a read is only amended if it concerns a key of the form `NAME/LEASE`.
Source: `mutex.go`, `election.go` and `key.go` in etcd's `client/v3/concurrency`, 3.4 to 3.7.
"""

from __future__ import annotations

import contextlib

from quorate.server.etcd import kv, kv_commands, lock, lock_queue, range_reader
from quorate.server.etcd.lock_queue import EtcdHolder, Joined
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import messages
from quorate.store.api.errors import PermissionDenied
from quorate.store.api.etcd_queue_keys import LOCKS_PREFIX, name_in_plain_key, queue_of
from quorate.store.api.items import Item
from quorate.store.api.results import WriteResult
from quorate.store.api.values import prefix_end
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import CompareResult, CompareTarget, SortOrder, SortTarget


async def txn(
    session: ProxySession, request: schema.TxnRequest, address: str
) -> schema.TxnResponse:
    """Handle Txn from the client at `address`."""
    if (put := _leased_creation(request)) is not None:
        name = name_in_plain_key(put.key, put.lease)
        if name is not None and _is_go_recipe(request, put.key, name):
            return await _join(session, request, name, address)
        if not (put.value or request.failure or len(request.success) > 1):
            await _reject_if_lock_is_held(session, put.key)
    return await kv.txn(session, request)


async def read_range(session: ProxySession, request: schema.RangeRequest) -> schema.RangeResponse:
    """Handle Range."""
    if request.key.startswith(lock.TOKEN_PREFIX):
        return await lock.read_token(session, request)
    response = await kv.read_range(session, request)
    if request.sort_target != SortTarget.CREATE or not request.key.endswith(b"/"):
        return response
    name = request.key[:-1]
    newest = request.max_create_revision
    if request == _oldest_key(name) and response.kvs and _is_plain_key(response.kvs[0], name):
        page = await lock_queue.read_first(session, queue_of(name), response.header.revision)
        for first in page.items:
            _prefer_if_older(name, first, response)
    elif newest > 0 and request == _newest_key(name, newest):
        return await _find_predecessor(session, name, newest, response)
    return response


def resolve_alias(key: bytes) -> bytes:
    """The key of a queue for which `key` is an alias; otherwise `key` itself."""
    name, _, rest = key.rpartition(b"/" + LOCKS_PREFIX)
    real = LOCKS_PREFIX + rest
    return real if name and real.startswith(queue_of(name)) else key


def _aliased(name: bytes, item: Item) -> Item:
    # The key must be within the range that was read. Go's package `namespace` cuts its prefix off
    # each key without checking, so the caller would otherwise watch a key that never changes.
    return lock_queue.as_candidate(item)._replace(key=b"%s/%s" % (name, item.key))


def _leased_creation(request: schema.TxnRequest) -> schema.PutRequest | None:
    """The put of a transaction that begins by creating a key with a lease, unless it exists."""
    if len(request.compare) != 1 or not request.success:
        return None
    (compare,) = request.compare
    put = request.success[0].request_put
    is_absent = (
        (compare.target, compare.result) == (CompareTarget.CREATE, CompareResult.EQUAL)
        and not (compare.create_revision or compare.range_end)
        and compare.key == put.key
    )
    return put if is_absent and put.lease else None


def _is_go_recipe(request: schema.TxnRequest, key: bytes, name: bytes) -> bool:
    """Whether the rest of such a transaction is that of `Campaign`, or of `Lock` and `TryLock`."""
    own = schema.RangeRequest(key=key)
    success = [operation.request_range for operation in request.success[1:]]
    failure = [operation.request_range for operation in request.failure]
    return success in ([], [_oldest_key(name)]) and failure == [own, *success]


def _is_plain_key(found: schema.KeyValue, name: bytes) -> bool:
    return name_in_plain_key(found.key, found.lease) == name


def _oldest_key(name: bytes) -> schema.RangeRequest:
    return schema.RangeRequest(
        key=name + b"/",
        range_end=prefix_end(name + b"/"),
        limit=1,
        sort_order=SortOrder.ASCEND,
        sort_target=SortTarget.CREATE,
    )


def _newest_key(name: bytes, up_to: int) -> schema.RangeRequest:
    request = _oldest_key(name)
    request.sort_order = SortOrder.DESCEND
    request.max_create_revision = up_to
    return request


async def _join(
    session: ProxySession, request: schema.TxnRequest, name: bytes, address: str
) -> schema.TxnResponse:
    command = kv_commands.txn_of(request)
    holder = EtcdHolder.at(address, has_plain_key=True)
    lease = request.success[0].request_put.lease
    enqueue = lock_queue.enqueue_command(name, lease, holder, command)
    joined = Joined.of(await session.write(enqueue))
    result = joined.result.results[-1]
    assert isinstance(result, WriteResult)
    response = await kv.txn_response(session, request, command, result)
    if len(response.responses) > 1:  # a mutex is acquired at once if its key is the oldest
        _prefer_if_older(name, joined.first, response.responses[1].response_range)
    return response


def _prefer_if_older(name: bytes, first: Item, oldest: schema.RangeResponse) -> None:
    """Replace the oldest plain key by the first key of the queue, if that is older."""
    if oldest.kvs and first.create_revision < oldest.kvs[0].create_revision:
        range_reader.fill(oldest.kvs[0], _aliased(name, first))


async def _find_predecessor(
    session: ProxySession, name: bytes, newest: int, plain: schema.RangeResponse
) -> schema.RangeResponse:
    """Amend the read with which the key from revision `newest` + 1 looks for a key to wait for."""
    if plain.kvs:  # the caller waits for that key, and then reads again
        return plain
    request = _oldest_key(name)
    request.min_create_revision = request.max_create_revision = newest + 1
    if not any(_is_plain_key(item, name) for item in (await kv.read_range(session, request)).kvs):
        return plain
    queue = queue_of(name)
    end = messages.sequential_key(queue, newest + 1)
    page = await session.page(messages.Range(queue, end, limit=1, reverse=True))
    response = schema.RangeResponse(count=plain.count)
    response.header.revision = page.revision  # the caller's watch begins here
    await range_reader.extend(response.kvs, [_aliased(name, item) for item in page.items])
    return response


async def _reject_if_lock_is_held(session: ProxySession, key: bytes) -> None:
    """Reject the `lock()` of Node's etcd3 if one of Quorate's locks has the same name and is held.

    That recipe creates the key `NAME` with an empty value, as programs also do for other purposes,
    so it cannot be made to take part. An error at least shows the mistake once the two meet.
    """
    if len(queue := queue_of(key)) > messages.KEY_BYTES_MAX:
        return
    with contextlib.suppress(PermissionDenied):
        if (await lock_queue.read_first(session, queue)).items:
            raise EtcdError.UNSHARED_LOCK.error()
