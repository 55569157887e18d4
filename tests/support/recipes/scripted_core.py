"""A stand-in for the core of a client, to test leases and locks without replicas."""

import asyncio
import contextlib
import math
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any
from unittest import mock

from quorate import WriteResult
from quorate.store.api.items import Change, Item, KeyEvent
from quorate.store.api.messages import Command, KeepAlive
from quorate.store.health.registry import HealthRegistry

LEASE = 7
KEY = b"queue/7"


async def never(*_: object) -> Any:
    """A request that gets no response."""
    await asyncio.Event().wait()


def item(key: bytes, lease: int = 0) -> Item:
    return Item(key, b"", 1, 1, 1, lease)


def deletion(key: bytes) -> Change:
    return Change(2, (KeyEvent(key, None),))


class ScriptedCore:
    """Grants every lease and renews it, until the test changes a response.

    Attributes:
        grant_s: The delay before the response to `enqueue`.
        grant_error: The error with which `enqueue` fails, if any.
        positions: The place in the queue for each call of `enqueue`; 0 once the list is empty.
        grants: How often `enqueue` was called.
        grace_ms: The remaining grace period after a failover, as `enqueue` reports it.
        watches: The number of open watches.
    """

    timeout = 5.0
    timeout_message = "timed out"
    uses = 0
    time_limit = staticmethod(asyncio.timeout)
    is_connected = True
    closed = False
    renewed_at = -math.inf

    def __init__(self) -> None:
        self.target = SimpleNamespace(
            renewal_validity_s=math.inf,
            has_queue_watches=False,
            has_slow_renewals=False,
            watches_report_id=True,
            predates_id=lambda item, store_id: False,
        )
        self.health = HealthRegistry()
        self.grant_s = 0.0
        self.grant_error: Exception | None = None
        self.positions: list[int] = []
        self.grants = 0
        self.grace_ms = 0
        self.watches = 0
        self.keep_alive = mock.AsyncMock(return_value=True)
        self.note_renewal = mock.Mock()
        self.revoke = mock.AsyncMock()
        self.read_queue = mock.AsyncMock()
        self._changes: asyncio.Queue[Change | Exception] = asyncio.Queue()

    def deliver(self, change: Change | Exception) -> None:
        """Let the open watch return a change, or raise an error."""
        self._changes.put_nowait(change)

    def write(self, command: Command, timeout_s: float = 0) -> asyncio.Future[WriteResult]:
        async def renew() -> WriteResult:
            return WriteResult(
                type(command) is not KeepAlive or await self.keep_alive(command.lease)
            )

        return asyncio.create_task(renew())

    def enqueue(self, *_: object) -> asyncio.Future[WriteResult]:
        self.grants += 1

        async def grant() -> WriteResult:
            await asyncio.sleep(self.grant_s)
            if self.grant_error is not None:
                raise self.grant_error
            position = self.positions.pop(0) if self.positions else 0
            return WriteResult(
                True, revision=1, store_id=3, lease=LEASE, position=position, ttl_ms=self.grace_ms
            )

        return asyncio.create_task(grant())

    def queue_key(self, *_: object) -> bytes:
        return KEY

    @contextlib.contextmanager
    def watching(self, *_: object, **options: object) -> Iterator[Any]:
        self.watches += 1
        try:
            yield mock.Mock(next=self._next_change, fail=self.deliver)
        finally:
            self.watches -= 1

    async def _next_change(self) -> Change:
        change = await self._changes.get()
        if isinstance(change, Exception):
            raise change
        return change


def scripted_core() -> Any:
    """A ScriptedCore that type checkers accept as a ClientCore."""
    return ScriptedCore()
