"""The configuration files of a new cluster on this machine."""

import errno
from pathlib import Path

import pytest

from quorate import LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.errors import UsageError
from quorate.store.config.files import (
    Members,
    save_config,
)
from support.servers.ports import free_port


def test_a_damaged_file_stops_only_its_own_replica(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    first, *others = prepare(tmp_path, 3, 0, None, signed=False)
    first.write_text("")
    assert prepare(tmp_path, 3, 0, None, signed=False) == others
    assert "n1.toml: Object missing required field" in caplog.text
    for file in others:
        file.write_text("")
    with pytest.raises(UsageError, match=r"n1\.toml"):
        prepare(tmp_path, 3, 0, None, signed=False)


def test_a_cluster_does_not_replace_the_data_of_a_folder(tmp_path: Path) -> None:
    folder = tmp_path / "my data"
    (folder / "folder-0123abcd").mkdir(parents=True)
    with pytest.raises(UsageError, match=r"my data .* `quorate restore`"):
        prepare(folder, 0, 0, None, signed=False)
    assert not list(folder.glob("*.toml"))


def test_a_full_disk_leaves_no_half_created_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def dump_one(members: Members, path: Path) -> None:
        if path.name == "n2.toml":
            raise OSError(errno.ENOSPC, "No space left on device")
        save_config(members, path)

    with monkeypatch.context() as full:
        full.setattr("quorate.admin.setup.cluster_init.save_config", dump_one)
        with pytest.raises(UsageError, match="No space left"):
            prepare(tmp_path, 3, 0, None, signed=False)
    assert len(prepare(tmp_path, 3, 0, None, signed=False)) == 3


def test_signatures_are_not_silently_left_out(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="--protocol pbft"):
        prepare(tmp_path, 3, 0, None, signed=True)
    assert not [*tmp_path.iterdir()]
    (n1, *_) = prepare(tmp_path, 3, 0, None, signed=False)
    n1.with_suffix(".log").touch()  # it has run
    with pytest.raises(UsageError, match="without --signed"):
        prepare(tmp_path, 3, 0, None, signed=True)


def test_a_cluster_that_gets_another_port_is_otherwise_the_same(tmp_path: Path) -> None:
    LocalCluster(tmp_path, 5, 0, protocol="pbft")
    cluster = LocalCluster(tmp_path, port=free_port())  # the first one never ran
    assert [config.protocol for config in cluster.configs] == ["pbft"] * 5


def test_the_directory_of_a_cluster_of_another_size_or_port_is_rejected(tmp_path: Path) -> None:
    port = free_port()
    LocalCluster(str(tmp_path), 5, port + 1)
    LocalCluster(str(tmp_path), 3, port)  # the first one never ran: its ports may have been in use
    (tmp_path / "n1").mkdir()
    with pytest.raises(UsageError, match="--nodes 3"):
        LocalCluster(tmp_path, 5, port)
    with pytest.raises(UsageError, match=f"--port {port}"):
        LocalCluster(tmp_path, 3, port + 1)
    (tmp_path / "n2.toml").rename(tmp_path / "n2 (copy).toml")
    assert len(LocalCluster(tmp_path, 3, port).configs) == 2, "two replicas of three are enough"
