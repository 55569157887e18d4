"""The rows of one outbox, and the statements that read and change them.

The relay deletes each message after delivery, and always queries for the oldest remaining rows. It
does not remember a position, because rows are numbered when inserted, not when committed. If sender
A inserts row 7, sender B inserts row 8 and commits, and A commits a second later, then a relay that
had moved its position past 8 would never deliver 7.
"""

from __future__ import annotations

import uuid
from datetime import UTC, datetime
from typing import Any, NamedTuple

from quorate._util.decoding import decode_json
from quorate.service.client.fencing.tokens import storage_name
from quorate.service.sql.connection import Row, SqlConnection
from quorate.service.sql.drivers import Dialect
from quorate.service.sql.outbox.schema import KEYS, MESSAGES, now_ms, require_transaction
from quorate.service.sql.status import OutboxStatus

NEVER = 2**62
"""The due time of a dead message: one that has used up its delivery attempts."""

_SELECT = f"SELECT id, message_key, payload, created, failures, error FROM {MESSAGES}"


class OutboxMessage(NamedTuple):
    """A message from an outbox.

    Attributes:
        id: A unique id that is the same in every delivery, for use as an idempotency key.
        key: The ordering key that was passed to `send`, or None.
        payload: The value that was sent, decoded from JSON.
        created: When the message was sent, by the sender's clock.
        failures: How many deliveries have raised an exception since it was sent or requeued.
        error: A description of the most recent such exception, or None.
        outbox: The name of the outbox.
    """

    id: str
    key: str | None
    payload: Any
    created: datetime
    failures: int
    error: str | None
    outbox: str


class MessageTable:
    """The messages of one outbox. Each method works within the caller's transaction."""

    def __init__(self, sql: SqlConnection, name: str) -> None:
        self._sql = sql
        self._name = name
        self._outbox = storage_name(name)

    # For senders.

    async def insert(self, payload: str, key: str | None) -> str:
        """Add a message, and return its id."""
        await require_transaction(self._sql, MESSAGES, "send")
        key_name = None
        if key is not None:
            key_name = storage_name(f"{self._outbox}/{key}")
            await self._lock_key(key_name)
        id = str(uuid.uuid4())
        await self._sql.execute(
            f"INSERT INTO {MESSAGES} (id, outbox, key_name, message_key, payload, created) "
            "VALUES (?, ?, ?, ?, ?, ?)",
            *(id, self._outbox, key_name, key, payload, now_ms()),
        )
        return id

    async def _lock_key(self, key_name: str) -> None:
        """Make other senders with this key wait until the current transaction ends."""
        # Without the lock, A could insert message 7, and B could insert message 8 with the same key
        # and commit first. The relay might see only 8 and deliver it first, or see both and deliver
        # 7 first, against the order of the commits. With the lock, numbers follow commit order, and
        # a reader that sees one message of a key sees all earlier ones.
        is_mysql = self._sql.dialect is Dialect.MYSQL
        otherwise = "ON DUPLICATE KEY UPDATE" if is_mysql else "ON CONFLICT (name) DO UPDATE SET"
        upsert = f"INSERT INTO {KEYS} (name, used) VALUES (?, ?) {otherwise} used = ?"
        now = now_ms()
        await self._sql.execute(upsert, key_name, now, now)

    # For the relay.

    async def due(self, limit: int) -> list[OutboxMessage]:
        """Return the oldest messages that can be delivered now, in order."""
        now = now_ms()
        rows = await self._sql.fetch(
            f"{_SELECT} WHERE outbox = ? AND due <= ? AND {self._key_is_free()} "
            f"ORDER BY number LIMIT {limit}",
            *(self._outbox, now, self._outbox, now),
        )
        return [_message(row, self._name) for row in rows]

    def _key_is_free(self) -> str:
        """Return the SQL condition that no message with the same key awaits a retry or is dead."""
        held = f"SELECT key_name FROM {MESSAGES} WHERE outbox = ? AND due > ?"
        return f"(key_name IS NULL OR key_name NOT IN ({held} AND key_name IS NOT NULL))"

    async def delete(self, id: str) -> None:
        """Remove a message that has been delivered."""
        # One row per statement. For a list of ids, InnoDB might scan the table, and would then wait
        # for the uncommitted rows of slow senders.
        await self._sql.execute(f"DELETE FROM {MESSAGES} WHERE id = ?", id)

    async def postpone(self, id: str, error: str, due: int) -> None:
        """Count a failure, and set the time of the next attempt."""
        update = f"UPDATE {MESSAGES} SET failures = failures + 1, error = ?, due = ? WHERE id = ?"
        await self._sql.execute(update, error, due, id)

    # For operators.

    async def status(self) -> OutboxStatus:
        """Count the messages."""
        [(total, backlog, oldest)] = await self._sql.fetch(
            f"SELECT count(*) AS total, count(CASE WHEN due < {NEVER} THEN 1 END), "
            f"min(CASE WHEN due < {NEVER} THEN created END) FROM {MESSAGES} WHERE outbox = ?",
            self._outbox,
        )
        return OutboxStatus(self._name, backlog, oldest and oldest / 1000, total - backlog)

    async def dead(self, limit: int) -> list[OutboxMessage]:
        """Return the oldest messages that have used up their delivery attempts."""
        query = f"{_SELECT} WHERE outbox = ? AND due = {NEVER} ORDER BY number LIMIT ?"
        return [
            _message(row, self._name) for row in await self._sql.fetch(query, self._outbox, limit)
        ]

    async def requeue(self, id: str) -> bool:
        """Make a dead message due. Return whether there was one."""
        return await self._change_dead(f"UPDATE {MESSAGES} SET due = 0, failures = 0", id)

    async def discard(self, id: str) -> bool:
        """Delete a dead message. Return whether there was one."""
        return await self._change_dead(f"DELETE FROM {MESSAGES}", id)

    async def _change_dead(self, change: str, id: str) -> bool:
        statement = f"{change} WHERE id = ? AND outbox = ? AND due = {NEVER}"
        return await self._sql.execute(statement, id, self._outbox) == 1


def _message(row: Row, outbox: str) -> OutboxMessage:
    id, key, payload, created, failures, error = row
    sent = datetime.fromtimestamp(created / 1000, UTC)
    return OutboxMessage(id, key, decode_json(payload, Any), sent, failures, error, outbox)
