"""Accounts in two databases, a journal of transfers in each, and the audit of both."""

from __future__ import annotations

import contextlib
import enum
import time
from collections.abc import Mapping
from dataclasses import dataclass

import psycopg
import pymysql

from servers.server import Database

ACCOUNTS = 200
BALANCE = 1000


class Told(enum.StrEnum):
    """What the caller of a transfer was told."""

    COMMITTED = "committed"
    ABORTED = "aborted"
    IN_DOUBT = "in doubt"
    DAMAGED = "damaged"
    ERROR = "error"  # of SQLAlchemy's two-phase commit, which does not say what was committed


@dataclass(frozen=True)
class Audit:
    """The state of the bank, compared with what callers were told.

    Attributes:
        committed: The number of transfers that are in both databases.
        money: The amount that was made or, if it is negative, lost.
        halves: The transfers that are in only one database.
        lies: The transfers whose callers were told something false.
        prepared: The branches that are still prepared.
    """

    committed: int
    money: int
    halves: list[str]
    lies: list[str]
    prepared: list[str]

    @property
    def problems(self) -> list[str]:
        """What is wrong; empty if nothing is."""
        found = {
            "money made or lost": self.money,
            "in one database only": self.halves,
            "false answer": self.lies,
            "stays prepared": self.prepared,
        }
        return [name for name, evidence in found.items() if evidence]


class Bank:
    """The auditor's view of the databases. It uses neither Quorate nor the faulty wires."""

    def __init__(self, postgres: Database, mariadb: Database) -> None:
        self.postgres = postgres
        self.mariadb = mariadb
        self.databases = (postgres, mariadb)
        rows = ", ".join(f"({account}, {BALANCE})" for account in range(ACCOUNTS))
        for database in self.databases:
            database.sql(
                "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)",
                "CREATE TABLE journal (transfer VARCHAR(64) PRIMARY KEY)",
                f"INSERT INTO accounts VALUES {rows}",
            )

    def prepared(self) -> set[str]:
        """The names of all prepared branches."""
        return {*self._prepared_in_postgres(), *self._prepared_in_mariadb()}

    def is_free(self, account: int | None = None) -> bool:
        """Whether an account, or else every account, can be locked in both databases."""
        where = "" if account is None else f"WHERE id = {account}"
        try:
            for database in self.databases:
                database.sql(f"SELECT 1 FROM accounts {where} FOR UPDATE NOWAIT")
        except (psycopg.errors.LockNotAvailable, pymysql.OperationalError):
            return False
        return True

    def audit(self, answers: Mapping[str, Told]) -> Audit:
        """Compare the databases with each other, and with the answer to each transfer."""
        prepared = self.prepared()
        total = sum(each.sql("SELECT sum(balance) FROM accounts")[0][0] for each in self.databases)
        here, there = (
            {row[0] for row in each.sql("SELECT transfer FROM journal")} for each in self.databases
        )
        both = here & there
        either = here | there
        lies = [
            transfer
            for transfer, told in answers.items()
            if (told is Told.COMMITTED and transfer not in both)
            or (told is Told.ABORTED and transfer in either)
            or told is Told.DAMAGED  # no fault here makes a database lose a prepared branch
        ]
        money = int(total) - 2 * ACCOUNTS * BALANCE
        return Audit(len(both), money, sorted(here ^ there), lies, sorted(prepared))

    def has_commit_markers(self) -> bool:
        """Whether a database still has the commit marker of a transaction."""
        return any(each.sql("SELECT 1 FROM quorate_receipts") for each in self.databases)

    def roll_back_branches(self) -> bool:
        """Try to roll back what is prepared, and return whether nothing was."""
        in_postgres = self._prepared_in_postgres()
        in_mariadb = self._prepared_in_mariadb()
        for name in in_postgres:
            self.postgres.sql(f"ROLLBACK PREPARED '{name}'")
        if in_mariadb:
            time.sleep(0.2)  # a branch gets hidden if it is finished while its connection ends
        for name in in_mariadb:
            with contextlib.suppress(pymysql.Error):
                self.mariadb.sql(f"XA ROLLBACK '{name}'")
        return not (in_postgres or in_mariadb)

    def reset(self) -> None:
        """Undo all transfers."""
        for database in self.databases:
            database.sql(f"UPDATE accounts SET balance = {BALANCE}", "DELETE FROM journal")

    def _prepared_in_postgres(self) -> list[str]:
        return [row[0] for row in self.postgres.sql("SELECT gid FROM pg_prepared_xacts")]

    def _prepared_in_mariadb(self) -> list[str]:
        return [row[3].decode() for row in self.mariadb.sql("XA RECOVER")]
