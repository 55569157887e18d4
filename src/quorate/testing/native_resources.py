"""Detects real threads and sockets that C libraries create without calling a patched function."""

from __future__ import annotations

import _socket
import contextlib
import gc
import os
import threading
from collections.abc import Iterator

_THREADS = "/proc/self/task"
_DESCRIPTORS = "/proc/self/fd"


class NativeResources:
    """The threads and descriptors of the real process at the start of a run. Linux only."""

    def __init__(self) -> None:
        self._threads = _numbers(_THREADS)
        self._sockets = _sockets()

    @contextlib.contextmanager
    def importing(self) -> Iterator[None]:
        """Ignore what an import creates, such as the threads of numpy."""
        before = NativeResources()
        yield
        self._threads |= _numbers(_THREADS) - before._threads
        self._sockets |= _sockets() - before._sockets

    def bypasses(self) -> Iterator[str]:
        """Yield a description of the threads and sockets that C libraries created during the run.

        Threads and sockets that have a Python object are ignored, because other threads of the test
        may have created them.
        """
        # A thread pool of the test may start or end threads right now. So a thread counts only if
        # it exists both before and after Python lists its own threads. A Python thread also has no
        # id until it first runs, so each thread without an id explains one unknown thread.
        started = _numbers(_THREADS) - self._threads
        python_threads = [thread.native_id for thread in threading.enumerate()]
        if len(started.difference(python_threads) & _numbers(_THREADS)) > python_threads.count(
            None
        ):
            yield "a C library has started a real thread"

        if new := _sockets() - self._sockets:
            objects = (
                candidate
                for candidate in gc.get_objects()
                if issubclass(type(candidate), _socket.socket)
            )
            known = {sock.fileno() for sock in objects}
            if any(fd not in known for fd, _ in new & _sockets()):
                yield "a C library has opened a real socket"


def _numbers(directory: str) -> set[int]:
    try:
        return set(map(int, os.listdir(directory)))
    except OSError:
        return set()


def _sockets() -> set[tuple[int, str]]:
    """Return the descriptor and the identity (`socket:[inode]`) of each open socket."""
    found = set()
    for fd in _numbers(_DESCRIPTORS):
        with contextlib.suppress(OSError):  # it is closed by now
            if (target := os.readlink(f"{_DESCRIPTORS}/{fd}")).startswith("socket:"):
                found.add((fd, target))
    return found
