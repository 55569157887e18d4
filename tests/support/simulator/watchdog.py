"""The watchdog that ends a run whose program blocks its event loop."""

import contextlib
import signal
import threading
import time
import traceback
from collections.abc import Iterator
from types import FrameType

from support.simulator.event_queue import EventQueue
from support.simulator.run_state import SCENARIO

__tracebackhide__ = True  # pytest shows the user's code only
BLOCKED_S = 10.0  # the most CPU time that a program may use without yielding


class _Blocked(BaseException):
    """Raised in a program that blocks. Not an Exception, so that few programs catch it."""


@contextlib.contextmanager
def watched(queue: EventQueue) -> Iterator[None]:
    """Fail the run if a program blocks its event loop for BLOCKED_S during a `with` block.

    This detects both a long computation and a wait for something outside the simulation.
    """
    if threading.current_thread() is not threading.main_thread():
        yield  # only the main thread gets signals
        return

    timers = {signal.SIGVTALRM: signal.ITIMER_VIRTUAL}
    if not signal.getitimer(signal.ITIMER_REAL)[0]:  # otherwise the test has a timeout of its own
        timers[signal.SIGALRM] = signal.ITIMER_REAL
    seen = {int(number): (queue.trail, 0.0) for number in timers}

    def check(number: int, frame: FrameType | None) -> None:
        while frame is not None and frame.f_globals is globals():
            frame = frame.f_back  # this signal has interrupted the handler of the other one
        host = queue.current
        spent_s = time.process_time()
        (trail, before_s) = seen[number]
        seen[number] = queue.trail, spent_s
        if number == signal.SIGALRM and (
            spent_s - before_s > BLOCKED_S / 10 or _in_debugger(frame)
        ):
            return
        if host is not None and host.name != SCENARIO and queue.trail == trail:
            where = f" at {frame.f_code.co_filename}:{frame.f_lineno}" if frame else ""
            queue.fail(host.name, None, f"a program blocks its event loop{where}")
            raise _Blocked

    handlers = {number: signal.signal(number, check) for number in timers}
    for timer in timers.values():
        signal.setitimer(timer, BLOCKED_S, BLOCKED_S)
    try:
        yield
    except _Blocked:
        assert queue.error is not None
        raise queue.error from None
    finally:
        for number, timer in timers.items():
            signal.setitimer(timer, 0)
            signal.signal(number, handlers[number])


def _in_debugger(frame: FrameType | None) -> bool:
    """Return whether a program is stopped in a debugger."""
    names = {caller.f_globals.get("__name__") for caller, _ in traceback.walk_stack(frame)}
    return not names.isdisjoint(("bdb", "pydevd"))
