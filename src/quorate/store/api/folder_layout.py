"""The files in a folder, on which its clients and its server agree, and a lock on directories."""

import glob
import os
import time
from pathlib import Path
from typing import Self

from quorate._platform import file_locks

SOCKET = "socket"
"""The local socket on which the server of a folder accepts clients."""
HEALTH_SOCKET = "alive"
"""The local socket on which the server responds to health checks, even when it is busy."""
LOCK_FILE = "lock"
"""The file that the server keeps locked, so that there is only one."""
MARKER_PREFIX = "claim-"
"""The prefix of the file by which a server keeps other kernels out; see `folder_marker`."""
LOG_FILE = "log"
"""The file that receives the server's output."""
REVISION_FILE = "published-revision"
"""The file in which the server publishes the store's revision; see `published_revision`."""
REPLACE = "replace"
"""The argument with which a new server takes over from one of an older release."""
EMBEDDED = "embedded"
"""The argument with which a server runs a replica of the embedded cluster in $QUORATE."""
DATA_PREFIX = "folder-"
"""The prefix of the data directory's name, which is also the name of the cluster."""
_DATA_PATTERN = DATA_PREFIX + 8 * "[0-9a-f]"

LOCK_ATTEMPTS = 100
LOCK_RETRY_S = 0.02


def data_directories(folder: Path) -> list[Path]:
    """Return the stores in a folder. A folder that is in use has exactly one."""
    return [path for path in _matches(folder, _DATA_PATTERN) if path.is_dir()]


def missing_data(folder: Path) -> Path | None:
    """Return the data directory that a folder used to have, if it now has none. This is detected by
    a marker file, which is created next to each data directory on first use."""
    marks = _matches(folder, f"{_DATA_PATTERN}.used")
    return marks[0].with_suffix("") if marks and not data_directories(folder) else None


def _matches(folder: Path, pattern: str) -> list[Path]:
    # `Path.glob` imports a module on first use, which the client's thread must not do.
    return [folder / name for name in sorted(glob.glob(pattern, root_dir=folder))]


class DirectoryLock:
    """The result of `lock_directory`. Release it even if it was not acquired.

    Attributes:
        acquired: False if another process held the lock throughout.
        contended: True if another process held the lock at the first attempt.
    """

    def __init__(self, descriptor: int, *, acquired: bool, contended: bool) -> None:
        self._descriptor = descriptor
        self.acquired = acquired
        self.contended = contended

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.release()

    def release(self) -> None:
        """Unlock the directory."""
        # Closing is not enough if a forked child has the descriptor, too.
        file_locks.unlock(self._descriptor)
        os.close(self._descriptor)

    def detach(self) -> None:
        """In a forked child, close the descriptor and leave the lock to the parent."""
        os.close(self._descriptor)


def lock_directory(directory: str | os.PathLike[str]) -> DirectoryLock:
    """Try for about two seconds to lock a directory against other processes.

    Raises:
        OSError: If the directory cannot be opened.
    """
    descriptor = file_locks.open_directory_lock(directory)
    for attempt in range(LOCK_ATTEMPTS):
        if file_locks.try_lock(descriptor):
            return DirectoryLock(descriptor, acquired=True, contended=attempt > 0)
        time.sleep(LOCK_RETRY_S)
    return DirectoryLock(descriptor, acquired=False, contended=True)
