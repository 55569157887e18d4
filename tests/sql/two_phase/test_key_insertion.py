"""The request that begins a branch also inserts its key. A failure of either must be told apart."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

import psycopg
import pymysql
import pytest
from sqlalchemy import text

from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, InDoubt
from quorate.sql.two_phase.dialects import MariaDb, Timeouts, dialect_of
from quorate.sql.two_phase.global_transaction import commit_of
from quorate.sql.two_phase.ids import key_id
from sql.two_phase.test_frameworks import async_engines
from support.servers.server import Database
from support.sql.two_phase.accounts import Accounts
from support.waiting import HANG_S, wait_until

KEY = "order 7"
only_mariadb = pytest.mark.parametrize("databases", ["mariadb"], indirect=True)
each_database = pytest.mark.parametrize("name", ["postgres", "mariadb"])


def hold_key(accounts: Accounts, database: Database) -> Any:
    """Return a connection that has inserted the key, and has not committed."""
    rival = accounts.connect(database)
    rival.cursor().execute(f"INSERT INTO quorate_keys VALUES ('{key_id(KEY)}', 0)")
    return rival


def enlist(coordinator: Coordinator, connection: Any, key: str = KEY) -> Any:
    """Run a transaction that only inserts its key. Return it with its error, or with None."""
    try:
        with coordinator.transaction(key=key) as tx:
            tx.enlist(connection)
    except (Aborted, InDoubt) as error:
        return tx, error
    return tx, None


def id_of(database: Database) -> str:
    return database.sql("SELECT id FROM quorate_database")[0][0]


def waiting_sessions(accounts: Accounts, database: Database) -> list[int]:
    """The sessions that are inserting a key."""
    if database is accounts.postgres:
        query = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'transactionid'"
    else:
        query = (
            "SELECT id FROM information_schema.processlist"
            " WHERE info LIKE 'INSERT INTO quorate_keys%' AND state = 'Update'"
        )
    return [id for (id,) in database.sql(query)]


@pytest.mark.external
@only_mariadb
@pytest.mark.parametrize(
    ("name", "statement_timeout"),
    [
        ("postgres", None),
        ("postgres", "SET statement_timeout = 1000"),
        ("mariadb", None),
        ("mariadb", "SET max_statement_time = 1"),
    ],
)
def test_a_wait_for_the_key_that_times_out_is_a_doubt_and_keeps_the_connection(
    accounts: Accounts, name: str, statement_timeout: str | None
) -> None:
    """The rival may yet commit. Once it has, the same connection finds the call repeated."""
    database = getattr(accounts, name)
    coordinator = accounts.coordinator(lock_timeout=HANG_S if statement_timeout else 0.05)
    rival, connection = hold_key(accounts, database), accounts.connect(database)
    if statement_timeout:
        connection.cursor().execute(statement_timeout)
        connection.commit()
    tx, error = enlist(coordinator, connection)
    assert (type(error), commit_of(tx).in_doubt_at) == (InDoubt, {id_of(database)})
    rival.commit()
    tx, error = enlist(coordinator, connection)
    assert (tx.repeated, error) == (True, None)


@pytest.mark.external
@only_mariadb
def test_a_deadlock_over_the_key_is_a_doubt_in_its_database(accounts: Accounts) -> None:
    """InnoDB rolls the victim back, which then may not read the id from any table.

    The call inserts its key, and then waits for a row that describes the call. The rival holds that
    row, and now wants the key. It has written more, so it survives.
    """
    coordinator = accounts.coordinator(lock_timeout=HANG_S)
    connection, attempts = accounts.connect(accounts.mariadb), []

    @coordinator.retrying(attempts=1, key=lambda: KEY)
    def pay(tx: Any) -> None:
        attempts.append(tx)
        tx.enlist(connection)

    pay()
    row = accounts.mariadb.sql(f"SELECT id FROM quorate_keys WHERE id <> '{key_id(KEY)}'")
    accounts.mariadb.sql("DELETE FROM quorate_keys")
    rival = accounts.connect(accounts.mariadb).cursor()
    rival.execute("UPDATE there SET balance = 7")
    rival.executemany("INSERT INTO quorate_keys VALUES (%s, 0)", row)
    dirty = "SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED"
    has_key = f"SELECT 1 FROM quorate_keys WHERE id = '{key_id(KEY)}'"
    with ThreadPoolExecutor() as pool:
        call = pool.submit(pay)
        wait_until(lambda: accounts.mariadb.sql(dirty, has_key))
        rival.execute(f"INSERT INTO quorate_keys VALUES ('{key_id(KEY)}', 0)")
        with pytest.raises(InDoubt, match="1213"):
            call.result()
    rival.connection.rollback()
    assert commit_of(attempts[1]).in_doubt_at == {id_of(accounts.mariadb)}


@pytest.mark.external
@only_mariadb
@each_database
def test_a_connection_that_is_lost_while_it_waits_for_the_key_aborts(
    accounts: Accounts, name: str
) -> None:
    """The server has begun the branch by then, but the transaction will never commit."""
    database = getattr(accounts, name)
    coordinator = accounts.coordinator(lock_timeout=HANG_S)
    hold_key(accounts, database)
    kill = "SELECT pg_terminate_backend({})" if name == "postgres" else "KILL {}"
    with ThreadPoolExecutor() as pool:
        call = pool.submit(enlist, coordinator, accounts.connect(database))
        [session] = wait_until(lambda: waiting_sessions(accounts, database))
        database.sql(kill.format(session))
        tx, error = call.result()
    assert (type(error), commit_of(tx).key_inserted_at) == (Aborted, set())


@pytest.mark.external
@only_mariadb
def test_a_failure_to_begin_is_not_taken_for_one_of_the_insertion(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    """The session still has the id from its first branch when XA START rejects the second."""
    connection = accounts.connect(accounts.mariadb)
    assert enlist(coordinator, connection)[1] is None
    connection.cursor().execute("UPDATE there SET balance = 1 WHERE id = 0")
    assert type(enlist(coordinator, connection, "order 8")[1]) is DatabaseUnsuitable
    connection.commit()  # the application's own transaction is untouched
    assert accounts.moved() == (0, 1)


@pytest.mark.external
@only_mariadb
@pytest.mark.parametrize("key_insertion", ["", "INSERT INTO quorate_keys VALUES ('key', 0)"])
def test_a_branch_whose_setup_postgresql_rejects_has_not_begun(
    accounts: Accounts, key_insertion: str
) -> None:
    """The lock timeout exceeds 32 bits of milliseconds, so the guard against COMMIT is missing."""
    dialect = dialect_of(accounts.connect(accounts.postgres))
    with pytest.raises(psycopg.errors.InvalidParameterValue):
        dialect.begin("branch", Timeouts(lock_s=1 << 32, idle_s=1), key_insertion)


@pytest.mark.parametrize(
    "responses",
    [[TimeoutError(), [("id",)]], [pymysql.OperationalError(2013), pymysql.InterfaceError()]],
    ids=["interrupted", "lost"],
)
def test_without_a_response_from_mariadb_the_branch_has_not_begun(responses: list[Any]) -> None:
    """The first error is raised. After an interruption, a row may be the first request's."""
    sql = mock.Mock(**{"execute_raw.side_effect": responses})
    with pytest.raises(type(responses[0])):
        MariaDb(sql).begin("branch", Timeouts(1, 1), "INSERT")


@pytest.mark.external
@pytest.mark.parametrize("index", [0, 1], ids=["postgres", "mariadb"])
def test_asynchronous_drivers_report_a_repeated_key(
    accounts: Accounts, coordinator: Coordinator, index: int
) -> None:
    """The second of two transfers with one key must not run its UPDATE."""
    update = text(f"UPDATE {('here', 'there')[index]} SET balance = balance + 1 WHERE id = 0")

    async def main() -> list[bool]:
        repeated = []
        async with async_engines(accounts, "psycopg") as engines:
            for _ in range(2):
                async with engines[index].connect() as it, coordinator.transaction(key=KEY) as tx:
                    await tx.enlist(it).execute(update)
                repeated.append(tx.repeated)
        return repeated

    assert asyncio.run(main()) == [False, True]
    assert abs(accounts.moved()[index]) == 1
