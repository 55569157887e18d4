"""Replicas are started on the wrong volumes: by seeds, and as real processes."""

import asyncio
import json
import shutil
from pathlib import Path

import pytest

from campaigns import wrong_volumes
from quorate import AsyncClient, LocalCluster, UsageError
from quorate.cli import run
from quorate.store.replication.snapshots import SnapshotStore
from support.simulator import World, run_seed
from support.waiting import HANG_S, wait_until


@pytest.mark.parametrize("seed", range(5))
def test_the_store_survives_wrong_volumes(seed: int) -> None:
    if (error := run_seed(wrong_volumes.scenario, seed).error) is not None:
        raise error


@pytest.mark.parametrize("count", [1, 3])
def test_copies_agree_although_a_snapshot_is_ahead_of_all_logs(count: int) -> None:
    """The logs are copied before the write of "late", and the snapshot of n1 after it. Each
    replica must end up with that write, and with one that the copies acknowledge."""

    async def scenario(world: World) -> None:
        site = wrong_volumes.PaxosSite(world, count)
        copy = wrong_volumes.Volume.COPY

        async def put(key: str) -> None:
            async with AsyncClient(site.members, timeout=wrong_volumes.WAIT_MAX_S) as client:
                await client.put(key, b"")
            await asyncio.sleep(5)  # of simulated time, in which all replicas apply the write

        async def copy_snapshot() -> None:
            machine = site.servers["n1"][wrong_volumes.PRODUCTION].replicator.machine
            await SnapshotStore(world.host("n1").directory / copy).save(machine, lambda: True)

        await site.create_store(wrong_volumes.PRODUCTION)
        await world.host("client").run(put, "early")
        site.copy_volumes()
        await world.host("client").run(put, "late")
        await world.host("n1").run(copy_snapshot)
        site.stop()
        site.mount(site.names, copy)
        await world.host("client").run(put, "new")
        for name in site.names:
            keyspace = site.servers[name][copy].replicator.machine.keyspace
            assert [key for key in (b"late", b"new") if keyspace.get(key) is None] == [], name

    if (error := run_seed(scenario, 0).error) is not None:
        raise error


def rename(cluster: LocalCluster, volume: str, new: str) -> None:
    (cluster.directory / volume).rename(cluster.directory / new)
    (cluster.directory / f"{volume}.used").unlink(missing_ok=True)


@pytest.mark.parametrize("is_copy", [False, True])
def test_a_replica_of_another_store_is_named_and_changes_nothing(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], is_copy: bool
) -> None:
    def output_of(*words: str) -> str:
        run([*words, "--endpoints", cluster.connection_string])
        return "".join(capsys.readouterr())

    with LocalCluster(tmp_path, port=0) as cluster:
        output_of("put", "invoice", "paid", "--timeout", str(HANG_S))
        wait_until(lambda: output_of("status").count("follower") == 2)
        cluster.stop()
        for node in cluster.addresses:
            rename(cluster, node, f"{node}-real")
            if is_copy:
                shutil.copytree(tmp_path / f"{node}-real", tmp_path / node)
        if not is_copy:
            with pytest.raises(UsageError, match=str(tmp_path)):
                cluster.start()
            assert "`quorate bootstrap`" in output_of("status")
            assert '"created":true' in output_of("bootstrap", "--json").replace(" ", "")
        cluster.start()
        output_of("put", "invoice", "only a trial", "--timeout", str(HANG_S))
        wait_until(lambda: output_of("status").count("follower") == 2)
        assert json.loads(output_of("bootstrap", "--json")) == {"created": False}
        cluster.stop()

        for node in ("n1", "n2"):
            rename(cluster, node, f"{node}-trial")
            rename(cluster, f"{node}-real", node)
        cluster.start()
        assert output_of("get", "invoice", "--timeout", str(HANG_S)).strip() == "paid"
        wait_until(lambda: "n3 has another store" in output_of("status"))
        assert "foreign_store" in output_of("doctor", "--json")
        wait_until(lambda: "`quorate member replace`" in (tmp_path / "n3.log").read_text())


def test_a_folder_needs_no_bootstrap(tmp_path: Path) -> None:
    assert run(["bootstrap", "--endpoints", str(tmp_path / "folder")]) != 0
    assert not (tmp_path / "folder").exists()
