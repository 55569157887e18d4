"""A few seeds of the campaign. `make nightly PART=groups` runs 1,000, and all mutants."""

import pytest

from campaigns.groups.seeded import STORES, scenario, seed_that_catches
from support.simulator import run_seed


@pytest.mark.parametrize("store", sorted(set(STORES)))
def test_a_group_keeps_its_promises_under_faults(store: str) -> None:
    run = run_seed(scenario, STORES.index(store))
    assert run.error is None
    assert run.result


@pytest.mark.parametrize(
    "promise", ["fifo order", "view agreement", "a member that misses an event is told"]
)
def test_a_property_catches_its_mutant(promise: str) -> None:
    assert seed_that_catches(promise) is not None
