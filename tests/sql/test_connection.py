"""The same SQL runs on the connections of all drivers."""

import asyncio
from typing import Any

import aiosqlite
import asyncpg
import pytest
import sqlalchemy

from quorate.sql.connection import adapt
from quorate.sql.drivers import Dialect
from support.servers.drivers import ASYNCHRONOUS, DRIVERS
from support.servers.marks import driver_cases
from support.servers.server import Database

DIALECTS = {
    "postgres": Dialect.POSTGRESQL,
    "mariadb": Dialect.MYSQL,
    "mysql": Dialect.MYSQL,
    "sqlite": Dialect.SQLITE,
}


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_statements_take_parameters_and_return_rows(
    name: str, request: pytest.FixtureRequest
) -> None:
    driver = DRIVERS[name]
    text = "it's 100%s :p1 $1 ?"

    async def body(connection: Any) -> None:
        sql = adapt(connection)
        assert (sql.dialect, sql.is_async) == (DIALECTS[driver.database], name in ASYNCHRONOUS)
        await sql.execute("CREATE TABLE notes (n INT, note TEXT)")
        assert await sql.execute("INSERT INTO notes VALUES (?, ?), (?, '5%')", 1, text, 2) == 2
        assert await sql.fetch("SELECT * FROM notes ORDER BY n") == [(1, text), (2, "5%")]
        assert await sql.in_transaction()

    driver.run(driver.new_database(request), body)


@pytest.mark.external
def test_engines_and_pools_are_rejected(postgres: Database) -> None:
    """They would run each statement in a transaction of its own."""

    async def main() -> None:
        async with asyncpg.create_pool(postgres.url(), min_size=0) as pool:
            for wrong in (pool, sqlalchemy.create_engine("sqlite://"), "sqlite://"):
                with pytest.raises(TypeError, match=type(wrong).__name__):
                    adapt(wrong)

    asyncio.run(main())


def test_a_call_may_be_awaited_in_another_task_but_not_made_in_a_thread() -> None:
    async def main() -> None:
        async with aiosqlite.connect(":memory:") as connection:
            sql = adapt(connection)
            assert await asyncio.wait_for(sql.run(sql.fetch("SELECT 1")), 60) == [(1,)]
            assert await asyncio.gather(sql.run(sql.fetch("SELECT 2"))) == [[(2,)]]
            with pytest.raises(TypeError, match="`await`"):
                await asyncio.to_thread(sql.run, sql.fetch("SELECT 3"))

    asyncio.run(main())
