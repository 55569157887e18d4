"""The jobs of a blocking client, which run on its event loop in the background."""

from __future__ import annotations

import asyncio
import atexit
import contextlib
import sys
from typing import NamedTuple

from quorate._util.fork import PerProcess
from quorate.errors import UsageError
from quorate.service.api.values import Duration
from quorate.service.client.async_client import AsyncClient, runner_of, store_of
from quorate.service.client.jobs.shutdown import GracefulShutdown
from quorate.service.client.jobs.signals import StopSignals
from quorate.service.client.loop_thread import LoopFuture, LoopThread


class _BackgroundRun(NamedTuple):
    lifecycle: GracefulShutdown
    call: LoopFuture[None]


class BackgroundJobs:
    """Starts and stops the jobs of one client. A forked child does not inherit them."""

    def __init__(self, loop: LoopThread, client: AsyncClient) -> None:
        self._loop = loop
        self._client = client
        self._started = PerProcess[_BackgroundRun]()

    def start(self, grace: Duration) -> _BackgroundRun:
        """Start the jobs, unless they are already running in this process."""
        lifecycle = GracefulShutdown(runner_of(self._client), grace)
        self._loop.call(store_of(self._client).__aenter__())  # raises if $QUORATE is invalid
        with self._loop.mutex:
            if (running := self._running()) is not None:
                return running
            lifecycle.warn_if_idle()
            running = _BackgroundRun(lifecycle, self._loop.submit(lifecycle.run()))
            self._started.set(running)
        atexit.register(self._stop_at_exit)
        self._loop.call(asyncio.sleep(0))  # from here on, a late decorator gets its error
        return running

    def run(self, grace: Duration) -> None:
        """Run the jobs until a signal or `stop`."""
        if self._running() is not None:
            raise UsageError("this client's jobs are already running; call either start() or run()")
        lifecycle, call = self.start(grace)
        with StopSignals(lambda: call.call_soon(lifecycle.interrupt)):
            try:
                call.result()
            finally:  # the program's own signal handler may have raised
                self.stop()

    def stop(self) -> None:
        """Shut the jobs down, and wait for that. An interruption ends the grace period."""
        running = self._running()
        if running is not None and not self._loop.is_current and not sys.is_finalizing():
            lifecycle, call = running
            call.call_soon(lifecycle.stop)
            try:
                call.wait()
            except BaseException:
                call.call_soon(lifecycle.interrupt)
                call.wait()
                raise
        atexit.unregister(self._stop_at_exit)

    def _stop_at_exit(self) -> None:
        with contextlib.suppress(KeyboardInterrupt, SystemExit):
            self.stop()

    def _running(self) -> _BackgroundRun | None:
        running = self._started.get()
        return None if running is None or running.call.has_ended else running
