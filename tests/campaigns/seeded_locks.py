"""Fenced writes and shared locks on simulated hosts, under faults that a seed decides.

The seed also picks the kind of store. The promises are:

- fence: no write of a holder takes effect after its lock is known to have ended.
- outcome: a write that returned is stored, and one that raised LockLost or RequestFailed is not.
- limit: there are never more holders than any of them allows, so no reader is beside a writer.
- fairness: nobody overtakes an exclusive request, and an exclusive request overtakes nobody.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_locks SCENARIO FROM TO`.
"""

import asyncio
import contextlib
import json
import random
import sys
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable, MutableMapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from unittest import mock

import quorate
from quorate import AsyncClient, AsyncLock, AsyncTransaction, LockLost, RequestFailed, ServiceError
from quorate.recipes.locks import queue_limits
from quorate.recipes.locks.shared_keys import SHARED
from support.recipes.simulated_stores import ETCD_API, PACING_STORES, simulated_store
from support.simulator import World, run_seed
from support.system.workload.setting import Violated

STORES = (*PACING_STORES, ETCD_API)
WORKERS = ("w1", "w2", "w3")
LOCKS = ("a", "b")
FAULTS_S = 10.0
TTL_S = 3.0
TICK_S = 0.3
"""Calls begin at multiples of this time, so that those of different locks share their batches."""
END_OF_HOLD = "end"

Write = Callable[[str, int], Awaitable[object]]


def inject_faults(world: World, store_hosts: Sequence[str]) -> None:
    """Strike the workers, some for longer than the TTL, and at the same time the whole system."""
    world.random_faults(WORKERS, FAULTS_S, ["crash", "pause", "isolation"], 2, (0.5, 2, 5))
    kinds = ["pause", "partition", "one-way partition", "delay", "connection reset"]
    if store_hosts != ["db"]:  # the model of PostgreSQL has no disk from which to restart
        kinds += ["crash", "power loss"]
    everywhere = [*WORKERS, *store_hosts]
    world.random_faults(everywhere, FAULTS_S, kinds, 3, (0.3, 2, 4))
    world.random_faults(everywhere, FAULTS_S, ["delay", "connection reset"], 0.4, (1,))


# Fenced writes.


@dataclass
class Journal:
    """The token of each write, by the write's name, in the order in which they took effect."""

    tokens: MutableMapping[str, int] = field(default_factory=dict)

    @quorate.command
    def add(self, name: str, token: int) -> None:
        self.tokens[name] = token


class FencedWorkload:
    """Holders of two locks write beside unfenced calls, while an operator breaks their locks."""

    def __init__(self) -> None:
        self.outcomes: dict[str, str] = {}
        self.is_over = False

    async def _try(self, prefix: str, token: int, write: Write) -> None:
        name = f"{prefix}/{len(self.outcomes)}"
        self.outcomes[name] = "unknown"  # as it remains if the host crashes
        try:
            await write(name, token)
        except LockLost:
            self.outcomes[name] = "lock lost"
        except RequestFailed:
            self.outcomes[name] = "failed"
        except quorate.OutcomeUnknown:
            pass
        else:
            self.outcomes[name] = "done"

    async def work(self, where: Any) -> None:
        async with AsyncClient(where, timeout=6) as client:
            journal = client.replicated("journal", Journal)

            def call(name: str, token: int) -> Awaitable[None]:
                return journal.call(Journal.add, name, token)

            @client.atomic
            async def atomically(t: AsyncTransaction, name: str, token: int) -> None:
                t.put(name, await t.get(name, 0) + token)

            writes: list[Write] = [
                *[call] * 3,
                atomically,
                lambda name, token: client.put(name, str(token)),
                lambda name, token: client.update(name, lambda old: old + token, 0),
            ]
            holders = (self._keep_holding(client, name, writes) for name in LOCKS)
            await asyncio.gather(*holders, self._call_unfenced(call))

    async def _keep_holding(self, client: AsyncClient, name: str, writes: list[Write]) -> None:
        while not self.is_over:
            lock = client.lock(name, ttl=TTL_S)
            try:
                await lock.acquire()
            except ServiceError:
                await asyncio.sleep(TICK_S)
                continue
            token = lock.token
            with contextlib.suppress(LockLost), lock.fenced():
                for _ in range(6):
                    lock.check()  # so that nearly each "lock lost" is the store's decision
                    await self._try(name, token, random.choice(writes))
                    await _next_tick()
            await lock.release()

    async def _call_unfenced(self, call: Write) -> None:
        while not self.is_over:
            await self._try("unfenced", 0, call)
            await _next_tick()

    async def break_locks(self, where: Any) -> None:
        """Break locks, and record in both journals that the token of each victim is now stale."""
        async with AsyncClient(where, timeout=2) as client:
            journal = client.replicated("journal", Journal)
            while not self.is_over:
                await asyncio.sleep(random.uniform(0, 1.5))
                lock = client.lock(random.choice(LOCKS))
                with contextlib.suppress(ServiceError):
                    token = (await lock.state()).token
                    await client.break_lock(lock.name)
                    if token and (await lock.state()).token != token:
                        name = f"{lock.name}/{END_OF_HOLD}/{token}"
                        await client.put(name, str(token + 1))
                        await journal.call(Journal.add, name, token + 1)

    def check(self, journals: Iterable[list[tuple[str, int]]]) -> None:
        stored = set()
        for journal in journals:
            newest = Counter[str]()
            for name, token in journal:
                lock = name.partition("/")[0]
                if token < newest[lock] and END_OF_HOLD not in name:
                    raise Violated("fence", f"{name} took effect after its hold had ended")
                newest[lock] = max(newest[lock], token)
                stored.add(name)
        for name, outcome in self.outcomes.items():
            is_wrong = outcome != "unknown" and (outcome == "done") != (name in stored)
            if is_wrong or (outcome == "lock lost" and name.startswith("unfenced")):
                raise Violated("outcome", f"the caller of {name} was told {outcome!r}")


async def _next_tick() -> None:
    await asyncio.sleep(TICK_S - time.monotonic() % TICK_S)


async def _read_journals(where: Any) -> list[list[tuple[str, int]]]:
    async with AsyncClient(where, timeout=30) as client:
        items = [item for name in LOCKS for item in await client.range(prefix=f"{name}/")]
        items.sort(key=lambda item: item.mod_revision)
        calls = await client.replicated("journal", Journal).read(lambda it: [*it.tokens.items()])
        return [calls, [(item.key.decode(), int(item.value)) for item in items]]


async def fenced_writes(world: World) -> Counter[str]:
    """Check the promises "fence" and "outcome". Returns how many writes had each outcome."""
    workload = FencedWorkload()
    with simulated_store(world, STORES[world.seed % len(STORES)]) as store:
        for name in WORKERS:
            world.host(name).run(workload.work, store.where)
        world.host("operator").run(workload.break_locks, store.where)
        inject_faults(world, store.hosts)
        await asyncio.sleep(FAULTS_S + 2)
        workload.is_over = True
        await asyncio.sleep(7)  # more than a timeout, so that each write has its outcome
        workload.check(await world.host("operator").run(_read_journals, store.where))
    return Counter(workload.outcomes.values())


# Readers and writers.


@dataclass
class _Hold:
    """The time during which a contender has seen `held` as True."""

    permits: int
    token: int
    began_at: float
    seen_at: float


async def readers_and_writers(world: World) -> Counter[str]:
    """Check the promises "limit" and "fairness". Returns counts of the holds."""
    holds: list[_Hold] = []
    ends_at = world.now + FAULTS_S + 2

    async def stay(lock: AsyncLock, hold: _Hold) -> None:
        for _ in range(random.randint(1, 5)):
            await asyncio.sleep(0.12)
            lock.check()
            hold.seen_at = world.now

    async def read_inside(client: AsyncClient, outer: _Hold) -> None:
        """Take the shared lock again. With the outer reader's token, this prolongs that hold."""
        with contextlib.suppress(ServiceError):
            async with client.lock("catalog", shared=True, ttl=TTL_S) as lock:
                lock.check()
                if is_nested := lock.token == outer.token:
                    world.counts["nested"] += 1
                else:
                    holds.append(_Hold(SHARED, lock.token, world.now, world.now))
                await stay(lock, outer if is_nested else holds[-1])

    async def contend(client: AsyncClient, other: AsyncClient, tasks: asyncio.TaskGroup) -> None:
        while world.now < ends_at:
            permits = random.choice([1, 1, 2, 5, *[SHARED] * 4])
            options = {"ttl": TTL_S, "wait": random.choice([None, None, None, 0, 1])}
            if permits == SHARED:
                lock = client.lock("catalog", shared=True, **options)
            else:
                lock = client.semaphore("catalog", permits, **options)
            with contextlib.suppress(ServiceError, TimeoutError):
                async with lock:
                    lock.check()
                    holds.append(hold := _Hold(permits, lock.token, world.now, world.now))
                    if permits == SHARED and random.random() < 0.5:
                        inner = tasks.create_task(read_inside(random.choice([client, other]), hold))
                        if random.random() < 0.5:  # otherwise it may outlast this block
                            await asyncio.wait({inner})
                    await stay(lock, hold)
            await asyncio.sleep(random.uniform(0, 0.2))

    async def work(where: Any) -> None:
        async with (
            AsyncClient(where, timeout=3) as client,
            AsyncClient(where, timeout=3) as other,
            asyncio.TaskGroup() as tasks,
        ):
            await asyncio.gather(*(contend(client, other, tasks) for _ in range(3)))

    with (
        simulated_store(world, STORES[world.seed % len(STORES)]) as store,
        # With pages of 2 and 4 keys, nine contenders are a crowd.
        mock.patch.multiple(queue_limits, FIRST_PAGE=2, GROWTH=2),
    ):
        workers = [world.host(name).run(work, store.where) for name in WORKERS]
        inject_faults(world, store.hosts)
        await asyncio.wait_for(asyncio.gather(*workers), FAULTS_S + 45)  # no waiter is forgotten
    return _check_holds(holds)


def _check_holds(holds: list[_Hold]) -> Counter[str]:
    counts = Counter[str]()
    for index, hold in enumerate(holds):
        earlier = holds[:index]
        beside = [other.permits for other in earlier if other.seen_at >= hold.began_at]
        if len(beside) >= min([hold.permits, *beside]):
            raise Violated("limit", f"{hold} began beside holders with the limits {beside}")
        if any(it.token > hold.token and 1 in (it.permits, hold.permits) for it in earlier):
            raise Violated("fairness", f"{hold} was overtaken")
        counts["exclusive" if hold.permits == 1 else "together" if beside else "alone"] += 1
    return counts


SCENARIOS = {scenario.__name__: scenario for scenario in (fenced_writes, readers_and_writers)}


def main(name: str, first: str, end: str) -> bool:
    """Run these seeds of a scenario, and print the totals. Returns whether any has failed."""
    totals = Counter[str]()
    for seed in range(int(first), int(end)):
        run = run_seed(SCENARIOS[name], seed)
        totals += run.counts + (run.result or Counter()) + Counter(seeds=1)
        if run.error is not None:
            totals["failed seeds"] += 1
            print(f"seed {seed}: {run.error!r:.600}", file=sys.stderr, flush=True)
    print(json.dumps(totals, indent=1, sort_keys=True))
    return totals["failed seeds"] > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
