"""Marks of how far a write-ahead log was synced, which reveal a truncated or restored log.

Checksums cannot reveal either fault, because a prefix of a valid log is a valid log. But a node
on such a prefix has forgotten votes that others rely on, and can help to decide a second value.

The *inner* mark is the file `end-…` in the data directory. A log that is shorter than this mark
was truncated, for example by an incomplete copy. The file is renamed at each start and stop, so a
backup that is copied over the directory leaves two such files, which reveals the restore.

The *outer* mark is the file `<directory>.used`, which survives the loss or restore of the
directory. It names the files to which it refers. If they still have that identity but a shorter
log, an older copy has been written into them.
"""

import contextlib
import os
import secrets
import struct
from pathlib import Path

from quorate._platform import files
from quorate._util.files import open_file, read_file
from quorate.runtime.disk import Disk, used_mark

Position = tuple[int, int]
"""The number of a segment, and an offset in it."""

_POSITION = struct.Struct(">QQ")
_IDENTITY_BYTES = 64


def inner_marks(directory: Path) -> list[Path]:
    """Return the inner marks in a directory. There are several if another was copied over it."""
    return list(directory.glob("end-" + 8 * "[0-9a-f]"))


class SyncMarks:
    """The two marks of one data directory. Methods may raise OSError."""

    def __init__(self, directory: Path, disk: Disk) -> None:
        self._directory = directory
        self._disk = disk
        self._inner_path = self._new_name()
        self._inner = -1
        self._outer = -1
        self._owner = b""  # `identity`, as the outer mark has it

    def _new_name(self) -> Path:
        return self._directory / f"end-{secrets.token_hex(4)}"

    def _note_owner(self) -> None:
        self._owner = self.identity.encode().ljust(_IDENTITY_BYTES)

    def open_inner(self) -> None:
        """Open or create the inner mark."""
        found = inner_marks(self._directory)
        if len(found) == 1:
            files.replace(found[0], self._inner_path)
            self._inner = self._disk.open(self._inner_path)
            return
        # The directory is new, or older files were copied over it. So `identity` must change.
        lowest = min(map(read_file, found), default=b"")  # valid for both logs
        self._inner = self._disk.create(self._inner_path)  # first, to get a new inode number
        self._disk.write(self._inner, lowest, 0)
        for mark in found:
            files.remove(mark)

    def open_outer(self) -> None:
        """Open or create the outer mark, unless the parent directory is not writable."""
        self._note_owner()
        with contextlib.suppress(OSError):
            flags = os.O_RDWR | os.O_CREAT
            self._outer = open_file(used_mark(self._directory), flags, 0o600)

    @property
    def identity(self) -> str:
        """Distinguishes the directory from its copies."""
        return files.identity(self._inner)

    @property
    def was_used(self) -> bool:
        """Whether there has been a log in the directory. Valid before `open_outer`."""
        return used_mark(self._directory).exists() or any(self.inner)

    @property
    def inner(self) -> Position:
        """How far the log in this directory was synced, at least."""
        return _read(self._inner)

    @property
    def outer(self) -> Position:
        """How far the log in these very files was synced, at least."""
        # An operator tries a copy at this path, and then returns to the original. The copy's log
        # is longer by then. If its mark counted, the original would take itself for a copy too.
        if self._outer < 0:
            return 0, 0
        owner = files.read_at(self._outer, _IDENTITY_BYTES, _POSITION.size)
        return _read(self._outer) if owner == self._owner else (0, 0)

    def write(self, number: int, end: int) -> None:
        """Record how far the log is synced. Marks are lower bounds, so they need no sync."""
        mark = _POSITION.pack(number, end)
        self._disk.write(self._inner, mark, 0)
        if self._outer >= 0:
            try:  # noqa: SIM105 (`suppress` would add three calls to each write)
                files.write_at(self._outer, mark + self._owner, 0)
            except OSError:
                pass

    def change_identity(self) -> None:
        """Replace the inner mark by a new file, because the directory turned out to be a copy."""
        former = self._inner
        self._inner = self._disk.create(self._directory / "new")
        os.close(former)
        files.replace(self._directory / "new", self._inner_path)
        self._disk.sync_directory(self._directory)  # otherwise a crash could undo it
        self._note_owner()

    def close(self) -> None:
        """Close both marks."""
        with contextlib.suppress(OSError):  # copies made so far have the old name
            files.replace(self._inner_path, self._new_name())
        for fd in (self._inner, self._outer):
            if fd >= 0:
                os.close(fd)
        self._inner = -1
        self._outer = -1


def _read(fd: int) -> Position:
    mark = files.read_at(fd, _POSITION.size, 0)
    return _POSITION.unpack(mark) if len(mark) == _POSITION.size else (0, 0)
