"""What a process may conclude from the errors of the database."""

from __future__ import annotations

import asyncio
import contextlib
from typing import Any
from unittest import mock

import pytest

from quorate.service.api.errors import PermissionDenied, RequestFailed, StoreFull
from quorate.service.transports.postgres import sql_table
from quorate.service.transports.postgres.connection import StatementFailed
from quorate.service.transports.postgres.sql_table import SqlTable, open_table
from quorate.service.transports.postgres.table import (
    Append,
    AppendFailed,
    ReadOnlyServer,
    SnapshotId,
    StoreMissing,
    TablesLocked,
)
from quorate.service.transports.postgres.url import PostgresUrl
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


def failure(sqlstate: str) -> StatementFailed:
    error = StatementFailed("scripted")
    error.sqlstate = sqlstate
    return error


def row(*values: bytes | None) -> list[Any]:
    """The results of a request whose statements each return this row."""
    return [mock.Mock(ntuples=1, nfields=len(values), get_value=lambda _, at: values[at])] * 9


def scripted(*responses: object, is_pooled: bool = False) -> Any:
    connection = mock.Mock(execute=mock.AsyncMock(side_effect=responses), is_pooled=is_pooled)
    return SqlTable(connection, PostgresUrl(()))


@pytest.mark.parametrize(
    ("sqlstate", "error"),
    [
        ("25006", ReadOnlyServer),
        ("42501", PermissionDenied),
        ("42P01", StoreMissing),
        (DISK_FULL, StoreFull),
        (LOCK_TIMEOUT, TablesLocked),
        (POOLER_ERROR, StatementFailed),
    ],
)
def test_each_error_has_its_type_and_only_a_lock_timeout_is_rolled_back(
    sqlstate: str, error: type[Exception]
) -> None:
    for request, is_transaction in (
        (lambda table: table.exchange(0), True),
        (lambda table: table.try_write(), True),
        (lambda table: table.write_part(SnapshotId(0, 1), 0, b""), False),
    ):
        table = scripted(failure(sqlstate), [])
        with pytest.raises(error):
            asyncio.run(request(table))
        is_rolled_back = table.connection.execute.call_args.args == ("ROLLBACK",)
        assert is_rolled_back == (is_transaction and error is TablesLocked)


@pytest.mark.parametrize("is_pooled", [False, True])
def test_a_channel_is_listened_to_once_and_never_behind_a_pooler(is_pooled: bool) -> None:
    table = scripted(row(None), row(None), is_pooled=is_pooled)
    for listens in not is_pooled, False:
        asyncio.run(table.exchange(0, None, frozenset({"all"})))
        sql = table.connection.execute.call_args.args[0]
        assert ("quorate_listen" in sql) == listens
        assert sql.count(";COMMIT") == 2 + listens


NO_TABLES = b"0", b"0", None
ALL_TABLES = b"3", b"3", b"t"


@pytest.mark.parametrize(
    ("found", "may_create", "error"),
    [
        pytest.param(NO_TABLES, False, StoreMissing, id="dropped"),
        pytest.param((b"2", b"0", b"t"), True, StoreMissing, id="being restored"),
        pytest.param((b"3", b"3", b"f"), True, PermissionDenied, id="not granted"),
    ],
)
def test_unusable_tables_are_left_alone(
    found: tuple[bytes, ...], may_create: bool, error: type[Exception]
) -> None:
    connection = scripted(row(*found)).connection
    with mock.patch.object(sql_table, "connect", return_value=connection), pytest.raises(error):
        asyncio.run(open_table(PostgresUrl(()), may_create))
    connection.close.assert_called_once()


def test_a_failure_to_create_the_tables_counts_unless_another_process_has_created_them() -> None:
    def check(found: tuple[bytes | None, ...]) -> None:
        table = scripted(
            row(*NO_TABLES), row(None), failure(DISK_FULL), [], row(*found), row(*found)
        )
        asyncio.run(table.check_tables(may_create=True))

    check(ALL_TABLES)
    with pytest.raises(StoreFull):
        check(NO_TABLES)


@pytest.mark.parametrize(("name", "command"), [("quorate", "schema --"), ("own", "schema own --")])
def test_the_suggested_command_is_for_the_schema_of_the_url(name: str, command: str) -> None:
    url = PostgresUrl.parse(f"postgresql://db/shop?schema={name}")
    with pytest.raises(PermissionDenied, match=command):
        asyncio.run(SqlTable(scripted(failure("42501")).connection, url).try_write())
