"""The part of a transaction that runs on one connection."""

from __future__ import annotations

import contextlib
import enum

from quorate.service.sql.two_phase.databases import NOT_INSTALLED
from quorate.service.sql.two_phase.dialects import Timeouts, dialect_of, error_code
from quorate.service.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.service.sql.two_phase.ids import TransactionId
from quorate.service.sql.two_phase.links import Link

FEATURE_NOT_SUPPORTED = "0A000"
"""PostgreSQL's answer to PREPARE after NOTIFY, or the use of a temporary or foreign table."""


class State(enum.Enum):
    """The state of a branch, as far as its connection has told."""

    NEW = enum.auto()
    ACTIVE = enum.auto()
    PREPARING = enum.auto()
    PREPARED = enum.auto()
    ENDED = enum.auto()
    ABANDONED = enum.auto()
    """The connection is closed. The server rolls the branch back, unless it is prepared."""


class Branch:
    """A transaction in one database. If a step goes unanswered, the connection is closed."""

    def __init__(self, link: Link, name: str) -> None:
        self.name = name
        self.state = State.NEW
        self.dialect = dialect_of(link)
        self._link = link

    def begin(self, timeouts: Timeouts) -> None:
        """Begin the branch. A connection that is refused stays as it was."""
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
        """Write the receipt of an idempotency key. Returns False if one is committed already.

        This waits for any other transaction that has written the same receipt.
        """
        try:
            row = f"'{key_id}', {self.dialect.now}"
            self._link.run(f"INSERT INTO quorate_keys (id, created) VALUES ({row})")
        except Exception as error:
            if error_code(error) == self.dialect.duplicate_key:
                return False
            self._require_tables(error)
            raise
        return True

    def examine(self) -> tuple[str, bool]:
        """The id of the database, and whether the branch may have written."""
        if self.state is State.NEW:
            raise DatabaseUnsuitable(
                "a connection of an asynchronous driver needs `await tx.enlist(…)`"
            )
        if self.state is not State.ACTIVE:
            raise Aborted("nothing was committed: a connection was rolled back within the block")
        try:
            return self.dialect.examine(self.name)
        except Exception as error:
            self._require_tables(error)
            raise

    def prepare(self, id: TransactionId) -> None:
        """Ask the database for its vote. Raises unless that is yes."""
        self.state = State.PREPARING
        try:
            self.dialect.prepare(self.name, id)
        except Exception as error:
            if self.dialect.has_rolled_back(error):
                self.state = State.ACTIVE
            if error_code(error) == FEATURE_NOT_SUPPORTED:
                raise DatabaseUnsuitable(
                    f"{error}: do that outside of the block, or use the outbox"
                ) from error
            raise
        self.state = State.PREPARED

    def commit(self) -> None:
        """Commit the branch on its own connection, in one phase unless it is prepared."""
        self._end(commit=True)

    def roll_back(self) -> None:
        """Roll the branch back, if it has not ended."""
        if self.state in (State.ACTIVE, State.PREPARED):
            with contextlib.suppress(Exception):  # the server or recovery will do it
                self._end(commit=False)
        elif self.state is not State.ENDED:
            self.abandon()

    def abandon(self) -> None:
        """Close the connection, which leaves a prepared branch to recovery."""
        if self.state is not State.ABANDONED:
            self.state = State.ABANDONED
            with contextlib.suppress(Exception):
                self._link.discard()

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
