"""What an operator is told about a job that fails, or does not run."""

import asyncio
import re
from datetime import UTC, datetime
from typing import Any

import pytest

from quorate import JobKind, JobRun, JobStatus, RunOutcome, ShardStatus
from quorate.cli.service.jobs import _job_row, _remarks
from quorate.recipes.jobs.operations.summary import Summary, summarize
from support.recipes.jobs.office import PERIOD_S, Office
from support.simulator import World, simulate
from support.waiting import eventually


@simulate(seeds=1)
async def test_a_failing_job_is_never_shown_as_idle_and_never_without_its_error(
    world: World,
) -> None:
    """Six attempts take 1 + 2 + 4 + 8 + 16 s, so scheduled times are skipped between them."""
    errors = [ConnectionError("the database is down")]

    async def work(run: JobRun) -> None:
        if errors:
            raise errors[0]

    office = Office(world, work)
    office.hire("w1", attempts=6)
    await eventually(lambda: office.started)
    progress, outcomes = set(), set()
    for _ in range(34):
        await asyncio.sleep(1)
        status = await office.status()
        assert "idle" not in _job_row(status)[2]
        assert _remarks(status)[0] == "failed with ConnectionError: the database is down"
        assert not any("no worker" in remark for remark in _remarks(status))
        progress.add(summarize(status).progress)
        outcomes.add(status.last_run and status.last_run.outcome)
    assert {"attempt 3 of 6 failed", "attempt 5 of 6 failed"} <= progress
    assert RunOutcome.SKIPPED in outcomes

    errors.clear()
    await asyncio.sleep(3.5 * PERIOD_S)
    status = await office.status()
    assert (status.error, status.retrying, summarize(status).is_failing) == ("", False, False)


@simulate(seeds=1)
async def test_the_last_failure_outlasts_the_records_of_skipped_runs(world: World) -> None:
    async def work(run: JobRun) -> None:
        raise ValueError("no such customer")

    office = Office(world, work)
    office.hire("w1", attempts=1)
    await eventually(lambda: office.started)
    await office.operator.jobs.pause("report")
    await asyncio.sleep(2.5 * PERIOD_S)
    status = await office.status()
    assert status.last_run
    assert status.last_run.outcome is RunOutcome.SKIPPED
    assert [label.text for label in summarize(status).labels] == ["paused", "failed"]
    assert status.error == "ValueError: no such customer"


RUNNING = {"running_since": datetime.fromtimestamp(0, UTC)}
FAILED_TWICE = {"failures": 2, "error": "OSError"}
SHARDS = (
    ShardStatus(shard=0, state="running", failures=2, **RUNNING),
    ShardStatus(shard=1, state="failed", failures=1),
)


def summary_of(state: str, **fields: Any) -> Summary:
    """Summarize a singleton that has a worker."""
    absent = dict.fromkeys(("holder", "running_since", "next_time", "last_run"))
    usual = {"kind": JobKind.SINGLETON, "paused": False, "workers": 1, "failures": 0}
    job = JobStatus(name="job", schedule="", tz="UTC", state=state, **absent | usual | fields)
    return summarize(job)


@pytest.mark.parametrize(
    ("state", "fields", "labels", "is_failing"),
    [
        ("idle", {}, ["idle"], False),
        ("running", RUNNING | FAILED_TWICE, ["running"], False),
        ("running", RUNNING | FAILED_TWICE | {"shards": SHARDS}, ["running", "failed 2×"], True),
        ("failed", RUNNING | FAILED_TWICE, ["running", "failed 2×"], True),
        ("no worker", {"failures": 1}, ["no worker", "failed"], True),
        (
            "blocked",
            RUNNING | {"kind": JobKind.SCHEDULE, "failures": 1},
            ["running", "blocked", "failed"],
            True,
        ),
    ],
)
def test_only_a_singleton_that_runs_again_has_recovered_despite_its_count_of_failures(
    state: str, fields: dict[str, Any], labels: list[str], is_failing: bool
) -> None:
    summary = summary_of(state, **fields)
    assert ([label.text for label in summary.labels], summary.is_failing) == (labels, is_failing)


@pytest.mark.parametrize(
    ("state", "fields", "count"),
    [
        ("running", RUNNING | FAILED_TWICE, 0),
        ("failed", FAILED_TWICE | {"cause": "failed with OSError"}, 1),
        ("paused", FAILED_TWICE | {"cause": "paused"}, 2),
        ("paused", {"failures": 1, "cause": "paused"}, 1),
    ],
)
def test_the_error_of_a_failing_job_is_added_to_another_cause(
    state: str, fields: dict[str, Any], count: int
) -> None:
    assert len(summary_of(state, **fields).remarks) == count


def test_the_progress_is_that_of_a_retry_or_of_shards_that_the_user_may_see() -> None:
    retry = summary_of("retrying", retrying=True, attempt=2, attempts=3, **RUNNING)
    assert (summary_of("idle").progress, retry.progress) == ("", "attempt 2 of 3")
    groups = summary_of("failed", shards=SHARDS).shard_groups
    assert [(it.shards, it.label.text) for it in groups] == [("0", "running"), ("1", "failed")]
    assert summary_of("workers unknown", shards=SHARDS).shard_groups == []


@pytest.mark.parametrize(
    ("state", "fields", "can_trigger"),
    [
        ("running", RUNNING | {"kind": JobKind.SCHEDULE}, True),
        ("idle", {}, True),
        ("failed", {}, True),
        ("failed", RUNNING, False),
        ("locked out", {}, False),
        ("not running", {}, True),
        ("not running", {"workers": None}, False),
    ],
)
def test_a_trigger_is_offered_only_if_it_could_start_something(
    state: str, fields: dict[str, Any], can_trigger: bool
) -> None:
    assert summary_of(state, **fields).can_trigger == can_trigger


@simulate(seeds=1)
async def test_a_long_error_keeps_both_ends_and_shows_where_it_was_cut(world: World) -> None:
    async def work(run: JobRun) -> None:
        raise ValueError(f"first\n{'x' * 1000}\nlast")

    office = Office(world, work)
    office.hire("w1", attempts=1)
    await eventually(lambda: office.started)
    await asyncio.sleep(1)
    error = (await office.status()).error
    assert re.fullmatch(r"ValueError: first\nx+\.\.\.x+\nlast", error)
    assert len(error) <= 500
