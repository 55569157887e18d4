"""The runs that a unit test builds for a job's function."""

import sqlite3
from contextlib import closing
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

import pytest

import quorate
from quorate.testing import job_run, singleton_run, stop_run


def test_a_run_looks_like_one_from_a_worker() -> None:
    scheduled = datetime(2026, 5, 1, 3, tzinfo=ZoneInfo("Europe/Berlin"))
    run = job_run("nightly", scheduled=scheduled, attempt=2)
    assert isinstance(run, quorate.JobRun)
    assert (run.name, run.id) == ("nightly", "nightly/2026-05-01T01:00Z")
    assert (run.scheduled, run.attempt, run.held, run.should_stop) == (scheduled, 2, True, False)


def test_a_fence_rejects_a_run_once_a_later_one_has_passed() -> None:
    first, second = job_run(), singleton_run()
    with closing(sqlite3.connect(":memory:")) as database:
        quorate.create_fence(database)
        assert (first.namespace, first.lineage) == ("", None)
        quorate.fence(database, first)
        quorate.fence(database, second)
        with pytest.raises(quorate.Fenced):
            quorate.fence(database, first)


def test_sleep_does_not_wait_and_counts_as_a_check() -> None:
    run = singleton_run(stop_after=2)
    checks = [run.sleep(10**6), not run.should_stop, run.sleep(10**6), not run.should_stop]
    assert checks == [True, True, False, False]


@pytest.mark.parametrize("lose_lock", [False, True])
def test_a_test_can_stop_a_run(lose_lock: bool) -> None:
    run = job_run()
    stop_run(run, lose_lock=lose_lock)
    assert (run.should_stop, run.sleep(1), run.held) == (True, False, not lose_lock)


@pytest.mark.parametrize(
    ("name", "value"), [("scheduled", datetime(2026, 5, 1)), ("attempt", 0), ("stop_after", -1)]
)
def test_an_invalid_argument_is_named(name: str, value: Any) -> None:
    with pytest.raises(quorate.InvalidValue, match=name):
        job_run(**{name: value})
