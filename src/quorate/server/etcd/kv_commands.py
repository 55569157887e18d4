"""Validates etcd's KV requests, and translates them to the store's commands and reads.

The checks are etcd's, in the same order, so that a request with two mistakes gets the same error
as from etcd. In addition, no command that is built here can modify the keys under quorate/. If an
etcd client could delete a lock's key, the next waiter would acquire the lock while the holder,
whose lease is still valid, kept working.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable

from quorate.store.api import key_layout, limits, messages
from quorate.store.api.messages import Relation, Target
from quorate.store.api.values import prefix_end
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import CompareResult, CompareTarget, SortOrder, SortTarget

OPERATIONS_MAX = 128
"""The maximum number of comparisons, or of operations per branch, in a transaction (as in etcd)."""
NO_END = b"\0"
"""The `range_end` of a range that extends to the last key."""

_RESERVED_START = key_layout.RESERVED_PREFIX
_RESERVED_END = prefix_end(key_layout.RESERVED_PREFIX)
_TARGETS: dict[int, tuple[Target, str]] = {
    CompareTarget.VERSION: (Target.VERSION, "version"),
    CompareTarget.CREATE: (Target.CREATE_REVISION, "create_revision"),
    CompareTarget.MOD: (Target.MOD_REVISION, "mod_revision"),
    CompareTarget.VALUE: (Target.VALUE, "value"),
    CompareTarget.LEASE: (Target.LEASE, "lease"),
}
"""The field of an item that is compared, and the field of the request that has the operand."""
_RELATIONS: dict[int, Relation] = {
    CompareResult.EQUAL: Relation.EQUAL,
    CompareResult.GREATER: Relation.GREATER,
    CompareResult.LESS: Relation.LESS,
    CompareResult.NOT_EQUAL: Relation.NOT_EQUAL,
}


def span(key: bytes, range_end: bytes) -> tuple[bytes, bytes]:
    """Convert etcd's key and range_end to the store's start and end."""
    if not range_end:
        return key, key + b"\0"
    return key, b"" if range_end == NO_END else range_end


def _end(range_end: bytes) -> bytes | None:
    return b"" if range_end == NO_END else range_end or None


def _required(key: bytes) -> bytes:
    if not key:
        raise EtcdError.EMPTY_KEY.error()
    return key


def has_filters(request: schema.RangeRequest) -> bool:
    """Return whether a read filters keys by their revisions."""
    return bool(
        request.min_mod_revision
        or request.max_mod_revision
        or request.min_create_revision
        or request.max_create_revision
    )


def range_of(request: schema.RangeRequest) -> messages.Range:
    """Return the read that finds all candidate keys. They are filtered and sorted later."""
    start, end = span(_required(request.key), request.range_end)
    order = request.sort_order
    if not (0 <= order < len(SortOrder) and 0 <= request.sort_target < len(SortTarget)):
        raise EtcdError.INVALID_SORT.error()
    is_by_key = request.sort_target == SortTarget.KEY
    # Without an order, etcd sorts only the first keys, even if there is a target.
    is_cut = (is_by_key or order == SortOrder.NONE) and not has_filters(request)
    limit = request.limit + 1 if is_cut and request.limit > 0 else 0
    return messages.Range(
        start,
        end,
        limit=min(limit, limits.COMMAND_NUMBER_MAX),
        revision=min(max(request.revision, 0), limits.COMMAND_NUMBER_MAX) or None,
        reverse=is_by_key and order == SortOrder.DESCEND,
        count_only=request.count_only,
        counted=True,
    )


def put_of(request: schema.PutRequest) -> messages.Put:
    """The command for a put."""
    key = _required(request.key)
    if request.ignore_value and request.value:
        raise EtcdError.VALUE_PROVIDED.error()
    if request.ignore_lease and request.lease:
        raise EtcdError.LEASE_PROVIDED.error()
    if key.startswith(_RESERVED_START):
        raise EtcdError.RESERVED_KEY.error()
    return messages.Put(
        key,
        request.value,
        request.lease,
        previous=request.prev_kv,
        keep_value=request.ignore_value,
        keep_lease=request.ignore_lease,
        etcd_client=request.lease != 0,
    )


def deletes_of(request: schema.DeleteRangeRequest) -> list[messages.Delete]:
    """Return the one or two deletes for a request.

    A range that encloses the reserved keys is split to skip them. A range that starts or ends among
    them is rejected.
    """
    key = _required(request.key)
    end = _end(request.range_end)
    previous = request.prev_kv
    if key.startswith(_RESERVED_START) or (end and _RESERVED_START < end <= _RESERVED_END):
        raise EtcdError.RESERVED_KEY.error()
    if end is not None and key < _RESERVED_START and (not end or end > _RESERVED_END):
        before = messages.Delete(key, _RESERVED_START, previous)
        return [before, messages.Delete(_RESERVED_END, end, previous)]
    return [messages.Delete(key, end, previous)]


def delete_of(request: schema.DeleteRangeRequest) -> messages.Delete | messages.Txn:
    """The command for a delete: a transaction if it has two parts."""
    deletes = deletes_of(request)
    return deletes[0] if len(deletes) == 1 else messages.Txn([], [*deletes])


def txn_of(request: schema.TxnRequest) -> messages.Txn:
    """The command for a transaction."""
    txn = _txn_of(request, OPERATIONS_MAX, 1)
    _WriteSet(request.success)
    _WriteSet(request.failure)
    return txn


def _txn_of(request: schema.TxnRequest, size_max: int, depth: int) -> messages.Txn:
    size = max(len(request.compare), len(request.success), len(request.failure))
    if size > size_max:
        raise EtcdError.TOO_MANY_OPERATIONS.error()
    if depth >= limits.TRANSACTION_DEPTH_MAX:  # a delete may need the last level
        raise EtcdError.TOO_DEEP.error()
    return messages.Txn(
        [_compare_of(compare) for compare in request.compare],
        [_operation_of(operation, size_max - size, depth) for operation in request.success],
        [_operation_of(operation, size_max - size, depth) for operation in request.failure],
    )


def _compare_of(compare: schema.Compare) -> messages.Comparison:
    key = _required(compare.key)
    if compare.target not in _TARGETS or compare.result not in _RELATIONS:
        raise EtcdError.INVALID_COMPARISON.error()
    target, operand = _TARGETS[compare.target]
    relation = _RELATIONS[compare.result]
    return messages.Comparison(
        key, target, relation, getattr(compare, operand), _end(compare.range_end)
    )


def _operation_of(operation: schema.RequestOp, size_max: int, depth: int) -> messages.Operation:
    match operation.WhichOneof("request"):
        case "request_range":
            return range_of(operation.request_range)
        case "request_put":
            return put_of(operation.request_put)
        case "request_delete_range":
            return delete_of(operation.request_delete_range)
        case "request_txn":
            return _txn_of(operation.request_txn, size_max, depth + 1)
    raise EtcdError.KEY_NOT_FOUND.error()


class _WriteSet:
    """The keys that a branch may put and delete. Raises GrpcError if it may put a key twice, or put
    one that it deletes.

    It misses the same conflicts as etcd: those with an open-ended delete, and those with a delete
    in a later nested transaction than the put.
    """

    def __init__(self, branch: list[schema.RequestOp]) -> None:
        self.puts: set[bytes] = set()
        self._bounds: list[bytes] = []  # the starts and ends of disjoint deleted ranges, in order
        for operation in branch:
            if operation.HasField("request_delete_range"):
                delete = operation.request_delete_range
                self._add_delete(delete.key, delete.range_end or delete.key + b"\0")
        for operation in branch:
            if operation.HasField("request_txn"):
                success = _WriteSet(operation.request_txn.success)
                failure = _WriteSet(operation.request_txn.failure)
                self._add_puts(success.puts | failure.puts)
                bounds = success._bounds + failure._bounds
                for start, end in zip(bounds[::2], bounds[1::2], strict=True):
                    self._add_delete(start, end)
        self._add_puts(
            operation.request_put.key for operation in branch if operation.HasField("request_put")
        )

    def _add_delete(self, start: bytes, end: bytes) -> None:
        """Merge a range into the others, so that checking a put does not visit each of them."""
        if start < end:
            low = bisect_left(self._bounds, start)
            high = bisect_right(self._bounds, end)
            self._bounds[low:high] = [start] * (low % 2 == 0) + [end] * (high % 2 == 0)

    def _add_puts(self, keys: Iterable[bytes]) -> None:
        for key in keys:
            if key in self.puts or bisect_right(self._bounds, key) % 2:
                raise EtcdError.DUPLICATE_KEY.error()
            self.puts.add(key)
