"""What `quorate doctor` finds in the reports of faulty clusters."""

import asyncio
import re
import time
from typing import Any

import msgspec
import pytest

from quorate.admin.doctor.cluster import diagnose
from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.store.api.errors import IncompatibleVersion, Unauthenticated, Unavailable
from quorate.store.api.status_report import Report, ScrubStatus
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from quorate.store.transports.replica_status import ReplicaStatus

ENDPOINTS = {"n1": "a:1", "n2": "b:1", "n3": "c:1"}
HEALTHY = Report(
    "n1", "orders", "follower", "n2", "", 9, 9, 9, 9, 0, ENDPOINTS,
    members=dict.fromkeys(ENDPOINTS, "voter"), version="1.0", disk_free=1 << 40, clients_max=60_000,
    linked=[*ENDPOINTS],
)  # fmt: skip


def replicas(**wrong: Any) -> list[ReplicaStatus]:
    """Three replicas, of which the last one, n3, differs."""
    ahead_s, changed = wrong.pop("ahead_s", 0.0), msgspec.structs.replace
    return [
        ReplicaStatus("a:1", HEALTHY),
        ReplicaStatus("b:1", changed(HEALTHY, node="n2", role="leader")),
        ReplicaStatus("c:1", changed(HEALTHY, node="n3", **wrong), ahead_s=ahead_s),
    ]


def test_healthy_replicas_have_no_findings() -> None:
    assert list(diagnose(replicas())) == []


def assert_is(finding: Finding, code: FindingCode, *data: str) -> None:
    """Check the kind of a finding, and that its description has these values in this order."""
    assert finding.code is code
    assert re.search(".*".join(map(re.escape, data)), finding.problem), finding.problem


@pytest.mark.parametrize(
    ("wrong", "code", "data"),
    [
        ({"cluster": "bills"}, FindingCode.DIFFERENT_CLUSTERS, ["bills (n3), orders (n1 n2)"]),
        ({"version": "0.9"}, FindingCode.DIFFERENT_VERSIONS, ["0.9 (n3), 1.0 (n1 n2)"]),
        ({"warning": "its own text"}, FindingCode.REPLICA_WARNING, ["its own text"]),
        ({"digest": 7}, FindingCode.DIVERGED, ["9", "n3", "n1 n2"]),
        ({"revision": 8}, FindingCode.DIVERGED, ["9", "n3", "n1 n2"]),
        ({"scrub": ScrubStatus(damaged=["1.wal"])}, FindingCode.DAMAGED_FILE, ["1.wal", "n3"]),
        ({"scrub": ScrubStatus(repaired=["1.wal"])}, FindingCode.REPAIRED_FILE, ["1.wal", "n3"]),
        ({"users_near_quota": ["web"]}, FindingCode.USER_NEAR_QUOTA, ["'web'"]),
        ({"disk_free": 5 << 20}, FindingCode.LOW_DISK_SPACE, ["n3", "5.0 MiB"]),
        ({"clients_max": 128, "clients": 3}, FindingCode.CONNECTION_LIMIT, ["n3", "128", "3"]),
        ({"clients": 60_000}, FindingCode.CONNECTION_LIMIT, ["n3", "60000", "60000"]),
        ({"role": "joining"}, FindingCode.NOT_VOTING, ["n3"]),
        ({"linked": ["n2"]}, FindingCode.BROKEN_LINKS, ["n1", "n3"]),
        ({"ahead_s": -7.0}, FindingCode.CLOCK_SKEW, ["7.0 s", "n3"]),
    ],
)
def test_each_problem_is_reported_alone(
    wrong: dict[str, Any], code: FindingCode, data: list[str]
) -> None:
    answers = replicas(**wrong)
    also = msgspec.structs.replace(answers[2], endpoint="localhost:1")  # n3 has two addresses
    (finding,) = diagnose([*answers, also])
    assert_is(finding, code, *data)


def test_a_user_whose_name_is_withheld_is_not_shown_with_an_empty_name() -> None:
    (finding,) = diagnose(replicas(users_near_quota=[""]))
    assert repr("") not in finding.problem


def test_a_replica_that_is_ahead_of_its_leader_has_another_history() -> None:
    ahead = replicas(applied=12, digest=7)
    assert list(diagnose(ahead, earlier=replicas())) == []  # it was asked after the leader
    (finding,) = diagnose(ahead, earlier=ahead)
    assert_is(finding, FindingCode.DIVERGED, "n3", "12", "n2", "9")


def test_removed_members_and_unused_addresses_are_named() -> None:
    well = msgspec.structs.replace(HEALTHY, members={"n1": "voter", "n2": "voter"})
    now = [
        ReplicaStatus("a:1", well),
        ReplicaStatus("b:1", msgspec.structs.replace(well, node="n2", role="leader")),
    ]
    (finding,) = diagnose([*now, replicas()[2]])
    assert_is(finding, FindingCode.NOT_A_MEMBER, "n3")
    (finding,) = diagnose([*now, ReplicaStatus("c:1", error=Unavailable("refused"))])
    assert_is(finding, FindingCode.UNUSED_ADDRESS, "c:1")


def test_a_replica_that_responds_at_another_address_is_not_missing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Containers often have one address among themselves, and another outside."""
    there = {f"localhost:{port}": node for port, node in enumerate(ENDPOINTS, 7001)}

    async def status(endpoint: str, *args: object, **_options: object) -> Report:
        if endpoint not in there:
            raise Unavailable("no such host")
        role = "leader" if there[endpoint] == "n2" else "follower"
        return msgspec.structs.replace(HEALTHY, node=there[endpoint], role=role, clock=time.time())

    monkeypatch.setattr("quorate.store.transports.native.admin.status", status)
    assert list(diagnose(asyncio.run(find_target([*there]).replicas()))) == []


@pytest.mark.parametrize(("max_skew", "findings"), [(0.0, 0), (0.25, 1), (0.75, 0)])
def test_clocks_have_to_be_as_close_as_leases_assume(max_skew: float, findings: int) -> None:
    report = msgspec.structs.replace(HEALTHY, max_skew=max_skew)
    liar = msgspec.structs.replace(HEALTHY, node="n3", max_skew=60.0)
    answers = [ReplicaStatus("a:1", report), ReplicaStatus("b:1", report)]
    found = diagnose([*answers, ReplicaStatus("c:1", liar, ahead_s=0.5)])
    skews = [finding for finding in found if finding.code is FindingCode.CLOCK_SKEW]
    assert ["n3" in finding.problem for finding in skews] == [True] * findings


def test_a_majority_without_a_leader_is_reported() -> None:
    reports = [msgspec.structs.replace(HEALTHY, node=node) for node in ENDPOINTS]
    (finding,) = diagnose([ReplicaStatus(report.node, report) for report in reports])
    assert_is(finding, FindingCode.NO_LEADER, "3 of 3")


def test_if_most_disks_were_lost_the_network_is_not_blamed() -> None:
    lost = [
        msgspec.structs.replace(HEALTHY, node=node, role="joining", members={})
        for node in ("n1", "n2")
    ]
    last = msgspec.structs.replace(HEALTHY, node="n3", role="joining")
    (finding,) = diagnose([ReplicaStatus(report.node, report) for report in (*lost, last)])
    assert_is(finding, FindingCode.DISKS_LOST, "n1, n2")
    assert "--survivor" in finding.remedy


def test_a_byzantine_cluster_needs_more_than_a_majority() -> None:
    members = {f"n{number}": "voter" for number in range(1, 8)}
    there = msgspec.structs.replace(HEALTHY, role="backup", members=members)
    answers = [
        ReplicaStatus(node, msgspec.structs.replace(there, node=node)) for node in [*members][:4]
    ]
    assert_is(next(diagnose(answers)), FindingCode.NO_QUORUM, "4 of 7", "5")


def test_in_an_idle_byzantine_cluster_only_the_stopped_primary_is_missing() -> None:
    places = {f"n{number}": f"n{number}:1" for number in range(1, 5)}
    there = msgspec.structs.replace(
        HEALTHY,
        role="backup",
        leader="n1",
        endpoints=places,
        members=dict.fromkeys(places, "voter"),
    )
    up = [
        ReplicaStatus(places[n], msgspec.structs.replace(there, node=n)) for n in ("n2", "n3", "n4")
    ]
    (finding,) = diagnose([ReplicaStatus("n1:1", error="refused"), *up])
    assert_is(finding, FindingCode.MISSING_REPLICA, "n1", "refused")


def test_copies_that_wait_for_a_member_name_it() -> None:
    reports = [msgspec.structs.replace(HEALTHY, node=node, role="joining") for node in ("n1", "n3")]
    first, _ = diagnose(
        [ReplicaStatus("a:1", reports[0]), ReplicaStatus("c:1", reports[1]), ReplicaStatus("b:1")]
    )
    assert_is(first, FindingCode.COPIES_WAITING, "n1, n3", "n2")


def test_copies_also_wait_for_a_voter_that_runs_on_an_empty_disk() -> None:
    """The directory of n3 was forgotten in a move. Emptying it once more would not help."""
    reports = [msgspec.structs.replace(HEALTHY, node=node, role="joining") for node in ("n1", "n2")]
    reports.append(msgspec.structs.replace(HEALTHY, node="n3", role="joining", members={}))
    (finding,) = diagnose([ReplicaStatus(report.node, report) for report in reports])
    assert_is(finding, FindingCode.COPIES_WAITING, "n1, n2 seem", "waiting for n3")
    assert "on its copy" in finding.remedy


def test_a_copy_of_the_only_voter_waits_for_the_expected_members() -> None:
    members = {"n1": "voter", "n2": "expected", "n3": "expected"}
    alone = msgspec.structs.replace(HEALTHY, node="n1", role="joining", members=members)
    assert_is(
        next(diagnose([ReplicaStatus("a:1", alone)])), FindingCode.COPIES_WAITING, "n1", "n2, n3"
    )


def test_if_most_replicas_run_on_copies_the_network_is_not_blamed() -> None:
    answers = replicas(role="joining")[::2]
    moved = msgspec.structs.replace(HEALTHY, node="n2", role="joining")
    finding = next(diagnose([*answers, ReplicaStatus("b:1", moved)]))
    assert_is(finding, FindingCode.TOO_MANY_COPIES, "n2, n3")


def test_a_restored_disk_waits_for_a_replica_that_knows_more() -> None:
    old = msgspec.structs.replace(HEALTHY, node="n2", role="joining")
    first, _ = diagnose(
        [ReplicaStatus("a:1", HEALTHY), ReplicaStatus("b:1", old), ReplicaStatus("c:1")]
    )
    assert_is(first, FindingCode.STALE_DISK, "n2")
    assert "n3" in first.remedy


def test_a_new_cluster_waits_for_all_replicas() -> None:
    new = msgspec.structs.replace(HEALTHY, role="joining", leader="", members={})
    first, _ = diagnose([ReplicaStatus("a:1", new), ReplicaStatus("b:1")])
    assert_is(first, FindingCode.NOT_BOOTSTRAPPED, "n1")
    assert "`quorate bootstrap`" in first.remedy


def test_a_replica_with_two_addresses_counts_once() -> None:
    first, *_ = diagnose(
        [ReplicaStatus("a:1", HEALTHY), ReplicaStatus("127.0.0.1:1", HEALTHY), ReplicaStatus("b:1")]
    )
    assert_is(first, FindingCode.NO_QUORUM, "1 of 3", "2")


def test_a_replica_of_another_version_is_named_and_not_reported_as_stopped(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def refuse(*_: object, **_options: object) -> None:
        raise IncompatibleVersion("b:1 has a newer version", "upgrade this one")

    monkeypatch.setattr("quorate.store.transports.native.admin.status", refuse)
    (answer,) = asyncio.run(find_target(["b:1"]).replicas())
    expected = Finding(
        FindingCode.INCOMPATIBLE_VERSION, "b:1 has a newer version", "upgrade this one"
    )
    assert list(diagnose([answer])) == [expected]
    assert list(diagnose([*replicas(), answer])) == [expected]


def test_a_replica_that_takes_too_long_is_reported_as_silent(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def connect(*_: object, **__: object) -> None:
        raise TimeoutError

    monkeypatch.setattr("quorate.store.transports.native.admin.connect", connect)
    with pytest.raises(Unavailable, match=r"a:1.*timed out"):
        asyncio.run(status("a:1"))


@pytest.mark.parametrize("has_leader", [False, True])
def test_a_foreign_replica_is_not_compared_with_the_others(has_leader: bool) -> None:
    first, second, stray = replicas(digest=7)
    role = "leader" if has_leader else "follower"
    witness = msgspec.structs.replace(second.report, role=role, foreign=["n3"], disk_free=5 << 20)
    codes = [it.code for it in diagnose([first, ReplicaStatus("b:1", witness), stray])]
    assert codes == [FindingCode.FOREIGN_STORE, *[FindingCode.LOW_DISK_SPACE] * has_leader]


def test_a_revoked_token_is_not_mistaken_for_an_outage() -> None:
    """Two replicas reject the token, and the third is down. Without them, it is an outage."""
    down = ReplicaStatus("c:1", error=Unavailable("connection refused"))
    denied = [ReplicaStatus(at, error=Unauthenticated("unknown token")) for at in ("a:1", "b:1")]
    (found,) = diagnose([*denied, down])
    assert found.code is FindingCode.AUTHENTICATION_FAILED
    assert "quorate token create" in found.remedy
    assert [found.code for found in diagnose([down])] == [FindingCode.UNREACHABLE]
