"""A running client follows the members of its cluster."""

import asyncio

import pytest

from quorate import AsyncClient
from quorate.store.api.messages import Hello, MemberAction
from quorate.store.config.files import Members
from quorate.store.transports.native.member_addresses import MemberAddresses
from support.simulator import World, simulate
from support.simulator.service import run_replica
from support.system.members import ADDRESSES, add, change
from support.system.simulated import start_replicas

GIVEN = ("gateway", 7001)


def hello(version: int, *names: str, node: str = "", leads: bool = False) -> Hello:
    members = {name: f"{name}:7001" for name in names}
    return Hello(node=node, leads=leads, members=members, members_version=version)


def hosts(members: MemberAddresses) -> list[str]:
    return [host for host, _ in members.added_to([GIVEN])]


@pytest.mark.parametrize("fault", ["crash", "isolate"])
@simulate(seeds=3)
async def test_an_idle_client_outlives_the_only_member_that_it_was_given(
    world: World, fault: str
) -> None:
    first = world.host("n1")
    first.run(run_replica, first, Members(cluster="simulated", replicas={"n1": ADDRESSES["n1"]}))
    async with AsyncClient("n1", timeout=10) as client:
        await client.put("key", "old")
        await add(world, "n2")
        await add(world, "n3")
        await asyncio.sleep(1)
        getattr(first, fault)()
        assert await client.put("key", "new") == 2


@simulate(seeds=2)
async def test_a_client_learns_the_members_when_it_connects(world: World) -> None:
    start_replicas(world)
    await change(MemberAction.LEAD, "n1")
    await asyncio.sleep(1)
    async with AsyncClient("n1", timeout=10) as client:
        await client.put("key", "old")
        world.host("n1").crash()
        assert await client.put("key", "new") == 2


def test_only_a_leader_replaces_the_members_by_an_earlier_version() -> None:
    members = MemberAddresses()
    members.learn(hello(5, "n4", "n5"))
    members.learn(hello(1, "n1", "n2"))
    assert hosts(members) == ["gateway", "n4", "n5"]
    members.learn(hello(1, "n1", leads=True))  # the cluster was created from scratch
    assert hosts(members) == ["gateway", "n1"]


@pytest.mark.parametrize("other_id", [0, 6, 8])
def test_the_members_of_the_clients_store_outrank_those_of_another(other_id: int) -> None:
    own = Hello(members={"n1": "n1:7001"}, members_version=1, store_id=7)
    other = Hello(members={"t1": "t1:7001"}, members_version=9, store_id=other_id)
    members = MemberAddresses()
    for greeting in (other, own, other):
        members.learn(greeting, 7)
    assert hosts(members) == ["gateway", "n1"]


def test_a_member_that_responds_at_a_given_address_gets_no_second_one() -> None:
    members = MemberAddresses()
    members.note_node(GIVEN, "n1")
    members.learn(hello(1, "n1", "n2", node="n1"))
    assert hosts(members) == ["gateway", "n2"]


def test_the_addresses_of_the_others_omit_each_address_of_the_leader() -> None:
    """n1 advertises its own name, but the client reaches it through the gateway."""
    members = MemberAddresses()
    members.note_node(GIVEN, "n1")
    members.learn(hello(1, "n1", "n2", node="n1"))
    assert members.except_for("n1", [GIVEN, ("n1", 7001)]) == [("n2", 7001)]


def test_a_replica_cannot_make_a_client_open_a_folder() -> None:
    members = MemberAddresses()
    members.learn(Hello(leads=True, members={"n1": "./folder", "n2": "n2:7001"}))
    assert hosts(members) == ["gateway", "n2"]


def test_a_hello_without_news_leaves_the_members_alone() -> None:
    members = MemberAddresses()
    members.learn(hello(1, "n1"))
    members.learn(hello(1, "n2"))
    members.learn(hello(0, leads=True))
    assert hosts(members) == ["gateway", "n1"]
