"""Backups of running stores, and the stores that are restored from them."""

import asyncio
import itertools
import json
import re
from pathlib import Path
from unittest import mock

import msgspec
import pytest

from quorate import AsyncClient, Client, Fenced, LocalCluster, Unavailable, fence_file
from quorate.admin.backups.inbox import Inbox
from quorate.admin.store_admin import admin_of
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.cli.service.failures import UNAVAILABLE
from quorate.recipes.keys.core import ClientCore
from quorate.server.data_directory import write_data_directory
from quorate.store.api.messages import Busy, Grant, MemberAction, Put, RaiseTokens, ReadSnapshot
from quorate.store.config.files import Members, Replica
from quorate.store.state import cursor
from quorate.store.state.backup_file import BackupWriter, read_backup
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from support.servers.ports import free_port
from support.simulator import World, simulate
from support.simulator.service import run_replica
from support.system.members import ADDRESSES, add, change, until
from support.system.simulated import ENDPOINTS, NAMES, start_replicas
from support.waiting import HANG_S

KEYS = [f"key {number:02}" for number in range(20)]


def backup_path(world: World, name: str = "backup") -> Path:
    return world.host("operator").directory / name


async def restore_on(world: World, name: str, file: Path) -> None:
    """Write a restored replica to a host's disk, and do not start it yet."""
    host = world.host(name)
    config = members_of(name).of(name, "unused")
    config = msgspec.structs.replace(config, directory=str(host.directory / "data"))
    await host.run(write_data_directory, read_backup(file)[1], config)


def members_of(name: str) -> Members:
    return Members(cluster="simulated", replicas={name: Replica(f"{name}:7101", f"{name}:7001")})


def start(world: World, name: str) -> None:
    world.host(name).run(run_replica, world.host(name), members_of(name))


async def next_token(endpoint: str) -> int:
    async with AsyncClient(endpoint, timeout=10) as client, client.lock("report") as lock:
        return lock.token


@pytest.mark.parametrize("leader_dies", [False, True])
def test_a_backup_is_of_one_revision_while_writes_go_on(leader_dies: bool) -> None:
    async def scenario(world: World) -> None:
        start_replicas(world)
        written: list[tuple[int, str, bytes]] = []
        async with AsyncClient(ENDPOINTS, timeout=20) as client:

            async def write(key: str, value: bytes) -> None:
                written.append((await client.put(key, value), key, value))

            async def keep_writing() -> None:
                for number in itertools.count():
                    if saving.done():
                        return
                    await write(KEYS[-number % len(KEYS)], b"%d" % number)

            for key in KEYS:
                await write(key, b"first")
            leader = world.host((await status(ENDPOINTS[0])).leader)
            saving = asyncio.create_task(
                admin_of(find_target(ENDPOINTS)).backup(backup_path(world), 30)
            )
            writing = asyncio.create_task(keep_writing())
            while leader_dies and not any(backup_path(world).parent.iterdir()):
                await asyncio.sleep(0.001)
            if leader_dies:
                assert not saving.done()
                leader.crash()
            await writing
        info, store = read_backup(backup_path(world))
        assert info == await saving
        assert len(KEYS) <= info.revision < written[-1][0] + leader_dies  # the writer may be slower
        expected = {key: value for revision, key, value in written if revision <= info.revision}
        assert {key.decode(): item[0] for key, item in store.keyspace.items()} == expected
        assert [*backup_path(world).parent.iterdir()] == [backup_path(world)]

    with mock.patch.object(cursor, "CHUNK_ITEMS", 1):
        simulate(scenario, seeds=2)


@simulate(seeds=1)
async def test_a_backup_begins_again_at_the_successor_of_a_frozen_leader(world: World) -> None:
    """The leader freezes after the first part. It gets the longest timeout, which is 10 s."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        for key in KEYS:
            await client.put(key, "value")
    leader = world.host((await status(ENDPOINTS[0])).leader)
    tasks_before = asyncio.all_tasks()
    with mock.patch.object(cursor, "CHUNK_ITEMS", 1):
        admin, began_at = admin_of(find_target(ENDPOINTS)), world.now
        saving = asyncio.create_task(admin.backup(backup_path(world), 30))
        while not any(backup_path(world).parent.iterdir()):
            await asyncio.sleep(0.001)
        leader.pause()
        assert (await saving).revision == len(KEYS)
    assert 10 < world.now - began_at < 11
    assert asyncio.all_tasks() <= tasks_before


@simulate(seeds=1)
async def test_a_late_part_from_a_former_leader_does_not_enter_the_backup(world: World) -> None:
    """Only the first response on the present link counts, and a notice of load is no response."""

    def respond(_request: object) -> None:
        inbox.receive(mock.Mock(), "from the former leader")
        for message in Busy(), "first", "second":
            inbox.receive(link, message)

    inbox, link = Inbox(), mock.Mock(write=respond, lost=asyncio.Event())
    assert await inbox.ask(link, ReadSnapshot()) == "first"


@simulate(seeds=1)
async def test_a_deposed_leader_makes_no_stale_backup(world: World) -> None:
    start_replicas(world)
    await until("n1", lambda it: it.leader != "")
    await next_token(ENDPOINTS[0])
    leader = (await status(ENDPOINTS[0])).leader
    world.partition([leader], set(NAMES) - {leader})
    with pytest.raises(Unavailable):
        await admin_of(find_target(f"{leader}:7001")).backup(backup_path(world), 0.2)


@simulate(seeds=1)
async def test_a_backup_ends_and_leaves_nothing_if_the_cluster_ends(world: World) -> None:
    """Otherwise, backups that cron starts would pile up."""

    def crash_all(*_: object) -> None:
        for name in NAMES:
            world.host(name).crash()

    start_replicas(world)
    with mock.patch.object(BackupWriter, "add", crash_all), pytest.raises(Unavailable):
        await admin_of(find_target(ENDPOINTS)).backup(backup_path(world), 10)
    assert not any(backup_path(world).parent.iterdir())


@simulate(seeds=2)
async def test_a_restored_replica_passes_its_keys_on_but_has_no_locks(world: World) -> None:
    start(world, "old")
    async with AsyncClient("old", timeout=10) as client, client.lock("invoices"):
        await client.put("colour", "green")
        original = await client.get("colour")
        await admin_of(find_target("old")).backup(backup_path(world), 10)
    await restore_on(world, "n1", backup_path(world))
    start(world, "n1")
    await until("n1", lambda it: it.leads)
    for name in ("n2", "n3"):
        await add(world, name)
    await change(MemberAction.LEAD, "n2")
    world.host("n1").crash()
    async with AsyncClient(ADDRESSES["n2"].client, timeout=10) as client:
        assert await client.get("colour") == original
        assert await client.locks() == []


@simulate(seeds=1)
async def test_a_restored_key_ends_after_the_time_that_its_lease_had_left(world: World) -> None:
    start(world, "old")
    async with ClientCore("old", 10) as store:
        lease = (await store.write(Grant(20_000))).lease
        await store.write(Put(b"session", b"", lease))
    await asyncio.sleep(10)
    await admin_of(find_target("old")).backup(backup_path(world), 10)
    await asyncio.sleep(15)
    await restore_on(world, "copy", backup_path(world))
    start(world, "copy")
    async with AsyncClient("copy", timeout=10) as client:
        await asyncio.sleep(8)
        assert await client.get("session") is not None
        await asyncio.sleep(5)
        assert await client.get("session") is None


@pytest.mark.parametrize("order", [("monday", "tuesday"), ("tuesday", "monday")])
def test_tokens_rise_in_whichever_order_restored_stores_are_put_to_use(
    order: tuple[str, str],
) -> None:
    async def scenario(world: World) -> None:
        start(world, "live")
        tokens = []
        for day in ("monday", "tuesday"):
            tokens.append(await next_token("live"))
            await admin_of(find_target("live")).backup(backup_path(world, day), 10)
            await asyncio.sleep(5)
            await restore_on(world, day, backup_path(world, day))
        tokens.append(await next_token("live"))
        for day in order:
            await asyncio.sleep(5)
            start(world, day)
            tokens.append(await next_token(day))
        assert tokens == sorted({*tokens})

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_tokens_that_are_ahead_of_the_clock_rise_after_a_restore(world: World) -> None:
    start(world, "live")
    async with ClientCore("live", 10) as store:
        await store.write(RaiseTokens(1 << 52))
    await admin_of(find_target("live")).backup(backup_path(world), 10)
    for _ in range(3):
        latest = await next_token("live")
    await restore_on(world, "copy", backup_path(world))
    start(world, "copy")
    assert await next_token("copy") > latest > 1 << 52


def test_a_folder_is_backed_up_and_restored_as_a_cluster(
    folder: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    backup = str(tmp_path / "backup")
    cluster = tmp_path / "cluster"
    items = {f"key{number}".encode(): 200_000 * (b"%d" % number) for number in range(3)}
    with Client(folder, timeout=HANG_S) as client, client.lock("invoices") as former:
        for key, value in items.items():
            client.put(key, value)
        assert quorate(["backup", backup, "--endpoints", str(folder), "--json"]) == 0
        assert json.loads(capsys.readouterr().out)["revision"] == 4
        token, lineage = former.token, former.lineage
    assert quorate(["backup", backup, "--endpoints", str(folder)]) == BAD_ARGUMENTS
    assert quorate(["restore", backup, str(folder)]) == BAD_ARGUMENTS
    assert " ".join(capsys.readouterr().err.split()).count("exists") == 2
    port = free_port(2)
    hosts = [f"127.0.0.1:{port}", f"127.0.0.1:{port + 1}"]
    assert quorate(["restore", backup, str(cluster), *hosts]) == 0
    with LocalCluster(cluster) as restored, restored.client(timeout=HANG_S) as client:
        assert {item.key: item.value for item in client.range()} == items
        with client.lock("invoices") as lock:
            assert lock.token > token
            assert lock.lineage == lineage


def test_the_command_in_the_error_of_a_fence_lets_new_holders_in(
    folder: Path, tmp_path: Path
) -> None:
    report = tmp_path / "report.csv"
    from_the_future = mock.Mock(token=1 << 52, lineage=None, shared=False)
    with fence_file(report, from_the_future):
        pass
    with Client(folder, timeout=HANG_S) as client:
        with pytest.raises(Fenced) as caught, client.lock("a") as lock, fence_file(report, lock):
            pass
        (command,) = re.findall("`quorate (.*)`", str(caught.value))
        assert quorate([*command.split(), "--endpoints", str(folder)]) == 0
        with client.lock("a") as lock, fence_file(report, lock):
            assert lock.token < 1 << 63
    assert quorate(["raise-tokens", str(1 << 63), "--endpoints", str(folder)]) == BAD_ARGUMENTS


def test_a_failed_backup_is_reported_like_other_failed_commands(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    nobody = ["--endpoints", "127.0.0.1:1", "--timeout", "0.1"]
    assert quorate(["backup", str(tmp_path / "backup"), *nobody]) == UNAVAILABLE
    assert "127.0.0.1:1" in capsys.readouterr().err
    assert quorate(["backup", str(tmp_path / "no/backup"), *nobody]) == BAD_ARGUMENTS
    assert str(tmp_path / "no") in "".join(capsys.readouterr().err.split())
