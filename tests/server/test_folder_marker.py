"""Two kernels never serve one folder, and a kernel that is gone does not keep others out.

The test's process plays the other kernel: like that, it has a marker, but not the folder's lock.
"""

import contextlib
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path
from unittest import mock

import pytest

from quorate import Client, Unavailable
from quorate._platform import file_locks
from quorate.server.folder_marker import ServedElsewhere, marked, remove_abandoned_markers
from quorate.store.api.folder_layout import LOCK_FILE, data_directories
from support.waiting import HANG_S, wait_until

LEFT_OVER = "claim-0123456789abcdef"


@contextlib.contextmanager
def kernel(name: str) -> Iterator[int]:
    """Yield a lock file that only this kernel knows."""
    with (
        tempfile.TemporaryFile() as lock,
        mock.patch("quorate._util.clock.boot_id", return_value=name),
    ):
        yield lock.fileno()


def test_a_client_is_rejected_while_another_kernel_serves_the_folder(tmp_path: Path) -> None:
    """The folder is usable as soon as the other server has ended."""
    with Client(tmp_path) as client, Client(tmp_path, timeout=HANG_S) as later:
        with kernel("virtual machine") as lock, marked(tmp_path, lock):
            with pytest.raises(Unavailable, match="NFS"):
                client.put("colour", "green")
            assert not data_directories(tmp_path)
        later.put("colour", "green")


def test_a_server_responds_to_each_question(tmp_path: Path) -> None:
    """A client tries again and again, and must not take the first response for the last."""
    with kernel("host") as lock, marked(tmp_path, lock), kernel("guest") as other:
        for _ in range(2):
            with pytest.raises(ServedElsewhere):
                remove_abandoned_markers(tmp_path, other)
    assert not os.listdir(tmp_path)


def test_of_two_servers_that_start_together_the_later_one_gives_up(tmp_path: Path) -> None:
    """Neither has found a marker, so only the check after creating its own can stop one."""
    with kernel("host") as lock, marked(tmp_path, lock), kernel("guest") as other:
        with pytest.raises(ServedElsewhere), marked(tmp_path, other):
            pass
        assert len(os.listdir(tmp_path)) == 1


def test_a_restart_on_the_same_kernel_does_not_wait(tmp_path: Path) -> None:
    """There, the folder's lock already proves that the former server has ended."""
    with kernel("host") as lock, marked(tmp_path, lock), mock.patch("time.sleep") as sleep:
        remove_abandoned_markers(tmp_path, lock)
        assert len(os.listdir(tmp_path)) == 1
    assert not sleep.called


def test_a_marker_from_before_a_reboot_is_removed(tmp_path: Path) -> None:
    """Nobody responds to it, as in a copy of a folder that was in use."""
    (tmp_path / LEFT_OVER).touch()
    with Client(tmp_path, timeout=HANG_S) as client:
        client.put("colour", "green")
    assert not (tmp_path / LEFT_OVER).exists()


def test_a_server_exits_when_another_kernel_has_taken_its_folder(tmp_path: Path) -> None:
    """The server's machine was suspended for so long that its marker was removed."""
    with Client(tmp_path, timeout=HANG_S) as client, (tmp_path / LOCK_FILE).open("a") as lock:
        client.put("colour", "green")
        server = file_locks.holder(lock.fileno())
        (marker,) = tmp_path.glob("claim-*")
        marker.unlink()
        wait_until(lambda: file_locks.holder(lock.fileno()) != server)
    assert "another machine" in (tmp_path / "log").read_text()
