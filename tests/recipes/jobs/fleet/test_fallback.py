"""Work leaves a broken worker or a broken release, and comes back for another try."""

import asyncio
import socket

import pytest

from quorate import AsyncClient, Health, HealthReason
from support.recipes.jobs.shards import JOB, Fleet
from support.simulator import World, simulate, start_service
from support.waiting import eventually


def fleet_with(world: World, broken: set[str]) -> Fleet:
    """Return a fleet whose function raises on the hosts that are in `broken` at that time."""

    async def work(run: object) -> None:
        if socket.gethostname() in broken:
            raise ConnectionError("wrong password")
        await asyncio.Event().wait()

    fleet = Fleet(world)
    fleet.work = work
    return fleet


async def health(fleet: Fleet, host: str) -> Health:
    return await fleet.on(host, fleet.clients[host].health)


def starts_on(fleet: Fleet, host: str) -> int:
    return sum(call.host == host for call in fleet.calls)


@simulate(seeds=1)
async def test_a_broken_worker_loses_its_shards_and_gets_ever_rarer_chances(world: World) -> None:
    """Its two shards fail twice each, and move. They come back after 300 s, and then after 600 s.
    The four shards of the healthy workers run without a break."""
    broken = {"a"}
    fleet = fleet_with(world, broken)
    fleet.start("b", "c", shards=6, ttl=60)
    await asyncio.sleep(10)
    fleet.start("a", shards=6, ttl=60)
    await asyncio.sleep(30)
    moved = {call.run.shard for call in fleet.calls if call.host == "a"}
    others = [call for call in fleet.running if call.run.shard not in moved]
    assert (fleet.loads, starts_on(fleet, "a"), len(others)) == ([3, 3], 4, 4)
    assert [bool(await health(fleet, host)) for host in "abc"] == [False, True, True]
    await asyncio.sleep(800)
    assert (fleet.loads, starts_on(fleet, "a")) == ([3, 3], 8)
    broken.clear()
    await asyncio.sleep(150)
    assert (fleet.loads, (await health(fleet, "a")).problems) == ([2, 2, 2], ())
    assert not any(call.ended for call in others)


@simulate(seeds=1)
async def test_a_shard_that_fails_once_stays_in_its_worker(world: World) -> None:
    broken = {"a", "b"}
    fleet = fleet_with(world, broken)
    fleet.start("a", shards=2)
    await eventually(lambda: len(fleet.calls) == 2)
    broken.clear()
    fleet.start("b", shards=2)
    await asyncio.sleep(10)
    assert [call.host for call in fleet.calls] == ["a", "a", "a", "a", "b"]


@simulate(seeds=1)
async def test_a_shard_that_has_recovered_does_not_move_to_the_next_new_worker(
    world: World,
) -> None:
    """It had asked for another worker when there was none."""
    broken = {"a"}
    fleet = fleet_with(world, broken)
    fleet.start("a", shards=1)
    await eventually(lambda: len(fleet.calls) == 2)
    broken.clear()
    await asyncio.sleep(70)
    fleet.start("b", shards=1)
    await asyncio.sleep(10)
    assert [call.host for call in fleet.calls] == ["a", "a", "a"]


@pytest.mark.parametrize(("old", "new"), [(2, 3), (2, 0)], ids=["other shards", "a singleton"])
@simulate(seeds=1)
async def test_the_old_release_works_while_the_new_one_fails(
    world: World, old: int, new: int
) -> None:
    """The new release fails three times, within 3 s. It tries again after 60 s, and then after
    240 s, unless an operator triggers the job."""
    broken = {"new"}
    fleet = fleet_with(world, broken)
    fleet.start("old", shards=old, ttl=30)
    await eventually(lambda: fleet.loads == [old])
    fleet.start("new", shards=new, ttl=30)
    await asyncio.sleep(30)
    assert [call.host for call in fleet.running] == old * ["old"]
    reasons = {problem.reason for problem in (await health(fleet, "new")).problems}
    assert HealthReason.SINGLETON_FAILING in reasons
    first_try = starts_on(fleet, "new")
    await asyncio.sleep(60)
    second_try = starts_on(fleet, "new")
    await asyncio.sleep(100)
    assert 0 < first_try < second_try == starts_on(fleet, "new")
    assert [call.host for call in fleet.running] == old * ["old"]
    broken.clear()
    await fleet.operator.jobs.trigger(JOB)
    await asyncio.sleep(25)
    assert [call.host for call in fleet.running] == (new or 1) * ["new"]
    assert not (await health(fleet, "new")).problems


@simulate(seeds=1)
async def test_a_repaired_worker_of_the_new_release_starts_at_once(world: World) -> None:
    fleet = fleet_with(world, {"new"})
    fleet.start("old", shards=2)
    await eventually(lambda: fleet.loads == [2])
    fleet.start("new", shards=3)
    await asyncio.sleep(15)
    fleet.start("repaired", shards=3)
    await asyncio.sleep(15)
    assert [call.host for call in fleet.running] == 3 * ["repaired"]


@simulate(seeds=1)
async def test_a_release_with_one_healthy_worker_stays_active(world: World) -> None:
    fleet = fleet_with(world, {"broken"})
    fleet.start("old", shards=2)
    await eventually(lambda: fleet.loads == [2])
    fleet.start("broken", "healthy", shards=3)
    await asyncio.sleep(30)
    assert ([call.host for call in fleet.running], starts_on(fleet, "old")) == (3 * ["healthy"], 2)


@simulate(seeds=1)
async def test_a_healthy_worker_does_not_wait_out_the_backoff_of_a_broken_one(world: World) -> None:
    """After 70 s, the only shard has failed seven times, and its next start is due at 123 s."""
    fleet = fleet_with(world, {"a"})
    fleet.start("a", shards=1, ttl=30)
    await asyncio.sleep(70)
    fleet.start("b", shards=1, ttl=30)
    await asyncio.sleep(3)
    assert [call.host for call in fleet.running] == ["b"]


class Reports:
    """Workers with scheduled jobs, which fail on the hosts in `broken`."""

    def __init__(self, world: World, broken: set[str]) -> None:
        start_service(world, ["n1"])
        self.calls: list[tuple[str, str]] = []  # the run and the host
        self._world = world
        self._broken = broken

    @property
    def hosts(self) -> list[str]:
        return [host for _, host in self.calls]

    def start(self, host: str, period_s: float, jobs: int = 1, **options: object) -> None:
        async def report(run) -> None:
            self.calls.append((run.id, host))
            if host in self._broken:
                raise ConnectionError("wrong password")

        async def serve() -> None:
            async with AsyncClient() as client:
                for number in range(jobs):
                    client.every(period_s, name=f"report-{number}", ttl=60, **options)(report)
                await client.run()

        self._world.host(host).run(serve)

    async def until(self, calls: int) -> None:
        while len(self.calls) < calls:
            await asyncio.sleep(1)


@simulate(seeds=1)
async def test_a_scheduled_job_does_not_return_to_a_worker_in_which_it_fails(world: World) -> None:
    """The healthy worker has all six jobs, and offers the other its share. Each of those jobs then
    loses one run, because it has only one attempt, but no second run."""
    reports = Reports(world, {"broken"})
    reports.start("healthy", 10, jobs=6, attempts=1)
    await reports.until(6)
    reports.start("broken", 10, jobs=6, attempts=1)
    await asyncio.sleep(100)
    lost = [run.split("/")[0] for run, host in reports.calls if host == "broken"]
    assert 0 < len(lost) == len(set(lost))


@simulate(seeds=1)
async def test_the_old_release_finishes_each_run_that_fails_in_the_new_one(world: World) -> None:
    """The new release has another option. It fails three attempts, and is back for the next run."""
    reports = Reports(world, {"new"})
    reports.start("old", 120)
    await reports.until(1)
    reports.start("new", 120, time_limit=9)
    await reports.until(9)
    assert reports.hosts[1:] == 2 * ["new", "new", "new", "old"]
    assert len({run for run, _ in reports.calls[1:]}) == 2


@simulate(seeds=1)
async def test_the_old_schedule_gets_a_run_however_rare_its_runs_are(world: World) -> None:
    """The first wait of the new release is only 60 s, and its run has no attempt left."""
    reports = Reports(world, {"new"})
    reports.start("old", 200, attempts=1)
    await reports.until(1)
    reports.start("new", 200, attempts=1, time_limit=9)
    await reports.until(4)
    assert reports.hosts == ["old", "new", "old", "new"]


@simulate(seeds=1)
async def test_a_new_schedule_stays_active_if_a_retry_succeeds(world: World) -> None:
    broken = {"new"}
    reports = Reports(world, broken)
    reports.start("old", 20)
    await reports.until(1)
    reports.start("new", 10)
    await reports.until(3)
    broken.clear()
    await reports.until(7)
    assert reports.hosts == ["old", *6 * ["new"]]
