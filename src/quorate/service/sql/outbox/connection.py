"""The connection that a relay opens for itself, and the transactions on it."""

from __future__ import annotations

import contextlib
import inspect
import math
from collections.abc import AsyncIterator, Callable
from functools import partial
from typing import Any

from quorate.errors import UsageError
from quorate.service.sql.connection import Dialect, adapt, resolve

Connect = Callable[[], Any]


def connect_function(database: Any) -> Connect:
    """A function that connects to an engine's or a Django alias's database. Raises TypeError."""
    if isinstance(database, str) and "://" not in database:
        return partial(_connect_to_alias, database)
    if hasattr(database, "raw_connection"):
        return database.connect  # type: ignore[no-any-return]
    is_in_use = hasattr(database, "cursor") or hasattr(database, "begin")
    if callable(database) and not is_in_use:
        return database  # type: ignore[no-any-return]
    raise TypeError(
        "a relay opens its own connection: pass an engine of SQLAlchemy, the alias of a Django "
        f"database, or a function that connects, not this {type(database).__name__}"
    )


def _connect_to_alias(alias: str) -> Any:
    from django.db import connections

    connection = connections.create_connection(alias)  # not the one that the user's code gets
    connection.set_autocommit(False)
    return connection


class RelayConnection:
    """A connection of any driver. After an error it must be closed, which also rolls back.

    Attributes:
        raw: The driver's connection.
        sql: Runs statements on it.
    """

    def __init__(self, raw: Any, idle_s: float) -> None:
        self.raw = raw
        self.sql = adapt(raw)
        self._idle_s = math.ceil(min(idle_s, 3600))
        self._begins_by_itself = False

    @classmethod
    @contextlib.asynccontextmanager
    async def open(
        cls, connect: Connect, *, is_async: bool, idle_s: float
    ) -> AsyncIterator[RelayConnection]:
        """Connect for the duration of a block. `idle_s` limits pauses within a transaction."""
        raw = connect()
        if inspect.isawaitable(raw) != is_async:
            raise UsageError(
                "a relay's function and its database must be both blocking or both asynchronous"
            )
        connection = cls(await resolve(raw), idle_s)
        try:
            await connection._learn_how_to_begin()
            yield connection
        finally:
            await connection._close()

    @contextlib.asynccontextmanager
    async def transaction(self) -> AsyncIterator[None]:
        """Commit at the end of the block, unless it raises."""
        if not self._begins_by_itself:
            await self.sql.execute("BEGIN")
        yield
        if self._begins_by_itself:
            await resolve(self.raw.commit())
        else:
            await self.sql.execute("COMMIT")

    async def limit_idle_time(self) -> None:
        """Have the database end this transaction if we hang: it would block the next relay."""
        if self.sql.dialect is Dialect.POSTGRESQL:
            setting = f"LOCAL idle_in_transaction_session_timeout = '{self._idle_s}s'"
            await self.sql.execute(f"SET {setting}")
        elif self.sql.dialect is Dialect.MYSQL:
            await self.sql.execute(f"SET SESSION idle_transaction_timeout = {self._idle_s}")

    async def _learn_how_to_begin(self) -> None:
        await self.sql.fetch("SELECT 1")
        self._begins_by_itself = await self.sql.in_transaction()

    async def _close(self) -> None:
        with contextlib.suppress(Exception):  # it may be broken already
            if self.sql.dialect is Dialect.MYSQL and hasattr(self.raw, "invalidate"):
                await resolve(self.raw.invalidate())  # keeps our setting out of the user's pool
            await resolve(self.raw.close())
