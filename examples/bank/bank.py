"""Moves money from PostgreSQL to MariaDB, and kills the coordinator between the two commits.

    python bank.py postgresql://USER@HOST/DATABASE mariadb://USER@HOST/DATABASE

The program does this twice: with plain two-phase commit, which blocks, and with Quorate.
"""

import multiprocessing
import os
import signal
import sys
import tempfile
from collections.abc import Callable
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, unquote, urlsplit

import psycopg
import pymysql

import quorate
import quorate.sql

WITHDRAW = "UPDATE example_account SET balance = balance - 30"
DEPOSIT = "UPDATE example_account SET balance = balance + 30"


class Bank(NamedTuple):
    """The URLs of two databases, each with one account."""

    postgres_url: str
    mariadb_url: str

    def postgres(self) -> Any:
        return psycopg.connect(self.postgres_url)

    def mariadb(self) -> Any:
        url = urlsplit(self.mariadb_url)
        return pymysql.connect(
            host=url.hostname,
            port=url.port or 3306,
            user=unquote(url.username or ""),
            password=unquote(url.password or ""),
            database=url.path.lstrip("/"),
            unix_socket=dict(parse_qsl(url.query)).get("unix_socket"),
        )

    def coordinator(self, client: quorate.Client) -> quorate.sql.Coordinator:
        return quorate.sql.Coordinator(client, {"checking": self.postgres, "savings": self.mariadb})


def transfer_with_two_phase_commit(bank: Bank, store: str) -> None:
    postgres = bank.postgres()
    mariadb = bank.mariadb().cursor()
    postgres.tpc_begin("example")
    mariadb.execute("XA START 'example'")
    postgres.execute(WITHDRAW)
    mariadb.execute(DEPOSIT)
    postgres.tpc_prepare()
    mariadb.execute("XA END 'example'")
    mariadb.execute("XA PREPARE 'example'")
    # The decision to commit is made here, and only this process knows it.
    postgres.tpc_commit()
    mariadb.execute("XA COMMIT 'example'")


def transfer_with_quorate(bank: Bank, store: str) -> None:
    postgres = bank.postgres()
    mariadb = bank.mariadb()
    with bank.coordinator(quorate.Client(store)).transaction() as tx:
        tx.enlist(postgres)
        tx.enlist(mariadb)
        postgres.execute(WITHDRAW)
        mariadb.cursor().execute(DEPOSIT)


def die_during(transfer: Callable[[Bank, str], None], bank: Bank, store: str) -> None:
    """Run a transfer, and kill this process just before it tells MariaDB to commit."""
    query = pymysql.Connection.query

    def query_or_die(connection: Any, sql: str, unbuffered: bool = False) -> Any:
        if "XA COMMIT" in sql:
            os.kill(os.getpid(), signal.SIGKILL)
        return query(connection, sql, unbuffered)

    pymysql.Connection.query = query_or_die
    transfer(bank, store)


def run(connect: Callable[[], Any], *statements: str) -> Any:
    """Run statements in a transaction, and return the first value that the last one selects."""
    with connect() as connection, connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)
        value = cursor.fetchone()[0] if cursor.description else None
        connection.commit()
        return value


def show_balances(bank: Bank) -> None:
    query = "SELECT balance FROM example_account"
    checking = run(bank.postgres, query)
    savings = run(bank.mariadb, query)
    print(f"  PostgreSQL has {checking}, MariaDB has {savings}: {checking + savings} in all.")


def demonstrate(transfer: Callable[[Bank, str], None], bank: Bank, store: str, wait_s: int) -> None:
    """Kill a process during a transfer, and see what the next customer finds."""
    for connect in bank.postgres, bank.mariadb:
        run(
            connect,
            "CREATE TABLE IF NOT EXISTS example_account (balance INT)",
            "DELETE FROM example_account",
            "INSERT INTO example_account VALUES (100)",
        )
    show_balances(bank)
    spawn = multiprocessing.get_context("spawn")
    process = spawn.Process(target=die_during, args=(transfer, bank, store))
    process.start()
    process.join()
    if process.exitcode != -signal.SIGKILL:
        sys.exit("The transfer failed before it could be killed.")
    print("  The coordinator of a transfer of 30 was killed between the two commits.")
    try:
        run(bank.mariadb, f"SELECT balance FROM example_account FOR UPDATE WAIT {wait_s}")
        print("  The next customer gets the account in MariaDB.")
    except pymysql.OperationalError:
        print("  The next customer times out: the account in MariaDB stays locked.")
    show_balances(bank)


def main(bank: Bank) -> None:
    # This process stands for any other process of the application. It only has a coordinator open.
    with (
        tempfile.TemporaryDirectory() as store,
        quorate.Client(store) as client,
        bank.coordinator(client) as coordinator,
    ):
        coordinator.install()

        print("Plain two-phase commit")
        demonstrate(transfer_with_two_phase_commit, bank, store, wait_s=2)
        with bank.mariadb() as connection:
            connection.autocommit(True)
            connection.query("XA COMMIT 'example'")
        print("  An operator has to work out what was decided, and type XA COMMIT.")
        show_balances(bank)

        print("Two-phase commit with the decision in Quorate")
        demonstrate(transfer_with_quorate, bank, store, wait_s=60)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Bank(*sys.argv[1:]))
