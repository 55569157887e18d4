"""The fence for files and for HTTP requests."""

from __future__ import annotations

import asyncio
import fcntl
import os
import threading
from pathlib import Path
from typing import Any

import pytest

from quorate import Fenced, ForeignToken, fence_file
from quorate.errors import UsageError
from quorate.service.recipes.fencing import files
from support.service.client.helpers import Held


def test_a_former_holder_writes_no_file(tmp_path: Path) -> None:
    path = tmp_path / "report"
    for token in (5, 7, 7):
        with fence_file(path, Held(token)):
            path.write_text(str(token))
    older = pytest.raises(Fenced, match=r"\b5\b.*raise-tokens 7")
    with older, fence_file(path, Held(5)):
        path.write_text("5")
    assert path.read_text() == "7"
    with pytest.raises(Fenced), fence_file(tmp_path / "new", Held(0)):
        pass


def test_another_store_is_rejected_until_the_fence_is_deleted(tmp_path: Path) -> None:
    path, fence = tmp_path / "report", tmp_path / "report.fence"
    fence.write_text(f"{5:020}")  # without a lineage, as earlier versions wrote it
    for lock in (Held(5, lineage=0), Held(6)):
        with fence_file(path, lock):
            pass
    with pytest.raises(ForeignToken, match=str(fence)), fence_file(path, Held(99, lineage=2)):
        pass
    with fence_file(path, Held(7, lineage=0)):
        assert int(fence.read_text()[:20]) == 7
    fence.unlink()
    with fence_file(path, Held(99, lineage=2)):
        pass


def test_a_task_that_would_wait_for_its_own_event_loop_is_rejected(tmp_path: Path) -> None:
    """Otherwise, the event loop would block forever."""
    path = tmp_path / "report"

    async def write() -> None:
        with fence_file(path, Held(5)):
            await asyncio.sleep(0)

    async def both() -> tuple[BaseException | None, BaseException | None]:
        return await asyncio.gather(write(), write(), return_exceptions=True)

    first, second = asyncio.run(both())
    assert first is None
    assert isinstance(second, UsageError)
    asyncio.run(write())


def test_an_event_loop_does_not_wait_long_for_a_thread_that_may_need_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(files, "BLOCKED_MAX_S", 0.02)
    path = tmp_path / "report"

    async def write() -> None:
        loop = asyncio.get_running_loop()
        inside = threading.Event()
        refused = asyncio.Event()

        def call_back() -> None:
            with fence_file(path, Held(5)):
                inside.set()
                asyncio.run_coroutine_threadsafe(refused.wait(), loop).result()

        writing = asyncio.create_task(asyncio.to_thread(call_back))
        await asyncio.to_thread(inside.wait)
        with pytest.raises(UsageError, match=r"asyncio.to_thread"), fence_file(path, Held(5)):
            pass
        refused.set()
        await writing

    asyncio.run(write())


def test_a_fork_does_not_keep_a_file_locked_that_its_parent_has_released(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "report"
    copies = list[int]()
    opened = os.open

    def opened_twice(*args: Any) -> int:
        file = opened(*args)
        copies.append(os.dup(file))  # what a fork would inherit
        return file

    with monkeypatch.context() as patched:
        patched.setattr(os, "open", opened_twice)
        with fence_file(path, Held(5)):
            pass
    with open(f"{path}.fence") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    for copy in copies:
        os.close(copy)
