"""Background tasks that belong to an object, and the event loop that they need."""

import asyncio
import contextlib
from collections.abc import Coroutine, Iterator
from contextvars import Context
from typing import Any
from weakref import WeakSet

from quorate.errors import UsageError

_given_up = WeakSet[asyncio.Task[Any]]()


class TaskSet:
    """The running tasks of one owner. The event loop itself holds tasks only weakly."""

    def __init__(self) -> None:
        self._tasks: set[asyncio.Task[None]] = set()

    def __len__(self) -> int:
        return len(self._tasks)

    def __iter__(self) -> Iterator[asyncio.Task[None]]:
        return iter(self._tasks)

    def spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Run a coroutine in the background, and return its task."""
        task = asyncio.get_running_loop().create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def join(self) -> None:
        """Wait until all tasks have ended."""
        while self._tasks:
            await asyncio.wait(self._tasks)

    def cancel_soon(self) -> None:
        """Cancel all tasks, without waiting for them."""
        for task in self._tasks:
            task.cancel()

    async def cancel(self) -> None:
        """Cancel all tasks, and wait until they have ended."""
        self.cancel_soon()
        await asyncio.gather(*self._tasks, return_exceptions=True)


def allow_collection[T](task: asyncio.Task[T]) -> asyncio.Task[T]:
    """Let a pending task be garbage-collected without a warning, and return the task.

    This is for the tasks of a client, which a program may drop without closing it.
    """
    task._log_destroy_pending = False  # type: ignore[attr-defined]
    return task


def is_cancelled_with_caller(task: asyncio.Future[Any]) -> bool:
    """Return whether both a task and the calling task are being cancelled, as at a loop's end.

    The first task alone does not show that, because an `asyncio.timeout` within it cancels it too.
    """
    if not (isinstance(task, asyncio.Task) and task.cancelling()):
        return False
    caller = asyncio.current_task()
    return caller is not None and caller.cancelling() > 0


def give_up_on(task: asyncio.Task[Any]) -> None:
    """Cancel a task that runs the user's code, which may ignore that and never end."""
    _given_up.add(allow_collection(task))
    task.cancel()


async def cancel_other_tasks() -> None:
    """Cancel the other tasks of the event loop, and wait for those that were not given up."""
    others = asyncio.all_tasks() - {asyncio.current_task()}
    for task in others:
        task.cancel()
    await asyncio.gather(*(it for it in others if it not in _given_up), return_exceptions=True)


def spawn_detached[T](work: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
    """Start a background task of a client, which must not keep that client alive.

    The task has an empty context, because the caller's context variables may refer to the client.
    """
    return allow_collection(Context().run(asyncio.create_task, work))


async def first_of(*waits: Coroutine[Any, Any, object]) -> None:
    """Wait until the first of several coroutines finishes, and cancel the others."""
    tasks = [asyncio.create_task(wait) for wait in waits]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
    for task in done:
        task.result()


async def wait_for_event(event: asyncio.Event, timeout_s: float | None) -> bool:
    """Wait until an event is set, but no longer than a timeout. Returns whether it is set."""
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(timeout_s):
            await event.wait()
    return event.is_set()


def require_asyncio() -> None:
    """Raise UsageError unless an event loop of asyncio is running in this thread."""
    if asyncio._get_running_loop() is None:
        raise UsageError(
            "no asyncio event loop is running; under trio, use quorate.Client and call it "
            "with `await trio.to_thread.run_sync(…)`, with a lock's whole block in one call"
        ) from None
