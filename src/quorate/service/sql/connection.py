"""Runs SQL on a connection of the user's, whichever driver it is from, blocking or asynchronous.

Code that needs SQL is written once, as a coroutine, and handed to `SqlConnection.run`:

    async def count(sql: SqlConnection) -> int:
        [(number,)] = await sql.fetch("SELECT count(*) FROM orders WHERE customer = ?", 7)
        return number

    sql = adapt(connection)
    return sql.run(count(sql))  # the number; or, if the driver is asynchronous, an awaitable
"""

from __future__ import annotations

import abc
import asyncio
import enum
import inspect
import itertools
import logging
import re
from collections.abc import Awaitable, Coroutine, Mapping
from typing import Any, NamedTuple, Protocol, TypeVar

logger = logging.getLogger(__name__)

T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
Row = tuple[Any, ...]
MYSQL_IN_TRANSACTION = 1
"""The flag in PyMySQL's `server_status` that says that a transaction is open."""


class _Commits(Protocol[T_co]):
    def commit(self) -> T_co: ...


class _Closes(Protocol[T_co]):
    def close(self) -> T_co: ...


# These let type checkers tell the connections of all drivers apart, and so find a missing `await`.
# An overload for `Any` follows them, for cursors and for proxies that hide their methods.
Blocking = _Commits[None]
Asynchronous = _Commits[Awaitable[None]] | _Closes[Awaitable[None]]
Awaited = Coroutine[Any, Any, T]


class Dialect(enum.Enum):
    """A kind of database. MYSQL includes MariaDB."""

    POSTGRESQL = "postgresql"
    MYSQL = "mysql"
    SQLITE = "sqlite"


class SqlConnection(abc.ABC):
    """The same interface for the connections of all drivers. It never commits or rolls back.

    In a statement with parameters, each `?` stands for one of them.

    Attributes:
        dialect: The kind of database.
        is_async: Whether the driver is asynchronous. If not, the coroutines never suspend.
    """

    def __init__(self, connection: Any, dialect: Dialect, *, is_async: bool) -> None:
        self._connection = connection
        self.dialect = dialect
        self.is_async = is_async

    @abc.abstractmethod
    async def execute(self, statement: str, *parameters: object) -> int:
        """Run a statement. If it changes rows, return their number."""

    @abc.abstractmethod
    async def fetch(self, query: str, *parameters: object) -> list[Row]:
        """Run a query, and return its rows."""

    @abc.abstractmethod
    async def in_transaction(self) -> bool:
        """Whether a transaction is open. Ask after a write: many drivers begin one only then."""

    async def create_table(self, name: str, statement: str) -> None:
        """Run the `CREATE TABLE IF NOT EXISTS` of the table with this name."""
        if self.dialect is Dialect.POSTGRESQL:
            # Workers often start together, and here IF NOT EXISTS fails in a race.
            take_turns = f"PERFORM pg_advisory_xact_lock(hashtext('{name}'))"
            statement = f"DO $$ BEGIN {take_turns}; {statement}; END $$"
        await self.execute(statement)

    def run(self, work: Coroutine[Any, Any, Any]) -> Any:
        """Run a coroutine that awaits only this connection, in the manner of the driver.

        With a blocking driver, this returns the result. With an asynchronous one, it returns the
        coroutine, and cancels the calling task if that goes on without awaiting it.
        """
        if self.is_async:
            _require_await(work)
            return work
        try:
            work.send(None)
        except StopIteration as stop:
            return stop.value
        work.close()
        raise TypeError(f"{self._connection!r} is asynchronous, although its driver is not")


def adapt(connection: Any) -> SqlConnection:
    """Wrap a connection, cursor or session. Raises TypeError if its driver is not supported."""
    for kind in connection.__class__.__mro__:  # unlike type(), this sees through tracing proxies
        package = kind.__module__.partition(".")[0]
        if package == "sqlalchemy" and hasattr(connection, "execute"):
            return _SqlAlchemy(connection)
        if package == "asyncpg" and hasattr(connection, "is_in_transaction"):
            return _Asyncpg(connection, Dialect.POSTGRESQL, is_async=True)
        if package == "django":
            database = getattr(connection, "db", connection)  # in case this is a cursor
            return _DbApi(database, _Driver(_dialect(database.vendor)))
        if package in _DRIVERS:
            return _DbApi(connection, _DRIVERS[package])
    raise TypeError(
        f"expected a connection or session, not {connection.__class__.__name__}; it may be from "
        f"SQLAlchemy, Django, asyncpg, {', '.join(_DRIVERS)}"
    )


class _Driver(NamedTuple):
    dialect: Dialect
    placeholder: str = "%s"
    is_async: bool = False


_DRIVERS = {
    "psycopg": _Driver(Dialect.POSTGRESQL),  # has asynchronous classes, too
    "psycopg2": _Driver(Dialect.POSTGRESQL),
    "pymysql": _Driver(Dialect.MYSQL),
    "MySQLdb": _Driver(Dialect.MYSQL),
    "aiomysql": _Driver(Dialect.MYSQL, is_async=True),
    "sqlite3": _Driver(Dialect.SQLITE, "?"),
    "aiosqlite": _Driver(Dialect.SQLITE, "?", is_async=True),
}


class _DbApi(SqlConnection):
    """A connection or cursor as in PEP 249, or an asynchronous imitation of one."""

    def __init__(self, connection: Any, driver: _Driver) -> None:
        is_async = driver.is_async or _has_async_execute(connection)
        super().__init__(connection, driver.dialect, is_async=is_async)
        self._placeholder = driver.placeholder
        self._is_cursor = hasattr(connection, "fetchall")

    async def execute(self, statement: str, *parameters: object) -> int:
        cursor = await self._execute(statement, parameters)
        return int(cursor.rowcount)

    async def fetch(self, query: str, *parameters: object) -> list[Row]:
        cursor = await self._execute(query, parameters)
        rows = await resolve(cursor.fetchall())
        return [tuple(row.values() if isinstance(row, Mapping) else row) for row in rows]

    async def in_transaction(self) -> bool:
        return _in_transaction(self._connection.connection if self._is_cursor else self._connection)

    async def _execute(self, statement: str, parameters: Row) -> Any:
        cursor = self._connection if self._is_cursor else await resolve(self._connection.cursor())
        if not parameters:
            await resolve(cursor.execute(statement))
            return cursor
        if self._placeholder == "%s":
            statement = statement.replace("%", "%%").replace("?", "%s")
        await resolve(cursor.execute(statement, parameters))
        return cursor


class _Asyncpg(SqlConnection):
    """A connection of asyncpg, which has no cursors of the usual kind."""

    async def execute(self, statement: str, *parameters: object) -> int:
        status = await self._connection.execute(_numbered(statement, "$", parameters), *parameters)
        count = status.rpartition(" ")[2]  # as in "UPDATE 3"
        return int(count) if count.isdigit() else -1

    async def fetch(self, query: str, *parameters: object) -> list[Row]:
        rows = await self._connection.fetch(_numbered(query, "$", parameters), *parameters)
        return [tuple(row) for row in rows]

    async def in_transaction(self) -> bool:
        return _in_transaction(self._connection)


class _SqlAlchemy(SqlConnection):
    """A Connection or Session of SQLAlchemy, or its asynchronous counterpart."""

    def __init__(self, connection: Any) -> None:
        self._is_session = hasattr(connection, "get_bind")
        bind = connection.get_bind() if self._is_session else connection
        dialect = _dialect(bind.dialect.name)
        super().__init__(connection, dialect, is_async=_has_async_execute(connection))

    async def execute(self, statement: str, *parameters: object) -> int:
        result = await self._execute(statement, parameters)
        return int(result.rowcount)

    async def fetch(self, query: str, *parameters: object) -> list[Row]:
        return [tuple(row) for row in await self._execute(query, parameters)]

    async def in_transaction(self) -> bool:
        # SQLAlchemy's own answer is yes even in autocommit mode, so ask the driver.
        connection = await self._core_connection()
        blocking = connection.sync_connection if self.is_async else connection
        return _in_transaction(blocking.connection.driver_connection)

    async def _execute(self, statement: str, parameters: Row) -> Any:
        from sqlalchemy import text

        clause = text(_numbered(statement, ":p", parameters))
        values = {f"p{number}": value for number, value in enumerate(parameters, 1)}
        connection = await self._core_connection()
        return await resolve(connection.execute(clause, values))

    async def _core_connection(self) -> Any:
        """Going around a session keeps it from flushing its pending changes first."""
        if self._is_session:
            return await resolve(self._connection.connection())
        return self._connection


async def resolve(result: Any) -> Any:
    """The result of a call that may be blocking or asynchronous."""
    return await result if inspect.isawaitable(result) else result


def _has_async_execute(connection: Any) -> bool:
    return inspect.iscoroutinefunction(getattr(connection, "execute", None))


def _dialect(name: str) -> Dialect:
    """The dialect that has this name in SQLAlchemy or Django."""
    try:
        return Dialect.MYSQL if name == "mariadb" else Dialect(name)
    except ValueError:
        raise TypeError(f"{name} is not supported; use PostgreSQL, MariaDB or SQLite") from None


def _numbered(statement: str, prefix: str, parameters: Row) -> str:
    """A statement with numbered placeholders, such as $1 and $2."""
    if not parameters:
        return statement
    numbers = itertools.count(1)
    return re.sub(r"\?", lambda _: f"{prefix}{next(numbers)}", statement)


def _in_transaction(connection: Any) -> bool:
    if hasattr(connection, "in_transaction"):  # sqlite3, aiosqlite
        return bool(connection.in_transaction)
    if hasattr(connection, "is_in_transaction"):  # asyncpg
        return bool(connection.is_in_transaction())
    if hasattr(getattr(connection, "info", None), "transaction_status"):  # psycopg; 0 means idle
        return bool(connection.info.transaction_status)
    if hasattr(connection, "server_status"):  # PyMySQL, aiomysql
        return bool(connection.server_status & MYSQL_IN_TRANSACTION)
    if hasattr(connection, "get_autocommit"):  # Django, mysqlclient
        return not connection.get_autocommit()
    raise TypeError(f"{connection!r} does not tell whether it is in a transaction")


def _require_await(work: Coroutine[Any, Any, Any]) -> None:
    """Cancel the current task if it goes on without starting a coroutine.

    Python itself would only warn, and the task would commit a transaction that lacks our part.
    """
    try:
        task = asyncio.current_task()
    except RuntimeError:
        task = None
    if task is None:
        work.close()
        raise TypeError("this connection is asynchronous: `await` the call, in a task of asyncio")

    def check() -> None:
        if inspect.getcoroutinestate(work) == inspect.CORO_CREATED:
            message = f"a call of Quorate with an asynchronous connection lacks `await`: {work!r}"
            work.close()
            logger.error("%s; cancelling %r", message, task)
            task.cancel(message)

    # Two turns of the loop: enough for `wait_for` or `gather` to start the coroutine in a task of
    # its own, but too few for the caller to get the answer to another statement, and commit.
    loop = task.get_loop()
    loop.call_soon(loop.call_soon, check)
