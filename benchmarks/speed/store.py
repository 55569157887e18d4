"""What does a store of a million keys cost: memory, start, snapshots, and catching up?

Three local replicas are filled. Callers write before and during a snapshot. Then one replica is
restarted, and another starts with an empty disk. Command: `python -m benchmarks.speed store`.
"""

import asyncio
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Coroutine
from pathlib import Path
from typing import Annotated, Any

from benchmarks.machine import describe_machine
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.client.async_client import AsyncClient
from quorate.runtime.event_loop import run
from quorate.store.api.errors import Unavailable
from quorate.store.api.status_report import Report
from quorate.store.transports.native.admin import status

FILLERS = 256
CALLERS = 16
BULK_BYTES = 512 << 10
BEFORE_S = 5.0


async def _fill(client: AsyncClient, keys: int, value: bytes) -> None:
    numbers = iter(range(keys))

    async def some() -> None:
        for number in numbers:
            await client.put(f"{number:09}", value)

    await asyncio.gather(*(some() for _ in range(FILLERS)))


async def _latencies(client: AsyncClient, meanwhile: Coroutine[Any, Any, None]) -> list[float]:
    """The latencies of small writes, in ms, sorted. Each caller writes one after the other."""
    found: list[float] = []
    other = asyncio.create_task(meanwhile)

    async def write(number: int) -> None:
        while not other.done():
            before = time.perf_counter()
            await client.put(f"small {number}", b"x" * 64)
            found.append((time.perf_counter() - before) * 1000)

    await asyncio.gather(*(write(number) for number in range(CALLERS)))
    return sorted(found)


class _Store:
    """The cluster that is measured."""

    def __init__(self, cluster: LocalCluster) -> None:
        self._cluster = cluster

    def saving(self) -> bool:
        """Return whether any replica is writing a snapshot."""
        return any(self._cluster.directory.glob("n*/new state"))

    async def saved(self) -> None:
        """Wait until no replica is writing a snapshot."""
        while self.saving():
            await asyncio.sleep(0.1)

    def memory_mb(self) -> float:
        """The memory of the replica that uses most, as reported by Linux."""
        sizes = [0.0]
        for process in self._cluster.processes.values():
            lines = Path(f"/proc/{process.pid}/status").read_text().splitlines()
            sizes += [int(line.split()[1]) / 1024 for line in lines if line.startswith("VmRSS")]
        return max(sizes)

    async def leader(self) -> Report:
        """The status of the leader."""
        answers = (status(endpoint, 30) for endpoint in self._cluster.endpoints)
        reports = await asyncio.gather(*answers, return_exceptions=True)
        return next(each for each in reports if isinstance(each, Report) and each.leads)

    async def restart_s(self, node: str) -> float:
        """Start a replica, and return how long it takes until it votes and has caught up."""
        leader = await self.leader()
        began = time.perf_counter()
        await asyncio.to_thread(self._cluster.start, wait=False)
        while True:
            await asyncio.sleep(0.05)
            try:
                report = await status(leader.endpoints[node], 30)
            except Unavailable:
                continue
            votes = report.role == "follower" and report.members.get(node) == "voter"
            if votes and report.applied >= leader.applied:
                return time.perf_counter() - began


async def _measure(cluster: LocalCluster, keys: int, value_bytes: int) -> dict[str, float]:
    store = _Store(cluster)
    figures: dict[str, float] = {"keys": keys, "value_bytes": value_bytes}
    async with AsyncClient(cluster.endpoints, timeout=120) as client:
        began = time.perf_counter()
        await _fill(client, keys, b"x" * value_bytes)
        figures["filled_s"] = time.perf_counter() - began
        await store.saved()
        before = await _latencies(client, asyncio.sleep(BEFORE_S))
        while not store.saving():  # the log grows until a snapshot is due
            await client.put("bulk", b"x" * BULK_BYTES)
        began = time.perf_counter()
        during = await _latencies(client, store.saved())
        figures["snapshot_s"] = time.perf_counter() - began
        figures["memory_mb"] = store.memory_mb()
        for name, found in (("before", before), ("during", during)):
            figures[f"p50_{name}_ms"] = found[len(found) // 2]
            figures[f"p99_{name}_ms"] = found[int(0.99 * len(found))]
        leader = (await store.leader()).node
        one, other = sorted(cluster.processes.keys() - {leader})
        cluster.crash(one)
        figures["start_s"] = await store.restart_s(one)
        cluster.crash(other)
        shutil.rmtree(cluster.directory / other)
        replace = ("member", "replace", other, "--dir", str(cluster.directory))
        await asyncio.to_thread(
            subprocess.run,
            [sys.executable, "-m", "quorate", *replace],
            check=True,
            stdout=subprocess.DEVNULL,
        )
        figures["catch_up_s"] = await store.restart_s(other)
    return figures


def store_command(
    keys: Annotated[int, Option(min=1000, help="The number of keys.")] = 1_000_000,
    value_bytes: Annotated[int, Option(min=0, help="The length of each value.")] = 1000,
    json: Json = False,
) -> int:
    """Measure a large store: memory, start, snapshots, catching up."""
    with (
        tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch,
        LocalCluster(Path(scratch) / "data", 3, 0) as cluster,
    ):
        figures = run(_measure(cluster, keys, value_bytes))
    if json:
        terminal.print_json({"machine": describe_machine()} | figures)
    else:
        terminal.table(("figure", "value"), [(n, f"{v:,.2f}") for n, v in figures.items()])
    return 0
