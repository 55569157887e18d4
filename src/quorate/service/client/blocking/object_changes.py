"""The changes of a replicated object, for the blocking client."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Iterator
from typing import Self

from quorate.service.api.errors import Unavailable
from quorate.service.api.values import Duration, optional_seconds
from quorate.service.client.async_object_changes import AsyncObjectChanges, T
from quorate.service.client.blocking.loop_thread import LoopThread
from quorate.service.recipes.replicated.object_change import ObjectChange


class ObjectChanges(Iterator[ObjectChange[T]]):
    """The state of a replicated object and then its changes, for a `for` loop, `next` or `poll`.

    Created by `Replicated.changes`.

    The stream starts when the first change is requested. It stops on `close`, at the end of a
    `with` block, or when it is garbage-collected. Only one thread at a time may read it. No change
    is lost if a wait is interrupted, for example by Ctrl-C.

    Example:
        >>> with client.replicated("bank", Bank).changes() as changes:
        ...     print(next(changes).state)
        ...     print(changes.poll(0.01))
        Bank(balances={})
        None
    """

    def __init__(self, loop: LoopThread, changes: AsyncObjectChanges[T]) -> None:
        self._loop = loop
        self._async = changes
        self._unread: ObjectChange[T] | None = None  # kept here in case the reader is interrupted

    def poll(self, timeout: Duration | None) -> ObjectChange[T] | None:
        """Wait for the next change, with a timeout.

        Args:
            timeout: Seconds to wait. None waits until there is a change or the stream is closed.

        Returns:
            The change, or None if the wait timed out or the stream is closed.

        Raises:
            RequestFailed: As described for `Replicated.changes`.
        """
        self._loop.call(self._fetch(optional_seconds(timeout)))
        change, self._unread = self._unread, None
        return change

    def close(self) -> None:
        """Stop the stream. Any thread may call this, which ends the reading thread's loop."""
        with contextlib.suppress(Unavailable):  # the client was closed
            self._loop.call(self._async.aclose())

    def __next__(self) -> ObjectChange[T]:
        if (change := self.poll(None)) is None:
            raise StopIteration
        return change

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    async def _fetch(self, timeout_s: float | None) -> None:
        if self._unread is None:
            with contextlib.suppress(TimeoutError, StopAsyncIteration):
                async with asyncio.timeout(timeout_s):
                    self._unread = await anext(self._async)
