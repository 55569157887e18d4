"""Calls a user's function: a coroutine in its own task, a blocking function in a thread."""

import asyncio
import contextlib
import contextvars
import inspect
import threading
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import AbstractContextManager

from quorate._util import greenlets
from quorate._util.deferred_bodies import finished
from quorate._util.threads import THREADS

Wrapper = Callable[[], AbstractContextManager[object]]

_PLACE = "when Quorate calls it"


class JobInvocation:
    """Starts a function, and reports when it has finished executing.

    Args:
        function: The function, with its arguments already bound.
        wrappers: Entered around the function, in the task or thread that executes it.
        thread_wrappers: Entered around those, but only if the function runs in a thread.
        count_as_holder: Called first in each thread or task that executes a part of the function.

    Attributes:
        task: Finishes with the function. Its result is the function's exception, or None. A
            separate task is used because some libraries leave a task cancelled after a timeout.
        is_in_thread: Whether the function is running in a thread, where it cannot be cancelled.
    """

    def __init__(
        self,
        function: Callable[[], object],
        wrappers: Sequence[Wrapper] = (),
        thread_wrappers: Sequence[Wrapper] = (),
        count_as_holder: Callable[[], object] = bool,
    ) -> None:
        self._count_as_holder = count_as_holder
        self._function = function
        self._wrappers = wrappers
        self._thread_wrappers = thread_wrappers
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
        try:
            if inspect.iscoroutinefunction(self._function):
                self._count_as_holder()
                with entered(self._wrappers):
                    finished(await self._function(), _PLACE)
            else:
                await self._run_in_thread()
        except Exception as error:
            return error
        except asyncio.CancelledError, GeneratorExit:
            raise
        except BaseException as error:
            is_main_thread = threading.current_thread() is threading.main_thread()
            if isinstance(error, KeyboardInterrupt) and is_main_thread:
                raise  # this is the user's Ctrl-C, which only happened to arrive during the job
            return _as_failure(error)
        finally:
            if not self.is_in_thread:
                del self._function, self._wrappers  # they refer to the run; see `Remnant`
        return None

    async def _run_in_thread(self) -> None:
        # The context is empty, as in a plain thread. Copies of one context share its mutable
        # values, so one job's Sentry user or decimal precision would appear in all other jobs.
        context = contextvars.Context()
        # A daemon thread: the interpreter would wait for any other before the jobs can be stopped.
        ended = asyncio.get_running_loop().run_in_executor(THREADS, context.run, self._call_wrapped)
        self.is_in_thread = True
        try:
            remainder = await ended
        finally:
            self.is_in_thread = ended.cancelled()  # as when the event loop ends before the thread
        if remainder is not None:
            for variable, value in contextvars.copy_context().items():  # as for any coroutine
                if variable not in context:
                    context.run(variable.set, value)
            await asyncio.create_task(self._await_within(*remainder), context=context)

    def _call_wrapped(self) -> tuple[contextlib.ExitStack, Awaitable[object]] | None:
        """Call the function in this thread.

        A plain `def` may be a decorator around a coroutine function. Its work then only begins on
        the event loop, so the awaitable is returned together with the wrappers, which stay open.
        """
        self._count_as_holder()
        try:
            with entered(self._thread_wrappers), entered(self._wrappers) as stack:
                result = self._function()
                if inspect.isawaitable(result):
                    return stack.pop_all(), result
                finished(result, _PLACE)
        except (SystemExit, KeyboardInterrupt, StopIteration) as error:
            if greenlets.is_patched() and not isinstance(error, StopIteration):
                greenlets.pass_to_main(error)
            raise _as_failure(error) from error
        return None

    async def _await_within(self, stack: contextlib.ExitStack, work: Awaitable[object]) -> None:
        self._count_as_holder()
        try:
            with stack:
                finished(await work, _PLACE)
        except SystemExit as error:
            raise _as_failure(error) from error


def _as_failure(error: BaseException) -> Exception:
    """Convert an exception that must not reach asyncio into an ordinary failure of the run.

    argparse and click call `sys.exit` after an error. asyncio lets `SystemExit` and
    `KeyboardInterrupt` end the event loop, which would stop all other jobs and lease renewals too.
    A future cannot carry `StopIteration` at all.
    """
    failure = RuntimeError(f"the function raised {error!r}")
    failure.__cause__ = error
    return failure


def entered(wrappers: Iterable[Wrapper]) -> contextlib.ExitStack:
    """Enter the context manager of each wrapper, and return the stack that exits them all."""
    with contextlib.ExitStack() as stack:
        for wrapper in wrappers:
            stack.enter_context(wrapper())
        return stack.pop_all()
    raise RuntimeError("a hook failed to start, and an earlier hook suppressed its exception")


def describe(error: BaseException) -> str:
    """Format an exception for a run record."""
    return f"{type(error).__name__}: {error}".removesuffix(": ")
