"""Which protocols are equilibria: which work a rational node can skip without a loss."""

import pytest

from quorate.protocols import build_world
from quorate.workbench.studies.lecture.rational_nodes import omittable_messages

UNTIL_MS = 2_000


@pytest.mark.parametrize(
    ("protocol", "settings", "node", "kinds"),
    [
        # Every participant is needed, so none can do less. The coordinator knows the outcome, and
        # may keep it to itself.
        ("two_phase_commit", {}, "rm2", set()),
        ("two_phase_commit", {}, "tm", {"Commit"}),
        # Only a majority is needed, so any node can leave the work to others.
        ("paxos", {"proposers": 1}, "a1", {"Promise", "Accepted"}),
        ("paxos", {"proposers": 1}, "p1", {"Success"}),
        ("chandra_toueg", {}, "n2", {"Ack"}),
        ("reliable_broadcast", {"traitors": ""}, "p2", {"Echo", "Ready"}),
        ("quorum_register", {"writers": 1, "readers": 0}, "s1", {"Latest", "Stored"}),
        ("quorum_register", {"writers": 1, "readers": 0}, "w1", set()),
        ("ricart_agrawala", {"turns": 2}, "n2", set()),
    ],
)
def test_work_that_a_rational_node_can_skip(
    protocol: str, settings: dict[str, object], node: str, kinds: set[str]
) -> None:
    assert omittable_messages(build_world(protocol, settings=settings), node, UNTIL_MS) == kinds
