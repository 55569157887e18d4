"""The fence for files and for HTTP requests."""

import asyncio
import contextlib
import fcntl
import os
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Client, Fenced, ForeignToken, ShardRun, fence_file, fence_headers
from quorate.errors import UsageError
from quorate.recipes.jobs.storage.state import SHARDS_MAX
from quorate.recipes.locks.fencing import files
from quorate.recipes.locks.fencing.files import TokenFile
from quorate.testing import shard_run
from support.client.helpers import Held
from support.waiting import HANG_S, wait_until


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


def test_shards_share_a_file_but_keep_out_former_owners_and_former_numbers(tmp_path: Path) -> None:
    """Each run has a higher token than those built before it, as with a real store."""

    def write(run: ShardRun) -> None:
        with fence_file(tmp_path / "index", run):
            pass

    former, other, owner, silent = (shard_run(shard=shard, shards=4) for shard in (1, 2, 1, 3))
    for run in former, owner, other, owner:
        write(run)
    with pytest.raises(Fenced):
        write(former)
    write(shard_run(shard=0, shards=2))
    for run in owner, other, silent:
        with pytest.raises(Fenced):
            write(run)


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

    def opened_twice(*args: Any, **options: Any) -> int:
        file = opened(*args, **options)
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


# The fence for files remembers a token before it lets the holder write.


def test_the_token_is_on_disk_before_the_block_begins(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise, a power loss could keep the new holder's data and readmit the old holder."""
    synced: list[bytes] = []
    monkeypatch.setattr(files.files, "sync", lambda fd: synced.append(os.pread(fd, 99, 0)))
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


def test_readers_share_a_file_and_they_and_writers_reject_each_others_predecessors(
    tmp_path: Path,
) -> None:
    """The writer 5 was frozen before its first block, so only the readers can keep it out."""

    def passes(token: int, *, shared: bool = False) -> bool:
        with contextlib.suppress(Fenced), fence_file(path, Held(token, shared=shared)):
            return True
        return False

    path = tmp_path / "report"
    with fence_file(path, Held(7, lineage=1, shared=True)):
        assert passes(4, shared=True)
    assert [passes(token) for token in (5, 7, 8)] == [False, True, True]
    assert [passes(token, shared=True) for token in (7, 8, 9)] == [False, True, True]
    with fence_file(tmp_path / "new", Held(7, lineage=1, shared=True)):
        pass
    with pytest.raises(ForeignToken), fence_file(tmp_path / "new", Held(9, lineage=2, shared=True)):
        pass


def test_the_token_of_a_reader_has_room_beside_all_shards_and_rejects_none(tmp_path: Path) -> None:
    run = shard_run(shard=SHARDS_MAX - 1, shards=SHARDS_MAX)
    for lock in run, Held(run.token + 1, shared=True), run:
        with fence_file(tmp_path / "index", lock):
            pass


def test_a_holder_that_waits_for_the_block_of_a_former_one_reports_that(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def write() -> None:
        with fence_file(tmp_path / "report", lock):
            pass

    monkeypatch.setattr(files, "BLOCKED_MAX_S", 0.1)
    with Client(tmp_path / "store", timeout=30) as client, ThreadPoolExecutor(1) as pool:
        with client.lock("report", ttl=600) as lock:
            with fence_file(tmp_path / "report", Held(1)):
                successor = pool.submit(write)
                wait_until(lambda: str(tmp_path / "report") in caplog.text)
                assert [it.reason for it in client.health().problems] == ["fence_blocked"]
            successor.result()
        assert not client.health().problems


def test_a_reader_stores_its_token_only_while_no_other_reader_does(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise the older of two tokens could be written last, and a stale writer would pass."""

    def store(file: TokenFile, lock: Held) -> None:
        with file.readers_mutex() as mutex:
            was_free.append(mutex.try_lock(shared=True))

    was_free: list[bool] = []
    monkeypatch.setattr(TokenFile, "announce_reader", store)
    with fence_file(tmp_path / "report", Held(7, shared=True)):
        assert was_free == [False]
