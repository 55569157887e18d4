"""Leases that renew themselves, and the keys that are bound to them.

Source: Gray and Cheriton, Leases, SOSP 1989.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable
from urllib.parse import quote

from quorate._util import clock
from quorate._util.fork import current_pid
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


class LeasedKey:
    """A key and its lease, which is renewed in the background from `begin` until `end`.

    Attributes:
        id: The store's number for the lease; 0 until it has been granted.
        expired: Set when the lease has run out, or the store has reported its end.
        on_end: Called when it expires or is ended.
    """

    def __init__(self, store: Store, ttl_s: float) -> None:
        self.id = 0
        self.expired = asyncio.Event()
        self.on_end: Callable[[], None] | None = None
        self._store = store
        self._ttl_s = seconds(ttl_s)
        self._pid = current_pid()
        self._deadline = 0.0  # on the boot clock
        self._wait_until = 0.0  # likewise: until when `end` waits for the revocation
        self._noticed_late = False
        self._creation: asyncio.Future[WriteResult] | None = None
        self._renewal: asyncio.TimerHandle | asyncio.Task[None] | None = None
        self._revocation: asyncio.Task[None] | None = None

    @property
    def remaining_s(self) -> float:
        """How long the lease lasts unless it is renewed; negative after its end."""
        return self._deadline - clock.now()

    @property
    def is_inherited(self) -> bool:
        """Whether this process is a forked child of the one that owns the lease."""
        return self._pid != current_pid()

    @property
    def was_starved(self) -> bool:
        """Whether the lease ran out while this event loop or process was blocked."""
        unnoticed = self._revocation is None and not self.expired.is_set()
        return self._noticed_late or (unnoticed and self.remaining_s < 0)

    async def begin(self, prefix: bytes, value: bytes) -> WriteResult:
        """Create the key after all others with this prefix. Call `end` even if this raises."""
        asked_at = clock.now()  # the store starts the lease no earlier than this
        self._creation = self._store.enqueue(prefix, value, self._ttl_s)
        try:
            result = await asyncio.shield(self._creation)  # `end` needs the id in the result
        except OutcomeUnknown as error:
            raise Unavailable(str(error)) from None  # `end` undoes whatever has happened
        self.id = result.lease
        self._deadline = asked_at + SAFE_SHARE * self._ttl_s
        # Most locks are released before their first renewal, and need no task.
        loop = asyncio.get_running_loop()
        self._renewal = loop.call_later(self._pause_s(), self._start_renewing)
        return result

    def _pause_s(self) -> float:
        """The time until the next renewal."""
        remaining_s = self.remaining_s
        pause_s = max(remaining_s - RENEW_SHARE * self._ttl_s, PAUSE_SHARE * self._ttl_s)
        return min(pause_s, remaining_s)

    def _start_renewing(self) -> None:
        self._renewal = asyncio.create_task(self._keep_until_expired())

    async def _keep_until_expired(self) -> None:
        await self._renew()
        self.expired.set()
        if self.on_end is not None:
            self.on_end()

    async def _renew(self) -> None:
        """Renew the lease until it has run out."""
        while self.remaining_s > 0:
            asked_at = clock.now()
            with contextlib.suppress(ServiceError, TimeoutError):
                async with asyncio.timeout(max(self._deadline - asked_at, 0)):
                    if not await self._store.keep_alive(self.id):
                        self._deadline = asked_at
                        return
                    self._deadline = asked_at + SAFE_SHARE * self._ttl_s
            await asyncio.sleep(self._pause_s())
        # A running loop gets here at the deadline, before the safety margin has passed, too.
        self._noticed_late = self.remaining_s < (SAFE_SHARE - 1) * self._ttl_s

    async def end(self) -> None:
        """End the lease; if no replica can be reached, it runs out.

        The request goes on in the background if this call is cancelled, as AnyIO does repeatedly.
        """
        if self._creation is None or self.is_inherited:
            return
        if self._revocation is None:
            if self._is_worth_waiting_for(self._creation):
                self._wait_until = clock.now() + self._store.timeout
            if self._renewal is not None:
                self._renewal.cancel()
            self._deadline = 0.0
            self._revocation = asyncio.create_task(self._revoke(self._creation))
            if self.on_end is not None:
                self.on_end()
        if (wait_s := self._wait_until - clock.now()) > 0:
            await asyncio.wait({self._revocation}, timeout=wait_s)

    def _is_worth_waiting_for(self, creation: asyncio.Future[WriteResult]) -> bool:
        """Whether the key may exist, and there is no sign of an outage."""
        if self.id:
            return self.remaining_s > 0
        has_failed = creation.done() and creation.exception() is not None
        return self._store.is_connected and not has_failed

    async def _revoke(self, creation: asyncio.Future[WriteResult]) -> None:
        # Keep trying for a whole ttl: the lease may outlast an outage.
        timeout_s = max(self._ttl_s, self._store.timeout)
        with contextlib.suppress(ServiceError):
            try:
                created: WriteResult | None = await creation
            except OutcomeUnknown as error:
                created = await error.resolve(timeout_s)
            if created is not None:
                await self._store.revoke(created.lease, timeout_s)
