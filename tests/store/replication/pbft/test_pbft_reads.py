"""Reads on a Byzantine cluster are not ordered, and are linearizable all the same."""

import asyncio

import pytest
from msgspec.structs import replace

from campaigns.pbft_guards import without
from quorate import AsyncClient
from quorate.kernel import Receive, Send
from quorate.protocols.byzantine.pbft.host import Host
from quorate.protocols.byzantine.pbft.messages import Read, ReadReply
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.store.api.errors import Unavailable
from quorate.workbench.mutants.byzantine.pbft_read_worlds import GROUP
from support.simulator import World
from support.system.liars.reads import LIARS
from support.system.simulated_pbft import NAMES, SimulatedCluster, beside_cluster


async def value_of(client: AsyncClient, key: str) -> bytes | None:
    item = await client.get(key)
    return item and item.value


def test_reads_are_not_ordered() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        revision = await client.put("k", "v")
        await asyncio.sleep(0.1)
        machine = cluster.replicator("n1").machine
        before = machine.slot
        assert await value_of(client, "k") == b"v"
        items = await client.range(start="k")
        assert ([item.value for item in items], items.revision) == ([b"v"], revision)
        assert (await client.info()).revision == revision
        await asyncio.sleep(0.1)
        assert machine.slot == before
        assert cluster.replicator("n1").statistics.reads == 3

    beside_cluster(work)


def test_most_reads_stay_unordered_while_others_write() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        async def write() -> None:
            nonlocal known
            async with AsyncClient(cluster.members) as writer:
                for _ in range(writes):
                    known = await writer.put("other", "")

        writes, reads = 15, 0
        known = await client.put("k", "v")
        before = cluster.replicator("n1").machine.slot
        writing = asyncio.create_task(write())
        while not writing.done():
            at_least = known
            assert (await client.range("k", "l")).revision >= at_least
            reads += 1
        ordered = cluster.replicator("n1").machine.slot - before - writes
        assert ordered < reads / 3

    beside_cluster(work)


async def read_own_writes(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
    world.link("client", "n2").delay(0.02, 0.02)  # so that the liar is heard
    for value in (b"1", b"2", b"3"):
        revision = await client.put("k", value)
        assert await value_of(client, "k") == value
        assert (await client.range(start="k")).revision == revision


async def read_while_n4_is_stale(
    world: World, cluster: SimulatedCluster, client: AsyncClient
) -> None:
    await client.put("k", "old")
    await asyncio.sleep(0.1)
    assert await value_of(client, "k") == b"old"
    world.partition(["n4"], NAMES[:3])
    for name in ("n2", "n3"):
        world.link("client", name).delay(0.02, 0.02)
    await client.put("k", "new")
    assert await value_of(client, "k") == b"new"


@pytest.mark.parametrize("liar", [liar for liar in LIARS if liar != "reads_stale"])
def test_a_client_reads_its_own_writes_under_a_lying_primary(liar: str) -> None:
    beside_cluster(read_own_writes, liars={"n1": LIARS[liar]})


def test_a_faulty_replica_and_a_stale_replica_are_too_few_for_a_read() -> None:
    liars = {"n1": LIARS["reads_stale"]}
    beside_cluster(read_while_n4_is_stale, liars=liars)
    with without("a read needs 2f + 1 equal replies"), pytest.raises(AssertionError):
        beside_cluster(read_while_n4_is_stale, liars=liars)


def test_an_expired_key_is_not_read_while_nothing_can_be_ordered() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v", ttl=1)
        await asyncio.sleep(0.1)
        world.partition(NAMES[:2], NAMES[2:])
        assert await value_of(client, "k") == b"v"
        await asyncio.sleep(2.5)
        with pytest.raises(Unavailable):
            await client.get("k", timeout=0.5)

    beside_cluster(work)
    with (
        without("a read is ordered while a lease is due"),
        pytest.raises(pytest.fail.Exception, match="DID NOT RAISE"),
    ):
        beside_cluster(work)


def test_a_replica_whose_host_is_restoring_a_state_declines_reads() -> None:
    replica = Replica("r2", replace(GROUP, served=True), host=Host(restoring=True))
    _, effects = replica.step(Receive("c1", Read(1, b"query")))
    assert effects == (Send("c1", ReadReply(1, None)),)
