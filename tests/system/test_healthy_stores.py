"""The remedies for slowness do no harm to a store that is imperfect but healthy."""

import asyncio
import itertools
from unittest import mock

import pytest

from campaigns.seeded_healthy import Conditions, Interruption, Store, scenario
from quorate import AsyncClient, Unavailable
from support.recipes.bank import Bank
from support.simulator import World, simulate, start_service
from support.simulator.loop import Loop
from support.system.balancer import Balancer
from support.system.failover import Failure, leader_report, recorded_links
from support.system.simulated import NAMES


@simulate(seeds=10)
async def test_nothing_goes_wrong_under_random_conditions(world: World) -> None:
    """Ten seeds run each kind of store at least twice."""
    assert await scenario(world) > 0


@pytest.mark.parametrize(
    "conditions",
    [
        pytest.param(Conditions(Store.PAXOS, flush_s=1, rate=50), id="uneven disks"),
        pytest.param(Conditions(Store.PAXOS, compute_s=0.3, rate=100), id="a computing program"),
        pytest.param(Conditions(Store.PAXOS, interruption=Interruption.FIREWALL), id="a firewall"),
    ],
)
@simulate(seeds=1)
async def test_nothing_goes_wrong_under_one_condition(world: World, conditions: Conditions) -> None:
    """The first two make the latency vary by more than 0.25 s, although no replica is busy."""
    assert await scenario(world, conditions) > 50


@pytest.mark.parametrize("is_cut_off", [False, True])
@simulate(seeds=1)
async def test_a_balancer_that_chooses_the_failed_leader_costs_a_second(
    world: World, is_cut_off: bool
) -> None:
    """The leader is frozen, or cut off from the other replicas, but still accepts connections. The
    client must dial the balancer again, in time to renew its lock."""
    leader = (await leader_report(start_service(world))).node
    others = [name for name in NAMES if name != leader]
    balancer = Balancer(world, [leader, leader, *others])
    world.partition(["scenario"], NAMES)
    await asyncio.sleep(1.5)
    async with AsyncClient(balancer.address) as client:
        await client.put("key", "value")
        if is_cut_off:
            world.partition([leader], others)
        else:
            Failure.SILENT.strike(world.host(leader))
        await client.put("key", "value", timeout=3)
    assert balancer.connections == 3


@simulate(seeds=1)
async def test_a_suspected_link_carries_no_new_write(world: World) -> None:
    """An open object lets the client suspect its frozen replica after 3 s. Later calls then have a
    certain outcome. A write that is still waiting is sent when the replica responds again."""
    client = AsyncClient(start_service(world, ["n1"]))
    async with client, client.replicated("bank", Bank) as bank:
        await bank.call(Bank.deposit, "ann", 1)
        world.host("n1").pause()
        await asyncio.sleep(4)
        for call in client.put("key", "lost"), bank.call(Bank.deposit, "bob", 1):
            with pytest.raises(Unavailable):
                await call
        asyncio.get_running_loop().call_later(1, world.host("n1").resume)
        await client.put("key", "value", timeout=1.1)
        assert (await client.get("key")).version == 1


@simulate(seeds=2)
async def test_a_leader_with_uneven_disks_does_not_send_its_clients_away(world: World) -> None:
    """Flushes take up to 1 s. Reads alone are quick, but a read beside a write waits for flushes.
    The leader must not take that for a stalled round."""
    async with AsyncClient(start_service(world), timeout=30) as client:
        await client.put("key", "")
        await asyncio.sleep(2)
        for name in NAMES:
            world.host(name).disk.slow(0.6, 1.0)
        await client.put("key", ""), await asyncio.sleep(3), await client.put("key", "")
        with recorded_links() as links:
            for _ in range(10):
                await client.get("key")
            write = asyncio.create_task(client.put("key", ""))
            await asyncio.sleep(0.01)
            await client.get("key"), await write
        assert links == []


@simulate(seeds=1)
async def test_a_client_cleans_up_although_it_suspects_its_replica(world: World) -> None:
    """The replica stalls for 1.5 s. After 1 s, the program gives up on a lock and closes its
    client, which must wait for the revocation. Otherwise the lock would be taken for a minute."""
    async with AsyncClient(start_service(world, ["n1"])) as client:
        await client.put("key", "")
        world.host("n1").pause()
        asyncio.get_running_loop().call_later(1.5, world.host("n1").resume)
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(1):
                await client.lock("lock", ttl=60).acquire()
    await asyncio.sleep(1)
    async with AsyncClient() as client:
        assert not await client.locks()


@simulate(seeds=1)
async def test_etcd_is_reached_although_slow_name_servers_rotate_its_members(world: World) -> None:
    """Each lookup takes 0.3 s, and lists the next member. So the second client first dials the
    address of the first client, which DNS does not confirm."""
    start_service(world, etcd=True)
    look_up, members = Loop.getaddrinfo, itertools.cycle(NAMES)

    async def rotate(loop: Loop, name: str, port: int, **options: int) -> object:
        if name == "etcd":
            name = await asyncio.sleep(0.3, next(members))
        return await look_up(loop, name, port, **options)

    with mock.patch.object(Loop, "getaddrinfo", rotate):
        for _ in range(2):
            async with AsyncClient("etcd://etcd:7301") as client:
                assert await client.get("key") is None
