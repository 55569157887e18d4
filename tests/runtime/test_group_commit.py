"""The duration of a sync that a replica reports for its disk. The test sets the clock."""

import asyncio
from collections.abc import Callable
from typing import Any
from unittest import mock

import pytest

from quorate.runtime import group_commit
from quorate.runtime.group_commit import MEMORY_S, SAMPLES_MAX, SAMPLES_MIN, WINDOW_S, GroupCommit


class Disk:
    """A disk whose syncs advance the clock."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.now, self.sync_s = 1000.0, 0.0
        self.seen_while_running_s = 0.0
        self._synced = asyncio.Event()
        monkeypatch.setattr(group_commit, "time", mock.Mock(perf_counter=lambda: self.now))
        self.commit = GroupCommit(
            lambda: self._work, lambda _: self._synced.set(), mock.Mock(), mock.Mock()
        )

    def _work(self) -> None:
        self.now += self.sync_s
        self.seen_while_running_s = self.commit.usual_s

    async def sync(self, count: int, sync_s: float) -> None:
        self.sync_s = sync_s
        for _ in range(count):
            self._synced.clear()
            self.commit.unsynced = True
            self.commit.sync_if_needed()
            await self._synced.wait()


def test_the_usual_duration_ignores_a_hiccup_but_not_a_sync_that_hangs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Syncs take 0.1 s. One of 0.9 s changes nothing, and one of 5 s counts while it is running."""

    async def scenario() -> None:
        disk = Disk(monkeypatch)
        await disk.sync(SAMPLES_MIN, 0.1)
        await disk.sync(1, 0.9)
        assert (disk.seen_while_running_s, disk.commit.usual_s) == pytest.approx((0.1, 0.1))
        await disk.sync(SAMPLES_MAX, 0.1)
        await disk.sync(1, 5)
        assert (disk.seen_while_running_s, disk.commit.usual_s) == pytest.approx((5, 0.1))
        disk.now += MEMORY_S + 1
        assert disk.commit.usual_s == 0

    asyncio.run(scenario())


def test_stalls_count_until_they_have_aged(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every fourth of 16 syncs takes 0.3 s, and the others take no time. The longest is left out.
    After the window, only the latest eight count, and a new sync does not keep them from aging."""

    async def scenario() -> None:
        disk = Disk(monkeypatch)
        for _ in range(4):
            await disk.sync(3, 0)
            await disk.sync(1, 0.3)
        assert disk.commit.usual_s == pytest.approx(3 * 0.3 / 15)
        disk.now += WINDOW_S
        assert disk.commit.usual_s == pytest.approx(0.3 / 7)
        disk.now += MEMORY_S
        await disk.sync(1, 0)
        assert disk.commit.usual_s == 0

    asyncio.run(scenario())


def test_a_busy_event_loop_does_not_make_the_disk_seem_slow(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Syncs of 0.1 s run in a thread, and the loop notices each end 0.5 s late. When the disk has
    become fast, the syncs return to the loop, and the last duration in a thread must not linger."""

    async def scenario() -> None:
        disk, loop = Disk(monkeypatch), asyncio.get_running_loop()

        def notice_late(_: None, function: Callable[..., None], work: object) -> Any:
            function(work)
            disk.now += late_s
            return loop.create_task(asyncio.sleep(0))

        with mock.patch.object(loop, "run_in_executor", notice_late):
            late_s = 0.5
            await disk.sync(SAMPLES_MIN, 0.1)
            assert disk.commit.usual_s == pytest.approx(0.1)
            late_s = 0
            await disk.sync(100, 0.001)
            await disk.sync(SAMPLES_MAX, 0.0005)
            assert disk.commit.usual_s == pytest.approx(0.0005)

    asyncio.run(scenario())
