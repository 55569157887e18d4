"""A replicated object on simulated hosts, while programs and replicas fail, and a replica lies.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.objects.seeded FROM TO`.
"""

from __future__ import annotations

import asyncio
import gc
import itertools
import json
import sys
from collections.abc import Sequence
from typing import Any
from unittest import mock

from campaigns.objects.workload import HISTORY_CHANGES, Program, Record, check, small_scale
from campaigns.seeded_faults import summary
from quorate import AsyncClient
from quorate.service.recipes.replicated import log
from quorate.service.server.etcd import kv_commands
from quorate.testing import FaultKind, World, run_seed, start_service
from support.service.liars import adversaries, forgery, reads, watches
from support.service.patches import Patch, patched
from support.service.simulated_pbft import NAMES, SimulatedCluster
from support.service.workload.setting import Violated
from support.waiting import HANG_S

STORES = (
    "one replica",
    "paxos",
    "etcd's API",
    "one replica",
    "paxos",
    "pbft",
    "one replica",
)
"""Seeds take these in turn. Through etcd's API, no session recognizes a retry."""
LIARS = adversaries.LIARS | watches.LIARS | reads.LIARS
PROGRAMS = ("app1", "app2")
KINDS = (
    FaultKind.CRASH,
    FaultKind.POWER_LOSS,
    FaultKind.PAUSE,
    FaultKind.ISOLATION,
    FaultKind.ONE_WAY_PARTITION,
    FaultKind.CONNECTION_DROP,
    FaultKind.DELAY,
    FaultKind.SLOW_DISK,
)
BUSY_S = 3.0
THINK_S = 0.35
LASTS_S = (0.1, 0.7, 2.0)
TIMEOUTS_S = (1.0, 3.0)
LATENCY_S = 0.03
CONTROL_SHARE = 20
"""The control runs one seed for this many."""

WITHOUT_DEDUPLICATION: Patch = (
    log,
    "_absent",
    lambda absent: lambda key: absent(key + b"-never" if b"/entries/" in key else key),
)


async def scenario(world: World, store: str = "") -> int:
    """Run the programs under faults, and judge their history. Returns how many calls returned."""
    store = store or STORES[world.seed % len(STORES)]
    world.counts[store] = 1
    records: list[Record] = []
    now = itertools.count().__next__

    def note_lie() -> None:
        world.counts["runs with a lie"] = 1

    with (
        small_scale(100, lambda event: world.counts.update([event])),
        mock.patch.object(forgery, "note_lie", note_lie),
        # A replica stands in for etcd here, which reserves no keys.
        mock.patch.multiple(kv_commands, _RESERVED_START=b"~a", _RESERVED_END=b"~b"),
    ):
        where, replicas = _start(world, store)
        async with AsyncClient(where, timeout=HANG_S) as client:
            await client.set_limits(history_changes=HISTORY_CHANGES)
        end_s = world.now + BUSY_S
        # Without latency, a fault would hardly ever strike between a request and its response.
        for name, replica in itertools.product(PROGRAMS, replicas):
            world.link(name, replica).delay(0, 2 * LATENCY_S)
        world.random_faults([*PROGRAMS, *replicas], BUSY_S, KINDS, 0.5, LASTS_S)
        world.random_faults(replicas, BUSY_S, KINDS[:3], 2.0, LASTS_S[:2])
        program = Program(now, records.append, THINK_S, lambda: world.now > end_s)
        url = where
        if store == "etcd's API":
            url = "etcd://n1:7301"
            world.random_faults(["app1", "n1"], BUSY_S, [FaultKind.CONNECTION_RESET], 0.5, [0.1])
        await asyncio.gather(
            *(
                world.host(name).run(program.run, url, world.draw.choice(TIMEOUTS_S))
                for name in PROGRAMS
            )
        )
        async with AsyncClient(where, timeout=HANG_S) as client:
            world.counts.update(await check(client, records, now()))
    return world.counts["call"]


def _start(world: World, store: str) -> tuple[Any, Sequence[str]]:
    """Start the replicas. Returns how a client finds them, and the names of the correct ones."""
    if store == "pbft":
        faulty = world.draw.choice(("n1", *NAMES))
        liar = list(LIARS.values())[world.seed // len(STORES) % len(LIARS)]
        return SimulatedCluster(world, {faulty: liar}).members, [
            name for name in NAMES if name != faulty
        ]
    names = NAMES[: 3 if store == "paxos" else 1]
    return start_service(world, names, etcd=store == "etcd's API"), names


async def without_sessions(world: World) -> int:
    """The scenario in which only the object's own deduplication prevents doubled calls."""
    return await scenario(world, "etcd's API")


def campaign(first: int, end: int) -> dict[str, Any]:
    """Run these seeds and the control. Failures are also printed to standard error."""
    gc.freeze()  # each run ends with a collection
    results = summary(run_seed(scenario, seed) for seed in range(first, end))
    seeds = range(first, end, CONTROL_SHARE)
    with patched(WITHOUT_DEDUPLICATION):
        failed = [
            seed for seed in seeds if isinstance(run_seed(without_sessions, seed).error, Violated)
        ]
    return results | {"control": {"seeds": len(seeds), "failed": failed}}


if __name__ == "__main__":
    results = campaign(*map(int, sys.argv[1:3]))
    print(json.dumps(results, indent=1))
    sys.exit(bool(results["failures"] or not results["control"]["failed"]))
