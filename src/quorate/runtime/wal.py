"""The write-ahead log of one node: the durable changes of its steps, in order.

A data directory holds `lock`, a segment `<number>.wal` (wal_segment.py), and `end-…`, which says
how far the segment was synced. A shorter log was cut off, for example by an incomplete copy, and
the node must not restart as if it had promised less. The same mark is kept next to the directory,
and `end-…` is renamed at each start and stop, so that older files that replace the current ones are
recognized as a copy. A rewrite writes a new segment under another name, syncs it, renames it and
removes the old one: the highest number counts. Its first record holds every durable field.

The functions that `prepare_sync` and `rewrite` return do the writing. They may run in another
thread while steps are appended, but only one at a time, and `prepare_sync` not during the end of
`rewrite`.

A failed write or sync is final: the kernel may have dropped the pages, and report the next sync as
successful (Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020). The log then
refuses everything, until a restart reads what is really on disk. A full disk is not a failure:
`full` says that only the reserved space is left.
"""

from __future__ import annotations

import contextlib
import errno
import mmap
import os
import secrets
import struct
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import NamedTuple

from quorate.errors import DataLost, StorageError, UsageError
from quorate.kernel import Actor, Effect, forces, roles_of
from quorate.runtime import wal_segment
from quorate.runtime.disk import Disk, identity, open_directory, read_all, used_mark, write_all
from quorate.runtime.state_codec import Image, encode_image, encode_step

ALLOCATE_BYTES = 1 << 20
SPARE_BYTES = 4 << 20
"""Space always reserved for the next record, so that a full disk is noticed before it is needed."""
UNSYNCED_BYTES_MAX = 1 << 20
NO_ROOM = errno.ENOSPC, errno.EDQUOT
"""The disk is full, or the user's quota is."""

_STEPS = struct.Struct(">BI")  # the head of a msgpack array of steps
_ARRAY_32 = 0xDD
_STEPS_AT = wal_segment.BODY_AT + _STEPS.size
_SUFFIX = ".wal"
_END = struct.Struct(">QQ")  # number of the segment, how far it is synced
Work = Callable[[], None]


class NoWal:
    """Replaces the log for actors without durable fields. Raises UsageError for others."""

    full = False
    room_bytes = 0
    storage = ""

    def __init__(self, actor: Actor) -> None:
        durable = [field for role in roles_of(actor) for field in (*role.stable(), *role.lazy())]
        if durable:
            raise UsageError(f"node {actor.me} has durable state: give it a directory")
        self.actor, self.recovered, self.note, self.size_bytes = actor, False, "", 0

    def append(self, effects: tuple[Effect, ...]) -> bool:
        """Do nothing: there are no durable changes."""
        return False

    def prepare_sync(self) -> Work:
        """Do nothing: there is nothing to sync."""
        return _nothing

    def rewrite(self, actor: Actor) -> tuple[Work, Work]:
        """Do nothing: there is nothing to write."""
        return _nothing, _nothing

    def close(self) -> None:
        """Do nothing: there is nothing to close."""


def _nothing() -> None:
    pass


def _marked(fd: int) -> tuple[int, int]:
    """How far a log was synced at least: the number of a segment, and an offset in it."""
    mark = os.pread(fd, _END.size, 0)
    return _END.unpack(mark) if len(mark) == _END.size else (0, 0)


class _New(NamedTuple):
    """A new segment without its final name: its file, its salt, and the end of its records."""

    fd: int
    salt: bytes
    end: int


class Wal:
    """Opens or creates the log in `directory`. `actor` is `initial` with the state from the log.

    Raises UsageError if the directory belongs to another node, StorageError if it is not usable.
    """

    def __init__(
        self, directory: Path, *, cluster: str, initial: Actor, disk: Disk | None = None
    ) -> None:
        self._directory = directory
        self._end_path = directory / f"end-{secrets.token_hex(4)}"
        self._cluster = cluster
        self._node = initial.me
        self._disk = disk or Disk()
        self._failed: StorageError | None = None
        self._fd = self._lock = self._end_fd = self._used_fd = -1
        self._number = self._end = self._allocated = self._leaving = 0
        self._spare = SPARE_BYTES
        self._salt = b""
        self._since: list[bytes] | None = None  # records synced during a rewrite
        self.full = False
        self._reset()
        self.note = ""  # what recovery cut off, if anything
        image = Image(initial)
        self._lock = open_directory(directory, self._disk)
        try:
            self._guarded(lambda: self._begin(image))
            self.storage = f"{identity(self._lock)}.{identity(self._end_fd)}"
            self.actor = image.restore()
        except BaseException:
            self.close()
            raise

    def _begin(self, image: Image) -> None:
        ends = [*self._directory.glob("end"), *self._directory.glob("end-" + 8 * "[0-9a-f]")]
        if len(ends) == 1:
            os.rename(ends[0], self._end_path)
            self._end_fd = self._disk.open(self._end_path)
        else:  # it is new, or older files were copied over it, so that `storage` must change
            least = min((each.read_bytes() for each in ends), default=b"")  # valid for both logs
            self._end_fd = self._disk.create(self._end_path)  # first, to get a new inode number
            self._disk.write(self._end_fd, least, 0)
            for each in ends:
                each.unlink()
        paths = self._segments()
        self.recovered = bool(paths)
        if not paths:
            if used_mark(self._directory).exists() or any(_marked(self._end_fd)):
                problem = f"{self._directory} was in use, but its log is gone: bring it back"
                raise DataLost(problem, self._node)
            self._change_over(1, self._write_new(1, b""))  # first: a failed start leaves no mark
        # Outside the directory, so that it survives its loss or restore. May not be writable.
        with contextlib.suppress(OSError):
            self._used_fd = os.open(
                used_mark(self._directory), os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600
            )
        if paths:
            self._open(paths, image)
        else:
            self._mark(self._end)

    @property
    def size_bytes(self) -> int:
        """How many bytes must be read on recovery. A rewrite reduces them."""
        return self._end

    @property
    def room_bytes(self) -> int:
        """How many more bytes fit into the log on a full disk."""
        return self._allocated - self._end - self._leaving - len(self._buffer)

    def append(self, effects: tuple[Effect, ...]) -> bool:
        """Add the durable changes of a step. Returns whether to sync before its effects leave.

        Other changes wait for the next sync, or until there are many of them.
        """
        if not encode_step(self._node, effects, self._buffer):
            return False
        self._steps += 1
        return forces(effects) or len(self._buffer) > UNSYNCED_BYTES_MAX

    def prepare_sync(self) -> Work:
        """Return a function that syncs all changes so far, and checks whether a full disk has room
        again. If that raises StorageError, so does every later call."""
        if self._failed is not None:
            raise self._failed
        if not self._steps:
            return partial(self._guarded, partial(self._reserve, self._end))
        # Only now is it known whether a rewrite under way needs this record, too.
        record, steps, since = self._buffer, self._steps, self._since
        self._leaving = len(record)
        self._reset()
        return lambda: self._guarded(lambda: self._write(record, steps, since))

    def sync(self) -> None:
        """Sync all changes so far."""
        self.prepare_sync()()

    def rewrite(self, actor: Actor) -> tuple[Work, Work]:
        """Return two functions that start a new segment from `actor`, which includes every step
        synced so far. The first writes it, while syncs go on; the second switches to it."""
        if self._failed is not None:
            raise self._failed
        self._since = []
        number, image = self._number + 1, encode_image(actor)
        written: list[_New] = []

        def write() -> None:
            written.append(self._write_new(number, image))

        def change_over() -> None:
            if written:
                self._change_over(number, written.pop())

        return lambda: self._unless_full(write), lambda: self._unless_full(change_over)

    def _unless_full(self, action: Work) -> None:
        """Run a part of a rewrite. Skip it if the disk is full: the current segment stays valid."""

        def attempt() -> None:
            try:
                action()
            except OSError as error:
                if error.errno not in NO_ROOM:
                    raise
                self.full, self._since = True, None

        self._guarded(attempt)

    def close(self) -> None:
        """Close the directory. Changes since the last `prepare_sync` are lost."""
        self._failed = self._failed or StorageError(f"the log in {self._directory} is closed")
        with contextlib.suppress(OSError):  # copies made so far have the old name
            os.rename(self._end_path, self._end_path.with_name(f"end-{secrets.token_hex(4)}"))
        for fd in (self._fd, self._end_fd, self._used_fd, self._lock):
            if fd >= 0:
                os.close(fd)
        self._fd = self._lock = self._end_fd = self._used_fd = -1

    def _reset(self) -> None:
        self._buffer, self._steps = bytearray(_STEPS_AT), 0

    def _guarded(self, action: Work) -> None:
        try:
            action()
        except OSError as error:
            self._failed = StorageError(
                f"the log in {self._directory} failed at offset {self._end}: {error.strerror}; "
                "this node has stopped; start it again when the disk works"
            )
            raise self._failed from error

    def _segments(self) -> list[Path]:
        return sorted(
            (path for path in self._directory.glob("*" + _SUFFIX) if path.stem.isdecimal()),
            key=lambda path: int(path.stem),
        )

    def _write(self, record: bytearray, steps: int, since: list[bytes] | None) -> None:
        if not os.fstat(self._fd).st_nlink:  # the data would vanish with this process
            raise OSError(errno.ENOENT, "its file was removed")
        _STEPS.pack_into(record, wal_segment.BODY_AT, _ARRAY_32, steps)
        if since is not None:
            since.append(bytes(record[wal_segment.BODY_AT :]))
        wal_segment.seal(self._salt, self._end, record)
        end = self._end + len(record)
        self._spare = max(self._spare, len(record))
        self._reserve(end)
        write_all(self._disk, self._fd, record, self._end)
        self._disk.sync(self._fd)
        self._mark(end)

    def _reserve(self, end: int) -> None:
        """Allocate space up to `end`, and for one more record as long as the longest so far: that
        one must still fit if the disk turns out to be full."""
        if end + self._spare <= self._allocated and not self.full:
            return
        length = max(ALLOCATE_BYTES, end + self._spare - self._allocated)
        try:
            self._disk.allocate(self._fd, self._allocated, length)
        except OSError as error:
            if error.errno not in NO_ROOM or end > self._allocated:
                raise
            self.full = True
            return
        self._allocated += length
        self.full = False

    def _mark(self, end: int) -> None:
        """Write down how far the segment is synced. This needs no sync: an older mark is valid."""
        self._end, self._leaving = end, 0
        mark = _END.pack(self._number, end)
        self._disk.write(self._end_fd, mark, 0)
        if self._used_fd >= 0:
            with contextlib.suppress(OSError):
                os.pwrite(self._used_fd, mark, 0)

    def _write_new(self, number: int, image: bytes) -> _New:
        """Write a segment under a temporary name, with `image` as its first record, if any."""
        salt = secrets.token_bytes(16)
        header = wal_segment.Header(wal_segment.FORMAT, self._cluster, self._node, number, salt)
        data = bytearray(wal_segment.pack_header(header))
        if image:
            record = bytearray(wal_segment.BODY_AT) + image
            wal_segment.seal(salt, len(data), record)
            data += record
        new = _New(self._disk.create(self._directory / "new"), salt, len(data))
        try:
            self._disk.allocate(new.fd, 0, len(data) + max(ALLOCATE_BYTES, self._spare))
            write_all(self._disk, new.fd, data, 0)
            self._disk.sync(new.fd)
        except OSError:
            self._drop(new)
            raise
        return new

    def _drop(self, new: _New) -> None:
        os.close(new.fd)
        (self._directory / "new").unlink(missing_ok=True)

    def _change_over(self, number: int, new: _New) -> None:
        """Add the records synced meanwhile to the new segment, and switch to it."""
        since, self._since = self._since or [], None
        end, allocated = new.end, os.fstat(new.fd).st_size
        try:
            for body in since:
                record = bytearray(wal_segment.BODY_AT) + body
                wal_segment.seal(new.salt, end, record)
                write_all(self._disk, new.fd, record, end)
                end += len(record)
            self._disk.sync(new.fd)
        except OSError:
            self._drop(new)
            raise
        path = self._directory / f"{number:012}{_SUFFIX}"
        os.rename(self._directory / "new", path)
        try:
            self._disk.sync_directory(self._directory)
        except OSError as error:  # a restart would read the new one: no way back
            raise OSError(errno.EIO, error.strerror) from error
        old, self._fd = self._fd, new.fd
        self._number, self._salt, self._allocated = number, new.salt, max(end, allocated)
        self._mark(end)
        self.full = False
        if old >= 0:
            os.close(old)
        for other in self._segments():
            if other != path:
                other.unlink()

    def _open(self, paths: list[Path], image: Image) -> None:
        path = paths[-1]
        self._fd = self._disk.open(path)
        # Records may be only in the page cache, and must not be lost after they have been used.
        self._disk.sync(self._fd)
        read_all(self._fd)
        try:
            if not os.fstat(self._fd).st_size:
                raise StorageError("offset 0: the file is empty")
            with mmap.mmap(self._fd, 0, access=mmap.ACCESS_READ) as data:
                header, self._end = wal_segment.read_header(data)
                self._refuse_foreign(header)
                for body, end in wal_segment.records(data, header.salt, self._end):
                    image.apply(body)
                    self._end = end
                torn = wal_segment.judge_tail(data, header.salt, self._end)
                self._allocated = len(data)
            if _marked(self._end_fd) > (header.number, self._end):
                _, end = _marked(self._end_fd)
                raise StorageError(f"offset {self._end}: the log was longer, up to {end}")
        except StorageError as error:
            why = "this node may have lost promises that it made, and must not vote"
            raise DataLost(f"{path}, {error}: {why}", self._node) from error
        self._salt, self._number = header.salt, header.number
        if torn:
            lost = self._allocated - self._end
            self.note = f"{path}: cut a torn record at offset {self._end} ({lost} bytes)"
            self._disk.truncate(self._fd, self._end)
            self._disk.allocate(self._fd, self._end, lost)  # the disk may be full
            self._disk.sync(self._fd)
        if self._used_fd >= 0 and _marked(self._used_fd) > (self._number, self._end):
            self._be_a_copy()
        self._mark(self._end)
        for other in (*paths[:-1], self._directory / "new"):
            other.unlink(missing_ok=True)

    def _be_a_copy(self) -> None:
        """Change `storage`, because older files have replaced those of this directory."""
        former, self._end_fd = self._end_fd, self._disk.create(self._directory / "new")
        os.close(former)
        os.rename(self._directory / "new", self._end_path)
        self._disk.sync_directory(self._directory)  # otherwise a crash could undo it

    def _refuse_foreign(self, header: wal_segment.Header) -> None:
        if (whose := (header.node, header.cluster)) != (mine := (self._node, self._cluster)):
            raise UsageError(
                f"{self._directory} belongs to node {whose[0]!r} of cluster {whose[1]!r}, not to "
                f"{mine[0]!r} of {mine[1]!r}; name another, or move it, and its .used file, away"
            )
