"""When a scrubber runs, and what it counts as damage."""

from __future__ import annotations

import asyncio
import errno
import os
from pathlib import Path
from unittest import mock

import pytest

from quorate.service.api.messages import ScrubStatus
from quorate.service.replication.paxos import scrubbing
from quorate.service.replication.paxos.scrubbing import Scrubber
from quorate.service.replication.snapshots import SnapshotStore
from support.runtime.fixtures import FakeDisk
from support.service.fakes import fake_node
from support.service.replication.stores import store_at
from support.virtual_time import in_virtual_time

SNAPSHOT = "000000000001.state"
LOG = "1.wal"
INTERVAL_S = REPORT_S = 300.0


@pytest.fixture(autouse=True)
def minutes_in_place_of_hours(monkeypatch: pytest.MonkeyPatch) -> None:
    """A simulation ends after an hour."""
    monkeypatch.setattr(scrubbing, "INTERVAL_S", INTERVAL_S)
    monkeypatch.setattr(scrubbing, "REPORT_S", REPORT_S)


class Replica:
    """A scrubber, with a snapshot and a log that nothing repairs."""

    def __init__(self, directory: Path) -> None:
        self.node = fake_node()
        self.compactor = mock.Mock()
        self.snapshots = SnapshotStore(directory, FakeDisk())
        self.scrubber = Scrubber(self.node, self.snapshots, self.compactor)
        self._directory = directory

    async def with_files(self) -> Replica:
        await self.snapshots.save(store_at(1))
        size = (self._directory / LOG).write_bytes((self._directory / SNAPSHOT).read_bytes())
        self.node.synced_log = self._directory / LOG, size  # both files have the same format
        return self

    async def scrub(self) -> ScrubStatus:
        self.scrubber.request()
        await asyncio.sleep(1)
        return self.scrubber.status()


@in_virtual_time
async def test_a_replica_without_files_has_no_damage(tmp_path: Path) -> None:
    assert await Replica(tmp_path).scrub() == ScrubStatus()


@pytest.mark.parametrize("offset", [30, 150], ids=["header", "record"])
@pytest.mark.parametrize("name", [SNAPSHOT, LOG])
@in_virtual_time
async def test_a_damaged_file_is_reported_until_it_is_replaced(
    tmp_path: Path, name: str, offset: int
) -> None:
    replica = await Replica(tmp_path).with_files()
    assert await replica.scrub() == ScrubStatus()
    with (tmp_path / name).open("r+b") as file:
        file.seek(offset)
        file.write(b"rot")
    assert await replica.scrub() == ScrubStatus(damaged=[name])
    assert replica.compactor.repair.called == (name == SNAPSHOT)
    assert replica.node.compact.called == (name == LOG)
    await replica.snapshots.save(store_at(2))
    replica.node.synced_log = None
    assert replica.scrubber.status() == ScrubStatus(repaired=[name])
    await asyncio.sleep(REPORT_S)
    assert replica.scrubber.status() == ScrubStatus()


@pytest.mark.parametrize("is_replaced", [False, True])
@in_virtual_time
async def test_a_missing_file_is_damaged_unless_it_was_replaced(
    tmp_path: Path, is_replaced: bool
) -> None:
    replica = await Replica(tmp_path).with_files()
    (tmp_path / LOG).rename(tmp_path / ("2.wal" if is_replaced else "gone"))
    assert (await replica.scrub()).damaged == [LOG] * (not is_replaced)


@pytest.mark.parametrize(("code", "damaged"), [(errno.EIO, [SNAPSHOT, LOG]), (errno.EMFILE, [])])
@in_virtual_time
async def test_only_an_error_of_the_disk_counts_as_damage(
    tmp_path: Path, code: int, damaged: list[str]
) -> None:
    replica = await Replica(tmp_path).with_files()
    with mock.patch.object(scrubbing, "open_file", side_effect=OSError(code, os.strerror(code))):
        assert (await replica.scrub()).damaged == damaged


@pytest.mark.parametrize("can_evict", [False, True])
@in_virtual_time
async def test_files_are_evicted_from_the_page_cache_if_the_system_can(
    tmp_path: Path, can_evict: bool
) -> None:
    """Otherwise a pass would check the copy in memory, and miss the damage on the disk."""
    replica = await Replica(tmp_path).with_files()
    system = mock.Mock(["posix_fadvise", "POSIX_FADV_DONTNEED"] if can_evict else [])
    with mock.patch.object(scrubbing, "os", system):
        assert await replica.scrub() == ScrubStatus()
    assert len(system.method_calls) == 2 * can_evict


@in_virtual_time
async def test_passes_never_overlap_and_repeat_until_the_stop(tmp_path: Path) -> None:
    scrubber = Replica(tmp_path).scrubber
    steps = []

    async def scrub() -> None:
        steps.append("begin")
        await asyncio.sleep(10)
        steps.append("end")

    with mock.patch.object(scrubber, "_scrub", scrub):
        scrubber.start()
        for _ in range(3):
            await asyncio.sleep(1)
            scrubber.request()
        assert scrubber.status().running
        await asyncio.sleep(INTERVAL_S)  # the requested passes have postponed the regular one
        assert steps == ["begin", "end"] * 2
        await asyncio.sleep(60)
        assert steps == ["begin", "end"] * 3
        await scrubber.stop()
        await asyncio.sleep(2 * INTERVAL_S)
        assert steps == ["begin", "end"] * 3


@in_virtual_time
async def test_the_stop_abandons_a_pass(tmp_path: Path) -> None:
    replica = await Replica(tmp_path).with_files()
    (tmp_path / LOG).unlink()
    replica.scrubber.request()
    await replica.scrubber.stop()
    await asyncio.sleep(1)
    assert not replica.node.compact.called
