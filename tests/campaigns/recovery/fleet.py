"""Nine workers, of which eight die together shortly before their jobs are due."""

import asyncio
import time
from collections.abc import Callable
from typing import Any

from quorate import AsyncClient, JobRun
from support.waiting import eventually

VICTIMS = 8
JOBS = [f"fleet-{number}" for number in range(6)]
"""Each job orders the workers differently, so the survivor is far back for some of them."""
PERIOD_S = 10
POLL_S = 0.5
LEAD_S = 2.0
TTL_S = 20
"""The dead stay registered for longer than a period."""


async def _work(where: Any, on_run: Callable[[JobRun], object]) -> None:
    async def job(run: JobRun) -> None:
        on_run(run)

    async with AsyncClient(where, timeout=TTL_S) as client:
        for name in JOBS:
            client.every(PERIOD_S, name=name, ttl=TTL_S)(job)
        async with client.lifespan(grace=0):
            await asyncio.Event().wait()


async def run_victims(where: Any) -> None:
    """Run the workers that are going to die."""
    await asyncio.gather(*(_work(where, lambda run: None) for _ in range(VICTIMS)))


class Survivor:
    """The ninth worker. `kill` ends the process that has the other eight."""

    def __init__(self, where: Any, kill: Callable[[], object]) -> None:
        self._where = where
        self._kill = kill
        self._started_at: dict[str, float] = {}

    async def strike(self) -> None:
        """Join the others, and kill them just before the next scheduled time."""
        async with AsyncClient(self._where, timeout=TTL_S) as client:

            async def have_registered(count: int) -> bool:
                await asyncio.sleep(POLL_S)
                return any(job.workers == count for job in await client.jobs.list())

            # A survivor that came first would own all jobs, and have none to take over.
            await eventually(lambda: have_registered(VICTIMS))
            self._working = asyncio.create_task(_work(self._where, self._note))
            await eventually(lambda: have_registered(VICTIMS + 1))
            await eventually(lambda: self._is_idle_before_next_run(client))
        self._kill()
        self._started_at.clear()

    async def finish(self) -> float:
        """Stop once each job has started. Returns by how many seconds the last one was late."""
        await eventually(lambda: len(self._started_at) == len(JOBS))
        self._working.cancel()
        await asyncio.wait({self._working})
        return round(max(self._started_at.values()) - self._due_at, 1)

    async def _is_idle_before_next_run(self, client: AsyncClient) -> bool:
        # On a slow machine, a victim may still or already hold a job's lock, which lasts for a TTL.
        self._due_at = ((time.time() + LEAD_S) // PERIOD_S + 1) * PERIOD_S
        await asyncio.sleep(self._due_at - LEAD_S - time.time())
        jobs = [job for job in await client.jobs.list() if job.name in JOBS]
        return time.time() < self._due_at - LEAD_S / 2 and all(
            not job.holder and job.next_time and job.next_time.timestamp() == self._due_at
            for job in jobs
        )

    def _note(self, run: JobRun) -> None:
        self._started_at.setdefault(run.name, time.time())
