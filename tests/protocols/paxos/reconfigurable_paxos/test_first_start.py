"""The reports of blank disks from which the first node creates a cluster."""

import pytest

from quorate.kernel import Ignore, Receive
from quorate.protocols.paxos.reconfigurable_paxos import Begin, Greet, Member
from quorate.protocols.paxos.reconfigurable_paxos.first_start import FirstStart
from support.protocols.manual_network import Cast
from support.protocols.paxos_cluster import world


def report(disk: str, to: str = "a") -> Greet:
    return Greet(disk, (), disk, "", 0, to)


def test_the_first_members_have_the_latest_disks_of_all_nodes() -> None:
    """n1 and n2 are a majority, but wait for n3. In the meantime, n2 gets another disk."""
    start = FirstStart("a").with_report("n2", report("lost"))
    assert not start.is_complete(("n2", "n3"))
    start = start.with_report("n3", report("c")).with_report("n2", report("b"))
    assert start.is_complete(("n2", "n3"))
    assert [member.disk for member in start.members(Member("n1", "a")).all] == ["a", "b", "c"]


def test_a_report_to_an_earlier_disk_does_not_count() -> None:
    """Its sender may have joined the cluster that the earlier disk has created."""
    assert FirstStart("a").is_current(report("b"))
    assert not FirstStart("a").is_current(report("b", to="an earlier disk"))


@pytest.mark.parametrize(
    ("node", "version", "counts"), [("n1", 0, True), ("n1", 1, False), ("n2", 0, False)]
)
def test_only_the_first_node_collects_reports_and_only_of_blank_disks(
    node: str, version: int, counts: bool
) -> None:
    """n3 greets a node whose disk "a" is blank. With version 1 of the members, n3 has a cluster."""
    replica, _ = Cast(world("bootstrap")).initials[node].step(Receive(node, Begin("a")))
    _, effects = replica.step(Receive("n3", Greet("c", (), "c", "", version, "a")))
    assert any(isinstance(effect, Ignore) for effect in effects) != counts
