"""The service on slow disks, slow name servers and narrow links. On simulated hosts."""

import asyncio
import socket
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate.client.async_client import AsyncClient
from quorate.store.replication import log_compaction, read_responder
from quorate.store.state import cursor
from quorate.store.transports.native.admin import status
from support.simulator import World, run_seed, simulate
from support.simulator.loop import Loop
from support.system.simulated import ENDPOINTS, NAMES, beside_replicas, start_replicas


@pytest.mark.parametrize(("force_s", "patient_s"), [(0.7, 30), (1.5, 60)])
def test_disks_slower_than_the_election_timeout_can_elect_a_leader(
    force_s: float, patient_s: float
) -> None:
    """A promise takes that long, and so does the first message of the new leader."""

    async def write() -> None:
        async with AsyncClient(ENDPOINTS, timeout=patient_s) as client:
            for number in range(10):
                await client.put("key", str(number))

    async def scenario(world: World) -> None:
        for name in NAMES:
            world.host(name).disk.slow(force_s, force_s + 0.01)
        start_replicas(world)
        await world.host("client").run(write)

    # With seed 6, no leader is elected in time if hearing of one always shortens the timeout.
    simulate(scenario, seeds=(0, 6))


def test_replicas_find_each_other_although_names_resolve_slowly() -> None:
    """This happens while the first name server is down. At first, no thread can be started
    either."""
    failed, look_up = set[str](), Loop.getaddrinfo

    async def slow(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        await asyncio.sleep(5)
        if host not in failed and kind.get("flags") != socket.AI_PASSIVE:
            failed.add(host)
            raise RuntimeError("can't start new thread")
        return await look_up(loop, host, port, **kind)

    async def write(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=60) as client:
            assert await client.put("key", "value") == 1

    with mock.patch.object(Loop, "getaddrinfo", slow):
        beside_replicas(write, seeds=1)
    assert failed >= {"n2", "n3"}


def test_a_slow_disk_that_is_always_busy_still_truncates_its_log() -> None:
    """The others decide without it, so the next value arrives before one is forced to disk."""

    async def write(world: World) -> Path:
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            await client.put("key", "0")
            leader = (await status(ENDPOINTS[0])).leader
            slow = world.host(next(name for name in NAMES if name != leader))
            slow.disk.slow(0.02, 0.03)
            for _ in range(60):
                await asyncio.gather(*(client.put(f"{n}", "x" * 500) for n in range(4)))
        return slow.directory

    async def scenario(world: World) -> None:
        start_replicas(world)
        directory = await world.host("client").run(write, world)
        (log,) = directory.glob("data/*.wal")
        assert int(log.stem) > 1

    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 20_000):
        simulate(scenario, seeds=1)


def test_large_values_over_a_narrow_link_do_not_depose_the_leader() -> None:
    """The links carry 1 MB/s. Heartbeats must overtake values of half a megabyte and their
    copies."""

    async def work(world: World) -> list[str]:
        async with AsyncClient(ENDPOINTS, timeout=20.0) as client:
            await client.put("small", "x")
            await asyncio.sleep(1)  # all replicas have joined by then
            for one, other in (("n1", "n2"), ("n1", "n3"), ("n2", "n3")):
                world.link(one, other).delay(0.02, 0.03, bytes_per_s=1e6)
            before = {(await status(each)).ballot for each in ENDPOINTS}
            for number in range(4):
                await client.put(f"large {number}", b"x" * 500_000)
            return sorted(before ^ {(await status(each)).ballot for each in ENDPOINTS})

    async def scenario(world: World) -> list[str]:
        start_replicas(world)
        return await world.host("client").run(work, world)

    for seed in range(2):
        run = run_seed(scenario, seed)
        assert run.error is None
        assert run.result == []


def test_a_distant_replica_that_lost_its_disk_recovers_during_writes() -> None:
    """Its source saves several snapshots while the replica fetches one."""

    async def work(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=20.0) as client:

            async def write(count: int) -> None:
                for number in range(count):
                    await client.put(f"{number % 60}", "x" * 1000)
                    await asyncio.sleep(0.005)

            await write(60)
            leader = (await status(ENDPOINTS[0])).leader
            far = next(name for name in NAMES if name != leader)
            world.host(far).crash()
            world.host(far).disk.empty()
            await write(60)
            for name in {*NAMES} - {far}:
                world.link(name, far).delay(0.03, 0.031)
            world.host(far).restart()
            await write(700)
            assert (await status(f"{far}:7001")).decided > 0

    with (
        mock.patch.object(log_compaction, "LOG_BYTES_MIN", 20_000),
        mock.patch.object(cursor, "CHUNK_BYTES", 2500),
    ):
        beside_replicas(work, seeds=1)


def test_a_lock_is_held_while_its_client_reads_much_over_a_narrow_link() -> None:
    """Reading takes longer than the lease, so the renewal must not wait for the end."""

    async def work(world: World) -> None:
        async with AsyncClient(ENDPOINTS, timeout=60.0) as client:
            for number in range(24):
                await client.put(f"{number}", "x" * 200_000)
            for name in NAMES:
                world.link("client", name).delay(0.01, 0.011, bytes_per_s=4e5)
            async with client.lock("a"):
                await asyncio.gather(*(client.get(f"{number}") for number in range(24)))

    with (
        mock.patch.object(read_responder, "FRAME_BYTES", 400_000),
        mock.patch.object(read_responder, "UNSENT_BYTES_MAX", 400_000),
    ):
        beside_replicas(work, seeds=1)
