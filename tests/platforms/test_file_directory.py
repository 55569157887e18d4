"""`FileDirectory` keeps the promises of a participant on every operating system."""

import io
import os
import shutil
import weakref
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import UsageError
from quorate._platform import files
from quorate._platform.confined_tree import ConfinedTree
from quorate.sql import FileDirectory
from quorate.sql.two_phase import file_directory


@pytest.fixture
def directory(tmp_path: Path) -> FileDirectory:
    directory = FileDirectory(tmp_path / "Zoë's" / "uploads")
    directory.install()
    return directory


def prepare(directory: FileDirectory, xid: str, *names: str) -> None:
    changes = directory.begin(xid)
    for name in names:
        changes.write(name, io.BytesIO(xid.encode()))
    directory.prepare(xid, changes)


def contents(directory: FileDirectory) -> dict[str, str]:
    """All files but the identity, including those that are not committed."""
    paths = [path for path in directory.path.rglob("*") if path.is_file() and path.name != "id"]
    return {path.relative_to(directory.path).as_posix(): path.read_text() for path in paths}


def test_another_instance_ends_branches_and_late_calls_do_nothing(directory: FileDirectory) -> None:
    prepare(directory, "old", "a", "b/c/d")
    prepare(directory, "aborted", "b/e")
    prepare(directory, "empty")
    other = FileDirectory(directory.path)
    assert sorted(other.recover()) == ["aborted", "old"]
    assert not (directory.path / "a").exists()
    other.commit("old")
    other.rollback("aborted")
    prepare(directory, "new", "a")
    directory.commit("new")
    directory.commit("old")
    directory.rollback("old")
    assert (contents(directory), other.recover()) == ({"a": "new", "b/c/d": "old"}, [])


def test_a_paused_commit_does_not_replace_a_newer_file(directory: FileDirectory) -> None:
    def overtaken(tree: ConfinedTree, source: Path, target: Path) -> None:
        patch.undo()
        directory.commit("old")
        prepare(directory, "new", "a")
        directory.commit("new")
        tree.replace(source, target)

    prepare(directory, "old", "a")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ConfinedTree, "replace", overtaken)
        directory.commit("old")
    assert contents(directory) == {"a": "new"}


def test_a_vote_and_a_confirmation_wait_for_the_disk(directory: FileDirectory) -> None:
    with (
        mock.patch.object(files, "sync_directory") as sync,
        mock.patch.object(files, "sync_data") as sync_data,
    ):
        prepare(directory, "one", "a/b")
        sync_data.assert_called_once()
        assert {call.args[0].name for call in sync.mock_calls} >= {"a", "one", "prepared"}
        sync.side_effect = TimeoutError
        for _ in range(2):
            with pytest.raises(TimeoutError):
                directory.commit("one")
            assert directory.recover() == ["one"]


def test_a_file_is_complete_when_it_is_synced(directory: FileDirectory) -> None:
    sizes: list[int] = []
    with mock.patch.object(files, "sync_data", lambda file: sizes.append(os.fstat(file).st_size)):
        directory.begin("one").write("a", b"meow")
    assert sizes == [4]


def test_a_prepared_branch_is_not_kept_in_memory(directory: FileDirectory) -> None:
    changes = weakref.ref(directory.begin("one"))
    directory.prepare("one", changes())
    assert changes() is None


@pytest.mark.parametrize(("first", "second"), [("a", "a"), ("a", "a/b"), ("a/b", "a")])
def test_a_prepared_file_reserves_its_name(
    directory: FileDirectory, first: str, second: str
) -> None:
    prepare(directory, "one", first)
    with pytest.raises(FileExistsError, match="one"):
        prepare(directory, "two", second)


@pytest.mark.parametrize(("first", "second"), [("cat", "cat/b"), ("cat/b", "cat")])
def test_a_file_that_could_not_be_moved_is_not_promised(
    directory: FileDirectory, first: str, second: str
) -> None:
    prepare(directory, "one", first)
    directory.commit("one")
    (directory.path / "cat").chmod(0o755)  # so that a file has the permissions of a directory
    with pytest.raises(OSError, match="cat"):
        prepare(directory, "two", second)


def test_no_file_is_promised_to_a_directory_that_is_read_only_or_mounted(
    directory: FileDirectory,
) -> None:
    def stat(path: Path, **options: Any) -> Any:
        status = os.stat(path, **options)
        return mock.Mock(st_mode=status.st_mode, st_dev=path.name == "mounted")

    with mock.patch.object(os, "access", return_value=False), pytest.raises(OSError, match="write"):
        prepare(directory, "one", "a")
    (directory.path / "mounted").mkdir()
    with mock.patch.object(Path, "stat", stat), pytest.raises(OSError, match="file system"):
        prepare(directory, "two", "mounted/a")


@pytest.mark.parametrize(
    "name", ["", "/a", "../a", "a/../../b", "..\\a", "C:a", "a.", ".Quorate-Files/id"]
)
def test_a_name_cannot_leave_the_directory(directory: FileDirectory, name: str) -> None:
    with pytest.raises(ValueError, match="name"):
        directory.begin("one").write(name, b"")


@pytest.mark.parametrize(
    "name", ["a/" * 64 + "b", "é" * 128, "/".join(["a" * 250] * 5)], ids=["deep", "part", "long"]
)
def test_a_name_that_could_not_be_committed_is_rejected(
    directory: FileDirectory, name: str
) -> None:
    with pytest.raises(ValueError, match="at most"):
        directory.begin("one").write(name, b"")


def test_half_a_file_is_never_prepared(directory: FileDirectory) -> None:
    changes = directory.begin("one")
    with pytest.raises(ConnectionError):
        changes.write("a", mock.Mock(read=mock.Mock(side_effect=[b"half", ConnectionError])))
    with pytest.raises(OSError, match="write"):
        directory.prepare("one", changes)
    directory.rollback("one")
    assert contents(directory) == {}


def test_a_write_after_the_end_is_rejected(directory: FileDirectory) -> None:
    prepared, aborted = directory.begin("one"), directory.begin("two")
    directory.prepare("one", prepared)
    directory.rollback("two")
    for changes in prepared, aborted:
        with pytest.raises(UsageError):
            changes.write("a", b"")


def test_only_old_unprepared_files_are_deleted_and_cannot_commit(directory: FileDirectory) -> None:
    prepare(directory, "one", "a")
    slow = directory.begin("two")
    slow.write("b", b"two")
    directory.clean_up()
    assert len(contents(directory)) == 2
    with mock.patch.object(file_directory, "ABANDONED_S", -60):
        directory.clean_up()
    with pytest.raises(FileNotFoundError):
        slow.write("c/d", b"two")
    directory.commit("one")
    assert contents(directory) == {"a": "one"}


def test_a_directory_that_is_gone_confirms_nothing(directory: FileDirectory) -> None:
    identity = directory.identity()
    directory.install()
    assert directory.identity() == identity
    shutil.rmtree(directory.path)
    with pytest.raises(UsageError, match="install"):
        directory.recover()
    with pytest.raises(FileNotFoundError):
        directory.commit("one")
    directory.install()
    assert directory.identity() != identity


def test_a_write_explains_a_directory_that_is_not_installed(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="install"):
        FileDirectory(tmp_path).begin("one").write("a", b"")


def test_install_syncs_the_directories_that_it_has_changed(tmp_path: Path) -> None:
    with mock.patch.object(files, "sync_directory") as sync:
        FileDirectory(tmp_path / "a/b").install()
    synced = {call.args[0] for call in sync.mock_calls}
    assert synced >= {tmp_path, tmp_path / "a", tmp_path / "a/b"}
    assert tmp_path.parent not in synced  # this user may not be allowed to open it


def test_concurrent_installations_agree_on_one_identity(tmp_path: Path) -> None:
    def overtaken(*arguments: Any) -> None:
        patch.undo()
        files.write_atomically(*arguments)
        directory.install()
        identities.append(directory.identity())

    directory, identities = FileDirectory(tmp_path), list[str]()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(files, "write_atomically", overtaken)
        directory.install()
    assert identities == [directory.identity()]
    assert os.listdir(tmp_path) == [file_directory.STATE_DIRECTORY]


def test_an_installation_that_fails_raises_and_leaves_nothing(tmp_path: Path) -> None:
    full = mock.patch.object(files, "write_atomically", side_effect=OSError("no space"))
    with full, pytest.raises(OSError, match="no space"):
        FileDirectory(tmp_path).install()
    assert os.listdir(tmp_path) == []
