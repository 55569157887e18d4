"""etcd's Election service. The leader of an election is the holder of the lock of the same name."""

from __future__ import annotations

import contextlib

from msgspec.structs import replace

from quorate.server.etcd import kv_commands, lock_queue, range_reader
from quorate.server.etcd.interfaces import Stream
from quorate.server.etcd.lock_queue import EtcdHolder
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import messages
from quorate.store.api.errors import Compacted
from quorate.store.api.etcd_queue_keys import QueueKey, queue_of
from quorate.store.api.items import Item
from quorate.store.api.results import WriteResult
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError, StatusCode


async def campaign(
    session: ProxySession, request: schema.CampaignRequest, address: str
) -> schema.CampaignResponse:
    """Handle Campaign from the client at `address`. Returns once the caller leads."""
    candidate = EtcdHolder.at(address, request.value)
    joined = await lock_queue.join(session, request.name, request.lease, candidate)
    own = joined.own
    leader = schema.LeaderKey(
        name=request.name, key=own.key, rev=own.create_revision, lease=own.lease
    )
    response = schema.CampaignResponse(leader=leader)
    response.header.revision = joined.result.revision
    with lock_queue.withdrawing_on_error(session, own.key):
        # A retry keeps the caller's place, but may have another value.
        is_changed = lock_queue.as_candidate(own).value != request.value
        if is_changed and not (await _set_value(session, own, request.value)).succeeded:
            raise EtcdError.NOT_ELECTED.error()
        await lock_queue.wait_until_first(session, joined)
    return response


async def proclaim(
    session: ProxySession, request: schema.ProclaimRequest
) -> schema.ProclaimResponse:
    """Handle Proclaim."""
    leader = _leader_key(request)
    if (place := QueueKey.parse(leader.key)) is None:  # it may be a plain key
        put = schema.PutRequest(key=leader.key, value=request.value, lease=leader.lease)
        result = await _if_current(session, leader, kv_commands.put_of(put))
    else:
        own = await _read(session, leader.key) if place.revision == leader.rev else None
        result = (
            WriteResult(False) if own is None else await _set_value(session, own, request.value)
        )
    if not result.succeeded:
        raise EtcdError.NOT_ELECTED.error()
    response = schema.ProclaimResponse()
    response.header.revision = result.revision
    return response


async def resign(session: ProxySession, request: schema.ResignRequest) -> schema.ResignResponse:
    """Handle Resign. It also succeeds if the caller is no longer a candidate."""
    leader = _leader_key(request)
    if (place := QueueKey.parse(leader.key)) is None:  # it may be a plain key
        delete = kv_commands.delete_of(schema.DeleteRangeRequest(key=leader.key))
        revision = (await _if_current(session, leader, delete)).revision
    elif place.revision == leader.rev:
        revision = (await session.write(messages.Dequeue(leader.key))).revision
    else:
        revision = (await session.info()).revision
    response = schema.ResignResponse()
    response.header.revision = revision
    return response


async def leader(session: ProxySession, request: schema.LeaderRequest) -> schema.LeaderResponse:
    """Handle Leader."""
    item, revision = await _read_leader(session, queue_of(request.name), None)
    if item is None:
        raise EtcdError.NOBODY_ELECTED.error()
    return _response(item, revision)


class ObserveStream:
    """Reports the leader of an election, and then each new leader and each new value."""

    def __init__(self, session: ProxySession, stream: Stream) -> None:
        self._session = session
        self._stream = stream
        self._reported: Item | None = None

    async def run(self) -> None:
        """Serve the stream until the client cancels it."""
        if (request := await self._stream.receive()) is None:
            raise GrpcError(StatusCode.INVALID_ARGUMENT, "the request is missing")
        while True:
            # An observer that falls behind the history continues with the current leader.
            with contextlib.suppress(Compacted):
                await self._follow(queue_of(request.name))

    async def _follow(self, queue: bytes) -> None:
        revision = None
        while True:
            item, revision = await _read_leader(self._session, queue, revision)
            if item is not None and item != self._reported:
                self._reported = item
                await self._stream.send(_response(item, revision))
            first, last = (queue, queue + b"\xff") if item is None else (item.key, item.key)
            with lock_queue.watching(self._session, first, last, revision) as watch:
                revision = (await watch.next()).revision


async def _read_leader(
    session: ProxySession, queue: bytes, revision: int | None
) -> tuple[Item | None, int]:
    """The key that represents the leader, if there is one, and the revision of the read."""
    page = await lock_queue.read_first(session, queue, revision)
    if not page.items:
        return None, page.revision
    (first,) = page.items
    place = QueueKey.parse(first.key)
    holder = EtcdHolder.of(first)
    if place is not None and holder is not None and holder.has_plain_key:
        return await _read(session, place.plain_key, page.revision) or first, page.revision
    return lock_queue.as_candidate(first), page.revision


def _response(item: Item, revision: int) -> schema.LeaderResponse:
    response = schema.LeaderResponse()
    response.header.revision = revision
    range_reader.fill(response.kv, item)
    return response


def _leader_key(request: schema.ProclaimRequest | schema.ResignRequest) -> schema.LeaderKey:
    if not request.HasField("leader"):
        raise EtcdError.NO_LEADER_KEY.error()
    return request.leader


async def _read(session: ProxySession, key: bytes, revision: int | None = None) -> Item | None:
    page = await session.page(messages.Range(key, key + b"\0", revision=revision))
    return page.items[0] if page.items else None


async def _set_value(session: ProxySession, own: Item, value: bytes) -> WriteResult:
    holder = replace(EtcdHolder.of(own) or EtcdHolder.at(""), value=value)
    return await session.write(messages.Proclaim(own.key, holder.encode()))


async def _if_current(
    session: ProxySession, leader: schema.LeaderKey, operation: messages.Operation
) -> WriteResult:
    created = messages.Target.CREATE_REVISION
    is_current = messages.Comparison(leader.key, created, messages.Relation.EQUAL, leader.rev)
    return await session.write(messages.Txn([is_current], [operation]))
