"""The relay's search for messages: its order, and its cost beside many failed messages."""

import contextlib
import sqlite3
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from quorate.sql import create_outbox
from quorate.sql.connection import SqlConnection, adapt
from quorate.sql.drivers import Dialect
from quorate.sql.outbox import table
from quorate.sql.outbox.schema import KEY_INDEX, MESSAGES, has_key_index, now_ms
from quorate.sql.outbox.table import NEVER, MessageTable, Reservation
from support.servers.marks import database_cases
from support.servers.server import Database
from support.sql.outbox.shop import OUTBOX, add_failed_messages

KINDS = "sqlite", "postgres", "mariadb", "mysql"
LATER = now_ms() + 10**9


@contextlib.contextmanager
def outbox_in(
    kind: str, request: pytest.FixtureRequest, *, has_index: bool = True
) -> Iterator[Any]:
    """Yield a connection. Without the index, the table is as release 0.1.0 creates it."""
    is_sqlite = kind == "sqlite"
    connection = (
        sqlite3.connect(":memory:") if is_sqlite else request.getfixturevalue(kind).connect()
    )
    with contextlib.closing(connection):
        create_outbox(connection)
        sql = adapt(connection)
        if not has_index:
            of_table = f" ON {MESSAGES}" if sql.dialect is Dialect.MYSQL else ""
            sql.run(sql.execute(f"DROP INDEX {KEY_INDEX}{of_table}"))
        assert sql.run(has_key_index(sql)) == has_index
        connection.commit()
        yield connection


def counter(sql: SqlConnection, name: str) -> int:
    """Return a status variable of MariaDB. Some also count what earlier sessions have done."""
    return int(sql.run(sql.fetch("SHOW SESSION STATUS LIKE ?", name))[0][1])


def due(sql: SqlConnection, limit: int) -> list[Any]:
    return [message.payload for message in sql.run(MessageTable(sql, OUTBOX.name).due(limit))]


@pytest.mark.parametrize("has_index", [True, False])
@pytest.mark.parametrize("kind", database_cases(KINDS))
def test_no_message_overtakes_one_of_its_key(
    kind: str, has_index: bool, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each key has two messages, and the first is in the state after which the key is named. The
    short list of blocked keys is empty, so that the index alone must find them."""
    monkeypatch.setattr(table, "LISTED_KEYS_MAX", 0)
    states = {
        "reserved": Reservation.SHARED,
        "waiting": LATER,
        "dead": NEVER,
        "late": 2,
        "early": 1,
    }
    with outbox_in(kind, request, has_index=has_index) as connection:
        sql = adapt(connection)
        for key, state in {**states, "free": 0}.items():
            first = OUTBOX.send(connection, f"{key} 1", key=key)
            OUTBOX.send(connection, f"{key} 2", key=key)
            messages = MessageTable(sql, OUTBOX.name)
            if state > 0:
                sql.run(messages.postpone(first, "failed", state))
            elif state:
                sql.run(messages.reserve([first], Reservation.SHARED))
        waiting = OUTBOX.send(connection, "waiting without a key")
        sql.run(sql.execute(f"UPDATE {MESSAGES} SET due = ? WHERE id = ?", LATER, waiting))
        OUTBOX.send(connection, "without a key")
        if sql.dialect is Dialect.MYSQL and not has_index:  # one query takes all in their order
            retried = ["late 1", "late 2", "early 1", "early 2"]
            assert due(sql, 100) == [*retried, "free 1", "free 2", "without a key"]
            return
        assert due(sql, 1) == ["early 1"]
        assert sorted(due(sql, 3)) == ["early 1", "free 1", "late 1"]
        assert due(sql, 100)[2:] == ["free 1", "free 2", "without a key"]


@pytest.mark.parametrize("kind", database_cases(KINDS))
def test_a_retry_waits_for_another_message_that_blocks_its_key(
    kind: str, request: pytest.FixtureRequest
) -> None:
    """Each key has a retry that is due. Two keys also have a message that is reserved or dead."""
    with outbox_in(kind, request) as connection:
        sql = adapt(connection)
        messages = MessageTable(sql, OUTBOX.name)
        sql.run(messages.reserve([OUTBOX.send(connection, "", key="reserved")], Reservation.SHARED))
        sql.run(messages.postpone(OUTBOX.send(connection, "", key="dead"), "failed", NEVER))
        for key in "reserved", "dead", "free":
            sql.run(messages.postpone(OUTBOX.send(connection, key, key=key), "failed", 1))
        assert due(sql, 100) == ["free"]


@pytest.mark.external
def test_mariadb_does_the_least_work_for_a_retry(request: pytest.FixtureRequest) -> None:
    """100 retries are found and reserved. A row of a temporary table means that MariaDB has cached
    a subquery. Each index on `due` costs a reservation one more write, and the search needs only
    one."""
    with outbox_in("mariadb", request) as connection:
        add_failed_messages(connection, 300, 1)
        sql = adapt(connection)
        messages = MessageTable(sql, OUTBOX.name)
        due(sql, 1)
        before = counter(sql, "Handler_tmp_write")
        rows = sql.run(messages.due_entries(100))
        sql.run(messages.reserve_rows(rows, Reservation.SHARED))
        assert counter(sql, "Handler_tmp_write") - before < 20  # the SHOW statements write a few
        assert len(sql.run(messages.reserved())) == 100
        assert len(sql.run(sql.fetch(f"SHOW INDEX FROM {MESSAGES} WHERE Column_name = 'due'"))) == 1


def work_of_a_batch(connection: Any) -> int:
    """Return the instructions of SQLite, or the rows that a server has read, for one batch."""
    sql, count = adapt(connection), [0]

    def step() -> None:
        count[0] += 1

    def rows_read() -> int:
        if sql.dialect is Dialect.MYSQL:
            rows = sql.run(sql.fetch("SHOW SESSION STATUS LIKE 'Handler_read%'"))
            return sum(int(value) for _, value in rows)
        returned = "sum(pg_stat_get_xact_tuples_returned(oid))"
        return int(
            sql.run(sql.fetch(f"SELECT {returned} FROM pg_class WHERE relname ~ 'outbox'"))[0][0]
        )

    if sql.dialect is Dialect.SQLITE:
        connection.set_progress_handler(step, 10)
        assert len(due(sql, 100)) == 100
        return count[0]
    before = rows_read()
    assert len(due(sql, 100)) == 100
    return rows_read() - before


@pytest.mark.parametrize("retry_at", [LATER, 1], ids=["awaiting their retry", "all due again"])
@pytest.mark.parametrize("kind", database_cases(KINDS))
def test_a_batch_costs_the_same_beside_ten_times_as_many_failed_messages(
    kind: str, retry_at: int, request: pytest.FixtureRequest
) -> None:
    """1,000 or 10,000 messages have failed, and 100 new ones follow them."""
    costs = []
    with outbox_in(kind, request) as connection:
        sql = adapt(connection)
        for failed in 1000, 10_000:
            sql.run(sql.execute(f"DELETE FROM {MESSAGES}"))
            add_failed_messages(connection, failed, retry_at)
            for number in range(100):
                OUTBOX.send(connection, number, key=f"new {number}")
            connection.commit()
            sql.run(sql.execute(f"ANALYZE {'TABLE' * (sql.dialect is Dialect.MYSQL)} {MESSAGES}"))
            due(sql, 100)  # the first scan of an index also visits the deleted rows
            costs.append(work_of_a_batch(connection))
    assert 0 < costs[1] <= 1.5 * costs[0]


@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_mysql_skips_the_backlog_of_a_blocked_key_without_reading_its_rows(
    kind: str, request: pytest.FixtureRequest
) -> None:
    """300 messages wait behind a dead one. Fetching each of their rows would double the cost of a
    poll, so the plan may reach the table only by the number of a message that was chosen."""
    with outbox_in(kind, request) as connection:
        sql, plans = adapt(connection), []
        dead, *_ = [OUTBOX.send(connection, number, key="stuck") for number in range(301)]
        sql.run(MessageTable(sql, OUTBOX.name).postpone(dead, "failed", NEVER))
        fetch = sql.fetch

        async def explaining(query: str, *parameters: object) -> Any:
            if "due = 0" in query:
                plans.extend(await fetch(f"EXPLAIN {query}", *parameters))
            return await fetch(query, *parameters)

        with mock.patch.object(sql, "fetch", explaining):
            assert due(sql, 100) == []
    [extra] = [plan[-1] for plan in plans if plan[2] == "message"]
    assert "Using index" in extra.split("; ")


@pytest.mark.external
def test_mariadb_looks_a_blocked_key_up_once_for_its_whole_backlog(
    request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    """300 messages wait behind a dead one, whose key is not on the short list. MariaDB caches the
    lookup only if it depends on nothing but the key."""
    monkeypatch.setattr(table, "LISTED_KEYS_MAX", 0)
    with outbox_in("mariadb", request) as connection:
        sql = adapt(connection)
        dead, *_ = [OUTBOX.send(connection, number, key="stuck") for number in range(301)]
        sql.run(MessageTable(sql, OUTBOX.name).postpone(dead, "failed", NEVER))
        before = counter(sql, "Subquery_cache_miss")
        assert due(sql, 100) == []
        assert 0 < counter(sql, "Subquery_cache_miss") - before <= 3  # one for each subquery


@pytest.mark.external
def test_postgresql_hashes_any_number_of_blocked_keys_without_the_index(
    postgres: Database, request: pytest.FixtureRequest
) -> None:
    """With the smallest work_mem, 5,000 keys are what 60,000 are with the default."""
    with outbox_in("postgres", request, has_index=False) as connection:
        add_failed_messages(connection, 5000, LATER)
        connection.execute("ANALYZE; SET work_mem = '64kB'")
        messages, sql = MessageTable(adapt(connection), OUTBOX.name), adapt(connection)
        query = f"EXPLAIN SELECT 1 FROM {MESSAGES} AS message WHERE {messages._key_is_free()}"
        plan = str(sql.run(sql.fetch(query, *messages._key_parameters(0))))
    assert plan.count("hashed SubPlan") == 2


@pytest.mark.external
def test_an_existing_table_gets_the_index_unless_a_sender_would_have_to_wait(
    postgres: Database, request: pytest.FixtureRequest
) -> None:
    with outbox_in("postgres", request, has_index=False) as connection, postgres.connect() as slow:
        sql = adapt(connection)
        OUTBOX.send(slow, "uncommitted")
        create_outbox(connection)
        assert not sql.run(has_key_index(sql))
        slow.commit()
        create_outbox(connection)
        assert sql.run(has_key_index(sql))
