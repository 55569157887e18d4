"""A file that receives a secret through stdout becomes private, and no other file does."""

import contextlib
import errno
import os
import stat
from pathlib import Path
from unittest import mock

import pytest

from quorate import LocalCluster
from quorate.cli import run as quorate
from support.servers.ports import free_port

HOSTS = "localhost:7501", "localhost:7502", "localhost:7503"
SHARED = 0o644
"""The mode that a shell gives to the file of `command > file`, with the usual umask."""


def redirected(file: Path, *arguments: str) -> tuple[int, int]:
    """Run `quorate ARGUMENTS > FILE`, and return the exit code and the mode of the file."""
    with file.open("w") as output, contextlib.redirect_stdout(output):
        file.chmod(SHARED)
        code = quorate(list(arguments))
    return code, stat.S_IMODE(file.stat().st_mode)


@pytest.mark.parametrize("options", [(), ("--json",), ("--embedded",), ("--insecure",)])
def test_the_output_of_init_is_private_if_it_has_a_secret(
    tmp_path: Path, options: tuple[str, ...]
) -> None:
    """Only a cluster with --insecure has no token."""
    file = tmp_path / "output"
    result = redirected(file, "init", *HOSTS, "--dir", str(tmp_path / "cluster"), *options)
    assert result == (0, 0o600 if "qrt_" in file.read_text() else SHARED)
    assert ("qrt_" in file.read_text()) == ("--insecure" not in options)


def test_a_file_that_cannot_be_made_private_receives_no_secret(tmp_path: Path) -> None:
    """With `sudo -u quorate quorate init … > file`, the file belongs to another user."""
    file, directory = tmp_path / "output", tmp_path / "cluster"
    denial = PermissionError(errno.EPERM, os.strerror(errno.EPERM))
    with mock.patch("os.fchmod", side_effect=denial):
        assert redirected(file, "init", *HOSTS, "--dir", str(directory)) == (254, SHARED)
    assert not file.read_text()
    assert not directory.exists()  # so the same command can be run again


def test_each_command_that_prints_a_connection_string_protects_it(tmp_path: Path) -> None:
    """`member add` prints the token only if it was given one, and not the path of a file."""
    file, backup = tmp_path / "output", str(tmp_path / "backup")
    with LocalCluster(tmp_path / "cluster", 1, 0, secure=True) as cluster:
        by_path = "--endpoints", str(cluster.directory)
        by_string = "--endpoints", cluster.connection_string
        addresses = "--peer", f"127.0.0.1:{free_port()}", "--client", f"127.0.0.1:{free_port()}"
        for arguments, has_secret in [
            (("token", "create", "root", *by_path), True),
            (("token", "list", *by_path), False),
            (("member", "add", "n2", *addresses, *by_string), True),
            (("member", "remove", "n2", *by_path), False),
            (("backup", backup, *by_path), False),
            (("restore", backup, *HOSTS, "--embedded", "--dir", str(tmp_path / "new")), True),
        ]:
            assert redirected(file, *arguments) == (0, 0o600 if has_secret else SHARED), arguments
            assert ("qrt_" in file.read_text()) == has_secret, arguments
