"""One process's participation in one job: registration, holding the lock, and graceful shutdown.

Singletons and scheduled jobs differ in when they acquire the lock and in what they record. This
module has everything that they share.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
import logging
import os
import socket
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from typing import Any, NamedTuple

from quorate._util import clock as boot_clock
from quorate.errors import InvalidType, UsageError
from quorate.service.api.errors import ACCESS_ERRORS, ServiceError
from quorate.service.api.etcd_queue_keys import QueueKey
from quorate.service.client.core import ClientCore
from quorate.service.client.health.registry import HealthIndicator
from quorate.service.client.jobs.context import RunContext, StopReason, StopSignal
from quorate.service.client.jobs.hooks import Hooks
from quorate.service.client.jobs.invocation import JobInvocation
from quorate.service.client.jobs.job_health import JobHealth
from quorate.service.client.jobs.name_clash import module_of, source_checksum
from quorate.service.client.jobs.repository import JobRepository
from quorate.service.client.jobs.signature import accepts, bind_run, run_parameter
from quorate.service.client.jobs.state import Attempt, Definition, JobState, Run
from quorate.service.client.jobs.supervisor import supervise
from quorate.service.client.jobs.versions import JobVersions
from quorate.service.client.jobs.wall_clock import WallClock
from quorate.service.client.recipes.lock_queue import Contender, LockSpec

log = logging.getLogger("quorate")

HOOK_MAX_S = 60.0
"""How long a worker waits for the job's `on_failure` callback."""


class JobSpec(NamedTuple):
    """A decorated function and the arguments of its decorator.

    Attributes:
        run_parameter: The parameter of the function that receives the run, if any.
        defined_at: With `run_at_start`, the `time.monotonic()` of the decoration; otherwise None.
    """

    name: str
    definition: Definition
    lock: LockSpec
    function: Callable[..., object]
    on_failure: Callable[..., object] | None
    run_parameter: inspect.Parameter | None
    defined_at: float | None

    @classmethod
    def checked(
        cls,
        store: ClientCore,
        name: str,
        definition: Definition,
        function: Callable[..., object],
        ttl_s: float,
        on_failure: Callable[..., object] | None,
        run_at_start: bool,
    ) -> JobSpec:
        """Build a spec. Raises TypeError or ValueError for a job that could never run."""
        name = name or getattr(function, "__name__", "")
        if not name:  # such as functools.partial
            raise InvalidType(f"{function!r} has no __name__; pass name= to the decorator")
        parameter = run_parameter(name, function)
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise InvalidType(f"job {name!r} must not be a generator: its body would never execute")
        if on_failure is not None and not accepts(on_failure, 2):
            raise InvalidType(f"on_failure of job {name!r} must take two arguments: run and error")
        lock = LockSpec(store, name, ttl_s)
        defined_at = time.monotonic() if run_at_start else None
        return cls(name, definition, lock, function, on_failure, parameter, defined_at)


class LockHold:
    """One acquisition of a job's lock, during which the function is called at most once.

    Attributes:
        contender: The holder of the lock.
        token: The fencing token. Unlike the contender's, it is kept after the release.
        signal: The request to stop.
        call: The invocation of the function, once it has started.
    """

    def __init__(self, contender: Contender) -> None:
        self.contender = contender
        self.token = contender.token
        self.signal = StopSignal(contender)
        self.call: JobInvocation | None = None

    @property
    def is_running(self) -> bool:
        """Whether the function has started, and its task or thread has not finished."""
        return self.call is not None and (self.call.is_in_thread or not self.call.task.done())

    @property
    def interruption(self) -> StopReason | None:
        """Why the function was interrupted; None if it never learned of a request to stop."""
        return self.signal.reason if self.signal.is_delivered else None

    def cancel(self, reason: StopReason) -> None:
        """Ask the function to stop, and cancel it if it is a coroutine."""
        self.signal.set(reason)
        if self.call is not None and self.call.cancel():
            self.signal.is_delivered = True

    async def lock_lost(self) -> None:
        """Wait until the lease of the lock has expired."""
        assert self.contender.lease is not None
        await self.contender.lease.expired.wait()


class Worker:
    """Participates in one job from `start` to `stop`.

    Attributes:
        spec: The job.
        clock: The time of day.
        repository: The job's state in the store.
        versions: The latest known state, and whether this worker's definition is active.
        health: Why the job is not running, if it should be.
        stopping: Set when `stop` begins.
        denial: Resolves to the error if the client's user lacks permission to run the job.
    """

    def __init__(self, spec: JobSpec, clock: WallClock, hooks: Hooks) -> None:
        store = spec.lock.store
        self.spec = spec
        self.clock = clock
        self.repository = JobRepository(store, spec.name)
        origin = module_of(spec.function), source_checksum(spec.function)
        self.versions = JobVersions(
            store, spec.name, spec.definition, spec.lock.ttl_s, clock, *origin
        )
        self.health = JobHealth(
            store.health, spec.name, spec.definition, spec.lock.ttl_s, store.namespace
        )
        self.stopping = asyncio.Event()
        self.denial: asyncio.Future[ServiceError] = asyncio.get_running_loop().create_future()
        self._hooks = hooks
        self._hold: LockHold | None = None
        self._queued_at: float | None = None
        self._leader_check: asyncio.Task[None] | None = None

    def start(self, run_once: Callable[[], Awaitable[None]]) -> None:
        """Register this worker, and call `run_once` repeatedly until `stop`."""

        async def run_until_stopped() -> None:
            try:
                while not self.stopping.is_set():
                    await run_once()
                    self.health.work.recover()
            except ServiceError:
                if not self.stopping.is_set():
                    raise

        health = self.health
        health.start()
        follow = functools.partial(self.versions.follow, health.registration.recover)
        self._following = asyncio.create_task(
            self._supervise(follow, health.registration, "cannot register this worker")
        )
        self._working = asyncio.create_task(
            self._supervise(run_until_stopped, health.work, "cannot run")
        )

    async def _supervise(
        self, work: Callable[[], Awaitable[None]], health: HealthIndicator, effect: str
    ) -> None:
        try:
            await supervise(work, health, effect)
        except ACCESS_ERRORS as error:
            if not self.denial.done():
                self.denial.set_result(error)

    def check_health(self) -> None:
        """Report what keeps the job from running, or that nothing does any more."""
        if not self.stopping.is_set():
            self.health.check_requests(self.spec.lock.store.renewed_at)
            self.health.check_name(self.versions.modules, self.versions.has_mixed_code)
            self.health.check(self.versions.stored_state, self._queued_at)
            if (
                self._queued_at is not None
                and self._leader_check is None
                and self.health.may_have_foreign_leader(self.versions.stored_state, self._queued_at)
            ):
                self._leader_check = asyncio.create_task(self._check_leader())

    async def _check_leader(self) -> None:
        """Do not count the wait for the lock as a problem while an etcd client leads instead."""
        lock = self.spec.lock
        with contextlib.suppress(ServiceError, UsageError):  # the client may have been closed
            holders = (await lock.store.read_queue(lock.prefix, 1, None, None)).items
            if self._queued_at is not None and any(QueueKey.parse(it.key) for it in holders):
                self._queued_at = boot_clock.now()
        self._leader_check = None

    async def stop(self, grace_s: float) -> None:
        """Start no new runs, and give a running function `grace_s` seconds to finish.

        A thread that is still running after that keeps the lock, and its outcome is still recorded.
        """
        self.stopping.set()
        self._following.cancel()
        tasks = {self._following}
        hold = self._hold
        if hold is None:
            self._working.cancel()
        else:
            hold.signal.set(StopReason.SHUTDOWN)
            tasks.add(asyncio.create_task(self._refund_attempt(hold)))
            await asyncio.wait({self._working}, timeout=grace_s)
            hold.cancel(StopReason.SHUTDOWN)
        if hold is not None and hold.call is not None and hold.call.is_in_thread:
            log.warning("job %r is still running at the end of its grace period", self.spec.name)
        else:
            tasks.add(self._working)
        _, unfinished = await asyncio.wait(tasks, timeout=self.spec.lock.store.timeout)
        for task in unfinished:
            task.cancel()

    async def _refund_attempt(self, hold: LockHold) -> None:
        """Stop counting the running attempt, so that a deployment does not use up retries."""
        # Record the refund at the start of the grace period, and not at its end. The process may be
        # killed before the function finishes, and the next worker would then count the attempt as
        # lost and, with `attempts=1`, mark the run as failed.
        if hold.is_running and hold.signal.reason is StopReason.SHUTDOWN:
            with contextlib.suppress(ServiceError):
                await self.update_run(hold, JobState.refund)

    @contextlib.asynccontextmanager
    async def hold_lock(self) -> AsyncIterator[LockHold]:
        """Wait for the job's lock, and hold it for an `async with` block."""
        contender = Contender(self.spec.lock)
        self._queued_at = boot_clock.now()
        try:
            await contender.acquire()
        finally:
            self._queued_at = None
        hold = self._hold = LockHold(contender)
        try:
            yield hold
        finally:
            await self._release_if_ended(hold)
            self._hold = None

    async def _release_if_ended(self, hold: LockHold) -> None:
        """Release the lock, unless the function is still running."""
        # A thread cannot be cancelled. If the event loop shuts down 2 s into a 60 s run, releasing
        # the lock would let another worker start the same run immediately, beside the thread.
        # Leaving the lease to expire instead gives the process a TTL in which to exit.
        if not hold.is_running:
            await hold.contender.release()

    def new_attempt(self, hold: LockHold) -> Attempt:
        """A new attempt by this process, starting now."""
        return Attempt(hold.token, f"{socket.gethostname()}:{os.getpid()}", self.clock.now())

    def may_start(self, state: JobState, hold: LockHold) -> bool:
        """Whether this worker may start an attempt. Raises LockLost if it has lost the lock."""
        # Reading the state can take arbitrarily long, so check the lease again. Worker A acquires
        # the lock, and an outage delays its read beyond the TTL. Worker B acquires the lock, but
        # has not recorded an attempt yet, so the state looks idle to A. Without this check, A
        # would call the function without the lock, and B would take the run over while it executes.
        hold.contender.check()
        # The local check cannot see a revocation. An operator breaks A's lock, and B records an
        # attempt while A's deadline is still seconds away. A must find B's higher token in the
        # state, or A would take B's attempt for that of a dead worker and run beside it.
        state.reject_former_holder(hold.token)
        return self.versions.is_active(state) and not self.stopping.is_set()

    async def update_run(self, hold: LockHold, change: Callable[[JobState, Run], None]) -> None:
        """Update the run of this hold, unless another worker has taken the run over."""
        # The condition is the attempt's token, not the lock. If A loses the lock and finishes
        # before anyone else starts, recording "done" saves a second execution. But once B has
        # started its own attempt, a late "done" from A must not end the run that B is executing.

        def change_own_run(state: JobState) -> None:
            run = state.run_of(hold.token)
            if run is not None:
                change(state, run)

        await self.repository.update(change_own_run)

    async def call(
        self, hold: LockHold, run: RunContext, *monitors: Coroutine[Any, Any, None]
    ) -> BaseException | None:
        """Call the function while `monitors` run concurrently. Returns its exception, if any."""
        self.health.work.recover()
        function = bind_run(self.spec.function, self.spec.run_parameter, run)
        tasks = [asyncio.create_task(each) for each in (self._cancel_if_lost(hold), *monitors)]
        call = hold.call = JobInvocation(
            function, self._hooks.wrappers_for(run), self._hooks.thread_wrappers
        )
        if hold.signal.reason is not None:  # shutdown began while the attempt was being recorded
            hold.cancel(hold.signal.reason)
        try:
            await asyncio.wait({call.task})
        except asyncio.CancelledError:
            hold.cancel(StopReason.SHUTDOWN)
            if not call.is_in_thread:
                await asyncio.wait({call.task})
            raise
        finally:
            for task in tasks:
                task.cancel()
            self.health.duration.close()
        return call.error

    async def _cancel_if_lost(self, hold: LockHold) -> None:
        await hold.lock_lost()
        log.warning("job %r lost its lock; asking the function to stop", self.spec.name)
        hold.cancel(StopReason.LOCK_LOST)

    async def report_failure(self, run: RunContext, error: BaseException) -> None:
        """Report a failure, and call `on_failure`. An exception from that is only logged."""
        if not self.stopping.is_set():
            self.health.report_failure(error)
        if self.spec.on_failure is None:
            return
        callback = functools.partial(self.spec.on_failure, run, error)
        call = JobInvocation(callback, thread_wrappers=self._hooks.thread_wrappers)
        try:
            await asyncio.wait({call.task}, timeout=HOOK_MAX_S)
        finally:
            call.cancel()
        if not call.task.done():
            log.error("job %r: on_failure timed out after %g s", self.spec.name, HOOK_MAX_S)
        elif call.error is not None:
            log.error("job %r: on_failure raised an exception", self.spec.name, exc_info=call.error)


async def first_of(*waits: Coroutine[Any, Any, object]) -> None:
    """Wait until the first of several coroutines finishes, and cancel the others."""
    tasks = [asyncio.create_task(each) for each in waits]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
    for task in done:
        task.result()
