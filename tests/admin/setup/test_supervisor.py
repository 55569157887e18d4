"""How the processes of a local cluster are started, restarted and stopped."""

import os
import select
import shutil
import signal
import subprocess
import sys
import threading
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.admin.setup.local_cluster_configs import prepare
from quorate.admin.setup.supervisor import BOOTSTRAPPED_FILE, Supervisor
from quorate.errors import UsageError
from quorate.store.api.status_report import ReplicaRole, Report
from support.paths import TESTS
from support.servers.scripted_supervisor import ScriptedSupervisor
from support.waiting import wait_until

IDLE = "import sys; sys.stdin.read()"


def supervisor_of(directory: Path, script: str, nodes: int = 1) -> Supervisor:
    """A supervisor that runs a script in place of each replica."""
    files = prepare(directory, nodes, 0, None, signed=False)
    return ScriptedSupervisor(directory, files, script)


@pytest.mark.parametrize(
    ("program", "why"),
    [
        ("import sys; sys.exit('quorate: the disk is gone')", "the disk is gone"),
        ("1 / 0", "ZeroDivisionError"),
        ("import os; os.kill(os.getpid(), 9)", "SIGKILL"),
        ("import os, sys; os.unlink(sys.argv[3][:-4] + 'log'); sys.exit(1)", "n1.log"),
    ],
)
def test_the_reason_why_a_replica_ended_is_not_an_earlier_one(
    program: str, why: str, tmp_path: Path
) -> None:
    supervisor = supervisor_of(tmp_path, program)
    (tmp_path / "n1.log").write_text("quorate: something earlier\n")
    supervisor.spawn()
    supervisor.processes["n1"].wait()
    said = supervisor.exit_reason("n1")
    supervisor.stop()
    assert why in said
    assert "earlier" not in said


def test_a_replica_that_ended_is_restarted_unless_its_file_was_removed(tmp_path: Path) -> None:
    supervisor = supervisor_of(tmp_path, "", nodes=3)
    supervisor.spawn()
    for process in supervisor.processes.values():
        process.wait()
    (tmp_path / "n2.toml").unlink()
    assert supervisor.exited() == supervisor.restart_exited() == ["n1", "n3"]
    for process in supervisor.processes.values():
        process.wait()
    shutil.rmtree(tmp_path)
    with pytest.raises(UsageError, match=tmp_path.name):
        supervisor.restart_exited()
    supervisor.stop()


def test_a_replica_that_cannot_be_started_now_does_not_affect_the_others(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    supervisor = supervisor_of(tmp_path, "")
    supervisor.spawn()
    supervisor.processes["n1"].wait()
    with monkeypatch.context() as patched:
        patched.setattr(subprocess, "Popen", mock.Mock(side_effect=BlockingIOError))  # no memory
        assert supervisor.restart_exited() == []
    assert supervisor.exited() == ["n1"]  # so another attempt follows
    supervisor.stop()


def test_a_replica_killed_from_outside_is_restarted_with_the_others(tmp_path: Path) -> None:
    supervisor = supervisor_of(tmp_path, IDLE)
    supervisor.spawn()
    supervisor.processes["n1"].kill()
    supervisor.processes["n1"].wait()
    supervisor.spawn()
    assert supervisor.exited() == []
    supervisor.stop()


def test_a_forgotten_cluster_ends_when_the_next_one_starts(tmp_path: Path) -> None:
    processes = []
    for _ in range(2):  # as when a notebook runs a cell again
        supervisor = supervisor_of(tmp_path, IDLE)
        supervisor.spawn()
        processes.append(supervisor.processes["n1"])
    assert [process.poll() is None for process in processes] == [False, True]
    supervisor.stop()


def test_a_paused_replica_stops_cleanly_with_the_others(tmp_path: Path) -> None:
    supervisor = supervisor_of(tmp_path, IDLE)
    supervisor.spawn()
    process = supervisor.processes["n1"]
    process.send_signal(signal.SIGSTOP)
    supervisor.stop()
    assert process.returncode == -signal.SIGTERM, "it had to be killed, after ten seconds"


def test_a_paused_replica_ends_with_the_program_that_started_it(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path, 1, 0, None, signed=False)
    replica = "import sys; held = open(sys.argv[3][:-7] + 'alive', 'w'); sys.stdin.read()"
    program = f"""
import os, signal, sys
from pathlib import Path
sys.path.append({str(TESTS)!r})
from support.servers.scripted_supervisor import ScriptedSupervisor
file = Path({str(file)!r})
supervisor = ScriptedSupervisor(file.parent, [file], {replica!r})
supervisor.spawn()
open({str(tmp_path / "alive")!r}).close()
pid = supervisor.processes["n1"].pid
os.kill(pid, signal.SIGSTOP)
os.waitpid(pid, os.WUNTRACED)
os._exit(0)
"""
    os.mkfifo(tmp_path / "alive")
    alive = os.open(tmp_path / "alive", os.O_RDONLY | os.O_NONBLOCK)
    subprocess.run([sys.executable, "-c", program], check=True, timeout=60)
    try:
        assert select.select([alive], [], [], 60)[0], "the replica is still running"
    finally:
        os.close(alive)


def test_replicas_end_with_the_program_that_started_them_although_its_fork_runs_on(
    tmp_path: Path,
) -> None:
    """Workers of multiprocessing run on when their parent is killed."""
    (file,) = prepare(tmp_path, 1, 0, None, signed=False)
    replica = "import sys; held = open(sys.argv[3][:-7] + 'alive', 'w'); sys.stdin.read()"
    program = f"""
import os, sys
from pathlib import Path
sys.path.append({str(TESTS)!r})
from support.servers.scripted_supervisor import ScriptedSupervisor
file = Path({str(file)!r})
supervisor = ScriptedSupervisor(file.parent, [file], {replica!r})
supervisor.spawn()
open({str(tmp_path / "alive")!r}).close()
if os.fork():
    os._exit(0)
sys.stdin.read()
"""
    os.mkfifo(tmp_path / "alive")
    alive = os.open(tmp_path / "alive", os.O_RDONLY | os.O_NONBLOCK)
    with subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE) as parent:
        parent.wait()
        assert select.select([alive], [], [], 60)[0], "the replica is still running"
        os.close(alive)
        supervisor = supervisor_of(tmp_path, "")
        supervisor.spawn()  # raises if the replica is still running
        supervisor.stop()


def test_a_restart_waits_for_the_replicas_of_an_owner_that_was_killed(tmp_path: Path) -> None:
    """The old replica still listens when the new owner starts, and exits only once that owner
    waits. The new owner must then start its own replica, and not count the old one as running."""
    replica = (
        "import socket, sys, tomllib; config = tomllib.load(open(sys.argv[3], 'rb'));"
        "port = int(config['replicas']['n1']['client'].rpartition(':')[2]);"
        "listener = socket.create_server(('127.0.0.1', port)); print('listening', flush=True);"
        "sys.stdin.read()"
    )
    killed = supervisor_of(tmp_path, replica)
    killed.spawn()
    old = killed.processes.pop("n1")
    wait_until((tmp_path / "n1.log").read_text)
    killed.stop()  # releases the directory, as the death of the owner would

    supervisor = supervisor_of(tmp_path, "")
    with mock.patch("time.sleep", side_effect=lambda _: old.communicate()):
        supervisor.spawn()
    assert (old.returncode, list(supervisor.processes)) == (0, ["n1"])
    supervisor.stop()


def test_the_leader_of_another_cluster_at_the_same_ports_does_not_count(tmp_path: Path) -> None:
    supervisor = supervisor_of(tmp_path, IDLE)
    ours = Report(
        "n1",
        supervisor.configs[0].cluster,
        ReplicaRole.LEADER,
        "",
        "",
        1,
        1,
        1,
        1,
        0,
        {},
        store_id=1,
    )
    (supervisor.directory / BOOTSTRAPPED_FILE).touch()
    answers = [[replace(ours, node="stranger", cluster="another")], [ours]]
    supervisor.spawn()
    with mock.patch("quorate.admin.setup.supervisor.collect_reports", side_effect=answers):
        leader = supervisor.wait_for_leader()
    supervisor.stop()
    assert leader == "n1"


def test_stopping_a_cluster_does_not_wait_for_its_leader(tmp_path: Path) -> None:
    supervisor = supervisor_of(tmp_path, IDLE)
    stopping = threading.Event()
    stopping.set()
    supervisor.spawn()
    assert supervisor.wait_for_leader(cancel=stopping) is None
    supervisor.stop()
