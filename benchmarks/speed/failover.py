"""How long do clients wait for a write when the leader fails?

Clients are connected and write all the time, to three local replicas. Then the leader is killed,
paused, cut off from the others, or has a disk that takes 3 s for each fsync. The gap is the
longest time between two acknowledged writes of a client.
Command: `python -m benchmarks.speed failover`.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
import tempfile
import time
from pathlib import Path
from typing import Annotated, Any

from benchmarks.machine import describe_machine
from benchmarks.speed.failing_cluster import FAULTS, FailingCluster
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.client.async_client import AsyncClient
from quorate.runtime.event_loop import run
from quorate.store.api.errors import ServiceError

CLIENTS = 4
PAUSE_S = 0.02
FAULT_S = 1.0
"""The shortest duration of a fault."""


class _Writer:
    """A client that writes again and again, and notes the longest gap since `reset`."""

    def __init__(self, client: AsyncClient, number: int) -> None:
        self._client = client
        self._key = f"writer {number}"
        self.reset()

    def reset(self) -> None:
        """Forget earlier gaps."""
        self.latest = time.monotonic()
        self.begun = 0.0
        self.gap_s = 0.0

    async def work(self) -> None:
        """Write until cancelled."""
        while True:
            began = time.monotonic()
            with contextlib.suppress(ServiceError):
                await self._client.put(self._key, b"x" * 64)
                now = time.monotonic()
                self.gap_s = max(self.gap_s, now - self.latest)
                self.latest = now
                self.begun = began
            await asyncio.sleep(PAUSE_S)


async def _gaps(directory: Path, fault: str, times: int, starting: asyncio.Lock) -> list[float]:
    """The longest gap of any client, for each time that the leader fails. In seconds."""
    cluster = FailingCluster(directory)
    gaps = list[float]()
    async with contextlib.AsyncExitStack() as stack:
        stack.callback(cluster.stop)
        async with starting:
            await asyncio.to_thread(cluster.start)
        clients = [
            await stack.enter_async_context(AsyncClient(cluster.endpoints, timeout=30))
            for _ in range(CLIENTS)
        ]
        writers = [_Writer(client, number) for number, client in enumerate(clients)]
        tasks = [asyncio.create_task(writer.work()) for writer in writers]
        for _ in range(times):
            leader = await cluster.settled()
            await asyncio.sleep(random.uniform(0.3, 0.5))
            for writer in writers:
                writer.reset()
            struck = time.monotonic()
            cluster.inject(fault, leader)
            await asyncio.sleep(FAULT_S)
            while any(writer.begun < struck + FAULT_S / 2 for writer in writers):
                await asyncio.sleep(PAUSE_S)
            gaps.append(max(writer.gap_s for writer in writers))
            cluster.heal()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    return gaps


async def _all_gaps(directory: Path, times: int) -> dict[str, list[float]]:
    """The gaps for every fault, measured on clusters that run side by side."""
    starting = asyncio.Lock()  # twelve replicas that start at once may miss their deadline
    work = (_gaps(directory / fault, fault, times, starting) for fault in FAULTS)
    return dict(zip(FAULTS, await asyncio.gather(*work), strict=True))


def failover_command(
    times: Annotated[int, Option(min=1, help="Repetitions of each fault.")] = 50,
    json: Json = False,
) -> int:
    """Measure how long clients wait for a write when the leader fails."""
    with tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch:
        found = run(_all_gaps(Path(scratch), times))
    rows: list[dict[str, Any]] = []
    for fault, gaps in found.items():
        gaps.sort()
        p50, p99 = (gaps[round(share * (len(gaps) - 1))] for share in (0.5, 0.99))
        rows.append({"leader": fault, "times": times, "p50_s": p50, "p99_s": p99})
    if json:
        terminal.print_json({"machine": describe_machine(), "clients": CLIENTS, "rows": rows})
        return 0
    cells = [(r["leader"], str(times), f"{r['p50_s']:.2f}", f"{r['p99_s']:.2f}") for r in rows]
    terminal.table(("leader", "times", "p50 s", "p99 s"), cells)
    return 0
