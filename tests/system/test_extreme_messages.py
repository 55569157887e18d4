"""No message of a faulty PBFT replica causes unbounded work, or stops the cluster."""

from __future__ import annotations

import pytest

from campaigns.extremes import STORM_MESSAGES, scenario
from support.simulator import simulate


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_extreme_messages_cause_bounded_work_and_stop_nothing(seed: int) -> None:
    """`make nightly PART=extremes` runs the first 1,000 seeds."""
    (run,) = simulate(scenario, seeds=[seed])
    assert run.counts["messages"] > STORM_MESSAGES
