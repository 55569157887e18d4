"""Threads and waits in a program that gevent has monkey-patched.

In such a program, `threading` starts greenlets, and its locks work only among the greenlets of one
thread. A program may patch at any time, so call `is_patched` each time. All other functions require
gevent, except for `reject_eventlet`.
"""

import functools
import sys
from collections.abc import Callable
from typing import Any

from quorate._util.fork import PerProcess, ProcessToken, register_at_fork, this_process
from quorate.errors import UsageError

_main_hub: Any = None
_unfinished = PerProcess[dict[object, Any]]()
"""The greenlet of each function that `spawn` was given, or None until that has started."""


def is_patched() -> bool:
    """Whether gevent has patched the standard library."""
    ask = getattr(sys.modules.get("gevent.monkey"), "is_anything_patched", None)
    return ask is not None and bool(ask())


def reject_eventlet() -> None:
    """Raise UsageError if eventlet has replaced threads with greenlets."""
    ask = getattr(sys.modules.get("eventlet.patcher"), "is_monkey_patched", None)
    if ask is not None and ask("thread"):
        raise UsageError(
            "Quorate's blocking client does not work in a program that eventlet has patched; use "
            "gevent instead, as in `gunicorn -k gevent` or `celery worker -P gevent`"
        )


def original(module: str, name: str) -> Any:
    """An attribute of a module as it was before gevent replaced it."""
    from gevent import monkey

    return monkey.get_original(module, name)


def note_main_hub() -> None:
    """Remember this thread's hub if it is the main one, which other threads cannot look up."""
    global _main_hub
    import gevent

    if (hub := gevent.get_hub()).main_hub:
        _main_hub = hub


def yield_to_others() -> None:
    """Let the other greenlets of this thread run."""
    import gevent

    gevent.sleep(0)


def start_native_thread(function: Callable[[], object]) -> None:
    """Call a function in a new daemon thread of the operating system."""
    original("_thread", "start_new_thread")(function, ())


def spawn(function: Callable[[], object]) -> None:
    """Call a function in a greenlet of the main thread, if its hub is known, from any thread.

    Only in the main thread can the function use the program's sockets, such as pooled database
    connections, and start subprocesses.
    """
    note_main_hub()
    if _main_hub is None:
        return start_native_thread(function)
    import gevent

    def run() -> None:
        unfinished[key] = gevent.getcurrent()
        try:
            function()
        finally:
            del unfinished[key]

    key, unfinished = object(), _unfinished.get_or_create(dict)
    unfinished[key] = None
    _main_hub.loop.run_callback_threadsafe(_thread_like().spawn, run, this_process())


class StarvationProbe:
    """Finds out, from another thread, whether the greenlets of `spawn` get no turn."""

    def __init__(self) -> None:
        self._polls = 0  # since the hub was last seen to run

    def poll(self) -> int:
        """Return how many polls in a row have found that other code keeps the hub from running."""
        ours = list((_unfinished.get() or {}).values())
        # Only the greenlet that is executing has no saved frame.
        if not ours or any(it is not None and it.gr_frame is None for it in ours):
            self._polls = 0
            return 0
        self._polls = (polls := self._polls) + 1
        if not polls:
            _main_hub.loop.run_callback_threadsafe(setattr, self, "_polls", 0)
        return polls


@functools.cache
def _thread_like() -> Any:
    """Return a class of greenlets that, like threads, do not continue in a forked child.

    The child's copy is never resumed. Killing it instead would run its `finally` blocks, which
    would clean up resources that the parent is still using.
    """
    import gevent

    class ThreadLike(gevent.Greenlet):  # type: ignore[misc]
        def __init__(self, function: Callable[[], object], process: ProcessToken) -> None:
            super().__init__(function)
            self.process = process

        def switch(self, *args: Any) -> Any:
            return super().switch(*args) if self.process.is_current else None

        def throw(self, *args: Any) -> Any:
            return super().throw(*args) if self.process.is_current else None

    def keep_the_forking_one() -> None:
        if isinstance(current := gevent.getcurrent(), ThreadLike):
            current.process = this_process()

    register_at_fork(after_in_child=keep_the_forking_one)
    return ThreadLike


class Waiter:
    """Suspends the greenlet that creates it, and no other, until any thread wakes it."""

    def __init__(self) -> None:
        import gevent.event

        self._loop = gevent.get_hub().loop
        self._woken = gevent.event.Event()

    def wake(self) -> None:
        """End the wait."""
        self._loop.run_callback_threadsafe(self._woken.set)

    def wait(self, timeout: float | None) -> None:
        """Wait for `wake`, but at most `timeout` seconds."""
        # A hub without an active watcher concludes that it would wait forever, and raises.
        with self._loop.async_() as watcher:
            watcher.start(lambda: None)
            try:
                self._woken.wait(timeout)
            finally:
                watcher.stop()


def pass_to_main(error: SystemExit | KeyboardInterrupt) -> None:
    """Raise an error in the main greenlet, too, as gevent does if nobody catches it.

    A signal handler raises in whichever greenlet is running, but intends to stop the whole program.
    """
    import gevent

    if (hub := gevent.get_hub()).main_hub:
        hub.loop.run_callback(hub.handle_system_error, type(error), error)
