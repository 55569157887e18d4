"""The thread whose event loop runs the asyncio client for a blocking client."""

from __future__ import annotations

import asyncio
import sys
import threading
from collections.abc import Coroutine
from concurrent.futures import CancelledError
from typing import Any, TypeVar

from quorate._util.clock import use_boot_clock
from quorate._util.fork import current_pid
from quorate._util.threads import Threads
from quorate.errors import UsageError
from quorate.service.api.errors import Unavailable
from quorate.service.client.async_client import AsyncClient

T = TypeVar("T")


class LoopThread:
    """Runs coroutines for any thread. Each process starts a thread of its own on first use.

    The thread does not refer to this object, and ends when this object is garbage-collected.
    """

    _loop: asyncio.AbstractEventLoop
    _thread: threading.Thread

    def __init__(self, client: AsyncClient) -> None:
        self._client = client
        self._pid = 0  # of the process that has started `_thread`
        self._closed = False
        self._mutexes: dict[int, threading.RLock] = {}  # by process
        self._inherited: list[object] = []

    def __del__(self) -> None:
        if self._is_running_here() and not self._closed:
            asyncio.run_coroutine_threadsafe(_shut_down(self._client), self._loop)

    @property
    def mutex(self) -> threading.RLock:
        """A mutex for the threads of this process; after a fork, nobody releases the parent's.

        It is reentrant, because a signal handler may use the client, too.
        """
        return self._mutexes.setdefault(current_pid(), threading.RLock())

    def call(self, work: Coroutine[Any, Any, T]) -> T:
        """Run a coroutine on the event loop, and wait for its result."""
        try:
            if sys.is_finalizing():
                raise Unavailable(
                    "the program is ending, and its threads have stopped", retryable=False
                )
            with self.mutex:
                self.start()
                if threading.current_thread() is self._thread:
                    raise UsageError("a function that a client calls must use another client")
                future = asyncio.run_coroutine_threadsafe(work, self._loop)
        except BaseException:
            work.close()  # otherwise Python would warn that it was never awaited
            raise
        try:
            return future.result()
        except CancelledError:
            raise Unavailable("the client was closed", retryable=False) from None
        except BaseException:
            future.cancel()  # in case this thread was interrupted
            raise

    def start(self) -> None:
        """Start the thread, unless this process has one. Raises Unavailable after `close`."""
        with self.mutex:
            if self._closed:
                raise Unavailable("the client is closed: make a new one", retryable=False)
            if self._pid == current_pid():
                return
            if self._pid:  # collecting the parent's loop would close what the parent still uses
                self._inherited += [self._loop, self._thread]
            self._loop = asyncio.new_event_loop()
            use_boot_clock(self._loop)
            self._loop.set_default_executor(Threads())
            self._thread = threading.Thread(
                target=_run, args=(self._loop, self._client), name="quorate client", daemon=True
            )
            self._thread.start()
            self._pid = current_pid()

    def close(self) -> None:
        """Close the client, and end the thread."""
        if not self._is_running_here():
            self._closed = True
            return
        with self.mutex:
            if self._closed:
                return
            self._closed = True
            shutdown = asyncio.run_coroutine_threadsafe(_shut_down(self._client), self._loop)
        if threading.current_thread() is not self._thread:
            self._thread.join()
            shutdown.result()

    def _is_running_here(self) -> bool:
        return self._pid == current_pid() and not sys.is_finalizing()


def _run(loop: asyncio.AbstractEventLoop, _client: AsyncClient) -> None:
    """Run a client's event loop.

    The argument keeps the client alive until the loop stops; otherwise there would be warnings when
    the program ends.
    """
    loop.run_forever()
    loop.close()


async def _shut_down(client: AsyncClient) -> None:
    """Close a client, cancel all tasks on its event loop, and stop the loop."""
    loop = asyncio.get_running_loop()
    try:
        await client.close()
        await asyncio.sleep(0)  # let pending calls end with their errors
        others = asyncio.all_tasks() - {asyncio.current_task()}
        for task in others:
            task.cancel()
        await asyncio.gather(*others, return_exceptions=True)
    finally:
        loop.call_soon(loop.stop)  # after this coroutine has returned its result
