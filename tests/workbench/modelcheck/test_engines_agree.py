"""Both engines on every protocol and every mutant: the same counts, verdicts and lengths."""

import os
from collections.abc import Collection
from typing import Any

import msgspec
import pytest

from quorate.kernel import Kind, Network, Start, World
from quorate.protocols import all_protocols, build_world
from quorate.workbench.modelcheck import Result, Verdict
from quorate.workbench.modelcheck import check as search
from quorate.workbench.mutants import Mutant, find_mutants
from quorate.workbench.sim import replay
from quorate.workbench.sim.editable_trace import is_timed

NIGHTLY = "QUORATE_SEEDS" in os.environ
STATES_MAX = 20_000 if NIGHTLY else 1_000


def has_time(world: World) -> bool:
    """Whether the checker can search the world: timed actors need clocks."""
    return world.clocks is not None or not is_timed(world)


WORLDS = [
    (protocol.name, name, network)
    for protocol in all_protocols()
    for name, make in protocol.worlds.items()
    if has_time(make())
    for network in Network
    if network is not Network.ROUNDS or make().network is network
]
MUTANTS = [
    mutant
    for protocol in all_protocols()
    for mutant in (find_mutants(protocol.name) if NIGHTLY else ())  # it takes seconds
    if has_time(mutant.world())
]


@pytest.fixture
def engine() -> None:
    """Disables the comparison after each test: these tests compare the engines themselves."""


def compare(world: World, **how: Any) -> None:
    """Search a limited number of complete levels with both engines, beyond violations. If this
    covers all states, also search in reduced form. Other tests judge properties of runs."""
    how["keep_going"] = True
    rest = tuple(prop for prop in world.properties if prop.kind is not Kind.EVENTUALLY)
    world = msgspec.structs.replace(world, properties=rest)
    first = search(world, engine="plain", states_max=STATES_MAX, **how)
    levels = {"depth_max": first.depth - 1 if first.stop_reason else 0}
    one = search(world, engine="numpy", **levels, **how)
    two = search(world, engine="plain", **levels, **how) if first.stop_reason else first
    assert counts(one) == counts(two)
    lies = world.byzantine.keys()
    assert [outcome(v, lies) for v in one.verdicts] == [outcome(v, lies) for v in two.verdicts]
    if first.stop_reason is None:
        reduced, again = (
            search(world, engine=engine, reduce=True, **how) for engine in ("numpy", "plain")
        )
        assert counts(reduced) == counts(again)
        assert reduced.distinct <= one.distinct
        for result in (reduced, again):
            judged = [(verdict.name, verdict.verdict) for verdict in result.verdicts]
            assert judged == [(verdict.name, verdict.verdict) for verdict in one.verdicts]


def counts(result: Result) -> tuple[int, int, int, str | None]:
    return result.distinct, result.transitions, result.depth, result.stop_reason


def outcome(verdict: Verdict, traitors: Collection[str]) -> tuple[str, str, int | None]:
    """The violations and the number of steps to each. A crash and its restart count as one step,
    and so do a lie and its arrival."""
    moves = None
    if verdict.trace is not None:
        moves = sum(
            record.event != Start(recovered=True) and record.node not in traitors
            for record in verdict.trace.records
        )
    return verdict.name, verdict.verdict, moves


@pytest.mark.nightly(
    except_for=[
        "paxos-main-Network.SET",
        "gray_lamport_commit-main-Network.SET",
        "heartbeat-main-Network.SET",
        "reconfigurable_paxos-main-Network.SET",
        "byzantine_generals-main-Network.ROUNDS",
    ]
)
@pytest.mark.parametrize(("protocol", "name", "network"), WORLDS)
def test_both_engines_agree_on_every_protocol(protocol: str, name: str, network: Network) -> None:
    compare(build_world(protocol, name), network=network)


@pytest.mark.nightly
@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda it: f"{it.protocol}-{it.name}")
def test_both_engines_agree_on_mutants(mutant: Mutant) -> None:
    compare(mutant.world())


CAUGHT = [
    mutant
    for mutant in MUTANTS
    if mutant.found_by == "check"
    and any(
        prop.name == mutant.breaks and prop.kind is not Kind.EVENTUALLY
        for prop in mutant.world().properties
    )
]


@pytest.mark.nightly
@pytest.mark.parametrize("mutant", CAUGHT, ids=lambda it: f"{it.protocol}-{it.name}")
def test_a_reduced_search_catches_every_mutant(mutant: Mutant) -> None:
    world = mutant.trial()
    violation = search(world, reduce=True).violation
    assert violation is not None
    assert violation.name == mutant.breaks
    if violation.trace is not None:
        again = replay(world, violation.trace)
        assert (again.violated, again.difference) == (mutant.breaks, None)
