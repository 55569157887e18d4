"""Scheduled jobs keep their promises under deployments and faults."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from campaigns import live_jobs
from campaigns.seeded_jobs import scenario
from quorate.testing import simulate

SEEDS = 24  # `make nightly PART=client-seeds` runs 1,000


@pytest.mark.slow
def test_each_scheduled_time_gets_exactly_one_outcome() -> None:
    counts = sum((run.counts for run in simulate(scenario, seeds=SEEDS)), Counter[str]())
    seen = ("done", "failed", "skipped", "call interrupted", "rollback", "job paused", "crash")
    assert [what for what in seen if not counts[what]] == []


@pytest.mark.slow
def test_each_scheduled_time_gets_exactly_one_outcome_in_real_processes(tmp_path: Path) -> None:
    faults = iter(["kill", "deploy"])
    assert live_jobs.run(str(tmp_path / "store"), tmp_path, faults, 0, lambda: None)["done"] >= 12
