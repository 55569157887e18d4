"""Long operations show their progress on stderr."""

import re
import sys
from pathlib import Path
from unittest import mock

import pytest

from quorate import Client
from quorate._util import progress
from quorate.cli import run as quorate
from quorate.store.api.status_report import ReplicaRole, Report, SnapshotTransfer
from quorate.store.state import cursor
from quorate.store.transports.replica_status import ReplicaStatus


@pytest.fixture
def filled(
    client: Client, endpoints: None, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """A store whose snapshot has several parts."""
    monkeypatch.chdir(tmp_path)
    for number in range(8):
        client.put(str(number), bytes(cursor.CHUNK_BYTES))


@pytest.mark.usefixtures("filled")
def test_each_step_of_a_backup_and_a_restore_is_logged_up_to_its_end(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(progress, "LINE_INTERVAL_S", 0)
    assert quorate(["backup", "saved"]) == quorate(["restore", "saved", "./restored"]) == 0
    out, err = capsys.readouterr()
    assert "%" not in out
    steps: dict[str, list[int]] = {}
    for step, percent in re.findall(r"^(.*): (\d+)%$", err, re.MULTILINE):
        steps.setdefault(step, []).append(int(percent))
    assert [*steps] == [
        "saving the keys",
        "checking the backup",
        "loading the backup",
        "writing the store",
    ]
    for percents in steps.values():
        assert percents == sorted(percents)
        assert percents[-1] in (99, 100)  # the checksum at the end of the file is not loaded
    assert 50 in steps["saving the keys"]


@pytest.mark.usefixtures("filled")
def test_a_terminal_gets_a_bar(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    assert quorate(["backup", "saved"]) == 0
    out, err = capsys.readouterr()
    assert out.startswith("saved has 8 keys")
    assert re.search(r"saving the keys .*━.*100%", err)


def test_status_says_how_far_a_replica_has_caught_up(capsys: pytest.CaptureFixture[str]) -> None:
    transfer = SnapshotTransfer("n1", 21_000_000, 50_000_000)
    report = Report(
        "n3", "orders", ReplicaRole.FOLLOWER, "n1", "", 0, 0, 0, 0, 0, {}, catching_up=transfer
    )
    answer = ReplicaStatus("127.0.0.1:7003", report=report)
    with mock.patch("quorate.store.transports.native.target.survey_cluster", return_value=[answer]):
        quorate(["status", "--endpoints", answer.endpoint])
    assert (
        capsys.readouterr().err
        == "quorate: n3 is catching up: 42% of a snapshot of 47.7 MiB from n1\n"
    )
