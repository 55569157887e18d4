"""The SQL of two-phase commit in PostgreSQL and in MariaDB.

Statements are sent together where the server allows it: round trips are most of a commit's cost.
All values within them are names that Quorate has made or parsed.
"""

from __future__ import annotations

import abc
import contextlib
import math
import time
from collections.abc import Collection
from typing import ClassVar, NamedTuple

from quorate.service.sql.two_phase import requirements
from quorate.service.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.service.sql.two_phase.ids import TransactionId
from quorate.service.sql.two_phase.links import Link, packages_of, wait
from quorate.service.sql.two_phase.requirements import Problem

POSTGRESQL_DRIVERS = {"psycopg", "psycopg2", "asyncpg"}
MARIADB_DRIVERS = {"pymysql", "aiomysql", "MySQLdb"}
IN_TRANSACTION = "this connection is in a transaction already: commit that before you enlist it"
DETACH_S = 0.1
"""How long MariaDB gets to let go of a branch after the connection has released its locks."""


class Timeouts(NamedTuple):
    """Seconds that a branch may wait for a lock, and may be idle before it is prepared."""

    lock_s: float
    idle_s: float


class TwoPhaseDialect(abc.ABC):
    """The steps of two-phase commit on one connection."""

    table_options: ClassVar[str] = ""
    now: ClassVar[str]
    """An expression for the seconds since 1970."""
    missing_table: ClassVar[str | int]
    duplicate_key: ClassVar[str | int]
    conflicts: ClassVar[Collection[str | int]]
    """The codes of deadlocks, lock timeouts and serialization failures."""

    def __init__(self, link: Link) -> None:
        self.link = link

    # On the application's connection.

    @abc.abstractmethod
    def begin(self, name: str, timeouts: Timeouts) -> None:
        """Begin a branch in which a stray COMMIT fails."""

    @abc.abstractmethod
    def examine(self, name: str) -> tuple[str, bool]:
        """The id of the database, and whether the branch may have written."""

    @abc.abstractmethod
    def prepare(self, name: str, id: TransactionId) -> None:
        """Write the receipt, which shows once the branch commits, and prepare the branch."""

    @abc.abstractmethod
    def end_unprepared(self, name: str, *, commit: bool) -> None:
        """Commit a branch in one phase, or roll it back."""

    @abc.abstractmethod
    def end_prepared(self, name: str, *, commit: bool) -> None:
        """Commit a prepared branch, or roll it back."""

    @abc.abstractmethod
    def has_rolled_back(self, error: BaseException) -> bool:
        """Whether an error of PREPARE or COMMIT proves that the branch is rolled back."""

    # On a connection of the coordinator's own.

    @abc.abstractmethod
    def configure_for_recovery(self) -> None:
        """Turn autocommit on."""

    @abc.abstractmethod
    def with_short_lock_timeout(self, statement: str) -> str:
        """A statement that waits only a second for locks: a prepared branch may hold them."""

    @abc.abstractmethod
    def problems(self) -> list[Problem]:
        """The reasons why this database cannot take part."""

    @abc.abstractmethod
    def prepared(self) -> dict[str, float | None]:
        """The names of all prepared branches, with their ages in seconds if the server knows."""

    @abc.abstractmethod
    def detach(self, names: Collection[str]) -> list[str]:
        """Take branches from their connections. Returns those that may be finished from here."""

    @abc.abstractmethod
    def finish(self, name: str, *, commit: bool) -> None:
        """Commit or roll back a detached branch."""


class PostgreSql(TwoPhaseDialect):
    """PostgreSQL. Nothing outlives a transaction on the connection, so PgBouncer may share it."""

    now = "extract(epoch FROM now())::bigint"
    missing_table = "42P01"
    duplicate_key = "23505"
    conflicts = "40001", "40P01", "55P03"

    def begin(self, name: str, timeouts: Timeouts) -> None:
        if self.link.dbapi.autocommit:
            raise DatabaseUnsuitable(
                "this connection commits each statement: turn its autocommit off"
            )
        driver = self.link.driver
        if driver.is_in_transaction() if self._is_asyncpg else driver.info.transaction_status:
            raise DatabaseUnsuitable(IN_TRANSACTION)
        self._run_all(
            f"SET LOCAL lock_timeout = {math.ceil(timeouts.lock_s * 1000)}",
            f"SET LOCAL idle_in_transaction_session_timeout = {math.ceil(timeouts.idle_s * 1000)}",
            # A COMMIT evaluates this cursor, fails, and so rolls back.
            "DECLARE quorate_guard CURSOR WITH HOLD FOR"
            " SELECT current_setting('do not commit here: leave the transaction() block')",
        )

    def examine(self, name: str) -> tuple[str, bool]:
        [(database_id, has_written, is_intact)] = self.link.run(
            "SELECT id, pg_current_xact_id_if_assigned() IS NOT NULL,"
            " EXISTS (SELECT FROM pg_cursors WHERE name = 'quorate_guard') FROM quorate_database"
        )
        if not is_intact:
            raise Aborted("nothing was committed: a connection was rolled back within the block")
        return database_id, has_written or self._has_written_foreign_table()

    def _has_written_foreign_table(self) -> bool:
        """Such a write takes no transaction id here. As a writer, the branch fails to prepare."""
        query = (
            "SELECT 1 FROM pg_foreign_table JOIN pg_locks ON relation = ftrelid"
            " WHERE pid = pg_backend_pid() AND mode <> 'AccessShareLock'"
        )
        return bool(self.link.run(query))

    def prepare(self, name: str, id: TransactionId) -> None:
        self._run_all(
            "CLOSE quorate_guard",
            f"INSERT INTO quorate_receipts (lane, number) VALUES ('{id.counter_name}', {id.number})"
            f" ON CONFLICT (lane) DO UPDATE SET number = {id.number}",
            f"PREPARE TRANSACTION '{name}'",
        )

    def end_unprepared(self, name: str, *, commit: bool) -> None:
        if commit:
            self.link.run("CLOSE quorate_guard")
            wait(self.link.dbapi.commit())
        else:
            wait(self.link.dbapi.rollback())

    def end_prepared(self, name: str, *, commit: bool) -> None:
        if self._is_asyncpg:  # SQLAlchemy believes that the transaction goes on, and sends no BEGIN
            self.finish(name, commit=commit)
            wait(self.link.dbapi.rollback())
            return
        wait(self.link.dbapi.rollback())  # only psycopg2 needs to be told that it has ended
        self._set_autocommit(True)
        self.finish(name, commit=commit)
        self._set_autocommit(False)

    def has_rolled_back(self, error: BaseException) -> bool:
        # Trouble with the connection, the server or its resources may also come after the commit.
        code = error_code(error)
        return isinstance(code, str) and not code.startswith(
            ("08", "40003", "53", "57", "58", "XX")
        )

    def configure_for_recovery(self) -> None:
        self.link.dbapi.rollback()
        self._set_autocommit(True)

    def problems(self) -> list[Problem]:
        rows = self.link.run(
            "SELECT name, setting FROM pg_settings"
            " WHERE name IN ('server_version_num', 'max_prepared_transactions', 'fsync')"
            " UNION ALL SELECT 'in_recovery', pg_is_in_recovery()::text"
        )
        return list(requirements.postgresql_problems(dict(rows)))

    def prepared(self) -> dict[str, float | None]:
        rows = self.link.run(
            "SELECT gid, extract(epoch FROM now() - prepared)::float FROM pg_prepared_xacts"
            " WHERE database = current_database()"
        )
        return dict(rows)

    def detach(self, names: Collection[str]) -> list[str]:
        return list(names)

    def finish(self, name: str, *, commit: bool) -> None:
        self.link.run(f"{_verb(commit)} PREPARED '{name}'")

    def with_short_lock_timeout(self, statement: str) -> str:
        return f"SET LOCAL lock_timeout = 1000; {statement}"

    @property
    def _is_asyncpg(self) -> bool:
        return hasattr(self.link.driver, "is_in_transaction")

    def _run_all(self, *statements: str) -> None:
        for statement in statements if self._is_asyncpg else ["; ".join(statements)]:
            self.link.run(statement)

    def _set_autocommit(self, value: bool) -> None:
        driver = self.link.driver
        if hasattr(driver, "set_autocommit"):
            wait(driver.set_autocommit(value))
        else:
            driver.autocommit = value


class MariaDb(TwoPhaseDialect):
    """MariaDB. A branch belongs to its connection, which holds a named lock to show that."""

    table_options = " ENGINE = InnoDB"
    now = "UNIX_TIMESTAMP()"
    missing_table = 1146
    duplicate_key = 1062
    conflicts = 1020, 1205, 1213
    _OUTSIDE_XA = 1400

    def begin(self, name: str, timeouts: Timeouts) -> None:
        version = self.link.driver.get_server_info()
        if "MariaDB" not in version:
            raise DatabaseUnsuitable(str(requirements.mysql_problem(version)))
        try:
            self._run_all(
                f"XA START '{name}'",  # from here on, the server refuses a stray COMMIT
                "SET @quorate_lock = @@innodb_lock_wait_timeout,"
                " @quorate_idle = @@idle_transaction_timeout,"
                f" @@innodb_lock_wait_timeout = {math.ceil(timeouts.lock_s)},"
                f" @@idle_transaction_timeout = {math.ceil(timeouts.idle_s)},"
                f" @quorate_owner = GET_LOCK('{name}', 0)",
            )
        except Exception as error:
            if error_code(error) == self._OUTSIDE_XA:
                raise DatabaseUnsuitable(IN_TRANSACTION) from error
            raise

    def examine(self, name: str) -> tuple[str, bool]:
        query = f"SELECT id, IS_USED_LOCK('{name}') = CONNECTION_ID() FROM quorate_database"
        [(database_id, is_owner)] = self.link.run(query)
        if not is_owner:
            raise DatabaseUnsuitable(
                "the connection has lost the lock by which recovery finds it, as behind a proxy "
                "that shares connections: connect directly, or turn multiplexing off"
            )
        return database_id, True  # there is no cheap way to know

    def prepare(self, name: str, id: TransactionId) -> None:
        self._run_all(
            f"INSERT INTO quorate_receipts (lane, number) VALUES ('{id.counter_name}', {id.number})"
            f" ON DUPLICATE KEY UPDATE number = {id.number}",
            f"XA END '{name}'",
            f"XA PREPARE '{name}'",
        )

    def end_unprepared(self, name: str, *, commit: bool) -> None:
        if commit:
            self._run_all(f"XA END '{name}'", f"XA COMMIT '{name}' ONE PHASE", _restore(name))
            return
        with contextlib.suppress(Exception):  # after a deadlock, only XA ROLLBACK is allowed
            self.link.run(f"XA END '{name}'")
        self._run_all(f"XA ROLLBACK '{name}'", _restore(name))

    def end_prepared(self, name: str, *, commit: bool) -> None:
        self._run_all(f"XA {_verb(commit)} '{name}'", _restore(name))

    def has_rolled_back(self, error: BaseException) -> bool:
        return error_code(error) in self.conflicts

    def configure_for_recovery(self) -> None:
        self.link.dbapi.autocommit(True)
        self.link.run("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED")

    def problems(self) -> list[Problem]:
        settings = self.link.run(
            "SHOW GLOBAL VARIABLES WHERE variable_name IN"
            " ('version', 'innodb_flush_log_at_trx_commit', 'log_bin', 'sync_binlog', 'wsrep_on')"
        )
        tables = self.link.run(
            "SELECT table_name FROM information_schema.tables"
            " WHERE table_schema = DATABASE() AND engine <> 'InnoDB' ORDER BY 1"
        )
        return list(requirements.mariadb_problems(dict(settings), [name for (name,) in tables]))

    def prepared(self) -> dict[str, float | None]:
        # This lists the whole server. The store decides, so any database may finish a branch.
        return {row[3].decode(errors="replace"): None for row in self.link.run("XA RECOVER")}

    def detach(self, names: Collection[str]) -> list[str]:
        # While the owner's connection ends, XA COMMIT may answer OK and commit nothing: the branch
        # is hidden until the next restart. Waiting makes that unlikely; receipts make it harmless.
        for owner in filter(None, map(self._owner, names)):
            self._kill(owner)
        free = [name for name in names if not self._owner(name)]
        if free:
            time.sleep(DETACH_S)
        return free

    def finish(self, name: str, *, commit: bool) -> None:
        self.link.run(f"XA {_verb(commit)} '{name}'")

    def with_short_lock_timeout(self, statement: str) -> str:
        return f"SET STATEMENT innodb_lock_wait_timeout = 1 FOR {statement}"

    def _owner(self, name: str) -> int | None:
        owner: int | None = self.link.run(f"SELECT IS_USED_LOCK('{name}')")[0][0]
        return owner

    def _kill(self, connection_id: int) -> None:
        with contextlib.suppress(Exception):  # it has ended meanwhile, or is another user's
            self.link.run(f"KILL CONNECTION {connection_id}")
            time.sleep(DETACH_S / 10)

    def _run_all(self, *statements: str) -> None:
        self.link.run(f"BEGIN NOT ATOMIC {'; '.join(statements)}; END")


def dialect_of(link: Link) -> TwoPhaseDialect:
    """The dialect of a connection. Raises DatabaseUnsuitable if there is none."""
    packages = packages_of(link.driver)
    if packages & POSTGRESQL_DRIVERS and hasattr(link.dbapi, "rollback"):
        return PostgreSql(link)
    if packages & MARIADB_DRIVERS:
        return MariaDb(link)
    if packages & {"sqlite3", "aiosqlite"}:
        raise DatabaseUnsuitable(str(requirements.SQLITE))
    raise DatabaseUnsuitable(
        f"{link.driver.__class__.__name__} is not supported: use a Session or Connection of "
        "SQLAlchemy, a connection of psycopg, PyMySQL or aiomysql, or a Django alias"
    )


def error_code(error: BaseException | None) -> str | int | None:
    """PostgreSQL's SQLSTATE or MariaDB's error number, even if a framework has wrapped it."""
    while error is not None:
        if packages_of(error) & MARIADB_DRIVERS:
            return error.args[0] if error.args and isinstance(error.args[0], int) else None
        if state := getattr(error, "sqlstate", None) or getattr(error, "pgcode", None):
            return str(state)
        error = error.__cause__ if packages_of(error) & {"sqlalchemy", "django"} else None
    return None


def is_conflict(error: BaseException) -> bool:
    """Whether an error is a deadlock, a lock timeout or a serialization failure."""
    return error_code(error) in (*PostgreSql.conflicts, *MariaDb.conflicts)


def _verb(commit: bool) -> str:
    return "COMMIT" if commit else "ROLLBACK"


def _restore(name: str) -> str:
    return (
        "SET @@innodb_lock_wait_timeout = @quorate_lock,"
        " @@idle_transaction_timeout = @quorate_idle,"
        f" @quorate_owner = RELEASE_LOCK('{name}')"
    )
