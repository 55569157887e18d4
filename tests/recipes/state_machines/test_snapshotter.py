"""When a snapshot is stored, by which process, and what happens if that fails."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from typing import Any
from unittest import mock

import msgspec
import pytest

import quorate
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.state_machines import appender, log, snapshotter
from quorate.recipes.state_machines.log import MachineLog
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import (
    balance,
    change_store_id,
    delayed,
    deposit,
    make_distant,
    raising,
    store_snapshot,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site


def allow_entries(site: Site, count: int) -> None:
    """Make a snapshot due after about this many small entries."""
    for name in ("LOG_BYTES_MIN", "BUSY_LOG_BYTES_MIN"):
        site.patch(snapshotter, name, count * log.ENTRY_OVERHEAD_BYTES)


async def covered_entries(site: Site) -> int:
    return (await site.manifest()).position.entries


@on_site
async def test_a_snapshot_is_stored_each_time_that_the_log_has_grown_long(site: Site) -> None:
    allow_entries(site, 3)
    counter, covered = await site.open_machine(Counter()), []
    for _ in range(7):
        await counter.submit(b"1")
        await asyncio.sleep(0.3)
        covered.append(await covered_entries(site))
    assert covered == [0, 0, 4, 4, 4, 8, 8]  # each checkpoint is an entry, too


@on_site
async def test_a_short_log_stays_and_a_reader_stores_no_snapshot(site: Site) -> None:
    reader, writer = await site.open(), await site.open()
    await deposit(writer)
    await asyncio.sleep(60)
    await writer.close()
    allow_entries(site, 1)
    await reader.read(balance)
    await asyncio.sleep(10)
    await reader.close()
    assert await covered_entries(site) == 0


@on_site
async def test_a_larger_state_is_stored_less_often(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "b" * 20_000, 1)
    await store_snapshot(bank)
    allow_entries(site, 1)
    for calls, is_stored in ((10, False), (20, True)):
        for _ in range(calls):
            await deposit(bank)
        await asyncio.sleep(1)
        assert (await covered_entries(site) > 2) == is_stored


@on_site
async def test_processes_that_exit_after_one_call_keep_the_log_short(site: Site) -> None:
    allow_entries(site, 3)
    for count in range(1, 10):
        client = site.new_client()
        counter = await site.open_machine(Counter(), client)
        assert await counter.submit(b"1") == b"%d" % count
        await client.close()
    assert await covered_entries(site) == 8


@on_site
async def test_short_jobs_do_not_lock_out_a_distant_copy(site: Site) -> None:
    allow_entries(site, 1)
    distant = await site.open_machine(Counter())
    make_distant(site, distant, 0.5)
    call = asyncio.create_task(distant.submit(b"100"))
    while not call.done():
        async with site.client.state_machine("bank", Counter()) as job:
            await job.submit(b"1")
        await asyncio.sleep(0.1)
    assert int(await call) > 100


@on_site
async def test_the_log_stays_short_under_load(site: Site) -> None:
    allow_entries(site, 5)
    site.patch(appender, "SEGMENT_S", 0.5)
    copies = [await site.open_machine(Counter()) for _ in range(3)]
    for _ in range(20):
        await asyncio.gather(*(counter.submit(b"1") for counter in copies))
        await asyncio.sleep(0.2)
        assert await site.count() < 35
    assert await (await site.open_machine(Counter())).read(lambda state: state.total) == 60


@on_site
async def test_a_paused_writer_is_replaced_and_cannot_finish_later(site: Site) -> None:
    one, other = await site.open(), await site.open()
    await deposit(one)
    await deposit(other)
    site.intercept_once(MachineLog, "write_snapshot", delayed(10))
    paused = asyncio.create_task(store_snapshot(one))
    await asyncio.sleep(0.1)
    allow_entries(site, 1)
    await deposit(other)
    await asyncio.sleep(snapshotter.WRITER_S / 2)
    assert await covered_entries(site) == 0
    await asyncio.sleep(snapshotter.WRITER_S)
    assert await covered_entries(site) == 5
    await paused
    assert await covered_entries(site) == 5
    assert await (await site.open()).read(balance) == 3


@on_site
async def test_a_snapshot_is_not_finished_after_the_store_has_lost_a_part(site: Site) -> None:
    async def lose_write(_write_part: Any) -> bool:
        await change_store_id(site)
        return True

    async def begin(write_snapshot: Any) -> None:
        site.intercept_once(MachineLog, "_write_if", lose_write)
        await write_snapshot()

    bank = await site.open()
    await deposit(bank)
    site.patch(log, "VALUE_BYTES", 40)
    site.intercept_once(MachineLog, "write_snapshot", begin)
    with contextlib.suppress(quorate.RequestFailed):
        await store_snapshot(bank)
    assert await (await site.open()).read(balance) == 1
    await bank.read(balance)
    await store_snapshot(bank)
    assert await covered_entries(site) == 3


@on_site
async def test_only_one_of_two_simultaneous_checkpoints_is_added(site: Site) -> None:
    one, other = await site.open(), await site.open()
    await deposit(one)
    await other.read(balance)
    await asyncio.gather(*(copy_of(bank)._snapshotter._store() for bank in (one, other)))
    assert await site.count("log/entries/") == await covered_entries(site) == 2


@on_site
async def test_writers_that_are_all_slow_get_more_time_until_one_succeeds(site: Site) -> None:
    async def write_slowly(*args: Any) -> None:
        await asyncio.sleep(1.5 * snapshotter.WRITER_S)
        await write_snapshot(*args)

    write_snapshot = MachineLog.write_snapshot
    site.patch(MachineLog, "write_snapshot", write_slowly)
    allow_entries(site, 2)
    for counter in [await site.open_machine(Counter()) for _ in range(2)]:
        await counter.submit(b"1")
    await asyncio.sleep(5 * snapshotter.WRITER_S)
    assert await covered_entries(site) == 4


@on_site
async def test_the_parts_of_a_failed_snapshot_do_not_stay_in_the_store(site: Site) -> None:
    async def fail_after_one_part(error: quorate.QuorateError) -> None:
        async def write(write_part: Any) -> None:
            await write_part()
            raise error

        async def begin(write_snapshot: Any) -> None:
            site.intercept_once(MachineLog, "_write_if", write)
            await write_snapshot()

        site.intercept_once(MachineLog, "write_snapshot", begin)
        with pytest.raises(type(error)):
            await store_snapshot(bank)

    bank = await site.open()
    await bank.call(Bank.deposit, "a" * 200, 1)
    site.patch(log, "VALUE_BYTES", 40)
    keys = await site.count("snapshots/")
    await fail_after_one_part(quorate.StoreFull("full"))
    assert await site.count("snapshots/") == keys
    await fail_after_one_part(quorate.Unavailable("no leader"))
    assert await site.count("snapshots/") == keys + 1
    await fail_after_one_part(quorate.Unavailable("no leader"))
    assert await site.count("snapshots/") == keys + 1
    await store_snapshot(bank)
    assert await (await site.open()).read(Bank.balance, "a" * 200) == 1


@on_site
async def test_a_failed_snapshot_is_reported_until_one_succeeds(site: Site) -> None:
    allow_entries(site, 1)
    site.intercept_once(MachineLog, "write_snapshot", raising(quorate.StoreFull("full")))
    await deposit(await site.open(Bank, site.client))
    await asyncio.sleep(0.3)
    assert [problem.reason for problem in site.client.health().problems] == ["store_full"]
    await asyncio.sleep(5)
    assert site.client.health().ok
    assert await covered_entries(site) == 4


@on_site
async def test_a_call_that_a_full_store_rejects_compacts_the_log_and_is_retried(site: Site) -> None:
    bank = await site.open()
    await deposit(bank)
    site.intercept_once(MachineLog, "append", raising(quorate.StoreFull("full")))
    assert await deposit(bank) == 2
    assert await covered_entries(site) == 2


@on_site
async def test_a_snapshot_that_does_not_fit_is_not_written_again_for_each_call(site: Site) -> None:
    async def reject_commands(*args: Any) -> bool:
        if args[3].commands:
            raise quorate.StoreFull("full")
        return await append(*args)

    bank, append = await site.open(), MachineLog.append
    await deposit(bank)
    site.patch(MachineLog, "append", reject_commands)
    site.intercept_once(MachineLog, "write_snapshot", raising(quorate.StoreFull("full")))
    for _ in range(2):
        with pytest.raises(quorate.StoreFull):
            await deposit(bank)
    assert await site.count("log/entries/") == 3  # a call, a checkpoint and its failure


@on_site
async def test_a_snapshot_is_stored_after_the_id_of_the_store_has_changed(site: Site) -> None:
    allow_entries(site, 1)
    await deposit(await site.open())
    await change_store_id(site)
    await asyncio.sleep(5)
    assert await covered_entries(site) == 2


@on_site
async def test_closing_finishes_a_due_snapshot_but_does_not_wait_for_the_store(site: Site) -> None:
    allow_entries(site, 1)
    bank = await site.open()
    await deposit(bank)
    await bank.close()
    assert await covered_entries(site) == 2
    await deposit(bank := await site.open())
    site.world.host("n1").restart_s = None
    site.world.host("n1").crash()
    await asyncio.sleep(0.5)
    began_at = site.world.now
    await bank.close()
    assert site.world.now - began_at < 1


@on_site
async def test_during_a_snapshot_of_an_object_all_copies_serve_and_only_one_encodes(
    site: Site,
) -> None:
    encoders, snapshot = [], Document.snapshot
    reader, writer = await site.open(), await site.open()
    site.patch(Document, "snapshot", lambda self: encoders.append(self) or snapshot(self))
    site.intercept_once(MachineLog, "write_snapshot", delayed(1))
    await deposit(writer)
    storing = asyncio.create_task(store_snapshot(writer))
    await asyncio.sleep(0.1)
    assert [await deposit(writer), await reader.read(balance)] == [2, 2]
    assert not storing.done()
    await storing
    assert encoders == [copy_of(writer).document]
    assert await (await site.open()).read(balance) == 2


def test_the_log_of_a_busy_object_may_grow_longer() -> None:
    sizes = [snapshotter.allowed_log_bytes(0, is_busy=is_busy) for is_busy in (False, True)]
    assert sizes == [snapshotter.LOG_BYTES_MIN, snapshotter.BUSY_LOG_BYTES_MIN]


async def make_room(bank: Any) -> bool:
    copy = copy_of(bank)
    return await copy._snapshotter.make_room(copy.follower.waiters.clock() + 10)


async def begin_slow_snapshot(site: Site, seconds: float) -> asyncio.Task[None]:
    """Let another process make a call and add a checkpoint, whose snapshot takes this long."""
    await deposit(other := await site.open())
    site.intercept_once(MachineLog, "write_snapshot", delayed(seconds))
    storing = asyncio.create_task(store_snapshot(other, ends_segment=False))
    await asyncio.sleep(0.1)
    return storing


@on_site
async def test_no_room_can_be_made_in_an_object_without_a_log(site: Site) -> None:
    async with site.client.replicated("bank", Bank) as absent:
        assert not await make_room(absent)
    assert not await make_room(await site.open())
    assert await site.count("log/entries/") == 0


@on_site
async def test_making_room_waits_for_a_live_writer_and_replaces_a_dead_one(site: Site) -> None:
    bank = await site.open()
    for seconds, covered, entries in ((1, 2, 2), (20, 5, 0)):
        storing = await begin_slow_snapshot(site, seconds)
        assert await make_room(bank)
        assert (await covered_entries(site), await site.count("log/entries/")) == (covered, entries)
        await storing


@on_site
async def test_making_room_waits_for_a_writer_whose_checkpoint_came_first(site: Site) -> None:
    async def overtake(append: Any) -> bool:
        tasks.append(await begin_slow_snapshot(site, 1))
        return await append()

    tasks: list[asyncio.Task[None]] = []
    await deposit(bank := await site.open())
    site.intercept_once(MachineLog, "append", overtake)
    assert await asyncio.wait_for(make_room(bank), 3)
    await tasks[0]
    assert await covered_entries(site) == 3


@on_site
async def test_a_new_writer_neither_replaces_nor_fails_the_snapshot_of_another(site: Site) -> None:
    own = copy_of(await site.open())._snapshotter
    await own._report_full_store("replaced")
    storing = await begin_slow_snapshot(site, 1)
    site.patch(own, "_is_due", lambda: True)
    await own.store_if_due()
    await own._report_full_store("replaced")
    await storing
    assert await site.count("log/entries/") == await covered_entries(site) == 2


@on_site
async def test_a_writer_waits_until_its_copy_has_seen_the_snapshot(site: Site) -> None:
    async def advance_late(change: Any) -> None:
        await asyncio.sleep(0.5)
        await type(follower)._advance(follower, change)

    follower = copy_of(bank := await site.open()).follower
    site.patch(follower, "_advance", advance_late)
    await store_snapshot(bank)
    assert follower.manifest.position.entries == 1


@on_site
async def test_no_snapshot_is_written_to_another_store_that_lacks_the_object(site: Site) -> None:
    async def lose_object(append: Any) -> bool:
        is_added = await append()
        await asyncio.sleep(0.1)
        async with without_watch(site, bank):
            await site.log.delete()
            await change_store_id(site)
        return is_added

    bank = await site.open()
    site.intercept_once(MachineLog, "append", lose_object)
    await store_snapshot(bank)
    assert await site.count() == 0


async def make_calls(bank: Any, interval_s: float = 0) -> None:
    for _ in range(12):
        await deposit(bank)
        await asyncio.sleep(interval_s)


@on_site
async def test_the_log_of_an_open_object_is_trimmed_once_it_is_quiet(site: Site) -> None:
    await make_calls(await site.open(), snapshotter.QUIET_S / 2)
    assert await covered_entries(site) == 0
    await asyncio.sleep(3 * snapshotter.QUIET_S)
    assert await site.count("log/entries/") == 0


@on_site
async def test_closing_trims_the_log_but_not_for_each_short_program(site: Site) -> None:
    for delay_s, entries in ((0, 0), (0, 12), (snapshotter.QUIET_S, 0)):
        await asyncio.sleep(delay_s)
        async with site.client.replicated("bank", Bank) as bank:
            await make_calls(bank)
        assert await site.count("log/entries/") == entries


@on_site
async def test_trimming_deletes_entries_that_a_snapshot_has_only_covered(site: Site) -> None:
    await make_calls(bank := await site.open())
    await store_snapshot(bank, ends_segment=False)
    await bank.close()
    assert await site.count("log/entries/") == 0


@on_site
async def test_a_failed_trim_is_repeated_only_after_another_entry(site: Site) -> None:
    await make_calls(bank := await site.open())
    site.intercept_once(MachineLog, "append", raising(quorate.PermissionDenied("denied")))
    for entries in (12, 0):
        await asyncio.sleep(5 * snapshotter.QUIET_S)
        assert await site.count("log/entries/") == entries
        await deposit(bank)


@on_site
async def test_a_wrong_estimate_of_the_size_causes_no_snapshots(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "\N{GRINNING FACE}" * 50_000, 1)  # four bytes count as one
    await store_snapshot(bank)
    covered = await covered_entries(site)
    await make_calls(bank, 1)
    await bank.close()
    assert await covered_entries(site) == covered


@on_site
async def test_a_copy_that_has_missed_a_commit_stops_at_the_next_snapshot(site: Site) -> None:
    writer, other = await site.open(), await site.open()
    await deposit(writer)
    await other.read(balance)
    with mock.patch.object(copy_of(other).document, "_may_commit", return_value=False):
        await deposit(writer)
        assert await other.read(balance) == 1
    await writer.call(Bank.deposit, "b", 1)
    await store_snapshot(writer)
    await asyncio.sleep(0.1)
    with pytest.raises(quorate.Diverged):
        await other.read(balance)


@on_site
async def test_a_manifest_of_another_format_stops_open_and_new_copies(site: Site) -> None:
    bank = await site.open()
    manifest = msgspec.structs.asdict(await site.manifest()) | {"format": 77}
    await site.client.put(site.log.watched + b"manifest", msgspec.msgpack.encode(manifest))
    await asyncio.sleep(0.1)
    for attempt in (bank.read(balance), site.open()):
        with pytest.raises(quorate.IncompatibleVersion, match="77"):
            await attempt


@on_site
async def test_a_writer_that_has_not_created_its_object_can_be_closed(site: Site) -> None:
    async with site.client.replicated("bank", Bank) as bank:
        with pytest.raises(TypeError):
            await bank.call(Bank.deposit, "a", "one")
    assert await site.count() == 0


@on_site
async def test_trimming_does_not_replace_the_snapshot_of_another_writer(site: Site) -> None:
    await make_calls(bank := await site.open())
    storing = await begin_slow_snapshot(site, 1)
    await bank.close()
    assert await covered_entries(site) == 0
    await storing


@on_site
async def test_a_trim_that_is_due_during_an_outage_waits_for_its_end(site: Site) -> None:
    site.patch(snapshotter, "QUIET_S", 0.5)
    await make_calls(await site.open())
    for is_connected, entries in ((False, 12), (True, 0)):
        site.patch(type(site.log.core), "is_connected", is_connected)
        await asyncio.sleep(2)
        assert await site.count("log/entries/") == entries


@on_site
async def test_a_due_snapshot_begins_only_after_a_delay(site: Site) -> None:
    allow_entries(site, 1)
    site.patch(snapshotter, "START_DELAY_S", 1)
    await deposit(await site.open())
    for delay_s, covered in ((0.4, 0), (1, 2)):
        await asyncio.sleep(delay_s)
        assert await covered_entries(site) == covered


@on_site
async def test_an_outdated_size_causes_no_snapshot_of_an_empty_log(site: Site) -> None:
    copy = copy_of(await site.open())
    copy.follower.size_at_snapshot = 1000
    assert not await copy.compact()


@on_site
async def test_a_copy_that_has_stopped_sends_no_checkpoint(site: Site) -> None:
    bank = await site.open()
    copy_of(bank).follower.stop(quorate.Diverged("stopped"))
    with pytest.raises(quorate.Diverged):
        await store_snapshot(bank)
    assert await site.count("log/entries/") == 0


@on_site
async def test_a_snapshot_without_room_is_retried_with_a_backoff(site: Site) -> None:
    """Without the backoff, the writer would ask the store for its room ten times per second."""
    allow_entries(site, 1)
    room = mock.Mock(return_value=contextlib.nullcontext(False))
    site.patch(snapshotter, "room_for_snapshot", room)
    counter = await site.open_machine(Counter())
    for _ in range(2):
        await counter.submit(b"1")
    await asyncio.sleep(4)
    assert (await covered_entries(site), 0 < room.call_count < 10) == (0, True)
    room.return_value = contextlib.nullcontext(True)
    await asyncio.sleep(31)
    assert await covered_entries(site) > 0


@on_site
async def test_a_writer_that_has_waited_for_room_leaves_the_snapshot_to_another(site: Site) -> None:
    """During the wait, the other process finishes a snapshot, or only begins one."""
    bank, other = await site.open(), await site.open()

    @contextlib.asynccontextmanager
    async def room_after_a_second(*_: Any) -> AsyncIterator[bool]:
        await asyncio.sleep(1)
        yield True

    site.patch(snapshotter, "room_for_snapshot", room_after_a_second)
    for writing_s in 0, 1.5:
        await deposit(bank)
        site.intercept_once(MachineLog, "write_snapshot", delayed(writing_s))
        waiting = asyncio.create_task(copy_of(bank).compact())
        await asyncio.sleep(0.1)
        await other.read(balance)
        with spy(snapshotter.Snapshotter, "_store") as store:
            await store_snapshot(other)
            assert (await waiting, store.call_count) == (True, 1)
