"""What etcd's clients send to take a lock and to read its fencing token."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable
from types import SimpleNamespace
from typing import Any

from quorate.store.api.values import prefix_end
from quorate.store.etcd import schema
from quorate.store.etcd.schema import CompareTarget, Method, SortOrder, SortTarget

Call = Callable[..., Awaitable[Any]]
"""Calls a method with the given fields, and returns its response."""


def oldest_key(name: bytes) -> dict[str, Any]:
    """The read of Go's `WithFirstCreate`."""
    prefix = name + b"/"
    order = {"sort_target": SortTarget.CREATE, "sort_order": SortOrder.ASCEND}
    return {"key": prefix, "range_end": prefix_end(prefix), "limit": 1, **order}


def newest_key(name: bytes, up_to: int) -> dict[str, Any]:
    """The read of Go's `waitDeletes`."""
    return oldest_key(name) | {"sort_order": SortOrder.DESCEND, "max_create_revision": up_to}


def creation(key: bytes, lease: int, value: bytes = b"") -> dict[str, Any]:
    """The transaction that creates a key unless it exists, as Node's etcd3 does for a lock."""
    return {
        "compare": [{"key": key, "target": CompareTarget.CREATE, "create_revision": 0}],
        "success": [{"request_put": {"key": key, "lease": lease, "value": value}}],
    }


def go_campaign(name: bytes, lease: int, value: bytes = b"") -> dict[str, Any]:
    """The transaction of Go's `Election.Campaign`."""
    key = b"%s/%x" % (name, lease)
    return creation(key, lease, value) | {"failure": [{"request_range": {"key": key}}]}


def go_lock(name: bytes, lease: int) -> dict[str, Any]:
    """The transaction of Go's `Mutex.Lock` and `Mutex.TryLock`."""
    txn = go_campaign(name, lease)
    for branch in "success", "failure":
        txn[branch].append({"request_range": oldest_key(name)})
    return txn


def has_acquired(response: schema.TxnResponse) -> bool:
    """What Go's mutex concludes from the response to `go_lock`."""
    (owner,) = response.responses[1].response_range.kvs
    return owner.create_revision == own_revision(response)


def own_revision(response: schema.TxnResponse) -> int:
    """The revision at which the key of `go_lock` or `go_campaign` was created."""
    if response.succeeded:
        return response.header.revision
    return response.responses[0].response_range.kvs[0].create_revision


async def read_token(call: Call, key: bytes) -> SimpleNamespace | None:
    """The token, lineage and fence of a key that holds its lock."""
    response = await call(Method.RANGE, key=b"quorate/token/" + key)
    return SimpleNamespace(**json.loads(response.kvs[0].value)) if response.kvs else None
