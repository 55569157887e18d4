"""A backup file is either complete or refused."""

import errno
from pathlib import Path
from unittest import mock

import pytest

from quorate._platform import files
from quorate.admin.backups.backup import save_store
from quorate.cli import BAD_ARGUMENTS, run
from quorate.errors import UsageError
from quorate.store.api.messages import Put
from quorate.store.state import backup_file
from quorate.store.state.backup_file import read_backup
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import first_write


@pytest.fixture
def file(tmp_path: Path) -> Path:
    store = StateMachine()
    store.write(first_write(Put(b"colour", b"green")))
    save_store(store, "orders", tmp_path / "backup")
    return tmp_path / "backup"


def test_a_backup_is_one_file_that_only_its_owner_can_read(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert [*file.parent.iterdir()] == [file]
    assert file.stat().st_mode & 0o777 == 0o600
    assert run(["verify-backup", str(file)]) == 0
    assert "is intact, and has 1 key, as of revision 1 (orders, " in capsys.readouterr().out


def test_every_truncation_extension_and_flipped_bit_is_rejected(file: Path) -> None:
    whole = file.read_bytes()
    cut = [whole[:length] for length in range(len(whole))]
    flipped = [whole[:at] + bytes([byte ^ 1]) + whole[at + 1 :] for at, byte in enumerate(whole)]
    for damaged in (*cut, *flipped, whole + b"\0"):
        file.write_bytes(damaged)
        with pytest.raises(UsageError, match=r"damaged|backup"):
            read_backup(file)


def test_no_command_makes_a_store_of_a_damaged_backup(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file.write_bytes(file.read_bytes()[:-1])
    assert run(["verify-backup", str(file)]) == 1
    assert run(["restore", str(file), str(file.with_name("folder"))]) == BAD_ARGUMENTS
    said = " ".join(capsys.readouterr().err.split())
    assert said.count("is damaged or incomplete") == 2
    assert [*file.parent.iterdir()] == [file]


def test_a_backup_of_another_version_is_not_called_damaged(file: Path) -> None:
    with mock.patch.object(backup_file, "FORMAT", 0), pytest.raises(UsageError, match="intact"):
        read_backup(file)


def test_a_full_disk_leaves_neither_a_part_of_a_backup_nor_a_part_of_a_folder(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with mock.patch.object(files, "write_at", side_effect=OSError(errno.ENOSPC, "No space left")):
        with pytest.raises(UsageError, match=f"{file.parent}: No space left"):
            save_store(StateMachine(), "orders", file.with_name("another"))
        assert run(["restore", str(file), str(file.with_name("folder"))]) == BAD_ARGUMENTS
    assert "folder: No space left" in " ".join(capsys.readouterr().err.split())
    assert [*file.parent.iterdir()] == [file]


def test_only_a_backup_of_this_format_names_its_store(file: Path) -> None:
    assert backup_file.source_of(file) == ("orders", 0)
    file.write_bytes(b"?" + file.read_bytes()[1:])
    assert backup_file.source_of(file) is None
