"""Silent connections, slow commits, cancelled waits and failing notifications on a real server."""

import asyncio
import contextlib
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import Client, Unavailable
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.store_admin import admin_of
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.store.transports.postgres import admin, connection, sql_table
from quorate.store.transports.postgres.abandoned_sessions import SESSIONS_MAX
from quorate.store.transports.postgres.connection import PostgresConnection
from quorate.store.transports.postgres.table import Append
from quorate.store.transports.postgres.url import PostgresUrl
from support.servers.postgres import ROLE, Postgres, role_url
from support.servers.server import Database
from support.servers.wire import Wire
from support.waiting import HANG_S, eventually, wait_until

pytestmark = pytest.mark.external

OF_ROLE = f"FROM pg_stat_activity WHERE usename = '{ROLE}' AND datname = current_database()"
FULL_QUEUE = """
CREATE TABLE public.sent (); GRANT ALL ON sent TO PUBLIC;
CREATE FUNCTION public.is_full() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN RAISE program_limit_exceeded USING MESSAGE = ''too many notifications''; END';
CREATE CONSTRAINT TRIGGER is_full AFTER INSERT ON sent INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION is_full();
ALTER FUNCTION pg_notify RENAME TO former_notify;
CREATE FUNCTION pg_catalog.pg_notify(text, text) RETURNS void LANGUAGE sql AS
    'INSERT INTO public.sent DEFAULT VALUES';
"""
"""The real queue has 8 GB before version 17, so this imitates its error at the commit."""


def with_store(server: Postgres) -> Database:
    database = server.create_role_database()
    asyncio.run(admin.install_store(PostgresUrl.parse(role_url(database)), StateMachine()))
    return database


async def table_of(database: Database) -> contextlib.closing[Any]:
    url = PostgresUrl.parse(role_url(database))
    return contextlib.closing(await sql_table.open_table(url, False))


@pytest.fixture
def database(postgres_server: Postgres) -> Database:
    return with_store(postgres_server)


@pytest.fixture(scope="module")
def without_standby() -> Iterator[Postgres]:
    """A server whose synchronous standby is down. Only the store's commits wait for it."""
    with Postgres(synchronous_standby_names="gone", synchronous_commit="local") as server:
        yield server


async def abandon(opened: PostgresConnection) -> None:
    opened._silence_s, opened._timer = 0.01, None
    with pytest.raises(Unavailable, match="no response"):
        await opened.query("SELECT 1")


@pytest.mark.parametrize("is_replaced", [False, True])
def test_silent_sockets_do_not_keep_a_process_from_a_healthy_server(
    postgres_server: Postgres, without_standby: Postgres, is_replaced: bool
) -> None:
    async def main(wire: Wire) -> None:
        url = PostgresUrl.parse(f"postgresql://postgres@127.0.0.1:{wire.port}/postgres")
        earlier = [await connection.connect(url) for _ in range(SESSIONS_MAX)]
        pids = tuple(opened._pgconn.backend_pid for opened in earlier)
        wire.silence()
        await asyncio.gather(*map(abandon, earlier))
        if is_replaced:
            wire.server_port = without_standby.port

        async def connects() -> bool:
            with contextlib.suppress(Unavailable):
                (await connection.connect(url)).close()
                return True
            return False

        await eventually(connects)
        query = f"SELECT 1 FROM pg_stat_activity WHERE pid IN {pids}"
        wait_until(lambda: bool(Database(postgres_server, None).sql(query)) == is_replaced)

    with Wire(postgres_server.port) as wire:
        asyncio.run(main(wire))


@pytest.mark.parametrize("field", ["seen_at", "server_started_at"])
def test_another_session_with_the_pid_of_an_abandoned_one_is_left_alone(
    database: Database, field: str
) -> None:
    async def main() -> None:
        url = PostgresUrl.parse(role_url(database))
        with contextlib.closing(await connection.connect(url)) as other:
            earlier = other._session._replace(**{field: 1.0})
            with mock.patch.object(connection.AbandonedSessions, "sessions", [earlier]):
                (await connection.connect(url)).close()
            assert await other.query("SELECT 1") == [("1",)]

    asyncio.run(main())


def test_a_writer_waits_for_as_long_as_the_head_moves(database: Database) -> None:
    """The store's clock is a table. Each flush takes 3 s by it, and covers one entry."""
    database.sql(
        "CREATE TABLE clock AS SELECT 0::bigint AS ms; GRANT ALL ON clock TO PUBLIC;"
        "CREATE OR REPLACE FUNCTION quorate.quorate_clock() RETURNS bigint LANGUAGE sql AS "
        "'SELECT ms FROM clock'"
    )

    async def main() -> None:
        with await table_of(database) as table, database.connect() as flusher:
            append = Append(b"", (await table.exchange(None)).head.epoch)
            for _ in range(3):
                await table.append(append)
            flusher.execute("SELECT quorate.quorate_lock('default', 'flush')")
            heard = asyncio.Event()
            table.connection._pgconn.notice_handler = lambda _: heard.set()
            waiting = asyncio.create_task(table.exchange(None))
            for _ in range(3):
                await asyncio.wait_for(heard.wait(), HANG_S)
                database.sql("UPDATE quorate.quorate_head SET slot = slot + 1")
                heard.clear()
                database.sql("UPDATE clock SET ms = ms + 3000")
            assert (await waiting).head.slot == 3

    asyncio.run(main())


@pytest.mark.parametrize("ending", ["cancel", "terminate"])
def test_no_process_gets_an_entry_whose_wait_for_the_standby_was_ended(
    without_standby: Postgres, ending: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(connection, "SILENCE_S", HANG_S)
    monkeypatch.setenv("PGOPTIONS", "-c client_min_messages=error")
    database = without_standby.create_role_database()
    end_wait = f"SELECT pg_{ending}_backend(pid) {OF_ROLE} AND wait_event = 'SyncRep'"

    async def expect_failure(request: Any) -> None:
        task = asyncio.ensure_future(request)
        await eventually(lambda: task.done() or bool(database.sql(end_wait)))
        with pytest.raises(Unavailable):
            await task

    async def main() -> None:
        url = PostgresUrl.parse(role_url(database))
        await expect_failure(admin.install_store(url, StateMachine()))
        [(epoch,)] = wait_until(lambda: database.sql("SELECT epoch FROM quorate.quorate_head"))
        with await table_of(database) as writer, await table_of(database) as reader:
            await expect_failure(writer.exchange(0, Append(b"", epoch)))
            visible = "SELECT chain FROM quorate.quorate_head WHERE slot = 1"
            [(chain,)] = wait_until(lambda: database.sql(visible))
            database.sql("SELECT quorate.quorate_confirm('default', 1, 0)")  # of another log
            await expect_failure(reader.exchange(0))
        database.sql(f"SELECT quorate.quorate_confirm('default', 1, {chain})")
        with await table_of(database) as reader:
            assert len((await reader.exchange(0)).rows) == 1
            with pytest.raises(Unavailable):
                await reader._call("await_confirmation", "default", 1, 0)

    asyncio.run(main())


@pytest.mark.parametrize(
    ("fault", "cause"),
    [
        (FULL_QUEUE, "too many notifications"),
        ("REVOKE ALL ON FUNCTION pg_notify FROM PUBLIC", "permission denied"),
    ],
    ids=["full", "denied"],
)
def test_without_notifications_writes_succeed_waiters_poll_and_doctor_says_why(
    database: Database, fault: str, cause: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.store.transports.postgres.notifications.POLL_S", 10 * HANG_S)
    monkeypatch.setattr(sql_table, "NOTIFY_RETRY_S", 10 * HANG_S)
    database.sql(fault)
    url = role_url(database)
    with (
        Client(url, timeout=HANG_S) as watcher,
        Client(f"{url}?application_name=other", timeout=HANG_S) as writer,
    ):
        assert watcher.put("a", "1") == 1
        with watcher.watch("a") as changes:
            next(changes)
            with writer.lock("report"):
                revision = writer.put("a", "2")
            assert next(changes).revision == revision
    findings = asyncio.run(admin_of(find_target(url)).examine()).findings
    assert findings[-1].code is FindingCode.NO_NOTIFICATIONS
    assert cause in findings[-1].problem
