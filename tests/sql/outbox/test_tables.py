"""The statements on due and scheduled messages, without a relay."""

import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from typing import Any
from unittest import mock

import pytest

from quorate import InvalidValue, UsageError
from quorate.sql import create_inbox, create_outbox
from quorate.sql.connection import adapt, run_blocking
from quorate.sql.outbox.batches import CHARACTERS_MAX, ROWS_MAX, RowBatches
from quorate.sql.outbox.scheduled import ScheduledTable
from quorate.sql.outbox.schema import KEY_INDEX
from quorate.sql.outbox.table import MessageTable, Reservation
from support.servers.marks import database_cases
from support.servers.server import Database
from support.sql.outbox.shop import OUTBOX

PAST = datetime(2001, 1, 1, tzinfo=UTC)


@pytest.fixture
def database() -> Iterator[sqlite3.Connection]:
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        yield database


@pytest.fixture
def messages(database: sqlite3.Connection) -> MessageTable:
    return MessageTable(adapt(database), OUTBOX.name)


@pytest.fixture
def scheduled(database: sqlite3.Connection) -> ScheduledTable:
    return ScheduledTable(adapt(database), OUTBOX.name)


def test_a_message_is_dropped_only_in_the_state_that_the_operator_expects(
    database: sqlite3.Connection, messages: MessageTable
) -> None:
    ids = {is_reserved: OUTBOX.send(database, {}) for is_reserved in (False, True)}
    run_blocking(messages.reserve([ids[True]], Reservation.SHARED))
    for is_reserved, id in ids.items():
        assert not run_blocking(messages.drop(id, is_reserved=not is_reserved))
        assert run_blocking(messages.drop(id, is_reserved=is_reserved))


@pytest.mark.parametrize("kind", database_cases(["postgres", "mariadb", "mysql"]))
@pytest.mark.parametrize("count", [2, 40])
def test_a_batch_takes_few_statements_and_waits_for_no_sender(
    kind: str, count: int, request: pytest.FixtureRequest
) -> None:
    async def deliver() -> list[int]:
        messages = MessageTable(sql, OUTBOX.name)
        await ScheduledTable(sql, OUTBOX.name).enqueue_due(100)
        rows = await messages.due_entries(100)
        await messages.reserve_rows(rows, Reservation.SHARED)
        due = [row.message for row in rows]
        await messages.delete([message.id for message in due])
        return [message.payload for message in due]

    database = request.getfixturevalue(kind)
    with database.connect() as relay, database.connect() as slow:
        create_outbox(relay)
        for number in range(count):
            OUTBOX.send(relay, number, at=PAST)
            OUTBOX.send(relay, count + number, repeat="@yearly", name=str(number))
        sql = adapt(relay)
        overdue = "UPDATE quorate_outbox_scheduled SET due = 1, scheduled = 1500000000000"
        sql.run(sql.execute(f"{overdue} WHERE name IS NOT NULL"))
        limit = "lock_timeout = 1000" if kind == "postgres" else "innodb_lock_wait_timeout = 1"
        sql.run(sql.execute(f"SET {limit}"))
        relay.commit()
        OUTBOX.send(slow, "uncommitted")
        OUTBOX.send(slow, "uncommitted", at=PAST)
        with mock.patch.object(sql, "_execute", wraps=sql._execute) as statements:
            assert sql.run(deliver()) == list(range(2 * count))
        # One statement looks for the index, once per connection. In PostgreSQL, two more enclose it
        # in a savepoint, because the role may not read the catalog. MySQL takes no union.
        expected = 13 if kind == "postgres" else 12
        assert (statements.call_count, OUTBOX.waiting(relay)) == (expected, [])
        following = OUTBOX.scheduled(relay)
        assert len({message.id for message in following}) == count
        assert min(message.scheduled for message in following) > datetime.now(UTC)


@pytest.mark.parametrize(("size", "count"), [(0, ROWS_MAX + 1), (CHARACTERS_MAX // 2, 3)])
def test_an_insert_is_split_by_rows_and_by_size(size: int, count: int) -> None:
    sql = mock.AsyncMock()
    run_blocking(RowBatches(sql, "table", "id", index="id").insert("id", [("x" * size,)] * count))
    assert [len(call.args) - 1 for call in sql.execute.mock_calls] == [count - 1, 1]


@pytest.mark.parametrize("dialect", ["postgresql", "mysql", "sqlite"])
def test_an_offline_migration_prints_the_tables_and_cannot_send(dialect: str) -> None:
    from sqlalchemy import create_mock_engine

    script = []
    offline = create_mock_engine(f"{dialect}://", lambda clause, _: script.append(str(clause)))
    create_outbox(offline)
    create_inbox(offline)
    with pytest.raises(UsageError, match="--sql"):
        OUTBOX.send(offline, {})
    assert sum("CREATE TABLE" in statement for statement in script) == 5
    assert sum(KEY_INDEX in statement for statement in script) == 1


@pytest.mark.external
def test_a_payload_may_exceed_the_text_type_of_mariadb(mariadb: Database) -> None:
    with mariadb.connect() as connection:
        create_outbox(connection)
        OUTBOX.send(connection, payload := "x" * 2**16, delay=1)
        assert [message.payload for message in OUTBOX.scheduled(connection)] == [payload]


def test_scheduled_messages_are_listed_by_kind_and_dropped_by_id(
    database: sqlite3.Connection, scheduled: ScheduledTable
) -> None:
    ids = {
        False: OUTBOX.send(database, {}, delay=1),
        True: OUTBOX.send(database, {}, repeat=1, name="tick"),
    }
    for repeating, id in ids.items():
        [entry] = run_blocking(scheduled.entries(10, repeating=repeating))
        assert entry.message.id == id
    assert [run_blocking(scheduled.drop(ids[True])) for _ in range(2)] == [True, False]


def test_a_message_that_the_relay_takes_between_two_statements_is_not_reported_as_dropped() -> None:
    sql = mock.AsyncMock(**{"fetch.return_value": [("slot",)], "execute.return_value": 0})
    assert not run_blocking(ScheduledTable(sql, OUTBOX.name).drop("id"))


def test_a_message_that_is_skipped_holds_back_only_the_later_ones_of_its_key(
    database: sqlite3.Connection, messages: MessageTable, scheduled: ScheduledTable
) -> None:
    for name, key in ("cancelled", "a"), ("held", "a"), ("replaced", None), ("free", None):
        OUTBOX.send(database, name, key=key, at=PAST, name=name)
    found = run_blocking(scheduled._due(round(time.time() * 1000), 10))
    OUTBOX.cancel(database, "cancelled")
    OUTBOX.send(database, "replaced", delay=3600, name="replaced")
    with mock.patch.object(scheduled, "_due", return_value=found):
        assert run_blocking(scheduled.enqueue_due(10)) == 1
    assert [message.payload for message in run_blocking(messages.due(10))] == ["free"]


@pytest.mark.parametrize(
    ("change", "next_s"),
    [
        ({"catch_up": 2}, 1010),
        ({"at": datetime.fromtimestamp(1010, UTC)}, 1010),
        ({"repeat": 7}, 2002),
    ],
)
def test_sending_again_keeps_an_overdue_time_only_if_the_new_schedule_has_it(
    database: sqlite3.Connection, change: dict[str, Any], next_s: int
) -> None:
    for now_s, options in (1000, {}), (2000, change):
        with mock.patch.object(time, "time", return_value=now_s):
            OUTBOX.send(database, {}, **{"repeat": 10, "name": "tick", **options})
    [message] = OUTBOX.scheduled(database)
    assert message.scheduled.timestamp() == next_s


def test_cancel_rejects_an_empty_name(database: sqlite3.Connection) -> None:
    with pytest.raises(InvalidValue, match="name"):
        OUTBOX.cancel(database, "")


def test_a_single_message_that_replaces_another_gets_a_new_id(database: sqlite3.Connection) -> None:
    """Otherwise an inbox would take it for a duplicate of the first, which it may have seen."""
    first, second = (OUTBOX.send(database, {}, name="reminder", at=PAST) for _ in range(2))
    assert first != second


def test_only_a_time_of_a_repetition_that_is_gone_counts_as_cancelled(
    database: sqlite3.Connection, scheduled: ScheduledTable
) -> None:
    OUTBOX.send(database, {}, repeat=60, name="tick")
    [message] = OUTBOX.scheduled(database)
    assert not run_blocking(scheduled.is_cancelled(message))
    OUTBOX.cancel(database, "tick")
    assert run_blocking(scheduled.is_cancelled(message))
    OUTBOX.send(database, {})
    assert not run_blocking(scheduled.is_cancelled(OUTBOX.waiting(database)[0]))
