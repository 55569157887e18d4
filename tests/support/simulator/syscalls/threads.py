"""Replacements for threads, thread pools and locks."""

import _thread
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from quorate._util import threads
from quorate.errors import UsageError
from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import ASYNCIO_ONLY, CANNOT_WAIT, Patch, dispatch


def thread_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that simulate thread pools, and forbid real threads.

    A real thread cannot run in virtual time.
    """

    def start(_: Process, *args: Any, **options: Any) -> None:
        raise UsageError(
            "a simulated host supports only the threads of asyncio.to_thread and "
            f"ThreadPoolExecutor; {ASYNCIO_ONLY}"
        )

    name = "_start_joinable_thread"
    yield threading, name, dispatch(simulation, getattr(threading, name), start)
    yield _thread, "start_new_thread", dispatch(simulation, _thread.start_new_thread, start)
    submit = ThreadPoolExecutor.submit

    def submitted(pool: Any, /, *args: Any, **options: Any) -> Any:
        process = None if pool._shutdown else simulation.caller()  # the real pool rejects the call
        return (submit if process is None else process.submit)(pool, *args, **options)

    yield ThreadPoolExecutor, "submit", submitted


def wait_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that raise an error when a program waits for another thread.

    Only one simulated thread runs at a time, so such a wait would never end.
    """
    real = threading.Condition.wait

    def refuse_waiting() -> None:
        if simulation.caller() is not None:
            raise UsageError(CANNOT_WAIT)

    def wait(condition: threading.Condition, timeout: float | None = None) -> bool:
        if timeout != 0:  # mostly on behalf of a Future, an Event or a Queue
            refuse_waiting()
        return real(condition, timeout)

    real_event_wait = threads.Event.wait

    def event_wait(event: threads.Event, timeout: float | None = None) -> bool:
        """Let `run.sleep` wait in virtual time, in which a thread can only sleep."""
        if simulation.caller() is None or timeout is None:
            return real_event_wait(event, timeout)
        deadline = time.monotonic() + timeout
        while not event.is_set() and (remaining_s := deadline - time.monotonic()) > 0:
            time.sleep(min(remaining_s, 0.05))
        return event.is_set()

    lock = threading.Lock

    class Lock:
        """A thread lock that raises an error where a simulated program would deadlock.

        That happens if the program waits for the lock in the real thread that already holds it.
        """

        def __init__(self) -> None:
            self._lock = lock()
            self._holder = 0

        def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
            if blocking and timeout != 0 and self._holder == threading.get_ident():
                refuse_waiting()
            if taken := self._lock.acquire(blocking, timeout):
                self._holder = threading.get_ident()
            return taken

        def release(self) -> None:
            self._holder = 0
            self._lock.release()

        def __enter__(self) -> bool:
            return self.acquire()

        def __exit__(self, *_: object) -> None:
            self.release()

        def __getattr__(self, name: str) -> Any:
            return getattr(self._lock, name)

    yield threading.Condition, "wait", wait
    yield threads.Event, "wait", event_wait
    yield threading, "Lock", Lock
