"""Ends a command when a function in the user's own file does not return."""

from __future__ import annotations

import contextlib
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from types import FrameType

from quorate.errors import UsageError

LOOK_S = 5.0  # of processor time, or of waiting


def own_files() -> set[str | None]:
    """The user's own files that are loaded: the names of their modules are paths."""
    return {
        getattr(module, "__file__", None) for name, module in [*sys.modules.items()] if ":" in name
    }


class _Endless(BaseException):
    """Leaves a call that does not end. It is not an Exception, so that no handler catches it."""


def watch() -> None:
    """From now on, end a call of the user's own code that is still running at three checks in a
    row, whether it computes or waits."""
    if not hasattr(signal, "setitimer"):  # as on Windows
        return
    for timer, number in (
        (signal.ITIMER_VIRTUAL, signal.SIGVTALRM),
        (signal.ITIMER_REAL, signal.SIGALRM),
    ):
        signal.signal(number, _looking(idle=number == signal.SIGALRM))
        signal.setitimer(timer, LOOK_S, LOOK_S)


def _looking(idle: bool) -> Callable[[int, FrameType | None], None]:
    """The signal handler that checks where the user's own code is. With `idle`, it counts only
    checks between which the process did hardly anything: a busy machine may slow down a call."""
    seen: list[FrameType | None] = [None, None]
    worked_s = time.process_time()

    def look(_: int, frame: FrameType | None) -> None:
        nonlocal worked_s
        files, call, place = own_files(), None, ""
        earlier_s, worked_s = worked_s, time.process_time()
        if idle and worked_s - earlier_s > LOOK_S / 20:
            frame = None
        while frame is not None:
            code = frame.f_code
            if code.co_filename in files and code.co_name != "<module>":
                call = frame  # the outermost
                place = place or f"{code.co_filename}, line {frame.f_lineno}, in {code.co_name}"
            frame = frame.f_back
        if call is not None and call is seen[0] is seen[1]:
            raise _Endless(f"a call has not ended after {2 * LOOK_S:g} s in {place}")
        seen[:] = call, seen[0]

    return look


@contextlib.contextmanager
def watched() -> Iterator[None]:
    """Raise UsageError if a call of the user's own code does not end, here or in a worker process
    that has called `watch`."""
    if threading.current_thread() is not threading.main_thread() or sys.platform == "win32":
        yield  # only the main thread gets signals
        return
    handlers = {number: signal.getsignal(number) for number in (signal.SIGVTALRM, signal.SIGALRM)}
    watch()
    try:
        yield
    except _Endless as endless:
        raise UsageError(str(endless)) from None
    finally:
        for timer in (signal.ITIMER_VIRTUAL, signal.ITIMER_REAL):
            signal.setitimer(timer, 0)
        for number, handler in handlers.items():
            signal.signal(number, handler)
