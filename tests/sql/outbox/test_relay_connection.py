"""The transactions of a relay, and the idle timeout that protects its successor."""

import asyncio
import functools
import sqlite3
from typing import Any
from unittest import mock

import pytest

from quorate.sql.outbox.relay_connection import RelayConnection
from support.servers.marks import database_cases
from support.servers.server import Database

IDLE_TIMEOUT = {
    "postgres": "SELECT setting::int / 1000 FROM pg_settings "
    "WHERE name = 'idle_in_transaction_session_timeout'",
    "mariadb": "SELECT @@idle_transaction_timeout",
}


@pytest.mark.parametrize("kind", database_cases(IDLE_TIMEOUT))
@pytest.mark.parametrize("autocommit", [False, True])
def test_the_idle_timeout_applies_only_to_the_transaction_that_has_set_it(
    kind: str, autocommit: bool, request: pytest.FixtureRequest
) -> None:
    raw = request.getfixturevalue(f"{kind}_server").connect(None, autocommit=autocommit)

    async def relay() -> None:
        async with RelayConnection.open(lambda: raw, is_async=False, idle_s=600) as connection:
            async with connection.transaction():
                await connection.limit_idle_time()
                assert await connection.sql.fetch(IDLE_TIMEOUT[kind]) == [(600,)]
            assert not await connection.sql.in_transaction()
            assert await connection.sql.fetch(IDLE_TIMEOUT[kind]) == [(0,)]

    asyncio.run(relay())


@pytest.mark.external
@pytest.mark.parametrize(("kind", "driver"), [("postgres", "psycopg"), ("mariadb", "pymysql")])
def test_a_connection_is_closed_and_never_returns_to_a_pool(
    kind: str, driver: str, request: pytest.FixtureRequest
) -> None:
    from sqlalchemy import create_engine

    server = request.getfixturevalue(f"{kind}_server")
    connect = mock.Mock(side_effect=lambda: server.connect(None))
    engine = create_engine(f"{server.scheme}+{driver}://", creator=connect)
    request.addfinalizer(engine.dispose)

    async def relay() -> Any:
        opening = RelayConnection.open(engine.connect, is_async=False, idle_s=600)
        async with opening as connection, connection.transaction():
            await connection.limit_idle_time()
            raise ZeroDivisionError

    with pytest.raises(ZeroDivisionError):
        asyncio.run(relay())
    with engine.connect() as connection:
        assert connection.exec_driver_sql(IDLE_TIMEOUT[kind]).scalar() == 0
    assert connect.call_count == 2


def test_a_transaction_has_begun_before_its_first_write_and_the_connection_is_closed() -> None:
    raw = sqlite3.connect(":memory:")

    async def relay() -> None:
        async with RelayConnection.open(lambda: raw, is_async=False, idle_s=600) as connection:
            async with connection.transaction():
                await connection.limit_idle_time()
                assert raw.in_transaction
            assert not raw.in_transaction

    asyncio.run(relay())
    with pytest.raises(sqlite3.ProgrammingError):
        raw.cursor()


@pytest.mark.external
@pytest.mark.parametrize("autocommit", [False, True])
def test_a_transaction_is_begun_once_and_committed_in_either_mode(
    postgres_server: Any, autocommit: bool
) -> None:
    raw = postgres_server.connect(None, autocommit=autocommit)
    warnings: list[object] = []
    raw.add_notice_handler(warnings.append)  # such as "there is already a transaction in progress"

    async def relay() -> None:
        async with RelayConnection.open(lambda: raw, is_async=False, idle_s=600) as connection:
            for _ in range(2):
                async with connection.transaction():
                    first = await connection.sql.fetch("SELECT txid_current()")
                    assert await connection.sql.fetch("SELECT txid_current()") == first

    asyncio.run(relay())
    assert warnings == []


@pytest.mark.external
def test_a_driver_without_a_commit_method_is_sent_the_statement(postgres_server: Any) -> None:
    import asyncpg

    async def relay() -> None:
        connect = functools.partial(asyncpg.connect, Database(postgres_server, "postgres").url())
        async with RelayConnection.open(connect, is_async=True, idle_s=600) as connection:
            async with connection.transaction():
                assert await connection.sql.in_transaction()
            assert not await connection.sql.in_transaction()

    asyncio.run(relay())


def test_a_connection_of_sqlalchemy_is_closed_and_not_only_invalidated() -> None:
    from sqlalchemy import create_engine

    raw = create_engine("sqlite://").connect()

    async def relay() -> None:
        async with RelayConnection.open(lambda: raw, is_async=False, idle_s=600):
            pass

    asyncio.run(relay())
    assert raw.closed
