"""A copy that misses changes, meets another store, or is slow, still shows the log's state."""

import asyncio
import contextlib
import time
from typing import Any

import msgspec
import pytest
from msgspec import msgpack

import quorate
from quorate import IncompatibleVersion, Unavailable, WritesLost
from quorate.recipes.keys.prefix_snapshot import snapshot
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, Request, UpdateTable
from quorate.recipes.objects.offline.journal import CallJournal
from quorate.recipes.state_machines import appender
from quorate.recipes.state_machines.follower import SLICE_S, MachineFollower, SavedLog
from quorate.recipes.state_machines.log import MachineEntry, MachineLog, new_id
from quorate.store.api.items import Change
from quorate.store.api.messages import Changes
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import (
    back_up,
    balance,
    change_store_id,
    delayed,
    deposit,
    deposit_and_snapshot,
    losing_writes,
    offline,
    raising,
    restore,
    store_snapshot,
    with_directory,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site


async def listing(site: Site) -> Change:
    return await snapshot(site.log.core, site.log.watched, None)


# Reading the whole log again.


@on_site
async def test_calls_and_reads_do_not_list_the_log_and_leave_no_waiters(site: Site) -> None:
    bank = await site.open()
    site.patch(MachineFollower, "_adopt", None)
    for count in range(1, 4):
        assert await deposit(bank) == await bank.read(balance) == count
    assert len(copy_of(bank).follower.waiters._conditions) == 1  # the snapshotter


@on_site
async def test_a_copy_that_is_segments_ahead_of_the_snapshot_keeps_its_state(site: Site) -> None:
    site.patch(appender, "SEGMENT_ENTRIES_MAX", 1)
    bank, other = await site.open(), await site.open()
    for _ in range(3):
        await deposit(bank)
    async with without_watch(site, bank):
        await deposit(other)
    assert await bank.read(balance) == 4


@on_site
async def test_a_listing_during_a_snapshot_is_no_divergence(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(MachineLog, "write_snapshot", delayed(1))
    closing = asyncio.create_task(deposit_and_snapshot(site, 1))
    await asyncio.sleep(0.5)
    copy_of(bank).follower.resynchronize()
    await closing
    assert await bank.read(balance) == 1


@on_site
async def test_a_read_is_not_satisfied_by_a_listing_from_before_its_start(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(MachineFollower, "_adopt", delayed(1))
    copy_of(bank).follower.resynchronize()
    await asyncio.sleep(0.1)
    await deposit(await site.open())
    site.intercept_once(MachineFollower, "_advance", delayed(0.5))
    assert await bank.read(balance) == 1


@on_site
async def test_a_listing_from_a_replica_that_lags_is_not_adopted(site: Site) -> None:
    async def respond_with_stale(_first_listing: Any) -> Change:
        return stale

    bank = await site.open()
    stale = await listing(site)
    await deposit(bank)
    events = [(key, item[1:], item.mod_revision, None) for key, item, _ in stale.events]
    copy_of(bank).follower._watch.take(
        Changes(0, stale.revision, True, events, False, stale.store_id)
    )
    await asyncio.sleep(0.01)
    assert await bank.read_local(balance) == 1
    await asyncio.sleep(0.5)
    site.intercept_once(MachineLog, "first_change", respond_with_stale)
    with pytest.raises(Unavailable, match="lags"):
        await site.open()


@on_site
async def test_a_denied_watch_stops_a_copy_until_it_works_but_an_outage_does_not(
    site: Site,
) -> None:
    bank = await site.open(Bank, site.client)
    follower = copy_of(bank).follower
    follower._watch.fail(Unavailable("no leader"))
    await asyncio.sleep(0.01)
    assert await bank.read_local(balance) == 0
    await asyncio.sleep(0.5)
    follower._watch.fail(quorate.PermissionDenied("denied"))
    await asyncio.sleep(0.01)
    with pytest.raises(quorate.PermissionDenied):
        await bank.read_local(balance)
    await asyncio.sleep(3)
    assert await bank.read_local(balance) == 0
    assert site.client.health().ok


@on_site
async def test_a_read_that_waits_for_an_entry_does_not_list_the_log(site: Site) -> None:
    bank, other = await site.open(), await site.open()
    await deposit(other)
    await bank.read(balance)
    follower = copy_of(bank).follower
    listings = follower.listings

    async def advance_late(changes: list[Change]) -> None:
        await asyncio.sleep(1)
        await MachineFollower._advance(follower, changes)

    site.patch(follower, "_advance", advance_late)
    await deposit(other)
    assert await bank.read(balance) == 2
    await asyncio.sleep(1)
    assert follower.listings == listings


@on_site
async def test_a_copy_of_an_absent_object_ignores_a_log_without_a_head(site: Site) -> None:
    await deposit(await site.open())
    *others, head = sorted(
        await back_up(site), key=lambda it: (it.key == site.log.head_key, it.create_revision)
    )
    await site.client.delete_object("bank")
    async with site.client.replicated("bank", Bank) as bank:
        follower = copy_of(bank).follower
        for item in others:
            await site.client.put(item.key, item.value)
        await asyncio.sleep(0.1)
        assert await bank.read(balance) == 0
        await asyncio.sleep(0.1)
        assert follower.listings == 1
        follower.resynchronize()
        await asyncio.sleep(0.1)
        assert await bank.read_local(balance) == 0
        await site.client.put(head.key, head.value)
        assert await bank.read(balance) == 1


@on_site
async def test_a_copy_compares_its_state_with_a_snapshot_that_its_watch_has_missed(
    site: Site,
) -> None:
    writer, odd = await site.open_machine(Counter()), await site.open_machine(machine := Counter())
    machine.total = 100
    site.intercept_once(MachineLog, "write_snapshot", delayed(1))
    storing = asyncio.create_task(store_snapshot(writer))
    await asyncio.sleep(0.5)
    async with without_watch(site, odd):
        await storing
    with pytest.raises(quorate.Diverged, match="differs"):
        await odd.read_local(repr)


@on_site
async def test_the_entry_of_another_process_does_not_settle_one_in_flight(site: Site) -> None:
    slow, other = await site.open_machine(Counter()), await site.open_machine(Counter())
    site.intercept_once(copy_of(slow).log, "append", delayed(0.1))
    assert await asyncio.gather(slow.submit(b"1"), other.submit(b"10")) == [b"11", b"10"]


# Another store.


@on_site
async def test_a_read_after_a_restore_does_not_compare_the_revisions_of_two_stores(
    site: Site,
) -> None:
    bank = await site.open()
    backup = await back_up(site)
    await deposit(bank)
    async with without_watch(site, bank):
        await restore(site, backup)
        copy_of(bank).follower.revision = 1 << 60  # the old store had come much further
        read = asyncio.create_task(bank.read(balance))
        await asyncio.sleep(0.1)
    with pytest.raises(WritesLost):
        await read
    assert await bank.read(balance) == 0


@on_site
async def test_a_response_from_the_previous_store_does_not_block_a_copy(site: Site) -> None:
    async def respond_as_previous_store(read_head: Any) -> tuple[int, int]:
        store_id, _ = await read_head()
        return store_id - 1, 1 << 60

    site.intercept_once(MachineLog, "read_head", respond_as_previous_store)
    bank = await site.open()
    site.intercept_once(MachineLog, "read_head", respond_as_previous_store)
    assert await bank.read(balance) == 0


@on_site
async def test_reads_notice_a_new_store_id_without_any_write(site: Site) -> None:
    bank = await site.open()
    await change_store_id(site)
    site.intercept_once(MachineFollower, "_adopt", delayed(1))
    first = asyncio.create_task(bank.read(balance))
    await asyncio.sleep(0.5)
    assert await bank.read(balance) == await first == 0


@on_site
async def test_a_later_snapshot_in_another_store_may_lack_a_copys_calls(site: Site) -> None:
    bank = await site.open()
    backup = await back_up(site)
    await deposit(bank)
    async with without_watch(site, bank):
        await restore(site, backup)
        await deposit_and_snapshot(site, 10)
    with pytest.raises(WritesLost):
        await bank.read_local(balance)
    assert await bank.read_local(balance) == 10


@on_site
async def test_another_store_without_the_object_has_lost_its_calls(site: Site) -> None:
    bank = await site.open()
    await deposit(bank)
    async with without_watch(site, bank):
        await site.log.delete()
        await change_store_id(site)
    with pytest.raises(WritesLost):
        await bank.read_local(balance)
    assert await bank.read_local(balance) == 0


@on_site
async def test_another_history_of_the_same_length_in_the_same_store_is_a_loss(site: Site) -> None:
    bank = await site.open()
    backup = await back_up(site)
    for _ in range(2):
        await deposit(bank)
    async with without_watch(site, bank):
        await site.log.delete()
        await site.log.restore(backup)
        await deposit_and_snapshot(site, 10)
    with pytest.raises(WritesLost):
        await bank.read_local(balance)
    assert await bank.read_local(balance) == 10


# Deletion.


@on_site
async def test_a_copy_notices_a_deletion_that_its_watch_has_missed(site: Site) -> None:
    async def replace() -> None:
        await site.log.delete()
        await site.open()

    for delete, keys in ((site.log.delete, 0), (replace, 5)):
        bank = await site.open()
        async with without_watch(site, bank):
            await delete()
            read = asyncio.create_task(bank.read(balance))
            await asyncio.sleep(0.1)
        with pytest.raises(quorate.ObjectDeleted, match="deleted"):
            await read
        assert await site.count() == keys
    bank = await site.open()
    async with without_watch(site, bank):
        await site.client.delete("quorate/objects/bank/log/manifest")
    with pytest.raises(IncompatibleVersion, match="deleted"):
        await bank.read(balance)


@on_site
async def test_the_deletion_of_a_head_that_a_copy_has_not_adopted_does_not_stop_it(
    site: Site,
) -> None:
    await site.open()
    with site.log.core.watching(site.log.head_key, site.log.head_key + b"\0") as watch:
        await watch.next()
        await site.log.delete()
        deletion = await watch.next()
    assert MachineFollower(site.log, Document(), None)._parse([deletion]) == (None, None, [])


# The user's code.


@on_site
async def test_a_copy_that_is_interrupted_serves_nothing(site: Site) -> None:
    for error in (MemoryError(), SystemExit()):
        follower = MachineFollower(site.log, Document(), None)
        site.intercept_once(MachineFollower, "_follow", raising(error))
        with pytest.raises(SystemExit) if type(error) is SystemExit else contextlib.nullcontext():
            await follower.run()
        with pytest.raises(quorate.Diverged, match=type(error).__name__):
            follower.check()


@on_site
async def test_the_event_loop_runs_between_the_slow_commands_of_one_entry(site: Site) -> None:
    def work() -> None:
        events.append("command")
        asyncio.get_running_loop().call_soon(events.append, "loop")
        time.sleep(2 * SLICE_S)

    events: list[str] = []
    counter = await site.open_machine(Counter())
    await asyncio.gather(*(counter.submit(b"1") for _ in range(3)))
    site.patch(Counter, "apply", lambda *_: work())
    await site.open_machine(Counter())
    assert events == ["command", "loop"] * 3


@on_site
async def test_a_command_that_hangs_is_a_problem_of_health(site: Site) -> None:
    def hang() -> None:
        time.sleep(11)
        problems.extend(site.client.health().problems)  # as another thread would

    problems: list[quorate.HealthProblem] = []
    await (await site.open_machine(Counter())).submit(b"1")
    site.patch(Counter, "apply", lambda *_: hang())
    await site.open_machine(Counter(), site.client)
    assert [problem.reason for problem in problems] == ["stalled"]
    assert site.client.health().ok


@on_site
async def test_each_command_is_watched_for_a_stall_but_no_snapshot_or_idle_time(site: Site) -> None:
    class Slow(Counter):
        def apply(self, command: bytes) -> bytes:
            take_long()
            return super().apply(command)

    def take_long() -> None:
        time.sleep(11)
        is_stalled.append("stalled" in [it.reason for it in site.client.health().problems])

    async def slow_checkpoint(begin_checkpoint: Any) -> None:
        take_long()
        await begin_checkpoint()

    is_stalled: list[bool] = []
    counter = await site.open_machine(Slow(), site.client)
    await counter.submit(b"1")
    site.intercept_once(MachineFollower, "_begin_checkpoint", slow_checkpoint)
    await store_snapshot(counter)
    await counter.read(repr)
    take_long()
    assert is_stalled == [True, False, False]


@on_site
async def test_a_command_waits_for_a_slow_snapshot_and_is_applied_once(
    site: Site,
) -> None:
    class Large(Counter):
        def snapshot(self) -> bytes:
            time.sleep(3 * site.log.timeout * self.total)
            return super().snapshot()

    counter, other = await site.open_machine(Large()), await site.open_machine(Counter())
    await counter.submit(b"1")
    await store_snapshot(other)
    await asyncio.sleep(0.1)
    call = asyncio.create_task(counter.submit(b"1"))
    read = asyncio.create_task(counter.read_local(lambda state: state.total))
    await asyncio.sleep(2 * site.log.timeout)
    assert not read.done()
    assert (await read, await call) == (1, b"2")


# Checkpoints.


@on_site
async def test_a_snapshot_empties_only_the_large_entries_of_its_own_segment(site: Site) -> None:
    async def sizes() -> list[int]:
        entries = site.log.parse(await site.log.read_items(site.log.watched)).entries
        return [len(entry.value) // 1000 if entry.value else -1 for entry in entries]

    counter, large = await site.open_machine(Counter()), b"1".zfill(1000)
    await counter.submit(large)
    await asyncio.sleep(appender.SEGMENT_S)
    site.patch(appender, "SEGMENT_ENTRIES", 1)
    await counter.submit(b"1")  # ends the segment
    site.patch(appender, "SEGMENT_ENTRIES", 1000)
    for command in (large, b"1"):
        await counter.submit(command)
    await store_snapshot(counter, ends_segment=False)
    assert await sizes() == [-1, 0, 0]
    assert not copy_of(counter).follower._large_entries


@on_site
async def test_a_snapshot_does_not_write_the_keys_of_large_entries_that_were_lost(
    site: Site,
) -> None:
    counter = await site.open_machine(Counter())
    async with losing_writes(site, counter):
        await counter.submit(b"1".zfill(1000))
    await store_snapshot(counter, ends_segment=False)
    assert await site.count("log/entries/") == 1


@on_site
async def test_only_an_empty_entry_marks_a_checkpoint_and_each_attempt_is_counted(
    site: Site,
) -> None:
    async def append(entry: MachineEntry) -> Any:
        segment = follower.position.segment
        await site.log.append(
            segment, new_id(), entry, follower.origin, 1, seen_revision=follower.revision
        )
        await counter.read(repr)
        checkpoint = follower.checkpoint
        return checkpoint and (checkpoint.attempt, checkpoint.did_not_fit)

    follower = copy_of(counter := await site.open_machine(Counter())).follower
    assert await append(MachineEntry(0, 0, [])) is None
    assert await append(MachineEntry(0, 0, [], is_checkpoint=True)) == (1, False)
    assert await append(MachineEntry(0, 0, [b"1"])) == (1, False)
    assert await append(MachineEntry(0, 0, [])) == (1, True)
    assert await append(MachineEntry(0, 0, [], is_checkpoint=True)) == (2, False)


@on_site
async def test_the_digest_at_a_checkpoint_is_not_compared_with_an_earlier_snapshot(
    site: Site,
) -> None:
    writer, reader = await site.open_machine(Counter()), await site.open_machine(Counter())
    await writer.submit(b"1")
    site.intercept_once(MachineLog, "write_snapshot", delayed(1))
    storing = asyncio.create_task(store_snapshot(writer))
    await asyncio.sleep(0.5)
    copy_of(reader).follower.resynchronize()
    await storing
    assert await reader.read(lambda state: state.total) == 1
    assert copy_of(writer).follower.checkpoint is None


# Snapshots that overtake a copy.


@on_site
async def test_a_copy_loads_a_snapshot_that_is_newer_than_its_listing(site: Site) -> None:
    async def overtake(read_snapshot: Any) -> Any:
        for _ in range(2):
            await deposit(writer)
            await store_snapshot(writer)
        await deposit(writer)
        return await read_snapshot()

    writer = await site.open()
    await deposit(writer)
    site.intercept_once(MachineLog, "read_snapshot", overtake)
    follower = copy_of(bank := await site.open()).follower
    latest = await site.manifest()
    assert await bank.read(balance) == 4
    assert (follower.listings, follower.manifest) == (1, latest)


@on_site
async def test_an_earlier_manifest_does_not_replace_a_later_one(site: Site) -> None:
    bank = await site.open()
    first = await site.manifest()
    await deposit_and_snapshot(site, 1)
    await bank.read(balance)
    copy_of(bank).follower._compare(first)
    assert copy_of(bank).follower.manifest == await site.manifest() != first


@on_site
async def test_a_copy_that_lags_reports_that_and_skips_to_a_snapshot(site: Site) -> None:
    class Slow(Counter):
        applied = 0

        def apply(self, command: bytes) -> bytes:
            self.applied += 1
            return super().apply(command)

    async def advance_slowly(changes: list[Change]) -> None:
        await asyncio.sleep(1)
        reasons.update(problem.reason for problem in site.client.health().problems)
        await MachineFollower._advance(follower, changes)

    reasons: set[str] = set()
    writer, slow = await site.open_machine(Counter()), await site.open_machine(Slow(), site.client)
    follower = copy_of(slow).follower
    site.patch(follower, "_advance", advance_slowly)
    site.intercept_once(MachineLog, "read_snapshot", delayed(1))
    for _ in range(20):
        await writer.submit(b"1")
    await store_snapshot(writer)
    while follower.machine.instance.total < 20:
        reasons.update(problem.reason for problem in site.client.health().problems)
        await asyncio.sleep(0.2)
        assert site.world.now < 15
    assert await slow.read(lambda state: (state.total, state.applied < 10)) == (20, True)
    assert reasons == {quorate.HealthReason.OBJECT_LAGGING}


@on_site
async def test_a_copy_that_lags_waits_for_its_own_entry(site: Site) -> None:
    async def advance_slowly(changes: list[Change]) -> None:
        await asyncio.sleep(0.5)
        await MachineFollower._advance(follower, changes)

    writer, slow = await site.open_machine(Counter()), await site.open_machine(Counter())
    follower = copy_of(slow).follower
    site.patch(follower, "_advance", advance_slowly)
    for _ in range(7):
        await writer.submit(b"1")
    call = asyncio.create_task(slow.submit(b"1"))
    await asyncio.sleep(0.1)
    await store_snapshot(writer)
    assert await call == b"8"


@on_site
async def test_a_snapshot_of_another_history_is_not_joined_with_the_listed_log(site: Site) -> None:
    """The snapshot has the id of the listed object, as it would after an import."""

    async def replace(read_snapshot: Any) -> Any:
        manifest, snapshot = await read_snapshot()
        position = manifest.position._replace(history=b"other")
        return msgspec.structs.replace(manifest, position=position), snapshot

    await deposit(await site.open())
    site.intercept_once(MachineLog, "read_snapshot", replace)
    with pytest.raises(Unavailable, match="do not belong together"):
        await site.open()


@on_site
async def test_a_copy_does_not_wait_for_the_entries_of_another_objects_snapshot(site: Site) -> None:
    """The listed log is empty. It is replaced by one whose snapshot covers a deposit of 1."""

    async def replace(read_snapshot: Any) -> Any:
        await site.log.delete()
        await site.log.restore(backup)
        return await read_snapshot()

    await deposit_and_snapshot(site, 1)
    backup = await back_up(site)
    await site.log.delete()
    await site.open()
    site.intercept_once(MachineLog, "read_snapshot", replace)
    assert await (await asyncio.wait_for(site.open(), 20)).read(balance) == 1


@on_site
async def test_a_copy_loads_although_a_snapshot_overtakes_each_listing(site: Site) -> None:
    async def overtake(log: MachineLog) -> Any:
        loads.append(await deposit(writer))
        await store_snapshot(writer)
        return await read_snapshot(log) if len(loads) < 3 else None

    writer, read_snapshot, loads = await site.open(), MachineLog.read_snapshot, []
    site.patch(MachineLog, "read_snapshot", overtake)
    assert await (await site.open()).read(balance) == 1


@on_site
async def test_a_new_listing_is_not_appended_to_the_one_that_a_copy_is_loading(site: Site) -> None:
    async def list_again(_next_change: Any) -> Change:
        return await listing(site)

    async def overtake(read_snapshot: Any) -> Any:
        await deposit(writer)
        await store_snapshot(writer, ends_segment=False)
        latest = await read_snapshot()
        site.intercept_once(MachineLog, "first_change", list_again)
        return latest

    writer = await site.open()
    await deposit(writer)
    site.intercept_once(MachineLog, "read_snapshot", overtake)
    assert await (await site.open()).read(balance) == 2


@on_site
async def test_closing_a_copy_ends_the_report_of_its_lag(site: Site) -> None:
    async def advance_slowly(changes: list[Change]) -> None:
        await asyncio.sleep(1.5)
        await MachineFollower._advance(follower, changes)

    writer = await site.open_machine(Counter())
    slow = await site.open_machine(Counter(), site.client)
    follower = copy_of(slow).follower
    site.patch(follower, "_advance", advance_slowly)
    site.patch(follower, "_adopt", lambda *_: asyncio.sleep(60))
    for _ in range(6):
        await writer.submit(b"1")
    await asyncio.sleep(6)
    assert [problem.reason for problem in site.client.health().problems] == ["object_lagging"]
    await slow.close()
    assert not site.client.health().problems


# The state in a directory.


@on_site
async def test_a_directory_forgets_the_calls_that_the_store_has_lost(site: Site) -> None:
    other = await site.open()
    backup = await back_up(site)
    await deposit(other)
    async with with_directory(site, site.client) as bank, without_watch(site, bank):
        await restore(site, backup)
    async with offline(site) as bank:
        assert await bank.read_local(balance) == 0


@on_site
async def test_a_directory_may_end_between_a_checkpoint_and_its_snapshot(site: Site) -> None:
    async with with_directory(site, site.client):
        site.intercept_once(MachineLog, "write_snapshot", delayed(1))
        closing = asyncio.create_task(deposit_and_snapshot(site, 1))
        await asyncio.sleep(0.5)
    await closing
    async with with_directory(site, site.client) as bank:
        assert await bank.read(balance) == 1


@on_site
async def test_a_directory_serves_its_saved_entries_and_only_its_own_object(site: Site) -> None:
    async with with_directory(site, site.client) as bank:
        await deposit(bank)
    async with offline(site) as bank:
        assert await bank.read_local(balance) == 1
    await site.log.delete()
    await deposit(await site.open(), 10)
    await change_store_id(site)
    async with with_directory(site, site.client) as bank:
        with pytest.raises(quorate.UsageError, match="this store does not have"):
            await bank.read(balance)
        assert copy_of(bank).document.item("balances", "a") == b"1"


@on_site
async def test_a_directory_saves_the_id_of_the_store_that_has_its_state(site: Site) -> None:
    await site.open()
    async with with_directory(site, site.client) as bank:
        store_id = copy_of(bank).follower.store_id
    async with offline(site) as bank:
        assert copy_of(bank).follower.store_id == store_id != 0


@on_site
async def test_a_saved_entry_that_fails_halfway_leaves_nothing_in_the_state(site: Site) -> None:
    def damaged_log(journal: CallJournal) -> SavedLog:
        saved = saved_log(journal)
        foreign = ObjectTransaction(1, {}, {"balances": UpdateTable({"b": b"9"})})
        entry = MachineEntry(0, 0, [msgpack.encode(Request(1, foreign)), b"damaged"])
        return saved._replace(entries=[saved.entries[0]._replace(value=msgpack.encode(entry))])

    async with with_directory(site, site.client) as bank:
        await deposit(bank)
    saved_log = CallJournal.saved_log
    site.patch(CallJournal, "saved_log", damaged_log)
    async with with_directory(site, site.client) as bank:
        assert await bank.read(lambda it: dict(it.balances)) == {"a": 1}


@on_site
async def test_a_directory_replaces_its_entries_with_a_snapshot_at_a_checkpoint(site: Site) -> None:
    async with with_directory(site, site.client) as bank:
        await deposit_and_snapshot(site, 1)
        await bank.read(balance)
        saved = copy_of(bank)._journal.saved_log()
    assert (saved.manifest.position.entries, saved.entries) == (2, [])


@on_site
async def test_the_backoff_grows_during_an_outage_and_starts_over_in_the_next(site: Site) -> None:
    """The copy must read the log again while the store is cut off. Each attempt fails after the
    client's timeout of 0.05 s, so the backoff, from 0.1 to 2 s, sets the number of requests."""
    bank = await site.open(client=site.new_client(timeout=0.05))
    for outage in (1, 2):
        site.world.partition(["app"], ["n1"])
        with spy(MachineLog, "read_head") as requests:
            copy_of(bank).follower.resynchronize()
            await asyncio.sleep(0.5)
            assert requests.call_count >= 2
            await asyncio.sleep(10)
            assert requests.call_count < 20  # the first delay alone would allow about 80
        site.world.heal()
        await deposit(await site.open())
        await asyncio.sleep(10)
        assert await bank.read_local(balance) == outage


@on_site
async def test_old_and_new_copies_know_the_size_of_the_state_at_the_snapshot(site: Site) -> None:
    await deposit(bank := await site.open())
    await store_snapshot(bank)
    size = copy_of(bank).document.size
    await bank.call(Bank.deposit, "b", 1)
    for handle in (bank, await site.open()):
        assert copy_of(handle).follower.size_at_snapshot == size


@on_site
async def test_a_read_waits_for_the_entries_of_a_store_with_lower_revisions(site: Site) -> None:
    bank = await site.open()
    async with without_watch(site, bank):
        await deposit(await site.open())
        await change_store_id(site)
        copy_of(bank).follower.revision += 1 << 60
        site.intercept_once(MachineFollower, "_apply", delayed(1))
    assert await bank.read(balance) == 1


@on_site
async def test_a_copy_that_loads_a_snapshot_forgets_its_checkpoint_and_segment(site: Site) -> None:
    follower = copy_of(bank := await site.open()).follower
    site.intercept_once(MachineLog, "write_snapshot", raising(quorate.Unavailable("no leader")))
    with pytest.raises(quorate.Unavailable):
        await store_snapshot(bank, ends_segment=False)
    assert None not in (follower.checkpoint, follower.segment_began_at)
    async with without_watch(site, bank):
        await deposit_and_snapshot(site, 1)
    assert (follower.checkpoint, follower.segment_began_at) == (None, None)


@on_site
async def test_the_transport_cannot_vouch_for_a_state_from_the_local_disk(site: Site) -> None:
    follower = copy_of(await site.open(client=site.client)).follower
    site.patch(site.log.core, "has_kept_writes", lambda _store_id: True)
    assert follower._is_continued_by(follower.store_id + 1)
    follower.listings = 0  # as when a directory has just been opened
    assert not follower._is_continued_by(follower.store_id + 1)
