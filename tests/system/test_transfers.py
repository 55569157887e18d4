"""Large transfers keep a long link busy, spare a narrow one, and survive faults."""

import asyncio
import contextlib
import functools
import itertools
import math
import os
from collections.abc import AsyncIterator
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.replication.audit_log import AuditEvent, AuditLog
from quorate.store.transports.native.admin import status
from quorate.store.transports.postgres import snapshots
from quorate.store.transports.postgres.follower import LogFollower
from quorate.store.transports.postgres.sharing import STOP_S
from support.client.helpers import spy
from support.simulator import World, simulate, start_service
from support.store.transports.postgres.model import connect
from support.system.transfers import (
    KINDS,
    TIMEOUT_S,
    Album,
    Transfer,
    prepared,
    random_items,
    small_parts,
)

IS_NIGHT = "QUORATE_SEEDS" in os.environ
ROUND_TRIP_S = 0.03
NARROW_BYTES_PER_S = 2e6 / 8

WAITING_S = {
    "paxos-backup": (10.76, 21.62),
    "paxos-replica": (8.26, 44.65),
    "pbft-backup": (14.93, 26.86),
    "pbft-replica": (15.22, 26.86),
    "postgres-load": (9.98, 23.36),
    "postgres-restore": (10.70, 21.02),
    "paxos-creation": (24.17, 103.55),
    "paxos-import": (12.14, 28.38),
}
"""The simulated seconds of each transfer in Quorate 0.4.0, which waits for each part: on the long
link, where it is the shortest of three seeds, and on the narrow one. There, a PBFT replica of that
release starts over with each new checkpoint, so the time of its backup stands in."""


async def seconds_on_long_link(world: World, kind: str) -> float:
    """Time a transfer of 300 to 400 parts."""
    with small_parts():
        async with prepared(world, kind, random_items(700, 100)) as transfer:
            transfer.slow_down(world, ROUND_TRIP_S, math.inf)
            began_at = world.now
            await transfer.run()
            took_s = world.now - began_at
    return took_s


async def seconds_on_narrow_link(world: World, kind: str) -> float:
    """Time a transfer of 5 MB, while a client holds a lock. No leader may change."""
    async with prepared(world, kind, random_items(5_000, 1_000)) as transfer:
        transfer.slow_down(world, ROUND_TRIP_S, NARROW_BYTES_PER_S)
        # The holder of a lock would create the store, which must not exist before a restore.
        async with contextlib.nullcontext() if kind.endswith("restore") else undisturbed(transfer):
            began_at = world.now
            await transfer.run()
            took_s = world.now - began_at
    return took_s


@contextlib.asynccontextmanager
async def undisturbed(transfer: Transfer) -> AsyncIterator[None]:
    """Check that a lock is kept, and that the ballot or the view stays the same."""

    async def ballots() -> list[str]:
        near = sorted(set(transfer.store.hosts) - {transfer.far, "db"})
        return [(await status(f"{name}:7001")).ballot for name in near]

    before = await ballots()
    async with AsyncClient(transfer.store.where) as client, client.lock("held", ttl=3) as lock:
        yield
        lock.check()
    assert await ballots() == before


@pytest.mark.parametrize("kind", KINDS)
def test_a_long_link_needs_a_third_of_the_time_of_waiting_for_each_part(kind: str) -> None:
    async def scenario(world: World) -> None:
        assert await seconds_on_long_link(world, kind) <= WAITING_S[kind][0] / 3

    simulate(scenario, seeds=10 if IS_NIGHT else 1)


@pytest.mark.nightly(except_for=["paxos-backup", "paxos-replica", "paxos-import", "pbft-replica"])
@pytest.mark.parametrize("kind", KINDS)
def test_a_narrow_link_needs_at_most_a_tenth_more_than_waiting_for_each_part(kind: str) -> None:
    async def scenario(world: World) -> None:
        assert await seconds_on_narrow_link(world, kind) <= 1.1 * WAITING_S[kind][1]

    simulate(scenario, seeds=3 if IS_NIGHT else 1)


@simulate(seeds=10 if IS_NIGHT else 3)
async def test_an_empty_replica_waits_for_no_backoff_and_no_greeting(world: World) -> None:
    """After three seconds, the others dial it only twice a second. It calls them after a heartbeat
    interval of 0.05 s, and its promotion may take one more. The rest is a few round trips and the
    polling of this test. A greeting would be repeated after 0.2 s at the earliest."""
    with small_parts():
        async with prepared(world, "paxos-replica", random_items(20, 100)) as transfer:
            transfer.slow_down(world, 0.002, math.inf)
            await asyncio.sleep(3)
            began_at = world.now
            await transfer.run()
            assert world.now - began_at < 0.2


async def kill_a_source(world: World, transfer: Transfer) -> None:
    """Kill the leader, which is the only source under Paxos, and restart it a second later."""
    sources = sorted(set(transfer.store.hosts) - {transfer.far})
    source = world.host((await status(f"{sources[0]}:7001")).leader or sources[0])
    source.crash()
    await asyncio.sleep(1)
    source.restart()
    await asyncio.sleep(0.1)  # the transfer may be over, and its check needs the source to listen


async def lose_responses(world: World, transfer: Transfer) -> None:
    """Reset the connections, and so lose all that is in flight."""
    for host in set(transfer.store.hosts) - {transfer.far}:
        world.link(host, transfer.far).reset_connections()


async def write_newer_snapshots(world: World, transfer: Transfer) -> None:
    """Cut off the far host, while the store writes several snapshots or checkpoints."""
    world.partition([transfer.far], set(transfer.store.hosts) - {transfer.far})
    near = transfer.store.where
    async with AsyncClient(near, timeout=TIMEOUT_S) as client:
        for _ in range(24):
            await client.put("filler", bytes(20_000))
    world.heal()


FAULTS = {it.__name__: it for it in (kill_a_source, lose_responses, write_newer_snapshots)}


async def seconds_with_fault(world: World, kind: str, fault: str = "", at_s: float = 0) -> float:
    """Time a transfer of about 50 parts, of which a few are in flight at any time."""
    with small_parts():
        async with prepared(world, kind, random_items(100, 100)) as transfer:
            transfer.slow_down(world, ROUND_TRIP_S, 50_000)
            began_at, running = world.now, asyncio.ensure_future(transfer.run())
            if fault:
                await asyncio.sleep(at_s)
                await FAULTS[fault](world, transfer)
            await running
            took_s = world.now - began_at
    return took_s


@functools.cache
def seconds_without_fault(kind: str) -> float:
    [run] = simulate(functools.partial(seconds_with_fault, kind=kind), seeds=1)
    return run.result


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize("kind", [it for it in KINDS if not it.startswith("postgres")])
def test_a_transfer_survives_a_fault_at_any_point(kind: str, fault: str) -> None:
    """The seeds strike at even steps of the time that the transfer takes without a fault."""
    seeds, whole_s = 40 if IS_NIGHT else 1, seconds_without_fault(kind)

    async def scenario(world: World) -> None:
        share = (world.seed % seeds + 0.7) / seeds
        await seconds_with_fault(world, kind, fault, share * whole_s)

    simulate(scenario, seeds=seeds)


@simulate(seeds=1)
async def test_a_client_keeps_its_lock_while_it_sends_an_object_over_a_narrow_link(
    world: World,
) -> None:
    """Renewals share the connection with the parts, each of which takes a second. A renewal may
    take 0.4 of the `ttl`, so it can wait behind one part, but not behind a window of them."""

    async def create() -> None:
        async with AsyncClient(endpoints, timeout=30) as client, client.lock("a", ttl=6) as lock:
            await client.create_object("album", Album(random_items(1_500, 1_000)))
            lock.check()

    endpoints, far = start_service(world, ["n1"], check_invariants=False), world.host("far")
    world.link("n1", "far").delay(0.015, 0.015, bytes_per_s=NARROW_BYTES_PER_S)
    await far.run(create)


@simulate(seeds=1)
async def test_a_backup_takes_one_snapshot_although_its_parts_congest_the_leader(
    world: World,
) -> None:
    """A part of 250 kB fills the leader's send buffer, so that it rejects the requests behind it.
    The audit log would show a backup that has begun again, or a request after the last part."""
    async with prepared(world, "paxos-backup", random_items(3_000, 1_000)) as transfer:
        transfer.slow_down(world, ROUND_TRIP_S, math.inf)
        with spy(AuditLog, "record") as record:
            await transfer.run()
            await asyncio.sleep(1)
    assert [call.args[1] for call in record.call_args_list].count(AuditEvent.BACKUP_STARTED) == 1


@pytest.mark.parametrize("fault", ["crash", "reset", "newer snapshots"])
def test_a_process_loads_a_store_from_postgresql_despite_a_fault(fault: str) -> None:
    """The load takes 0.6 s. Two newer snapshots delete the parts and the log that it reads."""
    seeds, items = 30 if IS_NIGHT else 2, random_items(300, 100)

    async def read(where: str) -> dict[bytes, bytes]:
        async with AsyncClient(where, timeout=TIMEOUT_S) as client:
            return {item.key: item.value for item in await client.range(prefix="data/")}

    async def scenario(world: World) -> None:
        with small_parts():
            async with prepared(world, "postgres-load", items) as transfer:
                where = transfer.store.where
                transfer.slow_down(world, ROUND_TRIP_S, math.inf)
                reading = asyncio.ensure_future(world.host("far").run(read, where))
                await asyncio.sleep(0.6 * (world.seed % seeds + 0.7) / seeds)
                if fault == "crash":
                    world.host("db").crash()
                    world.host("db").restart()
                elif fault == "reset":
                    await lose_responses(world, transfer)
                else:
                    world.host("far").pause()
                    async with AsyncClient(where) as client:
                        for _ in range(600):
                            await client.put("filler", b"")
                    world.host("far").resume()
                assert await reading == items
                await transfer.run()

    simulate(scenario, seeds=seeds)


@simulate(seeds=1)
async def test_a_process_that_closes_finishes_its_snapshot_over_a_long_link(world: World) -> None:
    """The last write makes a snapshot of 200 parts due. One by one, they would take 6 s, and the
    process would abandon them after 2 s. The next process would then have to read the log."""

    async def write() -> None:
        async with AsyncClient(transfer.store.where, timeout=TIMEOUT_S) as client:
            with spy(LogFollower, "attach") as attach:
                await client.get("filler")
            with mock.patch.object(snapshots, "is_chosen", return_value=True):
                await client.put("filler", b"")
        attach.call_args.args[0].stop()  # a real process does that when its last client closes
        await asyncio.sleep(STOP_S)

    async def slots_after_snapshot() -> int:
        with contextlib.closing(await connect("db", can_listen=False)) as table:
            head = (await table.exchange(None, flush=False)).head
        return head.slot - head.snapshot_slot

    with small_parts():
        async with prepared(world, "postgres-load", random_items(400, 100)) as transfer:
            transfer.slow_down(world, ROUND_TRIP_S, math.inf)
            await world.host("far").run(write)
            assert await slots_after_snapshot() < 5  # before, there were more than 40
            await transfer.run()


@pytest.mark.parametrize("late", [6, 11])
def test_an_object_is_whole_although_its_parts_overtake_each_other(late: int) -> None:
    """etcd may reorder concurrent requests. Here, one write of each kind is held back for a while:
    a part of the creation, and an entry of the log while the object is copied."""
    items = random_items(60, 100)

    def holding_back(method: Any, held: int) -> Any:
        numbers = itertools.count()

        async def call(*args: Any, **options: Any) -> Any:
            if next(numbers) == held:
                await asyncio.sleep(0.2)
            return await method(*args, **options)

        return mock.patch.object(MachineLog, method.__name__, call)

    async def scenario(world: World) -> None:
        endpoints = start_service(world, ["n1"])
        world.link("n1", "scenario").delay(0.015, 0.015)
        async with AsyncClient(endpoints, timeout=10) as client, ClientCore(endpoints, 10) as core:
            with small_parts(), holding_back(MachineLog.append, late):
                assert await client.create_object("album", Album(items))
            async with client.replicated("album", Album) as album:
                for number in range(20):
                    items[b"%d" % number] = b"later"
                    await album.call(Album.add, b"%d" % number, b"later")
                log = MachineLog(core, "album", None)
                stored = await log.read_items(log.prefix)
            await client.delete_object("album")
            # The parts of the snapshot go first, and then the entries.
            first_entry = sum(not item.key.startswith(log.entries) for item in stored)
            with holding_back(MachineLog._write_if, first_entry + late):
                assert await log.restore(stored)
            async with client.replicated("album", Album) as album:
                assert [*(await album.read(Album.all)).items()] == [*items.items()]

    simulate(scenario, seeds=1)
