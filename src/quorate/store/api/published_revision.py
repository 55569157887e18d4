"""The file in which a folder's server publishes its revision, so that a read needs no request.

The file is either unusable, or has a revision that is at least as high as any that a client has
seen. A copy of an object that is current at the published revision is therefore up to date, even if
the server has since died or hangs. The argument needs no clock; see ADR 21.
"""

from __future__ import annotations

import contextlib
import os
import struct
from pathlib import Path
from typing import NamedTuple

from quorate._platform import files
from quorate._util.files import open_file
from quorate._util.interrupts import reraise_interrupt
from quorate.errors import StorageError

_RECORD = struct.Struct(">QQQ")
"""The file's inode number, the store's id, and the revision. The file has this record twice, so
that a reader notices if it has overlapped with a write."""


class StoreRevision(NamedTuple):
    """A revision, and the id of the store to which it belongs."""

    store_id: int
    revision: int


class RevisionPublisher:
    """The server's side of the file. Create it before the server accepts clients.

    Raises:
        StorageError: If the file of an earlier server cannot be removed.
    """

    def __init__(self, path: Path) -> None:
        self._path = path
        self._fd: int | None = None
        self._inode = 0
        # This server may accept writes before `start`. A reader that still found the previous
        # server's revision would miss those writes.
        self.withdraw()

    def start(self) -> None:
        """Let `publish` take effect. The server must have applied all acknowledged writes."""
        if self._fd is None:
            with contextlib.suppress(OSError):  # without the file, readers send requests
                self._fd = open_file(self._path, os.O_WRONLY | os.O_CREAT | os.O_EXCL)
                self._inode = _inode_of(self._fd)

    def publish(self, store_id: int, revision: int) -> None:
        """Replace the published revision. Raises StorageError if the old one may remain."""
        if self._fd is None:
            return
        content = 2 * _RECORD.pack(self._inode, store_id, revision)
        try:
            is_written = files.write_at(self._fd, content, 0) == len(content)
        except OSError:  # a full disk must not prevent deletes
            is_written = False
        if not is_written:
            self.withdraw()

    def withdraw(self) -> None:
        """Remove the file, so that all readers send requests. Raises StorageError."""
        try:
            self._path.unlink(missing_ok=True)
        except OSError as error:
            raise StorageError(f"cannot remove {self._path}: {error.strerror}") from error
        self.close()

    def close(self) -> None:
        """Close the file. The server must not respond to writes while the file still exists."""
        if self._fd is not None:
            os.close(self._fd)
            self._fd = None


def read_revision(path: str) -> StoreRevision | None:
    """Return the revision that is published in a file, or None if there is any doubt."""
    # The file is opened by its name each time. An open descriptor would keep showing the last
    # revision of a server that has been replaced, or of a folder that has been deleted.
    try:
        fd = files.open_descriptor(path, os.O_RDONLY, 0)
        try:
            content, actual_inode = files.read_at(fd, 2 * _RECORD.size, 0), _inode_of(fd)
        finally:
            os.close(fd)
    except OSError as error:
        reraise_interrupt(error)
        return None
    if not content or content[: _RECORD.size] != content[_RECORD.size :]:
        return None
    inode, store_id, revision = _RECORD.unpack_from(content)
    # If a folder is replaced by a copy of itself, the server goes on for a moment, and publishes to
    # the original file. The copied file has the right store id, but its revision no longer rises.
    return StoreRevision(store_id, revision) if inode == actual_inode else None


def _inode_of(fd: int) -> int:
    return os.fstat(fd).st_ino % 2**64  # Windows may use 128 bits
