"""Files are replaced whole, and are durable on each operating system."""

import errno
import fcntl
import os
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorate import fence_file
from quorate._platform import files
from quorate._util.files import open_file, write_file
from support.client.helpers import Held


@pytest.fixture
def drive(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Imitates macOS, where only F_FULLFSYNC empties the drive's cache. Lists the synced inodes."""
    drive, real = SimpleNamespace(flushed=[], cached=[], errno=0), fcntl.fcntl

    def control(fd: int, command: int, *arguments: Any) -> Any:
        if command != fcntl.F_FULLFSYNC:
            return real(fd, command, *arguments)
        if drive.errno:
            raise OSError(drive.errno, os.strerror(drive.errno))
        return drive.flushed.append(os.fstat(fd).st_ino)

    monkeypatch.setattr(fcntl, "F_FULLFSYNC", 51, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", control)
    monkeypatch.setattr(os, "fsync", lambda fd: drive.cached.append(os.fstat(fd).st_ino))
    return drive


def test_on_macos_a_replaced_file_and_then_its_name_are_flushed(drive: Any, tmp_path: Path) -> None:
    write_file(tmp_path / "token", b"secret")
    assert drive.flushed == [(tmp_path / "token").stat().st_ino, tmp_path.stat().st_ino]


def test_on_macos_the_token_of_a_file_fence_is_flushed(drive: Any, tmp_path: Path) -> None:
    with fence_file(tmp_path / "report", Held(7)):
        assert [file.stat().st_ino for file in tmp_path.iterdir()] == drive.flushed


def test_fsync_stands_in_only_where_a_file_system_lacks_the_flush(
    drive: Any, tmp_path: Path
) -> None:
    """A network share rejects F_FULLFSYNC. After EIO, fsync could report a false success."""
    drive.errno = errno.ENOTSUP
    write_file(tmp_path / "token", b"first")
    assert len(drive.cached) == 2
    drive.errno = errno.EIO
    with pytest.raises(OSError, match=os.strerror(errno.EIO)):
        write_file(tmp_path / "token", b"second")
    assert (tmp_path / "token").read_bytes() == b"first"


@pytest.mark.parametrize("uses_descriptors", [False, True])
def test_a_block_that_fails_replaces_nothing_and_leaves_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, uses_descriptors: bool
) -> None:
    monkeypatch.setattr(files, "USES_DESCRIPTORS", uses_descriptors)
    write_file(path := tmp_path / "backup", b"whole")
    with pytest.raises(LookupError), files.replacing(path, "new", 0o600, open_file):
        raise LookupError
    assert [file.read_bytes() for file in tmp_path.iterdir()] == [b"whole"]
