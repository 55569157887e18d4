"""The fence for files: a locked file with the latest token."""

from __future__ import annotations

import asyncio
import contextlib
import fcntl
import os
import threading
import time
from collections.abc import Iterator
from typing import Self

from quorate._util.fork import this_process
from quorate.errors import UsageError
from quorate.service.client.fencing.tokens import Fenceable, require_token, stale_token_error

TOKEN_DIGITS = 20
POLL_S = 0.005
BLOCKED_MAX_S = 5.0
"""How long an event loop may be blocked by a file that is in use: any longer, and it would lose its
locks."""

_users: dict[tuple[int, int], tuple[int, int]] = {}
"""The process and thread that are in the block of `fence_file`, by device and inode."""


@contextlib.contextmanager
def fence_file(path: str | os.PathLike[str], lock: Fenceable) -> Iterator[None]:
    """Use a file in a `with` block, unless a later holder of the lock has used it.

    The token is stored next to the file, in `<path>.fence`, which every writer must be able to lock
    and write. Other writers wait until the block ends, so the block must not `await` anything.

    Args:
        path: The file to protect. It need not exist.
        lock: An `AsyncLock`, `Lock` or `JobRun`.

    Raises:
        Fenced: On entering, if a later holder has used the file, or the lock has been released.
        UsageError: On entering, if this thread is already in such a block for the file, or if
            waiting would block an event loop for more than 5 seconds.

    Example:
        >>> import quorate
        >>> with client.lock("report") as lock, quorate.fence_file("report.csv", lock):
        ...     with open("report.csv", "a") as report:
        ...         print("2026-05-01,42", file=report)
    """
    require_token(lock)
    with TokenFile(f"{os.fspath(path)}.fence") as file:
        _lock(file, path)
        _users[file.inode] = _current_thread()
        try:
            file.announce(lock)
            yield
        finally:
            del _users[file.inode]


class TokenFile:
    """An open file that holds the latest token of a lock. Leaving its `with` block unlocks it."""

    def __init__(self, path: str | os.PathLike[str]) -> None:
        self._descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o666)
        self._process = this_process()
        status = os.fstat(self._descriptor)
        self.inode = status.st_dev, status.st_ino

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        if self._process.is_current:  # closing is not enough if a forked child has it open, too
            fcntl.flock(self._descriptor, fcntl.LOCK_UN)
        os.close(self._descriptor)

    def lock(self) -> None:
        """Lock the file, however long that takes."""
        fcntl.flock(self._descriptor, fcntl.LOCK_EX)

    def try_lock(self) -> bool:
        """Lock the file unless it is locked. Returns whether this succeeded."""
        try:
            fcntl.flock(self._descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return False
        return True

    def announce(self, lock: Fenceable) -> None:
        """Store the token in the locked file. Raises Fenced if it holds a later one."""
        latest = int(os.pread(self._descriptor, TOKEN_DIGITS, 0) or 0)
        if latest > lock.token:
            raise stale_token_error(lock, latest)
        if latest < lock.token:
            os.pwrite(self._descriptor, f"{lock.token:0{TOKEN_DIGITS}}".encode(), 0)
            os.fsync(self._descriptor)


def _current_thread() -> tuple[int, int]:
    # Not `this_process()`: simulated processes share a real one, and differ in `os.getpid()`.
    return os.getpid(), threading.get_ident()


def _lock(file: TokenFile, path: str | os.PathLike[str]) -> None:
    """Lock a file. Raises UsageError where waiting might never end."""
    deadline = time.monotonic() + BLOCKED_MAX_S
    while not file.try_lock():
        if _users.get(file.inode) == _current_thread():
            raise UsageError(f"{path} is in use in this thread: `await` nothing in that body")
        if asyncio._get_running_loop() is None:
            return file.lock()
        if time.monotonic() > deadline:  # its user may need this event loop
            raise UsageError(f"{path} stays in use: wait in a thread, with asyncio.to_thread")
        time.sleep(POLL_S)
