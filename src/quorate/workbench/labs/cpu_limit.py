"""Interrupts a search after some processor time."""

from __future__ import annotations

import contextlib
import signal
import sys
import threading
from collections.abc import Iterator


class CpuLimitReached(KeyboardInterrupt):
    """The processor time is used up.

    As a KeyboardInterrupt, it is not mistaken for an exception of the handler that it interrupts,
    and the shrinker responds to it by returning its best result so far.
    """


def _interrupt(*_: object) -> None:
    raise CpuLimitReached


@contextlib.contextmanager
def cpu_limit(seconds: float) -> Iterator[None]:
    """Raise CpuLimitReached in the block after that time; never on Windows or in other threads."""
    if sys.platform == "win32" or threading.current_thread() is not threading.main_thread():
        yield
        return
    handler = signal.signal(signal.SIGPROF, _interrupt)
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
        signal.signal(signal.SIGPROF, handler)
