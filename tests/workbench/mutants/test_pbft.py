"""Seeds find the mutants of PBFT that the checker cannot. Shrinking their traces takes too long.

tests/protocols/byzantine/pbft/test_pbft_new_view.py also tests the beginning of a new view, case by
case.
"""

import pytest

from quorate.workbench.mutants import Mutant, find_mutants
from quorate.workbench.sim import Faults, simulate

SEEDS = 400
MUTANTS = [mutant for mutant in find_mutants("pbft") if mutant.found_by == "seeds"]


@pytest.mark.nightly(
    "accepts_too_few_tentative_replies",
    "quorum_too_small",
    "new_view_skips_condition_a2",
    "forgets_votes",
    "accepts_conflicting_pre_prepare",
    "forgets_checkpoints",
)
@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: mutant.name)
def test_a_seed_finds_each_mutant(mutant: Mutant) -> None:
    world = mutant.trial()
    assert len(world.properties) == 1
    assert any(
        simulate(world, seed=seed, faults=Faults.swarm(seed)).violated == mutant.breaks
        for seed in range(SEEDS)
    )
