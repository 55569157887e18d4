"""Databases, connections and statements that cannot commit atomically are rejected."""

import contextlib
import sqlite3

import pytest
import sqlalchemy as sa

from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable
from quorate.sql.two_phase import check_database
from quorate.sql.two_phase.requirements import (
    mariadb_problems,
    mysql_problems,
    postgresql_problems,
)
from support.servers.mariadb import MariaDB
from support.servers.postgres import Postgres
from support.servers.server import Database
from support.sql.two_phase.accounts import DEPOSIT, Accounts

POSTGRESQL = {
    "server_version_num": "130000",
    "max_prepared_transactions": "1",
    "fsync": "on",
    "is_writable": "true",
}
MARIADB = {
    "version": "10.11.14-MariaDB",
    "innodb_flush_log_at_trx_commit": "1",
    "log_bin": "ON",
    "sync_binlog": "1",
    "read_only": "OFF",
}


@pytest.mark.parametrize(
    ("change", "text"),
    [
        ({"server_version_num": "120020"}, "PostgreSQL 12"),
        ({"max_prepared_transactions": "0"}, "max_prepared_transactions"),
        ({"fsync": "off"}, "fsync = on"),
        ({"is_writable": "false"}, "standby"),
    ],
)
def test_settings_of_postgresql(change: dict[str, str], text: str) -> None:
    [problem] = postgresql_problems(POSTGRESQL | change)
    assert text in str(problem)


@pytest.mark.parametrize(
    ("change", "text"),
    [
        ({"version": "10.4.34-MariaDB"}, "10.11.14"),
        ({"version": "10.11.13-MariaDB"}, "MDEV-37141"),
        ({"version": "11.2.6-MariaDB"}, "MDEV-37141"),
        ({"version": "12.0.2-MariaDB", "sync_binlog": "0"}, "sync_binlog = 1"),
        ({"innodb_flush_log_at_trx_commit": "0"}, "innodb_flush_log_at_trx_commit = 1"),
        ({"read_only": "NO_LOCK_NO_ADMIN"}, "primary"),
        ({"innodb_read_only": "ON"}, "primary"),
        ({"wsrep_on": "ON"}, "Galera"),
        ({"wsrep_on": "ON", "log_bin": "OFF", "sync_binlog": "0"}, "Galera"),
    ],
)
def test_settings_of_mariadb(change: dict[str, str], text: str) -> None:
    [problem] = mariadb_problems(MARIADB | change, [])
    assert text in str(problem)


@pytest.mark.parametrize(
    ("change", "setting"),
    [
        ({"version": "5.7.44-log"}, "version"),
        ({"version": "8.0.43", "xa_detach_on_prepare": "OFF"}, "version"),
        ({"xa_detach_on_prepare": "OFF"}, "xa_detach_on_prepare"),
        ({"binlog_format": "STATEMENT"}, "binlog_format"),
        ({"binlog_format": "STATEMENT", "log_bin": "OFF", "read_only": "ON"}, "read_only"),
        ({"version": "9.6.0", "sync_binlog": "0"}, "sync_binlog"),
        ({"innodb_flush_log_at_trx_commit": "2"}, "innodb_flush_log_at_trx_commit"),
    ],
)
def test_settings_of_mysql(change: dict[str, str], setting: str) -> None:
    safe = MARIADB | {"version": "8.4.0", "xa_detach_on_prepare": "ON"}
    assert [problem.setting for problem in mysql_problems(safe | change, [])] == [setting]


@pytest.mark.nightly
def test_real_servers_with_unsafe_settings(accounts: Accounts) -> None:
    with Postgres(max_prepared_transactions=0, fsync="off") as server:
        url = server.create_database().url()
        settings = [problem.setting for problem in check_database(url)]
        assert settings == ["max_prepared_transactions", "fsync"]
        with (
            Coordinator(accounts.client, {"orders": url}, recover=False) as coordinator,
            pytest.raises(DatabaseUnsuitable, match=r"'orders'.*max_prepared_transactions"),
        ):
            coordinator.install()
    with MariaDB(log_bin="binlog", innodb_flush_log_at_trx_commit=2) as server:
        settings = [problem.setting for problem in check_database(server.create_database().url())]
        assert settings == ["innodb_flush_log_at_trx_commit", "sync_binlog"]


def test_a_table_outside_innodb_is_rejected_even_without_install(accounts: Accounts) -> None:
    sources = {"orders": accounts.postgres.url(), "ledger": accounts.mariadb.connect}
    coordinator = accounts.stack.enter_context(Coordinator(accounts.client, sources, recover=False))
    accounts.mariadb.sql("CREATE TABLE notes (x INT) ENGINE = MyISAM")
    try:
        assert [problem.setting for problem in check_database(sources["ledger"])] == ["engine"]
        with (
            pytest.raises(DatabaseUnsuitable, match=r"InnoDB.*notes"),
            coordinator.transaction() as tx,
        ):
            accounts.move(tx)
    finally:
        accounts.mariadb.sql("DROP TABLE notes")
    with coordinator.transaction() as tx:
        accounts.move(tx)
    assert accounts.moved() == (1, 1)


def test_sqlite_is_sent_to_the_outbox(accounts: Accounts, coordinator: Coordinator) -> None:
    assert "outbox" in check_database("sqlite:///file")[0].remedy
    for source in "sqlite://", sa.create_engine("sqlite://"):
        with pytest.raises(DatabaseUnsuitable, match=r"SQLite.*outbox"):
            Coordinator(accounts.client, {"notes": source})
    with (
        contextlib.closing(sqlite3.connect(":memory:")) as connection,
        pytest.raises(DatabaseUnsuitable, match=r"SQLite.*outbox"),
        coordinator.transaction() as tx,
    ):
        tx.enlist(connection)


def test_a_connection_to_an_old_mysql_is_rejected_by_name(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    connection = accounts.connect(accounts.mariadb)
    connection.server_version = "8.0.43"
    with pytest.raises(DatabaseUnsuitable, match=r"8\.0\.43"), coordinator.transaction() as tx:
        tx.enlist(connection)


def test_a_database_must_be_installed_and_known(
    accounts: Accounts, coordinator: Coordinator, mariadb: Database
) -> None:
    with pytest.raises(DatabaseUnsuitable, match=r"install\(\)"), coordinator.transaction() as tx:
        tx.enlist(accounts.connect(mariadb))
    sources = {"one": mariadb.connect, "same": mariadb.connect}
    with (
        Coordinator(accounts.client, sources, recover=False) as other,
        pytest.raises(DatabaseUnsuitable, match=r"'one'.*'same'"),
    ):
        other.install()
    with (
        pytest.raises(DatabaseUnsuitable, match="`databases`"),
        coordinator.transaction() as tx,
    ):
        accounts.move(tx)
        tx.enlist(accounts.connect(mariadb))
    assert accounts.moved() == (0, 0)


def test_two_writers_in_one_database(accounts: Accounts, coordinator: Coordinator) -> None:
    with (
        pytest.raises(DatabaseUnsuitable, match=r"'(orders|ledger)'"),
        coordinator.transaction() as tx,
    ):
        accounts.move(tx)
        accounts.move(tx, account=1)


def test_a_connection_in_a_transaction_is_rejected_and_left_as_it_was(
    accounts: Accounts, coordinator: Coordinator
) -> None:
    for database, table in (accounts.postgres, "here"), (accounts.mariadb, "there"):
        connection = accounts.connect(database)
        connection.cursor().execute(f"UPDATE {table} SET balance = 1 WHERE id = 0")
        with (
            pytest.raises(DatabaseUnsuitable, match=r"enlist\(\)"),
            coordinator.transaction() as tx,
        ):
            tx.enlist(connection)
        connection.commit()
    assert accounts.moved() == (-1, 1)
    with (
        accounts.postgres.connect(autocommit=True) as connection,
        pytest.raises(DatabaseUnsuitable, match="autocommit"),
        coordinator.transaction() as tx,
    ):
        tx.enlist(connection)


@pytest.mark.external
@pytest.mark.parametrize("databases", ["mariadb"], indirect=True)
def test_a_proxy_that_shares_connections(accounts: Accounts, coordinator: Coordinator) -> None:
    with pytest.raises(DatabaseUnsuitable, match="GET_LOCK"), coordinator.transaction() as tx:
        accounts.move(tx)[1].cursor().execute("DO RELEASE_ALL_LOCKS()")  # as a reset does


@pytest.mark.parametrize("statement", ["NOTIFY news", "CREATE TEMPORARY TABLE scratch ()"])
def test_statements_that_cannot_be_prepared(
    accounts: Accounts, coordinator: Coordinator, statement: str
) -> None:
    with pytest.raises(DatabaseUnsuitable, match="PREPARE"), coordinator.transaction() as tx:
        accounts.move(tx)[0].execute(statement)
    assert accounts.moved() == (0, 0)


def test_a_write_through_postgres_fdw(accounts: Accounts, coordinator: Coordinator) -> None:
    postgres = accounts.postgres
    address = f"host '127.0.0.1', port '{postgres.server.port}', dbname '{postgres.name}'"
    postgres.sql(
        "CREATE EXTENSION postgres_fdw",
        f"CREATE SERVER far FOREIGN DATA WRAPPER postgres_fdw OPTIONS ({address})",
        "CREATE USER MAPPING FOR postgres SERVER far OPTIONS (user 'postgres')",
        "CREATE FOREIGN TABLE away (id INT, balance INT) SERVER far OPTIONS (table_name 'here')",
    )
    with pytest.raises(DatabaseUnsuitable, match="postgres_fdw"), coordinator.transaction() as tx:
        tx.enlist(accounts.connect(postgres)).execute("UPDATE away SET balance = 1")
        tx.enlist(accounts.connect(accounts.mariadb)).cursor().execute(DEPOSIT.format(0))
    assert accounts.moved() == (0, 0)


@pytest.mark.nightly
def test_no_room_for_another_prepared_branch(accounts: Accounts, coordinator: Coordinator) -> None:
    names = [f"'x{number}'" for number in range(100)]
    for name in names:
        accounts.postgres.sql("BEGIN", f"PREPARE TRANSACTION {name}")
    with pytest.raises(Aborted, match="max_prepared_transactions"), coordinator.transaction() as tx:
        accounts.move(tx)
    accounts.postgres.sql(*(f"ROLLBACK PREPARED {name}" for name in names))
    assert accounts.moved() == (0, 0)
