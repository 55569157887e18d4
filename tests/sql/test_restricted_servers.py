"""On each restricted server, each feature works, or fails with an error that names what it lacks.

The role has only what `quorate schema` grants, and may create nothing. Each row runs locks, an
object, fences and the outbox, restarts the server, and runs them again.
"""

import contextlib
import queue
import re
import signal
from concurrent.futures import ThreadPoolExecutor, wait
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import psycopg
import pymysql
import pytest

import quorate
from quorate.sql import Outbox, create_inbox, create_outbox, former_holders, record_once
from quorate.sql.drivers import Dialect
from quorate.sql.table_scripts import TABLES, script
from quorate.store.transports.postgres.flush_pace import FlushPace
from quorate.store.transports.postgres.schema import create_sql, grant_sql
from support.client.helpers import Held
from support.servers.mariadb import MariaDBWithUsers, rewrite_statements
from support.servers.mysql import MySQL
from support.servers.pgbouncer import PgBouncer
from support.servers.ports import HOST
from support.servers.postgres import CREATE_ROLE, ROLE, Postgres, role_url
from support.sql.restricted_servers import (
    CATALOG_TABLES,
    GATE,
    MARKING,
    MYSQL_PRIVILEGES,
    MYSQL_STATEMENTS,
    POSTGRESQL,
    READERS_GATE,
    Effect,
    make_fail,
    revoke,
)
from support.waiting import HANG_S, wait_until

ROOT = Path(__file__).parents[2]
GRACE_S = 1
IN_GATE = (
    "pg_postmaster_start_time-revoked",
    "pg_advisory_xact_lock_shared-revoked",
    "pg_index-revoked",
    "pg_locks-revoked",
    "pg_last_wal_replay_lsn-failing",
    "txid_current_if_assigned-failing",
)
"""One row for each place that handles a restriction. The nightly tests run the others."""


@dataclass
class Tally:
    count: int = 0

    @quorate.command
    def add(self) -> int:
        self.count += 1
        return self.count


@pytest.fixture(autouse=True)
def short_grace(monkeypatch):
    monkeypatch.setattr(former_holders, "GRACE_S", GRACE_S)


@pytest.fixture(scope="module")
def own_postgres():
    with Postgres() as server:
        yield server


@pytest.fixture(scope="module")
def own_mysql(request):
    with request.param() as server:
        yield server


def use_store(where):
    """Take a lock, and change an object under it. Returns the number of calls so far."""
    with quorate.Client(where, timeout=HANG_S) as client, client.lock("tally", wait=HANG_S) as lock:
        tally = client.replicated("tally", Tally)
        with lock.fenced():
            return tally.call(Tally.add)


def pass_fence(connect, lock):
    with contextlib.closing(connect()) as connection:
        quorate.fence(connection, lock)
        connection.commit()


def use_fence(connect, token, effect, *, is_reader):
    """A former holder hangs in its transaction. It is ended, or else awaited, and then rejected."""
    with ThreadPoolExecutor(1) as pool, contextlib.closing(connect()) as frozen:
        quorate.fence(frozen, Held(token, lineage=1, shared=is_reader))
        successor = pool.submit(pass_fence, connect, Held(token + 1, lineage=1))
        if Effect.FENCE_WAITS in effect:
            assert not wait([successor], timeout=2 * GRACE_S).done
            frozen.commit()
        successor.result(HANG_S)
    with pytest.raises(quorate.Fenced):
        pass_fence(connect, Held(token, lineage=1))


def use_outbox(where, connect):
    """Like a program of the guides, create the tables first. Then relay a message to an inbox."""
    outbox, received = Outbox("orders"), queue.SimpleQueue()
    with contextlib.closing(connect()) as database, quorate.Client(where, timeout=HANG_S) as client:
        for create in quorate.create_fence, create_outbox, create_inbox:
            create(database)
        id = outbox.send(database, {}, key="order-1")
        database.commit()
        outbox.relay(client, connect)(received.put)
        client.start()
        while received.get(timeout=HANG_S).id != id:  # an earlier one may be repeated
            pass
        assert [record_once(database, id), record_once(database, id)] == [True, False]


def store_error(where):
    """Return why a write fails. A failing server counts as an outage, until the timeout."""
    with pytest.raises(quorate.QuorateError) as caught, quorate.Client(where, timeout=2) as client:
        client.put("a", "1")
    return str(caught.value)


def use_everything(where, connect, restart, effect, name, folder):
    """The outbox has its store in `folder` if the restriction rules out the one in `where`."""
    fails = partial(pytest.raises, Exception, match=name)
    if Effect.NO_SLOW_COMMITS in effect:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(FlushPace, "delay_ms", 1)
            wait_until(lambda: name in store_error(where))
        where = folder
    for turn in 1, 2:
        if Effect.NO_STORE in effect:
            wait_until(lambda: name in store_error(where))
        else:
            assert use_store(where) == turn
        if Effect.NO_FENCE in effect:
            with fails():
                pass_fence(connect, Held(1, lineage=1))
        else:
            use_fence(
                connect,
                10 * turn,
                effect,
                is_reader=name == READERS_GATE and Effect.NO_READERS not in effect,
            )
            with fails() if Effect.NO_READERS in effect else contextlib.nullcontext():
                pass_fence(connect, Held(10 * turn + 2, lineage=1, shared=True))
            use_outbox(folder if Effect.NO_STORE in effect else where, connect)
        if turn == 1:
            restart()


def prepared_postgres(server):
    database = server.create_database()
    database.sql(
        CREATE_ROLE,
        "REVOKE CREATE ON SCHEMA public FROM PUBLIC",
        f"REVOKE TEMPORARY ON DATABASE {database.name} FROM PUBLIC",
        create_sql("quorate"),
        grant_sql("quorate", ROLE),
        script(TABLES, Dialect.POSTGRESQL, [ROLE]),
        "REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC",
    )
    return database


def use_postgres(database, folder, effect=Effect.NONE, name="", ports=(), **options):
    url = role_url(database, *ports)
    connect = partial(psycopg.connect, url, **options)
    restart = database.server.restart_cleanly
    use_everything(f"{url}?failover_grace=1", connect, restart, effect, name, folder)
    if not effect & (Effect.NO_STORE | Effect.NO_SLOW_COMMITS):
        has_failed_over = database.sql("SELECT previous_epoch <> 0 FROM quorate.quorate_head")
        assert has_failed_over == [(Effect.RESTART_IS_FAILOVER in effect,)]


@pytest.mark.external
def test_postgresql_with_only_the_documented_privileges(own_postgres, folder):
    use_postgres(prepared_postgres(own_postgres), folder)


@pytest.mark.external
def test_postgresql_behind_a_pooler(own_postgres, folder):
    with PgBouncer(own_postgres) as pooler:
        database = prepared_postgres(own_postgres)
        use_postgres(database, folder, ports=[pooler.port], prepare_threshold=None)


@pytest.mark.external
@pytest.mark.nightly(except_for=IN_GATE)
@pytest.mark.parametrize(
    ("name", "how"),
    [
        (name, how)
        for name in POSTGRESQL
        for how in ("revoked", "failing")
        if how == "revoked" or name not in (*CATALOG_TABLES, GATE)
    ],
)
def test_postgresql_without_a_function_or_a_catalog(own_postgres, folder, name, how):
    database, effect = prepared_postgres(own_postgres), POSTGRESQL[name]
    (revoke if how == "revoked" else make_fail)(database, name)
    if how == "failing" and name in MARKING:
        effect |= Effect.NO_FENCE
    if how == "failing" and name == READERS_GATE:
        effect = Effect.NO_READERS
    use_postgres(database, folder, effect, name)


@pytest.mark.external
@pytest.mark.nightly(except_for=["mariadb-nothing", "mariadb-DELETE", "mariadb-KILL"])
@pytest.mark.parametrize("lacking", ["nothing", *MYSQL_PRIVILEGES, *MYSQL_STATEMENTS])
@pytest.mark.parametrize(
    "own_mysql", [MariaDBWithUsers, MySQL], ids=["mariadb", "mysql"], indirect=True
)
def test_mysql_without_a_privilege_or_behind_a_proxy(own_mysql, folder, lacking):
    def proxy(statement):
        is_rejected = lacking in MYSQL_STATEMENTS and lacking in statement
        return "SIGNAL SQLSTATE '42000' SET MYSQL_ERRNO = 1235" if is_rejected else statement

    def connect():
        address = {"host": HOST, "port": own_mysql.port, "ssl_disabled": True}
        connection = pymysql.connect(**address, user=user, database=database.name)
        return rewrite_statements(connection, proxy)

    def restart():
        own_mysql.stop(signal.SIGTERM)
        own_mysql.start()

    database = own_mysql.create_database()
    user = f"{database.name}_user"
    database.sql(f"CREATE USER {user}", *script(TABLES, Dialect.MYSQL, [user]).split(";")[:-1])
    if lacking in MYSQL_PRIVILEGES:
        database.sql(f"REVOKE {lacking} ON quorate_fence FROM {user}")
    effect = (MYSQL_PRIVILEGES | MYSQL_STATEMENTS).get(lacking, Effect.NONE)
    use_everything(folder, connect, restart, effect, lacking, folder)


@pytest.mark.external
def test_a_failing_lock_function_fails_only_the_store_and_a_fence_that_waits(postgres_server):
    database = prepared_postgres(postgres_server)
    make_fail(database, GATE)
    connect = partial(psycopg.connect, role_url(database))
    wait_until(lambda: GATE in store_error(role_url(database)))
    with connect() as first:
        quorate.fence(first, Held(5))
        with pytest.raises(psycopg.Error, match=GATE):
            pass_fence(connect, Held(5))


@pytest.mark.external
def test_a_holder_that_may_not_end_a_session_reports_its_wait(postgres_server, folder):
    database = prepared_postgres(postgres_server)
    revoke(database, "pg_terminate_backend")
    connect = partial(psycopg.connect, role_url(database), options="-c lock_timeout=100")
    with (
        quorate.Client(folder, timeout=HANG_S) as client,
        client.lock("ledger") as lock,
        connect() as frozen,
    ):
        quorate.fence(frozen, Held(1, lineage=lock.lineage))
        with pytest.raises(psycopg.errors.LockNotAvailable):
            pass_fence(connect, lock)
        assert "fence_blocked" in [problem.reason for problem in client.health().problems]


@pytest.mark.external
def test_an_outbox_without_its_optional_index_needs_no_privilege_either(postgres_server):
    """Release 0.1.0 has created no index, and only the owner of the table may add one."""
    database = prepared_postgres(postgres_server)
    database.sql("DROP INDEX quorate_outbox_blocked")
    with psycopg.connect(role_url(database)) as connection:
        create_outbox(connection)
        assert Outbox("orders").send(connection, {})


@pytest.mark.external
def test_a_table_of_another_schema_counts_only_for_a_role_that_may_not_create_one(postgres_server):
    """Each tenant has a schema in front of `public`, and must get tables of its own."""
    database = prepared_postgres(postgres_server)
    database.sql("CREATE SCHEMA tenant", f"GRANT USAGE ON SCHEMA tenant TO {ROLE}")
    for url, is_created in (role_url(database), False), (database.url(), True):
        with psycopg.connect(url, options="-c search_path=tenant,public") as connection:
            quorate.create_fence(connection)
        found = database.sql("SELECT to_regclass('tenant.quorate_fence') IS NOT NULL")
        assert found == [(is_created,)]


def test_the_table_has_each_catalog_and_function_of_the_store_and_the_fence():
    """`admin` serves only commands such as `quorate doctor`."""
    source = ROOT / "src/quorate"
    files = [
        *source.glob("sql/*.py"),
        *source.glob("sql/outbox/*.py"),
        *source.glob("store/transports/postgres/*.py"),
    ]
    text = "".join(file.read_text() for file in files if file.stem != "admin")
    used = set(re.findall(r"\b((?:pg|txid)_\w+)\(|(?:FROM|JOIN) (pg_\w+)", text))
    assert {function or catalog for function, catalog in used} <= set(POSTGRESQL)


def test_the_reference_lists_each_restriction_with_its_effect():
    rows = (ROOT / "docs/reference/databases.md").read_text().splitlines()
    labels = {
        Effect.NO_STORE: "| A store",
        Effect.NO_SLOW_COMMITS: "| Slow commits",
        Effect.NO_FENCE: "| Any fence",
        Effect.NO_READERS: "| The fence of a reader",
        Effect.FENCE_WAITS: "| Ending a former holder",
        Effect.RESTART_IS_FAILOVER: "| Recognizing a clean restart",
    }
    for effect, label in labels.items():
        [row] = [row for row in rows if row.startswith(label)]
        expected = {name for name in POSTGRESQL if effect in POSTGRESQL[name]}
        assert set(re.findall(r"`(\w+)`", row.split("|")[2])) == expected
