"""What an operator is told about a job that fails, on simulated hosts."""

import asyncio

import pytest

from quorate import JobRun, RunOutcome
from quorate.cli.service.jobs import _job_row, _remarks
from quorate.recipes.jobs.operations.summary import summarize
from support.recipes.jobs.office import PERIOD_S, Office
from support.simulator import World, simulate
from support.waiting import eventually


@pytest.mark.slow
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
