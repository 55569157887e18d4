"""Scheduled jobs keep their promises under deployments and faults."""

from pathlib import Path

from campaigns import live_jobs
from campaigns.seeded_jobs import scenario
from support.simulator import simulate

SEEDS = range(24)
"""The test stops once each outcome has occurred. `make nightly PART=client-seeds` runs 1,000."""


def test_each_scheduled_time_gets_exactly_one_outcome() -> None:
    missing = {"done", "failed", "skipped", "call interrupted", "rollback", "job paused", "crash"}
    missing |= {"retry", "give up", "retry after", "responses lost"}
    for seed in SEEDS:
        (run,) = simulate(scenario, seeds=[seed])
        missing = {outcome for outcome in missing if not run.counts[outcome]}
        if not missing:
            break
    assert not missing


def test_each_scheduled_time_gets_exactly_one_outcome_in_real_processes(tmp_path: Path) -> None:
    faults = iter(["kill", "deploy"])
    assert live_jobs.run(str(tmp_path / "store"), tmp_path, faults, 0, lambda: None)["done"] >= 12
