"""The comparison of the time of day with the clocks of the replicas."""

import asyncio
import time
from unittest import mock

import pytest

from quorate import RunOutcome
from quorate.client.async_client import AsyncClient, core_of
from quorate.recipes.jobs.storage import wall_clock
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.recipes.keys.core import ClientCore
from quorate.store.api import status_report
from quorate.store.api.errors import Unavailable
from quorate.store.transports.native import admin
from support.recipes.jobs.office import PERIOD_S, Office, assert_one_outcome_each
from support.simulator import World, simulate
from support.system.simulated import NAMES
from support.waiting import eventually


def test_a_known_clock_error_is_kept_when_no_replica_reports_the_time() -> None:
    clock = WallClock(core_of(AsyncClient(["host1", "host2", "host3"])))
    report = mock.Mock(spec=status_report.Report, clock=time.time() - 3600)
    for answer in (report, Unavailable("it is busy")):
        status = mock.AsyncMock(side_effect=[answer] * 3)
        with (
            mock.patch("quorate.store.transports.native.admin.status", status),
            mock.patch.object(wall_clock, "DISAGREEMENT_TTL_S", 0.0),
        ):
            asyncio.run(clock.synchronize())
        assert status.call_count == 3
        assert clock.now() < time.time() - 3000


def test_a_correction_is_reused_for_a_minute_unless_the_clock_is_set() -> None:
    core = mock.Mock()
    core.target.clocks = mock.AsyncMock(return_value=[1000.0] * 3)
    clock = WallClock(core)

    def comparisons_at(monotonic_s: float, set_by_s: float = 0.0) -> int:
        host = mock.Mock(monotonic=lambda: monotonic_s, time=lambda: 5000 + monotonic_s + set_by_s)
        with mock.patch.object(wall_clock, "time", host):
            asyncio.run(clock.synchronize())
        return int(core.target.clocks.call_count)

    assert [comparisons_at(at) for at in (0, 59, 61, 62)] == [1, 1, 2, 2]
    assert comparisons_at(63, set_by_s=3600) == 3
    assert comparisons_at(64, set_by_s=3600) == 3
    with mock.patch.object(wall_clock, "time", mock.Mock(monotonic=lambda: 65, time=lambda: 0)):
        clock.now()  # notices that the clock was set, and discards the correction
    assert comparisons_at(66, set_by_s=3600) == 4


@pytest.mark.parametrize("wrong_s", [0, 3600])
@simulate(seeds=1)
async def test_attempts_do_not_connect_to_the_replicas_while_all_clocks_agree(
    world: World, wrong_s: float
) -> None:
    """Each call of `admin.status` opens one connection."""
    office = Office(world)
    world.host(NAMES[0]).clocks.jump(wrong_s)
    with mock.patch.object(admin, "status", wraps=admin.status) as status:
        office.hire("w1", period_s=70, ttl=60)
        await eventually(lambda: office.started, 80)
        status.reset_mock()
        await asyncio.sleep(145)
    assert len(office.started) == 3
    assert status.call_count == (2 * len(NAMES) if wrong_s else 0)


def test_clocks_that_agreed_are_compared_again_after_an_hour() -> None:
    core = mock.Mock()
    core.target.clocks = mock.AsyncMock()
    clock = WallClock(core)
    counts = []
    for now in (0, 3599, 3601):
        core.target.clocks.return_value = [now] * 3
        host = mock.Mock(**{"monotonic.return_value": now, "time.return_value": now})
        with mock.patch.object(wall_clock, "time", host):
            asyncio.run(clock.synchronize())
        counts.append(core.target.clocks.call_count)
    assert counts == [1, 1, 2]


@simulate(seeds=1)
async def test_a_worker_whose_clocks_stood_still_does_not_rewind_the_job(world: World) -> None:
    office = Office(world)
    office.hire("w1")
    await eventually(lambda: office.started)
    await asyncio.sleep(1)
    for name in (*NAMES, "w2"):  # to w1, this looks as if it had been suspended for ten minutes
        world.host(name).clocks.jump(600)
    office.hire("w2")
    await eventually(lambda: "w2" in office.hosts)
    await asyncio.sleep(1)
    office.stop("w2")
    await asyncio.sleep(3 * PERIOD_S)
    records = await office.records()
    assert office.hosts[-1] == "w1"
    assert RunOutcome.SKIPPED in {record.outcome for record in records}
    assert_one_outcome_each(records)


async def idle(_: object) -> None:
    """A job that does nothing."""


def test_hundreds_of_jobs_do_not_exhaust_the_file_descriptors() -> None:
    """Each request for the time needs a connection, and every job starts with one."""
    client = AsyncClient(["host1", "host2", "host3"])
    open_ones = 0
    most = 0

    async def status(*_: object, **__: object) -> status_report.Report:
        nonlocal open_ones, most
        open_ones += 1
        most = max(most, open_ones)
        await asyncio.sleep(0)
        open_ones -= 1
        raise Unavailable("it does not matter")

    async def body() -> None:
        for number in range(400):
            client.cron("0 3 * * *", name=f"job {number}")(idle)
        watch = mock.Mock(side_effect=Unavailable("enough"))
        with mock.patch.object(ClientCore, "begin_watch", watch):
            async with client.lifespan(), asyncio.timeout(120):
                while not most or open_ones:
                    await asyncio.sleep(0)

    with mock.patch("quorate.store.transports.native.admin.status", status):
        asyncio.run(body())
    assert most == 3


def clock_with_replicas_at(offset_s: float) -> WallClock:
    """A clock whose replicas are ahead of this host's present time by `offset_s`."""
    start = time.time() + offset_s - time.monotonic()
    core = mock.Mock()
    core.target.clocks = mock.AsyncMock(side_effect=lambda _: [start + time.monotonic()] * 3)
    return WallClock(core)


@pytest.mark.parametrize(("offset_s", "correction_s"), [(0.5, 0), (600, 600)])
@simulate(seeds=1)
async def test_only_a_large_error_is_corrected_and_only_until_the_clock_is_set(
    world: World, offset_s: float, correction_s: float
) -> None:
    async def program() -> None:
        clock = clock_with_replicas_at(offset_s)
        await clock.synchronize()
        assert clock.now() - time.time() == pytest.approx(correction_s, abs=0.01)
        world.host("w1").clocks.jump(offset_s)
        assert clock.now() - time.time() == pytest.approx(0, abs=0.01)

    await world.host("w1").run(program)


@pytest.mark.parametrize(("jump_s", "slept_s"), [(0, 100), (-3600, wall_clock.SLEEP_MAX_S)])
@simulate(seeds=1)
async def test_a_sleep_ends_early_only_if_the_clock_is_set(
    world: World, jump_s: float, slept_s: float
) -> None:
    async def program() -> None:
        clock = clock_with_replicas_at(0)
        await clock.synchronize()
        await clock.sleep_until(clock.now() + 100)

    sleeping = world.host("w1").run(program)
    await asyncio.sleep(1)
    world.host("w1").clocks.jump(jump_s)
    await sleeping
    assert world.now == pytest.approx(slept_s, abs=1)


def test_an_unfinished_comparison_of_another_event_loop_is_not_awaited() -> None:
    clock = clock_with_replicas_at(3600)
    clock._comparison = mock.Mock(done=lambda: False)
    asyncio.run(clock.synchronize())
    assert clock.now() > time.time() + 3000
