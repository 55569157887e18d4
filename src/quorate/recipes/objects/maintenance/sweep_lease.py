"""Lets one process of each user and namespace at a time reclaim space in the background.

The process holds a lease whose id is derived from those two names. Unlike a lock, a lease needs no
permission. The lease only saves work: it is safe for two processes to compact the same object.
"""

import asyncio
import hashlib

from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import Code, PermissionDenied, RequestFailed, ServiceError
from quorate.store.api.messages import Grant, KeepAlive, Revoke, TimeToLive

TTL_S = 10.0


class SweepLease:
    """The lease for one sweep. Its methods raise the errors of the store."""

    def __init__(self, core: ClientCore, user: str) -> None:
        self._core = core
        digest = hashlib.sha256(f"sweep/{user}/{core.namespace}".encode()).digest()
        self._id = int.from_bytes(digest[:7])
        self._is_held = False

    async def acquire(self) -> bool:
        """Try to take the lease. Returns whether this process may sweep."""
        self._is_held = await self._grant(TTL_S)
        if not self._is_held:
            try:
                await self._core.write(TimeToLive(self._id))
            except PermissionDenied:  # another user must not stop the sweeps by taking the id
                return True
        return self._is_held

    async def keep_alive(self) -> None:
        """Renew the lease until the task is cancelled, or a renewal fails."""
        while self._is_held:
            await asyncio.sleep(TTL_S / 3)
            try:
                renewal = KeepAlive(self._id, etcd_client=True)  # as every chosen id requires
                self._is_held = (await self._core.write(renewal)).succeeded
            except ServiceError:
                self._is_held = False

    async def release_after(self, delay_s: float) -> None:
        """Let the next sweep begin after a delay, even if this process has exited by then."""
        if self._is_held:
            await self._core.write(Revoke(self._id))
            await self._grant(delay_s)

    async def _grant(self, ttl_s: float) -> bool:
        try:
            await self._core.write(Grant(int(1000 * ttl_s), id=self._id))
        except RequestFailed as error:
            if error.code is not Code.LEASE_EXISTS:
                raise
            return False
        return True
