"""Today's code serves the stores of each version, and restores its backups."""

import asyncio
import shutil
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from campaigns.counting import stop_server
from quorate import AsyncClient, PermissionDenied
from quorate.admin.backups.force_new_cluster import salvage
from quorate.admin.backups.restore import restore
from quorate.admin.store_admin import admin_of
from quorate.errors import UsageError
from quorate.runtime import wal_segment
from quorate.server.folder_daemon import folder_config
from quorate.server.replica import Server
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import QuotaExceeded, StoreRetired
from quorate.store.config.files import CLUSTER_FILE, Auth, Replica, load_config, save_config
from quorate.store.transports.kinds import find_target
from support.compatibility.formats import ROOT_TOKEN
from support.compatibility.stores import WAIT_S, beside_cluster, connection_of, describe
from support.compatibility.versions import RECORDINGS, VERSIONS, changes, recorded
from support.servers.server import Database
from support.simulator import World
from support.waiting import HANG_S

each_version = pytest.mark.parametrize("version", VERSIONS)
each_cluster = pytest.mark.parametrize("name", ["paxos", "pbft"])


def unpack(version: str, name: str, directory: Path) -> None:
    shutil.unpack_archive(RECORDINGS / version / f"{name}.zip", directory)
    assert any(directory.rglob("*.state"))
    assert any(directory.rglob("*.wal"))


def assert_same(
    expected: dict[str, Any], found: dict[str, Any], *, but: tuple[str, ...] = ()
) -> None:
    assert all(expected.values())
    parts = [part for part in expected if part not in but]
    assert [it for part in parts for it in changes(expected[part], found[part], part)] == []


async def read_and_write(client: AsyncClient) -> dict[str, Any]:
    """Describe a store, and check that it goes on from there."""
    contents = await describe(client)
    latest = (await client.info()).revision
    assert await client.compare_and_set("first/colour", "green", "blue") == latest + 1
    return contents


@each_version
def test_a_folder_is_served(version: str, tmp_path: Path) -> None:
    async def main() -> dict[str, Any]:
        async with AsyncClient(tmp_path, timeout=WAIT_S) as client:
            return await read_and_write(client)

    unpack(version, "folder", tmp_path)
    try:
        found = asyncio.run(main())
    finally:
        stop_server(tmp_path, HANG_S)
    # The tokens of a copy leap ahead of those of the original.
    assert_same(recorded(version, "folder.json"), found, but=("fencing tokens",))


@each_version
@each_cluster
def test_a_cluster_starts_from_its_files(version: str, name: str, tmp_path: Path) -> None:
    async def work(_: World) -> dict[str, Any]:
        async with AsyncClient(connection_of(tmp_path), timeout=WAIT_S) as root:
            assert any(it.user and it.key_bytes for it in await root.users.usage())
            contents = await read_and_write(root)
            async with AsyncClient(connection_of(tmp_path, "the token of first")) as user:
                assert (await user.get("first/colour")).value == b"blue"
                with pytest.raises(PermissionDenied):
                    await user.get("second/colour")
                with pytest.raises(QuotaExceeded):
                    await user.put("shared/new", "over the quota")
        return contents

    unpack(version, name, tmp_path)
    assert_same(recorded(version, f"{name}.json"), beside_cluster(tmp_path, work))


@each_version
def test_the_data_is_saved_from_the_disks_of_a_stopped_cluster(version, tmp_path):
    """`quorate backup --survivor` reads logs and snapshots itself, and starts no replica."""
    unpack(version, "paxos", tmp_path)
    saved = salvage([tmp_path / node / node for node in ("n1", "n2", "n3")], tmp_path / "scratch")
    assert saved.store.keyspace.get(b"first/colour")[0] == b"green"


def load_dump(version: str, database: Database) -> None:
    """Load the stores of a version, as if it had just written them to this very database."""
    database.sql((RECORDINGS / version / "postgres.sql").read_text())
    # Otherwise the client would see that the rows were copied, and change the epoch. And the
    # store's time would advance by the age of the recording, so that its leases would expire.
    database.sql(
        "UPDATE quorate.quorate_head SET txid = txid_current(), "
        "instance = quorate.quorate_instance(), "
        "timeline = quorate.quorate_timeline(), clock_ms = quorate.quorate_clock()"
    )


@pytest.mark.external
@each_version
def test_a_store_in_postgresql_goes_on(version: str, postgres: Database) -> None:
    expected = recorded(version, "postgres.json")

    async def main() -> None:
        async with AsyncClient(postgres.url(), timeout=WAIT_S) as client:
            assert_same(expected, await read_and_write(client))
            async with client.lock("another lock") as lock:
                assert lock.token > max(expected["fencing tokens"])

    load_dump(version, postgres)
    [(has_both,)] = postgres.sql(
        "SELECT snapshot_slot BETWEEN 1 AND slot - 1 "
        "FROM quorate.quorate_head WHERE store <> 'retired'"
    )
    assert has_both, "the recording must have a snapshot, and entries after it"
    asyncio.run(main())


@pytest.mark.external
@each_version
def test_a_retired_store_stays_retired_and_can_still_move(
    version: str, postgres: Database, tmp_path: Path
) -> None:
    async def main() -> None:
        retired = postgres.url() + "?store=retired"
        async with AsyncClient(retired, timeout=WAIT_S) as client:
            with pytest.raises(StoreRetired):
                await client.put("after", "the retirement")
        await admin_of(find_target(retired)).backup(tmp_path / "today.backup", WAIT_S)
        for file in RECORDINGS / version / "retired.backup", tmp_path / "today.backup":
            moved = f"{postgres.url()}?store=from_{file.stem}"
            await admin_of(find_target(moved)).restore(file)
            async with AsyncClient(moved, timeout=WAIT_S) as client:
                assert [item.key for item in await client.range()] == [b"after", b"before"]

    load_dump(version, postgres)
    asyncio.run(main())


@pytest.mark.external("postgres-0.1.0")
@each_version
@pytest.mark.parametrize("name", ["folder", "paxos", "pbft", "postgres"])
def test_a_backup_is_restored(version: str, name: str, tmp_path: Path) -> None:
    async def work(_: World) -> dict[str, Any]:
        async with AsyncClient(connection_of(tmp_path), timeout=WAIT_S) as client:
            return await read_and_write(client)

    folder = tmp_path / "n1"
    asyncio.run(restore(RECORDINGS / version / f"{name}.backup", folder))
    # Served as a cluster of one, because a folder does not show its users.
    replicas = {"n1": Replica("n1:7101", "n1:7001")}
    config = replace(folder_config(folder), replicas=replicas, auth=Auth(hash_token(ROOT_TOKEN)))
    save_config(config, folder / "n1.toml")
    save_config(config.public(), tmp_path / CLUSTER_FILE)
    found = beside_cluster(tmp_path, work)

    # A restore ends locks and memberships, and compacts the history.
    expected = recorded(version, f"{name}.json")
    if name == "postgres":  # its backup has a folder's defaults in place of its own
        expected = expected | {"limits": recorded(version, "folder.json")["limits"]}
    assert found["locks"] == found["group"] == found["history"] == []
    ended = "locks", "published values", "fencing tokens", "group", "leases", "history"
    assert_same(expected, found, but=ended)


@pytest.mark.parametrize(
    ("name", "pattern"),
    [("paxos", "*.wal"), ("paxos", "*.state"), ("pbft", "*.state"), ("pbft", "*.changes")],
)
def test_the_file_of_a_later_format_is_rejected_and_left_alone(
    name: str, pattern: str, tmp_path: Path
) -> None:
    def data() -> dict[Path, bytes]:
        return {it: it.read_bytes() for it in tmp_path.glob("n1/n1/[0-9]*")}

    unpack(VERSIONS[-1], name, tmp_path)
    file = max(tmp_path.glob(f"n1/n1/{pattern}"))
    header, start = wal_segment.read_header(file.read_bytes())
    later = wal_segment.pack_header(replace(header, format=wal_segment.FORMAT + 1))
    file.write_bytes(later + file.read_bytes()[start:])
    before = data()

    async def start_replica() -> None:
        config = replace(load_config(tmp_path / "n1/n1.toml"), insecure=True)
        await Server(config, lambda _: None).start()

    with pytest.raises(UsageError, match=f"format {wal_segment.FORMAT + 1}"):
        asyncio.run(start_replica())
    assert data() == before
