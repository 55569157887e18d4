"""Lets the callers of one client that conflict on a key retry one after the other.

If n callers all retried at once, only one would succeed in each round, and n changes would cost
about n²/2 attempts. A queue only saves work: each commit still checks its own reads.
"""

import asyncio
import contextlib
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any, Self
from weakref import WeakValueDictionary

from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import ServiceError, Unavailable
from quorate.store.api.values import Duration


class _Queue(OrderedDict[asyncio.Event, None]):
    """The event of each caller, which is set when that caller is first."""

    served_at = 0.0
    """When a caller last left with a response from the store, on the event loop's clock."""

    def remove(self, turn: asyncio.Event) -> None:
        self.pop(turn, None)
        if self:
            next(iter(self)).set()


_queues = WeakValueDictionary[tuple[asyncio.AbstractEventLoop, ClientCore, bytes], _Queue]()


class QueuePlace:
    """The place of one call of `update` or of an atomic function, during an `async with` block.

    A call is in at most one queue. `send` runs a coroutine on the client's event loop.
    """

    def __init__(
        self,
        core: ClientCore,
        timeout: Duration | None,
        send: Callable[[Coroutine[Any, Any, None]], Awaitable[Any]],
    ) -> None:
        self._core = core
        self._timeout = timeout
        self._send = send
        self._key: bytes | None = None
        self._entry: tuple[_Queue, asyncio.Event] | None = None

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, _class: object, error: BaseException | None, _: object) -> None:
        if self._key is not None:
            has_failed = isinstance(error, ServiceError) or not isinstance(error, Exception | None)
            # Another thread may have closed the client just after the write succeeded. Unavailable
            # would then tell the caller that nothing was written.
            with contextlib.suppress(Unavailable):
                await self._send(self._leave(was_served=not has_failed))

    async def wait(self, key: bytes) -> None:
        """Wait to be first in the queue of a key, and stay there. Raises Unavailable."""
        is_same, self._key = key == self._key, key
        await self._send(self._wait(key, is_same))

    async def _wait(self, key: bytes, is_same: bool) -> None:
        if is_same and self._entry is not None and self._entry[1] in self._entry[0]:
            return
        await self._leave(was_served=False)
        loop, timeout_s = asyncio.get_running_loop(), self._core.timeout_s(self._timeout)
        self._entry = _queues.setdefault((loop, self._core, key), _Queue()), asyncio.Event()
        queue, turn = self._entry
        queue[turn] = None
        # A long queue takes longer than any timeout, so only the time in which it stands still
        # counts. If all callers gave up together, they would again conflict with each other.
        since = loop.time()
        while not turn.is_set() and (first := next(iter(queue))) is not turn:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout_at(since + timeout_s):
                    await turn.wait()
                return
            if queue.served_at > since:
                since = queue.served_at
                continue
            # In an outage, this raises. Otherwise, the last of n callers would wait for n timeouts.
            await self._core.get(key, self._timeout)
            # The store responds, so the first caller's function is slow, or waits for this caller.
            queue.remove(first)
            since = loop.time()

    async def _leave(self, *, was_served: bool) -> None:
        if self._entry is not None:
            queue, turn = self._entry
            if was_served:
                queue.served_at = asyncio.get_running_loop().time()
            queue.remove(turn)
