"""The fence for SQL databases: a table with the latest token of each lock."""

from __future__ import annotations

import inspect
from typing import Any

from quorate.errors import UsageError
from quorate.service.client.fencing.tokens import (
    Fenceable,
    require_token,
    stale_token_error,
    storage_name,
)

TABLE = "quorate_fence"
MYSQL_IN_TRANSACTION = 1
"""The flag in PyMySQL's `server_status` that says that a transaction is open."""
COLUMNS = "name VARCHAR(250) PRIMARY KEY, token BIGINT NOT NULL, uses BIGINT NOT NULL"


def create_fence(connection: Any) -> None:
    """Create the table that `fence` needs, unless it exists. Commit afterwards.

    Args:
        connection: A DB-API connection or cursor, a `Connection` or `Session` of SQLAlchemy, or
            `django.db.connection`.

    Raises:
        TypeError: If the connection is asynchronous.

    Example:
        >>> import sqlite3, quorate
        >>> database = sqlite3.connect("shop.db")
        >>> with database:
        ...     quorate.create_fence(database)
        >>> database.close()
    """
    _execute(connection, f"CREATE TABLE IF NOT EXISTS {TABLE} ({COLUMNS})")


def fence(connection: Any, lock: Fenceable) -> None:
    """Make a database refuse this transaction if a later holder of the lock has been there.

    Call it first in each transaction, even before reads; otherwise what was read may be out of
    date. The database needs the table that `create_fence` creates.

    Each transaction changes a row for its lock, so holders of the same lock wait for each other. If
    one hangs, the next one waits until the database ends the transaction, as PostgreSQL does after
    `idle_in_transaction_session_timeout`. If the first two holders of a lock come at the same time,
    one gets an IntegrityError from its driver, and must repeat its transaction.

    Args:
        connection: A DB-API connection or cursor, such as one of sqlite3, psycopg or PyMySQL, a
            `Connection` or `Session` of SQLAlchemy, or `django.db.connection`. With SQLAlchemy's
            asyncio classes, write `await session.run_sync(fence, lock)`.
        lock: An `AsyncLock`, `Lock` or `JobRun`.

    Raises:
        Fenced: If a later holder has been there, or the lock has been released. Roll back.
        UsageError: If the connection is not in a transaction.
        TypeError: If the connection is asynchronous.

    Example:
        >>> import sqlite3, quorate
        >>> database = sqlite3.connect("shop.db")
        >>> quorate.create_fence(database)
        >>> with client.lock("invoices") as lock, database:
        ...     quorate.fence(database, lock)
        ...     cursor = database.execute("CREATE TABLE invoices (number INTEGER)")
        >>> database.close()
    """
    require_token(lock)
    name = storage_name(lock.name)
    token = int(lock.token)
    # `uses` changes each time, because MySQL does not count a row whose values stay the same.
    changed = _execute(
        connection,
        f"UPDATE {TABLE} SET token = {token}, uses = uses + 1 "
        f"WHERE name = '{name}' AND token <= {token}",
    )
    if not _in_transaction(connection):
        raise UsageError("fence protects the current transaction, but there is none: begin one")
    if changed.rowcount == 1:
        return
    latest = _execute(connection, f"SELECT token FROM {TABLE} WHERE name = '{name}'").fetchone()
    if latest is not None:
        raise stale_token_error(lock, *(latest.values() if isinstance(latest, dict) else latest))
    _execute(connection, f"INSERT INTO {TABLE} (name, token, uses) VALUES ('{name}', {token}, 1)")


def _is_sqlalchemy(connection: Any) -> bool:
    return any(kind.__module__.startswith("sqlalchemy.") for kind in type(connection).__mro__)


def _execute(connection: Any, statement: str) -> Any:
    """Execute a statement, and return the object that has its result."""
    if _is_sqlalchemy(connection):
        from sqlalchemy import text

        return _not_awaitable(connection.execute(text(statement)))
    target = connection if hasattr(connection, "execute") else connection.cursor()
    result = _not_awaitable(target.execute(statement))  # the cursor, nothing, or the number of rows
    return result if hasattr(result, "rowcount") else target


def _not_awaitable(result: Any) -> Any:
    """The result of a statement. Raises TypeError if it is awaitable, and so not executed yet."""
    if inspect.isawaitable(result):
        if hasattr(result, "close"):
            result.close()  # otherwise Python would warn that it was never awaited
        raise TypeError(
            "a fence needs a blocking connection; with an asynchronous one of SQLAlchemy, use "
            "`await connection.run_sync(fence, lock)`"
        )
    return result


def _in_transaction(connection: Any) -> bool:
    """Whether a transaction is open after a statement; True if the driver does not say."""
    if hasattr(connection, "in_atomic_block"):  # Django, which knows even if its driver does not
        return not connection.get_autocommit()
    if _is_sqlalchemy(connection):
        if hasattr(connection, "get_bind"):  # a Session
            connection = connection.connection()
        driver = connection.connection.driver_connection
    else:
        driver = getattr(connection, "connection", connection)  # in case this is a cursor
    return _driver_in_transaction(driver)


def _driver_in_transaction(driver: Any) -> bool:
    if hasattr(driver, "in_transaction"):  # sqlite3
        return bool(driver.in_transaction)
    if hasattr(getattr(driver, "info", None), "transaction_status"):  # psycopg; 0 means idle
        return bool(driver.info.transaction_status)
    if hasattr(driver, "is_in_transaction"):  # asyncpg, below SQLAlchemy
        return bool(driver.is_in_transaction())
    if hasattr(driver, "server_status"):  # PyMySQL
        return bool(driver.server_status & MYSQL_IN_TRANSACTION)
    return True
