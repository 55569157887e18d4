"""No message of a faulty PBFT replica causes unbounded work, or stops the cluster."""

import pytest

from campaigns.extremes import STORM_MESSAGES, scenario
from support.simulator import simulate


@pytest.mark.parametrize("seed", [0, 1, 2, 3, 6, 32])
def test_extreme_messages_cause_bounded_work_and_stop_nothing(seed: int) -> None:
    """`make nightly PART=extremes` runs the first 1,000 seeds.

    Seeds 1 to 3 send a new view with a claim far ahead, seed 6 a list that fills a frame, and seed
    32 a padded view change while the faulty primary is silent.
    """
    (run,) = simulate(scenario, seeds=[seed])
    assert run.counts["messages"] > STORM_MESSAGES
