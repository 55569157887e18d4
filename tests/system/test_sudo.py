"""What root creates in another user's directory belongs to that user.

Only root can act as two users. For any other user, these tests show that nothing is given away.
"""

import os
import pwd
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from quorate import Client, FenceMiddleware, cli
from quorate._platform import local_sockets
from quorate.admin.backups.backup import save_store
from quorate.sql import FileDirectory
from quorate.store.state.state_machine import StateMachine
from support.prerequisites import program, require_namespaces
from support.servers.ports import free_port
from support.waiting import HANG_S

IS_ROOT = os.geteuid() == 0
SERVICE = pwd.getpwnam("nobody") if IS_ROOT else pwd.getpwuid(os.geteuid())
AS_SERVICE = (
    {"user": SERVICE.pw_uid, "group": SERVICE.pw_gid, "extra_groups": []} if IS_ROOT else {}
)
QUORATE = os.path.realpath(sys.executable), "-m", "quorate"
"""The links of a virtual environment may lead through root's home directory."""


@pytest.fixture(autouse=True)
def home(monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """The working directory, which belongs to the service's user. `tmp_path` is hidden from it."""
    with (
        tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name,
        monkeypatch.context() as m,
    ):
        os.chown(name, SERVICE.pw_uid, -1)
        m.chdir(name)
        m.setenv("PYTHONPATH", os.pathsep.join(sys.path))
        yield Path(name)


def of_others(directory: Path = Path()) -> list[Path]:
    """Return everything below a directory that does not belong to the service's user."""
    assert any(directory.iterdir())
    return [it for it in directory.rglob("*") if it.lstat().st_uid != SERVICE.pw_uid]


def serve(**user: Any) -> str:
    """Start the replica, and stop it once it serves. Returns its output."""
    command = [*QUORATE, "serve", "--config", "cluster/n1.toml"]
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    with subprocess.Popen(command, **options, **user) as replica:
        if first := replica.stdout.readline():
            replica.terminate()
        return first + " ".join(replica.communicate(timeout=HANG_S)[1].split())


@pytest.mark.parametrize(
    "command",
    [
        "init 127.0.0.1:1 --dir deep/cluster",
        "restore {backup} ./folder",
        "restore {backup} ./cluster 127.0.0.1:1",
        "lab start paxos --dir labs/paxos",
        "simulate paxos --seed 1 --trace run.json",
        "simulate paxos --seed 1 --trace run.mmd",
    ],
)
def test_what_a_command_creates_belongs_to_the_owner(command: str, tmp_path: Path) -> None:
    save_store(StateMachine(), "shop", tmp_path / "backup")
    assert cli.run(command.format(backup=tmp_path / "backup").split()) == 0
    assert of_others() == []


def test_what_a_program_creates_belongs_to_the_owner(home: Path) -> None:
    FenceMiddleware(print, "state/fences")
    files = FileDirectory(home / "uploads")
    files.install()
    files.begin("one").write("2026/report", b"")
    assert of_others() == []


def test_a_directory_that_is_renamed_to_a_new_one_is_not_given_away(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The owner may rename root's private directory at any time, as here right after `mkdir`."""
    os.mkdir("private", 0o700)
    Path("private/ca.key").touch()
    mkdir = os.mkdir

    def create_and_swap(*arguments: Any, **options: Any) -> None:
        mkdir(*arguments, **options)
        os.rename("private", "fences")

    with monkeypatch.context() as patch:
        patch.setattr(os, "mkdir", create_and_swap)
        FenceMiddleware(print, "fences")
    assert Path("fences/ca.key").parent.stat().st_uid == os.geteuid()


def test_a_file_that_is_renamed_to_a_new_socket_is_not_given_away(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    Path("ca.key").touch(0o600)
    bind = socket.socket.bind

    def bind_and_swap(listener: socket.socket, name: str) -> None:
        bind(listener, name)
        os.rename("ca.key", name)

    monkeypatch.setattr(socket.socket, "bind", bind_and_swap)
    local_sockets.listen_for_pings(Path("ping")).close()
    assert Path("ping").stat().st_uid == os.geteuid()


def test_the_owner_of_a_folder_cannot_keep_its_process_root(home: Path) -> None:
    """The process stays root only if others keep the owner from reaching the folder."""
    os.mkdir("store", 0o700)
    os.chown("store", SERVICE.pw_uid, -1)
    home.chmod(0 if IS_ROOT else 0o700)
    enter = "from quorate._platform.processes import Path, enter_directory, user_id"
    code = f"{enter}; enter_directory(Path('store')); print(user_id())"
    assert int(subprocess.check_output([QUORATE[0], "-c", code])) == SERVICE.pw_uid


def test_a_sticky_directory_is_for_all_users(home: Path) -> None:
    """In a container without root, even /tmp may belong to another user."""
    home.chmod(0o1777)
    assert cli.run(["init", "127.0.0.1:1"]) == 0
    assert {it.stat().st_uid for it in home.rglob("*")} == {os.geteuid()}


@pytest.mark.parametrize("is_reachable", [True, False])
def test_a_folder_that_root_creates_works_and_belongs_to_the_owner(
    home: Path, tmp_path: Path, is_reachable: bool
) -> None:
    """A container's root uses a volume of the host's user. That may be mounted below /root."""
    volume = home if is_reachable else tmp_path
    os.chown(volume, SERVICE.pw_uid, -1)
    with Client(volume / "store", timeout=HANG_S) as client:
        client.put("stock", "500")
        assert cli.run(["backup", str(volume / "backup"), "--endpoints", f"{volume}/store"]) == 0
        assert of_others(volume) == []


@pytest.mark.external
def test_a_service_starts_after_root_has_run_its_replica_or_is_told_to_chown(home: Path) -> None:
    subprocess.run([*QUORATE, "init", f"127.0.0.1:{free_port(1)}"], check=True, **AS_SERVICE)
    assert "n1 serves" in serve()
    assert of_others() == []
    assert "n1 serves" in serve(**AS_SERVICE)

    # Root has left one log behind. A file of the service's own that it cannot open needs no chown.
    (log,) = home.glob("cluster/n1/*.wal")
    os.chown(log, os.geteuid(), -1)
    log.chmod(0)
    assert (f"chown -R {SERVICE.pw_name} {log.parent}" in serve(**AS_SERVICE)) == IS_ROOT
    os.chown(log, SERVICE.pw_uid, -1)
    assert "chown" not in serve(**AS_SERVICE)


COMMANDS = {
    "store": "put a b --endpoints ./store",
    "store/lock": "put a b --endpoints ./store",
    "cluster": "serve --config cluster/n1.toml",
    "backup": "restore backup ./new",
}


@pytest.mark.external
@pytest.mark.parametrize("left", COMMANDS)
def test_a_command_that_meets_what_root_has_left_names_chown(home: Path, left: str) -> None:
    os.mkdir("store", 0o700)
    os.chown("store", os.geteuid() if left == "store" else SERVICE.pw_uid, -1)
    Path("store/lock").touch(0o600)
    os.mkdir("cluster", 0o700)
    Path("backup").touch(0o600)
    command = COMMANDS[left]
    done = subprocess.run(
        [*QUORATE, *command.split()], capture_output=True, text=True, **AS_SERVICE
    )
    advice = f"chown -R {SERVICE.pw_name} {home / Path(left).parts[0]}"
    assert (advice in " ".join(done.stderr.split())) == IS_ROOT, done.stderr


@pytest.mark.external
@pytest.mark.parametrize("mode", [0o755, 0o777])
def test_a_root_that_cannot_give_files_away_uses_only_a_shared_volume(
    home: Path, mode: int
) -> None:
    """A container may drop the capability. Another user is root only in a namespace of its own."""
    require_namespaces()
    home.chmod(mode)
    root = [] if IS_ROOT else [program("unshare"), "--map-root-user"]
    command = [*root, "setpriv", "--bounding-set=-chown", *QUORATE, "init", "127.0.0.1:1"]
    is_rejected = subprocess.run(command, capture_output=True).returncode != 0
    assert is_rejected == (IS_ROOT and mode == 0o755)
    assert os.listdir() == ([] if is_rejected else ["cluster"])
