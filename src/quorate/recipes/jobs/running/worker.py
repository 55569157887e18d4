"""One process's participation in one job: holding the lock, and graceful shutdown.

The kinds of jobs differ in when they acquire a lock and in what they record. This module
has what they share, apart from the call itself (`caller`) and its reports (`reporter`).
"""

import asyncio
import contextlib
import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping

from quorate._util.backoff import Backoff
from quorate._util.net import process_name
from quorate._util.tasks import TaskSet
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.fleet.fallback import Fallback
from quorate.recipes.jobs.fleet.placement import Placement
from quorate.recipes.jobs.hooks import Hooks
from quorate.recipes.jobs.operations.job_health import JobHealth
from quorate.recipes.jobs.operations.lock_notes import annotate
from quorate.recipes.jobs.running.caller import Caller
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.reporter import Reporter
from quorate.recipes.jobs.running.supervisor import JobSupervisor
from quorate.recipes.jobs.shards.shard_locks import key_of_other_layout
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.status import JobKind
from quorate.recipes.jobs.storage.state import Attempt, DueRun, JobState
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.recipes.locks.fencing.waits import subject_of
from quorate.recipes.locks.lock_queue import Contender
from quorate.store.api.errors import ServiceError

log = logging.getLogger("quorate")

LAYOUT_POLL_S = 0.05, 1.0
"""The first and the longest delay between two looks at the locks of another number of shards."""

type RunChange = Callable[[JobState, DueRun], None]


class Worker:
    """Participates in one job from `start` to `stop`.

    Attributes:
        spec: The job.
        clock: The time of day.
        repository: The job's state in the store.
        placement: When it is this worker's turn.
        versions: The latest known state, and whether this worker's definition is active.
        health: Why the job is not running, if it should be.
        fallback: Lets another release run the job if this one fails everywhere.
        stopping: Set when the shutdown begins.
        reporter: Reports how a call has ended.
        caller: Calls the function.
        on_queued: Called when this worker queues for the job's lock, or a shard's queue changes.
    """

    def __init__(self, spec: JobSpec, clock: WallClock, hooks: Hooks, placement: Placement) -> None:
        core = spec.lock.core
        self.spec = spec
        self.clock = clock
        self.placement = placement
        self.versions = placement.versions
        self.repository = self.versions.repository
        self.health = JobHealth(core.health, spec.name, spec.definition, core.namespace)
        self.fallback = Fallback(spec.name, self.versions)
        self.health.has_lost_work = self.is_standing_down
        self.stopping = asyncio.Event()
        self.on_queued: Callable[[], object] = lambda: None
        self.reporter = Reporter(spec, self.repository, self.health, self.stopping)
        self.caller = Caller(
            spec, hooks, self.versions, self.health, self.reporter, self.stopping, self._note_loss
        )
        self._holds: list[LockHold] = []  # only a sharded job has several
        self._is_queued = False
        self._tasks = TaskSet()

    def start(self, run_once: Callable[[], Awaitable[None]], supervisor: JobSupervisor) -> None:
        """Call `run_once` repeatedly until `stop`."""

        async def run_until_stopped() -> None:
            try:
                while not self.stopping.is_set():
                    await run_once()
                    self.health.work.withdraw()
            except ServiceError:
                if not self.stopping.is_set():
                    raise

        self._working = supervisor.spawn(run_until_stopped, self.health.work, "cannot run")

    @property
    def is_quiet(self) -> bool:
        """Whether no problem can arise until the job changes or this worker queues for its lock."""
        return not (self._is_queued or self.health.has_suspicion)

    def is_standing_down(self) -> bool:
        """Return whether another release runs the job, because this one has failed everywhere."""
        return self.versions.has_stood_down and self.versions.state is None

    def check_health(self) -> None:
        """Report what keeps the job from running, or that nothing does any more."""
        if not self.stopping.is_set():
            self.health.check_requests(self.spec.lock.core.renewed_at)
            versions = self.versions
            self.health.check_state(versions.error)
            self.health.check_name(versions.modules, versions.has_mixed_code, versions.taken_name)
            may_be_waiting = self._is_queued or self._may_wait_for_lost_holder()
            self.health.check(versions.stored_state, may_be_waiting=may_be_waiting)

    def _may_wait_for_lost_holder(self) -> bool:
        # A standby does not queue behind a holder, which may not have survived a failover.
        if self.spec.definition.kind is not JobKind.SINGLETON:
            return False
        is_holder = any(hold.contender.held for hold in self._holds)
        return not is_holder and self.spec.lock.core.target.failover() is not None

    def note_blocked_fences(self, causes: Mapping[str, str]) -> None:
        """Tell operators which calls wait at a fence, given these health problems by subject."""
        for hold in self._holds:
            if (obstacle := causes.get(subject_of(hold.contender.spec.name), "")) != hold.obstacle:
                hold.obstacle = obstacle
                self._tasks.spawn(annotate(hold.signal, obstacle=obstacle))

    async def stop(self, grace_s: float) -> None:
        """Start no new runs, and give a running function `grace_s` seconds to finish.

        A thread that is still running after that keeps the lock, and its outcome is still recorded.
        """
        self.stopping.set()
        self._tasks.cancel_soon()
        self.fallback.close()
        tasks = set()
        holds = self._holds.copy()
        for hold in holds:
            hold.signal.set(StopReason.SHUTDOWN)
            if not self.spec.definition.shards:
                tasks.add(asyncio.create_task(self._refund_attempt(hold)))
        if not holds:
            self._working.cancel()
        await self._wait_for_functions({self._working} if holds else set(), grace_s)
        self.reporter.end_grace()
        for hold in holds:
            hold.end_grace(StopReason.SHUTDOWN)
        if any(hold.call is not None and hold.call.is_in_thread for hold in holds):
            log.warning("job %r is still running at the end of its grace period", self.spec.name)
        else:
            tasks.add(self._working)
        tasks.add(asyncio.create_task(self._flush_after(tasks & {self._working})))
        _, unfinished = await asyncio.wait(tasks, timeout=self.spec.lock.core.timeout)
        for task in unfinished:
            task.cancel()

    async def _wait_for_functions(self, tasks: set[asyncio.Task[None]], grace_s: float) -> None:
        if tasks := tasks | set(self.caller.late_reports):
            await asyncio.wait(tasks, timeout=grace_s)

    async def _flush_after(self, tasks: set[asyncio.Task[None]]) -> None:
        if tasks:
            await asyncio.wait(tasks)
        await self.caller.late_reports.join()
        await self.reporter.records.flush()

    def close(self) -> None:
        """End all health problems, and the background work that has not stopped in time."""
        self.caller.close()
        self.health.close()
        self.fallback.close()
        self.reporter.records.close()

    async def _refund_attempt(self, hold: LockHold) -> None:
        """Stop counting the running attempt, so that a deployment does not use up retries."""
        # Record the refund at the start of the grace period, and not at its end. The process may be
        # killed before the function finishes, and the next worker would then count the attempt as
        # lost and, with `attempts=1`, mark the run as failed.
        if hold.is_running and hold.signal.reason is StopReason.SHUTDOWN:
            await self.try_update_run(hold, JobState.refund)

    @contextlib.asynccontextmanager
    async def hold_lock(self) -> AsyncIterator[LockHold | None]:
        """Wait for the job's lock, and hold it for an `async with` block.

        The block gets None if another worker has taken the job instead. Leaving the queue then
        saves the renewals of a lease, which for a singleton would go on for weeks.
        """
        contender = Contender(self.spec.lock)
        self._is_queued = True
        self.on_queued()
        try:
            await self._acquire(contender)
        finally:
            self._is_queued = False
        if not contender.token:
            yield None
            return
        async with self.holding(contender) as hold:
            yield hold

    @contextlib.asynccontextmanager
    async def holding(
        self, contender: Contender, admission: Contender | None = None
    ) -> AsyncIterator[LockHold]:
        """Hold a lock that has been acquired, for an `async with` block."""
        hold = LockHold(contender, admission)
        self._holds.append(hold)
        try:
            yield hold
        finally:
            hold.signal.set(StopReason.ENDED)  # wakes the threads that the function has left behind
            try:
                await self._release_if_ended(hold)
            finally:
                self._holds.remove(hold)

    async def wait_for_other_layouts(self) -> None:
        """Wait until no process holds a lock of this job for another number of shards."""
        spec, backoff = self.spec, Backoff(*LAYOUT_POLL_S)
        while await key_of_other_layout(spec.lock.core, spec.name, spec.definition.shards):
            await backoff.wait()

    async def _acquire(self, contender: Contender) -> None:
        """Acquire the lock, unless another worker says first that it holds the lock."""
        loop = asyncio.get_running_loop()

        async def leave_if_taken() -> None:
            await self.versions.wait_until(self.placement.is_held_by_another)
            waiting.reschedule(loop.time())

        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(None) as waiting:
                watcher = asyncio.create_task(leave_if_taken())
                try:
                    await contender.acquire()
                finally:
                    watcher.cancel()

    async def _release_if_ended(self, hold: LockHold) -> None:
        """Release the lock, unless the function is still running."""
        # A thread cannot be cancelled. If the event loop shuts down 2 s into a 60 s run, releasing
        # the lock would let another worker start the same run immediately, beside the thread.
        # Leaving the lease to expire instead gives the process a TTL in which to exit.
        if not hold.is_running or hold.is_left_behind:
            await hold.contender.release()

    def begin(self, state: JobState, run: DueRun, hold: LockHold) -> None:
        """Record an attempt by this process, starting now."""
        state.begin(run, Attempt(hold.token, process_name(), self.clock.now()))
        self.placement.take(state)

    def may_start(self, state: JobState, hold: LockHold) -> bool:
        """Whether this worker may start an attempt. Raises LockLost if it has lost the lock."""
        # Reading the state can take arbitrarily long, so check the lease again. Worker A acquires
        # the lock, and an outage delays its read beyond the TTL. Worker B acquires the lock, but
        # has not recorded an attempt yet, so the state looks idle to A. Without this check, A
        # would call the function without the lock, and B would take the run over while it executes.
        hold.check()
        # The local check cannot see a revocation. An operator breaks A's lock, and B records an
        # attempt while A's deadline is still seconds away. A must find B's higher token in the
        # state, or A would take B's attempt for that of a dead worker and run beside it.
        state.reject_former_holder(hold.token)
        return self.versions.is_active(state) and not self.stopping.is_set()

    async def update_run(self, hold: LockHold, change: RunChange) -> bool:
        """Update the run of this hold. Returns False if another worker has taken the run over."""
        # The condition is the attempt's token, not the lock. If A loses the lock and finishes
        # before anyone else starts, recording "done" saves a second execution. But once B has
        # started its own attempt, a late "done" from A must not end the run that B is executing.

        def change_own_run(state: JobState) -> bool:
            run = state.run_of(hold.token)
            if run is not None:
                change(state, run)
            return run is not None

        return await self.repository.update(change_own_run)

    async def try_update_run(self, hold: LockHold, change: RunChange) -> None:
        """Make an update that the work can do without, and ignore an error of the store."""
        with contextlib.suppress(ServiceError):
            await self.update_run(hold, change)

    def _note_loss(self, hold: LockHold) -> None:
        """Tell the other workers that this one has lost the lock."""
        # They do not queue while the state says that a live worker holds the lock. If an operator
        # breaks the lock of a thread that hangs, nobody would take the job over without this.
        if not (self.stopping.is_set() or self.spec.definition.shards):
            passing = self.try_update_run(hold, lambda state, _: self.placement.pass_on(state))
            self._tasks.spawn(passing)
