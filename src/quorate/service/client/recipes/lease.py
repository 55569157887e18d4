"""Leases that renew themselves, and the keys that are bound to them.

Source: Gray and Cheriton, Leases, SOSP 1989.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
from collections.abc import Iterator
from urllib.parse import quote

from quorate._util import clock
from quorate.errors import UsageError
from quorate.service.api.errors import OutcomeUnknown, ServiceError, Unavailable
from quorate.service.api.messages import KEY_BYTES_MAX
from quorate.service.api.results import WriteResult
from quorate.service.api.values import seconds
from quorate.service.client.recipes.store import Store

SAFE_SHARE = 0.9
"""The share of a lease that its holder relies on: clocks differ, and event loops run late."""
RENEW_SHARE = SAFE_SHARE - 1 / 3
"""The share of a lease that is left when it is renewed."""
PAUSE_SHARE = 0.01
"""The shortest pause before a renewal, as a share of the lease: with a closed client, each attempt
fails at once."""
NAME_BYTES_MAX = KEY_BYTES_MAX - 100
"""The longest name of a lock or group once it is quoted. Its keys have other parts, too."""


def key_prefix(namespace: str, name: str) -> bytes:
    """The prefix of the keys of a lock or group. Raises UsageError if `name` is invalid."""
    try:
        quoted = quote(name, safe="")
    except (TypeError, UnicodeEncodeError):
        raise UsageError(f"a name is text, not {name!r}") from None
    if len(quoted) > NAME_BYTES_MAX:
        raise UsageError(
            f"the name {name[:20]!r}… takes {len(quoted)} bytes, and the limit is "
            f"{NAME_BYTES_MAX}; each byte that is no ASCII letter or digit counts as three"
        )
    return f"{namespace}{quoted}/".encode()


class Lease:
    """A lease that is renewed in the background from `begin` until `end`.

    Attributes:
        id: The store's number for the lease; 0 until it has been granted.
        expired: Set when the lease has run out, or the store has reported its end.
        renewal: The task that renews it.
    """

    def __init__(self, store: Store, ttl_s: float) -> None:
        self.id = 0
        self.expired = asyncio.Event()
        self.renewal: asyncio.Task[None] | None = None
        self._store = store
        self._ttl_s = seconds(ttl_s)
        self._pid = os.getpid()
        self._deadline = 0.0  # on the boot clock
        self._noticed_late = False
        self._revocation: asyncio.Task[None] | None = None

    @property
    def remaining_s(self) -> float:
        """How long the lease lasts unless it is renewed; negative after its end."""
        return self._deadline - clock.now()

    @property
    def is_inherited(self) -> bool:
        """Whether this process is a forked child of the one that owns the lease."""
        return self._pid != os.getpid()

    @property
    def was_starved(self) -> bool:
        """Whether the lease ran out while this event loop or process was blocked."""
        unnoticed = self._revocation is None and not self.expired.is_set()
        return self._noticed_late or (unnoticed and self.remaining_s < 0)

    async def begin(self) -> None:
        """Get the lease, and renew it from now on."""
        asked_at = clock.now()  # the store starts the lease no earlier than this
        with _undone_with_the_lease():
            self.id = await self._store.grant(self._ttl_s)
        self._deadline = asked_at + SAFE_SHARE * self._ttl_s
        self.renewal = asyncio.create_task(self._renew())

    def key_in(self, prefix: bytes) -> bytes:
        """A key with this prefix that no other lease uses."""
        return b"%s%016x" % (prefix, self.id)

    async def put(self, key: bytes, value: bytes) -> WriteResult:
        """Set a key until the lease ends. It does not succeed if the lease has ended."""
        with _undone_with_the_lease():
            return await self._store.put_leased(key, value, self.id)

    async def _renew(self) -> None:
        while (remaining_s := self.remaining_s) > 0:
            pause_s = max(remaining_s - RENEW_SHARE * self._ttl_s, PAUSE_SHARE * self._ttl_s)
            await asyncio.sleep(min(pause_s, remaining_s))
            asked_at = clock.now()
            with contextlib.suppress(ServiceError, TimeoutError):
                async with asyncio.timeout(max(self._deadline - asked_at, 0)):
                    if not await self._store.keep_alive(self.id):
                        self._deadline = asked_at
                        break
                    self._deadline = asked_at + SAFE_SHARE * self._ttl_s
        else:
            # A running loop gets here at the deadline, before the safety margin has passed, too.
            self._noticed_late = self.remaining_s < (SAFE_SHARE - 1) * self._ttl_s
        self.expired.set()

    async def end(self) -> None:
        """End the lease; if no replica can be reached, it runs out.

        The request goes on in the background if this call is cancelled, as AnyIO does repeatedly.
        """
        if self.renewal is None or self.is_inherited:
            return
        self.renewal.cancel()
        is_live = self.remaining_s > 0
        if self._revocation is None:
            self._revocation = asyncio.create_task(self._revoke())
        if is_live:
            await asyncio.wait({self._revocation}, timeout=self._store.timeout)

    async def _revoke(self) -> None:
        self._deadline = 0.0
        # Keep trying for a whole ttl: the lease may outlast an outage.
        with contextlib.suppress(ServiceError):
            await self._store.revoke(self.id, max(self._ttl_s, self._store.timeout))


@contextlib.contextmanager
def _undone_with_the_lease() -> Iterator[None]:
    """Turn an unknown outcome into Unavailable: the caller ends the lease, and so the write."""
    try:
        yield
    except OutcomeUnknown as error:
        raise Unavailable(str(error)) from None
