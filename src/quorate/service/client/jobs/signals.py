"""The handlers by which SIGTERM and Ctrl-C ask a worker to stop."""

from __future__ import annotations

import asyncio
import functools
import signal
from collections.abc import Callable
from typing import Any, Self

from quorate._util.fork import this_process


class StopSignals:
    """Calls a function for each SIGTERM and SIGINT during a `with` block.

    Handlers are installed only in the main thread, and never replace a program's own handler.

    Attributes:
        received: The latest signal, or None.
        main_task: The task of `asyncio.run`, if the block is within such a call.
    """

    def __init__(self, on_signal: Callable[[], object]) -> None:
        self.received: int | None = None
        self.main_task: asyncio.Task[Any] | None = None
        self._on_signal = on_signal
        self._process = this_process()
        self._replaced: dict[int, Any] = {}

    def __enter__(self) -> Self:
        self.main_task = _main_task_of(signal.getsignal(signal.SIGINT))
        for number in (signal.SIGTERM, signal.SIGINT):
            handler = signal.getsignal(number)
            if handler in (signal.SIG_DFL, signal.default_int_handler) or _main_task_of(handler):
                self._replaced[number] = handler
                try:
                    signal.signal(number, self._handle)
                except ValueError:  # this is not the main thread
                    break
        return self

    def __exit__(self, *_: object) -> None:
        for number, handler in self._replaced.items():
            if signal.getsignal(number) == self._handle:  # the program may have replaced ours
                signal.signal(number, handler)

    def _handle(self, number: int, _frame: object) -> None:
        if self._process.is_current:
            self.received = number
            self._on_signal()
        else:  # a job's forked child, as in a multiprocessing pool, must still end
            self.__exit__()
            signal.raise_signal(number)


def _main_task_of(handler: object) -> asyncio.Task[Any] | None:
    """The task that a handler cancels, if it is the one that `asyncio.run` installs for Ctrl-C."""
    if isinstance(handler, functools.partial) and isinstance(
        getattr(handler.func, "__self__", None), asyncio.Runner
    ):
        return handler.keywords.get("main_task")
    return None
