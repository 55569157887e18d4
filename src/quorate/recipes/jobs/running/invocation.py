"""The boundary around a user's function: a job, a shard, an outbox's handler or `on_failure`.

A coroutine runs in a task of its own, and a blocking function in a thread. Whatever the function
raises becomes a `Failure` there. No exception passes through asyncio, which would end the event
loop on `SystemExit`, close the waiting task on `GeneratorExit`, and hang on `StopIteration`.
"""

import asyncio
import contextlib
import contextvars
import inspect
import threading
from collections.abc import Awaitable, Callable, Iterable, Sequence

from quorate._util import greenlets
from quorate._util.deferred_bodies import finished
from quorate._util.interrupts import is_from_signal_handler
from quorate._util.tasks import give_up_on
from quorate._util.threads import THREADS
from quorate.recipes.jobs.hooks import NO_WRAPPERS, CallWrappers, Wrapper
from quorate.recipes.jobs.running.failure import Failure

AFTER_GRACE_S = 1.5
"""The least time that a cleanup or an `on_failure` gets, even if the grace period has ended. With
the default grace period, a lock is then still released before Docker kills the process."""

_PLACE = "when Quorate calls it"

type _Remainder = tuple[contextlib.ExitStack, Awaitable[object]]


class JobInvocation:
    """Starts a function, and reports when it has finished executing.

    Args:
        function: The function, with its arguments already bound.
        hooks: Entered around the function, in the task or thread that executes it.
        wrappers: Entered around those. They do not see the function's exception.
        on_start: Called first in each thread or task that executes a part of the function.
        on_exit: Called in that thread or task as soon as the function has left the hooks, with
            whether it has raised.

    Attributes:
        ended: Done when the function has ended. Wait for it with `asyncio.wait`.
        failure: What the function has raised, if anything.
        is_in_thread: Whether the function is running in a thread, where it cannot be cancelled.
    """

    def __init__(
        self,
        function: Callable[[], object],
        hooks: Sequence[Wrapper] = (),
        wrappers: CallWrappers = NO_WRAPPERS,
        on_start: Callable[[], object] = bool,
        on_exit: Callable[[bool], object] = bool,
    ) -> None:
        self._loop = asyncio.get_running_loop()
        self.ended: asyncio.Future[None] = self._loop.create_future()
        self.failure: Failure | None = None
        self.is_in_thread = False
        self._function = function
        self._hooks = hooks
        self._wrappers = wrappers
        self._on_start = on_start
        self._on_exit = on_exit
        self._caller = asyncio.current_task()
        self._cancelled_at: float | None = None
        self._has_outcome = False
        self._late_report: list[Callable[[], object]] = []  # a list, because `pop` is atomic
        self._task: asyncio.Task[None] | None = None
        if inspect.iscoroutinefunction(function):
            self._start_task(None, contextvars.copy_context())
        else:
            self._loop.call_soon(self._start_thread)  # the caller may still cancel the call

    @property
    def is_cancelled(self) -> bool:
        """Whether the function has been cancelled, by `cancel` or together with its caller."""
        # After `sys.exit`, `asyncio.run` cancels all tasks. The function's task alone does not show
        # that, because an `asyncio.timeout` within the function cancels it too.
        tasks = self._task, self._caller
        return self._cancelled_at is not None or all(it and it.cancelling() for it in tasks)

    def cancel(self) -> bool:
        """Cancel the function, unless it is in a thread. Returns whether it has been cancelled.

        Only the first call has an effect. A second cancellation would interrupt the cleanup.
        """
        if self._cancelled_at is None:
            if not self.is_cancelled:
                if self.is_in_thread or self._has_outcome:
                    return False
                self._cancel_task()
            self._cancelled_at = self._loop.time()
        return True

    def end_grace(self) -> bool:
        """Like `cancel`, but cancel the cleanup of a function that has already been cancelled."""
        was_cancelled = self.is_cancelled
        if self.cancel() and was_cancelled and not self._has_outcome:
            assert self._cancelled_at is not None
            self._loop.call_at(self._cancelled_at + AFTER_GRACE_S, self._cancel_task)
        return self.is_cancelled

    def give_up(self) -> None:
        """Cancel the function a last time, and let the client close without waiting for it."""
        self._cancelled_at = self._loop.time()
        if self._task is not None:
            give_up_on(self._task)

    def report_late(self, report: Callable[[], object]) -> None:
        """Call `report` when the function has its outcome, even if the event loop has ended."""
        self._late_report[:] = [report]
        if self._has_outcome:
            self._note_outcome()

    def _cancel_task(self) -> None:
        if self._task is not None and not self._has_outcome:
            self._task.cancel()

    def _fail(self, error: BaseException) -> None:
        self._on_exit(True)
        failure = Failure(error)
        if self.failure is None:
            self.failure = failure
        elif not failure.is_cancellation:
            failure.log("cannot clean up after a function that has failed")

    def _note_outcome(self) -> None:
        self._has_outcome = True
        try:
            report = self._late_report.pop()
        except IndexError:
            return
        report()

    def _end(self) -> None:
        del self._function, self._hooks  # they refer to the run; see `Remnant`
        self._note_outcome()
        self.ended.set_result(None)

    # A blocking function.

    def _start_thread(self) -> None:
        if self._cancelled_at is not None:
            self._fail(asyncio.CancelledError())
            return self._end()
        # The context is empty, as in a plain thread. Copies of one context share its mutable
        # values, so one job's Sentry user or decimal precision would appear in all other jobs.
        context = contextvars.Context()
        try:
            # A daemon thread: the interpreter would wait for any other before the jobs can stop.
            thread = self._loop.run_in_executor(THREADS, context.run, self._call_in_thread)
        except RuntimeError as error:  # the process has too many threads
            self._fail(error)
            return self._end()
        self.is_in_thread = True
        thread.add_done_callback(lambda _: self._leave_thread(thread.result(), context))

    def _call_in_thread(self) -> _Remainder | None:
        """Call the function in this thread.

        A plain `def` may be a decorator around a coroutine function. Its work then only begins on
        the event loop, so the awaitable is returned together with the hooks, which stay open.
        """
        remainder = None

        def call() -> None:
            nonlocal remainder
            self._on_start()
            with entered(self._hooks) as stack:
                result = self._function()
                if inspect.isawaitable(result):
                    remainder = stack.pop_all(), result
                else:
                    finished(result, _PLACE)
            if remainder is None:
                self._on_exit(False)

        def call_in_wrappers() -> None:
            with entered(self._wrappers.of_threads):
                call_blocking(call, self._fail)

        call_blocking(call_in_wrappers, self._fail)
        if remainder is None or self.failure is not None:
            self._discard(remainder)
            self._note_outcome()
            return None
        return remainder

    def _leave_thread(self, remainder: _Remainder | None, context: contextvars.Context) -> None:
        self.is_in_thread = False
        if remainder is None:
            return self._end()
        for variable, value in contextvars.copy_context().items():  # as for any coroutine
            if variable not in context:
                context.run(variable.set, value)
        self._start_task(remainder, context)

    def _discard(self, remainder: _Remainder | None) -> None:
        """After a failure, close an awaitable that has not started, and exit its hooks."""
        if remainder is None or self.failure is None:
            return
        (hooks, work), error = remainder, self.failure.error
        if inspect.iscoroutine(work):
            work.close()
        call_blocking(lambda: hooks.__exit__(type(error), error, error.__traceback__), self._fail)

    # A coroutine.

    def _start_task(self, remainder: _Remainder | None, context: contextvars.Context) -> None:
        self._task = self._loop.create_task(self._await(remainder), context=context)
        self._task.add_done_callback(lambda task: self._leave_task(task, remainder))

    async def _await(self, remainder: _Remainder | None) -> None:
        # A task throws the `GeneratorExit` of a future into its outermost coroutine, and only
        # closes the inner ones. So this coroutine must catch the function's exception itself.
        task = asyncio.current_task()
        self._on_start()
        async with contextlib.AsyncExitStack() as wrappers:
            for wrapper in self._wrappers.of_tasks:
                await wrappers.enter_async_context(wrapper())
            try:
                with entered(self._hooks) if remainder is None else remainder[0]:
                    work = self._function() if remainder is None else remainder[1]
                    finished(await work, _PLACE)  # type: ignore[misc]
            except BaseException as error:
                if asyncio._get_running_loop() is None or asyncio.current_task() is not task:
                    raise  # the garbage collector is closing this coroutine
                if _ends_the_program(error):
                    self._cancelled_at = self._loop.time()
                    wrappers.pop_all()  # the program must not wait for them
                    raise
                self._fail(error)
            else:
                self._on_exit(False)
            self._has_outcome = True

    def _leave_task(self, task: asyncio.Task[None], remainder: _Remainder | None) -> None:
        error = None if task.cancelled() else task.exception()
        if isinstance(error, Exception):  # of a wrapper
            self._fail(error)
        elif not self._has_outcome:
            self._fail(asyncio.CancelledError())
        task.get_context().run(self._discard, remainder)
        self._end()


def call_blocking(
    function: Callable[[], object], on_error: Callable[[BaseException], None]
) -> None:
    """Call a function in this thread, and pass whatever it raises to `on_error`."""
    try:
        function()
    except BaseException as error:
        # Under gevent, the program's signal handlers run in whichever greenlet is current.
        if greenlets.is_patched() and isinstance(error, SystemExit | KeyboardInterrupt):
            greenlets.pass_to_main(error)
        on_error(error)


def _ends_the_program(error: BaseException) -> bool:
    """Return whether an exception in a coroutine is a signal that only happened to arrive there.

    Any other `SystemExit` is a failure of the run: argparse and click raise it after an error.
    """
    return threading.current_thread() is threading.main_thread() and (
        isinstance(error, KeyboardInterrupt)
        or (isinstance(error, SystemExit) and is_from_signal_handler(error))
    )


def entered(wrappers: Iterable[Wrapper]) -> contextlib.ExitStack:
    """Enter the context manager of each wrapper, and return the stack that exits them all."""
    with contextlib.ExitStack() as stack:
        for wrapper in wrappers:
            stack.enter_context(wrapper())
        return stack.pop_all()
    raise RuntimeError("a hook failed to start, and an earlier hook suppressed its exception")
