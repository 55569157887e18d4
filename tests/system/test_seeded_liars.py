"""The shipped service on PBFT keeps its promises, whatever one replica does."""

from collections import Counter
from functools import partial

import pytest

from campaigns.seeded_liars import LIARS, LIED, scenario
from support.simulator import simulate

SEEDS = 1_000
"""A liar needs an occasion, so it takes its seeds among these until it has lied in one.
`make nightly PART=byzantine` runs all of the first 2,000."""
PARTS = 2
"""Each has some of the liars, so that pytest's workers can share them."""


@pytest.mark.parametrize("part", range(PARTS))
def test_the_service_keeps_its_promises_and_every_faulty_replica_has_lied(part: int) -> None:
    counts = Counter[str]()
    for first, liar in list(enumerate(LIARS))[part::PARTS]:
        for seed in range(first, SEEDS, len(LIARS)):
            (run,) = simulate(scenario, seeds=[seed])
            counts += run.counts
            if counts[LIED + liar]:
                break
        assert counts[LIED + liar], f"{liar} has never lied"
    expected = ["view changes", "state transfers", "leases", "fast reads", "history holds"]
    assert [name for name in expected if not counts[name]] == []


def test_the_service_keeps_its_promises_when_the_table_of_replies_is_full() -> None:
    """The table holds one client, so the replicas execute the requests that a liar replays."""
    plan = {"liar": "replays requests", "parts": ("bank", "registers"), "faults": "none"}
    (run,) = simulate(partial(scenario, **plan, remembered=1), seeds=1)
    assert run.counts["repeated operations"]
