"""How long do clients wait for a write when the leader fails, and is it replaced without need?

Clients are connected and write all the time, to three local replicas, while one of them holds a
lock. Then the leader is stopped, killed, paused, cut off from the others, or has a disk that takes
3 s for each fsync. The gap is the longest time between two acknowledged writes of a client.
Commands: `python -m benchmarks.speed failover`, and `failover-starved` for a leader that has not
failed, but gets little CPU time.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
import os
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated, Any
from unittest import mock

from benchmarks.machine import describe_machine
from benchmarks.speed.failing_cluster import FAULTS, FailingCluster
from quorate import AsyncReplicated, command
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.client.async_client import AsyncClient
from quorate.runtime.event_loop import run
from quorate.store.api.errors import LockLost, ServiceError
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.dispatcher import Dispatcher

CLIENTS = 4
PAUSE_S = 0.02
FAULT_S = 0.3
"""A fault lasts until each client has finished a write that it began this long after the fault."""
ROLLING = "rolling restart"
ROLLING_RESTARTS = 3
UNDER_OBJECT = "paused, under an object"
"""The clients call one object without a break, and the leader is paused twice as many times."""
STARVED_NICENESS = 10
"""A replica then gets a tenth of the CPU time that a busy process gets."""
ERRORS = "failed_calls", "miscounted_writes", "lost_locks"

Row = dict[str, Any]


class _Writer:
    """A client that writes again and again, and notes the longest gap since `reset`."""

    def __init__(self, client: AsyncClient, number: int, pause_s: float) -> None:
        self.writes = 0
        self.failures = 0
        self.is_stopping = False
        self._client = client
        self._key = f"writer {number}"
        self._pause_s = pause_s
        self.reset()

    def reset(self) -> None:
        """Forget earlier gaps."""
        self.latest = time.monotonic()
        self.begun = 0.0
        self.gap_s = 0.0

    async def work(self) -> None:
        """Write until `is_stopping` is set."""
        while not self.is_stopping:
            began = time.monotonic()
            try:
                await self._write()
            except ServiceError:
                self.failures += 1
            else:
                now = time.monotonic()
                self.writes += 1
                self.gap_s = max(self.gap_s, now - self.latest)
                self.latest = now
                self.begun = began
            await asyncio.sleep(self._pause_s)

    async def _write(self) -> None:
        await self._client.put(self._key, b"x" * 64)

    async def miscounted_writes(self) -> int:
        """Return by how many writes the key's version differs from the acknowledged writes."""
        item = await self._client.get(self._key)
        return abs(self.writes - (0 if item is None else item.version))


@dataclass
class Counts:
    """The number of calls of each client."""

    calls: dict[str, int] = field(default_factory=dict)

    @command
    def add(self, name: str) -> None:
        """Count a call."""
        self.calls[name] = self.calls.get(name, 0) + 1


class _Caller(_Writer):
    """A writer that calls a replicated object."""

    @functools.cached_property
    def _counts(self) -> AsyncReplicated[Counts]:
        return self._client.replicated("counts", Counts)

    async def _write(self) -> None:
        await self._counts.call(Counts.add, self._key)

    async def miscounted_writes(self) -> int:
        return abs(self.writes - await self._counts.read(lambda counts: counts.calls[self._key]))


@contextlib.asynccontextmanager
async def _loaded(
    cluster: FailingCluster, row: Row, pause_s: float, kind: type[_Writer] = _Writer
) -> AsyncIterator[list[_Writer]]:
    """Keep writers busy and a lock held during the block, and then add the ERRORS to `row`."""
    async with contextlib.AsyncExitStack() as stack:
        clients = [
            await stack.enter_async_context(AsyncClient(cluster.endpoints, timeout=30))
            for _ in range(CLIENTS)
        ]
        for client in clients:
            await client.get("connected")
        writers = [kind(client, number, pause_s) for number, client in enumerate(clients)]
        row["lost_locks"] = 0
        try:
            async with clients[0].lock("held throughout") as lock, asyncio.TaskGroup() as tasks:
                for writer in writers:
                    tasks.create_task(writer.work())
                yield writers
                for writer in writers:
                    writer.is_stopping = True
                lock.check()
        except* LockLost:
            row["lost_locks"] = 1
        row["writes"] = sum(writer.writes for writer in writers)
        row["failed_calls"] = sum(writer.failures for writer in writers)
        row["miscounted_writes"] = sum([await writer.miscounted_writes() for writer in writers])


@contextlib.contextmanager
def _cluster() -> Iterator[FailingCluster]:
    with (
        tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch,
        FailingCluster(Path(scratch)) as cluster,
    ):
        yield cluster


async def _fail_leader(cluster: FailingCluster, writers: list[_Writer], fault: str) -> None:
    cluster.inject(fault, await cluster.settled())
    struck = time.monotonic()
    while any(writer.begun < struck + FAULT_S for writer in writers):
        await asyncio.sleep(PAUSE_S)


async def _restart_all(cluster: FailingCluster) -> None:
    for node in cluster.names:
        cluster.inject("stopped", node)
        await asyncio.to_thread(cluster.heal)
        await cluster.settled()


async def _measure(cluster: FailingCluster, fault: str, times: int) -> Row:
    """Measure the longest gap of any client, for each time that the fault strikes."""
    row: Row = {"leader": fault, "times": times}
    gaps = list[float]()
    pause_s = PAUSE_S if fault in FAULTS else 0
    kind = _Caller if fault == UNDER_OBJECT else _Writer
    async with _loaded(cluster, row, pause_s, kind) as writers:
        for _ in range(times):
            await cluster.settled()
            await asyncio.sleep(random.uniform(0.3, 0.5))
            for writer in writers:
                writer.reset()
            if fault == ROLLING:
                await _restart_all(cluster)
            else:
                await _fail_leader(cluster, writers, "paused" if fault == UNDER_OBJECT else fault)
            gaps.append(max(writer.gap_s for writer in writers))
            await asyncio.to_thread(cluster.heal)
    return row | {"p50_s": statistics.median(gaps), "max_s": max(gaps)}


def _report(result: dict[str, Any], *, json: bool) -> int:
    """Print a result, and return the exit code, which is 1 if it has any of the ERRORS."""
    rows = result["rows"]
    if json:
        terminal.print_json({"machine": describe_machine(), "clients": CLIENTS} | result)
    else:
        cells = [
            [f"{row[key]:.2f}" if isinstance(row[key], float) else str(row[key]) for key in row]
            for row in rows
        ]
        terminal.table([key.replace("_", " ") for key in rows[0]], cells)
    return int(any(row[error] for row in rows for error in ERRORS))


def failover_command(
    times: Annotated[int, Option(min=1, help="Repetitions of each fault.")] = 20,
    json: Json = False,
) -> int:
    """Measure how long clients wait for a write when the leader fails, or all replicas restart."""
    rows = []
    counts = {UNDER_OBJECT: 2 * times, ROLLING: min(times, ROLLING_RESTARTS)}
    # One at a time, or a restart would slow down another cluster.
    for fault, count in (dict.fromkeys(FAULTS, times) | counts).items():
        with _cluster() as cluster:
            rows.append(run(_measure(cluster, fault, count)))
    return _report({"rows": rows}, json=json)


async def _term(cluster: FailingCluster) -> int:
    """Return the round of the leader's ballot, which each election raises."""
    endpoint = cluster.endpoints[cluster.names.index(await cluster.settled())]
    return int(re.split(r"\D", (await status(endpoint, 30)).ballot)[0])


async def _count_unrest(cluster: FailingCluster, seconds: float) -> Row:
    row: Row = {}
    async with _loaded(cluster, row, PAUSE_S) as writers:
        term = await _term(cluster)
        with mock.patch.object(
            Dispatcher, "on_connected", autospec=True, side_effect=Dispatcher.on_connected
        ) as on_connected:
            for process in cluster.processes.values():
                os.setpriority(os.PRIO_PROCESS, process.pid, STARVED_NICENESS)
            await asyncio.sleep(seconds)
        row["load"] = os.getloadavg()[0]
        row["max_s"] = max(writer.gap_s for writer in writers)
        row["reconnections"] = on_connected.call_count
        row["elections"] = await _term(cluster) - term
    return row


def starved_command(
    seconds: Annotated[float, Option(min=1, help="The duration of each run.")] = 30,
    rounds: Annotated[int, Option(min=1, help="The number of runs.")] = 3,
    busy: Annotated[int, Option(min=0, help="Busy processes to start beside the replicas.")] = 4,
    json: Json = False,
) -> int:
    """Count elections and reconnections while the replicas get little CPU time, but none fails."""
    rows = []
    with contextlib.ExitStack() as stack:
        for _ in range(busy):
            spinning = subprocess.Popen([sys.executable, "-c", "while True: pass"])
            stack.enter_context(spinning)
            stack.callback(spinning.kill)
        for _ in range(rounds):
            with _cluster() as cluster:
                rows.append(run(_count_unrest(cluster, seconds)))
    return _report({"seconds": seconds, "rows": rows}, json=json)
