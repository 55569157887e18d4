"""What a process may conclude from the errors of the database."""

from __future__ import annotations

import asyncio
import contextlib
from typing import Any
from unittest import mock

import pytest

from quorate.service.api.errors import RequestFailed
from quorate.service.client.postgres.connection import StatementFailed
from quorate.service.client.postgres.sql_table import SqlTable, open_table
from quorate.service.client.postgres.table import Append, AppendFailed, ReadOnlyServer
from quorate.service.postgres_url import PostgresUrl
from support.servers.postgres import role_url

DISK_FULL = "53100"
LOCK_TIMEOUT = "55P03"
POOLER_ERROR = "08P01"
STATEMENTS = ("begin", "timeout", "append", "commit", "next timeout", "flush", "its commit")


def append_failing_at(statement: str, sqlstate: str) -> None:
    """Append an entry over a connection that responds to one statement with an error."""
    error = StatementFailed("scripted")
    error.sqlstate = sqlstate
    error.completed = STATEMENTS.index(statement)
    connection = mock.Mock(execute=mock.AsyncMock(side_effect=[error, []]))
    asyncio.run(SqlTable(connection, PostgresUrl(())).exchange(0, Append(b"entry", 1)))


@pytest.mark.parametrize("sqlstate", [DISK_FULL, LOCK_TIMEOUT])
def test_an_error_of_the_append_proves_that_nothing_was_appended(sqlstate: str) -> None:
    with pytest.raises(AppendFailed):
        append_failing_at("append", sqlstate)


@pytest.mark.parametrize(
    ("statement", "sqlstate"), [("commit", DISK_FULL), ("flush", LOCK_TIMEOUT)]
)
def test_an_error_from_the_commit_onwards_leaves_the_outcome_unknown(
    statement: str, sqlstate: str
) -> None:
    with pytest.raises(RequestFailed):
        append_failing_at(statement, sqlstate)


def test_an_error_of_a_pooler_leaves_the_outcome_unknown() -> None:
    with pytest.raises(RequestFailed):
        append_failing_at("append", POOLER_ERROR)


def test_a_connection_that_is_moved_to_a_standby_serves_no_read(postgres_server: Any) -> None:
    """A function that shadows `pg_is_in_recovery` stands in for a pooler that changes servers."""
    database = postgres_server.create_role_database()
    database.sql(
        "CREATE FUNCTION public.pg_is_in_recovery() RETURNS boolean AS 'SELECT true' LANGUAGE sql"
    )

    async def main() -> None:
        url = PostgresUrl.parse(role_url(database))
        with contextlib.closing(await open_table(url, True)) as table:
            assert (await table.exchange(0)).rows == []
            await table.connection.execute("SET search_path = public, pg_catalog")
            with pytest.raises(ReadOnlyServer):
                await table.exchange(0)

    asyncio.run(main())
