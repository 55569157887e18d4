"""Which problems a worker reports for a state of its job, and when they end."""

import asyncio
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from typing import Any
from unittest import mock

import pytest

from quorate import HealthReason, JobKind, StoreFull, Unavailable
from quorate.errors import BadMessage
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.operations import job_health
from quorate.recipes.jobs.operations.diagnosis import SECOND_LOOK_S, Facts, State, Work
from quorate.recipes.jobs.operations.job_health import LOOK_S, SETTLE_S, JobHealth
from quorate.recipes.jobs.operations.observation import Observation
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.shards.shard_locks import ShardNote
from quorate.recipes.jobs.status import STABLE_S, job_argument
from quorate.recipes.jobs.storage.state import Definition, DueRun, JobState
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


@pytest.mark.parametrize(("moves_s", "is_postponed"), [(3, True), (0, False), (-3, False)])
@pytest.mark.parametrize("ahead_s", [-1, 20])
@simulate(seeds=1)
async def test_a_start_that_each_restart_postpones_is_reported_until_the_job_runs(
    world: World, ahead_s: float, moves_s: float, is_postponed: bool
) -> None:
    workers = Workers(world)
    start = round(time.time() + ahead_s)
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


SHARDED = Definition.sharded(1)
RETURNED = Work(has_returned=True)
STABLE = Work(running_s=3600)


def look(state: State, work: Work | None = None) -> Observation:
    """What a look at the locks finds. Waiting work is the same run in each look."""
    status = mock.Mock(state=state, shards=(), next_time=None, attempt=0, cause="", remedy="")
    return Observation(Facts("job", "shop", (work or Work(is_due=True),), workers=1), status)


def queues_with(note: ShardNote | None) -> mock.Mock:
    return mock.Mock(entries=lambda _: [mock.Mock(note=note)] if note else [])


def waiting_health(definition: Definition = SINGLETON) -> JobHealth:
    health = health_of(definition)
    health.check(state_of(definition), may_be_waiting=True)
    return health


@pytest.mark.parametrize(
    ("state", "is_queued", "shards", "wants_look"),
    [
        (state_of(SHARDED), True, None, True),
        (state_of(SHARDED), False, None, False),
        (state_of(SHARDED, is_paused=True), True, None, False),
        (state_of(SCHEDULE), True, None, False),
        (None, True, None, False),
        (state_of(SHARDED), False, queues_with(None), True),
        (state_of(SHARDED), False, queues_with(ShardNote()), True),
        (state_of(SHARDED), False, queues_with(ShardNote("w1")), False),
    ],
)
def test_the_locks_are_read_only_while_active_work_may_be_waiting(
    now: mock.Mock, state: JobState | None, is_queued: bool, shards: Any, wants_look: bool
) -> None:
    health = waiting_health(SHARDED)
    health.shards = shards
    health.check(state, may_be_waiting=is_queued)
    assert not health.wants_look
    for _ in range(2):
        now.return_value += LOOK_S
        assert health.wants_look == wants_look
        health.show(look(State.RUNNING))
        assert not health.wants_look


def test_a_wait_that_may_pass_is_reported_once_a_second_look_confirms_it(now: mock.Mock) -> None:
    health = waiting_health()
    for after_s, state, expected in [
        (0, State.GRACE_PERIOD, {HealthReason.GRACE_PERIOD}),
        (60, State.LOCKED_OUT, set()),
        (SECOND_LOOK_S, State.LOCKED_OUT, {HealthReason.LOCK_HELD}),
        (0, State.RUNNING, set()),
    ]:
        now.return_value += after_s
        health.show(look(state))
        assert reasons(health) == expected


def test_a_reported_wait_continues_when_another_run_is_the_one_that_waits(now: mock.Mock) -> None:
    health, observation = waiting_health(SCHEDULE), look(State.LOCKED_OUT)
    for next_time in 1, 1, 2:
        now.return_value += SECOND_LOOK_S
        observation.status.next_time = next_time
        health.show(observation)
    assert reasons(health) == {HealthReason.LOCK_HELD}


@pytest.mark.parametrize(
    "end",
    [
        JobHealth.note_start,
        JobHealth.show_nothing,
        lambda health: health.check(state_of(SINGLETON), may_be_waiting=False),
    ],
    ids=["start", "outage", "left the queue"],
)
def test_a_wait_that_has_ended_does_not_confirm_the_next_one(
    now: mock.Mock, end: Callable[[JobHealth], None]
) -> None:
    health = waiting_health()
    for _ in range(2):
        now.return_value += SECOND_LOOK_S
        health.show(look(State.LOCKED_OUT))
    end(health)
    assert not reasons(health)
    health.check(state_of(SINGLETON), may_be_waiting=True)
    health.show(look(State.LOCKED_OUT))
    assert not reasons(health)


def test_a_look_that_ends_after_the_wait_reports_nothing() -> None:
    health = health_of(SINGLETON)
    health.show(look(State.GRACE_PERIOD))
    assert not reasons(health)


def test_a_start_ends_a_failed_request_but_not_the_wait_of_another_shard() -> None:
    health = waiting_health(SHARDED)
    health.shards = queues_with(None)
    health.show(look(State.GRACE_PERIOD))
    health.work.report_error(Unavailable("no leader"), "cannot run")
    health.note_start()
    assert reasons(health) == {HealthReason.GRACE_PERIOD}


@pytest.mark.parametrize(
    ("is_stuck", "state", "expected"),
    [
        (False, State.NOT_RUNNING, {HealthReason.JOB_NOT_RUNNING}),
        (True, State.NOT_RUNNING, {HealthReason.RUN_OVERDUE}),
        (True, State.LOCKED_OUT, {HealthReason.RUN_OVERDUE, HealthReason.LOCK_HELD}),
    ],
)
def test_an_unknown_cause_is_not_reported_by_a_worker_that_knows_it(
    now: mock.Mock, is_stuck: bool, state: State, expected: set[HealthReason]
) -> None:
    health = waiting_health()
    if is_stuck:
        health.report_stuck(1, "job", StopReason.LOCK_LOST, is_held=False)
    for _ in range(2):
        now.return_value += SECOND_LOOK_S
        health.show(look(state))
    assert reasons(health) == expected


def failing_health(definition: Definition, **fields: Any) -> JobHealth:
    health = health_of(definition)
    health.check(state_of(definition, **fields), may_be_waiting=False)
    health.report_failure(Failure(OSError()), 0 if definition.shards else None)
    return health


@pytest.mark.parametrize(
    ("definition", "state", "after_s", "is_over"),
    [
        (SCHEDULE, state_of(SCHEDULE), SETTLE_S + 1, True),
        (SCHEDULE, state_of(SCHEDULE), 1, False),  # the state may be from before the failure
        (SCHEDULE, state_of(SCHEDULE, failures=1), SETTLE_S + 1, False),
        (SCHEDULE, state_of(SCHEDULE, runs=[DueRun(0, error="OSError")]), SETTLE_S + 1, False),
        (SINGLETON, state_of(SINGLETON), SETTLE_S + 1, False),
        (SINGLETON, state_of(SCHEDULE), SETTLE_S + 1, True),
        (SHARDED, state_of(SINGLETON), SETTLE_S + 1, False),
    ],
)
def test_a_failure_ends_with_the_errors_of_a_scheduled_job_or_with_its_definition(
    now: mock.Mock, definition: Definition, state: JobState, after_s: float, is_over: bool
) -> None:
    health = failing_health(definition)
    now.return_value = after_s
    health.check(state, may_be_waiting=False)
    assert bool(reasons(health)) != is_over


@pytest.mark.parametrize("has_lost_work", [False, True])
def test_a_worker_whose_work_has_gone_to_others_stays_unhealthy(
    now: mock.Mock, has_lost_work: bool
) -> None:
    health = failing_health(SCHEDULE)
    health.has_lost_work = lambda: has_lost_work
    now.return_value = SETTLE_S + 1
    health.check(state_of(SCHEDULE, last_ended=1), may_be_waiting=False)
    assert bool(reasons(health)) == has_lost_work


@pytest.mark.parametrize("trouble", ["failure", "pause", "request"])
def test_a_scheduled_job_has_recovered_only_with_a_run_that_is_done_after_its_trouble(
    now: mock.Mock, trouble: str
) -> None:
    """The run that has ended at the time 2 is the last one before or during the trouble."""

    def has_recovered(**fields: Any) -> bool:
        now.return_value += SETTLE_S + 1
        health.check(state_of(SCHEDULE, **fields), may_be_waiting=False)
        return bool(recovered)

    health = health_of(SCHEDULE)
    with logged_problems("health_recovery") as recovered:
        if trouble == "failure":
            has_recovered(last_ended=1, is_paused=True)  # so that a recovery is already awaited
            has_recovered(last_ended=2, failures=1)
            health.report_failure(Failure(OSError()))
        elif trouble == "pause":
            for is_paused in True, False:  # so that a recovery is already awaited
                has_recovered(last_ended=1, is_paused=is_paused)
            assert not has_recovered(last_ended=2, is_paused=True)
        else:
            has_recovered(last_ended=2)
            health.work.report_error(StoreFull("it is full"), "cannot run")
            health.note_start()
        assert not has_recovered(last_ended=2)
        assert not has_recovered(last_ended=3, failures=1)
        assert has_recovered(last_ended=4)


@pytest.mark.parametrize(
    ("state", "after_s", "has_recovered"),
    [
        (state_of(SINGLETON, is_held=True), SETTLE_S + 1, True),
        (state_of(SINGLETON, is_held=True), 1, False),
        (state_of(SINGLETON), SETTLE_S + 1, False),
        (state_of(SINGLETON, is_held=True, is_paused=True), SETTLE_S + 1, False),
        (state_of(SCHEDULE, is_held=True), SETTLE_S + 1, False),
        (state_of(SINGLETON, is_held=True, runs=[DueRun(0)]), SETTLE_S + 1, False),
        (state_of(SINGLETON, is_held=True, runs=[DueRun(0)]), STABLE_S, True),
    ],
)
def test_a_singleton_recovers_only_if_its_state_agrees_with_its_lock(
    now: mock.Mock, state: JobState, after_s: float, has_recovered: bool
) -> None:
    health = failing_health(SINGLETON)
    health.check(state, may_be_waiting=False)
    now.return_value = after_s
    with logged_problems("health_recovery") as recovered:
        assert health.wants_look == has_recovered
        health.show(look(State.IDLE, RETURNED))
    assert (bool(recovered), not reasons(health)) == (has_recovered, has_recovered)


@pytest.mark.parametrize(
    ("definition", "has_failed", "is_watched"),
    [(SINGLETON, True, True), (SINGLETON, False, False), (SCHEDULE, True, False)],
)
def test_only_a_singleton_that_has_failed_may_recover_without_a_change_of_its_state(
    definition: Definition, has_failed: bool, is_watched: bool
) -> None:
    health = failing_health(definition) if has_failed else health_of(definition)
    health.check(state_of(definition), may_be_waiting=False)
    assert health.has_suspicion == is_watched


def test_a_sharded_job_has_not_recovered_while_a_shard_fails_in_this_worker(now: mock.Mock) -> None:
    health = failing_health(SHARDED)
    now.return_value = STABLE_S
    health.show(look(State.RUNNING, STABLE))
    assert reasons(health)
    health.forget_shard(0)
    health.check(state_of(SHARDED), may_be_waiting=False)
    assert not reasons(health)


@pytest.mark.parametrize("trouble", ["failure", "pause", "request"])
def test_running_work_has_recovered_only_once_its_latest_trouble_is_long_enough_ago(
    now: mock.Mock, trouble: str
) -> None:
    health = health_of(SHARDED)
    if trouble == "failure":
        health.report_failure(Failure(OSError()))
    elif trouble == "request":
        health.work.report_error(StoreFull("it is full"), "cannot run")
    health.check(state_of(SHARDED, is_paused=trouble == "pause"), may_be_waiting=False)
    health.note_start()
    with logged_problems("health_recovery") as recovered:
        for seconds, count in (STABLE_S - 1, 0), (STABLE_S, 1):
            now.return_value = seconds
            health.check(state_of(SHARDED), may_be_waiting=False)
            health.show(look(State.RUNNING, STABLE))
            assert len(recovered) == count


def test_a_recovery_leaves_a_problem_whose_cause_remains(now: mock.Mock) -> None:
    health = failing_health(SINGLETON, is_held=True)
    health.check_name(["billing", "search"], has_mixed_code=False)
    now.return_value = SETTLE_S + 1
    health.show(look(State.IDLE, RETURNED))
    assert reasons(health) == {HealthReason.JOB_NAME_CLASH}
