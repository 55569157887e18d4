"""Leases on etcd. The client chooses their ids, which makes each of these calls idempotent."""

from __future__ import annotations

import contextlib
import math
import secrets

from quorate.service.api.errors import LeaseExpired, OutcomeUnknown, PermissionDenied, Unavailable
from quorate.service.client.etcd import store_id
from quorate.service.client.etcd.errors import LeaseExists
from quorate.service.client.etcd.kv import EtcdKeys
from quorate.service.etcd import schema
from quorate.service.etcd.schema import Method


def new_lease_id() -> int:
    """Return a random lease id."""
    return 1 << 62 | secrets.randbits(62)


class EtcdLeases:
    """Grants, renews and revokes leases. Deadlines are on the event loop's clock."""

    def __init__(self, keys: EtcdKeys) -> None:
        self._keys = keys
        self._ends_with: dict[int, bytes] = {}

    async def grant(self, lease: int, ttl_ms: int, deadline: float) -> None:
        """Grant a lease. etcd counts whole seconds, so round up: the holder relies on `ttl_ms`."""
        request = schema.LeaseGrantRequest(TTL=math.ceil(ttl_ms / 1000), ID=lease)
        with contextlib.suppress(LeaseExists):  # granted by an attempt whose response was lost
            await self._keys.call(Method.LEASE_GRANT, request, deadline)

    async def grant_for_key(self, lease: int, ttl_ms: int, deadline: float) -> None:
        """Grant the lease for a key that has not been written yet. Raises RequestFailed."""
        try:
            await self.grant(lease, ttl_ms, deadline)
        except OutcomeUnknown as error:
            raise Unavailable(str(error)) from None  # a lease without keys does no harm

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
        while True:
            renewed = await self._keys.call(Method.LEASE_KEEP_ALIVE, renewal, deadline)
            if renewed.TTL <= 0:
                return False
            try:
                found = await self._keys.call(Method.RANGE, read, deadline)
            except PermissionDenied:
                if key is not None:
                    raise
                return True  # this is not a lock's lease, so nothing relies on its remaining time
            if key is not None and not found.kvs:
                return False
            if found.header.raft_term == renewed.header.raft_term:
                return True

    async def time_to_live_ms(self, lease: int, deadline: float) -> int | None:
        """Return a lease's remaining time, a multiple of 1000 ms; None if it has expired."""
        request = schema.LeaseTimeToLiveRequest(ID=lease)
        found = await self._keys.call(Method.LEASE_TIME_TO_LIVE, request, deadline)
        return None if found.TTL < 0 else 1000 * int(found.TTL)

    async def revoke(self, lease: int, deadline: float) -> bool:
        """Revoke a lease. Returns False if it was gone, perhaps through an earlier attempt."""
        self._ends_with.pop(lease, None)
        try:
            await self._keys.call(
                Method.LEASE_REVOKE, schema.LeaseRevokeRequest(ID=lease), deadline
            )
        except LeaseExpired:
            return False
        return True
