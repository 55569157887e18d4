"""The configuration of PBFT that the service runs, simulated under attack and model-checked."""

import itertools
from collections.abc import Callable

import pytest
from msgspec.structs import replace

from quorate.kernel import World
from quorate.protocols import build_world
from quorate.protocols.byzantine.pbft import Replica
from quorate.protocols.byzantine.pbft.stub_host import StubReplica
from quorate.workbench.adversary import STRATEGIES, with_adversaries
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.mutants.byzantine.pbft import CountsVotesForAnyDigest, IgnoresVotes
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task
from support.pins import pin
from workbench.adversary.test_pbft import ROWS, SHORT, failures

ATTACKS = sorted({*STRATEGIES} - {"anonymous"})
"""All strategies. An anonymous node is a correct one whose network hides the senders."""
SERVICE_CLOCKS = {"max_skew_ms": 250, "max_delay_ms": 500}
"""The defaults of a cluster. The simulated clocks must then stay within that skew."""
GOOD_CLOCKS = {"skew_ms": 200, "drift_ppm": 0}
NO_STOPS = {"stop_rate": 0.0, "bit_rot": 0.0, "misdirected": 0.0}


def attack(adversaries: str, **settings: object) -> Task:
    pairs = [each.split("=") for each in adversaries.split()]
    if any(node.startswith("c") for _, node in pairs):
        # A faulty client changes the counter outside the recorded history.
        settings["reads"] = False
    # The simulator takes a selfish node for correct, and may stop another replica permanently.
    survivors = NO_STOPS if "selfish" in adversaries else {}
    return Task(
        protocol="pbft",
        world="shipped",
        settings={**SERVICE_CLOCKS, **settings},
        adversaries=tuple((node, name) for name, node in pairs),
        fault_settings={**SHORT, **GOOD_CLOCKS, **survivors},
    )


@pytest.mark.parametrize("strategy", ATTACKS)
def test_a_faulty_primary_does_no_harm(strategy: str) -> None:
    seed = ATTACKS.index(strategy)
    assert failures(attack(f"{strategy}=r1"), [seed]) == []


def test_clocks_that_are_seconds_apart_are_within_the_default_bounds() -> None:
    task = Task(protocol="pbft", world="shipped", fault_settings={**SHORT, "skew_ms": 5_000})
    assert failures(task, [0]) == []


@pytest.mark.nightly
@pytest.mark.parametrize(
    "adversaries",
    sorted(
        {f"{name}={node}" for name in ATTACKS for node in ("r1", "r2", "r3", "c1")}
        | {adversaries for _, adversaries in ROWS}
    ),
)
def test_no_adversary_does_harm_in_any_cluster_configuration(
    adversaries: str, seeds: Callable[[int], int]
) -> None:
    configurations = list(itertools.product((False, True), repeat=2))
    # With all nightly seeds, the cases of this test alone would take most of an hour of CPU time.
    for seed in range(seeds(32) // 4):
        signed, reads = configurations[seed % len(configurations)]
        assert failures(attack(adversaries, signed=signed, reads=reads), [seed]) == []


def with_mutant(world: World, mutant: type[Replica]) -> World:
    """The world with a mutant of the plain replica mixed into its replicas."""
    role = type(world.processes[0])
    assert issubclass(role, StubReplica)
    return swapped(world, type(role)(mutant.__name__, (role, mutant), {}))


def test_seeds_find_a_mutant_in_the_shipped_configuration() -> None:
    """The negative control: the world's properties can fail."""
    world = with_mutant(build_world("pbft", "shipped"), IgnoresVotes)
    world = with_adversaries(world, [("r1", "selective")])
    world = replace(world, properties=world.properties[:1])
    runs = (simulate(world, seed=seed, faults=Faults.swarm(seed)) for seed in range(100))
    assert any(run.violated == "replica agreement" for run in runs)


@pytest.mark.nightly
def test_no_primary_can_make_others_disagree_in_its_view() -> None:
    result = check(build_world("pbft", "shipped_small"), reduce=True)
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pinned = {"distinct": 1_775_369, "transitions": 13_659_361, "depth": 25}
    pin("the shipped configuration, reduced", result, **pinned)


def test_the_checker_finds_a_mutant_in_the_shipped_configuration() -> None:
    world = with_mutant(build_world("pbft", "shipped_small"), CountsVotesForAnyDigest)
    violation = check(replace(world, properties=world.properties[:1]), reduce=True).violation
    assert violation is not None
    assert violation.name == "replica agreement"
