"""How a teller makes a transfer: with SQLAlchemy, blocking or on asyncio, or with Django."""

import abc
import asyncio
import enum
import random
import secrets
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from sqlalchemy import create_engine, make_url, text
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session

from campaigns.two_phase.bank import BOTH, Order
from quorate.sql import Coordinator, GlobalTransaction

ATTEMPTS = 3
"""For an order with a key. One without is tried once."""


class Style(enum.StrEnum):
    """The framework and drivers of a teller."""

    BLOCKING = "blocking"
    ASYNCIO = "asyncio"
    DJANGO = "Django"


class Urls(NamedTuple):
    """The URLs of the two databases, without a driver."""

    postgres: str
    xa: str


class Transfers(abc.ABC):
    """Makes one transfer at a time.

    Attributes:
        databases: What the coordinator is given.
    """

    databases: dict[str, Any]

    @abc.abstractmethod
    def make(self, coordinator: Coordinator, order: Order) -> str | None:
        """Call a retrying function, which returns the id that its attempt has journaled."""


class Blocking(Transfers):
    """A `Session`, with psycopg and PyMySQL."""

    def __init__(self, urls: Urls) -> None:
        # A proxy can only recognize requests that are not encrypted.
        self.databases = {
            "postgres": create_engine(_with_driver(urls.postgres, "psycopg")),
            "xa": create_engine(_with_driver(urls.xa, "pymysql") + "?ssl_disabled=true"),
        }

    def make(self, coordinator: Coordinator, order: Order) -> str | None:
        with Session() as session:

            @_retrying(coordinator, order)
            def move(tx: GlobalTransaction) -> str:
                return self._move(tx.enlist(session), order)

            return move()

    def make_without_quorate(self, order: Order) -> str:
        """Use SQLAlchemy's own two-phase commit, which has no log."""
        with Session(twophase=True) as session, session.begin():
            return self._move(session, order)

    def _move(self, session: Session, order: Order) -> str:
        attempt = secrets.token_hex(8)
        for name, statement in _statements(order, attempt):
            session.execute(text(statement), bind_arguments={"bind": self.databases[name]})
        return attempt


class Asyncio(Transfers):
    """An `AsyncSession`, with asyncpg and aiomysql."""

    def __init__(self, urls: Urls) -> None:
        self._loop = asyncio.new_event_loop()
        self._engines = {
            "postgres": create_async_engine(_with_driver(urls.postgres, "asyncpg")),
            "xa": create_async_engine(_with_driver(urls.xa, "aiomysql")),
        }
        self.databases = {"postgres": urls.postgres, "xa": f"{urls.xa}?ssl_disabled=true"}

    def make(self, coordinator: Coordinator, order: Order) -> str | None:
        session = AsyncSession()

        @_retrying(coordinator, order)
        async def move(tx: GlobalTransaction) -> str:
            tx.enlist(session)
            attempt = secrets.token_hex(8)
            for name, statement in _statements(order, attempt):
                bind = self._engines[name].sync_engine
                await session.execute(text(statement), bind_arguments={"bind": bind})
            return attempt

        async def call() -> str | None:
            async with session:
                return await move()

        return self._loop.run_until_complete(call())


class Django(Transfers):
    """Two aliases, with psycopg and PyMySQL."""

    def __init__(self, urls: Urls) -> None:
        import django
        import pymysql
        from django.conf import settings

        pymysql.install_as_MySQLdb()
        xa = _django_settings(urls.xa, "mysql") | {"OPTIONS": {"ssl_disabled": True}}
        postgres = _django_settings(urls.postgres, "postgresql")
        settings.configure(DATABASES={"default": {}, "postgres": postgres, "xa": xa})
        django.setup()
        self.databases = {alias: alias for alias in BOTH}

    def make(self, coordinator: Coordinator, order: Order) -> str | None:
        from django.db import close_old_connections, connections

        @_retrying(coordinator, order)
        def move(tx: GlobalTransaction) -> str:
            attempt = secrets.token_hex(8)
            for alias, statement in _statements(order, attempt):
                with connections[tx.enlist(alias)].cursor() as cursor:
                    cursor.execute(statement)
            return attempt

        close_old_connections()  # as at the start of a request
        return move()


STYLES: dict[Style, Callable[[Urls], Transfers]] = {
    Style.BLOCKING: Blocking,
    Style.ASYNCIO: Asyncio,
    Style.DJANGO: Django,
}


def _retrying(coordinator: Coordinator, order: Order) -> Any:
    """Tellers of all styles share keys, so each decorates a `move` without arguments."""
    if order.key is None:
        return coordinator.retrying(attempts=1)
    return coordinator.retrying(attempts=ATTEMPTS, key=lambda *_: order.key)


def _statements(order: Order, attempt: str) -> Iterator[tuple[str, str]]:
    """Yield each statement with its database. Within one database, no money changes hands."""
    amount = random.randint(1, 9) if order.databases == BOTH else 0
    entry = f"'{attempt}', '{order.call}', '{order.key or order.call}', {len(order.databases)}"
    for name, change in zip(order.databases, (-amount, amount), strict=False):
        yield name, f"UPDATE accounts SET balance = balance + {change} WHERE id = {order.account}"
        yield name, f"INSERT INTO journal VALUES ({entry})"


def _with_driver(url: str, driver: str) -> str:
    return url.replace(":", f"+{driver}:", 1)


def _django_settings(url: str, backend: str) -> dict[str, Any]:
    parts = make_url(url)
    return {
        "ENGINE": f"django.db.backends.{backend}",
        "NAME": parts.database,
        "HOST": parts.host,
        "PORT": parts.port,
        "USER": parts.username,
        "CONN_MAX_AGE": None,
    }
