"""The leases that programs hold, for the asyncio client."""

from __future__ import annotations

import contextlib
from operator import index
from types import TracebackType
from typing import Self

from quorate._util import clock
from quorate._util.fork import PerProcess
from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import Code, LeaseExpired, ServiceError, error_for
from quorate.service.api.values import Duration
from quorate.service.client.core import ClientCore
from quorate.service.client.operations import milliseconds_to_live
from quorate.service.client.recipes.lease import Renewal


class AsyncLease:
    """A time limit on up to 10,000 keys: when it ends, they are deleted together.

    Created by `AsyncClient.lease`.

    An `async with` block grants the lease, renews it in the background, and revokes it at the end.
    If it ran out meanwhile, the block is not interrupted, and raises `LeaseExpired` at its end.
    Without a block, call `grant`, `keep_alive` and `revoke` yourself. Like any write, these may
    raise `Unavailable` or `OutcomeUnknown`.

    A lease outlives its keys. It is no lock: a paused process does not notice at once that its
    lease has ended.

    Example:
        >>> async with client.lease(ttl=10) as lease:
        ...     revision = await client.put("workers/1", "busy", lease=lease)
        ...     print(await client.count(prefix="workers/"))
        1
        >>> await client.count(prefix="workers/")
        0
    """

    def __init__(self, store: ClientCore, ttl: Duration, id: int | None) -> None:
        self._store = store
        self._ttl_ms = milliseconds_to_live(ttl)
        self._id = index(id or 0)
        self._is_revoked = False
        self._has_expired = False
        self._renewal = PerProcess[Renewal]()  # of the process that entered the `with` block

    @property
    def id(self) -> int:
        """The store's number for the lease; 0 until it has been granted."""
        return self._id

    async def grant(self, *, timeout: Duration | None = None) -> int:
        """Begin the lease. It then ends after its `ttl`, unless `keep_alive` is called.

        Args:
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The id of the lease.

        Raises:
            UsageError: If it has been granted before.
        """
        if self._id:
            raise UsageError("this lease has been granted already: make a new one")
        self._id = (await self._store.write(messages.Grant(self._ttl_ms), timeout)).lease
        return self._id

    async def keep_alive(self, *, timeout: Duration | None = None) -> None:
        """Renew the lease for its full `ttl`.

        Args:
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Raises:
            LeaseExpired: If it has ended.
        """
        result = await self._store.write(messages.KeepAlive(self._granted_id()), timeout)
        if not result.succeeded:
            raise error_for(Code.LEASE_EXPIRED)

    async def time_to_live(self, *, timeout: Duration | None = None) -> float | None:
        """Ask the store how long the lease has left.

        Args:
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The seconds until it ends unless it is renewed, or None if it has ended.

        Raises:
            Unavailable: If no leader was reached in time.
            OutcomeUnknown: If the request was sent, but its result did not come in time.
            UsageError: If the lease has not been granted.
        """
        result = await self._store.write(messages.TimeToLive(self._granted_id()), timeout)
        return result.ttl_ms / 1000 if result.succeeded else None

    async def revoke(self, *, timeout: Duration | None = None) -> bool:
        """End the lease, and delete its keys in one revision.

        Args:
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            False if it had ended before.

        Raises:
            Unavailable: If no leader was reached in time. Nothing was changed.
            OutcomeUnknown: If the request was sent, but its result did not come in time.
            UsageError: If the lease has not been granted.
        """
        command = messages.Revoke(self._granted_id())
        self._is_revoked = True
        return (await self._store.write(command, timeout)).succeeded

    async def __aenter__(self) -> Self:
        if self._renewal.get() is not None:
            raise UsageError("a lease serves one `with` block: make a new one")
        asked_at = clock.now()
        if self._id:
            await self.keep_alive()
        else:
            await self.grant()
        renewal = Renewal(
            self._store,
            self._id,
            self._ttl_ms / 1000,
            asked_at,
            self._note_expiry,
            outlasts_outages=True,
        )
        self._renewal.set(renewal)
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        renewal = self._renewal.get()
        if renewal is None:  # a forked child must not revoke the lease that its parent still uses
            return
        renewal.stop()
        if self._is_revoked:
            return
        with contextlib.suppress(ServiceError):  # the lease then runs out
            self._has_expired = not await self.revoke()
        if self._has_expired and kind is None:
            raise LeaseExpired("the lease ended before its block did, and its keys were deleted")

    def _note_expiry(self) -> None:
        self._has_expired = True

    def _granted_id(self) -> int:
        if not self._id:
            raise UsageError("this lease has not been granted: call its grant() first")
        return self._id
