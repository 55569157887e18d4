"""The fence: lets a database refuse late writes by a former holder of a lock.

A holder that was paused does not know that its lease has run out, and no lock service can stop it.
The database can: each transaction first announces the token of its holder, and is refused if a
later holder has been there. Call `fence` before the first read, too; otherwise, the data read may
be out of date. So the body of a lock begins with a transaction, and the transaction with `fence`.
Source: Burrows, The Chubby Lock Service, OSDI 2006, section 2.4 (sequencers).
"""

from __future__ import annotations

import hashlib
import inspect
import re
from typing import Any, Protocol
from urllib.parse import quote

from quorate.errors import UsageError
from quorate.service.api.errors import Fenced

TABLE = "quorate_fence"
HEADER = "Fencing-Token"
MYSQL_IN_TRANSACTION = 1
"""The flag in PyMySQL's `server_status` that says that a transaction is open."""
COLUMNS = "name VARCHAR(250) PRIMARY KEY, token BIGINT NOT NULL, uses BIGINT NOT NULL"


class Holds(Protocol):
    """A lock: its name and its token."""

    @property
    def name(self) -> str:
        """The same for all holders."""

    @property
    def token(self) -> int:
        """Greater than the token of any earlier holder."""


def create_fence(connection: Any) -> None:
    """Create the table for `fence` unless it exists, for example in a migration. `connection` is as
    in `fence`; commit afterwards."""
    _execute(connection, f"CREATE TABLE IF NOT EXISTS {TABLE} ({COLUMNS})")


def fence(connection: Any, lock: Holds) -> None:
    """Announce `lock` at the start of a transaction. Raises Fenced if a later holder has been
    there, and UsageError outside a transaction.

    `connection` is one of sqlite3, psycopg, or another driver of the Python database API, a cursor,
    a Connection or Session of SQLAlchemy, or `django.db.connection`; with an AsyncSession or
    AsyncConnection, `await session.run_sync(fence, lock)`.

    Each transaction changes a row for its lock, so holders of the same lock wait for each other. If
    one hangs, the next one waits until the database ends the transaction, as PostgreSQL does after
    `idle_in_transaction_session_timeout`. If the first two holders of a lock come at the same time,
    one gets an IntegrityError from its driver, and must repeat its transaction.
    """
    check_held(lock)
    name, token = row_name(lock.name), int(lock.token)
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
        raise older(lock, *(latest.values() if isinstance(latest, dict) else latest))
    _execute(connection, f"INSERT INTO {TABLE} (name, token, uses) VALUES ('{name}', {token}, 1)")


def fence_headers(lock: Holds) -> dict[str, str]:
    """The header that announces a lock to a server: `httpx.post(url, headers=fence_headers(lock))`.
    A server with a FenceMiddleware refuses former holders."""
    check_held(lock)
    return {HEADER: f"{quote(lock.name, safe='')}:{lock.token}"}


def check_held(lock: Holds) -> None:
    """Raise Fenced if a lock has no token."""
    if lock.token <= 0:
        raise Fenced(f"lock {lock.name!r} is not held")


def older(lock: Holds, latest: int) -> Fenced:
    """The error for a former holder."""
    return Fenced(f"lock {lock.name!r}: token {lock.token} is older than {latest}, seen before")


def row_name(name: str) -> str:
    """The name of a lock's row in a database, or of its file. It differs for each lock, even if
    letter case is ignored there, and is safe in any SQL statement."""
    readable = re.sub(r"\W+", "-", name, flags=re.ASCII)[:180]
    return f"{readable}.{hashlib.sha256(name.encode()).hexdigest()}"


def _is_sqlalchemy(connection: Any) -> bool:
    return any(kind.__module__.startswith("sqlalchemy.") for kind in type(connection).__mro__)


def _execute(connection: Any, statement: str) -> Any:
    """Execute a statement, and return the object that has its result."""
    if _is_sqlalchemy(connection):
        from sqlalchemy import text

        return _done(connection.execute(text(statement)))
    target = connection if hasattr(connection, "execute") else connection.cursor()
    result = _done(target.execute(statement))  # the cursor, nothing, or the number of rows
    return result if hasattr(result, "rowcount") else target


def _done(result: Any) -> Any:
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
    in_mysql = getattr(driver, "server_status", MYSQL_IN_TRANSACTION) & MYSQL_IN_TRANSACTION
    in_asyncpg = getattr(driver, "is_in_transaction", lambda: in_mysql)()
    in_psycopg = getattr(getattr(driver, "info", None), "transaction_status", in_asyncpg)  # 0: idle
    return bool(getattr(driver, "in_transaction", in_psycopg))
