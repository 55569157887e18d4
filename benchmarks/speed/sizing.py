"""What does one more client, watch, lock or key cost, and what does distance cost?

Each kind of item is put on a new cluster with TLS and authentication, and the leader's memory and
processor time are read from Linux. Then five replicas run with a delay between them. Command:
`python -m benchmarks.speed sizing`.
"""

import asyncio
import os
import statistics
import tempfile
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, aclosing
from functools import partial
from pathlib import Path
from typing import Annotated, Any

from benchmarks.machine import describe_machine
from benchmarks.speed.distant_cluster import DistantCluster
from quorate import AsyncClient, LocalCluster
from quorate._platform.processes import raise_file_limit
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.runtime.event_loop import run

TIMEOUT_S = 120.0
IDLE_S = 10.0
"""The time over which the cost of upkeep is measured: the default ttl of a lock."""
VALUE = b"x" * 100
CALLERS = 64
WATCHERS = 200
CHANGES = 100
ROUND_TRIPS_MS = 100, 200
SAMPLES = 15
FAILOVERS = 3

Row = dict[str, Any]
Add = Callable[[AsyncExitStack, AsyncClient, str, int], Awaitable[object]]
"""Adds the item of a number, which lasts until the stack is closed. It is given a client and the
connection string."""


class _Process:
    """The resources that a process has used."""

    def __init__(self, pid: int) -> None:
        self._stat = Path(f"/proc/{pid}/stat")

    def memory_bytes(self) -> int:
        return self._field(24) * os.sysconf("SC_PAGE_SIZE")

    def cpu_s(self) -> float:
        return (self._field(14) + self._field(15)) / os.sysconf("SC_CLK_TCK")

    async def cpu_s_during(self, work: Awaitable[object]) -> float:
        before = self.cpu_s()
        await work
        return self.cpu_s() - before

    def _field(self, number: int) -> int:
        """Return a field, numbered as in proc(5)."""
        return int(self._stat.read_text().rpartition(")")[2].split()[number - 3])


async def _add_client(stack: AsyncExitStack, _: AsyncClient, where: str, number: int) -> None:
    client = await stack.enter_async_context(AsyncClient(where, timeout=TIMEOUT_S))
    await client.put("greeting", VALUE)


async def _add_watch(stack: AsyncExitStack, client: AsyncClient, _: str, number: int) -> None:
    changes = client.watch(f"watched/{number:09}")
    stack.push_async_callback(changes.aclose)
    await anext(changes)


async def _add_lock(stack: AsyncExitStack, client: AsyncClient, _: str, number: int) -> None:
    is_held = asyncio.Event()

    async def hold() -> None:
        async with client.lock(f"lock/{number:09}"):
            is_held.set()
            await asyncio.Future()

    holder = asyncio.create_task(hold())
    stack.callback(_check_and_cancel, holder)
    await is_held.wait()


def _check_and_cancel(holder: asyncio.Task[None]) -> None:
    if holder.done():
        raise RuntimeError("a lock was lost during the measurement") from holder.exception()
    holder.cancel()


async def _add_key(stack: AsyncExitStack, client: AsyncClient, _: str, number: int) -> None:
    await client.put(f"key/{number:09}", VALUE)


ITEMS: dict[str, tuple[Add, int]] = {
    "clients": (_add_client, 1_000),
    "watches": (_add_watch, 20_000),
    "locks": (_add_lock, 2_000),
    "keys": (_add_key, 50_000),
}
"""How to add each kind of item, and how many are added."""


async def _repeat(call: Callable[[int], Awaitable[object]], times: int) -> None:
    """Make a call with each number below `times`, from CALLERS tasks."""
    numbers = iter(range(times))

    async def caller() -> None:
        for number in numbers:
            await call(number)

    await asyncio.gather(*(caller() for _ in range(CALLERS)))


async def _item_cost(cluster: LocalCluster, add: Add, count: int) -> Row:
    where = cluster.connection_string
    leader = _Process(cluster.processes[await asyncio.to_thread(cluster.leader)].pid)
    async with AsyncClient(where, timeout=TIMEOUT_S) as client, AsyncExitStack() as stack:
        await client.put("greeting", VALUE)
        empty_bytes = leader.memory_bytes()
        empty_s = await leader.cpu_s_during(asyncio.sleep(IDLE_S))
        adding_s = await leader.cpu_s_during(_repeat(partial(add, stack, client, where), count))
        upkeep_s = await leader.cpu_s_during(asyncio.sleep(IDLE_S))
        return {
            "count": count,
            "empty_mb": empty_bytes / 1e6,
            "bytes_each": (leader.memory_bytes() - empty_bytes) / count,
            "add_cpu_us": adding_s / count * 1e6,
            "empty_cpu_share": empty_s / IDLE_S,
            "upkeep_cpu_share": upkeep_s / IDLE_S,
        }


async def _delivery_cost(cluster: LocalCluster, watchers: int) -> Row:
    where = cluster.connection_string
    leader = _Process(cluster.processes[await asyncio.to_thread(cluster.leader)].pid)
    async with AsyncClient(where, timeout=TIMEOUT_S) as writer, AsyncExitStack() as stack:
        watches = []
        for _ in range(watchers):
            client = await stack.enter_async_context(AsyncClient(where, timeout=TIMEOUT_S))
            watches.append(await stack.enter_async_context(aclosing(client.watch("watched"))))
            await anext(watches[-1])

        async def change() -> None:
            for _ in range(CHANGES):  # one at a time, so that no two share a message
                await writer.put("watched", VALUE)
                for watch in watches:
                    await anext(watch)

        cpu_s = await leader.cpu_s_during(change())
        return {"watchers": watchers, "cpu_us": cpu_s / CHANGES / watchers * 1e6}


async def _duration_ms(work: Awaitable[object]) -> float:
    began = time.perf_counter()
    await work
    return (time.perf_counter() - began) * 1000


async def _distance_cost(cluster: LocalCluster) -> Row:
    async with AsyncClient(cluster.connection_string, timeout=TIMEOUT_S) as client:

        async def write(number: int = 0) -> None:
            await client.put(f"key/{number}", VALUE)

        async def lock() -> None:
            async with client.lock("lock"):
                pass

        await write()
        row: Row = {}
        calls = {"write": write, "read": partial(client.get, "key/0"), "lock": lock}
        for name, call in calls.items():
            row[f"{name}_ms"] = statistics.median(
                [await _duration_ms(call()) for _ in range(SAMPLES)]
            )
        writes = CALLERS * SAMPLES
        row["writes_per_s"] = 1000 * writes / await _duration_ms(_repeat(write, writes))
        row["failovers_ms"] = []
        for _ in range(FAILOVERS):
            await asyncio.to_thread(cluster.crash, "leader")
            row["failovers_ms"].append(await _duration_ms(write()))
            await asyncio.to_thread(cluster.start)
            await asyncio.sleep(IDLE_S / 2)  # for the replica to start and rejoin
        return row


def measure_item(directory: Path, item: str, *, scale: float) -> Row:
    """Return the cost of one kind of ITEMS, on a new cluster in `directory`."""
    add, count = ITEMS[item]
    with LocalCluster(directory, 3, 0, secure=True) as cluster:
        return {"item": item} | run(_item_cost(cluster, add, max(1, round(scale * count))))


def measure_delivery(directory: Path, watchers: int) -> Row:
    """Return the cost of sending one change to one of many clients that watch the same key."""
    with LocalCluster(directory, 3, 0, secure=True) as cluster:
        return run(_delivery_cost(cluster, watchers))


def measure_distance(directory: Path, round_trip_ms: int) -> Row:
    """Return the latencies of five replicas at a distance, on a new cluster in `directory`."""
    with DistantCluster(directory, 5, round_trip_s=round_trip_ms / 1000) as cluster:
        return {"round_trip_ms": round_trip_ms} | run(_distance_cost(cluster))


def sizing_command(
    scale: Annotated[float, Option(min=0, help="Multiplies the numbers of items.")] = 1.0,
    json: Json = False,
) -> int:
    """Measure the cost of clients, watches, locks and keys, and of distance between replicas."""
    raise_file_limit()
    with tempfile.TemporaryDirectory(dir=Path.cwd(), prefix=".bench-") as scratch:
        items = [measure_item(Path(scratch, item), item, scale=scale) for item in ITEMS]
        delivery = measure_delivery(Path(scratch, "delivery"), max(1, round(scale * WATCHERS)))
        distances = [measure_distance(Path(scratch, str(ms)), ms) for ms in ROUND_TRIPS_MS]
    if json:
        conditions = {"machine": describe_machine(), "load": round(os.getloadavg()[1], 1)}
        terminal.print_json(
            conditions | {"items": items, "delivery": delivery, "distances": distances}
        )
    else:
        for rows in (items, [delivery], distances):
            terminal.table(list(rows[0]), [list(map(_cell, row.values())) for row in rows])
    return 0


def _cell(figure: Any) -> str:
    if isinstance(figure, list):
        return " ".join(map(_cell, figure))
    return f"{figure:,.3f}" if isinstance(figure, float) else str(figure)
