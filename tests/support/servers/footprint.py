"""Checks how many sessions and different statements Quorate has in a PostgreSQL server."""

import contextlib
import threading
from collections.abc import Iterator

import psycopg

from quorate.store.transports.postgres.abandoned_sessions import SESSIONS_MAX
from support.servers.postgres import ROLE, Postgres, Standby
from support.servers.server import Database
from support.waiting import wait_until

SAMPLE_S = 0.2
STATEMENTS_MAX = 70
"""In one database. About half of them create the tables, once."""
SESSIONS = f"SELECT count(*) FROM pg_stat_activity WHERE usename = '{ROLE}'"
STATEMENTS = (
    "SELECT dbid, query FROM pg_stat_statements "
    f"WHERE userid = (SELECT oid FROM pg_roles WHERE rolname = '{ROLE}')"
)


class Footprint:
    """What `ROLE` has used so far. A crash erases the statistics, so they are sampled, too.

    Attributes:
        sessions: The most sessions at one time in one server.
        statements: The different statements, by database.
    """

    def __init__(self) -> None:
        self.sessions = 0
        self.statements: dict[int, set[str]] = {}
        self._sightings = 0

    def wait_for_sample(self) -> None:
        """Wait until the present sessions are counted. A short test may end between two samples."""
        before = self._sightings
        wait_until(lambda: self._sightings > before + 1)

    def sample(self, server: Postgres, is_over: threading.Event) -> None:
        """Observe a server until the event is set. It may be killed and paused meanwhile."""
        while not is_over.wait(SAMPLE_S):
            with (
                contextlib.suppress(psycopg.OperationalError, psycopg.errors.UndefinedTable),
                server.connect(None, autocommit=True) as connection,
            ):
                while True:
                    [(sessions,)] = connection.execute(SESSIONS).fetchall()
                    self.sessions = max(self.sessions, sessions)
                    self._sightings += sessions > 0
                    for database, statement in connection.execute(STATEMENTS):
                        self.statements.setdefault(database, set()).add(statement)
                    if is_over.wait(SAMPLE_S):
                        return


@contextlib.contextmanager
def bounded_footprint(*servers: Postgres, processes: int) -> Iterator[Footprint]:
    """Fail if this many processes use more sessions or statements during the block than promised.

    Each process that is behind a pooler counts, too, because the pooler's sessions are its own.
    """
    footprint = Footprint()
    is_over = threading.Event()
    threads = [
        threading.Thread(target=footprint.sample, args=(server, is_over), daemon=True)
        for server in servers
    ]
    for server, thread in zip(servers, threads, strict=True):
        if not isinstance(server, Standby):  # which gets the extension from its primary
            Database(server, None).sql(
                "SET synchronous_commit = local",
                "CREATE EXTENSION IF NOT EXISTS pg_stat_statements",
            )
        thread.start()
    try:
        yield footprint
        wait_until(lambda: footprint.statements)
    finally:
        is_over.set()
    for thread in threads:
        thread.join()
    assert footprint.sessions <= SESSIONS_MAX * processes, footprint.sessions
    statements = max(footprint.statements.values(), key=len)
    assert len(statements) <= STATEMENTS_MAX, sorted(statements)
