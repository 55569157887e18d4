"""Records the formats of this version: `PYTHONPATH=tests python -m support.compatibility.record`.

It writes a folder with the number of the version, which the tests beside it read from then on:

frames.json         samples of each message and record, as bytes and with the names of their fields
handshakes.json     what each end of a connection between nodes sends
values.json         names, hashes and proofs at which all versions must arrive
strings.json        connection strings
STORE.zip           the files of a folder or a cluster, as if its replicas had been killed
postgres.sql        a dump of a database with two stores, of which one is retired
STORE.backup        a backup of a folder, a cluster or a store in PostgreSQL
STORE.json          what it holds
retired.backup      a backup of the retired store
sqlite.sql          the tables of the fence, the outbox and the inbox, with some rows
scheduled.json      the scheduled messages in those tables
commit.json         the tables of atomic commit
recipes.json        a replicated object with a directory, a proposal, a group and a prepared file
"""

import asyncio
import contextlib
import json
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

import quorate
import quorate.sql
from quorate import AsyncClient, Key
from quorate.admin.store_admin import admin_of
from quorate.client import async_users
from quorate.server.folder_daemon import folder_config
from quorate.server.replica import Server
from quorate.sql.connection import adapt
from quorate.sql.outbox.scheduled import ScheduledTable
from quorate.sql.status import InDoubtStatus, OutboxStatus, StatusPublisher
from quorate.sql.two_phase.databases import TABLES
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import QuotaExceeded
from quorate.store.api.pbft.credentials import CHECKPOINT_INTERVAL
from quorate.store.config.files import CLUSTER_FILE, Auth, Members, save_config
from quorate.store.config.location import Where
from quorate.store.replication import log_compaction
from quorate.store.replication.pbft import checkpoints
from quorate.store.transports.kinds import find_target
from quorate.store.transports.postgres import snapshots
from support.compatibility import formats, recipes
from support.compatibility.rules import MEASURES
from support.compatibility.stores import (
    ROUNDS,
    WAIT_S,
    beside_cluster,
    connection_of,
    describe,
    has_users,
)
from support.compatibility.versions import RECORDINGS, meaning
from support.prerequisites import program
from support.servers.postgres import Postgres
from support.simulator import World

DAY_S = 86_400
WRITES_PER_SNAPSHOT = 50


async def fill(
    client: AsyncClient, worker: AsyncClient, name: str, held: contextlib.AsyncExitStack
) -> None:
    """Use each feature once. Leases and locks go on the stack `held`; `worker` runs a job."""
    await client.put(f"{name}/colour", "red")
    await client.put(f"{name}/colour", "green")
    await client.put(f"{name}/gone", "soon")
    await client.delete(f"{name}/gone")
    await client.txn(
        Key(f"{name}/colour").value == "green",
        then=[Key(f"{name}/empty").put(""), Key(f"{name}/bytes").put(b"\x00\xff")],
    )
    await client.put(f"{name}/expiring", "later", ttl=DAY_S)
    await client.set_limits(history_changes=5_000 + len(name))
    lock = await held.enter_async_context(client.lock(f"{name} lock", ttl=DAY_S))
    await lock.publish(f"http://{name}:8000")
    await held.enter_async_context(client.semaphore(f"{name} semaphore", 2, ttl=DAY_S))
    await held.enter_async_context(client.lock(f"{name} shared lock", shared=True, ttl=DAY_S))
    await held.enter_async_context(client.join_group("workers", {"name": name}, ttl=DAY_S))
    publisher = StatusPublisher(client._core)
    await publisher.publish(OutboxStatus(f"{name} outbox", backlog=2, oldest=100.5, dead=1))
    await publisher.publish(
        InDoubtStatus(f"{name} database", count=1, oldest=200.5, ids=("an id",))
    )

    if await has_users(client):
        await client.users.set_role(name, read=[f"{name}/*"], write=["shared/*"], lock=[name])
        await client.users.set(name, roles=[name])
        with mock.patch.object(async_users, "new_token", return_value=f"the token of {name}"):
            await client.users.create_token(name)

    @worker.cron("0 3 1 1 *", tz="Europe/Paris", name=f"{name} job")
    async def job(run: Any) -> None:
        pass

    @worker.sharded(f"{name} shards", shards=2)
    async def shard(run: Any) -> None:
        pass

    async with worker, worker.lifespan():
        while f"{name} job" not in [each.name for each in await client.jobs.list()]:
            await asyncio.sleep(0.1)
        await client.jobs.trigger(f"{name} job")
        while not all([await client.jobs.runs(f"{name} {it}") for it in ("job", "shards")]):
            await asyncio.sleep(0.1)
    await client.jobs.pause(f"{name} job")


async def use_quota(root: AsyncClient, user: AsyncClient, name: str) -> None:
    """Let a user own keys and a lease, and have one more write rejected by its role's quota."""
    async with user:
        await user.put(f"shared/{name}", "owned")
        await user.put(f"shared/{name} expiring", "owned", ttl=DAY_S)
        await root.users.set_quota(name, 100 + len(name))
        with pytest.raises(QuotaExceeded):
            await user.put(f"shared/{name} rejected", "over the quota")


async def record_store(
    where: Where,
    writes: int,
    save: Callable[[dict[str, Any]], Awaitable[None]],
    extend: Callable[[AsyncClient, str], Awaitable[None]] | None = None,
) -> None:
    """Fill a store in three rounds, of which the last is only in the log, and `save` it.

    Args:
        where: The folder or the cluster.
        writes: How many writes it takes until a snapshot or a checkpoint is due.
        save: Gets the description of the store, while locks are still held.
        extend: Adds to each round what only this kind of store has.
    """
    connect = partial(AsyncClient, where, timeout=WAIT_S)
    async with connect() as client, contextlib.AsyncExitStack() as held:
        for name in ROUNDS:
            await fill(client, connect(), name, held)
            if extend is not None:
                await extend(client, name)
            if name == ROUNDS[-1]:
                break
            with (
                mock.patch.object(log_compaction, "LOG_BYTES_MIN", 0),
                mock.patch.object(checkpoints, "LOG_BYTES_MIN", 0),
                mock.patch.object(snapshots, "SNAPSHOT_SLOTS", writes),
            ):
                for _ in range(writes):
                    await client.delete("nothing")
                await asyncio.sleep(1)
        await asyncio.sleep(1)
        await save(await describe(client))


def record_folder(target: Path) -> None:
    async def save(contents: dict[str, Any]) -> None:
        write_json(target / "folder.json", contents)
        write_zip(target / "folder.zip", Path())
        await admin_of(find_target("./")).backup(target / "folder.backup", WAIT_S)

    async def main() -> None:
        server = Server(folder_config(Path()), lambda _: None)
        await server.start()
        await record_store("./", WRITES_PER_SNAPSHOT, save)
        await server.stop()

    with (
        tempfile.TemporaryDirectory() as folder,
        contextlib.chdir(folder),
        mock.patch("socket.gethostname", return_value="client"),
    ):
        asyncio.run(main())


def record_cluster(target: Path, members: Members, directory: Path) -> None:
    name = members.cluster
    is_pbft = members.protocol == "pbft"
    save_config(members, directory / CLUSTER_FILE)
    for node in members.replicas:
        config = members.of(node, formats.KEYS[node] if is_pbft else "not a secret at all")
        (directory / node).mkdir()
        config = replace(config, auth=Auth(hash_token(formats.ROOT_TOKEN)))
        save_config(config, directory / node / f"{node}.toml")

    where = connection_of(directory)

    async def extend(client: AsyncClient, user: str) -> None:
        as_user = connection_of(directory, f"the token of {user}")
        await use_quota(client, AsyncClient(as_user, timeout=WAIT_S), user)

    async def work(world: World) -> None:
        async def save(contents: dict[str, Any]) -> None:
            write_json(target / f"{name}.json", contents)
            for node in members.replicas:
                shutil.copytree(world.host(node).directory, directory / node, dirs_exist_ok=True)
            await admin_of(find_target(where)).backup(target / f"{name}.backup", WAIT_S)

        writes = CHECKPOINT_INTERVAL if is_pbft else WRITES_PER_SNAPSHOT
        await record_store(where, writes, save, extend)

    beside_cluster(directory, work, is_recording=True)
    write_zip(target / f"{name}.zip", directory)


def record_postgres(target: Path, server: Postgres) -> None:
    database = server.create_database()

    async def record_retired(url: str) -> None:
        """A second store, whose log has an epoch change between its two writes."""
        async with AsyncClient(url, timeout=WAIT_S) as client:
            await client.put("before", "the epoch change")
            database.sql("UPDATE quorate.quorate_head SET txid = 0 WHERE store = 'retired'")
            await client.put("after", "the epoch change")
        await admin_of(find_target(url)).retire(WAIT_S)
        await admin_of(find_target(url)).backup(target / "retired.backup", WAIT_S)

    async def save(contents: dict[str, Any]) -> None:
        write_json(target / "postgres.json", contents)
        await admin_of(find_target(database.url())).backup(target / "postgres.backup", WAIT_S)
        # The dump keeps the functions, because a later release calls those that the database has.
        command = [program("pg_dump"), "--inserts", "--no-owner", "--no-privileges", database.url()]
        dump = subprocess.check_output(command, text=True)
        # Commands of psql and most settings would tie the dump to one tool or server version.
        lines = [it for it in dump.splitlines() if it and not it.startswith(("--", "\\", "SET "))]
        lines.insert(0, "SET check_function_bodies = false;")
        (target / "postgres.sql").write_text("\n".join(lines) + "\n")

    with mock.patch("socket.gethostname", return_value="client"):
        asyncio.run(record_retired(database.url() + "?store=retired"))
        asyncio.run(record_store(database.url(), WRITES_PER_SNAPSHOT, save))


def record_tables(target: Path) -> None:
    reminders = quorate.sql.Outbox("reminders")
    past = datetime(2020, 1, 1, tzinfo=UTC)
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        quorate.sql.create_outbox(database)
        quorate.sql.create_inbox(database)
        quorate.fence(database, SimpleNamespace(name="invoices", token=7))
        quorate.sql.record_once(database, "a message")
        for state in "ordered", "paid":
            quorate.sql.Outbox("orders").send(database, {"state": state}, key="order 7")
        reminders.send(database, "enqueued", at=past, key="order 7", headers={"trace": "1"})
        sql = adapt(database)
        assert sql.run(ScheduledTable(sql, "reminders").enqueue_due(10)) == 1
        reminders.send(database, "due", at=past, key="order 7", headers={"trace": "2"})
        reminders.send(database, "later", at=past.replace(year=2200), name="once")
        reminders.send(database, "cron", repeat="0 3 1 1 *", tz="Europe/Paris", name="yearly")
        at_noon = past.replace(hour=12)
        reminders.send(database, "interval", at=at_noon, repeat=DAY_S, catch_up=3, name="daily")
        database.commit()
        write_json(target / "scheduled.json", meaning(reminders.scheduled(database)))
        (target / "sqlite.sql").write_text("\n".join(database.iterdump()) + "\n")


def record_recipes(target: Path) -> None:
    with (
        tempfile.TemporaryDirectory() as folder,
        quorate.LocalCluster(Path(folder, "store"), nodes=1, port=0) as cluster,
        cluster.client(timeout=WAIT_S) as client,
    ):
        contents = recipes.record_object(client, Path(folder, "laptop"))
        contents["group"] = recipes.group_keys(client)
        contents["files"] = recipes.record_prepared_file(Path(folder, "uploads"))
    write_json(target / "recipes.json", contents)


def write_json(path: Path, content: dict[str, Any] | list[Any]) -> None:
    """Write one entry on each line."""
    if isinstance(content, dict):
        lines = [f"{json.dumps(key)}: {json.dumps(value)}" for key, value in content.items()]
        path.write_text("{\n" + ",\n".join(lines) + "\n}\n")
    else:
        path.write_text("[\n" + ",\n".join(map(json.dumps, content)) + "\n]\n")


def write_zip(path: Path, directory: Path) -> None:
    """Pack the files of a directory. Most of a log is zeros, which are allocated ahead."""
    with zipfile.ZipFile(path, "w") as archive:
        for file in sorted(filter(Path.is_file, directory.rglob("*"))):
            info = zipfile.ZipInfo(str(file.relative_to(directory)))
            archive.writestr(info, file.read_bytes(), zipfile.ZIP_LZMA)


def record(target: Path) -> None:
    """Write the fixtures into a new folder. Raises FileExistsError if it is not new."""
    target.mkdir()
    write_json(target / "frames.json", formats.frames())
    write_json(target / "handshakes.json", {it: formats.handshake(it) for it in ("paxos", "pbft")})
    write_json(target / "values.json", formats.derived_values())
    write_json(target / "strings.json", formats.connection_strings())
    write_json(target / "commit.json", TABLES)
    write_json(target / "rules.json", {name: measure() for name, measure in MEASURES.items()})
    record_tables(target)
    record_recipes(target)
    with Postgres() as server:
        record_postgres(target, server)
    # On the machine whose clock has measured them, leases would go on running after the recording.
    with mock.patch("quorate.store.replication.paxos.lease_clock._clock_id", return_value=1):
        record_folder(target)
        for members in formats.PAXOS, formats.PBFT:
            with tempfile.TemporaryDirectory() as directory:
                record_cluster(target, members, Path(directory))


def main() -> None:
    target = RECORDINGS / quorate.__version__
    if target.exists():
        sys.exit(
            f"{target} exists, and a released version is never recorded again. Raise the version; "
            "or, if this one has not been released, delete the folder"
        )
    record(target)


if __name__ == "__main__":
    main()
