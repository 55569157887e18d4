"""Accounts in a PostgreSQL and a MariaDB database, and ways to disturb a transfer between them."""

import contextlib
from collections.abc import Callable, Iterator
from typing import Any

import pytest

import quorate
import quorate.sql
from quorate.sql.two_phase.branch import Branch, State
from quorate.sql.two_phase.commit import Commit
from support.servers.server import Database
from support.waiting import HANG_S

WITHDRAW = "UPDATE here SET balance = balance - 1 WHERE id = {}"
DEPOSIT = "UPDATE there SET balance = balance + 1 WHERE id = {}"


class Crash(BaseException):
    """Stands for the death of the process."""


class Accounts:
    """Tables `here` in PostgreSQL and `there` in MariaDB, each with 100 accounts that hold 0.

    At night, each test runs a second time with a MySQL database as `mariadb`.
    """

    def __init__(
        self, postgres: Database, mariadb: Database, client: quorate.Client, stack: Any
    ) -> None:
        self.postgres = postgres
        self.mariadb = mariadb
        self.client = client
        self.stack: contextlib.ExitStack = stack
        rows = ", ".join(f"({id}, 0)" for id in range(100))
        for database, table in (postgres, "here"), (mariadb, "there"):
            create = f"CREATE TABLE IF NOT EXISTS {table} (id INT PRIMARY KEY, balance INT)"
            database.sql(create, f"DELETE FROM {table}", f"INSERT INTO {table} VALUES {rows}")
        with self.coordinator():
            for database in postgres, mariadb:
                database.sql("DELETE FROM quorate_markers", "DELETE FROM quorate_keys")

    def coordinator(self, client: Any = None, **options: Any) -> quorate.sql.Coordinator:
        """By default it does not recover, so that a slow machine aborts nothing."""
        databases = {"orders": self.postgres.url(), "ledger": self.mariadb.connect}
        options = {"recover": False, "idle_timeout": HANG_S} | options
        coordinator = quorate.sql.Coordinator(client or self.client, databases, **options)
        self.stack.enter_context(coordinator).install()
        return coordinator

    def connect(self, database: Database) -> Any:
        connection = database.connect()
        self.stack.callback(_close, connection)
        return connection

    def engines(self) -> tuple[Any, Any]:
        from sqlalchemy import create_engine

        one = create_engine(self.postgres.url("psycopg"))
        other = create_engine(self.mariadb.url("pymysql"), connect_args={"ssl_disabled": True})
        self.stack.callback(one.dispose)
        self.stack.callback(other.dispose)
        return one, other

    def move(
        self, tx: Any, one: Any = None, other: Any = None, account: int = 0
    ) -> tuple[Any, Any]:
        """Move 1 from PostgreSQL to MariaDB. Returns the two connections."""
        one = tx.enlist(one or self.connect(self.postgres))
        other = tx.enlist(other or self.connect(self.mariadb))
        one.execute(WITHDRAW.format(account))
        other.cursor().execute(DEPOSIT.format(account))
        return one, other

    def moved(self) -> tuple[int, int]:
        """How much has left PostgreSQL, and how much has arrived in MariaDB."""
        [(here,)] = self.postgres.sql("SELECT sum(balance) FROM here")
        [(there,)] = self.mariadb.sql("SELECT sum(balance) FROM there")
        return -here, there

    def prepared(self) -> list[str]:
        """The names of the prepared branches, those in PostgreSQL first."""
        query = "SELECT gid FROM pg_prepared_xacts WHERE database = current_database()"
        names = [name for (name,) in self.postgres.sql(query)]
        return names + xa_branches(self.mariadb)

    def leave_behind(self, step: str, *, client: Any = None, key: str | None = None) -> str:
        """Stop a transfer after a step of its commit, as if its process had died."""

        def disconnect(_: Commit, branch: Branch) -> None:
            if branch.state in (State.PREPARING, State.COMMITTING):
                branch.dialect.wait_for_response()  # so that the test sees the effect at once
            branch.abandon()

        def die() -> None:
            patch.setattr(Commit, "_end_branch", disconnect)
            raise Crash

        coordinator = self.coordinator(client)
        with (
            pytest.MonkeyPatch.context() as patch,
            after(step, die),
            pytest.raises(Crash),
            coordinator.transaction(key=key) as tx,
        ):
            self.move(tx)
        assert tx.id is not None
        return tx.id


def xa_branches(database: Database) -> list[str]:
    """The names of the prepared branches, which MariaDB returns as bytes, and MySQL as text."""
    names = [row[3] for row in database.sql("XA RECOVER")]
    return [name.decode() if isinstance(name, bytes) else name for name in names]


@contextlib.contextmanager
def after(step: str, action: Callable[[], object], owner: type = Commit) -> Iterator[None]:
    """Call `action` once, after the next return of a method."""
    original = getattr(owner, step)

    def wrapper(*arguments: Any, **options: Any) -> Any:
        patch.undo()
        result = original(*arguments, **options)
        action()
        return result

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(owner, step, wrapper)
        yield


def _close(connection: Any) -> None:
    if getattr(connection, "open", True):
        connection.close()
