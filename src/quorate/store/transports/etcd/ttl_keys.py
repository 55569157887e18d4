"""Transactions on etcd, and the leases of the keys that have a time to live.

Each put with a TTL gets a lease of its own. Quorate's store revokes that lease when it loses its
last key, but etcd keeps it until it expires. So the client that replaces or deletes the key revokes
the lease. It recognizes such a lease by its id, whichever client has granted it.
"""

import asyncio
import contextlib
import hashlib
import secrets
from collections.abc import Iterable, Iterator
from functools import partial

from quorate.store.api import messages
from quorate.store.api.errors import (
    OutcomeUnknown,
    PermissionDenied,
    RequestFailed,
    StoreFull,
    Unavailable,
)
from quorate.store.api.results import WriteResult
from quorate.store.etcd import schema
from quorate.store.etcd.schema import CompareResult, CompareTarget, Method
from quorate.store.transports.etcd import translation
from quorate.store.transports.etcd.channel import BACKOFF_FIRST_S
from quorate.store.transports.etcd.kv import PAGE_KEYS, EtcdKeys
from quorate.store.transports.etcd.leases import EtcdLeases
from quorate.store.transports.native.loss_notice import names_own_key

NONCE_BITS = 32
CHECKSUM_BITS = 30
REVOCATIONS_MAX = 16
"""How many leases of one transaction are revoked at once."""
CHECKS_MAX = 6
"""How often to ask whether a lease has lost its key, while etcd's leader has yet to apply that."""


def lease_id(key: bytes, nonce: int) -> int:
    """Return an id for the lease of a key: a random number, and a checksum of it and the key."""
    digest = hashlib.sha256(nonce.to_bytes(NONCE_BITS // 8) + key).digest()
    checksum = int.from_bytes(digest) % (1 << CHECKSUM_BITS)
    return 1 << 62 | checksum << NONCE_BITS | nonce


def has_own_lease(kv: schema.KeyValue) -> bool:
    """Whether a key's lease was granted by a put of that key with a TTL."""
    return bool(kv.lease) and kv.lease == lease_id(kv.key, kv.lease % (1 << NONCE_BITS))


class TtlKeys:
    """Runs transactions. Grants the leases that they need, and revokes those that they empty."""

    def __init__(self, keys: EtcdKeys, leases: EtcdLeases) -> None:
        self._keys = keys
        self._leases = leases

    async def transact(self, txn: messages.Txn, deadline: float) -> WriteResult:
        """Run a transaction."""
        leases = {
            put: lease_id(put.key, secrets.randbits(NONCE_BITS))
            for put in messages.parts_of(txn)
            if isinstance(put, messages.Put) and put.ttl_ms
        }
        request = translation.txn_request(txn, leases.__getitem__)
        unused: set[int] = set()
        # After OutcomeUnknown the leases must stay. The put may have taken effect, and revoking its
        # lease would delete the key long before its time. The same holds for StoreFull: etcd
        # applies the write that crosses its quota, and still responds with an error.
        try:
            for put, lease in leases.items():
                await self._grant(lease, put.ttl_ms, deadline)
                unused.add(lease)
            response = await self._send(request, txn.store_id, deadline, names_own_key(txn))
        except RequestFailed as error:
            if not isinstance(error, StoreFull):
                await self._clean_up(unused, [], deadline)
            raise
        replaced: list[schema.KeyValue] = []
        for step, result in _executed(request, response):
            written, previous = step.request_put, result.response_put.prev_kv
            unused.discard(written.lease)
            if not written.ignore_lease and written.lease != previous.lease:
                replaced.append(previous)
            replaced += result.response_delete_range.prev_kvs
        await self._clean_up(unused, list(filter(has_own_lease, replaced)), deadline)
        store_id = txn.store_id or self._keys.identity.store_id
        reader = translation.ResultReader(response.header.revision, store_id, leases.__getitem__)
        return reader.read(txn, response)

    async def _grant(self, lease: int, ttl_ms: int, deadline: float) -> None:
        try:
            await self._leases.grant_as(lease, ttl_ms, deadline)
        except OutcomeUnknown as error:
            raise Unavailable(str(error)) from None  # the transaction has not been sent

    async def _send(
        self, request: schema.TxnRequest, store_id: int, deadline: float, reports_loss: bool
    ) -> schema.TxnResponse:
        """Send a transaction, and ask for the items that it replaces if the user may read them."""
        transact = partial(self._keys.transact, reports_loss=reports_loss)
        asking = schema.TxnRequest()
        asking.CopyFrom(request)
        with contextlib.suppress(PermissionDenied):  # a denied transaction has no effect
            for step in _steps(asking):
                if step.HasField("request_put"):
                    step.request_put.prev_kv |= not step.request_put.ignore_lease
                elif step.HasField("request_delete_range"):
                    delete = step.request_delete_range
                    delete.prev_kv = delete.prev_kv or await self._is_worth_asking(delete, deadline)
            return await transact(asking, store_id, deadline)
        return await transact(request, store_id, deadline)

    async def _is_worth_asking(self, delete: schema.DeleteRangeRequest, deadline: float) -> bool:
        """Whether a deletion may empty a lease, and its items fit into one response."""
        if not delete.range_end:
            return True
        keys = translation.span(delete.key, b"" if delete.range_end == b"\0" else delete.range_end)
        has_no_lease = schema.Compare(
            result=CompareResult.EQUAL, target=CompareTarget.LEASE, lease=0, **keys
        )
        count = schema.RequestOp(request_range=schema.RangeRequest(**keys, count_only=True))
        txn = schema.TxnRequest(compare=[has_no_lease], failure=[count])
        found = await self._keys.transact(txn, 0, deadline)
        return not found.succeeded and found.responses[0].response_range.count <= PAGE_KEYS

    async def _clean_up(
        self, unused: Iterable[int], replaced: list[schema.KeyValue], deadline: float
    ) -> None:
        jobs = [partial(self._leases.revoke, lease) for lease in unused]
        jobs += [partial(self._revoke_if_empty, kv.lease, kv.key) for kv in replaced]

        async def run(until: float) -> None:
            for start in range(0, len(jobs), REVOCATIONS_MAX):
                batch = jobs[start : start + REVOCATIONS_MAX]
                await asyncio.gather(*(job(until) for job in batch), return_exceptions=True)

        if jobs:
            await self._leases.clean_up(run, deadline)

    async def _revoke_if_empty(self, lease: int, key: bytes, deadline: float) -> bool:
        # A program may have attached further keys to the lease, with `lease=item.lease`. Revoking
        # it would delete them. The leader's list is recent enough once `key` is missing from it.
        request = schema.LeaseTimeToLiveRequest(ID=lease, keys=True)
        for attempt in range(CHECKS_MAX):
            found = await self._keys.call(Method.LEASE_TIME_TO_LIVE, request, deadline)
            if key not in found.keys:
                return not found.keys and await self._leases.revoke(lease, deadline)
            await asyncio.sleep(BACKOFF_FIRST_S * 2**attempt)
        return False


def _steps(txn: schema.TxnRequest) -> Iterator[schema.RequestOp]:
    """The operations in all branches of a transaction."""
    for step in (*txn.success, *txn.failure):
        yield from _steps(step.request_txn) if step.HasField("request_txn") else (step,)


def _executed(
    txn: schema.TxnRequest, response: schema.TxnResponse
) -> Iterator[tuple[schema.RequestOp, schema.ResponseOp]]:
    """The operations in the branches that ran, each with its result."""
    branch = txn.success if response.succeeded else txn.failure
    for step, result in zip(branch, response.responses, strict=False):
        if step.HasField("request_txn"):
            yield from _executed(step.request_txn, result.response_txn)
        else:
            yield step, result
