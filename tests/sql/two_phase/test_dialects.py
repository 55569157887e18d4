"""The steps of one branch in PostgreSQL and MariaDB. test_mysql.py has those of MySQL."""

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from types import SimpleNamespace
from typing import Any
from unittest import mock

import psycopg
import pymysql
import pytest
from psycopg import errors

from quorate.sql.mysql_version import MySqlVersion
from quorate.sql.two_phase import requirements
from quorate.sql.two_phase.databases import create_tables
from quorate.sql.two_phase.dialects import (
    DETACH_S,
    MariaDb,
    MySql,
    PostgreSql,
    Timeouts,
    TwoPhaseDialect,
    dialect_of,
    is_conflict,
)
from quorate.sql.two_phase.errors import DatabaseUnsuitable
from quorate.sql.two_phase.ids import TransactionId
from support.servers.server import Database
from support.waiting import HANG_S

ID = TransactionId(1, "a", 1)
NAME = ID.branch_name(0)
TIMEOUTS = Timeouts(HANG_S, HANG_S)
LOST = ConnectionResetError()
Connect = Callable[[], Any]


@pytest.fixture
def connect(databases: tuple[Database, Database], request: pytest.FixtureRequest) -> Iterator[Any]:
    """Opens connections to an installed database without commit markers."""
    database = databases[request.param != "postgres"]
    with ExitStack() as stack:

        def connect() -> Any:
            return stack.enter_context(closing(database.connect()))

        recovery = recovery_on(connect())
        create_tables(recovery)
        recovery.sql.execute_raw("DELETE FROM quorate_markers")
        yield connect


def recovery_on(connection: Any) -> TwoPhaseDialect:
    recovery = dialect_of(connection)
    recovery.configure_for_recovery()
    return recovery


@pytest.mark.external
@pytest.mark.parametrize("databases", ["mariadb"], indirect=True)
@pytest.mark.parametrize("connect", ["postgres", "mariadb"], indirect=True)
def test_each_way_to_end_a_branch_has_its_effect_and_frees_the_connection(connect: Connect) -> None:
    branch, recovery = dialect_of(connect()), recovery_on(connect())

    def markers() -> list[str]:
        return sorted(row[0] for row in recovery.sql.execute_raw("SELECT * FROM quorate_markers"))

    for is_prepared in False, True:
        for commit in False, True:
            before, row = markers(), f"{is_prepared} {commit}"
            branch.begin(NAME, TIMEOUTS)
            branch.sql.execute_raw(f"INSERT INTO quorate_markers VALUES ('{row}', 0)")
            assert branch.examine(NAME) == (branch.database_id(), True)
            if is_prepared:
                branch.prepare(NAME, ID)
                branch.wait_for_response()
                assert NAME in recovery.prepared()
                branch.end_prepared(NAME, commit=commit)
                branch.wait_for_response()
            else:
                branch.end_unprepared(NAME, commit=commit)
            written = [row, ID.counter_name] if is_prepared else [row]
            assert markers() == sorted(before + written * commit)
            assert NAME not in recovery.prepared()


@pytest.mark.external
@pytest.mark.parametrize("databases", ["mariadb"], indirect=True)
@pytest.mark.parametrize("connect", ["mariadb"], indirect=True)
def test_a_session_of_mariadb_that_has_changed_cannot_commit_in_one_phase(connect: Connect) -> None:
    branch = dialect_of(connect())
    branch.begin(NAME, TIMEOUTS)
    branch.verify(NAME)
    branch.sql.execute_raw("DO RELEASE_ALL_LOCKS()")
    with pytest.raises(DatabaseUnsuitable, match="GET_LOCK"):
        branch.verify(NAME)
    branch.end_unprepared(NAME, commit=False)


@pytest.mark.external
def test_the_connection_for_recovery_commits_each_statement(
    postgres: Database, mariadb: Database
) -> None:
    for database in postgres, mariadb:
        with closing(database.connect()) as connection:
            connection.cursor().execute("SELECT 1")  # as a factory or a pool may do
            create_tables(recovery_on(connection))
            assert database.sql("SELECT count(*) FROM quorate_database") == [(1,)]


@pytest.mark.external
def test_a_branch_keeps_the_defaults_of_a_postgresql_session(postgres: Database) -> None:
    defaults = "-c default_transaction_read_only=on -c default_transaction_deferrable=on"
    with closing(postgres.connect(options=defaults)) as connection:
        dialect_of(connection).begin(NAME, TIMEOUTS)
        for name in "read_only", "deferrable":
            assert connection.execute(f"SHOW transaction_{name}").fetchone() == ("on",)


class Psycopg2:
    """A connection that, like psycopg2's, tracks its transaction without asking the server."""

    __module__ = "psycopg2.extensions"

    def __init__(self) -> None:
        self.sent: list[str] = []
        self.info = SimpleNamespace(transaction_status=0)
        self._autocommit = False

    @property
    def autocommit(self) -> bool:
        return self._autocommit

    @autocommit.setter
    def autocommit(self, value: bool) -> None:
        assert not self.info.transaction_status
        self._autocommit = value

    def cursor(self) -> Any:
        return mock.Mock(execute=self._execute, description=None)

    def rollback(self) -> None:
        self.info.transaction_status = 0

    def _execute(self, statement: str) -> None:
        if not (self.autocommit or self.info.transaction_status):
            self.info.transaction_status = 2
            self.sent.append("BEGIN")
        self.sent.append(statement)


def test_psycopg2_commits_a_prepared_branch_outside_of_a_transaction() -> None:
    branch = dialect_of(connection := Psycopg2())
    for _ in range(2):
        branch.begin(NAME, TIMEOUTS)
        branch.prepare(NAME, ID)
        branch.end_prepared(NAME, commit=True)
    verbs = [statement.split()[0] for statement in connection.sent]
    assert verbs == ["BEGIN", "SET", "CLOSE", "COMMIT"] * 2


def test_asyncpg_gets_single_statements_and_is_told_of_the_end_afterwards() -> None:
    sql = mock.Mock(driver_connection=mock.Mock(["is_in_transaction"]))
    branch = PostgreSql(sql)
    branch.prepare(NAME, ID)
    branch.end_prepared(NAME, commit=True)
    steps = [
        arguments[0].split()[0] if arguments else name for name, arguments, _ in sql.mock_calls
    ]
    assert steps == ["CLOSE", "INSERT", "PREPARE", "COMMIT", "dbapi.rollback"]


@pytest.mark.parametrize(
    ("kind", "error", "has_rolled_back", "conflicts"),
    [
        (PostgreSql, errors.SerializationFailure(), True, True),
        (PostgreSql, errors.UniqueViolation(), True, False),
        (PostgreSql, errors.AdminShutdown(), False, False),
        (PostgreSql, psycopg.OperationalError(), False, False),
        (MariaDb, pymysql.OperationalError(1213, "deadlock"), True, True),
        (MariaDb, pymysql.OperationalError(2013, "lost connection"), False, False),
    ],
)
def test_an_error_proves_a_rollback_only_if_the_server_has_rejected_the_statement(
    kind: Any, error: Exception, has_rolled_back: bool, conflicts: bool
) -> None:
    assert kind(mock.Mock()).has_rolled_back(error) is has_rolled_back
    assert is_conflict(error) is conflicts


@pytest.mark.parametrize(
    "step",
    [
        lambda sql: MariaDb(sql).begin(NAME, TIMEOUTS),
        lambda sql: MariaDb(sql).prepare(NAME, ID),
        lambda sql: MySql(sql, MySqlVersion("8.4.2")).begin(NAME, TIMEOUTS),
        lambda sql: MySql(sql, MySqlVersion("8.4.2")).prepared(),
    ],
)
def test_a_lost_connection_is_not_taken_for_an_unsuitable_one(step: Callable[[Any], None]) -> None:
    with pytest.raises(ConnectionResetError):
        step(mock.Mock(**{"execute_raw.side_effect": [LOST, []]}))


@pytest.mark.parametrize("is_killed", [False, True])
def test_mariadb_detaches_a_branch_only_a_while_after_its_connection_has_ended(
    is_killed: bool,
) -> None:
    sql = mock.Mock()
    sql.execute_raw.side_effect = [[(7,)], [], [(None if is_killed else 7,)]]
    with mock.patch.object(time, "sleep") as sleep:
        assert MariaDb(sql).detach([NAME]) == [NAME] * is_killed
    assert mock.call("KILL CONNECTION 7") in sql.execute_raw.mock_calls
    assert (mock.call(DETACH_S) in sleep.mock_calls) is is_killed


def test_a_connection_without_a_supported_driver_is_unsuitable() -> None:
    asyncpg = type("Connection", (), {"__module__": "asyncpg", "is_in_transaction": None})
    pg8000 = mock.Mock(driver_connection=object())
    for connection, named in (object(), "got object"), (asyncpg(), "asyncpg.*SQLAlchemy"):
        with pytest.raises(DatabaseUnsuitable, match=named):
            dialect_of(connection)
    with (
        mock.patch("quorate.sql.two_phase.dialects.adapt", return_value=pg8000),
        pytest.raises(DatabaseUnsuitable, match="got object"),
    ):
        dialect_of(pg8000)


# MySQL is installed only at night, so these tests script its connection.


def scripted_mysql(**responses: Any) -> MySql:
    """A statement that begins with one of these words, such as XA_END, returns or raises that."""

    def execute(statement: str) -> Any:
        words = statement.replace(" ", "_")
        response = next((it for start, it in responses.items() if words.startswith(start)), [])
        if isinstance(response, Exception):
            raise response
        return response

    sql = mock.Mock(execute_raw=mock.Mock(side_effect=execute))
    return MySql(sql, mock.Mock(is_old_mysql=False))


def statements_of(dialect: Any) -> list[str]:
    """The first two words of each statement so far."""
    return [" ".join(call.args[0].split()[:2]) for call in dialect.sql.execute_raw.call_args_list]


@pytest.mark.parametrize(
    ("is_prepared", "commit", "statements"),
    [
        (False, True, ["XA END", "XA COMMIT"]),
        (False, False, ["XA END", "XA ROLLBACK"]),
        (True, True, ["INSERT INTO", "XA END", "XA PREPARE", "XA COMMIT"]),
        (True, False, ["INSERT INTO", "XA END", "XA PREPARE", "XA ROLLBACK"]),
    ],
)
def test_a_branch_in_mysql_is_limited_in_time_from_its_start_to_its_end(
    is_prepared: bool, commit: bool, statements: list[str]
) -> None:
    branch = scripted_mysql()
    branch.begin(NAME, TIMEOUTS)
    if is_prepared:
        branch.prepare(NAME, ID)
    (branch.end_prepared if is_prepared else branch.end_unprepared)(NAME, commit=commit)
    limit, restore = "SET @quorate_lock", "SET @@innodb_lock_wait_timeout"
    assert statements_of(branch) == ["XA START", limit, *statements, restore]


def test_mysql_is_unsuitable_in_a_transaction_or_if_its_branches_stay_attached() -> None:
    with pytest.raises(DatabaseUnsuitable):
        scripted_mysql(XA_START=pymysql.OperationalError(1400, "")).begin(NAME, TIMEOUTS)
    with pytest.raises(DatabaseUnsuitable, match="xa_detach_on_prepare"):
        scripted_mysql(SELECT=[("id", 0)]).examine(NAME)
    assert scripted_mysql(SELECT=[("id", 1)]).examine(NAME) == ("id", True)


def test_a_user_that_cannot_list_the_branches_of_mysql_is_a_problem() -> None:
    denied = scripted_mysql(XA_RECOVER=pymysql.OperationalError(1401, ""))
    with mock.patch.object(requirements, "mysql_problems", return_value=[]):
        assert denied.problems() == [requirements.CANNOT_RECOVER]


def test_recovery_in_mysql_reads_the_latest_commits_and_waits_briefly() -> None:
    recovery = scripted_mysql()
    recovery.configure_for_recovery()
    [isolation, timeout] = (call.args[0] for call in recovery.sql.execute_raw.call_args_list)
    assert isolation.endswith("READ COMMITTED")
    assert timeout.endswith("innodb_lock_wait_timeout = 1")
