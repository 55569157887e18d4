"""A job's reports name what has really happened, and nothing that has not."""

import asyncio
import logging
import time

import pytest

from campaigns.postgres.seeded import database, fail_over, restart_cleanly
from quorate import HealthReason, LockLost
from support.client.helpers import logged_problems
from support.recipes.jobs.workers import Workers
from support.simulator import simulate
from support.waiting import eventually

URL = "postgresql://db/shop?failover_grace=15"
POOL_TIMEOUT = "couldn't get a connection after 30.00 sec"

each_kind = pytest.mark.parametrize("kind", ["singleton", "sharded"])


def start(workers, kind, function, *hosts, shards=1, **options):
    """Start workers with the job "feed", whose function also gets the worker's client."""

    def define(client, host):
        async def feed(run):
            await function(client, run)

        if kind == "sharded":
            client.sharded("feed", shards=shards, **options)(feed)
        else:
            client.singleton("feed", **options)(feed)

    workers.start_with(define, *hosts)


@each_kind
@pytest.mark.parametrize("own_error", [None, ValueError("row 17")], ids=["alone", "in a finally"])
@simulate(seeds=1)
async def test_a_lock_that_is_lost_to_a_new_store_id_is_no_error_of_the_function(
    world, kind, own_error
):
    """The lease of 60 s outlasts the failover, but the next fenced write fails. Quorate has turned
    a `WrongStore` into that `LockLost`, so only an error of the function itself is reported."""
    paged, seen, starts, may_write = [], [], [], asyncio.Event()

    async def feed(client, run):
        starts.append(run.token)
        while not may_write.is_set() or seen:
            await asyncio.sleep(1)
        try:
            if own_error:
                raise own_error
        finally:
            try:
                with run.fenced():
                    await client.put("position", "1")
            except LockLost as error:
                seen.append(error)
                raise

    async def page(run, error):
        paged.append(error)

    with database(world) as server, logged_problems() as logged:
        workers = Workers(world, URL)
        start(workers, kind, feed, "a", ttl=60, on_failure=page)
        await eventually(lambda: starts)
        fail_over(world, server, server.tables.backup())
        may_write.set()
        await eventually(lambda: len(starts) == 2)
        reasons = [run.reason for run in await workers.operator.jobs.runs("feed")]

    assert paged == ([own_error] if own_error else [])
    assert "WrongStore" not in str(reasons)
    assert "raise-tokens" in str(seen[0])
    assert [it for it in logged if "ttl" in it.remedy] == []
    if kind == "singleton":  # a shard is stopped together with the job's lock, and only logs that
        (loss,) = (it for it in logged if it.reason is HealthReason.LOCK_LOST)
        assert "raise-tokens" in loss.cause


@each_kind
@pytest.mark.parametrize("is_paused", [True, False], ids=["paused", "broken"])
@simulate(seeds=1)
async def test_a_higher_ttl_is_advised_only_if_the_lease_has_expired(world, kind, is_paused):
    """A pause of 15 s outlasts the lease of 10 s. No lease protects against an operator."""
    starts = []

    async def feed(client, run):
        starts.append(run.token)
        await asyncio.Event().wait()

    with logged_problems() as logged:
        workers = Workers(world)
        start(workers, kind, feed, "a", ttl=10)
        await eventually(lambda: starts)
        if is_paused:
            world.host("a").pause()
            await asyncio.sleep(15)
            world.host("a").resume()
        else:
            await workers.operator.break_lock("feed/shards-1/0" if kind == "sharded" else "feed")
        await eventually(lambda: len(starts) == 2)
    (loss,) = (it for it in logged if it.reason is HealthReason.LOCK_LOST)
    assert ("ttl" in loss.remedy, "raise-tokens" in loss.cause) == (is_paused, False)


@simulate(seeds=1)
async def test_after_a_clean_restart_a_shard_starts_again_at_most_once_and_is_not_redefined(
    world, caplog
):
    """Worker b leaves, and worker c joins. Two of the four shards stay in worker a throughout."""
    caplog.set_level(logging.INFO, "quorate")
    starts = []

    async def feed(client, run):
        starts.append((client, run.shard))
        await asyncio.Event().wait()

    with database(world) as server:
        workers = Workers(world, URL)
        start(workers, "sharded", feed, "a", "b", shards=4, ttl=20)
        await asyncio.sleep(10)
        restart_cleanly(world, server)
        await asyncio.sleep(10)
        starts.clear()
        world.host("b").terminate()
        await asyncio.sleep(10)
        start(workers, "sharded", feed, "c", shards=4, ttl=20)
        await asyncio.sleep(10)
        (status,) = await workers.operator.jobs.list()
    assert {shard.state for shard in status.shards} == {"running"}
    assert sorted(shard for client, shard in starts if client is workers.clients["a"]) == [
        0,
        1,
        2,
        3,
    ]
    assert [line for line in caplog.messages if "redefined" in line] == []


async def states_during(workers, seconds):
    """Return the states that an operator sees in this time, with a look every five seconds."""
    states, end = set(), time.monotonic() + seconds
    while time.monotonic() < end:
        (status,) = await workers.operator.jobs.list()
        states.add(status.state)
        await asyncio.sleep(5)
    return states


@each_kind
@pytest.mark.parametrize(("fails_after_s", "excused"), [(30, 0), (100, 1)])
@simulate(seeds=1)
async def test_work_that_fails_long_after_each_start_recovers_only_when_it_stops_failing(
    world, kind, fails_after_s, excused
):
    """A first failure after more than a minute may be an accident, but the second is not."""
    failures, is_mended = [], False

    async def feed(client, run):
        await asyncio.sleep(fails_after_s)
        if not is_mended:
            failures.append(time.monotonic())
            raise OSError(POOL_TIMEOUT)
        await asyncio.Event().wait()

    workers = Workers(world)
    start(workers, kind, feed, "a")
    while len(failures) <= excused:
        await asyncio.sleep(1)
    await asyncio.sleep(1)
    with logged_problems("health_recovery") as recoveries:
        assert await states_during(workers, 2.5 * fails_after_s) == {"failed"}
        (status,) = await workers.operator.jobs.list()
        (problem,) = workers.clients["a"].health().problems
        assert (status.failures >= 3, recoveries) == (True, [])
        assert "pool" in status.remedy
        assert problem.remedy == status.remedy

        is_mended = True
        await asyncio.sleep(2 * fails_after_s + 30)
        assert await states_during(workers, 1) == {"running"}
        assert [it.reason for it in recoveries] == [HealthReason.SINGLETON_FAILING]


@each_kind
@simulate(seeds=1)
async def test_work_that_fails_once_after_a_long_time_recovers_within_seconds(world, kind):
    """The database is away once, two minutes after the start. The restart takes 1 s, and the
    recovery 15 s."""
    starts = []

    async def feed(client, run):
        starts.append(run.token)
        if len(starts) == 1:
            await asyncio.sleep(120)
            raise OSError("the database is restarting")
        await asyncio.Event().wait()

    workers = Workers(world)
    start(workers, kind, feed, "a")
    await asyncio.sleep(125)
    (status,) = await workers.operator.jobs.list()
    assert (status.state, "pool" in status.remedy) == ("failed", False)
    await asyncio.sleep(20)
    assert await states_during(workers, 1) == {"running"}
    assert workers.clients["a"].health().problems == ()
