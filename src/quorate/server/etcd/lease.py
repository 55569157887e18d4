"""etcd's Lease service. Its leases are the store's, and outlive their keys."""

import asyncio

from quorate.server.etcd.interfaces import Stream
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import limits, messages
from quorate.store.api.results import WriteResult
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError

TTL_MIN_S = 2
"""A shorter TTL is raised to this value, as in etcd."""
RENEWALS_MAX = 256
"""The maximum number of renewals in flight on one stream."""


async def grant(
    session: ProxySession, request: schema.LeaseGrantRequest
) -> schema.LeaseGrantResponse:
    """Handle LeaseGrant."""
    ttl_s = max(request.TTL, TTL_MIN_S)
    if 1000 * ttl_s > limits.LEASE_MS_MAX:
        raise EtcdError.TTL_TOO_LARGE.error()
    result = await session.write(messages.Grant(1000 * ttl_s, id=request.ID))
    response = schema.LeaseGrantResponse(ID=result.lease, TTL=ttl_s)
    response.header.revision = result.revision
    return response


async def revoke(
    session: ProxySession, request: schema.LeaseRevokeRequest
) -> schema.LeaseRevokeResponse:
    """Handle LeaseRevoke."""
    result = await session.write(messages.Revoke(request.ID, protects_reserved=True))
    if not result.succeeded:
        raise EtcdError.LEASE_NOT_FOUND.error()
    response = schema.LeaseRevokeResponse()
    response.header.revision = result.revision
    return response


async def time_to_live(
    session: ProxySession, request: schema.LeaseTimeToLiveRequest
) -> schema.LeaseTimeToLiveResponse:
    """Handle LeaseTimeToLive."""
    result = await session.write(messages.TimeToLive(request.ID, request.keys))
    response = schema.LeaseTimeToLiveResponse(
        ID=request.ID,
        # Clients expect less than was granted, even within the same millisecond.
        TTL=max(result.ttl_ms - 1, 0) // 1000 if result.succeeded else -1,
        grantedTTL=result.granted_ms // 1000,
        keys=[item.key for item in result.previous],
    )
    if result.truncated:
        raise EtcdError.INCOMPLETE.error()
    response.header.revision = result.revision
    return response


async def list_leases(
    session: ProxySession, _: schema.LeaseLeasesRequest
) -> schema.LeaseLeasesResponse:
    """Handle LeaseLeases."""
    ids = await session.read(messages.ListLeases())
    response = schema.LeaseLeasesResponse(leases=[schema.LeaseStatus(ID=id) for id in ids])
    response.header.revision = (await session.info()).revision
    return response


class KeepAliveStream:
    """Renews leases, and responds in request order.

    A client renews all its leases on one stream, so renewals are pipelined.
    """

    def __init__(self, session: ProxySession, stream: Stream) -> None:
        self._session = session
        self._stream = stream
        self._renewals = asyncio.Queue[tuple[int, asyncio.Future[WriteResult]] | None]()
        self._room = asyncio.Semaphore(RENEWALS_MAX)

    async def run(self) -> None:
        """Serve the stream until the client has closed its side and all responses are sent."""
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._renew())
                tasks.create_task(self._respond())
        finally:
            while not self._renewals.empty():
                renewal = self._renewals.get_nowait()
                if renewal is not None and not renewal[1].cancel():
                    renewal[1].exception()  # otherwise asyncio logs it

    async def _renew(self) -> None:
        while (request := await self._stream.receive()) is not None:
            await self._room.acquire()
            result = self._session.write(messages.KeepAlive(request.ID, etcd_client=True))
            self._renewals.put_nowait((request.ID, result))
        self._renewals.put_nowait(None)

    async def _respond(self) -> None:
        while (renewal := await self._renewals.get()) is not None:
            id, pending = renewal
            result = await pending
            response = schema.LeaseKeepAliveResponse(ID=id, TTL=result.granted_ms // 1000)
            response.header.revision = result.revision
            await self._stream.send(response)
            self._room.release()
