"""A holder ends the open transactions of former holders, and those of nobody else."""

import contextlib
import re
import signal
import sqlite3
import sys
import time
from concurrent.futures import ThreadPoolExecutor, wait
from functools import partial
from unittest import mock

import pytest

from quorate import Client, Fenced, create_fence, fence
from quorate.sql import former_holders
from quorate.sql.connection import adapt, resolve
from quorate.testing import shard_run, singleton_run
from support.client.helpers import Held
from support.servers.drivers import DRIVERS
from support.servers.mariadb import MariaDB, imitate_mysql, rewrite_statements
from support.servers.marks import database_cases, driver_cases
from support.servers.mysql import MySQL
from support.waiting import HANG_S, wait_until

SERVERS = database_cases(["postgres", "mariadb", "mysql"])
GRACE_S = 1
"""The shortest wait that MySQL can express."""

writer = partial(Held, lineage=1)
reader = partial(Held, lineage=1, shared=True)


@pytest.fixture(autouse=True)
def short_grace(monkeypatch):
    monkeypatch.setattr(former_holders, "GRACE_S", GRACE_S)


class Ledger:
    """A database in which each fenced transaction adds its token to a table."""

    def __init__(self, database, stack):
        self.database = database
        self.pool = stack.enter_context(ThreadPoolExecutor(3))
        self._stack = stack
        with database.connect() as connection:
            create_fence(connection)
            connection.cursor().execute("CREATE TABLE ledger (token BIGINT)")
            connection.commit()

    def connect(self, user=None, **options):
        server = self.database.server
        with mock.patch.object(server, "user", user) if user else contextlib.nullcontext():
            connection = self.database.connect(**options)
        self._stack.callback(connection.close)
        return connection

    def begin(self, lock, connection=None):
        """Return a connection whose transaction has passed the fence, and is still open."""
        connection = connection or self.connect()
        fence(connection, lock)
        connection.cursor().execute("INSERT INTO ledger VALUES (%s)", [lock.token])
        return connection

    def tokens(self):
        return sorted(token for (token,) in self.database.sql("SELECT token FROM ledger"))


@pytest.fixture
def ledger(kind, request):
    with contextlib.ExitStack() as stack:
        yield Ledger(request.getfixturevalue(kind), stack)


def commits(connection):
    try:
        connection.commit()
    except Exception:
        return False
    return True


def two_layouts():
    return shard_run("job", shard=0, shards=3), shard_run("job", shard=0, shards=2)


SUCCESSIONS = {
    "writers": lambda: (writer(5), writer(1 << 52)),
    "reader, writer": lambda: (reader(5), writer(7)),
    "writer, reader": lambda: (writer(5), reader(7)),
    "owners of a shard": lambda: [shard_run("job", shard=0, shards=3) for _ in range(2)],
    "numbers of shards": two_layouts,
    "shard, singleton": lambda: (shard_run("job", shard=0, shards=3), singleton_run("job")),
    "singleton, shard": lambda: (singleton_run("job"), shard_run("job", shard=0, shards=4)),
}


@pytest.mark.parametrize("succession", SUCCESSIONS)
@pytest.mark.parametrize("kind", SERVERS)
def test_a_holder_ends_only_the_open_transaction_of_a_former_holder(ledger, succession, caplog):
    """Another session of the former holder has left the fence, and now works for another lock."""
    former, successor = SUCCESSIONS[succession]()
    bystander = ledger.begin(former)
    bystander.commit()
    frozen = ledger.begin(former)
    ledger.begin(writer(0x7FFF, "another lock"), bystander)
    assert commits(ledger.begin(successor))
    assert (commits(frozen), commits(bystander)) == (False, True)
    assert ledger.tokens() == sorted([former.token, successor.token, 0x7FFF])
    assert repr(successor.name) in caplog.text or "'job'" in caplog.text


@pytest.mark.parametrize("name", driver_cases(it for it in DRIVERS if "sqlite" not in it))
def test_every_driver_ends_a_former_holders_very_first_transaction(name, request):
    async def post(connection):
        await resolve(fence(connection, writer(7)))
        await adapt(connection).execute("INSERT INTO ledger VALUES (7)")

    database = request.getfixturevalue(DRIVERS[name].database)
    with contextlib.ExitStack() as stack:
        ledger = Ledger(database, stack)
        frozen = ledger.begin(writer(5))
        DRIVERS[name].run(database.url(), post)
        assert (commits(frozen), ledger.tokens()) == (False, [7])


@pytest.mark.parametrize(
    ("waiter", "error"),
    [
        pytest.param(writer(7), None, id="its own thread"),
        pytest.param(reader(7), None, id="its nested reader"),
        pytest.param(writer(5, held=False), Fenced, id="a former holder"),
        pytest.param(writer(9, lineage=2), Fenced, id="another store"),
    ],
)
@pytest.mark.parametrize("kind", SERVERS)
def test_a_slow_holder_keeps_its_transaction(ledger, waiter, error):
    """It is the holder's first transaction, so the database has not seen its token yet."""
    ledger.begin(writer(3)).commit()
    slow = ledger.begin(writer(7))
    waiting = ledger.pool.submit(ledger.begin, waiter)
    assert not wait([waiting], timeout=2.5 * GRACE_S).done
    assert commits(slow)
    assert isinstance(waiting.exception(HANG_S), error or type(None))


@pytest.mark.parametrize("kind", SERVERS)
def test_a_holder_that_commits_just_after_its_release_is_awaited(ledger, monkeypatch):
    monkeypatch.setattr(former_holders, "GRACE_S", HANG_S)
    late = ledger.begin(writer(5))
    waiting = ledger.pool.submit(ledger.begin, writer(7))
    assert not wait([waiting], timeout=0.3).done
    assert (commits(late), commits(waiting.result()), ledger.tokens()) == (True, True, [5, 7])


@pytest.mark.parametrize("kind", SERVERS)
def test_several_threads_of_a_holder_get_past_several_frozen_readers(ledger):
    ledger.begin(writer(1)).commit()
    frozen = [ledger.begin(reader(token)) for token in (2, 3)]
    assert all(ledger.pool.map(lambda _: commits(ledger.begin(writer(7))), range(3)))
    assert (any(map(commits, frozen)), ledger.tokens()) == (False, [1, 7, 7, 7])


@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_a_former_holder_may_disconnect_just_before_it_is_ended(ledger):
    """The server then rejects the holder's KILL, which must not fail the holder's transaction."""
    frozen, connection = ledger.begin(writer(5)), ledger.connect()
    listed = f"SELECT id FROM information_schema.processlist WHERE id = {frozen.thread_id()}"
    send = connection.query

    def send_too_late(statement):
        if statement.startswith("KILL"):
            ledger.database.sql(statement)
            wait_until(lambda: not ledger.database.sql(listed))
        return send(statement)

    with mock.patch.object(connection, "query", send_too_late):
        ledger.begin(writer(6), connection).commit()
    assert ledger.tokens() == [6]


@pytest.mark.parametrize("kind", database_cases(["postgres", "mysql"]))  # our MariaDB has no users
def test_an_ordinary_user_ends_its_own_sessions_and_waits_for_those_of_others(ledger, kind):
    user, database = f"{ledger.database.name}_user", ledger.database
    objects = "ALL TABLES IN SCHEMA public" if kind == "postgres" else f"{database.name}.*"
    database.sql(f"CREATE USER {user}", f"GRANT ALL ON {objects} TO {user}")
    if kind == "mysql":  # other tests have prepared transactions in this server
        database.sql(f"GRANT XA_RECOVER_ADMIN ON *.* TO {user}")
    frozen = ledger.begin(writer(5), ledger.connect(user=user))
    ledger.begin(writer(6), ledger.connect(user=user)).commit()
    of_admin = ledger.begin(writer(7))
    waiting = ledger.pool.submit(ledger.begin, writer(8), ledger.connect(user=user))
    assert not wait([waiting], timeout=2.5 * GRACE_S).done
    assert [commits(frozen), commits(of_admin), commits(waiting.result())] == [False, True, True]


@pytest.mark.parametrize("kind", database_cases(["postgres"]))
def test_a_user_that_has_assumed_a_role_ends_its_own_session_and_keeps_the_role(ledger):
    """The database is hardened, so the user may not execute DO either."""
    login, role = (f"{ledger.database.name}_{it}" for it in ("login", "role"))
    ledger.database.sql(
        f"CREATE ROLE {role}",
        f"CREATE USER {login} NOINHERIT IN ROLE {role}",
        f"GRANT ALL ON ALL TABLES IN SCHEMA public TO {role}",
        "REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC",
    )
    frozen, successor = (ledger.connect(user=login, options=f"-c role={role}") for _ in range(2))
    ledger.begin(reader(5), frozen)
    ledger.begin(writer(7), successor)
    assert successor.execute("SELECT current_user").fetchall() == [(role,)]
    assert (commits(successor), commits(frozen)) == (True, False)


@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_the_lock_timeout_of_a_session_is_kept_and_obeyed(ledger):
    waiter = ledger.connect(init_command="SET innodb_lock_wait_timeout = 1")
    other = ledger.connect(init_command="SET innodb_lock_wait_timeout = 77")
    ledger.begin(writer(7), other)
    with pytest.raises(Exception, match="1205") as caught:
        fence(waiter, writer(7))
    assert "'ledger'" in caught.value.__notes__[0]
    for connection, timeout in (waiter, 1), (other, 77):
        assert adapt(connection).execute_raw("SELECT @@innodb_lock_wait_timeout") == [(timeout,)]


@pytest.mark.parametrize("kind", SERVERS)
def test_a_short_lock_timeout_neither_shortens_the_grace_nor_spares_a_frozen_holder(
    ledger, kind, monkeypatch
):
    """The successor's timeout is 1 s, and the grace is 2 s. Load can only make the wait longer."""
    monkeypatch.setattr(former_holders, "GRACE_S", 2)
    frozen, successor = ledger.begin(writer(5)), ledger.connect()
    timeout = "lock_timeout = '1s'" if kind == "postgres" else "innodb_lock_wait_timeout = 1"
    successor.cursor().execute(f"SET {timeout}")
    began_at = time.monotonic()
    ledger.begin(writer(7), successor)
    assert time.monotonic() - began_at >= 2
    assert (commits(frozen), commits(successor)) == (False, True)


def prepare_fenced_transaction(ledger):
    """Return the session in which the holder with token 5 has prepared a transaction."""
    former = ledger.connect(autocommit=True)
    former.query("XA START 'transfer'")
    ledger.begin(writer(5), former)
    former.query("XA END 'transfer'")
    former.query("XA PREPARE 'transfer'")
    return former


def assert_times_out(connection):
    connection.query(f"SET innodb_lock_wait_timeout = {GRACE_S}")
    with pytest.raises(Exception, match="1205"):
        fence(connection, writer(7))


@pytest.mark.external
@pytest.mark.parametrize("kind", [MariaDB, pytest.param(MySQL, marks=pytest.mark.nightly)])
def test_a_session_that_has_inherited_a_number_through_a_restart_is_not_ended(kind):
    """The prepared transaction keeps its mark. The idle sessions give it a number to reach."""
    with kind() as server, contextlib.ExitStack() as stack:
        ledger = Ledger(server.create_database(), stack)
        for _ in range(8):
            ledger.connect()
        number = prepare_fenced_transaction(ledger).thread_id()
        server.stop(signal.SIGTERM)
        server.start()
        while (unrelated := ledger.connect()).thread_id() < number:
            pass
        assert unrelated.thread_id() == number
        unrelated.query("INSERT INTO ledger VALUES (0)")
        assert_times_out(ledger.connect())
        assert commits(unrelated)


@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_a_session_that_mysql_has_detached_from_its_prepared_transaction_is_not_ended(ledger, kind):
    """In MySQL, the session is back in its pool. Once nothing is prepared, holders act again."""
    connect = ledger.connect if kind == "mysql" else lambda: imitate_mysql(ledger.connect())
    former = prepare_fenced_transaction(ledger)
    assert_times_out(waiter := connect())
    waiter.rollback()
    former.query("XA COMMIT 'transfer'")
    frozen = ledger.begin(writer(6))
    assert (commits(ledger.begin(writer(7), connect())), commits(frozen)) == (True, False)


@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_a_proxy_is_given_no_number_that_it_could_take_for_its_own(ledger):
    """ProxySQL ends its own client with that number, if a statement has this form."""

    def proxy(statement):
        assert not re.match(r"KILL\s+(CONNECTION\s+)?\d", statement)
        return statement

    frozen = ledger.begin(writer(5))
    successor = ledger.begin(writer(7), rewrite_statements(ledger.connect(), proxy))
    assert (commits(frozen), commits(successor)) == (False, True)


@pytest.mark.parametrize("kind", database_cases(["postgres"]))
def test_a_fence_that_is_cancelled_during_the_grace_does_not_go_on_waiting(ledger, monkeypatch):
    """Unlike a missing privilege, a cancellation is meant to end the call."""
    monkeypatch.setattr(former_holders, "GRACE_S", HANG_S)
    frozen, successor = ledger.begin(writer(5)), ledger.connect()
    waiting = ledger.pool.submit(ledger.begin, writer(7), successor)
    cancel = (
        "SELECT pg_cancel_backend(pid) FROM pg_stat_activity "
        f"WHERE pid = {successor.info.backend_pid} AND wait_event = 'PgSleep'"
    )
    wait_until(lambda: ledger.database.sql(cancel) is not None and waiting.done())
    assert (waiting.exception().sqlstate, commits(frozen)) == ("57014", True)


@pytest.mark.parametrize("kind", database_cases(["postgres"]))
@pytest.mark.parametrize("has_plpgsql", [True, False])
def test_a_writer_with_an_old_snapshot_does_not_overlook_the_reader_that_it_waited_for(
    ledger, has_plpgsql, request
):
    """Only PL/pgSQL can raise the code on which programs retry."""
    if not has_plpgsql:
        ledger.database.sql("DROP EXTENSION plpgsql")
        request.addfinalizer(lambda: ledger.database.sql("CREATE EXTENSION plpgsql"))
    ledger.begin(writer(1)).commit()
    late = ledger.begin(reader(5))
    connection = ledger.connect(options=r"-c default_transaction_isolation=repeatable\ read")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(former_holders, "GRACE_S", HANG_S)
        waiting = ledger.pool.submit(ledger.begin, writer(7), connection)
        sleeping = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        wait_until(lambda: ledger.database.sql(sleeping))
        late.commit()
        error = waiting.exception(HANG_S)
    assert "could not serialize" in str(error)
    assert (error.sqlstate == "40001") == has_plpgsql


@pytest.mark.parametrize("kind", database_cases(["postgres"]))
def test_the_fences_of_two_schemas_do_not_wait_for_each_other(ledger):
    ledger.database.sql("CREATE SCHEMA tenant")
    ledger.begin(writer(7))
    other = ledger.connect(options=f"-c search_path=tenant -c lock_timeout={HANG_S:.0f}s")
    create_fence(other)
    fence(other, writer(7))


def test_on_sqlite_the_holder_reports_the_cause_until_it_gets_through(tmp_path, caplog):
    with (
        Client(tmp_path / "store", timeout=30) as client,
        client.lock("ledger") as lock,
        contextlib.closing(sqlite3.connect(tmp_path / "shop.db")) as frozen,
        contextlib.closing(sqlite3.connect(tmp_path / "shop.db", timeout=0)) as successor,
    ):
        create_fence(frozen)
        fence(frozen, Held(1))
        with pytest.raises(sqlite3.OperationalError, match="former holder"):
            fence(successor, lock)
        assert [problem.reason for problem in client.health().problems] == ["fence_blocked"]
        assert "'ledger'" in caplog.text
        frozen.rollback()
        fence(successor, lock)
        assert not client.health().problems


def test_a_holder_that_is_still_waiting_on_sqlite_logs_the_cause(tmp_path, caplog, monkeypatch):
    """Its thread is blocked, and nobody asks for the health report. A renewal must log the wait."""

    def pass_fence():
        with contextlib.closing(sqlite3.connect(tmp_path / "shop.db", timeout=HANG_S)) as database:
            fence(database, lock)

    monkeypatch.setattr(sys.modules["quorate.sql.fence"], "GRACE_S", 0.1)
    with (
        Client(tmp_path / "store", timeout=30) as client,
        client.lock("ledger", ttl=600) as lock,
        ThreadPoolExecutor(1) as pool,
        contextlib.closing(sqlite3.connect(tmp_path / "shop.db")) as frozen,
    ):
        create_fence(frozen)
        fence(frozen, Held(1))
        successor = pool.submit(pass_fence)
        wait_until(lambda: lock._spec.core.note_renewal() or "fence_blocked" in caplog.text)
        frozen.rollback()
        successor.result()
        assert not client.health().problems
