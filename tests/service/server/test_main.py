"""How replicas start and end, and what is reported about it."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import io
import os
import select
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from unittest import mock

import msgspec
import pytest

from quorate.errors import DataLost, StorageError, UsageError
from quorate.runtime.disk import Disk, open_directory
from quorate.service.admin.bootstrap import prepare
from quorate.service.admin.local_cluster import LocalCluster
from quorate.service.config import Config, Members, Replica, load_config, locate, save_config
from quorate.service.replication.snapshots import FETCHED
from quorate.service.server.embedded import configuration
from quorate.service.server.main import run_replica
from quorate.service.server.replica import Server, hidden
from quorate.testing.cluster import FaultyCluster


@pytest.mark.parametrize(
    ("program", "why"),
    [
        ("import sys; sys.exit('quorate: the disk is gone')", "the disk is gone"),
        ("1 / 0", "ZeroDivisionError"),
        ("import os; os.kill(os.getpid(), 9)", "killed by SIGKILL"),
        ("import os, sys; os.unlink(sys.argv[3][:-4] + 'log'); sys.exit(1)", "ended:"),
    ],
)
def test_the_reason_why_a_replica_ended_is_not_an_earlier_one(
    program: str, why: str, tmp_path: Path
) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    cluster.program = ("-c", program)
    (tmp_path / "n1.log").write_text("quorate: something earlier\n")
    cluster.spawn()
    cluster.processes["n1"].wait()
    said = cluster.why_ended("n1")
    cluster.stop()
    assert why in said
    assert "earlier" not in said


def test_a_second_start_does_not_disturb_what_the_running_replica_is_fetching(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """For instance, systemd may try again and again."""

    async def start() -> None:
        await Server(config, lambda _: None).start()

    monkeypatch.chdir(tmp_path)
    config = configuration(tmp_path)
    lock = open_directory(Path(config.directory), Disk())
    fetched = Path(config.directory) / FETCHED
    fetched.touch()
    with pytest.raises(StorageError, match="in use by another node"):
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
    monkeypatch.setattr("quorate.service.replication.state_transfer.CHECKPOINT_BYTES_MIN", 10_000)
    config = configuration(tmp_path)
    assert max(asyncio.run(start()) for _ in range(60)) < 20_000


def test_a_replica_that_ended_is_restarted_unless_its_file_was_removed(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 3, 0)
    cluster.program = ("-c", "")
    cluster.spawn()
    for process in cluster.processes.values():
        process.wait()
    (tmp_path / "n2.toml").unlink()
    assert cluster.ended() == cluster.revive() == ["n1", "n3"]
    for process in cluster.processes.values():
        process.wait()
    shutil.rmtree(tmp_path)
    with pytest.raises(UsageError, match="no replica is left"):
        cluster.revive()
    cluster.stop()


def test_a_replica_that_cannot_be_started_now_does_not_affect_the_others(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    cluster.program = ("-c", "")
    cluster.spawn()
    cluster.processes["n1"].wait()
    with monkeypatch.context() as patched:
        patched.setattr(subprocess, "Popen", mock.Mock(side_effect=BlockingIOError))  # no memory
        assert cluster.revive() == []
    assert cluster.ended() == ["n1"]  # so another attempt follows
    cluster.stop()


def test_a_cluster_keeps_its_directory_when_the_program_changes_its_own(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    cluster = LocalCluster("data", 1, 0)
    cluster.program = ("-c", "")
    monkeypatch.chdir("/")
    cluster.spawn()
    cluster.processes["n1"].wait()
    assert cluster.ended() == ["n1"]
    cluster.stop()


@pytest.mark.parametrize("kind", [str, Path])
def test_a_cluster_in_the_home_directory_is_where_clients_look(
    kind: Callable[[str], str | Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.chdir(tmp_path)
    cluster = LocalCluster(kind("~/data"), 1, 0)
    assert locate(kind("~/data")) == str(cluster.directory) == str(tmp_path / "home/data")


def test_a_replica_killed_from_outside_is_restarted_with_the_others(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    cluster.program = ("-c", "import sys; sys.stdin.read()")
    cluster.spawn()
    cluster.processes["n1"].kill()
    cluster.processes["n1"].wait()
    cluster.spawn()
    assert cluster.ended() == []
    cluster.stop()


def test_a_forgotten_cluster_ends_when_the_next_one_starts(tmp_path: Path) -> None:
    processes = []
    for _ in range(2):  # as when a notebook runs a cell again
        cluster = LocalCluster(tmp_path, 1, 0)
        cluster.program = ("-c", "import sys; sys.stdin.read()")
        cluster.spawn()
        processes.append(cluster.processes["n1"])
    assert [process.poll() is None for process in processes] == [False, True]
    cluster.stop()


def test_a_paused_replica_stops_cleanly_with_the_others(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    cluster.program = ("-c", "import sys; sys.stdin.read()")
    cluster.spawn()
    process = cluster.processes["n1"]
    with cluster.pause("n1"):
        cluster.stop()
    assert process.returncode == -signal.SIGTERM, "it had to be killed, after ten seconds"


def test_a_snapshot_that_cannot_be_opened_is_named(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path, 1, 0, None, signed=False)
    (tmp_path / "n1/000000000007.state").mkdir(parents=True)
    with pytest.raises(StorageError, match=r"cannot read .*7\.state: Is a directory"):
        run_replica(file)


def test_a_log_that_cannot_be_written_is_named(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    (tmp_path / "n1.log").mkdir()
    with pytest.raises(UsageError, match=r"cannot write to .*n1\.log: Is a directory"):
        cluster.spawn()
    cluster.stop()


def test_a_member_that_was_added_belongs_to_the_local_cluster(tmp_path: Path) -> None:
    file = prepare(tmp_path, 1, 0, None, signed=False)[0]
    first = load_config(file)
    replicas = {**first.replicas, "n2": Replica("127.0.0.1:7102", "127.0.0.1:7002")}
    save_config(msgspec.structs.replace(first, node="n2", replicas=replicas), tmp_path / "n2.toml")
    cluster = LocalCluster(tmp_path)
    assert cluster.addresses == {"n1": cluster.endpoints[0], "n2": "127.0.0.1:7002"}


def test_a_paused_replica_ends_with_the_program_that_started_it(tmp_path: Path) -> None:
    replica = "import sys; held = open(sys.argv[3][:-7] + 'alive', 'w'); sys.stdin.read()"
    program = f"""
import os, signal
from quorate.service.admin.local_cluster import LocalCluster
cluster = LocalCluster({str(tmp_path)!r}, 1, 0)
cluster.program = ("-c", {replica!r})
cluster.spawn()
open({str(tmp_path / "alive")!r}).close()
there = cluster.processes["n1"].pid
os.kill(there, signal.SIGSTOP)
os.waitpid(there, os.WUNTRACED)
os._exit(0)
"""
    os.mkfifo(tmp_path / "alive")
    alive = os.open(tmp_path / "alive", os.O_RDONLY | os.O_NONBLOCK)
    subprocess.run([sys.executable, "-c", program], check=True, timeout=60)
    try:
        assert select.select([alive], [], [], 10)[0], "the replica is still running"
    finally:
        os.close(alive)


def test_replicas_end_with_the_program_that_started_them_although_its_fork_runs_on(
    tmp_path: Path,
) -> None:
    """Workers of multiprocessing run on when their parent is killed."""
    replica = "import sys; held = open(sys.argv[3][:-7] + 'alive', 'w'); sys.stdin.read()"
    program = f"""
import os, sys
from quorate.service.admin.local_cluster import LocalCluster
cluster = LocalCluster({str(tmp_path)!r}, 1, 0)
cluster.program = ("-c", {replica!r})
cluster.spawn()
open({str(tmp_path / "alive")!r}).close()
if os.fork():
    os._exit(0)
sys.stdin.read()
"""
    os.mkfifo(tmp_path / "alive")
    alive = os.open(tmp_path / "alive", os.O_RDONLY | os.O_NONBLOCK)
    with subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE) as parent:
        parent.wait()
        assert select.select([alive], [], [], 10)[0], "the replica is still running"
        os.close(alive)
        cluster = LocalCluster(tmp_path)
        cluster.program = ("-c", "")
        cluster.spawn()  # raises if the replica is still running
        cluster.stop()


def test_a_fork_does_not_disturb_the_links_of_a_cluster(tmp_path: Path) -> None:
    cluster = FaultyCluster(tmp_path, 1)
    assert cluster.endpoints
    if not (child := os.fork()):
        signal.alarm(5)  # ends the fork if it waits for something that only its parent has
        with contextlib.suppress(UsageError), cluster.cut("n1"):
            os._exit(1)
        cluster.stop()  # as at the end of the parent's `with` block
        os._exit(0)
    assert os.waitpid(child, 0)[1] == 0
    cluster.stop()


def test_stopping_a_cluster_does_not_wait_for_its_leader(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    cluster.program = ("-c", "import sys; sys.stdin.read()")
    cluster.ending.set()
    with cluster:
        assert cluster.leader() == ""


def test_asking_a_stopped_cluster_for_its_leader_does_not_wait(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.service.admin.local_cluster.READY_S", float("inf"))
    with pytest.raises(UsageError, match="is not running: start it"):
        LocalCluster(tmp_path, 1, 0).leader()


def test_a_replica_serves_although_the_disk_of_its_output_is_full(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Full(io.StringIO):
        def write(self, _: str) -> int:
            raise OSError(errno.ENOSPC, "No space left on device")

    async def serve_at_once(_: Config, __: None, ready: Callable[[], None], *___: object) -> None:
        ready()
        served.append(True)

    served: list[bool] = []
    (file,) = prepare(tmp_path, 1, 0, None, signed=False)
    monkeypatch.setattr("quorate.service.server.main.serve", serve_at_once)
    monkeypatch.setattr("sys.stdout", Full())
    run_replica(file)
    assert served


def test_an_address_of_another_machine_is_not_reported_as_a_port_in_use(tmp_path: Path) -> None:
    cluster = LocalCluster(tmp_path, 1, 0)
    there = Replica("192.0.2.1:7101", "192.0.2.1:7001")
    cluster.configs[0].replicas["n1"] = there
    with pytest.raises(UsageError, match=r"n1 cannot listen on 192\.0\.2\.1:7101 here: "):
        cluster.spawn()
    cluster.stop()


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
    assert ("/etc/hosts" in hidden(config, listens)) is warns


def test_advice_for_a_path_with_spaces_can_be_followed(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path / "my data", 1, 0, None, signed=False)
    (tmp_path / "my data/n1").mkdir()
    (tmp_path / "my data/n1/000000000007.state").touch()
    with pytest.raises(DataLost) as lost:
        run_replica(file)
    advised = shlex.split(str(lost.value).split("`")[1])
    assert advised == ["quorate", "member", "replace", "n1", "--dir", str(tmp_path / "my data")]
