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

WAITING_MAX, WAITING_BYTES_MAX = 100_000, 64 << 20
"""The most unread changes, and bytes in them, before a watch begins again with all items."""


class Watch:
    """One watch: its unread changes, the store that they are from, and the latest revision. It
    fails unless a replica answers by `deadline`."""

    def __init__(self, id: int, start: bytes, end: bytes, since: int = -1, of: int = 0) -> None:
        self.id, self._start, self._end = id, start, end
        self.deadline = math.inf
        self.resumes = False  # whether earlier changes may still be on their way
        self._since, self._of, self.store = since, of, 0
        self.changes: deque[Change] = deque()
        self._bytes = 0  # of the values in them
        self._items: list[Item] = []  # of a reset that comes in several messages
        self._news = asyncio.Event()
        self._error: Exception | None = None

    def request(self) -> messages.Watch:
        """The request that resumes the watch from here."""
        self._items.clear()
        self.resumes = True
        return messages.Watch(self.id, self._start, self._end, self._since, self.store or self._of)

    def take(self, message: messages.Changes) -> bool:
        """Take changes. Returns whether too many are unread, so that the watch must begin again."""
        self.store, self.deadline = message.store_id, math.inf
        if message.reset:
            self._since = -1
            self.changes.clear()
            self._bytes = 0
            self._items += (Item(key, *item) for key, item, _ in message.events)
            if message.more:
                return False
            self.changes.append(Change(b"", None, message.revision, tuple(self._items)))
            self._items.clear()
        elif self._since < 0:
            return False  # sent before the watch began again: all items will follow
        else:
            for key, item, revision in message.events:
                if revision > self._since:
                    self.changes.append(Change(key, _item(key, item), revision))
                    self._bytes += len(item[0]) if item else 0
        self.resumes = message.more
        self._since = max(self._since, message.revision)
        self._news.set()
        if len(self.changes) <= WAITING_MAX and self._bytes <= WAITING_BYTES_MAX:
            return False
        self._since = -1
        return True

    def expire(self, now: float, why: str) -> None:
        """End the watch if its deadline has passed."""
        if self.deadline <= now:
            self.fail(Unavailable(why))

    def fail(self, error: Exception) -> None:
        """End the watch with an error."""
        self._error = error
        self._news.set()

    async def next(self) -> Change:
        """The next change."""
        while not self.changes:
            if self._error is not None:
                raise self._error
            self._news.clear()
            await self._news.wait()
        change = self.changes.popleft()
        self._bytes -= len(change.item.value) if change.item else 0
        return change


class Changes(AsyncGenerator[Change, None]):
    """The changes of a watch, which begins when the first one is awaited. Unlike a generator, it
    can be used again after a wait was cancelled, for example by a timeout. `store` is the number of
    the store that the latest change is from; 0 before the first."""

    def __init__(self, begin: Callable[[], Watch], end: Callable[[Watch], None]) -> None:
        self._begin, self._end = begin, end
        self._watch: Watch | None = None
        self._ended = False
        self.store = 0

    async def asend(self, _: None) -> Change:
        """The next change."""
        if self._ended:
            raise StopAsyncIteration
        if self._watch is None:
            self._watch, self._loop = self._begin(), asyncio.get_running_loop()
        elif self._loop is not asyncio.get_running_loop():
            advice = "begin a new one here, with `since` as the revision of the latest change"
            raise Unavailable(f"this watch belongs to another event loop: {advice}")
        watch = self._watch
        try:
            change = await watch.next()
            self.store = watch.store  # which may go on meanwhile to what is yet to be told
            return change
        except RequestFailed:
            if watch is self._watch and not watch.store:  # no replica has answered: begin anew
                self._end(watch)
                self._watch = None
            raise

    async def athrow(self, error: Any, *_: Any) -> Change:
        """End the watch, as `aclose` does."""
        if self._watch is not None and not self._ended:
            self._end(self._watch)
            self._watch.fail(StopAsyncIteration())  # another task may wait for a change
        self._ended = True
        raise error

    def __del__(self) -> None:
        if self._watch is not None and not self._ended:
            with contextlib.suppress(RuntimeError):  # the event loop has ended
                self._loop.call_soon_threadsafe(self._end, self._watch)


def _item(key: bytes, item: Any) -> Item | None:
    return None if item is None else Item(key, *item)
