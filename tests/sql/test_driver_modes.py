"""Connections that an application has set up unusually, or that come from an unlisted driver."""

import contextlib
from collections.abc import AsyncIterator, Callable, Iterator
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import psycopg
import pymysql
import pytest
import sqlalchemy
from psycopg.rows import class_row, scalar_row

import quorate
from quorate import Fenced, UsageError, create_fence, fence
from quorate.sql import (
    Coordinator,
    DatabaseUnsuitable,
    Outbox,
    create_inbox,
    create_outbox,
    prune_inbox,
    prune_outbox,
    record_once,
)
from quorate.sql.connection import resolve
from support.client.helpers import Held
from support.servers.drivers import DRIVERS, Driver
from support.servers.postgres import Postgres
from support.servers.server import Database
from support.waiting import HANG_S

OUTBOX = Outbox("orders")


def in_pipeline(name: str, driver_connection: Callable[[Any], Any]) -> Driver:
    @contextlib.contextmanager
    def connect(url: str, begin: bool) -> Iterator[Any]:
        with DRIVERS[name].connect(url, begin) as db, driver_connection(db).pipeline():
            yield db

    return Driver("postgres", connect)


def of_django(db: Any) -> Any:
    db.ensure_connection()
    return db.connection


@contextlib.asynccontextmanager
async def async_pipeline(url: str, begin: bool) -> AsyncIterator[Any]:
    async with DRIVERS["psycopg-async"].connect(url, begin) as db, db.pipeline():
        yield db


@contextlib.asynccontextmanager
async def async_engine_pipeline(url: str, begin: bool) -> AsyncIterator[Any]:
    """The transaction is not begun explicitly, so `commit` acts only if SQLAlchemy knows of it."""
    from sqlalchemy.ext.asyncio import create_async_engine

    engine = create_async_engine(
        url.replace(":", "+psycopg:", 1),
        isolation_level=None if begin else "AUTOCOMMIT",
        poolclass=sqlalchemy.NullPool,
    )
    async with engine.connect() as db:
        async with (await db.get_raw_connection()).driver_connection.pipeline():
            yield db
        await db.commit()


def of_psycopg(*, as_cursor: bool = False, **options: Any) -> Driver:
    @contextlib.contextmanager
    def connect(url: str, begin: bool) -> Iterator[Any]:
        with psycopg.connect(url, autocommit=not begin, **options) as db, db.cursor() as cursor:
            yield cursor if as_cursor else db
            assert cursor.row_factory is db.row_factory

    return Driver("postgres", connect)


@contextlib.contextmanager
def sqlite_scalars(url: str, begin: bool) -> Iterator[Any]:
    with DRIVERS["sqlite3"].connect(url, begin) as db:
        db.row_factory = lambda _, row: row[0]
        yield db


PIPELINES = {
    "pipeline": in_pipeline("psycopg", lambda db: db),
    "pipeline-cursor": in_pipeline("psycopg-cursor", lambda cursor: cursor.connection),
    "pipeline-async": Driver("postgres", async_pipeline),
    "pipeline-Session": in_pipeline(
        "Session-psycopg", lambda db: db.connection().connection.driver_connection
    ),
    "pipeline-AsyncConnection": Driver("postgres", async_engine_pipeline),
    "pipeline-django": in_pipeline("django-psycopg", of_django),
}
MODES = PIPELINES | {
    "scalar_row": of_psycopg(row_factory=scalar_row),
    "class_row-cursor": of_psycopg(as_cursor=True, row_factory=class_row(Held)),
    "RawCursor": of_psycopg(cursor_factory=psycopg.RawCursor),
    "sqlite-scalars": Driver("sqlite", sqlite_scalars),
}


def cases(names: Any) -> list[Any]:
    return [
        pytest.param(name, marks=() if "sqlite" in name else pytest.mark.external) for name in names
    ]


def caller(driver: Driver, url: str) -> Callable[..., Any]:
    """Return a function that makes one call in a transaction of its own."""

    def call(function: Any, *arguments: Any, begin: bool = True, **options: Any) -> Any:
        async def body(db: Any) -> Any:
            return await resolve(function(db, *arguments, **options))

        return driver.run(url, body, begin=begin)

    return call


@pytest.mark.parametrize("name", cases(MODES))
def test_each_call_returns_what_the_server_has_answered(
    name: str, request: pytest.FixtureRequest
) -> None:
    call = caller(MODES[name], MODES[name].new_database(request))
    with pytest.raises(UsageError, match="create_outbox"):
        call(OUTBOX.send, "too early")
    call(create_outbox)
    call(create_inbox)

    assert [call(record_once, id) for id in "aba"] == [True, True, False]
    id = call(OUTBOX.send, "100%", key="a")
    call(OUTBOX.send, "daily", repeat="@daily", name="digest")
    assert [(it.id, it.payload) for it in call(OUTBOX.waiting)] == [(id, "100%")]
    assert [call(OUTBOX.cancel, "digest") for _ in range(2)] == [True, False]
    assert call(OUTBOX.discard, id) is False  # it is not dead
    assert [call(prune_inbox, older_than=age_s) for age_s in (3600, 0)] == [0, 2]
    assert call(prune_outbox, older_than=0) == 1

    for lock in Held(5), Held(6, shared=True), Held(7):
        call(fence, lock)
    for lock in Held(5), Held(6, shared=True):
        with pytest.raises(Fenced):
            call(fence, lock)


@pytest.mark.parametrize("name", cases(PIPELINES))
def test_a_pipeline_in_autocommit_mode_is_no_transaction(name: str, postgres: Database) -> None:
    """Its end commits even if the block raises, so the id would stay without the work."""
    call = caller(MODES[name], postgres.url())
    call(create_inbox)
    with pytest.raises(UsageError, match="record_once"):
        call(record_once, "a", begin=False)
    assert call(record_once, "a")


@pytest.mark.external
def test_an_unanswered_statement_is_not_taken_for_a_transaction(postgres: Database) -> None:
    """Until its response is read, psycopg reports that the connection is not idle."""
    with postgres.connect(autocommit=True) as db:
        create_inbox(db)
        with db.pipeline():
            db.execute("SELECT 1")
            with pytest.raises(UsageError, match="record_once"):
                record_once(db, "a")
    assert postgres.sql("SELECT * FROM quorate_inbox") == []


@pytest.mark.external
def test_a_call_does_not_commit_the_earlier_statements_of_a_pipeline(postgres: Database) -> None:
    """In autocommit mode, PostgreSQL rolls a pipeline back as a whole if a statement fails."""
    postgres.sql("CREATE TABLE notes (n INT)")
    with postgres.connect(autocommit=True) as db:
        create_outbox(db)
        with contextlib.suppress(psycopg.DataError), db.pipeline():
            db.execute("INSERT INTO notes VALUES (1)")
            assert not OUTBOX.cancel(db, "digest")
            db.execute("SELECT 1 / 0")
    assert postgres.sql("SELECT * FROM notes") == []


@pytest.mark.external
def test_a_transaction_in_a_pipeline_can_be_retried(postgres: Database) -> None:
    """A rival records the id after the receiver's snapshot, and the receiver fails to serialize.

    Whether the server's responses arrive together is a matter of chance, hence the 30 rounds."""
    with postgres.connect(autocommit=False) as db, postgres.connect(autocommit=False) as rival:
        create_inbox(db)
        db.commit()
        db.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
        with db.pipeline():
            for id in map(str, range(30)):
                db.execute("SELECT 1").fetchall()
                assert record_once(rival, id)
                rival.commit()
                with pytest.raises(psycopg.errors.SerializationFailure):
                    record_once(db, id)
                db.rollback()
                assert not record_once(db, id)
                db.commit()


@pytest.mark.external
def test_a_pipeline_goes_on_after_an_optional_statement_is_rejected(
    postgres_server: Postgres,
) -> None:
    """`create_outbox` tries to add a missing index, for which the role lacks PL/pgSQL."""
    database = postgres_server.create_database()
    with database.connect() as db:
        create_outbox(db)
        db.execute("DROP INDEX quorate_outbox_blocked")
        db.execute("REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC")
        db.execute("SET ROLE pg_write_all_data")
        with db.pipeline():
            create_outbox(db)
            id = OUTBOX.send(db, "paid")
    assert database.sql("SELECT id FROM quorate_outbox") == [(id,)]


@pytest.mark.external
def test_atomic_commit_takes_any_rows_and_a_pipeline_within_its_block(
    postgres: Database, tmp_path: Path
) -> None:
    connect = partial(psycopg.connect, postgres.url(), row_factory=scalar_row)
    postgres.sql("CREATE TABLE notes (n INT)")
    with (
        quorate.Client(tmp_path, timeout=HANG_S) as client,
        Coordinator(client, {"shop": connect}, recover=False) as coordinator,
        connect() as db,
    ):
        coordinator.install()
        with pytest.raises(DatabaseUnsuitable), db.pipeline(), coordinator.transaction() as tx:
            tx.enlist(db).execute("INSERT INTO notes VALUES (1)")
        with coordinator.transaction(key="a") as tx, tx.enlist(db).pipeline():
            db.execute("INSERT INTO notes VALUES (2)")
    assert postgres.sql("SELECT * FROM notes") == [(2,)]


class UnlistedError(Exception):
    """The error of a driver that Quorate does not know."""


def with_errno(number: int, text: str) -> UnlistedError:
    error = UnlistedError(text)
    vars(error).update(errno=number, sqlstate="HY000")
    return error


ERRORS = {
    "asyncmy": UnlistedError,
    "mariadb": with_errno,
    "pyodbc": lambda number, text: UnlistedError("HY000", f"{text} ({number}) (SQLExecDirectW)"),
}
"""Where some drivers keep the server's error number."""


class Unlisted:
    """Wraps a connection or cursor of PyMySQL. It has other errors, and hides its status."""

    def __init__(self, wrapped: Any, make_error: Callable[..., UnlistedError]) -> None:
        self._wrapped, self._make_error = wrapped, make_error

    def __getattr__(self, name: str) -> Any:
        if name in ("server_status", "get_autocommit"):
            raise AttributeError(name)
        return getattr(self._wrapped, name)

    def cursor(self) -> Unlisted:
        return Unlisted(self._wrapped.cursor(), self._make_error)

    def execute(self, *arguments: Any) -> Any:
        try:
            return self._wrapped.execute(*arguments)
        except pymysql.Error as error:
            raise self._make_error(*error.args) from None


@pytest.mark.external
@pytest.mark.parametrize("style", ERRORS)
def test_the_fence_works_with_any_driver_of_mysql(style: str, mariadb: Database) -> None:
    """A missing table and a reader's duplicate row are errors that the fence must recognize."""
    engine = sqlalchemy.create_engine(
        "mysql+pymysql://",
        module=SimpleNamespace(**vars(pymysql) | {"Error": UnlistedError}),
        creator=lambda: Unlisted(mariadb.connect(), ERRORS[style]),
        poolclass=sqlalchemy.NullPool,
    )
    with engine.connect() as db:
        create_fence(db)
        for lock in Held(5), Held(6, shared=True), Held(7, shared=True):
            fence(db, lock)
            db.commit()
        with pytest.raises(Fenced):
            fence(db, Held(5))
        db.rollback()
        with pytest.raises(UsageError, match=r"fence\(\)"):
            fence(db.execution_options(isolation_level="AUTOCOMMIT"), Held(8))
