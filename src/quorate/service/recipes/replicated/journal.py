"""The directory of an object that works offline: its tentative calls, and the committed state.

Both are in one SQLite database, so that they change together. A call that was marked as committed
while the saved state still lacked it would vanish from the tentative state after a restart.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import sqlite3
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from msgspec import msgpack

from quorate._platform import file_locks
from quorate._platform.files import identity
from quorate._util.files import explain_os_errors, make_directory, write_file
from quorate._util.threads import THREADS, native_mutex
from quorate.errors import StorageError, UsageError
from quorate.service.recipes.replicated.log import (
    Manifest,
    StoredEntry,
    StoredOutcome,
    decode,
    new_id,
)

T = TypeVar("T")

DATABASE_FILE = "calls.sqlite3"
IDENTITY_FILE = "identity"

_SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;
PRAGMA fullfsync = ON;
BEGIN;
CREATE TABLE IF NOT EXISTS origin (id, object, committed, nonce, store_id, skipped);
CREATE TABLE IF NOT EXISTS calls (number INTEGER PRIMARY KEY, nonce, timestamp, call, outcome);
CREATE TABLE IF NOT EXISTS snapshot (manifest, content);
CREATE TABLE IF NOT EXISTS entries (position INTEGER PRIMARY KEY, segment, id, value);
"""


class JournaledCall(NamedTuple):
    """A tentative call, with an encoded `log.Call` and its latest encoded `StoredOutcome`."""

    number: int
    nonce: str
    timestamp: float
    call: bytes
    outcome: bytes


class SavedLog(NamedTuple):
    """What a copy had applied when it last ran."""

    store_id: int
    manifest: Manifest
    snapshot: bytes
    entries: list[StoredEntry]
    skipped: set[str]


class CallJournal:
    """An open directory. Changes are queued, and `flush` makes all queued changes durable at once.

    Opening raises UsageError if the directory is in use, is a copy, or belongs to another object.

    Attributes:
        directory: The path.
        id: The name of the directory in the log.
        committed: The number of the latest call that is known to be committed, or 0.
        committed_nonce: The nonce of that call.
        pending: The calls after that one, by their numbers and in their order.
    """

    def __init__(self, directory: Path, object_name: str) -> None:
        self.directory = directory
        self._queued: list[tuple[str, tuple[Any, ...]]] = []
        self._flushing: asyncio.Future[None] | None = None
        self._mutex = native_mutex()
        with contextlib.ExitStack() as resources, self._storage_errors():
            with explain_os_errors(f"cannot use the directory {directory}"):
                self._lock_directory(resources)
            self._database = sqlite3.connect(directory / DATABASE_FILE, check_same_thread=False)
            resources.callback(self._database.close)
            self._load(object_name)
            self._resources = resources.pop_all()

    def _lock_directory(self, resources: contextlib.ExitStack) -> None:
        directory = self.directory
        make_directory(directory)
        lock = file_locks.open_directory_lock(directory)
        resources.callback(os.close, lock)
        # Two writers would give different calls the same number. The store would commit only one
        # of each pair, so both a second process and a copy are rejected before they take any call.
        if not file_locks.try_lock(lock):
            raise UsageError(f"{directory} is in use; each open object needs its own directory")
        resources.callback(file_locks.unlock, lock)  # a forked child shares the descriptor
        marker = directory / IDENTITY_FILE
        if not marker.exists():
            write_file(marker, identity(lock).encode())
        if marker.read_text() != identity(lock):
            raise UsageError(
                f"{directory} is a copy of another directory; use an empty one, or, if the "
                f"original will never be used again, delete {marker}"
            )

    def _load(self, object_name: str) -> None:
        with self._database as database:
            database.executescript(_SCHEMA)
            database.execute(
                "INSERT INTO origin SELECT ?, ?, 0, '', 0, '' "
                "WHERE NOT EXISTS (SELECT 1 FROM origin)",
                (new_id(), object_name),
            )
        row: tuple[str, str, int, str]
        row = database.execute("SELECT id, object, committed, nonce FROM origin").fetchone()
        self.id, owner, self.committed, self.committed_nonce = row
        if owner != object_name:
            raise UsageError(
                f"{self.directory} belongs to the object {owner!r}, got {object_name!r}"
            )
        self.pending = {call.number: call for call in self._select(self.committed + 1, 1 << 62)}

    def close(self) -> None:
        """Release the directory. Changes that were not flushed are dropped."""
        with self._mutex:
            self._resources.close()

    # Tentative calls.

    @property
    def last_number(self) -> int:
        """The number of the latest call, or 0."""
        return self.committed + len(self.pending)

    def add_call(self, call: JournaledCall) -> None:
        """Add the call with the next number."""
        self.pending[call.number] = call
        self._queue("INSERT INTO calls VALUES (?, ?, ?, ?, ?)", *call)

    def commit_next(self, outcome: StoredOutcome) -> None:
        """Record the final outcome of the oldest pending call."""
        call = self.pending.pop(self.committed + 1)
        self.committed, self.committed_nonce = call.number, call.nonce
        encoded = msgpack.encode(outcome)
        self._queue("UPDATE calls SET outcome = ? WHERE number = ?", encoded, call.number)
        self._queue("UPDATE origin SET committed = ?, nonce = ?", call.number, call.nonce)

    def forget(self, through: int) -> None:
        """Delete the committed calls up to a number."""
        self._queue("DELETE FROM calls WHERE number <= ?", min(through, self.committed))

    async def committed_calls(self, first: int, last: int) -> list[JournaledCall]:
        """Read the committed calls with numbers in this closed range, except forgotten ones."""
        last = min(last, self.committed)
        await self.flush()
        return await self._in_thread(lambda: self._select(first, last))

    def _select(self, first: int, last: int) -> list[JournaledCall]:
        query = "SELECT * FROM calls WHERE number BETWEEN ? AND ? ORDER BY number"
        return list(map(JournaledCall._make, self._database.execute(query, (first, last))))

    # The committed state.

    def saved_log(self) -> SavedLog | None:
        """Read the saved state, if there is one."""
        with self._mutex, self._storage_errors():
            execute = self._database.execute
            row = execute(
                "SELECT manifest, content, store_id, skipped FROM snapshot, origin"
            ).fetchone()
            entries = execute("SELECT segment, id, value FROM entries ORDER BY position").fetchall()
        if row is None:
            return None
        manifest, snapshot, store_id, skipped = row
        stored = list(map(StoredEntry._make, entries))
        return SavedLog(
            store_id, decode(manifest, Manifest), snapshot, stored, set(skipped.split())
        )

    def save_snapshot(self, manifest: Manifest, snapshot: bytes) -> None:
        """Replace the saved snapshot, and the entries that the new one covers."""
        self._queue("DELETE FROM snapshot")
        self._queue("INSERT INTO snapshot VALUES (?, ?)", msgpack.encode(manifest), snapshot)
        self._queue("DELETE FROM entries WHERE segment < ?", manifest.segment.number)

    def save_entry(self, entry: StoredEntry) -> None:
        """Add an entry that the copy has applied."""
        self._queue("INSERT INTO entries VALUES (NULL, ?, ?, ?)", *entry)

    def save_listing(self, store_id: int, skipped: set[str]) -> None:
        """Record the store that the copy follows, and the calls that an operator has skipped."""
        self._queue("UPDATE origin SET store_id = ?, skipped = ?", store_id, " ".join(skipped))

    def discard_log(self) -> None:
        """Delete the saved state."""
        self._queue("DELETE FROM snapshot")
        self._queue("DELETE FROM entries")

    # Writing.

    @property
    def is_dirty(self) -> bool:
        """Whether changes are queued."""
        return bool(self._queued)

    async def flush(self) -> None:
        """Return when all changes so far are durable. After StorageError, each flush raises it."""
        earlier = self._flushing
        if earlier is not None:
            await asyncio.shield(earlier)
        if self._flushing is earlier and self._queued:
            statements, self._queued = self._queued, []
            self._flushing = self._in_thread(lambda: self._write(statements))
        if self._flushing is not None:
            await asyncio.shield(self._flushing)

    def _queue(self, statement: str, *parameters: Any) -> None:
        self._queued.append((statement, parameters))

    def _write(self, statements: list[tuple[str, tuple[Any, ...]]]) -> None:
        with self._database:
            for statement, parameters in statements:
                self._database.execute(statement, parameters)

    def _in_thread(self, work: Callable[[], T]) -> asyncio.Future[T]:
        def run() -> T:
            with self._mutex, self._storage_errors():
                return work()

        return asyncio.get_running_loop().run_in_executor(THREADS, run)

    @contextlib.contextmanager
    def _storage_errors(self) -> Iterator[None]:
        try:
            yield
        except sqlite3.Error as error:
            raise StorageError(
                f"cannot use {self.directory / DATABASE_FILE}: {error}; correct that, open the "
                "object again, and see tentative_calls() for the calls that were saved"
            ) from error
