"""`quorate init` says how to start the cluster."""

from pathlib import Path
from unittest import mock

import pytest

from quorate.admin.backups.backup import save_store
from quorate.cli import run as quorate
from quorate.store.config.files import CLUSTER_FILE, load_members
from quorate.store.state.state_machine import StateMachine


@pytest.mark.parametrize(("host", "is_local"), [("localhost", True), ("db.example.com", False)])
def test_files_are_to_be_copied_only_to_other_machines(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], host: str, is_local: bool
) -> None:
    folder = tmp_path / "cluster"
    hosts = [f"{host}:{port}" for port in (7011, 7012, 7013)]
    assert quorate(["init", "--dir", str(folder), *hosts]) == 0
    printed = capsys.readouterr().out
    assert (f"quorate up --dir {folder}" in printed) == is_local
    assert ("Copy" in printed) != is_local


@pytest.mark.parametrize("name", ["paxos", "multi_paxos"])
@pytest.mark.parametrize("command", ["init", "restore", "up"])
def test_paxos_names_the_protocol_of_a_cluster(command: str, name: str, tmp_path: Path) -> None:
    """The guides speak of a Paxos cluster. Its files say multi_paxos, which each release reads."""
    folder, backup = tmp_path / "cluster", tmp_path / "backup"
    save_store(StateMachine(), "shop", backup)
    arguments = {
        "init": ["host1", "host2", "host3", "--dir", str(folder)],
        "restore": [str(backup), str(folder), "host1", "host2", "host3"],
        # `up` writes its files, and then rejects the unknown node, so that no replica starts.
        "up": ["--dir", str(folder), "--port=0", "--adversary=n9=silent", "--allow-byzantine"],
    }
    with mock.patch("quorate.cli.service.serve.stop_signal"):
        quorate([command, *arguments[command], "--protocol", name])
    assert load_members(folder / CLUSTER_FILE).protocol == "multi_paxos"
