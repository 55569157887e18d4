"""The fence with every supported way to connect to a database."""

from __future__ import annotations

import contextlib
import functools
import sqlite3
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import django
import psycopg
import pytest
import sqlalchemy
from django.conf import settings
from django.db import connections, transaction
from sqlalchemy.orm import Session

from quorate import Fenced, create_fence, fence
from quorate.errors import UsageError
from service.client.helpers import Held
from service.client.postgres import postgres

Way = Callable[[Path, bool], AbstractContextManager[Any]]
"""Connects to the databases at a path. True: in a transaction, which ends with the context."""


@contextlib.contextmanager
def by_sqlite3(place: Path, begin: bool) -> Iterator[Any]:
    connection = sqlite3.connect(place / "sqlite", isolation_level="" if begin else None)
    with contextlib.closing(connection), connection:
        yield connection


def by_psycopg(place: Path, begin: bool) -> AbstractContextManager[Any]:
    return psycopg.connect(f"host={place} user=postgres", autocommit=not begin)


@contextlib.contextmanager
def by_cursor(place: Path, begin: bool) -> Iterator[Any]:
    with by_psycopg(place, begin) as connection, connection.cursor() as cursor:
        yield cursor


@contextlib.contextmanager
def by_sqlalchemy(place: Path, begin: bool, url: str, session: bool = False) -> Iterator[Any]:
    engine = sqlalchemy.create_engine(url.format(place))
    if not begin:
        engine = engine.execution_options(isolation_level="AUTOCOMMIT")
    try:
        with Session(engine) if session else engine.connect() as connection, connection.begin():
            yield connection
    finally:
        engine.dispose()


@contextlib.contextmanager
def by_django(place: Path, begin: bool, engine: str, name: str) -> Iterator[Any]:
    if not settings.configured:
        settings.configure()
        django.setup()
    connections.settings = connections.configure_settings(
        {"default": {"ENGINE": f"django.db.backends.{engine}", "NAME": name.format(place),
                     "HOST": str(place), "USER": "postgres"}}
    )  # fmt: skip
    with contextlib.closing(connections.create_connection("default")) as connection:
        connections["default"] = connection
        with transaction.atomic() if begin else contextlib.nullcontext():
            yield connection


SQLITE = "sqlite:///{}/sqlite"
POSTGRES = "postgresql+psycopg://postgres@/postgres?host={}"
WAYS: dict[str, Way] = {
    "sqlite3": by_sqlite3,
    "psycopg": by_psycopg,
    "cursor": by_cursor,
    "SQLAlchemy": functools.partial(by_sqlalchemy, url=POSTGRES),
    "SQLAlchemy session": functools.partial(by_sqlalchemy, url=POSTGRES, session=True),
    "SQLAlchemy with SQLite": functools.partial(by_sqlalchemy, url=SQLITE),
    "Django": functools.partial(by_django, engine="postgresql", name="postgres"),
    "Django with SQLite": functools.partial(by_django, engine="sqlite3", name="{}/sqlite"),
}


@pytest.fixture(scope="module")
def place() -> Iterator[Path]:
    with postgres() as directory:
        yield Path(directory)


@pytest.mark.slow
@pytest.mark.parametrize("way", WAYS)
def test_a_former_holder_is_refused_and_writes_nothing(place: Path, way: str) -> None:
    connect = WAYS[way]
    new = Held(7, way)
    former = Held(5, way)
    with connect(place, True) as connection:
        create_fence(connection)
    for lock in (former, new, new):
        with connect(place, True) as connection:
            fence(connection, lock)
    with pytest.raises(Fenced), connect(place, True) as connection:
        fence(connection, former)
    with pytest.raises(UsageError, match="transaction"), connect(place, False) as connection:
        fence(connection, new)


def test_a_later_holder_waits_for_a_transaction_and_reads_what_it_wrote(place: Path) -> None:
    with by_psycopg(place, True) as connection:
        create_fence(connection)
        connection.execute("CREATE TABLE ledger (n INT)")
        fence(connection, Held(5))
    seen = []

    def later() -> None:
        with by_psycopg(place, True) as connection:
            fence(connection, Held(7))
            seen.extend(connection.execute("SELECT n FROM ledger"))

    thread = threading.Thread(target=later)
    with by_psycopg(place, True) as connection, by_psycopg(place, False) as watcher:
        fence(connection, Held(5))
        thread.start()
        while not watcher.execute("SELECT FROM pg_locks WHERE NOT granted").rowcount:
            assert thread.is_alive()
        connection.execute("INSERT INTO ledger VALUES (1)")
    thread.join()
    assert seen == [(1,)]
