"""The store holds the state of its objects, and little else."""

import asyncio
import math
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

import quorate
from campaigns.objects import longevity
from campaigns.objects.longevity import Room
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.commit import turns
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import Request, TransactionPart
from quorate.recipes.objects.maintenance import collector, reclamation
from quorate.recipes.objects.maintenance.sweep_lease import SweepLease
from quorate.recipes.objects.single_transaction import commit_once
from quorate.recipes.state_machines import appender
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.results import Space
from quorate.store.transports.postgres.snapshots import QUOTA_BYTES
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.documents import Script, prepare
from support.recipes.object_faults import delayed, deposit, raising, store_snapshot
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
    room = await site.open(Room, idempotency_ttl=5)
    await asyncio.gather(*(room.call_idempotent(str(key), Room.move, "a") for key in range(20)))
    await asyncio.sleep(2 * collector.COLLECTION_INTERVAL_S)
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
        lambda: site.client.replicated("offline", Bank, offline_directory=directory).read(repr),
    ):
        await site.client.set_limits(quota_bytes=QUOTA_BYTES)
        await leave_log(site, "quiet")
        await lower_quota(site, 5000)
        await write()
    assert await site.client.replicated("quiet", Bank).read(Bank.balance, "a") == 120


@on_site
async def test_a_full_store_reclaims_keys_only_once_they_have_expired(site: Site) -> None:
    async with site.client.replicated("shop", Room, idempotency_ttl=10) as shop:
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
    assert read_snapshot.call_count == 1
    assert site.client.health().ok


@on_site
async def test_a_sweep_ends_at_the_timeout_and_the_next_call_continues_it(site: Site) -> None:
    site.patch(reclamation, "STEP_OBJECTS", 1)
    for name in "abc":
        await leave_log(site, name)
    for remaining in (2, 1, 0):
        site.intercept_once(MachineLog, "read_snapshot", delayed(0.3))
        assert await reclamation.reclaim_space(site.log.core, 0.2)
        assert await site.client.count(prefix="quorate/objects/") == 15 + 30 * remaining


@on_site
async def test_an_idle_writer_removes_abandoned_parts_without_a_transaction(site: Site) -> None:
    site.patch(collector, "COLLECTION_INTERVAL_S", 1)
    site.patch(turns, "ABANDONED_S", 0)
    await deposit(bank := await site.open())
    await leave_parts(site)
    with spy(Committer, "submit") as submit:
        await asyncio.sleep(3)
    assert (copy_of(bank).document.queue, submit.call_count) == ({}, 0)


@on_site
async def test_a_copy_that_has_stopped_or_is_disconnected_collects_nothing(site: Site) -> None:
    site.patch(collector, "COLLECTION_INTERVAL_S", 1)
    with spy(collector, "collect_garbage") as collect:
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
    site.intercept_once(MachineLog, "read_manifest", delayed(1))
    with spy(reclamation, "listed_objects") as listing:
        for sweeps in (1, 1, 2):
            assert not await reclamation.reclaim_space(site.log.core, 1.2)
            assert listing.call_count == sweeps
            await asyncio.sleep(0.6 * reclamation.DELAY_FACTOR)


@on_site
async def test_an_object_that_does_not_load_in_time_is_skipped(site: Site) -> None:
    await leave_log(site, "quiet")
    site.intercept_once(MachineLog, "read_snapshot", delayed(2 * site.log.timeout))
    with spy(LocalCopy, "compact") as compact:
        assert not await reclamation.reclaim_space(site.log.core, 1)
    assert compact.call_count == 0


class Sweeps:
    """A background sweeper that runs only on request, in a store whose usage the test chooses.

    Attributes:
        reported: The attributes of `Space` that replace those in the store's responses.
        is_closing: Whether the sweeper's client is being closed.
        loads: How many objects the latest run has loaded; None if that run did not try to sweep.
    """

    def __init__(self, site: Site) -> None:
        self.reported: dict[str, Any] = {"used_share": 0.7}
        self.is_closing = False
        self.loads: int | None = None
        self._core = site.log.core
        self._sweeper = reclamation.Sweeper()
        site.patch(self._core, "space", self._space)

    async def _space(self, prefix: bytes = b"") -> Space:
        space = msgspec.structs.replace(await ClientCore.space(self._core, prefix), **self.reported)
        self._core.is_space_low = space.used_share > 0.5
        return space

    async def run(self, after_s: float = 2 * reclamation.DELAY_MIN_S, **reported: Any) -> float:
        """Sweep if that is due, and return the seconds after which the sweeper wants to run."""
        await asyncio.sleep(after_s)
        self.reported |= reported
        with spy(SweepLease, "acquire") as acquire, spy(reclamation.Sweeper, "_compact") as load:
            delay_s = await self._sweeper.sweep_if_due(self._core, lambda: self.is_closing)
        self.loads = load.call_count if acquire.called else None
        return delay_s

    async def reclaim(self, urgency: reclamation.Urgency, timeout_s: float = 5) -> bool:
        """Take part in the sweep as a call does, and return whether any space was freed."""
        return await self._sweeper.reclaim(self._core, timeout_s, urgency)


async def make_calls(site: Site, names: str) -> None:
    """Make one call of each object. Each letter is a name."""
    for name in names:
        async with site.client.replicated(name, Bank) as bank:
            await deposit(bank)


@on_site
async def test_a_sweep_is_due_if_the_usage_has_grown_or_the_store_is_full(site: Site) -> None:
    sweeps, swept_at = Sweeps(site), []
    for share in (0.4, 0.75, 0.76, 0.75 + reclamation.GROWTH_SHARE, 0.6, 0.7, 0.99, 1.01):
        await sweeps.run(used_share=share)
        if sweeps.loads is not None:
            swept_at.append(share)
    assert swept_at == [0.75, 0.75 + reclamation.GROWTH_SHARE, 0.7, 0.99, 1.01]


@on_site
async def test_an_object_is_loaded_again_only_after_a_call(site: Site) -> None:
    site.patch(reclamation, "REVISIT_S", 0)
    sweeps = Sweeps(site)
    for names, share, loads in (
        ("ab", 0.7, 2),
        ("", 0.7, 0),
        ("a", 0.7, 1),
        ("", 1.1, 0),
    ):
        await make_calls(site, names)
        assert await sweeps.run(used_share=share) == math.inf
        assert sweeps.loads == loads


@on_site
async def test_a_state_machine_is_not_loaded(site: Site) -> None:
    await (await site.open_machine(Counter())).submit(b"1")
    sweeps = Sweeps(site)
    await sweeps.run(used_share=1.1)
    assert sweeps.loads == 0


@on_site
async def test_a_sweeper_returns_for_abandoned_parts_until_their_object_is_deleted(
    site: Site,
) -> None:
    await leave_parts(site)
    sweeps = Sweeps(site)
    await sweeps.run()
    assert await sweeps.run() == pytest.approx(reclamation.REVISIT_S, abs=3)
    await site.client.delete_object("bank")
    assert await sweeps.run(used_share=0.9) == math.inf


@pytest.mark.parametrize("ends_segment", [False, True])
@pytest.mark.parametrize("is_completed", [False, True])
def test_the_parts_in_a_snapshot_are_garbage_only_if_no_entry_has_completed_them(
    is_completed: bool, ends_segment: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A snapshot holds all but the last 100 bytes of a transaction of 100 kB.

    The log is too short to count as garbage. So the object is loaded only for its abandoned parts.
    """

    async def work(site: Site) -> None:
        bank = await site.open(Script)
        transaction = prepare(Document(), lambda state: state.notes.append("x" * 100_000))
        encoded = msgspec.msgpack.encode(transaction)
        first = TransactionPart(transaction.version, 0, False, encoded[:-100])
        await append_request(bank, Request(1, first, {}, 200, sent_at=time.time()))
        await store_snapshot(bank, ends_segment=ends_segment)
        if is_completed:
            last = TransactionPart(transaction.version, 1, True, encoded[-100:])
            await append_request(bank, Request(1, last))
            assert await bank.read(lambda state: len(state.notes)) == 1
        await bank.close()
        await asyncio.sleep(2 * turns.ABANDONED_S)
        sweeps = Sweeps(site)
        await sweeps.run()
        assert sweeps.loads == (0 if is_completed else 1)

    on_site(work)(monkeypatch)


@on_site
async def test_a_sweeper_returns_to_an_object_whose_snapshot_has_failed(site: Site) -> None:
    site.patch(reclamation, "REVISIT_S", 3)
    await make_calls(site, "a")
    site.intercept_once(MachineLog, "append", raising(quorate.Unavailable("no store")))
    sweeps = Sweeps(site)
    assert await sweeps.run(0) == pytest.approx(3, abs=1)
    assert await sweeps.run(3) == math.inf
    assert await site.client.count(prefix="quorate/objects/a/log/entries/") == 0


@on_site
async def test_only_a_sweep_that_frees_nothing_delays_all_processes_for_long(site: Site) -> None:
    await make_calls(site, "a")
    sweeps, other = Sweeps(site), SweepLease(site.log.core, "")
    for share, delay_s in (0.7, reclamation.DELAY_MIN_S), (1.1, reclamation.DELAY_FACTOR):
        site.intercept_once(MachineLog, "read_manifest", delayed(1))
        await sweeps.run(used_share=share)
        assert await sweeps.run(0) == pytest.approx(delay_s, abs=0.5)
    await asyncio.sleep(delay_s - 1)
    assert not await other.acquire()
    await asyncio.sleep(2)
    assert await other.acquire()


@on_site
async def test_a_sweeper_does_not_ask_for_a_taken_lease_after_each_write(site: Site) -> None:
    assert await SweepLease(site.log.core, "").acquire()
    sweeps = Sweeps(site)
    assert await sweeps.run(0) == pytest.approx(reclamation.REVISIT_S)
    assert await sweeps.run(1) == pytest.approx(reclamation.LEASE_RETRY_S - 1, abs=0.1)
    await sweeps.run(reclamation.LEASE_RETRY_S)
    assert sweeps.loads is None


@on_site
async def test_a_sweep_leaves_no_task_behind(site: Site) -> None:
    await make_calls(site, "a")
    tasks = asyncio.all_tasks()
    await Sweeps(site).run(0)
    assert asyncio.all_tasks() <= tasks


@on_site
async def test_a_slow_sweep_is_cut_short_only_if_its_client_is_closing(site: Site) -> None:
    site.patch(reclamation, "STEP_OBJECTS", 1)
    sweeps = Sweeps(site)
    for is_closing, loads in (False, 2), (True, 1):
        await make_calls(site, "ab")
        site.intercept_once(MachineLog, "read_snapshot", delayed(2 * reclamation.SWEEP_S))
        sweeps.is_closing = is_closing
        await sweeps.run(used_share=1.1)
        assert sweeps.loads == loads


@on_site
async def test_short_programs_do_not_all_sweep_the_same_object(site: Site) -> None:
    async def visit_slowly(_sweeper: object, _core: object, name: str, *_: object) -> None:
        visited.add(name)
        await asyncio.sleep(2 * reclamation.SWEEP_S)

    visited: set[str] = set()
    site.patch(reclamation, "STEP_OBJECTS", 1)
    site.patch(reclamation.Sweeper, "_examine", visit_slowly)
    for name in range(20):
        await site.client.put(f"quorate/objects/{name}/id", "id")
    for _ in range(4):
        sweeps = Sweeps(site)
        sweeps.is_closing = True
        await sweeps.run()
    assert 1 < len(visited) <= 4


@on_site
async def test_large_objects_are_loaded_one_at_a_time(site: Site) -> None:
    sweeps, large = Sweeps(site), reclamation.STEP_BYTES // 2 + 1
    for size, concurrent_loads in (large - 1, 2), (large, 1):
        await make_calls(site, "ab")
        site.intercept_once(MachineLog, "read_snapshot", delayed(1))
        with spy(MachineFollower, "_load") as load:
            sweep = asyncio.create_task(sweeps.run(2, used_share=1.1, size_bytes=size))
            await asyncio.sleep(2.5)
            assert load.call_count == concurrent_loads
            await sweep


async def leave_large_objects(site: Site, names: str, size: int, log_bytes: int) -> None:
    for name in names:
        async with site.client.replicated(name, Bank) as bank:
            await bank.call(Bank.deposit, "s" * size, 1)
            await copy_of(bank).compact()
            await bank.call(Bank.deposit, "l" * (log_bytes // 2), 1)


@on_site
async def test_a_new_sweeper_loads_a_little_garbage_only_in_a_full_store(site: Site) -> None:
    await leave_large_objects(site, "a", 40_000, 2)
    for share, loads in (0.7, 0), (1.1, 1):
        await (sweeps := Sweeps(site)).run(used_share=share)
        assert sweeps.loads == loads


@on_site
async def test_a_new_sweeper_learns_from_the_manifest_when_keys_expire(site: Site) -> None:
    async with site.client.replicated("shop", Room, idempotency_ttl=10) as shop:
        await shop.call_idempotent("key", Room.move, "a")
        await copy_of(shop).compact()
    delay_s = await (sweeps := Sweeps(site)).run(0)
    assert (9 < delay_s < 16, sweeps.loads) == (True, 0)
    assert (await sweeps.run(delay_s), sweeps.loads) == (math.inf, 1)


@on_site
async def test_a_sweep_uses_at_most_half_of_the_free_space(site: Site) -> None:
    """Each object has a snapshot of 300 kB, and has grown since, by a log of 60 kB.

    Half of 620 kB would hold the old snapshot but not the new one, so nothing is loaded.
    """
    await leave_large_objects(site, "abc", 300_000, 60_000)
    for free_bytes, loads, entries in (200_000, 0, 1), (620_000, 0, 1), (740_000, 3, 0):
        limit = (await site.client.info()).used_bytes + free_bytes / 2
        sweep = asyncio.create_task((sweeps := Sweeps(site)).run(3, free_bytes=free_bytes))
        await asyncio.sleep(3)
        while not sweep.done():
            assert (await site.client.info()).used_bytes < limit
        assert sweeps.loads == loads
        assert await site.client.count(prefix="quorate/objects/a/log/entries/") == entries


@on_site
async def test_an_expired_key_does_not_make_a_sweep_load_an_object_that_does_not_fit(
    site: Site,
) -> None:
    """Each new sweeper stands for a short program. The state has 300 kB, and the key is tiny."""
    async with site.client.replicated("shop", Bank, idempotency_ttl=10) as shop:
        await shop.call_idempotent("key", Bank.deposit, "s" * 300_000, 1)
        await copy_of(shop).compact()
    for free_bytes, loads in (400_000, 0), (400_000, 0), (700_000, 1), (700_000, 0):
        await (sweeps := Sweeps(site)).run(20, free_bytes=free_bytes)
        assert sweeps.loads == loads


@on_site
async def test_a_sweep_needs_no_room_for_the_keys_that_have_expired(site: Site) -> None:
    """The snapshot exceeds half of the free space, but 300 kB of it are the result of one key."""

    @dataclass
    class Printer:
        @quorate.command
        def print_receipt(self) -> str:
            return "r" * 300_000

    async with site.client.replicated("shop", Printer, idempotency_ttl=10) as shop:
        await shop.call_idempotent("key", Printer.print_receipt)
        await copy_of(shop).compact()
    assert await stored_bytes(site) > 300_000
    await Sweeps(site).run(20, free_bytes=400_000)
    assert await stored_bytes(site) < 2000


@on_site
async def test_a_sweep_stores_no_snapshot_of_an_object_that_has_just_grown(site: Site) -> None:
    """The object gains 300 kB while the sweep loads it, and only 200 kB are free."""

    async def grow_first(read: Any) -> Any:
        await bank.call(Bank.deposit, "s" * 300_000, 1)
        return await read()

    await deposit(bank := await site.open())
    site.intercept_once(MachineFollower, "_follow", grow_first)
    with spy(LocalCopy, "compact") as compact:
        await (sweeps := Sweeps(site)).run(0, free_bytes=200_000)
    assert (sweeps.loads, compact.call_count) == (1, 0)


@on_site
async def test_a_table_of_keys_without_a_time_never_expires(site: Site) -> None:
    """A faulty writer can give a field any name, which must not stop the copies."""
    bank = await site.open()
    await commit_once(site.log, Document(), lambda it: it.set_field("$keys/never", b"{}"))
    await bank.read(Bank.balance, "a")
    assert copy_of(bank).document.expiries() == ()


@on_site
async def test_no_sweep_loads_the_remains_of_a_deletion(site: Site) -> None:
    """A process was killed after the first step of a deletion, which removes the head."""
    await leave_log(site, "bank")
    await site.client.delete(site.log.head_key)
    await (sweeps := Sweeps(site)).run()
    assert sweeps.loads == 0


@on_site
async def test_no_sweep_loads_the_objects_of_another_user(site: Site) -> None:
    await make_calls(site, "a")
    sweeps = Sweeps(site)
    await sweeps.run(0, is_own=False)
    assert sweeps.loads == 0
    assert not await reclamation.reclaim_space(site.log.core, 5)


@on_site
async def test_a_call_learns_that_another_process_has_freed_space(site: Site) -> None:
    async def free_space(list_names: Any) -> Any:
        await site.client.delete("ballast")
        return await list_names()

    await site.client.put("ballast", bytes(50_000))
    await lower_quota(site, 5000)
    site.intercept_once(ClientCore, "page", free_space)
    assert await reclamation.reclaim_space(site.log.core, 5)


@on_site
async def test_five_thousand_rooms_would_fit_the_default_quota(site: Site) -> None:
    assert (await longevity.rooms(site.client, 2))["bytes"] / 2 < QUOTA_BYTES / 5000


@on_site
async def test_the_store_stays_level_under_idempotent_calls(site: Site) -> None:
    site.patch(appender, "SEGMENT_S", 0)
    assert max(await longevity.day(site.client, 4, 3)) < 150 * longevity.RECEIPT_BYTES


def test_a_real_process_migrates_beside_workers_of_the_old_release(tmp_path: Path) -> None:
    where = str(tmp_path / "store")
    asyncio.run(longevity.migration(where, 100, is_killed=False))
    with quorate.Client(where) as client, pytest.raises(quorate.IncompatibleVersion):
        client.replicated("ledger", longevity.Ledger).read(repr)


@on_site
async def test_a_call_frees_more_than_its_first_step_does(site: Site) -> None:
    site.patch(reclamation, "STEP_OBJECTS", 1)
    await make_calls(site, "ab")
    with spy(LocalCopy, "compact") as compact:
        assert await reclamation.reclaim_space(site.log.core, 5)
    assert compact.call_count == 2


@on_site
async def test_a_call_in_a_full_store_frees_what_a_background_sweep_has_left(site: Site) -> None:
    await leave_large_objects(site, "a", 300_000, 2)
    await (sweeps := Sweeps(site)).run(free_bytes=0)
    assert sweeps.loads == 0
    assert await sweeps.reclaim(reclamation.Urgency.FULL_STORE)


@on_site
async def test_a_call_repeats_its_sweep_if_the_background_has_finished_it(site: Site) -> None:
    """The call times out during the listing. The background has no room for the snapshot."""
    await leave_large_objects(site, "a", 300_000, 2)
    reclaim = (sweeps := Sweeps(site))._sweeper.reclaim
    site.intercept_once(ClientCore, "page", delayed(0.3))
    assert not await reclaim(site.log.core, 0.2, reclamation.Urgency.FULL_STORE)
    await sweeps.run(0, free_bytes=0)
    assert sweeps.loads == 0
    assert await reclaim(site.log.core, 5, reclamation.Urgency.FULL_STORE)


@on_site
async def test_only_a_full_store_repeats_a_successful_sweep_at_once(site: Site) -> None:
    """Other calls go on while new keys are rejected, so those sweeps would never end."""
    for urgency in reclamation.Urgency.NEW_KEY, reclamation.Urgency.FULL_STORE:
        sweeper, results = reclamation.Sweeper(), []
        for _ in range(2):
            await make_calls(site, "a")
            results.append(await sweeper.reclaim(site.log.core, 5, urgency))
        assert results == [True, urgency is reclamation.Urgency.FULL_STORE]


@on_site
async def test_a_background_sweep_uses_the_reserve_only_if_the_store_has_one(site: Site) -> None:
    """etcd has none, so the snapshot would raise its alarm."""
    await leave_large_objects(site, "a", 300_000, 2)
    for has_reserve in False, True:
        site.patch(site.log.core.target, "meters_keys", has_reserve)
        await (sweeps := Sweeps(site)).run(used_share=1.1, free_bytes=0)
        assert sweeps.loads == has_reserve


@on_site
async def test_the_background_finishes_the_sweep_of_a_call_at_once(site: Site) -> None:
    await (sweeps := Sweeps(site)).run()
    await make_calls(site, "a")
    await asyncio.sleep(2 * reclamation.DELAY_MIN_S)
    site.intercept_once(ClientCore, "page", delayed(0.3))
    assert not await sweeps.reclaim(reclamation.Urgency.FULL_STORE, 0.2)
    await sweeps.run(0)
    assert sweeps.loads == 1


@on_site
async def test_a_sweeper_returns_for_an_unreadable_object_but_not_a_deleted_one(site: Site) -> None:
    async def delete_first(read: Any) -> Any:
        await site.client.delete_object("a")
        return await read()

    await make_calls(site, "a")
    site.intercept_once(MachineLog, "read_manifest", raising(quorate.Unavailable("no store")))
    assert await Sweeps(site).run() == pytest.approx(reclamation.REVISIT_S, abs=1)
    site.intercept_once(MachineLog, "read_manifest", delete_first)
    assert await Sweeps(site).run() == math.inf


@on_site
async def test_a_store_without_sizes_is_swept_by_counting_the_keys_of_objects(site: Site) -> None:
    await make_calls(site, "a")
    site.patch(site.log.core.target, "meters_keys", False)
    site.patch(ClientCore, "space", mock.AsyncMock(return_value=Space("", 1.0, is_own=True)))
    with spy(ClientCore, "page") as page:
        assert await reclamation.reclaim_space(site.log.core, 5)
    assert all(call.args[1].start for call in page.call_args_list)


@on_site
async def test_a_waiting_writer_without_parts_is_not_garbage(site: Site) -> None:
    bank = await site.open()
    await append_request(bank, Request(1, None, {"other": None}, 200, sent_at=time.time()))
    document = copy_of(bank).document
    assert document.queue
    assert document.expiries() == ()


@pytest.mark.parametrize(
    ("urgency", "others"),
    [
        pytest.param("NEW_KEY", [], id="new-key-beside-the-background"),
        pytest.param("FULL_STORE", [], id="full-store-beside-the-background"),
        pytest.param("FULL_STORE", ["NEW_KEY"], id="beside-less-urgent-calls"),
        pytest.param("NEW_KEY", ["FULL_STORE", "NEW_KEY"], id="beside-all-kinds-of-calls"),
    ],
)
def test_a_call_does_not_take_turns_with_other_sweepers_until_its_timeout(
    urgency: str, others: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """A background sweep of objects without garbage has just begun, and other calls keep arriving.

    Who takes the last step depends on the number of objects. A sweep of four takes a few
    milliseconds, and the call has five seconds.
    """

    async def work(site: Site) -> None:
        async def keep_calling(name: str) -> None:
            while True:
                await sweeps.reclaim(reclamation.Urgency[name])
                await asyncio.sleep(0.0001)

        site.patch(reclamation, "STEP_OBJECTS", 1)
        for name in "abcd":
            await site.client.create_object(name, Bank())
            sweeps = Sweeps(site)
            await asyncio.sleep(2 * reclamation.LEASE_RETRY_S)
            background = asyncio.create_task(sweeps.run(0))
            with spy(reclamation, "listed_objects") as listing:
                while not listing.called:
                    await asyncio.sleep(0.0001)
            calls = [asyncio.create_task(keep_calling(it)) for it in others]
            began_at = time.monotonic()
            await sweeps.reclaim(reclamation.Urgency[urgency])
            assert time.monotonic() - began_at < 0.5
            for call in calls:
                call.cancel()
            await background

    on_site(work)(monkeypatch)


@on_site
async def test_a_sweep_that_is_left_to_another_process_does_not_prolong_a_call(site: Site) -> None:
    """The call's sweep takes a second, during which the background task finds the lease taken."""
    await site.client.create_object("a", Bank())
    assert await SweepLease(site.log.core, "").acquire()
    sweeps = Sweeps(site)
    site.intercept_once(MachineLog, "read_manifest", delayed(1))
    with spy(reclamation, "listed_objects") as listing:
        await asyncio.gather(sweeps.reclaim(reclamation.Urgency.NEW_KEY), sweeps.run(0.5))
    assert listing.call_count == 1


@on_site
async def test_calls_of_different_urgency_share_one_sweep(site: Site) -> None:
    """The less urgent call takes every other step, which must also do for the more urgent one."""
    await site.client.create_object("a", Bank())
    sweeps, urgencies = Sweeps(site), (reclamation.Urgency.FULL_STORE, reclamation.Urgency.NEW_KEY)
    with spy(reclamation, "listed_objects") as listing:
        await asyncio.gather(*map(sweeps.reclaim, urgencies))
    assert listing.call_count == 1
