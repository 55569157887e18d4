"""A job stays with one worker, jobs spread, and others step in without queueing for every run."""

import asyncio
import math
import time
from collections import Counter
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from campaigns.postgres.seeded import database
from quorate import AsyncClient, JobKind, RunOutcome
from quorate._util import clock
from quorate.recipes.jobs.fleet.placement import HEAD_START_S, HEAD_STARTS_MAX, Placement
from quorate.recipes.jobs.fleet.registration import STEP_IN_S, steps_to_wait
from quorate.recipes.jobs.fleet.throttle import ROUND_S, SLOW_S, CheckThrottle
from quorate.recipes.jobs.running.scheduled_job import ScheduledJob
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.storage.state import Definition, DueRun, JobState
from support.recipes.jobs.workers import PERIOD_S, Workers
from support.simulator import World, simulate
from support.waiting import eventually

URL = "postgresql://db/shop"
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
    """The first attempt fails after 0.2 s, by when both workers have connected and registered."""

    async def work(host: str) -> None:
        await asyncio.sleep(0.2)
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
    """The survivor rejoins once a second, and each time gives the dead owner a head start. It takes
    over after three of those, by when the second run may have been skipped for the third."""

    async def work(_: str) -> None:
        started_at.append(world.now)

    workers, started_at = Workers(world), []
    workers.work = work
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
    second_due_at = started_at[0] - workers.lateness["report"][0] + PERIOD_S
    assert started_at[1] > second_due_at + HEAD_STARTS_MAX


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
    core = mock.Mock(read_queue=mock.AsyncMock(return_value=mock.Mock(items=[])))
    spec = JobSpec.checked(core, "report", definition, lambda: None, 10, None, False)
    return Placement(spec, registration, CheckThrottle(registration)), states[0]


def publish(placement: Placement, state: JobState) -> None:
    """Let the worker learn of a new state."""
    versions = placement.versions
    versions.changed.set()
    versions.state, versions.changed = state, asyncio.Event()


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
    for peers_afterwards in (set(), {"other"}):
        peers = {"other"}
        placement, state = placement_among(peers, ["other"])
        state.is_held = True
        waiting = asyncio.create_task(placement.wait_for_turn(state))
        await asyncio.sleep(1)
        peers &= peers_afterwards
        publish(placement, JobState("report", state.definition, 1, 1, 0))
        assert not await asyncio.wait_for(waiting, 0.01)


@pytest.mark.parametrize("poll_s", [SLOW_S / 2, 2 * SLOW_S])
@simulate(seeds=1)
async def test_a_worker_that_is_slow_itself_gives_each_one_before_it_a_whole_step(
    world: World, poll_s: float
) -> None:
    async def poll() -> bool:
        await asyncio.sleep(poll_s)
        return False

    placement, state = placement_among(set(JOBS), [JOBS[0]])
    order = placement._order()
    rank = placement._rank(state, order)
    assert rank > 2
    expected_s = steps_to_wait(rank, len(order)) * STEP_IN_S + poll_s
    if poll_s > SLOW_S:
        expected_s += rank * STEP_IN_S + poll_s
    with mock.patch.object(placement, "poll", poll):
        assert await placement.wait_for_turn(state)
        assert world.now == pytest.approx(expected_s, abs=0.01)
        if poll_s < SLOW_S:  # to learn late of a run is no sign of an overload
            assert await asyncio.wait_for(placement.wait_for_turn(state, waited_s=60), SLOW_S)


@pytest.mark.parametrize("count", [2, 3, 1000])
def test_workers_step_in_one_after_another_within_two_steps(count: int) -> None:
    steps = [steps_to_wait(rank, count) for rank in range(count)]
    assert (steps[:2], steps[-1] < 2) == ([0, 1], True)
    assert steps == sorted(set(steps))


@pytest.mark.parametrize(("options", "late_s"), [({}, 2 * STEP_IN_S), ({"max_delay": 1}, 0.5)])
@simulate(seeds=1)
async def test_the_only_survivor_of_many_workers_starts_every_run_in_time(
    world: World, options: dict[str, Any], late_s: float
) -> None:
    with database(world):
        workers = Workers(world, URL)
        workers.start(*HOSTS, "survivor", jobs=JOBS[:6], ttl=600, **options)
        await eventually(lambda: workers.hosts)
        await asyncio.sleep(1)
        for host in HOSTS:
            world.host(host).crash()
        await asyncio.sleep(PERIOD_S + 1.5)
    assert [hosts[1:] for hosts in workers.hosts.values()] == [["survivor"]] * 6
    assert max(map(max, workers.lateness.values())) < late_s + 0.2


@simulate(seeds=1)
async def test_a_standby_on_postgresql_polls_less_than_once_for_each_run_and_never_queues(
    world: World,
) -> None:
    """Eight jobs run ten times. A standby polls about 0.8 times for each run. Over fewer periods,
    that figure depends on when its polls begin."""

    async def cost() -> tuple[int, int]:
        await asyncio.sleep(2 * PERIOD_S)
        before = server.requests
        return await workers.writes_during(10 * PERIOD_S), server.requests - before

    jobs, runs = JOBS[:8], 80
    with database(world) as server, mock.patch.object(Placement, "share"):
        workers = Workers(world, URL)
        workers.start("w1", jobs=jobs, jitter=PERIOD_S)
        _, alone = await cost()
        workers.start("w2", "w3", jobs=jobs, jitter=PERIOD_S)
        writes, requests = await cost()
    assert writes == 4 * runs
    assert (requests - alone) / 2 < runs  # each run has two writes that could notify


@pytest.mark.parametrize(
    ("period_s", "duration_s"),
    [(0.75, 0), (2, 1.5), (2, 3.5)],
    ids=["run not seen", "end not seen", "run overdue"],
)
@simulate(seeds=1)
async def test_quiet_writes_do_not_delay_the_worker_that_steps_in(
    world: World, period_s: float, duration_s: float
) -> None:
    with database(world):
        workers = Workers(world, URL)
        hosts = workers.hosts["report"]
        workers.start("w1", "w2", period_s=period_s, ttl=600, catch_up=10)
        await eventually(lambda: len(hosts) == 3)

        async def hang(*_: object, **__: object) -> None:
            await asyncio.Event().wait()

        async def last_run(host: str) -> None:
            running = workers.clients[host]._scheduler._running.get()
            assert running is not None
            running.workers[0].placement.wait_for_turn = hang  # type: ignore[method-assign, assignment]
            await asyncio.sleep(duration_s)

        workers.work = last_run
        await eventually(lambda: len(hosts) == 5)
    assert hosts[3] != hosts[4]
    assert workers.lateness["report"][4] < max(duration_s - period_s, 0) + STEP_IN_S + 0.2


@simulate(seeds=1)
async def test_triggers_and_retries_reach_other_workers_on_postgresql_at_once(world: World) -> None:
    with database(world):
        workers = Workers(world, URL)
        workers.work = mock.AsyncMock(side_effect=ConnectionError)
        workers.start("w1", "w2", period_s=10**9, ttl=600, attempts=3, backoff=0)
        await asyncio.sleep(2)
        await workers.operator.jobs.trigger("report")
        await asyncio.sleep(0.8)
    first, second, third = workers.hosts["report"]
    assert first == third != second


@simulate(seeds=1)
async def test_workers_that_start_long_after_the_scheduled_time_still_take_turns(
    world: World,
) -> None:
    workers = Workers(world)
    workers.start("w1", period_s=20, ttl=600)
    await eventually(lambda: workers.hosts["report"])
    await asyncio.sleep(1)
    world.host("w1").crash()
    await asyncio.sleep(25)
    workers.start(*HOSTS[1:], period_s=20, ttl=600)
    assert await workers.writes_during(3) == len(HOSTS[1:]) + 4


@simulate(seeds=1)
async def test_a_worker_far_back_seldom_looks_at_a_lock_that_is_taken(world: World) -> None:
    placement, state = placement_among(set(JOBS), [JOBS[0]])
    placement._rank = mock.Mock(return_value=10)
    placement.poll = mock.AsyncMock(side_effect=[True, False])
    assert await placement.wait_for_turn(state)
    assert 11 * STEP_IN_S < world.now < 12 * STEP_IN_S


@simulate(seeds=1)
async def test_the_first_worker_takes_its_turn_after_the_head_start_without_a_poll(
    world: World,
) -> None:
    placement, state = placement_among(set(), ["gone"])
    placement._registration.rejoined_at = clock.now()
    placement.poll = mock.AsyncMock()
    assert await placement.wait_for_turn(state)
    assert (world.now, placement.poll.called) == (pytest.approx(HEAD_START_S, abs=0.01), False)


def standby(world: World, **fields: Any) -> tuple[Any, asyncio.Task[None], list[float]]:
    """A worker behind the live owner of a job that is due at 1 s: its placement, the task that ends
    with its turn, and the times of its polls."""
    placement, state = placement_among({"other"}, ["other"])
    placement.versions.state = replace(state, **fields)
    polls: list[float] = []
    placement.poll = mock.AsyncMock(side_effect=lambda: polls.append(round(world.now, 1)))
    wall_clock = mock.Mock(
        now=lambda: world.now, sleep_until=lambda at: asyncio.sleep(max(at - world.now, 0.001))
    )
    job = ScheduledJob(
        mock.Mock(placement=placement, versions=placement.versions, clock=wall_clock)
    )
    return placement, asyncio.create_task(job._wait_for_turn()), polls


@simulate(seeds=1)
async def test_a_standby_polls_once_during_a_long_run_and_leaves_the_backlog_to_the_owner(
    world: World,
) -> None:
    placement, turn, polls = standby(world, is_held=True)
    await asyncio.sleep(0.5)
    publish(placement, replace(placement.versions.state))
    await asyncio.sleep(9.5)
    assert polls == [1 + STEP_IN_S]
    publish(placement, replace(placement.versions.state, is_held=False, last_ended=world.now))
    await turn
    assert polls == [1 + STEP_IN_S, 10 + STEP_IN_S]


@simulate(seeds=1)
async def test_a_standby_leaves_a_retry_to_the_owner_for_one_step(world: World) -> None:
    _, turn, polls = standby(world, runs=[DueRun(0)], retry_at=0.5)
    await turn
    assert polls == [0.5 + STEP_IN_S]


@pytest.mark.parametrize("is_held", [False, True])
@simulate(seeds=1)
async def test_a_standby_polls_only_when_the_throttle_admits_it(
    world: World, is_held: bool
) -> None:
    async def admit(priority: int, interruption: asyncio.Event) -> bool:
        await asyncio.sleep(3)
        return True

    placement, turn, polls = standby(world, is_held=is_held)
    placement._throttle.admit = admit
    await asyncio.sleep(10)
    turn.cancel()
    assert polls == [1 + STEP_IN_S + 3]


@simulate(seeds=1)
async def test_a_job_that_is_passed_to_a_throttled_worker_does_not_wait(world: World) -> None:
    placement, state = placement_among({"other"}, ["other"])
    placement._registration.rejoined_at = clock.now()
    assert await placement.wait_to_check()  # the only check of this round
    placement._order = mock.Mock()
    waiting = asyncio.create_task(placement.wait_for_turn(state))
    await asyncio.sleep(ROUND_S / 10)
    publish(placement, replace(state, owner="me"))
    assert not await waiting
    assert await placement.wait_for_turn(placement.versions.state)
    assert (world.now < ROUND_S, placement._order.called) == (True, False)


@simulate(seeds=1)
async def test_a_throttled_worker_begins_with_the_jobs_in_whose_order_it_is_early(
    world: World,
) -> None:
    placement, _ = placement_among(set(JOBS), ["other"])
    admit = placement._throttle.admit = mock.AsyncMock()
    order = placement._order()
    for placement._me in order:
        await placement.wait_to_check()
    priorities = [call.args[0] for call in admit.call_args_list]
    assert priorities == sorted(set(priorities))


@simulate(seeds=1)
async def test_a_worker_that_wakes_up_late_backs_off_without_a_poll(world: World) -> None:
    async def wait_to_check() -> bool:
        await asyncio.sleep(delays_s.pop(0) if delays_s else 0)
        return True

    delays_s = [3.0]
    placement, state = placement_among(set(JOBS), [JOBS[0]])
    placement._rank = mock.Mock(return_value=10)
    placement.wait_to_check = wait_to_check
    placement.poll = mock.AsyncMock(return_value=False)
    assert await placement.wait_for_turn(state)
    assert world.now == pytest.approx(3 + 10 * STEP_IN_S, abs=0.01)
    assert placement.poll.call_count == 1
