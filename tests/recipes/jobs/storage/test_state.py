"""The rules by which each scheduled time gets exactly one outcome, and each attempt counts once."""

from typing import Any

import msgspec
import pytest

from quorate import JobKind, LockLost, RunOutcome
from quorate.recipes.jobs.storage.schedule import DAY_S
from quorate.recipes.jobs.storage.state import Attempt, Definition, DueRun, JobState


def every(interval_s: float = 10, **options: Any) -> Definition:
    return Definition(JobKind.SCHEDULE, interval_s=interval_s, **options)


def job(**options: Any) -> JobState:
    """A job that is due at 10, 20, 30 and so on."""
    return JobState("job", every(**options), 1, cursor=0, streak_start=0)


def queued(state: JobState) -> list[float]:
    return [run.scheduled for run in state.runs]


def skipped(state: JobState) -> list[tuple[float, int]]:
    """The first time and the number of times in each record."""
    return [(record.scheduled.timestamp(), record.count) for record in state.new_records]


def begun(state: JobState, token: int = 5) -> DueRun:
    state.collect(10)
    state.begin(state.runs[0], Attempt(token, "worker", 11))
    return state.runs[0]


def test_runs_have_different_ids() -> None:
    runs = [DueRun(60), DueRun(61), DueRun(61.5), DueRun(60, "manual")]
    assert [run.id("job").removeprefix("job/1970-01-01T") for run in runs] == [
        "00:01Z",
        "00:01:01Z",
        "00:01:01.500Z",
        "00:01Z/manual",
    ]


def test_each_time_is_queued_or_skipped_once() -> None:
    state = job(catch_up=2)
    for now in 20, 20, 30, 70, 70:
        state.collect(now)
    assert (queued(state), sorted(skipped(state))) == ([60, 70], [(10, 1), (20, 2), (40, 2)])
    last_times = [it.last_scheduled and it.last_scheduled.timestamp() for it in state.new_records]
    assert last_times == [None, 30, 50]


def test_a_record_does_not_span_times_that_a_pause_has_skipped() -> None:
    state = job(catch_up=3, max_delay_s=1)
    state.set_paused(True, 15)
    state.set_paused(False, 35)
    assert (queued(state), state.cursor) == ([10], 30)
    state.collect(45)
    state.skip_late_runs(45)
    assert (queued(state), skipped(state)) == ([], [(20, 2), (10, 1), (40, 1)])
    assert state.new_records[0].reason != state.new_records[1].reason


def test_a_time_that_a_pause_skips_has_another_reason_than_one_that_was_missed() -> None:
    state = job()
    state.set_paused(True, 25)
    state.collect(35)
    missed, paused = state.new_records
    assert missed.reason != paused.reason


def test_started_and_triggered_runs_are_never_skipped() -> None:
    state = job(max_delay_s=5)
    begun(state)
    state.trigger("manual", 12)
    state.collect(41)
    state.skip_late_runs(41)
    assert queued(state) == [10, 12, 40]


def test_a_paused_job_runs_only_when_triggered() -> None:
    state = job()
    state.set_paused(True, 15)
    assert state.next_run() is None
    state.trigger("manual", 16)
    assert state.next_run() == DueRun(16, "manual")


def test_a_trigger_counts_once_and_ends_the_backoff() -> None:
    state = job()
    state.retry_at = 99
    state.trigger("first", 1)
    state.trigger("second", 2)  # the first is still waiting
    assert (queued(state), state.retry_at) == ([1], 0)
    state.begin(state.runs[0], Attempt(5, "worker", 3))
    state.trigger("second", 4)  # a retry of the same request
    assert queued(state) == [1]
    state.trigger("third", 5)
    assert queued(state) == [1, 5]


def test_the_old_schedule_counts_until_the_change_and_the_new_one_after_it() -> None:
    state = job(catch_up=9)
    state.redefine(every(3, catch_up=9), 2, 25)
    state.collect(28)
    assert (queued(state), state.generation) == ([10, 20, 27], 2)


def test_a_job_that_becomes_a_singleton_drops_its_runs_and_restarts_when_triggered() -> None:
    state = job()
    state.redefine(Definition(JobKind.SINGLETON), 2, 15)
    state.collect(50)
    state.trigger("manual", 50)
    assert (state.runs, state.is_restart_due) == ([], True)


@pytest.mark.parametrize(("catch_up", "covered"), [(1, (1000, 1000)), (2, (990, 1000))])
def test_times_that_ran_while_the_clock_was_ahead_do_not_run_again(
    catch_up: int, covered: tuple[int, int]
) -> None:
    state = job(catch_up=catch_up)
    state.collect(1000)
    state.runs.clear()
    state.retry_at = 1001
    ran = []
    for now in 5, 15, 975, 1005, 1015:
        state.collect(now)
        ran += queued(state)
        state.runs.clear()
        assert state.covered == (covered if now < 1000 else None)
    assert ran == ([10, 970, 990, 1010] if catch_up == 1 else [10, 960, 970, 980, 1010])
    assert state.retry_at == 0


def test_a_cursor_that_is_days_ahead_is_set_back() -> None:
    state = job()
    state.cursor = 2 * DAY_S
    state.collect(5)
    assert (state.cursor, state.covered) == (5, (2 * DAY_S, 2 * DAY_S))


def test_an_attempt_belongs_to_its_token_and_excludes_only_earlier_holders() -> None:
    state = job()
    run = begun(state, token=5)
    state.collect(20)
    assert [state.run_of(token) for token in (4, 5, 6)] == [None, run, None]
    state.reject_former_holder(5)
    state.reject_former_holder(6)
    with pytest.raises(LockLost):
        state.reject_former_holder(4)


def test_a_run_fails_permanently_when_its_attempts_are_used_up() -> None:
    state = job(attempts=2)
    run = begun(state)
    state.fail(run, "error", 12)
    assert (run.attempt, state.retry_at, state.new_records) == (None, 13, [])
    state.begin(run, Attempt(6, "other", 14))
    assert state.retry_at == 0
    state.fail(run, "error", 15)
    (record,) = state.new_records
    assert (record.outcome, record.attempts, record.worker) == (RunOutcome.FAILED, 2, "other")
    assert (run.started, state.runs, state.failures) == (11, [], 1)


def test_a_success_resets_the_failures() -> None:
    state = job()
    state.failures = 3
    run = begun(state)
    run.attempt = None
    state.finish(run, RunOutcome.DONE, "", 12)
    assert (state.failures, state.new_records[0].attempts) == (0, 1)


def test_each_attempt_is_refunded_at_most_once() -> None:
    state = job()
    run = begun(state)
    for _ in range(2):
        state.refund(run)
        state.refund(run)
        assert run.attempts == 0
        state.begin(run, Attempt(6, "other", 14))


def test_a_refunded_attempt_that_comes_to_its_own_end_counts() -> None:
    failed, done = job(), job()
    for state in failed, done:
        state.refund(begun(state))
    failed.fail(failed.runs[0], "error", 12)
    done.finish(done.runs[0], RunOutcome.DONE, "", 12)
    assert [record.attempts for record in failed.new_records + done.new_records] == [1, 1]


def test_a_cron_expression_is_a_schedule_too() -> None:
    state = JobState("job", Definition(JobKind.SCHEDULE, cron="* * * * *"), 1, 0, 0)
    state.collect(61)
    assert queued(state) == [60]


@pytest.mark.parametrize(
    ("requested", "is_paused", "runs"),
    [(0, False, 1), (5, False, 0), (999, False, 1), (0, True, 0)],
)
def test_workers_that_start_together_request_one_run(
    requested: float, is_paused: bool, runs: int
) -> None:
    state = job()
    state.start_requested, state.is_paused = requested, is_paused
    state.request_at_start(worker_started=4, now=6)
    assert (len(state.runs), state.start_requested) == (runs, 6 if runs else requested)


def test_jitter_spreads_jobs_with_one_schedule() -> None:
    definition = Definition(JobKind.SCHEDULE, cron="@hourly", jitter_s=600)
    delays = [JobState(f"job-{n}", definition, 1, 0, 0).next_scheduled() for n in range(100)]
    assert {delay // 60 for delay in delays} == set(range(10))


@pytest.mark.parametrize("jitter_s", [-1, 1e6])
def test_jitter_must_be_in_range(jitter_s: float) -> None:
    with pytest.raises(ValueError, match="jitter must be from 0"):
        Definition(JobKind.SCHEDULE, cron="@hourly", jitter_s=jitter_s).validate()


@pytest.mark.parametrize(("outcome", "last"), [(RunOutcome.DONE, 20), (RunOutcome.FAILED, 10)])
def test_any_outcome_frees_the_job_but_only_done_is_a_success(
    outcome: RunOutcome, last: float
) -> None:
    run = DueRun(20, started=20)
    definition = Definition(JobKind.SCHEDULE, interval_s=10)
    state = JobState("job", definition, 1, 20, 0, runs=[run], last_success=10, is_held=True)
    state.finish(run, outcome, "", 21)
    assert (state.last_success, state.is_held) == (last, False)


def test_a_job_that_changes_its_kind_is_no_longer_held() -> None:
    state = JobState("job", Definition(JobKind.SINGLETON), 1, 0, 0, is_held=True)
    state.redefine(Definition(JobKind.SCHEDULE, interval_s=10), 2, 0)
    assert not state.is_held


@pytest.mark.parametrize(
    ("was_held", "changes", "is_routine"),
    [
        (False, {"is_held": True, "runs": [DueRun(0)]}, True),
        (False, {"is_held": True, "owner": "b"}, False),
        (False, {"is_paused": True}, False),
        (True, {"is_held": False, "last_ended": 9}, True),
        (True, {"is_held": False, "last_ended": 10}, False),
        (True, {"is_held": False, "runs": [DueRun(0)]}, False),
        (True, {"is_held": False, "definition": Definition(JobKind.SCHEDULE, interval_s=5)}, False),
    ],
)
def test_only_the_start_and_the_timely_end_of_an_owners_run_are_routine(
    was_held: bool, changes: dict[str, object], is_routine: bool
) -> None:
    definition = Definition(JobKind.SCHEDULE, interval_s=10)
    former = JobState("report", definition, 1, 0, 0, owner="a", is_held=was_held)
    assert msgspec.structs.replace(former, **changes).is_routine_after(former) == is_routine


def test_no_change_of_a_singleton_is_routine() -> None:
    former = JobState("mailer", Definition(JobKind.SINGLETON), 1, 0, 0, owner="a")
    assert not msgspec.structs.replace(former, is_held=True).is_routine_after(former)


def test_only_a_new_start_of_a_scheduled_job_counts_as_a_postponement() -> None:
    state = JobState("job", Definition(JobKind.SINGLETON), 1, 0, 0)
    for definition in (every(10, start=1), every(1000, start=1)):
        state.redefine(definition, 2, 2)
        assert state.postponements == 0
    for count in (1, 2):
        state.redefine(every(1000, start=2000 * count), 3, 2)
        assert state.postponements == count


def test_a_pause_suspends_earlier_triggers_but_not_later_ones() -> None:
    """The run of "first" has started, and "second" waits behind it, when the job is paused."""
    state = job(interval_s=1000)
    state.trigger("first", 1)
    state.begin(state.runs[0], Attempt(5, "worker", 1))
    state.trigger("second", 2)
    first, second = state.runs
    state.set_paused(True, 3)
    assert state.next_run() is None
    state.trigger("third", 4)  # it shares the run that has not started
    assert state.next_run() is second
    state.set_paused(True, 5)  # a second pause stops that run, too
    assert state.next_run() is None
    state.set_paused(False, 6)
    assert state.next_run() is first


@pytest.mark.parametrize("situation", ["no worker", "running", "ended late", "ended in time"])
def test_a_skipped_time_gets_only_the_reason_that_applies(situation: str) -> None:
    """The run for 10 starts at 11, if at all. At 35, the time 20 is skipped in favour of 30."""
    state = job()
    if situation != "no worker":
        run = begun(state)
    if situation.startswith("ended"):
        state.finish(run, RunOutcome.DONE, "", 34 if situation == "ended late" else 12)
    state.collect(35)
    (reason,) = (it.reason for it in state.new_records if it.outcome is RunOutcome.SKIPPED)
    was_busy = situation in ("running", "ended late")
    assert ("earlier run" in reason, "no worker" in reason) == (was_busy, not was_busy)


def test_a_takeover_says_why_the_run_is_retried_unless_the_worker_was_shut_down() -> None:
    for is_graceful in False, True:
        state = job(attempts=3)
        run = begun(state)
        if is_graceful:
            state.refund(run)
        state.begin(run, Attempt(6, "another", 12))
        assert bool(run.error) != is_graceful


def test_a_record_has_the_last_ten_different_errors_of_its_run() -> None:
    """Of 30 attempts, each second one fails with the same error."""
    state = job(attempts=30)
    run = begun(state)
    for number in range(30):
        state.fail(run, "usual" if number % 2 else f"rare {number}", 12)
        if state.runs:
            state.begin(run, Attempt(6 + number, "worker", 13))
    last, *earlier = state.new_records[0].reason.splitlines()
    assert last == "usual"
    assert [int(line.split()[-1]) for line in earlier] == list(range(12, 30, 2))


def test_the_error_of_an_unfinished_run_is_recorded_when_the_job_becomes_a_singleton() -> None:
    state = job(attempts=2)
    state.fail(begun(state), "no disk", 12)
    state.redefine(Definition(JobKind.SINGLETON), 2, 13)
    assert ([record.reason for record in state.new_records], state.runs) == (["no disk"], [])


def test_only_the_schedule_replaces_a_last_success_from_a_clock_that_was_ahead() -> None:
    """It is 100, and a wrong clock has had a success at 5000. The run at 10 is then retried."""
    state = job()
    state.cursor, state.last_success = 90, 5000
    state.retry(DueRun(10), 100)
    state.collect(100)
    for run, last_success in zip(list(state.runs), (5000, 100), strict=True):
        state.begin(run, Attempt(5, "worker", 100))
        state.finish(run, RunOutcome.DONE, "", 101)
        assert state.last_success == last_success


def test_the_failure_of_a_singleton_is_no_failed_run_once_the_job_has_a_schedule() -> None:
    state = JobState("job", Definition(JobKind.SINGLETON), 1, 0, 0, failures=1, last_error="lost")
    state.redefine(every(), 2, 5)
    assert (state.failures, state.last_error) == (0, "")
    state.failures = 1
    state.redefine(every(20), 3, 6)  # another schedule does not finish a failed run
    assert state.failures == 1
