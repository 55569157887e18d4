"""Entries that arrive together are applied as a batch, which is cheaper and has the same effect."""

import asyncio
import contextlib
import time
from collections.abc import AsyncIterator
from typing import Any

import pytest

from campaigns.postgres.guards import Program
from campaigns.postgres.seeded import database
from quorate import AsyncClient, ObjectDeleted
from quorate.recipes.state_machines.follower import SLICE_S, MachineFollower
from quorate.recipes.state_machines.log import MachineKeys
from quorate.store.api.items import Change, Item, KeyEvent
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import balance, deposit, store_snapshot
from support.recipes.objects import Site, copy_of, on_site
from support.simulator import World, run_seed, start_service
from support.system.profiling import CallCounter

ENTRIES = 40


@pytest.mark.parametrize(("store", "calls_max"), [("replica", 90), ("postgres", 262)])
def test_an_entry_of_a_batch_takes_few_function_calls(store: str, calls_max: int) -> None:
    async def scenario(world: World) -> float:
        writer, reader = Program(world, "writer"), Program(world, "reader")
        if store == "replica":
            address = start_service(world, ["n1"])
            writer.client, reader.client = AsyncClient(address), AsyncClient(address)
        written, read = (each.client.replicated("bank", Bank) for each in (writer, reader))

        async def calls_to_catch_up(entries: int) -> int:
            reader.host.pause()
            for _ in range(entries):
                await writer(deposit, written)
            expected = await writer(written.read, balance)
            with CallCounter() as counter:
                reader.host.resume()
                assert await reader(read.read, balance) == expected
            return counter.count_in_service

        with database(world):
            *_, few, many = [await calls_to_catch_up(count) for count in (1, 5, 5, 5 + ENTRIES)]
        return (many - few) / ENTRIES

    run = run_seed(scenario, 0)
    assert run.error is None
    assert calls_max / 2 < run.result <= calls_max


@contextlib.asynccontextmanager
async def arriving_together(site: Site, handle: Any) -> AsyncIterator[None]:
    """Make the changes of this block wait in the watch of a copy, which has applied one before."""
    follower, has_ended = copy_of(handle).follower, asyncio.Event()

    async def advance_later(*args: Any) -> None:
        await has_ended.wait()
        await MachineFollower._advance_batch(follower, *args)

    assert follower._batch_size > 1
    site.patch(follower, "_advance_batch", advance_later)
    yield
    await asyncio.sleep(0.1)
    has_ended.set()


@on_site
async def test_a_deletion_does_not_overtake_the_result_of_a_command(site: Site) -> None:
    counter = await site.open_machine(Counter())
    await counter.submit(b"1")
    async with arriving_together(site, counter):
        call = asyncio.create_task(counter.submit(b"1"))
        await asyncio.sleep(0.1)
        await site.log.delete()
    assert await call == b"2"
    with pytest.raises(ObjectDeleted):
        await counter.submit(b"1")


@on_site
async def test_a_manifest_does_not_overtake_its_checkpoint(site: Site) -> None:
    bank, writer = await site.open(), await site.open()
    await deposit(bank)
    async with arriving_together(site, bank):
        await deposit(writer)
        await store_snapshot(writer)
        await deposit(writer)
    assert await bank.read(balance) == 3
    follower = copy_of(bank).follower
    assert (follower.checkpoint, follower.manifest) == (None, await site.manifest())


def test_a_listing_is_not_part_of_a_batch() -> None:
    keys = MachineKeys("bank")
    append = Change(2, (KeyEvent(keys.head_key, Item(keys.head_key, b"id", 1, 2, 2)),))
    assert keys.count_appends([append, Change(3, (), is_snapshot=True), append]) == 1


@on_site
async def test_a_waiter_does_not_wait_for_the_slow_commands_after_its_entry(site: Site) -> None:
    class Slow(Counter):
        def apply(self, command: bytes) -> bytes:
            time.sleep(2 * SLICE_S if command == b"100" else 0)
            return super().apply(command)

    slow, writer = await site.open_machine(Slow()), await site.open_machine(Counter())
    await slow.submit(b"1")
    follower = copy_of(slow).follower
    async with arriving_together(site, slow):
        waiter = asyncio.create_task(follower.waiters.wait(lambda: follower.position.entries > 1))
        for _ in range(20):
            await writer.submit(b"100")
    await waiter
    assert follower.position.entries < 10
