"""Ends a command when a function in the user's own file does not return."""

import contextlib
import signal
import sys
import threading
import time
from collections.abc import Iterator
from types import FrameType

from quorate.errors import UsageError

INTERVAL_S = 5.0
"""The time between two samples: CPU time for one timer, and real time for the other."""


def user_files() -> set[str | None]:
    """Return the paths of the user's files that have been loaded.

    Their modules are the only ones with a colon in the name.
    """
    return {
        getattr(module, "__file__", None) for name, module in [*sys.modules.items()] if ":" in name
    }


class _Hang(BaseException):
    """Unwinds a call that hangs. It is not an Exception, so that the call does not catch it."""


class _Sampler:
    """A signal handler that raises _Hang if it finds the same call three times in a row.

    With `idle_only`, a sample counts only if the process has done hardly anything since the last
    one: a call that computes may just be slow because the machine is busy.
    """

    def __init__(self, interval_s: float, *, idle_only: bool) -> None:
        self._interval_s = interval_s
        self._idle_only = idle_only
        self._processor_s = time.process_time()
        self._last_calls: tuple[FrameType | None, FrameType | None] = (None, None)

    def __call__(self, _signal: int, frame: FrameType | None) -> None:
        used_s = time.process_time() - self._processor_s
        self._processor_s += used_s
        is_busy = used_s > self._interval_s / 20
        frames = [] if self._idle_only and is_busy else _user_frames(frame)
        call = frames[-1] if frames else None
        if call is not None and all(call is earlier for earlier in self._last_calls):
            code = frames[0].f_code
            where = f"{code.co_filename}, line {frames[0].f_lineno}, in {code.co_name}"
            raise _Hang(f"call timed out after {2 * self._interval_s:g} s in {where}")
        self._last_calls = (call, self._last_calls[0])


def _user_frames(frame: FrameType | None) -> list[FrameType]:
    """Return the frames of the user's functions on a stack, the innermost first."""
    files = user_files()
    frames = []
    while frame is not None:
        if frame.f_code.co_filename in files and frame.f_code.co_name != "<module>":
            frames.append(frame)
        frame = frame.f_back
    return frames


def watch(interval_s: float | None = None) -> None:
    """Start timers that interrupt any call of the user's code that computes or waits too long."""
    if not hasattr(signal, "setitimer"):  # as on Windows
        return
    interval_s = interval_s or INTERVAL_S
    signal.signal(signal.SIGVTALRM, _Sampler(interval_s, idle_only=False))
    signal.setitimer(signal.ITIMER_VIRTUAL, interval_s, interval_s)
    signal.signal(signal.SIGALRM, _Sampler(interval_s, idle_only=True))
    signal.setitimer(signal.ITIMER_REAL, interval_s, interval_s)


@contextlib.contextmanager
def detect_hangs(interval_s: float | None = None) -> Iterator[None]:
    """Raise UsageError if the user's code hangs, here or in a worker that has called `watch`."""
    if threading.current_thread() is not threading.main_thread() or not hasattr(signal, "SIGALRM"):
        yield  # only the main thread gets signals
        return

    handlers = {number: signal.getsignal(number) for number in (signal.SIGVTALRM, signal.SIGALRM)}
    watch(interval_s)
    try:
        yield
    except _Hang as hang:
        # The notes say where the call was made: in which seed, or for which event.
        raise UsageError("; ".join([str(hang), *getattr(hang, "__notes__", ())])) from None
    finally:
        for timer in (signal.ITIMER_VIRTUAL, signal.ITIMER_REAL):
            signal.setitimer(timer, 0)
        for number, handler in handlers.items():
            signal.signal(number, handler)
