"""The conditions and operations that programs pass to `txn`, and the commands behind them."""

from __future__ import annotations

import math
from collections.abc import Iterable
from operator import index
from typing import Any, NoReturn, Protocol

from msgspec.structs import replace

from quorate.errors import InvalidType, InvalidValue
from quorate.service.api import messages
from quorate.service.api.errors import InvalidArgument
from quorate.service.api.messages import Operation, Relation, Target
from quorate.service.api.values import Duration, as_bytes, prefix_end, seconds

LIMIT_MAX = 1 << 60
"""Limits are capped at this, so that they fit the integers of the wire protocol."""


class HasLeaseId(Protocol):
    """A `Lease` or an `AsyncLease`."""

    @property
    def id(self) -> int:
        """The store's number for the lease."""


class Condition:
    """A comparison that the store evaluates. It has no truth value in Python.

    Created by comparing a field of a `Key` or `KeyRange`, as in `Key("owner").version == 0`.
    """

    def __init__(self, compare: messages.Comparison) -> None:
        self.compare = compare

    def __bool__(self) -> NoReturn:
        raise InvalidType("only the store can evaluate a condition: pass each one to txn()")


class Field:
    """A field of the items at some keys. Comparing it yields a Condition."""

    def __init__(self, key: bytes, end: bytes | None, target: Target) -> None:
        self._key = key
        self._end = end
        self._target = target

    def _compared(self, relation: Relation, other: Any) -> Condition:
        operand = as_bytes(other) if self._target is Target.VALUE else index(other)
        return Condition(messages.Comparison(self._key, self._target, relation, operand, self._end))

    def __eq__(self, other: object) -> Condition:  # type: ignore[override]
        return self._compared(Relation.EQUAL, other)

    def __ne__(self, other: object) -> Condition:  # type: ignore[override]
        return self._compared(Relation.NOT_EQUAL, other)

    def __lt__(self, other: int | str | bytes) -> Condition:
        return self._compared(Relation.LESS, other)

    def __gt__(self, other: int | str | bytes) -> Condition:
        return self._compared(Relation.GREATER, other)

    def __le__(self, other: int | str | bytes) -> Condition:
        return self._compared(Relation.LESS_OR_EQUAL, other)

    def __ge__(self, other: int | str | bytes) -> Condition:
        return self._compared(Relation.GREATER_OR_EQUAL, other)


class _Keys:
    """The fields that `Key` and `KeyRange` have in common."""

    def __init__(self, start: bytes, end: bytes | None) -> None:
        self._start = start
        self._end = end

    @property
    def value(self) -> Field:
        """The value, to compare with text or bytes. If there is no key, no comparison holds."""
        return Field(self._start, self._end, Target.VALUE)

    @property
    def version(self) -> Field:
        """The version, to compare with a number. It is 0 if there is no key."""
        return Field(self._start, self._end, Target.VERSION)

    @property
    def create_revision(self) -> Field:
        """The revision of creation, to compare with a number. It is 0 if there is no key."""
        return Field(self._start, self._end, Target.CREATE_REVISION)

    @property
    def mod_revision(self) -> Field:
        """The revision of the last change, to compare with a number. It is 0 if there is no key."""
        return Field(self._start, self._end, Target.MOD_REVISION)

    @property
    def lease(self) -> Field:
        """The id of the lease, to compare with a number. It is 0 if there is no key or no lease."""
        return Field(self._start, self._end, Target.LEASE)


class Key(_Keys):
    """A key in a transaction. Its fields yield conditions, and its methods yield operations.

    Nothing happens until they are passed to `AsyncClient.txn` or `Client.txn`.

    Args:
        key: The key.

    Example:
        >>> from quorate import Key
        >>> owner = Key("owner")
        >>> client.txn(owner.version == 0, then=[owner.put("alice")]).succeeded
        True
    """

    def __init__(self, key: str | bytes) -> None:
        super().__init__(as_bytes(key), None)

    def get(self, *, revision: int | None = None) -> messages.Range:
        """Read the key.

        Args:
            revision: Read it as it was then. None reads the present.

        Returns:
            An operation whose result is a `RangeResult` with one item or none.
        """
        return range_query(self._start, self._start + b"\0", revision=revision)

    def put(
        self,
        value: str | bytes,
        *,
        ttl: Duration | None = None,
        lease: HasLeaseId | int | None = None,
        previous: bool = False,
    ) -> messages.Put:
        """Set the key.

        Args:
            value: The value.
            ttl: Seconds after which the key is deleted.
            lease: A lease, or its id, with which the key ends.
            previous: Whether the result has the item that is replaced.

        Returns:
            An operation whose result is a `WriteResult`.

        Raises:
            InvalidArgument: If `ttl` is not positive, or `lease` has not been granted.
        """
        return put_command(self._start, value, ttl, lease, previous=previous)

    def delete(self, *, previous: bool = False) -> messages.Delete:
        """Delete the key, if it exists.

        Args:
            previous: Whether the result has the item that is deleted.

        Returns:
            An operation whose result is a `WriteResult`.
        """
        return messages.Delete(self._start, previous=bool(previous))


def key_range(
    start: str | bytes, end: str | bytes, prefix: str | bytes | None
) -> tuple[bytes, bytes]:
    """The first key of a range, and the key after its last. Raises TypeError."""
    if prefix is None:
        return as_bytes(start), as_bytes(end)
    if start or end:
        raise InvalidType("a range has either a prefix, or a start and an end")
    return as_bytes(prefix), prefix_end(as_bytes(prefix))


class KeyRange(_Keys):
    """A range of keys in a transaction. A condition on it holds if it holds for each key.

    Args:
        start: The first key. Empty means from the beginning.
        end: The key after the last. Empty means to the end.
        prefix: Instead of `start` and `end`: all keys that begin with this.

    Example:
        >>> from quorate import Key, KeyRange
        >>> jobs = KeyRange(prefix="jobs/")
        >>> result = client.txn(jobs.version == 0, then=[Key("jobs/1").put("new"), jobs.count()])
        >>> result.results[1].count
        1
    """

    _end: bytes

    def __init__(
        self, start: str | bytes = b"", end: str | bytes = b"", *, prefix: str | bytes | None = None
    ) -> None:
        super().__init__(*key_range(start, end, prefix))

    def get(
        self, *, limit: int | None = None, reverse: bool = False, revision: int | None = None
    ) -> messages.Range:
        """Read the items.

        Args:
            limit: The most items to return. 0 or None means all.
            reverse: Begin with the last key.
            revision: Read them as they were then. None reads the present.

        Returns:
            An operation whose result is a `RangeResult`.

        Raises:
            InvalidValue: If `limit` is negative.
        """
        return range_query(self._start, self._end, limit=limit, reverse=reverse, revision=revision)

    def count(self, *, revision: int | None = None) -> messages.Range:
        """Count the keys.

        Args:
            revision: Count them as they were then. None counts the present ones.

        Returns:
            An operation whose result is a `RangeResult` with a `count` and no items.
        """
        return range_query(self._start, self._end, revision=revision, count_only=True)

    def delete(self, *, limit: int | None = None, previous: bool = False) -> messages.Delete:
        """Delete the keys.

        Args:
            limit: Delete only the first ones, this many. 0 or None means all.
            previous: Whether the result has the items that are deleted.

        Returns:
            An operation whose result is a `WriteResult` with the number `deleted`.

        Raises:
            InvalidValue: If `limit` is negative.
        """
        return messages.Delete(self._start, self._end, bool(previous), _checked_limit(limit))


def nested_txn(
    *conditions: Condition, then: Iterable[Operation] = (), otherwise: Iterable[Operation] = ()
) -> messages.Txn:
    """Return a transaction that is an operation of another one.

    Its conditions see the store as it was before the outermost transaction began.

    Args:
        *conditions: Comparisons of the fields of a `Key` or `KeyRange`.
        then: The operations if all conditions hold.
        otherwise: The operations if one does not.

    Returns:
        An operation whose result is a `WriteResult` with `results` of its own.

    Raises:
        InvalidType: If a condition or an operation is something else.

    Example:
        >>> from quorate import Key, nested_txn
        >>> colour = Key("colour")
        >>> set_default = nested_txn(colour.version == 0, then=[colour.put("green")])
        >>> client.txn(then=[set_default, colour.get()]).results[1].items[0].value
        b'green'
    """
    for condition in conditions:
        if not isinstance(condition, Condition):
            raise InvalidType(f'a condition is like Key("a").version == 0, not {condition!r:.99}')
    compares = [condition.compare for condition in conditions]
    return messages.Txn(compares, _checked_operations(then), _checked_operations(otherwise))


def _checked_operations(operations: Iterable[Operation]) -> list[Operation]:
    if isinstance(operations, Operation):
        raise InvalidType("`then` and `otherwise` are lists of operations: put it in brackets")
    listed = list(operations)
    for operation in listed:
        if not isinstance(operation, Operation):
            raise InvalidType(f'an operation is like Key("a").put("1"), not {operation!r:.99}')
    return listed


def put_command(
    key: bytes,
    value: str | bytes,
    ttl: Duration | None,
    lease: HasLeaseId | int | None,
    *,
    previous: bool = False,
) -> messages.Put:
    """The command for the arguments of a put."""
    lease_id = 0
    if lease is not None:
        lease_id = lease if isinstance(lease, int) else lease.id
        if not lease_id:  # the key would stay forever
            raise InvalidArgument("this lease has not been granted: call its grant() first")
    ttl_ms = 0 if ttl is None else milliseconds_to_live(ttl)
    return messages.Put(key, as_bytes(value), lease_id, ttl_ms, bool(previous))


def range_query(
    start: bytes,
    end: bytes,
    *,
    limit: int | None = None,
    reverse: bool = False,
    revision: int | None = None,
    count_only: bool = False,
) -> messages.Range:
    """The read for the arguments of a call."""
    revision = None if revision is None else index(revision)
    return messages.Range(start, end, _checked_limit(limit), revision, bool(reverse), count_only)


def in_store(
    command: messages.Put | messages.Delete | messages.Txn, store_id: int | None
) -> messages.Command:
    """A command that other stores refuse, if `store_id` is given."""
    return command if store_id is None else replace(command, store_id=index(store_id))


def milliseconds_to_live(ttl: Duration) -> int:
    """A time to live, rounded up so that it never ends early. Raises InvalidArgument."""
    if seconds(ttl) <= 0:
        raise InvalidArgument(f"a time to live must be positive, not {ttl}")
    return math.ceil(seconds(ttl) * 1000)


def _checked_limit(limit: int | None) -> int:
    number = index(limit or 0)
    if number < 0:
        raise InvalidValue(f"a limit is at least 0, which means none, not {number}")
    return min(number, LIMIT_MAX)
