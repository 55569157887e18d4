"""A store that has been retired, because its data has moved."""

import asyncio

import pytest

from quorate import AsyncClient, HealthReason, StoreRetired, UsageError
from quorate.admin.backups.backup import save_store
from quorate.admin.store_admin import admin_of
from quorate.store.api.key_layout import RETIRED_KEY
from quorate.store.api.messages import Put
from quorate.store.state.audited_changes import Retirement
from quorate.store.state.backup_file import read_backup
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from support.simulator import World, simulate
from support.simulator.service import start_service
from support.store.audit_events import AuditEvents
from support.store.fakes import first_write
from support.system.simulated_pbft import SimulatedCluster, beside_cluster


def test_a_store_is_not_retired_while_a_lock_is_held() -> None:
    async def main(world: World) -> None:
        start_service(world)
        async with AsyncClient() as client:
            async with client.lock("report"):
                with pytest.raises(UsageError, match="quorate locks"):
                    await admin_of(find_target(None)).retire(10)
            async with client.lock("report") as lock:
                assert lock.held

    simulate(main, seeds=2)


def test_a_retired_store_serves_nothing_but_backups(audit_events: AuditEvents) -> None:
    async def main(world: World) -> None:
        start_service(world)
        target = find_target(None)
        async with AsyncClient() as running, AsyncClient() as new:
            await running.put("colour", "green")
            changes = running.watch("colour")
            await anext(changes)
            await admin_of(target).retire(10)
            with pytest.raises(StoreRetired):
                await asyncio.wait_for(anext(changes), 10)
            await admin_of(target).retire(10)
            for client in (running, new):
                for call in (
                    client.lock("report").acquire,
                    client.jobs.list,
                    lambda client=client: client.put("colour", "red"),
                    lambda client=client: client.get("colour"),
                    lambda client=client: client.range(prefix="c"),
                ):
                    with pytest.raises(StoreRetired):
                        await call()
        file = world.host("operator").directory / "backup"
        saved = await admin_of(target).backup(file, 10)
        loaded, store = read_backup(file)
        assert saved == loaded
        for info in saved, save_store(store, saved.cluster, file):
            assert (info.keys, info.retired) == (1, True)  # only the colour, and not the marker
        assert store.is_retired
        store.detach_from_original(1)
        assert store.keyspace.get(RETIRED_KEY) is None
        assert store.keyspace.get(b"colour")[0] == b"green"

    simulate(main, seeds=2)
    assert len(audit_events.find("store.retired")) == 2  # once for each seed


def test_a_retired_byzantine_cluster_rejects_each_kind_of_read() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await admin_of(find_target(cluster.members)).retire(10)
        for read in client.get("colour"), client.range(prefix="c"):
            with pytest.raises(StoreRetired):
                await read

    beside_cluster(work)


def test_a_byzantine_backup_does_not_count_the_marker() -> None:
    """The store has one key of its own, both before and after its retirement."""

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("colour", "green")
        admin, file = admin_of(find_target(cluster.members)), world.host("operator").directory / "b"
        before = await admin.backup(file, 10)
        await admin.retire(10)
        after = await admin.backup(file, 10)
        assert (before.keys, before.retired, after.keys, after.retired) == (1, False, 1, True)

    beside_cluster(work)


def test_a_value_that_spells_the_marker_does_not_retire_a_backup() -> None:
    async def main(world: World) -> None:
        start_service(world)
        async with AsyncClient() as client:
            await client.put("note", RETIRED_KEY)
        file = world.host("operator").directory / "backup"
        info = await admin_of(find_target(None)).backup(file, 10)
        assert (info.keys, info.retired) == (1, False)

    simulate(main, seeds=1)


def test_a_plain_put_that_retires_the_store_is_reported() -> None:
    changes = []
    batch = first_write(Put(b"colour", b""), Put(RETIRED_KEY, b""))
    StateMachine().write(batch, on_change=lambda _, change: changes.append(type(change)))
    assert changes == [Retirement]


def test_a_forgotten_worker_runs_nothing_and_reports_why() -> None:
    async def main(world: World) -> None:
        start_service(world)
        await admin_of(find_target(None)).retire(10)
        runs = []
        client = AsyncClient()

        @client.singleton("mailer")
        async def mailer(run: object) -> None:
            runs.append(run)

        async with client.lifespan():
            await asyncio.sleep(20)
            assert {each.reason for each in client.health().problems} == {HealthReason.WRONG_STORE}
        assert runs == []

    simulate(main, seeds=2)
