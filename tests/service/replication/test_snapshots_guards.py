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
