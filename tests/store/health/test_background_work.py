"""Each kind of background work reports why it is not happening, and reports its recovery."""

import asyncio
import contextlib
import os
import sqlite3
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass
from unittest import mock

import pytest

from quorate import (
    AsyncClient,
    HealthProblem,
    HealthReason,
    LeaseExpired,
    Mirror,
    SingletonRun,
    Unauthenticated,
)
from quorate.recipes.jobs.operations import monitor
from quorate.sql import Outbox, OutboxMessage, create_outbox
from support.client.helpers import logged_problems
from support.recipes.bank import Bank
from support.simulator import World, simulate, start_service
from support.system.mistakes.table import Immediate, forever
from support.waiting import eventually
from system.test_users import connect, start_secured

LIMIT_S = 20.0
Work = Callable[[AsyncClient], AbstractAsyncContextManager[object]]


async def problem_of(client: AsyncClient, reason: HealthReason) -> HealthProblem:
    """Wait until the client has a problem with this reason."""

    def find() -> HealthProblem | None:
        return next((each for each in client.health().problems if each.reason is reason), None)

    problem: HealthProblem = await eventually(find, LIMIT_S)
    return problem


async def without_problems(client: AsyncClient) -> None:
    await eventually(lambda: not client.health().problems, LIMIT_S)


def leader(client: AsyncClient) -> AbstractAsyncContextManager[object]:
    client.singleton("mailer")(forever)
    return client.lifespan(grace=0)


@contextlib.asynccontextmanager
async def standby(client: AsyncClient) -> AsyncIterator[None]:
    async with leader(AsyncClient()):
        await asyncio.sleep(2)
        async with leader(client):
            yield


def nightly(client: AsyncClient) -> AbstractAsyncContextManager[object]:
    client.every(10**7, ttl=3600)(forever)
    return client.lifespan(grace=0)


@contextlib.asynccontextmanager
async def mirror(client: AsyncClient) -> AsyncIterator[None]:
    with contextlib.closing(await client.mirror("config/", dict[str, int])):
        yield


WORK: dict[str, Work] = {
    "leader": leader,
    "standby": standby,
    "nightly": nightly,
    "mirror": mirror,
    "object": lambda client: client.replicated("bank", Bank),
    "lease": lambda client: client.lease(ttl=30),
    "group": lambda client: client.join_group("web", {}, ttl=6),
}


@pytest.mark.parametrize("work", WORK)
@simulate(seeds=1)
async def test_a_paused_store_is_reported_and_so_is_its_return(world: World, work: str) -> None:
    start_service(world, ["n1"])
    client = AsyncClient(timeout=600 if work in ("nightly", "mirror", "object", "lease") else 5)
    with logged_problems() as logged, logged_problems("health_recovery") as recovered:
        async with client, WORK[work](client):
            await asyncio.sleep(8)
            assert (client.health().problems, logged) == ((), [])
            world.host("n1").pause()
            problem = await problem_of(client, HealthReason.STORE_UNAVAILABLE)
            assert "n1:7001" in problem.remedy
            assert not client.health()
            await asyncio.sleep(3)
            assert not [each for each in recovered if each.reason is problem.reason]
            world.host("n1").resume()
            await without_problems(client)
    assert problem.reason in {each.reason for each in logged} & {each.reason for each in recovered}


@simulate(seeds=1)
async def test_a_worker_is_not_ready_before_it_has_registered(world: World) -> None:
    start_service(world, ["n1"])
    world.host("n1").pause()
    async with leader(client := AsyncClient()):
        await problem_of(client, HealthReason.STARTING)
        assert not client.health()
    assert client.health().problems == ()


@simulate(seeds=1)
async def test_an_inactive_version_and_a_paused_job_are_warnings(world: World) -> None:
    start_service(world, ["n1"])
    old, new = AsyncClient(), AsyncClient()
    old.every(3600)(forever)
    new.every(1800)(forever)
    async with old.lifespan(grace=0):
        await asyncio.sleep(2)
        async with new.lifespan(grace=0):
            assert "1800" in (await problem_of(old, HealthReason.VERSION_INACTIVE)).cause
            assert old.health().ok
            assert new.health().problems == ()
        await without_problems(old)
        await old.jobs.pause("forever")
        assert "jobs resume forever" in (await problem_of(old, HealthReason.JOB_PAUSED)).remedy
        await old.jobs.resume("forever")
        await without_problems(old)


@simulate(seeds=1)
async def test_a_failing_singleton_is_an_error_until_it_keeps_running(world: World) -> None:
    start_service(world, ["n1"])
    client = AsyncClient()
    errors = [OSError("no route to smtp")] * 2

    @client.singleton("mailer")
    async def mailer(run: SingletonRun) -> None:
        if errors:
            raise errors.pop()
        await forever()

    async with client.lifespan(grace=0):
        assert "smtp" in (await problem_of(client, HealthReason.SINGLETON_FAILING)).cause
        await asyncio.sleep(10)
        assert not client.health()
        await without_problems(client)


@simulate(seeds=1)
async def test_failed_and_overdue_runs_are_warnings_until_a_run_succeeds(world: World) -> None:
    start_service(world, ["n1"])
    client = AsyncClient()
    is_broken = True

    @client.every(5, attempts=1)
    async def report() -> None:
        if is_broken:
            await asyncio.sleep(8)
            raise OSError

    async with client.lifespan(grace=0):
        await problem_of(client, HealthReason.RUN_OVERDUE)
        await problem_of(client, HealthReason.RUN_FAILED)
        assert client.health().ok
        is_broken = False
        await without_problems(client)


@simulate(seeds=1)
async def test_a_process_that_was_blocked_says_so_afterwards(world: World) -> None:
    start_service(world, ["n1"])

    async def worker() -> None:
        async with nightly(AsyncClient()):
            await forever()

    with logged_problems() as logged:
        world.host("w1").run(worker)
        await asyncio.sleep(3)
        world.host("w1").pause()
        await asyncio.sleep(12)
        world.host("w1").resume()
        await asyncio.sleep(2)
    assert [each.reason for each in logged] == [HealthReason.STALLED]


@simulate(seeds=1)
async def test_a_lease_that_ends_inside_its_block_is_reported(world: World) -> None:
    start_service(world, ["n1"])
    async with AsyncClient() as client:
        with contextlib.suppress(LeaseExpired):
            async with client.lease(ttl=3) as lease:
                await client.lease(ttl=3, id=lease.id).revoke()
                problem = await problem_of(client, HealthReason.LEASE_EXPIRED)
        assert str(lease.id) in problem.subject
        assert client.health().problems == ()


@dataclass
class Settings:
    port: int
    workers: int = 1
    payments: bool = True

    def __post_init__(self) -> None:
        if self.workers < 1:
            raise ValueError("too few")


@pytest.mark.parametrize(
    ("kind", "key", "value"),
    [
        (Settings, "workers", "eight"),
        (Settings, "workers", "0"),
        (Settings, "port", None),
        (dict[str, int], "workers", "eight"),
    ],
)
@simulate(seeds=1)
async def test_a_mirror_that_cannot_decode_ages_and_names_the_key(
    world: World, kind: type, key: str, value: str | None
) -> None:
    start_service(world, ["n1"])
    async with AsyncClient() as client:
        await client.put("config/port", "80")
        config: object = await client.mirror("config/", kind)
        assert isinstance(config, Mirror)
        before = config.value
        name = f"config/{key}"
        await (client.delete(name) if value is None else client.put(name, value))
        await client.put("config/payments", "0")
        await asyncio.sleep(8)
        (problem,) = client.health().problems
        assert (problem.reason, config.value) == (HealthReason.INVALID_VALUE, before)
        assert name in problem.cause
        assert config.age >= 8
        await client.put(name, "8")
        await asyncio.sleep(2)
        assert (client.health().problems, config.age < 2) == ((), True)
        assert config.value != before


@simulate(seeds=1)
async def test_a_singleton_that_cannot_write_names_the_full_store(world: World) -> None:
    start_service(world, ["n1"])
    client = AsyncClient()

    @client.singleton("writer")
    async def writer() -> None:
        await client.put("ballast", bytes(2000))
        await client.put("progress", "1")

    await client.set_limits(quota_bytes=1000)
    async with client.lifespan(grace=0):
        assert "writer" in (await problem_of(client, HealthReason.STORE_FULL)).subject


@simulate(seeds=1)
async def test_jobs_that_were_denied_stay_unhealthy_and_leave_a_last_heartbeat(
    world: World,
) -> None:
    await start_secured(world).users.whoami()
    client = connect("qrt_wrong")
    os.environ["QUORATE_HEALTH_DIR"] = "health"
    with mock.patch.object(monitor, "HeartbeatFile") as file, pytest.raises(Unauthenticated):
        async with leader(client):
            await asyncio.sleep(100)
    (problem,) = client.health().problems
    assert problem.reason is HealthReason.UNAUTHENTICATED
    assert file().mock_calls[-1] == mock.call.write(client.health(), has_stopped=True)


@simulate(seeds=1)
async def test_a_relay_reports_a_slow_handler_and_failing_and_dead_messages(world: World) -> None:
    start_service(world, ["n1"])
    client, outbox = AsyncClient(), Outbox("orders")
    uri = f"file:{id(world)}?mode=memory&cache=shared"

    async def open_database() -> sqlite3.Connection:
        return sqlite3.connect(uri, uri=True, factory=Immediate)

    @outbox.relay(client, open_database, attempts=2, backoff=10)
    async def send(message: OutboxMessage) -> None:
        await asyncio.sleep(0 if message.failures else 15)
        raise OSError("broker is down")

    with contextlib.closing(sqlite3.connect(uri, uri=True)) as database:
        create_outbox(database)
        with database:
            message_id = outbox.send(database, "order 1")
        async with client.lifespan(grace=0):
            assert message_id in (await problem_of(client, HealthReason.RUN_OVERDUE)).cause
            assert "broker" in (await problem_of(client, HealthReason.DELIVERY_FAILING)).cause
            await asyncio.sleep(30)
            (problem,) = client.health().problems
            assert "Outbox.dead()" in problem.remedy
            with database:
                assert outbox.discard(database, message_id)
            await without_problems(client)


@simulate(seeds=1)
async def test_a_relay_reports_a_database_that_hangs(world: World) -> None:
    start_service(world, ["n1"])
    client = AsyncClient()

    @Outbox("orders").relay(client, forever)
    async def send(message: OutboxMessage) -> None:
        pass

    async with client.lifespan(grace=0):
        assert "orders" in (await problem_of(client, HealthReason.STALLED)).subject
    assert client.health().problems == ()
