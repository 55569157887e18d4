"""The inbox: a table in which a receiver records the ids of the messages that it has processed."""

from typing import Any, overload

from quorate.errors import InvalidValue
from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.sql.connection import Asynchronous, Awaited, Blocking, SqlConnection, adapt
from quorate.sql.drivers import Dialect
from quorate.sql.outbox.schema import (
    INBOX,
    create_table,
    now_ms,
    require_transaction,
)
from quorate.store.api.values import Duration, as_str, nonnegative_seconds


@overload
def create_inbox(connection: Blocking) -> None: ...
@overload
def create_inbox(connection: Asynchronous) -> Awaited[None]: ...
@overload
def create_inbox(connection: Any) -> Any: ...
def create_inbox(connection: Any) -> Any:
    """Create the table that `record_once` needs, if it is missing. You must commit afterwards.

    If the table exists, this does nothing, and needs no privilege to create one.

    Args:
        connection: Any connection that `fence` accepts.

    Returns:
        None; or, if the connection is asynchronous, a coroutine that must be awaited.

    Raises:
        InvalidType: If the driver or the database is not supported.
        UsageError: As for `create_fence`, if MySQL or Alembic is too old.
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
    """Record an id as part of the current transaction, and return whether the id is new.

    Make your changes in the same transaction, and only if the result is true. They are then
    committed exactly once, no matter how often a message is delivered or a job is retried. If a
    concurrent transaction has recorded the same id, this call waits for it to end.

    Args:
        connection: Any connection that `fence` accepts, in a transaction. The database needs the
            table that `create_inbox` creates.
        id: An idempotency key, such as `OutboxMessage.id`, or a job's month and customer. If
            several receivers in one database get the same message, each must add its own prefix.

    Returns:
        False if this transaction or a committed one has already recorded the id, and otherwise
        True. If the connection is asynchronous, a coroutine that must be awaited for the result.

    Raises:
        UsageError: If the connection is not in a transaction. Nothing was recorded.
        InvalidType: If `id` is not a string, or the driver is not supported.
        InvalidValue: If `id` is empty.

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
    if not as_str(id, "id"):
        raise InvalidValue("id must not be empty; pass a unique id, such as message.id")
    sql = adapt(connection)
    return sql.run(_record(sql, storage_name(id)))


@overload
def prune_inbox(connection: Blocking, *, older_than: Duration) -> int: ...
@overload
def prune_inbox(connection: Asynchronous, *, older_than: Duration) -> Awaited[int]: ...
@overload
def prune_inbox(connection: Any, *, older_than: Duration) -> Any: ...
def prune_inbox(connection: Any, *, older_than: Duration) -> Any:
    """Delete old ids from the inbox. You must commit afterwards.

    `record_once` treats a deleted id as new.

    Args:
        connection: Any connection that `fence` accepts.
        older_than: Seconds for which an id is kept. This must exceed the longest possible delay of
            a duplicate, which includes the time until someone retries a dead message.

    Returns:
        The number of deleted ids. If the connection is asynchronous, a coroutine that must be
        awaited for the result.

    Raises:
        InvalidType: If the driver or the database is not supported.
    """
    limit = now_ms() - int(nonnegative_seconds(older_than, "older_than") * 1000)
    sql = adapt(connection)
    return sql.run(sql.execute(f"DELETE FROM {INBOX} WHERE received < ?", limit))


async def _record(sql: SqlConnection, name: str) -> bool:
    await require_transaction(sql, INBOX, "record_once")
    insert = f"INSERT INTO {INBOX} (name, received) VALUES (?, ?)"
    if sql.dialect is Dialect.MYSQL:
        # For a duplicate, MySQL reports 2 affected rows if the row changes. If it did not change,
        # the count would be 0 or 1 depending on the connection's flags. INSERT IGNORE would warn.
        insert += " ON DUPLICATE KEY UPDATE received = received + 1"
    else:
        insert += " ON CONFLICT DO NOTHING"
    return await sql.execute(insert, name, now_ms()) == 1
