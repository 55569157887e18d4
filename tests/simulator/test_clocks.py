"""Clocks and random numbers of simulated hosts."""

import asyncio
import logging
import os
import random
import secrets
import time
import uuid
from typing import Any

import pytest

from quorate._util.clock import utc_now
from support.host_programs import here, run
from support.simulator import World, run_seed


def test_random_numbers_and_clocks_depend_on_the_seed_and_are_restored() -> None:
    async def scenario(world: World) -> Any:
        def draw() -> Any:
            return random.random(), secrets.token_hex(), uuid.uuid4(), os.urandom(4), time.time_ns()

        return [await here(world, name, draw) for name in ("a", "b")]

    calls = time.time, time.monotonic, os.open, os.urandom
    state = random.getstate()
    assert run(scenario, 1) == run(scenario, 1) != run(scenario, 2)
    assert random.getstate() == state
    assert (time.time, time.monotonic, os.open, os.urandom) == calls


def test_unseeded_generators_of_a_program_repeat() -> None:
    async def scenario(world: World) -> Any:
        def draw() -> Any:
            own = random.Random()
            random.seed()
            return own.random(), random.random()

        return [await here(world, name, draw) for name in ("a", "b")]

    first = run(scenario)
    assert run(scenario) == first
    assert len({number for each in first for number in each}) == 4
    assert random.Random().random() != random.Random().random()


def test_time_based_uuids_do_not_depend_on_the_previous_run() -> None:
    async def scenario(world: World) -> Any:
        return await here(world, "a", lambda: [uuid.uuid7() for _ in range(2)])

    assert run(scenario) == run(scenario)


def test_hosts_agree_on_the_time_of_day() -> None:
    async def scenario(world: World) -> list[float]:
        return [await here(world, name, time.time) for name in ("a", "b")]

    first, second = run(scenario)
    assert second == pytest.approx(first, abs=0.3)


def test_clocks_drift_and_jump() -> None:
    async def scenario(world: World) -> tuple[float, float, float]:
        async def program() -> tuple[float, float, float]:
            began, wall = world.now, time.time()
            world.host("a").clocks.drift(1.25)
            await asyncio.sleep(10)
            world.host("a").clocks.jump(-60)
            loop = asyncio.get_running_loop()
            return world.now - began, time.time() - wall, loop.time() - time.monotonic()

        return await world.host("a").run(program)

    assert run(scenario) == (pytest.approx(8, abs=0.01), pytest.approx(-50, abs=0.01), 0.0)


def test_a_clock_drifts_while_its_host_sleeps() -> None:
    async def scenario(world: World) -> float:
        async def program() -> float:
            await asyncio.sleep(200)
            return world.now

        host = world.host("a")
        ended = host.run(program)
        await asyncio.sleep(50)
        host.clocks.drift(2.0)
        await asyncio.sleep(50)
        host.clocks.drift(1.0)
        return await ended

    assert run(scenario) == pytest.approx(150, abs=0.01)


def test_the_clocks_of_the_system_agree() -> None:
    def clocks() -> set[int]:
        kind = time.CLOCK_MONOTONIC
        told = time.clock_gettime_ns(kind), int(time.clock_gettime(kind) * 1e9), time.monotonic_ns()
        return set(told)

    async def scenario(world: World) -> object:
        return await here(world, "a", clocks)

    assert len(run(scenario)) == 1


def test_the_date_follows_the_clock_of_the_host() -> None:
    async def scenario(world: World) -> None:
        now = time.time()
        await asyncio.sleep(86_400)
        assert time.mktime(time.localtime()) == pytest.approx(now + 86_400, abs=1)
        assert time.strftime("%F %H") == time.strftime("%F %H", time.localtime(now + 86_400))
        assert time.gmtime(0).tm_year == 1970

    assert run_seed(scenario, 1, limit_s=100_000).error is None


def test_utc_now_follows_the_clock_of_the_host() -> None:
    async def scenario(world: World) -> object:
        world.host("a").clocks.jump(10 * 86_400)
        return await here(world, "a", lambda: utc_now().timestamp() - time.time())

    assert run(scenario) == pytest.approx(0, abs=1e-5)


def test_a_clock_can_be_a_class_attribute() -> None:
    def told() -> int:
        class Formatter(logging.Formatter):
            converter = time.gmtime

        record = logging.makeLogRecord({"created": 0.0})
        return int(Formatter().formatTime(record, "%Y"))

    async def scenario(world: World) -> int:
        return await here(world, "a", told)

    assert run(scenario) == 1970


def test_a_negative_sleep_is_rejected() -> None:
    async def scenario(world: World) -> None:
        time.sleep(-1)

    with pytest.raises(ValueError, match="non-negative"):
        run(scenario)
