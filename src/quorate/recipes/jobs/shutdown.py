"""Graceful shutdown of a client's jobs."""

import asyncio
import logging
import signal

from quorate._util.tasks import TaskSet
from quorate.recipes.jobs.scheduler import Scheduler
from quorate.recipes.jobs.signals import StopSignals
from quorate.store.api.values import Duration, nonnegative_seconds

log = logging.getLogger("quorate")

GRACE_S = 8.0
"""The default grace period. It ends before Docker kills a container, 10 s after SIGTERM."""


class GracefulShutdown:
    """Runs jobs until asked to stop, and then gives them a grace period. It is not reusable."""

    def __init__(self, scheduler: Scheduler, grace: Duration) -> None:
        self._grace_s = nonnegative_seconds(grace, "grace")
        self._scheduler = scheduler
        self._stop_requested = asyncio.Event()
        self._force_requested = asyncio.Event()

    def stop(self) -> None:
        """Begin the grace period."""
        self._stop_requested.set()

    def interrupt(self) -> None:
        """Begin the grace period, or end it if it has begun."""
        if self._stop_requested.is_set():
            self._force_requested.set()
        self.stop()

    async def run(self) -> None:
        """Run until the jobs have stopped. A cancellation counts as `interrupt`, and is raised."""
        # Only `asyncio.run` cancels this task, with all others, as it does after `sys.exit`.
        running = asyncio.create_task(self._scheduler.run(self._grace_s))
        stoppers = TaskSet()
        stoppers.spawn(self._stop_when(self._stop_requested, self._grace_s))
        stoppers.spawn(self._stop_when(self._force_requested, 0))
        cancellation = None
        while not running.done():
            try:
                await asyncio.wait({running})
            except asyncio.CancelledError as error:
                cancellation = error
                self.interrupt()
        await stoppers.cancel()
        try:
            running.result()
        finally:
            if cancellation is not None:
                raise cancellation

    async def run_until_signal(self) -> None:
        """Like `run`, and SIGTERM and Ctrl-C count as `interrupt`."""
        loop = asyncio.get_running_loop()
        with StopSignals(lambda: loop.call_soon_threadsafe(self.interrupt)) as signals:
            await self.run()
        # If this is only one task of the program, the others would keep the process alive.
        if signals.received and signals.main_task not in (None, asyncio.current_task()):
            signal.raise_signal(signals.received)

    async def _stop_when(self, asked: asyncio.Event, grace_s: float) -> None:
        await asked.wait()
        log.info("shutting down: running jobs have %g s to finish", grace_s)
        await self._scheduler.stop(grace_s)
