"""What the registry logs, and when."""

import asyncio

from quorate import HealthReason, IncompatibleVersion, PermissionDenied, Unavailable
from quorate.store.health.registry import (
    RECURRENCE_S,
    REMINDER_S,
    STALL_S,
    HealthRegistry,
)
from support.client.helpers import logged_problems
from support.simulator import World, simulate
from support.sleep import after_sleep


@simulate(seeds=1)
async def test_a_problem_is_logged_once_a_minute_and_its_end_once(world: World) -> None:
    registry = HealthRegistry()
    job = registry.indicator("job 'a'")
    with logged_problems() as logged, logged_problems("health_recovery") as recovered:
        for _ in range(int(2.5 * REMINDER_S)):
            job.report_error(PermissionDenied("no"), "cannot run")
            await asyncio.sleep(1)
        (problem,) = registry.snapshot().problems
        assert not registry.snapshot()
        job.recover()
        job.recover()
    assert (logged, recovered) == ([problem] * 3, [problem])
    assert registry.snapshot()


@simulate(seeds=1)
async def test_an_incompatible_version_is_reported_with_its_own_advice(world: World) -> None:
    registry = HealthRegistry()
    copy = registry.indicator("object 'a'")
    with logged_problems():
        copy.report_error(IncompatibleVersion("it was migrated", "pass migrations"), "cannot call")
    (problem,) = registry.snapshot().problems
    assert (problem.cause, problem.remedy) == ("cannot call: it was migrated", "pass migrations")


@simulate(seeds=1)
async def test_an_outage_is_logged_once_and_ends_with_its_last_subject(world: World) -> None:
    registry = HealthRegistry()
    first, second = registry.indicator("job 'a'"), registry.indicator("job 'b'")
    with logged_problems() as logged, logged_problems("health_recovery") as recovered:
        first.report_error(Unavailable("down"), "cannot run")
        second.report_error(Unavailable("down"), "cannot run")
        first.recover()
        assert (len(logged), len(recovered)) == (1, 0)
        assert [each.subject for each in registry.snapshot().problems] == ["job 'b'"]
        second.recover()
    assert len(recovered) == 1


@simulate(seeds=1)
async def test_a_problem_that_comes_and_goes_is_rate_limited_but_not_lost(world: World) -> None:
    registry = HealthRegistry()
    job = registry.indicator("job 'a'")
    with logged_problems() as logged:
        for _ in range(100):
            job.recover()
            job.report_error(Unavailable("down"), "cannot run")
        assert len(logged) == 1
        await asyncio.sleep(RECURRENCE_S + 1)
        registry.review()
    assert len(logged) == 2


@simulate(seeds=1)
async def test_work_that_misses_its_deadline_is_reported_until_it_resumes(world: World) -> None:
    registry = HealthRegistry()
    relay = registry.indicator("outbox 'a'")
    for _ in range(2):
        relay.expect_progress(HealthReason.STALLED, "hangs", "restart it")
        await asyncio.sleep(STALL_S - 1)
        assert registry.snapshot().problems == ()
        await asyncio.sleep(2)
        assert [each.reason for each in registry.snapshot().problems] == [HealthReason.STALLED]
    relay.close()
    assert registry.snapshot().problems == ()


@simulate(seeds=1)
async def test_time_asleep_does_not_count_towards_a_deadline(world: World) -> None:
    registry = HealthRegistry()
    relay = registry.indicator("outbox 'a'")
    relay.expect_progress(HealthReason.STALLED, "hangs", "restart it")
    with after_sleep(3600), logged_problems() as logged:
        assert registry.snapshot().ok
        relay.expect_progress(HealthReason.STALLED, "hangs", "restart it")
        assert logged == []
        await asyncio.sleep(STALL_S + 1)
        assert not registry.snapshot().ok


def test_the_warnings_begin_after_the_last_error() -> None:
    """The reasons are listed with the errors first, so these two are on either side of the line."""
    registry = HealthRegistry()
    job = registry.indicator("job 'a'")
    job.report(HealthReason.INTERNAL_ERROR, "has failed", "report it")
    assert not registry.snapshot().ok
    job.report(HealthReason.VERSION_INACTIVE, "is outdated", "deploy it")
    assert registry.snapshot().ok
