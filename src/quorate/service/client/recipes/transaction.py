"""Optimistic transactions: all reads are checked again when the writes are sent.

Source: Kung and Robinson, On optimistic methods for concurrency control, TODS 1981.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextvars import ContextVar
from typing import Any, TypeVar
from weakref import WeakValueDictionary

from quorate.errors import InvalidType, UsageError
from quorate.service.api.errors import OutcomeUnknown, ServiceError, Unavailable
from quorate.service.api.values import apply_update, as_bytes, decode_or, encode, seconds
from quorate.service.client.core import ClientCore

T = TypeVar("T")
Sender = Callable[[Coroutine[Any, Any, Any]], Awaitable[Any]]
"""Runs a request to the store. A blocking client passes it on to the thread of its event loop."""

_enclosing: ContextVar[tuple[tuple[_Attempt, asyncio.Lock], ...]] = ContextVar(
    "enclosing transactions", default=()
)
"""The transactions that enclose the current call, innermost first. The lock of each lets functions
that it calls concurrently run one after the other, so that they see each other's changes."""


class AsyncTransaction:
    """The reads and writes of one call of an atomic function.

    Created by `AsyncClient.atomic`, which passes it as the function's first argument.

    Writes are collected, and take effect together when the function returns. Text and bytes are
    stored as they are, other values as JSON.

    Example:
        >>> @client.atomic
        ... async def rename(t, old, new):
        ...     t.put(new, await t.get(old, ""))
        ...     t.delete(old)
        >>> revision = await client.put("color", "green")
        >>> await rename("color", "colour")
        >>> [(item.key, item.value) for item in await client.range()]
        [(b'colour', b'green')]
    """

    def __init__(self, attempt: _Attempt) -> None:
        self._attempt = attempt

    async def get(self, key: str | bytes, default: T) -> T:
        """Read a key, including what this transaction has written to it.

        Args:
            key: The key.
            default: The result if the key does not exist. Its type is the type of the result; with
                None, an existing value is returned as bytes.

        Returns:
            The decoded value, or a copy of `default`.

        Raises:
            msgspec.ValidationError: If the value does not have the type of `default`.
            Unavailable: If no leader can be reached.
            UsageError: If the atomic function has already returned.
        """
        raw = await self._attempt.read(self._key(key))
        if default is None and raw != encode(None):
            return raw  # type: ignore[return-value]
        return decode_or(raw, default)

    def put(self, key: str | bytes, value: Any) -> None:
        """Set a key when the transaction commits.

        Args:
            key: The key.
            value: Text, bytes, or anything that can be encoded as JSON.

        Raises:
            InvalidType: If the value cannot be encoded.
            UsageError: If the atomic function has already returned.
        """
        self._attempt.writes[self._key(key)] = encode(value)

    def delete(self, key: str | bytes) -> None:
        """Delete a key, if it exists, when the transaction commits.

        Args:
            key: The key.

        Raises:
            UsageError: If the atomic function has already returned.
        """
        self._attempt.writes[self._key(key)] = None

    def _key(self, key: str | bytes) -> bytes:
        if self._attempt.has_ended:
            raise UsageError("this transaction has ended: its function must await what uses it")
        return as_bytes(key)


class _Attempt:
    """The read set and the write set of one try at a transaction."""

    def __init__(self, store: ClientCore, send: Sender) -> None:
        self.store = store
        self.has_ended = False
        self.revisions: dict[bytes, int] = {}  # of the keys that were read; 0 if absent
        self.writes: dict[bytes, bytes | None] = {}  # None deletes
        self._values: dict[bytes, bytes | None] = {}
        self._store_id = 0
        self._send = send

    def is_open_on(self, store: ClientCore) -> bool:
        return self.store is store and not self.has_ended

    async def read(self, key: bytes) -> bytes | None:
        if key not in self.writes and key not in self._values:
            item = await self._send(self.store.get(key))
            self._store_id = self._store_id or self.store.store_id
            if key not in self._values:  # another task may have read it meanwhile
                self._values[key] = None if item is None else item.value
                self.revisions[key] = 0 if item is None else item.mod_revision
        return self.writes[key] if key in self.writes else self._values[key]

    async def call(self, function: Callable[[AsyncTransaction], Awaitable[T]]) -> T:
        """Call a function as part of this transaction. Its writes are dropped if it raises."""
        earlier_writes = self.writes.copy()
        token = _enclosing.set(((self, asyncio.Lock()), *_enclosing.get()))
        try:
            return await function(AsyncTransaction(self))
        except BaseException:
            self.writes = earlier_writes
            raise
        finally:
            _enclosing.reset(token)

    async def commit(self) -> bool:
        """Send the writes. Returns False, without effect, if a key that was read has changed."""
        return await self._end_with(self.writes)

    async def reads_were_consistent(self) -> bool:
        """End without writing. Returns whether all reads came from one state of the store."""
        self.has_ended = True
        return len(self.revisions) < 2 or await self._end_with({})

    async def _end_with(self, writes: dict[bytes, bytes | None]) -> bool:
        self.has_ended = True
        try:
            return bool(await self._send(self.store.commit(self.revisions, writes, self._store_id)))
        except OutcomeUnknown as error:
            if writes:
                raise
            raise Unavailable(str(error)) from None  # as with a read: there was nothing to write


async def run_atomically(
    store: ClientCore,
    function: Callable[[AsyncTransaction], Awaitable[T]],
    send: Sender = lambda request: request,
) -> T:
    """Call a function until no key that it reads changes while it runs. Returns its result."""
    for outer, turn in _enclosing.get():
        if outer.is_open_on(store):
            async with turn:
                if not outer.has_ended:  # it may have ended meanwhile
                    return await outer.call(function)
    while True:
        attempt = _Attempt(store, send)
        try:
            result = await attempt.call(function)
        except ServiceError:
            raise
        except Exception:
            if await attempt.reads_were_consistent():
                raise  # the error is the function's own
        else:
            if await attempt.commit():
                return result
        finally:
            attempt.has_ended = True  # also for tasks that the function has left running


def writable_key(store: ClientCore, key: str | bytes) -> bytes:
    """The key of a write outside of transactions, as bytes.

    Raises UsageError within an atomic function that has read the key: the write would make the
    function run again, forever.
    """
    raw = as_bytes(key)
    for attempt, _ in _enclosing.get():
        if attempt.is_open_on(store) and raw in attempt.revisions:
            advice = "must change it through its transaction, as in t.put(…)"
            raise UsageError(f"an atomic function that has read {key!r:.99} {advice}")
    return raw


class Updater:
    """Read-modify-write of single keys.

    Tasks whose first attempt meets a conflict take turns. If hundreds of them just retried, as the
    tasks of different clients do, nearly all of their requests would be in vain.
    """

    def __init__(self, store: ClientCore) -> None:
        self._store = store
        self._turns = WeakValueDictionary[tuple[asyncio.AbstractEventLoop, bytes], asyncio.Lock]()

    async def update(
        self, key: str | bytes, function: Callable[[T], T], default: T, timeout: float | None
    ) -> T:
        """Replace a value by what `function` returns for it, and return that."""
        store = self._store

        async def attempt() -> tuple[T, bool]:
            item = await store.get(as_bytes(key), timeout)
            old = None if item is None else item.value
            value, new = apply_update(old, function, default)
            result = await store.compare_and_set(writable_key(store, key), old, new, timeout)
            return value, result.succeeded

        value, succeeded = await attempt()
        if not succeeded:
            async with self._turn(as_bytes(key), timeout or store.timeout):
                while not succeeded:
                    value, succeeded = await attempt()
        return value

    @contextlib.asynccontextmanager
    async def _turn(self, key: bytes, timeout: float) -> AsyncIterator[None]:
        """Wait for a turn, but at most `timeout` seconds: the tasks ahead may get no answer."""
        lock = self._turns.setdefault((asyncio.get_running_loop(), key), asyncio.Lock())
        async with contextlib.AsyncExitStack() as stack:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(seconds(timeout)):
                    await stack.enter_async_context(lock)
            yield


def require_async(description: str, function: object) -> None:
    """Raise TypeError for a blocking function, which would hold up the whole event loop."""
    if inspect.isfunction(function) and not inspect.iscoroutinefunction(inspect.unwrap(function)):
        advice = "with `await asyncio.to_thread(…)` for blocking calls"
        raise InvalidType(f"{description} must be `async def`, {advice}")
