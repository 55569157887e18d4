"""The fence for files remembers a token before it lets the holder write."""

from __future__ import annotations

import fcntl
import os
import threading
from pathlib import Path
from unittest import mock

import pytest

from quorate import Fenced, fence_file, fence_headers
from quorate.service.recipes.fencing.files import TokenFile
from support.service.client.helpers import Held
from support.waiting import HANG_S


def test_the_token_is_on_disk_before_the_block_begins(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise, a power loss could keep the new holder's data and readmit the old holder."""
    synced: list[bytes] = []
    monkeypatch.setattr(os, "fsync", lambda descriptor: synced.append(os.pread(descriptor, 99, 0)))
    with fence_file(tmp_path / "report", Held(7)):
        assert list(map(int, synced)) == [7]


def test_a_lock_without_a_token_passes_no_fence(tmp_path: Path) -> None:
    """A new file has seen no token yet, so the comparison alone would admit it."""
    with pytest.raises(Fenced), fence_file(tmp_path / "report", Held(0)):
        pass
    with pytest.raises(Fenced):
        fence_headers(Held(0))


def test_a_writer_waits_for_the_block_of_another_and_then_holds_the_file(tmp_path: Path) -> None:
    path = tmp_path / "report"
    is_waiting = threading.Event()
    seen: list[bool] = []
    flock = fcntl.flock

    def spy(descriptor: int, operation: int) -> None:
        if operation == fcntl.LOCK_EX:
            is_waiting.set()
        flock(descriptor, operation)

    def write() -> None:
        with fence_file(path, Held(7)), TokenFile(f"{path}.fence") as third:
            seen.append(third.try_lock())
        is_waiting.set()

    second = threading.Thread(target=write)
    with mock.patch.object(fcntl, "flock", spy), fence_file(path, Held(5)):
        second.start()
        assert is_waiting.wait(HANG_S)
        assert seen == []
    second.join()
    assert seen == [False]


def test_a_forked_child_that_leaves_the_block_does_not_unlock_the_file(tmp_path: Path) -> None:
    path = tmp_path / "report.fence"
    inherited = TokenFile(path)
    inherited.lock()
    parents_copy = os.dup(inherited._descriptor)
    with mock.patch.object(inherited, "_process", mock.Mock(is_current=False)):
        inherited.__exit__()
    with TokenFile(path) as other:
        assert not other.try_lock()
        os.close(parents_copy)
        assert other.try_lock()


def test_a_thread_that_has_left_the_block_is_no_longer_its_user(tmp_path: Path) -> None:
    """Otherwise, its next wait for another process would be mistaken for a deadlock."""
    path = tmp_path / "report"
    with fence_file(path, Held(5)):
        pass
    with mock.patch.object(TokenFile, "try_lock", return_value=False), fence_file(path, Held(5)):
        assert Path(f"{path}.fence").exists()
