"""The checkpoints of a replica on disk: a snapshot, and what each later checkpoint has changed.

The changes of each checkpoint are stored in a file `<number>.changes`, in the format of a snapshot.
The file's first record is the digest of the Merkle tree to which the changes apply. When these
files have grown to half the size of the store, a new snapshot is written in the background, and
replaces them.

A corrupt file does not make loading fail. Every digest is computed from the data, so corrupt files
merely yield other trees. If the checkpoint that the protocol asks for is not among those that were
loaded, the replica fetches the difference from its peers.
"""

import asyncio
import contextlib
import logging
import time
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.tasks import TaskSet
from quorate._util.type_preparation import prepared
from quorate.errors import StorageError, UsageError
from quorate.runtime.disk import Disk
from quorate.store.api.pbft.credentials import CHECKPOINT_INTERVAL, WINDOW
from quorate.store.api.status_report import EventKind
from quorate.store.replication import log_compaction
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.pbft import state_tree
from quorate.store.replication.pbft.merkle import InnerNode, Leaf, digest_of
from quorate.store.replication.pbft.state_tree import Table
from quorate.store.replication.snapshots import (
    SnapshotStore,
    SnapshotWriter,
    open_snapshot,
    snapshot_files,
)
from quorate.store.state.cursor import CHUNK_BYTES
from quorate.store.state.state_machine import SnapshotChunk, encode

SUFFIX = ".changes"
WRITING_FILE = "new changes"
FILE_BYTES_MIN = 64 << 10
"""An overhead counted for each `.changes` file, so that many small files also cause a snapshot."""
KEPT_MAX = WINDOW // CHECKPOINT_INTERVAL + 2
"""How many checkpoints are kept: the stable one, those in the window, and one that was fetched."""
RETRY_S = 1.0


class _Changes(msgspec.Struct, array_like=True):
    """One record in a `.changes` file: encoded new tree leaves, and the keys of removed leaves."""

    pieces: list[bytes] = []
    removed: list[tuple[Table, bytes]] = []


_decode_changes = msgspec.msgpack.Decoder(prepared(_Changes)).decode


class _Kept(NamedTuple):
    """A checkpoint's tree, and the number of the last `.changes` file needed to rebuild it."""

    tree: InnerNode
    number: int


class Archive:
    """The latest checkpoints of one replica, which are all durable.

    Attributes:
        latest: The tree that was added or loaded last.
    """

    def __init__(self, directory: Path, events: OperatorEvents) -> None:
        self.latest = state_tree.EMPTY
        self._directory = directory
        self._events = events
        self._disk = Disk()
        self._snapshots = SnapshotStore(directory, self._disk)
        self._kept: list[_Kept] = []
        self._file_bytes: dict[int, int] = {}  # by number, in order
        self._number = 0  # of the latest file
        self._is_corrupt = False
        self._writing = asyncio.Lock()
        self._saving = TaskSet()

    async def stop(self) -> None:
        """Abandon a snapshot that is being written."""
        await self._saving.cancel()

    def find(self, digest: bytes) -> InnerNode | None:
        """Return the checkpoint with this digest."""
        return next((kept.tree for kept in self._kept if kept.tree.digest == digest), None)

    def _keep(self, tree: InnerNode) -> None:
        self.latest = tree
        # A replica that keeps crashing takes the same checkpoint again and again.
        others = [kept for kept in self._kept if kept.tree.digest != tree.digest]
        self._kept = [*others, _Kept(tree, self._number)][-KEPT_MAX:]

    # Loading.

    def load(self) -> None:
        """Read and hash the files. Raises UsageError if another version wrote them."""
        with self._tolerating_corruption():
            if (snapshot := self._snapshots.read()) is not None:
                header, chunks = snapshot
                self._keep(state_tree.tree_of(header, self._intact(chunks)))
        for path in snapshot_files(self._directory, SUFFIX):
            self._number = int(path.stem)
            self._file_bytes[self._number] = FILE_BYTES_MIN
            with self._tolerating_corruption():
                self._apply(path)

    def _intact(self, chunks: Iterator[SnapshotChunk]) -> Iterator[SnapshotChunk]:
        with self._tolerating_corruption():
            yield from chunks

    @contextlib.contextmanager
    def _tolerating_corruption(self) -> Iterator[None]:
        try:
            yield
        except (StorageError, OSError) as error:
            self._is_corrupt = True
            text = f"{error}; the missing data will be fetched from the other replicas"
            self._events.warn(EventKind.DISK, text)

    def _apply(self, path: Path) -> None:
        file = open_snapshot(path)
        self._file_bytes[self._number] += file.size_bytes
        bodies = (body for body, _ in file.records() if body)
        if next(bodies, None) != self.latest.digest:
            return  # the snapshot has replaced it, or an earlier file is corrupt
        edits: dict[Table, dict[bytes, Leaf | None]] = defaultdict(dict)
        try:
            for changes in map(_decode_changes, bodies):
                for piece in changes.pieces:
                    table = Table(piece[0])
                    record = state_tree.read_record(piece, digest_of(piece))
                    edits[table][record.key] = record
                for table, key in changes.removed:
                    edits[table][key] = None
        except (*DECODE_ERRORS, ValueError) as error:  # the checksums match, so it is not corrupt
            raise UsageError(
                f"cannot read {path}: it was written by another version of Quorate ({error}). "
                "No data is lost; start that version again"
            ) from error
        self._keep(state_tree.updated(self.latest, edits))

    # Writing.

    async def add(self, tree: InnerNode) -> tuple[int, int]:
        """Write a checkpoint to disk, and return once it is durable.

        The write is retried for as long as the disk is full or failing.

        Returns:
            The number and the size of the records that differ from the checkpoint before.
        """
        async with self._writing:
            while True:
                try:
                    count, size = await asyncio.to_thread(self._write, tree, self._number + 1)
                    break
                except OSError as error:
                    text = f"failed to write a checkpoint; execution waits for the retry: {error}"
                    self._events.record(EventKind.DISK, text, logging.ERROR)
                    await asyncio.sleep(RETRY_S)
            self._number += 1
            self._file_bytes[self._number] = FILE_BYTES_MIN + size
            self._keep(tree)
            return count, size

    def _write(self, tree: InnerNode, number: int) -> tuple[int, int]:
        count = 0
        size = 0
        flushed = 0
        changes = _Changes()
        with contextlib.closing(SnapshotWriter(self._directory, WRITING_FILE, self._disk)) as file:
            file.add(self.latest.digest)
            for table, key, record in state_tree.difference(self.latest, tree):
                count += 1
                if record is None:
                    changes.removed.append((table, key))
                    size += len(key)
                else:
                    changes.pieces.append(record.piece())
                    size += record.size_bytes
                if size > flushed + CHUNK_BYTES:
                    file.write(encode(changes))
                    changes = _Changes()
                    flushed = size
            file.add(encode(changes))
            file.finish_as(self._path(number).name)
        return count, size

    def _path(self, number: int) -> Path:
        return self._directory / f"{number:012}{SUFFIX}"

    # Compaction.

    def compact(self, stable: bytes) -> None:
        """If a snapshot is due, start to write the stable checkpoint, whose digest is `stable`."""
        # Only the stable checkpoint may replace earlier files. If a later one did, the replica
        # would lose the stable one, which lagging peers fetch and a new view may start from.
        kept = next(
            (checkpoint for checkpoint in reversed(self._kept) if checkpoint.tree.digest == stable),
            None,
        )
        if kept is None or self._saving:
            return
        if self._is_corrupt or self._bytes_up_to(kept.number) > self._threshold_bytes():
            self._saving.spawn(self._save(kept))

    def _bytes_up_to(self, last: int) -> int:
        return sum(size for number, size in self._file_bytes.items() if number <= last)

    def _threshold_bytes(self) -> int:
        """Return the size of the files of changes at which a snapshot is due."""
        return max(log_compaction.LOG_BYTES_MIN, self.latest.size_bytes // 2)

    async def _save(self, kept: _Kept) -> None:
        def is_urgent() -> bool:
            later = self._bytes_up_to(self._number) - self._bytes_up_to(kept.number)
            return later > self._threshold_bytes() // 2

        began = time.monotonic()
        header, chunks = await asyncio.to_thread(state_tree.snapshot_of, kept.tree)
        try:
            await self._snapshots.write(header, chunks, is_urgent)
            replaced = [number for number in self._file_bytes if number <= kept.number]
            await asyncio.to_thread(self._remove, header.slot, replaced)
        except OSError as error:
            text = f"failed to write a snapshot: {error}"
            self._events.record(EventKind.DISK, text, logging.ERROR)
            return
        for number in replaced:
            del self._file_bytes[number]
        self._is_corrupt = False
        text = f"wrote a snapshot of slot {header.slot} in {time.monotonic() - began:.2f} s"
        self._events.record(EventKind.SNAPSHOT, text)

    def _remove(self, slot: int, numbers: list[int]) -> None:
        later = [path for path in snapshot_files(self._directory) if int(path.stem) > slot]
        if later:  # unconfirmed by the others; `load` would prefer them to the new snapshot
            for path in later:
                path.unlink()
            self._disk.sync_directory(self._directory)
        for number in numbers:
            self._path(number).unlink(missing_ok=True)
