"""An overloaded worker limits its checks of other workers' jobs, and a healthy one does not."""

import asyncio
import math
import socket
from collections import Counter
from collections.abc import Iterable
from typing import Any
from unittest import mock

from quorate._util import clock
from quorate.recipes.jobs.fleet.placement import Placement
from quorate.recipes.jobs.fleet.throttle import (
    BACKOFF_S,
    RECOVERY_S,
    ROUND_S,
    SLOW_S,
    CheckThrottle,
)
from support.recipes.jobs.workers import Workers
from support.simulator import World, simulate


class Checks:
    """A throttle, its registration, and the priorities of the checks that it has admitted."""

    def __init__(self) -> None:
        self.registration: Any = mock.Mock(rejoined_at=-math.inf)
        self.throttle = CheckThrottle(self.registration)
        self.admitted: list[int] = []

    async def rounds(self, priorities: Iterable[int]) -> dict[float, int]:
        """Request checks at once, and count how many are admitted after each delay."""
        began = clock.now()

        async def check(priority: int) -> float:
            assert await self.throttle.admit(priority, asyncio.Event())
            self.admitted.append(priority)
            return round(clock.now() - began, 3)

        return Counter(await asyncio.gather(*map(check, priorities)))


def slow_start(first_s: float, *counts: int) -> dict[float, int]:
    return {round(first_s + number * ROUND_S, 3): count for number, count in enumerate(counts)}


@simulate(seeds=1)
async def test_a_healthy_worker_admits_all_checks_at_once(world: World) -> None:
    assert await Checks().rounds(range(1000)) == {0: 1000}


@simulate(seeds=1)
async def test_after_an_expiry_the_limit_doubles_from_one_and_low_priorities_go_first(
    world: World,
) -> None:
    checks = Checks()
    checks.registration.rejoined_at = clock.now()
    assert await checks.rounds(range(10)[::-1]) == slow_start(0, 1, 2, 4, 3)
    assert checks.admitted == [9, *range(9)]
    await asyncio.sleep(RECOVERY_S - 1)
    assert await checks.rounds(range(10)) == slow_start(0, 8, 2)  # only a full round counts
    await asyncio.sleep(1)
    assert await checks.rounds(range(100)) == {0: 100}


@simulate(seeds=1)
async def test_a_slow_round_admits_no_more_checks_and_is_followed_by_a_backoff(
    world: World,
) -> None:
    checks = Checks()
    await checks.rounds([0])
    now = clock.now  # the next line lets that check take twice as long as a round may
    with mock.patch.object(clock, "now", side_effect=lambda: now() + 2 * SLOW_S):
        assert await checks.rounds(range(7)) == slow_start(ROUND_S + BACKOFF_S, 1, 2, 4)


@simulate(seeds=1)
async def test_the_limit_stays_at_one_while_the_worker_is_not_registered(world: World) -> None:
    checks = Checks()
    type(checks.registration).rejoined_at = property(lambda _: clock.now())
    period_s = ROUND_S + BACKOFF_S
    assert await checks.rounds(range(4)) == {round(n * period_s, 3): 1 for n in range(4)}


@simulate(seeds=1)
async def test_an_interrupted_check_returns_at_once_and_gives_up_its_place(world: World) -> None:
    checks = Checks()
    checks.registration.rejoined_at = clock.now()
    await checks.rounds([0])
    interruption = asyncio.Event()
    waiting = asyncio.create_task(checks.throttle.admit(0, interruption))
    interruption.set()
    assert not await waiting
    assert await checks.rounds([1, 2]) == {ROUND_S: 2}


@simulate(seeds=1)
async def test_workers_catch_up_although_one_pass_over_the_jobs_takes_longer_than_the_ttl(
    world: World,
) -> None:
    # The simulator charges nothing for computing, so each ranking pauses its host instead.
    hosts, jobs = [f"w{number}" for number in range(6)], [f"job-{number}" for number in range(24)]
    period_s, ttl_s, ranking_s = 30, 3, 0.3
    debt_s = dict.fromkeys(hosts, 0.0)
    order = Placement._order

    def charged(placement: Placement) -> list[str]:
        debt_s[socket.gethostname()] += ranking_s
        return order(placement)

    async def charge(host: str) -> None:
        while True:
            if owed_s := debt_s[host]:
                debt_s[host] = 0
                world.host(host).pause()
                await asyncio.sleep(owed_s)
                world.host(host).resume()
            await asyncio.sleep(0.002 if owed_s else 0.02)

    workers = Workers(world)
    workers.start(*hosts, jobs=jobs, period_s=period_s, jitter=period_s, ttl=ttl_s)
    await asyncio.sleep(2 * period_s)
    with mock.patch.object(Placement, "_order", charged):
        debt_s.update({host: period_s + number / 10 for number, host in enumerate(hosts)})
        charging = [asyncio.create_task(charge(host)) for host in hosts]
        await asyncio.sleep(2 * period_s)
        workers.lateness.clear()
        await asyncio.sleep(period_s)
        for task in charging:
            task.cancel()
    assert sorted(workers.lateness) == sorted(jobs)
    assert max(map(max, workers.lateness.values())) < 1
