"""The log of a store in PostgreSQL's tables: the statements behind `table.LogTable`.

Values are written into the statements, which is safe because they are numbers, hexadecimal digits,
and names that `PostgresUrl` or `notifications` restrict to letters, digits and `_.-`.
"""

from __future__ import annotations

import functools
import logging
import secrets
import struct
from collections.abc import Callable, Collection

import msgspec

from quorate.service.api.errors import PermissionDenied, RequestFailed, StoreFull
from quorate.service.client.postgres import schema
from quorate.service.client.postgres.connection import (
    PostgresConnection,
    StatementFailed,
    connect,
    read_only_server,
)
from quorate.service.client.postgres.entries import FORMAT
from quorate.service.client.postgres.notifications import POLL_MAX_S
from quorate.service.client.postgres.table import (
    Append,
    AppendFailed,
    Head,
    HeadBusy,
    LogRow,
    LogTable,
    SnapshotId,
    StoreMissing,
    Tail,
)
from quorate.service.postgres_url import PostgresUrl

log = logging.getLogger("quorate")

# The database's default may be a stricter level. Concurrent appends would then fail with
# serialization errors, and a reader that had waited for `quorate_reclaim` would see empty tables.
_BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED"
# A statement takes its snapshot before the function that it calls has locked any table. If a read
# began while `quorate_reclaim` was rewriting the tables, it would wait, and then see none of the
# new rows: the store would seem to be missing. So the waiting is done by an earlier statement.
_BEGIN_READ = f"{_BEGIN};LOCK quorate_head IN ACCESS SHARE MODE"
_ROW_HEADER = struct.Struct(">qqi")
_decode_tail = msgspec.json.Decoder(tuple[Head, str]).decode

_INSUFFICIENT_PRIVILEGE = "42501"
_NO_SCHEMA = "3F000"
_READ_ONLY = "25006"
_DISK_FULL = "53100"
_LOCK_TIMEOUT = "55P03"
_UNDEFINED = "42P01", "42883"
_FROM_EXECUTION = _INSUFFICIENT_PRIVILEGE, _READ_ONLY, _DISK_FULL, _LOCK_TIMEOUT, *_UNDEFINED
"""Errors that come from the server, in order with the results. A pooler's own error may replace
results that the server has produced, so it proves nothing about what was committed."""


class SqlTable(LogTable):
    """A `LogTable` on one connection.

    Attributes:
        connection: The connection.
    """

    def __init__(self, connection: PostgresConnection, store: str) -> None:
        self.connection = connection
        self.can_listen = False
        self.on_notification: Callable[[str, int], None] = lambda *_: None
        self.on_lost: Callable[[], None] = lambda: None
        self._name = store
        self._store = f"'{store}'"
        self._channels = frozenset[str]()
        connection.on_lost = lambda: self.on_lost()
        connection.on_notification = self._on_notification

    async def exchange(
        self, after: int | None, append: Append | None = None, listen: frozenset[str] | None = None
    ) -> Tail:
        former_channels = self._channels
        statements = self._subscribe(listen)
        if append is not None:
            statements.append(self._append_sql(append))
        # The read follows the commit. In the same transaction, a long result would have to be sent
        # while the head is locked, and a client that had stopped reading would block all others.
        if statements:
            statements = [_BEGIN, *statements, "COMMIT"]
        read = f"SELECT quorate_read({self._store}, {_number(after)})"
        try:
            request = ";".join((*statements, _BEGIN_READ, read, "COMMIT"))
            results = await self.connection.execute(request)
        except StatementFailed as error:
            # AppendFailed lets the caller report that the write did not happen, or send it again.
            # If the commit or the read after it fails, the entry may be in the log nevertheless,
            # and the same is true of any error that a pooler has made up.
            is_before_commit = error.completed < len(statements) - 1
            if append is not None and is_before_commit and error.sqlstate in _FROM_EXECUTION:
                if error.sqlstate != _LOCK_TIMEOUT:
                    raise AppendFailed(self._explain(error)) from None
                await self.connection.execute("ROLLBACK")  # this also undoes LISTEN and UNLISTEN
                self._channels = former_channels
                raise HeadBusy(error) from None
            raise self._explain(error) from None
        appended = 0 if append is None else int(results[len(statements) - 2].get_value(0, 0) or 0)
        if (found := results[-2].get_value(0, 0)) is None:
            return Tail(None, [])
        head, packed = _decode_tail(found)
        return Tail(head, _unpack_rows(bytes.fromhex(packed)), appended)

    async def notify(self, channels: Collection[str], slot: int) -> None:
        await self._call(";".join(f"NOTIFY {self._quoted(each)}, '{slot}'" for each in channels))

    async def clock_ms(self) -> int:
        return int(await self._call("SELECT quorate_clock()") or 0)

    async def write_part(self, snapshot: SnapshotId, part: int, data: bytes) -> None:
        values = f"{self._store}, {snapshot.slot}, {snapshot.writer}, {part}, {_bytes(data)}"
        await self._call(f"INSERT INTO quorate_snapshot VALUES ({values})")

    async def read_part(self, snapshot: SnapshotId, part: int) -> bytes | None:
        found = await self._call(
            "SELECT encode(data, 'hex') FROM quorate_snapshot WHERE (store, slot, writer, part) = "
            f"({self._store}, {snapshot.slot}, {snapshot.writer}, {part})"
        )
        return None if found is None else bytes.fromhex(found)

    async def create(self, writer: int, parts: int, epoch: int, now_ms: int, grace_ms: int) -> bool:
        values = f"{self._store}, {FORMAT}, {grace_ms}, {epoch}, {now_ms}, {writer}, {parts}"
        return await self._call(f"SELECT quorate_create({values})") == "t"

    async def publish(self, snapshot: SnapshotId, parts: int, chain: int) -> None:
        values = f"{self._store}, {snapshot.slot}, {chain}, {snapshot.writer}, {parts}"
        if await self._call(f"SELECT quorate_publish({values})") == "t":
            await self._call("SELECT quorate_reclaim()")

    def close(self) -> None:
        self.connection.close()

    async def check_tables(self, *, may_create: bool) -> None:
        """Create the tables if that is allowed. Raises RequestFailed unless they are usable."""
        tables, keys, privileges = await self._count_objects()
        if not tables and may_create:
            await self._create_tables()
            tables, keys, privileges = await self._count_objects()
        # pg_restore creates the primary keys after it has loaded all rows. Before that, a store
        # would appear to be missing, and creating it would make the restore fail.
        if keys < len(schema.TABLES):
            raise self._tables_missing()
        if privileges < len(schema.TABLES) * len(schema.PRIVILEGES):
            user = self.connection.user
            raise self._denied(f"role {user} lacks privileges on Quorate's tables")

    async def probe_notifications(self) -> None:
        """Set `can_listen`, and log once if notifications do not work."""
        # Behind a pooler, LISTEN succeeds, but in a session that other clients use next. Even a
        # test notification may arrive, if the pooler happens to choose the same session for it.
        if not self.connection.is_pooled:
            channel = f"quorate_probe_{secrets.token_hex(8)}"
            heard: list[str] = []
            self.connection.on_notification = lambda name, _: heard.append(name)
            try:
                await self.connection.execute(f"LISTEN {channel}; NOTIFY {channel}")
                await self.connection.execute(f"UNLISTEN {channel}")
            except StatementFailed:
                heard.clear()
            self.connection.on_notification = self._on_notification
            self.can_listen = channel in heard
        if not self.can_listen:
            _warn_about_polling(self.connection.endpoint)

    def _subscribe(self, channels: frozenset[str] | None) -> list[str]:
        """The statements after which the session listens to exactly these channels."""
        if channels is None or channels is self._channels or not self.can_listen:
            return []
        before, self._channels = self._channels, channels
        return [
            *(f"UNLISTEN {self._quoted(each)}" for each in before - channels),
            *(f"LISTEN {self._quoted(each)}" for each in channels - before),
        ]

    def _channel(self, channel: str) -> str:
        """Channels belong to the database, and their names have at most 63 bytes."""
        return f"quorate.{self._name[:40]}.{channel}"

    def _quoted(self, channel: str) -> str:
        return f'"{self._channel(channel)}"'

    def _on_notification(self, channel: str, payload: str) -> None:
        if payload.isdecimal():
            self.on_notification(channel.rpartition(".")[2], int(payload))

    def _append_sql(self, append: Append) -> str:
        conditions = append.new_epoch, append.only_after, append.deadline_ms, append.now_max_ms
        channels = ",".join(map(self._channel, append.channels))
        return (
            f"SELECT quorate_append({self._store}, {FORMAT}, {append.epoch}, "
            f"{_bytes(append.entry)}, {', '.join(map(_number, conditions))}, '{{{channels}}}')"
        )

    async def _call(self, sql: str) -> str | None:
        """Execute a statement in a transaction of its own, and return its first value, if any."""
        try:
            rows = await self.connection.query(f"{_BEGIN}; {sql}; COMMIT")
        except StatementFailed as error:
            raise self._explain(error) from None
        return rows[0][0] if rows else None

    async def _count_objects(self) -> tuple[int, int, int]:
        """How many of the tables, of their primary keys, and of the needed privileges exist."""
        found = await self._call(
            "SELECT concat_ws(' ', count(DISTINCT to_regclass(name)), "
            "count(DISTINCT to_regclass(name || '_pkey')), "
            "count(*) FILTER (WHERE has_table_privilege(to_regclass(name), privilege))) "
            f"FROM unnest(ARRAY{list(schema.TABLES)}) name, "
            f"unnest(ARRAY{list(schema.PRIVILEGES)}) privilege"
        )
        tables, keys, privileges = map(int, (found or "").split())
        return tables, keys, privileges

    async def _create_tables(self) -> None:
        # IF NOT EXISTS does not see a table that another transaction is creating.
        lock = "SELECT pg_advisory_xact_lock(hashtext('quorate_head'))"
        try:
            await self.connection.execute(f"{_BEGIN}; {lock}; {schema.SCHEMA_SQL} COMMIT")
        except StatementFailed as error:
            await self.connection.execute("ROLLBACK")
            if (await self._count_objects())[0]:  # another role was faster
                return
            if error.sqlstate not in (_INSUFFICIENT_PRIVILEGE, _NO_SCHEMA):
                raise self._explain(error) from None
            raise PermissionDenied(
                f"cannot create Quorate's tables as role {self.connection.user}: {error}; run the "
                "SQL that `quorate schema` prints as a role that may create tables, or in Django "
                "`manage.py migrate`"
            ) from None
        log.info("created Quorate's tables in PostgreSQL at %s", self.connection.endpoint)

    def _explain(self, error: StatementFailed) -> RequestFailed:
        if error.sqlstate == _READ_ONLY:
            return read_only_server(self.connection.endpoint)
        if error.sqlstate == _INSUFFICIENT_PRIVILEGE:
            return self._denied(str(error))
        if error.sqlstate == _DISK_FULL:
            return StoreFull(f"{error}; free space on the database's disk")
        return self._tables_missing() if error.sqlstate in _UNDEFINED else error

    def _denied(self, cause: str) -> PermissionDenied:
        grant = schema.grant_sql(self.connection.user)
        return PermissionDenied(f"{cause}; as the owner of the tables, run: {grant}")

    def _tables_missing(self) -> StoreMissing:
        return StoreMissing(
            f"Quorate's tables in PostgreSQL at {self.connection.endpoint} are missing or "
            "incomplete; wait if a restore is in progress, and otherwise check the name of the "
            "database, or run the SQL that `quorate schema` prints"
        )


async def open_table(url: PostgresUrl, may_create: bool, *, listens: bool = True) -> SqlTable:
    """Connect to the log of the store that a URL names. Raises RequestFailed."""
    table = SqlTable(await connect(url), url.store)
    try:
        await table.check_tables(may_create=may_create)
        if listens:
            await table.probe_notifications()
    except BaseException:
        table.close()
        raise
    return table


@functools.cache
def _warn_about_polling(endpoint: str) -> None:
    log.warning(
        "notifications from PostgreSQL at %s cannot be relied on, probably because of a connection "
        "pooler. Quorate polls instead, so watches and waiters may be up to %g s late; connect "
        "directly to avoid that",
        endpoint,
        POLL_MAX_S,
    )


def _unpack_rows(packed: bytes) -> list[LogRow]:
    rows = []
    end = 0
    while end < len(packed):
        chain, now_ms, size = _ROW_HEADER.unpack_from(packed, end)
        end += _ROW_HEADER.size + size
        rows.append(LogRow(chain, now_ms, packed[end - size : end]))
    return rows


def _number(value: int | None) -> str:
    return "NULL" if value is None else str(value)


def _bytes(data: bytes) -> str:
    return f"decode('{data.hex()}', 'hex')"
