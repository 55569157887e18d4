"""The copy of an object in one process, for as long as the client's connection is open."""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections.abc import Callable
from typing import Any

from quorate._util.tasks import TaskSet
from quorate.errors import QuorateError
from quorate.service.api.errors import Unavailable
from quorate.service.recipes.replicated.appender import Appender
from quorate.service.recipes.replicated.definition import ObjectDefinition
from quorate.service.recipes.replicated.follower import ObjectFollower
from quorate.service.recipes.replicated.log import ObjectLog
from quorate.service.recipes.replicated.machine import CallResult
from quorate.service.recipes.replicated.snapshotter import Snapshotter


class LocalCopy:
    """Owns the tasks that follow the log, append to it and compact it.

    Attributes:
        follower: The state, and its position in the log.
    """

    def __init__(self, log: ObjectLog, definition: ObjectDefinition) -> None:
        self._log = log
        self._transport_closed = log.core.when_closed()
        self.follower = ObjectFollower(log, definition)
        self._appender = Appender(log, self.follower)
        self._snapshotter = Snapshotter(log, self.follower)
        self._is_stopped = False
        self._tasks = TaskSet()
        for worker in (self.follower, self._appender, self._snapshotter):
            self._tasks.spawn(worker.run())
        self._transport_closed.add_done_callback(self._stop)

    @property
    def is_current(self) -> bool:
        """False after `close`, and in another process, event loop or use of the client."""
        core = self._log.core
        return (
            not (self._is_stopped or core.closed) and core.when_closed() is self._transport_closed
        )

    async def load(self) -> None:
        """Wait until the state is loaded. If that fails, the copy is closed."""
        try:
            await self.follower.wait(lambda: self.follower.is_loaded)
        except Exception:
            self._stop()
            raise

    def call(self, encoded: bytes) -> asyncio.Future[CallResult]:
        """Append a call to the log, and return its result once it has been applied."""
        self.follower.check()
        self._snapshotter.has_called = True
        return self._appender.submit(encoded)

    async def read(
        self, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]
    ) -> Any:
        """Apply a function to the state as it is."""
        await self.follower.wait(self.follower.is_readable)
        self.follower.check()
        return self.follower.machine.read(function, args, kwargs)

    async def wait_until(self, condition: Callable[[Any], Any], timeout: float | None) -> Any:
        """Return the first true result of a condition on the state. Raises TimeoutError."""
        follower = self.follower
        deadline = math.inf if timeout is None else follower.clock() + timeout

        def has_changed() -> bool:
            return (follower.machine, follower.machine.calls) != tested

        while not (result := await self.read(condition, (), {})):
            tested = follower.machine, follower.machine.calls
            if not await follower.wait(has_changed, deadline):
                raise TimeoutError(f"the condition on {self._log} was false for {timeout} seconds")
        return result

    async def close(self) -> None:
        """Store a last snapshot if that is useful, and stop."""
        try:
            await self._snapshotter.finish()
        finally:
            self._stop()
            await self._tasks.cancel()

    def close_soon(self) -> None:
        """Close the copy in the background. Any thread may call this."""

        async def finish() -> None:
            with contextlib.suppress(QuorateError):
                await self._snapshotter.finish()
            self._stop()

        def begin() -> None:
            if not self._is_stopped:
                self._tasks.spawn(finish())

        with contextlib.suppress(RuntimeError):  # the event loop is closed
            self._transport_closed.get_loop().call_soon_threadsafe(begin)

    def _stop(self, _closed: object = None) -> None:
        self._is_stopped = True
        self._transport_closed.remove_done_callback(self._stop)
        closed = Unavailable(f"{self._log} or its client was closed", retryable=False)
        error = self.follower.error or closed
        self._tasks.cancel_soon()
        self._appender.stop(error)
        self.follower.stop(error)
