"""`quorate doctor` with a real cluster."""

from pathlib import Path

import pytest

from quorate.admin.setup.local_cluster import LocalCluster
from quorate.cli import run
from quorate.store.api.status_report import Report
from support.system.reports import wait_for_report


def is_settled(report: Report) -> bool:
    """Whether a replica votes, knows the leader, and reaches both others."""
    return bool(report.leader) and report.role != "joining" and len(report.linked or ()) >= 2


def test_missing_replicas_and_the_reason_for_having_no_leader_are_named(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "120")

    def doctor(code: int) -> str:
        assert run(["doctor", "--endpoints", ",".join(cluster.endpoints)]) == code
        return " ".join(capsys.readouterr().out.split())

    with LocalCluster(tmp_path, 3, port=0) as cluster:
        for endpoint in cluster.endpoints:
            wait_for_report(endpoint, is_settled)
        assert "3 replicas" in doctor(0)
        report = wait_for_report(cluster.endpoints[0], is_settled)
        assert min(report.disk_free, report.clients_max, report.clients) > 0
        cluster.crash(report.leader)
        left = sorted(cluster.processes)
        assert f"{report.leader} is missing" in doctor(1)
        cluster.crash(left[0])
        while "there is no leader" not in (said := doctor(1)):
            pass
        assert "1 of 3" in said
        assert f"start at least 1 of: {', '.join(sorted((report.leader, left[0])))}" in said
        cluster.crash(left[1])
        said = doctor(1)
        assert all(endpoint in said for endpoint in cluster.endpoints)
        assert "quorate up" in said
