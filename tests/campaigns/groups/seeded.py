"""A process group on simulated hosts, while members and replicas fail and history is compacted.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.groups.seeded FROM TO`.
"""

import asyncio
import contextlib
import gc
import itertools
import logging
import sys
from collections.abc import Sequence
from typing import Any
from unittest import mock

from campaigns.groups.history import WITNESS, GroupHistory
from campaigns.groups.mutants import MUTANTS
from campaigns.verdict import conclude, summary
from quorate import AsyncClient, Unavailable
from quorate.server.etcd import kv_commands
from quorate.store.state.leases import Leases
from support.simulator import FaultKind, World, run_seed, start_service
from support.system.patches import patched
from support.system.simulated_pbft import NAMES, SimulatedCluster
from support.system.workload.setting import Violated
from support.waiting import HANG_S

STORES = (*("one replica", "etcd's API", "one replica", "paxos", "one replica") * 4, "pbft")
"""Seeds take these in turn. Through etcd's API, no session recognizes a retry."""
HOSTS = "app1", "app2"
KINDS = (
    FaultKind.CRASH, FaultKind.PAUSE, FaultKind.ISOLATION, FaultKind.ONE_WAY_PARTITION,
    FaultKind.CONNECTION_RESET, FaultKind.POWER_LOSS,
)  # fmt: skip
BUSY_S = 3.5
THINK_S = 0.4
LASTS_S = 0.1, 0.7, 2.0
TTLS_S = 1.5, 5.0
TIMEOUTS_S = 0.7, 3.0
LATENCY_MAX_S = 0.08
MUTANT_SEEDS = 300
QUIET_EVERY = 4
"""In every fourth round of seeds, nobody sends, so that a compaction may hide nothing."""


class GroupRun:
    """The programs of one seed."""

    def __init__(self, world: World) -> None:
        self.history = GroupHistory(world.counts)
        self._world = world
        self._end_s = world.now + BUSY_S
        self.is_quiet = world.seed // len(STORES) % QUIET_EVERY == 1
        self._idle: set[str] = set()

    async def member(self, host: str, where: Any) -> None:
        """Send and read until the run ends, and sometimes leave and join again."""
        draw = self._world.draw
        async with AsyncClient(where, timeout=draw.choice(TIMEOUTS_S)) as client:
            while True:
                await self._take_part(host, client)
                await asyncio.sleep(THINK_S)

    async def _take_part(self, host: str, client: AsyncClient) -> None:
        draw = self._world.draw
        async with (
            asyncio.TaskGroup() as tasks,
            contextlib.AsyncExitStack() as stack,
        ):
            try:
                group = await stack.enter_async_context(
                    client.join_group("g", host, messages=str, ttl=draw.choice(TTLS_S))
                )
            except Unavailable:
                return
            tasks.create_task(self.history.read(host, group))
            sends = []
            while self._world.now < self._end_s:
                burst = range(0 if self.is_quiet else draw.randint(1, 2))
                sends += [tasks.create_task(self.history.send(host, group)) for _ in burst]
                await asyncio.sleep(draw.expovariate(1 / THINK_S))
                if draw.random() < 0.08 and not self.is_quiet:
                    return
            await asyncio.gather(*sends)
            self._idle.add(host)
            await asyncio.Event().wait()

    async def disturb(self, client: AsyncClient, replicas: Sequence[str]) -> None:
        """Compact the history while a member is cut off. Sometimes a process joins and leaves."""
        draw = self._world.draw
        host = self._world.host(name := draw.choice(HOSTS))
        host.isolate()
        for replica in replicas:
            self._world.link(name, replica).reset_connections()
        if draw.random() < 0.5:
            async with client.join_group("g", "visitor", ttl=3600):
                self._world.counts["visits"] += 1
        await client.put("unrelated", "")
        revision = await client.put("unrelated", "")
        await asyncio.sleep(LATENCY_MAX_S)
        await client.compact(revision)
        host.heal()

    async def settle(self) -> None:
        """Wait until all have stopped sending and have caught up. Raises Violated."""
        quiet = 0
        for _ in range(100):
            await asyncio.sleep(THINK_S)
            quiet = quiet + 1 if self._idle == set(HOSTS) and self.history.is_complete() else 0
            if quiet == 2:
                break
        violated = self.history.violations() | (set() if quiet else {"progress"})
        if violated:
            raise Violated(", ".join(sorted(violated)), "in the history of the group")


async def scenario(world: World) -> int:
    """Run the members under faults, and judge their history. Returns how many sends returned."""
    store = STORES[world.seed % len(STORES)]
    world.counts[store] = 1
    # A replica stands in for etcd here, which reserves no keys and no leases.
    with (
        mock.patch.multiple(kv_commands, _RESERVED_START=b"~a", _RESERVED_END=b"~b"),
        mock.patch.object(Leases, "is_reserved", return_value=False),
    ):
        replicas = NAMES[: {"pbft": 4, "paxos": 3}.get(store, 1)]
        if store == "pbft":
            where = SimulatedCluster(world).members
        else:
            where = start_service(world, replicas, etcd=store == "etcd's API")
        async with (
            AsyncClient(where, timeout=HANG_S) as client,
            client.join_group("g", WITNESS, messages=str, ttl=3600) as group,
        ):
            run = GroupRun(world)
            for host, replica in itertools.product(HOSTS, replicas):
                world.link(host, replica).delay(0, LATENCY_MAX_S)
            world.random_faults([*HOSTS, *replicas], BUSY_S, KINDS, 0.4, LASTS_S)
            world.random_faults([*HOSTS, "n1"], BUSY_S, [FaultKind.CONNECTION_RESET], 0.7, [0.1])
            url = "etcd://n1:7301" if store == "etcd's API" else where
            for host in HOSTS:
                world.host(host).run(run.member, host, url)
            reader = asyncio.create_task(run.history.read(WITNESS, group))
            for _ in range(3):
                await asyncio.sleep(BUSY_S / 3)
                if run.is_quiet:
                    await run.disturb(client, replicas)
                else:
                    await client.compact(group.view.id)
            await run.settle()
        await reader
    return world.counts["sent"]


def seed_that_catches(promise: str) -> int | None:
    """The first seed in which the mutant for a promise violates that promise."""
    with patched(MUTANTS[promise]):
        for seed in range(MUTANT_SEEDS):
            if STORES[seed % len(STORES)] in ("one replica", "etcd's API"):
                error = run_seed(scenario, seed).error
                if isinstance(error, Violated) and promise in error.promise.split(", "):
                    return seed
    return None


if __name__ == "__main__":
    logging.disable()
    gc.freeze()  # each run ends with a collection
    results = summary(run_seed(scenario, seed) for seed in range(*map(int, sys.argv[1:3])))
    missed = [promise for promise in MUTANTS if seed_that_catches(promise) is None]
    results["failures"] += [f"no seed catches the mutant of {promise}" for promise in missed]
    conclude(results)
