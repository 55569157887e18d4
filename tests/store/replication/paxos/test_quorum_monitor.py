"""A cluster without a leader says what it waits for, in errors and in its log."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from unittest import mock

import pytest

from quorate import AsyncClient, Unavailable
from quorate.store.config.files import Members
from quorate.store.replication.paxos.quorum_monitor import QuorumMonitor
from quorate.store.transports.native.admin import status
from quorate.testing import World, simulate
from quorate.testing.service import run_replica
from support.system.members import ADDRESSES
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


async def error_at(endpoints: Sequence[str]) -> str:
    async with AsyncClient(endpoints) as client:
        with pytest.raises(Unavailable) as raised:
            await client.put("key", "lost")
    return str(raised.value)


async def write() -> None:
    async with AsyncClient(ENDPOINTS, timeout=30) as client:
        await client.put("key", "value")
    await asyncio.sleep(1)


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["crash", "pause", "isolate"])
@pytest.mark.parametrize("leader_survives", [True, False])
@simulate(seeds=3)
async def test_the_first_error_names_the_replicas_that_do_not_respond(
    world: World, fault: str, leader_survives: bool
) -> None:
    start_replicas(world)
    await write()
    async with AsyncClient(ENDPOINTS) as client:
        await client.get("key")
        leader = (await status("n1")).leader
        survivor = next(name for name in NAMES if (name == leader) is leader_survives)
        first, second = (name for name in NAMES if name != survivor)
        getattr(world.host(first), fault)()
        getattr(world.host(second), fault)()
        with pytest.raises(Unavailable, match=f"^no majority.*{first}:7001.*{second}:7001"):
            await client.get("key")


@simulate(seeds=2)
async def test_replicas_that_only_clients_can_reach_have_no_majority(world: World) -> None:
    start_replicas(world)
    await write()
    world.partition(["n1"], ["n2"], ["n3"])
    await asyncio.sleep(8)
    assert sum("no majority" in event.what for event in world.events) >= 3  # without a client
    assert (await error_at(ENDPOINTS)).startswith("no majority")


@simulate(seeds=2)
async def test_a_first_start_says_that_it_needs_all_replicas(world: World) -> None:
    members = Members(cluster="simulated", replicas={name: ADDRESSES[name] for name in NAMES})
    *early, late = map(world.host, NAMES)
    for host in early:
        host.run(run_replica, host, members)
    await asyncio.sleep(30)
    cause = "the first start of a cluster needs all 3 replicas"
    assert sorted(event.host for event in world.events if cause in event.what) == ["n1", "n2"]
    error = await error_at(ENDPOINTS)
    assert error.startswith(cause)
    assert [endpoint for endpoint in ENDPOINTS if endpoint in error] == ["n3:7001"]

    late.run(run_replica, late, members)
    await write()
    with mock.patch.object(QuorumMonitor, "on_message") as on_message:
        await asyncio.sleep(5)
    on_message.assert_not_called()


@pytest.mark.slow("True")
@pytest.mark.parametrize("restarts", [False, True])
@simulate(seeds=2)
async def test_a_wiped_replica_is_not_counted_and_is_no_first_start(
    world: World, restarts: bool
) -> None:
    start_replicas(world)
    await write()
    world.host("n2").crash()
    world.host("n3").crash()
    world.host("n3").disk.empty()
    world.host("n3").restart()
    if restarts:
        world.host("n1").crash()
        world.host("n1").restart()
    await asyncio.sleep(3)
    for endpoint in ("n1", "n3"):
        error = await error_at([endpoint])
        assert error.startswith("no majority")
        assert "no response from n2 (n2:7001); n3 has an empty disk, and does not vote" in error

    world.host("n2").restart()
    await write()
