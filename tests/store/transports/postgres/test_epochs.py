"""A clean restart changes the store's id, but writes, locks and watches continue."""

import asyncio
import contextlib

import pytest

from campaigns.postgres.guards import started
from campaigns.postgres.seeded import GRACE_S, database, fail_over, restart_cleanly
from quorate import Compacted, OutcomeUnknown, WritesLost
from quorate.client.async_client import core_of
from support.simulator import World, simulate


@pytest.mark.parametrize("is_clean", [True, False])
@simulate(seeds=1)
async def test_a_write_in_flight_is_resolved_only_after_a_clean_restart(
    world: World, is_clean: bool
) -> None:
    """The write is appended, and the server stops during its flush."""
    with database(world) as server:
        (program,) = await started(world, "a")
        server.flush_s = 1
        writing = program.put("x")
        await asyncio.sleep(0.5)
        server.tables.flush()
        server.flush_s = 0
        if is_clean:
            restart_cleanly(world, server)
            await writing
        else:
            fail_over(world, server, server.tables.backup())
            with pytest.raises(OutcomeUnknown):
                await writing
        assert (await program.get("x")).version == 1


@simulate(seeds=1)
async def test_a_holder_keeps_its_lock_and_the_next_gets_it_at_once(world: World) -> None:
    with database(world) as server:
        a, b = await started(world, "a", "b")
        lock, token = await a.acquire(GRACE_S)
        restart_cleanly(world, server)
        await b.put("changes the epoch")
        assert await a.holds(lock)
        await a(lock.release)
        async with asyncio.timeout(GRACE_S / 2):
            assert (await b.acquire(GRACE_S))[1] > token


@pytest.mark.parametrize("is_lost", [False, True])
@simulate(seeds=1)
async def test_a_process_that_has_missed_two_epochs_is_told_only_of_a_real_loss(
    world: World, is_lost: bool
) -> None:
    """The log is trimmed in the meantime, so the process cannot compare it with its own copy."""
    with database(world, slots=8) as server:
        idle, busy = await started(world, "idle", "busy")
        standby = server.tables.backup()
        await idle.put("x")
        idle.host.pause()
        if is_lost:
            fail_over(world, server, standby)
        for _ in range(3):
            await busy(busy.client.info)
            restart_cleanly(world, server)
        for _ in range(40):
            await busy.put("y")
        idle.host.resume()
        if is_lost:
            with pytest.raises(WritesLost):
                await idle.get("x")
        assert (await idle.get("x") is None) == is_lost


@simulate(seeds=1)
async def test_a_client_knows_that_each_former_id_has_kept_its_writes(world: World) -> None:
    """Otherwise a replicated object would report lost calls after the second restart."""
    with database(world) as server:
        (program,) = await started(world, "a")
        for _ in range(3):
            store_id = (await program(program.client.info)).store_id
            restart_cleanly(world, server)
            await program.put("x")
            assert core_of(program.client).has_kept_writes(store_id)


@pytest.mark.parametrize("is_clean", [True, False])
@simulate(seeds=1)
async def test_a_watch_continues_without_a_gap_only_after_a_clean_restart(
    world: World, is_clean: bool
) -> None:
    """The watcher is paused while the server restarts twice, with a write after each restart."""
    with database(world) as server:
        watcher, writer = await started(world, "watcher", "writer")

        async def watch() -> list[bytes]:
            async with watcher.client.watch("k") as changes:
                await anext(changes)  # the snapshot
                return [(await anext(changes)).events[0].key for _ in range(2)]

        watching = watcher(watch)
        await asyncio.sleep(1)
        watcher.host.pause()
        for key in "k1", "k2":
            if is_clean:
                restart_cleanly(world, server)
            else:
                fail_over(world, server, server.tables.backup())
            await writer(writer.client.info)
            await writer.put(key)
        watcher.host.resume()
        with contextlib.nullcontext() if is_clean else pytest.raises(Compacted):
            assert await watching == [b"k1", b"k2"]
