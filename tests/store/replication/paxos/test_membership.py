"""Operators' commands change the members of a live cluster under load."""

import asyncio
import contextlib
import re
import shutil
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import Code, InvalidArgument, OutcomeUnknown, RequestFailed, Unavailable, UsageError
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.cli.service.failures import UNAVAILABLE
from quorate.client.async_client import AsyncClient
from quorate.errors import StorageError
from quorate.protocols.paxos import reconfigurable_paxos
from quorate.protocols.paxos.reconfigurable_paxos import (
    AddLearner,
    Member,
    Members,
    RemoveMember,
    TransferLeadership,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.api.status_report import MemberRole, Report
from quorate.store.config.files import Replica, load_config
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.paxos.membership import (
    ADDED,
    CHANGE_TIMEOUT_S,
    RESUBMIT_S,
    Membership,
)
from quorate.store.transports.native.admin import status
from quorate.workbench.history import KeyValue, RecordedOperation, Recorder, check_history, report
from support.servers.ports import free_port
from support.store.fakes import config_of, paxos_replicator
from support.system.recorded_user import User
from support.system.reports import reported
from support.virtual_time import in_virtual_time

USERS = 4


async def until(cluster: LocalCluster, node: str, holds: Callable[[Report], bool]) -> None:
    """Wait until the status of a replica satisfies `holds`."""
    await reported(place(cluster, node).client, holds)


def place(cluster: LocalCluster, node: str) -> Replica:
    return next(each.replicas[node] for each in cluster.configs if each.node == node)


async def member(cluster: LocalCluster, action: str, *words: str) -> None:
    where = ("--endpoints", ",".join(cluster.endpoints))
    assert await asyncio.to_thread(quorate, ["member", action, *words, *where]) == 0


async def replace_everybody(cluster: LocalCluster, port: int) -> None:
    """Replace n1 and n2 by n4 and n5, and give n3 an empty disk.

    The file from which that of n5 is made does not list n4, which leads at that time.
    """
    for number, node in enumerate(("n4", "n5")):
        there = (
            "--peer",
            f"127.0.0.1:{port + 100 + number}",
            "--client",
            f"127.0.0.1:{port + number}",
        )
        await member(cluster, "add", node, *there, "--like", str(cluster.directory / "n3.toml"))
        cluster.configs.append(load_config(cluster.directory / f"{node}.toml"))
        assert cluster.configs[-1].replicas.keys() == {"n1", "n2", "n3", "n4", node}
        await asyncio.to_thread(cluster.start, wait=False)
        await until(cluster, node, lambda it, node=node: it.members.get(node) == "voter")  # type: ignore[misc]
        await member(cluster, "lead", "n4")
        await until(cluster, "n4", lambda it: it.leads)
    cluster.crash("n3")
    shutil.rmtree(cluster.directory / "n3")
    assert (
        await asyncio.to_thread(
            quorate, ["member", "replace", "n3", "--dir", str(cluster.directory)]
        )
        == 0
    )
    await asyncio.to_thread(cluster.start, wait=False)
    await until(cluster, "n3", lambda it: it.role == "follower" and it.members["n3"] == "voter")
    for node in ("n1", "n2"):
        await member(cluster, "remove", node)
        cluster.crash(node)


async def run(cluster: LocalCluster, port: int) -> tuple[RecordedOperation, ...]:
    """What users see meanwhile. The early ones know only the first three addresses, and another
    joins later.

    Every change has its own revision, so users would notice a lost write as a gap.
    """
    recorder, ended = Recorder(), asyncio.Event()
    async with contextlib.AsyncExitStack() as stack, asyncio.TaskGroup() as tasks:
        for number in range(USERS):
            client = await stack.enter_async_context(AsyncClient(cluster.endpoints, timeout=10))
            tasks.create_task(User(number, client, recorder).work(ended))
        try:
            await replace_everybody(cluster, port)
        finally:
            ended.set()
    async with AsyncClient([place(cluster, "n3").client]) as client:
        late = User(USERS, client, recorder)
        while late.done < 20:
            await late.act()
    members = (await status(place(cluster, "n3").client)).members
    assert members == dict.fromkeys(("n3", "n4", "n5"), "voter")
    return recorder.operations()


def test_every_member_is_replaced_under_load_and_nothing_is_lost(tmp_path: Path) -> None:
    port = free_port(5)
    with LocalCluster(tmp_path / "data", 3, port) as cluster:
        history = asyncio.run(run(cluster, port + 3))
    outcome = check_history(history, KeyValue())
    assert outcome.verdict == "holds", report(outcome)
    assert outcome.operations > 100


def test_a_member_that_has_moved_is_found_at_its_new_address(tmp_path: Path) -> None:
    port = free_port(4)
    with LocalCluster(tmp_path, 3, port) as cluster:
        there = ("--endpoints", ",".join(cluster.endpoints))
        cluster.crash("n2")
        new = ("--peer", f"127.0.0.1:{port + 103}", "--client", f"127.0.0.1:{port + 3}")
        assert quorate(["member", "remove", "n2", *there]) == 0
        assert (
            quorate(
                ["member", "add", "n2", *new, "--like", str(cluster.directory / "n1.toml"), *there]
            )
            == 0
        )
        cluster.configs[1] = load_config(cluster.directory / "n2.toml")
        cluster.start()
        assert cluster.addresses["n2"] == new[-1]
        asyncio.run(until(cluster, "n2", lambda it: it.role == "follower"))
        assert quorate(["member", "lead", "n2", *there]) == 0
        assert quorate(["put", "colour", "green", *there]) == 0  # through replicas that remember n2


def test_a_change_of_members_waits_for_the_next_leader(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, 3, port=0) as cluster:
        there = ("--endpoints", ",".join(cluster.endpoints))
        leader = cluster.leader()
        cluster.crash(leader)
        assert quorate(["member", "remove", leader, *there]) == 0
        heir = cluster.leader()
        assert leader not in asyncio.run(status(place(cluster, heir).client)).members


def test_impossible_changes_of_members_are_rejected(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def refused(*words: str) -> str:
        capsys.readouterr()
        assert quorate(["member", *words]) == BAD_ARGUMENTS
        return " ".join(capsys.readouterr().err.split())

    with LocalCluster(tmp_path, 3, port=0) as cluster:
        there = ("--endpoints", ",".join(cluster.endpoints))
        free = ("--peer", "127.0.0.1:1", "--client", "127.0.0.1:2")
        assert cluster.addresses["n1"] in refused("add", "n1", *free, *there)
        assert "'../x'" in refused("add", "../x", *free, *there)
        assert "'x'" in refused("add", "n4", "--peer", "x", *free[2:], *there)
        taken = cluster.addresses["n2"]
        assert re.search(f"{taken}.* n2", refused("add", "n4", *free[:3], taken, *there))
        for action in ("remove", "lead"):
            assert re.search("'n9'.*n1, n2, n3", refused(action, "n9", *there))
        leader = cluster.leader()
        one, other = sorted(cluster.processes.keys() - {leader})
        assert f"directory of {one}:" in refused("replace", one, "--dir", str(tmp_path))
        cluster.crash(leader)
        cluster.crash(other)
        assert "have no leader" in refused("replace", other, "--dir", str(tmp_path))
        assert (tmp_path / other).exists()
    assert quorate(["status", *there]) == UNAVAILABLE
    assert quorate(["member", "remove", "n1", *there]) == UNAVAILABLE


def everybody_responds() -> Any:
    """A health check to which n1 and n2 respond."""
    return mock.Mock(run=mock.AsyncMock(return_value={"n1", "n2"}))


def test_the_response_to_a_change_of_members_is_true(monkeypatch: pytest.MonkeyPatch) -> None:
    """A client that was told that the change may still happen asks again, and gets the file."""
    node = paxos_replicator(config_of())[1]
    membership = Membership(config_of(), node, everybody_responds(), OperatorEvents())
    members = Member("n1", "a disk"), Member("n2", "", False, "h:3 h:4")
    membership.adopt(value_of(reconfigurable_paxos.Members(2, members)))

    def change(request: Reconfigure) -> None:
        asyncio.run(membership.change(request, lambda: "n1"))

    monkeypatch.setattr("quorate.store.replication.paxos.membership.CHANGE_TIMEOUT_S", -1)
    with pytest.raises(OutcomeUnknown, match="n2"):
        change(Reconfigure(MemberAction.LEAD, "n2"))
    change(Reconfigure(MemberAction.ADD, "n2", "h:3", "h:4"))
    with pytest.raises(InvalidArgument, match="h:3 h:4"):
        change(Reconfigure(MemberAction.ADD, "n2", "h:3", "h:5"))
    assert node.submitted == []


def test_a_member_that_returns_at_another_address_is_reached_there() -> None:
    """The files of the other replicas still have the old address."""
    node = paxos_replicator(config_of())[1]
    membership = Membership(config_of("n2"), node, everybody_responds(), OperatorEvents())
    first = Member("n1", "a disk", True, "0.0.0.0:1 0.0.0.0:2")
    membership.adopt(value_of(reconfigurable_paxos.Members(2, (first,))))

    def decide(_: str, change: Any) -> None:
        members = first, Member(change.name, "", False, change.address)
        membership.adopt(value_of(reconfigurable_paxos.Members(3, members)))

    request = Reconfigure(MemberAction.ADD, "n2", "new:3", "new:4")
    node.submit = decide
    asyncio.run(membership.change(request, lambda: "n1"))
    assert membership.endpoints() == {"n1": "n1:2", "n2": "new:4"}
    assert membership.peers() == {"n1": "n1:1", "n2": "new:3"}
    node.submit = pytest.fail  # the repeated request changes nothing
    asyncio.run(membership.change(request, lambda: "n1"))


# The rules for membership changes, with the test in the place of the protocol.


ADD_N4 = Reconfigure(MemberAction.ADD, "n4", "n4:1", "n4:2")
REMOVE_N2 = Reconfigure(MemberAction.REMOVE, "n2")
LEAD_N2 = Reconfigure(MemberAction.LEAD, "n2")


class Cluster:
    """The membership at the leader n1, and a health check to which `healthy` respond."""

    def __init__(self, voters: str = "n1 n2 n3", healthy: str = "n1 n2 n3") -> None:
        self.node = paxos_replicator(config_of())[1]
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


@pytest.mark.parametrize(
    ("own", "other", "disk", "starts"),
    [
        ("old1:1 old1:2", "old2:1 old2:2 added", "a disk", False),
        ("old1:1 old1:2 added", "old2:1 old2:2", "a disk", False),
        ("old1:1 old1:2", "old2:1 old2:2", "a disk", True),  # the settings override both
        ("old1:1 old1:2", "n2:1 n2:2 added", "a disk", True),
        ("n1:1 n1:2", "new2:1 new2:2 added", "a disk", True),  # the data has not moved
        ("old1:1 old1:2", "new2:1 new2:2 added", "a new disk", True),
    ],
)
def test_a_copy_with_edited_addresses_never_dials_the_original(
    own: str, other: str, disk: str, starts: bool
) -> None:
    member = reconfigurable_paxos.Member
    members = reconfigurable_paxos.Members(
        2, (member("n1", "a disk", address=own), member("n2", address=other))
    )
    replicator, node = paxos_replicator(config_of("n2"), members=members, disk=DiskIdentity(disk))
    with contextlib.nullcontext() if starts else pytest.raises(StorageError, match="old"):
        replicator.on_output(
            "n1", reconfigurable_paxos.MembersChanged(0, reconfigurable_paxos.value_of(members))
        )
    assert node.transport.set_peers.called == starts


def test_a_cluster_that_was_moved_can_add_a_member() -> None:
    moved = Member("n1", "a disk", address="old1:1 old1:2")
    added = Member("n2", address="new2:1 new2:2 added")
    node = paxos_replicator(config_of(), disk=DiskIdentity("a disk"))[1]
    membership = Membership(config_of(), node, everybody_responds(), OperatorEvents())
    for version, listed in enumerate([(moved,), (moved, added)], 1):
        members = reconfigurable_paxos.Members(version, listed)
        node.actor = replace(node.actor, members=members)
        membership.adopt(value_of(members))
    assert membership.peers()["n2"] == "new2:1"


@pytest.mark.parametrize("change", [LEAD_N2, ADD_N4])
@in_virtual_time
async def test_the_events_say_that_an_operator_has_moved_the_leader(change: Reconfigure) -> None:
    cluster = Cluster()
    (await cluster.begin(change)).cancel()
    reasons = [event.text for event in cluster.events.recent() if "hands over" in event.text]
    assert ["operator" in reason for reason in reasons] == [True] * (change is LEAD_N2)
