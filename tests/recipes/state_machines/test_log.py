"""The keys of an object, when they are damaged or an operation on them is interrupted."""

import asyncio
from typing import Any
from unittest import mock

import pytest
from msgspec import msgpack

from quorate import IncompatibleVersion, OutcomeUnknown, Unavailable
from quorate.errors import BadMessage
from quorate.recipes.state_machines import appender, log
from quorate.recipes.state_machines.log import (
    VALUE_BYTES,
    LogOrigin,
    LogPosition,
    MachineEntry,
    MachineLog,
    Manifest,
    ObjectKind,
    StoredEntry,
    decode_entry,
)
from quorate.store.api.items import Item
from quorate.store.api.key_layout import IMPORT_MARKER_PATH
from quorate.store.api.messages import Put, Reserve
from quorate.store.state import transaction
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import (
    back_up,
    balance,
    deposit,
    deposit_and_snapshot,
    raising,
    store_snapshot,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site

PREFIX = "quorate/objects/bank/"


@on_site
async def test_damaged_keys_are_an_error_and_never_a_state(site: Site) -> None:
    for key, message in {
        "log/manifest": "Manifest",
        "log/other": "log/other",
        "snapshots/0000000000000000/00000000": "backup",
    }.items():
        await (await site.open()).close()
        await site.client.put(PREFIX + key, "damaged")
        with pytest.raises(IncompatibleVersion, match=message):
            await site.open()
        await site.log.delete()


@on_site
async def test_a_snapshot_that_disappears_while_it_is_loaded_is_no_damage(site: Site) -> None:
    async def replace_first(read_snapshot: Any) -> Any:
        await deposit_and_snapshot(site, 1)
        return await read_snapshot()

    async def delete_first(read_snapshot: Any) -> Any:
        await site.log.delete()
        return await read_snapshot()

    await site.open()
    site.intercept_once(MachineLog, "read_snapshot", replace_first)
    assert await (await site.open()).read_local(balance) == 1
    site.intercept_once(MachineLog, "read_snapshot", delete_first)
    assert await (await site.open()).read_local(balance) == 0


@on_site
async def test_entries_that_a_writer_has_left_behind_are_not_applied_again(site: Site) -> None:
    await site.open()
    site.intercept_once(MachineLog, "_delete_segments", lambda _delete: asyncio.sleep(0))
    await deposit_and_snapshot(site, 1)
    assert await site.count("log/entries/") == 2
    assert await (await site.open()).read(balance) == 1
    assert await site.state() == {"balances": {"a": 1}}


@on_site
async def test_a_deletion_repeats_a_step_whose_outcome_is_unknown(site: Site) -> None:
    await deposit(await site.open())
    site.intercept_once(MachineLog, "_delete_segments", raising(OutcomeUnknown("no response")))
    assert await site.log.delete()
    assert await site.count() == 0


@on_site
async def test_a_deletion_warns_if_it_leaves_keys_behind(site: Site) -> None:
    site.patch(log, "logger", logger := mock.Mock())
    for error, attempts in (
        (OutcomeUnknown("lost"), log.DELETION_ATTEMPTS),
        (Unavailable("down"), 1),
    ):
        site.patch(site.log, "finish_deletion", finish := mock.AsyncMock(side_effect=error))
        assert not await site.log.delete()
        assert finish.await_count == attempts
        logger.warning.assert_called_once_with(mock.ANY, site.log, error)
        logger.reset_mock()


@on_site
async def test_a_deletion_that_was_interrupted_is_finished_and_never_restored(site: Site) -> None:
    await deposit(await site.open())
    whole = await back_up(site)
    await site.client.delete(site.log.head_key)
    headless = await back_up(site)
    assert await site.log.restore(whole)
    assert await (await site.open()).read(balance) == 1
    await site.client.delete(site.log.head_key)
    assert await (await site.open()).read(balance) == 0
    await site.log.delete()
    assert await site.log.restore(headless)
    assert await site.count() == 0


@on_site
async def test_a_restore_fails_if_a_program_creates_the_object_halfway(site: Site) -> None:
    async def write_and_open(*args: Any) -> bool:
        succeeded = await write_if(*args)
        if await site.manifest():
            site.patch(site.log, "_write_if", write_if)
            await site.open()
        return succeeded

    await deposit(await site.open())
    backup = await back_up(site)
    await site.log.delete()
    write_if = site.log._write_if
    site.patch(site.log, "_write_if", write_and_open)
    assert not await site.log.restore(backup)
    assert await (await site.open()).read(balance) == 0


@on_site
async def test_a_restore_fails_if_a_program_has_deleted_its_entries(site: Site) -> None:
    async def pause_before_the_last_step(delete_segments: Any) -> None:
        await delete_segments()
        await asyncio.sleep(1)

    async def open_and_write(*args: Any, **options: Any) -> bool:
        if args[1].key == site.log.head_key:
            site.intercept_once(MachineLog, "_delete_segments", pause_before_the_last_step)
            opening.append(asyncio.create_task(site.open()))
            await asyncio.sleep(0.5)
        return await write_if(*args, **options)

    await deposit(await site.open())
    backup = await back_up(site)
    await site.log.delete()
    write_if, opening = site.log._write_if, []
    site.patch(site.log, "_write_if", open_and_write)
    is_restored = await site.log.restore(backup)
    assert (is_restored, await (await opening[0]).read(balance)) == (False, 0)


@on_site
async def test_a_log_with_more_keys_than_one_command_may_delete_is_deleted(site: Site) -> None:
    site.patch(appender, "SEGMENT_ENTRIES_MAX", 2)
    bank = await site.open()
    for _ in range(12):
        await deposit(bank)
    site.patch(transaction, "KEYS_MAX", 10)
    assert await site.log.delete()
    assert await site.count() == 0


@on_site
async def test_a_log_that_lacks_an_entry_is_an_error(site: Site) -> None:
    counter = await site.open_machine(Counter())
    await counter.submit(b"1")
    (first,) = await site.client.range(prefix=PREFIX + "log/entries/")
    await counter.submit(b"2")
    await site.client.delete(first.key)
    with pytest.raises(IncompatibleVersion, match="deleted from its log"):
        await site.open_machine(Counter())


@on_site
async def test_a_snapshot_empties_the_large_entries_of_an_open_segment(site: Site) -> None:
    async def keep(append: Any) -> bool:
        originals.append(append)
        return await append()

    originals: list[Any] = []
    counter, reader = await site.open_machine(Counter()), await site.open_machine(Counter())
    site.intercept_once(MachineLog, "append", keep)
    await counter.submit(b"1".zfill(1000))
    await store_snapshot(counter, ends_segment=False)
    await counter.submit(b"2".zfill(1000))
    entries = site.log.parse(await site.log.read_items(site.log.watched)).entries
    assert [len(entry.value) // 1000 if entry.value else None for entry in entries] == [None, 0, 1]
    assert not await originals[0]()
    for copy in (reader, await site.open_machine(Counter())):
        assert await copy.read(lambda state: state.total) == 3


def test_an_entry_of_another_segment_does_not_follow_a_position() -> None:
    stored = StoredEntry(1, "id", msgpack.encode(MachineEntry(0, 0, [b"1"])))
    with pytest.raises(BadMessage, match="deleted from its log"):
        decode_entry(stored, LogPosition.first())


def test_only_an_entry_without_commands_and_checkpoint_reports_a_full_store() -> None:
    entries = (
        MachineEntry(0, 0, []),
        MachineEntry(0, 0, [b"1"]),
        MachineEntry(0, 0, [], is_checkpoint=True),
    )
    assert [entry.reports_full_store for entry in entries] == [True, False, False]


@on_site
async def test_a_snapshot_has_no_empty_part_and_a_replaced_writer_stops_at_once(
    site: Site,
) -> None:
    counter = await site.open_machine(Counter())
    await counter.submit(b"1234")
    site.patch(log, "VALUE_BYTES", 2)
    await store_snapshot(counter)
    assert await site.count("snapshots/0") == 2
    chunks, origin = iter([b"12"] * 50), copy_of(counter).follower.origin
    await site.log.write_snapshot("replaced", await site.manifest(), chunks, [], origin)
    assert len(list(chunks)) == 46  # it has looked at four parts
    assert await site.count("snapshots/0") == 2


@on_site
async def test_an_import_is_marked_with_a_deletion_that_the_store_audits(site: Site) -> None:
    marker = site.log.prefix + IMPORT_MARKER_PATH
    await site.client.put(marker, "")
    await site.log.mark_imported()
    assert await site.count() == 0


@on_site
async def test_a_snapshot_is_read_without_the_parts_of_an_unfinished_one(site: Site) -> None:
    await deposit(await site.open())
    await site.client.put(PREFIX + "snapshots/0000000000000002/00000000", "unfinished")
    assert await (await site.open()).read(balance) == 1
    await site.client.delete(PREFIX + "snapshots/manifest")
    with pytest.raises(IncompatibleVersion, match="snapshot was deleted"):
        await site.open()


@on_site
async def test_a_restore_copies_exactly_the_keys_of_its_backup_and_replaces_no_object(
    site: Site,
) -> None:
    def values_of(items: list[Item]) -> dict[bytes, bytes]:
        return {item.key: item.value for item in items}

    await deposit(await site.open())
    for has_writer in (False, True):
        if has_writer:
            await site.client.put(PREFIX + "writer", "checkpoint")
        backup = await back_up(site)
        await site.log.delete()
        assert [await site.log.restore(backup) for _ in range(2)] == [True, False]
        assert values_of(await back_up(site)) == values_of(backup)


@on_site
async def test_a_restore_leaves_no_key_after_it_has_lost_its_marker(site: Site) -> None:
    async def write_and_delete(*args: Any, **options: Any) -> bool:
        succeeded = await write_if(*args, **options)
        if await site.count():
            await site.client.delete_object("bank")
        return succeeded

    await deposit(await site.open())
    backup = await back_up(site)
    await site.log.delete()
    write_if = site.log._write_if
    site.patch(site.log, "_write_if", write_and_delete)
    assert not await site.log.restore(backup)
    assert await site.count() == 0
    site.patch(site.log, "_write_if", write_if)
    assert await site.log.restore(backup)
    assert await (await site.open()).read(balance) == 1


@on_site
async def test_the_end_of_a_deletion_leaves_a_new_object_alone(site: Site) -> None:
    await deposit(await site.open())
    await asyncio.wait_for(site.log.finish_deletion(), 1)
    assert await (await site.open()).read(balance) == 1


@on_site
async def test_creating_an_object_tells_whether_it_is_new(site: Site) -> None:
    manifest = Manifest("id", ObjectKind.STATE_MACHINE, "Counter", LogPosition.first())
    assert [await site.log.create(manifest, [b"0"]) for _ in range(2)] == [True, False]


@on_site
async def test_a_copy_that_has_started_from_its_directory_can_append(site: Site) -> None:
    follower = copy_of(await site.open()).follower
    origin, entry = LogOrigin(follower.store_id, created_at=0), MachineEntry(0, 0, [])
    assert await site.log.append(follower.position.segment, "id", entry, origin, 1)


@on_site
async def test_a_paused_copy_adds_no_entry_to_a_log_that_was_restored(site: Site) -> None:
    counter = await site.open_machine(Counter())
    backup = await back_up(site)
    await counter.submit(b"1")
    async with without_watch(site, counter):
        await site.log.delete()
        await site.log.restore(backup)
        with pytest.raises(Unavailable):
            await counter.submit(b"1")
    assert await site.count("log/entries/") == 0


@on_site
async def test_a_restore_uses_the_reserve_only_for_what_a_compaction_writes(site: Site) -> None:
    await deposit(bank := await site.open())
    await bank.call(Bank.deposit, "a" * VALUE_BYTES, 1)
    await store_snapshot(bank)
    await deposit(bank)
    backup = await back_up(site)
    [entry] = [item for item in backup if item.key.startswith(site.log.entries)]
    emptied = entry._replace(key=entry.key + b"0", value=b"")  # as if a snapshot covered it
    await site.log.delete()
    with spy(MachineLog, "_write_if") as write:
        assert await site.log.restore([*backup, emptied])
    puts = [call.args[2] for call in write.call_args_list if isinstance(call.args[2], Put)]
    charged = {put.key for put in puts if put.reserve is Reserve.NONE}
    assert charged == {entry.key, site.log.prefix + b"id"}
