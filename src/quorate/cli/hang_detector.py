"""Ends a command when a function of the user's own protocol does not return."""

import contextlib
import signal
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from types import FrameType

from quorate.errors import UsageError

INTERVAL_S = 5.0
"""The time between two samples: CPU time for one timer, and real time for the other."""
CALL_INTERVALS = 2
LOAD_INTERVALS = 6
"""For how many intervals a function may run, and for how many the top level of a module may."""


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
    """A signal handler that raises _Hang if it keeps finding the same call.

    With `idle_only`, a sample counts only if the process has done hardly anything since the last
    one: a call that computes may just be slow because the machine is busy.
    """

    def __init__(self, interval_s: float, *, idle_only: bool, loading: bool) -> None:
        self._interval_s = interval_s
        self._idle_only = idle_only
        self._loading = loading
        self._processor_s = time.process_time()
        self._call: FrameType | None = None
        self._intervals = 0  # since `_call` was first seen

    def __call__(self, _signal: int, frame: FrameType | None) -> None:
        used_s = time.process_time() - self._processor_s
        self._processor_s += used_s
        is_busy = used_s > self._interval_s / 20
        frames = [] if self._idle_only and is_busy else _user_frames(frame)
        if not self._loading:
            frames = [frame for frame in frames if not _is_top_level(frame)]

        call = frames[-1] if frames else None
        self._intervals = self._intervals + 1 if call is self._call else 0
        self._call = call
        if call is None:
            return
        if self._intervals >= (LOAD_INTERVALS if _is_top_level(call) else CALL_INTERVALS):
            code = frames[0].f_code
            where = f"{code.co_filename}, line {frames[0].f_lineno}, in {code.co_name}"
            raise _Hang(f"call timed out after {self._intervals * self._interval_s:g} s in {where}")


def _user_frames(frame: FrameType | None) -> list[FrameType]:
    """Return the frames of a protocol's code on a stack, the innermost first.

    That code is in the user's files, and in the modules that they can import from their own folders
    or the current one. There are no frames while a library is being imported, which may be slow.
    """
    files = user_files()
    if not files:
        return []
    folders = {Path.cwd(), *(Path(file).parent for file in files if file)}

    frames: list[FrameType] = []
    called = 0  # the other frames belong to a program that has called Quorate, such as a test
    while frame is not None:
        file = frame.f_code.co_filename
        package = str(frame.f_globals.get("__name__")).partition(".")[0]
        if file not in files and package == "quorate":
            called = len(frames)
        elif file in files or not folders.isdisjoint(_roots(Path(file), package)):
            frames.append(frame)
        elif _is_top_level(frame) and not frames:
            return []
        frame = frame.f_back
    return frames[:called]


def _roots(file: Path, package: str) -> Iterator[Path]:
    """Yield the folders from which a file may have been imported, as a part of this package."""
    # A sample must be quick however many files are loaded, or the next one would interrupt it.
    return (it.parent for it in (file.with_suffix(""), *file.parents) if it.name == package)


def _is_top_level(frame: FrameType) -> bool:
    return frame.f_code.co_name == "<module>"


def watch(interval_s: float | None = None, *, loading: bool = False) -> None:
    """Start timers that interrupt any call of the user's code that computes or waits too long.

    With `loading`, they also interrupt the top level of a module.
    """
    if not hasattr(signal, "setitimer"):  # as on Windows
        return
    interval_s = interval_s or INTERVAL_S
    signal.signal(signal.SIGVTALRM, _Sampler(interval_s, idle_only=False, loading=loading))
    signal.setitimer(signal.ITIMER_VIRTUAL, interval_s, interval_s)
    signal.signal(signal.SIGALRM, _Sampler(interval_s, idle_only=True, loading=loading))
    signal.setitimer(signal.ITIMER_REAL, interval_s, interval_s)


@contextlib.contextmanager
def detect_hangs(interval_s: float | None = None, *, loading: bool = False) -> Iterator[None]:
    """Raise UsageError if the user's code hangs, here or in a worker that has called `watch`."""
    if threading.current_thread() is not threading.main_thread() or not hasattr(signal, "SIGALRM"):
        yield  # only the main thread gets signals
        return

    handlers = {number: signal.getsignal(number) for number in (signal.SIGVTALRM, signal.SIGALRM)}
    watch(interval_s, loading=loading)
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
