"""Leases that renew themselves, and the keys that are bound to them.

Source: Gray and Cheriton, Leases, SOSP 1989.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Callable
from urllib.parse import quote

from quorate._util import clock
from quorate._util.fork import this_process
from quorate.errors import InvalidType, InvalidValue
from quorate.service.api.errors import (
    ACCESS_ERRORS,
    OutcomeUnknown,
    ServiceError,
    Unavailable,
    outcome_of,
)
from quorate.service.api.messages import KEY_BYTES_MAX
from quorate.service.api.results import WriteResult
from quorate.service.api.values import seconds
from quorate.service.client.core import ClientCore

log = logging.getLogger("quorate")

SAFE_SHARE = 0.9
"""The share of a lease that its holder relies on: clocks differ, and event loops run late."""
RENEW_SHARE = SAFE_SHARE - 1 / 3
"""The share of a lease that is left when it is renewed."""
PAUSE_SHARE = 0.01
"""The shortest pause before a renewal, as a share of the lease: with a closed client, each attempt
fails at once."""
WATCH_AFTER_S = 0.5
"""The age at which a hold gets a watch on its key. Shorter ones are spared the cost."""
NAME_BYTES_MAX = KEY_BYTES_MAX - 100
"""The longest name of a lock or group once it is quoted. Its keys have other parts, too."""


def key_prefix(namespace: str, name: str) -> bytes:
    """The prefix of the keys of a lock or group. Raises UsageError if `name` is invalid."""
    try:
        quoted = quote(name, safe="")
    except (TypeError, UnicodeEncodeError):
        raise InvalidType(f"a name is text, not {name!r}") from None
    if len(quoted) > NAME_BYTES_MAX:
        raise InvalidValue(
            f"the name {name[:20]!r}… takes {len(quoted)} bytes, and the limit is "
            f"{NAME_BYTES_MAX}; each byte that is no ASCII letter or digit counts as three"
        )
    return f"{namespace}{quoted}/".encode()


async def _keep_alive(store: ClientCore, lease_id: int) -> bool:
    """Renew a lease. Returns False if it has ended, or this client may no longer renew it."""
    try:
        return await store.keep_alive(lease_id)
    except ACCESS_ERRORS as error:
        log.error("a lease cannot be renewed, and is given up: %s", error)
        return False


class Renewal:
    """Renews a lease in the background, from now until `stop`.

    Args:
        store: The store that has granted the lease.
        lease_id: The store's number for it.
        ttl_s: Its time to live.
        asked_at: When it was asked for or last renewed, on the boot clock.
        on_expiry: Called when the renewal ends by itself.
        outlasts_outages: Whether to go on until the store reports the end of the lease. Otherwise,
            the renewal also ends as soon as the lease can no longer be relied on.

    Attributes:
        noticed_late: Whether the lease ran out while the event loop or the process was blocked.
    """

    def __init__(
        self,
        store: ClientCore,
        lease_id: int,
        ttl_s: float,
        asked_at: float,
        on_expiry: Callable[[], None],
        *,
        outlasts_outages: bool = False,
    ) -> None:
        self.noticed_late = False
        self._store = store
        self._lease_id = lease_id
        self._ttl_s = ttl_s
        self._on_expiry = on_expiry
        self._outlasts_outages = outlasts_outages
        self._deadline = asked_at + SAFE_SHARE * ttl_s
        # Most locks are released before their first renewal, and need no task.
        self._pending: asyncio.TimerHandle | asyncio.Task[None]
        self._pending = asyncio.get_running_loop().call_later(self._pause_s(), self._start)

    @property
    def remaining_s(self) -> float:
        """How long the lease can be relied on unless it is renewed; negative after its end."""
        return self._deadline - clock.now()

    def stop(self) -> None:
        """Renew the lease no more, and no longer rely on it."""
        self._deadline = 0.0
        self._pending.cancel()

    def _pause_s(self) -> float:
        """The time until the next renewal."""
        remaining_s = self.remaining_s
        pause_s = max(remaining_s - RENEW_SHARE * self._ttl_s, PAUSE_SHARE * self._ttl_s)
        return pause_s if self._outlasts_outages else min(pause_s, remaining_s)

    def _start(self) -> None:
        self._pending = asyncio.create_task(self._run())

    async def _run(self) -> None:
        await self._renew()
        self._on_expiry()

    async def _renew(self) -> None:
        """Renew the lease until it has run out."""
        while self._outlasts_outages or self.remaining_s > 0:
            asked_at = clock.now()
            with contextlib.suppress(ServiceError, TimeoutError):
                async with asyncio.timeout(None if self._outlasts_outages else self.remaining_s):
                    if not await _keep_alive(self._store, self._lease_id):
                        self._deadline = asked_at
                        return
                    self._deadline = asked_at + SAFE_SHARE * self._ttl_s
            await asyncio.sleep(self._pause_s())
        # A running loop gets here at the deadline, before the safety margin has passed, too.
        self.noticed_late = self.remaining_s < (SAFE_SHARE - 1) * self._ttl_s


class LeasedKey:
    """A key and its lease, which is renewed in the background from `begin` until `end`.

    Attributes:
        id: The store's number for the lease; 0 until it has been granted.
        key: The key; empty until it has been created.
        value: The value of the key.
        expired: Set when the lease has run out, or the store has reported its end.
        on_end: Called when it expires or is ended.
    """

    def __init__(self, store: ClientCore, ttl_s: float) -> None:
        self.id = 0
        self.key = b""
        self.value = b""
        self.expired = asyncio.Event()
        self.on_end: Callable[[], None] | None = None
        self._store = store
        self._ttl_s = seconds(ttl_s)
        self._process = this_process()
        self._wait_until = 0.0  # on the boot clock: until when `end` waits for the revocation
        self._creation: asyncio.Future[WriteResult] | None = None
        self._renewal: Renewal | None = None
        self._watcher: asyncio.TimerHandle | asyncio.Task[None] | None = None
        self._revocation: asyncio.Task[None] | None = None

    @property
    def remaining_s(self) -> float:
        """How long the lease lasts unless it is renewed; not positive after its end."""
        return 0.0 if self._renewal is None else self._renewal.remaining_s

    @property
    def is_inherited(self) -> bool:
        """Whether this process is a forked child of the one that owns the lease."""
        return not self._process.is_current

    @property
    def was_starved(self) -> bool:
        """Whether the lease ran out while this event loop or process was blocked."""
        if self._renewal is None:
            return False
        unnoticed = self._revocation is None and not self.expired.is_set()
        return self._renewal.noticed_late or (unnoticed and self.remaining_s < 0)

    async def begin(self, prefix: bytes, value: bytes) -> WriteResult:
        """Create the key after all others with this prefix. Call `end` even if this raises."""
        asked_at = clock.now()  # the store starts the lease no earlier than this
        self._creation = self._store.enqueue(prefix, value, self._ttl_s)
        try:
            result = await asyncio.shield(self._creation)  # `end` needs the id in the result
        except OutcomeUnknown as error:
            raise Unavailable(str(error)) from None  # `end` undoes whatever has happened
        self.id = result.lease
        self.key = self._store.queue_key(prefix, result)
        self.value = value
        self._renewal = Renewal(self._store, self.id, self._ttl_s, asked_at, self._expire)
        return result

    def watch_key(self) -> None:
        """Notice soon if another client ends the lease, and not only at the next renewal."""
        self._watcher = asyncio.get_running_loop().call_later(WATCH_AFTER_S, self._start_watching)

    def _start_watching(self) -> None:
        if self.remaining_s > 0:
            self._watcher = asyncio.create_task(self._expire_with_key())

    async def _expire_with_key(self) -> None:
        try:
            with self._store.watching(self.key, self.key + b"\0") as watch:
                while any(event.item for event in (await watch.next()).events):
                    pass
            # Only the leader knows for certain; the snapshot of a watch may be out of date.
            if not await self._store.keep_alive(self.id):
                self._expire()
        except ACCESS_ERRORS as error:
            log.error("a lock is given up: %s", error)
            self._expire()
        except ServiceError:
            pass  # the next renewal finds out, too

    def _expire(self) -> None:
        self._stop()
        self.expired.set()
        if self.on_end is not None:
            self.on_end()

    def _stop(self) -> None:
        if self._renewal is not None:
            self._renewal.stop()
        if self._watcher is not None:
            self._watcher.cancel()

    async def end(self) -> None:
        """End the lease; if no replica can be reached, it runs out.

        The request goes on in the background if this call is cancelled, as AnyIO does repeatedly.
        """
        if self._creation is None or self.is_inherited:
            return
        if self._revocation is None:
            if self._is_worth_waiting_for(self._creation):
                self._wait_until = clock.now() + self._store.timeout
            self._stop()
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
                created = await outcome_of(error, timeout_s)
            if created is not None:
                await self._store.revoke(created.lease, timeout_s)
