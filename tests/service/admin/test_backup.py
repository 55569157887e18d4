"""`quorate backup` copies a store into a folder."""

from __future__ import annotations

import asyncio
import gc
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from quorate import Client, Unavailable
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.cli.service.failures import UNAVAILABLE
from quorate.service.server import folder_daemon as serving
from service.cluster import free_port
from service.counting import HANG_S

pytestmark = pytest.mark.slow


def test_a_backup_that_does_not_fit_leaves_nothing_behind(
    folder: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """The message must not blame the leader's disk, because people would delete data there."""
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
    write = AsyncMock(side_effect=Unavailable("the disk is full"))
    monkeypatch.setattr("quorate.service.client.async_client.AsyncClient.put", write)
    backup = tmp_path / "backup"
    assert quorate(["backup", str(backup), "--endpoints", str(folder)]) == UNAVAILABLE
    said = " ".join(capsys.readouterr().err.split())
    assert f"the copy cannot be written to {tmp_path}: the disk is full" in said
    assert [path.name for path in tmp_path.iterdir()] == [folder.name]


def test_a_backup_ends_if_the_cluster_does(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    """Otherwise, backups that cron starts would pile up."""

    async def nothing(_: object) -> None:
        await asyncio.sleep(HANG_S)

    monkeypatch.setattr("quorate.service.client.rpc.watch.Watch.next", nothing)
    monkeypatch.setattr("quorate.service.admin.backup.PROBE_INTERVAL_S", 0.01)
    answers = AsyncMock(side_effect=[None, None, Unavailable("no answer in time")])
    monkeypatch.setattr("quorate.service.client.async_client.AsyncClient.get", answers)
    nowhere = ["--endpoints", f"127.0.0.1:{free_port()}"]
    assert quorate(["backup", str(tmp_path / "backup"), *nowhere]) == UNAVAILABLE
    gc.collect()
    assert "never retrieved" not in caplog.text


def test_a_backup_is_a_folder_that_programs_can_use(
    folder: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """It contains no locks, because no process would ever release them."""
    backup, where = tmp_path / "backup", ["--endpoints", str(folder)]
    with Client(folder, HANG_S) as client, client.lock("invoices"):
        for number in range(1_200):
            client.put(f"key{number}", str(number))
        assert quorate(["backup", str(backup), *where]) == 0
        assert "has 1,200 keys, as of revision 1201" in capsys.readouterr().out
    with (backup / "lock").open("r+") as lock:
        assert not serving.lock_holder(
            lock.fileno()
        )  # it would remove files while `tar` reads them
    with Client(backup, HANG_S) as copy:
        assert {item.key: item.value for item in copy.range("")} == {
            f"key{number}".encode(): str(number).encode() for number in range(1_200)
        }
        assert copy.locks() == []
    assert quorate(["backup", str(backup), *where]) == BAD_ARGUMENTS
    assert "name a new folder" in capsys.readouterr().err
    assert quorate(["doctor", "--endpoints", str(backup)]) == 0
    assert quorate(["grow", str(backup), f"127.0.0.1:{free_port()}"]) == 0
    assert {path.name for path in tmp_path.iterdir()} == {"backup", folder.name}


def test_a_failed_backup_is_reported_like_other_failed_commands(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    nobody = ["--endpoints", "127.0.0.1:1", "--timeout", "0.1"]
    assert quorate(["backup", str(tmp_path / "backup"), *nobody]) == UNAVAILABLE
    assert "nothing was done" in " ".join(capsys.readouterr().err.split())
    assert quorate(["backup", str(tmp_path / "no/backup"), *nobody]) == BAD_ARGUMENTS
    assert "there is no directory" in capsys.readouterr().err
