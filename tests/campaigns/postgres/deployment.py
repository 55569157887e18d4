"""A PostgreSQL deployment, and the events of its life, as an administrator carries them out.

Programs reach the servers only through `Wire`s, which stand for addresses: two fixed hosts, a name
that follows the primary, and a PgBouncer behind that name. Each event leaves a primary and a second
server, which is a standby or a former primary.
"""

import contextlib
import shutil
import signal
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Protocol

from support.prerequisites import program
from support.servers.pgbouncer import PgBouncer
from support.servers.ports import HOST, free_port
from support.servers.postgres import CREATE_ROLE, ROLE, Postgres, Standby, dump, restore, role_url
from support.servers.server import Database
from support.servers.wire import Wire
from support.waiting import wait_until

DATABASES = "shop", "bank"
"""The store is in the first."""
ROUTES = "name", "pooler", "first-second", "second-first"
GRACE_S = 2.0
SETTINGS = {
    "wal_log_hints": "on",  # for pg_rewind
    "wal_keep_size": "1GB",  # for pg_rewind, and in place of an archive
    "wal_retrieve_retry_interval": 100,
    "max_connections": 200,
}
EVENTS = (
    "crash",
    "clean_restart",
    "name_leads_to_standby",
    "switchover",
    "lossy_promotion",
    "read_only_primary",
    "base_backup",
    "disk_snapshot",
    "copy_of_stopped_server",
    "point_in_time",
    "dump_on_new_server",
    "dump_in_place",
)


class Observer(Protocol):
    """What an event tells the campaign, or needs from it."""

    def losing(self) -> contextlib.AbstractContextManager[None]:
        """What is written within this block may be lost."""

    def unharmed(self) -> contextlib.AbstractContextManager[None]:
        """A program must notice nothing of this block but an outage."""

    def before_loss(self) -> None:
        """What is written now is certainly lost."""

    def after_loss(self) -> None:
        """The new primary runs, and no program has reached it yet."""

    def idle_relays(self) -> contextlib.AbstractContextManager[None]:
        """Within this block, the outboxes are empty."""

    def await_new_sessions(self) -> None:
        """Return once the coordinators have replaced the connections that were just cut."""

    def after_dump(self) -> None:
        """The databases are those of dumps, each from another moment."""


class Restored(Postgres):
    """A server that starts from the files in a folder, which it takes over."""

    def __init__(self, files: Path, **settings: object) -> None:
        super().__init__(**SETTINGS | settings)
        self._files = files

    def _initialize(self) -> None:
        self._files.rename(self.directory / "data")
        (self.directory / "data" / "postmaster.pid").unlink(missing_ok=True)


class Returning(Standby):
    """A former primary, which has been shut down, as a standby of its successor."""

    def __init__(self, primary: Postgres, former: Postgres, *, rewinds: bool) -> None:
        super().__init__(primary)
        self._files = former.directory / "data"
        self._rewinds = rewinds

    def _initialize(self) -> None:
        data = self._files.rename(self.directory / "data")
        source = f"host={HOST} port={self._wire.port} user={self.user}"
        if self._rewinds:
            self._primary.sql("CHECKPOINT")  # only then does it report its new timeline
            self.run([program("pg_rewind"), "-D", "data", f"--source-server={source}", "--no-sync"])
        (data / "postgresql.auto.conf").write_text(f"primary_conninfo = '{source}'\n")
        self.run(["touch", "data/standby.signal"])


class Deployment:
    """The servers and their addresses. Each name in EVENTS is a method.

    Attributes:
        primary: The server that accepts writes.
        observer: Must be set before the first event.
    """

    observer: Observer

    def __init__(self, stack: contextlib.ExitStack) -> None:
        self._servers: dict[Postgres, contextlib.ExitStack] = {}
        stack.callback(self._remove_all_but)
        self.primary = self._start_empty()
        self._other: Postgres = self._add(Standby(self.primary))
        wires = [stack.enter_context(Wire(self.primary.port)) for _ in range(4)]
        self._name, self._behind_pooler, *self._hosts = self._wires = wires
        self._pooler = stack.enter_context(PgBouncer(self.primary, self._behind_pooler.port))
        self._point_addresses()

    def url(self, route: str, database: str = DATABASES[0]) -> str:
        """The URL of a database by one of ROUTES."""
        first, second = (wire.port for wire in self._hosts)
        ports = [self._name.port], [self._pooler.port], [first, second], [second, first]
        return role_url(self.database(database), *ports[ROUTES.index(route)])

    def database(self, name: str = DATABASES[0]) -> Database:
        """A database in the primary, for direct access."""
        return Database(self.primary, name)

    # Events without a loss.

    def crash(self) -> None:
        self.primary.restart()

    def clean_restart(self) -> None:
        with self.observer.unharmed():
            self.primary.restart_cleanly()

    def name_leads_to_standby(self) -> None:
        """As during a switchover that is called off. Sessions on the standby stay open."""
        standby = self._standby()
        for wire in self._name, self._behind_pooler:
            wire.server_port = standby.port
            wire.cut_all()
        self.observer.await_new_sessions()
        self._point_addresses()
        self._behind_pooler.cut_all()  # the administrator's RECONNECT

    def switchover(self) -> None:
        standby, former = self._standby(), self.primary
        standby.catch_up()
        former.stop(signal.SIGINT)  # it first sends the rest of its WAL
        self._promote(standby)
        self._other = self._add(Returning(standby, former, rewinds=False))
        self._point_addresses()

    def read_only_primary(self) -> None:
        """The old primary stays up as a way back, with its sessions, until the next event."""
        standby, former = self._standby(), Database(self.primary, None)
        with self.observer.idle_relays():
            read_only = "ALTER SYSTEM SET default_transaction_read_only = on"
            former.sql(read_only, "SELECT pg_reload_conf()")
            wait_until(lambda: former.sql("SHOW transaction_read_only") == [("on",)])
            time.sleep(0.2)  # the other sessions get the signal one after another
            [(now,)] = former.sql("SELECT now()")
            older = (
                f"SELECT FROM pg_stat_activity WHERE usename = '{ROLE}' AND xact_start < '{now}'"
            )
            wait_until(lambda: not former.sql(older))
            standby.catch_up()
            self._promote(standby)
        self._behind_pooler.cut_all()

    # Events that lose the latest writes.

    def lossy_promotion(self) -> None:
        """The old primary returns after pg_rewind."""
        standby, former = self._standby(), self.primary
        with self.observer.losing():
            standby.catch_up()
            standby.cut_off()
            with self._disaster():
                self._promote(standby)
        former.port = free_port(1)  # pg_rewind needs a clean shutdown, which no program may see
        former.start()
        self._rewind(former)

    def base_backup(self) -> None:
        with self.observer.losing():
            self._start_files(self._take_base_backup())

    def disk_snapshot(self) -> None:
        with self.observer.losing():
            self.primary.pause()
            files = self._copy_files()
            self.primary.resume()
            self._start_files(files)

    def copy_of_stopped_server(self) -> None:
        with self.observer.losing():
            self.primary.stop(signal.SIGINT)
            files = self._copy_files()
            self.primary.start()
            self._start_files(files, delay_s=GRACE_S)  # as the guide requires

    def point_in_time(self) -> None:
        files = self._take_base_backup()
        self.primary.run(["touch", f"{files.name}/recovery.signal"])
        with self.observer.losing():
            self.database().sql(
                "SELECT pg_create_restore_point('target')", "SELECT pg_switch_wal()"
            )
            self._start_files(
                files,
                restore_command=f"cp {self.primary.directory}/data/pg_wal/%f %p",
                recovery_target_name="target",
                recovery_target_timeline="current",
                recovery_target_action="promote",
            )

    def dump_on_new_server(self) -> None:
        with self.observer.losing():
            dumps = self._dump()
            with self._disaster():
                self.primary = self._start_empty()
                self._restore(dumps)
        self._replace_standby()

    def dump_in_place(self) -> None:
        """The server keeps running. Its sessions are ended, or pg_restore could deadlock."""
        with self.observer.losing():
            dumps = self._dump()
            with self._disaster(self._end_transactions):
                self._restore(dumps)

    # Steps.

    @contextlib.contextmanager
    def _disaster(self, strike: Callable[[], None] | None = None) -> Iterator[None]:
        """Kill the primary. No program reaches its successor before the observer does."""
        # A program that has seen a lost write would declare an epoch change for that reason, and
        # so hide it if the database alone does not show the loss.
        self.observer.before_loss()
        for wire in self._wires:
            wire.is_down = True
            wire.cut_all()
        (strike or self.primary.kill)()
        yield
        try:
            self.observer.after_loss()
        finally:  # after a violation, the programs must still be able to end their steps
            self._point_addresses()
            for wire in self._wires:
                wire.repair()

    def _start_files(self, files: Path, delay_s: float = 0, **settings: object) -> None:
        with self._disaster():
            time.sleep(delay_s)
            self.primary = self._add(Restored(files, **settings))
            wait_until(lambda: self.database().sql("SELECT pg_is_in_recovery()") == [(False,)])
            self.primary.settings = Postgres(**SETTINGS).settings
        self._replace_standby()

    def _take_base_backup(self) -> Path:
        options = ["-d", self.database().url(), "--checkpoint=fast", "--no-sync"]
        self.primary.run([program("pg_basebackup"), "-D", "copy", *options])
        return self.primary.directory / "copy"

    def _copy_files(self) -> Path:
        self.primary.run(["cp", "-a", "data", "copy"])
        return self.primary.directory / "copy"

    def _dump(self) -> dict[str, Path]:
        return {name: dump(self.database(name)) for name in DATABASES}

    def _restore(self, dumps: dict[str, Path]) -> None:
        for name, file in dumps.items():
            restore(Path(shutil.copy(file, self.primary.directory / "dump")), self.database(name))
        self.observer.after_dump()

    def _end_transactions(self) -> None:
        sessions = (
            f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{ROLE}'"
        )
        wait_until(lambda: not self.database().sql(sessions))
        for name, database in self.database().sql("SELECT gid, database FROM pg_prepared_xacts"):
            self.database(database).sql(f"ROLLBACK PREPARED '{name}'")

    def _start_empty(self) -> Postgres:
        server = self._add(Postgres(**SETTINGS))
        created = (f"CREATE DATABASE {name} OWNER {ROLE}" for name in DATABASES)
        Database(server, None).sql(CREATE_ROLE, *created)
        return server

    def _standby(self) -> Standby:
        """The standby. A former primary that is still read-only is rewound now."""
        if Database(self._other, None).sql("SELECT pg_is_in_recovery()") == [(False,)]:
            self._rewind(self._other)
        assert isinstance(self._other, Standby)
        return self._other

    def _rewind(self, former: Postgres) -> None:
        former.stop(signal.SIGINT)
        self._other = self._add(Returning(self.primary, former, rewinds=True))
        self._point_addresses()

    def _promote(self, standby: Standby) -> None:
        standby.promote()
        self._other, self.primary = self.primary, standby
        self._hosts.reverse()  # each server keeps its host
        self._point_addresses()

    def _replace_standby(self) -> None:
        self._other = self._add(Standby(self.primary))
        self._point_addresses()

    def _point_addresses(self) -> None:
        """Like a change in the DNS, this affects only new connections."""
        for wire in self._name, self._behind_pooler, self._hosts[0]:
            wire.server_port = self.primary.port
        self._hosts[1].server_port = self._other.port
        self._remove_all_but(self.primary, self._other)

    def _add[S: Postgres](self, server: S) -> S:
        self._servers[server] = contextlib.ExitStack()
        return self._servers[server].enter_context(server)

    def _remove_all_but(self, *kept: Postgres) -> None:
        for server in self._servers.keys() - kept:
            self._servers.pop(server).close()
