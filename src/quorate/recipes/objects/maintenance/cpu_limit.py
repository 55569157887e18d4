"""Interrupts a computation on untrusted data once it has used too much CPU time."""

import inspect
import sys
import time
from collections.abc import Callable
from types import FrameType


class CpuLimitExceeded(BaseException):
    """The computation was interrupted. Its own `except Exception` clauses cannot hide that."""


def call_with_cpu_limit[T](work: Callable[[], T], limit_s: float) -> T:
    """Call `work`, and raise CpuLimitExceeded in it once this thread has computed for `limit_s`.

    The limit is checked whenever a Python function is called, which makes such calls a few times
    slower. Unlike a signal, this works in every thread and on every platform.
    """
    cpu_deadline = time.thread_time() + limit_s
    check_at = time.monotonic() + limit_s  # this clock is much cheaper to read

    def check(frame: FrameType, event: str, _: object) -> None:
        nonlocal check_at
        if event != "call" or time.monotonic() < check_at:
            return
        left_s = cpu_deadline - time.thread_time()
        check_at = time.monotonic() + left_s
        # Python ignores an exception in a generator that it is discarding.
        if left_s <= 0 and not frame.f_code.co_flags & inspect.CO_GENERATOR:
            raise CpuLimitExceeded

    previous = sys.getprofile()
    sys.setprofile(check)
    try:
        return work()
    finally:
        sys.setprofile(previous)
