"""The connection that a relay opens for itself, and the relay's transactions on it."""

import contextlib
import inspect
import math
from collections.abc import AsyncIterator
from typing import Any

from quorate.errors import UsageError
from quorate.sql.connection import adapt, resolve
from quorate.sql.drivers import Dialect
from quorate.sql.sources import Connect


class RelayConnection:
    """A connection of any driver. After an error it must be closed, which also rolls back.

    Attributes:
        raw: The connection as the driver or framework returned it.
        sql: Executes statements on that connection.
    """

    def __init__(self, raw: Any, idle_s: float) -> None:
        self.raw = raw
        self.sql = adapt(raw)
        self._idle_s = math.ceil(min(idle_s, 3600))
        self._begins_implicitly = False
        self._idle_variable: str | None = None  # in MySQL and MariaDB
        self._is_idle_limited = False

    @classmethod
    @contextlib.asynccontextmanager
    async def open(
        cls, connect: Connect, *, is_async: bool, idle_s: float
    ) -> AsyncIterator[RelayConnection]:
        """Connect for the duration of a block. `idle_s` is the timeout for `limit_idle_time`."""
        raw = connect()
        if inspect.isawaitable(raw) != is_async:
            raise UsageError(
                "a relay's handler and its database must both be blocking, or both be asynchronous"
            )
        connection = cls(await resolve(raw), idle_s)
        try:
            await connection._examine()
            yield connection
        finally:
            await connection._close()

    @contextlib.asynccontextmanager
    async def transaction(self) -> AsyncIterator[None]:
        """Run a block in a transaction, and commit unless the block raises."""
        if not self._begins_implicitly:
            await self.sql.execute("BEGIN")
        yield
        if self._begins_implicitly:
            await resolve(self.raw.commit())
        else:
            await self.sql.execute("COMMIT")
        if self._is_idle_limited:
            # MySQL's timeout also applies between transactions. If it stayed, a handler that takes
            # longer would lose the connection before its success is recorded, at every delivery.
            self._is_idle_limited = False
            await self.sql.execute(f"SET SESSION {self._idle_variable} = DEFAULT")

    async def limit_idle_time(self) -> None:
        """Tell the database server to roll this transaction back if it stays idle too long."""
        # The transaction is about to lock the fence's row. If this process were then paused, its
        # lease would expire and another relay would take over, but that relay would wait for the
        # row for as long as this process stayed paused.
        if self.sql.dialect is Dialect.POSTGRESQL:
            setting = f"LOCAL idle_in_transaction_session_timeout = '{self._idle_s}s'"
            await self.sql.execute(f"SET {setting}")
        elif self._idle_variable:
            self._is_idle_limited = True
            await self.sql.execute(f"SET SESSION {self._idle_variable} = {self._idle_s}")

    async def _examine(self) -> None:
        if self.sql.dialect is Dialect.MYSQL:
            self._idle_variable = (await self.sql.mysql_version()).idle_timeout
        await self.sql.fetch("SELECT 1")
        self._begins_implicitly = await self.sql.in_transaction()

    async def _close(self) -> None:
        with contextlib.suppress(Exception):  # the connection may be broken or closed already
            # SQLAlchemy's `close` alone would leave the connection open in a pool, in MySQL perhaps
            # with the idle timeout still set.
            await resolve(self.sql.discard())
            await resolve(self.raw.close())
