"""What a scenario is given, and the run of many scenarios at once through one outage."""

import asyncio
import contextlib
import itertools
import logging
import random
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterator, Sequence
from pathlib import Path
from typing import Any

from quorate import AsyncClient, OutcomeUnknown, QueueEntry
from support.servers.process import ProcessFault
from support.system.conformance.backends import Backend
from support.waiting import HANG_S, eventually

log = logging.getLogger(__name__)
log.setLevel(logging.INFO)  # pytest shows the course of a run that fails

STEP_PAUSE_S = 0.05
STEPS_AFTER_OUTAGE = 3
ATTEMPTS_MAX = 4

Step = Callable[[], Awaitable[object]]
Scenario = Callable[["Stage"], Coroutine[Any, Any, None]]


class Outage:
    """One fault, which strikes when all scenarios are ready for it.

    Attributes:
        is_near: Set just before the fault strikes.
        is_over: Set when the service has accepted a write after the fault.
    """

    def __init__(
        self, backend: Backend, fault: ProcessFault | None, scenarios: Sequence[Scenario]
    ) -> None:
        self.is_near = asyncio.Event()
        self.is_over = asyncio.Event()
        self.fault = fault
        self._backend = backend
        self._awaited = set(scenarios)
        self._victim = 0

    def awaits(self, scenario: Scenario) -> bool:
        """Whether a scenario has yet to say that it is ready."""
        return scenario in self._awaited

    def admit(self, scenario: Scenario) -> None:
        """Note that a scenario is ready, or has failed."""
        self._awaited.discard(scenario)

    async def cause(self) -> None:
        """Strike the leader, and wait until another has taken over, or it is back."""
        if self.fault is None:
            self.is_near.set()
            self.is_over.set()
            return
        await eventually(lambda: not self._awaited)
        self._victim = await asyncio.to_thread(self._backend.find_leader)
        self.is_near.set()
        await asyncio.sleep(random.uniform(0.02, 0.2))  # so that requests are under way
        if self._backend.interrupt is None:
            self.fault.strike(self._victim)
        else:
            await asyncio.to_thread(self._backend.interrupt, self.fault)
        log.info("the leader is struck")
        async with AsyncClient(self._backend.where, timeout=HANG_S) as client:
            await client.lease(HANG_S).grant()  # etcd's client can repeat this write
        log.info("the leader has been replaced")
        if self.fault is ProcessFault.BLINK:
            self.end()
        self.is_over.set()

    def end(self) -> None:
        """Wake the former leader if it is paused."""
        if self.fault and self._victim:
            self.fault.end(self._victim)


class Stage:
    """The surroundings of one scenario. Others use the same service at the same time.

    Attributes:
        where: The value of $QUORATE.
        differences: How this back end differs from others.
        client: A client that is the scenario's own.
        rival: Another one.
        name: A name for locks, groups and jobs that nothing else uses.
        prefix: A prefix of keys that nothing else uses.
        unknown: How many writes have ended in `OutcomeUnknown` within `tolerating_unknown`.
    """

    def __init__(
        self, scenario: Scenario, backend: Backend, outage: Outage, directory: Path
    ) -> None:
        self.where = backend.where
        self.differences = backend.differences
        self.client = self.new_client()
        self.rival = self.new_client()
        self.name = self.prefix = ""
        self.unknown = 0
        self._scenario = scenario
        self._outage = outage
        self._directory = directory
        self._runs = itertools.count(1)

    def new_client(self, namespace: str = "") -> AsyncClient:
        """A further client, which the caller closes."""
        return AsyncClient(self.where, namespace=namespace, timeout=HANG_S)

    def path(self, suffix: str) -> str:
        """The path of a file that nothing else uses."""
        return str(self._directory / f"{self.name}.{suffix}")

    async def queue(self) -> list[QueueEntry]:
        """The holders and waiters of the lock `name`."""
        return [entry for entry in await self.rival.locks() if entry.lock == self.name]

    async def queue_reaches(self, length: int) -> None:
        """Wait until the lock `name` has so many holders and waiters."""

        async def is_reached() -> bool:
            return len(await self.queue()) == length

        await eventually(is_reached)

    async def outage(self, *steps: Step) -> None:
        """Let the leader fail now, if this run has a fault, and wait until it has been replaced.

        Each step is repeated, beside the others, before, during and after the failure.
        """
        self._outage.admit(self._scenario)
        await self._outage.is_near.wait()
        async with asyncio.TaskGroup() as tasks:
            for step in steps:
                tasks.create_task(self._repeat(step))
        await self._outage.is_over.wait()

    async def _repeat(self, step: Step) -> None:
        while not self._outage.is_over.is_set():
            await step()
            await asyncio.sleep(STEP_PAUSE_S)
        for _ in range(STEPS_AFTER_OUTAGE):
            await step()

    @contextlib.contextmanager
    def tolerating_unknown(self) -> Iterator[None]:
        """Count `OutcomeUnknown` instead of raising it, on a back end without sessions."""
        try:
            yield
        except OutcomeUnknown:
            if self.differences.has_sessions:
                raise
            self.unknown += 1

    @contextlib.asynccontextmanager
    async def process(self, module: str, *words: str) -> AsyncIterator[asyncio.subprocess.Process]:
        """Run a Python module with pipes for stdin and stdout, and kill it after the block."""
        pipe = asyncio.subprocess.PIPE
        tests = Path(__file__).parents[3]
        process = await asyncio.create_subprocess_exec(
            sys.executable, "-m", module, *words, stdin=pipe, stdout=pipe, cwd=tests
        )
        try:
            yield process
        finally:
            with contextlib.suppress(ProcessLookupError):
                process.kill()
            await process.communicate()
            process.stdin.close()

    async def perform(self) -> None:
        """Run the scenario. One that does not call `outage` runs again as the leader fails."""
        try:
            async with self.client, self.rival, asyncio.timeout(3 * HANG_S):
                await self._run()
                if self._outage.fault is not None and self._outage.awaits(self._scenario):
                    self._outage.admit(self._scenario)
                    await self._outage.is_near.wait()
                    await self._run()
        except BaseException as error:
            error.add_note(f"in the scenario {self._scenario.__name__}")
            raise
        finally:
            self._outage.admit(self._scenario)

    async def _run(self) -> None:
        """Begin anew, under other names, if the scenario's own write has an unknown outcome.

        Errors of steps arrive in an exception group, and are not forgiven.
        """
        for _ in range(ATTEMPTS_MAX):
            self.name = f"{self._scenario.__name__}-{next(self._runs)}"
            self.prefix = f"{self.name}/"
            self.unknown = 0
            with self.tolerating_unknown():
                await self._scenario(self)
                log.info("%s has passed, with %d unknown outcomes", self.name, self.unknown)
                return
        raise AssertionError(f"each of {ATTEMPTS_MAX} attempts has ended in OutcomeUnknown")


async def perform(
    scenarios: Sequence[Scenario], backend: Backend, fault: ProcessFault | None, directory: Path
) -> None:
    """Run scenarios at the same time. Raises a group with the errors of all that fail."""
    outage = Outage(backend, fault, scenarios)
    stages = [Stage(scenario, backend, outage, directory) for scenario in scenarios]
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(outage.cause())
            runs = (stage.perform() for stage in stages)
            outcomes = await asyncio.gather(*runs, return_exceptions=True)
    finally:
        outage.end()
    if errors := [outcome for outcome in outcomes if outcome is not None]:
        raise BaseExceptionGroup(f"{len(errors)} of {len(scenarios)} scenarios have failed", errors)
