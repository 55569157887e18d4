"""What the client needs from a real PostgreSQL, and the errors if it does not get that."""

import asyncio
import contextlib
import os
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate.recipes.keys.core import ClientCore
from quorate.store.api import limits, messages
from quorate.store.api.store_format import RELEASE
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import admin, connection, schema, sharing, sql_table
from quorate.store.transports.postgres.entries import Action, DatabaseEntry, encode_entry
from quorate.store.transports.postgres.sql_table import open_table
from quorate.store.transports.postgres.table import (
    Append,
    AppendBlocked,
    StoreMissing,
    TablesLocked,
)
from quorate.store.transports.postgres.url import PostgresUrl
from support.servers.ports import HOST
from support.servers.postgres import PASSWORD, ROLE, role_url
from support.store.state.machines import run
from support.waiting import HANG_S, eventually, wait_until

pytestmark = pytest.mark.external

OF_ROLE = f"FROM pg_stat_activity WHERE usename = '{ROLE}' AND datname = current_database()"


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


def test_a_role_that_cannot_create_a_schema_is_told_what_to_run(database: Any) -> None:
    database.sql(
        f"REVOKE CREATE ON DATABASE {database.name} FROM {ROLE}",
        "ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC",
    )
    with client_of(database) as client:
        with pytest.raises(quorate.PermissionDenied, match=r"cannot create.*\?schema=NAME"):
            client.get("x")
        database.sql(schema.create_sql("quorate"))
        with pytest.raises(quorate.PermissionDenied, match=f"`quorate schema --grant {ROLE}`"):
            wait_until(lambda: client.put("x", "1"))
        database.sql(schema.grant_sql("quorate", ROLE))
        client.put("x", "1")
    with client_of(database, "?schema=public") as client:
        assert client.get("x") is None


def test_the_store_is_in_its_own_schema_whatever_the_search_path(database: Any) -> None:
    with (
        client_of(database, "?options=-c%20search_path%3Dpublic") as client,
        client_of(database, "?options=-c%20search_path%3Dnowhere") as other,
        client.lock("invoices"),
    ):
        assert not other.lock("invoices").acquire(blocking=False)
    public = "'public'::regnamespace"
    assert not database.sql(f"SELECT 1 FROM pg_class WHERE relnamespace = {public}")
    usable = "has_function_privilege('public', oid, 'EXECUTE')"
    assert not database.sql(f"SELECT 1 FROM pg_proc WHERE proname ^@ 'quorate' AND {usable}")


@pytest.mark.parametrize("source", ["file", "callable", "password file"])
def test_jobs_resume_once_a_rotated_password_has_arrived(
    postgres_server: Any, tmp_path: Path, source: str
) -> None:
    database = postgres_server.create_role_database()
    file = tmp_path / "secret"
    file.touch(0o600)
    url = role_url(database)
    bare = url.replace(f":{PASSWORD}", "")
    text = f"*:*:*:*:{PASSWORD}" if source == "password file" else url
    where = {"file": file, "callable": file.read_text, "password file": f"{bare}?passfile={file}"}
    file.write_text(text)
    runs = threading.Semaphore(0)
    with quorate.Client(where[source], timeout=HANG_S) as client:
        client.every(1, name="report")(runs.release)
        client.start()
        assert runs.acquire(timeout=HANG_S)
        file.write_text(text.replace(PASSWORD, "not-yet-valid"))
        database.sql(f"SELECT pg_terminate_backend(pid) {OF_ROLE}")

        def reports_outage() -> bool:
            try:
                client.get("x", timeout=0.1)
            except quorate.Unavailable as error:
                return "password authentication failed" in str(error)
            return False

        wait_until(reports_outage)
        while runs.acquire(blocking=False):
            pass
        file.write_text(text)
        assert runs.acquire(timeout=HANG_S)


def test_a_source_that_fails_or_names_another_store_is_an_outage(database: Any) -> None:
    source = mock.Mock(return_value=role_url(database))
    url = PostgresUrl.from_source(source)
    source.return_value += "?store=other"
    with pytest.raises(quorate.Unavailable, match=r"now names .*store=other"):
        asyncio.run(connection.connect(url))
    source.side_effect = OSError("no token")
    with pytest.raises(quorate.Unavailable, match="OSError: no token"):
        asyncio.run(connection.connect(url))


def test_a_malformed_notification_is_ignored(database: Any) -> None:
    async def main() -> None:
        url = PostgresUrl.parse(f"{role_url(database)}?client_encoding=LATIN1")
        with contextlib.closing(await open_table(url, True)) as table:
            heard: asyncio.Queue[int] = asyncio.Queue()
            table.on_notification = lambda _, slot: heard.put_nowait(slot)
            await table.exchange(None, None, frozenset({"all"}))
            payloads = "'é', repeat('9', 5000), '', '-1', '7'"
            database.sql(f"SELECT pg_notify('quorate.default.all', unnest(ARRAY[{payloads}]))")
            assert await asyncio.wait_for(heard.get(), HANG_S) == 7

    asyncio.run(main())


def test_a_new_process_receives_less_than_the_size_of_the_store(database: Any) -> None:
    """Half of each value is random, so compression leaves half of the snapshot."""
    machine = StateMachine()
    run(machine, *(messages.Put(b"%d" % n, os.urandom(10_000) + bytes(10_000)) for n in range(50)))
    asyncio.run(admin.install_store(PostgresUrl.parse(role_url(database)), machine))
    with client_of(database) as client:
        client.put("in the log", os.urandom(200_000))
    received = 0
    execute = connection.PostgresConnection.execute

    async def counting(*args: Any) -> Any:
        nonlocal received
        results = await execute(*args)
        received += sum(
            len(it.get_value(row, 0) or b"")
            for it in results
            if it.nfields
            for row in range(it.ntuples)
        )
        return results

    with mock.patch.object(connection.PostgresConnection, "execute", counting):
        store = asyncio.run(admin.load_store(PostgresUrl.parse(role_url(database))))
    assert len(store.keyspace) == 51
    assert 700_000 < received < 750_000


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ((PASSWORD, "wrong-secret"), quorate.Unauthenticated),
        (("?", "?sslmode=require&"), quorate.TlsError),
        (("?", "?ssl_mode=require&"), quorate.InvalidArgument),
        (("?", "?ssl=requier&"), quorate.InvalidArgument),
        (("?", "?connect_timeout=soon&"), quorate.InvalidArgument),
    ],
    ids=["password", "tls", "typo", "value", "timeout"],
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
def test_only_a_flush_and_an_epoch_change_commit_synchronously(
    database: Any, setting: str, used: str
) -> None:
    database.sql(f"ALTER DATABASE {database.name} SET synchronous_commit = {setting}")
    at_commit = "INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()"
    with client_of(database) as client:
        client.put("x", "1")
        database.sql(
            "UPDATE quorate.quorate_head SET slot = slot;"
            "CREATE TABLE seen (action text, setting text); GRANT ALL ON seen TO PUBLIC;"
            "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO seen "
            "VALUES (TG_OP, current_setting('synchronous_commit')); RETURN NULL; END $$;"
            f"CREATE CONSTRAINT TRIGGER a AFTER INSERT ON quorate.quorate_log {at_commit};"
            f"CREATE CONSTRAINT TRIGGER b AFTER UPDATE ON quorate.quorate_head {at_commit}"
        )
        client.get("x")  # declares the epoch change
        client.put("x", "2")
        seen = database.sql("SELECT * FROM seen")
    change, mark = [("INSERT", used), ("UPDATE", used)], ("UPDATE", "local")
    assert seen == [*change, mark, mark, ("INSERT", "off"), ("UPDATE", used)]


def test_a_role_that_may_not_read_the_timeline_changes_the_epoch_once_for_a_restart(
    database: Any,
) -> None:
    database.sql("REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC")
    with client_of(database) as client:
        before = client.info().store_id
        database.sql("UPDATE quorate.quorate_head SET instance = 'earlier', txid = txid_current()")
        client.put("x", "1")
        after = client.info().store_id
        client.put("x", "2")
        assert before < after == client.info().store_id


@pytest.fixture
def short_lock_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sql_table, "LOCK_TIMEOUT_MS", 20)


@pytest.mark.usefixtures("short_lock_timeout")
def test_only_an_append_that_can_succeed_waits_for_the_lock(database: Any) -> None:
    async def story(blocker: Any) -> None:
        url = PostgresUrl.parse(role_url(database))
        with contextlib.closing(await open_table(url, False)) as table:
            head = (await table.exchange(None)).head
            blocker.execute("SELECT quorate.quorate_lock('default', 'append')")
            late = Append(b"", head.epoch, only_after=head.slot - 1)
            assert not (await table.exchange(None, late)).appended
            channels = frozenset({"all"})
            with pytest.raises(AppendBlocked):
                await table.exchange(None, Append(b"", head.epoch), channels)
            await table.exchange(None, None, channels)
            listened = await table.connection.query("SELECT pg_listening_channels()")
            assert listened == [("quorate.default.all",)]

    with client_of(database) as client:
        client.put("x", "1")
    with database.server.connect(database.name) as blocker:
        asyncio.run(story(blocker))


@pytest.mark.usefixtures("short_lock_timeout")
@pytest.mark.parametrize("purpose", ["append", "flush"])
def test_a_lock_timeout_costs_no_connection(database: Any, purpose: str) -> None:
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
        blocker.execute(f"SELECT quorate.quorate_lock('default', '{purpose}')")
        writing = pool.submit(client.put, "x", "2")
        wait_until(lambda: sharing._latest[PostgresUrl.parse(role_url(database))].follower.problem)
        blocker.rollback()
        assert writing.result() == first + 1
        assert database.sql(backends) == before


@pytest.mark.usefixtures("short_lock_timeout")
def test_a_new_store_and_a_trial_write_wait_for_the_locks_of_writers(database: Any) -> None:
    url = PostgresUrl.parse(role_url(database))
    asyncio.run(admin.install_store(url, StateMachine()))
    with database.connect() as blocker:
        for purpose in "flush", "append":
            blocker.rollback()
            blocker.execute(f"SELECT quorate.quorate_lock('default', '{purpose}')")
            with pytest.raises(admin.WritesBlocked):
                asyncio.run(admin.try_write(url))
        database.sql("DELETE FROM quorate.quorate_head")
        with pytest.raises(TablesLocked):
            asyncio.run(admin.install_store(url, StateMachine()))


@pytest.mark.usefixtures("short_lock_timeout")
@pytest.mark.parametrize("purpose", ["flush", "append"])
def test_a_connection_can_be_used_after_a_lock_timeout(database: Any, purpose: str) -> None:
    url = PostgresUrl.parse(role_url(database))

    async def story(blocker: Any) -> None:
        await admin.install_store(url, StateMachine())
        with contextlib.closing(await open_table(url, False)) as table:
            append = Append(b"", (await table.exchange(None)).head.epoch)
            blocker.execute(f"SELECT quorate.quorate_lock('default', '{purpose}')")
            with pytest.raises(TablesLocked if purpose == "flush" else AppendBlocked):
                await table.exchange(None, append, frozenset({"all"}))
            with pytest.raises(TablesLocked):
                await table.try_write()
            blocker.rollback()
            head = (await table.exchange(None, None, frozenset())).head
            assert head.slot == (purpose == "flush")
            assert await table.connection.query("SELECT pg_listening_channels()") == []

    with database.connect() as blocker:
        asyncio.run(story(blocker))


@pytest.mark.usefixtures("short_lock_timeout")
def test_a_backup_flushes_unless_another_flush_is_stuck(database: Any) -> None:
    url = PostgresUrl.parse(role_url(database))

    async def story(blocker: Any) -> None:
        await admin.install_store(url, StateMachine())
        with contextlib.closing(await open_table(url, False)) as table:
            head = (await table.exchange(None)).head
            entry = encode_entry(DatabaseEntry(Action.WRITES, RELEASE))
            await table.append(Append(entry, head.epoch))
            blocker.execute("SELECT quorate.quorate_lock('default', 'flush')")
            assert (await admin.load_store(url)).slot == 0
            blocker.rollback()
            assert (await admin.load_store(url)).slot == 1

    with database.connect() as blocker:
        asyncio.run(story(blocker))


@pytest.mark.parametrize("condition", [{}, {"only_after": 0}], ids=["any slot", "only after"])
def test_appends_that_overlap_get_consecutive_slots_and_share_a_flush(
    database: Any, condition: dict[str, int], monkeypatch: pytest.MonkeyPatch
) -> None:
    url = PostgresUrl.parse(role_url(database))
    monkeypatch.setattr(sql_table, "LOCK_TIMEOUT_MS", int(1000 * HANG_S))
    monkeypatch.setattr(connection, "SILENCE_S", HANG_S)

    async def three_are_waiting() -> bool:
        return len(database.sql(f"SELECT 1 {OF_ROLE} AND wait_event = 'advisory'")) == 3

    async def story(blocker: Any) -> list[int]:
        await admin.install_store(url, StateMachine())
        tables = [await open_table(url, False) for _ in range(3)]
        append = Append(b"", (await tables[0].exchange(None)).head.epoch, **condition)
        database.sql(
            "CREATE TABLE flushes (); GRANT ALL ON flushes TO PUBLIC;"
            "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS "
            "$$ BEGIN INSERT INTO flushes DEFAULT VALUES; RETURN NULL; END $$;"
            "CREATE TRIGGER a AFTER UPDATE ON quorate.quorate_head "
            "FOR EACH ROW EXECUTE FUNCTION note()"
        )
        blocker.execute("SELECT quorate.quorate_lock('default', 'flush')")
        blocker.execute("SAVEPOINT held; SELECT quorate.quorate_lock('default', 'append')")
        requests = asyncio.gather(*(table.exchange(None, append) for table in tables))
        await eventually(three_are_waiting)
        blocker.execute("ROLLBACK TO held")
        await eventually(three_are_waiting)
        blocker.rollback()
        tails = await requests
        for table in tables:
            table.close()
        return sorted(tail.appended for tail in tails)

    with database.connect() as blocker:
        assert asyncio.run(story(blocker)) == ([0, 0, 1] if condition else [1, 2, 3])
    assert len(database.sql("SELECT 1 FROM flushes")) == 1


def test_a_restore_in_progress_is_not_taken_for_an_empty_database(database: Any) -> None:
    database.sql(schema.create_sql("quorate") + schema.grant_sql("quorate", ROLE))
    database.sql("ALTER TABLE quorate.quorate_snapshot DROP CONSTRAINT quorate_snapshot_pkey")
    with pytest.raises(StoreMissing):
        asyncio.run(open_table(PostgresUrl.parse(role_url(database)), True))


def test_a_write_that_nobody_could_decode_never_enters_the_log(database: Any) -> None:
    async def write() -> None:
        async with ClientCore(role_url(database), HANG_S) as core:
            with pytest.raises(quorate.InvalidArgument):
                await core.write(messages.Put(b"x", "text"))  # type: ignore[arg-type]
            assert (await core.write(messages.Put(b"x", b"v" * 500_000))).revision == 1

    asyncio.run(write())


def test_a_forked_child_continues_from_the_copy_of_its_parent(database: Any) -> None:
    with client_of(database) as client:
        client.put("x", "1")
        database.sql("DELETE FROM quorate.quorate_snapshot")  # so loading the store would fail
        if (child := os.fork()) == 0:
            with contextlib.suppress(Exception):
                client.put("x", client.get("x").value + b"2")
            os._exit(0)
        os.waitpid(child, 0)
        assert client.get("x").value == b"12"


def test_a_process_that_has_not_seen_a_raised_format_cannot_append(database: Any) -> None:
    url = PostgresUrl.parse(role_url(database))

    async def story() -> None:
        await admin.install_store(url, StateMachine())
        with contextlib.closing(await open_table(url, False)) as table:
            append = Append(b"", (await table.exchange(None)).head.epoch)
            assert (await table.exchange(None, append)).appended
            database.sql(
                "UPDATE quorate.quorate_head SET format = format + 1, txid = txid_current()"
            )
            assert not (await table.exchange(None, append)).appended

    asyncio.run(story())


def test_no_program_is_excluded_by_a_format_that_the_command_cannot_apply(database: Any) -> None:
    url = PostgresUrl.parse(role_url(database))
    asyncio.run(admin.install_store(url, StateMachine()))
    with pytest.raises(quorate.IncompatibleVersion):
        asyncio.run(admin.exclude_older_programs(url, limits.FORMAT_MAX))
    with client_of(database) as client:
        client.put("x", "1")
