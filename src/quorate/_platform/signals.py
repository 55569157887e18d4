"""The signals that ask a process to stop, and how a waiting process receives them."""

import contextlib
import signal
import sys
from collections.abc import Callable, Iterator, Sequence


def existing(*names: str) -> tuple[signal.Signals, ...]:
    """Return those of the named signals that this system has."""
    return tuple(signal.Signals[name] for name in names if name in signal.Signals.__members__)


STOP_SIGNALS = existing("SIGTERM", "SIGINT", "SIGBREAK")
"""Windows cannot send SIGTERM to another process. Its supervisors send Ctrl-Break instead."""

WAIT_MAX_S = 0.1 if sys.platform == "win32" else 1.0
"""The longest wait for a lock or a queue. Python runs a signal handler only in the main thread, and
only when that thread wakes. On Windows, no signal interrupts such a wait. Elsewhere, the kernel may
deliver the signal to another thread, as it does when a paused process resumes. A worker that waited
without a limit would then ignore SIGTERM, and go on starting jobs until it was killed."""


def add_handler(number: int, callback: Callable[[], object]) -> None:
    """Like `add_signal_handler` of the running event loop, which the loops of Windows lack."""
    import asyncio  # not at the top: the workbench starts faster without it

    loop = asyncio.get_running_loop()
    if sys.platform == "win32":

        def schedule(*_: object) -> None:
            with contextlib.suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(callback)

        signal.signal(number, schedule)
    else:
        loop.add_signal_handler(number, callback)


@contextlib.contextmanager
def blocked(numbers: Sequence[int]) -> Iterator[None]:
    """Keep signals pending during the block, and permanently in the processes that start in it.

    Windows has no such mask. There, a process in a group of its own does not receive Ctrl-C.
    """
    if sys.platform == "win32":
        yield
    else:
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, numbers)
        try:
            yield
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def limit_processor_time(seconds: float) -> None:
    """End this process when it has computed for this long. Windows has no such timer, so there the
    limit is ten times as long, by the clock."""
    if sys.platform == "win32":
        import faulthandler

        faulthandler.dump_traceback_later(10 * seconds, exit=True)
    else:
        signal.setitimer(signal.ITIMER_VIRTUAL, seconds)
