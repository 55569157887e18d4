"""The tables of the outbox and the inbox, and helpers for the code that writes to them."""

from __future__ import annotations

import time

from quorate.errors import UsageError
from quorate.service.sql.connection import SqlConnection
from quorate.service.sql.drivers import Dialect

MESSAGES = "quorate_outbox"
KEYS = "quorate_outbox_key"
INBOX = "quorate_inbox"

_SERIAL = {
    Dialect.POSTGRESQL: "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY",
    Dialect.MYSQL: "BIGINT AUTO_INCREMENT PRIMARY KEY",
    Dialect.SQLITE: "INTEGER PRIMARY KEY AUTOINCREMENT",
}
# Names are stored as `storage_name` encodes them, so that no collation treats two as equal. Times
# are Unix times in milliseconds. The UNIQUE constraint serves as an index, and is written that way
# because all dialects share its syntax.
_COLUMNS = {
    MESSAGES: """
        number {serial},
        id VARCHAR(36) NOT NULL UNIQUE,
        outbox VARCHAR(250) NOT NULL,
        key_name VARCHAR(250),
        message_key {text},
        payload {text} NOT NULL,
        created BIGINT NOT NULL,
        due BIGINT NOT NULL DEFAULT 0,
        failures INTEGER NOT NULL DEFAULT 0,
        error {text},
        UNIQUE (outbox, due, number)
    """,
    KEYS: "name VARCHAR(250) PRIMARY KEY, used BIGINT NOT NULL",
    INBOX: "name VARCHAR(250) PRIMARY KEY, received BIGINT NOT NULL",
}


async def create_table(sql: SqlConnection, table: str) -> None:
    """Create one of the tables, unless it exists."""
    text = "LONGTEXT" if sql.dialect is Dialect.MYSQL else "TEXT"
    columns = _COLUMNS[table].format(serial=_SERIAL[sql.dialect], text=text)
    await sql.create_table(table, f"CREATE TABLE IF NOT EXISTS {table} ({columns})")


async def require_transaction(sql: SqlConnection, table: str, call: str) -> None:
    """Raise UsageError if a write to `table` would be committed on its own, as in autocommit mode.

    The message or id would then stay even if the caller's other changes were never committed.
    """
    if await sql.in_transaction():
        return
    await sql.execute(f"DELETE FROM {table} WHERE 0 = 1")  # many drivers begin at the first write
    if not await sql.in_transaction():
        raise UsageError(f"{call}() must be called inside a transaction; begin one first")


def now_ms() -> int:
    """Return the current Unix time in milliseconds, as the tables store it."""
    return int(time.time() * 1000)
