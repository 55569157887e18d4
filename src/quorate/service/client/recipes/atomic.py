"""Optimistic transactions: all reads are checked again when the writes are sent.

Source: Kung and Robinson, On optimistic methods for concurrency control, TODS 1981.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncIterator, Awaitable, Callable
from contextvars import ContextVar
from typing import Any, TypeVar
from weakref import WeakValueDictionary

from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import OutcomeUnknown, ServiceError, Unavailable
from quorate.service.api.values import as_bytes, encode, seconds, value_or
from quorate.service.client.rpc.dispatcher import Dispatcher

T = TypeVar("T")
_running: ContextVar[tuple[tuple[Transaction, asyncio.Lock], ...]]
_running = ContextVar("running", default=())
"""The transactions that enclose the current call, innermost first. The lock of each lets functions
that it calls concurrently run one after the other, so that they see each other's changes."""


class Transaction:
    """What an `atomic` function reads and writes."""

    def __init__(self, client: Dispatcher) -> None:
        self._client, self._store, self._ended = client, 0, False
        self._read: dict[bytes, int] = {}
        self._values: dict[bytes, bytes | None] = {}
        self._writes: dict[bytes, bytes | None] = {}  # None: to be deleted

    def _named(self, key: str | bytes) -> bytes:
        """A key as bytes. Raises UsageError after the transaction has ended."""
        if self._ended:
            raise UsageError("this transaction has ended: its function must await what uses it")
        return as_bytes(key)

    async def get(self, key: str | bytes, default: T) -> T:
        """The value at `key`, or `default` if there is no such key. The value has the type of
        `default`; if that is None, it is bytes."""
        name = self._named(key)
        if name not in self._writes and name not in self._values:
            item = await self._client.read(messages.Get(name))
            self._store = self._store or self._client.store
            if name not in self._values:  # another task may have read it meanwhile
                value, revision = (None, 0) if item is None else (item[0], item[2])
                self._values[name], self._read[name] = value, revision
        value = (self._writes if name in self._writes else self._values)[name]
        if default is None and value != encode(None):
            return value  # type: ignore[return-value]
        return value_or(value, default)

    def put(self, key: str | bytes, value: Any) -> None:
        """Set `key` to `value`."""
        self._writes[self._named(key)] = encode(value)

    def delete(self, key: str | bytes) -> None:
        """Remove `key`."""
        self._writes[self._named(key)] = None

    async def commit(self, writes: bool = True) -> bool:
        """Send the writes. Returns False, without effect, if a key that was read has changed."""
        self._ended = True
        asked = [
            messages.Delete(key) if raw is None else messages.Put(key, raw)
            for key, raw in (self._writes.items() if writes else ())
        ]
        if not writes and len(self._read) < 2:
            return True  # a single read is always consistent
        change = messages.Transaction(list(self._read.items()), asked, self._store)
        try:
            return (await self._client.write(change)).succeeded
        except OutcomeUnknown as error:
            if asked:
                raise
            raise Unavailable(str(error)) from None  # as with a read: there was nothing to write

    async def run(self, function: Callable[[Transaction], Awaitable[T]]) -> T:
        """Call a function as part of this transaction. Its writes are dropped if it raises."""
        earlier = self._writes.copy()
        outside = _running.set(((self, asyncio.Lock()), *_running.get()))
        try:
            return await function(self)
        except BaseException:
            self._writes = earlier
            raise
        finally:
            _running.reset(outside)


def key_of(client: Dispatcher, key: str | bytes) -> bytes:
    """The key of a write outside of transactions, as bytes. Raises UsageError within an atomic
    function that has read the key: the function would be called again and again."""
    name = as_bytes(key)
    for transaction, _ in _running.get():
        if transaction._client is client and name in transaction._read and not transaction._ended:
            advice = "must change it through its transaction, as in t.put(…)"
            raise UsageError(f"an atomic function that has read {key!r:.99} {advice}")
    return name


class Turns:
    """Lets the tasks of a client that update the same key take turns. If hundreds of them just
    retried, as tasks of different clients do, nearly all of their requests would be in vain."""

    def __init__(self) -> None:
        self._locks = WeakValueDictionary[tuple[Any, bytes], asyncio.Lock]()

    @contextlib.asynccontextmanager
    async def turn(self, key: bytes, timeout: float) -> AsyncIterator[None]:
        """Wait for a turn, but at most `timeout` seconds: the tasks ahead may get no answer."""
        lock = self._locks.setdefault((asyncio.get_running_loop(), key), asyncio.Lock())
        async with contextlib.AsyncExitStack() as held:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(seconds(timeout)):
                    await held.enter_async_context(lock)
            yield


async def atomically(client: Dispatcher, function: Callable[[Transaction], Awaitable[T]]) -> T:
    """Call a function until no key that it reads changes while it runs. Returns its result."""
    for transaction, turn in _running.get():
        if transaction._client is client and not transaction._ended:
            async with turn:
                if not transaction._ended:  # it may have ended meanwhile
                    return await transaction.run(function)
    while True:
        transaction = Transaction(client)
        try:
            result = await transaction.run(function)
        except ServiceError:
            raise
        except Exception:
            if await transaction.commit(writes=False):
                raise  # inconsistent reads were not the cause
        else:
            if await transaction.commit():
                return result
        finally:
            transaction._ended = True  # also for tasks that the function has left running
