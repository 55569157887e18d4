"""The format of a backup: a single file, which is rejected unless it is complete.

    magic 8 | record: BackupInfo | records: a snapshot of the store | empty record | SHA-256

A record is its length in 4 bytes, big-endian, followed by msgpack. The checksum covers all that
precedes it.
"""

import contextlib
import hashlib
import os
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

import msgspec

from quorate._platform import files
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import explain_os_errors, open_file, temporary_beside
from quorate._util.progress import OnProgress, no_progress
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.runtime.disk import Disk, write_all
from quorate.store.api.key_layout import RETIRED_KEY
from quorate.store.state.state_machine import (
    SnapshotChunk,
    StateMachine,
    decode_chunk,
    decode_header,
)

FORMAT = 1
MAGIC = b"QRTEBAK\n"
LENGTH_BYTES = 4
CHECKSUM_BYTES = 32
BLOCK_BYTES = 1 << 20


class BackupInfo(msgspec.Struct, frozen=True):
    """The description of a backup.

    Attributes:
        cluster: The name of the cluster that was backed up.
        revision: The revision of the store.
        keys: The number of keys, including those of locks and groups.
        created: When the backup was made, in seconds since 1970.
        format: The version of the file format.
        retired: Whether the store had been retired. A file does not say so; see `with_retirement`.
    """

    cluster: str
    revision: int
    keys: int
    created: float
    format: int = FORMAT
    retired: bool = False

    def with_retirement(self, is_retired: bool) -> BackupInfo:
        """Return the description for users, given the one in the file.

        The file's description is written before the keys are seen. It therefore counts the key that
        marks a retired store, although a restore drops that key.
        """
        return msgspec.structs.replace(self, keys=self.keys - is_retired, retired=is_retired)


def has_retirement_marker(chunk: SnapshotChunk) -> bool:
    """Return whether a part of a snapshot has the key that marks a retired store."""
    return any(key == RETIRED_KEY for key, _ in chunk.items)


class BackupWriter:
    """Appends records to an open file, and keeps their checksum. Raises OSError."""

    def __init__(self, disk: Disk, fd: int) -> None:
        self._disk = disk
        self._fd = fd
        self._checksum = hashlib.sha256()
        self._end = 0
        self._write(MAGIC)

    def add(self, body: bytes) -> None:
        """Add a record."""
        self._write(len(body).to_bytes(LENGTH_BYTES, "big") + body)

    def finish(self) -> None:
        """Add the empty record and the checksum."""
        self.add(b"")
        self._write(self._checksum.digest())

    def _write(self, data: bytes) -> None:
        write_all(self._disk, self._fd, data, self._end)
        self._checksum.update(data)
        self._end += len(data)


@contextlib.contextmanager
def write_backup(path: Path, info: BackupInfo) -> Iterator[BackupWriter]:
    """Yield a writer for the records of a snapshot.

    The file appears at `path` only if the block succeeds, and only its owner can read it.

    Raises:
        UsageError: If the file cannot be written.
    """
    with (
        explain_os_errors(f"cannot write the backup to {path.parent}"),
        files.replacing(path, temporary_beside(path).name, 0o600, open_file) as fd,
    ):
        writer = BackupWriter(Disk(), fd)
        writer.add(msgspec.msgpack.encode(info))
        yield writer
        writer.finish()


def read_backup(
    path: Path, *, on_progress: OnProgress = no_progress
) -> tuple[BackupInfo, StateMachine]:
    """Return the description of a backup, and its store.

    Raises:
        UsageError: If the file cannot be read, is not a backup, or is damaged or incomplete.
    """
    try:
        with open(path, "rb", opener=open_file) as file:
            size = os.fstat(file.fileno()).st_size
            _check(path, file, size, on_progress)
            file.seek(len(MAGIC))
            records = _records(file, size, on_progress)
            info = msgspec.msgpack.decode(next(records, b""), type=prepared(BackupInfo))
            if info.format != FORMAT:
                raise msgspec.ValidationError(f"expected format {FORMAT}, got {info.format}")
            header = decode_header(next(records, b""))
            store = StateMachine.restored(header, map(decode_chunk, records))
            return info.with_retirement(store.is_retired), store
    except OSError as error:
        raise UsageError(f"cannot read the backup {path}: {error.strerror}") from error
    except DECODE_ERRORS as error:
        raise UsageError(
            f"{path} is intact, but another version of Quorate wrote it; restore it with that "
            f"version ({error})"
        ) from error


def source_of(path: Path) -> tuple[str, int] | None:
    """Return the name and the `initial_id` of a backup's store; None if they cannot be read.

    Only the beginning of the file is read, so the checksum is not verified.
    """
    try:
        with open(path, "rb", opener=open_file) as file:
            if file.read(len(MAGIC)) != MAGIC:
                return None
            records = _records(file, BLOCK_BYTES, no_progress)
            info = msgspec.msgpack.decode(next(records, b""), type=prepared(BackupInfo))
            return info.cluster, decode_header(next(records, b"")).initial_id
    except (OSError, *DECODE_ERRORS):
        return None


def _check(path: Path, file: BinaryIO, size: int, on_progress: OnProgress) -> None:
    """Raise UsageError unless a file is a complete backup. Nothing is decoded before this check."""
    if not MAGIC.startswith(file.read(len(MAGIC))):
        raise UsageError(f"{path} is not a backup; pass a file created by `quorate backup`")
    file.seek(0)
    checksum = hashlib.sha256()
    covered = size - CHECKSUM_BYTES
    for offset in range(0, covered, BLOCK_BYTES):
        checksum.update(file.read(min(BLOCK_BYTES, covered - offset)))
        on_progress("checking the backup", file.tell(), covered)
    if covered <= 0 or file.read() != checksum.digest():
        raise UsageError(
            f"{path} is damaged or incomplete: its checksum does not match. Copy it again, or use "
            "another backup"
        )


def _records(file: BinaryIO, size: int, on_progress: OnProgress) -> Iterator[bytes]:
    while length := int.from_bytes(file.read(LENGTH_BYTES), "big"):
        yield file.read(min(length, size))  # `read` allocates as much as it is asked for
        on_progress("loading the backup", file.tell(), size)
