"""Members are added, removed and replaced, on simulated hosts."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import OutcomeUnknown, Unavailable
from quorate.admin.members.reconfigure import reconfigure
from quorate.client.async_client import AsyncClient
from quorate.store.api.messages import (
    ErrorResponse,
    MemberAction,
    Reconfigure,
)
from quorate.store.config.files import Members
from quorate.store.replication import log_compaction
from quorate.store.replication.paxos.member_probe import HealthCheck
from quorate.store.transports.native.admin import send_request, status
from support.simulator import World, simulate
from support.simulator.service import run_replica
from support.system.members import ADDRESSES, add, change, until
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


def test_a_member_with_an_invalid_address_is_rejected() -> None:
    """Once such an address was in the log, every replica would end at each start."""

    async def add() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "1")
            leader = (await status(ENDPOINTS[0])).leader
            request = Reconfigure(MemberAction.ADD, "n4", "host 4:7101", "host:7001")
            answer = await send_request(f"{leader}:7001", request, 10)
            assert isinstance(answer, ErrorResponse)
            assert "host:port" in answer.message
            return await client.put("key", "2")

    async def scenario(world: World) -> None:
        start_replicas(world)
        assert await world.host("client").run(add) == 2

    simulate(scenario, seeds=1)


def test_a_replica_restored_from_before_its_cluster_grew_does_not_lead_alone() -> None:
    """A folder may be copied while it grows, and restored when the disk of n1 is lost."""

    async def scenario(world: World) -> None:
        host = world.host("n1")
        alone = Members(cluster="simulated", replicas={"n1": ADDRESSES["n1"]})
        host.run(run_replica, host, alone)
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "old")
            await change(MemberAction.ADD, "n2")
            await asyncio.sleep(1)
            host.disk.back_up()
            await add(world, "n2")
            await add(world, "n3")
            await client.put("key", "new")
            host.crash()
            host.disk.restore()
            host.restart()
            async with asyncio.timeout(30):
                await until("n1", lambda it: it.role == "follower" and len(it.members) == 3)
            item = await client.get("key")
            assert item is not None
            assert item.value == b"new"

    simulate(scenario, seeds=2)


def test_a_replica_that_was_away_while_all_others_were_replaced_is_found() -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "value")
        world.host("n3").crash()
        for new, old in (("n4", "n1"), ("n5", "n2")):
            await add(world, new)
            await change(MemberAction.REMOVE, old)
            world.host(old).crash()
        world.host("n3").restart()
        async with asyncio.timeout(30):
            await until("n3", lambda it: [*it.members] == ["n3", "n4", "n5"] and it.leader != "")

    simulate(scenario, seeds=1)


@pytest.mark.parametrize(("older", "log_bytes"), [(False, 4 << 20), (False, 2000), (True, 4 << 20)])
def test_a_replica_with_another_disk_is_admitted_by_a_leader_that_it_does_not_know(
    older: bool, log_bytes: int
) -> None:
    """Its file and, if its disk is `older`, its backup were made before n4 was added."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        host = world.host("n3")
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "value")
            await asyncio.sleep(1)
            host.disk.back_up()
            await add(world, "n4")
            await change(MemberAction.LEAD, "n4")
            for number in range(40):
                await client.put("key", f"{number:0100}")
        host.crash()
        if older:
            host.disk.restore()
        else:
            host.disk.empty()
        host.restart()
        async with asyncio.timeout(30):
            await until("n3", lambda it: (it.role, it.leader) == ("follower", "n4"))

    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", log_bytes):
        simulate(scenario, seeds=2)


async def leader_and_followers(world: World) -> tuple[str, str, str]:
    start_replicas(world)
    for name in NAMES:
        await until(name, lambda it: it.role in ("leader", "follower") and it.leader != "")
    leader = (await status(ENDPOINTS[0])).leader
    one, other = (name for name in NAMES if name != leader)
    return leader, one, other


@pytest.mark.parametrize("fault", ["crash", "isolate"])
def test_a_change_that_needs_a_missing_member_is_rejected_at_once_and_permanently(
    fault: str,
) -> None:
    async def scenario(world: World) -> None:
        leader, healthy, missing = await leader_and_followers(world)
        host = world.host(missing)
        getattr(host, fault)()
        for action, node in (
            (MemberAction.REMOVE, healthy),
            (MemberAction.REMOVE, leader),
            (MemberAction.LEAD, missing),
        ):
            began = world.now
            with pytest.raises(Unavailable, match=missing):
                await reconfigure(",".join(ENDPOINTS), Reconfigure(action, node))
            assert world.now - began < 6
        host.heal()
        if fault == "crash":
            host.restart()
        await asyncio.sleep(30)
        report = await status(f"{leader}:7001")
        assert report.leads
        assert report.members == dict.fromkeys(NAMES, "voter")

    simulate(scenario, seeds=2)


@simulate(seeds=2)
async def test_the_missing_member_itself_can_be_removed(world: World) -> None:
    leader, _, missing = await leader_and_followers(world)
    world.host(missing).crash()
    await reconfigure(",".join(ENDPOINTS), Reconfigure(MemberAction.REMOVE, missing))
    assert missing not in (await status(f"{leader}:7001")).members


@simulate(seeds=2)
async def test_a_change_that_is_held_up_after_the_roll_call_has_an_unknown_outcome(
    world: World,
) -> None:
    leader, removed, needed = await leader_and_followers(world)
    take = HealthCheck.run

    async def take_and_cut(self: HealthCheck, is_enough: Any) -> set[str]:
        present = await take(self, is_enough)
        world.host(needed).isolate()
        return present

    with mock.patch.object(HealthCheck, "run", take_and_cut), pytest.raises(OutcomeUnknown):
        await reconfigure(",".join(ENDPOINTS), Reconfigure(MemberAction.REMOVE, removed))
    world.host(needed).heal()
    async with asyncio.timeout(30):  # so a definite error would have been a lie
        await until(leader, lambda it: removed not in it.members)
