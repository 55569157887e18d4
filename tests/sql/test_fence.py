"""The fence in a database: later holders keep out earlier ones, but only of the same lock."""

import sqlite3
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import ForeignToken, UsageError, fence_file, fence_headers
from quorate.errors import InvalidType
from quorate.sql.fence import create_fence, fence
from quorate.store.api.errors import Fenced
from quorate.testing import singleton_run
from support.client.helpers import Held


@pytest.fixture
def database(tmp_path: Path) -> Iterator[sqlite3.Connection]:
    with sqlite3.connect(tmp_path / "database") as connection:
        create_fence(connection)
        create_fence(connection)  # the table may already exist
    yield connection
    connection.close()


def test_an_earlier_holder_is_rejected_and_the_current_one_is_not(
    database: sqlite3.Connection,
) -> None:
    for token in (5, 5, 7, 7):
        fence(database, Held(token))
    with pytest.raises(Fenced, match=r"\b5\b.*raise-tokens 7"):
        fence(database, Held(5))
    fence(database, Held(7))
    fence(database.cursor(), Held(7))


def test_a_former_holder_is_rejected_even_if_rows_are_dictionaries(
    database: sqlite3.Connection,
) -> None:
    """Rows are dictionaries with psycopg's `dict_row` and PyMySQL's DictCursor."""
    fence(database, Held(7))
    database.row_factory = lambda cursor, row: {cursor.description[0][0]: row[0]}
    with pytest.raises(Fenced, match=r"\b5\b.*raise-tokens 7"):
        fence(database, Held(5))


def test_a_holder_that_has_only_read_keeps_earlier_ones_out(database: sqlite3.Connection) -> None:
    with database:
        fence(database, Held(7))
        database.execute("SELECT 1").fetchall()
    with pytest.raises(Fenced):
        fence(database, Held(5))


def test_a_rollback_also_removes_the_token(database: sqlite3.Connection) -> None:
    fence(database, Held(7))
    database.rollback()
    fence(database, Held(5))


def test_a_lock_that_is_not_held_is_rejected(database: sqlite3.Connection) -> None:
    with pytest.raises(Fenced):
        fence(database, Held(0))


def test_locks_of_any_name_have_separate_rows(database: sqlite3.Connection) -> None:
    long = "x" * 300
    names = ["", "a", "A", "a'b", 'a"b', "a%sb", "a:b", "a b", "a-b", "ä", "ａ", "鎖", "\0", "a\\"]
    names += [long, long + "1", "鎖" * 300, "鎖" * 299]
    for token, name in enumerate(names, 1):  # a shared row would be refused in the next loop
        fence(database, Held(token, name))
    for token, name in enumerate(names, 1):
        fence(database, Held(token, name))
    rows = database.execute("SELECT name FROM quorate_fence").fetchall()
    assert len({name.lower() for (name,) in rows}) == len(names)  # MySQL treats a and A as equal
    assert max(len(name) for (name,) in rows) <= 250


def test_transactions_of_two_holders_wait_for_each_other(
    database: sqlite3.Connection, tmp_path: Path
) -> None:
    """The earlier holder writes its token first, so the later one reads only after its commit."""
    database.execute("CREATE TABLE ledger (n)")
    fence(database, Held(5))
    seen = []

    def later() -> None:
        with sqlite3.connect(tmp_path / "database", timeout=60) as other:
            fence(other, Held(7))
            seen.extend(other.execute("SELECT n FROM ledger"))
        other.close()

    thread = threading.Thread(target=later)
    thread.start()
    database.execute("INSERT INTO ledger VALUES (1)")
    assert seen == []
    database.commit()
    thread.join()
    assert seen == [(1,)]
    with pytest.raises(Fenced):
        fence(database, Held(5))


def test_a_fence_keeps_the_lineage_that_came_first(database: sqlite3.Connection) -> None:
    for token in 5, 6:
        fence(database, Held(token, lineage=20))
    for lineage in 10, 30:
        with pytest.raises(ForeignToken):
            fence(database, Held(7, lineage=lineage))


@pytest.mark.parametrize("wrong", [7, "invoices", None])
def test_each_fence_asks_for_the_lock_instead_of_its_token_or_name(
    database: sqlite3.Connection, tmp_path: Path, wrong: Any
) -> None:
    with pytest.raises(InvalidType, match="pass the lock itself"):
        fence(database, wrong)
    with pytest.raises(InvalidType, match="pass the lock itself"):
        fence_headers(wrong)
    with pytest.raises(InvalidType, match="pass the lock itself"), fence_file(tmp_path, wrong):
        pass


def test_a_forked_child_passes_no_fence_with_the_run_of_its_parent(
    database: sqlite3.Connection,
) -> None:
    run = singleton_run()
    with (
        mock.patch.object(run._signal, "reject_forked_child", side_effect=UsageError("forked")),
        pytest.raises(UsageError, match="forked"),
    ):
        fence(database, run)
