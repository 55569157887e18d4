"""Which digests stop a replica, and which replica the others name."""

import asyncio
from pathlib import Path
from unittest import mock

import pytest

from quorate.protocols.paxos.reconfigurable_paxos import Member, Members, MembersChanged, value_of
from quorate.store.api.status_report import MemberRole
from quorate.store.replication.majority_check import (
    INTERVAL_S,
    SLOTS_KEPT,
    Digests,
    MajorityCheck,
    log,
)
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import config_of, decided, fake_node, paxos_replicator
from support.virtual_time import in_virtual_time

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
        ("n1 n2 n3", {"n3": Digests(0, 9, ((6, 2), (7, 2), (8, 2), (9, 2)))}, True),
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


def test_a_confirmation_counts_without_a_restart(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.check.installed(is_confirmed=False)
    assert not replica.receive(n2=OTHER, n3=OTHER)  # the snapshot has replaced that state
    replica.check.applied(9, 2)
    replica.receive(n2=OTHER)
    assert "member replace n3" in replica.receive(n3=SAME)


def test_strangers_and_empty_logs_are_not_compared(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    assert not replica.receive(stranger=OTHER, n2=Digests(0, 0, ((0, 2),)))
    assert not replica.node.told


def test_an_outvoted_replica_sends_its_digest_before_it_stops(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.receive(n2=OTHER)
    replica.node.told.clear()
    replica.receive(n3=OTHER)
    assert ("n2", SAME) in replica.node.told
    assert replica.node.transport.flush.called


@in_virtual_time
async def test_a_difference_causes_one_early_message_in_each_interval(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.check.stop()  # as after a start that has failed
    replica.check.start()
    await asyncio.sleep(INTERVAL_S / 2)
    for received, early in (SAME, 0), (OTHER, 1), (OTHER, 1):
        replica.receive(n2=received)
        replica.receive(n2=received)
        await asyncio.sleep(INTERVAL_S)
        assert replica.node.told.count(("n3", SAME)) == 1 + early
        replica.node.told.clear()
    replica.check.stop()
    await asyncio.sleep(INTERVAL_S)
    assert not replica.node.told


@in_virtual_time
async def test_only_a_lasting_warning_is_logged_and_only_once(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.check.start()
    with mock.patch.object(log, "critical") as logged:
        replica.receive(n2=OTHER)
        await asyncio.sleep(1.5 * INTERVAL_S)
        warning = replica.receive(n3=SAME)
        await asyncio.sleep(4 * INTERVAL_S)
    logged.assert_called_once_with("%s", warning)


@pytest.mark.parametrize("is_fetched", [False, True])
@in_virtual_time
async def test_an_idle_replica_compares_its_latest_state(tmp_path: Path, is_fetched: bool) -> None:
    replicator, node = paxos_replicator(config_of("n2", "n3", directory=tmp_path))
    members = value_of(Members(1, tuple(Member(name, "a disk") for name in ("n1", "n2", "n3"))))
    if is_fetched:
        fetched = StateMachine()
        fetched.slot, fetched.members = 1, members
        replicator._install(fetched)
    else:
        replicator.on_output("n1", MembersChanged(0, members))
        replicator.on_output("n1", decided(1))
    for peer in "n2", "n3":
        replicator.on_message(peer, Digests(replicator.machine.store_id, 1, ((1, 12345),)))
    assert node.fail.called
