"""The asyncio client."""

from __future__ import annotations

import asyncio
import contextlib
import functools
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterable
from operator import index
from typing import Any, Concatenate, ParamSpec, Self, TypeVar

import msgspec

from quorate._util.decoding import decode_json
from quorate._util.tasks import require_asyncio
from quorate.errors import InvalidType, InvalidValue
from quorate.service.api import messages
from quorate.service.api.errors import OutcomeUnknown, ResultTruncated, Unavailable, outcome_of
from quorate.service.api.items import Item, Items
from quorate.service.api.messages import Operation
from quorate.service.api.results import StoreInfo, WriteResult
from quorate.service.api.values import Duration, as_bytes, optional_seconds, seconds
from quorate.service.client.async_jobs import AsyncJobs
from quorate.service.client.async_lease import AsyncLease
from quorate.service.client.async_users import AsyncUsers
from quorate.service.client.core import ClientCore
from quorate.service.client.jobs.scheduler import Scheduler
from quorate.service.client.jobs.shutdown import GRACE_S, GracefulShutdown
from quorate.service.client.jobs.status import JobKind
from quorate.service.client.operations import (
    Condition,
    HasLeaseId,
    Key,
    KeyRange,
    in_store,
    key_range,
    nested_txn,
    put_command,
)
from quorate.service.client.paging import read_range
from quorate.service.client.recipes.async_lock import AsyncLock
from quorate.service.client.recipes.group import group_prefix, membership
from quorate.service.client.recipes.lock_queue import (
    LockSpec,
    QueueEntry,
    evict_holders,
    list_queues,
)
from quorate.service.client.recipes.mirror import Mirror, open_mirror
from quorate.service.client.recipes.transaction import (
    AsyncTransaction,
    Updater,
    require_async,
    run_atomically,
    writable_key,
)
from quorate.service.client.rpc.watch import AsyncChangeStream, WatchBuffer, WatchSpec
from quorate.service.config import Members
from quorate.service.location import Where

P = ParamSpec("P")
T = TypeVar("T")
JobFunction = TypeVar("JobFunction", bound=Callable[..., object])
FailureHook = Callable[[Any, BaseException], object]

_NUMBER_MAX = 1 << 60
"""Revisions are capped at this, so that they fit the integers of the wire protocol."""
_STORE_IDS = 1 << 63


class AsyncClient:
    """A client of the coordination service for asyncio programs.

    Keys and values are bytes; text is encoded as UTF-8. Each change to the store has a number,
    called its revision. A duration is a number of seconds or a `datetime.timedelta`.

    A call that fails raises a `RequestFailed` if it had no effect and never will, and
    `OutcomeUnknown` if it is a write that may have happened.

    The client connects when it is first used, and again whenever the leader changes. It serves one
    event loop at a time. It can be pickled; in another process, forked or not, it connects anew.
    Leaving an `async with` block closes it.

    Args:
        endpoints: Where the service is. One of:

            - the connection string from `quorate init`, or the path of a file that has it;
            - addresses on loopback, as a list or separated by commas: `"host1,host2:7001"`.
              The name of the cluster may come first, as in `"orders@host1,host2"`; otherwise the
              client stays with the cluster that it reaches first;
            - the path of a cluster's `cluster.toml`;
            - the path of a folder, such as `"./state"`. This needs no cluster: a process on this
              machine is started on demand, and serves all clients that use the folder;
            - an etcd cluster, such as `"etcd://host1,host2,host3"`, with the extra `quorate[etcd]`;
            - None, for the environment variable `QUORATE`, or `./.quorate` if that is not set.
        timeout: Seconds after which a call fails, unless it is given a timeout of its own.

    Raises:
        UsageError: If `endpoints` is malformed, or its `cluster.toml` cannot be read.

    Example:
        >>> import quorate
        >>> async with quorate.AsyncClient() as client:
        ...     revision = await client.put("colour", "green")
        ...     item = await client.get("colour")
        >>> item.value
        b'green'
    """

    def __init__(self, endpoints: Where | Members = None, *, timeout: Duration = 5.0) -> None:
        self._store = ClientCore(endpoints, timeout)
        self._updater = Updater(self._store)
        self._runner = Scheduler(self._store)

    def __reduce__(self) -> tuple[Callable[[Any], Self], tuple[Any]]:
        construct = functools.partial(type(self), timeout=self._store.timeout)
        return construct, (self._store.location(),)

    async def __aenter__(self) -> Self:
        await self._store.__aenter__()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._store.__aexit__()

    async def close(self) -> None:
        """Close the connection.

        Pending calls fail. So do later ones, unless the client is entered again with `async with`.
        """
        await self._store.close()

    # Keys.

    async def put(
        self,
        key: str | bytes,
        value: str | bytes,
        *,
        ttl: Duration | None = None,
        lease: HasLeaseId | int | None = None,
        store_id: int | None = None,
        timeout: Duration | None = None,
    ) -> int:
        """Set a key to a value. This replaces any time to live or lease that the key had.

        Args:
            key: The key, of 1 to 4,096 bytes.
            value: The value, of at most 512 KiB.
            ttl: Seconds after which the key is deleted, unless it is set again before.
            lease: Instead of `ttl`: a lease, or its id, with which the key ends.
            store_id: Write only to this store, and not to one that has replaced it.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The revision of the change.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            StoreFull: If there is no room for the value.
            InvalidArgument: If the key is empty or reserved, or key or value is too long.
            LeaseExpired: If `lease` has ended.
            WrongStore: If the store is not `store_id`.

        Example:
            >>> revision = await client.put("colour", "green")
            >>> await client.put("colour", "red", ttl=60) > revision
            True
        """
        raw_key = writable_key(self._store, key)
        if ttl is None and lease is None and store_id is None:  # the usual case saves two calls
            command = messages.Put(raw_key, as_bytes(value))
            return (await self._store.write(command, timeout)).revision
        command = put_command(raw_key, value, ttl, lease)
        return (await self._store.write(in_store(command, store_id), timeout)).revision

    async def get(
        self, key: str | bytes, *, revision: int | None = None, timeout: Duration | None = None
    ) -> Item | None:
        """Read a key. The read is linearizable: it sees every write that has completed before.

        Args:
            key: The key.
            revision: Read the key as it was then. None reads the present.
            timeout: Seconds to wait for the answer. None uses the client's timeout.

        Returns:
            The item, or None if the key does not exist.

        Raises:
            Unavailable: If no leader answered in time.
            Compacted: If `revision` is older than the store's history.
            InvalidArgument: If the key is too long, or `revision` lies in the future.

        Example:
            >>> first = await client.put("colour", "green")
            >>> second = await client.put("colour", "red")
            >>> (await client.get("colour")).value
            b'red'
            >>> (await client.get("colour", revision=first)).value
            b'green'
            >>> print(await client.get("size"))
            None
        """
        if revision is not None:
            page = await self._store.page(Key(key).get(revision=revision), timeout)
            return page.items[0] if page.items else None
        request = messages.Get(as_bytes(key))
        found = await self._store.read(request, timeout)
        return None if found is None else Item(request.key, *found)

    async def delete(
        self, key: str | bytes, *, store_id: int | None = None, timeout: Duration | None = None
    ) -> int:
        """Delete a key.

        Args:
            key: The key.
            store_id: Write only to this store, and not to one that has replaced it.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The revision of the change, or 0 if the key did not exist.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            InvalidArgument: If the key is empty or too long.
            WrongStore: If the store is not `store_id`.

        Example:
            >>> revision = await client.put("colour", "green")
            >>> await client.delete("colour") > revision
            True
            >>> await client.delete("colour")
            0
        """
        command = messages.Delete(writable_key(self._store, key))
        result = await self._store.write(in_store(command, store_id), timeout)
        return result.revision if result.deleted else 0

    async def swap(
        self,
        key: str | bytes,
        value: str | bytes,
        *,
        ttl: Duration | None = None,
        lease: HasLeaseId | int | None = None,
        store_id: int | None = None,
        timeout: Duration | None = None,
    ) -> Item | None:
        """Set a key like `put`, and return the item that it had.

        Args:
            key: The key.
            value: The new value.
            ttl: Seconds after which the key is deleted, unless it is set again before.
            lease: Instead of `ttl`: a lease, or its id, with which the key ends.
            store_id: Write only to this store, and not to one that has replaced it.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The previous item, or None if the key did not exist.

        Raises:
            ServiceError: As `put` does.
            ResultTruncated: If the key was set, but the previous item was lost with an answer.

        Example:
            >>> revision = await client.put("colour", "green")
            >>> (await client.swap("colour", "red")).value
            b'green'
        """
        command = put_command(writable_key(self._store, key), value, ttl, lease, previous=True)
        result = _complete(await self._store.write(in_store(command, store_id), timeout))
        return result.previous[0] if result.previous else None

    async def pop(
        self, key: str | bytes, *, store_id: int | None = None, timeout: Duration | None = None
    ) -> Item | None:
        """Delete a key, and return its item. Of several clients that try, only one gets it.

        Args:
            key: The key.
            store_id: Write only to this store, and not to one that has replaced it.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The item, or None if the key did not exist.

        Raises:
            ServiceError: As `delete` does.
            ResultTruncated: If the key was deleted, but its item was lost with an answer.

        Example:
            >>> revision = await client.put("jobs/1", "resize")
            >>> (await client.pop("jobs/1")).value
            b'resize'
            >>> print(await client.pop("jobs/1"))
            None
        """
        command = messages.Delete(writable_key(self._store, key), previous=True)
        result = _complete(await self._store.write(in_store(command, store_id), timeout))
        return result.previous[0] if result.previous else None

    async def compare_and_set(
        self,
        key: str | bytes,
        expected: str | bytes | None,
        value: str | bytes,
        *,
        timeout: Duration | None = None,
    ) -> int:
        """Set a key only if it has the expected value.

        Args:
            key: The key.
            expected: The value that the key must have, or None if it must not exist.
            value: The new value.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The revision of the change, or 0 if the comparison failed.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            StoreFull: If there is no room for the value.
            InvalidArgument: If the key is empty or reserved, or key or value is too long.

        Example:
            >>> bool(await client.compare_and_set("owner", None, "alice"))
            True
            >>> bool(await client.compare_and_set("owner", None, "bob"))
            False
        """
        result = await self._store.compare_and_set(
            writable_key(self._store, key),
            None if expected is None else as_bytes(expected),
            as_bytes(value),
            timeout,
        )
        return result.revision if result.succeeded else 0

    async def range(
        self,
        start: str | bytes = b"",
        end: str | bytes = b"",
        *,
        prefix: str | bytes | None = None,
        limit: int | None = None,
        reverse: bool = False,
        revision: int | None = None,
        timeout: Duration | None = None,
    ) -> Items:
        """Read the keys with a prefix, or from `start` up to, but not including, `end`.

        The result is one snapshot of the store, even if it is so long that it comes in pages.

        Args:
            start: The first key. Empty means from the beginning.
            end: The key after the last. Empty means to the end.
            prefix: Instead of `start` and `end`: all keys that begin with this.
            limit: The most items to return. 0 or None means all.
            reverse: Begin with the last key.
            revision: Read the keys as they were then. None reads the present.
            timeout: Seconds to wait for each page. None uses the client's timeout.

        Returns:
            A list of items, sorted by key, which also has their `revision` and `store_id`.

        Raises:
            Unavailable: If no leader answered in time.
            Compacted: If `revision` is older than the store's history, or the store changes so
                fast that its history repeatedly loses the snapshot before the last page.
            InvalidValue: If `limit` is negative.

        Example:
            >>> for key in ("jobs/2", "jobs/1", "users/1"):
            ...     revision = await client.put(key, "")
            >>> jobs = await client.range(prefix="jobs/")
            >>> [item.key for item in jobs], jobs.revision == revision
            ([b'jobs/1', b'jobs/2'], True)
        """
        keys = KeyRange(start, end, prefix=prefix)
        query = keys.get(limit=limit, reverse=reverse, revision=revision)
        return await read_range(self._store, query, timeout)

    async def count(
        self,
        start: str | bytes = b"",
        end: str | bytes = b"",
        *,
        prefix: str | bytes | None = None,
        revision: int | None = None,
        timeout: Duration | None = None,
    ) -> int:
        """Count the keys in a range, without reading them.

        Args:
            start: The first key. Empty means from the beginning.
            end: The key after the last. Empty means to the end.
            prefix: Instead of `start` and `end`: all keys that begin with this.
            revision: Count the keys as they were then. None counts the present ones.
            timeout: Seconds to wait for the answer. None uses the client's timeout.

        Returns:
            The number of keys.

        Raises:
            Unavailable: If no leader answered in time.
            Compacted: If `revision` is older than the store's history.

        Example:
            >>> revision = await client.put("jobs/1", "")
            >>> await client.count(prefix="jobs/")
            1
        """
        query = KeyRange(start, end, prefix=prefix).count(revision=revision)
        return (await self._store.page(query, timeout)).count

    async def delete_range(
        self,
        start: str | bytes = b"",
        end: str | bytes = b"",
        *,
        prefix: str | bytes | None = None,
        limit: int | None = None,
        store_id: int | None = None,
        timeout: Duration | None = None,
    ) -> int:
        """Delete the keys in a range, all in one revision.

        One call deletes at most 10,000 keys. For more, repeat it with a `limit` until it returns 0.

        Args:
            start: The first key. Empty means from the beginning.
            end: The key after the last. Empty means to the end.
            prefix: Instead of `start` and `end`: all keys that begin with this. To delete
                every key of the store, pass an empty prefix.
            limit: Delete only the first keys, this many. 0 or None means all.
            store_id: Write only to this store, and not to one that has replaced it.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The number of keys that were deleted.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            InvalidArgument: If it would delete more than 10,000 keys. None was deleted.
            WrongStore: If the store is not `store_id`.
            InvalidType: If no range is given.

        Example:
            >>> for key in ("jobs/1", "jobs/2", "users/1"):
            ...     revision = await client.put(key, "")
            >>> await client.delete_range(prefix="jobs/")
            2
        """
        if prefix is None and not (start or end):
            raise InvalidType('name the keys to delete; prefix="" stands for all of them')
        command = KeyRange(start, end, prefix=prefix).delete(limit=limit)
        return (await self._store.write(in_store(command, store_id), timeout)).deleted

    # Transactions and leases.

    async def txn(
        self,
        *conditions: Condition,
        then: Iterable[Operation] = (),
        otherwise: Iterable[Operation] = (),
        store_id: int | None = None,
        timeout: Duration | None = None,
    ) -> WriteResult:
        """Check conditions and apply one of two lists of operations, all in one step.

        Each operation sees the effects of the earlier ones, and all changes have one revision. A
        transaction has at most 1 MiB, touches at most 10,000 keys, and returns about 1 MiB.

        Args:
            *conditions: Comparisons of the fields of a `Key` or `KeyRange`.
            then: The operations if all conditions hold. They come from the methods of `Key` and
                `KeyRange`, or from `nested_txn`.
            otherwise: The operations if a condition does not hold.
            store_id: Write only to this store, and not to one that has replaced it.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            A result that has `succeeded` if the conditions held, with the `results` of the
            operations that were applied.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            RequestFailed: If one of the operations cannot be applied. Then none is.
            ResultTruncated: If it was applied, but items are missing from its result.

        Example:
            >>> from quorate import Key
            >>> owner = Key("owner")
            >>> for name in ("alice", "bob"):
            ...     result = await client.txn(
            ...         owner.version == 0, then=[owner.put(name)], otherwise=[owner.get()]
            ...     )
            >>> result.succeeded, result.results[0].items[0].value
            (False, b'alice')
        """
        command = nested_txn(*conditions, then=then, otherwise=otherwise)
        for part in messages.parts_of(command):
            if isinstance(part, messages.Put):
                writable_key(self._store, part.key)
        return _complete(await self._store.write(in_store(command, store_id), timeout))

    def lease(self, ttl: Duration, *, id: int | None = None) -> AsyncLease:
        """Return a lease, with which up to 10,000 keys can end together.

        Args:
            ttl: Seconds after which it ends unless it is renewed.
            id: The id of an existing lease with this `ttl`, such as one of another process.

        Returns:
            The lease. Unless `id` is given, it is granted by entering a block or calling `grant`.

        Raises:
            InvalidArgument: If `ttl` is not positive.

        Example:
            >>> async with client.lease(ttl=10) as lease:
            ...     revision = await client.put("workers/1", "busy", lease=lease)
            ...     print(await lease.time_to_live() <= 10)
            True
        """
        return AsyncLease(self._store, ttl, id)

    # The store as a whole.

    @property
    def users(self) -> AsyncUsers:
        """The users, roles and tokens of the cluster."""
        return AsyncUsers(self._store)

    async def info(self, *, timeout: Duration | None = None) -> StoreInfo:
        """Read the id, revision, size and limits of the store.

        Args:
            timeout: Seconds to wait for the answer. None uses the client's timeout.

        Returns:
            The figures, all of one moment.

        Raises:
            Unavailable: If no leader answered in time.

        Example:
            >>> revision = await client.put("colour", "green")
            >>> info = await client.info()
            >>> info.keys, info.revision == revision
            (1, True)
        """
        return msgspec.convert(await self._store.read(messages.Info(), timeout), StoreInfo)

    async def compact(self, revision: int, *, timeout: Duration | None = None) -> None:
        """Forget the history before a revision. The store also does so when its history is full.

        Args:
            revision: The oldest revision that can be read afterwards, or watched from.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            InvalidArgument: If `revision` lies in the future.

        Example:
            >>> revision = await client.put("colour", "green")
            >>> await client.compact(revision)
            >>> (await client.info()).compacted == revision
            True
        """
        await self._store.write(messages.Compact(index(revision)), timeout)

    async def set_limits(
        self,
        *,
        quota_bytes: int | None = None,
        history_changes: int | None = None,
        history_bytes: int | None = None,
        timeout: Duration | None = None,
    ) -> None:
        """Change the limits of the store, on all replicas. A limit that is None stays as it is.

        Args:
            quota_bytes: The memory for keys, values and leases. A new store has 4 GiB.
            history_changes: The most changes that the history keeps, up to 250,000. A new store
                keeps 100,000.
            history_bytes: The memory for the history. A new store has 64 MiB.
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            InvalidArgument: If a limit is negative or too high.
            Unsupported: On etcd, which has limits of its own.

        Example:
            >>> await client.set_limits(quota_bytes=2**30)
            >>> (await client.info()).quota_bytes
            1073741824
        """
        limits = (quota_bytes, history_changes, history_bytes)
        command = messages.SetLimits(*(None if it is None else index(it) for it in limits))
        await self._store.write(command, timeout)

    # Changes that depend on what the store holds.

    async def update(
        self,
        key: str | bytes,
        function: Callable[[T], T],
        default: T,
        *,
        timeout: Duration | None = None,
    ) -> T:
        """Replace a value by what a function makes of it, without losing concurrent updates.

        If another client changes the key meanwhile, the function is called again. Text and bytes
        are stored as they are, other values as JSON.

        Args:
            key: The key.
            function: Takes the old value and returns the new one. It should have no other effects.
            default: The old value if the key does not exist. Its type is the type of the value.
            timeout: Seconds to wait for each request. None uses the client's timeout.

        Returns:
            The new value.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was written.
            OutcomeUnknown: If the write was sent, but its result did not come in time.
            InvalidType: If the function's result does not have the type of `default`.
            msgspec.ValidationError: If the stored value does not have that type.

        Example:
            >>> await client.update("visits", lambda n: n + 1, default=0)
            1
            >>> await client.update("visits", lambda n: n + 1, default=0)
            2
        """
        return await self._updater.update(key, function, default, timeout)

    def atomic(
        self, function: Callable[Concatenate[AsyncTransaction, P], Awaitable[T]]
    ) -> Callable[P, Coroutine[Any, Any, T]]:
        """Decorate a coroutine function so that it reads and writes keys in one transaction.

        Its writes take effect together when it returns, and not at all if it raises. If another
        client has changed a key that it read, it is called again, so it should have no other
        effects. Atomic functions that it calls become part of its transaction.

        Args:
            function: An `async def` whose first parameter is a `AsyncTransaction`.

        Returns:
            A coroutine function that takes the remaining parameters. Like `put`, it raises
            `Unavailable` if nothing was written, and `OutcomeUnknown` if that is not known.

        Raises:
            InvalidType: If `function` is not `async def`.

        Example:
            >>> @client.atomic
            ... async def transfer(t, payer, payee, amount):
            ...     t.put(payer, await t.get(payer, 0) - amount)
            ...     t.put(payee, await t.get(payee, 0) + amount)
            >>> await transfer("alice", "bob", 5)
            >>> [(item.key, item.value) for item in await client.range()]
            [(b'alice', b'-5'), (b'bob', b'5')]
        """
        require_async("an atomic function", function)

        @functools.wraps(function)
        async def call(*args: P.args, **kwargs: P.kwargs) -> T:
            return await run_atomically(self._store, lambda t: function(t, *args, **kwargs))

        return call

    async def resolve(
        self, error: OutcomeUnknown, *, timeout: Duration | None = None
    ) -> WriteResult | None:
        """Wait until it is known what became of a write that raised `OutcomeUnknown`.

        Args:
            error: The exception that a call of this client has raised.
            timeout: Seconds to wait. None uses the client's timeout.

        Returns:
            The result of the write, or None if it was not applied and never will be. A result that
            has not `succeeded` changed nothing, as when `compare_and_set` finds another value.

        Raises:
            OutcomeUnknown: After `timeout`, if the client is closed, or if the service no longer
                knows.

        Example:
            >>> import quorate
            >>> try:
            ...     happened = await client.put("colour", "green") > 0
            ... except quorate.OutcomeUnknown as error:
            ...     happened = await client.resolve(error) is not None
            >>> happened
            True
        """
        return await outcome_of(error, self._store.timeout if timeout is None else seconds(timeout))

    # Following changes.

    def watch(
        self,
        prefix: str | bytes | None = None,
        *,
        start: str | bytes = b"",
        end: str | bytes = b"",
        since: int | None = None,
        store_id: int | None = None,
        previous: bool = False,
        resync: bool = False,
    ) -> AsyncChangeStream:
        """Follow the changes to all keys with a prefix, or in a range, one revision at a time.

        The first `Change` is a snapshot of the current items, unless `since` is given. Each later
        one has all events of one revision, so a transaction arrives whole, however large it is. No
        change is skipped or repeated when connections break or replicas fail.

        To resume after a restart, keep the stream's `revision` and `store_id`.

        Args:
            prefix: All keys that begin with this. Without any range, all keys are watched.
            start: Instead of `prefix`: the first key. Empty means from the beginning.
            end: The key after the last. Empty means to the end. For a single key, pass that key
                followed by a zero byte.
            since: Begin with the changes after this revision, in place of a snapshot.
            store_id: The store to which `since` refers. A store that was created anew or restored
                from a backup numbers its revisions anew; without this, its changes up to `since`
                would be skipped.
            previous: Whether each event includes the item that it replaced.
            resync: If changes are gone, go on with a new snapshot instead of raising `Compacted`.
                The program must then check `Change.is_snapshot`, and forget what it knew.

        Returns:
            An asynchronous iterator of `Change`, which is also a context manager.

        Raises:
            Compacted: From the iterator, if the next changes are gone: the watch has fallen behind
                the store's history, or the store was replaced.
            Unavailable: From the iterator, if no leader answers at first within the client's
                timeout. Later it waits for as long as an outage lasts.
            InvalidValue: If `since` is negative.
            InvalidType: If `prefix` is given together with `start` or `end`.

        Example:
            >>> changes = client.watch("config/")
            >>> (await anext(changes)).is_snapshot
            True
            >>> revision = await client.put("config/colour", "green")
            >>> async for change in changes:
            ...     print([(event.key, event.item.value) for event in change.events])
            ...     break
            [(b'config/colour', b'green')]
        """
        if since is not None and index(since) < 0:
            raise InvalidValue(f"since must be at least 0, got {since}")
        store = self._store
        spec = WatchSpec(
            *key_range(start, end, prefix),
            since=messages.NO_REVISION if since is None else min(index(since), _NUMBER_MAX),
            store_id=index(store_id or 0) % _STORE_IDS,
            previous=bool(previous),
            resync=resync,
        )

        def begin() -> WatchBuffer:
            watch = store.begin_watch(spec)
            watch.deadline = asyncio.get_running_loop().time() + store.timeout
            return watch

        return AsyncChangeStream(begin, store.end_watch)

    async def mirror(
        self, prefix: str | bytes, kind: type[T], *, timeout: Duration | None = None
    ) -> Mirror[T]:
        """Keep a local, typed copy of all keys with a prefix, such as shared configuration.

        Args:
            prefix: The start of the keys. The rest of each key is the name of a field.
            kind: A dataclass, `msgspec.Struct` or `TypedDict` with a field for each key, or
                `dict[str, ...]`.
            timeout: Seconds to wait for the first value. None uses the client's timeout.

        Returns:
            A mirror whose `value` is always the latest known one that fits `kind`.

        Raises:
            Unavailable: If no leader answered in time.
            InvalidType: If `kind` has no fields, or a required field has no key.
            msgspec.ValidationError: If a value does not fit its field.

        Example:
            >>> from dataclasses import dataclass
            >>> @dataclass
            ... class Settings:
            ...     colour: str = "red"
            ...     workers: int = 1
            >>> revision = await client.put("config/workers", "8")
            >>> config = await client.mirror("config/", Settings)
            >>> config.value
            Settings(colour='red', workers=8)
        """
        return await open_mirror(self._store, as_bytes(prefix), kind, optional_seconds(timeout))

    # Locks and groups.

    def lock(self, name: str, *, ttl: Duration = 10.0, wait: Duration | None = None) -> AsyncLock:
        """Return a cluster-wide lock, to be used in an `async with` block.

        Clients get the lock in the order in which they ask for it. Its lease is renewed in the
        background; a program that blocks its event loop for more than half of `ttl` may lose it.

        Args:
            name: Clients that use the same name exclude each other.
            ttl: Seconds after which the lock passes on if this process stops renewing it.
            wait: Seconds to wait for the lock. 0 tries once; None waits forever.

        Returns:
            The lock, not yet acquired.

        Raises:
            TimeoutError: On entering, if another client still holds the lock after `wait`.
            Unavailable: On entering, if no leader can be reached.
            LockLost: From the block, which is cancelled if the lease runs out.
            UsageError: If the name is too long, or `ttl` is more than a day. On entering, if this
                task holds the lock already and would wait forever.

        Example:
            >>> async with client.lock("invoices", ttl=10) as lock:
            ...     print(lock.held)
            True
        """
        return AsyncLock(LockSpec(self._store, name, ttl, wait))

    def semaphore(
        self, name: str, permits: int, *, ttl: Duration = 10.0, wait: Duration | None = None
    ) -> AsyncLock:
        """Return a cluster-wide lock that several clients can hold at once.

        It cannot be used with a fence, because a fence admits only the latest holder.

        Args:
            name: Clients that use the same name share the permits.
            permits: The most holders at a time. All clients must give the same number.
            ttl: Seconds after which a permit passes on if this process stops renewing it.
            wait: Seconds to wait for a permit. 0 tries once; None waits forever.

        Returns:
            A lock for one permit, not yet acquired.

        Raises:
            TimeoutError: On entering, if all permits are still taken after `wait`.
            Unavailable: On entering, if no leader can be reached.
            LockLost: From the block, which is cancelled if the lease runs out.
            InvalidValue: If `permits` is less than 1.

        Example:
            >>> async with client.semaphore("exports", 2), client.semaphore("exports", 2):
            ...     print([entry.holds for entry in await client.locks()])
            [True, True]
        """
        return AsyncLock(LockSpec(self._store, name, ttl, wait, permits))

    async def locks(self, *, timeout: Duration | None = None) -> list[QueueEntry]:
        """List the holders of all locks and semaphores, and their waiters.

        Args:
            timeout: Seconds to wait for the answer. None uses the client's timeout.

        Returns:
            The entries, sorted by lock and then in the order of its queue.

        Raises:
            Unavailable: If no leader answered in time.

        Example:
            >>> async with client.lock("invoices"):
            ...     print([(entry.lock, entry.holds) for entry in await client.locks()])
            [('invoices', True)]
        """
        return await list_queues(self._store, optional_seconds(timeout))

    async def break_lock(self, name: str, *, timeout: Duration | None = None) -> bool:
        """Take a lock away from its holder, or a semaphore from all its holders.

        The next waiter gets the lock at once, with a higher token. The former holder learns of the
        loss within a second, unless it is paused or cut off. Until it has stopped, both are at
        work: only a `fence` makes this safe.

        Args:
            name: The name of the lock, as `locks` lists it.
            timeout: Seconds to wait for each answer. None uses the client's timeout.

        Returns:
            False if nobody held the lock.

        Raises:
            Unavailable: If no leader answered in time.
            OutcomeUnknown: If the lock may have been broken. Look at `locks` before you try again,
                because a second call would take it from the next holder.

        Example:
            >>> await client.break_lock("invoices")
            False
        """
        return await evict_holders(self._store, name, optional_seconds(timeout))

    def join_group(
        self, group: str, info: Any, *, ttl: Duration = 10.0
    ) -> contextlib.AbstractAsyncContextManager[None]:
        """Be a member of a group for the duration of an `async with` block.

        If the membership runs out in an outage, the client joins again as soon as it can.

        Args:
            group: The name of the group.
            info: What `members` returns for this member. It must be encodable as JSON.
            ttl: Seconds for which the process remains a member after it has died or been cut off.

        Returns:
            The context manager for the block.

        Raises:
            Unavailable: On entering, if no leader can be reached.

        Example:
            >>> async with client.join_group("web", {"url": "http://host1:8000"}):
            ...     print(await client.members("web"))
            [{'url': 'http://host1:8000'}]
        """
        return membership(self._store, group, info, seconds(ttl))

    async def members(self, group: str, *, timeout: Duration | None = None) -> list[Any]:
        """List the members of a group.

        Args:
            group: The name that the members have passed to `join_group`.
            timeout: Seconds to wait for the answer. None uses the client's timeout.

        Returns:
            The `info` of each member, oldest member first.

        Raises:
            Unavailable: If no leader answered in time.

        Example:
            >>> async with client.join_group("web", "first"), client.join_group("web", "second"):
            ...     print(await client.members("web"))
            ['first', 'second']
        """
        items = await self.range(prefix=group_prefix(group), timeout=timeout)
        items.sort(key=lambda item: item.create_revision)
        return [decode_json(item.value, Any) for item in items]

    # Functions that run in one of many processes.

    def singleton(
        self, name: str, *, ttl: Duration = 10.0, on_failure: FailureHook | None = None
    ) -> Callable[[JobFunction], JobFunction]:
        """Decorate a function so that it runs in only one of many processes.

        Each process calls `run` or `lifespan`. The function takes a `SingletonRun`, or no
        argument. A plain `def` runs in a thread. If its process ends, pauses or is cut off, another
        one starts it within `ttl` seconds, and it is told to stop in the first: a coroutine is
        cancelled, and a thread sees `should_stop`. Both may run for a while; `fence` makes that
        harmless.

        If the function raises, it starts again after a pause, here or elsewhere. If it returns, it
        does not run again until its process ends or is cut off for longer than `ttl`, or until
        `jobs.trigger` is called.

        Args:
            name: The name of the job and of its lock, unique in the cluster.
            ttl: Seconds after which another process takes over if this one stops responding.
            on_failure: A function or coroutine function, called as `on_failure(run, error)` each
                time that the function has raised.

        Returns:
            A decorator that registers the function and returns it unchanged.

        Raises:
            InvalidType: If the name is missing, or the function needs more than one argument.
            InvalidValue: If this client already has a function with that name.
            UsageError: If `run` has already begun.

        Example:
            >>> @client.singleton("mailer")
            ... async def mailer(run):
            ...     print("sending mail with fencing token", run.token)
        """
        # Imported here and below, so that programs without jobs start faster.
        from quorate.service.client.jobs.state import Definition

        if callable(name):
            raise InvalidType('a singleton needs a name: @client.singleton("mailer")')
        return self._runner.decorator(name, Definition(JobKind.SINGLETON), seconds(ttl), on_failure)

    def cron(
        self,
        expression: str,
        *,
        tz: str = "UTC",
        name: str = "",
        ttl: Duration = 10.0,
        attempts: int = 3,
        backoff: Duration = 1.0,
        catch_up: int = 1,
        time_limit: Duration | None = None,
        max_delay: Duration | None = None,
        on_failure: FailureHook | None = None,
    ) -> Callable[[JobFunction], JobFunction]:
        """Decorate a function so that one of many processes runs it at the times of a schedule.

        Each process calls `run` or `lifespan`. The function takes a `JobRun`, or no argument.
        A plain `def` runs in a thread. If it raises or its process ends, it is started again;
        `JobRun.id` is the same for each attempt, so it can serve as an idempotency key.

        Args:
            expression: The five fields of cron: minute, hour, day, month and day of the week. `L`
                is the last day of the month, and `mon#2` its second Monday. Or a nickname, such as
                `@daily`.
            tz: The time zone of the expression, such as "Europe/Berlin".
            name: The name of the job, unique in the cluster. The default is the function's name.
            ttl: Seconds after which another process takes a run over if this one stops responding.
            attempts: The most attempts at one run. An orderly stop does not use one up.
            backoff: Seconds before the second attempt. The pause doubles, up to a minute.
            catch_up: How many of the latest scheduled times are made up for if they were missed,
                because no process was there or an earlier run took too long. With 0, a time is
                skipped unless it can start within `max_delay`, which then defaults to `ttl`.
            time_limit: Seconds after which an attempt is told to stop, and fails.
            max_delay: Seconds after its scheduled time at which a run that has not started is
                skipped.
            on_failure: A function or coroutine function, called as `on_failure(run, error)` when
                the last attempt at a run has failed.

        Returns:
            A decorator that registers the function and returns it unchanged.

        Raises:
            InvalidType: If the schedule is missing, or the function has no name or needs more than
                one argument.
            InvalidValue: If the schedule or an option is invalid, or this client has such a job.
            UsageError: If `run` has already begun.

        Example:
            >>> @client.cron("0 3 * * mon-fri", tz="Europe/Berlin")
            ... async def nightly(run):
            ...     print("the report for", run.scheduled)
        """
        from quorate.service.client.jobs.state import Definition

        if callable(expression):
            raise InvalidType('a job needs a schedule: @client.cron("0 3 * * *")')
        definition = Definition(
            JobKind.SCHEDULE,
            cron=expression,
            tz=str(tz),  # the text of a ZoneInfo is its name
            attempts=index(attempts),
            backoff_s=seconds(backoff),
            catch_up=index(catch_up),
            time_limit_s=optional_seconds(time_limit),
            max_delay_s=optional_seconds(ttl if max_delay is None and not catch_up else max_delay),
        )
        definition.validate()
        return self._runner.decorator(name, definition, seconds(ttl), on_failure)

    def every(
        self,
        interval: Duration,
        *,
        name: str = "",
        ttl: Duration = 10.0,
        attempts: int = 3,
        backoff: Duration = 1.0,
        catch_up: int = 1,
        time_limit: Duration | None = None,
        max_delay: Duration | None = None,
        on_failure: FailureHook | None = None,
    ) -> Callable[[JobFunction], JobFunction]:
        """Decorate a function so that one of many processes runs it at regular intervals.

        The times are the multiples of the interval since 1970 in UTC, so a job for every five
        minutes runs at 12:00, 12:05 and so on, whenever its processes start. In all else, this is
        like `cron`.

        Args:
            interval: Seconds from one scheduled time to the next.
            name: The name of the job, unique in the cluster. The default is the function's name.
            ttl: Seconds after which another process takes a run over if this one stops responding.
            attempts: The most attempts at one run. An orderly stop does not use one up.
            backoff: Seconds before the second attempt. The pause doubles, up to a minute.
            catch_up: How many of the latest scheduled times are made up for if they were missed,
                because no process was there or an earlier run took too long. With 0, a time is
                skipped unless it can start within `max_delay`, which then defaults to `ttl`.
            time_limit: Seconds after which an attempt is told to stop, and fails.
            max_delay: Seconds after its scheduled time at which a run that has not started is
                skipped.
            on_failure: A function or coroutine function, called as `on_failure(run, error)` when
                the last attempt at a run has failed.

        Returns:
            A decorator that registers the function and returns it unchanged.

        Raises:
            InvalidType: If the schedule is missing, or the function has no name or needs more than
                one argument.
            InvalidValue: If the schedule or an option is invalid, or this client has such a job.
            UsageError: If `run` has already begun.

        Example:
            >>> from datetime import timedelta
            >>> @client.every(timedelta(minutes=5), time_limit=60)
            ... async def exchange_rates():
            ...     print("fetching")
        """
        from quorate.service.client.jobs.state import Definition

        if callable(interval):
            raise InvalidType("a job needs a schedule: @client.every(60)")
        definition = Definition(
            JobKind.SCHEDULE,
            interval_s=seconds(interval),
            attempts=index(attempts),
            backoff_s=seconds(backoff),
            catch_up=index(catch_up),
            time_limit_s=optional_seconds(time_limit),
            max_delay_s=optional_seconds(ttl if max_delay is None and not catch_up else max_delay),
        )
        definition.validate()
        return self._runner.decorator(name, definition, seconds(ttl), on_failure)

    def wrap_jobs(self, factory: Callable[[], contextlib.AbstractContextManager[object]]) -> None:
        """Enter a context manager around each call of a plain `def` job or hook, in its thread.

        Each call has a new thread, so this is the place to close connections that belong to one.

        Args:
            factory: Returns the context manager. One that is added earlier is entered earlier.

        Example:
            >>> import decimal
            >>> client.wrap_jobs(lambda: decimal.localcontext(prec=50))
        """
        self._runner.add_wrapper(factory)

    @property
    def jobs(self) -> AsyncJobs:
        """The controls to list, trigger, pause and resume the jobs of all processes."""
        return AsyncJobs(self._store)

    async def run(self, *, grace: Duration = GRACE_S) -> None:
        """Run this client's jobs whenever it is their turn, until SIGTERM, Ctrl-C or cancellation.

        Then no job starts any more, running ones get a grace period, and each lock passes on as
        soon as its function has ended. A second signal or cancellation ends the grace period.

        Signals are handled only in the main thread, and only if the program has no handler of its
        own. If this is not the main task of `asyncio.run`, the signal is raised again after the
        stop, so that the rest of the program ends, too.

        Args:
            grace: Seconds that running jobs get to end. After that, coroutines are cancelled; a
                thread runs on, and keeps its lock until it ends or its process does.

        Raises:
            Unavailable: When the client is closed.
            UsageError: If the jobs are already running.

        Example:
            >>> import asyncio
            >>> @client.singleton("mailer")
            ... async def mailer():
            ...     print("this process sends the mail")
            ...     asyncio.get_running_loop().call_soon(worker.cancel)
            >>> async with asyncio.TaskGroup() as tasks:
            ...     worker = tasks.create_task(client.run())
            this process sends the mail
        """
        require_asyncio()
        lifecycle = GracefulShutdown(self._runner, grace)
        lifecycle.warn_if_idle()
        await lifecycle.run_until_signal()

    @contextlib.asynccontextmanager
    async def lifespan(
        self, app: object = None, *, grace: Duration = GRACE_S
    ) -> AsyncIterator[None]:
        """Run the jobs during an `async with` block, then stop them in order and close the client.

        This is the lifespan of a FastAPI or Starlette app: `FastAPI(lifespan=client.lifespan)`. It
        leaves signals to the server.

        Args:
            app: Ignored. Web frameworks pass their application.
            grace: Seconds that running jobs get to end. After that, coroutines are cancelled; a
                thread runs on, and keeps its lock until it ends or its process does.

        Example:
            >>> async with client.lifespan():
            ...     print("serving requests")
            serving requests
        """
        lifecycle = GracefulShutdown(self._runner, grace)
        async with self:
            running = asyncio.create_task(lifecycle.run())
            try:
                yield
            finally:
                lifecycle.stop()
                with contextlib.suppress(Unavailable):  # the block has closed the client
                    await running


def _complete(result: WriteResult) -> WriteResult:
    """A result that has all its items. Raises ResultTruncated."""
    if result.truncated:
        why = "the write was applied, but its result lacks items: ask for fewer at once"
        raise ResultTruncated(why, result)
    return result


def store_of(client: AsyncClient) -> ClientCore:
    """The store of a client, for the other parts of Quorate that build on it."""
    return client._store


def runner_of(client: AsyncClient) -> Scheduler:
    """The jobs of a client, for the blocking client."""
    return client._runner
