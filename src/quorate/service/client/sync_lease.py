"""The lease of the blocking client."""

from __future__ import annotations

import contextlib
from types import TracebackType
from typing import Self

from quorate.service.api.errors import Unavailable
from quorate.service.api.values import Duration
from quorate.service.client.async_lease import AsyncLease
from quorate.service.client.loop_thread import LoopThread


class Lease:
    """A time limit on up to 10,000 keys: when it ends, they are deleted together.

    Created by `Client.lease`.

    A `with` block grants the lease, renews it in the background, and revokes it at the end.
    If it ran out meanwhile, the block is not interrupted, and raises `LeaseExpired` at its end.
    Without a block, call `grant`, `keep_alive` and `revoke` yourself. Like any write, these may
    raise `Unavailable` or `OutcomeUnknown`.

    A lease outlives its keys. It is no lock: a paused process does not notice at once that its
    lease has ended.

    Example:
        >>> with client.lease(ttl=10) as lease:
        ...     revision = client.put("workers/1", "busy", lease=lease)
        ...     print(client.count(prefix="workers/"))
        1
        >>> client.count(prefix="workers/")
        0
    """

    def __init__(self, loop: LoopThread, lease: AsyncLease) -> None:
        self._loop = loop
        self._lease = lease

    @property
    def id(self) -> int:
        """The store's number for the lease; 0 until it has been granted."""
        return self._lease.id

    def grant(self, *, timeout: Duration | None = None) -> int:
        """Begin the lease. It then ends after its `ttl`, unless `keep_alive` is called.

        Args:
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Returns:
            The id of the lease.

        Raises:
            UsageError: If it has been granted before.
        """
        return self._loop.call(self._lease.grant(timeout=timeout))

    def keep_alive(self, *, timeout: Duration | None = None) -> None:
        """Renew the lease for its full `ttl`.

        Args:
            timeout: Seconds to wait for the result. None uses the client's timeout.

        Raises:
            LeaseExpired: If it has ended.
        """
        self._loop.call(self._lease.keep_alive(timeout=timeout))

    def time_to_live(self, *, timeout: Duration | None = None) -> float | None:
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
        return self._loop.call(self._lease.time_to_live(timeout=timeout))

    def revoke(self, *, timeout: Duration | None = None) -> bool:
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
        return self._loop.call(self._lease.revoke(timeout=timeout))

    def __enter__(self) -> Self:
        self._loop.call(self._lease.__aenter__())
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        with contextlib.suppress(Unavailable):  # the client was closed, and the lease runs out
            self._loop.call(self._lease.__aexit__(kind, error, traceback))
