"""Running replicas find damage in their files, and repair it from memory."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from pathlib import Path
from unittest import mock

import pytest

from quorate import AsyncClient, LocalCluster
from quorate.cli import run
from quorate.service.admin.doctor.findings import FindingCode
from quorate.service.admin.store_admin import admin_of
from quorate.service.api.messages import ScrubStatus, Status
from quorate.service.replication import log_compaction
from quorate.service.replication.paxos import scrubbing
from quorate.service.transports.kinds import find_target
from quorate.service.transports.native.admin import send_request, status
from quorate.testing import World, simulate
from support.service.members import until
from support.service.reports import wait_for_report
from support.service.simulated import ENDPOINTS, NAMES, start_replicas
from support.waiting import HANG_S


@pytest.fixture(autouse=True)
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


@simulate(seeds=1)
async def test_files_are_read_no_faster_than_the_limit(world: World) -> None:
    await fill(world)
    size = file_of(world, "n1", ".state").stat().st_size
    with mock.patch.object(scrubbing, "BYTES_PER_S", size / 5):
        await send_request(ENDPOINTS[0], Status(scrub=True), 5)
        await asyncio.sleep(4.9)
        assert (await status(ENDPOINTS[0])).scrub.running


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


@pytest.mark.slow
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
