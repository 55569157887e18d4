"""Snapshots of the store on disk.

They are written in pieces while writes continue, read at the start, and sent to replicas that have
fallen behind the log. A snapshot is a file `<slot>.state` in the format of a log segment
(runtime/wal_segment.py): a record for the head, one for each piece, and an empty record at the end,
without which the file is incomplete.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import mmap
import os
import secrets
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, TypeVar

import msgspec

from quorate.errors import DataLost, StorageError, UsageError
from quorate.kernel import Message, NodeId
from quorate.runtime import wal_segment
from quorate.runtime.disk import Disk, free_bytes, read_all, write_all
from quorate.service.store.state_machine import StateMachine, decode_head, decode_piece, encode

log = logging.getLogger(__name__)
T = TypeVar("T")

SUFFIX = ".state"
NEW, FETCHED = "new state", "fetched state"
"""The names of incomplete snapshots."""
ITEM_BYTES = 32
"""The size of an item in a snapshot, without its key and value."""
FETCHED_S = 60.0
"""How long an outdated snapshot is kept after another host last asked for a part of it."""
CATCH_UP_S = 10.0
"""How long the log since a snapshot is kept after another host last asked for a part of that."""
REST, REST_S_MAX = 7, 1.0
"""How long to pause after writing each piece of a snapshot, so that it hardly delays requests: as a
multiple of the time that the piece took, and at most. The limit matters if the process was paused,
because a piece then seems to have taken hours."""


class Fetch(Message, frozen=True):
    """Host → host: asks for the record at `offset` (0: the first) of the snapshot of `slot`."""

    slot: int
    offset: int


class Record(Message, frozen=True):
    """Host → host: the record asked for, and the offset of the next one. If that snapshot is gone,
    the first record of the latest one; slot 0 if there is none."""

    slot: int
    offset: int
    body: bytes
    next: int

    def answers(self, ask: Fetch) -> bool:
        """Whether this answers `ask`, and not an earlier request that was answered twice."""
        begins = self.offset == 0 and (self.slot > ask.slot or not self.slot)
        return begins or (self.slot, self.offset) == (ask.slot, ask.offset)


def snapshots(directory: Path) -> list[Path]:
    """The snapshots in a directory, the latest last. Ignores other files."""
    return sorted(path for path in directory.glob("*" + SUFFIX) if path.stem.isdecimal())


def _read(decode: Callable[[bytes], T], body: bytes) -> T:
    """Decode a record. Raises UsageError if another version wrote it: nothing is damaged."""
    try:
        return decode(body)
    except msgspec.ValidationError as error:
        raise UsageError(
            "another version of Quorate wrote this snapshot of the store. Nothing is lost: start "
            f"that version again ({error})"
        ) from error


def lost_from(slot: int, begins: int, me: NodeId) -> DataLost:
    """The error if the store is at `slot`, but the log begins later."""
    problem = f"the store is at slot {slot}, but the log begins at {begins}: a part is lost"
    return DataLost(problem, me)


class Writer:
    """Writes a snapshot, which gets its final name when it is complete."""

    def __init__(self, directory: Path, name: str, disk: Disk) -> None:
        self._path, self._disk = directory / name, disk
        self._salt = secrets.token_bytes(16)
        header = wal_segment.Header(wal_segment.FORMAT, "", "", 0, self._salt)
        self._buffer = bytearray(wal_segment.pack_header(header))
        self._end = 0
        self._fd = disk.create(self._path)

    def add(self, body: bytes) -> None:
        """Add a record to the buffer. May run in another thread, as may `flush` and `finish`."""
        record = bytearray(wal_segment.BODY_AT) + body
        wal_segment.seal(self._salt, self._end + len(self._buffer), record)
        self._buffer += record

    def write(self, body: bytes) -> None:
        """Add a record, and write it to the file."""
        self.add(body)
        self.flush()

    def flush(self) -> None:
        """Write the buffer to the file."""
        data, self._buffer = self._buffer, bytearray()
        write_all(self._disk, self._fd, data, self._end)
        self._end += len(data)

    def finish(self, slot: int) -> None:
        """Sync the snapshot to disk, and replace earlier ones."""
        self.add(b"")
        self.flush()
        self._disk.sync(self._fd)
        path = self._path.with_name(f"{slot:012}{SUFFIX}")
        os.rename(self._path, path)
        self._disk.sync_directory(path.parent)
        self.close()
        for other in snapshots(path.parent):
            if int(other.stem) < slot:
                other.unlink(missing_ok=True)

    def close(self) -> None:
        """Close the file, and remove it if it is incomplete: it may have filled the disk."""
        fd, self._fd = self._fd, -1
        if fd >= 0:
            os.close(fd)
            self._path.unlink(missing_ok=True)


class Reader:
    """A snapshot on disk."""

    def __init__(self, path: Path) -> None:
        self.slot, self._path = int(path.stem), path
        with path.open("rb") as file:
            if not os.fstat(file.fileno()).st_size:
                raise StorageError(f"{path} is empty: a part of the store is lost here")
            self._data = mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ)
        try:
            header, self._first = wal_segment.read_header(self._data)
        except StorageError as error:
            raise StorageError(f"{path}, {error}: a part of the store is lost here") from error
        self._salt = header.salt
        self._asked_s = -FETCHED_S  # when another host fetched a part of it
        self.is_damaged = False  # set when damage is found

    @property
    def is_fetched(self) -> bool:
        """Whether another host is still fetching this snapshot."""
        return time.monotonic() < self._asked_s + FETCHED_S

    def records(self, start: int = 0) -> Iterator[tuple[bytes, int]]:
        """Yield each record from an offset on, with the offset of the next one. Raises StorageError
        where the file is damaged."""
        for body, end in wal_segment.records(self._data, self._salt, start or self._first):
            yield body, end
            if not body:
                return
        raise StorageError(f"{self._path} is damaged: a part of the store is lost here")

    def answer(self, offset: int) -> Record:
        """The record at an offset, for another host. Its slot is 0 if it cannot be read."""
        try:
            body, end = next(self.records(offset))
        except StorageError as error:
            log.error("%s", error)
            self.is_damaged = True
            return Record(0, 0, b"", 0)
        self._asked_s = time.monotonic() if body else -FETCHED_S
        return Record(self.slot, offset, body, end)


class Checkpoints:
    """The snapshots of one replica."""

    def __init__(self, directory: Path, disk: Disk | None = None) -> None:
        self._directory, self._disk = directory, disk or Disk()
        self._latest: Reader | None = None
        self._older: Reader | None = None  # others may still be reading it
        self._asked_s = -CATCH_UP_S  # when another host fetched a part of one

    def load(self) -> StateMachine:
        """The store of the latest snapshot, or an empty one if there is none. Raises StorageError,
        or UsageError if another version wrote the snapshot."""
        self._disk.enter(self._directory)
        for name in (NEW, FETCHED):  # left by a process that was killed
            with contextlib.suppress(OSError):
                (self._directory / name).unlink()
        paths = snapshots(self._directory)
        if not paths:
            return StateMachine()
        with paths[-1].open("rb") as file:
            try:
                read_all(file.fileno())
            except OSError as error:
                why = f"{error.strerror}: a part of the store is lost here"
                raise StorageError(f"{paths[-1]}: {why}") from error
        self._latest = Reader(paths[-1])
        records = self._latest.records()
        head = _read(decode_head, next(records)[0])
        return StateMachine.restored(head, (_read(decode_piece, it) for it, _ in records if it))

    async def save(
        self, machine: StateMachine, urgent: Callable[[], bool] = lambda: False
    ) -> tuple[int, bytes]:
        """Write a snapshot of `machine` as it is now, while it keeps running. Skips the pauses when
        `urgent()` is true. Returns the slot and the members. Raises OSError."""
        with machine.snapshot() as (head, pieces):
            writer = Writer(self._directory, NEW, self._disk)
            try:
                writer.add(encode(head))
                began = time.monotonic()
                for piece in pieces:
                    await asyncio.to_thread(writer.write, encode(piece))
                    if not urgent():
                        await asyncio.sleep(min(REST * (time.monotonic() - began), REST_S_MAX))
                    began = time.monotonic()
                await asyncio.to_thread(writer.finish, head.slot)
            finally:
                writer.close()
        self._use(head.slot)
        return head.slot, head.members

    def record(self, ask: Fetch) -> Record:
        """The answer to another host."""
        self._asked_s = time.monotonic()
        latest = self._latest
        for reader in (latest, self._older):
            if reader is not None and reader.slot == ask.slot:
                return reader.answer(ask.offset)
        return Record(0, 0, b"", 0) if latest is None else latest.answer(0)

    async def fetch(self, ask: Callable[[Fetch], Any], slot: int) -> StateMachine | None:
        """Copy a snapshot of at least `slot` from another host, record by record. `ask` returns the
        host's answer, or None if there is none. Returns None if the host has no such snapshot or
        stops answering. Raises OSError, or UsageError if another version wrote the snapshot."""
        writer: Writer | None = None
        machine = StateMachine()
        at = Fetch(0, 0)
        try:
            while True:
                record: Record | None = await ask(at)
                if record is None or record.slot < slot:
                    return None
                if record.offset == 0:
                    if writer is not None:
                        writer.close()
                    writer = Writer(self._directory, FETCHED, self._disk)
                    machine = StateMachine.without_items(_read(decode_head, record.body))
                elif record.body:
                    machine.add(_read(decode_piece, record.body))
                assert writer is not None
                if not record.body:
                    await asyncio.to_thread(writer.finish, record.slot)
                    break
                await asyncio.to_thread(writer.write, record.body)
                at = Fetch(record.slot, record.next)
        finally:
            if writer is not None:
                writer.close()
        machine.complete()
        self._use(machine.slot)
        return machine

    @property
    def are_fetched(self) -> bool:
        """Whether another host is fetching a snapshot, or has just done so."""
        return time.monotonic() < self._asked_s + CATCH_UP_S

    @property
    def are_damaged(self) -> bool:
        """Whether the latest snapshot turned out to be damaged. The store in memory is intact."""
        return self._latest is not None and self._latest.is_damaged

    def _use(self, slot: int) -> None:
        path, latest = self._directory / f"{slot:012}{SUFFIX}", self._latest
        if path.exists() and (latest is None or slot > latest.slot):
            self._older, self._latest = latest, Reader(path)
            self._let_go()

    def _let_go(self) -> None:
        """Close the older snapshot if no host is fetching it. Its disk space is not free before."""
        if self._older is not None and not self._older.is_fetched:
            self._older = None

    def room_bytes(self, machine: StateMachine) -> int:
        """How much free disk space another snapshot would leave. It replaces one that is being
        written."""
        self._let_go()
        free = free_bytes(self._directory)
        with contextlib.suppress(FileNotFoundError):
            free += os.stat(self._directory / NEW).st_size
        return free - machine.bytes - ITEM_BYTES * len(machine)
