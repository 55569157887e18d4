"""Workers with one sharded job on simulated hosts, and a record of its calls."""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any

from quorate import AsyncClient, JobStatus, ShardRun
from support.simulator import World, start_service

JOB = "indexer"


@dataclass
class Call:
    """One call of the function. The times are those of the simulation."""

    host: str
    run: ShardRun
    started: float
    ended: float | None = None


class Fleet:
    """Starts and stops workers beside one replica.

    Attributes:
        operator: A client that is no worker.
        clients: The client of each worker, by host.
        calls: All calls, in the order in which they started.
        work: What a call does. By default, it waits until it is cancelled.
    """

    def __init__(self, world: World) -> None:
        start_service(world, ["n1"])
        self.operator = AsyncClient()
        self.clients: dict[str, AsyncClient] = {}
        self.calls: list[Call] = []
        self.work: Callable[[ShardRun], Awaitable[object]] = lambda run: asyncio.Event().wait()
        self._world = world
        self._programs: dict[str, Any] = {}

    @property
    def running(self) -> list[Call]:
        """The calls that have not ended, and still hold their locks."""
        crashed = self._programs.keys() - self.clients.keys()
        return [call for call in self.calls if call.ended is None and call.host not in crashed]

    @property
    def loads(self) -> list[int]:
        """How many shards each worker is running, sorted."""
        return sorted(Counter(call.host for call in self.running).values())

    def start(self, *hosts: str, shards: int, **options: Any) -> None:
        """Start a worker on each host. With 0 shards, the job is a singleton."""
        for host in hosts:
            self._programs[host] = self._world.host(host).run(self._serve, host, shards, options)

    def stop(self, host: str) -> None:
        """Stop a worker gracefully."""
        self._programs[host].cancel()

    def crash(self, host: str) -> None:
        del self.clients[host]
        self._world.host(host).crash()

    async def on[T](self, host: str, function: Callable[[], T]) -> T:
        """Call a function that reads the clock of a worker's host, such as `health` or `held`."""

        async def call() -> T:
            return function()

        return await self._world.host(host).run(call)

    async def status(self) -> JobStatus:
        (status,) = await self.operator.jobs.list()
        return status

    async def _serve(self, host: str, shards: int, options: dict[str, Any]) -> None:
        async def index(run: ShardRun) -> None:
            call = Call(host, run, self._world.now)
            self.calls.append(call)
            try:
                await self.work(run)
            finally:
                call.ended = self._world.now

        async with AsyncClient() as client:
            self.clients[host] = client
            if shards:
                client.sharded(JOB, shards=shards, **options)(index)
            else:
                client.singleton(JOB, **options)(index)
            await client.run()
