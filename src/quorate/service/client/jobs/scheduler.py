"""The singletons and scheduled jobs of one client, and the task that runs them.

Most modules of this package are imported on demand, so that programs without jobs start
faster.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from quorate._util.fork import PerProcess
from quorate.errors import InvalidValue, UsageError
from quorate.service.api.errors import RequestFailed, Unavailable
from quorate.service.client.core import ClientCore
from quorate.service.client.health.problems import HealthReason
from quorate.service.client.jobs.hooks import Hooks
from quorate.service.client.jobs.status import JobKind

if TYPE_CHECKING:
    from quorate.service.client.jobs.state import Definition
    from quorate.service.client.jobs.worker import JobSpec, Worker

log = logging.getLogger("quorate")

Function = TypeVar("Function", bound=Callable[..., object])


class _Running(NamedTuple):
    """The state of one call of `Scheduler.run`."""

    workers: list[Worker]
    stopped: asyncio.Future[None]

    async def stop_workers(self, grace_s: float) -> None:
        await asyncio.gather(*(worker.stop(grace_s) for worker in self.workers))


class Scheduler:
    """Collects decorated functions, and starts a worker for each.

    Mistakes are reported when a function is decorated, and not when its first run is due.
    """

    def __init__(self, store: ClientCore) -> None:
        self._store = store
        self._specs: dict[str, JobSpec] = {}
        self.hooks = Hooks()
        self._running = PerProcess[_Running | None]()
        self._denial = store.health.indicator("jobs")
        self._idleness = store.health.indicator("jobs")

    @property
    def is_empty(self) -> bool:
        """Whether no function has been added."""
        return not self._specs

    @property
    def _is_running(self) -> bool:
        return self._running.get() is not None

    def decorator(
        self,
        name: str,
        definition: Definition,
        ttl_s: float,
        on_failure: Callable[..., object] | None,
        run_at_start: bool,
    ) -> Callable[[Function], Function]:
        """A decorator that adds a job. Without a `name`, the job has that of its function."""
        from quorate.service.client.jobs.worker import JobSpec

        def decorate(function: Function) -> Function:
            options = ttl_s, on_failure, run_at_start
            self._add(JobSpec.checked(self._store, name, definition, function, *options))
            return function

        return decorate

    def _add(self, spec: JobSpec) -> None:
        if self._is_running:
            raise UsageError(
                f"cannot add job {spec.name!r} while jobs are running; decorate the function "
                "before calling run() or start(). For schedules that come and go at run time, "
                "use the tasks of a quorate.sql.Outbox"
            )
        if spec.name in self._specs:
            raise InvalidValue(f"a job named {spec.name!r} already exists; pass a different name=")
        self._specs[spec.name] = spec

    def _report_start(self) -> None:
        """Log the jobs and their store. A standby worker may log nothing else for days."""
        if not self.is_empty:
            log.info(
                "worker: starting with the jobs %s; store: %s",
                ", ".join(map(repr, self._specs)),
                self._store.describe(),
            )
        else:
            self._idleness.report(
                HealthReason.NO_JOBS,
                "there are none to run",
                "decorate a function with this client's singleton(), cron() or every(), and import "
                "its module before starting the client",
            )

    async def run(self) -> None:
        """Run the jobs until `stop` finishes. Cancellation stops them without a grace period.

        Raises Unavailable when the client is closed, and Unauthenticated or PermissionDenied when
        the client's user lacks permission to run one of the jobs.
        """
        from quorate.service.client.jobs.monitor import JobMonitor

        closed = self._store.when_closed()
        if self._is_running:
            raise UsageError("this client's jobs are already running")
        stopped = asyncio.get_running_loop().create_future()
        running = _Running(self._start_workers(), stopped)
        self._running.set(running)
        self._denial.close()
        self._report_start()
        monitor = JobMonitor(self._store, running.workers)
        monitor.start()
        try:
            denials = [worker.denial for worker in running.workers]
            ends: list[asyncio.Future[Any]] = [closed, stopped, *denials]
            await asyncio.wait(ends, return_when=asyncio.FIRST_COMPLETED)
            if not stopped.done():
                for worker in running.workers:
                    if worker.denial.done():
                        # This problem outlives the workers. After `start` or in `lifespan`, nobody
                        # receives the exception, and the program goes on without its jobs.
                        effect = f"all stopped, because access to {worker.spec.name!r} was denied"
                        self._denial.report_error(worker.denial.result(), effect)
                        raise worker.denial.result()
                raise Unavailable("the client was closed", retryable=False)
        except (asyncio.CancelledError, RequestFailed):
            await running.stop_workers(0)
            raise
        finally:
            self._running.set(None)
            self._idleness.close()
            for worker in running.workers:
                worker.health.close()
            monitor.stop(has_failed=self._denial.reason is not None)

    async def stop(self, grace_s: float) -> None:
        """Start no new runs, ask running functions to stop, and let `run` return.

        Coroutines are cancelled after `grace_s` seconds. Each lock is released as soon as its
        function has finished. A thread that is still running then is not waited for, and keeps its
        lock. A second call may shorten the grace period.
        """
        await asyncio.sleep(0)  # a task for `run` may have been created, and not have started yet
        if (running := self._running.get()) is not None:
            await running.stop_workers(grace_s)
            if not running.stopped.done():
                running.stopped.set_result(None)

    def _start_workers(self) -> list[Worker]:
        if self.is_empty:
            return []
        from quorate.service.client.jobs.scheduled_job import ScheduledJob
        from quorate.service.client.jobs.singleton import Singleton
        from quorate.service.client.jobs.wall_clock import WallClock
        from quorate.service.client.jobs.worker import Worker

        clock = WallClock(self._store)
        workers = [Worker(spec, clock, self.hooks) for spec in self._specs.values()]
        for worker in workers:
            is_singleton = worker.spec.definition.kind is JobKind.SINGLETON
            job = Singleton(worker) if is_singleton else ScheduledJob(worker)
            worker.start(job.run_once)
        return workers
