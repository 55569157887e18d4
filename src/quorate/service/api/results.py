"""The results of requests, as they are stored, sent and shown to programs."""

from __future__ import annotations

import msgspec

from quorate.service.api.items import Item


class RangeResult(
    msgspec.Struct, frozen=True, array_like=True, tag=1, gc=False, forbid_unknown_fields=True
):
    """What a read within a transaction found.

    Created by the store; see `WriteResult.results`.

    Attributes:
        items: The items, in the order of their keys.
        more: Whether the range has further items.
        count: The number of keys in the range if they were counted; otherwise that of `items`.
        revision: The revision at which the range was read.
        store_id: The store in which it was read.
    """

    items: tuple[Item, ...]
    more: bool = False
    count: int = 0
    revision: int = 0
    store_id: int = 0


class WriteResult(
    msgspec.Struct,
    frozen=True,
    array_like=True,
    tag=2,
    gc=False,
    forbid_unknown_fields=True,
    omit_defaults=True,
):
    """What a write or a transaction did when the store applied it.

    Created by the store; see `AsyncClient.txn` and `AsyncClient.resolve`.

    Attributes:
        succeeded: False if its condition did not hold: a comparison failed, there was no key to
            delete, or the lease to renew or revoke had ended.
        revision: The revision of the store afterwards. If it changed keys, that of the change.
        store_id: The store that applied it.
        lease: The lease that it granted, or 0. For a transaction, the last one.
        deleted: How many keys a delete removed.
        previous: The items that a put or delete replaced, if it asked for them.
        results: For a transaction, the result of each operation in the branch that was taken.
        truncated: Whether items are missing from the result; see `ResultTruncated`.
        ttl_ms: The milliseconds that a lease has left, if that was asked.
        position: For a put that joins a queue, how many keys are ahead of it.
        granted_ms: The full duration of a lease in milliseconds, if that was asked.
    """

    succeeded: bool
    revision: int = 0
    store_id: int = 0
    lease: int = 0
    deleted: int = 0
    previous: tuple[Item, ...] = ()
    results: tuple[WriteResult | RangeResult, ...] = ()
    truncated: bool = False
    ttl_ms: int = 0
    position: int = 0
    granted_ms: int = 0


class StoreInfo(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The identity, size and limits of a store.

    Created by the store; see `AsyncClient.info`.

    Attributes:
        store_id: Tells the store from any other, including its restored copies.
        revision: The revision of the latest change.
        compacted: The oldest revision that can be read, or watched from.
        keys: The number of keys.
        leases: The number of leases.
        used_bytes: The memory that keys, values and leases take on each replica.
        quota_bytes: Puts are refused while `used_bytes` is above this.
        history_changes: The most changes that the history keeps.
        history_bytes: The most memory that the history takes, in addition to `used_bytes`.
    """

    store_id: int
    revision: int
    compacted: int
    keys: int
    leases: int
    used_bytes: int
    quota_bytes: int
    history_changes: int
    history_bytes: int
