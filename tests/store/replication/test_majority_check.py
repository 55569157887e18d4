"""Which digests stop a replica, and which replica the others name."""

from __future__ import annotations

from pathlib import Path

import pytest

from quorate.store.api.messages import MemberRole
from quorate.store.replication.majority_check import SLOTS_KEPT, Digests, MajorityCheck
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import config_of, fake_node

SAME = Digests(0, 9, ((9, 1),))
OTHER = Digests(0, 9, ((9, 2),))


class Replica:
    """n1, with the digest of SAME."""

    def __init__(self, directory: Path, voters: str = "n1 n2 n3") -> None:
        self.node = fake_node()
        members = dict.fromkeys(("n1", "learner"), MemberRole.LEARNER)
        members |= dict.fromkeys(voters.split(), MemberRole.VOTER)
        config = config_of(directory=directory)
        self.check = MajorityCheck(config, self.node, StateMachine(), lambda: members)
        self.check.load()
        self.check.applied(9, 1)

    def receive(self, **messages: Digests) -> str:
        for peer, message in messages.items():
            self.check.on_digests(peer, message)
        return self.check.warning or ""


@pytest.mark.parametrize(
    ("voters", "second", "stops"),
    [
        ("n1 n2 n3", {"n3": OTHER}, True),
        ("n1 n2 n3", {"n2": OTHER, "learner": OTHER, "client": OTHER}, False),
        ("n1 n2 n3", {"n3": Digests(0, 9, ((9, 3),))}, False),
        ("n1 n2 n3", {"n3": Digests(7, 9, ((9, 2),))}, False),
        ("n1 n2 n3", {"n3": Digests(0, 9, ((9, 2),) * 100)}, False),
        ("n1 n2 n3", {"n3": Digests(0, 9, ((9, 2),), is_unconfirmed=True)}, False),
        ("n1 n2 n3 n4", {"n3": OTHER}, False),
        ("n2", {}, False),
    ],
)
def test_only_a_majority_of_independent_voters_stops_a_replica(
    tmp_path: Path, voters: str, second: dict[str, Digests], stops: bool
) -> None:
    replica = Replica(tmp_path, voters)
    replica.receive(n2=OTHER)
    replica.receive(**second)
    assert replica.node.fail.called == stops


def test_a_forgotten_slot_is_not_compared(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.check.applied(9 + SLOTS_KEPT, 5)
    assert not replica.receive(n2=SAME, n3=SAME)


def test_the_outvoted_replica_is_named_until_it_agrees(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    assert "n1 and n2 differ, and no majority" in replica.receive(n2=OTHER)
    assert "member replace n2" in replica.receive(n3=SAME)
    assert not replica.receive(n2=SAME)


def test_a_copy_counts_only_after_a_majority_has_confirmed_it(tmp_path: Path) -> None:
    Replica(tmp_path).check.installed(is_confirmed=False)
    assert "no majority" in Replica(tmp_path).receive(n2=SAME, n3=OTHER)
    Replica(tmp_path).receive(n2=SAME, n3=SAME)
    assert "member replace n3" in Replica(tmp_path).receive(n2=SAME, n3=OTHER)
