"""The workers of a job on simulated hosts, and the deployments that replace them."""

import asyncio
import math
import random
from typing import NamedTuple

from quorate import AsyncClient, GiveUp, JobRun, RetryAfter
from support.simulator import World
from support.system.job_workload.journal import Call, Ending, Journal, Stint
from support.system.job_workload.plan import Plan, Version
from support.system.simulated import TIMEOUT_S
from support.system.workload.setting import Violated

HOSTS = ("w1", "w2", "w3", "w4")
STEPS = 3
"""A call does its work in so many pieces, and may ask before each whether it should stop."""


class _Process(NamedTuple):
    stint: Stint
    ended: asyncio.Future[None]


class Fleet:
    """Starts and stops workers.

    Attributes:
        first_hosts: The hosts of the first workers. Deployments use one more.
        trouble_ends: From this time on, calls are quick and succeed.
    """

    def __init__(self, world: World, plan: Plan, journal: Journal) -> None:
        self.first_hosts = HOSTS[: world.draw.choice((1, 2, 2, 3))]
        self.trouble_ends = math.inf
        self._world = world
        self._plan = plan
        self._journal = journal
        self._processes: dict[str, _Process] = {}

    async def deploy(self, until: float) -> None:
        """Start workers, and deploy one version after another until a time has come."""
        draw = self._world.draw
        current = draw.choice(self._plan.versions)
        for _ in self.first_hosts:
            self._start(current)
        while self._journal.now() < until:
            await self._wait(1, 5)
            new = draw.choice(self._plan.versions)
            hosts = draw.sample(list(self._processes), len(self._processes))
            match draw.choice(("rolling", "rolling", "canary", "all at once")):
                case "rolling":
                    await self._roll(hosts, new)
                    current = new
                case "canary":
                    await self._try_out(hosts, current, new)
                case "all at once":
                    await asyncio.gather(*map(self._stop, hosts))
                    await self._wait(0, 9)
                    for _ in hosts:
                        self._start(new)
                    current = new

    def is_idle(self, host: str) -> bool:
        """Whether a host is meant for workers, and has none now."""
        return host in HOSTS and host not in self._processes

    async def _roll(self, hosts: list[str], version: Version) -> None:
        """Replace workers one by one. Each new one starts before or after the old one stops."""
        starts_first = self._world.draw.random() < 0.5
        for host in hosts:
            if starts_first:
                self._start(version)
                await self._wait(0, 1)
            await self._stop(host)
            if not starts_first:
                self._start(version)
            await self._wait(0, 3)

    async def _try_out(self, hosts: list[str], old: Version, new: Version) -> None:
        """Run a new version beside the old one, restart an old worker, and roll back."""
        self._world.counts["rollback"] += 1
        canary = self._start(new)
        await self._wait(1, 5)
        await self._stop(hosts[0])
        self._start(old)
        await self._wait(1, 7)
        await self._stop(canary)

    async def _wait(self, least: float, most: float) -> None:
        await asyncio.sleep(self._world.draw.uniform(least, most) * self._plan.unit_s)

    def _start(self, version: Version) -> str:
        host = next(host for host in HOSTS if host not in self._processes)
        stint = Stint(self._journal.now(), version=version)
        self._journal.stints.append(stint)
        self._processes[host] = _Process(stint, self._world.host(host).run(self._work, stint))
        return host

    async def _stop(self, host: str) -> None:
        """Send SIGTERM, and SIGKILL if the process outlasts its grace period."""
        self._world.counts["orderly stop"] += 1
        stint, ended = self._processes[host]
        stint.end = self._journal.now()
        self._world.host(host).terminate()
        await asyncio.wait({ended}, timeout=self._plan.grace_s + TIMEOUT_S)
        if not ended.done():
            has_begun = stint.end > stint.start + 0.01  # and has its signal handler
            if has_begun and self._journal.is_calm(stint.end, self._journal.now()):
                raise Violated("hand-over", f"{host} has outlasted its grace period")
            self._world.host(host).crash()
            ended.cancel()
        del self._processes[host]

    async def _work(self, stint: Stint) -> None:
        if stint.end < math.inf:  # it has crashed while it was stopping
            return
        async with AsyncClient(timeout=TIMEOUT_S) as client:

            @self._plan.decorator(client, stint.version)
            async def job(run: JobRun) -> None:
                await self._call(run, stint)

            await client.run(grace=self._plan.grace_s)

    async def _call(self, run: JobRun, stint: Stint) -> None:
        now = self._journal.now
        call = Call(
            now(),
            id=run.id,
            scheduled=run.scheduled.timestamp(),
            attempt=run.attempt,
            token=run.token,
            last_success=run.last_success.timestamp() if run.last_success else 0.0,
            stint=stint,
        )
        self._journal.calls.append(call)
        try:
            call.ending = await self._do_work(run)
        except asyncio.CancelledError:
            call.ending = Ending.INTERRUPTED
            call.end = now()
            raise
        call.end = now()
        if call.ending is Ending.RAISED:
            raise self._error_of(call)

    def _error_of(self, call: Call) -> Exception:
        match random.randrange(3) if self._plan.has_retries else None:
            case 0:
                call.gives_up = True
                return GiveUp("the address does not exist")
            case 1:
                call.wait_s = random.choice((0.1, 1.5)) * self._plan.unit_s  # around the backoff
                return RetryAfter(call.wait_s)
        return ConnectionError("the mail server is down")

    async def _do_work(self, run: JobRun) -> Ending:
        if self._journal.now() >= self.trouble_ends:
            return Ending.COMPLETED
        duration_s = random.choice(self._plan.durations_s) * random.uniform(0.5, 1.5)
        asks = random.random() < 0.5
        for _ in range(STEPS):
            if asks and run.should_stop:
                return Ending.INTERRUPTED
            await asyncio.sleep(duration_s / STEPS)
        return Ending.RAISED if random.random() < self._plan.failure_rate else Ending.COMPLETED
