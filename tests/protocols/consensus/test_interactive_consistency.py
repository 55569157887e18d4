"""Interactive consistency from command consensus, and consensus from it: the lecture,
"Equivalence of Consensus Variants"."""

from functools import partial
from math import perm

import pytest

from quorate.kernel import (
    Actor,
    Emit,
    Header,
    InstanceOutput,
    Map,
    Network,
    Process,
    Receive,
    Start,
    World,
)
from quorate.kernel.events import core
from quorate.properties.consensus import (
    Collected,
    Commanded,
    Decided,
    Failed,
    Proposed,
    agreement,
    completeness,
    full_termination,
)
from quorate.protocols import build_world
from quorate.protocols.byzantine import byzantine_generals
from quorate.protocols.consensus import command_consensus
from quorate.protocols.consensus.interactive_consistency import Collector, Selector, roles
from quorate.workbench.adversary import STRATEGIES, with_adversaries
from quorate.workbench.modelcheck import Result, check
from quorate.workbench.sim import Faults, SimulationResult, simulate
from support.pins import pin

COLLECTOR = Collector("n1", Map({"n1.1": "n1", "n1.2": "n2"}), "a")


def fared(result: Result) -> dict[str, str]:
    assert result.stop_reason is None
    return {verdict.name: verdict.verdict for verdict in result.verdicts}


def test_each_node_commands_one_instance_of_command_consensus() -> None:
    inner = partial(command_consensus.roles, faults=1, suspect_ms=0)
    parts = roles("n2", ("n1", "n2", "n3"), "b", inner)
    assert [part.me for part in parts] == [
        "n2",
        *("n2.1", "n2.1.c"),
        "n2.2",
        *("n2.3", "n2.3.c"),
    ]
    assert parts[3] == command_consensus.Commander("n2.2", ("n1.2", "n3.2"), "b")


def test_the_vector_is_decided_when_its_last_entry_is() -> None:
    after, effects = COLLECTOR.step(InstanceOutput("n1.2", Decided("b")))
    assert effects == ()
    _, effects = after.step(InstanceOutput("n1.1", Decided("a")))
    assert effects == (Emit(Collected((("n1", "a"), ("n2", "b")))),)


def test_a_node_that_failed_silently_has_no_entry() -> None:
    after, _ = COLLECTOR.step(InstanceOutput("n1.2", Decided(command_consensus.DEFAULT)))
    _, effects = after.step(InstanceOutput("n1.1", Decided("a")))
    assert effects == (Emit(Collected((("n1", "a"),))),)


def test_only_decisions_of_instances_are_output() -> None:
    assert COLLECTOR.step(InstanceOutput("n1.1", Commanded("a"))) == (COLLECTOR, ())


@pytest.mark.parametrize("role", [COLLECTOR, Selector("n1", "a")])
def test_a_node_outputs_its_proposal_or_its_failure(role: Collector | Selector) -> None:
    assert role.step(Start())[1] == (Emit(Proposed("a")),)
    assert role.step(Start(recovered=True))[1] == (Emit(Failed()),)


@pytest.mark.parametrize(
    ("vector", "decided"),
    [("abb", "b"), ("ab", "a"), ("ba", "a"), ("c", "c"), ("ccaab", "a")],
)
def test_consensus_selects_the_most_frequent_value_or_the_least_of_several(
    vector: str, decided: str
) -> None:
    entries = tuple((f"n{i}", value) for i, value in enumerate(vector, 1))
    _, effects = Selector("n0", "x").step(InstanceOutput("n0.ic", Collected(entries)))
    assert effects == (Emit(Decided(decided)),)


def test_the_construction_solves_interactive_consistency() -> None:
    result = check(build_world("interactive_consistency", "small"))
    assert set(fared(result).values()) == {"holds"}
    pin("as it was", result, distinct=97_167, transitions=518_257, depth=24)


@pytest.mark.nightly
def test_the_construction_on_top_solves_consensus() -> None:
    result = check(build_world("interactive_consistency", "consensus"), reduce=True)
    found = fared(result)
    assert found.pop("termination of all") == "unknown"  # omitted steps might go on forever
    assert set(found.values()) == {"holds"}
    pin("as it was", result, distinct=20_772, transitions=79_903, depth=20)


def test_a_world_without_crashes_is_small() -> None:
    result = check(build_world("interactive_consistency", "consensus", {"faults": 0}), crashes=0)
    assert set(fared(result).values()) == {"holds"}
    pin("as it was", result, distinct=729, transitions=2_917, depth=13)


def test_consensus_by_majority_needs_a_correct_majority() -> None:
    result = check(build_world("interactive_consistency", "outvoted"), keep_going=True)
    found = fared(result)
    assert found.pop("unanimity") == "violated"
    assert set(found.values()) == {"holds"}


def test_vectors_are_not_uniform_if_failure_notices_overtake_messages() -> None:
    world = build_world("interactive_consistency", "small", {"nodes": 2})
    found = fared(check(world, network=Network.MULTISET, keep_going=True))
    assert found.pop("agreement") == "violated"
    assert set(found.values()) == {"holds"}


# Any command consensus can be used: here, oral messages, which withstand traitors.


def oral(nodes: int, faults: int) -> World:
    def part(me: str, generals: tuple[str, ...], order: str) -> tuple[Actor, ...]:
        commander, *rest = generals
        lieutenants = frozenset(rest)
        if me == commander:
            return (byzantine_generals.Commander(me, lieutenants, order),)
        return (byzantine_generals.Lieutenant(me, commander, lieutenants, faults),)

    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    return World(
        processes=tuple(Process(me, roles(me, names, f"v{me}", part)) for me in names),
        properties=(agreement, completeness, full_termination),
        synchronous=True,
    )


def played(world: World, seed: int) -> SimulationResult:
    faults = Faults(unsafe_ms=0, delay_us=(1_000, 90_000))
    return simulate(world, seed=seed, faults=faults, header=Header(protocol="", executor="sim"))


@pytest.mark.parametrize(("nodes", "faults"), [(3, 0), (4, 1), (5, 1), (7, 2)])
def test_oral_messages_cost_one_run_for_each_node(nodes: int, faults: int) -> None:
    """n times (n-1) + (n-1)(n-2) + …, with one factor more for each round."""
    run = played(oral(nodes, faults), 0)
    assert run.trace is not None
    arrivals = [r for r in run.trace.records if isinstance(core(r.event), Receive)]
    once = sum(perm(nodes - 1, length) for length in range(1, faults + 2))
    assert (run.violated, len(arrivals)) == (None, nodes * once)


@pytest.mark.parametrize("adversary", sorted(STRATEGIES.keys() - {"anonymous"}))
def test_oral_messages_withstand_one_traitor_among_four(adversary: str) -> None:
    for seed in range(5):
        assert played(with_adversaries(oral(4, 1), [("n3", adversary)]), seed).violated is None


def test_a_traitor_among_three_is_too_many() -> None:
    broken = {
        played(with_adversaries(oral(3, 1), [("n3", "equivocator")]), seed).violated
        for seed in range(5)
    }
    assert broken & {"agreement", "completeness"}
