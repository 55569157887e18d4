"""What Quorate does differently on MySQL.

The gate has no MySQL server, so each scenario also runs against a transcript of a real one: the
code must send the same statements, and gets the recorded responses. At night, the transcripts are
compared with the server. After an intended change, record them again:

    bash scripts/mysql
    QUORATE_SEEDS=1 .venv/bin/python -m pytest --rewrite tests/sql/test_mysql.py
"""

import asyncio
import contextlib
import json
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pymysql
import pytest

from quorate import UsageError, create_fence
from quorate.sql import DatabaseUnsuitable, create_inbox, create_outbox
from quorate.sql.connection import adapt, resolve
from quorate.sql.outbox.relay_connection import RelayConnection
from quorate.sql.sources import connector
from quorate.sql.two_phase.dialects import Timeouts, TwoPhaseDialect, dialect_of
from quorate.sql.two_phase.ids import TransactionId
from support.servers.mysql import with_password
from support.servers.server import Database

TRANSCRIPTS = Path(__file__).parents[1] / "golden" / "mysql"
ID = TransactionId(1, "a", 1)
BRANCH = ID.branch_name(0)
TIMEOUTS = Timeouts(lock_s=2, idle_s=600)
TIMEOUTS_NOW = "SELECT @@innodb_lock_wait_timeout, @@wait_timeout"
TABLES = (
    "CREATE TABLE quorate_database (id VARCHAR(32))",
    "INSERT INTO quorate_database VALUES ('ledger')",
    "CREATE TABLE quorate_markers (counter VARCHAR(48) PRIMARY KEY, number BIGINT)",
)

Respond = Callable[[str], dict[str, Any]]


class Connection(pymysql.Connection):
    """A connection of PyMySQL whose responses come from a function. It is its own cursor."""

    def __init__(self, respond: Respond, version: str = "8.4.2") -> None:
        super().__init__(defer_connect=True, ssl_disabled=True)
        self._respond = respond
        self.server_version = version
        self.server_status = 0

    def cursor(self, *_: object) -> Any:
        return Cursor(self._respond)

    def autocommit(self, value: bool) -> None:
        self._respond(f"SET autocommit = {value:d}")

    def close(self) -> None:
        pass


class Cursor:
    def __init__(self, respond: Respond) -> None:
        self._respond = respond

    def execute(self, statement: str) -> None:
        response = self._respond(statement)
        if "error" in response:
            raise pymysql.OperationalError(response["error"], statement)
        self.description = self._rows = response.get("rows", [])
        self.rowcount = len(self._rows)

    def fetchall(self) -> list[Any]:
        return self._rows

    def close(self) -> None:
        pass


Connect = Callable[[str], Connection]
"""Opens a connection with a name. The one named "unprivileged" lacks XA_RECOVER_ADMIN."""


def run(connection: Connection, statement: str) -> list[Any]:
    return adapt(connection).execute_raw(statement)


def installed(connect: Connect) -> tuple[Connection, TwoPhaseDialect, TwoPhaseDialect]:
    """Return the application's connection, its dialect, and that of recovery."""
    recovery = dialect_of(connect("recovery"))
    recovery.configure_for_recovery()
    for statement in TABLES:
        recovery.sql.execute_raw(statement)
    connection = connect("application")
    return connection, dialect_of(connection), recovery


def recovery_commits_while_the_coordinator_is_connected(connect: Connect) -> None:
    connection, branch, recovery = installed(connect)
    branch.begin(BRANCH, TIMEOUTS)
    assert run(connection, TIMEOUTS_NOW) == [(2, 600)]
    with pytest.raises(pymysql.OperationalError):
        run(connection, "COMMIT")
    assert branch.examine(BRANCH) == ("ledger", True)
    branch.prepare(BRANCH, ID)
    assert recovery.detach(recovery.prepared()) == [BRANCH]
    recovery.finish(BRANCH, commit=True)
    assert recovery.sql.execute_raw("SELECT * FROM quorate_markers") == [("1.a", 1)]
    assert recovery.sql.execute_raw(TIMEOUTS_NOW)[0][0] == 1
    with pytest.raises(pymysql.OperationalError) as caught:
        branch.end_prepared(BRANCH, commit=True)
    assert not branch.has_rolled_back(caught.value)


def each_end_restores_the_timeouts(connect: Connect) -> None:
    connection, branch, recovery = installed(connect)
    run(connection, "SET @@innodb_lock_wait_timeout = 7, @@wait_timeout = 700")
    for is_prepared in False, True:
        for commit in False, True:
            branch.begin(BRANCH, TIMEOUTS)
            run(connection, f"INSERT INTO quorate_markers VALUES ('{is_prepared} {commit}', 0)")
            if is_prepared:
                branch.prepare(BRANCH, ID)
            (branch.end_prepared if is_prepared else branch.end_unprepared)(BRANCH, commit=commit)
            assert run(connection, TIMEOUTS_NOW) == [(7, 700)]
    rows = recovery.sql.execute_raw("SELECT counter FROM quorate_markers ORDER BY 1")
    assert rows == [("1.a",), ("False True",), ("True True",)]


def unsuitable_sessions_are_rejected(connect: Connect) -> None:
    connection, branch, _ = installed(connect)
    run(connection, "BEGIN")
    with pytest.raises(DatabaseUnsuitable, match=r"enlist\(\)"):
        branch.begin(BRANCH, TIMEOUTS)
    run(connection, "ROLLBACK")
    run(connection, "SET xa_detach_on_prepare = OFF")
    branch.begin(BRANCH, TIMEOUTS)
    with pytest.raises(DatabaseUnsuitable, match="xa_detach_on_prepare"):
        branch.examine(BRANCH)
    branch.end_unprepared(BRANCH, commit=False)


def a_missing_privilege_and_a_myisam_table_are_problems(connect: Connect) -> None:
    _, _, recovery = installed(connect)
    assert recovery.problems() == []
    recovery.sql.execute_raw("CREATE TABLE notes (n INT) ENGINE = MyISAM")
    problems = dialect_of(connect("unprivileged")).problems()
    assert [problem.setting for problem in problems] == ["engine", "privileges"]


def a_binary_name_of_another_program_is_listed(connect: Connect) -> None:
    connection, _, recovery = installed(connect)
    for verb in "START", "END", "PREPARE":
        run(connection, f"XA {verb} X'FF'")
    assert len(recovery.prepared()) == 1
    run(connection, "XA ROLLBACK X'FF'")


def a_relay_is_timed_out_only_within_a_transaction(connect: Connect) -> None:
    async def relay() -> None:
        async with RelayConnection.open(
            partial(connect, "relay"), is_async=False, idle_s=600
        ) as it:
            async with it.transaction():
                await it.limit_idle_time()
                assert await it.sql.fetch("SELECT @@wait_timeout") == [(600,)]
            assert await it.sql.fetch("SELECT @@wait_timeout") == [(28_800,)]

    asyncio.run(relay())


def the_fence_uses_innodb_whatever_the_default(connect: Connect) -> None:
    connection = connect("application")
    run(connection, "SET default_storage_engine = MyISAM")
    create_fence(connection)
    query = "SELECT engine FROM information_schema.tables WHERE table_schema = DATABASE()"
    assert run(connection, query) == [("InnoDB",)]


scenarios = pytest.mark.parametrize(
    "scenario",
    [
        recovery_commits_while_the_coordinator_is_connected,
        each_end_restores_the_timeouts,
        unsuitable_sessions_are_rejected,
        a_missing_privilege_and_a_myisam_table_are_problems,
        a_binary_name_of_another_program_is_listed,
        a_relay_is_timed_out_only_within_a_transaction,
        the_fence_uses_innodb_whatever_the_default,
    ],
)


@pytest.mark.nightly
@scenarios
def test_the_transcript_is_that_of_a_real_server(
    scenario: Callable[[Connect], None], mysql: Database, golden: Callable[[str, str], None]
) -> None:
    lines = []

    def respond(name: str, real: Any, statement: str) -> dict[str, Any]:
        response: dict[str, Any] = {}
        try:
            if rows := adapt(real).execute_raw(statement):
                response["rows"] = [
                    ("version", "8.4") if row[0] == "version" else row for row in rows
                ]
        except pymysql.Error as error:
            response["error"] = error.args[0]
        if statement == "SELECT VERSION()":  # so that all supported versions give one transcript
            response["rows"] = [("8.4",)]
        lines.append(json.dumps({name: statement, **response}) + "\n")
        return response

    def connect(name: str) -> Connection:
        real = connector(with_password(mysql))() if name == "unprivileged" else mysql.connect()
        return Connection(partial(respond, name, stack.enter_context(real)))

    with contextlib.ExitStack() as stack:
        scenario(connect)
    golden(f"mysql/{scenario.__name__}.jsonl", "".join(lines))


@scenarios
def test_against_the_transcript(scenario: Callable[[Connect], None]) -> None:
    text = (TRANSCRIPTS / f"{scenario.__name__}.jsonl").read_text()
    lines: Iterator[dict[str, Any]] = map(json.loads, text.splitlines())

    def respond(name: str, statement: str) -> dict[str, Any]:
        line = next(lines, {})
        if line.get(name) != statement:  # `fail` is not an Exception, which the code might catch
            pytest.fail(f"{name} sent {statement!r}, but the transcript has {line}")
        return line

    scenario(lambda name: Connection(partial(respond, name)))
    assert list(lines) == []


@pytest.mark.parametrize("version", ["5.7.44-log", "8.0.43"])
@pytest.mark.parametrize("create", [create_fence, create_outbox, create_inbox])
def test_no_table_is_created_in_an_old_server(create: Callable[[Any], None], version: str) -> None:
    connection = Connection(lambda _: {"rows": [(version,)]}, version)
    with pytest.raises(UsageError, match=rf"8\.4.*{version}"):
        create(connection)


@pytest.mark.nightly
def test_a_handler_may_take_longer_than_the_idle_timeout(mysql: Database) -> None:
    async def relay() -> None:
        async with RelayConnection.open(mysql.connect, is_async=False, idle_s=2) as connection:
            for pause_s in 3, 0:
                async with connection.transaction():
                    await connection.limit_idle_time()
                await asyncio.sleep(pause_s)

    asyncio.run(relay())


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("is_async", "query"), [(False, ""), (False, "?ssl_disabled=true"), (True, "")]
)
def test_a_first_login_with_the_default_authentication(
    mysql: Database, is_async: bool, query: str
) -> None:
    """caching_sha2_password needs TLS or RSA until the server has cached the password."""

    async def log_in() -> None:
        sql = adapt(await resolve(connector(with_password(mysql) + query, is_async=is_async)()))
        assert await sql.fetch("SELECT CURRENT_USER()") == [(f"{mysql.name}_user@%",)]
        sql.discard()

    asyncio.run(log_in())
