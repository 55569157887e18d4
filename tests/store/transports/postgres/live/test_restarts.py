"""Each start of a real server raises the tokens, and only a clean restart costs no grace period."""

import asyncio
import contextlib
import operator
import shutil
import signal
from collections.abc import Awaitable, Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from campaigns.postgres.bystander import Visits, unharmed
from quorate import AsyncClient, Client, Unavailable
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.doctor.postgres import diagnose_database, survey_database
from quorate.sql import Aborted, DatabaseUnsuitable, Outcome
from quorate.sql.two_phase.commit import Commit
from quorate.sql.two_phase.garbage_collector import GarbageCollector
from quorate.store.transports.postgres import connection, restarts, snapshots
from quorate.store.transports.postgres.sql_table import SqlTable, open_table
from quorate.store.transports.postgres.table import Append, TablesLocked
from quorate.store.transports.postgres.url import PostgresUrl
from support.prerequisites import program
from support.recipes.object_faults import store_snapshot
from support.servers.postgres import Postgres, role_url
from support.servers.server import Database
from support.sql.two_phase.accounts import Accounts, after
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external


@pytest.fixture
def stack() -> Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as stack:
        yield stack


@pytest.fixture
def server(stack: contextlib.ExitStack) -> Postgres:
    return stack.enter_context(Postgres())


def url_of(database: Database, grace_s: float = HANG_S) -> str:
    return f"{role_url(database)}?failover_grace={grace_s}"


def take_token(url: str) -> int:
    """Take the lock as a new program does, which has seen nothing that could be lost."""
    with Client(url, timeout=HANG_S) as client, client.lock("invoices") as lock:
        return lock.token


def is_in_grace(url: str) -> bool:
    with Client(url, timeout=HANG_S / 2) as client:
        try:
            return not client.lock("free").acquire(timeout=1)
        except Unavailable:  # at once, because the period outlasts both timeouts
            return True


def on_table(url: str, check: Callable[[SqlTable], Awaitable[None]]) -> None:
    async def connect_and_check() -> None:
        with contextlib.closing(await open_table(PostgresUrl.parse(url), False)) as table:
            await check(table)

    asyncio.run(connect_and_check())


def findings(url: str) -> set[FindingCode]:
    survey = asyncio.run(survey_database(PostgresUrl.parse(url)))
    return {finding.code for finding in diagnose_database(survey)}


def is_failover_reported(url: str) -> bool:
    return FindingCode.RECENT_FAILOVER in findings(url)


@pytest.mark.parametrize("kind", ["base backup", "stopped server"])
def test_no_token_is_repeated_after_a_copy_of_the_files_is_started(
    server: Postgres, kind: str
) -> None:
    database = server.create_role_database()
    url = url_of(database, 0.5)
    take_token(url)
    if kind == "base backup":
        options = ["-d", database.url(), "--checkpoint=fast", "--no-sync"]
        server.run([program("pg_basebackup"), "-D", "copy", *options])
    else:
        server.stop(signal.SIGINT)
        server.run(["cp", "-a", "data", "copy"])
        server.start()
    lost = [take_token(url) for _ in range(3)]
    server.kill()
    shutil.rmtree(server.directory / "data")
    (server.directory / "copy").rename(server.directory / "data")
    server.start()
    assert take_token(url) > max(lost)


def test_only_a_crash_begins_a_grace_period_and_no_restart_ends_one(server: Postgres) -> None:
    """The first store's role may not use DO. The second's may not read the statistics, which tell a
    crash from a shutdown."""
    database, blind = server.create_role_database(), server.create_role_database()
    blind.sql("REVOKE SELECT ON pg_stat_archiver FROM PUBLIC")
    url = url_of(database)
    token = take_token(url)
    database.sql("REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC")
    take_token(url_of(blind))
    for _ in range(2):
        server.restart_cleanly()
        assert not is_failover_reported(url)
        assert token < (token := take_token(url))
        assert not is_failover_reported(url)
    assert is_in_grace(url_of(blind))

    with Client(url, timeout=HANG_S) as client:
        client.put("acknowledged", "just before the crash")
    server.restart()
    assert is_failover_reported(url)
    with Client(url, timeout=HANG_S) as client:
        assert client.get("acknowledged")
    assert is_in_grace(url)
    server.restart_cleanly()
    assert is_in_grace(url)


def test_a_program_notices_nothing_of_two_clean_restarts(server: Postgres) -> None:
    url = url_of(server.create_role_database())
    with unharmed(url):
        for _ in range(2):
            server.restart_cleanly()
            take_token(url)


def test_a_clean_restart_is_recognized_after_the_crash_of_a_session(server: Postgres) -> None:
    """That crash resets the statistics, so a process renews the mark when it reconnects."""
    url = url_of(server.create_role_database())
    with Client(url, timeout=HANG_S) as client:
        client.put("x", "")
        server.crash_in_place()
        client.put("x", "")
        server.restart_cleanly()
    assert not is_in_grace(url)


@pytest.mark.parametrize("bytea_output", ["hex", "escape"])
def test_a_connection_appends_only_in_the_run_of_the_server_that_it_has_read(
    postgres_server: Postgres, bytea_output: str
) -> None:
    """Behind a pooler, it could otherwise write to a copy that lacks what the process has seen."""
    url = role_url(postgres_server.create_role_database())
    take_token(url)

    async def check(table: SqlTable) -> None:
        await table.connection.execute(f"SET bytea_output = {bytea_output}")
        head = (await table.exchange(None)).head
        append = Append(b"entry", head.epoch)
        table._run = bytes(8)  # as if the server had started since
        assert not await table.append(append)
        assert not (await table.exchange(None, append)).appended
        assert await table.append(append)

    on_table(url, check)


def test_only_one_of_two_processes_appends_a_resumption(server: Postgres) -> None:
    """Both have seen the same head. A third has seen an older one, and so lists the wrong ids."""
    url = url_of(server.create_role_database())
    take_token(url)
    server.restart_cleanly()

    async def check(table: SqlTable) -> None:
        before = (await table.exchange(None)).head
        instance = await table.restarted_instance()
        resumption = Append(b"entry", before.epoch, before.epoch)
        heads = []
        for chain in before.chain + 1, before.chain, before.chain:
            await table.query(table._restarts.resumption(resumption, chain, instance, table._run))
            heads.append((await table.exchange(None)).head)
        assert [head.is_intact for head in heads] == [False, True, True]
        assert heads[1].slot == heads[2].slot
        kept = operator.attrgetter("epoch", "previous_epoch", "epoch_slot", "grace_until_ms")
        assert kept(heads[2]) == kept(before)

    on_table(url, check)


def test_a_resumption_that_waits_for_another_is_no_failover(server: Postgres) -> None:
    """Any other error would begin a grace period, but this one must only be retried."""
    database = server.create_role_database()
    take_token(url_of(database))
    server.restart_cleanly()

    async def check(table: SqlTable) -> None:
        head = (await table.exchange(None)).head
        with database.connect() as other:
            other.execute("SELECT quorate.quorate_lock('default', 'append')")
            with pytest.raises(TablesLocked):
                await table.resume(Append(b"entry", head.epoch, head.epoch), head.chain)

    on_table(url_of(database), check)


def test_a_connection_resumes_only_the_run_of_the_server_that_it_has_read(server: Postgres) -> None:
    """Behind a pooler, a paused process could otherwise give a copy of the stopped server an id
    from the time of the original's start, and so the tokens that the original has issued."""
    url = url_of(server.create_role_database())
    take_token(url)
    server.restart_cleanly()

    async def check(table: SqlTable) -> None:
        head = (await table.exchange(None)).head
        resumption = Append(b"entry", head.epoch, head.epoch)
        table._run = bytes(8)  # as if the server had started since
        for is_intact in False, True:  # the exchange reads the present run
            await table.resume(resumption, head.chain)
            assert (await table.exchange(None)).head.is_intact == is_intact

    on_table(url, check)


def test_a_standby_that_is_started_without_a_promotion_has_a_grace_period(server: Postgres) -> None:
    """It was made from the files of the stopped primary, so it has that primary's statistics."""
    url = url_of(server.create_role_database())
    take_token(url)
    server.stop(signal.SIGINT)
    server.run(["touch", "data/standby.signal"])
    server.start()
    server.stop(signal.SIGINT)
    (server.directory / "data" / "standby.signal").unlink()
    server.start()
    assert is_in_grace(url)


def test_a_snapshot_renews_the_mark_after_the_statistics_were_reset(
    server: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    database = server.create_role_database()
    url, mark = url_of(database), "SELECT timeline FROM quorate.quorate_head"
    take_token(url)
    before = database.sql(mark)
    database.sql("SELECT pg_stat_reset_shared('archiver')")
    monkeypatch.setattr(snapshots, "SNAPSHOT_SLOTS", 4)
    with Client(url, timeout=HANG_S) as client:
        wait_until(lambda: client.put("x", "") and database.sql(mark) != before)
    server.restart_cleanly()
    assert not is_in_grace(url)


def test_a_store_opens_although_the_statistics_do_not_respond(
    server: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A view that sleeps stands in for the stuck collector of PostgreSQL 13."""
    database = server.create_role_database()
    url = url_of(database)
    take_token(url)
    database.sql(
        "CREATE VIEW public.pg_stat_archiver AS SELECT now() stats_reset FROM pg_sleep(600)",
        "GRANT SELECT ON public.pg_stat_archiver TO PUBLIC",
        f"ALTER DATABASE {database.name} SET search_path = public, pg_catalog",
    )
    monkeypatch.setattr(restarts, "STATISTICS_TIMEOUT_MS", 50)
    server.restart_cleanly()
    assert is_in_grace(url)
    with Client(url, timeout=HANG_S) as client:
        client.put("opens", "")


def test_the_doctor_reports_a_table_that_a_crash_would_empty(postgres_server: Postgres) -> None:
    database = postgres_server.create_role_database()
    url = url_of(database)
    take_token(url)
    assert FindingCode.FSYNC_OFF not in findings(url)
    database.sql("ALTER TABLE quorate.quorate_log SET UNLOGGED")
    assert FindingCode.FSYNC_OFF in findings(url)


def test_a_head_of_an_earlier_release_is_marked_for_the_programs_of_all_releases(
    server: Postgres,
) -> None:
    """Releases 0.1.0 and 0.2.0 leave the plain timeline in the head, and ask `quorate_is_intact`.

    One store is used before the restart, and the other only after it.
    """
    used, unused = databases = server.create_role_database(), server.create_role_database()
    unmark = "UPDATE quorate.quorate_head SET timeline = quorate.quorate_timeline(), txid = "
    is_intact = (
        "SELECT quorate.quorate_is_intact(xmin, txid, instance, timeline) FROM quorate.quorate_head"
    )
    for database in databases:
        take_token(url_of(database))
        database.sql(f"{unmark} txid_current()")
    assert not is_in_grace(url_of(used))
    server.restart_cleanly()
    assert [database.sql(is_intact) for database in databases] == [[(False,)], [(True,)]]
    assert is_in_grace(url_of(unused))


def test_no_call_takes_another_round_trip(
    postgres_server: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A new process checks the server and the tables, and reads the head, the two parts of the
    snapshot and the log. Its first call is the seventh round trip, and each later one adds one."""
    url = role_url(postgres_server.create_role_database())
    with Client(url, timeout=HANG_S) as client:
        client.put("x", "1")
    requests = []
    execute = connection.PostgresConnection.execute

    async def counting(self: Any, sql: Any) -> Any:
        requests.append(sql)
        return await execute(self, sql)

    monkeypatch.setattr(connection.PostgresConnection, "execute", counting)
    with Client(f"{url}?application_name=new", timeout=HANG_S) as client:
        counts = [call() and len(requests) for call in [lambda: client.get("x")] * 2]
        counts.append(client.put("x", "2") and len(requests))
    assert counts == [7, 8, 9]


@pytest.fixture
def accounts(server: Postgres, mariadb: Database, stack: contextlib.ExitStack) -> Accounts:
    """The store is in the same database as one of the accounts."""
    database = server.create_role_database()
    client = stack.enter_context(Client(url_of(database), timeout=HANG_S))
    return Accounts(database, mariadb, client, stack)


def test_recovery_and_garbage_collection_continue_across_clean_restarts(
    server: Postgres, accounts: Accounts
) -> None:
    id = accounts.leave_behind("_wait_for_vote")
    for _ in range(2):
        server.restart_cleanly()
        accounts.client.get("changes the id")
    with accounts.coordinator(recover=True, recovery_delay=0.1) as survivor:
        wait_until(lambda: not accounts.prepared())
        assert survivor.outcome(id) is Outcome.ABORTED
    services = accounts.coordinator()._services()
    GarbageCollector(services.decisions, services.databases, retention_s=0).collect()
    assert not accounts.client.range(prefix="quorate/decisions/")


def test_a_transaction_is_decided_only_under_the_id_with_which_it_began(
    accounts: Accounts, stack: contextlib.ExitStack
) -> None:
    """A copy of the stopped server would lack a later decision, and yet roll the transaction back.

    The store has a server of its own here. A transaction that begins after a restart commits.
    """
    store = stack.enter_context(Postgres())
    client = stack.enter_context(Client(url_of(store.create_role_database()), timeout=HANG_S))
    coordinator = accounts.coordinator(client)
    with (
        after("_prepare", store.restart_cleanly),
        pytest.raises(Aborted),
        coordinator.transaction() as tx,
    ):
        accounts.move(tx)
    for _ in range(2):
        with coordinator.transaction() as tx:
            accounts.move(tx)
        store.restart_cleanly()
        client.get("learns of the restart")
    assert (accounts.prepared(), accounts.moved()) == ([], (2, 2))


def test_after_a_crash_only_its_own_coordinator_aborts_an_undecided_transaction(
    server: Postgres, accounts: Accounts, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The server might be a backup that lacks the decision. Only the coordinator knows better."""

    def crash() -> None:
        server.restart()
        accounts.client.get("changes the epoch")

    # It is as if the server were still down when the coordinator tries to roll back.
    monkeypatch.setattr(Commit, "_roll_back_elsewhere", lambda *_: None)
    owner = accounts.coordinator()
    with after("_prepare", crash), pytest.raises(Aborted), owner.transaction() as tx:
        accounts.move(tx)
    assert [(it.id, it.foreign) for it in accounts.coordinator().in_doubt()] == [(tx.id, True)]
    with pytest.raises(DatabaseUnsuitable, match="crash") as caught:
        accounts.coordinator().resolve(tx.id)
    assert "another store" not in str(caught.value)
    survivor = accounts.coordinator(recover=True, recovery_delay=0.1)
    survivor.in_doubt()
    wait_until(lambda: "crash" in str(accounts.client.health().problems))
    survivor.close()
    with contextlib.suppress(Exception):  # the crash has broken the coordinator's connection
        owner.in_doubt()
    assert owner.resolve(tx.id) is Outcome.ABORTED
    assert (accounts.prepared(), accounts.moved()) == ([], (0, 0))


def test_an_object_from_a_local_directory_reports_no_loss_after_a_clean_restart(
    server: Postgres, tmp_path: Path
) -> None:
    """The directory is behind a snapshot, so it cannot compare its entries with the store's. Each
    program is new, so only the store can tell that its former id has kept all writes."""
    url = url_of(server.create_role_database())

    async def visit(count: int, directory: Path | None) -> None:
        async with (
            AsyncClient(f"{url}&application_name=run{count}", timeout=HANG_S) as client,
            client.replicated("visits", Visits, offline_directory=directory) as visits,
        ):
            await visits.call(Visits.add)
            assert await visits.read(lambda it: it.count) == count
            if directory is None:
                await store_snapshot(visits)

    asyncio.run(visit(1, tmp_path))
    asyncio.run(visit(2, None))
    server.restart_cleanly()
    asyncio.run(visit(3, tmp_path))
