"""Notices when a client's jobs are not running, even though no request has failed.

A standby worker, or one that waits for a nightly run, mostly waits on a watch, and a watch waits
for as long as an outage lasts. So the monitor looks at the store once a second, and at each job
that may have a problem.
"""

import asyncio
import functools
import os
from collections.abc import Sequence
from pathlib import Path

from quorate._util import clock, greenlets
from quorate._util.tasks import TaskSet
from quorate.recipes.jobs.operations.observation import JobLocks, observe
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import ServiceError
from quorate.store.health.heartbeat import DIRECTORY_VARIABLE, HeartbeatFile
from quorate.store.health.problems import HealthProblem, HealthReason
from quorate.store.health.registry import STALL_S
lazy from quorate.recipes.jobs.running.worker import Worker

INTERVAL_S = 1.0
LOOK_PAUSE_S = 0.05
"""The least delay between two reads of locks. In an overload, all jobs of all workers wait."""
PROBE_AFTER_S = 4.0
"""The store is probed only if no lease was renewed for this long. With the default TTL, a worker
renews its registration every 3.3 s, so monitoring costs no requests while the store is up."""
PROBE_TIMEOUT_MIN_S = 3.0
"""A probe outlasts a normal election, even if the client's timeout is shorter."""


class JobMonitor:
    """Checks the health of a client's workers from `start` to `stop`, and writes the heartbeat."""

    def __init__(self, core: ClientCore, workers: Sequence[Worker]) -> None:
        self._core = core
        self._workers = workers
        self._to_check = dict.fromkeys(workers)  # an ordered set, so that idle jobs cost nothing
        for worker in workers:
            check_soon = functools.partial(self._to_check.setdefault, worker)
            worker.on_queued = worker.versions.on_change = check_soon
        self._connection = core.health.indicator("worker")
        self._progress = core.health.indicator("worker")
        self._greenlets = core.health.indicator("worker")
        self._starvation = greenlets.StarvationProbe()
        self._heartbeat = core.health.indicator("heartbeat")
        directory = os.environ.get(DIRECTORY_VARIABLE)
        self._file = HeartbeatFile(Path(directory)) if directory else None
        self._tasks = TaskSet()
        self._had_blocked_fence = False
        self._is_looking = False

    def start(self) -> None:
        """Start monitoring, on the event loop that runs the workers."""
        self._tasks.spawn(self._keep_checking())
        if self._workers:
            self._tasks.spawn(self._keep_probing(self._workers[0].repository.state))

    def stop(self, *, has_failed: bool) -> None:
        """Stop monitoring. After a failure, the heartbeat file remains, and tells the cause."""
        self._tasks.cancel_soon()
        for indicator in self._connection, self._progress, self._greenlets, self._heartbeat:
            indicator.close()
        if has_failed:
            self._write_heartbeat(has_stopped=True)
        elif self._file is not None:
            self._file.remove()

    async def _keep_checking(self) -> None:
        while True:
            self._progress.expect_progress(
                HealthReason.STALLED,
                f"the process was paused, or its event loop blocked, for more than {STALL_S:g} s",
                "unless the process was paused, move blocking calls out of `async def` functions",
            )
            self._check_greenlets()
            problems = self._core.health.snapshot().problems
            self._note_blocked_fences(problems)
            checks_all = problems or self._core.target.failover()
            for worker in list(self._workers if checks_all else self._to_check):
                worker.check_health()
                if worker.is_quiet:
                    self._to_check.pop(worker, None)
                else:
                    self._to_check.setdefault(worker)
            waiting = [worker for worker in self._to_check if worker.health.wants_look]
            if waiting and not self._is_looking:
                self._is_looking = True
                self._tasks.spawn(self._look_at(waiting))
            self._write_heartbeat()
            await asyncio.sleep(INTERVAL_S)

    def _check_greenlets(self) -> None:
        """Report if the blocking functions cannot run, although their locks are being renewed."""
        if self._starvation.poll() * INTERVAL_S < STALL_S:
            return self._greenlets.recover()
        self._greenlets.report(
            HealthReason.STALLED,
            "jobs cannot run, because the main thread does not yield to gevent, as in the master "
            "process of `gunicorn --preload`",
            "call client.start() in gunicorn's post_worker_init hook, and not on import; in other "
            "programs, look for a call that blocks although gevent has patched the program",
        )

    async def _look_at(self, workers: Sequence[Worker]) -> None:
        """Read the locks of some jobs, one at a time, and show each worker what they say."""
        try:
            for worker in workers:
                if worker.health.wants_look and not worker.stopping.is_set():
                    began = clock.now()
                    await self._look(worker)
                    await asyncio.sleep(max(clock.now() - began, LOOK_PAUSE_S))
        except ServiceError:  # the probe or the worker's own requests report that
            for worker in workers:
                worker.health.show_nothing()
        finally:
            self._is_looking = False

    async def _look(self, worker: Worker) -> None:
        queue = await self._core.read_queue(worker.spec.lock.prefix, 1, None, PROBE_TIMEOUT_MIN_S)
        locks = JobLocks(next(iter(queue.items), None), queue.store_id, worker.health.shards)
        if (state := worker.versions.state) is not None:
            observation = await observe(self._core, state, worker.versions.workers(), locks)
            if not worker.stopping.is_set():
                worker.health.show(observation)

    def _note_blocked_fences(self, problems: Sequence[HealthProblem]) -> None:
        # To the store, a function that waits at a fence looks as if it were working.
        causes = {
            it.subject: it.cause for it in problems if it.reason is HealthReason.FENCE_BLOCKED
        }
        if causes or self._had_blocked_fence:
            for worker in self._workers:
                worker.note_blocked_fences(causes)
        self._had_blocked_fence = bool(causes)

    async def _keep_probing(self, key: bytes) -> None:
        core = self._core
        # A probe must fail even before a bootstrap, for which the default timeout waits.
        timeout_s = min(max(float(core.timeout), PROBE_TIMEOUT_MIN_S), STALL_S)
        responded_at = clock.now()
        while True:
            await asyncio.sleep(INTERVAL_S)
            if clock.now() > max(responded_at, core.renewed_at) + PROBE_AFTER_S:
                try:
                    await core.get(key, timeout_s)
                except ServiceError as error:
                    self._connection.report_error(error, "no job can start")
                    continue
                responded_at = clock.now()
                core.health.note_response()
            self._connection.recover()

    def _write_heartbeat(self, *, has_stopped: bool = False) -> None:
        if self._file is None:
            return
        try:
            self._file.write(self._core.health.snapshot(), has_stopped=has_stopped)
        except OSError as error:
            self._heartbeat.report(
                HealthReason.HEARTBEAT_FAILED,
                f"cannot write the file for `quorate health`: {error}",
                f"set {DIRECTORY_VARIABLE} to a writable directory",
            )
        else:
            self._heartbeat.recover()
