"""A light load on a store that is imperfect but healthy, and then one failure of its leader.

Other campaigns show that the remedies for slowness act when they must. This one shows that they do
no harm when they must not act. Each seed draws its `Conditions`, and these promises are checked:

calls     no call fails, except that a write through etcd's API may have an unknown outcome if it is
          in flight when the leader fails
lock      the program keeps its lock
leader    the leader does not change before its failure
pause     the failure delays no call by more than `Conditions.pause_max_s`

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_healthy FROM TO`.
"""

import asyncio
import contextlib
import enum
import itertools
import logging
import random
import sys
import time
from typing import Any, NamedTuple

import quorate
from campaigns.seeded_overload import start_pbft
from campaigns.verdict import conclude, summary
from support.recipes.simulated_stores import standing_in_for_etcd
from support.simulator import World, run_seed, start_service
from support.system import simulated_pbft
from support.system.balancer import BALANCER, Balancer
from support.system.failover import Failure, leader_report
from support.system.workload.setting import Violated

PROGRAM = "program"
DEFAULT_TIMEOUT_S = 5.0
CALM_S = 8.0
"""For how long the load runs before the first interruption."""
INTERRUPTION_S = 2.0
FIREWALL_S = 60.0


class Store(enum.StrEnum):
    """What serves the program. A single replica comes back one second after its failure."""

    PAXOS = "Paxos"
    SINGLE = "one replica"
    PBFT = "PBFT"
    ETCD_API = "etcd's API"


class Interruption(enum.StrEnum):
    """What happens to the program some seconds before the leader fails."""

    NONE = "no interruption"
    PARTITION = "a short partition"
    PAUSE = "a paused program"
    FIREWALL = "a firewall"
    """Connections to the followers are dropped silently, after they have been open for a minute."""


class Conditions(NamedTuple):
    """The imperfections of one run.

    Attributes:
        store: The kind of store.
        round_trip_s: The mean round trip between the program and the store.
        jitter: The share by which each delay on that path varies.
        region_s: The round trip between one follower and the other replicas, or between all.
        flush_s: The longest flush of a disk. The shortest takes a tenth of that.
        compute_s: For how long the program blocks its event loop, after each 0.2 s.
        rate: The calls per second, half of which are writes.
        has_balancer: Whether the program reaches the store only through one address.
        interruption: What happens before the failure.
        failure: How the leader fails.
    """

    store: Store
    round_trip_s: float = 0.001
    jitter: float = 0.1
    region_s: float = 0.001
    flush_s: float = 0.0
    compute_s: float = 0.0
    rate: float = 10.0
    has_balancer: bool = False
    interruption: Interruption = Interruption.NONE
    failure: Failure = Failure.SILENT

    @classmethod
    def draw(cls, seed: int) -> Conditions:
        """Return the conditions of a seed. Any five seeds in a row cover all stores."""
        choice = random.Random(seed).choice
        store = [Store.PAXOS, *Store][seed % 5]
        has_balancer = store in (Store.PAXOS, Store.ETCD_API) and choice([False, False, True])
        interruptions = list(Interruption)
        if store is not Store.PAXOS or has_balancer:
            interruptions.remove(Interruption.FIREWALL)
        return cls(
            store,
            round_trip_s=choice([0.001, 0.02, 0.1, 0.2]),
            jitter=choice([0.1, 0.5]),
            region_s=choice([0.001, 0.001, 0.03, 0.08]),
            # PBFT is healthy only within its `max_delay` of 0.5 s, which includes the flushes.
            flush_s=choice([0, 0, 0.05, 0.1 if store is Store.PBFT else 1.0]),
            compute_s=choice([0, 0, 0.3]),
            rate=choice([1, 3, 10] if store is Store.PBFT else [1, 10, 40]),
            has_balancer=has_balancer,
            interruption=choice(interruptions),
            failure=choice([Failure.KILLED, Failure.SILENT]),
        )

    @property
    def pause_max_s(self) -> float:
        """By how much a call during the failover may exceed the slowest call of the calm period.

        An election and a new connection take several round trips and flushes. A balancer may first
        choose the failed leader, and PBFT's backups wait for their primary before they replace it.
        """
        waits_s = 2 + 1.5 * self.has_balancer + 2 * (self.store is Store.PBFT)
        return waits_s + 10 * (self.round_trip_s + self.region_s) + 8 * self.flush_s


class _Call(NamedTuple):
    began_at: float
    ended_at: float
    error: quorate.ServiceError | None


class _Program:
    """Holds a lock, and starts calls at random times. Times are those of the world."""

    def __init__(self, world: World, conditions: Conditions) -> None:
        self.calls: list[_Call] = []
        self.has_lock = False
        self.is_loaded = False
        self.is_stopping = False
        self.timeout_s = DEFAULT_TIMEOUT_S
        self.ttl_s = 10 + 20 * conditions.flush_s
        self._world = world
        self._conditions = conditions

    async def run(self, where: Any) -> None:
        async with quorate.AsyncClient(where, timeout=self.ttl_s) as client:
            await (lock := client.lock("lock", ttl=self.ttl_s)).acquire()
            self.has_lock = True
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._compute())
                while not self.is_stopping:
                    await asyncio.sleep(random.expovariate(self._conditions.rate))
                    if self.is_loaded:
                        tasks.create_task(self._call(client))
            self.has_lock = lock.held

    async def _compute(self) -> None:
        while self._conditions.compute_s and not self.is_stopping:
            await asyncio.sleep(0.2)
            time.sleep(self._conditions.compute_s)

    async def _call(self, client: quorate.AsyncClient) -> None:
        began_at, error = self._world.now, None
        try:
            if random.random() < 0.5:
                await client.get("key", timeout=self.timeout_s)
            else:
                await client.put("key", "", timeout=self.timeout_s)
        except quorate.ServiceError as raised:
            error = raised
        self.calls.append(_Call(began_at, self._world.now, error))

    def longest_s(self, since: float = 0.0) -> float:
        """Return the duration of the slowest call that has ended since a certain time."""
        calls = (call for call in self.calls if call.ended_at >= since)
        return max((call.ended_at - max(call.began_at, since) for call in calls), default=0.0)


class _Site:
    """The replicas, and the network between them and the program."""

    def __init__(self, world: World, conditions: Conditions) -> None:
        self._world = world
        self._conditions = conditions
        self._pbft = None
        self.where: Any
        if conditions.store is Store.PBFT:
            self._pbft = start_pbft(world, check_invariants=False)
            self.names = self._entries = list(simulated_pbft.NAMES)
            self.where = self._pbft.members
            return
        self.names = ["n1"] if conditions.store is Store.SINGLE else ["n1", "n2", "n3"]
        is_etcd = conditions.store is Store.ETCD_API
        self._endpoints = start_service(world, self.names, etcd=is_etcd, check_invariants=False)
        scheme, port = ("etcd://", 7301) if is_etcd else ("", 7001)
        self._entries = world.draw.sample(self.names, len(self.names))
        if conditions.has_balancer:
            Balancer(world, self._entries, port)
            world.partition([PROGRAM], self.names)
            self._entries = [BALANCER]
        self.where = scheme + ",".join(f"{name}:{port}" for name in self._entries)

    async def leader(self) -> tuple[str, str]:
        """Return the leader, and its ballot or view."""
        if self._pbft is not None:
            status = self._pbft.replicator(self.names[0]).status()
            return status.leader, status.ballot
        report = await leader_report(self._endpoints)
        return report.node, report.ballot

    def add_distances(self, leader: str) -> None:
        """Delay the program's links, and those between the regions."""
        world, conditions = self._world, self._conditions
        self._connect_program()
        # A leader that alone is far from the others is not healthy, and is meant to hand over.
        remote = world.draw.choice(self.names)
        for pair in itertools.combinations(self.names, 2):
            if remote in pair or remote == leader:
                world.link(*pair).delay(0.45 * conditions.region_s, 0.55 * conditions.region_s)

    def _connect_program(self) -> None:
        delay_s, jitter = self._conditions.round_trip_s / 2, self._conditions.jitter
        for name in self._entries:
            self._world.link(PROGRAM, name).heal()
            self._world.link(PROGRAM, name).delay(delay_s * (1 - jitter), delay_s * (1 + jitter))

    async def interrupt(self, leader: str) -> None:
        """Cause the interruption, and wait until it is over."""
        world = self._world
        match self._conditions.interruption:
            case Interruption.PARTITION:
                world.partition([PROGRAM], self._entries)
                await asyncio.sleep(INTERRUPTION_S)
                self._connect_program()
            case Interruption.PAUSE:
                world.host(PROGRAM).pause()
                await asyncio.sleep(INTERRUPTION_S)
                world.host(PROGRAM).resume()
            case Interruption.FIREWALL:
                for name in self.names:
                    if name != leader:
                        world.link(PROGRAM, name).drop_connections()

    def fail(self, leader: str) -> None:
        """Let the leader fail."""
        host, failure = self._world.host(leader), self._conditions.failure
        failure.strike(host)
        if self._conditions.store is Store.SINGLE:
            recover = host.resume if failure is Failure.SILENT else host.restart
            asyncio.get_running_loop().call_later(1, recover)


async def scenario(world: World, conditions: Conditions | None = None) -> int:
    """Check the promises under some conditions, by default the seed's. Returns the calls made."""
    conditions = conditions or Conditions.draw(world.seed)
    world.counts.update([conditions.store, conditions.interruption])
    with standing_in_for_etcd() if conditions.store is Store.ETCD_API else contextlib.nullcontext():
        return await _run(world, conditions)


async def _run(world: World, conditions: Conditions) -> int:
    def require(is_kept: bool, promise: str, text: str) -> None:
        if not is_kept:
            raise Violated(promise, f"{text} ({', '.join(map(str, conditions))})")

    host, program = world.host(PROGRAM), _Program(world, conditions)
    site = _Site(world, conditions)
    # The disks are uneven from the start. In a cluster whose disks have always been fast, a leader
    # that suddenly stalls for a second cannot be told from one that has failed.
    if conditions.flush_s:
        for name in site.names:
            world.host(name).disk.slow(conditions.flush_s / 10, conditions.flush_s)
    await asyncio.sleep(2 + 15 * conditions.flush_s)
    leader, ballot = await site.leader()
    site.add_distances(leader)
    running = asyncio.ensure_future(host.run(program.run, site.where))
    while not (program.has_lock or running.done()):
        await asyncio.sleep(0.1)
    if conditions.interruption is Interruption.FIREWALL:
        await asyncio.sleep(FIREWALL_S)
    program.is_loaded = True
    await asyncio.sleep(CALM_S)
    program.timeout_s += INTERRUPTION_S + 10 * conditions.flush_s  # an election needs flushes too
    await asyncio.sleep(1 + 3 * conditions.flush_s)  # the calls with the default timeout end
    usual_s = program.longest_s()
    await site.interrupt(leader)
    await asyncio.sleep(world.draw.uniform(3, 5))
    require(await site.leader() == (leader, ballot), "leader", f"{leader} was replaced")

    failed_at = world.now
    site.fail(leader)
    await asyncio.sleep(conditions.pause_max_s)
    program.is_loaded = False
    await asyncio.sleep(failed_at + program.ttl_s - world.now)  # the lock is renewed or lost by now
    program.is_stopping = True
    await running

    for call in program.calls:
        may_be_unknown = conditions.store is Store.ETCD_API and call.ended_at >= failed_at
        is_excused = may_be_unknown and isinstance(call.error, quorate.OutcomeUnknown)
        when = f"{call.began_at - failed_at:.1f} s after the failure"
        require(call.error is None or is_excused, "calls", f"{type(call.error).__name__} {when}")
    require(program.has_lock, "lock", "the lock was lost")
    program.calls = [call for call in program.calls if call.error is None]
    pause_s = program.longest_s(failed_at) - usual_s
    require(pause_s <= conditions.pause_max_s, "pause", f"a call was delayed by {pause_s:.1f} s")
    return len(program.calls)


if __name__ == "__main__":
    logging.disable()
    seeds = range(*map(int, sys.argv[1:3]))
    conclude(summary(run_seed(scenario, seed) for seed in seeds))
