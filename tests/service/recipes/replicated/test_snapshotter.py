"""When a snapshot is stored, by which process, and what happens if that fails."""

import asyncio
import time
from typing import Any

import pytest

import quorate
from quorate.service.recipes.replicated import log, snapshotter
from quorate.service.recipes.replicated.log import Boundary, ObjectEntry, ObjectLog
from quorate.service.recipes.replicated.snapshotter import Snapshotter
from support.service.recipes.bank import Bank
from support.service.recipes.object_faults import (
    NewerBank,
    change_store_id,
    copy_of,
    delayed,
    deposit,
    no_idle_snapshots,
)
from support.service.recipes.objects import Site, on_site


async def covered_calls(site: Site) -> int:
    return (await site.log.read_manifest()).calls


@on_site
async def test_a_snapshot_is_stored_each_time_that_the_log_has_grown_long(site: Site) -> None:
    no_idle_snapshots(site)
    site.patch(snapshotter, "LOG_BYTES_MIN", 1000)
    bank = await site.open()
    covered = []
    for _ in range(7):
        await deposit(bank)
        await asyncio.sleep(0.2)
        covered.append(await covered_calls(site))
    assert covered == [0, 0, 3, 3, 3, 6, 6]


@on_site
async def test_the_caller_stores_a_snapshot_and_a_reader_only_in_its_place(site: Site) -> None:
    await site.open()
    client = site.new_client()
    caller = await site.open(Bank, client)
    await deposit(caller)
    await asyncio.sleep(1.5 * snapshotter.DELAY_S)
    assert await covered_calls(site) == 1
    await deposit(caller)
    await client.close()
    for _ in range(2):
        assert await covered_calls(site) == 1
        await asyncio.sleep(1.6 * snapshotter.DELAY_S)
    assert await covered_calls(site) == 2
    await asyncio.sleep(5 * snapshotter.DELAY_S)
    assert (await site.log.read_manifest()).segment.number == 2


@on_site
async def test_writers_that_are_all_slow_get_more_time_until_one_succeeds(site: Site) -> None:
    async def write_slowly(*args: Any) -> None:
        await asyncio.sleep(1.5 * snapshotter.DELAY_S)
        await write_snapshot(*args)

    write_snapshot = ObjectLog.write_snapshot
    site.patch(ObjectLog, "write_snapshot", write_slowly)
    await site.open()
    await deposit(await site.open())
    await asyncio.sleep(5 * snapshotter.DELAY_S)
    manifest = await site.log.read_manifest()
    assert (manifest.calls, manifest.segment.number) == (1, 2)


@on_site
async def test_the_parts_of_a_failed_snapshot_do_not_stay_in_the_store(site: Site) -> None:
    def fail_after_one_part(error: Exception) -> None:
        async def write(write_part: Any) -> None:
            await write_part()
            raise error

        async def begin(write_snapshot: Any) -> None:
            site.intercept_once(ObjectLog, "_write_if", write)
            await write_snapshot()

        site.intercept_once(ObjectLog, "write_snapshot", begin)

    async def count_parts(write_snapshot: Any) -> None:
        counts.append(await site.count("snapshots/"))
        no_idle_snapshots(site)
        await deposit(bank)  # a busy object never has a snapshot that covers all calls
        await write_snapshot()

    counts: list[int] = []
    bank = await site.open(Bank, site.client)
    site.patch(log, "VALUE_BYTES", 40)
    for account in "abc":
        await bank.call(Bank.deposit, account * 15, 1)
    fail_after_one_part(quorate.StoreFull("full"))
    await asyncio.sleep(1.5 * snapshotter.DELAY_S)
    assert await site.count("snapshots/") == 1
    assert [problem.reason for problem in site.client.health().problems] == ["store_full"]

    fail_after_one_part(quorate.Unavailable("no leader"))
    while await site.count("snapshots/") == 1:
        await asyncio.sleep(0.5)
    site.intercept_once(ObjectLog, "write_snapshot", count_parts)
    await asyncio.sleep(3 * snapshotter.DELAY_S)
    assert (counts, await covered_calls(site)) == ([1], 3)
    assert site.client.health().ok


@on_site
async def test_a_process_that_may_only_read_reports_no_denied_snapshot(site: Site) -> None:
    async def reject(*_: object) -> None:
        raise error

    error: Exception = quorate.PermissionDenied("denied")
    clients = site.new_client(), site.new_client()
    await site.open(Bank, clients[0])
    await deposit(await site.open(Bank, clients[1]))
    site.patch(ObjectLog, "append", reject)
    await asyncio.sleep(4 * snapshotter.DELAY_S)
    assert [client.health().ok for client in clients] == [True, False]
    error = quorate.StoreFull("full")
    await asyncio.sleep(4 * snapshotter.DELAY_S)
    assert [client.health().ok for client in clients] == [False, False]


@on_site
async def test_a_state_that_cannot_be_stored_is_tried_again_only_after_a_call(site: Site) -> None:
    bank = await site.open(NewerBank, site.client)
    await bank.call(NewerBank.set_motto, 7)
    await asyncio.sleep(5 * snapshotter.DELAY_S)
    assert await site.count("log/entries/") == 2
    assert not site.client.health().ok
    await bank.call(NewerBank.set_motto, "save")
    await asyncio.sleep(snapshotter.DELAY_S)
    assert await covered_calls(site) == 2
    assert site.client.health().ok
    await deposit(bank)
    await bank.close()


@on_site
async def test_a_snapshot_is_stored_after_the_id_of_the_store_has_changed(site: Site) -> None:
    await deposit(await site.open())
    await change_store_id(site)
    await asyncio.sleep(6 * snapshotter.DELAY_S)
    assert await covered_calls(site) == 1


# Closing.


@on_site
async def test_only_a_caller_that_reaches_the_store_stores_a_snapshot_on_closing(
    site: Site,
) -> None:
    reader, caller = await site.open(), await site.open()
    await deposit(caller)
    await asyncio.sleep(0.1)
    await reader.close()
    assert await covered_calls(site) == 0
    site.world.host("n1").restart_s = None
    site.world.host("n1").crash()
    await asyncio.sleep(0.5)
    began_at = site.world.now
    await caller.close()
    assert site.world.now - began_at < 1


@on_site
async def test_closing_stores_a_large_state_only_if_a_snapshot_is_due(site: Site) -> None:
    async def call_and_close(account: str) -> None:
        async with site.client.replicated("bank", Bank) as bank:
            await bank.call(Bank.deposit, account, 1)

    no_idle_snapshots(site)
    await call_and_close("a" * 2000)
    site.patch(snapshotter, "LOG_BYTES_MIN", (await site.log.read_manifest()).state_size)
    await call_and_close("b")
    assert await covered_calls(site) == 1
    await call_and_close("c" * 2000)
    assert await covered_calls(site) == 3


@on_site
async def test_closing_replaces_a_dead_writer_unless_that_takes_too_long(site: Site) -> None:
    async def call_before_checkpoint() -> quorate.AsyncReplicated:
        bank = await site.open()
        await bank.call(Bank.deposit, "a" * 2000, 1)
        follower = copy_of(bank).follower
        entry = ObjectEntry(time.time(), 0, [], Boundary.CHECKPOINT)
        await site.log.append(follower.segment, log.new_id(), entry, follower.store_id, 1)
        await asyncio.sleep(0.1)
        site.patch(snapshotter, "LOG_BYTES_MIN", 1000)
        return bank

    site.patch(Snapshotter, "run", lambda _: asyncio.sleep(0))
    await (await call_before_checkpoint()).close()
    assert await covered_calls(site) == 1
    no_idle_snapshots(site)
    await (await call_before_checkpoint()).close()
    assert await covered_calls(site) == 1


@on_site
async def test_closing_reports_an_invalid_state_without_waiting_for_a_writer(site: Site) -> None:
    bank = await site.open(NewerBank)
    await bank.call(NewerBank.set_motto, 7)
    await asyncio.sleep(1.5 * snapshotter.DELAY_S)
    no_idle_snapshots(site)
    with pytest.raises(quorate.InvalidType, match="motto"):
        await bank.close()


@on_site
async def test_a_stopped_copy_begins_no_snapshot_on_closing(site: Site) -> None:
    old = await site.open()
    await deposit(old)
    await (await site.open(NewerBank)).call(NewerBank.set_motto, "save")
    await asyncio.sleep(0.1)
    await old.close()
    assert await site.count("log/entries/") == 2


@on_site
async def test_closing_waits_for_the_snapshot_of_another_process(site: Site) -> None:
    one, other = await site.open(), await site.open()
    await deposit(one)
    await deposit(other)
    site.intercept_once(ObjectLog, "write_snapshot", delayed(1))
    closing = asyncio.create_task(one.close())
    await asyncio.sleep(0.5)
    await other.close()
    manifest = await site.log.read_manifest()
    assert (manifest.calls, manifest.segment.number) == (2, 1)
    await closing
