"""etcd's KV service: reads, puts, deletes, transactions and compaction."""

import contextlib
from collections.abc import Iterator

from quorate.server.etcd import kv_commands, range_reader
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import limits, messages
from quorate.store.api.errors import Compacted, ServiceError
from quorate.store.api.items import Item
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError

READ_ATTEMPTS = 3
"""The attempts at reading the current revision, which may be compacted before the last page."""


async def read_range(session: ProxySession, request: schema.RangeRequest) -> schema.RangeResponse:
    """Handle Range. A serializable read is linearizable, too."""
    query = kv_commands.range_of(request)
    if query.revision is not None:
        # Read this first, so that a large response is not held in memory while waiting for it.
        current = (await session.info()).revision
        response = await _read(session, request, query)
        response.header.revision = max(current, query.revision)
        return response
    for _ in range(READ_ATTEMPTS - 1):
        with contextlib.suppress(Compacted):
            return await _read(session, request, query)
    return await _read(session, request, query)


async def _read(
    session: ProxySession, request: schema.RangeRequest, query: messages.Range
) -> schema.RangeResponse:
    page = await session.page(query)
    response = schema.RangeResponse()
    response.header.revision = page.revision
    await range_reader.RangeReader(session).fill_response(request, query, page, response)
    return response


async def put(session: ProxySession, request: schema.PutRequest) -> schema.PutResponse:
    """Handle Put."""
    result = await session.write(kv_commands.put_of(request))
    response = schema.PutResponse()
    response.header.revision = result.revision
    if request.prev_kv:
        with _already_applied():
            await _ResponseWriter(session, result, 1).fill_put(request, result, response)
    return response


async def delete_range(
    session: ProxySession, request: schema.DeleteRangeRequest
) -> schema.DeleteRangeResponse:
    """Handle DeleteRange."""
    command = kv_commands.delete_of(request)
    result = await session.write(command)
    response = schema.DeleteRangeResponse()
    with _already_applied():
        writer = _ResponseWriter(session, result, _count_writes(command, result))
        await writer.fill_delete(command, result, response)
    return response


async def txn(session: ProxySession, request: schema.TxnRequest) -> schema.TxnResponse:
    """Handle Txn."""
    command = kv_commands.txn_of(request)
    result = await session.write(command)
    response = schema.TxnResponse()
    with _already_applied():
        writer = _ResponseWriter(session, result, _count_writes(command, result))
        await writer.fill_txn(request, command, result, response)
    response.header.revision = result.revision
    return response


async def compact(
    session: ProxySession, request: schema.CompactionRequest
) -> schema.CompactionResponse:
    """Handle Compact."""
    if request.revision < 0:
        raise EtcdError.COMPACTED.error()
    revision = min(request.revision, limits.COMMAND_NUMBER_MAX)
    result = await session.write(messages.Compact(revision, keep_changes=True))
    if not result.succeeded:
        raise EtcdError.COMPACTED.error()
    response = schema.CompactionResponse()
    response.header.revision = result.revision
    return response


@contextlib.contextmanager
def _already_applied() -> Iterator[None]:
    """Report an error after a write as INCOMPLETE, which says that the write was applied.

    Suppose a delete is committed, and the read that fetches the previous values then fails with
    "revision has been compacted". A client that saw that error would conclude that nothing was
    deleted, and might retry, deleting keys that were created in the meantime.
    """
    try:
        yield
    except (ServiceError, GrpcError) as error:
        raise EtcdError.INCOMPLETE.error() from error


def _steps(
    command: messages.Txn, result: WriteResult
) -> list[tuple[messages.Operation, WriteResult | RangeResult]]:
    """The operations of the branch that was taken, with their results."""
    branch = command.success if result.succeeded else command.failure
    if len(branch) != len(result.results):  # a retry, whose cached results were already evicted
        raise EtcdError.INCOMPLETE.error()
    return list(zip(branch, result.results, strict=True))


def _count_writes(operation: messages.Operation, result: WriteResult | RangeResult) -> int:
    """How many puts and deletes have changed something."""
    if isinstance(result, RangeResult):
        return 0
    if isinstance(operation, messages.Txn):
        return sum(_count_writes(*step) for step in _steps(operation, result))
    return int(result.succeeded)


class _ResponseWriter:
    """Turns the result of a command into a response, one operation after the other.

    A result holds about 1 MiB of items. The rest is read afterwards, at the revision before or
    after the command. A range that was read between two writes matches neither, and so fails.
    """

    def __init__(self, session: ProxySession, result: WriteResult, writes: int) -> None:
        self._reader = range_reader.RangeReader(session)
        self._before = result.revision - 1 if writes else result.revision
        self._revision = self._before  # after the operations so far
        self._writes_left = writes

    async def fill_txn(
        self,
        request: schema.TxnRequest,
        command: messages.Txn,
        result: WriteResult,
        response: schema.TxnResponse,
    ) -> None:
        response.header.SetInParent()  # that of a nested transaction stays empty
        response.succeeded = result.succeeded
        branch = request.success if result.succeeded else request.failure
        for asked, (operation, found) in zip(branch, _steps(command, result), strict=True):
            part = response.responses.add()  # type: ignore[attr-defined]
            if isinstance(found, RangeResult):
                assert isinstance(operation, messages.Range)
                await self._fill_range(asked.request_range, operation, found, part.response_range)
            elif isinstance(operation, messages.Put):
                await self.fill_put(asked.request_put, found, part.response_put)
            elif asked.HasField("request_delete_range"):
                await self.fill_delete(operation, found, part.response_delete_range)
            else:
                assert isinstance(operation, messages.Txn)
                await self.fill_txn(asked.request_txn, operation, found, part.response_txn)

    async def fill_put(
        self, request: schema.PutRequest, result: WriteResult, response: schema.PutResponse
    ) -> None:
        self._note_write(result)
        response.header.revision = result.revision
        previous = list(result.previous)
        if request.prev_kv and result.truncated and not previous:
            previous = await self._read_before(request.key, None)
        for item in previous:
            range_reader.fill(response.prev_kv, item)

    async def fill_delete(
        self,
        command: messages.Operation,
        result: WriteResult | RangeResult,
        response: schema.DeleteRangeResponse,
    ) -> None:
        assert isinstance(result, WriteResult)
        if isinstance(command, messages.Txn):  # a delete that was split around the reserved keys
            for part, found in _steps(command, result):
                await self.fill_delete(part, found, response)
            return
        assert isinstance(command, messages.Delete)
        self._note_write(result)
        response.header.revision = result.revision
        response.deleted += result.deleted
        previous = list(result.previous)
        if command.previous and len(previous) < result.deleted:
            previous = await self._read_before(command.key, command.end)
            if len(previous) != result.deleted:  # an earlier operation has changed the range
                raise EtcdError.INCOMPLETE.error()
        await range_reader.extend(response.prev_kvs, previous)

    async def _fill_range(
        self,
        request: schema.RangeRequest,
        query: messages.Range,
        page: RangeResult,
        response: schema.RangeResponse,
    ) -> None:
        is_between_writes = page.revision > self._before and self._writes_left > 0
        if is_between_writes and not range_reader.is_complete(query, page):
            raise EtcdError.INCOMPLETE.error()
        response.header.revision = self._revision
        await self._reader.fill_response(request, query, page, response)

    def _note_write(self, result: WriteResult) -> None:
        self._revision = result.revision
        self._writes_left -= result.succeeded

    async def _read_before(self, key: bytes, end: bytes | None) -> list[Item]:
        end = key + b"\0" if end is None else end
        return await self._reader.read(messages.Range(key, end, revision=self._before))
