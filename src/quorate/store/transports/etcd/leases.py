"""Leases on etcd. The client chooses their ids, which makes each of these calls idempotent."""

import asyncio
import contextlib
import math
import secrets
from collections.abc import Awaitable, Callable, Coroutine
from functools import partial
from typing import Any

from quorate.store.api.errors import (
    Code,
    LeaseExpired,
    OutcomeUnknown,
    PermissionDenied,
    ServiceError,
    Unavailable,
    error_for,
)
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd import store_id
from quorate.store.transports.etcd.channel import BACKOFF_FIRST_S
from quorate.store.transports.etcd.errors import LeaseExists, RenewalCancelled
from quorate.store.transports.etcd.kv import EtcdKeys

PROXY_MARGIN_S = 1
"""Added to the TTL behind `etcd grpc-proxy`; see `EtcdLeases._is_recent`."""
CLEANUP_S = 60.0
"""How long the client tries to revoke a lease that is no longer needed."""
CLEANUP_WAIT_S = 1.0
"""How long a call waits for that. A program that exits right after the call leaves no lease."""

Spawn = Callable[[Coroutine[Any, Any, None]], asyncio.Task[None]]
"""Starts a task that the client waits for when it is closed."""


class EtcdLeases:
    """Grants, renews and revokes leases. Deadlines are on the event loop's clock."""

    def __init__(self, keys: EtcdKeys, spawn: Spawn) -> None:
        self._keys = keys
        self._spawn = spawn
        self._loop = asyncio.get_running_loop()
        self._ends_with: dict[int, bytes] = {}
        self._with_margin: set[int] = set()
        self.shortest_ms = 0  # until `find_shortest` has asked

    async def find_shortest(self, deadline: float) -> int:
        """Return etcd's minimum TTL in milliseconds. Only the response to a grant shows it."""
        while not self.shortest_ms:
            request = schema.LeaseGrantRequest(TTL=1, ID=1 << 62 | secrets.randbits(62))
            try:
                with contextlib.suppress(LeaseExists):  # the first response was lost
                    granted = await self._keys.call(Method.LEASE_GRANT, request, deadline)
                    self.shortest_ms = 1000 * int(granted.TTL)
            except OutcomeUnknown as error:  # the lease has no key, and expires soon
                raise Unavailable(str(error)) from None
            await self.clean_up(partial(self.revoke, request.ID), deadline)
        return self.shortest_ms

    async def grant(self, ttl_ms: int, deadline: float) -> int:
        """Grant a lease that will be renewed, and return its id."""
        lease = 1 << 62 | secrets.randbits(62)
        await self._keys.channel.connect(deadline)  # which detects a proxy
        margin_s = PROXY_MARGIN_S if self._keys.channel.has_grpc_proxy else 0
        await self.grant_as(lease, ttl_ms + 1000 * margin_s, deadline)
        if margin_s:
            self._with_margin.add(lease)
        return lease

    async def grant_as(self, lease: int, ttl_ms: int, deadline: float) -> None:
        """Grant a lease. etcd counts whole seconds, so round up: the holder relies on `ttl_ms`."""
        request = schema.LeaseGrantRequest(TTL=math.ceil(ttl_ms / 1000), ID=lease)
        try:
            with contextlib.suppress(LeaseExists):  # granted by an attempt whose response was lost
                await self._keys.call(Method.LEASE_GRANT, request, deadline)
        except OutcomeUnknown:
            await self.clean_up(partial(self.revoke, lease), deadline)
            raise

    async def grant_chosen(self, lease: int, ttl_ms: int, deadline: float) -> None:
        """Grant a lease whose id other clients choose too. Raises RequestFailed if it is in use."""
        request = schema.LeaseGrantRequest(TTL=math.ceil(ttl_ms / 1000), ID=lease)
        try:
            await self._keys.call(Method.LEASE_GRANT, request, deadline)
        except LeaseExists:
            raise error_for(Code.LEASE_EXISTS) from None

    async def clean_up(self, work: Callable[[float], Awaitable[object]], deadline: float) -> None:
        """Run `work`, which takes its own deadline and revokes leases, in the background.

        This waits for it briefly. Errors are ignored, because the leases also expire.
        """

        async def run() -> None:
            with contextlib.suppress(ServiceError):
                await work(self._loop.time() + CLEANUP_S)

        wait_s = min(CLEANUP_WAIT_S, deadline - self._loop.time())
        await asyncio.wait({self._spawn(run())}, timeout=max(wait_s, 0))

    def end_with(self, lease: int, key: bytes) -> None:
        """Treat a lease as expired once this key is deleted. etcd's leases outlive their keys."""
        self._ends_with[lease] = key

    async def keep_alive(self, lease: int, deadline: float) -> bool:
        """Renew a lease. Returns False if it has expired or was revoked."""
        # etcd's leader renews a lease locally, without a quorum. Suppose that leader A is
        # partitioned and B is elected. A still confirms our renewals, while B lets the lease
        # expire and hands the lock to the next waiter. So a renewal counts only if a linearizable
        # read afterwards reports the same Raft term, which shows that A was still the leader.
        renewal = schema.LeaseKeepAliveRequest(ID=lease)
        key = self._ends_with.get(lease)
        read = schema.RangeRequest(key=key or store_id.KEY, keys_only=True)
        call = partial(self._keys.call, deadline=deadline, is_urgent=True)
        began_at = self._loop.time()
        while True:
            try:
                renewed = await call(Method.LEASE_KEEP_ALIVE, renewal)
            except RenewalCancelled:
                continue  # the channel keeps the stream open from now on
            if renewed.TTL <= 0:
                return False
            if self._keys.channel.has_grpc_proxy:
                asked_at = self._loop.time()
                renewed = await call(Method.LEASE_TIME_TO_LIVE, _time_to_live(lease))
                if not self._is_recent(lease, renewed, asked_at - began_at):
                    await asyncio.sleep(BACKOFF_FIRST_S)
                    continue
            try:
                found = await call(Method.RANGE, read)
            except PermissionDenied:
                if key is not None:
                    raise
                return True  # this is not a lock's lease, so nothing relies on its remaining time
            if key is not None and not found.kvs:
                return False
            if found.header.raft_term == renewed.header.raft_term:
                return True

    def _is_recent(
        self, lease: int, found: schema.LeaseTimeToLiveResponse, elapsed_s: float
    ) -> bool:
        """Whether a lease lasts for a whole TTL from the start of a renewal, `elapsed_s` ago."""
        # `etcd grpc-proxy` does not forward a renewal. It renews the lease on its own schedule, and
        # passes on the next response that it gets. Suppose that etcd renews a lease of 10 s at time
        # 0, and its response is delayed. At time 6 we ask again, and the proxy gives us that
        # response. We would rely on the lock until time 15, but etcd releases it at time 10.
        #
        # So we ask for the remaining time, which the proxy does forward. etcd rounds it down to
        # whole seconds. Without the margin, only a second renewal a second later could pass.
        margin_s = PROXY_MARGIN_S if lease in self._with_margin else 0
        return found.TTL >= 0 and elapsed_s + found.TTL >= found.grantedTTL - margin_s

    async def time_to_live_ms(self, lease: int, deadline: float) -> int | None:
        """Return a lease's remaining time, a multiple of 1000 ms; None if it has expired."""
        found = await self._keys.call(Method.LEASE_TIME_TO_LIVE, _time_to_live(lease), deadline)
        return None if found.TTL < 0 else 1000 * int(found.TTL)

    async def revoke(self, lease: int, deadline: float) -> bool:
        """Revoke a lease. Returns False if it was gone, perhaps through an earlier attempt."""
        self._ends_with.pop(lease, None)
        self._with_margin.discard(lease)
        try:
            await self._keys.call(
                Method.LEASE_REVOKE, schema.LeaseRevokeRequest(ID=lease), deadline
            )
        except LeaseExpired:
            return False
        return True


def _time_to_live(lease: int) -> schema.LeaseTimeToLiveRequest:
    return schema.LeaseTimeToLiveRequest(ID=lease)
