"""The copy of an object in one process, for as long as the client's connection is open."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

from quorate._util.tasks import TaskSet
from quorate.errors import QuorateError, UsageError
from quorate.service.api.errors import Unavailable
from quorate.service.api.values import qualified_name
from quorate.service.recipes.replicated.appender import Appender
from quorate.service.recipes.replicated.definition import ObjectDefinition
from quorate.service.recipes.replicated.follower import ObjectFollower
from quorate.service.recipes.replicated.journal import CallJournal
from quorate.service.recipes.replicated.log import ObjectLog
from quorate.service.recipes.replicated.machine import CallResult
from quorate.service.recipes.replicated.snapshotter import Snapshotter
from quorate.service.recipes.replicated.tentative import TentativeLog


class LocalCopy:
    """Owns the tasks that follow the log, append to it and compact it.

    Attributes:
        follower: The state, and its position in the log.
    """

    def __init__(
        self, log: ObjectLog, definition: ObjectDefinition, directory: Path | None
    ) -> None:
        self._log = log
        self._transport_closed = log.core.when_closed()
        name = qualified_name(log.core.namespace, log.name)
        self._journal = None if directory is None else CallJournal(directory, name)
        self.follower = ObjectFollower(log, definition, self._journal)
        self._appender = Appender(log, self.follower)
        self._snapshotter = Snapshotter(log, self.follower)
        self._is_stopped = False
        self._tasks = TaskSet()
        for worker in (self.follower, self._appender, self._snapshotter):
            self._tasks.spawn(worker.run())
        self._tentative: TentativeLog | None = None
        if self._journal is not None:
            self._tentative = TentativeLog(
                log, definition, self.follower, self._appender, self._journal
            )
            self._tasks.spawn(self._tentative.run())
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

    @property
    def tentative(self) -> TentativeLog:
        """The tentative calls. Raises UsageError without a directory."""
        if self._tentative is None:
            raise UsageError("tentative calls need a directory: pass directory= to replicated()")
        self._snapshotter.has_called = True
        return self._tentative

    def call(self, encoded: bytes) -> Awaitable[CallResult]:
        """Append a call to the log, and return its result once it has been applied."""
        self.follower.check()
        self._snapshotter.has_called = True
        if self._tentative is not None:
            return self._tentative.call_committed(encoded)
        return self._appender.submit(encoded)

    async def catch_up(self) -> None:
        """Wait until the state has all calls that have returned, also this copy's tentative
        ones."""
        if self._tentative is not None:
            await self._tentative.drain()
        await self.follower.catch_up()

    async def read(
        self, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]
    ) -> Any:
        """Apply a function to the state as it is."""
        await self.follower.wait(self.follower.is_readable)
        self.follower.check()
        try:
            return self.follower.machine.read(function, args, kwargs)
        finally:
            if self._tentative is not None:
                await self._tentative.note_committed_read()

    async def wait_until(self, condition: Callable[[Any], Any], timeout: float | None) -> Any:
        """Return the first true result of a condition on the state. Raises TimeoutError."""
        follower = self.follower
        deadline = math.inf if timeout is None else follower.clock() + timeout

        def has_changed() -> bool:
            return (follower.machine, follower.machine.calls) != tested

        while True:
            tested = follower.machine, follower.machine.calls
            if result := await self.read(condition, (), {}):
                return result
            # A read with a directory waits for the disk. If calls arrive during each read, there
            # is always a change to test, and `wait` alone would never look at the deadline.
            if follower.clock() >= deadline or not await follower.wait(has_changed, deadline):
                raise TimeoutError(f"the condition on {self._log} was false for {timeout} seconds")

    async def close(self) -> None:
        """Store a last snapshot if that is useful, and stop."""
        try:
            if (
                self._tentative is not None
                and self.follower.is_loaded
                and self._log.core.is_connected
            ):
                with contextlib.suppress(QuorateError):  # the next run commits them
                    await self._tentative.drain()
            await self._snapshotter.finish()
            if self._journal is not None and not self._is_stopped:
                await self._journal.flush()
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
        if self._journal is not None:
            self._journal.close()
