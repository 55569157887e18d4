"""Concurrent attempts to connect, of which the first to succeed is used.

An attempt that is slow keeps running while the next one starts. If it were cancelled instead, a
client could never connect over a link on which each attempt is slow.

Source: RFC 8305 (Happy Eyeballs), section 5. asyncio and aiohappyeyeballs race only TCP
connections, whereas these attempts may include TLS, a login and a relay.
"""

import asyncio
from collections.abc import Callable, Coroutine, Hashable
from typing import Any

from quorate._util.tasks import spawn_detached

STAGGER_S = 0.25
"""For how long an attempt runs alone before the next one starts, as RFC 8305 recommends."""


class Attempts[Connection]:
    """At most one attempt for each destination. An attempt that fails returns None.

    Args:
        discard: Closes a connection that was made, but will not be used.
    """

    def __init__(self, discard: Callable[[Connection], object]) -> None:
        self._discard = discard
        self._tasks: dict[Hashable, asyncio.Task[Connection | None]] = {}
        self._cancelled: list[asyncio.Task[Connection | None]] = []
        self._wait_ended: asyncio.Future[Any] | None = None

    def __contains__(self, destination: Hashable) -> bool:
        return destination in self._tasks

    def __len__(self) -> int:
        return len(self._tasks)

    def start(self, destination: Hashable, attempt: Coroutine[Any, Any, Connection | None]) -> None:
        """Start an attempt. It counts as running until `wait` has seen its end."""
        assert destination not in self._tasks
        self._tasks[destination] = spawn_detached(attempt)

    async def wait(self, timeout_s: float | None) -> Connection | None:
        """Wait until any attempt ends. Returns its connection or None, or raises its error."""
        if self._tasks and not any(task.done() for task in self._tasks.values()):
            self._wait_ended = asyncio.get_running_loop().create_future()
            awaited = self._wait_ended, *self._tasks.values()
            await asyncio.wait(awaited, timeout=timeout_s, return_when=asyncio.FIRST_COMPLETED)
        for destination, task in list(self._tasks.items()):
            if task.done():
                del self._tasks[destination]
                if not task.cancelled() and (connection := task.result()) is not None:
                    return connection
        return None

    def end_wait(self) -> None:
        """Let a `wait` that is in progress return at once. The attempts keep running."""
        if self._wait_ended is not None:
            self._wait_ended.cancel()

    def cancel(self) -> None:
        """Cancel the attempts, and discard the connections that `wait` has not returned."""
        self._cancelled = [task for task in self._cancelled if not task.done()]
        while self._tasks:
            _, task = self._tasks.popitem()
            task.add_done_callback(self._discard_result)
            task.cancel()
            self._cancelled.append(task)

    async def close(self) -> None:
        """Cancel the attempts, and wait until no task is left."""
        self.cancel()
        await asyncio.gather(*self._cancelled, return_exceptions=True)

    def _discard_result(self, task: asyncio.Task[Connection | None]) -> None:
        if not (task.cancelled() or task.exception()) and (connection := task.result()) is not None:
            self._discard(connection)
