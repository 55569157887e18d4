"""The relay: the singleton job that delivers the messages of an outbox to the user's handler.

The relay reads a batch, delivers it outside any transaction, and then records the results in a
fenced transaction. A handler that hangs therefore holds none of the relay's database locks.

Ordering does not depend on there being only one relay. Every relay, even a former one that has just
resumed from a pause, delivers a message only after all earlier ones with its key were delivered.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import logging
import math
import time
import zlib
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from quorate._util.backoff import Backoff
from quorate.errors import InvalidType, UsageError
from quorate.service.client.core import ClientCore
from quorate.service.client.fencing.tokens import storage_name
from quorate.service.client.health.problems import HealthReason
from quorate.service.client.health.registry import STALL_S
from quorate.service.client.jobs.context import SingletonRun
from quorate.service.client.jobs.hooks import Hooks
from quorate.service.client.jobs.invocation import JobInvocation, describe, entered
from quorate.service.sql.connection import resolve
from quorate.service.sql.fence import TABLE, claim, fence
from quorate.service.sql.outbox.relay_connection import RelayConnection
from quorate.service.sql.outbox.schema import now_ms
from quorate.service.sql.outbox.table import NEVER, MessageTable, OutboxMessage
from quorate.service.sql.sources import Connect
from quorate.service.sql.status import OutboxStatus, StatusPublisher

log = logging.getLogger("quorate")

BATCH_MAX = 100
BATCH_MAX_S = 1.0
"""The time after which a batch is cut short, so that a crash causes few duplicate deliveries."""
BACKOFF_MAX_S = 300.0
STATUS_INTERVAL_S = 1.0
ERROR_LENGTH_MAX = 1000


@dataclass(frozen=True, kw_only=True)
class RelaySpec:
    """The validated arguments of `Outbox.relay`."""

    name: str
    connect: Connect
    function: Callable[[OutboxMessage], object]
    attempts: int
    backoff_s: float
    poll_s: float
    ttl_s: float
    is_async: bool
    """Whether the relay runs on the event loop, and not in a thread."""


class Failure(NamedTuple):
    """A delivery that raised an exception, and the time at which the message is due again."""

    message: OutboxMessage
    error: str
    due: int


@dataclass
class Results:
    """The outcome of a batch."""

    delivered: list[OutboxMessage] = field(default_factory=list)
    failed: list[Failure] = field(default_factory=list)

    def holds_back(self, message: OutboxMessage) -> bool:
        """Return whether an earlier message with the same key has failed in this batch."""
        failed_keys = (failure.message.key for failure in self.failed)
        return message.key is not None and message.key in failed_keys


class Relay:
    """One run of the singleton, from acquiring its lock until it is told to stop.

    With a blocking database and handler, the coroutines of `_work` never suspend, and a thread
    drives them.
    """

    def __init__(self, spec: RelaySpec, run: SingletonRun, hooks: Hooks) -> None:
        self._spec = spec
        self._run = run
        self._hooks = hooks
        self._status: OutboxStatus | None = None
        self._counted_s = -math.inf
        self._retrying: dict[str, str] = {}  # the id and the latest error of each such message

    async def serve(self, store: ClientCore) -> None:
        """Deliver messages and publish the status until the singleton should stop."""
        self._progress = store.health.indicator(f"outbox {self._spec.name!r}")
        self._deliveries = store.health.indicator(f"outbox {self._spec.name!r}")
        publishing = asyncio.create_task(self._publish(StatusPublisher(store)))
        try:
            if self._spec.is_async:
                await self._work()
            elif error := await JobInvocation(self._work_in_thread).task:
                raise error
        finally:
            publishing.cancel()
            self._close_indicators()

    def _close_indicators(self) -> None:
        self._progress.close()
        self._deliveries.close()

    async def _publish(self, publisher: StatusPublisher) -> None:
        while True:
            await asyncio.sleep(STATUS_INTERVAL_S)
            if self._status is not None:
                await publisher.publish(self._status)

    def _work_in_thread(self) -> None:
        try:
            with contextlib.suppress(StopIteration):
                self._work().send(None)
        finally:
            self._close_indicators()  # the thread may outlive `serve`

    async def _work(self) -> None:
        spec = self._spec
        self._expect_response()
        opening = RelayConnection.open(spec.connect, is_async=spec.is_async, idle_s=spec.ttl_s)
        async with opening as connection:
            table = MessageTable(connection.sql, spec.name)
            async with connection.transaction():
                await self._fence(connection)
                await self._claim_outbox(connection)
            while not self._run.should_stop:
                self._expect_response()
                async with connection.transaction():
                    batch = await table.due(BATCH_MAX)
                    await self._count(table, batch)
                if not batch:
                    await self._wait_for_next_poll()
                    continue
                results = await self._deliver(batch)
                self._expect_response()
                async with connection.transaction():
                    await self._fence(connection)
                    await self._record(table, results)

    def _expect_response(self) -> None:
        self._progress.expect_progress(
            HealthReason.STALLED,
            "no messages are delivered, because the database does not respond",
            "check the database, and look for a transaction that blocks the relay",
            STALL_S + self._spec.poll_s,
        )

    def _report_deliveries(self, status: OutboxStatus) -> None:
        if not status.backlog:  # an operator may have deleted the messages
            self._retrying.clear()
        if self._retrying:
            error = next(reversed(self._retrying.values()))
            cause = f"{len(self._retrying)} message(s) will be retried after {error}"
            remedy = "check the handler and the receiver"
        elif status.dead:
            cause = f"{status.dead} message(s) are dead after their last attempt"
            remedy = "list them with Outbox.dead(), and then requeue or discard them"
        else:
            return self._deliveries.recover()
        self._deliveries.report(HealthReason.DELIVERY_FAILING, cause, remedy)

    async def _fence(self, connection: RelayConnection) -> None:
        """Raise Fenced if a newer relay has taken over."""
        # Relay A's delivery of a message fails, and A is paused before it records that. Relay B
        # takes over, and is about to deliver the same message. If A could still write on resuming,
        # it would postpone B's message or mark it dead, because of an outdated attempt.
        await connection.limit_idle_time()
        await resolve(fence(connection.raw, self._run))

    async def _claim_outbox(self, connection: RelayConnection) -> None:
        """Raise UsageError if the relay of another namespace delivers this outbox."""
        # Senders have no client, so messages have no namespace. If billing and search each had an
        # outbox "mail" in one database, their relays would hold different locks, and each would
        # deliver and delete the other's messages.
        row = f"{storage_name(self._spec.name)}.ns"
        mine = zlib.crc32(self._run.namespace.encode())
        if await claim(connection.sql, row, mine) != mine:
            raise UsageError(
                f"outbox {self._spec.name!r} in this database is already relayed by a namespace "
                f"other than {self._run.namespace!r}; give the outboxes different names. If you "
                "have changed the namespace on purpose, stop the old workers, and execute `DELETE "
                f"FROM {TABLE} WHERE name = '{row}'`"
            )

    async def _count(self, table: MessageTable, batch: list[OutboxMessage]) -> None:
        # Count again before delivering if the last count was 0. Otherwise a handler that hangs
        # would leave a published status that says nothing is waiting.
        is_outdated = batch and self._status is not None and not self._status.backlog
        if is_outdated or time.monotonic() >= self._counted_s + STATUS_INTERVAL_S:
            self._status = await table.status()
            self._counted_s = time.monotonic()
            self._report_deliveries(self._status)

    async def _wait_for_next_poll(self) -> None:
        if self._spec.is_async:
            await asyncio.sleep(self._spec.poll_s)
        else:
            self._run.sleep(self._spec.poll_s)

    async def _deliver(self, batch: list[OutboxMessage]) -> Results:
        results = Results()
        with entered(() if self._spec.is_async else self._hooks.thread_wrappers):
            deadline = time.monotonic() + BATCH_MAX_S
            for message in batch:
                if self._run.should_stop or time.monotonic() > deadline:
                    break
                if results.holds_back(message):
                    continue
                try:
                    with entered(self._hooks.wrappers_for(message)):
                        await self._call(message)
                except Exception as error:
                    results.failed.append(self._failure(message, error))
                else:
                    results.delivered.append(message)
        return results

    async def _call(self, message: OutboxMessage) -> None:
        self._progress.expect_progress(
            HealthReason.RUN_OVERDUE,
            f"the handler of message {message.id} is delaying all other messages",
            "give the handler's requests a timeout",
        )
        result = self._spec.function(message)
        if inspect.isawaitable(result):
            if not self._spec.is_async:
                raise InvalidType("handler returned an awaitable; define it with `async def`")
            await result

    def _failure(self, message: OutboxMessage, error: Exception) -> Failure:
        name = self._spec.name
        # PostgreSQL rejects text that contains NUL or lone surrogates.
        text = describe(error).replace("\0", "").encode(errors="replace").decode()
        if message.failures + 1 >= self._spec.attempts:
            log.error(
                "outbox %r: message %s is dead after its last attempt",
                name,
                message.id,
                exc_info=error,
            )
            due = NEVER
        else:
            log.warning("outbox %r: message %s will be retried: %s", name, message.id, text)
            delay_s = Backoff(self._spec.backoff_s, BACKOFF_MAX_S).delay_s(message.failures)
            due = now_ms() + int(delay_s * 1000)
        return Failure(message, text[:ERROR_LENGTH_MAX], due)

    async def _record(self, table: MessageTable, results: Results) -> None:
        for message in results.delivered:
            self._retrying.pop(message.id, None)
            await table.delete(message.id)
        for failure in results.failed:
            self._retrying.pop(failure.message.id, None)
            if failure.due != NEVER:
                self._retrying[failure.message.id] = failure.error
            await table.postpone(failure.message.id, failure.error, failure.due)
