"""A process's place in a group, which outlasts exclusions: it reports each, and then rejoins."""

import asyncio
from collections.abc import Iterable
from typing import Any, Self

from quorate.errors import UsageError
from quorate.recipes.codec import Codec
from quorate.recipes.groups.events import GroupView
from quorate.recipes.groups.inbox import Inbox
from quorate.recipes.groups.incarnation import Incarnation, MessageBatch
from quorate.recipes.groups.membership import UNLISTED, group_prefix, rejoin_backoff
from quorate.recipes.groups.sender import Sender
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lease import LeasedKey
from quorate.store.api.errors import (
    ACCESS_ERRORS,
    Compacted,
    LeaseExpired,
    ServiceError,
    Unavailable,
    WrongStore,
)
from quorate.store.health.problems import HealthReason

READ_ON = "read the group's events up to Excluded, and the process rejoins"


class GroupEndpoint:
    """A member that sends and receives, within an `async with` block.

    Attributes:
        inbox: The unread events.
        has_left: Whether the block has ended.
    """

    inbox: Inbox
    _incarnation: Incarnation
    _task: asyncio.Task[None]

    def __init__(
        self, core: ClientCore, group: str, info: bytes, ttl_s: float, codec: Codec
    ) -> None:
        self.has_left = False
        self._core = core
        self._prefix = group_prefix(group)
        self._subject = f"group {group!r}"
        self._info = info
        self._ttl_s = ttl_s
        self._codec = codec
        self._sender = Sender(core)
        self._health = core.health.indicator(self._subject)
        self._backlog_health = core.health.indicator(self._subject)
        self._error: Exception | None = None

    async def __aenter__(self) -> Self:
        self.inbox = Inbox(self._codec, await self._join(), self._backlog_health)
        self._task = asyncio.create_task(self._run())
        return self

    async def __aexit__(self, *_: object) -> None:
        self.has_left = True
        self._task.cancel()
        self._stop(Unavailable(f"this process has left {self._subject}", retryable=False))
        self._health.close()
        self._backlog_health.close()
        await self._incarnation.lease.end()
        await asyncio.wait([self._task])

    async def send(self, bodies: Iterable[object], timeout_s: float) -> None:
        """Wait until the messages are in the store. Raises RequestFailed and OutcomeUnknown."""
        self._require_own_loop()
        encoded = [self._codec.encode(body) for body in bodies]
        if self._error is not None:
            raise self._error.with_traceback(None)
        if not self.inbox.has_read_exclusion.is_set():
            await asyncio.sleep(0)  # a caller that retries at once must not starve the reader
            raise self._excluded()
        if encoded:
            await self._sender.send(encoded, timeout_s)

    async def wait(self, wait_s: float | None) -> None:
        """Wait until the inbox has an event. Raises TimeoutError and RequestFailed."""
        self._require_own_loop()
        try:
            await self.inbox.wait(wait_s)
        except TimeoutError:
            raise TimeoutError(f"{self._subject} had no event within {wait_s} seconds") from None

    def _require_own_loop(self) -> None:
        if asyncio.get_running_loop() is not self._task.get_loop():
            raise UsageError(
                f"{self._subject} was joined by another process or event loop; join it again here"
            )

    async def _join(self) -> GroupView:
        lease = LeasedKey(self._core, self._ttl_s, self._subject)
        incarnation = Incarnation(self._core, self._prefix, lease)
        try:
            first = await incarnation.join(self._info)
        except BaseException as error:
            await lease.end()
            if isinstance(error, Compacted | WrongStore):
                raise Unavailable(f"cannot read the members of {self._subject}: {error}") from None
            raise
        self._incarnation = incarnation
        return first

    async def _run(self) -> None:
        try:
            while True:
                await self._report_exclusion(await self._take_part())
                self.inbox.add(await self._rejoin())
                self._health.recover()
        except Exception as error:
            if not self._core.closed:
                self._health.report_error(error, UNLISTED)
            self._stop(error)
            await self._incarnation.lease.end()

    def _stop(self, error: Exception) -> None:
        self._error = error
        self._sender.abandon(error)
        self.inbox.fail(error)

    async def _take_part(self) -> ServiceError:
        """Send and receive until the incarnation ends. Returns why it has ended."""
        incarnation = self._incarnation
        tasks: list[asyncio.Task[Any]] = [
            asyncio.create_task(incarnation.follow(self._deliver)),
            asyncio.create_task(incarnation.maintain_view_marker()),
            asyncio.create_task(self._sender.run(incarnation)),
            asyncio.create_task(incarnation.lease.expired.wait()),
        ]
        try:
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in tasks:
                task.cancel()
            outcomes = await asyncio.gather(*tasks, return_exceptions=True)
        for outcome in outcomes:
            if isinstance(outcome, ServiceError) and not self._core.closed:
                return outcome
            if isinstance(outcome, Exception):
                raise outcome
        return LeaseExpired(f"the lease (ttl={self._ttl_s:g}) has expired or was revoked")

    def _deliver(self, entry: GroupView | MessageBatch) -> None:
        if isinstance(entry, MessageBatch) and entry.sender is self._incarnation.me:
            self._sender.confirm(entry.number)
        self.inbox.add(entry)

    async def _report_exclusion(self, cause: ServiceError) -> None:
        """Leave the group, and wait until the program knows."""
        self._sender.abandon(self._excluded(), has_seen_removal=self._incarnation.has_seen_removal)
        self.inbox.add_exclusion(cause)
        self._health.report(HealthReason.EXCLUDED, f"this process was excluded: {cause}", READ_ON)
        await self._incarnation.lease.end()
        # A program that is still reading old events acts on an old view, in which it may be the
        # oldest member. If the process rejoined now, the others would get what it sends in that
        # role.
        await self.inbox.has_read_exclusion.wait()

    def _excluded(self) -> LeaseExpired:
        return LeaseExpired(f"this process was excluded from {self._subject}; {READ_ON}")

    async def _rejoin(self) -> GroupView:
        backoff = rejoin_backoff()
        while True:
            try:
                # The client treats a lease as expired before the store does. While the old lease
                # exists, a delayed batch could follow the messages that this process sends next.
                await self._core.revoke(self._incarnation.lease.id, self._core.timeout)
                return await self._join()
            except ServiceError as error:
                if self._core.closed or isinstance(error, ACCESS_ERRORS):
                    raise
                self._health.report_error(error, UNLISTED)
            await backoff.wait()
