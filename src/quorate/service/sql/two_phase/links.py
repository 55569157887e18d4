"""Blocking access to the connection of a driver, wherever a framework keeps it.

The commit is written once, as blocking code, because it has to run within `Session.commit`. Under
`async with` it runs in one of SQLAlchemy's greenlets, which can wait for a coroutine.
"""

from __future__ import annotations

import inspect
from typing import Any

from quorate.service.sql.connection import Row


def packages_of(thing: object) -> set[str]:
    """The packages that define the class of an object, and its base classes."""
    return {kind.__module__.partition(".")[0] for kind in thing.__class__.__mro__}


def wait(result: Any) -> Any:
    """The result of a call that may be blocking or asynchronous."""
    if not inspect.isawaitable(result):
        return result
    from sqlalchemy.util import await_only

    return await_only(result)


class Link:
    """A connection as in PEP 249, or an asynchronous imitation of one."""

    def __init__(self, connection: Any) -> None:
        self._connection = connection

    @property
    def dbapi(self) -> Any:
        """The object with `cursor`, `commit` and `rollback`."""
        return self._connection

    @property
    def driver(self) -> Any:
        """The connection of the driver itself."""
        return self.dbapi

    def run(self, statement: str) -> list[Row]:
        """Run a statement, and return its rows, if any."""
        cursor = wait(self.dbapi.cursor())
        wait(cursor.execute(statement))
        rows = wait(cursor.fetchall()) if cursor.description else []
        wait(cursor.close())
        return [tuple(row.values() if isinstance(row, dict) else row) for row in rows]

    def discard(self) -> None:
        """Close the connection without a rollback, so that no pool hands it out again."""
        wait(self._connection.close())


class SqlAlchemyLink(Link):
    """A `Connection` of SQLAlchemy."""

    @property
    def dbapi(self) -> Any:
        return self._connection.connection.dbapi_connection  # raises if it is back in the pool

    @property
    def driver(self) -> Any:
        return self._connection.connection.driver_connection

    def discard(self) -> None:
        self._connection.invalidate()


class DjangoLink(Link):
    """One of Django's `connections`."""

    @property
    def dbapi(self) -> Any:
        return self._connection.connection
