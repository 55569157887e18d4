"""Fenced writes and shared locks keep their promises under faults, on each kind of store."""

import pytest

from campaigns.seeded_locks import STORES, fenced_writes, readers_and_writers
from support.simulator import simulate

EACH_STORE = pytest.mark.parametrize("seed", range(len(STORES)), ids=STORES)
"""`make nightly PART=lock-seeds` runs 500 seeds."""


@EACH_STORE
def test_no_write_of_a_former_holder_takes_effect(seed: int) -> None:
    """The run shows something only if the store has both accepted and rejected writes."""
    (run,) = simulate(fenced_writes, seeds=[seed])
    assert run.result["done"]
    assert run.result["lock lost"]


@EACH_STORE
def test_no_reader_is_beside_a_writer(seed: int) -> None:
    """The run shows something only if readers have overlapped and nested, and writers had turns."""
    (run,) = simulate(readers_and_writers, seeds=[seed])
    assert run.result["together"]
    assert run.counts["nested"]
    assert run.result["exclusive"]
