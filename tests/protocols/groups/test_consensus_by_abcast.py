"""Consensus from uniform ABCAST: Chandra and Toueg, JACM 43(2) 1996, section 7."""

import pytest

from quorate.kernel import Emit, InstanceOutput, Send, Start
from quorate.properties.consensus import Decided, Proposed
from quorate.properties.delivery import Delivered, Entered
from quorate.protocols import build_world
from quorate.protocols.groups.consensus_by_abcast import Invoke, Node
from quorate.workbench.modelcheck import check
from support.pins import pin

MEMBER = "n1.abcast"


def test_a_node_multicasts_its_value_in_each_view_that_begins_empty() -> None:
    node, effects = Node("n1", "a").step(Start())
    assert effects == (Emit(Proposed("a")),)
    for number in (1, 2):
        _, effects = node.step(InstanceOutput(MEMBER, Entered(number, ())))
        assert effects == (Send(MEMBER, Invoke("a")),)


def test_a_node_decides_the_first_delivered_value() -> None:
    node, effects = Node("n1", "a").step(InstanceOutput(MEMBER, Delivered(1, 1, "b")))
    assert effects == (Emit(Decided("b")),)
    assert node.step(InstanceOutput(MEMBER, Delivered(1, 2, "a"))) == (node, ())


def test_a_joining_node_decides_the_first_delivered_value() -> None:
    _, effects = Node("n1", "a").step(InstanceOutput(MEMBER, Entered(3, ("c", "b"), joined=True)))
    assert effects == (Emit(Decided("c")),)


@pytest.mark.parametrize(
    ("settings", "distinct", "transitions"),
    [
        ({}, 1_071, 2_964),
        ({"nodes": 3, "proposers": 2, "views": 1, "crashing": 0, "crashes": 0}, 684, 2_467),
    ],
)
def test_all_decide_the_same_in_every_schedule(
    settings: dict[str, int], distinct: int, transitions: int
) -> None:
    result = check(build_world("consensus_by_abcast", "small", settings))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("as it was", result, distinct=distinct, transitions=transitions)
