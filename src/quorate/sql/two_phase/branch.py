"""A branch: the part of a transaction that runs in one database, on one connection."""

import contextlib
import enum
import math
from collections.abc import Iterator
from typing import Any

from quorate.sql.connection import wait
from quorate.sql.drivers import error_code, is_closed
from quorate.sql.two_phase.databases import EXPIRY_OFFSET, NOT_INSTALLED
from quorate.sql.two_phase.dialects import ROLLED_BACK, Timeouts, dialect_of
from quorate.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.sql.two_phase.ids import TransactionId

FEATURE_NOT_SUPPORTED = "0A000"
"""The SQLSTATE of a PREPARE that follows NOTIFY, or the use of a temporary or foreign table."""
ACCESS_DENIED = "42501", 1044, 1142, 1143
READ_ONLY = "25006", 1290, 1792, 1836
LOCK_WAIT_ENDED = "55P03", "40P01", "57014", 1205, 1213, 1969
"""The codes of lock timeouts, deadlocks and statement timeouts."""


class KeyLocked(Exception):
    """The insertion of an idempotency key gave up waiting for another transaction."""


class State(enum.Enum):
    """The state of a branch, according to the responses on its connection."""

    NEW = enum.auto()
    ACTIVE = enum.auto()
    PREPARING = enum.auto()
    """PREPARE was sent, and its response has yet to be read."""
    PREPARED = enum.auto()
    COMMITTING = enum.auto()
    """The commit of the prepared branch was sent, and its response has yet to be read."""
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

    def begin(self, timeouts: Timeouts, key_insertion: str = "") -> None:
        """Begin the branch. If the connection is unsuitable, it is left untouched.

        A `key_insertion` may be sent in the same request. Call `database_id` and `insert_key` next,
        which report the result in either case.
        """
        try:
            # Drivers keep the last status of a closed connection. It would be rejected as "already
            # in a transaction", go back to its pool untouched, and fail every later transaction.
            if is_closed(self._sql.driver_connection):
                raise ConnectionError("an enlisted connection is closed")
            self.dialect.begin(self.name, timeouts, key_insertion)
        except DatabaseUnsuitable:
            self.state = State.ENDED
            raise
        except BaseException as error:
            try:
                if isinstance(error, Exception):
                    with contextlib.suppress(Exception):
                        self._sql.report_if_closed()
                    self._require_access(error)
            finally:
                self.abandon()
            raise
        self.state = State.ACTIVE

    def database_id(self) -> str:
        """Return the id of the database."""
        with self._own_statements():
            return self.dialect.database_id()

    def key_insertion(self, *ids: str, retention_s: float) -> str:
        """Return the statement that inserts an idempotency key, and the rows of any `KeyedCall`."""
        expiry = (
            f"{self.dialect.now} + {EXPIRY_OFFSET + math.ceil(min(retention_s, EXPIRY_OFFSET))}"
        )
        rows = ", ".join(f"('{id}', {expiry})" for id in ids)
        return f"INSERT INTO quorate_keys (id, created) VALUES {rows}"

    def insert_key(self, key_insertion: str) -> bool:
        """Execute the result of `key_insertion`. Return False if the key is already committed.

        If a concurrent transaction has inserted the same key, the statement waits for it to end.
        This raises KeyLocked if that takes too long.
        """
        try:
            with self._own_statements():
                self.dialect.execute(key_insertion)
        except Exception as error:
            if error_code(error) == self.dialect.duplicate_key:
                return False
            if error_code(error) in LOCK_WAIT_ENDED:
                raise KeyLocked(error) from error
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
        with self._own_statements():
            return self.dialect.examine(self.name)

    def verify(self) -> None:
        """Raise if it is already known that the branch cannot commit in one phase."""
        with self._own_statements():
            self.dialect.verify(self.name)

    def prepare(self, id: TransactionId) -> None:
        """Ask the database to write the commit marker and to prepare. Call `wait_for_vote` next."""
        with self._voting():
            self.dialect.prepare(self.name, id)
            self.state = State.PREPARING

    def wait_for_vote(self) -> None:
        """Wait for the response to `prepare`. Returning is a yes vote."""
        with self._voting():
            self.dialect.wait_for_response()
            self.state = State.PREPARED

    def commit(self) -> None:
        """Commit the branch on its own connection. An unprepared branch commits in one phase.

        For a prepared branch, call `wait_for_commit` next.
        """
        self._end(commit=True)

    def wait_for_commit(self) -> None:
        """Wait for the response to `commit`, unless that has been read."""
        if self.state is State.COMMITTING:
            try:
                self.dialect.wait_for_response()
            except BaseException:
                self.abandon()
                raise
            self.state = State.ENDED

    def roll_back(self) -> None:
        """Roll the branch back, unless it has ended. The transaction must be unable to commit."""
        if self.state is State.PREPARING:  # another branch has failed in the meantime
            with contextlib.suppress(Exception):
                self.wait_for_vote()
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
            if is_prepared and commit:
                self.state = State.COMMITTING
                return
            if is_prepared:
                self.dialect.wait_for_response()
            # SQLAlchemy sends no ROLLBACK once it has seen asyncpg's connection closed, and reports
            # success. It would then return the dead connection to its pool.
            if not commit and is_closed(self._sql.driver_connection):
                raise ConnectionError("an enlisted connection is closed")
        except BaseException as error:
            if commit and not is_prepared and self.dialect.has_rolled_back(error):
                self.roll_back()
            else:
                self.abandon()
            raise
        self.state = State.ENDED

    @contextlib.contextmanager
    def _voting(self) -> Iterator[None]:
        """Handle the errors of PREPARE."""
        try:
            yield
        except BaseException as error:
            if isinstance(error, DatabaseUnsuitable) or self.dialect.has_rolled_back(error):
                self.state = State.ACTIVE
            else:
                self.abandon()  # the branch may or may not be prepared
            if error_code(error) == FEATURE_NOT_SUPPORTED:
                raise DatabaseUnsuitable(
                    f"{error}; run that statement outside the block, or use the outbox"
                ) from error
            self._require_access(error)
            raise

    @contextlib.contextmanager
    def _own_statements(self) -> Iterator[None]:
        """Handle the errors of statements on Quorate's tables, which no framework gets to see."""
        try:
            yield
        except Exception as error:
            self._require_access(error)
            raise
        except BaseException:
            # After a cancellation, the response may still be on its way. The next user of a pooled
            # connection would take it for the response to another statement.
            self.abandon()
            raise

    def _require_access(self, error: BaseException) -> None:
        """Raise DatabaseUnsuitable for an error that a retry would only repeat."""
        code = error_code(error)
        if code == self.dialect.missing_table:
            raise DatabaseUnsuitable(f"an enlisted database {NOT_INSTALLED}") from error
        if code in ACCESS_DENIED:
            raise DatabaseUnsuitable(
                f"{error}; the application's database user needs SELECT, INSERT and UPDATE on "
                "quorate_database, quorate_markers and quorate_keys"
            ) from error
        if code in READ_ONLY:
            raise DatabaseUnsuitable(
                f"{error}; enlist a connection that may write, or use no idempotency key"
            ) from error
