"""How a replica starts, and what it reports if it cannot."""

import asyncio
import errno
import io
import os
import shlex
from collections.abc import Callable
from pathlib import Path

import pytest

from quorate.admin.setup.local_cluster_configs import prepare
from quorate.errors import DataLost, StorageError
from quorate.runtime.disk import Disk, open_directory
from quorate.server.folder_daemon import folder_config
from quorate.server.main import run_replica
from quorate.server.replica import Server, loopback_warning
from quorate.store.config.files import Config, Members, Replica
from quorate.store.replication.snapshots import FETCHING_FILE


def test_a_second_start_does_not_disturb_what_the_running_replica_is_fetching(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """For instance, systemd may try again and again."""

    async def start() -> None:
        await Server(config, lambda _: None).start()

    monkeypatch.chdir(tmp_path)
    config = folder_config(tmp_path)
    lock = open_directory(Path(config.directory), Disk())
    fetched = Path(config.directory) / FETCHING_FILE
    fetched.touch()
    with pytest.raises(StorageError, match="locked"):
        asyncio.run(start())
    os.close(lock)
    assert fetched.exists()


def test_a_log_does_not_grow_with_each_start(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After a pause, each `quorate get` starts a server for its folder."""

    async def start() -> int:
        server = Server(config, lambda _: None)
        await server.start()
        size = server.node.log_bytes
        await server.stop()
        return size

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorate.store.replication.log_compaction.LOG_BYTES_MIN", 10_000)
    config = folder_config(tmp_path)
    assert max(asyncio.run(start()) for _ in range(60)) < 20_000


def test_a_snapshot_that_cannot_be_opened_is_named(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path, 1, 0, None, signed=False)
    (tmp_path / "n1/000000000007.state").mkdir(parents=True)
    with pytest.raises(StorageError, match=r"7\.state: Is a directory"):
        run_replica(file)


def test_a_replica_serves_although_the_disk_of_its_output_is_full(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Full(io.StringIO):
        def write(self, _: str) -> int:
            raise OSError(errno.ENOSPC, "No space left on device")

    async def serve_at_once(
        _: Config, __: None, ready: Callable[[], None], *___: object, **options: object
    ) -> None:
        ready(None)
        served.append(True)

    served: list[bool] = []
    (file,) = prepare(tmp_path, 1, 0, None, signed=False)
    monkeypatch.setattr("quorate.server.main.serve", serve_at_once)
    monkeypatch.setattr("sys.stdout", Full())
    run_replica(file)
    assert served


@pytest.mark.parametrize(
    ("hosts", "listens", "warns"),
    [
        (("host1", "host2"), "127.0.1.1", True),
        (("host1", "host2"), "10.0.0.1", False),
        (("127.0.0.1", "127.0.0.2"), "127.0.0.1", False),
        (("localhost", "localhost"), "127.0.0.1", False),
    ],
)
def test_a_replica_that_others_cannot_reach_reports_it(
    hosts: tuple[str, ...], listens: str, warns: bool
) -> None:
    replicas = {
        f"n{i}": Replica(f"{host}:710{i}", f"{host}:700{i}") for i, host in enumerate(hosts)
    }
    config = Members(cluster="c", replicas=replicas).of("n0", "a secret of all replicas")
    assert ("/etc/hosts" in (loopback_warning(config, listens) or "")) is warns


def test_advice_for_a_path_with_spaces_can_be_followed(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path / "my data", 1, 0, None, signed=False)
    (tmp_path / "my data/n1").mkdir()
    (tmp_path / "my data/n1/000000000007.state").touch()
    with pytest.raises(DataLost) as lost:
        run_replica(file)
    advised = shlex.split(str(lost.value).split("`")[1])
    assert advised == ["quorate", "member", "replace", "n1", "--dir", str(tmp_path / "my data")]
