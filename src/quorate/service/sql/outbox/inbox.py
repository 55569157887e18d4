"""The receiving side: a table of the ids that have had their effect."""

from __future__ import annotations

from typing import Any, overload

from quorate.service.api.values import Duration, seconds
from quorate.service.client.fencing.tokens import storage_name
from quorate.service.sql.connection import (
    Asynchronous,
    Awaited,
    Blocking,
    Dialect,
    SqlConnection,
    adapt,
)
from quorate.service.sql.outbox.schema import (
    INBOX,
    create_table,
    now_ms,
    require_transaction,
)


@overload
def create_inbox(connection: Blocking) -> None: ...
@overload
def create_inbox(connection: Asynchronous) -> Awaited[None]: ...
@overload
def create_inbox(connection: Any) -> Any: ...
def create_inbox(connection: Any) -> Any:
    """Create the table that `record_once` needs, unless it exists. Commit afterwards.

    Args:
        connection: Any connection that `fence` accepts.

    Returns:
        None; or, if the connection is asynchronous, a coroutine that must be awaited.

    Raises:
        TypeError: If the driver or the database is not supported.
    """
    sql = adapt(connection)
    return sql.run(create_table(sql, INBOX))


@overload
def record_once(connection: Blocking, id: str) -> bool: ...
@overload
def record_once(connection: Asynchronous, id: str) -> Awaited[bool]: ...
@overload
def record_once(connection: Any, id: str) -> Any: ...
def record_once(connection: Any, id: str) -> Any:
    """Record an id in this transaction, and tell whether it is new.

    Make your changes in the same transaction, and only if it is. Then they are committed once,
    however often a message is delivered or a job is retried. If another transaction is working on
    the same id, the call waits for it to end.

    Args:
        connection: Any connection that `fence` accepts, in a transaction. The database needs the
            table that `create_inbox` creates.
        id: An idempotency key, such as `OutboxMessage.id` or `JobRun.id`. If several receivers in
            one database get the same message, each needs a prefix of its own.

    Returns:
        False if a committed transaction, or this one, has recorded the id before; otherwise True.
        If the connection is asynchronous, a coroutine that must be awaited for that.

    Raises:
        UsageError: If the connection is not in a transaction. Nothing was recorded.
        TypeError: If `id` is not text or is empty, or the driver is not supported.

    Example:
        >>> import sqlite3, quorate.sql
        >>> database = sqlite3.connect("ledger.db")
        >>> quorate.sql.create_inbox(database)
        >>> for attempt in range(2):
        ...     with database:
        ...         if quorate.sql.record_once(database, "interest/2026-05-01T03:00Z"):
        ...             print("paying interest")
        paying interest
        >>> database.close()
    """
    if not isinstance(id, str) or not id:
        raise TypeError(f"an id is text that is not empty, such as message.id, not {id!r}")
    sql = adapt(connection)
    return sql.run(_record(sql, storage_name(id)))


@overload
def prune_inbox(connection: Blocking, *, older_than: Duration) -> int: ...
@overload
def prune_inbox(connection: Asynchronous, *, older_than: Duration) -> Awaited[int]: ...
@overload
def prune_inbox(connection: Any, *, older_than: Duration) -> Any: ...
def prune_inbox(connection: Any, *, older_than: Duration) -> Any:
    """Forget old ids, so that `record_once` takes them for new. Commit afterwards.

    Args:
        connection: Any connection that `fence` accepts.
        older_than: Seconds for which an id is kept. Choose more than a repetition can be late,
            which includes the time until somebody requeues a dead message.

    Returns:
        The number of ids that were forgotten; or, if the connection is asynchronous, a coroutine
        that must be awaited for that.

    Raises:
        TypeError: If the driver or the database is not supported.
    """
    limit = now_ms() - int(seconds(older_than) * 1000)
    sql = adapt(connection)
    return sql.run(sql.execute(f"DELETE FROM {INBOX} WHERE received < ?", limit))


async def _record(sql: SqlConnection, name: str) -> bool:
    await require_transaction(sql, INBOX, "record_once")
    insert = f"INSERT INTO {INBOX} (name, received) VALUES (?, ?)"
    if sql.dialect is Dialect.MYSQL:
        # A changed row counts as 2, whatever the connection's flags. IGNORE would cause a warning.
        insert += " ON DUPLICATE KEY UPDATE received = received + 1"
    else:
        insert += " ON CONFLICT DO NOTHING"
    return await sql.execute(insert, name, now_ms()) == 1
