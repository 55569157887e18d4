"""What the client needs from a real PostgreSQL, and the errors if it does not get that."""

from __future__ import annotations

import asyncio
import contextlib
import os
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate.service.api import messages
from quorate.service.client.core import ClientCore
from quorate.service.client.postgres import admin, connection, schema, sharing, snapshots
from quorate.service.client.postgres.sql_table import open_table
from quorate.service.client.postgres.table import Append, HeadBusy, StoreMissing
from quorate.service.postgres_url import PostgresUrl
from support.servers.ports import HOST
from support.servers.postgres import PASSWORD, ROLE, role_url
from support.waiting import HANG_S, wait_until


@pytest.fixture
def database(postgres_server: Any) -> Any:
    return postgres_server.create_role_database()


def client_of(database: Any, options: str = "") -> quorate.Client:
    return quorate.Client(role_url(database) + options, timeout=HANG_S)


def test_processes_that_start_together_create_one_store_at_any_isolation(database: Any) -> None:
    database.sql(f"ALTER DATABASE {database.name} SET default_transaction_isolation = serializable")

    def work(number: int) -> int:
        # Different URLs get different followers, as different processes do.
        with client_of(database, f"?application_name=worker{number}") as client:
            for _ in range(5):
                client.update("count", lambda count: count + 1, 0)
            return client.info().store_id

    with ThreadPoolExecutor(4) as pool:
        assert len(set(pool.map(work, range(4)))) == 1
    with client_of(database) as client, client_of(database, "?store=other") as other:
        assert client.get("count").value == b"20"
        assert other.get("count") is None


def test_a_role_that_cannot_create_tables_is_told_what_to_run(database: Any) -> None:
    database.sql(f"REVOKE CREATE ON SCHEMA public FROM {ROLE}, PUBLIC")
    with client_of(database) as client:
        with pytest.raises(quorate.PermissionDenied, match="quorate schema"):
            client.get("x")
        database.sql(schema.SCHEMA_SQL)
        with pytest.raises(quorate.PermissionDenied, match=schema.grant_sql(ROLE)):
            wait_until(lambda: client.put("x", "1"))
        database.sql(schema.grant_sql(ROLE))
        client.put("x", "1")
    database.sql(schema.DROP_SQL)
    assert database.sql("SELECT proname FROM pg_proc WHERE proname ^@ 'quorate'") == []


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ((PASSWORD, "wrong-secret"), quorate.Unauthenticated),
        (("?", "?sslmode=require&"), quorate.TlsError),
        (("?", "?ssl_mode=require&"), quorate.InvalidArgument),
        (("?", "?connect_timeout=soon&"), quorate.InvalidArgument),
    ],
    ids=["password", "tls", "typo", "timeout"],
)
def test_a_lasting_problem_fails_a_call_without_the_password(
    database: Any, change: tuple[str, str], error: type[Exception]
) -> None:
    url = f"{role_url(database)}?store=x".replace(*change)
    with quorate.Client(url, timeout=HANG_S) as client, pytest.raises(error) as caught:
        client.put("x", "1")
    assert not any(secret in f"{caught.value} {client!r}" for secret in (PASSWORD, "wrong-secret"))


@pytest.mark.parametrize(
    ("delayed", "hosts", "options", "variable", "connects"),
    [
        (b"user", 1, "", "", True),
        (b"pg_backend_pid", 1, "", "", True),  # as behind a pooler
        (b"user", 2, "", "", False),
        (b"user", 2, "?connect_timeout=60", "", True),
        (b"user", 2, "?connect_timeout=0", "", True),
        (b"pg_backend_pid", 2, "", "60", True),
    ],
)
def test_a_database_may_be_slow_to_resume(
    database: Any,
    monkeypatch: pytest.MonkeyPatch,
    delayed: bytes,
    hosts: int,
    options: str,
    variable: str,
    connects: bool,
) -> None:
    async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                await asyncio.sleep(0.4 if delayed in data else 0)
                writer.write(data)

    async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(asyncio.CancelledError):
            responses, requests = await asyncio.open_connection(HOST, database.server.port)
            with contextlib.closing(requests):
                await asyncio.gather(copy(reader, requests), copy(responses, writer))

    async def connect() -> None:
        async with await asyncio.start_server(forward, HOST, 0) as proxy:
            ports = [proxy.sockets[0].getsockname()[1]] * hosts
            url = PostgresUrl.parse(role_url(database, *ports) + options)
            (await connection.connect(url)).close()

    monkeypatch.setattr(connection, "CONNECT_S", 0.2)
    monkeypatch.setattr(connection, "SILENCE_S", 0.2)
    monkeypatch.setattr(connection, "LOGIN_S", HANG_S)
    monkeypatch.setenv("PGSSLMODE", "disable")
    if variable:
        monkeypatch.setenv("PGCONNECT_TIMEOUT", variable)
    with contextlib.nullcontext() if connects else pytest.raises(quorate.Unavailable):
        asyncio.run(connect())


def test_a_server_that_was_fast_gets_the_short_timeout_for_the_next_login(
    database: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def connect() -> None:
        (await connection.connect(url)).close()

    monkeypatch.setattr(connection, "CONNECT_S", 600)
    monkeypatch.setattr(connection, "LOGIN_S", 3_000)
    monkeypatch.setattr(connection, "_latest_login_s", {})
    url = PostgresUrl.parse(role_url(database, database.server.port))
    assert connection._timeouts(url) == (600, 3_000)
    asyncio.run(connect())
    assert connection._timeouts(url) == (600, 600)
    connection._latest_login_s[url] = 400
    assert connection._timeouts(url) == (600, 3_000)


@pytest.mark.parametrize(
    ("setting", "used"), [("off", "on"), ("local", "on"), ("remote_apply", "remote_apply")]
)
def test_an_append_commits_synchronously(database: Any, setting: str, used: str) -> None:
    database.sql(f"ALTER DATABASE {database.name} SET synchronous_commit = {setting}")
    with client_of(database) as client:
        client.get("x")
        database.sql(
            "CREATE TABLE seen (setting text); GRANT ALL ON seen TO PUBLIC;"
            "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
            "INSERT INTO seen VALUES (current_setting('synchronous_commit')); RETURN NULL; END $$;"
            "CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON quorate_log "
            "INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()"
        )
        client.put("x", "1")
    assert set(database.sql("SELECT * FROM seen")) == {(used,)}


@pytest.mark.parametrize("change", ["restart", "timeline", "denied"])
def test_a_restart_is_a_break_unless_the_timeline_is_known_to_be_the_same(
    database: Any, change: str
) -> None:
    with client_of(database) as client:
        before = client.info().store_id
        if change == "denied":
            database.sql("REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC")
        timeline = "'another'" if change == "timeline" else "timeline"
        database.sql(
            "UPDATE quorate_head "
            f"SET instance = 'earlier', timeline = {timeline}, txid = txid_current()"
        )
        client.put("x", "1")
        after = client.info().store_id
        client.put("x", "2")
        assert (after == before) == (change == "restart")
        assert client.info().store_id == after


def test_dead_rows_are_reclaimed_beside_an_open_transaction(database: Any) -> None:
    size = "SELECT pg_total_relation_size('quorate_head')"
    with (
        mock.patch.object(snapshots, "SNAPSHOT_SLOTS", 4),
        client_of(database) as client,
        client_of(database, "?store=moved") as moved,
        database.server.connect(database.name) as idle,
    ):
        ids = client.info().store_id, moved.info().store_id
        idle.execute("SELECT txid_current()")
        database.sql(
            "DO $$ BEGIN FOR i IN 1..2000 LOOP "
            "UPDATE quorate_head SET slot = slot WHERE store = 'moved'; END LOOP; END $$"
        )
        ((bloated,),) = database.sql(size)
        for number in range(5):
            client.put("x", str(number))
        wait_until(lambda: database.sql(size)[0][0] < bloated / 4)
        assert client.info().store_id == ids[0]
        assert moved.info().store_id > ids[1]  # the rewrite has not hidden the break
    assert asyncio.run(admin.load_store(PostgresUrl.parse(role_url(database)))).revision == 5


def with_short_lock_timeout(database: Any) -> None:
    database.sql(schema.SCHEMA_SQL.replace("'2s'", "'20ms'") + schema.grant_sql(ROLE))


def test_only_an_append_that_can_succeed_waits_for_the_head(database: Any) -> None:
    async def story(blocker: Any) -> None:
        url = PostgresUrl.parse(role_url(database))
        with contextlib.closing(await open_table(url, False)) as table:
            head = (await table.exchange(None)).head
            blocker.execute("SELECT FROM quorate_head FOR UPDATE")
            late = Append(b"", head.epoch, only_after=head.slot - 1)
            assert not (await table.exchange(None, late)).appended
            channels = frozenset({"all"})
            with pytest.raises(HeadBusy):
                await table.exchange(None, Append(b"", head.epoch), channels)
            await table.exchange(None, None, channels)
            listened = await table.connection.query("SELECT pg_listening_channels()")
            assert listened == [("quorate.default.all",)]

    with_short_lock_timeout(database)
    with client_of(database) as client:
        client.put("x", "1")
    with database.server.connect(database.name) as blocker:
        asyncio.run(story(blocker))


def test_a_lock_timeout_costs_no_connection(database: Any) -> None:
    with_short_lock_timeout(database)
    backends = (
        "SELECT pid FROM pg_stat_activity "
        "WHERE datname = current_database() AND application_name = 'quorate'"
    )
    with (
        client_of(database) as client,
        database.server.connect(database.name) as blocker,
        ThreadPoolExecutor(1) as pool,
    ):
        first = client.put("x", "1")
        before = database.sql(backends)
        blocker.execute("SELECT FROM quorate_head FOR UPDATE")
        writing = pool.submit(client.put, "x", "2")
        wait_until(lambda: sharing._latest[PostgresUrl.parse(role_url(database))].follower.problem)
        blocker.rollback()
        assert writing.result() == first + 1
        assert database.sql(backends) == before


def test_a_restore_in_progress_is_not_taken_for_an_empty_database(database: Any) -> None:
    database.sql(schema.SCHEMA_SQL + schema.grant_sql(ROLE))
    database.sql("ALTER TABLE quorate_snapshot DROP CONSTRAINT quorate_snapshot_pkey")
    with pytest.raises(StoreMissing):
        asyncio.run(open_table(PostgresUrl.parse(role_url(database)), True))


def test_a_write_that_nobody_could_decode_never_enters_the_log(database: Any) -> None:
    async def write() -> None:
        async with ClientCore(role_url(database), HANG_S) as core:
            with pytest.raises(quorate.InvalidArgument):
                await core.write(messages.Put(b"x", "text"))  # type: ignore[arg-type]
            assert (await core.write(messages.Put(b"x", b"v" * 500_000))).revision == 1

    asyncio.run(write())


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_forked_child_continues_from_the_copy_of_its_parent(database: Any) -> None:
    with client_of(database) as client:
        client.put("x", "1")
        database.sql("DELETE FROM quorate_snapshot")  # so loading the store would fail
        if (child := os.fork()) == 0:
            with contextlib.suppress(Exception):
                client.put("x", client.get("x").value + b"2")
            os._exit(0)
        os.waitpid(child, 0)
        assert client.get("x").value == b"12"
