"""The functions in the database, and their model: both must pass the same tests."""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from typing import Any

import pytest
from msgspec.structs import replace

from quorate.store.transports.postgres.sql_table import open_table
from quorate.store.transports.postgres.table import Append, Head, LogTable, SnapshotId, next_chain
from quorate.store.transports.postgres.url import PostgresUrl
from support.servers.postgres import role_url
from support.store.transports.postgres.model import LocalTable, Tables

pytestmark = pytest.mark.external

EPOCH = 5
GRACE_MS = 7_000
Story = Callable[[LogTable, Callable[[], None]], Awaitable[None]]


@pytest.fixture(scope="module")
def database(postgres_server: Any) -> Any:
    return postgres_server.create_role_database()


@pytest.fixture(params=["model", "postgres"])
def run(request: pytest.FixtureRequest, database: Any) -> Callable[[Story], None]:
    """Runs a story with a new store, and a function that moves its log as a restore does."""

    async def on_model(story: Story) -> None:
        tables = Tables()
        table: Any = LocalTable(tables)
        await create(table)
        await story(table, lambda: setattr(tables, "head", tables.backup().head))

    async def on_postgres(story: Story) -> None:
        url = replace(PostgresUrl.parse(role_url(database)), store=request.node.originalname[:63])
        with contextlib.closing(await open_table(url, True)) as table:
            await create(table)
            await story(table, lambda: database.sql("UPDATE quorate.quorate_head SET slot = slot"))

    return lambda story: asyncio.run((on_model if request.param == "model" else on_postgres)(story))


async def create(table: LogTable) -> None:
    assert not await table.create(1, 1, EPOCH, 0, GRACE_MS, 1)  # a part is missing
    for writer in (1, 2):
        await table.write_parts(SnapshotId(0, writer), 0, [b"first"])
        assert await table.create(writer, 1, EPOCH, 0, GRACE_MS, 1) == (writer == 1)


async def head_of(table: LogTable) -> Head:
    head = (await table.exchange(None)).head
    assert head is not None
    return head


async def append(table: LogTable, epoch: int = EPOCH, **conditions: Any) -> int:
    return (await table.exchange(None, Append(b"\0'entry", epoch, **conditions))).appended


def test_entries_are_numbered_and_chained(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, _: object) -> None:
        assert [await append(table), await append(table)] == [1, 2]
        head, rows, _ = await table.exchange(0)
        chain = EPOCH
        for row in rows:
            chain = next_chain(chain, row.now_ms, b"\0'entry")
            assert row.chain == chain
        assert head is not None
        assert (head.slot, head.chain, head.log_bytes, head.is_intact) == (2, chain, 14, True)
        assert (await table.exchange(1)).rows == rows[1:]

    run(story)


def test_an_append_obeys_its_conditions(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, _: object) -> None:
        clock_ms = await table.clock_ms()
        assert not await append(table, EPOCH + 1)
        assert not await append(table, only_after=1)
        assert not await append(table, deadline_ms=clock_ms - 1)
        await asyncio.sleep(0.01)
        assert await append(table, only_after=0, deadline_ms=clock_ms + 600_000, now_max_ms=3) == 1
        assert await append(table, now_max_ms=1) == 2
        assert (await head_of(table)).now_ms == 3

    run(story)


def test_entries_can_be_read_only_once_they_are_flushed(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, _: object) -> None:
        await append(table)
        for slot in 2, 3:
            assert await table.append(Append(b"x", EPOCH)) == slot
            head, rows, _ = await table.exchange(0, flush=False)
            assert (head and head.slot, len(rows)) == (1, 1)
        assert not await append(table, only_after=1)
        head, rows, _ = await table.exchange(0, flush=False)
        assert head is not None
        assert (head.slot, head.log_bytes, head.chain, len(rows)) == (3, 9, rows[2].chain, 3)
        assert rows[2].chain == next_chain(rows[1].chain, rows[2].now_ms, b"x")

    run(story)


def test_only_an_epoch_change_flushes_a_moved_log(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, move: Callable[[], None]) -> None:
        await table.append(Append(b"x", EPOCH))
        move()
        head = await head_of(table)
        assert (head.slot, head.is_intact) == (0, False)
        head, rows, _ = await table.exchange(0, Append(b"y", EPOCH, new_epoch=8), flush=False)
        assert (head and head.epoch_slot, [row.entry for row in rows]) == (2, [b"x", b"y"])

    run(story)


def test_a_moved_log_accepts_only_one_epoch_change(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, move: Callable[[], None]) -> None:
        move()
        assert not (await head_of(table)).is_intact
        assert not await append(table)
        assert await append(table, new_epoch=8) == 1
        assert not await append(table, new_epoch=9)
        assert not await append(table)
        head = await head_of(table)
        assert (head.epoch, head.previous_epoch, head.epoch_slot) == (8, EPOCH, 1)
        assert head.grace_left_ms == GRACE_MS
        assert await append(table, 8) == 2

    run(story)


def test_a_snapshot_keeps_recent_entries_up_to_a_size(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, _: Callable[[], None]) -> None:
        for _slot in range(5):
            await append(table)
        rows = (await table.exchange(0)).rows

        async def count_after_snapshot(slot: int, kept_ms: int, kept_entries: int) -> int:
            snapshot = SnapshotId(slot, 10 + slot)
            kept_bytes = kept_entries * len(rows[0].entry)
            await table.write_parts(snapshot, 0, [b"state"])
            await table.publish(snapshot, 1, rows[slot - 1].chain, kept_ms, kept_bytes)
            return max([len((await table.exchange(after)).rows) for after in range(5)])

        assert await count_after_snapshot(2, 10**9, 100) == 5
        assert await count_after_snapshot(3, 10**9, 100) == 5
        assert await count_after_snapshot(4, 10**9, 3) == 3
        assert await count_after_snapshot(5, 0, 100) == 1

    run(story)


def test_only_a_complete_snapshot_of_this_log_is_published(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, move: Callable[[], None]) -> None:
        for _ in range(4):
            await append(table)
        chains = [EPOCH, *(row.chain for row in (await table.exchange(0)).rows)]

        async def publish(slot: int, writer: int, parts: int = 1, chain: int = 0) -> int:
            await table.write_parts(SnapshotId(slot, writer), 0, [b"\0state"])
            await table.publish(SnapshotId(slot, writer), parts, chain or chains[slot], 0, 0)
            return (await head_of(table)).snapshot_writer

        assert await publish(2, 10, parts=2) == 1
        assert await publish(2, 11, chain=99) == 1
        assert await publish(2, 12) == 12
        assert await publish(1, 13) == 12
        assert await publish(3, 14) == 14
        assert (await head_of(table)).is_intact
        kept = [SnapshotId(0, 1), SnapshotId(2, 12), SnapshotId(3, 14)]
        assert [await table.read_parts(id, 0, 1) for id in kept] == [[], *[[b"\0state"]] * 2]
        assert [len((await table.exchange(after)).rows) for after in (1, 2)] == [0, 2]
        move()
        assert await publish(4, 15) == 14
        assert not (await head_of(table)).is_intact

    run(story)


def test_parts_are_written_and_read_in_groups(run: Callable[[Story], None]) -> None:
    async def story(table: LogTable, _: object) -> None:
        id, parts = SnapshotId(1, 7), [b"\0'{a}", b"", b"c" * 100_000, b"d", b"e"]
        await table.write_parts(id, 0, parts[:3])
        await table.write_parts(id, 3, parts[3:])
        assert await table.read_parts(id, 1, 3) == parts[1:4]
        assert await table.read_parts(id, 3, 9) == parts[3:]

    run(story)


def test_flushed_rows_are_read_up_to_a_slot_and_a_size(run: Callable[[Story], None]) -> None:
    """Each entry has 7 bytes. The fifth is not flushed."""

    async def story(table: LogTable, _: object) -> None:
        for _slot in range(4):
            await append(table)
        rows = (await table.exchange(0)).rows
        assert await table.append(Append(b"\0'entry", EPOCH)) == 5
        assert await table.read_rows(2, 3, 100) == rows[1:3]
        assert await table.read_rows(2, 9, 100) == rows[1:]
        assert await table.read_rows(1, 9, 8) == rows[:2]
        assert await table.read_rows(1, 9, 1) == rows[:1]
        assert await table.read_rows(0, 9, 100) == []

    run(story)
