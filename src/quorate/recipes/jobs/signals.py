"""The handlers by which SIGTERM and Ctrl-C ask a worker to stop."""

import asyncio
import functools
import math
import signal
import threading
from collections.abc import Callable
from typing import Any, Self

from quorate._platform.signals import STOP_SIGNALS
from quorate._util import clock
from quorate._util.fork import register_at_fork

REPEAT_S = 0.25
"""The same signal counts only once within this time."""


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
        self._received_at = -math.inf
        self._on_signal = on_signal
        self._replaced: dict[int, Any] = {}

    def __enter__(self) -> Self:
        self.main_task = _main_task_of(signal.getsignal(signal.SIGINT))
        _active.append(self)
        for number in STOP_SIGNALS:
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
        if self in _active:  # not in a forked child, which has exited all blocks already
            _active.remove(self)

    def _handle(self, number: int, _frame: object) -> None:
        # GNU timeout signals its child and then its whole process group, so a worker receives one
        # request to stop twice. Counting both would end the grace period as soon as it began.
        now = clock.now()
        if number == self.received and now < self._received_at + REPEAT_S:
            return
        self.received = number
        self._received_at = now
        self._on_signal()


# A job's forked child, such as a worker of a multiprocessing pool, must not keep these handlers:
# `terminate()` would not end it, and the job would wait for it forever while holding its lock.
# Restoring them in the child is not enough. Python discards the signals that a child has caught
# before its fork hooks run, so a `terminate()` directly after `start()` would be lost. The signals
# are therefore blocked during the fork, and stay pending until the original handlers are back.
_active: list[StopSignals] = []
_forking = threading.local()  # `mask` is the signal mask of the thread before its fork


def _block_signals() -> None:
    _forking.mask = signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS) if _active else None


def _unblock_signals() -> None:
    if (mask := getattr(_forking, "mask", None)) is not None:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def _restore_handlers() -> None:
    try:
        while _active:
            _active[-1].__exit__()
    finally:
        _unblock_signals()


register_at_fork(
    before=_block_signals, after_in_parent=_unblock_signals, after_in_child=_restore_handlers
)


def _main_task_of(handler: object) -> asyncio.Task[Any] | None:
    """The task that a handler cancels, if it is the one that `asyncio.run` installs for Ctrl-C."""
    if isinstance(handler, functools.partial) and isinstance(
        getattr(handler.func, "__self__", None), asyncio.Runner
    ):
        return handler.keywords.get("main_task")
    return None
