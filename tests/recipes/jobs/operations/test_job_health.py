"""Which problems a worker reports for a state of its job, and when they end."""

import asyncio
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any
from unittest import mock

import pytest

from quorate import HealthReason, JobKind, StoreFull, Unavailable
from quorate.errors import BadMessage
from quorate.recipes.jobs.operations import job_health
from quorate.recipes.jobs.operations.diagnosis import Facts, Work
from quorate.recipes.jobs.operations.job_health import SETTLE_S, JobHealth
from quorate.recipes.jobs.operations.observation import Observation
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.status import STABLE_S, job_argument
from quorate.recipes.jobs.storage.state import Definition, JobState
from quorate.store.health import registry
from quorate.store.health.registry import STALL_S, HealthRegistry
from support.client.helpers import logged_problems
from support.recipes.jobs.workers import Workers
from support.simulator import World, simulate

SINGLETON = Definition(JobKind.SINGLETON)
SCHEDULE = Definition(JobKind.SCHEDULE, interval_s=1)
NO_TABLE = OSError("no such table: quorate_outbox")


@pytest.fixture
def now() -> Iterator[mock.Mock]:
    """The clock, which a test sets with `return_value`."""
    clock = mock.Mock(**{"now.return_value": 0})
    with mock.patch.object(job_health, "clock", clock), mock.patch.object(registry, "clock", clock):
        yield clock.now


def health_of(definition: Definition) -> JobHealth:
    return JobHealth(HealthRegistry(), "job", definition, "shop")


def state_of(definition: Definition, **fields: Any) -> JobState:
    return JobState("job", definition, 1, 0, 0, **fields)


def reasons(health: JobHealth) -> set[HealthReason]:
    return {problem.reason for problem in health._registry.snapshot().problems}


@pytest.mark.parametrize(
    ("definition", "error", "reason"),
    [
        (SINGLETON, OSError(), HealthReason.SINGLETON_FAILING),
        (SINGLETON, StoreFull("it is full"), HealthReason.STORE_FULL),
        (SINGLETON, NO_TABLE, HealthReason.MISSING_TABLE),
        (SCHEDULE, StoreFull("it is full"), HealthReason.RUN_FAILED),
        (SCHEDULE, NO_TABLE, HealthReason.RUN_FAILED),
    ],
)
def test_the_failure_of_a_singleton_is_diagnosed_and_that_of_a_run_is_a_warning(
    definition: Definition, error: Exception, reason: HealthReason
) -> None:
    health = health_of(definition)
    health.report_failure(Failure(error))
    assert reasons(health) == {reason}


def test_the_remedy_for_a_missing_table_is_given_once(caplog: pytest.LogCaptureFixture) -> None:
    remedy = "create the table with quorate.create_fence(), or in Django with `manage.py migrate`"
    health_of(SINGLETON).report_failure(Failure(OSError(f"no such table: quorate_fence; {remedy}")))
    assert caplog.text.count(remedy) == 1


@pytest.mark.parametrize(
    ("error", "renewed_at", "after_s", "has_recovered"),
    [
        (Unavailable("no leader"), 1, 3, False),
        (Unavailable("no leader"), 3, 3, True),
        (Unavailable("no leader"), 0, STALL_S + 1, True),
        (KeyError(), 3, STALL_S + 1, False),
    ],
)
def test_a_failed_request_is_forgotten_if_its_retry_has_not_failed(
    now: mock.Mock, error: Exception, renewed_at: float, after_s: float, has_recovered: bool
) -> None:
    health = health_of(SINGLETON)
    health.work.report_error(error, "cannot run")
    now.return_value = after_s
    health.check_requests(renewed_at)
    assert bool(reasons(health)) != has_recovered


@pytest.mark.parametrize("reason", [HealthReason.MIXED_CODE, HealthReason.VERSION_INACTIVE])
def test_a_deployment_is_reported_only_if_it_lasts(now: mock.Mock, reason: HealthReason) -> None:
    def check(cause: HealthReason | None) -> tuple[bool, set[HealthReason]]:
        now.return_value += SETTLE_S + 1
        health.check_name([], has_mixed_code=cause is HealthReason.MIXED_CODE)
        active = SINGLETON if cause is HealthReason.VERSION_INACTIVE else SCHEDULE
        health.check(state_of(active), may_be_waiting=False)
        return health.has_suspicion, reasons(health)

    health = health_of(SCHEDULE)
    assert check(reason) == (True, set())
    assert check(reason) == (True, {reason})
    assert check(None) == (False, set())


def test_a_name_clash_replaces_the_inactive_version_that_it_causes(now: mock.Mock) -> None:
    health = health_of(SCHEDULE)
    for modules in [], [], ["billing", "search"]:
        now.return_value += SETTLE_S + 1
        health.check_name(modules, has_mixed_code=False)
        health.check(state_of(SINGLETON), may_be_waiting=False)
    assert reasons(health) == {HealthReason.JOB_NAME_CLASH}


def test_a_shard_that_looks_stable_right_after_an_outage_has_not_recovered(now: mock.Mock) -> None:
    """The shard has failed and lost its lock in the outage, but the store still has its old key."""
    health = health_of(sharded := Definition.sharded(1))
    facts = Facts("job", "shop", (Work(0, running_s=3600),), workers=1)
    running = Observation(facts, mock.Mock(state="running", shards=()))
    with logged_problems("health_recovery") as recovered:
        health.report_failure(Failure(OSError()), 0)
        health.forget_shard(0)
        now.return_value = 100
        health.check(state_of(sharded), may_be_waiting=False)
        health.show_nothing()
        for after_s, count in (1, 0), (STABLE_S, 1):
            now.return_value += after_s
            health.show(running)
            assert len(recovered) == count


def test_an_unusable_state_is_reported_until_it_is_replaced() -> None:
    health = health_of(SCHEDULE)
    health.check_state(BadMessage("not JSON"))
    health.check(None, may_be_waiting=False)
    assert reasons(health) == {HealthReason.INVALID_VALUE}
    health.check_state(None)
    assert not reasons(health)


def test_a_remedy_names_the_namespace_and_all_problems_end_with_the_worker() -> None:
    health = health_of(SCHEDULE)
    health.check(state_of(SCHEDULE, is_paused=True), may_be_waiting=False)
    assert "resume job --namespace shop" in health._registry.snapshot().problems[0].remedy
    health.check_name(["billing", "search"], has_mixed_code=False)
    health.close()
    assert not reasons(health)


def test_a_remedy_has_no_option_for_an_empty_namespace() -> None:
    assert job_argument("job", "") == "job"


@pytest.mark.slow
@pytest.mark.parametrize(("moves_s", "is_postponed"), [(3, True), (0, False), (-3, False)])
@pytest.mark.parametrize("ahead_s", [-1, 20])
@simulate(seeds=1)
async def test_a_start_that_each_restart_postpones_is_reported_until_the_job_runs(
    world: World, ahead_s: float, moves_s: float, is_postponed: bool
) -> None:
    workers = Workers(world)
    start = time.time() + ahead_s
    reasons, warnings = [], []
    for number in range(3):
        host = f"w{number}"
        start_at = datetime.fromtimestamp(start + number * moves_s, UTC)
        workers.start(host, period_s=20, start_at=start_at)
        await asyncio.sleep(3)
        reasons.append([problem.reason for problem in workers.clients[host].health().problems])
        warnings.append(sum("start_at" in event.what for event in world.events))
        if number < 2:
            world.host(host).terminate()
    assert reasons == [[], [], [HealthReason.JOB_POSTPONED] * is_postponed]
    assert warnings == ([0, 1, 2] if is_postponed else [0, 0, 0])
    await asyncio.sleep(20)
    assert (workers.hosts["report"], workers.clients["w2"].health().problems) == (["w2"], ())
