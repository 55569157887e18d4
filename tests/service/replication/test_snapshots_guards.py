"""The durability of a snapshot, the pace of its writing, and which snapshot is served."""

from __future__ import annotations

import asyncio
import os
from pathlib import Path
from unittest import mock

import pytest

from quorate.service.replication import snapshots
from quorate.service.replication.snapshots import (
    CATCH_UP_S,
    SAVING_FILE,
    FetchRecord,
    Record,
    SnapshotStore,
    SnapshotWriter,
)
from quorate.service.store import cursor
from support.runtime.fixtures import FakeDisk
from support.service.replication.stores import ITEMS, saved, store_at
from support.virtual_time import in_virtual_time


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
