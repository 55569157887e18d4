"""Each kind of large transfer on simulated hosts. It runs between the host "far" and a store."""

import asyncio
import contextlib
import itertools
import random
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple
from unittest import mock

from quorate import AsyncClient, Key, command
from quorate.admin.backups.backup import back_up_from_leader
from quorate.admin.backups.pbft_backup import back_up_pbft
from quorate.admin.objects.object_export import export_object
from quorate.admin.objects.object_import import import_object
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects import creation
from quorate.recipes.state_machines import log as object_log
from quorate.store.api.messages import OpenSession, Put
from quorate.store.replication import log_compaction
from quorate.store.replication.pbft import state_chunks
from quorate.store.state import cursor
from quorate.store.state.backup_file import read_backup
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from quorate.store.transports.postgres import snapshots
from quorate.store.transports.postgres.log_reader import read_store
from support.recipes.simulated_stores import SimulatedStore, simulated_store
from support.simulator import World, start_service
from support.store.state.machines import write
from support.store.transports.postgres.model import connect
from support.system.simulated_pbft import with_small_window

TIMEOUT_S = 300

Items = dict[bytes, bytes]


class Transfer(NamedTuple):
    """A transfer that is ready to begin.

    Attributes:
        store: The store at one end.
        far: The host at the other end.
        run: Makes the transfer.
        received: Returns the data that has arrived, afterwards.
    """

    store: SimulatedStore
    far: str
    run: Callable[[], Awaitable[object]]
    received: Callable[[], Awaitable[Items]]

    def slow_down(self, world: World, round_trip_s: float, bytes_per_s: float) -> None:
        """Change the links between the two ends."""
        for host in set(self.store.hosts) - {self.far}:
            link = world.link(host, self.far)
            link.delay(round_trip_s / 2, round_trip_s / 2, bytes_per_s=bytes_per_s)


@dataclass
class Album:
    """A large object."""

    photos: dict[bytes, bytes]

    @command
    def add(self, name: bytes, photo: bytes) -> None:
        self.photos[name] = photo

    def all(self) -> Items:
        return dict(self.photos)


def random_items(count: int, value_bytes: int) -> Items:
    """Return keys with values that cannot be compressed."""
    draw = random.Random(0)
    return {b"data/%05d" % number: draw.randbytes(value_bytes) for number in range(count)}


@contextlib.contextmanager
def small_parts() -> Iterator[None]:
    """Let a part have two values of 100 bytes, so that hundreds of parts take little CPU time."""
    with (
        mock.patch.object(cursor, "CHUNK_ITEMS", 2),
        mock.patch.object(state_chunks, "RESPONSE_BYTES", 200),
        mock.patch.object(object_log, "VALUE_BYTES", 300),
        mock.patch.object(creation, "VALUE_BYTES", 300),
        mock.patch.object(log_compaction, "LOG_BYTES_MIN", 1 << 10),
    ):
        yield


def _items_of(machine: StateMachine) -> Items:
    return {key: item[0] for key, item in machine.keyspace.items() if key.startswith(b"data/")}


async def _fill(store: SimulatedStore, items: Items) -> None:
    async with AsyncClient(store.where, timeout=TIMEOUT_S) as client:
        for some in itertools.batched(items.items(), 100, strict=False):
            await client.txn(then=[Key(key).put(value) for key, value in some])
        for _ in range(8):  # PBFT's next checkpoint has all the data
            await client.put("last", b"")
    await asyncio.sleep(2)  # the replicas finish their snapshots


@contextlib.contextmanager
def _store(world: World, name: str) -> Iterator[SimulatedStore]:
    world.host("far")
    if name == "paxos":
        endpoints = start_service(world, check_invariants=False)
        yield SimulatedStore(endpoints, endpoints, ("n1", "n2", "n3"))
    else:
        with with_small_window(), simulated_store(world, name, check_invariants=False) as store:
            yield store


async def _backup(world: World, store: SimulatedStore, items: Items) -> Transfer:
    await _fill(store, items)
    file = world.host("far").directory / "backup"
    back_up = back_up_pbft if store.server else back_up_from_leader

    async def run() -> None:
        await back_up(find_target(store.where).connector(), file, TIMEOUT_S, lambda *_: None)

    async def read() -> Items:
        return _items_of(read_backup(file)[1])

    far = world.host("far")
    return Transfer(store, "far", lambda: far.run(run), lambda: far.run(read))


async def _empty_replica(world: World, store: SimulatedStore, items: Items) -> Transfer:
    """The transfer ends when the replica has all the data and, under Paxos, votes."""
    await _fill(store, items)
    report = await status("n1:7001")
    name = max(set(store.hosts) - {report.leader})
    host = world.host(name)
    host.crash()
    host.disk.empty()

    async def run() -> None:
        host.restart()
        while True:
            await asyncio.sleep(0.05)
            with contextlib.suppress(Exception):  # it does not listen yet
                own = await status(f"{name}:7001")
                if own.revision >= report.revision and (store.server or own.role == "follower"):
                    return

    async def received() -> Items:
        """The replica has no other way to show its data than the digest of its store."""
        while True:
            own, *others = [await status(f"{it}:7001") for it in (name, *store.hosts)]
            if all(other.applied == own.applied for other in others):
                return items if {other.digest for other in others} == {own.digest} else {}
            await asyncio.sleep(0.1)

    return Transfer(store, name, run, received)


async def _on_table[T](work: Callable[[Any], Awaitable[T]]) -> T:
    with contextlib.closing(await connect("db", can_listen=False)) as table:
        return await work(table)


async def _restore(world: World, store: SimulatedStore, items: Items) -> Transfer:
    machine, far = StateMachine(), world.host("far")
    write(machine, 1, OpenSession(), *itertools.starmap(Put, items.items()), session=1)

    async def received() -> Items:
        return _items_of(await far.run(_on_table, lambda table: read_store(table, "db")))

    def run() -> Awaitable[object]:
        return far.run(_on_table, lambda table: snapshots.create_store(table, machine, None))

    await asyncio.sleep(0.1)  # the database starts
    return Transfer(store, "far", run, received)


async def _load(world: World, store: SimulatedStore, items: Items) -> Transfer:
    """A tenth of the keys are in the log, one in each entry, and the others in the snapshot."""
    pairs, loaded = [*items.items()], {}
    restore = await _restore(world, store, dict(pairs[len(pairs) // 10 :]))
    await restore.run()
    with mock.patch.object(snapshots, "SNAPSHOT_SLOTS", 2 * len(pairs)):
        async with AsyncClient(store.where, timeout=TIMEOUT_S) as client:
            for key, value in pairs[: len(pairs) // 10]:
                await client.put(key, value)

    async def run() -> None:
        loaded.update(await restore.received())

    return Transfer(store, "far", run, lambda: asyncio.sleep(0, loaded))


async def _read_album(store: SimulatedStore, name: str) -> Items:
    async with (
        AsyncClient(store.where, timeout=TIMEOUT_S) as client,
        client.replicated(name, Album) as album,
    ):
        return await album.read(Album.all)


async def _creation(world: World, store: SimulatedStore, items: Items) -> Transfer:
    async def create() -> None:
        async with AsyncClient(store.where, timeout=TIMEOUT_S) as client:
            await client.create_object("album", Album(items))

    await _fill(store, {})
    far = world.host("far")
    return Transfer(store, "far", lambda: far.run(create), lambda: _read_album(store, "album"))


async def _import(world: World, store: SimulatedStore, items: Items) -> Transfer:
    await (await _creation(world, store, items)).run()
    async with ClientCore(store.where, TIMEOUT_S) as core:
        export = await export_object(object_log.MachineLog(core, "album", None))

    async def run() -> None:
        async with ClientCore(store.where, TIMEOUT_S) as core:
            await import_object(object_log.MachineLog(core, "copy", None), export, force=False)

    far = world.host("far")
    return Transfer(store, "far", lambda: far.run(run), lambda: _read_album(store, "copy"))


KINDS = {
    "paxos-backup": _backup,
    "paxos-replica": _empty_replica,
    "pbft-backup": _backup,
    "pbft-replica": _empty_replica,
    "postgres-load": _load,
    "postgres-restore": _restore,
    "paxos-creation": _creation,
    "paxos-import": _import,
}
"""How to prepare each transfer. Its name begins with that of its store."""


@contextlib.asynccontextmanager
async def prepared(world: World, kind: str, items: Items) -> AsyncIterator[Transfer]:
    """Prepare one of KINDS, and check at the end that exactly these items have arrived."""
    with _store(world, kind.partition("-")[0]) as store:
        transfer = await KINDS[kind](world, store, items)
        yield transfer
        world.heal()
        assert await transfer.received() == items
