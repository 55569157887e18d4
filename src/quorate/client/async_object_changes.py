"""The changes of a replicated object, for the asyncio client."""

from collections.abc import AsyncIterator
from typing import Self

from quorate.recipes.keys.transaction import reject_object_read
from quorate.recipes.objects.object_change import ObjectChange
lazy from quorate.recipes.objects.change_feed import ChangeFeed
lazy from quorate.recipes.objects.object_copy import ObjectCopy
lazy from quorate.recipes.state_machines.handle import CopyHandle


class AsyncObjectChanges[T](AsyncIterator[ObjectChange[T]]):
    """The state of a replicated object and then its changes, for an `async for` loop or `anext`.

    Created by `AsyncReplicated.changes`.

    The stream starts when the first change is requested. It stops on `aclose`, at the end of an
    `async with` block, or when it is garbage-collected. Only one task at a time may read it. No
    change is lost if a wait is cancelled, for example by `asyncio.timeout`.

    Example:
        >>> async with client.replicated("bank", Bank).changes() as changes:
        ...     print((await anext(changes)).state)
        Bank(balances={})
    """

    def __init__(self, handle: CopyHandle[ObjectCopy]) -> None:
        self._new_feed = ChangeFeed
        self._handle = handle
        self._feed: ChangeFeed | None = None
        self._is_closed = False

    async def __anext__(self) -> ObjectChange[T]:
        reject_object_read(self._handle.log.core)
        copy = None if self._is_closed else await self._copy()
        if copy is None or self._is_closed:
            raise StopAsyncIteration
        if self._feed is None or self._feed.copy is not copy:
            self._feed = self._new_feed(copy, has_gap=self._feed is not None)
        if (change := await self._feed.next()) is None:
            raise StopAsyncIteration
        return change

    async def _copy(self) -> ObjectCopy:
        # A stream ends with its object, even if the handle follows the name to a new object.
        if self._feed is not None and self._feed.copy.follower.is_deleted:
            return self._feed.copy
        return await self._handle.loaded()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        """Stop the stream. This ends the loop of a task that is reading it."""
        self._is_closed = True
        if self._feed is not None:
            self._feed.close()
