"""What `quorate doctor` finds in the reports of faulty clusters."""

from __future__ import annotations

import asyncio
import time
from typing import Any

import msgspec
import pytest

from quorate.service.admin.doctor.cluster import Finding, diagnose
from quorate.service.api.errors import IncompatibleVersion, Unavailable
from quorate.service.api.messages import Report, ScrubStatus
from quorate.service.client.rpc.admin import ReplicaStatus, status
from quorate.service.targets.kinds import find_target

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


@pytest.mark.parametrize(
    ("wrong", "problem"),
    [
        ({"cluster": "bills"}, "different clusters: bills (n3), orders (n1 n2)"),
        ({"version": "0.9"}, "versions differ: 0.9 (n3), 1.0 (n1 n2)"),
        ({"warning": "the state of n3 differs"}, "the state of n3 differs"),
        ({"digest": 7}, "the replicas differ at slot 9: n3 against n1 n2"),
        ({"revision": 8}, "the replicas differ at slot 9: n3 against n1 n2"),
        ({"scrub": ScrubStatus(damaged=["1.wal"])}, "the file 1.wal of n3 is damaged"),
        ({"scrub": ScrubStatus(repaired=["1.wal"])}, "the file 1.wal of n3 was damaged"),
        ({"disk_free": 5 << 20}, "the disk of n3 has 5.0 MiB left"),
        ({"clients_max": 128, "clients": 3}, "n3 can serve 128 clients, and has 3"),
        ({"clients": 60_000}, "n3 can serve 60000 clients, and has 60000"),
        ({"role": "joining"}, "n3 is running, but has no vote yet"),
        ({"linked": ["n2"]}, "n1 and n3 do not reach each other"),
        ({"ahead_s": -7.0}, "is 7.0 s ahead of that of n3"),
    ],
)
def test_each_problem_is_reported_alone(wrong: dict[str, Any], problem: str) -> None:
    answers = replicas(**wrong)
    also = msgspec.structs.replace(answers[2], endpoint="localhost:1")  # n3 has two addresses
    (finding,) = diagnose([*answers, also])
    assert problem in finding.problem


def test_a_replica_that_is_ahead_of_its_leader_has_another_history() -> None:
    ahead = replicas(applied=12, digest=7)
    assert list(diagnose(ahead, earlier=replicas())) == []  # it was asked after the leader
    (finding,) = diagnose(ahead, earlier=ahead)
    assert "n3 has applied slot 12, but the log of the leader, n2, ends at 9" in finding.problem


def test_removed_members_and_unused_addresses_are_named() -> None:
    well = msgspec.structs.replace(HEALTHY, members={"n1": "voter", "n2": "voter"})
    now = [
        ReplicaStatus("a:1", well),
        ReplicaStatus("b:1", msgspec.structs.replace(well, node="n2", role="leader")),
    ]
    (finding,) = diagnose([*now, replicas()[2]])
    assert "n3 is running, but is no longer a member" in finding.problem
    (finding,) = diagnose([*now, ReplicaStatus("c:1", error=Unavailable("refused"))])
    assert "there is no member at c:1" in finding.problem


def test_a_replica_that_answers_at_another_address_is_not_missing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Containers often have one address among themselves, and another outside."""
    there = {f"localhost:{port}": node for port, node in enumerate(ENDPOINTS, 7001)}

    async def status(endpoint: str, *args: object, **_options: object) -> Report:
        if endpoint not in there:
            raise Unavailable("no such host")
        role = "leader" if there[endpoint] == "n2" else "follower"
        return msgspec.structs.replace(HEALTHY, node=there[endpoint], role=role, clock=time.time())

    monkeypatch.setattr("quorate.service.client.rpc.admin.status", status)
    assert list(diagnose(asyncio.run(find_target([*there]).replicas()))) == []


@pytest.mark.parametrize(("max_skew", "findings"), [(0.0, 0), (0.25, 1), (0.75, 0)])
def test_clocks_have_to_be_as_close_as_leases_assume(max_skew: float, findings: int) -> None:
    report = msgspec.structs.replace(HEALTHY, max_skew=max_skew)
    liar = msgspec.structs.replace(HEALTHY, node="n3", max_skew=60.0)
    answers = [ReplicaStatus("a:1", report), ReplicaStatus("b:1", report)]
    found = diagnose([*answers, ReplicaStatus("c:1", liar, ahead_s=0.5)])
    assert sum("the clock of n3" in finding.problem for finding in found) == findings


def test_a_majority_without_a_leader_is_reported() -> None:
    reports = [msgspec.structs.replace(HEALTHY, node=node) for node in ENDPOINTS]
    (finding,) = diagnose([ReplicaStatus(report.node, report) for report in reports])
    assert "no leader, although 3 of 3 voters answer" in finding.problem


def test_if_most_disks_were_lost_the_network_is_not_blamed() -> None:
    lost = [
        msgspec.structs.replace(HEALTHY, node=node, role="joining", members={})
        for node in ("n1", "n2")
    ]
    last = msgspec.structs.replace(HEALTHY, node="n3", role="joining")
    (finding,) = diagnose([ReplicaStatus(report.node, report) for report in (*lost, last)])
    assert "n1, n2 lost their disks" in finding.problem
    assert "--survivor" in finding.advice


def test_a_byzantine_cluster_needs_more_than_a_majority() -> None:
    members = {f"n{number}": "voter" for number in range(1, 8)}
    there = msgspec.structs.replace(HEALTHY, role="backup", members=members)
    answers = [
        ReplicaStatus(node, msgspec.structs.replace(there, node=node)) for node in [*members][:4]
    ]
    assert "4 of 7 voters answer, but 5 are needed" in next(diagnose(answers)).problem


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
    assert finding.problem == "n1 is missing: refused"


def test_copies_that_wait_for_a_member_name_it() -> None:
    reports = [msgspec.structs.replace(HEALTHY, node=node, role="joining") for node in ("n1", "n3")]
    first, _ = diagnose(
        [ReplicaStatus("a:1", reports[0]), ReplicaStatus("c:1", reports[1]), ReplicaStatus("b:1")]
    )
    assert "n1, n3 seem to run on copies" in first.problem
    assert "wait for n2" in first.problem


def test_a_copy_of_a_newly_grown_cluster_waits_for_the_others() -> None:
    members = {"n1": "voter", "n2": "expected", "n3": "expected"}
    alone = msgspec.structs.replace(HEALTHY, node="n1", role="joining", members=members)
    assert "wait for n2, n3" in next(diagnose([ReplicaStatus("a:1", alone)])).problem


def test_if_most_replicas_run_on_copies_the_network_is_not_blamed() -> None:
    answers = replicas(role="joining")[::2]
    moved = msgspec.structs.replace(HEALTHY, node="n2", role="joining")
    finding = next(diagnose([*answers, ReplicaStatus("b:1", moved)]))
    assert "n2, n3 seem to run on copies of their data" in finding.problem


def test_a_restored_disk_waits_for_a_replica_that_knows_more() -> None:
    old = msgspec.structs.replace(HEALTHY, node="n2", role="joining")
    first, _ = diagnose(
        [ReplicaStatus("a:1", HEALTHY), ReplicaStatus("b:1", old), ReplicaStatus("c:1")]
    )
    assert "n2 may not vote yet" in first.problem
    assert "start n3" in first.advice


def test_a_new_cluster_waits_for_all_replicas() -> None:
    new = msgspec.structs.replace(HEALTHY, role="joining", leader="", members={})
    first, _ = diagnose([ReplicaStatus("a:1", new), ReplicaStatus("b:1")])
    assert "has not begun: so far, there is only n1" in first.problem
    assert "n1 in that folder, where the data is" in first.advice


def test_a_replica_with_two_addresses_counts_once() -> None:
    first, *_ = diagnose(
        [ReplicaStatus("a:1", HEALTHY), ReplicaStatus("127.0.0.1:1", HEALTHY), ReplicaStatus("b:1")]
    )
    assert "1 of 3 voters answer, but 2 are needed" in first.problem


def test_a_replica_of_another_version_is_named_and_not_reported_as_stopped(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def refuse(*_: object, **_options: object) -> None:
        raise IncompatibleVersion("b:1 has a newer version", "upgrade this one")

    monkeypatch.setattr("quorate.service.client.rpc.admin.status", refuse)
    (answer,) = asyncio.run(find_target(["b:1"]).replicas())
    expected = Finding("b:1 has a newer version", "upgrade this one")
    assert list(diagnose([answer])) == [expected]
    assert list(diagnose([*replicas(), answer])) == [expected]


def test_a_replica_that_takes_too_long_is_reported_as_silent(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def connect(*_: object) -> None:
        raise TimeoutError

    monkeypatch.setattr("quorate.service.client.rpc.admin.connect", connect)
    with pytest.raises(Unavailable, match=r"a:1.*timeout"):
        asyncio.run(status("a:1"))
