"""The store does no harm to the database that it lives in, whatever happens there."""

import asyncio
import contextlib
import os
import signal
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import psycopg
import pytest

from quorate import Client, OutcomeUnknown, Unavailable
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.store_admin import admin_of
from quorate.store.transports.kinds import find_target
from quorate.store.transports.postgres import connection, schema, snapshots, sql_table
from quorate.store.transports.postgres.abandoned_sessions import SESSIONS_MAX
from quorate.store.transports.postgres.sql_table import open_table
from quorate.store.transports.postgres.table import Append
from quorate.store.transports.postgres.url import PostgresUrl
from support.prerequisites import program
from support.servers.footprint import bounded_footprint
from support.servers.pgbouncer import PgBouncer
from support.servers.postgres import ROLE, Postgres, Standby, role_url
from support.servers.server import Database
from support.waiting import HANG_S, eventually, wait_until

pytestmark = pytest.mark.external

TABLES = ", ".join(f"quorate.{table}" for table in schema.TABLES)
OF_ROLE = f"FROM pg_stat_activity WHERE usename = '{ROLE}' AND datname = current_database()"


@pytest.fixture(scope="module")
def server() -> Iterator[Postgres]:
    with Postgres(hot_standby_feedback="on", max_standby_streaming_delay=0) as server:
        yield server


@pytest.fixture
def database(server: Postgres) -> Database:
    database = server.create_role_database()
    with Client(role_url(database), timeout=HANG_S) as client:
        client.put("created", "")
    return database


@contextlib.contextmanager
def counting_failures() -> Iterator[mock.Mock]:
    """Counts the requests that the server has failed, with a short timeout for locks."""
    original = sql_table.SqlTable._explain
    with (
        mock.patch.object(sql_table, "LOCK_TIMEOUT_MS", 20),
        mock.patch.object(
            sql_table.SqlTable, "_explain", autospec=True, side_effect=original
        ) as spy,
    ):
        yield spy


@pytest.mark.parametrize("is_pooled", [False, True])
def test_no_session_is_left_waiting_behind_a_table_lock(
    server: Postgres, database: Database, is_pooled: bool
) -> None:
    with contextlib.ExitStack() as stack:
        entrance = stack.enter_context(PgBouncer(server)) if is_pooled else server
        footprint = stack.enter_context(bounded_footprint(server, processes=2))
        failures = stack.enter_context(counting_failures())
        client = stack.enter_context(Client(role_url(database, entrance.port), timeout=HANG_S))
        client.get("created")
        pool = stack.enter_context(ThreadPoolExecutor(1))
        with database.connect() as blocker:
            blocker.execute(f"LOCK {TABLES}")
            writing = pool.submit(client.put, "a", "1")
            wait_until(lambda: failures.call_count >= 4)
            footprint.wait_for_sample()
        assert writing.result() == 2


def test_a_process_keeps_no_more_sessions_while_its_earlier_ones_hang(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A stopped session stands for one that waits for a disk, which no timeout interrupts."""
    url = PostgresUrl.parse(role_url(database))
    stopped = []

    async def main() -> None:
        for _ in range(SESSIONS_MAX):
            opened = await connection.connect(url)
            ((pid,),) = await opened.query("SELECT pg_backend_pid()")
            stopped.append(int(pid or 0))
            os.kill(stopped[-1], signal.SIGSTOP)
            monkeypatch.setattr(opened, "_silence_s", 0.05)
            monkeypatch.setattr(opened, "_timer", None)
            with pytest.raises(Unavailable, match="no response"):
                await opened.query("SELECT 1")
        with pytest.raises(Unavailable, match="no other is used"):
            await connection.connect(url)
        os.kill(stopped.pop(), signal.SIGCONT)

        async def connects() -> bool:
            with contextlib.suppress(Unavailable):
                (await connection.connect(url)).close()
                return True
            return False

        await eventually(connects)

    try:
        asyncio.run(main())
    finally:
        for pid in stopped:
            os.kill(pid, signal.SIGCONT)


def test_a_client_that_stops_reading_holds_neither_a_lock_nor_a_snapshot(
    database: Database,
) -> None:
    """The result is longer than the buffers of the sockets."""
    database.sql(
        "INSERT INTO quorate.quorate_snapshot "
        "VALUES ('default', 1, 1, 0, convert_to(repeat('x', 50000000), 'UTF8'))"
    )

    async def main() -> None:
        with contextlib.closing(
            await open_table(PostgresUrl.parse(role_url(database)), False)
        ) as table:
            reading = asyncio.create_task(table.read_parts(snapshots.SnapshotId(1, 1), 0, 1))
            await asyncio.sleep(0)  # it sends the request, and then the event loop is blocked
            sending = f"SELECT pid, backend_xmin {OF_ROLE} AND wait_event = 'ClientWrite'"
            [(pid, xmin)] = wait_until(lambda: database.sql(sending))
            locks = database.sql(f"SELECT 1 FROM pg_locks WHERE pid = {pid} AND relation > 0")
            assert (xmin, locks) == (None, [])
            assert [*map(len, await reading)] == [50_000_000]

    with mock.patch.object(connection, "SILENCE_S", HANG_S):
        asyncio.run(main())


@pytest.mark.parametrize("ending", ["lock timeout", "pg_cancel_backend", "pg_terminate_backend"])
def test_a_write_that_fails_leaves_no_value_in_the_log(
    server: Postgres, database: Database, ending: str
) -> None:
    """Maintenance locks the tables. By default, the server logs each statement that fails."""
    secret = b"sk_live_sesame"
    waiting = f"{OF_ROLE} AND wait_event_type = 'Lock'"
    logged = len(server.output)
    with Client(role_url(database), timeout=HANG_S) as client, ThreadPoolExecutor(1) as pool:
        client.get("created")
        with database.connect() as blocker:
            blocker.execute(f"LOCK {TABLES}")
            writing = pool.submit(client.put, "api-key", secret)
            if ending != "lock timeout":
                wait_until(lambda: database.sql(f"SELECT {ending}(pid) {waiting}"))
            wait_until(lambda: "quorate_append" in server.output[logged:])
        writing.result()
    assert secret.decode() not in server.output
    assert secret.hex() not in server.output


def test_a_client_that_is_paused_within_a_write_holds_no_lock(database: Database) -> None:
    """The server gets each beginning of the request in turn, and then waits for the rest."""

    async def request_of_a_write(table: sql_table.SqlTable) -> list[connection.Statement]:
        head = (await table.exchange(0)).head
        assert head is not None
        with mock.patch.object(table.connection, "execute", wraps=table.connection.execute) as spy:
            assert (await table.exchange(0, Append(b"entry", head.epoch))).appended
        (call,) = spy.call_args_list  # one round trip
        return list(call.args[0])

    async def main() -> list[connection.Statement]:
        url = PostgresUrl.parse(role_url(database))
        with contextlib.closing(await open_table(url, False)) as table:
            return await request_of_a_write(table)

    with database.connect(autocommit=True) as paused:
        locks = (
            f"SELECT 1 FROM pg_locks WHERE pid = {paused.info.backend_pid} "
            "AND (locktype = 'advisory' OR relation::regclass::text LIKE '%quorate%')"
        )
        for text, parameters in asyncio.run(main()):
            psycopg.RawCursor(paused).execute(text, parameters)
            assert not database.sql(locks), text


def test_a_cursor_that_a_failed_commit_has_left_does_not_stop_a_write(database: Database) -> None:
    """Behind a pooler, the commit may have been another client's. The entry is appended once."""

    async def main() -> None:
        url = PostgresUrl.parse(role_url(database))
        with contextlib.closing(await open_table(url, False)) as table:
            head = (await table.exchange(0)).head
            assert head is not None
            await table.connection.execute("DECLARE quorate_call CURSOR WITH HOLD FOR SELECT 0")
            tail = await table.exchange(head.slot, Append(b"entry", head.epoch))
            assert (tail.appended, len(tail.rows)) == (head.slot + 1, 1)

    asyncio.run(main())


def test_dumps_of_the_primary_and_of_a_standby_succeed_during_writes(
    server: Postgres, database: Database
) -> None:
    database.sql("CREATE TABLE orders AS SELECT md5(n::text) FROM generate_series(1, 20000) n")
    with contextlib.ExitStack() as stack:
        stack.enter_context(mock.patch.object(snapshots, "SNAPSHOT_SLOTS", 20))
        footprint = stack.enter_context(bounded_footprint(server, processes=1))
        client = stack.enter_context(Client(role_url(database), timeout=HANG_S))
        standby = stack.enter_context(Standby(server))
        standby.catch_up()
        dumps = []
        for source in database, Database(standby, database.name):
            command = [program("pg_dump"), source.url()]
            dumps.append(stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE)))
            assert dumps[-1].stdout is not None
            dumps[-1].stdout.read(100_000)  # a dump lasts until the rest is read
        for number in range(100):
            client.put("counter", str(number))
        standby.catch_up()
        footprint.wait_for_sample()
        waiting = database.sql("SELECT 1 FROM pg_locks WHERE NOT granted")
        outputs = [dump.communicate()[0] for dump in dumps]
    assert (waiting, [dump.returncode for dump in dumps]) == ([], [0, 0])
    assert all(b"COPY quorate.quorate_head" in output for output in outputs)


def test_vacuum_takes_no_exclusive_lock_to_shorten_the_tables(database: Database) -> None:
    size = "SELECT pg_table_size('quorate.quorate_log')"
    database.sql(
        "INSERT INTO quorate.quorate_log SELECT 'gone', n, 0, 0, 0, 0, "
        "(SELECT string_agg(sha256(int4send(k)), '') FROM generate_series(1, 200) k) "
        "FROM generate_series(1, 200) n"
    )
    [(before,)] = database.sql(size)
    database.sql("DELETE FROM quorate.quorate_log WHERE store = 'gone'", f"VACUUM {TABLES}")
    assert database.sql(size)[0][0] >= before


def test_waits_for_locks_add_no_statements(server: Postgres, database: Database) -> None:
    def work(number: int) -> None:
        # Different URLs get different followers, as different processes do.
        with Client(f"{role_url(database)}?application_name={number}", timeout=HANG_S) as client:
            for _ in range(40):
                with client.lock("invoices"):
                    client.put("a", "1")
            footprint.wait_for_sample()

    with bounded_footprint(server, processes=3) as footprint, ThreadPoolExecutor(3) as pool:
        list(pool.map(work, range(3)))


def test_one_session_waits_while_the_synchronous_standby_is_down() -> None:
    with Postgres() as server, counting_failures() as failures:
        database = server.create_role_database()
        url = role_url(database)
        with bounded_footprint(server, processes=2), Client(url, timeout=HANG_S) as client:
            client.put("created", "")
            database.sql(
                "ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()"
            )

            def stalls() -> bool:
                with contextlib.suppress(OutcomeUnknown, Unavailable):
                    client.put("a", "1", timeout=0.5)
                return failures.call_count >= 3

            wait_until(stalls)
            assert len(database.sql(f"SELECT 1 {OF_ROLE} AND wait_event = 'SyncRep'")) == 1
        with mock.patch.object(sql_table, "LOCK_TIMEOUT_MS", 1_250):
            [finding] = asyncio.run(admin_of(find_target(url)).examine()).findings
    assert finding.code is FindingCode.WRITES_BLOCKED
    assert "waiting for SyncRep" in finding.problem
