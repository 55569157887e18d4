"""How a replica shares its open files, and what it says if it cannot start."""

import resource
from pathlib import Path

import pytest

from quorate.admin.setup.local_cluster_configs import prepare
from quorate.errors import DataLost
from quorate.server import replica
from quorate.server.main import run_replica
from quorate.store.config.files import Members, Replica, load_config, save_config
from support.store.fakes import (
    config_of,
)


def test_a_replica_that_must_be_replaced_names_the_command(tmp_path: Path) -> None:
    members = Members(cluster="c", replicas={"n1": Replica("127.0.0.1:1", "127.0.0.1:2")})
    save_config(members.of("n1", "secret" * 4), tmp_path / "n1.toml")
    (tmp_path / "n1.used").touch()
    with pytest.raises(DataLost, match=f"`quorate member replace n1 --dir {tmp_path}`"):
        run_replica(tmp_path / "n1.toml")


def test_a_replica_with_few_files_keeps_some_for_clients(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(replica, "raise_file_limit", lambda: 64)
    assert replica.Server(config_of(), lambda _: None).connections.limit == 24


def test_pbft_clients_leave_a_replica_the_files_that_it_needs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(replica, "raise_file_limit", lambda: 1024)
    config = load_config(prepare(tmp_path, 4, 7001, "pbft", signed=False)[0])
    server = replica.Server(config, lambda _: None)
    clients = server.connections.limit + server.node.transport.limits.clients
    assert clients == 1024 - replica.RESERVED_FILES


def test_the_file_limit_is_raised_as_far_as_the_system_allows(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """macOS reports no limit, but refuses large values."""

    def limit(_: int, limits: tuple[int, int]) -> None:
        if limits[0] > 61_440:
            raise ValueError("current limit exceeds maximum limit")

    monkeypatch.setattr("resource.getrlimit", lambda _: (256, resource.RLIM_INFINITY))
    monkeypatch.setattr("resource.setrlimit", limit)
    assert 10_000 < replica.raise_file_limit() <= 61_440
