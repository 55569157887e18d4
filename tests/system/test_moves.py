"""A cluster or one of its replicas moves to other disks: on simulated hosts, and as processes."""

import asyncio
import itertools
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from campaigns.wrong_volumes import PRODUCTION, WAIT_MAX_S, PaxosSite, Volume
from quorate import AsyncClient, LocalCluster, Unavailable
from quorate.admin.members.reconfigure import reconfigure
from quorate.cli import run
from quorate.protocols.paxos.reconfigurable_paxos import disk
from quorate.runtime.node import Node
from quorate.server.main import serve
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.config.files import Limits, Replica
from quorate.store.replication.snapshots import SnapshotStore
from support.simulator import World, run_seed, simulate
from support.simulator.service import MEMORY_BYTES
from support.system.embedded import EmbeddedHosts, error_with
from support.waiting import HANG_S

# On simulated hosts.


async def call(site: PaxosSite, method: str, *arguments: Any, at: str = "") -> Any:
    """Make one call with a new client, at all replicas or only `at` one."""

    async def program() -> Any:
        async with AsyncClient(at or site.members, timeout=WAIT_MAX_S) as client:
            return await getattr(client, method)(*arguments)

    return await site.world.host("client").run(program)


def copy(site: PaxosSite, volume: str, names: Iterable[str] = ()) -> None:
    for name in names or site.names:
        directory = site.world.host(name).directory
        shutil.copytree(directory / PRODUCTION, directory / volume)


def replicator(site: PaxosSite, name: str) -> Any:
    return site.servers[name][site.mounted[name]].replicator


@simulate(seeds=1)
async def test_one_volume_of_a_rehearsal_does_not_recruit_the_moved_volumes(world: World) -> None:
    """The rehearsal and the move begin with equal copies. n3 mounts the wrong one at first."""
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    await call(site, "put", "invoice", "paid")
    site.stop()
    copy(site, "rehearsal")
    copy(site, "moved")
    site.mount(site.names, "rehearsal")
    await call(site, "put", "invoice", "only a trial")

    site.mount(["n1", "n2"], "moved")
    with pytest.raises(Unavailable, match="has another store"):
        await call(site, "get", "invoice")
    site.mount(["n3"], "moved")
    assert (await call(site, "get", "invoice")).value == b"paid"


@simulate(seeds=1)
async def test_replicas_that_have_become_a_store_do_not_say_that_copies_wait(world: World) -> None:
    """n1 waits for n3, and creates the store. Its peers' last responses are those of copies."""
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    site.stop()
    copy(site, "moved")
    site.mount(["n1", "n2"], "moved")
    await asyncio.sleep(5)
    site.mount(["n3"], "moved")
    while not replicator(site, "n1").replica.timeline.parent_id:
        await asyncio.sleep(0.001)
    await asyncio.sleep(0.05)
    assert "copied" not in replicator(site, "n1").quorum_problem()


@pytest.mark.parametrize(
    ("has_snapshot", "error"), [(True, "two data directories"), (False, "of another store")]
)
def test_a_directory_that_was_copied_over_that_of_a_rehearsal_is_rejected(
    has_snapshot: bool, error: str
) -> None:
    """The rehearsal has the later snapshot, which remains beside production's own, or alone."""

    async def scenario(world: World) -> None:
        site = PaxosSite(world, 1)
        host = world.host("n1")

        async def write_snapshot() -> None:
            directory = host.directory / site.mounted["n1"]
            await SnapshotStore(directory).save(replicator(site, "n1").machine, lambda: True)

        await site.create_store(PRODUCTION)
        if has_snapshot:
            await host.run(write_snapshot)
        copy(site, "rehearsal")
        site.mount(["n1"], "rehearsal")
        await call(site, "put", "invoice", "only a trial")
        await host.run(write_snapshot)
        host.crash()
        target = host.directory / "rehearsal"
        shutil.copytree(host.directory / PRODUCTION, target, dirs_exist_ok=True)
        host.restart()
        await asyncio.sleep(1)

    assert error in str(run_seed(scenario, 0).error)


@simulate(seeds=1)
async def test_a_former_volume_that_returns_after_many_restarts_deposes_nobody(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A disk lists 3 starts here instead of 100, so 5 restarts are enough to drop those that the
    former volume of n3 remembers. It returns just as the others restart once more."""
    monkeypatch.setattr(disk, "INCARNATIONS_MAX", 3)
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    site.mount(["n1", "n2"], PRODUCTION)
    await call(site, "put", "invoice", "paid")
    site.mount(["n3"], Volume.NONE)
    for _ in range(5):
        await asyncio.sleep(2)
        site.mount(["n1", "n2"], PRODUCTION)
    site.mount(["n3", "n1", "n2"], PRODUCTION)
    assert (await call(site, "get", "invoice")).value == b"paid"


@simulate(seeds=2)
async def test_a_replaced_machine_that_still_runs_elects_no_leader(world: World) -> None:
    """A follower is cut off, and its name is given to a new machine. The other follower misses a
    write, and then reaches only the old machine. That machine's log ends before its removal, and
    30 large writes keep it from catching up at once."""
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    await asyncio.sleep(3)
    leader = replicator(site, "n1").replica.leader
    old, other = sorted({*site.names} - {leader})
    world.host(old).isolate()
    for number in range(30):
        await call(site, "put", f"scan/{number}", bytes(400_000), at=leader)

    address = Replica("new:7101", "new:7001")
    members = replace(site.members, replicas={**site.members.replicas, old: address})
    for request in (
        Reconfigure(MemberAction.REMOVE, old),
        Reconfigure(MemberAction.ADD, old, address.peer, address.client),
    ):
        await world.host("operator").run(reconfigure, members, request)
    config = replace(
        members.of(old, site.config(old).secret),
        directory=str(world.host("new").directory / "data"),
        limits=Limits(memory_bytes=MEMORY_BYTES),
    )
    world.host("new").run(serve, config)
    await asyncio.sleep(15)
    assert old in replicator(site, other).replica.members.voters

    world.partition([leader, "new"], [other, old])
    await call(site, "put", "invoice", "paid", at=leader)
    world.host(old).heal()
    world.link(old, other).delay(0.01, 0.02)
    world.partition([leader, "new"], [other, old])
    for _ in range(2_000):
        await asyncio.sleep(0.005)
        assert not replicator(site, other).leads


@simulate(seeds=3)
async def test_replicas_resume_on_a_file_system_whose_inode_numbers_change(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each start finds a copy. All replicas crash again as soon as the first has a new store, which
    it may not have synced yet, and which the others may not have joined."""
    numbers = itertools.count()
    storages: dict[Node, str] = {}
    unstable = property(lambda node: storages.setdefault(node, f"inode {next(numbers)}"))
    monkeypatch.setattr(Node, "storage", unstable)
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    for round in range(3):
        await call(site, "put", f"write/{round}", "")
        for _ in range(2):
            before = max(replicator(site, name).store_id for name in site.names)
            site.mount(site.names, PRODUCTION)
            while max(replicator(site, name).store_id for name in site.names) <= before:
                await asyncio.sleep(0.001)
            await asyncio.sleep(world.draw.choice((0, 0.005, 0.05)))
        site.mount(site.names, PRODUCTION)
    assert len(await call(site, "range", "write/", "write0")) == 3


# As real processes.


def move(directory: Path) -> None:
    """Replace a directory by a copy, and keep the original beside it."""
    original = directory.with_name(f"{directory.name}-original")
    directory.rename(original)
    subprocess.run(["cp", "-a", original, directory], check=True)


def test_embedded_replicas_resume_on_copies_of_their_directories(tmp_path: Path) -> None:
    """The store keeps its data, and gets a new id."""
    with EmbeddedHosts(tmp_path / "state") as hosts:
        client = hosts.start(3)[0]
        client.put("colour", "green")
        former_id = client.info().store_id
        hosts.stop()
        move(hosts.state)
        client, *_ = [hosts.client(index) for index in range(3)]
        assert [item.value for item in client.range(start="colour")] == [b"green"]
        assert client.info().store_id > former_id


def test_the_originals_resume_after_a_move_was_abandoned(tmp_path: Path) -> None:
    """Copies of n1 and n2 run at the same paths, and wait for n3. The originals then return, and
    must not take themselves for copies, although the logs at their paths have grown."""
    with LocalCluster(tmp_path, port=0) as cluster, cluster.client(timeout=HANG_S) as client:
        client.put("colour", "green")
        cluster.stop()
        for name in ("n1", "n2"):
            move(tmp_path / name)
        cluster.start(wait=False)
        error_with(client, "wait for n3", "original directories")
        cluster.stop()
        for name in ("n1", "n2"):
            shutil.rmtree(tmp_path / name)
            (tmp_path / f"{name}-original").rename(tmp_path / name)
        cluster.start()
        assert [item.value for item in client.range(start="colour")] == [b"green"]


def test_a_move_that_loses_a_volume_is_recovered_from_the_other_copies(tmp_path: Path) -> None:
    """The copies wait for n3, and say so. They have the write, although neither has voted since."""
    with LocalCluster(tmp_path / "cluster", port=0) as cluster:
        with cluster.client(timeout=HANG_S) as client:
            client.put("colour", "green")
        cluster.stop()
        move(cluster.directory)
        shutil.rmtree(cluster.directory / "n3")
        cluster.start(wait=False)
        with cluster.client() as client:
            error_with(client, "wait for n3", "--survivor")

    survivors = [f"--survivor={tmp_path / 'cluster' / name}" for name in ("n1", "n2")]
    assert run(["backup", str(tmp_path / "saved"), *survivors]) == 0
    assert run(["restore", str(tmp_path / "saved"), str(tmp_path / "cluster")]) == 0
    with LocalCluster(tmp_path / "cluster") as cluster, cluster.client(timeout=HANG_S) as client:
        assert [item.value for item in client.range(start="colour")] == [b"green"]
