"""A reader applies the whole log or fails, and reports each change of its epoch."""

import asyncio
import copy
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.store.api import messages
from quorate.store.api.errors import (
    IncompatibleVersion,
)
from quorate.store.api.store_format import RELEASE
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import (
    snapshots,
)
from quorate.store.transports.postgres.entries import Action, DatabaseEntry, encode_entry
from quorate.store.transports.postgres.log_reader import LogReader, read_store
from quorate.store.transports.postgres.table import (
    Append,
    StoreMissing,
)
from support.simulator import World, simulate
from support.store.state.machines import run
from support.store.transports.postgres.model import ROWS_MAX, LocalTable

EMPTY = encode_entry(DatabaseEntry(Action.WRITES, RELEASE))


async def store_with(*entries: bytes) -> Any:
    """A table with one key in its snapshot, and these entries, which are not flushed."""
    table: Any = LocalTable()
    machine = StateMachine()
    run(machine, messages.Put(b"x", b""))
    await snapshots.create_store(table, machine, None)
    for entry in entries:
        table.tables.append(Append(entry, table.tables.head.epoch))
    return table


async def caught_up(table: Any, reader: LogReader | None = None) -> Any:
    reader = reader or LogReader("db")
    await reader.catch_up(table, await reader.exchange(table))
    return reader


@simulate(seeds=1)
async def test_a_backup_has_the_snapshot_and_all_entries(world: World) -> None:
    machine = await read_store(await store_with(*[EMPTY] * (ROWS_MAX + 1)), "db")
    assert (len(machine.keyspace), machine.slot) == (1, ROWS_MAX + 1)


@simulate(seeds=1)
async def test_a_backup_declares_no_epoch_change(world: World) -> None:
    moved: Any = LocalTable((await store_with()).tables.backup())
    await read_store(moved, "db")
    assert not moved.tables.head.is_intact


@simulate(seeds=1)
async def test_only_a_partial_backup_leaves_out_entries_and_none_a_snapshot(world: World) -> None:
    table = await store_with(EMPTY, b"damaged")
    with pytest.raises(IncompatibleVersion):
        await read_store(table, "db")
    assert (await read_store(table, "db", partial=True)).slot == 1
    table.tables.parts[max(table.tables.parts)] = b"damaged"
    with pytest.raises(IncompatibleVersion):
        await read_store(table, "db", partial=True)


@pytest.mark.parametrize("which", [min, max])
@pytest.mark.parametrize("name", ["log", "parts"])
@simulate(seeds=1)
async def test_a_store_that_lacks_a_row_is_not_used(world: World, name: str, which: Any) -> None:
    table = await store_with(*[EMPTY] * (ROWS_MAX + 1))
    table.tables.flush()
    rows = getattr(table.tables, name)
    del rows[which(rows)]
    with pytest.raises(StoreMissing):
        await caught_up(table)


@pytest.mark.parametrize("own_entries", [0, 2])
@simulate(seeds=1)
async def test_the_log_of_another_store_is_not_used(world: World, own_entries: int) -> None:
    """A late dump fills the slots up to 5 that are still free. No client has lost a write."""
    dumped = await store_with(*[EMPTY] * 5)
    table = await store_with(*[EMPTY] * own_entries)
    dumped.tables.flush()
    table.tables.flush()
    table.tables.log = dumped.tables.log | table.tables.log
    last = dumped.tables.head  # the next flush moves the head to the last row of the log
    table.tables.head = replace(table.tables.head, slot=last.slot, chain=last.chain)
    reader = LogReader("db")
    with pytest.raises(StoreMissing):
        await caught_up(table, reader)
    assert (reader.copy, reader.losses) == (None, 0)


@simulate(seeds=1)
async def test_a_snapshot_may_be_replaced_or_dropped_before_it_is_loaded(world: World) -> None:
    table = await store_with()
    earlier = await (await store_with()).exchange(None)
    reader = LogReader("db")
    with pytest.raises(StoreMissing):
        await reader.catch_up(LocalTable(), earlier)
    await reader.catch_up(table, earlier)
    assert reader.copy is not None


@simulate(seeds=1)
async def test_a_store_counts_as_seen_if_its_copy_was_inherited_or_discarded(world: World) -> None:
    reader = await caught_up(await store_with())
    assert LogReader("db", reader.copy).has_seen_store
    reader.discard_copy()
    assert reader.has_seen_store


@simulate(seeds=1)
async def test_an_epoch_change_interrupts_its_author_first_and_then_the_others(
    world: World,
) -> None:
    """Behind a pooler, their connections may outlast the failover."""
    table = await store_with()
    readers = [await caught_up(table), await caught_up(table)]
    table.tables = table.tables.backup()
    slots: list[int] = []
    for slot, reader in enumerate(readers):
        slots.clear()
        reader.on_interruption = lambda: slots.append(table.tables.head.slot)
        await caught_up(table, reader)
        assert slots[0] == slot


@simulate(seeds=1)
async def test_a_late_response_is_not_taken_for_a_step_of_the_clock(world: World) -> None:
    table = await store_with()

    async def slow_exchange(*args: Any, **options: Any) -> Any:
        return await asyncio.sleep(2, await table.exchange(*args, **options))

    reader = LogReader("db")
    await reader.exchange(mock.Mock(exchange=slow_exchange))
    await reader.exchange(table)
    assert not reader.clock.has_stepped


@simulate(seeds=1)
async def test_a_loss_is_noticed_in_the_response_to_an_epoch_change(world: World) -> None:
    table = await store_with()
    other: Any = LocalTable(copy.deepcopy(table.tables))
    for each in table, other:  # two histories of the same length
        await asyncio.sleep(1)
        await each.exchange(None, Append(EMPTY, each.tables.head.epoch))
    reader = await caught_up(table)
    table.tables = table.tables.backup()
    await reader.catch_up(other, await reader.exchange(table))
    assert reader.losses == 1


@simulate(seeds=1)
async def test_a_failover_is_known_with_a_head_and_a_copy_and_ends_without_a_request(
    world: World,
) -> None:
    """A contender sends no request during the grace period, so its head grows old."""
    table = await store_with()
    table.tables = table.tables.backup()
    reader = await caught_up(table)
    assert reader.failover().grace_left_s == pytest.approx(reader.head.grace_ms / 1000, abs=0.1)
    assert LogReader("db", reader.copy).failover() is None
    loading = LogReader("db")
    await loading.exchange(table)
    assert loading.failover() is None
    await asyncio.sleep(reader.head.grace_ms / 1000 + 1)
    assert reader.failover() is None
