"""The commands on a store in PostgreSQL, and moving a store there and away again."""

import asyncio
import json
import subprocess
import sys
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorate import Client, LocalCluster, StoreRetired, UsageError, fence_file
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.doctor.postgres import diagnose_database, survey_database
from quorate.cli import BAD_ARGUMENTS
from quorate.cli.service.failures import UNAVAILABLE
from quorate.store.state.backup_file import read_backup
from quorate.store.transports.postgres.url import PostgresUrl
from quorate.store.transports.target import StoreAccess
from support.cli.runner import Quorate
from support.servers.pgbouncer import PgBouncer
from support.servers.ports import free_port
from support.servers.postgres import PASSWORD, ROLE, Postgres, Standby, role_url
from support.servers.server import Database
from support.waiting import HANG_S

pytestmark = pytest.mark.external


@pytest.fixture
def database(postgres_server: Postgres, monkeypatch: pytest.MonkeyPatch) -> Database:
    """An empty database, whose URL, with an ordinary role and its password, is in $QUORATE."""
    database = postgres_server.create_role_database()
    monkeypatch.setenv("QUORATE", role_url(database))
    return database


def findings(quorate: Quorate, *options: str) -> tuple[int, list[str]]:
    code, out, _ = quorate("doctor", "--json", *options)
    return code, [finding["code"] for finding in json.loads(out)]


def test_commands_that_only_read_create_no_store(
    quorate: Quorate, database: Database, tmp_path: Path
) -> None:
    commands = "status", "doctor", "jobs", "locks", "limits", "get a", f"backup {tmp_path}/file"
    for command in commands:
        assert quorate(*command.split())[0] == BAD_ARGUMENTS
    assert database.sql("SELECT to_regclass('quorate.quorate_head')") == [(None,)]
    assert quorate("put", "a", "1")[0] == 0
    for command in commands:
        assert quorate(*command.split(), "--endpoints", f"{role_url(database)}?store=typo")[0] != 0
        assert quorate(*command.split())[0] == 0
    assert database.sql("SELECT store FROM quorate.quorate_head") == [("default",)]


def test_no_command_shows_the_password(
    quorate: Quorate, database: Database, tmp_path: Path
) -> None:
    quorate("put", "a", "1")
    url = role_url(database)
    assert quorate("backup", tmp_path / "file")[0] == 0
    assert PASSWORD.encode() not in (tmp_path / "file").read_bytes()
    urls = [
        url,
        url.replace(PASSWORD, PASSWORD + "x"),
        url.replace("postgresql", "postgressql"),
        url.replace("://", ":/"),
        url + "?sslmod=require",
        f"host=localhost password={PASSWORD}",
    ]
    commands = "status", "status --json", "doctor", "member lead n1", "user list --timeout 0.1"
    for each in urls:
        lines = [(*command.split(), "--endpoints", each) for command in commands]
        if "/" in each:  # anything else is the name of a new folder
            lines += [("restore", tmp_path / "file", each)]
        for line in (*lines, ("status", each), ("import", each)):
            _, out, err = quorate(*line)
            assert PASSWORD not in out + err, line


def test_the_printed_schema_serves_a_role_that_may_not_create_one(
    quorate: Quorate, database: Database
) -> None:
    database.sql(f"REVOKE CREATE ON DATABASE {database.name} FROM {ROLE}")
    code, _, err = quorate("put", "a", "1")
    assert (code, "quorate schema" in err) == (UNAVAILABLE, True)
    database.sql(quorate("schema")[1])
    assert findings(quorate) == (1, ["authentication_failed"])
    database.sql(quorate("schema", "--grant", ROLE)[1])
    assert quorate("put", "a", "1")[0] == 0
    assert findings(quorate) == (0, [])
    database.sql(quorate("schema", "Other-1", "--grant", ROLE)[1])
    other = "--endpoints", f"{role_url(database)}?schema=Other-1"
    assert quorate("put", "a", "1", *other)[0] == 0
    assert f"{database.name} Other-1 primary" in " ".join(quorate("status", *other)[1].split())
    assert quorate("schema", "a'b")[0] == BAD_ARGUMENTS


def test_the_printed_tables_of_a_feature_can_be_created_twice(
    quorate: Quorate, database: Database
) -> None:
    for _ in range(2):
        database.sql(
            quorate("schema", "--tables", "fence", "--tables", "inbox", "--grant", ROLE)[1]
        )
    granted = f"SELECT table_name FROM information_schema.table_privileges WHERE grantee = '{ROLE}'"
    assert set(database.sql(granted)) == {("quorate_fence",), ("quorate_inbox",)}
    for mistake in (
        "--dialect mysql",
        "other --tables fence",
        "--tables fence --dialect sqlite --grant shop",
    ):
        assert quorate("schema", *mistake.split())[0] == BAD_ARGUMENTS


@pytest.mark.parametrize(
    "statement", ["UPDATE quorate.quorate_head SET slot = slot", "LOCK quorate.quorate_log"]
)
def test_doctor_names_the_session_that_blocks_writes(
    quorate: Quorate, database: Database, statement: str
) -> None:
    quorate("put", "a", "1")
    with database.connect(application_name="psql") as console:
        console.execute(statement)
        code, out, _ = quorate("doctor", "--json")
        [finding] = json.loads(out)
        assert (code, finding["code"]) == (1, "writes_blocked")
        assert f"session {console.info.backend_pid} (postgres, psql" in finding["problem"]
        console.rollback()
    assert findings(quorate) == (0, [])


def test_doctor_notices_a_full_disk(quorate: Quorate, database: Database) -> None:
    quorate("put", "a", "1")
    database.sql(
        "CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS "
        "$$ BEGIN RAISE disk_full; END $$",
        "CREATE TRIGGER full_disk AFTER INSERT ON quorate.quorate_log EXECUTE FUNCTION full_disk()",
    )
    assert findings(quorate) == (1, ["low_disk_space"])


def test_a_partial_backup_ends_before_an_entry_that_cannot_be_decoded(
    quorate: Quorate, database: Database, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    quorate("put", "a", "1")
    database.sql(
        "SELECT quorate.quorate_append(store, format, epoch, 'junk', NULL, NULL, NULL, NULL, '{}') "
        "FROM quorate.quorate_head"
    )
    code, _, error = quorate("backup", tmp_path / "file")
    assert (code, "--partial" in error) == (UNAVAILABLE, True)
    assert quorate("backup", tmp_path / "file", "--partial")[0] == 0
    assert "the last 1 entries of the log are left out" in caplog.text
    repaired = f"{role_url(database)}?store=repaired"
    assert quorate("restore", tmp_path / "file", repaired)[0] == 0
    assert quorate("get", "a", "--endpoints", repaired)[1] == "1\n"


def test_a_command_waits_for_the_grace_period_even_with_wait_0(
    quorate: Quorate, database: Database
) -> None:
    quorate("put", "a", "1", "--endpoints", f"{role_url(database)}?failover_grace=6")
    database.sql("UPDATE quorate.quorate_head SET slot = slot")
    command = [
        sys.executable,
        "-m",
        "quorate",
        "lock",
        "--wait",
        "0",
        "nightly",
        "--",
        "echo",
        "ran",
    ]
    ran = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL)
    assert (ran.returncode, ran.stdout) == (0, "ran\n")
    assert "has failed over" in ran.stderr


def test_a_store_moves_from_a_folder_to_postgresql_and_to_a_cluster(
    quorate: Quorate, database: Database, tmp_path: Path
) -> None:
    def use(where: object) -> int:
        with (
            Client(str(where), timeout=HANG_S) as client,
            client.lock("report") as lock,
            fence_file(tmp_path / "report", lock),  # checks the token and the lineage
        ):
            return client.update("uses", lambda count: count + 1, default=0)

    folder, url, cluster = tmp_path / "folder", role_url(database), tmp_path / "cluster"
    assert use(folder) == 1
    code, output, _ = quorate("status", "--endpoints", folder)
    assert (code, str(folder) in output, "n1" in output.split()) == (0, True, False)
    assert quorate("backup", tmp_path / "first", "--retire", "--endpoints", folder)[0] == 0
    assert findings(quorate, "--endpoints", folder) == (1, ["store_retired"])
    assert quorate("status", "--endpoints", folder)[0] == UNAVAILABLE
    assert quorate("restore", tmp_path / "first", "env:QUORATE")[0] == 0
    assert use(url) == 2
    assert quorate("restore", tmp_path / "first", url)[0] == BAD_ARGUMENTS
    with Client(url) as client, client.lock("report"):
        assert quorate("backup", tmp_path / "second", "--retire")[0] == BAD_ARGUMENTS
    assert quorate("backup", tmp_path / "second", "--retire")[0] == 0
    assert findings(quorate) == (1, ["store_retired"])
    assert quorate("status")[0] == UNAVAILABLE
    with pytest.raises(UsageError) as missing:
        use(cluster / "connection")
    code, _, error = quorate("jobs", "--endpoints", cluster / "connection")
    assert code == BAD_ARGUMENTS
    assert "".join(str(missing.value).split()) in "".join(error.split())
    host = f"127.0.0.1:{free_port()}"
    assert quorate("restore", tmp_path / "second", cluster, host)[0] == 0
    with LocalCluster(cluster, 1):
        assert use(cluster / "connection") == 3
        as_root = "--endpoints", cluster / "connection"
        assert quorate("role", "set", "shop", "--read", "shop/*", *as_root)[0] == 0
        assert quorate("user", "set", "web", "--role", "shop", *as_root)[0] == 0
        as_web = "--endpoints", quorate("token", "create", "web", *as_root)[1].strip()
        assert quorate("status", *as_root)[0] == quorate("status", *as_web)[0] == 0
        assert quorate("backup", tmp_path / "third", "--retire", *as_root)[0] == 0
        assert quorate("status", *as_root)[0] == quorate("status", *as_web)[0] == UNAVAILABLE
        assert findings(quorate, *as_root) == (1, ["store_retired"])
    for left_behind in (folder, url):
        with pytest.raises(StoreRetired):
            use(left_behind)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        (["--quota", "50MiB"], (50 << 20, 100_000, 64 << 20)),
        (["--history-changes", "7", "--history-size", "1MiB"], (4 << 30, 7, 1 << 20)),
    ],
)
def test_a_new_cluster_has_its_default_limits_except_for_those_that_were_changed(
    options: list[str],
    expected: tuple[int, int, int],
    quorate: Quorate,
    database: Database,
    tmp_path: Path,
) -> None:
    assert quorate("limits", *options)[0] == 0
    assert quorate("backup", tmp_path / "backup")[0] == 0
    assert quorate("restore", tmp_path / "backup", tmp_path / "cluster", "host1")[0] == 0
    _, store = read_backup(tmp_path / "cluster" / "n1.restore")
    history = store.keyspace.history
    assert (store.quota_bytes, history.changes_max, history.bytes_max) == expected


def test_doctor_finds_the_risks_of_a_server(quorate: Quorate) -> None:
    with Postgres(fsync="off") as primary:
        database = primary.create_role_database()
        url = role_url(database)
        quorate("put", "a", "1", "--endpoints", url)
        assert findings(quorate, "--endpoints", url) == (1, ["fsync_off"])
        with Standby(primary, synchronous=False) as standby, PgBouncer(primary) as pooler:
            standby.catch_up()
            assert findings(quorate, "--endpoints", role_url(database, pooler.port))[1] == [
                "fsync_off", "asynchronous_standby", "no_notifications",
            ]  # fmt: skip
            on_standby = "--endpoints", role_url(database, standby.port)
            assert findings(quorate, *on_standby) == (1, ["unreachable"])
            assert quorate("status", *on_standby)[0] == UNAVAILABLE


def test_a_failover_is_a_warning_and_a_full_store_a_problem(
    quorate: Quorate, database: Database
) -> None:
    quorate("put", "a", "x" * 10_000)
    database.sql("UPDATE quorate.quorate_head SET slot = slot")
    assert findings(quorate) == (0, ["recent_failover"])
    quorate("limits", "--quota", "11000")
    assert findings(quorate) == (1, ["store_nearly_full", "recent_failover"])


def test_doctor_compares_the_survey_with_its_thresholds(
    quorate: Quorate, database: Database
) -> None:
    quorate("put", "a", "1")
    survey = asyncio.run(survey_database(PostgresUrl.parse(role_url(database))))
    head, server = survey.head, survey.server

    def codes(**changes: object) -> list[FindingCode]:
        return [finding.code for finding in diagnose_database(replace(survey, **changes))]

    assert codes() == []
    assert codes(ahead_s=2.0) == codes(ahead_s=-2.0) == [FindingCode.CLOCK_SKEW]
    assert codes(head=replace(head, slot=3_000)) == []
    assert codes(head=replace(head, slot=7_000)) == [FindingCode.COMPACTION_BEHIND]
    assert codes(server=replace(server, table_bytes=1 << 30)) == [FindingCode.COMPACTION_BEHIND]
    assert codes(server=replace(server, has_timeline=False)) == [FindingCode.NO_TIMELINE]
    assert codes(standbys=1, server=replace(server, synchronous_standby_names="*")) == []
    assert codes(head=replace(head, epoch_slot=1, grace_until_ms=head.now_ms - 4_000_000)) == []


@pytest.mark.parametrize("is_copy", [False, True])
def test_commands_that_only_look_write_nothing(
    quorate: Quorate, database: Database, is_copy: bool
) -> None:
    with Client(role_url(database), timeout=HANG_S) as client:
        client.put("brief", "1", ttl=3600)
    # Two hours pass. A row that logical replication has copied names another transaction.
    txid = "0" if is_copy else "txid_current()"
    database.sql(f"UPDATE quorate.quorate_head SET clock_ms = clock_ms - 7200000, txid = {txid}")
    state = "SELECT head::text, (SELECT count(*) FROM quorate.quorate_log) "
    state += "FROM quorate.quorate_head head"
    before = database.sql(state)
    for command in "locks", "jobs", "lease list", "limits", "tx list", "status", "doctor":
        assert quorate(*command.split())[0] == 0, command
    # In a copy, the first program extends the leases.
    assert ("brief" in quorate("range", "--prefix", "b")[1]) == is_copy
    assert (quorate("get", "brief")[0] == 0) == is_copy
    assert database.sql(state) == before


def test_a_dashboard_leaves_a_copy_alone_until_it_writes(
    quorate: Quorate, database: Database
) -> None:
    quorate("put", "a", "1")
    database.sql("UPDATE quorate.quorate_head SET slot = slot")
    taken_over = "SELECT 1 FROM quorate.quorate_head WHERE epoch_slot > 0"
    url = replace(PostgresUrl.parse(role_url(database)), access=StoreAccess.WATCH)
    with Client(url, timeout=HANG_S) as client:
        assert client.get("a")
        assert not database.sql(taken_over)
        client.put("a", "2")
        assert database.sql(taken_over)


def test_tables_that_a_publication_would_include_are_not_created(
    quorate: Quorate, database: Database
) -> None:
    database.sql(f"CREATE SCHEMA quorate AUTHORIZATION {ROLE}")
    [(version,)] = database.sql("SHOW server_version_num")
    for scope in ["ALL TABLES"] + ["TABLES IN SCHEMA quorate"] * (int(version) >= 150_000):
        database.sql(f"CREATE PUBLICATION everything FOR {scope}")
        code, _, error = quorate("put", "a", "1")
        assert (code != 0, "everything" in error, "REFRESH" in error) == (True, True, True)
        assert not database.sql("SELECT 1 FROM pg_publication_tables")
        database.sql("DROP PUBLICATION everything")
    database.sql("CREATE TABLE orders ()", "CREATE PUBLICATION orders FOR TABLE orders")
    assert quorate("put", "a", "1")[0] == 0
    database.sql("CREATE PUBLICATION everything FOR ALL TABLES")
    assert quorate("put", "a", "2")[0] == 0


def test_keep_leaves_the_backups_of_the_store_from_which_this_one_was_restored(
    quorate: Quorate, database: Database, tmp_path: Path
) -> None:
    first = tmp_path / "quorate-20010101T000000Z.backup"
    second = tmp_path / "quorate-20020101T000000Z.backup"
    staging = f"{role_url(database)}?store=staging"
    quorate("put", "a", "1")
    assert quorate("backup", first)[0] == 0
    assert quorate("restore", first, staging)[0] == 0
    for command in (
        ("backup", second),
        ("raise-tokens", 1 << 52),
        ("backup", tmp_path, "--keep", 1),
    ):
        assert quorate(*command, "--endpoints", staging)[0] == 0
    assert (first.exists(), second.exists()) == (True, False)


@pytest.mark.parametrize("is_in_file", [False, True])
def test_a_restore_without_a_destination_goes_to_the_database_of_the_environment(
    quorate: Quorate,
    database: Database,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    is_in_file: bool,
) -> None:
    """After a restore to the default folder, the programs would create an empty store."""
    monkeypatch.chdir(tmp_path)
    if is_in_file:
        Path("connection").write_text(role_url(database))
        monkeypatch.setenv("QUORATE", "./connection")
    assert quorate("put", "stock", "500", "--endpoints", "./old")[0] == 0
    assert quorate("backup", "saved", "--endpoints", "./old")[0] == 0
    assert quorate("restore", "saved")[0] == 0
    assert quorate("get", "stock")[1].strip() == "500"
    assert quorate("restore", "saved")[0] == BAD_ARGUMENTS
