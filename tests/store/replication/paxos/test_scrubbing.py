"""Running replicas find damage in their files, and repair it from memory."""

import asyncio
import errno
import os
from collections.abc import Callable, Iterator
from pathlib import Path
from unittest import mock

import pytest

from quorate import AsyncClient, LocalCluster
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.store_admin import admin_of
from quorate.cli import run
from quorate.store.api.messages import Status
from quorate.store.api.status_report import ScrubStatus
from quorate.store.replication import log_compaction
from quorate.store.replication.paxos import scrubbing
from quorate.store.replication.paxos.scrubbing import Scrubber
from quorate.store.replication.snapshots import SnapshotStore
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import send_request, status
from support.runtime.fixtures import FakeDisk
from support.simulator import World, simulate
from support.store.fakes import fake_node
from support.store.replication.stores import store_at
from support.system.members import until
from support.system.reports import wait_for_report
from support.system.simulated import ENDPOINTS, NAMES, start_replicas
from support.virtual_time import in_virtual_time
from support.waiting import HANG_S


@pytest.fixture
def early_snapshots() -> Iterator[None]:
    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 5_000):
        yield


def flip(path: Path, offset: int = 150) -> None:
    with path.open("r+b") as file:
        file.seek(offset)
        (byte,) = file.read(1)
        file.seek(offset)
        file.write(bytes([byte ^ 1]))


def flip_header(path: Path) -> None:
    flip(path, 30)


def cut(path: Path) -> None:
    with path.open("r+b") as file:
        file.truncate(150)


async def fill(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=10) as client:
        for number in range(20):
            await client.put(f"key {number}", 1000 * "x")
    await asyncio.sleep(3)


def file_of(world: World, name: str, suffix: str) -> Path:
    (path,) = (world.host(name).directory / "data").glob(f"*{suffix}")
    return path


async def assert_restart_keeps_all(world: World) -> None:
    for name in NAMES:
        world.host(name).lose_power()
    for name in NAMES:
        world.host(name).restart()
    async with AsyncClient(ENDPOINTS, timeout=20) as client:
        assert await client.get("key 0") is not None
    assert not [event for event in world.events if event.what.startswith("exits")]


@pytest.mark.usefixtures("early_snapshots")
@pytest.mark.parametrize(
    ("suffix", "damage"),
    [
        (".state", flip),
        (".state", flip_header),
        (".state", cut),
        (".state", Path.unlink),
        (".wal", flip),
    ],
)
def test_doctor_has_damage_repaired_and_reports_it(
    suffix: str, damage: Callable[[Path], None]
) -> None:
    async def scenario(world: World) -> None:
        await fill(world)
        assert (await admin_of(find_target(ENDPOINTS)).examine()).findings == []
        for _ in range(2):  # the second repair of a snapshot is at the same slot
            for name in NAMES:
                damage(file_of(world, name, suffix))
            examination = await admin_of(find_target(ENDPOINTS)).examine()
            findings, reports = examination.findings, examination.reports
            assert all(finding.code is FindingCode.REPAIRED_FILE for finding in findings)
            assert all(report.scrub.repaired for report in reports)
        await assert_restart_keeps_all(world)

    simulate(scenario, seeds=1)


@pytest.mark.usefixtures("early_snapshots")
@simulate(seeds=1)
async def test_damage_is_repaired_unasked_and_reported_for_a_while(world: World) -> None:
    with mock.patch.multiple(scrubbing, INTERVAL_S=10, REPORT_S=5):
        await fill(world)
        for name in NAMES:
            flip(file_of(world, name, ".state"))
        async with asyncio.timeout(30):
            await until("n1", lambda it: bool(it.scrub.repaired))
            await until("n1", lambda it: it.scrub == ScrubStatus())
        await assert_restart_keeps_all(world)


@pytest.mark.usefixtures("early_snapshots")
@simulate(seeds=1)
async def test_files_are_read_no_faster_than_the_limit(world: World) -> None:
    await fill(world)
    size = file_of(world, "n1", ".state").stat().st_size
    with mock.patch.object(scrubbing, "BYTES_PER_S", size / 5):
        await send_request(ENDPOINTS[0], Status(scrub=True), 5)
        await asyncio.sleep(4.9)
        assert (await status(ENDPOINTS[0])).scrub.running


@pytest.mark.usefixtures("early_snapshots")
@simulate(seeds=2)
async def test_files_that_are_being_replaced_do_not_count_as_damaged(world: World) -> None:
    with mock.patch.object(scrubbing, "INTERVAL_S", 0.002):
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=10) as client:
            for number in range(60):
                await client.put("key", f"{number:01000}")
        for endpoint in ENDPOINTS:
            scrub = (await status(endpoint)).scrub
            assert scrub.damaged + scrub.repaired == []


@pytest.mark.usefixtures("early_snapshots")
def test_a_real_replica_starts_again_after_doctor_has_found_damage(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, 1, 0) as cluster, cluster.client(timeout=HANG_S) as client:
        for number in range(45):
            client.put(f"key {number}", 100_000 * "x")
        wait_for_report(cluster.endpoints[0], lambda it: it.snapshot > 0)
        flip(next((tmp_path / "n1").glob("*.state")), 2_000_000)
        assert run(["doctor", "--endpoints", str(tmp_path)]) == 1
        wait_for_report(cluster.endpoints[0], lambda it: bool(it.scrub.repaired))
        cluster.crash("n1")
        cluster.start()
        assert client.get("key 0") is not None


# When a scrubber runs, and what it counts as damage.


SNAPSHOT = "000000000001.state"
LOG = "1.wal"
INTERVAL_S = REPORT_S = 300.0


@pytest.fixture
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


@pytest.mark.usefixtures("minutes_in_place_of_hours")
@in_virtual_time
async def test_a_replica_without_files_has_no_damage(tmp_path: Path) -> None:
    assert await Replica(tmp_path).scrub() == ScrubStatus()


@pytest.mark.usefixtures("minutes_in_place_of_hours")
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


@pytest.mark.usefixtures("minutes_in_place_of_hours")
@pytest.mark.parametrize("is_replaced", [False, True])
@in_virtual_time
async def test_a_missing_file_is_damaged_unless_it_was_replaced(
    tmp_path: Path, is_replaced: bool
) -> None:
    replica = await Replica(tmp_path).with_files()
    (tmp_path / LOG).rename(tmp_path / ("2.wal" if is_replaced else "gone"))
    assert (await replica.scrub()).damaged == [LOG] * (not is_replaced)


@pytest.mark.usefixtures("minutes_in_place_of_hours")
@pytest.mark.parametrize(("code", "damaged"), [(errno.EIO, [SNAPSHOT, LOG]), (errno.EMFILE, [])])
@in_virtual_time
async def test_only_an_error_of_the_disk_counts_as_damage(
    tmp_path: Path, code: int, damaged: list[str]
) -> None:
    replica = await Replica(tmp_path).with_files()
    with mock.patch.object(scrubbing, "open_file", side_effect=OSError(code, os.strerror(code))):
        assert (await replica.scrub()).damaged == damaged


@pytest.mark.usefixtures("minutes_in_place_of_hours")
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


@pytest.mark.usefixtures("minutes_in_place_of_hours")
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


@pytest.mark.usefixtures("minutes_in_place_of_hours")
@in_virtual_time
async def test_the_stop_abandons_a_pass(tmp_path: Path) -> None:
    replica = await Replica(tmp_path).with_files()
    (tmp_path / LOG).unlink()
    replica.scrubber.request()
    await replica.scrubber.stop()
    await asyncio.sleep(1)
    assert not replica.node.compact.called
