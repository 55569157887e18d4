"""A sharded job on simulated hosts, under faults and deployments that a seed decides.

The seeds take the five kinds of store in turn. In half of them, a rolling deployment changes the
number of shards during the faults. Item N belongs to the shard `N % shards`. The promises are:

owners   no two calls that share an item hold their locks at the same time
fenced   no write inside `run.fenced()` takes effect after one of a later owner of the same item
SQL      the same holds for the SQL fence, even for a write that is delayed by many seconds
even     after the faults, each shard runs, the loads differ by at most one, and nothing moves
errors   no worker logs an error of the package itself

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_shards FROM TO`.
"""

import asyncio
import contextlib
import json
import random
import sqlite3
import sys
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import combinations
from types import SimpleNamespace
from typing import Any

import quorate
from campaigns.verdict import conclude, summary
from quorate import AsyncClient, Fenced, ServiceError, ShardRun
from quorate._util.tasks import TaskSet
from quorate.recipes.locks.fencing.tokens import layout_in
from support.recipes.simulated_stores import ETCD_API, SimulatedStore, simulated_store
from support.simulator import World, run_seed
from support.system.workload.setting import Violated

STORES = ("one replica", "postgres", ETCD_API, "paxos", "pbft")
HOSTS = ("w0", "w1", "w2")
ITEMS = 30
TTL_S = 4.0
TICK_S = 0.25
TROUBLE_S = 30.0
CALM_S = 30.0
WORKER_FAULTS = ("crash", "pause", "isolation")
NETWORK_FAULTS = ("pause", "partition", "isolation", "one-way partition", "connection reset")


def items_of(shard: int, shards: int) -> range:
    return range(shard, ITEMS, shards)


@dataclass
class Call:
    """A call of the function, and the period in which it has seen that it holds its lock."""

    worker: int
    items: range
    first: float
    last: float


class Indexer:
    """The workers, and all that they have done."""

    def __init__(self, world: World, where: Any, database: sqlite3.Connection) -> None:
        self.calls: list[Call] = []
        self.sql_writes: list[tuple[range, int]] = []
        self.retired: dict[str, int] = {}  # by host, the number of shards of the former release
        self._world = world
        self._where = where
        self._database = database
        self._workers: list[AsyncClient] = []
        self._writes = TaskSet()

    async def serve(self, host: str, shards: int) -> None:
        if self.retired.get(host) == shards:  # a crash during its shutdown has restarted it
            return
        async with AsyncClient(self._where, timeout=3) as client:
            self._workers.append(client)
            worker = len(self._workers)

            @client.sharded("indexer", shards=shards, ttl=TTL_S)
            async def index(run: ShardRun) -> None:
                async with asyncio.TaskGroup() as tasks:
                    writing = tasks.create_task(self._keep_writing(client, run))
                    await self._keep_observing(worker, run)
                    writing.cancel()

            await client.run(grace=1)

    async def _keep_observing(self, worker: int, run: ShardRun) -> None:
        now = self._world.now
        call = Call(worker, items_of(run.shard, run.shards), now, now)
        # What `fence` reads of a run, as a thread would have it that was paused inside `fence`.
        stale = SimpleNamespace(name=run.name, token=run.token, _layout=layout_in(run))
        if run.held:
            self.calls.append(call)
        try:
            while not run.should_stop:
                call.last = self._world.now
                if random.random() < 0.2:
                    self._write_sql(stale, call.items)
                await asyncio.sleep(TICK_S)
        finally:
            delay_s = random.uniform(0, 15)
            asyncio.get_running_loop().call_later(delay_s, self._write_sql, stale, call.items)

    def _write_sql(self, run: Any, items: range) -> None:
        try:
            with self._database:
                quorate.fence(self._database, run)
            self.sql_writes.append((items, run.token))
        except Fenced:
            self._world.counts["SQL write rejected"] += 1

    async def _keep_writing(self, client: AsyncClient, run: ShardRun) -> None:
        value = json.dumps([run.shard, run.shards, run.token])

        async def write_after(delay_s: float) -> None:
            await asyncio.sleep(delay_s)
            with contextlib.suppress(ServiceError, quorate.LockLost):
                await client.put(f"written/{random.getrandbits(64)}", value)

        while self._world.now < TROUBLE_S + TTL_S:
            # The task inherits the fence. It may outlive the call, like a thread that was paused.
            with contextlib.suppress(quorate.LockLost), run.fenced():
                self._writes.spawn(write_after(random.choice((0, 0, 5))))
            await asyncio.sleep(random.uniform(0, 3))


async def scenario(world: World) -> None:
    """Disturb and redeploy the workers for a while, let them recover, and check the promises."""
    counts = (5, world.draw.choice((3, 10))) if world.seed % 2 else (5,)
    with (
        simulated_store(world, STORES[world.seed % len(STORES)]) as store,
        contextlib.closing(sqlite3.connect(":memory:")) as database,
    ):
        quorate.create_fence(database)
        indexer = Indexer(world, store.where, database)
        programs = {host: world.host(host).run(indexer.serve, host, counts[0]) for host in HOSTS}
        world.random_faults(HOSTS, TROUBLE_S, WORKER_FAULTS, pause_s=2, lasts_s=(0.5, 3, 8))
        world.random_faults([*HOSTS, *store.hosts], TROUBLE_S, NETWORK_FAULTS, 3, (0.3, 2, 6))
        for host in HOSTS:
            await asyncio.sleep(TROUBLE_S / len(HOSTS))
            if len(counts) > 1:
                indexer.retired[host] = counts[0]
                programs[host].cancel()
                world.host(host).run(indexer.serve, host, counts[-1])
        await asyncio.sleep(CALM_S)
        calls = [call for call in indexer.calls if call.last > world.now - 2 * TICK_S]
        quiet_s = world.now - max(call.first for call in indexer.calls)
        written = await world.host("reader").run(_read_writes, store)
        for host in HOSTS:  # before the database is closed
            world.host(host).crash()
    for event in world.events:
        if "failed unexpectedly" in event.what:
            raise Violated("errors", f"{event.host}: {event.what}")
    for one, other in combinations(indexer.calls, 2):  # the first of each pair has started first
        if other.first < one.last and set(one.items) & set(other.items):
            raise Violated("owners", f"{one} and {other}")
    _check_order("fenced", written)
    _check_order("SQL", indexer.sql_writes)
    loads = Counter(call.worker for call in calls).values()
    is_complete = sorted(item for call in calls for item in call.items) == list(range(ITEMS))
    if not is_complete or len(loads) < len(HOSTS) or max(loads) > min(loads) + 1 or quiet_s < 5:
        raise Violated("even", f"{calls}, and the last start was {quiet_s:.1f} s ago")
    world.counts.update({"start": len(indexer.calls), "fenced write": len(written)})
    world.counts["changed number"] += len(counts) > 1


async def _read_writes(store: SimulatedStore) -> list[tuple[range, int]]:
    """Return the items and the token of each fenced write, in the order of the store."""
    async with AsyncClient(store.where, timeout=30) as client:
        keys = sorted(await client.range(prefix="written/"), key=lambda key: key.mod_revision)
    values = [json.loads(key.value) for key in keys]
    return [(items_of(shard, shards), token) for shard, shards, token in values]


def _check_order(promise: str, writes: Iterable[tuple[range, int]]) -> None:
    latest = Counter[int]()
    for items, token in writes:
        for item in items:
            if token < latest[item]:
                raise Violated(promise, f"item {item}: token {token} wrote after {latest[item]}")
            latest[item] = token


if __name__ == "__main__":
    conclude(summary(run_seed(scenario, seed) for seed in range(*map(int, sys.argv[1:3]))))
