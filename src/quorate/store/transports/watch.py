"""Watches, which deliver whole revisions in order and resume without a gap after a reconnect."""

import asyncio
import contextlib
import math
from bisect import bisect_right
from collections import deque
from collections.abc import AsyncGenerator, Callable, Iterable, Iterator
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple, Self

import msgspec

from quorate.store.api import messages
from quorate.store.api.errors import Code, RequestFailed, ServiceError, Unavailable
from quorate.store.api.items import Change, Item, KeyEvent
from quorate.store.api.messages import NO_REVISION
from quorate.store.transports.start_wait import StartWait

UNREAD_BYTES_MAX = 64 << 20
"""A watch is suspended while its unread changes use more memory than this."""
EVENT_BYTES = 500
"""The approximate memory of an event, excluding its key and values."""

_revision_of = itemgetter(2)


class WatchSpec(msgspec.Struct, frozen=True):
    """What to watch: the keys from `start` up to, but not including, `end` (b"": no end).

    Attributes:
        since: The revision after which to begin; NO_REVISION to begin with a snapshot.
        store_id: The store to which `since` refers; 0 for any.
        previous: Whether events include the items that they replace.
        resync: Whether to continue from a new snapshot if the changes have been compacted.
            Otherwise the watch raises Compacted.
        permits: If not 0, the watch is a `messages.QueueWatch`.
        lazy_snapshots: Whether the events of a snapshot are an iterator, which can be read once.
    """

    start: bytes
    end: bytes
    since: int = NO_REVISION
    store_id: int = 0
    previous: bool = False
    resync: bool = True
    permits: int = 0
    lazy_snapshots: bool = False


class Position(NamedTuple):
    """A point in the history of a store."""

    revision: int
    store_id: int


class LinkProgress:
    """The position that the watches on one link have reached, unless they are catching up."""

    position = Position(NO_REVISION, 0)


class WatchBuffer:
    """The unread changes of one watch, and the revision from which it resumes.

    Attributes:
        id: The number that identifies the watch in messages.
        spec: What is watched.
        changes: The unread changes.
        is_established: Whether a replica has responded to the watch.
        deadline: When the watch fails unless it is established, on the event loop's clock.
        waits_for_start: What extends the deadline while the store is starting.
        is_catching_up: Whether earlier changes may still be in flight.
        is_paced: Whether the store may hold back changes; see `messages.Pace`.
        resume: Set while the watch is suspended, and called once all changes have been read.
        translate: Applied to each event as it arrives, if the client has a namespace.
    """

    def __init__(self, id: int, spec: WatchSpec) -> None:
        self.id = id
        self.spec = spec
        self.changes: deque[Change] = deque()
        self.is_established = False
        self.deadline = math.inf
        self.waits_for_start = StartWait.NOTHING
        self.is_catching_up = True
        self.is_paced = False
        self.resume: Callable[[WatchBuffer], None] | None = None
        self.translate: Callable[[KeyEvent], KeyEvent] | None = None
        self._position = Position(spec.since, spec.store_id)
        self._progress = LinkProgress()
        self._sizes: deque[int] = deque()  # the memory of each of the `changes`
        self._unread_bytes = 0
        self._fragments: list[messages.WatchEvent] = []  # of a revision or snapshot
        self._wakeup = asyncio.Event()
        self._error: Exception | None = None

    @property
    def position(self) -> Position:
        """The point up to which all changes have arrived."""
        # A Progress message covers all watches on the link, except those with a backlog. Suppose
        # that this watch has received revisions up to 10 of a backlog that runs to 50, and
        # Progress(50) arrives. If we adopted 50 and the link then broke, the watch would resume
        # after 50 and silently skip revisions 11 to 50.
        reported = self._progress.position
        if self.is_catching_up or reported.revision <= self._position.revision:
            return self._position
        return reported

    @property
    def is_full(self) -> bool:
        """Whether the unread changes exceed the limit. A single change may have any size."""
        return self._unread_bytes > UNREAD_BYTES_MAX and len(self.changes) > 1

    def interrupt(self) -> None:
        """Freeze the position and discard incomplete revisions, before a new request is sent."""
        self._position = self.position
        self.is_catching_up = True
        self._fragments = []
        self.is_paced = False

    def request(self, progress: LinkProgress, *, snapshot: bool = False) -> messages.Watch:
        """Return the request that resumes the watch from its position, or from a new snapshot."""
        self.interrupt()
        self._progress = progress
        spec = self.spec
        since, store_id = (NO_REVISION, 0) if snapshot else self._position
        if spec.permits:
            return messages.QueueWatch(
                self.id, spec.start, spec.end, since, store_id, permits=spec.permits
            )
        return messages.Watch(self.id, spec.start, spec.end, since, store_id, spec.previous)

    def take(self, message: messages.Changes) -> None:
        """Add a page of events. The reader sees only complete revisions and snapshots."""
        events = self._fragments
        events += message.events
        if message.is_snapshot:
            if message.more:
                return
            self._fragments = []
            self._append(message.revision, events, message, is_lazy=self.spec.lazy_snapshots)
        elif complete := bisect_right(events, message.revision, key=_revision_of):
            self._fragments = events[complete:]
            for revision, group in groupby(events[:complete], _revision_of):
                self._append(revision, list(group), message, is_lazy=False)
        self._position = Position(message.revision, message.store_id)
        self.is_established = True
        # A backlog may end before the revision of a Progress that has overtaken it.
        self.is_catching_up = message.more or message.revision < self._progress.position.revision

    def _append(
        self,
        revision: int,
        received: list[messages.WatchEvent],
        page: messages.Changes,
        *,
        is_lazy: bool,
    ) -> None:
        """Add the change of a revision that a page has completed."""
        size = 0
        for key, stored, _, replaced in received:
            size += EVENT_BYTES + len(key)
            if stored:
                size += len(stored[0])
            if replaced:
                size += len(replaced[0])
        # The garbage collector soon ignores the plain tuples of a message, but never a NamedTuple.
        # So the events of a lazy snapshot are created only while they are being read.
        created = self._key_events(received)
        events = created if is_lazy else tuple(created)
        # The constructor of a NamedTuple is a Python function, which is slow for every event.
        change = tuple.__new__(Change, (revision, events, page.is_snapshot, page.store_id))
        self.changes.append(change)
        self._sizes.append(size)
        self._unread_bytes += size
        self._wakeup.set()

    def _key_events(self, received: list[messages.WatchEvent]) -> Iterator[KeyEvent]:
        """Yield the events as a reader gets them."""
        new, translate = tuple.__new__, self.translate
        for key, stored, _, replaced in received:
            item = previous = None
            if stored:
                value, created, modified, version, lease = stored
                item = new(Item, (key, value, created, modified, version, lease))
            if replaced:
                previous = Item(key, *replaced)
            event = new(KeyEvent, (key, item, previous))
            yield event if translate is None else translate(event)

    def fail(self, error: Exception) -> None:
        """Make `next` raise `error` once all buffered changes have been read."""
        self._error = error
        self._wakeup.set()

    async def next(self) -> Change:
        """Wait for the next change."""
        while not self.changes:
            if self._error is not None:
                raise self._error
            self._wakeup.clear()
            await self._wakeup.wait()
        return self.pop(1)[0]

    def pop(self, count: int) -> list[Change]:
        """Remove and return the first `count` of the unread changes, without waiting."""
        changes = []
        for _ in range(count):
            changes.append(self.changes.popleft())
            self._unread_bytes -= self._sizes.popleft()
        if self.resume is not None and not self.changes:
            self.resume(self)
        return changes


class WatchTable:
    """The watches of one client on one event loop. An idle watch uses no processor time.

    Args:
        ids: The source of ids for requests.
        send: Sends a message to the leader, if there is a link.
    """

    def __init__(self, ids: Iterator[int], send: Callable[[Any], None]) -> None:
        self._ids = ids
        self._send = send
        self._watches: dict[int, WatchBuffer] = {}
        self._unestablished: dict[WatchBuffer, None] = {}
        self._progress = LinkProgress()

    def __bool__(self) -> bool:
        return bool(self._watches)

    @property
    def unestablished(self) -> Iterable[WatchBuffer]:
        """The watches that await their first response."""
        return self._unestablished

    def begin(self, spec: WatchSpec) -> WatchBuffer:
        """Begin a watch, which is resumed on each new link."""
        watch = WatchBuffer(next(self._ids), spec)
        self._watches[watch.id] = watch
        if not spec.permits:  # a QueueWatch gets no response until it ends
            self._unestablished[watch] = None
        self._send(watch.request(self._progress))
        return watch

    def end(self, watch: WatchBuffer) -> None:
        """End a watch, unless it has ended or belongs to another table."""
        if self._watches.get(watch.id) is watch:
            del self._watches[watch.id]
            self._unestablished.pop(watch, None)
            watch.interrupt()
            watch.resume = None
            self._send(messages.Unwatch(watch.id))

    def pace(self, watch: WatchBuffer, *, is_paced: bool) -> None:
        """Begin or end the pacing of a watch, and request the changes that were held back."""
        # The store may not know a watch yet that is catching up, and would ignore the request.
        if self._watches.get(watch.id) is watch and (watch.is_paced or not watch.is_catching_up):
            watch.is_paced = is_paced
            self._send(messages.Pace(watch.id, is_paced))

    def on_connected(self) -> None:
        """Resume the watches on a new link."""
        self._progress = LinkProgress()
        for watch in self._watches.values():
            if watch.resume is None:
                self._send(watch.request(self._progress))

    def on_changes(self, message: messages.Changes) -> None:
        """Pass a page to its watch, and suspend the watch if its reader has fallen far behind."""
        watch = self._watches.get(message.id)
        if watch is None:
            return
        self._unestablished.pop(watch, None)
        watch.take(message)
        if watch.spec.permits:  # the replica has ended the watch
            del self._watches[watch.id]
        elif watch.is_full:
            self.end(watch)
            watch.id = next(self._ids)  # pages for the old id may still be in flight
            watch.resume = self._resume
            self._watches[watch.id] = watch

    def _resume(self, watch: WatchBuffer) -> None:
        watch.resume = None
        self._send(watch.request(self._progress))

    def on_progress(self, message: messages.Progress) -> None:
        """Advance all watches that are not catching up."""
        self._progress.position = Position(message.revision, message.store_id)

    def on_error(self, response: messages.ErrorResponse) -> None:
        """End a watch with the replica's error, or restart it from a snapshot."""
        watch = self._watches.get(response.id)
        if watch is None:
            return
        if response.code is Code.COMPACTED and watch.spec.resync:
            self._send(watch.request(self._progress, snapshot=True))
        else:
            self.end(watch)
            watch.fail(response.error())

    def expire(self, now: float, why: str, failure: Callable[[str], ServiceError]) -> None:
        """Fail the watches that were not established by their deadline."""
        for watch in [watch for watch in self._unestablished if watch.deadline <= now]:
            self.end(watch)
            watch.fail(failure(why))

    def fail_all(self, why: str) -> None:
        """Fail every watch, because the client is closed."""
        for watch in self._watches.values():
            watch.fail(Unavailable(why))


class AsyncChangeStream(AsyncGenerator[Change]):
    """The changes of a watch, for `async for` or `anext`.

    Created by `AsyncClient.watch`.

    The watch begins when the first change is awaited, and ends with `aclose`, at the end of an
    `async with` block, or when the stream is garbage-collected. Unlike a generator, the stream
    remains usable after a wait was cancelled, for example by a timeout.

    Example:
        >>> async with client.watch("config/") as changes:
        ...     print((await anext(changes)).is_snapshot)
        True
        >>> [change async for change in changes]
        []
    """

    def __init__(
        self,
        begin: Callable[[], WatchBuffer],
        end: Callable[[WatchBuffer], None],
        observe: Callable[[Change], None] | None = None,
    ) -> None:
        self._observe = observe
        self._begin = begin
        self._end = end
        self._watch: WatchBuffer | None = None
        self._last_read = Position(NO_REVISION, 0)
        self._is_closed = False

    @property
    def revision(self) -> int | None:
        """The revision up to which all changes have been read; None until that is known.

        This also advances when only other keys change, so it is the best `since` for a later watch.
        """
        revision = self._position().revision
        return None if revision == NO_REVISION else revision

    @property
    def store_id(self) -> int:
        """The id of the store to which `revision` refers; 0 until that is known."""
        return self._position().store_id

    def _position(self) -> Position:
        watch = self._watch
        if watch is None or not watch.is_established or watch.changes:
            return self._last_read
        return watch.position

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    # The base class builds `__anext__` on `asend`, and `aclose` on `athrow`.

    async def asend(self, _: None) -> Change:
        if self._is_closed:
            raise StopAsyncIteration
        if self._watch is None:
            self._watch = self._begin()
            self._loop = asyncio.get_running_loop()
        elif self._loop is not asyncio.get_running_loop():
            raise Unavailable(
                "a watch must be read on the event loop that started it; start a new watch here, "
                "with since= the revision of the last change"
            )
        watch = self._watch
        try:
            change = await watch.next()
        except RequestFailed:
            if (
                watch is self._watch and not watch.is_established
            ):  # the next call starts a new watch
                self._end(watch)
                self._watch = None
            raise
        self._last_read = Position(change.revision, change.store_id)
        if self._observe is not None:
            self._observe(change)
        return change

    async def athrow(self, error: Any, *_: Any) -> Change:
        if self._watch is not None and not self._is_closed:
            self._end(self._watch)
            self._watch.fail(StopAsyncIteration())  # another task may wait for a change
        self._is_closed = True
        raise error

    def __del__(self) -> None:
        if self._watch is not None and not self._is_closed:
            with contextlib.suppress(RuntimeError):  # the event loop has ended
                self._loop.call_soon_threadsafe(self._end, self._watch)
