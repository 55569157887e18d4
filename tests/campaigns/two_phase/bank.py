"""Accounts in two databases, a journal of transfers in each, and the audit of both."""

import contextlib
import enum
import secrets
import time
from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

import psycopg
import pymysql

from support.servers.server import Database
from support.sql.two_phase.accounts import xa_branches

ACCOUNTS = 200
BALANCE = 1000
BOTH = ("postgres", "xa")
"""The names of the databases. The second is MariaDB or MySQL."""


@dataclass(frozen=True)
class Order:
    """One call for a transfer.

    Attributes:
        key: The idempotency key. All orders with one key have the same account and databases.
        databases: The names of those that it writes to. With one, it commits in one phase.
        call: Tells the call from all others, even those with the same key.
    """

    account: int
    key: str | None = None
    databases: tuple[str, ...] = BOTH
    call: str = field(default_factory=lambda: secrets.token_hex(8))


class Told(enum.StrEnum):
    """What the caller of a transfer was told."""

    COMMITTED = "committed"
    REPEATED = "repeated"  # some call has committed the key
    ABORTED = "aborted"
    IN_DOUBT = "in doubt"
    DAMAGED = "damaged"
    ERROR = "error"  # of SQLAlchemy's two-phase commit, which does not say what was committed


class Answer(NamedTuple):
    """What the caller of a transfer was told.

    Attributes:
        result: What the call returned: the id of an attempt.
        transaction: The id of a transaction in doubt.
        style: The `Style` of the teller.
    """

    order: Order
    told: Told
    result: str | None = None
    transaction: str | None = None
    style: str = ""


class Entry(NamedTuple):
    """A row of a journal. Each attempt writes its own, so nothing but Quorate prevents a second.

    Attributes:
        transfer: The idempotency key, or else the call.
        databases: The number of databases that must have the row.
    """

    attempt: str
    call: str
    transfer: str
    databases: int


def false_answers(answers: Iterable[Answer], journal: Collection[Entry]) -> list[Answer]:
    """Return the answers that the committed entries contradict."""
    attempts = {entry.call: entry.attempt for entry in journal}
    transfers = {entry.transfer for entry in journal}

    def is_true(answer: Answer) -> bool:
        attempt = attempts.get(answer.order.call)
        match answer.told:
            case Told.COMMITTED:  # there is no result if `outcome` has cleared up a doubt
                return attempt is not None and answer.result in (attempt, None)
            case Told.REPEATED:
                return answer.order.key in transfers
            case Told.ABORTED:
                return attempt is None
        return answer.told is not Told.DAMAGED  # no fault here makes a database lose a branch

    return [answer for answer in answers if not is_true(answer)]


@dataclass(frozen=True)
class Audit:
    """The state of the bank, compared with what callers were told.

    Attributes:
        committed: The number of transfers that are in both databases.
        money: The amount that was made or, if it is negative, lost.
        halves: The transfers that are in only one database.
        doubled: The keys that more than one attempt has committed.
        lies: The answers that are false.
        prepared: The branches that are still prepared.
    """

    committed: int
    money: int
    halves: list[str]
    doubled: list[str]
    lies: list[Answer]
    prepared: list[str]

    @property
    def problems(self) -> list[str]:
        """What is wrong; empty if nothing is."""
        found = {
            "money made or lost": self.money,
            "in one database only": self.halves,
            "applied twice": self.doubled,
            "false answer": self.lies,
            "stays prepared": self.prepared,
        }
        return [name for name, evidence in found.items() if evidence]


class Bank:
    """The auditor's view of the databases. It uses neither Quorate nor the faulty wires."""

    def __init__(self, postgres: Database, xa: Database) -> None:
        self.postgres = postgres
        self.xa = xa
        self.databases = (postgres, xa)
        rows = ", ".join(f"({account}, {BALANCE})" for account in range(ACCOUNTS))
        for database in self.databases:
            database.sql(
                "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)",
                "CREATE TABLE journal (attempt VARCHAR(16) PRIMARY KEY,"
                " made_by VARCHAR(16), transfer VARCHAR(64), copies INT)",
                f"INSERT INTO accounts VALUES {rows}",
            )

    def prepared(self) -> set[str]:
        """The names of all prepared branches."""
        return {*self._prepared_in_postgres(), *self._prepared_in_xa()}

    def is_free(self, account: int | None = None) -> bool:
        """Whether an account, or else every account, can be locked in both databases."""
        where = "" if account is None else f"WHERE id = {account}"
        try:
            for database in self.databases:
                database.sql(f"SELECT 1 FROM accounts {where} FOR UPDATE NOWAIT")
        except psycopg.errors.LockNotAvailable, pymysql.OperationalError:
            return False
        return True

    def audit(self, answers: Iterable[Answer]) -> Audit:
        """Compare the databases with each other, and with the answer to each transfer."""
        prepared = self.prepared()
        total = sum(each.sql("SELECT sum(balance) FROM accounts")[0][0] for each in self.databases)
        journal = Counter(
            Entry(*row) for each in self.databases for row in each.sql("SELECT * FROM journal")
        )
        transfers = Counter(entry.transfer for entry in journal)
        return Audit(
            committed=list(journal.values()).count(2),
            money=int(total) - 2 * ACCOUNTS * BALANCE,
            halves=[entry.transfer for entry, found in journal.items() if found < entry.databases],
            doubled=[transfer for transfer, times in transfers.items() if times > 1],
            lies=false_answers(answers, journal),
            prepared=sorted(prepared),
        )

    def has_commit_markers(self) -> bool:
        """Whether a database still has the commit marker of a transaction."""
        return any(each.sql("SELECT 1 FROM quorate_markers") for each in self.databases)

    def roll_back_branches(self) -> bool:
        """Try to roll back what is prepared, and return whether nothing was."""
        in_postgres = self._prepared_in_postgres()
        in_xa = self._prepared_in_xa()
        for name in in_postgres:
            self.postgres.sql(f"ROLLBACK PREPARED '{name}'")
        if in_xa:
            time.sleep(0.2)  # a branch gets hidden if it is finished while its connection ends
        for name in in_xa:
            with contextlib.suppress(pymysql.Error):
                self.xa.sql(f"XA ROLLBACK '{name}'")
        return not (in_postgres or in_xa)

    def reset(self) -> None:
        """Undo all transfers."""
        for database in self.databases:
            database.sql(f"UPDATE accounts SET balance = {BALANCE}", "DELETE FROM journal")

    def _prepared_in_postgres(self) -> list[str]:
        return [row[0] for row in self.postgres.sql("SELECT gid FROM pg_prepared_xacts")]

    def _prepared_in_xa(self) -> list[str]:
        return xa_branches(self.xa)
