"""Watches of keys: changes in order, resumed without a gap after a connection breaks."""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections import deque
from collections.abc import AsyncGenerator, Callable
from typing import Any

from quorate.service.api import messages
from quorate.service.api.errors import RequestFailed, Unavailable
from quorate.service.api.items import Change, Item

NO_REVISION = -1
"""The `since` of a watch that begins with a snapshot of all items."""
WAITING_MAX = 100_000
"""With more unread changes than this, a watch begins again with a snapshot."""
WAITING_BYTES_MAX = 64 << 20
"""The same limit for the bytes in their values."""


class Watch:
    """The unread changes of one watch, and the revision from which it resumes.

    Attributes:
        id: The number by which messages refer to it.
        changes: The unread changes.
        store_id: The store that they are from; 0 until a replica has answered.
        deadline: It fails unless a replica has answered by then, on the event loop's clock.
        is_catching_up: Whether earlier changes may still be on their way.
    """

    def __init__(
        self, id: int, start: bytes, end: bytes, since: int = NO_REVISION, store_id: int = 0
    ) -> None:
        self.id = id
        self.changes: deque[Change] = deque()
        self.store_id = 0
        self.deadline = math.inf
        self.is_catching_up = False
        self._start = start
        self._end = end
        self._since = since
        self._expected_store_id = store_id
        self._unread_bytes = 0
        self._snapshot: list[Item] = []  # it may come in several messages
        self._wakeup = asyncio.Event()
        self._error: Exception | None = None

    def request(self) -> messages.Watch:
        """The request that resumes the watch from here."""
        self._snapshot.clear()
        self.is_catching_up = True
        store_id = self.store_id or self._expected_store_id
        return messages.Watch(self.id, self._start, self._end, self._since, store_id)

    def take(self, message: messages.Changes) -> bool:
        """Take changes. Returns whether too many are unread, so that the watch must begin again."""
        self.store_id = message.store_id
        self.deadline = math.inf
        if message.reset:
            self._since = NO_REVISION
            self.changes.clear()
            self._unread_bytes = 0
            self._snapshot += (Item(key, *item) for key, item, _ in message.events)
            if message.more:
                return False
            self.changes.append(Change(b"", None, message.revision, tuple(self._snapshot)))
            self._snapshot.clear()
        elif self._since == NO_REVISION:
            return False  # sent before the watch began again: a snapshot will follow
        else:
            for key, fields, revision in message.events:
                if revision > self._since:
                    item = None if fields is None else Item(key, *fields)
                    self.changes.append(Change(key, item, revision))
                    self._unread_bytes += len(item.value) if item else 0
        self.is_catching_up = message.more
        self._since = max(self._since, message.revision)
        self._wakeup.set()
        if len(self.changes) <= WAITING_MAX and self._unread_bytes <= WAITING_BYTES_MAX:
            return False
        self._since = NO_REVISION
        return True

    def expire(self, now: float, why: str) -> None:
        """End the watch if its deadline has passed."""
        if self.deadline <= now:
            self.fail(Unavailable(why))

    def fail(self, error: Exception) -> None:
        """Let `next` raise `error` once all changes have been read."""
        self._error = error
        self._wakeup.set()

    async def next(self) -> Change:
        """Wait for the next change."""
        while not self.changes:
            if self._error is not None:
                raise self._error
            self._wakeup.clear()
            await self._wakeup.wait()
        change = self.changes.popleft()
        self._unread_bytes -= len(change.item.value) if change.item else 0
        return change


class ChangeStream(AsyncGenerator[Change, None]):
    """The changes of a watch, for `async for` or `anext`.

    Created by `AsyncClient.watch`.

    The watch begins when the first change is awaited, and ends with `aclose` or when the stream is
    garbage-collected. Unlike a generator, the stream can be used again after a wait was cancelled,
    for example by a timeout.

    Attributes:
        store_id: The id of the store from which the latest change came; 0 before the first.
    """

    def __init__(self, begin: Callable[[], Watch], end: Callable[[Watch], None]) -> None:
        self.store_id = 0
        self._begin = begin
        self._end = end
        self._watch: Watch | None = None
        self._is_closed = False

    # The base class builds `__anext__` on `asend`, and `aclose` on `athrow`.

    async def asend(self, _: None) -> Change:
        if self._is_closed:
            raise StopAsyncIteration
        if self._watch is None:
            self._watch = self._begin()
            self._loop = asyncio.get_running_loop()
        elif self._loop is not asyncio.get_running_loop():
            advice = "begin a new one here, with `since` as the revision of the latest change"
            raise Unavailable(f"this watch belongs to another event loop: {advice}")
        watch = self._watch
        try:
            change = await watch.next()
        except RequestFailed:
            if watch is self._watch and not watch.store_id:  # no replica has answered: begin anew
                self._end(watch)
                self._watch = None
            raise
        self.store_id = watch.store_id  # a copy: the watch may move on to another store meanwhile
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
