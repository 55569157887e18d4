"""Two programs with the same job name are reported, and two versions of one program are not."""

import asyncio
import functools
import sys
from types import SimpleNamespace

import pytest

from quorate import AsyncClient, HealthReason
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.doctor.jobs import diagnose_jobs
from quorate.recipes.jobs.fleet.name_clash import describe_clash, module_of
from support.simulator import World, simulate, start_service


@pytest.mark.parametrize(
    ("one", "other", "is_clash"),
    [
        ("billing", "search", True),
        ("billing.tasks", "search.tasks", True),
        ("services.billing.tasks", "services.search.tasks", True),
        ("shop.tasks", "shop.jobs", False),
        ("shop.tasks", "shop.tasks.mail", False),
        ("shop", "shop.tasks", False),
        ("tasks", "shop.tasks", False),
        ("", "shop.tasks", False),
    ],
)
def test_modules_in_different_packages_are_different_programs(
    one: str, other: str, is_clash: bool
) -> None:
    assert (describe_clash([one, other]) is not None) == is_clash


def test_a_script_has_the_name_under_which_it_is_imported(monkeypatch: pytest.MonkeyPatch) -> None:
    def job() -> None: ...

    job.__module__ = "__main__"
    script = SimpleNamespace(__file__="/releases/7/billing.py", __spec__=None)
    monkeypatch.setitem(sys.modules, "__main__", script)
    assert module_of(functools.partial(job)) == "billing"
    script.__spec__ = SimpleNamespace(name="shop.billing")
    assert module_of(job) == "shop.billing"


def worker(module: str, interval: float, namespace: str = "", name: str = "cleanup") -> AsyncClient:
    async def cleanup() -> None: ...

    cleanup.__module__ = module
    client = AsyncClient(namespace=namespace)
    client.every(interval, name=name)(cleanup)
    return client


@simulate(seeds=1)
async def test_workers_and_the_doctor_report_a_clash_while_it_lasts(world: World) -> None:
    async def reports(*clients: AsyncClient) -> list[bool]:
        await asyncio.sleep(8)
        findings = diagnose_jobs(await billing.jobs.list())
        reasons = [{each.reason for each in client.health().problems} for client in clients]
        return [
            FindingCode.JOB_NAME_CLASH in {finding.code for finding in findings},
            *(HealthReason.JOB_NAME_CLASH in each for each in reasons),
        ]

    start_service(world)
    billing = worker("billing.tasks", 5)
    async with billing.lifespan():
        for other, is_clash in [
            (worker("search.tasks", 5), True),
            (worker("search.tasks", 7), True),
            (worker("search.tasks", 5, "search"), False),
            (worker("billing.jobs", 7), False),
        ]:
            async with other.lifespan():
                assert await reports(billing, other) == [is_clash] * 3
        assert await reports(billing) == [False, False]


@simulate(seeds=1)
async def test_workers_warn_of_different_code_in_one_package(world: World) -> None:
    async def reasons(*clients: AsyncClient) -> list[HealthReason]:
        await asyncio.sleep(8)
        return [each.reason for client in clients for each in client.health().problems]

    start_service(world)
    first = worker("asyncio.locks", 5)  # these modules have source files
    async with first.lifespan():
        for module, expected in [
            ("asyncio.queues", [HealthReason.MIXED_CODE] * 2),
            ("asyncio.locks", []),
            ("asyncio.without_source", []),
        ]:
            other = worker(module, 5)
            async with other.lifespan():
                assert await reasons(first, other) == expected
                assert first.health().ok


def test_a_module_keeps_its_name_even_if_it_is_not_imported() -> None:
    assert module_of(SimpleNamespace(__module__="billing.tasks")) == "billing.tasks"


@simulate(seeds=1)
async def test_a_job_waits_for_its_implicit_name_while_the_other_jobs_run(world: World) -> None:
    """Search must not replace billing's interval of 5 s with its own 7 s. Another worker of
    billing, and a release that has moved the function within its package, are welcome."""
    start_service(world, ["n1"])
    billing, search = worker("billing.tasks", 5, name=""), worker("search.tasks", 7, name="")
    indexed: list[float] = []

    @search.every(1)
    async def index() -> None:
        indexed.append(world.now)

    async with billing.lifespan():
        await asyncio.sleep(3)
        (before,) = await billing.jobs.list()
        waiting = asyncio.create_task(search.run())
        await asyncio.sleep(8)
        assert indexed
        assert not search.health().ok
        (problem,) = search.health().problems
        assert (problem.subject, problem.reason) == ("job 'cleanup'", HealthReason.JOB_NAME_TAKEN)
        after, _ = jobs = await billing.jobs.list()
        assert (after.schedule, after.workers) == (before.schedule, 1)
        assert [finding.code for finding in diagnose_jobs(jobs)] == [FindingCode.JOB_NAME_CLASH]
        for module in "billing.tasks", "billing.jobs":
            async with (other := worker(module, 5, name="")).lifespan():
                await asyncio.sleep(3)
                assert other.health().ok
        # A program that passes the name shares the job, and does not drive the first one away.
        async with worker("search.tasks", 5).lifespan():
            await asyncio.sleep(3)
            assert billing.health().ok
    await asyncio.sleep(10)  # the name is free once billing has stopped
    assert not search.health().problems
    cleanup, _ = await search.jobs.list()
    assert (cleanup.schedule, cleanup.workers, cleanup.modules) == (
        "every 7 s",
        1,
        ("search.tasks",),
    )
    waiting.cancel()
    await asyncio.wait([waiting])


@simulate(seeds=2)
async def test_of_three_programs_that_start_together_one_at_a_time_has_the_name(
    world: World,
) -> None:
    """No program is registered yet when the others first look. When the first one leaves, the
    other two find the name free at the same moment."""
    start_service(world, ["n1"])
    clients = [worker(module, 5, name="") for module in ("billing", "search", "mail")]
    for client in clients:
        await client.get("connected")
    runs = {client: asyncio.create_task(client.run()) for client in clients}
    while runs:
        await asyncio.sleep(10)
        (owner,) = [client for client in runs if client.health().ok]
        assert [job.workers for job in await owner.jobs.list()] == [1]
        runs[owner].cancel()
        await asyncio.wait([runs.pop(owner)])
