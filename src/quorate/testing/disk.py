"""Disks of simulated hosts: each has real files in a directory, and can lose unsynced changes.

Programs use `os` as usual. The disk remembers the changes that were not synced, and the old data. A
power loss keeps random sectors of the changed data, and the first few changes of file names. Files
written through `open()` lose nothing; only `os.fsync` reports to them that the disk is full or
failing.
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import os
import random
import shutil
import weakref
from collections.abc import Callable
from pathlib import Path
from typing import Any

from quorate.testing.kernel import Machine, error_of

SECTOR_BYTES = 512
FORCE_S = (0.0002, 0.002)
DISK_BYTES = 100 << 30

close_file = os.close  # the real functions, before they are replaced for programs
_open, _fstat, _pread, _pwrite = os.open, os.fstat, os.pread, os.pwrite
_lseek, _truncate, _rename, _mkdir = os.lseek, os.ftruncate, os.rename, os.mkdir
_unlink, _rmdir = os.unlink, os.rmdir
_flock = fcntl.flock


class File:
    """The changes to one file that are not synced yet, in order, with the data they replaced."""

    def __init__(self, fd: int) -> None:
        self.fd = fd  # our own: the program may close its own at any time
        self.unforced: list[tuple[int, bytes, bytes, int]] = []  # offset, old, new, old size

    def note(self, offset: int, new: bytes, end: int) -> None:
        """Record that the bytes from `offset` to `end` will become `new`, padded with zeros."""
        old = _pread(self.fd, end - offset, offset)
        self.unforced.append((offset, old, new, _fstat(self.fd).st_size))

    def lose(self, draw: random.Random) -> None:
        """Undo the changes that were not synced, except for random sectors."""
        changes, self.unforced = self.unforced, []
        for offset, old, _, size in reversed(changes):
            _pwrite(self.fd, old, offset)
            _truncate(self.fd, size)
        for offset, _, new, _ in changes:
            kept = draw.choice((0.0, 0.5, 1.0))
            for start in range(offset - offset % SECTOR_BYTES, offset + len(new), SECTOR_BYTES):
                if draw.random() < kept:
                    first, last = max(start, offset), start + SECTOR_BYTES
                    _pwrite(self.fd, new[first - offset : last - offset], first)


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
    """Whether a descriptor is still that of this file: a file object may have closed it."""
    try:
        return isinstance(file, str) or os.path.samestat(_fstat(fd), _fstat(file.fd))
    except OSError:
        return False


class Disk:
    """The disk of a host: all files below `directory`."""

    def __init__(self, host: Machine, directory: Path, draw: random.Random) -> None:
        self.directory = directory
        self.open_files: dict[int, File | str] = host.open_files
        self._host, self._draw = host, draw
        self._prefix = f"{directory}{os.sep}"
        self._files: dict[int, File] = {}
        self._locked: dict[int, os.stat_result] = {}
        self.databases: weakref.WeakSet[Any] = weakref.WeakSet()  # of SQLite, with their own locks
        # Unsynced changes of names: the directory, how to undo it, and where a removed file is.
        self._names: list[tuple[str, Callable[[], None], str]] = []
        self._removed = 0
        self._trash = directory.with_name(f"{directory.name}.removed")
        self._backup = directory.with_name(f"{directory.name}.backup")
        self._failing = False
        self._free_bytes: int | None = None
        self._force_s = FORCE_S
        for path in (directory, self._trash):
            path.mkdir()

    # Faults.

    def fail(self, failing: bool = True) -> None:
        """Let every write and every sync fail with an I/O error; with False, work again."""
        self._failing = failing

    def slow(self, low_s: float = FORCE_S[0], high_s: float = FORCE_S[1]) -> None:
        """Let each sync take between `low_s` and `high_s` seconds; without arguments, as usual."""
        self._force_s = (low_s, high_s)

    def fill(self, free_bytes: int | None = 0) -> None:
        """Leave only `free_bytes` of free space; None removes the limit. Deleting files frees
        space."""
        self._free_bytes = None if free_bytes is None else free_bytes + self._used()

    def empty(self) -> None:
        """Lose every file, like a container without a volume. The host must be down."""
        self._replace(None)

    def back_up(self) -> None:
        """Back up every file as it is now. Replaces the last backup."""
        shutil.rmtree(self._backup, ignore_errors=True)
        shutil.copytree(self.directory, self._backup, symlinks=True)

    def restore(self) -> None:
        """Restore the last backup. The host must be down."""
        self._replace(self._backup)

    def damage(self) -> None:
        """Change one random byte in one random file. The host must be down."""
        self._refuse_running()
        paths = sorted(path for path in self.directory.rglob("*") if path.is_file())
        written = [(path, len(path.read_bytes().rstrip(b"\0"))) for path in paths]
        path, length = self._draw.choice([each for each in written if each[1]] or [(None, 0)])
        if path is not None:
            data, offset = bytearray(path.read_bytes()), self._draw.randrange(length)
            data[offset] ^= 0xFF
            with path.open("r+b") as file:
                file.write(data)

    def _refuse_running(self) -> None:
        if self._host.running:
            raise RuntimeError(f"{self._host.name} is running: kill it before you change its disk")

    def _replace(self, copy: Path | None) -> None:
        self._refuse_running()
        self._files, self._names = {}, []
        shutil.rmtree(self.directory)
        if copy is None:
            self.directory.mkdir()
        else:
            shutil.copytree(copy, self.directory, symlinks=True)

    def lose_power(self) -> None:
        """Lose changes that were not synced, except for a random part."""
        for file in self._files.values():
            file.lose(self._draw)
        kept = self._draw.randint(0, len(self._names))
        for _, undo, _ in reversed(self._names[kept:]):
            with contextlib.suppress(FileNotFoundError):  # its directory is gone, too
                undo()
        self._force_names(kept)
        self._names = []

    def release(self) -> None:
        """Release the files and locks of a process that ended, as the kernel does.

        The real descriptors stay open: they must not be reused while code of the process could
        still close them.
        """
        for fd, file in self.open_files.items():
            if _is_open(fd, file):
                self._host.calendar.leftover_files.add(fd)
        self.open_files.clear()
        for fd, status in self._locked.items():
            with contextlib.suppress(OSError):  # it is closed, and so unlocked
                if os.path.samestat(_fstat(fd), status):
                    _flock(fd, fcntl.LOCK_UN)
        self._locked.clear()
        for database in self.databases:
            with contextlib.suppress(Exception):  # the connection is closed
                if database.in_transaction:
                    database.execute("ROLLBACK")
        self.databases.clear()

    # These replace the functions of `os` for programs.

    def has(self, path: Any) -> bool:
        """Whether a path is on this disk."""
        return type(path) is not int and f"{os.fspath(path)}{os.sep}".startswith(self._prefix)

    def open(self, path: Any, flags: int, mode: int = 0o777, **options: Any) -> int:
        """Like os.open."""
        text = os.fspath(path)
        self._host.refuse_too_many_files()
        new = flags & os.O_CREAT and not os.path.lexists(text)
        size = 0 if new or not flags & os.O_TRUNC else os.stat(text).st_size
        fd = _open(text, flags & ~os.O_TRUNC, mode, **options)
        self._let_go(self.open_files.pop(fd, ""))  # a file object had closed this descriptor
        if new:
            self._names.append((os.path.dirname(text), lambda: _unlink(text), ""))
        if os.path.isdir(text):
            self.open_files[fd] = text
            return fd
        inode = _fstat(fd).st_ino
        file = self._files.get(inode)
        if file is None:
            file = self._files[inode] = File(_open_to_undo(text))
            self._host.calendar.leftover_files.add(file.fd)
        self.open_files[fd] = file
        if size:
            self.ftruncate(fd, 0)
        return fd

    def close(self, fd: int) -> None:
        """Like os.close."""
        file = self.open_files.pop(fd)
        close_file(fd)
        self._let_go(file)

    def _let_go(self, file: File | str) -> None:
        """Close our own descriptor of a file, if it is synced and no program has it open."""
        if isinstance(file, File) and not file.unforced and file not in self.open_files.values():
            del self._files[_fstat(file.fd).st_ino]
            self._host.calendar.leftover_files.discard(file.fd)
            close_file(file.fd)

    def pwrite(self, fd: int, data: Any, offset: int) -> int:
        """Like os.pwrite."""
        file, new = self._file(fd), bytes(data)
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
        file, size = self._file(fd), _fstat(fd).st_size
        self._reserve(length - size)
        file.note(length, b"", max(size, length))
        _truncate(fd, length)

    def posix_fallocate(self, fd: int, offset: int, length: int) -> None:
        """Like os.posix_fallocate."""
        if offset + length > _fstat(fd).st_size:
            self.ftruncate(fd, offset + length)

    def fsync(self, fd: int) -> None:
        """Like os.fsync and os.fdatasync."""
        file = self.open_files.get(fd)
        if file is None:
            _fstat(_number(fd))  # raises an error if it is closed
        self._host.spend(self._draw.uniform(*self._force_s))
        if self._failing:
            raise error_of(errno.EIO)
        if file is None:  # from `open()`, whose writes never fail
            if self._free_bytes is not None and self._used() > self._free_bytes:
                raise error_of(errno.ENOSPC)
        elif isinstance(file, File):
            file.unforced = []
        else:  # file systems write changes of names in order
            last = max((i for i, (p, *_) in enumerate(self._names, 1) if p == file), default=0)
            self._force_names(last)

    def _force_names(self, count: int) -> None:
        """Make the first changes of names permanent, and delete the files that they removed."""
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
        old, new = os.fspath(src), os.fspath(dst)
        kept = self._kept()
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
        text, kept = os.fspath(path), self._kept()
        if os.path.isdir(text) and not os.path.islink(text):
            raise error_of(errno.EISDIR)
        _rename(text, kept)
        self._names.append((os.path.dirname(text), lambda: _rename(kept, text), kept))

    def _kept(self) -> str:
        """A new path at which to keep a removed file."""
        self._removed += 1
        return str(self._trash / str(self._removed))

    def mkdir(self, path: Any, mode: int = 0o777) -> None:
        """Like os.mkdir."""
        text = os.fspath(path)
        _mkdir(text, mode)
        self._names.append((os.path.dirname(text), lambda: shutil.rmtree(text), ""))

    def _file(self, fd: int) -> File:
        if self._failing:
            raise error_of(errno.EIO)
        file = self.open_files[fd]
        if not isinstance(file, File):
            raise error_of(errno.EISDIR)
        return file

    def _reserve(self, growth: int) -> None:
        if growth > 0 and self._free_bytes is not None and self._used() + growth > self._free_bytes:
            raise error_of(errno.ENOSPC)

    def usage(self) -> tuple[int, int, int]:
        """The total, used and free bytes."""
        if self._free_bytes is None:
            return DISK_BYTES, 0, DISK_BYTES
        used = self._used()
        return self._free_bytes, used, max(self._free_bytes - used, 0)

    def _used(self) -> int:
        return sum(path.stat().st_size for path in self.directory.rglob("*") if path.is_file())
