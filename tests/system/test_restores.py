"""Clusters that are copied, moved or restored from backups, on simulated hosts."""

import asyncio
from collections.abc import Coroutine
from typing import Any
from unittest import mock

import pytest

from quorate import Unavailable, WritesLost
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.admin.store_admin import admin_of
from quorate.client.async_client import AsyncClient, core_of
from quorate.recipes.keys.transaction import AsyncTransaction
from quorate.store.api.messages import (
    MemberAction,
)
from quorate.store.replication import log_compaction
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from support.simulator import World, simulate
from support.system.members import change, until
from support.system.simulated import ENDPOINTS, NAMES, beside_replicas, start_replicas


@pytest.mark.parametrize("blank", [None, "n2"])
def test_a_cluster_that_was_copied_as_a_whole_continues(blank: str | None) -> None:
    """All replicas move to other machines. One may start before its volume has been mounted."""

    async def write() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            return await client.put("key", "value")

    async def read() -> bytes | None:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            item = await client.get("key")
            return item and item.value

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(write)
        await asyncio.sleep(1)
        hosts = [world.host(name) for name in NAMES]
        for host in hosts:
            host.crash()
            host.disk.back_up()
            host.disk.restore()
            if host.name == blank:
                host.disk.empty()
        for host in hosts:
            host.restart()
        if blank is not None:
            with pytest.raises(Unavailable, match=f"wait for {blank}"):
                await world.host("client").run(read)
            world.host(blank).crash()
            world.host(blank).disk.restore()
            world.host(blank).restart()
        assert await world.host("client").run(read) == b"value"

    simulate(scenario, seeds=3)


def test_a_cluster_restored_from_backups_of_different_days_has_the_latest_state() -> None:
    """Otherwise, two older backups would lead, and the third replica would differ permanently."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        hosts = [world.host(name) for name in NAMES]
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            for day, copied in enumerate((hosts[:2], hosts[2:])):
                for number in range(20):
                    await client.put(f"key {number}", f"{day}" * 500)
                await asyncio.sleep(1)
                for host in copied:
                    host.disk.back_up()
            for host in hosts:
                host.crash()
            for host in hosts:
                host.disk.restore()
                host.restart()
            await asyncio.sleep(0.2)
            hosts[2].isolate()
            await asyncio.sleep(5)
            hosts[2].heal()
            with pytest.raises(WritesLost):
                await client.get("key 0")
            item = await client.get("key 0")
            assert item is not None
            assert item.value == b"1" * 500

    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 2_000):
        simulate(scenario, seeds=2)


def test_one_replica_restored_from_a_backup_does_not_change_the_store_when_it_leads() -> None:
    """The others know what has happened since: watches and locks go on."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        host = world.host("n1")
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("key", "value")
            host.disk.back_up()
            await client.put("key", "later")
            host.crash()
            host.disk.restore()
            host.restart()
            await client.get("key")
            store = core_of(client).store_id
            await asyncio.sleep(10)
            await change(MemberAction.LEAD, "n1")
            await until("n1", lambda it: it.leads)
            await client.put("key", "latest")
            await client.get("key")
            assert core_of(client).store_id == store

    simulate(scenario, seeds=2)


def test_tokens_still_increase_after_a_cluster_was_restored_from_backups() -> None:
    """Databases still know the former tokens, and would refuse all new holders for weeks."""

    async def scenario(world: World) -> None:
        start_replicas(world)
        hosts = [world.host(name) for name in NAMES]
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("key", "value")
            for host in hosts:
                host.disk.back_up()
            for number in range(20):
                await client.put("key", f"{number}")
            async with client.lock("lock", ttl=5) as former:
                token = former.token
            for host in hosts:
                host.crash()
            for host in hosts:
                host.disk.restore()
                host.restart()
            with pytest.raises(WritesLost):
                await client.get("key")
            async with client.lock("lock", ttl=5) as lock:
                assert lock.token > token
                assert lock.held

    simulate(scenario, seeds=2)


@pytest.mark.parametrize("pause_s", [0, 3])
def test_a_cluster_that_moves_two_replicas_first_continues_when_the_last_has_moved(
    pause_s: float,
) -> None:
    """Until then, the first two must keep their seats: only a leader could give them others."""

    async def write() -> int:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            return await client.put("key", "value")

    async def scenario(world: World) -> None:
        start_replicas(world)
        await world.host("client").run(write)
        await asyncio.sleep(1)
        leader = (await status(ENDPOINTS[0])).leader
        for names in ([name for name in NAMES if name != leader], [leader]):
            for name in names:
                host = world.host(name)
                host.crash()
                host.disk.back_up()
                host.disk.restore()
            await asyncio.sleep(pause_s)
            for name in names:
                world.host(name).restart()
            await asyncio.sleep(5)
        assert await world.host("client").run(write) == 2

    simulate(scenario, seeds=3)


def test_clients_notice_that_their_store_was_replaced() -> None:
    """The data was lost, as with containers without a volume, so revisions start again. Databases
    still know the former tokens, so later ones must be greater."""

    async def former(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("first", "old")
            for number in range(20):
                await client.put("a/key", str(number))
            mirror = await client.mirror("a/", dict[str, str])
            lock = client.lock("lock", ttl=5)
            await lock.acquire()
            token = lock.token
            paying = asyncio.create_task(pay(client))
            await asyncio.sleep(1)
            for name in NAMES:
                world.host(name).crash()
                world.host(name).disk.empty()
            for name in NAMES:
                world.host(name).restart()
            other = world.host("other").run(latter)
            with pytest.raises(WritesLost):
                await client.get("first")
            await asyncio.sleep(10)
            assert not lock.held
            assert mirror.value == {"key": "new"}
            assert await paying == "new", "the transaction used a value of the former store"
            await lock.release()
            assert await other > token, "a later holder must have a greater token"

    def pay(client: AsyncClient) -> Coroutine[Any, Any, str]:
        async def read_and_wait(t: AsyncTransaction) -> str:
            held = await t.get("first", "")
            await asyncio.sleep(8)
            t.put("paid", held)
            return held

        return client.atomic(read_and_wait)()

    async def latter() -> int:
        await StoreCreation(find_target(ENDPOINTS)).run(10, lambda _: None)
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("first", "new")
            await client.put("a/key", "new")
            async with client.lock("lock", ttl=5) as lock:
                await asyncio.sleep(15)
                assert lock.held
                return lock.token

    beside_replicas(former, seeds=3)


@simulate(seeds=3)
async def test_doctor_reports_a_replica_whose_history_the_others_have_lost(world: World) -> None:
    """A volume that is rolled back in place looks like the original, so its replica votes."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=20) as client:
        await client.put("owner", "old")
        await asyncio.sleep(1)
        leader = (await status(ENDPOINTS[0])).leader
        rolled_back, behind = (world.host(name) for name in NAMES if name != leader)
        files = [path for path in rolled_back.directory.rglob("*") if path.is_file()]
        volume = {path: path.read_bytes() for path in files}
        behind.crash()
        await client.put("owner", "new")
        await client.put("later", "new")  # so that the leader's disk knows the decision
    world.host(leader).crash()
    rolled_back.crash()
    for path, content in volume.items():
        path.write_bytes(content)
    rolled_back.restart()
    behind.restart()
    async with AsyncClient(ENDPOINTS, timeout=20) as client:
        await client.put("other", "write")
    world.host(leader).restart()
    await asyncio.sleep(5)
    findings = (await admin_of(find_target(ENDPOINTS)).examine()).findings
    assert any(f"{leader} differs" in finding.problem for finding in findings), findings


@simulate(seeds=1)
async def test_a_copy_with_only_the_snapshot_is_rejected(world: World) -> None:
    """A new log would begin at slot 1, and the store would skip its writes."""
    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 2_000):
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("key", 10_000 * "x")
        await until("n1", lambda it: it.snapshot > 0)
    host = world.host("n1")
    host.crash()
    for path in [*host.directory.rglob("*")]:
        if path.is_file() and path.suffix != ".state":
            path.unlink()
    host.restart()
    await asyncio.sleep(0.5)
    assert any("`quorate member replace" in event.what for event in world.events)
