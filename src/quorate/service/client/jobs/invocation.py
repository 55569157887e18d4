"""Calls a user's function: a coroutine in its own task, a blocking function in a thread."""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import inspect
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager

from quorate._util import greenlets
from quorate._util.threads import THREADS

Wrapper = Callable[[], AbstractContextManager[object]]


class JobInvocation:
    """Starts a function, and reports when it has finished executing.

    Attributes:
        task: Finishes with the function. Its result is the function's exception, or None. A
            separate task is used because some libraries leave a task cancelled after a timeout.
        is_in_thread: Whether the function is running in a thread, where it cannot be cancelled.
    """

    def __init__(
        self, function: Callable[..., object], args: Sequence[object], wrappers: Sequence[Wrapper]
    ) -> None:
        self._function = function
        self._args = args
        self._wrappers = wrappers
        self.is_in_thread = False
        self.task = asyncio.create_task(self._run())

    @property
    def error(self) -> BaseException | None:
        """The exception with which the function has ended, if any."""
        return asyncio.CancelledError() if self.task.cancelled() else self.task.result()

    def cancel(self) -> bool:
        """Cancel the function if it is a running coroutine. Returns whether it was cancelled."""
        return not self.is_in_thread and self.task.cancel()

    async def _run(self) -> BaseException | None:
        result: object
        try:
            if inspect.iscoroutinefunction(self._function):
                result = self._function(*self._args)
            else:
                result = await self._run_in_thread()
            if inspect.isawaitable(result):  # a plain `def` may be a decorator around a coroutine
                await result
        except Exception as error:
            return error
        return None

    async def _run_in_thread(self) -> object:
        # A daemon thread: the interpreter would wait for any other before `atexit` can stop it.
        context = contextvars.copy_context()
        ended = asyncio.get_running_loop().run_in_executor(THREADS, context.run, self._call_wrapped)
        self.is_in_thread = True
        try:
            return await ended
        finally:
            self.is_in_thread = ended.cancelled()  # as when the event loop ends before the thread

    def _call_wrapped(self) -> object:
        try:
            with contextlib.ExitStack() as stack:
                for wrapper in self._wrappers:
                    stack.enter_context(wrapper())
                return self._function(*self._args)
        except (SystemExit, KeyboardInterrupt, StopIteration) as error:
            if greenlets.is_patched() and not isinstance(error, StopIteration):
                greenlets.pass_to_main(error)
            # The first two would end the event loop, and a future cannot carry the third.
            raise RuntimeError(f"the function raised {error!r}") from error


def accepts(function: Callable[..., object], count: int) -> bool:
    """Whether `function` can be called with `count` positional arguments."""
    try:
        inspect.signature(function).bind(*[None] * count)
    except TypeError:
        return False
    return True


def describe(error: BaseException) -> str:
    """Format an exception for a run record."""
    return f"{type(error).__name__}: {error}".removesuffix(": ")
