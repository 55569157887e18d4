"""The shipped service on PBFT keeps its promises, whatever one replica does."""

from __future__ import annotations

from collections import Counter

import pytest

from quorate.testing import simulate
from service.seeded_liars import LIARS, LIED, scenario

SEEDS = 200  # `make nightly-byzantine` runs 5,000
PARTS = 10
"""Each has all the seeds of some liars, so that pytest's workers can share them."""


@pytest.mark.slow
@pytest.mark.parametrize("part", range(PARTS))
def test_the_service_keeps_its_promises_and_every_liar_has_lied(part: int) -> None:
    names = list(LIARS)
    liars = names[part::PARTS]
    seeds = [seed for seed in range(SEEDS) if names[seed % len(names)] in liars]
    counts = sum((run.counts for run in simulate(scenario, seeds=seeds)), start=Counter[str]())
    expected = ["view changes", "state transfers", "leases", "fast reads", "history holds"]
    assert [name for name in (*expected, *(LIED + it for it in liars)) if not counts[name]] == []
