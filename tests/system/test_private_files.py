"""What holds or serves the store's data is private under umask 0, in a directory open to all."""

import os
import stat
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

import pytest

import quorate
from quorate._util.files import make_directory
from quorate.recipes.objects.offline.journal import DATABASE_FILE, CallJournal
from support.waiting import HANG_S

PUBLIC = {"ca.pem", "chain.pem"}


@dataclass
class Counter:
    count: int = 0

    @quorate.command
    def add(self) -> None:
        self.count += 1


@pytest.fixture
def shared(tmp_path: Path) -> Iterator[Path]:
    former = os.umask(0)
    for name in "store", "journal", "out":
        (tmp_path / name).mkdir(0o777)
    yield tmp_path
    os.umask(former)


def exposed(directory: Path) -> dict[str, str]:
    """Return the modes of all files and sockets that others may use, and of open directories."""
    modes = {path: path.lstat().st_mode for path in directory.rglob("*")}
    return {
        str(path.relative_to(directory)): stat.filemode(mode)
        for path, mode in modes.items()
        if mode & (0o022 if path.name in PUBLIC else 0o077)
    }


def run(store: str, *arguments: object) -> None:
    command = [sys.executable, "-m", "quorate", *map(str, arguments)]
    subprocess.run(command, env=os.environ | {"QUORATE": store}, check=True, timeout=HANG_S)


def test_a_folder_its_copies_and_a_journal_are_private(shared: Path) -> None:
    store, journal, out = shared / "store", shared / "journal", shared / "out"
    with (
        quorate.Client(store, timeout=HANG_S) as client,
        client.replicated("counter", Counter, offline_directory=journal) as counter,
    ):
        counter.call_tentative(Counter.add)
        run(str(store), "backup", out / "backup")
        run(str(store), "objects", "export", "counter", out / "export")
        run(str(store), "restore", out / "backup", out / "restored")
        assert (out / "restored").is_dir()
        assert (journal / f"{DATABASE_FILE}-wal").exists()
        assert (store / "socket").is_socket()
        assert exposed(store) | exposed(journal) | exposed(out) == {}
        assert {stat.S_IMODE(path.stat().st_mode) for path in (store, journal)} == {0o755}


def test_the_files_of_a_cluster_are_private(shared: Path) -> None:
    store = shared / "store"
    with quorate.LocalCluster(store, nodes=1, port=0, secure=True, record=True) as cluster:
        with cluster.client(timeout=HANG_S) as client:
            client.put("key", "value")
        run(cluster.connection_string, "cert", "issue", "ada", store / "ada.pem", "--dir", store)
        assert (store / "audit.jsonl").exists()
        assert exposed(store) == {}


def test_existing_files_of_a_journal_become_private(shared: Path) -> None:
    journal = shared / "journal"
    CallJournal(journal, "counter", "n1:7001").close()
    (journal / DATABASE_FILE).chmod(0o666)
    for suffix in "-wal", "-shm":
        (journal / (DATABASE_FILE + suffix)).write_bytes(b"\0")
    opened = CallJournal(journal, "counter", "n1:7001")
    assert exposed(journal) == {}
    opened.close()


def test_a_journal_rejects_the_file_of_another_user(shared: Path) -> None:
    def of_another_user(descriptor: int) -> mock.Mock:
        status = fstat(descriptor)
        return mock.Mock(st_mode=status.st_mode, st_ino=status.st_ino, st_uid=status.st_uid + 1)

    fstat = os.fstat
    CallJournal(shared / "journal", "counter", "n1:7001").close()
    with (
        mock.patch.object(os, "fstat", of_another_user),
        pytest.raises(quorate.UsageError, match=DATABASE_FILE),
    ):
        CallJournal(shared / "journal", "counter", "n1:7001")


def test_new_parents_are_protected_and_a_sticky_directory_is_left_alone(shared: Path) -> None:
    (shared / "out").chmod(0o1777)
    make_directory(shared / "out")
    make_directory(shared / "out/a/b")
    modes = [stat.S_IMODE((shared / name).stat().st_mode) for name in ("out", "out/a", "out/a/b")]
    assert modes == [0o1777, 0o755, 0o700]
