"""A cluster that is restored under its own name, on simulated hosts."""

import asyncio
import sys
import threading
from functools import partial
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorate import AsyncClient, OutcomeUnknown, Unavailable, UsageError, WritesLost
from quorate.admin.backups.backup import save_store
from quorate.admin.store_admin import admin_of
from quorate.server import generation_check
from quorate.server.main import serve
from quorate.store.api.status_report import ReplicaRole
from quorate.store.config.files import Members, Replica
from quorate.store.state.backup_file import read_backup
from quorate.store.state.log_entry import new_origin
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from support.simulator import Host, World, simulate
from support.system.bootstrap import bootstrap_once
from support.system.simulated import ENDPOINTS, NAMES
from support.waiting import eventually

GENERATION = 7


class Cluster:
    """Three replicas, whose settings name the generation in `generations` when they start."""

    def __init__(self, world: World, names: tuple[str, ...] = NAMES) -> None:
        self.hosts = {name: world.host(name) for name in names}
        self.generations = dict.fromkeys(names, 0)
        self.errors: list[str] = []
        self._backup = world.host("operator")
        self._store: StateMachine | None = None
        for host in self.hosts.values():
            host.run(self._serve, host)

    async def _serve(self, host: Host) -> None:
        replicas = {name: Replica(f"{name}:7101", f"{name}:7001") for name in self.hosts}
        generation = self.generations[host.name]
        members = Members(cluster="orders", generation=generation, replicas=replicas)
        config = members.of(host.name, "a secret of all replicas")
        config = replace(config, directory=str(host.directory / "data"))
        if host.name == "n1" and self._store is not None:
            save_store(self._store, members.instance, host.directory / "n1.restore")
            self._store = None
        try:
            await serve(
                config,
                ready=partial(bootstrap_once, host),
                check_invariants=True,
                check_generation=True,
            )
        except UsageError as error:
            self.errors.append(host.name)
            sys.exit(str(error))

    async def back_up(self) -> None:
        await self._backup.run(admin_of(find_target(ENDPOINTS)).backup, self._file, 20.0)

    @property
    def _file(self) -> Path:
        return self._backup.directory / "backup"

    def restore(self, *names: str) -> None:
        """Restart these replicas with the new settings, and n1 with the data of the backup."""
        _, self._store = read_backup(self._file)
        self._store.detach_from_original(new_origin())
        for name in names:
            self.hosts[name].crash()
        for name in names:
            self.generations[name] = GENERATION
            self.hosts[name].restart()


async def all_vote() -> bool:
    reports = [await status(endpoint, 5.0) for endpoint in ENDPOINTS]
    return all(report.role != ReplicaRole.JOINING for report in reports)


def test_a_program_continues_with_the_data_of_the_backup_and_higher_tokens() -> None:
    async def scenario(world: World) -> None:
        cluster = Cluster(world)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("colour", "green")
            await cluster.back_up()
            await client.put("colour", "red")
            async with client.lock("report") as lock:
                token = lock.token
            cluster.hosts["n2"].crash()
            cluster.hosts["n2"].disk.empty()
            cluster.restore(*NAMES)
            with pytest.raises(WritesLost):
                await client.get("colour")
            assert (await client.get("colour")).value == b"green"
            async with client.lock("report") as lock:
                assert lock.token > token
            await eventually(all_vote)
            assert not (cluster.hosts["n1"].directory / "n1.restore").exists()
            assert list((cluster.hosts["n3"].directory / "data/old-1").glob("*.wal"))
            cluster.hosts["n1"].crash()
            assert (await client.get("colour")).value == b"green"

    simulate(scenario, seeds=2)


def test_a_write_in_doubt_that_is_in_the_backup_is_not_resolved_as_not_applied() -> None:
    async def scenario(world: World) -> None:
        cluster = Cluster(world)

        async def program() -> None:
            async with AsyncClient(ENDPOINTS, timeout=20) as client:
                await client.get("colour")
                for name in NAMES:
                    world.link(name, "program").partition(one_way=True)
                with pytest.raises(OutcomeUnknown) as caught:
                    await client.put("colour", "green", timeout=1)
                is_in_doubt.set()
                await asyncio.sleep(5)
                with pytest.raises(OutcomeUnknown):
                    await client.resolve(caught.value, timeout=20)
                with pytest.raises(WritesLost):
                    await client.get("colour")
                assert (await client.get("colour")).value == b"green"

        is_in_doubt = threading.Event()
        running = world.host("program").run(program)
        await eventually(is_in_doubt.is_set)
        await cluster.back_up()
        cluster.restore(*NAMES)
        for name in NAMES:  # or the response would still arrive over the old connection
            world.link(name, "program").drop_connections()
        world.heal()
        await running

    simulate(scenario, seeds=2)


def test_old_replicas_neither_join_nor_win_back_a_program(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(generation_check, "CHECK_S", 1_000)

    async def scenario(world: World) -> None:
        cluster = Cluster(world)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("colour", "green")
            await cluster.back_up()
            cluster.restore("n1")
            await asyncio.sleep(3)
            assert (await status("n1:7001", 5.0)).linked == []
        async with AsyncClient(ENDPOINTS, timeout=5) as client:  # it asks n1 first
            with pytest.raises(Unavailable):
                await client.put("colour", "red")
        async with AsyncClient(ENDPOINTS[1:], timeout=5) as client:  # the old majority does work
            await client.put("colour", "red")

    simulate(scenario, seeds=1)


def test_an_old_majority_stops_permanently_when_it_sees_the_new_generation() -> None:
    async def scenario(world: World) -> None:
        cluster = Cluster(world)
        await cluster.back_up()
        cluster.restore("n1")
        await eventually(lambda: sorted(cluster.errors) == ["n2", "n3"])
        cluster.hosts["n1"].crash()
        cluster.hosts["n2"].restart()
        await eventually(lambda: len(cluster.errors) == 3)
        cluster.restore(*NAMES)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("colour", "green")

    simulate(scenario, seeds=1)


@pytest.mark.parametrize("is_emptied", [False, True])
def test_the_restore_file_does_no_harm_when_it_is_copied_again(is_emptied: bool) -> None:
    async def scenario(world: World) -> None:
        cluster = Cluster(world)
        await cluster.back_up()
        cluster.restore(*NAMES)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            await client.put("colour", "green")
            await eventually(all_vote)
        first = cluster.hosts["n1"]
        first.crash()
        if is_emptied:
            first.disk.empty()
        world.partition(["n1"], ["n2", "n3"])
        cluster.restore("n1")
        await asyncio.sleep(3)
        assert (await status("n1:7001", 5.0)).keys == (0 if is_emptied else 1)
        # n1 must not serve the client, which therefore goes to the members that n1 names.
        revision = (await status("n1:7001", 5.0)).revision
        async with AsyncClient(ENDPOINTS[:1], timeout=20) as client:
            assert (await client.get("colour")).value == b"green"
            await client.put("colour", "red")
        assert (await status("n1:7001", 5.0)).revision == revision
        world.heal()
        if is_emptied:  # n1 has restored a second store, and is rejected until that is removed
            await asyncio.sleep(5)
            assert (await status("n2:7001", 5.0)).foreign == ["n1"]
            first.crash()
            first.disk.empty()
            first.restart()
            await asyncio.sleep(1)
        await eventually(all_vote)
        assert (await status("n1:7001", 5.0)).keys == 1

    simulate(scenario, seeds=1)
