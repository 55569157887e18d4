"""PostgreSQL servers for tests: a primary, and a streaming standby that can be promoted."""

import contextlib
import itertools
import shutil
import signal
from collections.abc import Callable
from pathlib import Path
from typing import Any, ClassVar, Self

import psycopg

from support.prerequisites import Missing, program
from support.servers.ports import HOST
from support.servers.process import ProcessFault
from support.servers.server import Database, Server
from support.servers.wire import Wire
from support.waiting import HANG_S, wait_until

ROLE = "shop"
"""A role like that of an application on a managed database. It needs a password, is no superuser,
and owns neither a database nor a schema."""
PASSWORD = "s3cret-of-the-shop"
LAZY_WAL = {"wal_writer_delay": "10s", "wal_writer_flush_after": "1GB"}
"""With these settings, a killed server loses most commits that nobody has waited for."""
ACCESS = f"""
host all {ROLE} {HOST}/32 scram-sha-256
host all all {HOST}/32 trust
host replication all {HOST}/32 trust
"""
CREATE_ROLE = f"""
SET password_encryption = 'scram-sha-256';
DO $$ BEGIN CREATE ROLE {ROLE} LOGIN PASSWORD '{PASSWORD}';
EXCEPTION WHEN duplicate_object THEN END $$
"""


class Postgres(Server):
    """PostgreSQL. Keyword arguments are settings, as in postgresql.conf."""

    scheme = "postgresql"
    user = "postgres"
    defaults: ClassVar[dict[str, object]] = {
        "max_prepared_transactions": 100,
        "shared_buffers": "16MB",
        "shared_preload_libraries": "pg_stat_statements",  # for `footprint`
        "dynamic_shared_memory_type": "mmap",  # a killed server leaves nothing in /dev/shm
    }

    def connect(self, database: str | None, **options: Any) -> psycopg.Connection[Any]:
        name = database or "postgres"
        return psycopg.connect(host=HOST, port=self.port, user=self.user, dbname=name, **options)

    def start(self) -> None:
        try:
            super().start()
        except RuntimeError as error:
            if 'could not access file "pg_stat_statements"' not in str(error):
                raise
            advice = "on Fedora: sudo dnf install postgresql-contrib"
            raise Missing(f"PostgreSQL lacks pg_stat_statements\n{advice}") from error

    def restart_cleanly(self) -> None:
        """Shut it down, and start it again."""
        self.stop(signal.SIGINT)
        self.start()

    def outages(self) -> Callable[[], None]:
        """Return a function that causes, in turn, the two outages that are no failover."""
        outages = itertools.cycle((self.restart_cleanly, self.crash_in_place))
        return lambda: next(outages)()

    def crash_in_place(self) -> None:
        """Kill one of its processes, as the OOM killer does, and wait until it has recovered.

        The server ends all sessions and replays its WAL. But unlike after `restart`, it has not
        started again, so it cannot be a restored backup, and a store sees no failover.
        """

        def wal_writer() -> list[tuple[Any, ...]]:
            query = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'"
            with contextlib.suppress(psycopg.OperationalError):
                return Database(self, None).sql(query)
            return []

        before = wait_until(wal_writer)
        ProcessFault.KILL.strike(before[0][0])
        wait_until(lambda: wal_writer() not in ([], before))

    def create_role_database(self) -> Database:
        """A new, empty database in which `ROLE` may create schemas and tables. See `role_url`."""
        database = self.create_database()
        grants = f"DATABASE {database.name}", "SCHEMA public"
        database.sql(CREATE_ROLE, *(f"GRANT CREATE ON {each} TO {ROLE}" for each in grants))
        return database

    def require_tls(self) -> Path:
        """Restart, and from now on accept `ROLE` only over TLS. Returns the file for
        `sslrootcert`."""
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
        names = ["-subj", f"/CN={HOST}", "-addext", f"subjectAltName=IP:{HOST}"]
        files = ["-keyout", "data/server.key", "-out", "data/server.crt"]
        self.run([program("openssl"), "req", "-x509", *key, *names, *files])
        self._write_access(f"hostnossl all {ROLE} all reject{ACCESS}")
        self.settings["ssl"] = "on"
        self.stop(signal.SIGINT)
        self.start()
        return self.directory / "data" / "server.crt"

    def _initialize(self) -> None:
        command = [program("initdb"), "data", "-U", self.user, "-A", "trust", "--no-sync"]
        self.run([*command, "--no-locale", "--encoding=UTF8"])
        self._write_access(ACCESS)

    def _write_access(self, rules: str) -> None:
        (self.directory / "data" / "pg_hba.conf").write_text(rules)

    def _command(self) -> list[str]:
        settings = [f"--{name}={value}" for name, value in self.settings.items()]
        address = ["-h", HOST, "-p", str(self.port), "-k", ""]
        return [program("postgres"), "-D", "data", *address, *settings]

    def is_ready(self) -> bool:
        try:
            self.connect(None).close()
        except psycopg.OperationalError:
            return False
        return True

    def _stop(self) -> None:
        self.resume()
        self.stop(signal.SIGQUIT)  # unlike SIGKILL, this frees its shared memory


class Standby(Postgres):
    """A streaming standby of a running server, with the same settings.

    with Postgres() as primary, Standby(primary) as standby:
        standby.cut_off()
        primary.kill()
        standby.promote()

    Args:
        primary: The server to copy and follow.
        synchronous: Whether the primary's commits wait for this standby.
    """

    def __init__(self, primary: Postgres, *, synchronous: bool = False) -> None:
        super().__init__(**primary.settings)
        self._primary = Database(primary, None)
        self._is_synchronous = synchronous

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as stack:
            self._wire = stack.enter_context(Wire(self._primary.server.port))
            super().__enter__()
            stack.push(super().__exit__)
            if self._is_synchronous:
                setting = "ALTER SYSTEM SET synchronous_standby_names = '*'"
                self._primary.sql(setting, "SELECT pg_reload_conf()")
            state = "sync" if self._is_synchronous else "async"
            query = f"SELECT 1 FROM pg_stat_replication WHERE sync_state = '{state}'"
            wait_until(lambda: self._primary.sql(query + " AND state = 'streaming'"))
            self._parts = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._parts.close()

    def catch_up(self) -> None:
        """Wait until it has replayed all that the primary has committed so far."""
        [(position,)] = self._primary.sql("SELECT pg_current_wal_flush_lsn()")
        query = f"SELECT 1 WHERE pg_last_wal_replay_lsn() >= '{position}'"
        wait_until(lambda: Database(self, None).sql(query))

    def cut_off(self) -> None:
        """Cut its link to the primary permanently. Clients can still reach both servers."""
        self._wire.is_down = True
        self._wire.cut_all()
        query = "SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'"
        wait_until(lambda: not Database(self, None).sql(query))

    def promote(self) -> None:
        """Make it a primary, and wait until it accepts writes."""
        assert Database(self, None).sql(f"SELECT pg_promote(true, {HANG_S:.0f})") == [(True,)]

    def _initialize(self) -> None:
        source = f"host={HOST} port={self._wire.port} user={self.user}"
        options = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync"]
        self.run([program("pg_basebackup"), "-D", "data", "-d", source, *options])


class SynchronousPair:
    """A primary and its synchronous standby, which can fail over again and again.

    Attributes:
        primary: The present primary.
        standby: The present standby.
        ports: The two ports, at which the servers take turns.
    """

    def __init__(self, primary: Postgres, stack: contextlib.ExitStack) -> None:
        self.primary = primary
        self.standby = stack.enter_context(Standby(primary, synchronous=True))
        self.ports = primary.port, self.standby.port
        self._stack = stack

    def fail_over(self) -> None:
        """Kill the primary, promote the standby, and start a new one in the primary's place."""
        former, self.primary = self.primary, self.standby
        former.kill()
        self.standby.promote()
        shutil.rmtree(former.directory / "data")
        self.standby = Standby(self.primary, synchronous=True)
        self.standby.port = former.port
        self._stack.enter_context(self.standby)


def weaken_flush(database: Database, synchronous_commit: str) -> None:
    """For a control: let the store's commits that should be durable use this setting instead."""
    database.sql(
        "CREATE OR REPLACE FUNCTION quorate.quorate_begin() RETURNS void LANGUAGE plpgsql AS "
        f"$$ BEGIN PERFORM set_config('synchronous_commit', '{synchronous_commit}', true); END $$"
    )


def role_url(database: Database, *ports: int) -> str:
    """The URL with which `ROLE` reaches a database: directly, or else at the ports of a pooler or
    of several servers."""
    hosts = ",".join(f"{HOST}:{port}" for port in ports or (database.server.port,))
    return f"postgresql://{ROLE}:{PASSWORD}@{hosts}/{database.name}"


def dump(database: Database) -> Path:
    """Run `pg_dump`, and return its file."""
    file = database.server.directory / f"{database.name}.dump"
    database.server.run([program("pg_dump"), "-Fc", "--no-sync", "-f", str(file), database.url()])
    return file


def restore(file: Path, database: Database) -> None:
    """Run `pg_restore` in one transaction, which first drops the tables that the dump has."""
    options = ["--clean", "--if-exists", "--single-transaction"]

    def is_restored() -> bool:
        try:
            database.server.run([program("pg_restore"), *options, "-d", database.url(), str(file)])
        except AssertionError as error:
            # pg_restore locks one table after another, so it can deadlock with any query that
            # uses two. The server may choose either of them to roll back.
            if "deadlock detected" not in str(error):
                raise
            return False
        return True

    wait_until(is_restored)
