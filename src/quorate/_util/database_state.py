"""Tells the state of a database connection, mostly from its driver, without sending anything."""

from typing import Any

MYSQL_IN_TRANSACTION = 1
"""The flag in PyMySQL's `server_status` that is set while a transaction is open."""

POSTGRES_IS_WRITABLE = (
    "(current_setting('transaction_read_only') = 'off' "
    "AND set_config('default_transaction_read_only', NULL, true) = 'off')"
)
"""An expression that is false on a standby, and on a server that was made read-only. PgBouncer 1.26
sets each session's default to what it was at the pool's first login, so NULL asks for the server's
own."""


def has_open_transaction(connection: Any) -> bool | None:
    """Return whether a transaction is open on a connection of a driver or of Django.

    Returns None if the driver is unknown.
    """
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
    return None
