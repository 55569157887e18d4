"""`FileDirectory` follows no link, and keeps the mode of a file that it replaces."""

import contextlib
import os
import stat
from pathlib import Path
from unittest import mock

import pytest

from quorate._platform import confined_tree
from quorate.sql import FileDirectory
from quorate.sql.two_phase import file_directory


@pytest.fixture(params=["descriptors", "paths"])
def directory(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> FileDirectory:
    monkeypatch.setattr(confined_tree, "USES_DESCRIPTORS", request.param == "descriptors")
    directory = FileDirectory(tmp_path / "uploads")
    directory.install()
    return directory


def prepare(directory: FileDirectory, name: str, xid: str = "one") -> None:
    changes = directory.begin(xid)
    changes.write(name, b"draft")
    changes.write(name, b"new")
    directory.prepare(xid, changes)


def mode_of(path: Path) -> int:
    return stat.S_IMODE(path.stat().st_mode)


@pytest.mark.parametrize(
    "linked",
    [
        "a",
        ".quorate-files",
        ".quorate-files/incoming",
        ".quorate-files/prepared",
        ".quorate-files/prepared/one",
        ".quorate-files/prepared/one/a",
    ],
)
@pytest.mark.parametrize("end", ["commit", "rollback"])
def test_nothing_is_changed_through_a_link(
    directory: FileDirectory, tmp_path: Path, linked: str, end: str
) -> None:
    (directory.path / "a").mkdir()
    prepare(directory, "a/b")
    directory.begin("two").write("c", b"")
    outside = (directory.path / linked).rename(tmp_path / "outside")
    (directory.path / linked).symlink_to(outside)
    before = sorted(outside.rglob("*"))
    with contextlib.suppress(PermissionError, IsADirectoryError):
        getattr(directory, end)("one")
    with contextlib.suppress(PermissionError), mock.patch.object(file_directory, "ABANDONED_S", -9):
        directory.clean_up()
    assert sorted(outside.rglob("*")) == before


def test_a_link_that_appears_after_the_check_is_not_followed(tmp_path: Path) -> None:
    directory = FileDirectory(tmp_path / "uploads")
    directory.install()
    prepare(directory, "a/b")
    (tmp_path / "outside").mkdir()
    (directory.path / "a").symlink_to(tmp_path / "outside")
    with mock.patch.object(confined_tree, "_reject_link"), pytest.raises(OSError, match="uploads"):
        directory.commit("one")
    assert os.listdir(tmp_path / "outside") == []


def test_a_name_through_a_link_gets_no_vote(directory: FileDirectory, tmp_path: Path) -> None:
    (directory.path / "a").symlink_to(tmp_path)
    with pytest.raises(PermissionError, match="link"):
        prepare(directory, "a/b")


def test_a_branch_cannot_name_another_directory(directory: FileDirectory, tmp_path: Path) -> None:
    (tmp_path / "outside").mkdir()
    with pytest.raises(PermissionError):
        directory.rollback("../../../outside")
    assert (tmp_path / "outside").exists()


def test_the_deepest_name_commits_and_rolls_back(directory: FileDirectory) -> None:
    name = "a/" * (file_directory.PARTS_MAX - 1) + "b"
    with mock.patch.object(os, "fsync"):
        prepare(directory, name)
        directory.rollback("one")
        prepare(directory, name, "two")
        directory.commit("two")
    assert (directory.path / name).read_bytes() == b"new"


def test_another_users_file_in_a_sticky_directory_gets_no_vote(directory: FileDirectory) -> None:
    (directory.path / "a").touch()
    directory.path.chmod(0o1777)
    as_other_user = mock.patch.object(file_directory, "user_id", return_value=os.geteuid() + 1)
    with as_other_user, pytest.raises(PermissionError, match="sticky"):
        prepare(directory, "a")


@pytest.mark.parametrize("mode", [0o600, 0o444, 0o775, 0o4755])
def test_a_replaced_file_keeps_its_mode(directory: FileDirectory, mode: int) -> None:
    target = directory.path / "a"
    target.touch()
    target.chmod(mode)
    prepare(directory, "a")
    assert mode_of(directory.path / ".quorate-files/prepared/one/a") == mode & 0o777
    directory.commit("one")
    assert (mode_of(target), target.read_bytes()) == (mode & 0o777, b"new")


def test_a_mode_that_was_set_after_the_vote_is_kept(directory: FileDirectory) -> None:
    prepare(directory, "a")
    (directory.path / "a").touch(0o400)
    directory.commit("one")
    assert mode_of(directory.path / "a") == 0o400


def test_no_mode_is_changed_through_a_hard_link(directory: FileDirectory, tmp_path: Path) -> None:
    prepare(directory, "a")
    (tmp_path / "secret").touch(0o600)
    os.link(tmp_path / "secret", directory.path / ".quorate-files/prepared/one/b")
    (directory.path / "b").touch(0o700)
    directory.commit("one")
    assert mode_of(tmp_path / "secret") == 0o600
