"""Connection strings after a change of the members, and the doctor's check of them."""

import errno
from pathlib import Path
from unittest import mock

import pytest

from quorate.admin.doctor.cluster import diagnose_connection
from quorate.admin.doctor.collect import examine_replicas
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.members import connection_update
from quorate.admin.members.connection_update import ConnectionUpdate
from quorate.cli import run
from quorate.cli.service import members
from quorate.store.api.errors import Unavailable
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.api.status_report import MemberRole, ReplicaRole, Report
from quorate.store.config.connection_string import ConnectionString
from quorate.store.transports.native import admin
from quorate.store.transports.replica_status import ReplicaStatus
from support.simulator import World, simulate
from support.system.members import add, change
from support.system.simulated import ENDPOINTS, start_replicas

OLD = "quorate://token@tunnel:9,host2:7001/orders?insecure"
GROWN = "quorate://token@tunnel:9,host2:7001,host3:7001/orders?insecure"
ADD = ["member", "add", "n3", "--peer", "host3:7101", "--client", "host3:7001"]


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The file in $QUORATE, for a cluster whose n1 is reached through a tunnel, and n2 is down."""

    async def status(endpoint: str, *_: object, **_options: object) -> Report:
        if endpoint != "tunnel:9":
            raise Unavailable("it is down")
        endpoints = {"n1": "host1:7001", "n2": "host2:7001"}
        return Report("n1", "orders", "leader", "n1", "", 1, 1, 1, 1, 0, endpoints)

    file = tmp_path / "orders.quorate"
    file.write_text(OLD)
    monkeypatch.setattr(admin, "status", status)
    monkeypatch.setattr(members, "reconfigure", mock.AsyncMock())
    monkeypatch.setenv("QUORATE", str(file))
    monkeypatch.chdir(tmp_path)
    return file


@pytest.mark.parametrize(
    ("command", "expected"),
    [(ADD, GROWN), (["member", "remove", "n1"], "quorate://token@host2:7001/orders?insecure")],
    ids=["add", "remove"],
)
def test_the_new_string_is_printed_and_saved(
    file: Path, command: list[str], expected: str, capsys: pytest.CaptureFixture[str]
) -> None:
    file.chmod(0o640)
    mode = file.stat().st_mode
    assert run(command) == 0
    assert file.read_text() == f"{expected}\n"
    assert capsys.readouterr().out == f"{expected}\n".replace("token", "***")
    assert file.stat().st_mode == mode

    assert run([*command, "--endpoints", OLD]) == 0
    assert capsys.readouterr().out == f"{expected}\n"


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (OLD.replace("token", "other"), GROWN.replace("token", "other")),
        (OLD.replace("orders", "bills"), None),
        ("quorate://production:7001/orders", None),
        ("not a connection string", None),
    ],
)
def test_another_file_keeps_its_token_and_changes_only_if_it_names_this_cluster(
    file: Path, before: str, after: str | None
) -> None:
    other = file.with_name("connection")
    other.write_text(before)
    assert run(ADD) == 0
    assert other.read_text().strip() == (after or before)


def test_a_read_only_file_does_not_make_the_change_look_failed(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    read_only = OSError(errno.EROFS, "Read-only")
    with mock.patch.object(connection_update, "write_file", side_effect=read_only):
        assert run(ADD) == 0
    printed, warnings = capsys.readouterr()
    assert (printed.strip(), file.read_text()) == (GROWN.replace("token", "***"), OLD)
    assert "Read-only" in warnings


@simulate(seeds=1)
async def test_the_doctor_reports_a_string_that_lacks_a_voter(world: World) -> None:
    async def outdated(*endpoints: str, cluster: str = "simulated") -> list[tuple[bool, bool]]:
        examination = await examine_replicas(ConnectionString(endpoints, cluster))
        return [
            ("n4:7001" in finding.problem, finding.is_warning)
            for finding in examination.findings
            if finding.code is FindingCode.OUTDATED_CONNECTION_STRING
        ]

    start_replicas(world)
    await change(MemberAction.LEAD, "n1")
    assert await outdated(*ENDPOINTS) == []
    await add(world, "n4")
    assert await outdated(*ENDPOINTS) == [(True, False)]
    assert await outdated("n1", cluster="") == [(True, True)]
    assert await outdated(*ENDPOINTS, "n4") == []


@pytest.mark.parametrize(
    ("endpoint", "role", "other", "warnings"),
    [
        ("host1:7001", ReplicaRole.LEADER, MemberRole.VOTER, [False]),
        ("balancer:7001", ReplicaRole.LEADER, MemberRole.VOTER, [True]),
        ("host1:7001", ReplicaRole.LEADER, MemberRole.LEARNER, []),
        ("host1:7001", ReplicaRole.FOLLOWER, MemberRole.VOTER, []),
        ("/store/socket", ReplicaRole.LEADER, MemberRole.VOTER, []),
    ],
    ids=["incomplete", "load balancer", "learner", "no leader", "local socket"],
)
def test_the_doctor_calls_a_string_incomplete_only_if_it_is_sure(
    endpoint: str, role: ReplicaRole, other: MemberRole, warnings: list[bool]
) -> None:
    endpoints = {"n1": "host1:7001", "n2": "host2:7001"}
    members = {"n1": MemberRole.VOTER, "n2": other}
    report = Report("n1", "orders", role, "n1", "", 1, 1, 1, 1, 0, endpoints, members=members)
    connection = ConnectionString((endpoint,), "orders")
    findings = diagnose_connection(connection, [ReplicaStatus(endpoint, report)])
    assert [finding.is_warning for finding in findings] == warnings


@pytest.mark.parametrize("ca", "ab", ids=["same CA", "another CA"])
def test_a_file_with_only_former_hosts_is_recognized_by_its_ca(tmp_path: Path, ca: str) -> None:
    report = Report("n1", "orders", "leader", "n1", "", 1, 1, 1, 1, 0, {"n1": "host1:7001"})
    update = ConnectionUpdate(
        ConnectionString.parse(f"quorate://host1:7001?ca=sha256:{'a' * 64}"),
        Reconfigure(action=MemberAction.REMOVE, node="n2"),
        [ReplicaStatus("host1:7001", report)],
    )
    file = tmp_path / "connection"
    file.write_text(f"quorate://host2:7001/orders?ca=sha256:{ca * 64}")
    assert update.save(file) == ("host1" in file.read_text()) == (ca == "a")
    assert not update.save(file)


def test_root_does_not_write_through_the_link_of_another_user(file: Path) -> None:
    with mock.patch.object(connection_update, "check_links", side_effect=PermissionError):
        assert run(ADD) == 0
    assert file.read_text() == OLD
