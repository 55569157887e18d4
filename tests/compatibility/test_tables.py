"""Today's code uses the tables that each version has created, even if a later one adds columns."""

from __future__ import annotations

import contextlib
import sqlite3
from pathlib import Path
from types import SimpleNamespace

import pytest

import quorate
import quorate.sql
from compatibility.versions import HERE, VERSIONS, recorded
from quorate.service.sql.connection import adapt
from quorate.service.sql.outbox.table import MessageTable
from servers.server import Database
from service.sql.two_phase.accounts import Accounts
from waiting import HANG_S

pytestmark = pytest.mark.parametrize("version", VERSIONS)

ADD_COLUMN = "ALTER TABLE {} ADD COLUMN later INT"


def test_the_fence_the_outbox_and_the_inbox_go_on(version: str) -> None:
    outbox = quorate.sql.Outbox("orders")
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.executescript((HERE / version / "sqlite.sql").read_text())
        tables = "SELECT name FROM sqlite_master WHERE type = 'table' AND name LIKE 'quorate%'"
        for (table,) in database.execute(tables).fetchall():
            database.execute(ADD_COLUMN.format(table))
        quorate.sql.create_outbox(database)
        quorate.sql.create_inbox(database)

        with pytest.raises(quorate.Fenced):
            quorate.fence(database, SimpleNamespace(name="invoices", token=6))
        quorate.fence(database, SimpleNamespace(name="invoices", token=8))
        assert not quorate.sql.record_once(database, "a message")
        assert quorate.sql.record_once(database, "another message")
        outbox.send(database, {"state": "shipped"}, key="order 7")
        sql = adapt(database)
        due = sql.run(MessageTable(sql, "orders").due(10))
        assert [it.payload["state"] for it in due] == ["ordered", "paid", "shipped"]
        assert len(database.execute("SELECT * FROM quorate_outbox_key").fetchall()) == 1


def test_atomic_commit_goes_on(
    version: str, postgres: Database, mariadb: Database, tmp_path: Path
) -> None:
    for database in postgres, mariadb:
        for table, columns in recorded(version, "commit.json").items():
            database.sql(f"CREATE TABLE {table} ({columns})", ADD_COLUMN.format(table))
    with contextlib.ExitStack() as stack:
        cluster = stack.enter_context(quorate.LocalCluster(tmp_path, nodes=1, port=0))
        accounts = Accounts(
            postgres, mariadb, stack.enter_context(cluster.client(timeout=HANG_S)), stack
        )
        with accounts.coordinator().transaction(key="order 7") as tx:
            accounts.move(tx)
        assert accounts.moved() == (1, 1)
