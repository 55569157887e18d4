"""A job stays with one worker, jobs spread, and others step in without queueing for every run."""

from __future__ import annotations

import asyncio
import math
import time
from collections import Counter
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, JobKind, RunOutcome
from quorate.service.recipes.jobs.placement import HEAD_STARTS_MAX, Placement
from quorate.service.recipes.jobs.registration import STEP_IN_S
from quorate.service.recipes.jobs.spec import JobSpec
from quorate.service.recipes.jobs.state import Definition, JobState
from quorate.testing import World, simulate
from support.service.recipes.jobs.workers import PERIOD_S, Workers
from support.waiting import eventually

HOSTS = ("w1", "w2", "w3", "w4", "w5")
JOBS = [f"job-{number}" for number in range(12)]


@pytest.mark.parametrize("duration_s", [0, 3])
@simulate(seeds=1)
async def test_a_job_stays_with_its_worker_and_a_run_takes_four_writes(
    world: World, duration_s: float
) -> None:
    workers = Workers(world)
    workers.work = lambda host: asyncio.sleep(duration_s)
    workers.start("w1")
    await eventually(lambda: workers.hosts["report"])
    workers.start(*HOSTS[1:])
    await asyncio.sleep(PERIOD_S - 0.5)
    assert await workers.writes_during(3 * PERIOD_S) == 3 * 4
    assert workers.hosts["report"] == ["w1"] * 4


@simulate(seeds=1)
async def test_the_jobs_of_the_first_worker_spread_when_others_arrive_and_then_stay(
    world: World,
) -> None:
    workers = Workers(world)
    workers.start("w1", jobs=JOBS)
    await eventually(lambda: len(workers.hosts) == len(JOBS))
    workers.start("w2", "w3", jobs=JOBS)
    await asyncio.sleep(4.5 * PERIOD_S)
    assert all(len(set(hosts[2:])) == 1 for hosts in workers.hosts.values())
    shares = Counter(hosts[-1] for hosts in workers.hosts.values())
    assert (len(shares), max(shares.values()) < 9) == (3, True)
    assert max(map(max, workers.lateness.values())) < 0.5


@pytest.mark.parametrize(("options", "late_s"), [({}, STEP_IN_S), ({"max_delay": 1}, 0.25)])
@simulate(seeds=2)
async def test_one_worker_steps_in_for_a_dead_one_that_is_still_registered(
    world: World, options: dict[str, Any], late_s: float
) -> None:
    workers = Workers(world)
    workers.start(*HOSTS, ttl=60, **options)
    hosts = workers.hosts["report"]
    await eventually(lambda: hosts)
    await asyncio.sleep(1)
    world.host(hosts[0]).crash()
    assert await workers.writes_during(2 * PERIOD_S) == 2 * 4
    assert hosts[0] != hosts[1] == hosts[2]
    assert workers.lateness["report"][1:] == pytest.approx([late_s, 0], abs=0.2)


@simulate(seeds=1)
async def test_a_job_leaves_the_worker_on_which_it_fails(world: World) -> None:
    async def work(host: str) -> None:
        assert host != hosts[0]

    workers = Workers(world)
    hosts = workers.hosts["report"]
    workers.work = work
    workers.start("w1", "w2", attempts=2, backoff=0.1)
    await eventually(lambda: len(hosts) == 3)
    assert hosts[0] != hosts[1] == hosts[2]
    assert (await workers.operator.jobs.runs("report"))[-1].outcome is RunOutcome.DONE


@simulate(seeds=3)
async def test_a_job_stays_with_its_worker_through_an_outage(world: World) -> None:
    workers = Workers(world)
    workers.start(*HOSTS[:3], ttl=2)
    hosts = workers.hosts["report"]
    await eventually(lambda: hosts)
    world.host("n1").pause()
    world.host(hosts[0]).pause()
    await asyncio.sleep(2 * PERIOD_S)
    world.host("n1").resume()
    await asyncio.sleep(1.2)  # the owner is the last to come back
    world.host(hosts[0]).resume()
    await eventually(lambda: len(hosts) == 2)
    assert hosts[0] == hosts[1]


@simulate(seeds=2)
async def test_a_worker_whose_registration_keeps_expiring_still_takes_a_job_over(
    world: World,
) -> None:
    workers = Workers(world)
    workers.start("w1", "w2", ttl=0.5)
    hosts = workers.hosts["report"]
    await eventually(lambda: hosts)
    await asyncio.sleep(1)
    world.host(hosts[0]).crash()
    survivor = world.host("w1" if hosts[0] == "w2" else "w2")
    for _ in range(int(PERIOD_S) + 2 * HEAD_STARTS_MAX):
        survivor.pause()
        await asyncio.sleep(0.6)
        survivor.resume()
        await asyncio.sleep(0.4)
    assert set(hosts[1:]) == {survivor.name}
    assert workers.lateness["report"][1] > HEAD_STARTS_MAX


def singletons(workers: Workers, *hosts: str, does: str = "hang") -> list[str]:
    """Start workers of the singleton "mailer". Returns the hosts on which it starts."""
    starts: list[str] = []

    def define(client: AsyncClient, host: str) -> None:
        @client.singleton("mailer")
        def mailer() -> None:
            starts.append(host)
            assert does != "fail"
            time.sleep(1000 if does == "hang" else 0)

    workers.start_with(define, *hosts)
    return starts


@pytest.mark.parametrize("does", ["hang", "return"])
@simulate(seeds=1)
async def test_the_standby_workers_of_a_singleton_hold_no_lease_for_it(
    world: World, does: str
) -> None:
    workers = Workers(world)
    async with workers.operator.lock("mailer"):
        starts = singletons(workers, *HOSTS[:2], does=does)
        await asyncio.sleep(3 * STEP_IN_S)
        assert len(await workers.operator.locks()) == 1 + 2
    await asyncio.sleep(1)
    assert await workers.writes_during(20) == 0
    assert (len(await workers.operator.locks()), len(starts)) == (1, 1)


@simulate(seeds=1)
async def test_only_two_workers_queue_however_late_a_run_is(world: World) -> None:
    workers = Workers(world)
    workers.start(*HOSTS)
    await eventually(lambda: workers.hosts["report"])
    async with workers.operator.lock("report"):
        await asyncio.sleep(3 * PERIOD_S)
        assert len(await workers.operator.locks()) == 1 + 2


@simulate(seeds=2)
async def test_the_last_worker_steps_in_if_all_others_are_dead(world: World) -> None:
    workers = Workers(world)
    workers.start(*HOSTS[:4], ttl=600)
    hosts = workers.hosts["report"]
    await eventually(lambda: hosts)
    await asyncio.sleep(1)
    last = next(host for host in HOSTS if host != hosts[0])
    for host in sorted(set(HOSTS[:4]) - {last}):
        world.host(host).crash()
    await asyncio.sleep(2 * PERIOD_S)
    assert hosts[1] == last


@simulate(seeds=1)
async def test_breaking_the_lock_of_a_thread_that_hangs_lets_another_worker_take_over(
    world: World,
) -> None:
    workers = Workers(world)
    starts = singletons(workers, *HOSTS[:3])
    for count in 1, 2, 3:
        await asyncio.sleep(4)
        assert len(set(starts)) == len(starts) == count
        await workers.operator.break_lock("mailer")


@simulate(seeds=1)
async def test_a_singleton_that_fails_moves_on_and_nobody_queues_during_its_backoff(
    world: World,
) -> None:
    workers = Workers(world)
    starts = singletons(workers, *HOSTS[:3], does="fail")
    await eventually(lambda: len(starts) == 4)
    await asyncio.sleep(3 * STEP_IN_S)
    assert (len(set(starts[1:])), len(starts), len(await workers.operator.locks())) == (3, 4, 1)


def placement_among(peers: set[str], owners: list[str]) -> tuple[Any, JobState]:
    """The placement of the worker "me", beside jobs with these owners, and the state of its job."""
    definition = Definition(JobKind.SCHEDULE, interval_s=1)
    states = [JobState("report", definition, 1, 0, 0, owner=owner) for owner in owners]
    singleton = JobState("mailer", Definition(JobKind.SINGLETON), 1, 0, 0, owner="me")
    views = [mock.Mock(state=each) for each in (*states, singleton, None)]
    views[0].configure_mock(changed=asyncio.Event(), peers=lambda: peers)
    registration = mock.Mock(
        id="me", workers_changed=asyncio.Event(), rejoined_at=-math.inf, rejoins=0
    )
    registration.jobs = dict(zip(["report", *JOBS], views, strict=False))
    spec = JobSpec.checked(mock.Mock(), "report", definition, lambda: None, 10, None, False)
    return Placement(spec, registration), states[0]


def test_an_owner_gives_a_job_away_only_above_its_share() -> None:
    peer = next(it for it in JOBS if placement_among({it}, ["me"])[0]._order()[0] == it)
    for owners, expected in (["me", "me", peer], "me"), (["me", "me", "me"], peer):
        placement, state = placement_among({peer}, owners)
        placement.share(state)
        assert state.owner == expected


@simulate(seeds=1)
async def test_a_worker_waits_while_a_live_owner_holds_the_lock_and_no_longer(world: World) -> None:
    peers = {"other"}
    placement, state = placement_among(peers, ["other"])
    assert await placement.wait_for_turn(state)
    assert world.now == pytest.approx(STEP_IN_S, abs=0.01)
    state.is_held = True
    waiting = asyncio.create_task(placement.wait_for_turn(state))
    await asyncio.sleep(100)
    assert not waiting.done()
    peers.clear()
    placement.versions.changed.set()
    assert await asyncio.wait_for(waiting, 0.01)
    placement.pass_on(state)
    assert (state.owner, state.is_held) == ("me", False)


@simulate(seeds=1)
async def test_a_worker_whose_returned_singleton_was_taken_over_becomes_a_standby(
    world: World,
) -> None:
    workers = Workers(world)
    starts = singletons(workers, "w1", "w2", does="return")
    await eventually(lambda: starts)
    await asyncio.sleep(1)
    world.host(starts[0]).pause()
    await eventually(lambda: len(starts) == 2)
    world.host(starts[0]).resume()
    await asyncio.sleep(5)
    assert (await workers.writes_during(5), len(starts)) == (0, 2)


@simulate(seeds=1)
async def test_a_standby_does_not_queue_for_a_run_that_its_owner_has_finished(world: World) -> None:
    peers = {"other"}
    placement, state = placement_among(peers, ["other"])
    state.is_held = True
    waiting = asyncio.create_task(placement.wait_for_turn(state))
    await asyncio.sleep(1)
    peers.clear()
    placement.versions.state = JobState("report", state.definition, 1, 1, 0)
    placement.versions.changed.set()
    assert not await waiting
