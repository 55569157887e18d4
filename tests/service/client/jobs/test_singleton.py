"""A function that runs in one of many workers, on simulated hosts that fail."""

from __future__ import annotations

import asyncio
import itertools
import time
from collections.abc import Callable

import pytest

from quorate import HealthReason, SingletonRun
from quorate.service.api.errors import Unavailable
from quorate.service.client.async_client import AsyncClient
from quorate.testing import Host, World, simulate
from support.service.client.helpers import logged_problems, times_out
from support.service.simulated import ENDPOINTS, NAMES, start_replicas

TTL_S = 2.0
BEAT_S = 0.05
NOTICE_S = 0.3
"""How soon a resumed worker is cancelled."""

Work = Callable[[SingletonRun], object]


async def worker(work: Work, ttl: float = TTL_S) -> None:
    """The program of each worker."""
    client = AsyncClient(ENDPOINTS, timeout=TTL_S)
    client.singleton("mailer", ttl=ttl)(work)
    async with client:
        await client.run()


class Workers:
    """Three workers, one of which records heartbeats."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.beats: list[tuple[float, str]] = []
        self.cancelled: list[str] = []
        start_replicas(world)
        for name in ("w1", "w2", "w3"):
            world.host(name).run(worker, self.work_on(name))

    def work_on(self, name: str) -> Work:
        async def mailer(lock: SingletonRun) -> None:
            try:
                while True:
                    self.beats.append((self._world.now, name))
                    await asyncio.sleep(BEAT_S)
            except asyncio.CancelledError:
                self.cancelled.append(name)
                raise

        return mailer

    async def leader(self) -> Host:
        """The host that records heartbeats, once there is one."""
        while not self.beats or self.beats[-1][0] < self._world.now - 2 * BEAT_S:
            await asyncio.sleep(BEAT_S)
        return self._world.host(self.beats[-1][1])

    def who_beat(self, since_s: float) -> set[str]:
        return {name for at_s, name in self.beats if at_s > since_s}


STRIKES: dict[str, tuple[Callable[[Host], None], Callable[[Host], None]]] = {
    "pause": (Host.pause, Host.resume),
    "crash": (Host.crash, Host.restart),
    "isolation": (Host.isolate, Host.heal),
}


@pytest.mark.slow
@pytest.mark.parametrize("strike", STRIKES)
@simulate(seeds=3)
async def test_another_worker_takes_over_within_the_ttl(world: World, strike: str) -> None:
    begin, end = STRIKES[strike]
    workers = Workers(world)
    former = await workers.leader()
    await asyncio.sleep(1)
    struck_s = world.now
    begin(former)
    await asyncio.sleep(TTL_S + 0.5)
    first_s = min(at_s for at_s, name in workers.beats if name != former.name)
    assert struck_s < first_s < struck_s + TTL_S + 0.2
    end(former)
    await asyncio.sleep(NOTICE_S)
    noticed_s = world.now
    await asyncio.sleep(2 * TTL_S)
    (successor,) = workers.who_beat(noticed_s)
    assert successor != former.name
    assert workers.cancelled == ([] if strike == "crash" else [former.name])


@pytest.mark.slow
@simulate(seeds=3)
async def test_a_function_that_raises_is_restarted_after_growing_pauses(world: World) -> None:
    start_replicas(world)
    starts: list[float] = []

    async def fails(lock: SingletonRun) -> None:
        starts.append(world.now)
        raise OSError("no mail server")

    world.host("w1").run(worker, fails)
    await asyncio.sleep(40)
    pauses = [after - before for before, after in itertools.pairwise(starts)]
    assert len(pauses) >= 4
    assert all(2**n / 2 <= pause < 2**n + 0.5 for n, pause in enumerate(pauses))


@simulate(seeds=1)
async def test_a_function_that_can_never_write_its_result_is_not_restarted_at_once(
    world: World,
) -> None:
    """Otherwise, it would send its mail twice a second, forever."""
    start_replicas(world)
    starts: list[float] = []

    async def sends(lock: SingletonRun) -> None:
        starts.append(world.now)
        raise Unavailable("the store is full: delete something first")

    world.host("w1").run(worker, sends)
    await asyncio.sleep(20)
    assert 2 < len(starts) < 8


@simulate(seeds=1)
async def test_a_function_that_finds_its_lock_lost_queues_again_without_a_backoff(
    world: World,
) -> None:
    start_replicas(world)
    starts: list[float] = []

    async def checks(lock: SingletonRun) -> None:
        starts.append(world.now)
        if len(starts) == 1:
            await lock._contender.release()
        lock.check()

    with logged_problems() as problems:
        world.host("w1").run(worker, checks)
        await asyncio.sleep(10)
    assert len(starts) == 2
    assert [problem.reason for problem in problems] == [HealthReason.LOCK_LOST]


@simulate(seeds=1)
async def test_a_function_that_awaits_a_cancelled_future_is_restarted(world: World) -> None:
    """The error is the same as for a cancelled task, but the worker was not cancelled."""
    start_replicas(world)
    starts: list[float] = []

    async def waits(lock: SingletonRun) -> None:
        starts.append(world.now)
        news = asyncio.get_running_loop().create_future()
        news.cancel()
        await news

    world.host("w1").run(worker, waits)
    await asyncio.sleep(10)
    assert len(starts) > 1


@simulate(seeds=1)
async def test_a_function_is_restarted_after_a_timeout_in_a_library(world: World) -> None:
    start_replicas(world)
    starts: list[float] = []

    async def asks(lock: SingletonRun) -> None:
        starts.append(world.now)
        await times_out()

    world.host("w1").run(worker, asks)
    await asyncio.sleep(10)
    assert len(starts) > 1


@pytest.mark.slow
@pytest.mark.parametrize(("ttl", "outage_s"), [(10.0, 20), (TTL_S, 2.5)])
@simulate(seeds=2)
async def test_a_function_that_returned_runs_in_no_other_worker(
    world: World, ttl: float, outage_s: float
) -> None:
    start_replicas(world)
    starts: list[str] = []

    def once(name: str) -> Work:
        async def migrate(lock: SingletonRun) -> None:
            starts.append(name)

        return migrate

    for name in ("w1", "w2"):
        world.host(name).run(worker, once(name), ttl)
    await asyncio.sleep(20)
    assert len(starts) == 1
    for replica in NAMES:
        world.host(replica).pause()
    await asyncio.sleep(outage_s)
    for replica in NAMES:
        world.host(replica).resume()
    await asyncio.sleep(20)
    assert len(starts) == 1, "it ran again after an outage"
    world.host(starts[0]).crash()
    await asyncio.sleep(20)
    assert len(set(starts)) == 2


@simulate(seeds=1)
async def test_a_function_that_blocks_for_three_times_its_ttl_keeps_its_lock(world: World) -> None:
    start_replicas(world)
    starts: list[float] = []

    def blocks(run: SingletonRun) -> None:
        starts.append(world.now)
        time.sleep(3 * TTL_S)

    for name in ("w1", "w2"):
        world.host(name).run(worker, blocks)
    await asyncio.sleep(4 * TTL_S)
    assert len(starts) == 1
