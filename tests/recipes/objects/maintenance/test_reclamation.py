"""The store holds the state of its objects, and little else."""

import asyncio
import time
from pathlib import Path

import pytest

import quorate
from campaigns.objects import longevity
from campaigns.objects.longevity import Room
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.commit import turns
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.transactions import Request, TransactionPart
from quorate.recipes.objects.maintenance import reclamation
from quorate.recipes.state_machines import appender
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.transports.postgres.snapshots import QUOTA_BYTES
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import delayed, deposit, store_snapshot
from support.recipes.objects import Site, append_request, copy_of, on_site


async def stored_bytes(site: Site) -> int:
    return sum(len(item.value) for item in await site.client.range(prefix="quorate/objects/"))


async def lower_quota(site: Site, missing_bytes: int) -> None:
    await site.client.set_limits(quota_bytes=(await site.client.info()).used_bytes - missing_bytes)


async def leave_log(site: Site, name: str) -> None:
    """Make calls in a process that is then killed."""
    client = site.new_client()
    bank = client.replicated(name, Bank)
    for _ in range(30):
        await deposit(bank)
    await client.close()


async def leave_parts(site: Site) -> None:
    """Store a snapshot with the beginning of a large call, whose process is then killed."""
    bank = await site.open()
    part = TransactionPart(1, 0, False, bytes(100_000))
    await append_request(bank, Request(1, part, {"other": None}, 200, sent_at=time.time()))
    await store_snapshot(bank)
    await bank.close()


@on_site
async def test_a_call_without_a_conflict_removes_the_parts_of_a_killed_call(site: Site) -> None:
    await leave_parts(site)
    for are_kept in (True, False):
        await asyncio.sleep(0.6 * turns.ABANDONED_S)
        async with site.client.replicated("bank", Bank) as bank:
            await deposit(bank)
        assert (await stored_bytes(site) > 5000) == are_kept


@on_site
async def test_an_idle_writer_removes_expired_keys_and_abandoned_parts(site: Site) -> None:
    await leave_parts(site)
    room = await site.open(Room, key_retention=5)
    await asyncio.gather(*(room.call_idempotent(str(key), Room.move, "a") for key in range(20)))
    await asyncio.sleep(2 * reclamation.COLLECTION_INTERVAL_S)
    assert await stored_bytes(site) < 2000
    assert not copy_of(room).document.queue


@on_site
async def test_a_full_store_reclaims_the_logs_of_other_objects(site: Site) -> None:
    await deposit(bank := await site.open())
    directory = site.world.host("app").directory / "calls"
    for write in (
        lambda: deposit(bank),
        lambda: deposit(site.client.replicated("new", Bank)),
        lambda: site.client.state_machine("machine", Counter()).submit(b"1"),
        lambda: site.client.replicated("offline", Bank, directory=directory).read(repr),
    ):
        await site.client.set_limits(quota_bytes=QUOTA_BYTES)
        await leave_log(site, "quiet")
        await lower_quota(site, 5000)
        await write()
    assert await site.client.replicated("quiet", Bank).read(Bank.balance, "a") == 120


@on_site
async def test_a_full_store_reclaims_keys_only_once_they_have_expired(site: Site) -> None:
    async with site.client.replicated("shop", Room, key_retention=10) as shop:
        await asyncio.gather(*(shop.call_idempotent(str(key), Room.move, "a") for key in range(30)))
    bank = await site.open()
    await lower_quota(site, 10_000)
    with pytest.raises(quorate.StoreFull):
        await deposit(bank)
    await asyncio.sleep(16)
    assert await deposit(bank) == 1


@on_site
async def test_a_damaged_object_is_skipped_and_not_visited_for_each_call(site: Site) -> None:
    await leave_log(site, "damaged")
    await site.client.delete("quorate/objects/damaged/snapshots/manifest")
    bank = await site.open(Bank, site.client)
    await lower_quota(site, 5000)
    with spy(MachineLog, "read_snapshot") as read_snapshot:
        for _ in range(3):
            with pytest.raises(quorate.StoreFull):
                await deposit(bank)
    assert read_snapshot.call_count == 2
    assert site.client.health().ok


@on_site
async def test_a_sweep_ends_at_the_timeout_and_the_next_call_continues_it(site: Site) -> None:
    for name in "abc":
        await leave_log(site, name)
    for remaining in (2, 1, 0):
        site.intercept_once(MachineLog, "read_snapshot", delayed(0.3))
        assert await reclamation.reclaim_space(site.log.core, 0.2)
        assert await site.client.count(prefix="quorate/objects/") == 15 + 30 * remaining


@on_site
async def test_an_idle_writer_removes_abandoned_parts_without_a_transaction(site: Site) -> None:
    site.patch(reclamation, "COLLECTION_INTERVAL_S", 1)
    site.patch(turns, "ABANDONED_S", 0)
    await deposit(bank := await site.open())
    await leave_parts(site)
    with spy(Committer, "submit") as submit:
        await asyncio.sleep(3)
    assert (copy_of(bank).document.queue, submit.call_count) == ({}, 0)


@on_site
async def test_a_copy_that_has_stopped_or_is_disconnected_collects_nothing(site: Site) -> None:
    site.patch(reclamation, "COLLECTION_INTERVAL_S", 1)
    with spy(reclamation, "_collect_garbage") as collect:
        await deposit(stopped := await site.open())
        copy_of(stopped).follower.waiters.fail(quorate.Diverged("stopped"))
        await asyncio.sleep(1)
        await deposit(await site.open())
        site.patch(ClientCore, "is_connected", False)
        await asyncio.sleep(1)
    assert collect.call_count == 0


@on_site
async def test_a_sweep_compacts_several_objects_and_closes_their_copies(site: Site) -> None:
    for name in "ab":
        await leave_log(site, name)
    with spy(LocalCopy, "compact") as compact:
        assert await reclamation.reclaim_space(site.log.core, 5)
    assert [call.args[0].is_current for call in compact.call_args_list] == [False, False]


@on_site
async def test_a_long_sweep_that_frees_nothing_is_followed_by_a_long_delay(site: Site) -> None:
    await leave_log(site, "quiet")
    assert await reclamation.reclaim_space(site.log.core, 5)
    site.intercept_once(MachineLog, "read_snapshot", delayed(1))
    with spy(LocalCopy, "compact") as compact:
        for sweeps in (1, 1, 2):
            assert not await reclamation.reclaim_space(site.log.core, 1.2)
            assert compact.call_count == sweeps
            await asyncio.sleep(0.6 * reclamation.DELAY_FACTOR)


@on_site
async def test_an_object_that_does_not_load_in_time_is_skipped(site: Site) -> None:
    await leave_log(site, "quiet")
    site.intercept_once(MachineLog, "read_snapshot", delayed(2 * site.log.timeout))
    with spy(LocalCopy, "compact") as compact:
        assert not await reclamation.reclaim_space(site.log.core, 1)
    assert compact.call_count == 0


@on_site
async def test_five_thousand_rooms_would_fit_the_default_quota(site: Site) -> None:
    assert (await longevity.rooms(site.client, 2))["bytes"] / 2 < QUOTA_BYTES / 5000


@on_site
async def test_the_store_stays_level_under_idempotent_calls(site: Site) -> None:
    site.patch(appender, "SEGMENT_S", 0)
    assert max(await longevity.day(site.client, 4, 3)) < 150 * longevity.RECEIPT_BYTES


@pytest.mark.slow
def test_a_real_process_migrates_beside_workers_of_the_old_release(tmp_path: Path) -> None:
    where = str(tmp_path / "store")
    asyncio.run(longevity.migration(where, 100, is_killed=False))
    with quorate.Client(where) as client, pytest.raises(quorate.IncompatibleVersion):
        client.replicated("ledger", longevity.Ledger).read(repr)
