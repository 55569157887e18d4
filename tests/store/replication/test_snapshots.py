"""Snapshots of the store: saved while it changes, read at startup, and fetched by others."""

import asyncio
import errno
import itertools
import os
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import msgspec
import pytest

from quorate.errors import StorageError, UsageError
from quorate.runtime.disk import Disk
from quorate.runtime.wal import Wal
from quorate.store.replication import snapshots
from quorate.store.replication.snapshots import (
    CATCH_UP_S,
    FETCHING_FILE,
    KEEP_FETCHED_S,
    SAVING_FILE,
    FetchRecord,
    Record,
    SnapshotStore,
    SnapshotWriter,
    snapshot_files,
)
from quorate.store.state import cursor
from quorate.store.state.state_machine import Header, StateMachine, encode
from support.prerequisites import require_linux
from support.runtime.fixtures import Box, FakeDisk
from support.simulator import World, run_seed
from support.store.replication.stores import ITEMS, change, saved, store_at
from support.store.state.machines import encoded, store_of
from support.virtual_time import in_virtual_time

END_MARK = 0xA5


@pytest.fixture
def small_chunks(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make a few items fill many chunks."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)


@pytest.mark.usefixtures("small_chunks")
def test_a_snapshot_of_another_version_is_rejected_with_a_clear_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Skipping unknown data would lose it permanently with the next snapshot. Nor is it damage, for
    which the user would be told to start the node with an empty disk."""

    def newer(part: object) -> bytes:
        whole = encode(part)
        return encode([*msgspec.msgpack.decode(whole), 7]) if isinstance(part, Header) else whole

    monkeypatch.setattr("quorate.store.replication.snapshots.encode", newer)
    there = saved(tmp_path / "there", 3)
    with pytest.raises(UsageError):
        SnapshotStore(tmp_path / "there").load()

    async def ask(what: FetchRecord) -> Record:
        return there.serve(what)

    with pytest.raises(UsageError):
        asyncio.run(saved(tmp_path / "here").fetch(ask, 1))


def on_disk(directory: Path) -> bytes:
    return encoded(SnapshotStore(directory).load())


@pytest.mark.usefixtures("small_chunks")
def test_without_a_snapshot_the_store_is_empty(tmp_path: Path) -> None:
    assert on_disk(tmp_path) == encoded(StateMachine())


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
def test_the_latest_snapshot_replaces_earlier_ones(tmp_path: Path) -> None:
    saved(tmp_path, 1, 2)
    assert [path.name for path in tmp_path.iterdir()] == ["000000000002.state"]
    assert on_disk(tmp_path) == encoded(store_at(2))


@pytest.mark.usefixtures("small_chunks")
def test_files_of_other_programs_are_left_alone(tmp_path: Path) -> None:
    for name in ("old.state", "._000000000002.state"):  # a copy, and a file that macOS adds for it
        (tmp_path / name).write_bytes(b"")
    saved(tmp_path, 1, 2)
    assert len(list(tmp_path.iterdir())) == 3
    assert on_disk(tmp_path) == encoded(store_at(2))


@pytest.mark.usefixtures("small_chunks")
def test_a_snapshot_begun_earlier_does_not_replace_a_later_one(tmp_path: Path) -> None:
    """This happens when a state is fetched while an older one is being saved. The log begins after
    the fetched one."""
    saved(tmp_path, 2, 1)
    assert on_disk(tmp_path) == encoded(store_at(2))


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
def test_the_space_of_earlier_snapshots_is_freed(tmp_path: Path) -> None:
    require_linux()
    snapshots = saved(tmp_path, 1, 2)
    assert held(tmp_path) == ["000000000002.state"]
    assert snapshots.serve(FetchRecord(0, 0)).slot == 2


def held(directory: Path) -> list[str]:
    """The files in a directory that this process has mapped into memory."""
    lines = Path("/proc/self/maps").read_text().splitlines()
    return [line.partition(f"{directory}/")[2] for line in lines if f"{directory}/" in line]


@pytest.mark.usefixtures("small_chunks")
@pytest.mark.parametrize("whole", [True, False])
def test_the_space_of_a_fetched_snapshot_is_freed(whole: bool, tmp_path: Path) -> None:
    """Otherwise, the next snapshot may not fit, and the log would no longer be truncated."""
    require_linux()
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


@pytest.mark.usefixtures("small_chunks")
def test_a_snapshot_is_written_soon_after_its_process_was_paused(tmp_path: Path) -> None:
    """The log grows until then."""

    async def save(loop: asyncio.AbstractEventLoop) -> float:
        began, clock = loop.time(), itertools.count(0, 3600)
        with mock.patch(
            "quorate.store.replication.snapshots.time", mock.Mock(monotonic=clock.__next__)
        ):
            await SnapshotStore(tmp_path, FakeDisk()).save(store_at(1))
        return loop.time() - began

    async def scenario(world: World) -> None:
        assert await world.host("n1").run(lambda: save(asyncio.get_running_loop())) < 60

    if (error := run_seed(scenario, 0).error) is not None:
        raise error


@pytest.mark.usefixtures("small_chunks")
def test_what_a_killed_process_left_of_a_snapshot_is_removed(tmp_path: Path) -> None:
    """Otherwise, it would take space from the next snapshot and from a fetched one."""
    snapshots = saved(tmp_path, 1)
    for name in (SAVING_FILE, FETCHING_FILE):
        (tmp_path / name).write_bytes(bytes(1000))
    snapshots.load()
    assert [path.name for path in tmp_path.iterdir()] == ["000000000001.state"]


@pytest.mark.usefixtures("small_chunks")
def test_an_unfinished_snapshot_takes_no_space_from_the_next_one(tmp_path: Path) -> None:
    snapshots = saved(tmp_path, 1)
    (tmp_path / SAVING_FILE).write_bytes(bytes(1000))
    with mock.patch("shutil.disk_usage", return_value=SimpleNamespace(free=5000)):
        assert snapshots.spare_bytes(StateMachine()) == 6000


@pytest.mark.usefixtures("small_chunks")
def test_a_replica_goes_on_when_its_directory_is_moved(tmp_path: Path) -> None:
    """This happens when the directory of a program that contains the cluster is renamed."""
    (tmp_path / "data").mkdir()
    snapshots = saved(tmp_path / "data/n1", 1)
    (tmp_path / "data").rename(tmp_path / "moved")
    assert snapshots.spare_bytes(StateMachine()) > 0


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
def test_a_fetched_snapshot_is_the_same_in_memory_and_on_disk(tmp_path: Path) -> None:
    store = fetched(tmp_path / "b", answers(saved(tmp_path / "a", 3)))
    assert store is not None
    assert encoded(store) == on_disk(tmp_path / "b") == encoded(store_at(3))
    assert store.keyspace.size_bytes == store_at(3).keyspace.size_bytes


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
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


@pytest.mark.usefixtures("small_chunks")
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


# The durability of a snapshot, the pace of its writing, and which snapshot is served.


@pytest.mark.parametrize(
    ("slot", "offset", "is_response"),
    [
        (5, 10, True),
        (6, 0, True),  # the source has a later snapshot now
        (0, 0, True),  # it has none
        (5, 0, False),
        (4, 0, False),
        (5, 20, False),
        (6, 10, False),
    ],
)
def test_a_duplicate_of_an_earlier_record_is_no_response(
    slot: int, offset: int, is_response: bool
) -> None:
    assert Record(slot, offset, b"", 0).responds_to(FetchRecord(5, 10)) == is_response


def test_a_snapshot_is_synced_before_it_is_renamed_and_its_directory_afterwards(
    tmp_path: Path,
) -> None:
    disk = FakeDisk()
    writer = SnapshotWriter(tmp_path, SAVING_FILE, disk)
    steps = []
    with mock.patch.multiple(
        disk,
        sync=lambda _: steps.append(("file", os.listdir(tmp_path))),
        sync_directory=lambda _: steps.append(("directory", os.listdir(tmp_path))),
    ):
        fd = writer._fd
        writer.finish_as("final")
    assert steps == [("file", [SAVING_FILE]), ("directory", ["final"])]
    with pytest.raises(OSError, match="descriptor"):
        os.fstat(fd)


@pytest.mark.parametrize("is_urgent", [False, True])
@in_virtual_time
async def test_only_a_snapshot_that_is_not_urgent_is_written_with_delays(
    tmp_path: Path, is_urgent: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", ITEMS // 4)
    monkeypatch.setattr(snapshots, "asyncio", mock.Mock(wraps=asyncio))
    written: list[int] = []
    await SnapshotStore(tmp_path, FakeDisk()).save(
        store_at(1), lambda: is_urgent, on_progress=lambda _, done, __: written.append(done)
    )
    assert snapshots.asyncio.sleep.call_count == (0 if is_urgent else len(written))
    assert set(written) - {0} == ({40} if is_urgent else {10, 20, 30, 40})


@in_virtual_time
async def test_an_urgent_snapshot_writes_large_chunks_one_by_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", ITEMS // 4)
    monkeypatch.setattr(snapshots, "URGENT_BYTES", 1)
    written: set[int] = set()
    await SnapshotStore(tmp_path, FakeDisk()).save(
        store_at(1), lambda: True, on_progress=lambda _, done, __: written.add(done)
    )
    assert written - {0} == {10, 20, 30, 40}


def test_a_snapshot_that_was_loaded_or_fetched_is_served(tmp_path: Path) -> None:
    saved(tmp_path / "a", 3)
    source, target = SnapshotStore(tmp_path / "a"), saved(tmp_path / "b")
    source.load()

    async def ask(request: FetchRecord) -> Record:
        return source.serve(request)

    asyncio.run(target.fetch(ask, 3))
    assert target.serve(FetchRecord(0, 0)).slot == 3


@pytest.mark.parametrize(
    ("slot", "is_damaged", "is_replaced"),
    [(1, False, False), (1, True, False), (2, False, False), (2, True, True), (3, False, True)],
)
def test_the_latest_snapshot_is_replaced_only_by_a_later_one_or_by_its_repair(
    tmp_path: Path, slot: int, is_damaged: bool, is_replaced: bool
) -> None:
    store = saved(tmp_path, 2)
    before = store.latest
    assert before is not None
    before.is_damaged = is_damaged
    asyncio.run(store.save(store_at(slot)))
    assert (store.latest is not before) == is_replaced


@in_virtual_time
async def test_a_fetch_is_recent_for_a_while(tmp_path: Path) -> None:
    store = SnapshotStore(tmp_path)
    assert not store.recently_fetched
    store.serve(FetchRecord(0, 0))
    assert store.recently_fetched
    await asyncio.sleep(CATCH_UP_S + 1)
    assert not store.recently_fetched


def test_an_incomplete_snapshot_is_written_as_it_grows_and_then_removed(tmp_path: Path) -> None:
    writer = SnapshotWriter(tmp_path, SAVING_FILE, FakeDisk())
    writer.write(bytes(1_000))
    assert (tmp_path / SAVING_FILE).stat().st_size > 1_000
    writer.close()
    assert os.listdir(tmp_path) == []


def test_no_snapshot_is_saved_in_a_directory_that_has_replaced_the_own_one(tmp_path: Path) -> None:
    directory = tmp_path / "data"
    directory.mkdir()
    store = SnapshotStore(directory)
    store.load()
    directory.rename(tmp_path / "moved")
    directory.mkdir()
    with pytest.raises(OSError, match="was replaced by another directory"):
        asyncio.run(store.save(store_at(1)))


@in_virtual_time
async def test_an_older_snapshot_is_served_until_nobody_fetches_it(tmp_path: Path) -> None:
    store = SnapshotStore(tmp_path, FakeDisk())
    await store.save(store_at(1))
    first = store.serve(FetchRecord(0, 0))
    await store.save(store_at(2))
    assert store.serve(FetchRecord(1, first.next)).slot == 1
    await asyncio.sleep(snapshots.KEEP_FETCHED_S + 1)
    store.spare_bytes(store_at(2))
    assert store.serve(FetchRecord(1, first.next)).slot == 2


def test_a_snapshot_that_a_later_one_has_removed_is_not_opened(tmp_path: Path) -> None:
    """A fetch and a save finish in threads of their own, and open their files afterwards."""
    store = saved(tmp_path, 1)
    store._open(2)
    assert store.serve(FetchRecord(0, 0)).slot == 1


@pytest.mark.usefixtures("small_chunks")
def test_the_pages_of_a_snapshot_are_released_while_it_is_read(tmp_path: Path) -> None:
    saved(tmp_path, 1)
    with mock.patch("quorate.store.replication.snapshots.files.release_pages") as release_pages:
        SnapshotStore(tmp_path).load()
    assert release_pages.call_count >= ITEMS // cursor.CHUNK_ITEMS


@pytest.mark.parametrize(("step", "raised"), [("sync", OSError), ("sync_directory", StorageError)])
def test_a_failed_fetch_is_fatal_only_if_its_file_has_the_final_name(
    tmp_path: Path, step: str, raised: type[Exception]
) -> None:
    """The file is synced before its rename, and the directory after that."""
    (tmp_path / "source").mkdir()
    source, target = SnapshotStore(tmp_path / "source"), SnapshotStore(tmp_path)
    machine = StateMachine()
    machine.slot = 7
    asyncio.run(source.save(machine, lambda: True))

    async def ask(request: FetchRecord) -> Record:
        return source.serve(request)

    failure = mock.patch.object(Disk, step, side_effect=OSError(errno.EIO, "I/O error"))
    with failure, pytest.raises(raised, match="I/O error"):
        asyncio.run(target.fetch(ask, 7))
    assert bool(snapshot_files(tmp_path)) == (raised is StorageError)
