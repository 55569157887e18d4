"""Today's code uses the tables that each version has created, even if a later one adds columns."""

import contextlib
import sqlite3
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

import quorate
import quorate.sql
from quorate.sql.connection import adapt
from quorate.sql.outbox.scheduled import ScheduledTable
from quorate.sql.outbox.table import MessageTable
from support.compatibility.versions import (
    RECORDINGS,
    VERSIONS,
    changes,
    meaning,
    recorded,
)
from support.servers.server import Database
from support.sql.two_phase.accounts import Accounts
from support.waiting import HANG_S

each_version = pytest.mark.parametrize("version", VERSIONS)

ADD_COLUMN = "ALTER TABLE {} ADD COLUMN later INT"


@contextlib.contextmanager
def recorded_tables(version: str) -> Iterator[sqlite3.Connection]:
    """The tables of a version, with a further column in each."""
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.executescript((RECORDINGS / version / "sqlite.sql").read_text())
        tables = "SELECT name FROM sqlite_master WHERE type = 'table' AND name LIKE 'quorate%'"
        for (table,) in database.execute(tables).fetchall():
            database.execute(ADD_COLUMN.format(table))
        quorate.sql.create_outbox(database)
        quorate.sql.create_inbox(database)
        yield database


@each_version
def test_the_fence_the_outbox_and_the_inbox_go_on(version: str) -> None:
    outbox = quorate.sql.Outbox("orders")
    with recorded_tables(version) as database:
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


@each_version
def test_scheduled_messages_go_on(version: str) -> None:
    outbox = quorate.sql.Outbox("reminders")
    with recorded_tables(version) as database:
        expected = recorded(version, "scheduled.json")
        # Releases up to 0.4.0 have listed each time in UTC, and not in the zone of its schedule.
        zones = (datetime.fromisoformat(it["scheduled"]).tzinfo for it in expected)
        pairs = zip(outbox.scheduled(database), zones, strict=True)
        listed = [it._replace(scheduled=it.scheduled.astimezone(zone)) for it, zone in pairs]
        assert list(changes(expected, meaning(listed))) == []

        sql = adapt(database)
        scheduled = ScheduledTable(sql, "reminders")
        repeating = sql.run(scheduled.entries(10, repeating=True))
        assert {
            it.message.name: (str(it.repetition), it.repetition.catch_up) for it in repeating
        } == {
            "yearly": ("0 3 1 1 * (Europe/Paris)", 1),
            "daily": ("every 86,400s", 3),
        }
        # Whether these two are due depends on today's date.
        assert outbox.cancel(database, "yearly")
        assert outbox.cancel(database, "daily")

        assert sql.run(scheduled.enqueue_due(10)) == 1
        due = sql.run(MessageTable(sql, "reminders").due(10))
        assert [(it.payload, it.headers, it.scheduled.year) for it in due] == [
            ("enqueued", {"trace": "1"}, 2020),
            ("due", {"trace": "2"}, 2020),
        ]
        assert [it.name for it in outbox.scheduled(database)] == ["once"]


@pytest.mark.external
@each_version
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
