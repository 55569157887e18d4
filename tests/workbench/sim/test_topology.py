"""Networks that are graphs: their shapes, their routes, and the deadlock of bounded links."""

from collections.abc import Callable
from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.kernel import Receive, World
from quorate.workbench.sim import Faults
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.fault_options import WhenFull
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.partitions import split
from quorate.workbench.sim.topology import GRAPHS, is_topology, neighbours, routes
from support.workbench.sim.toys import Counter, Got, Sender, pings, records, run, toy_world

EIGHT = tuple("abcdefgh")


def _around(a: int, b: int, count: int) -> int:
    return min((a - b) % count, (b - a) % count)


def _up(node: int) -> list[int]:
    """The path from a node of a binary tree to its root."""
    return [node, *_up((node - 1) // 2)] if node else [0]


def _in_tree(a: int, b: int) -> int:
    return len(set(_up(a)) ^ set(_up(b)))


DISTANCE: dict[str, Callable[[int, int], int]] = {
    "star": lambda a, b: (a != b) + (a != b and 0 not in (a, b)),
    "line": lambda a, b: abs(a - b),
    "ring": lambda a, b: _around(a, b, 8),
    "tree": _in_tree,
    "hypercube": lambda a, b: (a ^ b).bit_count(),
    "torus": lambda a, b: _around(a // 4, b // 4, 2) + _around(a % 4, b % 4, 4),
    "full": lambda a, b: int(a != b),
}


def test_every_graph_is_tested() -> None:
    assert set(DISTANCE) == {*GRAPHS, "full"}
    assert all(map(is_topology, DISTANCE))


@pytest.mark.parametrize("name", DISTANCE)
def test_neighbours_are_the_nodes_at_distance_one(name: str) -> None:
    graph = neighbours(name, EIGHT)
    assert graph == tuple(tuple(b for b in range(8) if DISTANCE[name](a, b) == 1) for a in range(8))


@pytest.mark.parametrize("name", DISTANCE)
def test_each_hop_of_a_route_comes_closer(name: str) -> None:
    graph = neighbours(name, EIGHT)
    ways = routes(graph)
    for to in range(8):
        for at in range(8):
            if at != to:
                assert ways[to][at] in graph[at]
                assert DISTANCE[name](ways[to][at], to) == DISTANCE[name](at, to) - 1


def test_a_list_of_links_is_a_graph_too() -> None:
    assert neighbours("a-c,c-b", "abc") == ((2,), (2,), (0, 1))


def test_a_list_of_links_may_have_spaces_and_names_with_hyphens() -> None:
    names = ("node-1", "node-2", "node-3")
    links = Faults(topology="node-1-node-2, node-2-node-3").topology
    assert neighbours(links, names) == neighbours("line", names)


@pytest.mark.parametrize(
    ("topology", "names", "text"),
    [
        ("hypercube", "abcdef", "hypercube.* 6$"),
        ("torus", "abcde", " 5: .*topology=ring"),
        ("a-b,c-d", "abcd", "a-b,c-d.* c, d .* a$"),
        ("a-x", "ab", "a, b.*'x'"),
    ],
)
def test_an_invalid_graph_is_rejected(topology: str, names: str, text: str) -> None:
    world = toy_world(*map(Counter, names))
    with pytest.raises(UsageError, match=text):
        Simulation(world, 0, Faults(topology=topology))


@pytest.mark.parametrize(
    ("settings", "text"),
    [
        ({"topology": "heap"}, "topology.*full, star, line, ring.*heap"),
        ({"link_buffer": 2}, "link_buffer.*topology"),
        ({"link_full": "cry"}, "link_full.*block, drop.*cry"),
    ],
)
def test_an_invalid_setting_is_rejected(settings: dict[str, Any], text: str) -> None:
    with pytest.raises(UsageError, match=text):
        Faults().with_settings(settings)


# Store and forward.


@pytest.mark.parametrize("name", DISTANCE)
@pytest.mark.parametrize("buffer", [0, 1])
def test_a_message_takes_one_delay_for_each_link(name: str, buffer: int) -> None:
    for target in EIGHT[1:]:
        processes = [Sender("a", (target,)), *(Counter(n, answers=False) for n in EIGHT[1:])]
        if name == "full" and buffer:
            return
        outcome = run(
            toy_world(*processes), delay_us=(1_000, 1_000), topology=name, link_buffer=buffer
        )
        (arrival,) = records(outcome, target, Receive)
        assert arrival.at_us == 1_000 * DISTANCE[name](0, EIGHT.index(target))
        assert outcome.deliveries == 1


def _line(**knobs: Any) -> Simulation:
    world = toy_world(
        Sender("a", ("c",), count=9, every_ms=10), Counter("b"), Counter("c", answers=False)
    )
    simulation = Simulation(world, 0, Faults(delay_us=(100, 100), topology="line", **knobs))
    simulation.start()
    return simulation


def test_a_node_that_is_down_forwards_nothing() -> None:
    simulation = _line(down_ms=(30, 30))
    simulation.run(25_000, 1_000)
    simulation.crash(simulation.nodes[1])
    simulation.run(1_000_000, 1_000)
    assert simulation.nodes[2].actor.kept == 9 - 3


def test_a_cut_link_blocks_every_route_over_it() -> None:
    simulation = _line()
    simulation.cut = frozenset({(1, 2)})
    simulation.run(45_000, 1_000)
    simulation.cut = frozenset()
    simulation.run(1_000_000, 1_000)
    assert simulation.nodes[2].actor.kept == 9 - 4


# Bounded links.

FIVE = tuple("abcde")


def _two_on(count: int, names: tuple[str, ...] = FIVE, circle: bool = True) -> World:
    """Each node sends to the second next one. On a ring of five, the route is clockwise."""
    ends = range(len(names) if circle else len(names) - 2)
    far = {names[i]: names[(i + 2) % len(names)] for i in ends}
    return toy_world(*(Sender(n, (far[n],) if n in far else (), count=count) for n in names))


def _deliveries(outcome: Any) -> int:
    return sum(len(pings(outcome, name)) for name in FIVE)


def test_a_deadlock_of_blocking_links_is_reported() -> None:
    outcome = run(_two_on(3), topology="ring", link_buffer=1, delay_us=(100, 100))
    assert outcome.violated is not None
    assert outcome.violated.startswith(NO_DEADLOCK)
    assert outcome.violated.count("link ") == 6
    start = outcome.violated.index("link ")
    waits = outcome.violated[start:-1].split(" waits for ")
    assert waits[0] == waits[-1]
    clockwise = [f"link {a}→{b}" for a, b in zip(FIVE, FIVE[1:] + FIVE[:1], strict=True)]
    assert sorted(waits[1:]) == clockwise


@pytest.mark.parametrize("buffer", [0, 15], ids=["unbounded", "room for all"])
def test_with_enough_room_there_is_no_deadlock_and_no_loss(buffer: int) -> None:
    outcome = run(_two_on(3), topology="ring", link_buffer=buffer)
    assert outcome.violated is None
    assert _deliveries(outcome) == 15


def test_without_a_cycle_of_links_there_is_no_deadlock() -> None:
    outcome = run(_two_on(3, circle=False), topology="line", link_buffer=1)
    assert outcome.violated is None
    assert _deliveries(outcome) == 9


def test_links_that_drop_messages_never_deadlock() -> None:
    outcome = run(_two_on(3), topology="ring", link_buffer=1, link_full=WhenFull.DROP)
    assert outcome.violated is None
    assert 0 < _deliveries(outcome) < 15


def test_any_number_of_messages_may_be_lost_one_after_the_other() -> None:
    world = toy_world(Sender("s", ("c",), count=1_000), Counter("c"))
    simulation = Simulation(world, 0, Faults(topology="line", link_buffer=1_000))
    simulation.start()
    simulation.nemesis.set_cut(split([0], [1]))
    simulation.run(100_000, 100_000)
    assert len(simulation.monitor.global_state().outputs(Got)) == 1  # which was in transit


def test_two_nodes_that_send_before_they_receive_deadlock() -> None:
    both = toy_world(Sender("a", ("b",), count=5), Sender("b", ("a",), count=5))
    outcome = run(both, topology="line", link_buffer=2, delay_us=(100, 100))
    assert outcome.violated == (
        f"{NO_DEADLOCK} (link b→a waits for node a waits for link a→b "
        "waits for node b waits for link b→a)"
    )
    assert run(both, topology="line", link_buffer=5).violated is None


def test_a_blocked_node_first_completes_its_sends() -> None:
    quiet = Counter("b", answers=False)
    world = toy_world(Sender("a", ("b",), count=5), quiet, Sender("c", ("a",), count=3))
    outcome = run(world, topology="line", link_buffer=1, delay_us=(100, 100))
    assert outcome.violated is None
    assert pings(outcome, "b") == [1, 2, 3, 4, 5]
    assert pings(outcome, "a") == [1, 2, 3]
    (first, *_), (last, *_) = records(outcome, "b", Receive), records(outcome, "a", Receive)[::-1]
    assert first.at_us == 100
    assert last.at_us >= 400  # not before there was room for its fifth message


def test_healing_frees_the_links() -> None:
    simulation = Simulation(
        toy_world(Sender("a", ("b",), count=50), Counter("b", answers=False)),
        0,
        Faults(topology="line", link_buffer=1, delay_us=(1_000, 1_000)),
    )
    simulation.start()
    simulation.run(10_500, 1_000)
    assert simulation.nodes[1].actor.kept == 10
    simulation.heal()
    simulation.run(13_500, 1_000)
    assert simulation.nodes[1].actor.kept == 50
    assert simulation.at_rest()
