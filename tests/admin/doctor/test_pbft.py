"""`doctor`, `status` and the dashboard name a replica that lies, and are not misled by it."""

import asyncio
import json
import re
from collections.abc import Iterator
from typing import Any
from unittest import mock

import msgspec
import pytest
from msgspec.structs import replace

from campaigns.pbft_guards import without
from quorate import AsyncClient
from quorate.admin.dashboard.cluster_poller import ClusterPoller
from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.admin.doctor.pbft import diagnose_byzantine
from quorate.admin.store_admin import admin_of
from quorate.server.metrics import ReplicaCollector
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.errors import Unauthenticated, Unavailable
from quorate.store.api.pbft import credentials
from quorate.store.api.status_report import ReplicaRole, Report
from quorate.store.config.files import Members, Replica
from quorate.store.transports.kinds import find_target
from quorate.store.transports.replica_status import ReplicaStatus
from support.simulator import World, run_seed
from support.system.liars.operations import LIARS
from support.system.simulated_pbft import SimulatedCluster


@pytest.fixture(autouse=True)
def frequent_checkpoints() -> Iterator[None]:
    with mock.patch.object(credentials, "CHECKPOINT_INTERVAL", 4):
        yield


def observed(
    liar: str = "", fault: Any = lambda world: None
) -> tuple[list[Finding], dict[str, Any]]:
    """The problems that doctor finds, and what the dashboard shows, if n3 is this liar."""

    async def scenario(world: World) -> tuple[list[Finding], dict[str, Any]]:
        cluster = SimulatedCluster(
            world, {"n3": LIARS[liar]} if liar else {}, root_token=new_token()
        )
        where = cluster.connection()
        async with AsyncClient(where) as client:
            for number in range(5):
                await client.put("key", str(number))
            fault(world)
            await asyncio.sleep(1)
            findings = (await admin_of(find_target(where)).examine()).findings
            poller = ClusterPoller(where, client)
            while (view := await poller.read())["health"].word == "Checking":
                await asyncio.sleep(1)
            return findings, msgspec.to_builtins(view)

    run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    assert run.result is not None
    return run.result


@pytest.mark.nightly
def test_a_healthy_cluster_has_no_problem() -> None:
    problems, view = observed()
    assert problems == []
    assert view["leader"] == "n1"


@pytest.mark.parametrize(
    ("liar", "code", "data"),
    [
        ("answers wrongly", FindingCode.FAULTY_REPLICA, "n1, n2, n4"),
        ("announces wrong checkpoints", FindingCode.FAULTY_REPLICA, "checkpoint 4"),
        ("reports as another", FindingCode.WRONG_REPLICA, "n3:7001"),
        ("reports no status", FindingCode.MISSING_REPLICA, "n3:7001"),
    ],
)
def test_the_faulty_replica_is_named_and_nobody_else(
    liar: str, code: FindingCode, data: str
) -> None:
    (found,), view = observed(liar)
    assert (found.code, found.problem[:2]) == (code, "n3")
    assert data in found.problem
    assert [finding["code"] for finding in view["health"]["findings"]] == [code]
    caught = [replica["node"] for replica in view["replicas"] if replica["caught_at"]]
    assert caught == (["n3"] if code is FindingCode.FAULTY_REPLICA else [])
    assert view["leader"] == "n1"


def test_a_report_of_nonsense_tells_only_against_its_author() -> None:
    findings, view = observed("reports nonsense")
    assert FindingCode.FALSE_PRIMARY in {finding.code for finding in findings}
    problems = [finding.problem for finding in findings]
    assert {name for each in problems for name in re.findall(r"\bn\d\b", each)} == {"n3"}
    shown = json.dumps([problems, view], allow_nan=False)
    assert "\\u001b" not in shown
    assert view["leader"] == "n1"
    assert [replica["lag"] for replica in view["replicas"]] == [0, 0, 0, 0]
    assert {event["node"] for event in view["events"]} == {"n1", "n2", "n3", "n4"}
    with without("reports are sanitized"):
        _, view = observed("reports nonsense")
    assert {event["node"] for event in view["events"]} == {"n3"}


@pytest.mark.nightly
def test_a_clock_beyond_the_bound_is_named() -> None:
    (found,), _ = observed(fault=lambda world: world.host("n3").clocks.jump(2.0))
    assert found.code is FindingCode.CLOCK_SKEW
    assert re.search(r"n3 .*2.0\d s ahead .*0.25 s", found.problem)


def test_metrics_and_readiness_tell_of_the_replica_itself() -> None:
    async def scenario(world: World) -> None:
        cluster = SimulatedCluster(world, root_token=new_token())
        async with AsyncClient(cluster.connection()) as client:
            await client.put("key", "value")
        families = ReplicaCollector(cluster.servers["n1"]).collect()
        samples = [sample for family in families for sample in family.samples]
        values = {(sample.name, *sample.labels.values()): sample.value for sample in samples}
        assert values["quorate_pbft_key_epoch",] == 1
        assert values["quorate_server_requests_total", "write"] >= 1
        assert cluster.replicator("n1").unready_reason() is None
        for name in ("n2", "n3"):
            world.host(name).crash()
        await asyncio.sleep(1)
        assert "too few" in str(cluster.replicator("n1").unready_reason())

    assert run_seed(scenario, 0).error is None


def test_a_view_change_is_reported() -> None:
    (missing, change), view = observed(fault=lambda world: world.host("n1").crash())
    assert (missing.code, missing.problem.split()[0]) == (FindingCode.MISSING_REPLICA, "n1")
    assert (change.code, re.findall(r"\d+", change.problem)) == (
        FindingCode.VIEW_CHANGE,
        ["0", "1"],
    )
    assert view["leader"] == "n2"


def codes_for(*differences: dict[str, Any]) -> list[FindingCode]:
    """Diagnose a cluster of four, whose first replicas differ from a healthy one in these ways."""
    names = ["n1", "n2", "n3", "n4"]
    members = Members(
        cluster="c", protocol="pbft", replicas={it: Replica(f"{it}:1", f"{it}:2") for it in names}
    )
    healthy = Report(
        "", "c", ReplicaRole.BACKUP, "n4", "3", 9, 9, 9, 9, 0, {}, store_id=7, linked=names
    )
    statuses = [
        ReplicaStatus(f"{name}:2", replace(healthy, node=name, **different))
        for name, different in zip(names, differences, strict=False)
    ]
    return [finding.code for finding in diagnose_byzantine(members, statuses, statuses, {})]


def test_a_bootstrap_is_suggested_only_if_a_correct_replica_has_no_store() -> None:
    blank = {"store_id": 0, "role": ReplicaRole.JOINING}
    relevant = {FindingCode.NOT_VOTING, FindingCode.NOT_BOOTSTRAPPED}
    assert relevant.intersection(codes_for(blank)) == {FindingCode.NOT_VOTING}
    assert relevant.intersection(codes_for(blank, blank)) == {FindingCode.NOT_BOOTSTRAPPED}


def test_a_replica_that_catches_up_is_not_called_faulty() -> None:
    assert FindingCode.FAULTY_REPLICA in codes_for({"digest": 5}, {}, {})
    joining = {"digest": 5, "role": ReplicaRole.JOINING}
    assert FindingCode.FAULTY_REPLICA not in codes_for(joining, {}, {})


def test_the_warning_of_one_replica_is_shown_as_unconfirmed() -> None:
    assert codes_for({"warning": "n1 says: trouble"}, {}).count(FindingCode.REPLICA_WARNING) == 1


@pytest.mark.parametrize(("denials", "is_believed"), [(1, False), (2, True)])
def test_a_token_counts_as_revoked_only_if_a_correct_replica_has_rejected_it(
    denials: int, is_believed: bool
) -> None:
    """One of four replicas may lie. Those that do not reject the token are down."""
    replicas = {f"n{n}": Replica(f"n{n}:1", f"n{n}:2") for n in range(1, 5)}
    errors = [Unauthenticated("unknown token")] * denials + [Unavailable("down")] * (4 - denials)
    statuses = [ReplicaStatus(f"n{n}:2", error=error) for n, error in enumerate(errors, 1)]
    members = Members(cluster="c", protocol="pbft", replicas=replicas)
    found = list(diagnose_byzantine(members, statuses, [], {}))
    assert all("quorate token create" in each.remedy for each in found) == is_believed
