"""The rules for membership changes, with the test in the place of the protocol."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from typing import Any

import pytest

from quorate import Code, InvalidArgument, OutcomeUnknown, RequestFailed, Unavailable, UsageError
from quorate.protocols.paxos.reconfigurable_paxos import (
    AddLearner,
    Member,
    Members,
    RemoveMember,
    TransferLeadership,
    value_of,
)
from quorate.service.api.messages import MemberAction, MemberRole, Reconfigure
from quorate.service.replication.operator_events import OperatorEvents
from quorate.service.replication.paxos.membership import (
    ADDED,
    CHANGE_TIMEOUT_S,
    RESUBMIT_S,
    Membership,
)
from support.service.fakes import config_of, fake_node
from support.virtual_time import in_virtual_time

ADD_N4 = Reconfigure(MemberAction.ADD, "n4", "n4:1", "n4:2")
REMOVE_N2 = Reconfigure(MemberAction.REMOVE, "n2")
LEAD_N2 = Reconfigure(MemberAction.LEAD, "n2")


class Cluster:
    """The membership at the leader n1, and a health check to which `healthy` respond."""

    def __init__(self, voters: str = "n1 n2 n3", healthy: str = "n1 n2 n3") -> None:
        self.node = fake_node()
        self.events = OperatorEvents()
        self.leader = "n1"
        self.checks: list[bool] = []  # whether each check would have ended early
        self._healthy = set(healthy.split())
        self._version = 0
        health_check: Any = self
        self.membership = Membership(config_of("n2", "n3"), self.node, health_check, self.events)
        self.decide(voters)

    async def run(self, is_enough: Callable[[set[str]], bool]) -> set[str]:
        self.checks.append(is_enough(self._healthy))
        return self._healthy

    def decide(self, voters: str, *learners: Member) -> None:
        self._version += 1
        members = [Member(name, "a disk", True, f"{name}:1 {name}:2") for name in voters.split()]
        self.membership.adopt(value_of(Members(self._version, (*members, *learners))))

    async def change(self, request: Reconfigure) -> None:
        await self.membership.change(request, lambda: self.leader)

    async def begin(self, request: Reconfigure) -> asyncio.Task[None]:
        changing = asyncio.create_task(self.change(request))
        await asyncio.sleep(RESUBMIT_S / 2)
        return changing


def test_only_a_newer_membership_is_adopted() -> None:
    cluster = Cluster()
    cluster.decide("n1 n2")
    for value in (b"", *(value_of(Members(version, (Member("n1"),))) for version in (1, 2))):
        cluster.membership.adopt(value)
    assert list(cluster.membership.roles()) == ["n1", "n2"]
    cluster.node.transport.set_peers.assert_called_with({"n1": ("n1", 1), "n2": ("n2", 1)})


def test_a_member_is_expected_until_it_has_a_disk_and_a_learner_until_it_votes() -> None:
    cluster = Cluster()
    cluster.decide("n1", Member("n2", "a disk", False), Member("n3", "", False))
    roles = list(cluster.membership.roles().values())
    assert roles == [MemberRole.VOTER, MemberRole.LEARNER, MemberRole.EXPECTED]


def test_a_replica_reports_its_removal_only_if_it_was_a_member() -> None:
    cluster = Cluster("n2")
    for voters in ("n1 n2", "n1 n2 n3", "n2 n3"):
        cluster.decide(voters)
    is_removal = ["removed" in event.text for event in cluster.events.recent()]
    assert is_removal == [False, False, False, True]


@pytest.mark.parametrize(
    ("change", "error"),
    [
        (Reconfigure(MemberAction.REMOVE, "n9"), InvalidArgument),
        (Reconfigure(MemberAction.LEAD, "n9"), InvalidArgument),
        (Reconfigure(MemberAction.REMOVE, "n1"), InvalidArgument),  # the only voter
        (Reconfigure(MemberAction.ADD, "n1", "h:1", "h:2"), InvalidArgument),
        (Reconfigure(MemberAction.ADD, "../x", "h:1", "h:2"), InvalidArgument),
        (Reconfigure(MemberAction.ADD, "n4", "h:1", "n1:2"), InvalidArgument),
        (Reconfigure(MemberAction.ADD, "n4", "no port", "h:2"), UsageError),
    ],
)
@in_virtual_time
async def test_an_invalid_change_is_rejected_before_the_health_check(
    change: Reconfigure, error: type[Exception]
) -> None:
    cluster = Cluster("n1")
    with pytest.raises(error):
        await cluster.change(change)
    assert (cluster.checks, cluster.node.submitted) == ([], [])


@pytest.mark.parametrize(
    "change",
    [Reconfigure(MemberAction.ADD, "n2", "n2:1", "n2:2"), Reconfigure(MemberAction.LEAD, "n1")],
)
@in_virtual_time
async def test_a_change_that_is_already_made_needs_no_other_member(change: Reconfigure) -> None:
    cluster = Cluster(healthy="n1")
    await cluster.change(change)
    assert cluster.node.submitted == []


@pytest.mark.parametrize(
    ("change", "voters", "healthy", "is_allowed"),
    [
        (REMOVE_N2, "n1 n2 n3", "n1 n3", True),
        (REMOVE_N2, "n1 n2 n3", "n1 n2", False),  # no majority would remain
        (REMOVE_N2, "n1 n2", "n1", False),  # no majority could decide the change
        (ADD_N4, "n1 n2 n3", "n1 n2", True),
        (ADD_N4, "n1 n2 n3", "n1", False),
        (LEAD_N2, "n1 n2 n3", "n1 n2", True),
        (LEAD_N2, "n1 n2 n3", "n1 n3", False),
    ],
)
@in_virtual_time
async def test_a_change_needs_a_working_majority_before_and_after(
    change: Reconfigure, voters: str, healthy: str, is_allowed: bool
) -> None:
    cluster = Cluster(voters, healthy)
    changing = await cluster.begin(change)
    assert cluster.checks == [is_allowed]
    assert len(cluster.node.submitted) == is_allowed
    cluster.leader = "n3"
    with pytest.raises(OutcomeUnknown if is_allowed else Unavailable):
        await changing


@in_virtual_time
async def test_a_change_is_rejected_if_leadership_was_lost_during_the_health_check() -> None:
    cluster = Cluster()
    cluster.leader = "n3"
    with pytest.raises(RequestFailed) as raised:
        await cluster.change(REMOVE_N2)
    assert raised.value.code is Code.NOT_LEADER


@pytest.mark.parametrize(
    ("change", "message", "voters"),
    [
        (REMOVE_N2, RemoveMember("n2"), "n1 n3"),
        (ADD_N4, AddLearner("n4", "n4:1 n4:2" + ADDED), "n1 n2 n3 n4"),
    ],
)
@in_virtual_time
async def test_a_change_is_resubmitted_and_returns_as_soon_as_it_is_decided(
    change: Reconfigure, message: object, voters: str
) -> None:
    cluster = Cluster()
    changing = await cluster.begin(change)
    await asyncio.sleep(RESUBMIT_S)
    assert cluster.node.submitted == [message] * 2
    cluster.decide(voters)
    await asyncio.sleep(RESUBMIT_S / 10)
    assert changing.result() is None


@pytest.mark.parametrize("leader", ["", "n3"])
@in_virtual_time
async def test_the_outcome_is_unknown_once_the_leader_has_stepped_down(leader: str) -> None:
    cluster = Cluster()
    changing = await cluster.begin(REMOVE_N2)
    cluster.leader = leader
    await asyncio.sleep(RESUBMIT_S)
    assert isinstance(changing.exception(), OutcomeUnknown)


@pytest.mark.parametrize("elected", ["n2", "n3"])
@in_virtual_time
async def test_a_transfer_of_leadership_waits_for_the_election(elected: str) -> None:
    cluster = Cluster()
    changing = await cluster.begin(LEAD_N2)
    assert cluster.node.submitted == [TransferLeadership("n2")]
    cluster.leader = ""
    await asyncio.sleep(RESUBMIT_S)
    assert not changing.done()
    cluster.leader = elected
    await asyncio.sleep(RESUBMIT_S)
    assert isinstance(changing.exception(), OutcomeUnknown) == (elected == "n3")


@pytest.mark.parametrize("change", [REMOVE_N2, LEAD_N2])
@in_virtual_time
async def test_the_outcome_is_unknown_after_the_timeout(change: Reconfigure) -> None:
    began = time.monotonic()
    with pytest.raises(OutcomeUnknown) as raised:
        await Cluster().change(change)
    assert time.monotonic() - began == pytest.approx(CHANGE_TIMEOUT_S, abs=2 * RESUBMIT_S)
    assert ("n2" in str(raised.value)) == (change is LEAD_N2)
