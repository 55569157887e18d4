"""The server versions and settings that two-phase commit requires.

A yes vote is a promise that the branch will survive a crash. If a database lost a prepared branch,
for example because it had not synced it to disk, the other databases would commit without it.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from quorate.sql.mysql_version import MySqlVersion

POSTGRESQL_MIN = 13
MARIADB_MIN = (10, 11, 14), (11, 4, 8), (11, 8, 3)
"""The first release of each maintained series with the fix for MDEV-37141."""
XA_SETTINGS = (
    "version",
    "innodb_flush_log_at_trx_commit",
    "log_bin",
    "sync_binlog",
    "binlog_format",
    "read_only",
    "innodb_read_only",
    "wsrep_on",
    "xa_detach_on_prepare",
)
"""The settings that `mariadb_problems` and `mysql_problems` read, if the server has them."""


@dataclass(frozen=True)
class Problem:
    """A reason why a database is unsuitable for two-phase commit.

    Attributes:
        setting: The name of the server setting, or else "version", "engine", "privileges" or
            "database".
        reason: What could go wrong.
        remedy: What to change.
    """

    setting: str
    reason: str
    remedy: str

    def __str__(self) -> str:
        return f"{self.reason}; {self.remedy}"


SQLITE = Problem(
    "database",
    "SQLite does not support two-phase commit",
    "use the outbox, or PostgreSQL, MySQL or MariaDB",
)
READ_ONLY = Problem(
    "read_only",
    "the server is a standby or is read-only, so it may not show all prepared transactions",
    "connect to the primary",
)
STAYS_ATTACHED = Problem(
    "xa_detach_on_prepare",
    "recovery could not finish the prepared transactions of a paused program",
    "set xa_detach_on_prepare = ON, which is the default, for the server and for each session",
)
CANNOT_RECOVER = Problem(
    "privileges",
    "the database user may not list prepared transactions",
    "execute GRANT XA_RECOVER_ADMIN ON *.* TO that user",
)


def old_mysql(version: MySqlVersion) -> Problem:
    """Return the problem to report for a MySQL server that is too old."""
    return Problem("version", f"MySQL {version.text} is too old", "upgrade to 8.4 or later")


def postgresql_problems(settings: Mapping[str, str]) -> Iterator[Problem]:
    """Yield the problems of a PostgreSQL server with these settings."""
    major = int(settings["server_version_num"]) // 10_000
    if major < POSTGRESQL_MIN:
        yield Problem(
            "version", f"PostgreSQL {major} is too old", f"upgrade to {POSTGRESQL_MIN} or later"
        )
    if settings["max_prepared_transactions"] == "0":
        yield Problem(
            "max_prepared_transactions",
            "prepared transactions are disabled",
            "set max_prepared_transactions to the value of max_connections, and restart PostgreSQL",
        )
    if settings["fsync"] != "on":
        yield Problem("fsync", "a power loss could undo a prepared transaction", "set fsync = on")
    if settings["is_writable"] == "false":
        yield READ_ONLY


def mariadb_problems(settings: Mapping[str, str], other_tables: Sequence[str]) -> Iterator[Problem]:
    """Yield the problems of a MariaDB server with these settings and these non-InnoDB tables."""
    version = MySqlVersion(settings["version"])
    if not _is_recent(version.release):
        releases = ", ".join(".".join(map(str, release)) for release in MARIADB_MIN)
        yield Problem(
            "version",
            f"{version.text} has known bugs in XA transactions (MDEV-37141)",
            f"upgrade to at least one of {releases}",
        )
    yield from _xa_problems(settings, other_tables)


def mysql_problems(settings: Mapping[str, str], other_tables: Sequence[str]) -> Iterator[Problem]:
    """Yield the problems of a MySQL server with these settings and these non-InnoDB tables."""
    version = MySqlVersion(settings["version"])
    if version.is_old_mysql:
        yield old_mysql(version)
        return
    if settings["xa_detach_on_prepare"] != "ON":
        yield STAYS_ATTACHED
    if settings["log_bin"] == "ON" and settings.get("binlog_format") == "STATEMENT":
        yield Problem(
            "binlog_format",
            "a replica could deadlock on XA transactions that are logged as statements",
            "set binlog_format = ROW",
        )
    yield from _xa_problems(settings, other_tables)


def _xa_problems(settings: Mapping[str, str], other_tables: Sequence[str]) -> Iterator[Problem]:
    if settings["read_only"] != "OFF" or settings.get("innodb_read_only") == "ON":
        yield READ_ONLY
    if settings["innodb_flush_log_at_trx_commit"] not in ("1", "3"):
        yield Problem(
            "innodb_flush_log_at_trx_commit",
            "a crash could undo a prepared transaction",
            "set innodb_flush_log_at_trx_commit = 1",
        )
    if settings["log_bin"] == "ON" and settings["sync_binlog"] != "1":
        yield Problem(
            "sync_binlog",
            "after a power loss, the binary log could lack a prepared transaction",
            "set sync_binlog = 1",
        )
    if settings.get("wsrep_on") == "ON":
        yield Problem(
            "wsrep_on",
            "Galera does not support XA transactions",
            "use the outbox, or a server with wsrep_on = OFF",
        )
    if other_tables:
        yield Problem(
            "engine",
            f"only InnoDB supports XA, but some tables do not use it ({', '.join(other_tables)})",
            "convert each with ALTER TABLE … ENGINE = InnoDB",
        )


def _is_recent(release: tuple[int, ...]) -> bool:
    is_fixed = any(release[:2] == first[:2] and release >= first for first in MARIADB_MIN)
    return is_fixed or release >= MARIADB_MIN[-1]
