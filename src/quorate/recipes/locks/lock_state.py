"""Reads and follows the holder of a lock, and the value that the holder has published."""

from collections.abc import AsyncIterator, Iterable
from typing import Self

import msgspec

from quorate.recipes.locks.holder_tokens import confirmed_id, token_of
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.recipes.locks.queue_entries import Holder, holder_in
from quorate.store.api.items import Change, Item
from quorate.store.api.lock_values import notes_in, published_value
from quorate.store.api.store_ids import fencing_token
from quorate.store.api.values import Duration, optional_seconds, prefix_end
from quorate.store.transports.watch import WatchSpec


class LockState(msgspec.Struct, frozen=True):
    """The holder of a lock at one moment, and the value that this holder has published.

    Attributes:
        holder: The process that holds the lock; None if the lock is free.
        token: The holder's fencing token; 0 if the lock is free, or if the token is unknown because
            the lock was granted before a failover of PostgreSQL or `quorate raise-tokens`.
        value: The published value; None if the lock is free, or its holder has published nothing.
    """

    holder: Holder | None = None
    token: int = 0
    value: bytes | None = None


class AsyncLockChanges(AsyncIterator[LockState]):
    """The current state of a lock and then each new state, for an `async for` loop or `anext`.

    Created by `AsyncLock.changes`.

    The stream starts when the first state is requested. It stops on `aclose`, at the end of an
    `async with` block, or when it is garbage-collected. Only one task at a time may read it. No
    state is lost if a wait is cancelled, for example by `asyncio.timeout`.

    Example:
        >>> async with client.lock("primary").changes() as changes:
        ...     print(await anext(changes))
        LockState(holder=None, token=0, value=None)
    """

    def __init__(self, spec: LockSpec) -> None:
        spec.require_one_holder("changes")
        self._stream = spec.core.change_stream(WatchSpec(spec.prefix, prefix_end(spec.prefix)))
        self._queue: dict[bytes, Item] = {}
        self._state: LockState | None = None
        self._core = spec.core
        self._pending: Change | None = None
        self._lease: int | None = None  # of the holder in the latest state
        self._token = 0  # of that holder

    async def __anext__(self) -> LockState:
        while True:
            # The change is kept until the token is known, because that wait may be cancelled, too.
            change = self._pending
            if change is None:
                change = self._pending = await anext(self._stream)
                self._apply(change)
            state = LockState()
            if (first := _first_of(self._queue.values())) is not None:
                self._token = await self._token_after(change, first)
                state = _state_of(first, self._token)
            self._pending, self._lease = None, first.lease if first else None
            if state != self._state:
                self._state = state
                return state

    def _apply(self, change: Change) -> None:
        if change.is_snapshot:
            self._queue.clear()
        for event in change.events:
            if event.item is None:
                self._queue.pop(event.key, None)
            else:
                self._queue[event.key] = event.item

    async def _token_after(self, change: Change, first: Item) -> int:
        if first.lease == self._lease:
            return notes_in(first.value).token or self._token
        store_id = await confirmed_id(self._core, first, change.store_id, None)
        if change.is_snapshot or not store_id or store_id != change.store_id:
            return token_of(self._core, first, store_id)
        # The lock is being granted now, and its holder has recorded nothing yet.
        return fencing_token(store_id, first.create_revision)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        """Stop the stream. This ends the loop of a task that is reading it."""
        self._pending = None
        await self._stream.aclose()


async def read_state(spec: LockSpec, timeout: Duration | None) -> LockState:
    """Read the current state of a lock."""
    spec.require_one_holder("state")
    head = await spec.core.read_queue(spec.prefix, 1, None, optional_seconds(timeout))
    if (first := _first_of(head.items)) is None:
        return LockState()
    return _state_of(first, token_of(spec.core, first, head.store_id))


def _first_of(queue: Iterable[Item]) -> Item | None:
    return min(queue, key=lambda item: item.create_revision, default=None)


def _state_of(first: Item, token: int) -> LockState:
    return LockState(holder_in(first.value), token, published_value(first.value))
