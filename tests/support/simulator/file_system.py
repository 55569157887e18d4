"""A simulated host's file system: real files in a directory, which can lose unsynced changes.

Programs use `os` and `open()` as usual. The disk remembers the changes that were not synced, and
the old data. A power loss keeps random sectors of the changed data, and the first few changes of
file names. One operation can also be made to fail, or to be the last one of its process.
"""

import contextlib
import errno
import os
import random
import shutil
import stat
import weakref
from collections.abc import Callable, Collection
from pathlib import Path
from typing import Any, NamedTuple

from support.simulator.host_os import Machine, error_of

SECTOR_BYTES = 512
SYNC_S = (0.0002, 0.002)
DISK_BYTES = 100 << 30
OPERATIONS = "open", "write", "truncate", "sync", "sync directory", "rename", "unlink"

close_file = os.close  # the real functions, before they are replaced for programs
_open = os.open
_fstat = os.fstat
_lseek = os.lseek
_truncate = os.ftruncate
_rename = os.rename
_mkdir = os.mkdir
_unlink = os.unlink
with contextlib.suppress(ImportError):  # Windows can import the simulator, but not run it
    import fcntl

    _pread, _pwrite, _flock = os.pread, os.pwrite, fcntl.flock


class Trap(NamedTuple):
    """A fault that strikes one file operation.

    Attributes:
        operations: The names of the operations that count, from `OPERATIONS`.
        spared: How many of those succeed first.
        spring: Raises the exception of the operation, whose name it gets.
    """

    operations: Collection[str]
    spared: int
    spring: Callable[[str], None]


class File:
    """The changes to one file that are not synced yet, in order, with the data they replaced."""

    def __init__(self, fd: int) -> None:
        self.path = ""  # the path by which the file was last opened
        self.fd = fd  # a separate descriptor, because the program may close its own at any time
        self.parked_at: str | None = None  # a hard link, while `fd` is closed
        self.unsynced: list[tuple[int, bytes, bytes, int]] = []  # offset, old, new, old size
        self.dropped: dict[int, bytes] = {}  # what the disk has of the sectors whose sync failed

    def note(self, offset: int, new: bytes, end: int) -> None:
        """Record that the bytes from `offset` to `end` will become `new`, padded with zeros."""
        old = _pread(self.fd, end - offset, offset)
        self.unsynced.append((offset, old, new, _fstat(self.fd).st_size))

    def sync(self) -> None:
        """Make the unsynced changes durable. A sector that one of them touches is written whole."""
        for offset, old, new, _ in self.unsynced if self.dropped else ():
            for start in _sectors(offset, max(len(old), len(new))):
                self.dropped.pop(start, None)
        self.unsynced = []

    def fail_to_sync(self) -> None:
        """Keep the unsynced writes readable, but never write them, as Linux does after an error."""
        on_disk: dict[int, bytearray] = {}
        for offset, old, new, _ in reversed(self.unsynced):
            for start in _sectors(offset, len(new)):
                if start not in on_disk:
                    on_disk[start] = bytearray(_pread(self.fd, SECTOR_BYTES, start))
                first, last = max(start, offset), min(start + SECTOR_BYTES, offset + len(new))
                before = old[first - offset : last - offset].ljust(last - first, b"\0")
                on_disk[start][first - start : last - start] = before
        self.dropped = {start: bytes(data) for start, data in on_disk.items()} | self.dropped
        self.unsynced = []

    def lose(self, draw: random.Random) -> None:
        """Simulate a power loss: undo this file's unsynced writes, but keep random sectors."""
        changes = self.unsynced
        self.unsynced = []
        for offset, old, _, size in reversed(changes):
            _pwrite(self.fd, old, offset)
            _truncate(self.fd, size)
        for start, data in self.dropped.items():
            _pwrite(self.fd, data, start)
        self.dropped = {}

        for offset, old, new, _ in changes:
            kept = draw.choice((0.0, 0.5, 1.0))
            if kept and old and not offset and not new:  # the file was emptied, as by mode "w"
                _truncate(self.fd, 0)
            for start in _sectors(offset, len(new)):
                if draw.random() < kept:
                    first = max(start, offset)
                    last = start + SECTOR_BYTES
                    _pwrite(self.fd, new[first - offset : last - offset], first)


def _sectors(offset: int, length: int) -> range:
    """Return the starts of the sectors that some bytes touch."""
    return range(offset - offset % SECTOR_BYTES, offset + length, SECTOR_BYTES)


def _open_to_undo(path: str) -> int:
    """Open a file for reading and writing, even if its mode does not allow both."""
    try:
        return _open(path, os.O_RDWR | os.O_CLOEXEC)
    except PermissionError:
        mode = os.stat(path).st_mode
        os.chmod(path, 0o600)
        try:
            return _open(path, os.O_RDWR | os.O_CLOEXEC)
        finally:
            os.chmod(path, mode)


def _number(file: Any) -> int:
    return file if type(file) is int else file.fileno()


def _is_open(fd: int, file: File | str) -> bool:
    """Return whether `fd` still refers to `file`. A file object may have closed the descriptor."""
    try:
        return isinstance(file, str) or os.path.samestat(_fstat(fd), _fstat(file.fd))
    except OSError:
        return False


class FileSystem:
    """All files below `directory`. Its methods replace the functions of `os` for programs."""

    def __init__(self, host: Machine, directory: Path, draw: random.Random) -> None:
        self.directory = directory
        self.open_files: dict[int, File | str] = host.open_files
        self._host = host
        self._draw = draw
        self._prefix = f"{directory}{os.sep}"
        self._files: dict[int, File] = {}
        self._locked: dict[int, os.stat_result] = {}
        # The open SQLite connections, which hold file locks of their own.
        self.databases: weakref.WeakSet[Any] = weakref.WeakSet()
        # The unsynced changes of file names. Each entry has the directory, a function that undoes
        # the change, and the path at which a removed file is kept.
        self._names: list[tuple[str, Callable[[], None], str]] = []
        self._removed = 0
        self._trash = directory.with_name(f"{directory.name}.removed")
        self.file_objects: weakref.WeakKeyDictionary[Any, None] = weakref.WeakKeyDictionary()
        self.bypassed: set[str] = set()  # files that programs wrote, but not through this class
        self.had_fault = False
        self.failing = False
        self.trap: Trap | None = None
        self.capacity_bytes: int | None = None
        self.sync_s = SYNC_S
        for path in (directory, self._trash):
            path.mkdir()

    def forget_changes(self) -> None:
        """Discard the record of unsynced changes, because the disk's directory is replaced."""
        self._files = {}
        self._names = []

    def lose_power(self) -> None:
        """Simulate a power loss: keep a random part of the unsynced changes, and undo the rest."""
        self.had_fault = True
        for file in self._files.values():
            if file.parked_at is not None:
                file.fd = _open_to_undo(file.parked_at)
            file.lose(self._draw)
            if file.parked_at is not None:
                close_file(file.fd)

        kept = self._draw.randint(0, len(self._names))
        for _, undo, _ in reversed(self._names[kept:]):
            with contextlib.suppress(FileNotFoundError):  # its directory is gone, too
                undo()
        self._sync_names(kept)
        self._names = []

    def unsimulated(self, simulated_inodes: Collection[int]) -> list[str]:
        """Return the files that programs wrote in a way that this disk's faults cannot affect."""
        paths = {path for path in self.bypassed if self.has(path) or os.path.isfile(path)}
        for path in self.directory.rglob("*"):
            status = path.lstat()
            if stat.S_ISREG(status.st_mode) and status.st_ino not in simulated_inodes:
                paths.add(str(path))
        return sorted(path.removeprefix(self._prefix) for path in paths)

    def flush(self) -> None:
        """Write the buffers of open file objects, as Python does when it exits."""
        for file in list(self.file_objects):
            with contextlib.suppress(OSError, ValueError):  # the disk fails, or the file is closed
                file.flush()

    def release(self) -> None:
        """Release the files and locks of a process that ended, as the kernel does.

        The real descriptors stay open: they must not be reused while code of the process could
        still close them.
        """
        for fd, file in self.open_files.items():
            if _is_open(fd, file):
                self._host.queue.leftover_files.add(fd)
        self.open_files.clear()
        self.file_objects.clear()

        for fd, status in self._locked.items():
            with contextlib.suppress(OSError):  # the file is closed, and therefore unlocked
                if os.path.samestat(_fstat(fd), status):
                    _flock(fd, fcntl.LOCK_UN)
        self._locked.clear()

        for database in self.databases:
            with contextlib.suppress(Exception):  # the connection belongs to another thread
                database.close()  # also rolls back, as the end of a real process does
        self.databases.clear()

    # These replace the functions of `os` for programs.

    def has(self, path: str) -> bool:
        """Return whether an absolute path is on this disk."""
        return f"{path}{os.sep}".startswith(self._prefix)

    def open(self, path: Any, flags: int, mode: int = 0o777, **options: Any) -> int:
        """Like os.open."""
        text = os.fspath(path)
        self._host.refuse_too_many_files()
        self._pass_trap("open")
        new = flags & os.O_CREAT and not os.path.lexists(text)
        size = 0 if new or not flags & os.O_TRUNC else os.stat(text).st_size
        fd = _open(text, flags & ~os.O_TRUNC, mode, **options)
        # If the number is still known, a file object has closed that descriptor.
        self._close_if_unused(self.open_files.pop(fd, ""))
        if new:
            self._names.append((os.path.dirname(text), lambda: _unlink(text), ""))

        if os.path.isdir(text):
            self.open_files[fd] = text
            return fd

        inode = _fstat(fd).st_ino
        file = self._files.get(inode)
        if file is None:
            file = File(_open_to_undo(text))
            self._files[inode] = file
        elif file.parked_at is not None:
            file.fd = _open_to_undo(text)
            _unlink(file.parked_at)
            file.parked_at = None
        file.path = text
        self._host.queue.leftover_files.add(file.fd)
        self.open_files[fd] = file

        if size:
            self.ftruncate(fd, 0)
        return fd

    def close(self, fd: int) -> None:
        """Like os.close."""
        file = self.open_files.pop(fd)
        close_file(fd)
        self._close_if_unused(file)

    def _close_if_unused(self, file: File | str) -> None:
        """Close our own descriptor of a file that no program has open.

        If the file has unsynced changes, a hard link keeps it reachable for a later power loss.
        Keeping the descriptor instead would let a program that never syncs use up the descriptors
        of the real process.
        """
        if not isinstance(file, File) or file in self.open_files.values():
            return
        if not (file.unsynced or file.dropped):
            del self._files[_fstat(file.fd).st_ino]
        elif os.path.lexists(file.path) and os.path.samestat(os.lstat(file.path), _fstat(file.fd)):
            file.parked_at = self._trash_path()
            os.link(file.path, file.parked_at)
        else:
            return  # the file was renamed or removed while it was open
        self._host.queue.leftover_files.discard(file.fd)
        close_file(file.fd)

    def pwrite(self, fd: int, data: Any, offset: int) -> int:
        """Like os.pwrite."""
        file = self._file(fd)
        self._pass_trap("write")
        new = bytes(data)
        end = offset + len(new)
        self._reserve(end - _fstat(fd).st_size)
        file.note(offset, new, end)
        return _pwrite(fd, data, offset)

    def write(self, fd: int, data: Any) -> int:
        """Like os.write."""
        offset = _lseek(fd, 0, os.SEEK_CUR)
        if fcntl.fcntl(fd, fcntl.F_GETFL) & os.O_APPEND:
            offset = _fstat(fd).st_size
        written = self.pwrite(fd, data, offset)
        _lseek(fd, offset + written, os.SEEK_SET)
        return written

    def ftruncate(self, fd: int, length: int) -> None:
        """Like os.ftruncate."""
        file = self._file(fd)
        self._pass_trap("truncate")
        size = _fstat(fd).st_size
        self._reserve(length - size)
        file.note(length, b"", max(size, length))
        _truncate(fd, length)

    def posix_fallocate(self, fd: int, offset: int, length: int) -> None:
        """Like os.posix_fallocate."""
        if offset + length > _fstat(fd).st_size:
            self.ftruncate(fd, offset + length)

    def fsync(self, fd: int) -> None:
        """Like os.fsync and os.fdatasync."""
        fd = _number(fd)
        # Any descriptor of a file syncs it, even one that is only for reading.
        file = self.open_files.get(fd) or self._files.get(_fstat(fd).st_ino)
        self._host.spend(self._draw.uniform(*self.sync_s))
        if self.failing:
            raise error_of(errno.EIO)
        if isinstance(file, File):
            try:
                self._pass_trap("sync")
            except OSError:
                file.fail_to_sync()
                raise
            file.sync()
        elif file is not None:  # file systems write changes of names in order
            self._pass_trap("sync directory")
            last = max((i for i, (p, *_) in enumerate(self._names, 1) if p == file), default=0)
            self._sync_names(last)

    def _sync_names(self, count: int) -> None:
        """Make the oldest `count` unsynced directory changes, such as renames, permanent.

        Files that were kept only so that these changes could be undone are deleted.
        """
        for *_, removed in self._names[:count]:
            with contextlib.suppress(FileNotFoundError):
                _unlink(removed)
        del self._names[:count]

    def flock(self, file: Any, operation: int) -> None:
        """Like fcntl.flock, also for files of `open()`. The lock ends with the process."""
        fd = _number(file)
        _flock(fd, operation)
        self._locked[fd] = _fstat(fd)

    def rename(self, src: Any, dst: Any) -> None:
        """Like os.rename and os.replace."""
        self._pass_trap("rename")
        old = os.fspath(src)
        new = os.path.abspath(dst)
        kept = self._trash_path()
        if os.path.lexists(new) and (os.path.islink(new) or not os.path.isdir(new)):
            os.link(new, kept, follow_symlinks=False)
        _rename(old, new)

        def undo() -> None:  # atomically: one of the two files always exists
            _rename(new, old)
            if os.path.lexists(kept):
                _rename(kept, new)

        self._names.append((os.path.dirname(new), undo, kept))

    def unlink(self, path: Any) -> None:
        """Like os.unlink and os.remove."""
        self._pass_trap("unlink")
        text = os.fspath(path)
        kept = self._trash_path()
        if os.path.isdir(text) and not os.path.islink(text):
            raise error_of(errno.EISDIR)
        _rename(text, kept)
        self._names.append((os.path.dirname(text), lambda: _rename(kept, text), kept))

    def _trash_path(self) -> str:
        """Return a new path at which to keep a removed file."""
        self._removed += 1
        return str(self._trash / str(self._removed))

    def mkdir(self, path: Any, mode: int = 0o777, *, dir_fd: int | None = None) -> None:
        """Like os.mkdir. The path is absolute, so `dir_fd` has no effect."""
        text = os.fspath(path)
        _mkdir(text, mode)
        self._names.append((os.path.dirname(text), lambda: shutil.rmtree(text), ""))

    def _pass_trap(self, operation: str) -> None:
        """Count an operation that is about to happen, and spring the trap if it is due."""
        trap = self.trap
        if trap is None or operation not in trap.operations:
            return
        if trap.spared:
            self.trap = trap._replace(spared=trap.spared - 1)
        else:
            self.trap = None
            self.had_fault = True
            trap.spring(operation)

    def _file(self, fd: int) -> File:
        if self.failing:
            raise error_of(errno.EIO)
        file = self.open_files[fd]
        if not isinstance(file, File):
            raise error_of(errno.EISDIR)
        return file

    def _reserve(self, growth: int) -> None:
        if (
            growth > 0
            and self.capacity_bytes is not None
            and self.used_bytes() + growth > self.capacity_bytes
        ):
            raise error_of(errno.ENOSPC)

    def usage(self) -> tuple[int, int, int]:
        """Return the total, used and free space of the disk, in bytes."""
        if self.capacity_bytes is None:
            return DISK_BYTES, 0, DISK_BYTES
        used = self.used_bytes()
        return self.capacity_bytes, used, max(self.capacity_bytes - used, 0)

    def used_bytes(self) -> int:
        """Return the total size of all files, in bytes."""
        return sum(path.stat().st_size for path in self.directory.rglob("*") if path.is_file())
