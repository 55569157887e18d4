"""Root follows no link that another user has left among data, backups or certificates."""

import asyncio
import os
from collections.abc import Callable
from pathlib import Path

import pytest

from quorate import Client
from quorate._util import files
from quorate.admin.backups.backup import save_store
from quorate.admin.backups.force_new_cluster import salvage
from quorate.admin.backups.restore import restore
from quorate.admin.setup.cluster_init import init_cluster
from quorate.errors import QuorateError
from quorate.runtime.disk import used_mark
from quorate.runtime.wal import Wal
from quorate.server.data_directory import write_data_directory
from quorate.server.replica import initial_state, load_tls
from quorate.store.config.files import load_config
from quorate.store.replication.snapshots import SnapshotStore
from quorate.store.state.backup_file import read_backup
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import config_of

REFUSED = "symlink"


@pytest.fixture(autouse=True)
def place(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A working directory with a backup, a replica's data, and a directory that is private."""
    monkeypatch.chdir(tmp_path)
    for name in ("private", "backups"):
        Path(name).mkdir(mode=0o750)
    save_store(StateMachine(), "c", Path("backups/monday"))
    asyncio.run(write_data_directory(StateMachine(), config_of(directory=Path("data"))))
    monkeypatch.setattr(files, "is_root", lambda: True)


def replace_by_link(pattern: str) -> None:
    """Move a file into the private directory, and leave another user's link in its place."""
    (path,) = Path().glob(pattern)
    path.symlink_to(path.rename(Path("private", path.name)).absolute())
    os.lchown(path, os.geteuid() or 1234, -1)


def private_state() -> dict[Path, object]:
    paths = Path("private").rglob("*")
    return {it: (it.stat().st_mode, it.is_file() and it.read_bytes()) for it in paths}


def open_data() -> None:
    Wal(Path("data"), cluster="c", initial=initial_state(config_of())).close()
    SnapshotStore(Path("data")).load()


ACTIONS: dict[str, Callable[[], object]] = {
    "serve": open_data,
    "backup": lambda: save_store(StateMachine(), "c", Path("backups/new")),
    "verify": lambda: read_backup(Path("backups/monday")),
    "restore": lambda: asyncio.run(restore(Path("backups/monday"), Path("data/new"))),
    "salvage": lambda: salvage([Path("data")], Path("backups/scratch")),
    "init": lambda: init_cluster(Path("data/new"), ["host1"]),
}
DATA = ["data", "data/lock", "data/*.wal", "data/*.state", "data/end-*"]
LINKS = {
    "serve": DATA,
    "backup": ["backups"],
    "verify": ["backups", "backups/monday"],
    "restore": ["backups/monday", "data"],
    "salvage": [*DATA, "backups"],
    "init": ["data"],
}


@pytest.mark.parametrize(("action", "link"), [(name, it) for name in LINKS for it in LINKS[name]])
def test_a_link_is_rejected_and_its_target_stays_as_it_is(action: str, link: str) -> None:
    replace_by_link(link)
    before = private_state()
    with pytest.raises((QuorateError, PermissionError), match=REFUSED):
        ACTIONS[action]()
    assert private_state() == before


@pytest.mark.parametrize("action", ACTIONS)
def test_without_a_link_the_same_succeeds(action: str, monkeypatch: pytest.MonkeyPatch) -> None:
    if action == "salvage":  # it creates a link of its own, which is root's only if root runs this
        monkeypatch.setattr(files, "is_root", lambda: os.geteuid() == 0)
    ACTIONS[action]()


def test_the_mark_beside_the_data_is_not_written_through_a_link() -> None:
    used_mark(Path("data")).write_bytes(b"precious")
    replace_by_link("data.used")
    open_data()
    assert Path("private/data.used").read_bytes() == b"precious"


def test_a_certificate_is_not_read_through_a_link() -> None:
    init_cluster(Path("cluster"), ["host1"])
    replace_by_link("cluster/n1.pem")
    with pytest.raises(QuorateError, match=REFUSED):
        load_tls(load_config(Path("cluster/n1.toml")))


def test_no_folder_is_served_through_a_link() -> None:
    Path("folder").mkdir()
    replace_by_link("folder")
    with pytest.raises(QuorateError, match=REFUSED), Client("./folder", timeout=0.3) as client:
        client.put("key", "value")
    assert not list(Path("private/folder").iterdir())
