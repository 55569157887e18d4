"""Runs a callback when the program exits, while its thread and process pools still work."""

import atexit
import contextlib
import threading
from collections.abc import Callable

_callbacks: dict[Callable[[], None], None] = {}  # an ordered set
_is_installed = False


def register(callback: Callable[[], None]) -> None:
    """Call `callback` at exit. Like `atexit.register`, but earlier if the program allows that."""
    global _is_installed
    _callbacks[callback] = None
    atexit.register(callback)
    if _is_installed:
        return
    _is_installed = True
    # Python shuts `concurrent.futures` down before it runs `atexit`. A job that reaches its upload
    # during the grace period would fail with "cannot schedule new futures". The hooks of
    # `threading` run earlier, last registered first, so the executors must register theirs first.
    # RuntimeError means that the main thread has already finished, and AttributeError that this
    # Python lacks the private hook. In both cases, `atexit` still runs the callback.
    with contextlib.suppress(RuntimeError, AttributeError):
        import concurrent.futures.process
        import concurrent.futures.thread  # noqa: F401

        threading._register_atexit(_run_early)  # type: ignore[attr-defined]


def unregister(callback: Callable[[], None]) -> None:
    """Undo `register`. This does nothing if the callback is not registered."""
    _callbacks.pop(callback, None)
    atexit.unregister(callback)


def _run_early() -> None:
    from concurrent.futures import process, thread

    # The end of the main thread is not the end of the program if it has started a server in
    # another thread. Running the callbacks now would stop the jobs of a live process, so `atexit`
    # runs them instead. Idle threads of executors do not count: Python is about to end them.
    # If this Python lacks the private tables of those threads, they count like any other thread.
    ignored = {
        threading.current_thread(),
        *getattr(thread, "_threads_queues", ()),
        *getattr(process, "_threads_wakeups", ()),
    }
    if any(not thread.daemon and thread not in ignored for thread in threading.enumerate()):
        return
    for callback in reversed([*_callbacks]):
        callback()
