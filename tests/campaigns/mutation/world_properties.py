"""The tests of the mutation part `worlds`: only the properties of finite worlds and histories.

The other tests of these worlds also compare their numbers of states. Nearly every change of a
replica alters those numbers, so they do not show whether a world would notice a mistake.
"""

import pytest

from campaigns.histories import paxos
from quorate.kernel import World
from quorate.protocols.paxos.reconfigurable_paxos.finite_worlds import WORLDS
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants


def distinct_worlds() -> dict[str, World]:
    """Return the finite worlds, and those of the protocols' mutants with the rules in place."""
    worlds = {name: make() for name, make in WORLDS.items()}
    for mutant in (*find_mutants("multi_paxos"), *find_mutants("reconfigurable_paxos")):
        world = mutant.control()
        if all(
            (world.processes, world.crashes) != (other.processes, other.crashes)
            for other in worlds.values()
        ):
            worlds[mutant.name] = world
    return worlds


DISTINCT_WORLDS = distinct_worlds()


@pytest.mark.parametrize("name", DISTINCT_WORLDS)
def test_the_properties_of_a_world_hold(name: str) -> None:
    """No invariant is violated, and some run reaches each goal, such as a read that is served."""
    assert check(DISTINCT_WORLDS[name]).exit_code == 0


@pytest.mark.parametrize("seed", range(300))
def test_a_history_is_safe(seed: int) -> None:
    """Each seed is a test, so that a mutant gets only the seeds that reach its change."""
    assert paxos.run(seed).violated is None
