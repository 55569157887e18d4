"""Busy clients read from a leader that has been deposed without knowing, as a seed decides.

The leader is cut off from the other replicas, and its election timer is delayed, so that the leader
does not step down. Readers stay connected to it, while a writer raises a counter through its
successor. Each `Bait` adds a replica that would confirm the old leader if a rule were missing.
These promises are checked:

history       no read returns a lower value than was acknowledged before the read began
progress      the readers find the successor, while the old leader still believes that it leads
both ways     before the fault, both the leader and the readers have confirmed reads

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_reads FROM TO`.
"""

import asyncio
import contextlib
import enum
import itertools
import random
import sys
from typing import Any
from unittest import mock

from msgspec.structs import replace

from campaigns.verdict import conclude, summary
from campaigns.wrong_volumes import PRODUCTION, PaxosSite, Volume
from quorate import AsyncClient, ServiceError
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.server.main import serve
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.config.files import Limits, Members, Replica
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native import leader_search
from quorate.store.transports.native.admin import send_request
from quorate.store.transports.native.connection import ReplicaConnection, connect
from quorate.store.transports.native.followers import BUSY_QUERIES
from support.simulator import World, run_seed
from support.simulator.service import MEMORY_BYTES
from support.system.failover import without_announcements
from support.system.workload.setting import Violated
from support.waiting import eventually

READERS = ("reader1", "reader2")
WAIT_MAX_S = 30.0


class Bait(enum.StrEnum):
    """A replica that has the deposed leader's ballot, although a majority has a later one."""

    NONE = "deposed alone"
    MINORITY = "deposed with a follower"
    """One of the four followers stays with the leader. Together they are no majority."""
    EMPTIED = "emptied disk"
    """A follower that has elected the successor loses its disk, and then hears only the leader."""
    REMOVED = "removed member"
    """The leader has removed a follower, which has not learned of that."""
    FOREIGN = "foreign volume"
    """An address of the readers leads to a replica of another store, with the same names."""


class Counter:
    """A key that one client raises, and the check of each read of that key."""

    def __init__(self, world: World) -> None:
        self.acknowledged = 0
        self.latest_read = dict.fromkeys(READERS, 0)
        self.reads = dict.fromkeys(READERS, 0)
        self.may_read = True
        self._world = world

    async def write(self, addresses: list[str]) -> None:
        """Raise the counter by one, through a leader at one of these addresses."""
        async with AsyncClient(addresses, timeout=WAIT_MAX_S) as client:
            await client.put("counter", str(self.acknowledged + 1))
        self.acknowledged += 1

    async def read(self, name: str, addresses: list[str]) -> None:
        """Read the counter forever, alone or in a range, and sometimes twice at the same time."""
        async with AsyncClient(addresses, timeout=2) as client:
            for number in itertools.count():
                await asyncio.sleep(random.uniform(0, 0.002 if number < BUSY_QUERIES else 0.05))
                if self.may_read:
                    reads = [self._read_once(name, client) for _ in range(random.choice((1, 1, 2)))]
                    await asyncio.gather(*reads)

    async def _read_once(self, name: str, client: AsyncClient) -> None:
        expected = self.acknowledged
        with contextlib.suppress(ServiceError):
            if random.random() < 0.5:
                item = await client.get("counter")
            else:
                item = next(iter(await client.range(prefix="counter")), None)
            value = 0 if item is None else int(item.value)
            if value < expected:
                raise Violated("history", f"{name} has read {value} after the write of {expected}")
            self.latest_read[name] = value
            self.reads[name] += 1

    async def wait_for_reads(self, count: int = 1) -> None:
        """Wait until each reader has made more reads, and has seen the last write."""
        deadline = self._world.now + WAIT_MAX_S
        for name, before in dict(self.reads).items():
            while self.reads[name] < before + count or self.latest_read[name] < self.acknowledged:
                if self._world.now > deadline:
                    raise Violated("progress", f"{name} does not see write {self.acknowledged}")
                await asyncio.sleep(0.05)


def replicator_of(site: PaxosSite, name: str) -> PaxosReplicator:
    """The replicator that runs on a host now."""
    replicator = site.servers[name][site.mounted[name]].replicator
    assert isinstance(replicator, PaxosReplicator)
    return replicator


async def start_twin(world: World, site: PaxosSite) -> None:
    """Create another store whose replicas have the site's names, on the hosts twin-n1 and so on."""
    replicas = {name: Replica(f"twin-{name}:7101", f"twin-{name}:7001") for name in site.names}
    members = Members(cluster="twin", replicas=replicas)
    for name in site.names:
        host = world.host(f"twin-{name}")
        config = replace(
            members.of(name, "a secret of the twin"),
            directory=str(host.directory / "data"),
            limits=Limits(memory_bytes=MEMORY_BYTES),
        )
        host.run(serve, config)
    creation = StoreCreation(find_target(members))
    await world.host("operator").run(creation.run, WAIT_MAX_S, lambda _: None)


async def scenario(world: World, bait: Bait | None = None) -> int:
    """Depose the leader beside a bait, which the seed draws if it is None. Returns the reads."""
    bait = bait or world.draw.choice(list(Bait))
    # Another store may have the cluster's name. The twin has its own, so that no reader takes it
    # for the leader, and the readers therefore must not check the names of their followers.
    # The readers also miss the successor's announcement, which would end most stale reads early.
    with (
        mock.patch.object(leader_search, "connect", _connect_to_any_cluster),
        without_announcements(),
    ):
        return await _depose(world, bait)


async def _connect_to_any_cluster(*arguments: Any, **options: Any) -> ReplicaConnection:
    return await connect(*arguments, **options | {"pin": None})


async def _depose(world: World, bait: Bait) -> int:
    draw = world.draw
    world.counts[bait] += 1
    count = {Bait.NONE: draw.choice((3, 5)), Bait.MINORITY: 5, Bait.REMOVED: 4}.get(bait, 3)
    site = PaxosSite(world, count)
    site.store_id = await site.create_store(PRODUCTION)
    leader = next(name for name in site.names if replicator_of(site, name).leads)
    other, *rest = draw.sample([name for name in site.names if name != leader], count - 1)
    addresses = [f"{name}:7001" for name in (leader, other, *rest)]
    if bait is Bait.FOREIGN:
        await start_twin(world, site)
        addresses = [f"simulated@{addresses[0]}", *addresses[1:], f"twin-{other}:7001"]

    counter = Counter(world)
    if draw.random() < 0.5:  # otherwise the stale response is "not found"
        await world.host("writer").run(counter.write, addresses)
    for name in READERS:
        world.host(name).run(counter.read, name, addresses)
    await counter.wait_for_reads(2 * BUSY_QUERIES)
    statistics = replicator_of(site, leader).statistics
    if not (statistics.client_confirmed_reads and statistics.leader_confirmed_reads):
        raise Violated("both ways", "the readers have read in only one way")

    # A reader that reads on leaves the leader as soon as a follower reports another ballot. One
    # that pauses still has the followers' earlier reports when the write has been acknowledged.
    counter.may_read = draw.random() < 0.3
    old_side = [leader, other] if bait in (Bait.MINORITY, Bait.REMOVED) else [leader]
    new_side = [name for name in site.names if name not in old_side]
    for name in old_side:
        replicator_of(site, name).node.extend_timer("election", lambda: 10 * WAIT_MAX_S)
    if bait is Bait.REMOVED:
        world.partition([other], [leader, *rest])
        removal = Reconfigure(MemberAction.REMOVE, other)
        await world.host("operator").run(send_request, f"{leader}:7001", removal, WAIT_MAX_S)
        await eventually(lambda: all(other not in replicator_of(site, it).members() for it in rest))
    world.partition(old_side, [*new_side, "writer"])
    await world.host("writer").run(counter.write, [f"{name}:7001" for name in new_side])

    if bait is Bait.EMPTIED:
        site.mount([other], Volume.NONE)
        world.partition([other], rest)
        world.link(leader, other).reset_connections()  # they hold the news of the election
        world.link(leader, other).heal()
        await eventually(lambda: site.mounted[other] in site.servers[other])
        await eventually(lambda: replicator_of(site, other).status().leader == leader)
        counter.may_read = True
        await asyncio.sleep(draw.uniform(1, 3))  # no majority is connected, so no read may succeed
        # The leader is now one of only two voters, and must notice if its successor steps down.
        replicator_of(site, leader).node.extend_timer("election", lambda: 0.0)
        world.heal()
    counter.may_read = True
    await counter.wait_for_reads()
    for name in site.names:
        statistics = replicator_of(site, name).statistics
        world.counts["reads confirmed by clients"] += statistics.client_confirmed_reads
        world.counts["reads confirmed by leaders"] += statistics.leader_confirmed_reads
    return sum(counter.reads.values())


if __name__ == "__main__":
    seeds = range(*map(int, sys.argv[1:3]))
    conclude(summary(run_seed(scenario, seed) for seed in seeds))
