"""Starting and stopping a LocalCluster, and the errors that say why it cannot start."""

import socket
from collections.abc import Callable
from pathlib import Path

import msgspec
import pytest

from quorate.admin.setup.local_cluster import LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.client.blocking.client import Client
from quorate.errors import UsageError
from quorate.store.config.files import Replica, load_config, save_config
from quorate.store.config.location import locate
from support.servers.ports import free_port
from support.waiting import HANG_S


def test_a_cluster_keeps_its_directory_when_the_program_changes_its_own(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    cluster = LocalCluster("data", 1, 0)
    monkeypatch.chdir("/")
    with cluster:
        assert (tmp_path / "data/n1").is_dir()


@pytest.mark.parametrize("kind", [str, Path])
def test_a_cluster_in_the_home_directory_is_where_clients_look(
    kind: Callable[[str], str | Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.chdir(tmp_path)
    cluster = LocalCluster(kind("~/data"), 1, 0)
    assert locate(kind("~/data")) == str(cluster.directory) == str(tmp_path / "home/data")


def test_a_log_that_cannot_be_written_is_named(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    (tmp_path / "n1.log").mkdir()
    with pytest.raises(UsageError, match=r"n1\.log: Is a directory"):
        cluster.start(wait=False)
    cluster.stop()


def test_a_member_that_was_added_belongs_to_the_local_cluster(tmp_path: Path) -> None:
    file = prepare(tmp_path, 1, 0, None, signed=False)[0]
    first = load_config(file)
    replicas = {**first.replicas, "n2": Replica("127.0.0.1:7102", "127.0.0.1:7002")}
    save_config(msgspec.structs.replace(first, node="n2", replicas=replicas), tmp_path / "n2.toml")
    cluster = LocalCluster(tmp_path)
    assert cluster.addresses == {"n1": cluster.endpoints[0], "n2": "127.0.0.1:7002"}


def test_asking_a_stopped_cluster_for_its_leader_does_not_wait(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.admin.setup.supervisor.LEADER_TIMEOUT_S", float("inf"))
    with pytest.raises(UsageError, match=tmp_path.name):
        LocalCluster(tmp_path, 1, 0).leader()


def test_an_address_of_another_machine_is_not_reported_as_a_port_in_use(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    there = Replica("192.0.2.1:7101", "192.0.2.1:7001")
    cluster.configs[0].replicas["n1"] = there
    with pytest.raises(UsageError, match=r"n1 .*192\.0\.2\.1:7101"):
        cluster.start(wait=False)
    cluster.stop()


def test_a_port_in_use_is_named(tmp_path: Path) -> None:
    port = free_port()
    with (
        socket.create_server(("127.0.0.1", port)),
        pytest.raises(UsageError, match=f"port {port} .*--port"),
    ):
        LocalCluster(tmp_path / "data", 3, port).__enter__()


def test_only_one_process_at_a_time_runs_a_cluster(tmp_path: Path) -> None:
    """Two that start at the same time would each find the ports free, and share the replicas."""
    port = free_port(1)
    one, other = (LocalCluster(tmp_path, 1, port) for _ in range(2))
    with one, pytest.raises(UsageError, match="quorate up"):
        other.start(wait=False)
    with other:
        pass


def test_a_replica_that_another_process_runs_does_not_stop_the_others_from_starting(
    tmp_path: Path,
) -> None:
    with LocalCluster(tmp_path, 3, free_port()) as cluster:
        apart = cluster.processes.pop("n3")
        try:
            cluster.crash("n1")
            cluster.start()
            assert sorted(cluster.processes) == ["n1", "n2"]
        finally:
            cluster.processes["n3"] = apart


def test_replicas_stop_when_asked_and_keep_everything(tmp_path: Path) -> None:
    port = free_port()
    with LocalCluster(tmp_path, 3, port) as cluster:
        with Client(cluster.endpoints, timeout=HANG_S) as client:
            client.put("k", "v")
        processes = list(cluster.processes.values())
        cluster.stop()
        assert [process.returncode for process in processes] == [0, 0, 0]
    with (
        LocalCluster(tmp_path, 3, port) as cluster,
        Client(cluster.endpoints, timeout=HANG_S) as client,
    ):
        item = client.get("k")
    assert item is not None
    assert item.value == b"v"


def test_a_data_directory_of_another_cluster_is_rejected(tmp_path: Path) -> None:
    with LocalCluster(tmp_path / "a", 3, free_port()):
        pass
    other = LocalCluster(tmp_path / "b", 3, free_port())
    for node in ("n1", "n2"):
        (tmp_path / "a" / node).rename(tmp_path / "b" / node)
    with pytest.raises(UsageError, match=r"n1 .*cluster.*n1\.log"):
        other.start()
    other.stop()


def test_variables_for_another_cluster_are_ignored(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORATE_NODE", "none")
    monkeypatch.setenv("QUORATE_DIRECTORY", str(tmp_path / "other"))
    for revision in 1, 2:
        with (
            LocalCluster(tmp_path / "own", 1, port=0) as cluster,
            cluster.client(timeout=HANG_S) as client,
        ):
            assert client.put("key", "value") == revision
    assert not (tmp_path / "other").exists()
