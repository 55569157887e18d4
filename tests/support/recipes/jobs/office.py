"""Workers with one scheduled job on simulated hosts, and a record of its calls."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

import pytest

from quorate import AsyncClient, JobRun, JobStatus, RunRecord
from support.simulator import World
from support.system.simulated import ENDPOINTS, start_replicas

TTL_S = 2.0
PERIOD_S = 4.0


class Office:
    """Starts and stops workers. Each call of their job is noted, and then does `work`."""

    def __init__(
        self, world: World, work: Callable[[JobRun], Awaitable[object]] | None = None
    ) -> None:
        self.started: list[tuple[float, int]] = []  # scheduled time and attempt
        self.hosts: list[str] = []
        self.operator = AsyncClient(ENDPOINTS)
        self._world = world
        self._work = work
        self._stops: dict[str, float] = {}
        start_replicas(world)

    @property
    def times(self) -> list[float]:
        return [time for time, _ in self.started]

    def hire(self, *hosts: str, period_s: float = PERIOD_S, **options: Any) -> None:
        for host in hosts:
            self._world.host(host).run(self._serve, host, period_s, {"ttl": TTL_S} | options)

    def stop(self, host: str, grace_s: float = 0) -> None:
        self._stops[host] = grace_s

    async def status(self) -> JobStatus:
        (status,) = await self.operator.jobs.list()
        return status

    async def records(self) -> list[RunRecord]:
        """Oldest first."""
        return (await self.operator.jobs.runs("report"))[::-1]

    async def _serve(self, host: str, period_s: float, options: dict[str, Any]) -> None:
        async with AsyncClient(ENDPOINTS, timeout=options["ttl"]) as client:

            @client.every(period_s, **options)
            async def report(run: JobRun) -> None:
                self.started.append((run.scheduled.timestamp(), run.attempt))
                self.hosts.append(host)
                if self._work is not None:
                    await self._work(run)

            running = asyncio.create_task(client._scheduler.run())
            while host not in self._stops:
                await asyncio.sleep(0.25)
            await client._scheduler.stop(self._stops[host])
            await running


def assert_one_outcome_each(records: list[RunRecord], period_s: float = PERIOD_S) -> None:
    """The records cover consecutive scheduled times, without a gap or an overlap."""
    times = sorted(
        record.scheduled.timestamp() + n * period_s
        for record in records
        for n in range(record.count)
    )
    expected = [times[0] + n * period_s for n in range(len(times))]
    assert times == pytest.approx(expected, rel=0, abs=1e-4)
