"""When the monitor checks a worker, probes the store and writes the heartbeat."""

import asyncio
import math
import os
from unittest import mock

import pytest

from quorate import HealthReason, Unavailable
from quorate.recipes.jobs.operations import monitor
from quorate.store.health.heartbeat import DIRECTORY_VARIABLE
from quorate.store.health.registry import STALL_S, HealthRegistry
from support.recipes.jobs.workers import Workers
from support.simulator import World, simulate


class Monitored:
    """A running monitor, with a store, a worker and a heartbeat file that the test controls."""

    def __init__(self, *others: mock.Mock) -> None:
        self.store = mock.Mock(health=HealthRegistry(), timeout=5, renewed_at=math.inf)
        self.store.get = mock.AsyncMock()
        self.store.target.failover.return_value = None
        self.worker = mock.Mock(is_quiet=True, health=mock.Mock(wants_look=False))
        self.file = mock.Mock()
        os.environ[DIRECTORY_VARIABLE] = "health"  # of the simulated host
        with mock.patch.object(monitor, "HeartbeatFile", return_value=self.file):
            self.monitor = monitor.JobMonitor(self.store, [self.worker, *others])
        self.monitor.start()

    async def reasons_after(self, seconds: float) -> list[HealthReason]:
        await asyncio.sleep(seconds)
        return [problem.reason for problem in self.store.health.snapshot().problems]

    async def checks_during(self, seconds: float) -> int:
        self.worker.check_health.reset_mock()
        await asyncio.sleep(seconds)
        return int(self.worker.check_health.call_count)


@simulate(seeds=1)
async def test_a_worker_is_checked_only_while_a_problem_may_begin_or_end(world: World) -> None:
    it = Monitored()
    assert await it.checks_during(2.5) == 1
    it.worker.versions.on_change()
    assert await it.checks_during(3) == 1
    it.worker.is_quiet = False
    it.worker.on_queued()
    assert await it.checks_during(3) == 3
    it.worker.is_quiet = True
    it.store.health.indicator("job").report(HealthReason.RUN_FAILED, "", "")
    assert await it.checks_during(3) == 3


@simulate(seeds=1)
async def test_an_idle_job_whose_lock_another_program_takes_is_reported(world: World) -> None:
    """The job's state does not change, so only the worker can tell the monitor."""
    workers = Workers(world)
    workers.start("w1", period_s=10, ttl=2)
    await asyncio.sleep(3)
    async with workers.operator.lock("report"):
        await asyncio.sleep(20)
        (problem,) = workers.clients["w1"].health().problems
    assert problem.reason is HealthReason.LOCK_HELD


@simulate(seeds=1)
async def test_the_store_is_probed_only_while_no_lease_is_renewed(world: World) -> None:
    it = Monitored()
    assert (await it.reasons_after(10.5), it.store.get.call_count) == ([], 0)
    it.store.renewed_at = -math.inf
    it.store.get.side_effect = [Unavailable("no leader"), None]
    assert await it.reasons_after(1) == [HealthReason.STORE_UNAVAILABLE]
    assert (await it.reasons_after(3), it.store.get.call_count) == ([], 2)


@simulate(seeds=1)
async def test_a_monitor_that_makes_no_progress_is_reported(world: World) -> None:
    with mock.patch.object(monitor, "INTERVAL_S", 2 * STALL_S):
        assert await Monitored().reasons_after(STALL_S + 1) == [HealthReason.STALLED]


@simulate(seeds=1)
async def test_a_heartbeat_that_cannot_be_written_is_reported_until_it_can(world: World) -> None:
    it = Monitored()
    it.file.write.side_effect = [OSError("read-only"), None]
    assert await it.reasons_after(0.5) == [HealthReason.HEARTBEAT_FAILED]
    assert await it.reasons_after(1) == []


@pytest.mark.parametrize("has_failed", [False, True])
@simulate(seeds=1)
async def test_the_heartbeat_file_remains_only_after_a_failure(
    world: World, has_failed: bool
) -> None:
    it = Monitored()
    await asyncio.sleep(1)
    it.monitor.stop(has_failed=has_failed)
    assert await it.reasons_after(2 * STALL_S) == []
    last = mock.call.write(mock.ANY, has_stopped=True) if has_failed else mock.call.remove()
    assert it.file.mock_calls[-1] == last


@simulate(seeds=1)
async def test_a_main_thread_that_starves_the_greenlets_is_reported(world: World) -> None:
    with mock.patch.object(monitor.greenlets, "StarvationProbe") as probe:
        it = Monitored()
    for missed_s, reasons in (STALL_S - 1, []), (STALL_S, [HealthReason.STALLED]), (0, []):
        probe().poll.return_value = missed_s / monitor.INTERVAL_S
        assert await it.reasons_after(1.1) == reasons


@simulate(seeds=1)
async def test_locks_are_read_one_at_a_time_and_only_while_a_worker_wants_that(
    world: World,
) -> None:
    """Each read takes 2.2 s, and so does the pause after it. The next check is a second later."""
    looks = []

    async def look(worker: mock.Mock) -> None:
        looks.append((workers.index(worker), world.now))
        workers[1].health.wants_look = False
        workers[2].stopping.set()
        await asyncio.sleep(2.2)

    workers = [mock.Mock(is_quiet=False, stopping=asyncio.Event()) for _ in range(4)]
    with mock.patch.object(monitor.JobMonitor, "_look", side_effect=look):
        await Monitored(*workers).reasons_after(10)
    assert looks == [(n, pytest.approx(at, abs=0.1)) for n, at in [(0, 0), (3, 4.4), (0, 9)]]
