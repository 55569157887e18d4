"""Put load on a cluster: each caller waits for an answer before it sends the next request."""

import asyncio
import os
import subprocess
import time
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any

import msgspec

from quorate.client.async_client import AsyncClient
from quorate.store.api.errors import ServiceError
from quorate.store.config.files import Members

KEYS = 1000
WARM_S = 1.0


class Load(msgspec.Struct, frozen=True, kw_only=True):
    """The results of a load test. Latencies are in ms."""

    operation: str
    clients: int
    connections: int
    value_bytes: int
    seconds: float
    completed: int
    failed: int
    per_second: float
    p50_ms: float
    p99_ms: float
    cpu_us: float


class _Callers:
    """Callers that share some clients, and their latencies after the warm-up."""

    def __init__(self, links: list[AsyncClient], operation: str, value: bytes) -> None:
        self.links = links
        self.operation = operation
        self.value = value
        self.latencies: list[float] = []
        self.failed = 0

    async def run(self, number: int, began: float, end: float) -> None:
        """Send one request after the other until `time.perf_counter` reaches `end`."""
        link = self.links[number % len(self.links)]
        now = time.perf_counter
        put = self.operation == "put"
        count = 0
        while (before := now()) < end:
            key = f"key-{number}-{count % KEYS}".encode()
            count += 1
            try:
                await (link.put(key, self.value) if put else link.get(key))
            except ServiceError:
                self.failed += 1
                continue
            if before > began:
                self.latencies.append(now() - before)


def used_s(processes: Iterable[subprocess.Popen[Any]]) -> float:
    """The processor time of these processes, and of this one."""
    paths = (Path(f"/proc/{process.pid}/stat") for process in processes)
    stats = [path.read_text().rpartition(")")[2].split() for path in paths if path.exists()]
    ticks = sum(int(stat[11]) + int(stat[12]) for stat in stats)
    return ticks / os.sysconf("SC_CLK_TCK") + time.process_time()


async def load(
    endpoints: str | Sequence[str] | Members,
    *,
    clients: int,
    seconds: float,
    operation: str = "put",
    value_bytes: int = 64,
    connections: int = 1,
    used_s: Callable[[], float] = time.process_time,
) -> Load:
    """Run `clients` concurrent callers over `connections` connections of this process.

    `used_s` is the clock for processor time.
    """
    links = [AsyncClient(endpoints, timeout=10) for _ in range(connections)]
    callers = _Callers(links, operation, b"x" * value_bytes)
    try:
        for link in links:  # connect first
            await link.get("key-")
        warm_s = min(WARM_S, seconds / 3)
        began = time.perf_counter() + warm_s
        work = (callers.run(number, began, began + seconds) for number in range(clients))
        working = asyncio.gather(*work)
        await asyncio.sleep(warm_s)
        before_s = used_s()
        await working
        cpu_s = used_s() - before_s
    finally:
        for link in links:
            await link.close()
    latencies = sorted(callers.latencies)
    return Load(
        operation=operation,
        clients=clients,
        connections=connections,
        value_bytes=value_bytes,
        seconds=seconds,
        completed=len(latencies),
        failed=callers.failed,
        per_second=len(latencies) / seconds,
        p50_ms=_percentile(latencies, 0.5),
        p99_ms=_percentile(latencies, 0.99),
        cpu_us=round(1e6 * cpu_s / max(len(latencies), 1), 1),
    )


def _percentile(ordered: list[float], share: float) -> float:
    return ordered[int(share * (len(ordered) - 1))] * 1000 if ordered else float("nan")
