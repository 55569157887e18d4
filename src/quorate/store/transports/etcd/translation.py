"""Translates Quorate's commands into etcd's requests, and etcd's responses into results."""

from collections.abc import Callable
from typing import Any

from quorate.store.api import messages
from quorate.store.api.errors import Unsupported
from quorate.store.api.items import Item
from quorate.store.api.messages import Relation, Target
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.etcd import schema
from quorate.store.etcd.schema import CompareResult, CompareTarget

_TARGETS = {
    Target.VALUE: (CompareTarget.VALUE, "value"),
    Target.CREATE_REVISION: (CompareTarget.CREATE, "create_revision"),
    Target.MOD_REVISION: (CompareTarget.MOD, "mod_revision"),
    Target.VERSION: (CompareTarget.VERSION, "version"),
    Target.LEASE: (CompareTarget.LEASE, "lease"),
}
_RESULTS = {
    Relation.EQUAL: CompareResult.EQUAL,
    Relation.NOT_EQUAL: CompareResult.NOT_EQUAL,
    Relation.LESS: CompareResult.LESS,
    Relation.LESS_OR_EQUAL: CompareResult.LESS,
    Relation.GREATER: CompareResult.GREATER,
    Relation.GREATER_OR_EQUAL: CompareResult.GREATER,
}

LeaseOf = Callable[[messages.Put], int]
"""Returns the lease that was granted for a Put with a time to live."""


def span(start: bytes, end: bytes | None) -> dict[str, Any]:
    """Return the fields `key` and `range_end` for a range, or for one key if `end` is None.

    etcd has no empty key, and uses a zero byte to mean "no upper bound".
    """
    if end is None and start:
        return {"key": start}
    if end is None or end == b"\0":
        return {"key": b"\1", "range_end": b"\1"}  # no key at all
    return {"key": start or b"\0", "range_end": end or b"\0"}


def range_request(query: messages.Range) -> schema.RangeRequest:
    """Translate a range query."""
    return schema.RangeRequest(
        **span(query.start, query.end),
        limit=query.limit,
        revision=0 if query.revision is None else max(query.revision, 1),  # etcd is empty at 1
        sort_order=schema.SortOrder.DESCEND if query.reverse else schema.SortOrder.NONE,
        count_only=query.count_only,
    )


def comparison(compare: messages.Comparison) -> schema.Compare:
    """Translate a comparison for etcd, which has neither <= nor >=. Raises Unsupported."""
    operand = compare.operand
    if compare.relation is Relation.LESS_OR_EQUAL:
        operand = operand + b"\0" if isinstance(operand, bytes) else operand + 1
    elif compare.relation is Relation.GREATER_OR_EQUAL:
        if isinstance(operand, bytes):
            raise Unsupported("etcd cannot compare a value with >=; use > or ==")
        operand -= 1
    target, field = _TARGETS[compare.target]
    fields: dict[str, Any] = span(compare.key, compare.end) | {field: operand}
    return schema.Compare(result=_RESULTS[compare.relation], target=target, **fields)


def txn_request(txn: messages.Txn, lease_of: LeaseOf) -> schema.TxnRequest:
    """Translate a transaction. Raises Unsupported."""
    return schema.TxnRequest(
        compare=[comparison(compare) for compare in txn.compares],
        success=[_step(operation, lease_of) for operation in txn.success],
        failure=[_step(operation, lease_of) for operation in txn.failure],
    )


def _step(operation: messages.Operation, lease_of: LeaseOf) -> schema.RequestOp:
    match operation:
        case messages.Put():
            put = schema.PutRequest(
                key=operation.key,
                value=operation.value,
                lease=lease_of(operation) if operation.ttl_ms else operation.lease,
                prev_kv=operation.previous,
                ignore_lease=operation.keep_lease,
            )
            return schema.RequestOp(request_put=put)
        case messages.Delete():
            if operation.limit:
                raise Unsupported("etcd cannot delete with a limit; use a narrower range")
            keys = span(operation.key, operation.end)
            delete = schema.DeleteRangeRequest(**keys, prev_kv=operation.previous)
            return schema.RequestOp(request_delete_range=delete)
        case messages.Range():
            return schema.RequestOp(request_range=range_request(operation))
        case messages.Txn():
            return schema.RequestOp(request_txn=txn_request(operation, lease_of))


def item(kv: schema.KeyValue) -> Item:
    """Translate a key and its value."""
    return Item(kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease)


def range_result(
    query: messages.Range, response: schema.RangeResponse, revision: int, store_id: int
) -> RangeResult:
    """Translate the response to a range query that ran while the store was at `revision`."""
    read_at = revision if query.revision is None else query.revision
    if query.count_only:
        return RangeResult((), False, response.count, read_at, store_id)
    items = tuple(map(item, response.kvs))
    return RangeResult(items, response.more, len(items), read_at, store_id)


class ResultReader:
    """Builds the result of one transaction, all of whose parts have one revision."""

    def __init__(self, revision: int, store_id: int, lease_of: LeaseOf) -> None:
        self._revision = revision
        self._store_id = store_id
        self._lease_of = lease_of
        self._granted = 0

    def read(self, txn: messages.Txn, response: schema.TxnResponse) -> WriteResult:
        """Return the result of `txn`, without the operations that the client has appended."""
        branch = txn.success if response.succeeded else txn.failure
        results = tuple(map(self._step, branch, response.responses, strict=False))
        return self._result(response.succeeded, lease=self._granted, results=results)

    def _step(
        self, operation: messages.Operation, response: schema.ResponseOp
    ) -> WriteResult | RangeResult:
        match operation:
            case messages.Put():
                put = response.response_put
                granted = self._lease_of(operation) if operation.ttl_ms else 0
                self._granted = granted or self._granted
                has_previous = operation.previous and put.HasField("prev_kv")
                previous = (item(put.prev_kv),) if has_previous else ()
                return self._result(True, lease=granted, previous=previous)
            case messages.Delete():
                delete = response.response_delete_range
                previous_items = tuple(map(item, delete.prev_kvs)) if operation.previous else ()
                count = delete.deleted
                return self._result(count > 0, deleted=count, previous=previous_items)
            case messages.Range():
                found = response.response_range
                return range_result(operation, found, self._revision, self._store_id)
            case messages.Txn():
                return self.read(operation, response.response_txn)

    def _result(self, succeeded: bool, **fields: Any) -> WriteResult:
        return WriteResult(succeeded, self._revision, self._store_id, **fields)
