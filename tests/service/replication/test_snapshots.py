"""Snapshots of the store: saved while it changes, read at startup, and fetched by others."""

from __future__ import annotations

import asyncio
import errno
import itertools
import sys
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import msgspec
import pytest

from quorate.errors import StorageError, UsageError
from quorate.runtime import Wal
from quorate.service.replication.snapshots import (
    FETCHING_FILE,
    KEEP_FETCHED_S,
    SAVING_FILE,
    FetchRecord,
    Record,
    SnapshotStore,
)
from quorate.service.store import cursor
from quorate.service.store.state_machine import Header, StateMachine, encode
from quorate.testing import World, run_seed
from support.runtime.fixtures import Box, FakeDisk
from support.service.replication.stores import change, saved, store_at
from support.service.store.machines import encoded, store_of

END_MARK = 0xA5


@pytest.fixture(autouse=True)
def small_chunks(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make a few items fill many chunks."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)


def test_a_snapshot_of_another_version_is_rejected_with_a_clear_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Skipping unknown data would lose it for good with the next snapshot. Nor is it damage, for
    which the user would be told to start the node with an empty disk."""

    def newer(part: object) -> bytes:
        whole = encode(part)
        return encode([*msgspec.msgpack.decode(whole), 7]) if isinstance(part, Header) else whole

    monkeypatch.setattr("quorate.service.replication.snapshots.encode", newer)
    there = saved(tmp_path / "there", 3)
    with pytest.raises(UsageError):
        SnapshotStore(tmp_path / "there").load()

    async def ask(what: FetchRecord) -> Record:
        return there.serve(what)

    with pytest.raises(UsageError):
        asyncio.run(saved(tmp_path / "here").fetch(ask, 1))


def on_disk(directory: Path) -> bytes:
    return encoded(SnapshotStore(directory).load())


def test_without_a_snapshot_the_store_is_empty(tmp_path: Path) -> None:
    assert on_disk(tmp_path) == encoded(StateMachine())


def test_a_snapshot_is_the_store_as_it_was_when_saving_began(tmp_path: Path) -> None:
    store = store_at(1)
    store.members = b"members"
    expected = encoded(store)

    async def save_while_it_changes() -> None:
        saving = asyncio.create_task(SnapshotStore(tmp_path, FakeDisk()).save(store))
        await asyncio.sleep(0)
        assert not saving.done()
        while not saving.done():
            change(store)
            await asyncio.sleep(0)
        assert saving.result() == (1, b"members")

    asyncio.run(save_while_it_changes())
    assert store.slot > 1
    assert store.keyspace._cursors == []
    assert on_disk(tmp_path) == expected


def test_the_latest_snapshot_replaces_earlier_ones(tmp_path: Path) -> None:
    saved(tmp_path, 1, 2)
    assert [path.name for path in tmp_path.iterdir()] == ["000000000002.state"]
    assert on_disk(tmp_path) == encoded(store_at(2))


def test_files_of_other_programs_are_left_alone(tmp_path: Path) -> None:
    for name in ("old.state", "._000000000002.state"):  # a copy, and a file that macOS adds for it
        (tmp_path / name).write_bytes(b"")
    saved(tmp_path, 1, 2)
    assert len(list(tmp_path.iterdir())) == 3
    assert on_disk(tmp_path) == encoded(store_at(2))


def test_a_snapshot_begun_earlier_does_not_replace_a_later_one(tmp_path: Path) -> None:
    """This happens when a state is fetched while an older one is being saved. The log begins after
    the fetched one."""
    saved(tmp_path, 2, 1)
    assert on_disk(tmp_path) == encoded(store_at(2))


@pytest.mark.parametrize("fault", ["fail_write", "fail_sync"])
def test_a_snapshot_that_cannot_be_written_leaves_the_previous_one(
    tmp_path: Path, fault: str
) -> None:
    disk = FakeDisk()
    snapshots = saved(tmp_path, 1, disk=disk)
    setattr(disk, fault, True)
    with pytest.raises(OSError, match=r"No space|Input/output"):
        asyncio.run(snapshots.save(store_at(2)))
    assert on_disk(tmp_path) == encoded(store_at(1))
    assert [path.name for path in tmp_path.iterdir()] == ["000000000001.state"]


@pytest.mark.skipif(sys.platform != "linux", reason="looks at /proc")
def test_the_space_of_earlier_snapshots_is_freed(tmp_path: Path) -> None:
    snapshots = saved(tmp_path, 1, 2)
    assert held(tmp_path) == ["000000000002.state"]
    assert snapshots.serve(FetchRecord(0, 0)).slot == 2


def held(directory: Path) -> list[str]:
    """The files in a directory that this process has mapped into memory."""
    lines = Path("/proc/self/maps").read_text().splitlines()
    return [line.partition(f"{directory}/")[2] for line in lines if f"{directory}/" in line]


@pytest.mark.skipif(sys.platform != "linux", reason="looks at /proc")
@pytest.mark.parametrize("whole", [True, False])
def test_the_space_of_a_fetched_snapshot_is_freed(whole: bool, tmp_path: Path) -> None:
    """Otherwise, the next snapshot may not fit, and the log would no longer be truncated."""
    snapshots = saved(tmp_path, 1)
    record = snapshots.serve(FetchRecord(0, 0))
    while whole and record.body:
        record = snapshots.serve(FetchRecord(1, record.next))
    asyncio.run(snapshots.save(store_at(2)))
    if not whole:
        assert "000000000001.state (deleted)" in held(tmp_path)
        with mock.patch("time.monotonic", return_value=time.monotonic() + 2 * KEEP_FETCHED_S):
            snapshots.spare_bytes(StateMachine())
    assert held(tmp_path) == ["000000000002.state"]


def test_a_snapshot_is_written_soon_after_its_process_was_paused(tmp_path: Path) -> None:
    """The log grows until then."""

    async def save(loop: asyncio.AbstractEventLoop) -> float:
        began, clock = loop.time(), itertools.count(0, 3600)
        with mock.patch(
            "quorate.service.replication.snapshots.time", mock.Mock(monotonic=clock.__next__)
        ):
            await SnapshotStore(tmp_path, FakeDisk()).save(store_at(1))
        return loop.time() - began

    async def scenario(world: World) -> None:
        assert await world.host("n1").run(lambda: save(asyncio.get_running_loop())) < 60

    if (error := run_seed(scenario, 0).error) is not None:
        raise error


def test_what_a_killed_process_left_of_a_snapshot_is_removed(tmp_path: Path) -> None:
    """Otherwise, it would take space from the next snapshot and from a fetched one."""
    snapshots = saved(tmp_path, 1)
    for name in (SAVING_FILE, FETCHING_FILE):
        (tmp_path / name).write_bytes(bytes(1000))
    snapshots.load()
    assert [path.name for path in tmp_path.iterdir()] == ["000000000001.state"]


def test_an_unfinished_snapshot_takes_no_space_from_the_next_one(tmp_path: Path) -> None:
    snapshots = saved(tmp_path, 1)
    (tmp_path / SAVING_FILE).write_bytes(bytes(1000))
    with mock.patch("shutil.disk_usage", return_value=SimpleNamespace(free=5000)):
        assert snapshots.spare_bytes(StateMachine()) == 6000


def test_a_replica_goes_on_when_its_directory_is_moved(tmp_path: Path) -> None:
    """This happens when the directory of a program that contains the cluster is renamed. The
    replica used to end."""
    (tmp_path / "data").mkdir()
    snapshots = saved(tmp_path / "data/n1", 1)
    (tmp_path / "data").rename(tmp_path / "moved")
    assert snapshots.spare_bytes(StateMachine()) > 0


def test_a_replica_whose_directory_was_moved_leaves_its_successor_alone(tmp_path: Path) -> None:
    """The old path may now belong to a new cluster, whose snapshots and log would be removed."""
    data = tmp_path / "n1"
    snapshots = saved(data)
    snapshots.load()
    wal = Wal(data, cluster="c", initial=Box("n1"))
    data.rename(tmp_path / "moved")
    saved(data, 1)
    there = [*data.iterdir()]
    with pytest.raises(OSError, match="directory"):
        asyncio.run(snapshots.save(store_at(2)))
    with pytest.raises(StorageError, match="directory"):
        wal.rewrite(wal.actor)[0]()
    wal.close()
    assert [*data.iterdir()] == there


def test_a_damaged_snapshot_is_rejected_wherever_it_is_damaged(tmp_path: Path) -> None:
    saved(tmp_path, 1)
    (path,) = tmp_path.iterdir()
    whole = path.read_bytes()
    for at in range(0, len(whole) - 1, 5):
        rotten = bytearray(whole)
        rotten[at] ^= 1 << at % 8
        for damaged in (whole[:at], rotten):
            if damaged is rotten and whole[at] == END_MARK:
                continue  # the end mark of a record, which holds no data
            path.write_bytes(damaged)
            with pytest.raises(StorageError, match=path.name):
                SnapshotStore(tmp_path).load()


def test_a_bad_sector_is_reported_clearly(tmp_path: Path) -> None:
    """It must not end the process by SIGBUS."""
    saved(tmp_path, 1)
    bad = mock.patch("os.pread", side_effect=OSError(errno.EIO, "Input/output error"))
    with bad, pytest.raises(StorageError, match=r"1\.state: Input/output error"):
        SnapshotStore(tmp_path).load()


# Fetching a snapshot from another replica.

Ask = Callable[[FetchRecord], Awaitable[Record | None]]


def answers(source: SnapshotStore) -> Ask:
    async def ask(fetch: FetchRecord) -> Record | None:
        return source.serve(fetch)

    return ask


def fetched(directory: Path, ask: Ask, slot: int = 1) -> StateMachine | None:
    """What a replica receives that needs the state of `slot` or a later one."""
    directory.mkdir()
    return asyncio.run(SnapshotStore(directory, FakeDisk()).fetch(ask, slot))


def test_a_fetched_snapshot_is_the_same_in_memory_and_on_disk(tmp_path: Path) -> None:
    store = fetched(tmp_path / "b", answers(saved(tmp_path / "a", 3)))
    assert store is not None
    assert encoded(store) == on_disk(tmp_path / "b") == encoded(store_at(3))
    assert store.keyspace.size_bytes == store_at(3).keyspace.size_bytes


@pytest.mark.parametrize(("saves", "slot"), [(1, 1), (2, 3)])
def test_a_source_may_save_more_snapshots_concurrently(
    tmp_path: Path, saves: int, slot: int
) -> None:
    """The source keeps the one before the latest. If that is gone too, fetching starts again."""
    source = saved(tmp_path / "a", 1)
    asked = 0

    async def ask(fetch: FetchRecord) -> Record | None:
        nonlocal asked
        asked += 1
        if asked == 5:
            for later in range(2, 2 + saves):
                await source.save(store_at(later))
        return source.serve(fetch)

    store = fetched(tmp_path / "b", ask)
    assert store is not None
    assert encoded(store) == on_disk(tmp_path / "b") == encoded(store_at(slot))


def test_nothing_is_taken_from_a_source_that_is_behind_or_goes_silent(tmp_path: Path) -> None:
    source = saved(tmp_path / "a", 1)
    asked = 0

    async def silent(fetch: FetchRecord) -> Record | None:
        nonlocal asked
        asked += 1
        return source.serve(fetch) if asked < 5 else None

    assert fetched(tmp_path / "b", silent) is None
    assert fetched(tmp_path / "c", answers(source), slot=2) is None
    assert fetched(tmp_path / "d", answers(saved(tmp_path / "empty"))) is None
    for name in "bcd":
        assert on_disk(tmp_path / name) == encoded(StateMachine())


def test_an_urgent_snapshot_takes_few_turns_of_the_event_loop(tmp_path: Path) -> None:
    """The log may grow by a large entry in each turn, and stays in memory until the end."""
    store = store_of(64)
    with (
        mock.patch.object(cursor, "CHUNK_ITEMS", 1),
        mock.patch("asyncio.to_thread", side_effect=asyncio.to_thread) as to_thread,
    ):
        asyncio.run(SnapshotStore(tmp_path).save(store, urgent=lambda: True))
    assert to_thread.call_count < 10
    assert encoded(SnapshotStore(tmp_path).load()) == encoded(store)
