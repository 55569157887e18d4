"""Serves the clients of one process from its copy of the store, over one connection.

The follower works in rounds of one request to the database. A round appends the writes that have
arrived as one entry, flushes the log, reads it up to its end, and then responds to the reads that
had arrived before it began. Those therefore see every write that any process had completed by then.

Releases need no round. They are appended without a flush, which puts them ahead of any later
request, and are reported as ordered. The next round makes them durable, and has their results.
"""

import asyncio
import contextlib
import logging
import math
from collections import deque
from collections.abc import Callable, Iterator
from itertools import pairwise
from typing import Any, NamedTuple, Protocol

import msgspec

from quorate._util import clock
from quorate._util.backoff import Backoff
from quorate._util.transfer_window import TransferWindow
from quorate.store.api import messages, store_format
from quorate.store.api.errors import (
    Code,
    PermissionDenied,
    RequestFailed,
    Unauthenticated,
    Unavailable,
    error_for,
)
from quorate.store.api.results import WriteResult
from quorate.store.config.location import announce_new_store
from quorate.store.replication.read_responder import ReadResponder
from quorate.store.replication.requester import Requester
from quorate.store.replication.watchers import Watchers
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.backlog import FlushNotice
from quorate.store.transports.native.session import FRAME_TTL_S
from quorate.store.transports.postgres import epochs, notifications, snapshots
from quorate.store.transports.postgres.log_reader import LogReader, Outcomes
from quorate.store.transports.postgres.store_copy import StoreCopy
from quorate.store.transports.postgres.table import (
    Append,
    AppendBlocked,
    AppendFailed,
    Head,
    LogTable,
    TableOpener,
    TablesLocked,
)
from quorate.store.transports.target import StoreAccess

log = logging.getLogger("quorate")

ENTRY_BYTES = 1 << 18
"""The size at which an entry takes no more writes."""
SLOW_FLUSH_MS = 100
"""Clients are told of a flush that takes this long, so that they do not blame their link."""
RETRY_S = 0.05
RETRY_MAX_S = 0.5
RELEASE_DELAY_S = 0.1
"""How long after a release a round makes it durable, unless another request needs one sooner."""
IDLE_S = 30.0
"""A process without watches closes its connection after this long without a request."""
DENIALS_MAX = 8
"""How many attempts in a row must be denied before a store that has worked reports that. A restore
grants the privileges last, and PermissionDenied would stop jobs and holders permanently."""

_NOT_APPENDED = error_for(Code.DEADLINE_EXCEEDED, "the write was not appended")
"""Makes the client send a write again, as one that has certainly had no effect."""


class LinkTerms(NamedTuple):
    """What a client learns when the follower begins to serve it.

    Attributes:
        epoch: All writes over this link are appended in this epoch, or not at all.
        losses: See `LogReader.losses`.
        grace_s: The store's grace period.
        store_id: The store's present id.
        complete_ids: See `epochs.complete_ids`.
        restart_ids: See `epochs.restart_ids`.
    """

    epoch: int
    losses: int
    grace_s: float
    store_id: int
    complete_ids: frozenset[int]
    restart_ids: frozenset[int] = frozenset()

    def continues(self, former: LinkTerms) -> bool:
        """Return whether the log has all that was appended under earlier terms."""
        return self.epoch == former.epoch or former.store_id in self.complete_ids

    def continued_ids(self) -> frozenset[int]:
        """Return the former ids from which only clean restarts have led to the present one."""
        # A program saves id 1, and then revision 90 of a write that was served under id 2. A
        # failover gives that revision to another write. Id 1 is still complete, but must not pass.
        ids = sorted({self.store_id, *self.complete_ids, *self.restart_ids}, reverse=True)
        continued = set()
        for later, former in pairwise(ids):
            if later not in self.restart_ids or former not in self.complete_ids:
                break
            continued.add(former)
        return frozenset(continued)


class FollowerClient(Requester, Protocol):
    """The follower's side of a link."""

    def admit(self, admission: LinkTerms) -> None:
        """Report that requests are served from now on."""

    def drop(self, error: RequestFailed | None) -> None:
        """Report that no requests are served any more, or why none can be."""


class _QueuedWrite(NamedTuple):
    client: FollowerClient
    write: messages.Write
    size: int

    @property
    def is_renewal(self) -> bool:
        return any(type(command) is messages.KeepAlive for command in self.write.commands[-1:])


class _Service:
    """The watches and reads of the admitted clients. It lasts until the next interruption."""

    def __init__(
        self, machine: StateMachine, wake: Callable[[], None], *, can_listen: bool
    ) -> None:
        self.clients: dict[FollowerClient, None] = {}
        self.can_listen = can_listen
        self.watchers = Watchers(machine)
        self.watchers.on_queue_checked = self._on_queue_checked
        self.responder = ReadResponder(machine)
        self.reads: list[tuple[FollowerClient, messages.Query | messages.Watch]] = []
        self.listened: frozenset[str] = frozenset()  # the channels as of the latest round
        self.waits: dict[tuple[FollowerClient, int], notifications.QueueWait] = {}
        self.paced: dict[tuple[FollowerClient, int], str] = {}  # with their unused channels
        self.needs_refresh = False
        self._keyspace = machine.keyspace
        self._wake = wake
        self._watched: dict[tuple[FollowerClient, int], str] = {}
        self._channels: frozenset[str] | None = None

    @property
    def channels(self) -> frozenset[str]:
        """The channels of all watches that are not paced, even if they have not begun yet."""
        if self._channels is None:
            wanted = set(self._watched.values())
            self._channels = frozenset(wanted and {notifications.EVERYONE, *wanted})
        return self._channels

    @property
    def has_plain_watches(self) -> bool:
        """Whether any watch is neither paced nor among the `waits`."""
        return not self._watched.keys() <= self.waits.keys()

    def watch(self, client: FollowerClient, request: messages.Watch) -> None:
        if isinstance(request, messages.QueueWatch):
            if not self.can_listen:
                wait = notifications.QueueWait(self._keyspace, request, clock.now())
                self.waits[client, request.id] = wait
            # The copy has the waiter's key, since the response to its write came from there.
            return self.watchers.add(client, request)
        channel = notifications.channel_of_range(request.start, request.end)
        self.paced.pop((client, request.id), None)
        self._watched[client, request.id] = channel
        self._channels = None
        self.reads.append((client, request))

    def _on_queue_checked(
        self, client: FollowerClient, request: messages.QueueWatch, awaited: bytes | None
    ) -> None:
        if awaited is None:
            return self.unwatch(client, request.id)
        self._watched[client, request.id] = notifications.channel_of_waiter(request, awaited)
        self._channels = None
        self._wake()  # to listen to that channel

    def pace(self, client: FollowerClient, request: messages.Pace) -> None:
        """Stop or resume listening for a watch. Either way, each round delivers its changes."""
        key = client, request.id
        if key in self.paced:
            self.needs_refresh = True
            if not request.is_paced:
                self._watched[key] = self.paced.pop(key)
        elif request.is_paced and key in self._watched:
            self.paced[key] = self._watched.pop(key)
        self._channels = None

    def unwatch(self, client: FollowerClient, id: int) -> None:
        self._watched.pop((client, id), None)
        self.waits.pop((client, id), None)
        self.paced.pop((client, id), None)
        self._channels = None
        self.watchers.remove(client, id)

    def respond(self, client: FollowerClient, request: messages.Query | messages.Watch) -> None:
        if isinstance(request, messages.Watch):
            if (client, request.id) in self._watched:
                self.watchers.add(client, request)
        elif client in self.clients:
            self.responder.add(client, request)

    def forget(self, client: FollowerClient) -> None:
        self.clients.pop(client, None)
        self.responder.forget(client)
        self.watchers.forget(client)
        for _, id in [
            key for key in (*self._watched, *self.waits, *self.paced) if key[0] is client
        ]:
            self.unwatch(client, id)


class LogFollower:
    """Serves clients from one event loop, on which all methods must be called.

    Args:
        open_table: Connects to the log.
        name: The name of the store, for messages.
        grace_s: The grace period with which a missing store is created; None for the default.
        copy: A copy of the store to continue from.
        access: What the follower may write in order to serve reads.

    Attributes:
        reader: Keeps the copy of the store up to date.
        problem: Why the latest attempt failed; None once a request has succeeded since.
    """

    def __init__(
        self,
        open_table: TableOpener,
        name: str,
        grace_s: float | None = None,
        copy: StoreCopy | None = None,
        access: StoreAccess = StoreAccess.FULL,
    ) -> None:
        self.reader = LogReader(name, copy, access=access)
        self.reader.on_entry = self._on_entry
        self.reader.on_batch = self._notify_watchers
        self.reader.on_interruption = self._interrupt
        self.problem: str | None = None
        self._open_table = open_table
        self._name = name
        self._grace_s = grace_s
        self._joining: list[FollowerClient] = []
        self._service: _Service | None = None
        self._writes: deque[_QueuedWrite] = deque()
        self._has_lost_renewal = False  # the latest entry with a renewal was not appended
        self._own: dict[bytes, list[_QueuedWrite]] = {}  # the entries appended, but not yet read
        self._flush_at = math.inf  # when the releases among them are due for a round
        self._changed_keys: list[bytes] = []  # by the latest own entry
        self._is_snapshot_due = False
        self._upload: snapshots.SnapshotUpload | None = None
        self._terms: LinkTerms | None = None  # as of the start of the latest service
        self._notified_slot = 0
        self._active_at = 0.0  # when a client last wrote or began a watch
        self._denials = 0
        self._backoff = Backoff(RETRY_S, RETRY_MAX_S)
        self._is_lost = False
        self._is_stopping = False
        self._wakeup: asyncio.Future[None] | None = None

    @property
    def has_work(self) -> bool:
        """Whether the follower is connected, and so may have writes or a snapshot to finish."""
        return self._service is not None

    # Events from the links.

    def attach(self, client: FollowerClient) -> None:
        """Admit a client as soon as the store can be used, or else drop it."""
        self._joining.append(client)
        self._wake()

    def detach(self, client: FollowerClient) -> None:
        """Stop responding to a client. Its queued writes, such as releases, are still appended."""
        if client in self._joining:
            self._joining.remove(client)
        if self._service is not None:
            self._service.forget(client)

    def submit(self, client: FollowerClient, request: Any, size: int) -> None:
        """Queue a valid request. `size` is the encoded size of a write."""
        service = self._service
        # A request may have been on its way when its client was dropped. If a write from an
        # earlier epoch were queued now, it would be appended in the new one.
        if service is None or client not in service.clients:
            return
        assert self.reader.copy is not None
        format = self.reader.copy.machine.format
        if not store_format.is_within(format, request):
            request = store_format.restricted_request(format, request)
        match request:
            case messages.UnknownRequest():
                error = error_for(Code.INCOMPATIBLE_VERSION)
                return client.send(messages.ErrorResponse.of(request, error))
            case messages.Write():
                if self.reader.access is StoreAccess.WATCH:
                    self.reader.access = StoreAccess.FULL
                queued = _QueuedWrite(client, request, size)
                if queued.is_renewal:  # the other writes may need many rounds
                    self._writes.appendleft(queued)
                else:
                    self._writes.append(queued)
                if any(type(command) is not messages.KeepAlive for command in request.commands):
                    self._active_at = clock.now()
            case messages.Query():
                service.reads.append((client, request))
            case messages.Watch():
                service.watch(client, request)
                self._active_at = clock.now()
            case messages.Pace():
                service.pace(client, request)
                if not request.is_paced:
                    self._active_at = clock.now()
            case messages.Unwatch():
                return service.unwatch(client, request.id)
        self._wake()

    def stop(self) -> None:
        """Make `run` return once the queued writes and a snapshot in progress are written."""
        self._is_stopping = True
        self._wake()

    # The connection.

    async def run(self) -> None:
        """Connect whenever a client is waiting, and serve until the connection fails or idles."""
        while not self._is_stopping:
            if not self._joining:
                await self._sleep(math.inf)
                continue
            try:
                await self._connect_and_serve()
            except AppendFailed as failure:
                self._fail(failure.error)
            except RequestFailed as error:
                self._fail(error)
            except Exception as error:
                log.exception("internal error in the client of %s", self._name)
                self.reader.discard_copy()
                self._fail(Unavailable(f"internal error: {error!r}"))
            if not self._is_stopping:
                await self._backoff.wait()

    def _fail(self, error: RequestFailed) -> None:
        self.problem = str(error)
        self._denials = self._denials + 1 if isinstance(error, PermissionDenied) else 0
        # While a password is being rotated, the database and the file or the callable that supplies
        # it disagree for a moment. Unauthenticated would end all jobs of this process permanently.
        is_passing = isinstance(error, Unauthenticated) or 0 < self._denials < DENIALS_MAX
        if self.reader.has_seen_store and is_passing:
            error = Unavailable(self.problem)
        joining, self._joining = self._joining, []
        for client in joining:
            client.drop(error)

    async def _connect_and_serve(self) -> None:
        table = await self._open_table(self._may_create)
        try:
            # The server may have recovered from the crash of a session, which ends all others.
            may_have_crashed = self._is_lost or self.problem is not None
            self._is_lost = False
            table.on_lost = self._on_lost
            table.on_notification = self._on_notification
            while True:
                try:
                    await self._catch_up(table)
                    if may_have_crashed and self.reader.access is StoreAccess.FULL:
                        may_have_crashed = False
                        await table.renew_mark()
                    return await self._serve(table)
                except (AppendBlocked, TablesLocked) as busy:
                    # Keep the connection. If 100 processes reconnected whenever the database was
                    # too slow for them, their logins would make it slower still. No client is
                    # served until a flush has succeeded, so their retries do not fill the log.
                    self.problem = str(busy)
                    self._interrupt()
                await self._backoff.wait()
        finally:
            table.close()
            self._interrupt()

    @property
    def _may_create(self) -> bool:
        # A store that disappears is probably being restored. A new, empty one in its place would
        # grant every lock at once, so only a process that has never seen the store creates it.
        return self.reader.access is StoreAccess.FULL and not self.reader.has_seen_store

    async def _catch_up(self, table: LogTable) -> None:
        tail = await self.reader.exchange(table)
        if tail.head is None and self._may_create:
            if await snapshots.create_store(table, StateMachine(), self._grace_s):
                announce_new_store(self._name)
            tail = await self.reader.exchange(table)
        await self.reader.catch_up(table, tail)

    async def _serve(self, table: LogTable) -> None:
        polled_at = clock.now()
        window = TransferWindow()
        while not self._is_lost:
            service = self._admit(table)
            due = min(self._next_round_at(service, polled_at), self._flush_at)
            if self._has_only_releases():
                await self._order_releases(table, service)
            elif due <= clock.now():
                await self._round(table, service)
                polled_at = clock.now()
            elif self._upload is None:
                closes_at = math.inf if service.channels else polled_at + IDLE_S
                if self._is_stopping or closes_at <= clock.now():
                    return
                await self._sleep(min(due, closes_at) - clock.now())
            if self._upload is not None:
                # Calls would wait behind a window. After the last one, `close` waits for the parts.
                await self._continue_upload(
                    table, self._upload, window if self._is_stopping else None
                )

    def _admit(self, table: LogTable) -> _Service:
        copy, head = self.reader.copy, self.reader.head
        assert copy is not None
        assert head is not None
        if self._service is None:
            self._service = _Service(copy.machine, self._wake, can_listen=table.can_listen)
            terms = self._present_terms(copy, head)
            self._report_epoch(terms, head)
            self._terms = terms
        self._service.can_listen = table.can_listen
        while self._joining:
            client = self._joining.pop(0)
            self._service.clients[client] = None
            client.admit(self._present_terms(copy, head))
        return self._service

    def _present_terms(self, copy: StoreCopy, head: Head) -> LinkTerms:
        machine = copy.machine
        return LinkTerms(
            copy.epoch,
            self.reader.losses,
            head.grace_ms / 1000,
            machine.store_id,
            frozenset(epochs.complete_ids(machine)),
            frozenset(epochs.restart_ids(machine)),
        )

    def _report_epoch(self, terms: LinkTerms, head: Head) -> None:
        former = self._terms
        if former is None and self._grace_s and int(1000 * self._grace_s) != head.grace_ms:
            log.warning(
                "failover_grace in the URL is ignored: the store at %s was created with %g s",
                self._name,
                head.grace_ms / 1000,
            )
        if former is not None and not terms.continues(former):
            log.warning(
                "the database of %s has crashed, failed over or been restored, so the store has a "
                "new id; new contenders for locks wait for up to %.0f s",
                self._name,
                head.grace_left_ms / 1000,
            )

    def _interrupt(self) -> None:
        """Drop all admitted clients. They attach again, and resend what is pending."""
        self._reject(list(self._writes), _NOT_APPENDED)
        self._writes.clear()
        self._own.clear()
        self._flush_at = math.inf
        self._end_upload()
        service, self._service = self._service, None
        if service is not None:
            for client in list(service.clients):
                service.forget(client)
                client.drop(None)

    # Waiting.

    def _next_round_at(self, service: _Service, polled_at: float) -> float:
        assert self.reader.copy is not None
        machine = self.reader.copy.machine
        if self._writes or service.reads or service.needs_refresh:
            return -math.inf
        if service.paced and self._notified_slot > machine.slot:
            return -math.inf  # only a round stops listening to the channel of a paced watch
        if not (channels := service.channels):
            return math.inf
        if self._notified_slot > machine.slot:
            return -math.inf
        if service.can_listen:
            # A waiter needs another channel whenever the key directly ahead of it changes.
            if channels is not service.listened and not channels <= service.listened:
                return -math.inf
            due = polled_at + notifications.POLL_S
        else:
            active_at = self._active_at if service.has_plain_watches else None
            waits = service.waits.values()
            due = polled_at + notifications.poll_interval_s(polled_at, active_at, waits)
        # No server expires leases, and a dead holder notifies nobody. Its waiter has to look.
        if machine.leases and self.reader.expires_leases:
            due = min(due, self.reader.clock.local_time(machine.leases.next_expiry_ms))
        return due

    async def _sleep(self, delay_s: float) -> None:
        loop = asyncio.get_running_loop()
        self._wakeup = loop.create_future()
        timer = None if delay_s == math.inf else loop.call_later(max(delay_s, 0.001), self._wake)
        try:
            await self._wakeup
        finally:
            if timer is not None:
                timer.cancel()

    def _wake(self) -> None:
        if self._wakeup is not None and not self._wakeup.done():
            self._wakeup.set_result(None)

    def _on_notification(self, channel: str, slot: int) -> None:
        # No watch may need the channel just now. But a QueueWatch that arrives later is checked
        # against the copy as it is, and relies on this notification to bring the copy up to date.
        if self._service is not None and channel in self._service.listened:
            self._notified_slot = max(self._notified_slot, slot)
            self._wake()

    def _on_lost(self) -> None:
        self._is_lost = True
        self._wake()

    # Rounds.

    async def _round(self, table: LogTable, service: _Service) -> None:
        # Only the reads that are here now may be served after this round. One that arrives while
        # the response is on its way could miss a write that another process has completed since.
        reads, service.reads = service.reads, []
        service.needs_refresh = False
        self._notified_slot = 0
        self._flush_at = math.inf
        reader = self.reader
        service.listened = service.channels
        if writes := self._take_writes():
            await self._append(table, writes, service.listened)
        else:
            await reader.catch_up(table, await reader.exchange(table, None, service.listened))
        # A crash has lost the releases that the flushed log lacks. Behind a pooler, the connection
        # may outlast that crash, so nothing else would make the clients resend them.
        while self._own:
            self._reject(self._own.popitem()[1], _NOT_APPENDED)
        self._begin_upload_if_due()
        if reads or service.channels:
            await reader.expire_leases(table)
        for client, request in reads:
            service.respond(client, request)
        self.problem = None
        self._denials = 0
        self._backoff.reset()

    def _take_writes(self) -> list[_QueuedWrite]:
        taken = []
        size = 0
        while self._writes and size < ENTRY_BYTES:
            taken.append(self._writes.popleft())
            size += taken[-1].size
        # An entry expires with its earliest write. Behind a narrow link, a write that is about to
        # time out does so on its way. A renewal would be rejected with that write, would be resent
        # with it, and so on until the lock is lost. So after one such rejection, renewals go alone.
        renewals = [each for each in taken if each.is_renewal] if self._has_lost_renewal else ()
        if renewals:
            self._writes.extendleft(each for each in reversed(taken) if not each.is_renewal)
            self._has_lost_renewal = False
            return list(renewals)
        return taken

    async def _append(
        self, table: LogTable, queued: list[_QueuedWrite], listen: frozenset[str]
    ) -> None:
        append = self._append_of(queued)
        with self._rejecting_on_failure(queued):
            tail = await self.reader.exchange(table, append, listen)
        if tail.appended and tail.head is not None:
            self._report_flush(tail.head.clock_ms - tail.head.appended_ms)
        self._await_entry(append, queued, tail.appended)
        self._changed_keys = []
        await self.reader.catch_up(table, tail)
        writes = [pending.write for pending in queued]
        if missed := notifications.missed_channels(self._changed_keys, writes, append.channels):
            await table.notify(missed, tail.appended)

    def _report_flush(self, flush_ms: int) -> None:
        if flush_ms >= SLOW_FLUSH_MS and self._service is not None:
            for client in self._service.clients:
                client.send(FlushNotice(flush_ms / 1000))

    def _has_only_releases(self) -> bool:
        # After one such entry comes a round, or a stream of releases would hold back all reads.
        if not self._writes or self._own:
            return False
        assert self.reader.copy is not None
        machine = self.reader.copy.machine
        return all(machine.is_certain_release(pending.write) for pending in self._writes)

    async def _order_releases(self, table: LogTable, service: _Service) -> None:
        queued = self._take_writes()
        append = self._append_of(queued)
        with self._rejecting_on_failure(queued):
            slot = await table.append(append)
        self._await_entry(append, queued, slot)
        # A round must follow at once if an epoch change is due, or this process waits for the lock.
        is_urgent = not slot or not service.channels.isdisjoint(append.channels)
        self._flush_at = clock.now() + (0 if is_urgent else RELEASE_DELAY_S)
        for client, write, _ in queued if slot else ():
            client.send(messages.ReleaseOrdered(write.session, write.first, len(write.commands)))

    def _append_of(self, queued: list[_QueuedWrite]) -> Append:
        reader = self.reader
        assert reader.copy is not None
        writes = [pending.write for pending in queued]
        keys = notifications.expected_keys(writes, reader.copy.machine.leases)
        channels = frozenset(notifications.channels_of_keys(keys))
        # The database rejects a request that was delayed past the deadline of one of its writes.
        # The caller has stopped waiting by then, and the store may have forgotten the session.
        latest_ms = int(1000 * (clock.now() + FRAME_TTL_S))
        deadline_ms = reader.clock.database_ms(
            min(pending.expires_ms or latest_ms for pending in writes)
        )
        return reader.append_of(writes, deadline_ms=deadline_ms, channels=channels)

    @contextlib.contextmanager
    def _rejecting_on_failure(self, queued: list[_QueuedWrite]) -> Iterator[None]:
        try:
            yield
        except AppendFailed as failure:
            is_final = failure.error.code is Code.STORE_FULL
            self._reject(queued, failure.error if is_final else _NOT_APPENDED)
            raise

    def _await_entry(self, append: Append, queued: list[_QueuedWrite], slot: int) -> None:
        # An entry is recognized by its bytes, not by its slot. If a crash loses a release, another
        # process's entry gets that slot, and its results must not be taken for the release's.
        if slot:
            self._own[append.entry] = queued
        else:
            self._has_lost_renewal |= any(each.is_renewal for each in queued)
            self._reject(queued, _NOT_APPENDED)

    def _reject(self, queued: list[_QueuedWrite], error: Any) -> None:
        for client, write, _ in queued:
            client.send(messages.ErrorResponse.of(write, error))

    def _notify_watchers(self) -> None:
        if self._service is not None:
            self._service.watchers.notify()

    def _on_entry(self, entry: bytes, outcomes: Outcomes, revision_before: int) -> None:
        if (queued := self._own.pop(entry, None)) is None:
            return
        self._notify_watchers()  # the changes precede the response, as on a replica
        copy, head = self.reader.copy, self.reader.head
        assert copy is not None
        assert head is not None
        machine = copy.machine
        history = machine.keyspace.history
        self._changed_keys = [change[0] for change in history.after(revision_before)]
        self._is_snapshot_due |= snapshots.is_chosen(
            head, machine.slot, len(entry), machine.used_bytes
        )
        for (client, write, _), outcome in zip(queued, outcomes, strict=True):
            if isinstance(outcome, RequestFailed):
                client.send(messages.ErrorResponse.of(write, outcome))
            else:
                results = _with_grace(write, outcome, head.grace_left_ms)
                client.send(messages.Written(write.session, write.first, results))

    # Snapshots.

    def _begin_upload_if_due(self) -> None:
        is_due, self._is_snapshot_due = self._is_snapshot_due, False
        if is_due and self._upload is None:
            copy = self.reader.copy
            assert copy is not None
            self._upload = snapshots.SnapshotUpload(copy.machine, copy.chain, copy.epoch)

    async def _continue_upload(
        self, table: LogTable, upload: snapshots.SnapshotUpload, window: TransferWindow | None
    ) -> None:
        if not await upload.write_next(table, window):
            self._end_upload()
            # A slow flush may hold the head row for too long. The snapshot then stays due.
            with contextlib.suppress(TablesLocked):
                await upload.publish(table)

    def _end_upload(self) -> None:
        if self._upload is not None:
            self._upload.close()
            self._upload = None


def _with_grace(
    write: messages.Write, results: list[messages.Result], grace_ms: int
) -> list[messages.Result]:
    """Tell each put that joins a queue what is left of the grace period, in its `ttl_ms`."""
    if not grace_ms:
        return results
    return [
        msgspec.structs.replace(result, ttl_ms=grace_ms)
        if isinstance(command, messages.Put) and command.sequential and type(result) is WriteResult
        else result
        for command, result in zip(write.commands, results, strict=True)
    ]
