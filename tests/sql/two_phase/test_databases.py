"""The coordinator's own connections, with a mock in place of each dialect."""

import sqlite3
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import psycopg
import pytest
from psycopg import errors

from quorate.sql.two_phase import check_database, requirements
from quorate.sql.two_phase import databases as databases_module
from quorate.sql.two_phase.databases import Database, Databases, create_tables
from quorate.sql.two_phase.dialects import PostgreSql
from quorate.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.sql.two_phase.ids import TransactionId, key_id
from support.waiting import HANG_S

LOST = ConnectionResetError()
UNSAFE = [requirements.STAYS_ATTACHED]


class Server:
    """A connection factory. All of its connections have the same mock as their dialect."""

    def __init__(self, id: str = "id") -> None:
        self.connections: list[Any] = []
        self.dialect = mock.Mock(
            missing_table=PostgreSql.missing_table,
            duplicate_key=PostgreSql.duplicate_key,
            finished_elsewhere=PostgreSql.finished_elsewhere,
            with_short_lock_timeout=lambda statement: statement,
        )
        self.dialect.problems.return_value = []
        self.execute = self.dialect.query_primary = self.dialect.sql.execute_raw
        self.execute.return_value = [(id,)]

    def __call__(self) -> Any:
        self.connections.append(mock.Mock(psycopg.Connection, dialect=self.dialect))
        return self.connections[-1]


@pytest.fixture
def server() -> Iterator[Server]:
    with mock.patch.object(databases_module, "dialect_of", lambda connection: connection.dialect):
        yield Server()


@pytest.fixture
def database(server: Server) -> Database:
    return Database("orders", server)


def test_install_creates_the_tables_only_in_a_suitable_database(
    server: Server, database: Database
) -> None:
    server.dialect.problems.return_value = UNSAFE
    with pytest.raises(DatabaseUnsuitable, match="xa_detach_on_prepare"):
        database.install()
    server.dialect.create_table.assert_not_called()
    server.dialect.problems.return_value = []
    database.install()
    assert (server.dialect.create_table.call_count, database.id) == (3, "id")


def test_a_database_gets_an_id_unless_it_has_one_or_another_process_is_faster() -> None:
    server = Server()
    for responses in [[(1,)]], [[], []], [[], errors.UniqueViolation()]:
        server.execute.reset_mock()
        server.execute.side_effect = responses
        create_tables(server.dialect)
        assert server.execute.call_count == len(responses)
    server.execute.side_effect = [[], LOST]
    with pytest.raises(ConnectionResetError):
        create_tables(server.dialect)


@pytest.mark.parametrize(
    ("error", "raised"),
    [(errors.UndefinedTable(), DatabaseUnsuitable), (LOST, ConnectionResetError)],
)
def test_inspect_tells_missing_tables_from_other_failures(
    server: Server, database: Database, error: Exception, raised: type[Exception]
) -> None:
    server.execute.side_effect = error
    with pytest.raises(raised):
        database.inspect()


def test_only_the_branches_of_quorate_are_listed(server: Server, database: Database) -> None:
    server.dialect.prepared.return_value = {"q1.1.a.2.0": 3.0, "_sa_1": 4.0}
    assert database.prepared() == {"q1.1.a.2.0": (TransactionId(1, "a", 2), 3.0)}


def test_a_failure_to_finish_one_branch_does_not_skip_the_others(
    server: Server, database: Database
) -> None:
    """Another process has finished branch b, which is no failure."""
    server.dialect.detach.return_value = ["a", "b", "c"]
    server.dialect.finish.side_effect = [LOST, errors.UndefinedObject(), None]
    assert database.take_over({"a": True, "b": True, "c": False, "attached": True}) == {"a": LOST}
    assert server.dialect.finish.mock_calls[2:] == [mock.call("c", commit=False)]


def test_only_a_well_formed_key_gets_into_the_statement_that_deletes_old_ones(
    server: Server, database: Database
) -> None:
    server.execute.return_value = [("') OR ('a' = 'a",)]
    assert not database.delete_old_keys(1)
    server.execute.assert_called_once()
    server.execute.return_value.append((key_id("old"),))
    assert database.delete_old_keys(1)
    assert f"IN ('{key_id('old')}') AND" in server.execute.call_args.args[0]


def test_the_connection_is_kept_until_it_fails_or_is_closed(
    server: Server, database: Database
) -> None:
    def opened_and_closed() -> tuple[int, int]:
        return len(server.connections), server.dialect.sql.discard.call_count

    server.execute.side_effect = [[], LOST, [], []]
    database.has_key("k1")
    with pytest.raises(ConnectionResetError):
        database.has_key("k1")
    assert opened_and_closed() == (1, 1)
    database.has_key("k1")
    database.close()
    assert opened_and_closed() == (2, 2)
    with ThreadPoolExecutor() as other_thread:
        other_thread.submit(database.has_key, "k1").result()
    assert server.dialect.configure_for_recovery.call_count == 3


def test_a_connection_that_another_thread_is_stuck_on_is_neither_used_nor_closed(
    server: Server, database: Database
) -> None:
    database.inspect()
    with mock.patch.object(database, "_lock", **{"acquire.return_value": False}):
        with pytest.raises(TimeoutError, match="'orders'"):
            database.has_key("k1")
        database.close()
    server.dialect.sql.discard.assert_not_called()


def test_a_connection_that_cannot_be_configured_is_closed(
    server: Server, database: Database
) -> None:
    server.dialect.configure_for_recovery.side_effect = LOST
    with pytest.raises(ConnectionResetError):
        database.inspect()
    server.connections[0].close.assert_called_once()


def test_a_database_is_known_only_while_it_is_suitable(server: Server) -> None:
    databases = Databases({"orders": server})
    assert databases.known("id") is None
    database = databases.find("id")
    assert databases.known("id") is database
    server.dialect.problems.return_value = UNSAFE
    with pytest.raises(DatabaseUnsuitable, match="xa_detach_on_prepare"):
        databases.find("id")
    assert databases.known("id") is None


@pytest.mark.parametrize(
    ("error", "raised"),
    [(None, DatabaseUnsuitable), (errors.UndefinedTable(), DatabaseUnsuitable), (LOST, Aborted)],
)
def test_an_unknown_database_is_worth_a_retry_only_if_one_is_unreachable(
    server: Server, error: Exception | None, raised: type[Exception]
) -> None:
    server.execute.side_effect = error
    with pytest.raises(Aborted) as caught:
        Databases({"orders": server, "ledger": Server("other")}).find("unknown")
    assert type(caught.value) is raised


def test_databases_with_the_same_id_cannot_be_installed(server: Server) -> None:
    Databases({"orders": server, "ledger": Server("other")}).install()
    with pytest.raises(DatabaseUnsuitable, match=r"'orders'.*'copy'"):
        Databases({"orders": server, "copy": Server()}).install()


def test_a_database_that_fails_or_hangs_does_not_hide_the_confirmation_of_another() -> None:
    has_ended = threading.Event()
    queries = {
        "fails": lambda: 1 / 0,
        "denies": lambda: False,
        "hangs": lambda: has_ended.wait(HANG_S),
        "confirms": lambda: True,
    }

    def any_confirms(*names: str) -> bool:
        databases = Databases({name: Server() for name in names})
        return databases.any_confirms(lambda database: queries[database.name](), HANG_S)

    assert not any_confirms("fails", "denies")
    assert any_confirms(*queries)
    has_ended.set()


def test_check_database_closes_its_connection(server: Server) -> None:
    server.dialect.problems.return_value = UNSAFE
    assert check_database(server) == UNSAFE
    server.dialect.sql.discard.assert_called_once()


def test_check_database_recognizes_sqlite_and_creates_no_file(tmp_path: Path) -> None:
    for source in f"sqlite:///{tmp_path}/database", lambda: sqlite3.connect(":memory:"):
        assert check_database(source) == [requirements.SQLITE]
    assert not list(tmp_path.iterdir())


def test_a_factory_must_return_the_connection_of_a_driver() -> None:
    import sqlalchemy

    engine = sqlalchemy.create_engine("sqlite://", poolclass=sqlalchemy.NullPool)
    with pytest.raises(DatabaseUnsuitable, match="got Connection"):
        check_database(engine.connect)
