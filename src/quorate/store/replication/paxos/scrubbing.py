"""Periodically verifies a running replica's files, and rewrites corrupted ones from memory.

Otherwise corruption would be noticed only at the next start. After a power failure, all replicas
need their files at once, and none of them has the store in memory any more.
"""

import asyncio
import errno
import logging
import os
import time
from collections.abc import Iterator
from pathlib import Path

from quorate._util.files import open_file
from quorate._util.tasks import TaskSet
from quorate.errors import StorageError
from quorate.runtime import Node, wal_segment
from quorate.store.api.status_report import ScrubStatus
from quorate.store.replication.log_compaction import Compactor
from quorate.store.replication.snapshots import SnapshotStore

log = logging.getLogger(__name__)

INTERVAL_S = 3600.0
"""The interval between two passes, unless an operator requests one."""
BYTES_PER_S = 16 << 20
STEP_BYTES = 256 << 10
"""How much is read before sleeping, to keep to BYTES_PER_S."""
REPORT_S = 3600.0
"""How long a corrupted file is still reported after it was found and repaired."""


class Scrubber:
    """Checks the snapshot and the log of one replica, in passes."""

    def __init__(self, node: Node, snapshots: SnapshotStore, compactor: Compactor) -> None:
        self._node = node
        self._snapshots = snapshots
        self._compactor = compactor
        self._tasks = TaskSet()
        self._timer: asyncio.TimerHandle | None = None
        self._is_requested = False
        self._is_running = False
        self._found_at: dict[Path, float] = {}  # the damaged files

    def start(self) -> None:
        """Schedule the next regular pass."""
        if self._timer is not None:
            self._timer.cancel()
        self._timer = asyncio.get_running_loop().call_later(INTERVAL_S, self.request)

    async def stop(self) -> None:
        """Cancel the current pass and all future ones."""
        if self._timer is not None:
            self._timer.cancel()
        await self._tasks.cancel()

    def request(self) -> None:
        """Start a pass now, or as soon as the current one has finished."""
        self._is_requested = True
        if not self._is_running:
            self._is_running = True
            self._tasks.spawn(self._run())

    def status(self) -> ScrubStatus:
        """Return whether a pass is running, and which files were found damaged or were repaired."""
        damaged = []
        if (snapshot := self._snapshots.latest) is not None and snapshot.is_damaged:
            damaged.append(snapshot.path)
        if (synced := self._node.synced_log) is not None and synced[0] in self._found_at:
            damaged.append(synced[0])
        since = time.monotonic() - REPORT_S
        repaired = [path for path, at in self._found_at.items() if at > since]
        return ScrubStatus(
            running=self._is_running,
            damaged=[path.name for path in damaged],
            repaired=[path.name for path in repaired if path not in damaged],
        )

    async def _run(self) -> None:
        while self._is_requested:
            self._is_requested = False
            await self._scrub()
        self._is_running = False
        self.start()

    async def _scrub(self) -> None:
        snapshot = self._snapshots.latest
        if snapshot is not None and await self._is_damaged(snapshot.path, snapshot.size_bytes):
            snapshot.is_damaged = True
            self._compactor.repair()
        synced = self._node.synced_log
        if synced is not None and await self._is_damaged(*synced):
            self._node.compact()

    async def _is_damaged(self, path: Path, end: int) -> bool:
        """Verify the first `end` bytes of a file, and record it if they are corrupted."""
        try:
            if await _intact_bytes(path, end) >= end:
                return False
        except FileNotFoundError:
            if any(path.parent.glob("*" + path.suffix)):  # a newer file has just replaced it
                return False
        except OSError as error:
            if error.errno != errno.EIO:  # such as too many open files
                log.warning("cannot check %s: %s", path, error.strerror)
                return False
        except StorageError:  # the file's header is corrupted
            pass
        log.error("%s is damaged and will be rewritten from memory: check the disk", path)
        self._found_at[path] = time.monotonic()
        return True


async def _intact_bytes(path: Path, end: int) -> int:
    """Return the offset up to which a file is intact. The check stops once it reaches `end`."""
    with open(path, "rb", opener=open_file) as file:
        if hasattr(os, "posix_fadvise"):  # read the disk, not the page cache
            await asyncio.to_thread(os.posix_fadvise, file.fileno(), 0, end, os.POSIX_FADV_DONTNEED)
        ends = wal_segment.scan(file.fileno())
        offset = 0
        while offset < end:
            goal = min(offset + STEP_BYTES, end)
            reached = await asyncio.to_thread(_advance, ends, goal)
            if reached is None:
                break
            await asyncio.sleep((reached - offset) / BYTES_PER_S)
            offset = reached
        return offset


def _advance(ends: Iterator[int], goal: int) -> int | None:
    return next((end for end in ends if end >= goal), None)
