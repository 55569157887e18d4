"""One process's part in one job: its registration, its turns with the lock, and its orderly stop.

Singletons and scheduled jobs differ in when they take a turn and in what they record. The rest is
here.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import logging
import os
import socket
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Sequence
from typing import Any, NamedTuple

from quorate.errors import InvalidType
from quorate.service.api.errors import ACCESS_ERRORS, ServiceError
from quorate.service.client.core import ClientCore
from quorate.service.client.jobs.context import RunContext, StopReason, StopSignal
from quorate.service.client.jobs.invocation import JobInvocation, Wrapper, accepts
from quorate.service.client.jobs.repository import JobRepository
from quorate.service.client.jobs.state import Attempt, Definition, JobState, Run
from quorate.service.client.jobs.supervisor import supervise
from quorate.service.client.jobs.versions import JobVersions
from quorate.service.client.jobs.wall_clock import WallClock
from quorate.service.client.recipes.lock_queue import Contender, LockSpec

log = logging.getLogger("quorate")

HOOK_MAX_S = 60.0
"""How long a job waits for its `on_failure`."""


class JobSpec(NamedTuple):
    """A decorated function and the arguments of its decorator."""

    name: str
    definition: Definition
    lock: LockSpec
    function: Callable[..., object]
    on_failure: Callable[..., object] | None

    @classmethod
    def checked(
        cls,
        store: ClientCore,
        name: str,
        definition: Definition,
        function: Callable[..., object],
        ttl_s: float,
        on_failure: Callable[..., object] | None,
    ) -> JobSpec:
        """Raise TypeError or ValueError for a job that could not run."""
        name = name or getattr(function, "__name__", "")
        if not name:  # such as functools.partial
            raise InvalidType(f"{function!r} has no name: give it one with name=…")
        if not (accepts(function, 1) or accepts(function, 0)):
            raise InvalidType(f"{name!r} must take one argument, its run, or none")
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise InvalidType(f"{name!r} is a generator, so calling it would do nothing")
        if on_failure is not None and not accepts(on_failure, 2):
            raise InvalidType(f"the on_failure of {name!r} must take two arguments: run and error")
        lock = LockSpec(store, name, ttl_s)
        return cls(name, definition, lock, function, on_failure)


class Turn:
    """One hold of a job's lock, in which its function is called at most once.

    Attributes:
        contender: The holder of the lock.
        token: Its fencing token, which stays here after the release.
        signal: The request to stop.
        call: The call of the function, once it has started.
    """

    def __init__(self, contender: Contender) -> None:
        self.contender = contender
        self.token = contender.token
        self.signal = StopSignal(contender)
        self.call: JobInvocation | None = None

    @property
    def is_running(self) -> bool:
        """Whether the function has started, and has not really ended."""
        return self.call is not None and (self.call.is_in_thread or not self.call.task.done())

    @property
    def interruption(self) -> StopReason | None:
        """Why the function was cut short; None if it has ended without learning of a reason."""
        return self.signal.reason if self.signal.is_delivered else None

    def cancel(self, reason: StopReason) -> None:
        """Ask the function to stop, and cancel it if it is a coroutine."""
        self.signal.set(reason)
        if self.call is not None and self.call.cancel():
            self.signal.is_delivered = True

    async def lock_lost(self) -> None:
        """Wait until the lease of the lock has run out."""
        assert self.contender.lease is not None
        await self.contender.lease.expired.wait()


class Worker:
    """Takes part in one job from `start` to `stop`.

    Attributes:
        spec: The job.
        clock: The time of day.
        keys: The job's keys.
        roster: The job's latest state.
        stopping: Set when `stop` begins.
        denial: Gets the error as its result if the client's user may not run the job.
    """

    def __init__(self, spec: JobSpec, clock: WallClock, wrappers: Sequence[Wrapper]) -> None:
        store = spec.lock.store
        self.spec = spec
        self.clock = clock
        self.keys = JobRepository(store, spec.name)
        self.roster = JobVersions(store, spec.name, spec.definition, spec.lock.ttl_s, clock)
        self.stopping = asyncio.Event()
        self.denial: asyncio.Future[ServiceError] = asyncio.get_running_loop().create_future()
        self._wrappers = wrappers
        self._turn: Turn | None = None

    def start(self, take_turn: Callable[[], Awaitable[None]]) -> None:
        """Register, and call `take_turn` again and again."""

        async def take_turns() -> None:
            try:
                while not self.stopping.is_set():
                    await take_turn()
            except ServiceError:
                if not self.stopping.is_set():
                    raise

        label = f"job {self.spec.name!r}"
        self._following = asyncio.create_task(
            self._supervise(f"the watch of {label}", self.roster.follow)
        )
        self._working = asyncio.create_task(self._supervise(label, take_turns))

    async def _supervise(self, label: str, work: Callable[[], Awaitable[None]]) -> None:
        try:
            await supervise(label, work)
        except ACCESS_ERRORS as error:
            if not self.denial.done():
                log.error("job %r may not run, so all jobs stop: %s", self.spec.name, error)
                self.denial.set_result(error)

    async def stop(self, grace_s: float) -> None:
        """Start nothing new, and give a running function `grace_s` seconds to end.

        A thread that runs on after that keeps the lock, and its end is still recorded.
        """
        self.stopping.set()
        self._following.cancel()
        chores = {self._following}
        turn = self._turn
        if turn is None:
            self._working.cancel()
        else:
            turn.signal.set(StopReason.SHUTDOWN)
            chores.add(asyncio.create_task(self._refund_attempt(turn)))
            await asyncio.wait({self._working}, timeout=grace_s)
            turn.cancel(StopReason.SHUTDOWN)
        if turn is not None and turn.call is not None and turn.call.is_in_thread:
            log.warning("job %r is still running at the end of its grace period", self.spec.name)
        else:
            chores.add(self._working)
        _, unfinished = await asyncio.wait(chores, timeout=self.spec.lock.store.timeout)
        for task in unfinished:
            task.cancel()

    async def _refund_attempt(self, turn: Turn) -> None:
        """Record the orderly stop at once: the process may be gone before its function ends."""
        if turn.is_running and turn.signal.reason is StopReason.SHUTDOWN:
            with contextlib.suppress(ServiceError):
                await self.update_run(turn, JobState.refund)

    @contextlib.asynccontextmanager
    async def turn(self) -> AsyncIterator[Turn]:
        """Wait for the job's lock, and hold it for an `async with` block."""
        contender = Contender(self.spec.lock)
        await contender.acquire()
        turn = self._turn = Turn(contender)
        try:
            yield turn
        finally:
            await self._release_if_ended(turn)
            self._turn = None

    async def _release_if_ended(self, turn: Turn) -> None:
        """If the event loop ends while a thread runs on, the lease is left to run out."""
        if not turn.is_running:
            await turn.contender.release()

    def new_attempt(self, turn: Turn) -> Attempt:
        """An attempt that starts here and now."""
        return Attempt(turn.token, f"{socket.gethostname()}:{os.getpid()}", self.clock.now())

    def may_start(self, state: JobState, turn: Turn) -> bool:
        """Whether this worker may start an attempt. Raises LockLost if its turn is over."""
        turn.contender.check()
        state.refuse_former_holder(turn.token)
        return self.roster.is_in_force(state) and not self.stopping.is_set()

    async def update_run(self, turn: Turn, change: Callable[[JobState, Run], None]) -> None:
        """Change the run of this turn, even if the lock is lost, unless it has been taken over."""

        def change_own_run(state: JobState) -> None:
            run = state.run_of(turn.token)
            if run is not None:
                change(state, run)

        await self.keys.update(change_own_run)

    async def call(
        self, turn: Turn, run: RunContext, *monitors: Coroutine[Any, Any, None]
    ) -> BaseException | None:
        """Call the function, with `monitors` beside it. Returns its error once it has ended."""
        function = self.spec.function
        tasks = [asyncio.create_task(each) for each in (self._cancel_if_lost(turn), *monitors)]
        call = turn.call = JobInvocation(
            function, [run] if accepts(function, 1) else [], self._wrappers
        )
        if turn.signal.reason is not None:  # the stop came while the attempt was being recorded
            turn.cancel(turn.signal.reason)
        try:
            await asyncio.wait({call.task})
        except asyncio.CancelledError:
            turn.cancel(StopReason.SHUTDOWN)
            if not call.is_in_thread:
                await asyncio.wait({call.task})
            raise
        finally:
            for task in tasks:
                task.cancel()
        return call.error

    async def _cancel_if_lost(self, turn: Turn) -> None:
        await turn.lock_lost()
        log.warning("job %r has lost its lock, and is told to stop", self.spec.name)
        turn.cancel(StopReason.LOCK_LOST)

    async def report_failure(self, run: RunContext, error: BaseException) -> None:
        """Call the job's `on_failure`, whose own failure is only logged."""
        if self.spec.on_failure is None:
            return
        call = JobInvocation(self.spec.on_failure, [run, error], self._wrappers)
        try:
            await asyncio.wait({call.task}, timeout=HOOK_MAX_S)
        finally:
            call.cancel()
        if not call.task.done():
            log.error("job %r: on_failure has not ended in %g s", self.spec.name, HOOK_MAX_S)
        elif call.error is not None:
            log.error("job %r: on_failure has failed", self.spec.name, exc_info=call.error)


async def first_of(*waits: Coroutine[Any, Any, object]) -> None:
    """Wait until one of some coroutines has ended, and cancel the others."""
    tasks = [asyncio.create_task(each) for each in waits]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
    for task in done:
        task.result()
