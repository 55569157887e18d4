"""Workers with many jobs on simulated hosts, and what they write."""

import asyncio
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable
from typing import Any

from quorate import AsyncClient, JobRun
from support.simulator import World, start_service

PERIOD_S = 4.0


class Workers:
    """Starts and stops workers beside one replica, or on the `store` with this address.

    Attributes:
        operator: A client that is no worker.
        clients: The client of each worker, by host.
        hosts: For each job, the hosts on which its calls have started.
        lateness: For each job, how many seconds after its scheduled time each call has started.
        work: What a call does.
    """

    def __init__(self, world: World, store: str | None = None) -> None:
        if store is None:
            start_service(world, ["n1"])
        self._store = store
        self.operator = AsyncClient(store)
        self.clients: dict[str, AsyncClient] = {}
        self.hosts = defaultdict[str, list[str]](list)
        self.lateness = defaultdict[str, list[float]](list)
        self.work: Callable[[str], Awaitable[object]] = lambda host: asyncio.sleep(0)
        self._world = world

    def start(
        self,
        *hosts: str,
        jobs: Iterable[str] = ("report",),
        period_s: float = PERIOD_S,
        **options: Any,
    ) -> None:
        """Start a worker on each host, with a scheduled job for each name."""

        def define(client: AsyncClient, host: str) -> None:
            async def job(run: JobRun) -> None:
                self.hosts[run.name].append(host)
                self.lateness[run.name].append(time.time() - run.scheduled.timestamp())
                await self.work(host)

            for name in jobs:
                client.every(period_s, name=name, **options)(job)

        self.start_with(define, *hosts)

    def start_with(self, define: Callable[[AsyncClient, str], object], *hosts: str) -> None:
        """Start a worker on each host, with the jobs that `define` gives its client."""

        async def serve(host: str) -> None:
            async with AsyncClient(self._store) as client:
                self.clients[host] = client
                define(client, host)
                await client.run(grace=0)

        for host in hosts:
            self._world.host(host).run(serve, host)

    async def writes_during(self, seconds: float) -> int:
        """How many writes change keys in this time."""
        before = (await self.operator.info()).revision
        await asyncio.sleep(seconds)
        return (await self.operator.info()).revision - before

    async def keys(self, containing: str) -> list[bytes]:
        """The keys of jobs that contain some text."""
        items = await self.operator.range(prefix="quorate/jobs/")
        return [item.key for item in items if containing.encode() in item.key]
