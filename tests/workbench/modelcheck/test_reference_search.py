"""The checker against a simple reference search."""

import pytest

from quorate.kernel import Actor, Context, Network, Output, Stable, World
from quorate.protocols import build_world
from quorate.workbench.modelcheck import check
from support.workbench.modelcheck.naive import Naive

CASES = [
    ("paxos", "small", {"thrifty": True}, Network.SET),
    ("paxos", "small", {"proposers": 1, "crashes": 1}, Network.SET),
    pytest.param(
        "paxos", "small", {"thrifty": True, "crashes": 1}, Network.SET, marks=pytest.mark.nightly
    ),
    ("paxos", "small", {"thrifty": True, "learners": 0}, Network.MULTISET),
    ("paxos", "small", {"thrifty": True, "learners": 0}, Network.FIFO),
    ("paxos", "small", {"proposers": 1, "learners": 0}, Network.MULTISET),
    ("paxos", "colocated", {"nodes": 2, "rounds": 1, "crashes": 1}, Network.SET),
    ("bank", "small", {"crashes": 2}, Network.SET),
    pytest.param("failure_detector", "small", {}, Network.SET, marks=pytest.mark.nightly),
]


@pytest.mark.parametrize(("protocol", "name", "settings", "network"), CASES)
def test_a_naive_search_counts_the_same(
    protocol: str, name: str, settings: dict[str, object], network: Network
) -> None:
    world = build_world(protocol, name, settings)
    result = check(world, network=network)
    assert result.stop_reason is None
    assert (result.distinct, result.transitions, result.depth) == Naive(world, network).search()


class Returner(Actor):
    """Counts its incarnations, and outputs the number."""

    lives: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.lives += 1
        ctx.output(Life(self.lives))


class Life(Output, frozen=True):
    number: int


@pytest.mark.parametrize("crashes", [1, 3])
def test_a_naive_search_counts_the_same_with_short_lives(
    crashes: int,
) -> None:
    processes = (Returner("a"), Returner("b"))
    world = World(processes=processes, properties=(), crashes=crashes)
    result = check(world)
    assert (result.distinct, result.transitions, result.depth) == Naive(world, Network.SET).search()
