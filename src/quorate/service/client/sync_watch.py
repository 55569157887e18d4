"""The watch of the blocking client."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Iterator
from typing import Self

from quorate.errors import UsageError
from quorate.service.api.errors import Unavailable
from quorate.service.api.items import Change
from quorate.service.api.values import Duration, optional_seconds
from quorate.service.client.loop_thread import LoopThread
from quorate.service.client.rpc.watch import AsyncChangeStream


class ChangeStream(Iterator[Change]):
    """The changes of a watch, for a `for` loop, `next` or `poll`.

    Created by `Client.watch`.

    The watch begins when the first change is asked for. It ends with `close`, at the end of a
    `with` block, or when the stream is garbage-collected. One thread at a time may read it. No
    change is lost if a wait is interrupted, for example by Ctrl-C or a timeout of gevent.

    Example:
        >>> with client.watch("config/") as changes:
        ...     print(next(changes).is_snapshot)
        ...     print(changes.poll(0.01))
        True
        None
    """

    def __init__(self, loop: LoopThread, stream: AsyncChangeStream) -> None:
        self._loop = loop
        self._stream = stream
        self._unread: Change | None = None  # kept here in case the reader is interrupted
        self._revision: int | None = None
        self._store_id = 0
        self._is_closed = False

    @property
    def revision(self) -> int | None:
        """The revision up to which all changes have been read; None until that is known.

        A `poll` that finds nothing advances it, too. So it is the best `since` for a later watch.
        """
        return self._revision

    @property
    def store_id(self) -> int:
        """The id of the store to which `revision` refers; 0 until that is known."""
        return self._store_id

    def poll(self, timeout: Duration | None) -> Change | None:
        """Wait for the next change, but not forever.

        Args:
            timeout: Seconds to wait. None waits until there is a change or the stream is closed.

        Returns:
            The change, or None if none came in time or the stream was closed meanwhile.

        Raises:
            UsageError: If the stream is closed.
            RequestFailed: As described for `Client.watch`.
        """
        if self._is_closed:
            raise UsageError("this watch is closed: begin a new one")
        self._revision, self._store_id = self._loop.call(self._fetch(optional_seconds(timeout)))
        change = self._unread
        self._unread = None
        return change

    def close(self) -> None:
        """End the watch. Any thread may call this, and so end the loop of the one that reads."""
        self._is_closed = True
        with contextlib.suppress(Unavailable):  # the client was closed
            self._loop.call(self._stream.aclose())

    def __next__(self) -> Change:
        if self._is_closed or (change := self.poll(None)) is None:
            raise StopIteration
        return change

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    async def _fetch(self, timeout_s: float | None) -> tuple[int | None, int]:
        """Wait for an unread change. Returns the position of the stream after it."""
        if self._unread is None:
            with contextlib.suppress(TimeoutError, StopAsyncIteration):
                async with asyncio.timeout(timeout_s):
                    self._unread = await anext(self._stream)
        return self._stream.revision, self._stream.store_id
