"""Snapshots of the store on disk.

Snapshots are written in chunks while writes continue, loaded at startup, and sent to replicas that
have fallen behind the log. A snapshot is a file `<slot>.state` in the format of a log segment
(runtime/wal_segment.py): one record for the header, one for each chunk, and a final empty record.
Without that marker, a file that was cut between two records would load as a store with fewer keys.
"""

import asyncio
import contextlib
import logging
import os
import secrets
import time
from collections.abc import Awaitable, Callable, Iterator
from itertools import chain, islice
from pathlib import Path

from quorate._platform import files
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import open_file
from quorate._util.progress import OnProgress, no_progress
from quorate.errors import StorageError, UsageError
from quorate.kernel import Message
from quorate.runtime import wal_segment
from quorate.runtime.disk import Disk, free_bytes, read_all, write_all
from quorate.store.state.state_machine import (
    Header,
    Restorer,
    SnapshotChunk,
    StateMachine,
    decode_chunk,
    decode_header,
    encode,
)

log = logging.getLogger(__name__)

SUFFIX = ".state"
SAVING_FILE = "new state"
FETCHING_FILE = "fetched state"
"""The names of snapshots that are still incomplete."""
ITEM_BYTES = 32
"""The size of an item, a change or a lease in a snapshot, without its key and value."""
KEEP_FETCHED_S = 60.0
"""How long an outdated snapshot is kept after another replica last fetched a part of it."""
CATCH_UP_S = 10.0
"""How long a replica counts as still catching up after it last fetched a part of a snapshot.

During this time, the log entries that follow the snapshot are kept for that replica.
"""
URGENT_CHUNKS = 16
"""How many chunks of an urgent snapshot are written per iteration of the event loop. This must be
more than the log can grow in one iteration, or the log would outgrow the store in the meantime."""
URGENT_BYTES = 4 << 20
"""The size at which no more chunks are added to one write of an urgent snapshot.

The chunks are copied twice in memory, so fewer are written at once if they have large values.
"""
PAUSE_FACTOR = 7
"""The delay after writing a chunk, as a multiple of the time that the chunk took. It keeps
snapshots from slowing down requests."""
PAUSE_S_MAX = 1.0
"""The maximum delay after writing a chunk.

The delay needs a limit because a chunk may seem to have taken hours if the process was suspended.
"""

_DATA_LOST = "this replica has lost data"


class FetchRecord(Message, frozen=True):
    """Replica → replica: requests the record at `offset` (0: the first) of a snapshot.

    With `until`, it requests instead all records from `offset` on that begin before `until`, and
    that the source has not sent yet. A source of 0.4.0 ignores that field, and sends its file.
    """

    slot: int
    offset: int
    until: int = 0


class Record(Message, frozen=True):
    """Replica → replica: the requested record, the offset of the next one, and the total size.

    If the requested file no longer exists, this is the first record of the latest snapshot. `slot`
    is 0 if the sender cannot continue. The size is an estimate unless the records are from a file.
    """

    slot: int
    offset: int
    body: bytes
    next: int
    size_bytes: int = 0

    def responds_to(self, request: FetchRecord) -> bool:
        """Return whether this responds to `request`, and is not a copy of an earlier response."""
        begins = self.offset == 0 and (self.slot > request.slot or not self.slot)
        return begins or (self.slot, self.offset) == (request.slot, request.offset)


NO_RECORD = Record(0, 0, b"", 0)


def snapshot_files(directory: Path, suffix: str = SUFFIX) -> list[Path]:
    """Return the snapshots in a directory, the latest last. Ignores other files."""
    return sorted(path for path in directory.glob("*" + suffix) if path.stem.isdecimal())


def _decode[T](decode: Callable[[bytes], T], body: bytes) -> T:
    """Decode a record of a snapshot.

    Raises UsageError, and not StorageError, if that fails. The record's checksum was valid, so the
    file is not damaged: another version of Quorate has written it.
    """
    try:
        return decode(body)
    except DECODE_ERRORS as error:
        raise UsageError(
            f"cannot decode a snapshot that another version of Quorate wrote ({error}); no data is "
            "lost: start that version again"
        ) from error


class SnapshotWriter:
    """Writes a snapshot, which gets its final name when it is complete."""

    def __init__(self, directory: Path, name: str, disk: Disk) -> None:
        self._path = directory / name
        self._disk = disk
        self._salt = secrets.token_bytes(16)
        header = wal_segment.SegmentHeader(wal_segment.FORMAT, "", "", 0, self._salt)
        self._buffer = bytearray(wal_segment.pack_header(header))
        self._end = 0
        self.has_final_name = False
        self._fd = disk.create(self._path)

    def add(self, body: bytes) -> None:
        """Add a record to the buffer.

        This method, `flush` and `finish` may be called from another thread.
        """
        record = bytearray(wal_segment.BODY_AT) + body
        wal_segment.seal(self._salt, self._end + len(self._buffer), record)
        self._buffer += record

    def write(self, *bodies: bytes) -> None:
        """Add records, and write them to the file."""
        for body in bodies:
            self.add(body)
        self.flush()

    def flush(self) -> None:
        """Write the buffer to the file."""
        data = self._buffer
        self._buffer = bytearray()
        write_all(self._disk, self._fd, data, self._end)
        self._end += len(data)

    def finish(self, slot: int) -> None:
        """Sync the snapshot to disk, and replace earlier ones."""
        self.finish_as(f"{slot:012}{SUFFIX}")
        for other in snapshot_files(self._path.parent):
            if int(other.stem) < slot:
                files.discard(other)

    def finish_as(self, name: str) -> None:
        """Sync the file to disk, and give it its final name."""
        self.add(b"")
        self.flush()
        # The order matters. If the rename reached the disk before the data, a power failure could
        # leave a truncated file as the latest snapshot. And if the directory were not synced before
        # the caller deletes older snapshots and truncates the log, it could leave no copy at all.
        self._disk.sync(self._fd)
        files.replace(self._path, self._path.with_name(name))
        self.has_final_name = True
        self._disk.sync_directory(self._path.parent)
        self.close()

    def close(self) -> None:
        """Close the file, and remove it if it is incomplete: it may have filled the disk."""
        fd = self._fd
        self._fd = -1
        if fd >= 0:
            os.close(fd)
            files.remove(self._path)


class SnapshotReader:
    """A snapshot on disk."""

    def __init__(self, path: Path) -> None:
        self.slot = int(path.stem)
        self.path = path
        with open(path, "rb", opener=open_file) as file:
            if not os.fstat(file.fileno()).st_size:
                raise StorageError(f"{path} is empty: {_DATA_LOST}")
            self._data = files.view(file.fileno())
        try:
            header, self._first = wal_segment.read_header(self._data)
        except StorageError as error:
            raise StorageError(f"{path}, {error}: {_DATA_LOST}") from error
        self.size_bytes = len(self._data)
        self._salt = header.salt
        self._fetched_s = -KEEP_FETCHED_S  # when another replica last fetched a record
        self.is_damaged = False  # set when damage is found

    @property
    def recently_fetched(self) -> bool:
        """Whether another replica is still fetching this snapshot."""
        return time.monotonic() < self._fetched_s + KEEP_FETCHED_S

    def records(self, start: int = 0) -> Iterator[tuple[bytes, int]]:
        """Yield each record from offset `start`, with the offset of the next one.

        Raises StorageError on reaching a damaged part of the file.
        """
        for body, end in wal_segment.records(self._data, self._salt, start or self._first):
            # Pages that were read would count as this process's memory, and nearly double it.
            files.release_pages(self._data)
            yield body, end
            if not body:
                return
        raise StorageError(f"{self.path} is damaged: {_DATA_LOST}")

    def record_at(self, offset: int) -> Record:
        """Return the record at an offset, to be sent to another replica.

        If the file is damaged at that offset, return an empty record whose `slot` is 0.
        """
        try:
            body, end = next(self.records(offset))
        except StorageError as error:
            log.error("%s", error)
            self.is_damaged = True
            return NO_RECORD
        self._fetched_s = time.monotonic() if body else -KEEP_FETCHED_S
        return Record(self.slot, offset, body, end, self.size_bytes)


def open_snapshot(path: Path) -> SnapshotReader:
    """Open a snapshot that was found at startup. Raises StorageError."""
    # Read the file once before mapping it: a bad sector in a mapped file would cause SIGBUS.
    with open(path, "rb", opener=open_file) as file:
        try:
            read_all(file.fileno())
        except OSError as error:
            raise StorageError(f"{path}: {error.strerror}: {_DATA_LOST}") from error
    return SnapshotReader(path)


def snapshot_bytes(machine: StateMachine) -> int:
    """Estimate the size of a snapshot of the store, with its leases, sessions and history."""
    keyspace = machine.keyspace
    records = len(keyspace) + len(keyspace.history) + len(machine.leases)
    session_bytes = machine.sessions.memory_bytes // 4  # they take less room when encoded
    return keyspace.size_bytes + keyspace.history.size_bytes + ITEM_BYTES * records + session_bytes


class SnapshotStore:
    """The snapshots of one replica."""

    def __init__(self, directory: Path, disk: Disk | None = None) -> None:
        self._directory = directory
        self._disk = disk or Disk()
        self._latest: SnapshotReader | None = None
        self._older: SnapshotReader | None = None  # other replicas may still be fetching it
        self._fetched_s = -CATCH_UP_S  # when another replica last fetched a record

    def load(self) -> StateMachine:
        """Return the store of the latest snapshot, or an empty one if there is none.

        Raises StorageError, or UsageError if another version wrote the snapshot.
        """
        snapshot = self.read()
        return StateMachine() if snapshot is None else StateMachine.restored(*snapshot)

    def read(self) -> tuple[Header, Iterator[SnapshotChunk]] | None:
        """Return the header and the chunks of the latest snapshot, or None if there is none.

        Both this call and the iterator raise the errors of `load`.
        """
        self._disk.enter(self._directory)
        for name in (SAVING_FILE, FETCHING_FILE):  # left by a process that was killed
            with contextlib.suppress(OSError):
                (self._directory / name).unlink()
        paths = snapshot_files(self._directory)
        if not paths:
            return None
        self._latest = open_snapshot(paths[-1])
        records = self._latest.records()
        header = _decode(decode_header, next(records)[0])
        return header, (_decode(decode_chunk, body) for body, _ in records if body)

    async def save(
        self,
        machine: StateMachine,
        urgent: Callable[[], bool] = lambda: False,
        *,
        on_progress: OnProgress = no_progress,
    ) -> tuple[int, bytes]:
        """Write a snapshot of `machine` as it is now, while it keeps running.

        The delays between chunks are skipped while `urgent()` is true. Returns the slot and the
        members of the snapshot. Raises OSError.
        """
        keys = len(machine.keyspace)
        with machine.snapshot() as (header, chunks):
            await self.write(
                header, chunks, urgent, lambda done: on_progress("writing the store", done, keys)
            )
        return header.slot, header.members

    async def write(
        self,
        header: Header,
        chunks: Iterator[SnapshotChunk],
        urgent: Callable[[], bool],
        on_keys: Callable[[int], None] = lambda _: None,
    ) -> None:
        """Write a snapshot like `save`, and tell `on_keys` how many keys are written."""
        with contextlib.closing(SnapshotWriter(self._directory, SAVING_FILE, self._disk)) as writer:
            writer.add(encode(header))
            began = time.monotonic()
            keys_written = 0
            for chunk in chunks:
                bodies: list[bytes] = []
                for piece in chain([chunk], islice(chunks, URGENT_CHUNKS - 1 if urgent() else 0)):
                    bodies.append(encode(piece))
                    keys_written += len(piece.items)
                    if sum(map(len, bodies)) >= URGENT_BYTES:
                        break
                await asyncio.to_thread(writer.write, *bodies)
                on_keys(keys_written)
                if not urgent():
                    await asyncio.sleep(min(PAUSE_FACTOR * (time.monotonic() - began), PAUSE_S_MAX))
                began = time.monotonic()
            await asyncio.to_thread(writer.finish, header.slot)
        self._open(header.slot)

    def note_fetch(self) -> None:
        """Note that another replica is fetching the store, and will need the log that follows."""
        self._fetched_s = time.monotonic()

    def serve(self, request: FetchRecord) -> Record:
        """Return the record of a file that another replica has requested."""
        self.note_fetch()
        latest = self._latest
        for reader in (latest, self._older):
            if reader is not None and reader.slot == request.slot:
                return reader.record_at(request.offset)
        return NO_RECORD if latest is None else latest.record_at(0)

    async def fetch(
        self, ask: Callable[[FetchRecord], Awaitable[Record | None]], slot: int
    ) -> StateMachine | None:
        """Copy a snapshot of at least `slot` from another replica, record by record.

        Args:
            ask: Sends a request to that replica, and returns its response, or None on timeout.
            slot: The oldest acceptable slot.

        Returns:
            The state, or None if the replica has no such snapshot or stops responding.

        Raises:
            OSError: If the snapshot cannot be written here.
            StorageError: If it was written but cannot be used, so that the replica must restart.
            UsageError: If another version of Quorate wrote it.
        """
        record = await ask(FetchRecord(0, 0))
        while record is not None and record.slot >= slot:
            restorer = Restorer(_decode(decode_header, record.body))
            writer = SnapshotWriter(self._directory, FETCHING_FILE, self._disk)
            with contextlib.closing(writer):
                while True:
                    await asyncio.to_thread(writer.write, record.body)
                    record = await ask(FetchRecord(record.slot, record.next))
                    if record is None or record.offset == 0:
                        break  # the source timed out, or has switched to a later snapshot
                    if not record.body:
                        fetched = restorer.finish()
                        await self._finish_fetch(writer, record.slot)
                        return fetched
                    restorer.add(_decode(decode_chunk, record.body))
        return None

    async def _finish_fetch(self, writer: SnapshotWriter, slot: int) -> None:
        try:
            await asyncio.to_thread(writer.finish, slot)
            self._open(slot)
        except OSError as error:
            if not writer.has_final_name:
                raise
            # The next start will load this file, so the replica cannot continue without its state.
            # On a copy of its disk, it could join a new store at an earlier slot. After a restart,
            # it would then serve the state of the former store under the id of the new one.
            raise StorageError(f"cannot use the snapshot that was fetched: {error}") from error

    @property
    def recently_fetched(self) -> bool:
        """Whether another replica is fetching a snapshot, or has just done so."""
        return time.monotonic() < self._fetched_s + CATCH_UP_S

    @property
    def latest(self) -> SnapshotReader | None:
        """The snapshot from which the replica would restart."""
        return self._latest

    @property
    def latest_is_damaged(self) -> bool:
        """Whether the latest snapshot turned out to be damaged. The store in memory is intact."""
        return self._latest is not None and self._latest.is_damaged

    def _open(self, slot: int) -> None:
        """Serve the snapshot of `slot` from now on, unless a later one was completed first."""
        path = self._directory / f"{slot:012}{SUFFIX}"
        latest = self._latest
        is_repair = latest is not None and latest.is_damaged and slot == latest.slot
        if path.exists() and (latest is None or slot > latest.slot or is_repair):
            self._latest = SnapshotReader(path)
            self._older = latest
            self._close_older()

    def _close_older(self) -> None:
        """Close the older snapshot, which frees its disk space, unless it is being fetched."""
        if self._older is not None and not self._older.recently_fetched:
            self._older = None

    def spare_bytes(self, machine: StateMachine) -> int:
        """Return the free disk space that would remain after another snapshot.

        The space of a snapshot that is being written counts as free.
        """
        self._close_older()
        free = free_bytes(self._directory)
        with contextlib.suppress(FileNotFoundError):
            free += os.stat(self._directory / SAVING_FILE).st_size
        return free - snapshot_bytes(machine)
