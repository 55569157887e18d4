"""The table of restricted servers: what Quorate uses in a database, and what happens without it."""

import enum

from support.servers.server import Database


class Effect(enum.Flag):
    """What a restriction costs. With none of these, everything works as usual."""

    NONE = 0
    FENCE_WAITS = enum.auto()
    """A fence does not end a former holder's session."""
    RESTART_IS_FAILOVER = enum.auto()
    """A clean restart begins a grace period."""
    NO_STORE = enum.auto()
    """The store fails, with an error that names what is missing."""
    NO_SLOW_COMMITS = enum.auto()
    """The store fails in the same way, but only while commits are slow."""
    NO_READERS = enum.auto()
    """The fence of a reader fails in the same way."""
    NO_FENCE = enum.auto()
    """Each fence fails in the same way, and with it the relay of an outbox."""


POSTGRESQL = {
    "pg_postmaster_start_time": Effect.NO_STORE,
    "pg_relation_filepath": Effect.NO_STORE,
    "pg_is_in_recovery": Effect.NO_STORE,
    "pg_class": Effect.NO_STORE,
    "pg_index": Effect.NO_STORE,
    "txid_current": Effect.NO_STORE,
    "pg_backend_pid": Effect.NO_STORE | Effect.NO_READERS | Effect.FENCE_WAITS,
    "pg_advisory_xact_lock": Effect.NO_STORE | Effect.FENCE_WAITS,
    "pg_try_advisory_xact_lock": Effect.NO_STORE | Effect.FENCE_WAITS,
    "ts_stat": Effect.NO_FENCE,
    "has_function_privilege": Effect.NO_FENCE,
    "pg_advisory_xact_lock_shared": Effect.FENCE_WAITS,
    "pg_try_advisory_xact_lock_shared": Effect.FENCE_WAITS,
    "pg_locks": Effect.FENCE_WAITS,
    "pg_stat_activity": Effect.FENCE_WAITS,
    "pg_roles": Effect.FENCE_WAITS,
    "pg_has_role": Effect.FENCE_WAITS,
    "pg_terminate_backend": Effect.FENCE_WAITS,
    "pg_sleep": Effect.NO_SLOW_COMMITS | Effect.FENCE_WAITS,
    "pg_database": Effect.FENCE_WAITS | Effect.RESTART_IS_FAILOVER,
    "pg_stat_archiver": Effect.RESTART_IS_FAILOVER,
    "pg_control_system": Effect.RESTART_IS_FAILOVER,
    "pg_current_wal_lsn": Effect.RESTART_IS_FAILOVER,
    "pg_walfile_name": Effect.RESTART_IS_FAILOVER,
    "pg_last_wal_replay_lsn": Effect.RESTART_IS_FAILOVER,
    "txid_current_if_assigned": Effect.RESTART_IS_FAILOVER,
    "pg_notify": Effect.NONE,
    "pg_cursors": Effect.NONE,
    "pg_publication": Effect.NONE,
    "pg_depend": Effect.NONE,
    "pg_namespace": Effect.NONE,
}
"""The effect if a function or catalog is revoked from a role whose tables already exist."""

CATALOG_TABLES = (
    "pg_class",
    "pg_index",
    "pg_database",
    "pg_publication",
    "pg_depend",
    "pg_namespace",
)
"""These can be revoked, but the server cannot run if they fail."""

MARKING = "pg_advisory_xact_lock_shared", "pg_try_advisory_xact_lock"
"""Each fence of a writer calls these if it may. So it fails if they do, unless they are revoked."""
GATE = "pg_advisory_xact_lock"
"""A writer's fence calls this only if it has to wait."""

READERS_GATE = "pg_try_advisory_xact_lock_shared"
"""Each fence of a reader calls this if it may."""

MYSQL_PRIVILEGES = {
    "SELECT": Effect.NO_FENCE,
    "INSERT": Effect.NO_FENCE,
    "UPDATE": Effect.NO_FENCE,
    "DELETE": Effect.FENCE_WAITS,
}
"""The effect if a privilege on the fence's table is revoked."""

MYSQL_STATEMENTS = dict.fromkeys(("processlist", "NOWAIT", "KILL"), Effect.FENCE_WAITS)
"""The effect if a proxy rejects the statements with a word."""


def revoke(database: Database, name: str) -> None:
    """Take a catalog or all functions of a name from ordinary roles, in one database."""
    functions = [f"FUNCTION {signature}" for signature, *_ in _functions(database, name)]
    database.sql(*(f"REVOKE ALL ON {it} FROM PUBLIC" for it in functions or [name]))


def make_fail(database: Database, name: str) -> None:
    """Replace a view or all functions of a name with ones that fail, as on a managed server."""
    body = f"$$ BEGIN RAISE feature_not_supported USING MESSAGE = '{name} is not supported'; END $$"
    statements = ["SET allow_system_table_mods = on"]
    for signature, arguments, result in _functions(database, name):
        statements += [
            f"ALTER FUNCTION {signature} RENAME TO former_{name}",
            f"CREATE FUNCTION pg_catalog.{name}({arguments}) RETURNS {result} "
            f"LANGUAGE plpgsql COST 1 AS {body}",
        ]
    if len(statements) == 1:
        statements += [
            f"CREATE FUNCTION pg_catalog.fail() RETURNS boolean LANGUAGE plpgsql STABLE AS {body}",
            f"ALTER VIEW {name} RENAME TO former_{name}",
            f"CREATE VIEW pg_catalog.{name} AS SELECT * FROM former_{name} WHERE fail()",
            f"GRANT SELECT ON {name} TO PUBLIC",
        ]
    database.sql(*statements)


def _functions(database: Database, name: str) -> list[tuple[str, str, str]]:
    return database.sql(
        "SELECT oid::regprocedure::text, pg_get_function_arguments(oid), "
        f"pg_get_function_result(oid) FROM pg_proc WHERE proname = '{name}'"
    )
