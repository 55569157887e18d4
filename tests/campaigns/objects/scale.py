"""A million calls, and the slowest call and read during a snapshot of 50 MB, on a Paxos cluster.

The run fails if memory or the store grows with the calls, or if a snapshot costs a lock its lease.

To run it: `PYTHONPATH=tests python -m campaigns.objects.scale [CALLS MEGABYTES]`.
"""

import asyncio
import itertools
import json
import math
import multiprocessing
import os
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, MutableMapping
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from statistics import median
from threading import Event
from typing import Any, NamedTuple

import psutil

import quorate
from quorate import AsyncClient, AsyncReplicated, LocalCluster
from quorate.recipes.state_machines import snapshotter
from quorate.recipes.state_machines.follower import MachineFollower
from support.recipes.bank import Bank
from support.recipes.objects import copy_of
from support.system.workload.setting import Violated
from support.waiting import HANG_S

CALLERS = 500
SAMPLES = 10
HISTORY_BYTES = 4 << 20
"""The default history has room for all calls, and would hide whether a replica's memory levels."""
GROWTH_MAX = 1.2
STORE_BYTES_MAX = 4 * snapshotter.BUSY_LOG_BYTES_MIN
"""Calls go on while a snapshot is stored, and the keys of the open segment remain."""
NOTE_BYTES = 120
BATCH = 1000
TTL_S = 3.0
PROBE_INTERVAL_S = 0.002
DELETION_S = 0.5
"""This time after a snapshot still counts as part of it, because the old log is being deleted."""


@dataclass
class Order:
    customer: str
    count: int
    price: float
    note: str


@dataclass
class Shop:
    orders: MutableMapping[int, Order] = field(default_factory=dict)

    @quorate.command
    def store(self, numbers: range, letter: str) -> None:
        for number in numbers:
            customer = f"customer-{number}@example.org"
            self.orders[number] = Order(customer, 1, number / 4, letter * NOTE_BYTES)

    @quorate.command
    def add_one(self, number: int) -> None:
        self.orders[number].count += 1

    def count_of(self, number: int) -> int:
        return self.orders[number].count


class Timing(NamedTuple):
    """One call or read. All processes share the clock `time.monotonic`."""

    name: str
    began_at: float
    ended_at: float


def _megabytes(pid: int) -> int:
    return round(psutil.Process(pid).memory_info().rss / 1e6)


async def many_calls(cluster: LocalCluster, calls: int) -> list[dict[str, int]]:
    """Sample the sizes after each tenth of the calls."""

    async def deposit(account: int) -> None:
        for _ in range(calls // SAMPLES // CALLERS):
            await bank.call(Bank.deposit, str(account), 1)

    samples = []
    async with (
        AsyncClient(cluster.endpoints, timeout=HANG_S) as client,
        client.replicated("bank", Bank) as bank,
    ):
        await client.set_limits(history_bytes=HISTORY_BYTES)
        for _ in range(SAMPLES):
            callers = asyncio.gather(*map(deposit, range(CALLERS)))
            peak_bytes = 0
            while not callers.done():
                await asyncio.wait([callers], timeout=0.1)
                peak_bytes = max(peak_bytes, (await client.info()).used_bytes)
            await callers
            samples.append(
                {
                    "calls": await bank.read(lambda state: sum(state.balances.values())),
                    "store_kb": peak_bytes // 1000,
                    "program_mb": _megabytes(os.getpid()),
                    "replica_mb": max(
                        _megabytes(replica.pid) for replica in cluster.processes.values()
                    ),
                }
            )
    middle, last = samples[SAMPLES // 2 - 1], samples[-1]
    has_grown = any(last[size] > GROWTH_MAX * middle[size] for size in ("program_mb", "replica_mb"))
    if has_grown or last["store_kb"] * 1000 > STORE_BYTES_MAX or last["calls"] != calls:
        raise Violated("bounded", str(samples))
    return samples


def read_elsewhere(endpoints: list[str], is_loaded: Event, should_stop: Event) -> dict[str, Any]:
    """In a new process: load the shop while holding a lock, and then time its reads."""
    with quorate.Client(endpoints) as client, client.lock("reader", ttl=TTL_S):
        began_s = time.monotonic()
        shop = client.replicated("shop", Shop)
        orders = shop.read(lambda state: len(state.orders))
        joined = {"join_s": round(time.monotonic() - began_s, 1), "orders": orders}
        is_loaded.set()
        timings = []
        while not should_stop.wait(PROBE_INTERVAL_S):
            for name, read in (("read", shop.read), ("read_local", shop.read_local)):
                began_s = time.monotonic()
                read(Shop.count_of, 0)
                timings.append(Timing(f"{name} in another process", began_s, time.monotonic()))
        return joined | {"reader_mb": _megabytes(os.getpid()), "timings": timings}


async def _probe(shop: AsyncReplicated[Shop], is_done: Callable[[], bool]) -> list[Timing]:
    """Time small calls and reads in the process that writes the snapshot."""
    timings = []
    probes = [
        ("call", shop.call, Shop.add_one),
        ("read", shop.read, Shop.count_of),
        ("read_local", shop.read_local, Shop.count_of),
    ]
    while not is_done():
        for name, method, function in probes:
            # Each probe first yields, so that it includes the time for which the loop is busy.
            began_s = time.monotonic()
            await asyncio.sleep(0)
            await method(function, 0)
            timings.append(Timing(name, began_s, time.monotonic()))
    return timings


def _is_snapshot_due(follower: MachineFollower) -> bool:
    log_bytes = follower.position.size - follower.manifest.position.size
    return log_bytes >= snapshotter.allowed_log_bytes(follower.manifest.size, is_busy=True)


async def _await_compaction(follower: MachineFollower) -> None:
    if not await follower.waiters.wait(
        lambda: not _is_snapshot_due(follower), follower.waiters.clock() + HANG_S
    ):
        raise Violated("bounded", "a snapshot that is due has not been stored")


def _slowest_ms(timings: list[Timing], start: float, end: float) -> dict[str, dict[str, float]]:
    durations = defaultdict[str, list[float]](list)
    for name, began_at, ended_at in timings:
        if ended_at >= start and began_at <= end:
            durations[name].append(1000 * (ended_at - began_at))
    return {
        name: {"count": len(ms), "median_ms": round(median(ms), 2), "max_ms": round(max(ms), 2)}
        for name, ms in durations.items()
    }


async def large_state(cluster: LocalCluster, megabytes: int) -> dict[str, Any]:
    """Time calls and reads during a snapshot, and then for as long without one."""
    context = multiprocessing.get_context("spawn")
    with context.Manager() as manager, ProcessPoolExecutor(1, context) as pool:
        is_loaded, should_stop = manager.Event(), manager.Event()
        async with (
            AsyncClient(cluster.endpoints) as client,
            client.lock("writer", ttl=TTL_S),
            client.replicated("shop", Shop) as shop,
        ):
            follower, count = copy_of(shop).follower, 0
            while follower.machine.size < megabytes * 1_000_000:
                await shop.call(Shop.store, range(count, count + BATCH), "a")
                count += BATCH
            await _await_compaction(follower)
            reader = pool.submit(read_elsewhere, cluster.endpoints, is_loaded, should_stop)
            try:
                await asyncio.to_thread(is_loaded.wait, HANG_S)
                # Only the bytes that change are logged, so each round has another letter.
                for start in itertools.count(0, BATCH):
                    numbers = range(start % count, start % count + BATCH)
                    await shop.call(Shop.store, numbers, chr(ord("b") + start // count))
                    if _is_snapshot_due(follower):
                        break
                began_s = time.monotonic()
                compaction = asyncio.create_task(_await_compaction(follower))
                timings = await _probe(shop, compaction.done)
                await compaction
                stored_s = time.monotonic()
                timings += await _probe(shop, lambda: time.monotonic() > stored_s + DELETION_S)
                ended_s = time.monotonic()
                timings += await _probe(shop, lambda: time.monotonic() > 2 * ended_s - began_s)
            finally:
                should_stop.set()
            joined = await asyncio.wrap_future(reader)
    if joined["orders"] != count:
        raise Violated("durable", f"expected {count} orders, got {joined['orders']}")
    timings += joined.pop("timings")
    return joined | {
        "snapshot_mb": round(follower.manifest.size / 1e6, 1),
        "snapshot_s": round(stored_s - began_s, 1),
        "during_snapshot": _slowest_ms(timings, began_s, ended_s),
        "without_snapshot": _slowest_ms(timings, ended_s, math.inf),
    }


def main(calls: int = 1_000_000, megabytes: int = 50) -> None:
    """Run both checks, each on a new cluster."""
    for check, size in ((many_calls, calls), (large_state, megabytes)):
        with tempfile.TemporaryDirectory() as directory, LocalCluster(directory, port=0) as cluster:
            print(json.dumps(asyncio.run(check(cluster, size)), indent=1), flush=True)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
