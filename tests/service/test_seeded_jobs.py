"""Scheduled jobs keep their promises under deployments and faults, and need each guard for that."""

from __future__ import annotations

from collections import Counter

import pytest

from quorate.testing import simulate
from service.job_guards import GUARDS, search
from service.seeded_jobs import scenario

SEEDS = 24  # `make nightly-seeds` runs 1,000
SEARCHED = 150


@pytest.mark.slow
def test_each_scheduled_time_gets_exactly_one_outcome() -> None:
    counts = sum((run.counts for run in simulate(scenario, seeds=SEEDS)), Counter[str]())
    seen = ("done", "failed", "skipped", "call interrupted", "rollback", "job paused", "crash")
    assert [what for what in seen if not counts[what]] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", GUARDS)
def test_a_seed_detects_a_missing_guard(name: str) -> None:
    """The known seed does or, after a change of the service, one of the next."""
    guard = GUARDS[name]
    seeds = range(guard.seed, guard.seed + SEARCHED)
    assert search(guard, seeds) in seeds
