"""Every supported way to run a transaction, behind one interface.

Drivers are imported on demand, because a process that uses one should not pay for all.
"""

import asyncio
import contextlib
import sqlite3
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest

from quorate.sql.connection import adapt

Body = Callable[[Any], Coroutine[Any, Any, Any]]
SQLITE_TIMEOUT_S = 120


@dataclass(frozen=True)
class Driver:
    """A way to connect to a kind of database.

    Attributes:
        database: "postgres", "mariadb", "mysql" or "sqlite".
        connect: Takes a URL and whether to begin a transaction, which ends with the context.
    """

    database: str
    connect: Callable[[str, bool], Any]

    def new_database(self, request: pytest.FixtureRequest) -> str:
        """The URL of an empty database."""
        if self.database == "sqlite":
            return f"sqlite:///{request.getfixturevalue('tmp_path')}/database"
        return request.getfixturevalue(self.database).url()

    def run(self, url: str, body: Body, *, begin: bool = True) -> Any:
        """Call `body` with a new connection, and commit unless it raises."""
        context = self.connect(url, begin)
        if hasattr(context, "__enter__"):
            with context as connection:
                return adapt(connection).run(body(connection))

        async def main() -> Any:
            async with context as connection:
                return await body(connection)

        return asyncio.run(main())


def _path(url: str) -> Path:
    return Path(url.removeprefix("sqlite:///"))


@contextlib.contextmanager
def _sqlite3(url: str, begin: bool) -> Iterator[Any]:
    level = "DEFERRED" if begin else None
    connection = sqlite3.connect(_path(url), isolation_level=level, timeout=SQLITE_TIMEOUT_S)
    with contextlib.closing(connection), connection:
        yield connection


@contextlib.asynccontextmanager
async def _aiosqlite(url: str, begin: bool) -> AsyncIterator[Any]:
    import aiosqlite

    level = "DEFERRED" if begin else None
    async with aiosqlite.connect(_path(url), isolation_level=level, timeout=SQLITE_TIMEOUT_S) as db:
        yield db
        await db.commit()


@contextlib.contextmanager
def _psycopg(url: str, begin: bool) -> Iterator[Any]:
    import psycopg

    with psycopg.connect(url, autocommit=not begin) as connection:
        yield connection


@contextlib.contextmanager
def _psycopg_cursor(url: str, begin: bool) -> Iterator[Any]:
    from psycopg.rows import dict_row

    with _psycopg(url, begin) as connection, connection.cursor(row_factory=dict_row) as cursor:
        yield cursor


@contextlib.asynccontextmanager
async def _psycopg_async(url: str, begin: bool) -> AsyncIterator[Any]:
    import psycopg

    async with await psycopg.AsyncConnection.connect(url, autocommit=not begin) as connection:
        yield connection


@contextlib.asynccontextmanager
async def _asyncpg(url: str, begin: bool) -> AsyncIterator[Any]:
    import asyncpg

    async with (
        asyncpg.create_pool(url, min_size=1, ssl=False) as pool,
        pool.acquire() as connection,
        connection.transaction() if begin else contextlib.nullcontext(),
    ):
        yield connection


def _address(url: str) -> dict[str, Any]:
    parts = urlsplit(url)
    return {"host": parts.hostname, "port": parts.port, "user": parts.username}


def _name(url: str) -> str:
    return urlsplit(url).path.removeprefix("/")


@contextlib.contextmanager
def _pymysql(url: str, begin: bool) -> Iterator[Any]:
    import pymysql

    options = {"database": _name(url), "autocommit": not begin, "ssl_disabled": True}
    with pymysql.connect(**_address(url), **options) as connection:
        yield connection
        connection.commit()


@contextlib.asynccontextmanager
async def _aiomysql(url: str, begin: bool) -> AsyncIterator[Any]:
    import aiomysql

    connection = await aiomysql.connect(**_address(url), db=_name(url), autocommit=not begin)
    with contextlib.closing(connection):
        yield connection
        await connection.commit()


def _engine_options(url: str, begin: bool, driver: str) -> dict[str, Any]:
    arguments = {"pymysql": {"ssl_disabled": True}, "asyncpg": {"ssl": False}}.get(driver, {})
    return {
        "url": url.replace(":", f"+{driver}:", 1),
        "isolation_level": None if begin else "AUTOCOMMIT",
        "connect_args": {"timeout": SQLITE_TIMEOUT_S} if "sqlite" in driver else arguments,
    }


@contextlib.contextmanager
def _sqlalchemy(url: str, begin: bool, *, driver: str, session: bool = False) -> Iterator[Any]:
    from sqlalchemy import create_engine
    from sqlalchemy.orm import Session

    engine = create_engine(**_engine_options(url, begin, driver))
    try:
        with Session(engine) if session else engine.connect() as connection, connection.begin():
            yield connection
    finally:
        engine.dispose()


@contextlib.asynccontextmanager
async def _sqlalchemy_async(
    url: str, begin: bool, *, driver: str, session: bool = False
) -> AsyncIterator[Any]:
    from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

    engine = create_async_engine(**_engine_options(url, begin, driver))
    try:
        async with AsyncSession(engine) if session else engine.connect() as db, db.begin():
            yield db
    finally:
        await engine.dispose()


@contextlib.contextmanager
def _django(url: str, begin: bool) -> Iterator[Any]:
    import django
    from django.conf import settings
    from django.db import connection, connections, transaction
    from django.db.utils import ConnectionHandler

    if not settings.configured:
        settings.configure()
        django.setup()
    if url.startswith("sqlite"):
        database = {"ENGINE": "django.db.backends.sqlite3", "NAME": _path(url)}
        database["OPTIONS"] = {"timeout": SQLITE_TIMEOUT_S}
    else:
        database = {"ENGINE": "django.db.backends.postgresql", "NAME": _name(url)}
        database |= {key.upper(): value for key, value in _address(url).items()}
    if url.startswith("mysql"):
        import pymysql

        pymysql.install_as_MySQLdb()
        database |= {"ENGINE": "django.db.backends.mysql", "OPTIONS": {"ssl_disabled": True}}
    connections["default"] = ConnectionHandler({"default": database})["default"]
    try:
        with transaction.atomic() if begin else contextlib.nullcontext():
            yield connection
    finally:
        connection.close()
        del connections["default"]


BLOCKING = {
    "sqlite3": Driver("sqlite", _sqlite3),
    "psycopg": Driver("postgres", _psycopg),
    "psycopg-cursor": Driver("postgres", _psycopg_cursor),
    "pymysql": Driver("mariadb", _pymysql),
    "Connection-sqlite3": Driver("sqlite", partial(_sqlalchemy, driver="pysqlite")),
    "Session-psycopg": Driver("postgres", partial(_sqlalchemy, driver="psycopg", session=True)),
    "Session-pymysql": Driver("mariadb", partial(_sqlalchemy, driver="pymysql", session=True)),
    "django-sqlite3": Driver("sqlite", _django),
    "django-psycopg": Driver("postgres", _django),
    "pymysql-mysql": Driver("mysql", _pymysql),
    "Session-pymysql-mysql": Driver("mysql", partial(_sqlalchemy, driver="pymysql", session=True)),
    "django-pymysql-mysql": Driver("mysql", _django),
}
ASYNCHRONOUS = {
    "aiosqlite": Driver("sqlite", _aiosqlite),
    "psycopg-async": Driver("postgres", _psycopg_async),
    "asyncpg": Driver("postgres", _asyncpg),
    "aiomysql": Driver("mariadb", _aiomysql),
    "AsyncConnection-aiosqlite": Driver("sqlite", partial(_sqlalchemy_async, driver="aiosqlite")),
    "AsyncSession-asyncpg": Driver(
        "postgres", partial(_sqlalchemy_async, driver="asyncpg", session=True)
    ),
    "aiomysql-mysql": Driver("mysql", _aiomysql),
    "AsyncSession-aiomysql-mysql": Driver(
        "mysql", partial(_sqlalchemy_async, driver="aiomysql", session=True)
    ),
}
DRIVERS = BLOCKING | ASYNCHRONOUS
