"""The file operations of a node, in one place so that tests can make them fail."""

import contextlib
import errno
import os
import shutil
from pathlib import Path

from quorate._platform import file_locks, files
from quorate._util.files import check_links, open_file
from quorate.errors import StorageError

LOCK_FILE = "lock"
"""The file in a data directory that its node keeps locked."""
PART_BYTES = 1 << 20


class Disk:
    """The file operations of a write-ahead log. Tests override them to make a disk fail.

    Every method may raise OSError.
    """

    _directory: os.stat_result | None = None

    def enter(self, directory: Path) -> None:
        """Remember the data directory, so that `create` fails if it is later replaced.

        Args:
            directory: The data directory.
        """
        self._directory = os.stat(directory)

    def create(self, path: Path) -> int:
        """Create a file that only its owner can read and write, or empty an existing one.

        Args:
            path: The file, in the data directory.

        Returns:
            A file descriptor for reading and writing.

        Raises:
            OSError: If that fails, or the data directory was replaced by another.
        """
        # If the directory is deleted and a second node creates a new one at the same path, this
        # node's lock no longer covers it. Its next rewrite would replace the other node's log.
        if self._directory and not os.path.samestat(self._directory, os.stat(path.parent)):
            raise OSError(errno.ENOENT, f"{path.parent} was replaced by another directory")
        return open_file(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC, 0o600)

    def open(self, path: Path) -> int:
        """Open an existing file.

        Args:
            path: The file.

        Returns:
            A file descriptor for reading and writing.
        """
        return open_file(path, os.O_RDWR)

    def allocate(self, fd: int, offset: int, length: int) -> None:
        """Add zeros at the end of a file, so that later writes there cannot run out of space.

        Args:
            fd: The file descriptor.
            offset: The size of the file, in bytes.
            length: How many bytes to add.
        """
        if hasattr(os, "posix_fallocate"):
            try:
                return os.posix_fallocate(fd, offset, length)
            except OSError as error:  # musl has no fallback if the file system lacks it
                if error.errno != errno.EOPNOTSUPP:
                    raise
        try:
            write_all(self, fd, bytes(length), offset)
        except OSError:
            os.ftruncate(fd, offset)
            raise

    def write(self, fd: int, data: bytes | memoryview, offset: int) -> int:
        """Write to a file.

        Args:
            fd: The file descriptor.
            data: The bytes to write.
            offset: Where to write them, in bytes from the start of the file.

        Returns:
            How many bytes were written, which may be fewer than `len(data)`.
        """
        return files.write_at(fd, data, offset)

    def truncate(self, fd: int, length: int) -> None:
        """Truncate a file.

        Args:
            fd: The file descriptor.
            length: Its new size, in bytes.
        """
        os.ftruncate(fd, length)

    def sync(self, fd: int) -> None:
        """Return once the content of a file is durable.

        Args:
            fd: The file descriptor.
        """
        files.sync_data(fd)

    def sync_directory(self, path: Path) -> None:
        """Return once the names in a directory are durable.

        Args:
            path: The directory.
        """
        files.sync_directory(path, open_file)


def write_all(disk: Disk, fd: int, data: bytes | bytearray, offset: int) -> None:
    """Write all of `data` at `offset`."""
    with memoryview(data) as view:
        done = 0
        while done < len(data):
            done += disk.write(fd, view[done:], offset + done)


def read_all(fd: int) -> None:
    """Read a file once, to find bad sectors. If the file were only mapped into memory, a bad sector
    would kill the process by SIGBUS without a message."""
    offset = 0
    while part := files.read_at(fd, PART_BYTES, offset):
        offset += len(part)


def free_bytes(directory: Path) -> int:
    """The free space on the directory's disk. The directory may have been moved away."""
    existing = (path for path in (directory, *directory.parents) if path.exists())
    return shutil.disk_usage(next(existing, directory)).free


def used_mark(directory: Path) -> Path:
    """The file next to a data directory that shows that it was used, and how long its log was."""
    path = directory.absolute()
    return path.with_name(f"{path.name}.used")


def open_directory(path: Path, disk: Disk) -> int:
    """Lock the data directory, and create it if necessary. Returns the lock, to be closed later.

    Raises StorageError if another process, or another node of this one, uses the directory.
    """
    try:
        check_links(path)
        if not path.is_dir():
            files.make_private_directory(path, parents=True)
            disk.sync_directory(path.parent)
        elif not (path / LOCK_FILE).exists():
            _sync_parent_of_unused(path, disk)
        with contextlib.suppress(PermissionError):  # a volume may belong to another user
            files.make_private(path, open_file)
        lock = open_file(path / LOCK_FILE, os.O_RDWR | os.O_CREAT, 0o600)
        try:
            if not file_locks.try_lock(lock):
                raise BlockingIOError
        except OSError:
            os.close(lock)
            raise
        disk.enter(path)
    except BlockingIOError as error:
        raise StorageError(
            f"{path} is locked by another node; stop that node, or use a different directory"
        ) from error
    except OSError as error:
        raise StorageError(f"cannot use {path} as a data directory: {error.strerror}") from error
    return lock


def _sync_parent_of_unused(path: Path, disk: Disk) -> None:
    """Make the name of a data directory durable, which exists but has never been locked."""
    # A process was killed just after it had created the directory. Unless its name is synced now,
    # a power failure takes the directory away, with everything that is written into it from now on.
    try:
        disk.sync_directory(path.parent)
    except OSError as error:  # the parent of a volume may be unreadable or read-only
        if error.errno == errno.EIO:
            raise
