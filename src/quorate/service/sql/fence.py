"""The fence for SQL databases: a table with the latest token of each lock."""

from __future__ import annotations

from typing import Any, overload

from quorate.errors import UsageError
from quorate.service.client.fencing.tokens import (
    Fenceable,
    require_token,
    stale_token_error,
    storage_name,
)
from quorate.service.sql.connection import (
    Asynchronous,
    Awaited,
    Blocking,
    Dialect,
    SqlConnection,
    adapt,
)

TABLE = "quorate_fence"
CREATE_TABLE = (
    f"CREATE TABLE IF NOT EXISTS {TABLE} (name VARCHAR(250) PRIMARY KEY, token BIGINT NOT NULL)"
)
"""The same in all dialects."""

_INSERT = f"INSERT INTO {TABLE} (name, token) VALUES (?, ?)"
_SELECT = f"SELECT token FROM {TABLE} WHERE name = ?"


@overload
def create_fence(connection: Blocking) -> None: ...
@overload
def create_fence(connection: Asynchronous) -> Awaited[None]: ...
@overload
def create_fence(connection: Any) -> Any: ...
def create_fence(connection: Any) -> Any:
    """Create the table that `fence` needs, unless it exists. Commit afterwards.

    Args:
        connection: Any connection that `fence` accepts.

    Returns:
        None; or, if the connection is asynchronous, a coroutine that must be awaited.

    Raises:
        TypeError: If the driver or the database is not supported.

    Example:
        >>> import sqlite3, quorate
        >>> database = sqlite3.connect("shop.db")
        >>> with database:
        ...     quorate.create_fence(database)
        >>> database.close()
    """
    sql = adapt(connection)
    return sql.run(sql.create_table(TABLE, CREATE_TABLE))


@overload
def fence(connection: Blocking, lock: Fenceable) -> None: ...
@overload
def fence(connection: Asynchronous, lock: Fenceable) -> Awaited[None]: ...
@overload
def fence(connection: Any, lock: Fenceable) -> Any: ...
def fence(connection: Any, lock: Fenceable) -> Any:
    """Make a database refuse this transaction if a later holder of the lock has been there.

    Call it first in each transaction, even before reads; otherwise what was read may be out of
    date. The database needs the table that `create_fence` creates.

    With an asynchronous connection, write `await fence(connection, lock)`. A task that forgets the
    `await` is cancelled before it can commit, and an error is logged.

    Each transaction locks a row for its lock, so holders of the same lock wait for each other. If
    one hangs, the next one waits until the database ends the transaction, as PostgreSQL does after
    `idle_in_transaction_session_timeout`.

    Args:
        connection: A connection to PostgreSQL, MariaDB or SQLite: a connection or cursor of
            psycopg, asyncpg, PyMySQL, aiomysql, sqlite3 or aiosqlite; a `Connection`, `Session`,
            `AsyncConnection` or `AsyncSession` of SQLAlchemy; or `django.db.connection`.
        lock: An `AsyncLock`, `Lock` or `JobRun`.

    Returns:
        None; or, if the connection is asynchronous, a coroutine that must be awaited.

    Raises:
        Fenced: If a later holder has been there, or the lock has been released. Roll back.
        UsageError: If the connection is not in a transaction.
        TypeError: If the driver or the database is not supported, or an asynchronous connection is
            used outside an asyncio task.

    Example:
        >>> import sqlite3, quorate
        >>> database = sqlite3.connect("shop.db")
        >>> quorate.create_fence(database)
        >>> with client.lock("invoices") as lock, database:
        ...     quorate.fence(database, lock)
        ...     cursor = database.execute("CREATE TABLE invoices (number INTEGER)")
        >>> database.close()
    """
    sql = adapt(connection)
    return sql.run(_fence(sql, lock))


async def _fence(sql: SqlConnection, lock: Fenceable) -> None:
    require_token(lock)
    token = int(lock.token)
    latest = await _raise_token(sql, storage_name(lock.name), token)
    if not await sql.in_transaction():
        raise UsageError("fence protects the current transaction, but there is none: begin one")
    if latest > token:
        raise stale_token_error(lock, latest)


async def _raise_token(sql: SqlConnection, name: str, token: int) -> int:
    """Lock a row, raise its token to at least `token`, and return the token that it then has.

    It takes an upsert to do so. If a statement looked for a missing row first, two holders could
    both go on to insert it, and InnoDB would lock the gap where other locks' rows belong, too.
    """
    if sql.dialect is Dialect.MYSQL:
        upsert = f"{_INSERT} ON DUPLICATE KEY UPDATE token = GREATEST(token, ?)"
        await sql.execute(upsert, name, token, token)
        # The count of changed rows depends on the connection's flags, so read the row. Without
        # FOR UPDATE, it might come from an older snapshot.
        [(latest,)] = await sql.fetch(f"{_SELECT} FOR UPDATE", name)
        return int(latest)
    upsert = (
        f"{_INSERT} ON CONFLICT (name) DO UPDATE SET token = excluded.token "
        f"WHERE {TABLE}.token <= excluded.token"
    )
    if await sql.execute(upsert, name, token) == 1:
        return token
    [(latest,)] = await sql.fetch(_SELECT, name)
    return int(latest)
