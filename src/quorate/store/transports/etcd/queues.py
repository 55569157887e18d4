"""The queues of locks and groups on etcd.

etcd cannot put the revision into a key's name. So each key is named after its lease, and a queue is
ordered by the revisions that created its keys. Because the client knows the name in advance, it can
retry a request whose response was lost without joining the queue twice.
"""

import asyncio
import contextlib
import math
from functools import partial

from quorate.store.api import messages
from quorate.store.api.errors import (
    LeaseExpired,
    OutcomeUnknown,
    RequestFailed,
    Unavailable,
    WrongStore,
)
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.api.values import prefix_end
from quorate.store.etcd import schema
from quorate.store.etcd.schema import CompareResult, CompareTarget, SortOrder, SortTarget
from quorate.store.transports.etcd import translation
from quorate.store.transports.etcd.kv import EtcdKeys
from quorate.store.transports.etcd.leases import EtcdLeases


def queue_key(prefix: bytes, lease: int) -> bytes:
    """Return the key that represents the holder of a lease in a queue."""
    return messages.sequential_key(prefix, lease)


class Queues:
    """Joins and reads queues. Each request checks the store id, on which fencing tokens depend."""

    def __init__(self, keys: EtcdKeys, leases: EtcdLeases) -> None:
        self._keys = keys
        self._leases = leases

    async def join(
        self, put: messages.Put, deadline: float, also: messages.Txn | None = None
    ) -> WriteResult:
        """Create a key at the end of the queue `put.key`, with a lease of its own."""
        while True:
            try:
                lease = await self._leases.grant(put.ttl_ms, deadline)
            except OutcomeUnknown as error:
                raise Unavailable(str(error)) from None  # the key has not been written
            try:
                with contextlib.suppress(LeaseExpired):  # it expired during an outage: start over
                    return await self._create(put, lease, deadline, also)
            except OutcomeUnknown as error:
                raise OutcomeUnknown(str(error), partial(self._withdraw, lease)) from None
            except RequestFailed:
                await self._leases.clean_up(partial(self._leases.revoke, lease), deadline)
                raise

    async def _create(
        self, put: messages.Put, lease: int, deadline: float, also: messages.Txn | None
    ) -> WriteResult:
        key = queue_key(put.key, lease)
        queue = translation.span(put.key, prefix_end(put.key))
        is_new = schema.Compare(
            result=CompareResult.EQUAL, target=CompareTarget.VERSION, key=key, version=0
        )
        count = schema.RequestOp(request_range=schema.RangeRequest(**queue, count_only=True))
        create = schema.PutRequest(key=key, value=put.value, lease=lease)
        steps = [count, schema.RequestOp(request_put=create)]
        if also is not None:
            nested = translation.txn_request(also, lambda _: lease)
            steps.append(schema.RequestOp(request_txn=nested))
        txn = schema.TxnRequest(
            compare=[is_new],
            success=steps,
            failure=[schema.RequestOp(request_range=schema.RangeRequest(**queue, keys_only=True))],
        )
        response, store_id = await self._transact(txn, deadline)
        found = response.responses[0].response_range
        if response.succeeded:
            revision = response.header.revision
            position = found.count
        else:  # an earlier attempt has created it
            revision = next(kv.create_revision for kv in found.kvs if kv.key == key)
            position = sum(kv.create_revision < revision for kv in found.kvs)
        self._leases.end_with(lease, key)
        return WriteResult(True, revision, store_id, lease, position=position)

    async def _withdraw(self, lease: int, timeout_s: float | None) -> None:
        """Make sure that a key whose creation is in doubt neither exists nor appears later.

        Revoking the lease deletes the key if it was created, and makes a delayed put fail.
        Otherwise a waiter that has timed out could still acquire the lock, and block all others.
        """
        now = asyncio.get_running_loop().time()
        await self._leases.revoke(lease, math.inf if timeout_s is None else now + timeout_s)

    async def read(
        self, prefix: bytes, count: int, back_from: int | None, deadline: float
    ) -> RangeResult:
        """Read the first keys of a queue, or the last ones that were created up to `back_from`."""
        request = schema.RangeRequest(
            **translation.span(prefix, prefix_end(prefix)),
            limit=count,
            sort_target=SortTarget.CREATE,
            sort_order=SortOrder.ASCEND if back_from is None else SortOrder.DESCEND,
            max_create_revision=back_from or 0,
        )
        txn = schema.TxnRequest(success=[schema.RequestOp(request_range=request)])
        response, store_id = await self._transact(txn, deadline)
        items = tuple(map(translation.item, response.responses[0].response_range.kvs))
        return RangeResult(items, False, len(items), response.header.revision, store_id)

    async def _transact(
        self, txn: schema.TxnRequest, deadline: float
    ) -> tuple[schema.TxnResponse, int]:
        """Run an idempotent transaction. Returns the response and the store's id."""
        keys = self._keys
        while True:
            await keys.channel.connect(deadline)
            if not keys.identity.store_id:  # the permission or space may be available by now
                keys.channel.reconnect()
                await keys.channel.connect(deadline)
            store_id = keys.identity.require()
            with contextlib.suppress(WrongStore):
                response = await keys.transact(txn, store_id, deadline, is_repeatable=True)
                if not keys.identity.is_outdated:
                    return response, store_id
