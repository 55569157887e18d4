"""A client of etcd's API on the replicas, with the few methods that the workload calls."""

import asyncio
import contextlib
import itertools
import random
from collections.abc import AsyncGenerator, Iterator
from typing import Any

from quorate import Change, Compacted, Item, OutcomeUnknown, Unavailable
from quorate.store.api.items import KeyEvent
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import GrpcError
from quorate.store.etcd.schema import CompareTarget, EventType, Method
from quorate.store.transports.etcd import errors
from quorate.store.transports.etcd.member_connection import (
    GrpcConnection,
    NotSent,
    ResponseStream,
)
from support.system.workload.setting import Setting

MOVE_SHARE = 0.05
"""The share of calls before which the client moves to another replica without a reason."""
EVERYTHING: dict[str, Any] = {"key": b"\0", "range_end": b"\0"}


class EtcdClient:
    """Makes one call at a time over gRPC, at a random replica, which it leaves after an error.

    Unlike `AsyncClient("etcd://…")`, it neither probes a replica nor repeats a call, so it hides no
    answer from the checks. A write without an answer raises OutcomeUnknown.
    """

    def __init__(self, setting: Setting) -> None:
        assert setting.etcd is not None
        self._setting = setting
        self._url = setting.etcd
        self._connection: GrpcConnection | None = None

    def close(self) -> None:
        """Leave the replica."""
        if self._connection is not None:
            self._connection.abort("the client has left")
            self._connection = None

    async def get(self, key: str) -> Item | None:
        """The item at a key."""
        response = await self._call(Method.RANGE, key=key.encode())
        return _item(response.kvs[0]) if response.kvs else None

    async def put(self, key: str, value: bytes) -> int:
        """Returns the revision."""
        response = await self._call(Method.PUT, key=key.encode(), value=value)
        return int(response.header.revision)

    async def delete(self, key: str) -> int:
        """Returns the revision, or 0 if there was no such key."""
        response = await self._call(Method.DELETE_RANGE, key=key.encode())
        return int(response.deleted and response.header.revision)

    async def compare_and_set(self, key: str, old: bytes | None, value: bytes) -> int:
        """Returns the revision, or 0 if the key has another value."""
        if old is None:
            compare = schema.Compare(key=key.encode(), target=CompareTarget.VERSION, version=0)
        else:
            compare = schema.Compare(key=key.encode(), target=CompareTarget.VALUE, value=old)
        put = schema.RequestOp(request_put=schema.PutRequest(key=key.encode(), value=value))
        response = await self._call(Method.TXN, compare=[compare], success=[put])
        return int(response.succeeded and response.header.revision)

    async def call(self, method: Method, **fields: Any) -> Any:
        """The response to any other call."""
        return await self._call(method, **fields)

    async def watch(self, since: int | None) -> AsyncGenerator[Change]:
        """All changes after a revision, or after a snapshot. Raises Compacted and Unavailable."""
        if since is None:
            response = await self._call(Method.RANGE, **EVERYTHING)
            since = int(response.header.revision)
            events = tuple(KeyEvent(kv.key, _item(kv)) for kv in response.kvs)
            yield Change(since, events, is_snapshot=True)
        create = schema.WatchCreateRequest(**EVERYTHING, start_revision=since + 1, prev_kv=True)
        await self._connect()
        with self._begin(Method.WATCH, create_request=create) as stream:
            while not (response := await stream.receive()).canceled:
                for revision, told in itertools.groupby(response.events, _revision_of):
                    yield Change(revision, tuple(map(_event, told)))
        if response.compact_revision:
            raise Compacted(f"up to {response.compact_revision}")
        raise AssertionError(f"a watch was cancelled: {response.cancel_reason}")

    async def _call(self, method: Method, **fields: Any) -> Any:
        if random.random() < MOVE_SHARE:
            self.close()
        await self._connect()
        with self._begin(method, **fields) as stream:
            async with asyncio.timeout(self._setting.timeout_s):
                response = await stream.receive()
        self._setting.counts["etcd reads" if method is Method.RANGE else "etcd writes"] += 1
        return response

    async def _connect(self) -> None:
        if self._connection is None:
            try:
                endpoint = random.choice(self._url.endpoints)
                async with asyncio.timeout(self._setting.timeout_s):
                    self._connection = await GrpcConnection.open(self._url, endpoint)
            except OSError as error:
                raise Unavailable(f"cannot connect: {error!r}") from error

    @contextlib.contextmanager
    def _begin(self, method: Method, **fields: Any) -> Iterator[ResponseStream]:
        """Send a request. Errors of the block become those of Quorate's client."""
        assert self._connection is not None
        request = method.request(**fields)
        token = self._url.password
        try:
            with self._connection.begin(method, request, token, is_repeatable=False) as stream:
                yield stream
        except (NotSent, GrpcError, TimeoutError) as error:
            self.close()
            if isinstance(error, GrpcError) and (refusal := errors.permanent_error(error)):
                raise refusal from error
            if method in (Method.RANGE, Method.WATCH) or _had_no_effect(error):
                raise Unavailable(repr(error)) from error
            self._setting.counts["etcd writes of unknown outcome"] += 1
            raise OutcomeUnknown(repr(error), _stay_unknown) from error


def _had_no_effect(error: Exception) -> bool:
    if isinstance(error, GrpcError):
        return errors.had_no_effect(error)
    return isinstance(error, NotSent)


async def _stay_unknown(_: float | None) -> None:
    raise OutcomeUnknown("etcd's API has no sessions", _stay_unknown)


def _item(kv: schema.KeyValue) -> Item:
    return Item(kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease)


def _revision_of(told: schema.Event) -> int:
    return told.kv.mod_revision


def _event(told: schema.Event) -> KeyEvent:
    item = None if told.type == EventType.DELETE else _item(told.kv)
    return KeyEvent(told.kv.key, item, _item(told.prev_kv) if told.HasField("prev_kv") else None)
