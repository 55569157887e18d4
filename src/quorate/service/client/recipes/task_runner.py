"""The singletons and scheduled jobs of one client, and the task that runs them."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Awaitable, Callable, Coroutine
from typing import TYPE_CHECKING, Any

from quorate.errors import UsageError
from quorate.service.api.errors import Unavailable
from quorate.service.client.recipes.lock import AsyncLock
from quorate.service.client.recipes.lock_queue import LockSpec
from quorate.service.client.recipes.singleton import Singleton
from quorate.service.client.recipes.store import Store

if TYPE_CHECKING:
    from quorate.service.client.recipes.cron import Schedule
    from quorate.service.client.recipes.wall_clock import WallClock


class TaskRunner:
    """Collects decorated functions, and runs each when it is this process's turn.

    Mistakes are reported when a function is added, not when it is first due, perhaps at night.
    """

    def __init__(self, store: Store) -> None:
        self._store = store
        self._runners: dict[str, Callable[[], Coroutine[Any, Any, None]]] = {}  # by lock name
        self._clock: WallClock | None = None  # shared by all jobs
        self._is_running = False

    @property
    def is_empty(self) -> bool:
        """Whether no function has been added."""
        return not self._runners

    def add_singleton(
        self, name: str, function: Callable[[AsyncLock], Awaitable[None]], ttl: float
    ) -> None:
        """Run `function` while this process holds the lock `name`."""
        _check_function(name, function)
        self._add(name, Singleton(LockSpec(self._store, name, ttl), function).run)

    def add_job(
        self,
        name: str,
        schedule: Schedule,
        function: Callable[..., Awaitable[None]],
        *,
        ttl: float,
        attempts: int,
        catch_up: int,
    ) -> None:
        """Run `function` on a schedule."""
        # Imported here, so that programs without jobs start faster.
        from quorate.service.client.recipes.scheduled_job import Job
        from quorate.service.client.recipes.wall_clock import WallClock

        if self._clock is None:
            self._clock = WallClock(self._store)
        lock = LockSpec(self._store, f"cron/{name}", ttl)
        job = Job(
            name,
            schedule,
            function,
            lock=lock,
            clock=self._clock,
            attempts=attempts,
            catch_up=catch_up,
        )
        _check_function(lock.name, function)
        self._add(lock.name, job.run)

    def _add(self, name: str, runner: Callable[[], Coroutine[Any, Any, None]]) -> None:
        if self._is_running:
            raise UsageError(f"{name!r} would never run: decorate it before `run` begins")
        if name in self._runners:
            raise ValueError(f"there are two functions named {name!r}: rename one of them")
        self._runners[name] = runner

    async def run(self) -> None:
        """Run until cancelled. Raises Unavailable when the client is closed."""
        closed = self._store.when_closed()
        self._is_running = True
        try:
            async with asyncio.TaskGroup() as group:
                tasks = [group.create_task(runner()) for runner in self._runners.values()]
                await asyncio.wait({closed})
                for task in tasks:
                    task.cancel()
        finally:
            self._is_running = False
        raise Unavailable("the client was closed", retryable=False)


def require_async(description: str, function: object) -> None:
    """Raise TypeError for a blocking function, which would hold up the whole event loop."""
    if inspect.isfunction(function) and not inspect.iscoroutinefunction(inspect.unwrap(function)):
        advice = "with `await asyncio.to_thread(…)` for blocking calls"
        raise TypeError(f"{description} must be `async def`, {advice}")


def _check_function(name: str, function: Callable[..., object]) -> None:
    require_async(repr(name), function)
    try:
        inspect.signature(function).bind(None)
    except TypeError as error:
        raise TypeError(f"{name!r} must take one argument, its lock or run: {error}") from None
