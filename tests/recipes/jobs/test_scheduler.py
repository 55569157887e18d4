"""Registering singletons and jobs with a client, and running them."""

import asyncio
import math
from datetime import UTC, datetime
from functools import partial
from unittest import mock

import pytest

import quorate
from quorate import HealthReason, JobRun, PermissionDenied, SingletonRun
from quorate.client.async_client import AsyncClient
from quorate.errors import UsageError
from quorate.recipes.jobs.fleet.registration import Registration
from quorate.store.api.errors import Unavailable
from support.simulator import World, simulate, start_service
from support.system.simulated import ENDPOINTS, start_replicas

TTL_S = 2.0


@simulate(seeds=1)
async def test_a_lifespan_runs_decorated_functions_and_can_start_again(world: World) -> None:
    start_replicas(world)
    client = AsyncClient(ENDPOINTS, timeout=TTL_S)
    starts = list[int]()

    @client.singleton("mailer", ttl=TTL_S)
    async def mailer(lock: SingletonRun) -> None:
        starts.append(lock.token)

    async def app() -> None:
        for _ in range(2):
            async with client.lifespan(None):
                await asyncio.sleep(1)

    await world.host("w1").run(app)
    assert len(starts) == 2
    assert starts[0] < starts[1]


async def work(lock: SingletonRun) -> None:
    """Do nothing."""


@simulate(seeds=1)
async def test_nothing_runs_after_the_client_is_closed(world: World) -> None:
    start_replicas(world)
    client = AsyncClient(ENDPOINTS)
    client.singleton("mailer")(work)
    async with client:
        running = asyncio.create_task(client.run())
        await asyncio.sleep(1)
    for run in (running, client.run()):
        with pytest.raises(Unavailable, match="closed"):
            await asyncio.wait_for(run, 60)


def test_two_functions_need_two_names() -> None:
    client = AsyncClient(ENDPOINTS)
    client.singleton("mailer")(work)
    with pytest.raises(ValueError, match="'mailer'"):
        client.singleton("mailer")(work)


def test_a_function_that_would_never_run_is_reported(caplog: pytest.LogCaptureFixture) -> None:
    async def body() -> None:
        client = AsyncClient(ENDPOINTS)
        running = asyncio.create_task(client.run())
        for _ in range(2):  # `run` starts a task of its own
            await asyncio.sleep(0)
        assert "singleton()" in caplog.text
        with pytest.raises(UsageError, match="'mailer'"):
            client.singleton("mailer")(work)
        running.cancel()
        await asyncio.wait([running])
        client.singleton("mailer")(work)

    asyncio.run(body())


def test_invalid_functions_are_rejected_when_decorated() -> None:
    client = AsyncClient(ENDPOINTS)
    with pytest.raises(TypeError, match=r"on_failure.*'mailer'"):
        client.singleton("mailer", on_failure=work)(work)  # type: ignore[arg-type]
    with pytest.raises(TypeError, match="`async def`"):
        client.atomic(lambda t: t.put("a", 1))  # type: ignore[arg-type]
    with pytest.raises(TypeError, match=r"@client\.singleton\("):
        client.singleton(work)  # type: ignore[arg-type]
    with pytest.raises(TypeError, match=r"@client\.cron\("):
        client.cron(work)  # type: ignore[arg-type]

    async def nightly(run: JobRun, where: str) -> None: ...

    for decorate in (client.singleton("a"), client.cron("0 3 * * *")):
        with pytest.raises(TypeError, match="arguments"):
            decorate(nightly)
    for decorate in (client.singleton("a", ttl=0), client.cron("* * * * *", ttl=0)):
        with pytest.raises(ValueError, match="ttl"):
            decorate(work)
    with pytest.raises(UsageError, match=r"ttl.*86400"):
        client.singleton("a", ttl=math.inf)(work)


def test_a_job_without_a_name_is_rejected() -> None:
    async def send(where: str, run: JobRun) -> None: ...

    client = AsyncClient(ENDPOINTS)
    nightly = partial(send, "there")
    with pytest.raises(TypeError, match="name="):
        client.cron("0 3 * * *")(nightly)
    client.cron("0 3 * * *", name="nightly")(nightly)


def test_invalid_numbers_are_rejected() -> None:
    with pytest.raises(ValueError, match="attempts"):
        AsyncClient(ENDPOINTS).cron("0 3 * * *", attempts=0)(lambda run: asyncio.sleep(0))
    with pytest.raises(ValueError, match=r"backoff.*-1"):
        AsyncClient(ENDPOINTS).cron("0 3 * * *", backoff=-1)
    AsyncClient(ENDPOINTS).cron("0 3 * * *", backoff=0)(work)


@simulate(seeds=1)
async def test_a_negative_grace_period_is_rejected(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client:
        with pytest.raises(ValueError, match=r"grace.*-1"):
            await asyncio.wait_for(client.run(grace=-1), 60)


@simulate(seeds=1)
async def test_a_stop_may_come_at_any_time_and_leaves_nothing_behind(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client:
        scheduler = client._scheduler
        await scheduler.stop(0)
        running = asyncio.create_task(scheduler.run())
        await scheduler.stop(0)  # before the task has started
        await asyncio.wait_for(running, 1)
        await asyncio.gather(scheduler.run(), scheduler.stop(0), scheduler.stop(0))
        assert client.health().problems == ()
    await asyncio.sleep(1)
    assert len(asyncio.all_tasks()) == 1


@simulate(seeds=1)
async def test_a_cancellation_stops_the_jobs_and_releases_their_locks(world: World) -> None:
    start_service(world, ["n1"])
    async with AsyncClient() as client:
        client.singleton("mailer")(work)
        running = asyncio.create_task(client._scheduler.run())
        await asyncio.sleep(2)
        assert await client.locks()
        running.cancel()
        await asyncio.wait({running})
        assert not await client.locks()


@simulate(seeds=1)
async def test_a_denial_is_reported_until_the_jobs_start_again(world: World) -> None:
    async with AsyncClient(ENDPOINTS) as client:
        client.singleton("mailer")(work)
        with mock.patch.object(Registration, "follow", side_effect=[PermissionDenied("no"), None]):
            with pytest.raises(PermissionDenied):
                await client._scheduler.run()
            (problem,) = client.health().problems
            assert problem.reason is HealthReason.PERMISSION_DENIED
            await asyncio.gather(client._scheduler.run(), client._scheduler.stop(0))
        assert client.health().problems == ()


@simulate(seeds=1)
async def test_a_stop_waits_for_the_end_of_the_registration_for_one_timeout(world: World) -> None:
    async def follow(_: Registration) -> None:
        try:
            await asyncio.sleep(100)
        finally:
            await asyncio.sleep(100)

    async with AsyncClient(ENDPOINTS, timeout=5) as client:
        client.singleton("mailer")(work)
        with mock.patch.object(Registration, "follow", follow):
            running = asyncio.create_task(client._scheduler.run())
            await asyncio.sleep(1)
        await asyncio.gather(running, client._scheduler.stop(0))
        assert world.now == pytest.approx(1 + 5, abs=0.1)
        await asyncio.sleep(1)
        assert not [task for task in asyncio.all_tasks() if "JobSupervisor" in repr(task)]


@pytest.mark.parametrize("is_stopping", [False, True])
@simulate(seeds=1)
async def test_a_cancellation_begins_the_grace_period_or_ends_one_that_has_begun(
    world: World, is_stopping: bool
) -> None:
    """The run needs 5 s, and the cancellation comes after about two of them."""
    start_service(world, ["n1"])
    client, finished = AsyncClient(), []

    @client.every(86_400, run_at_start=True)
    async def report() -> None:
        await asyncio.sleep(5)
        finished.append(True)

    running = asyncio.create_task(client._scheduler.run(grace_s=60))
    await asyncio.sleep(2)
    stopping = [asyncio.create_task(client._scheduler.stop(60))] if is_stopping else []
    await asyncio.sleep(0.1)
    running.cancel()
    await asyncio.wait({running, *stopping})
    assert (running.cancelled(), bool(finished)) == (True, not is_stopping)


@pytest.mark.parametrize("kind", [quorate.Client, quorate.AsyncClient])
def test_a_start_with_microseconds_is_rejected_and_a_fixed_one_is_not(kind, tmp_path):
    """The rejected job has not taken its name, so the corrected one can have it."""
    client, now = kind(tmp_path), datetime(2027, 1, 4, 9, 0, 7, 123_456, UTC)
    with pytest.raises(quorate.InvalidValue, match="run_at_start"):
        client.every(60, name="report", start_at=now)(lambda: None)
    assert callable(
        client.every(60, name="report", start_at=now.replace(microsecond=0))(lambda: None)
    )
