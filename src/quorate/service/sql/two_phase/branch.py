"""A branch: the part of a transaction that runs in one database, on one connection."""

from __future__ import annotations

import contextlib
import enum
from typing import Any

from quorate.service.sql.connection import wait
from quorate.service.sql.drivers import error_code
from quorate.service.sql.two_phase.databases import NOT_INSTALLED
from quorate.service.sql.two_phase.dialects import ROLLED_BACK, Timeouts, dialect_of
from quorate.service.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.service.sql.two_phase.ids import TransactionId

FEATURE_NOT_SUPPORTED = "0A000"
"""The SQLSTATE of a PREPARE that follows NOTIFY, or the use of a temporary or foreign table."""


class State(enum.Enum):
    """The state of a branch, according to the responses on its connection."""

    NEW = enum.auto()
    ACTIVE = enum.auto()
    PREPARING = enum.auto()
    """PREPARE was sent but not confirmed, so the branch may or may not be prepared."""
    PREPARED = enum.auto()
    ENDED = enum.auto()
    ABANDONED = enum.auto()
    """We closed the connection. The server rolls the branch back, unless it is prepared."""


class Branch:
    """One database's transaction, on the application's connection.

    When a step fails in a way that leaves the server's state unknown, the branch is abandoned: its
    connection is closed, and recovery finishes the branch if it turns out to be prepared.
    """

    def __init__(self, connection: Any, name: str) -> None:
        self.name = name
        self.state = State.NEW
        self.dialect = dialect_of(connection)
        self._sql = self.dialect.sql

    def begin(self, timeouts: Timeouts) -> None:
        """Begin the branch. If the connection is unsuitable, it is left untouched."""
        try:
            self.dialect.begin(self.name, timeouts)
        except DatabaseUnsuitable:
            self.state = State.ENDED
            raise
        except BaseException:
            self.abandon()
            raise
        self.state = State.ACTIVE

    def claim(self, key_id: str) -> bool:
        """Insert an idempotency key. Return False if this database has already committed the key.

        If a concurrent transaction has inserted the same key, this waits for it to end.
        """
        try:
            row = f"'{key_id}', {self.dialect.now}"
            self._sql.execute_raw(f"INSERT INTO quorate_keys (id, created) VALUES ({row})")
        except Exception as error:
            if error_code(error) == self.dialect.duplicate_key:
                return False
            self._require_tables(error)
            raise
        return True

    def examine(self) -> tuple[str, bool]:
        """Return the id of the database, and whether the branch may have written."""
        if self.state is State.NEW:
            raise DatabaseUnsuitable(
                "a connection of an asynchronous driver must be enlisted with `await tx.enlist(…)`"
            )
        if self.state is not State.ACTIVE:
            raise Aborted(ROLLED_BACK)
        try:
            return self.dialect.examine(self.name)
        except Exception as error:
            self._require_tables(error)
            raise

    def prepare(self, id: TransactionId) -> None:
        """Write the commit marker and prepare the branch. Returning is a yes vote."""
        self.state = State.PREPARING
        try:
            self.dialect.prepare(self.name, id)
        except Exception as error:
            if self.dialect.has_rolled_back(error):
                self.state = State.ACTIVE
            if error_code(error) == FEATURE_NOT_SUPPORTED:
                raise DatabaseUnsuitable(
                    f"{error}; run that statement outside the block, or use the outbox"
                ) from error
            raise
        self.state = State.PREPARED

    def commit(self) -> None:
        """Commit the branch on its own connection. An unprepared branch commits in one phase."""
        self._end(commit=True)

    def roll_back(self) -> None:
        """Roll the branch back, unless it has ended. The transaction must be unable to commit."""
        if self.state in (State.ACTIVE, State.PREPARED):
            with contextlib.suppress(Exception):  # then the server or recovery rolls it back
                self._end(commit=False)
        elif self.state is not State.ENDED:
            self.abandon()

    def abandon(self) -> None:
        """Close the connection. If the branch is prepared, it stays so until recovery ends it."""
        if self.state is not State.ABANDONED:
            self.state = State.ABANDONED
            with contextlib.suppress(Exception):
                wait(self._sql.discard())

    def _end(self, *, commit: bool) -> None:
        is_prepared = self.state is State.PREPARED
        end = self.dialect.end_prepared if is_prepared else self.dialect.end_unprepared
        try:
            end(self.name, commit=commit)
        except BaseException as error:
            if commit and not is_prepared and self.dialect.has_rolled_back(error):
                self.roll_back()
            else:
                self.abandon()
            raise
        self.state = State.ENDED

    def _require_tables(self, error: Exception) -> None:
        if error_code(error) == self.dialect.missing_table:
            raise DatabaseUnsuitable(f"an enlisted database {NOT_INSTALLED}") from error
