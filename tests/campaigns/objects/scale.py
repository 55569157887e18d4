"""A million calls, and a state of 100 MB, on a Paxos cluster.

The run fails if memory or the store grows with the calls, or if a snapshot costs a lock its lease.

To run it: `PYTHONPATH=tests python -m campaigns.objects.scale [CALLS MEGABYTES]`.
"""

from __future__ import annotations

import asyncio
import json
import multiprocessing
import os
import sys
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from typing import Any

import psutil

import quorate
from quorate import AsyncClient, LocalCluster
from quorate.service.client.async_client import core_of
from quorate.service.recipes.replicated import snapshotter
from quorate.service.recipes.replicated.log import ObjectLog
from support.service.recipes.bank import Bank
from support.service.workload.setting import Violated
from support.waiting import HANG_S

CALLERS = 500
SAMPLES = 10
HISTORY_BYTES = 4 << 20
"""The default history has room for all calls, and would hide whether a replica's memory levels."""
GROWTH_MAX = 1.2
DOCUMENT_BYTES = 200
BATCH = 1000
TTL_S = 3.0


@dataclass
class Archive:
    documents: dict[int, str] = field(default_factory=dict)

    @quorate.command
    def store(self, documents: dict[int, str]) -> int:
        self.documents.update(documents)
        return len(self.documents)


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
    if (
        has_grown
        or last["store_kb"] * 1000 > 2 * snapshotter.LOG_BYTES_MIN
        or last["calls"] != calls
    ):
        raise Violated("bounded", str(samples))
    return samples


def join(endpoints: list[str]) -> dict[str, Any]:
    """In a new process: load the archive while holding a lock, and make a call."""
    with quorate.Client(endpoints) as client, client.lock("joiner", ttl=TTL_S):
        began_s, cpu_s = time.monotonic(), time.process_time()
        archive = client.replicated("archive", Archive)
        return {
            "documents": archive.call(Archive.store, {}),
            "join_s": round(time.monotonic() - began_s, 1),
            "join_cpu_s": round(time.process_time() - cpu_s, 1),
            "joiner_mb": _megabytes(os.getpid()),
        }


async def large_state(cluster: LocalCluster, megabytes: int) -> dict[str, Any]:
    """Write while holding a lock until a snapshot has the whole state, and let a process join."""
    count = megabytes * 1_000_000 // DOCUMENT_BYTES
    slowest_s = 0.0
    async with AsyncClient(cluster.endpoints) as client, client.lock("writer", ttl=TTL_S):
        log = ObjectLog(core_of(client), "archive", None)
        archive = client.replicated("archive", Archive)
        start = 0
        while not start or (manifest := await log.read_manifest()).calls < count // BATCH:
            batch = {
                number % count: f"{number:0{DOCUMENT_BYTES}}"
                for number in range(start, start + BATCH)
            }
            began_s = time.monotonic()
            await archive.call(Archive.store, batch)
            slowest_s = max(slowest_s, time.monotonic() - began_s)
            start += BATCH
        with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
            joined = await asyncio.wrap_future(pool.submit(join, cluster.endpoints))
    if joined["documents"] != count:
        raise Violated("durable", f"expected {count} documents, got {joined}")
    log_mb = (start - manifest.calls * BATCH) * DOCUMENT_BYTES // 1_000_000
    return joined | {
        "snapshot_mb": manifest.size // 1_000_000,
        "log_mb": log_mb,
        "slowest_call_s": round(slowest_s, 1),
        "ttl_s": TTL_S,
    }


def main(calls: int = 1_000_000, megabytes: int = 100) -> None:
    """Print the figures as JSON."""
    results: dict[str, Any] = {"load_before": round(os.getloadavg()[0], 1)}
    for measure, size in ((many_calls, calls), (large_state, megabytes)):
        with tempfile.TemporaryDirectory() as directory, LocalCluster(directory, port=0) as cluster:
            results[measure.__name__] = asyncio.run(measure(cluster, size))
        print(results[measure.__name__], file=sys.stderr)
    print(json.dumps(results, indent=1))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
