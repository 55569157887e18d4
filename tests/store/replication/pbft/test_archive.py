"""The checkpoints of PBFT on disk: files of changes, and the snapshots that replace them."""

import asyncio
import errno
from collections.abc import Iterator
from pathlib import Path
from unittest import mock

import pytest

from quorate.runtime.disk import Disk
from quorate.store.api.messages import Delete, Put
from quorate.store.api.status_report import EventKind
from quorate.store.replication import log_compaction
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.pbft import archive as archive_module
from quorate.store.replication.pbft import state_tree
from quorate.store.replication.pbft.archive import FILE_BYTES_MIN, KEPT_MAX, RETRY_S, Archive
from quorate.store.replication.pbft.merkle import InnerNode
from quorate.store.replication.snapshots import SnapshotStore, open_snapshot
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import first_write
from support.store.lone_replica import tree_of
from support.virtual_time import in_virtual_time

SAVING_S = 10.0
"""More than a snapshot takes."""


def checkpoints(count: int) -> Iterator[InnerNode]:
    """The trees of the slots from 1 on. Each adds a key, and deletes that of the one before."""
    store = StateMachine()
    for store.slot in range(1, count + 1):
        commands = Put(b"%d" % store.slot, bytes(1_000)), Delete(b"%d" % (store.slot - 1))
        store.write(first_write(*commands, session=store.slot))
        yield tree_of(store)


TREES = dict(enumerate(checkpoints(KEPT_MAX + 1), 1))


@pytest.fixture(autouse=True)
def snapshot_after_three_files(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 3 * FILE_BYTES_MIN)


def full_disk() -> mock._patch[mock.MagicMock]:
    return mock.patch.object(Disk, "write", side_effect=OSError(errno.ENOSPC, "full"))


class Data:
    """A data directory, with the archive and the events of the latest start."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.restart()

    def restart(self) -> None:
        self.events = OperatorEvents()
        self.archive = Archive(self.directory, self.events)
        self.archive.load()

    async def add(self, *slots: int) -> None:
        for slot in slots:
            await self.archive.add(TREES[slot])

    async def compact(self, stable: int) -> None:
        self.archive.compact(TREES[stable].digest)
        await asyncio.sleep(SAVING_S)

    def slots(self) -> list[int]:
        """The checkpoints that the archive has."""
        return [slot for slot, tree in TREES.items() if self.archive.find(tree.digest)]

    def files(self) -> list[str]:
        return sorted(path.name.lstrip("0") for path in self.directory.iterdir())

    def path(self, name: str) -> Path:
        [path] = self.directory.glob(f"*0{name}")
        return path


@in_virtual_time
async def test_the_latest_checkpoints_are_found_after_each_restart(tmp_path: Path) -> None:
    data = Data(tmp_path)
    for slot in TREES:
        await data.add(slot)
        latest = list(range(1, slot + 1))[-KEPT_MAX:]
        assert data.slots() == latest
        data.restart()
        assert data.slots() == latest


@in_virtual_time
async def test_a_checkpoint_that_is_taken_again_after_each_crash_displaces_no_other(
    tmp_path: Path,
) -> None:
    data = Data(tmp_path)
    await data.add(1, *[2] * KEPT_MAX)
    data.restart()
    assert data.slots() == [1, 2]


@in_virtual_time
async def test_only_the_changes_are_written_and_large_ones_in_several_records(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(archive_module, "CHUNK_BYTES", 900)
    data = Data(tmp_path)
    await data.add(1)
    changes = list(state_tree.difference(TREES[1], TREES[2]))
    size = sum(record.size_bytes if record else len(key) for _, key, record in changes)
    assert await data.archive.add(TREES[2]) == (len(changes), size)
    records = [body for body, _ in open_snapshot(data.path("2.changes")).records()]
    assert sum(len(body) > 1_000 for body in records) == 2  # the new value, and the deleted one
    data.restart()
    assert data.slots() == [1, 2]


@in_virtual_time
async def test_a_checkpoint_is_retried_until_the_disk_takes_it(tmp_path: Path) -> None:
    data = Data(tmp_path)
    with full_disk():
        adding = asyncio.create_task(data.add(1))
        await asyncio.sleep(2.5 * RETRY_S)
    assert (data.slots(), data.events.count(EventKind.DISK)) == ([], 3)
    await adding
    data.restart()
    assert data.slots() == [1]


@in_virtual_time
@pytest.mark.parametrize("restarts", [False, True])
async def test_a_snapshot_replaces_the_files_up_to_the_stable_checkpoint_once_they_are_many(
    tmp_path: Path, restarts: bool
) -> None:
    data = Data(tmp_path)
    await data.add(1, 2, 3, 4)
    if restarts:
        data.restart()
    for not_due in (2, 5):
        await data.compact(not_due)
        assert data.files() == ["1.changes", "2.changes", "3.changes", "4.changes"]
    data.archive.compact(TREES[3].digest)
    await data.compact(4)  # while the first is being written
    assert data.files() == ["3.state", "4.changes"]
    await data.compact(4)
    assert (data.files(), data.events.count(EventKind.SNAPSHOT)) == (["3.state", "4.changes"], 1)
    data.restart()
    assert data.slots() == [3, 4]


@in_virtual_time
async def test_a_snapshot_hurries_once_the_later_files_are_half_way_to_the_next(
    tmp_path: Path,
) -> None:
    data = Data(tmp_path)
    await data.add(1, 2, 3, 4)
    with mock.patch.object(SnapshotStore, "write", side_effect=OSError) as write:
        await data.compact(3)
    _, _, is_urgent = write.call_args.args
    assert not is_urgent()
    await data.add(5)
    assert is_urgent()


@in_virtual_time
async def test_a_snapshot_that_fails_or_is_stopped_replaces_nothing(tmp_path: Path) -> None:
    data = Data(tmp_path)
    await data.add(1, 2, 3)
    files = data.files()
    with full_disk():
        await data.compact(3)
    assert (data.files(), data.events.count(EventKind.DISK)) == (files, 1)
    data.archive.compact(TREES[3].digest)
    await data.archive.stop()
    await asyncio.sleep(SAVING_S)
    assert data.files() == files


@in_virtual_time
async def test_changes_that_a_crash_left_behind_are_not_applied_to_the_snapshot(
    tmp_path: Path,
) -> None:
    data = Data(tmp_path)
    await data.add(1, 2, 3, 4)
    path = data.path("1.changes")
    replaced = path.read_bytes()
    await data.compact(3)
    path.write_bytes(replaced)
    data.restart()
    assert data.slots() == [3, 4]


@in_virtual_time
async def test_a_corrupt_file_is_reported_and_replaced_by_one_snapshot(tmp_path: Path) -> None:
    data = Data(tmp_path)
    await data.add(1)
    data.path("1.changes").write_bytes(b"corrupt")
    data.restart()
    assert (data.slots(), data.events.count(EventKind.DISK)) == ([], 1)
    await data.add(2, 3)
    await data.compact(2)
    await data.compact(3)
    assert data.files() == ["2.state", "3.changes"]


@in_virtual_time
async def test_a_later_snapshot_is_durably_removed_before_the_files_that_lead_away_from_it(
    tmp_path: Path,
) -> None:
    """The replica has gone back to slot 2. A restart would load the snapshot of slot 5."""
    data = Data(tmp_path)
    await data.add(3, 4, 5)
    await data.compact(5)
    await data.add(4, 1, 2)
    synced: list[list[str]] = []
    with mock.patch.object(
        Disk, "sync_directory", side_effect=lambda _: synced.append(data.files())
    ):
        await data.compact(2)
    assert synced[-1] == ["2.state", "4.changes", "5.changes", "6.changes"]
    data.restart()
    assert data.slots() == [2]
