"""Ends the transactions of a lock's former holders, which keep its holder waiting at the fence.

A holder that is frozen in a fenced transaction loses its lock, but the database keeps the fence's
rows locked for it. A timeout for idle transactions would also hit a slow holder that still has its
lock. So each fenced transaction bears a *mark* with its token, which vanishes when the transaction
ends, and **a holder that has waited for GRACE_S ends the sessions with a former holder's mark.**
Every database user may end its own sessions, so this needs no other connection.

The fence is safe without any of this. A transaction that may not bear a mark goes without one, and
a holder that may not look for marks, or cannot prove which session bears one, keeps waiting.
"""

import contextlib
import enum
import hashlib
import logging
import time
from collections.abc import Awaitable, Callable, Iterable, Sequence
from typing import NamedTuple

from quorate.recipes.locks.fencing.tokens import (
    Fenceable,
    fence_name,
    lineage_in,
    storage_name,
)
from quorate.sql.connection import SqlConnection
from quorate.sql.drivers import error_code, succeeds

log = logging.getLogger("quorate")

GRACE_S = 5.0
"""How long a holder waits for a former one before it acts. A program may release its lock just
before it commits, and that transaction must be allowed to finish."""
POLL_S = 0.05
_MYSQL_LOCKED = 1205, 3572  # a lock wait has timed out; NOWAIT has found a lock
_MYSQL_DENIED = 1142
_MYSQL_NO_SUCH_SESSION = 1094
MYSQL_UNKNOWN_VARIABLE = 1193
_PREPARED_POLLS = 20
"""How often a holder looks for a moment at which MySQL has no prepared transaction."""


class Role(enum.Enum):
    """In which role a transaction presents a token."""

    WRITER = "writer"
    READER = "reader"
    LAYOUT = "layout"

    @property
    def rivals(self) -> tuple[Role, ...]:
        """The roles in which nobody with another token can hold the lock at the same time."""
        if self is Role.WRITER:
            return tuple(Role)
        return (Role.WRITER,) if self is Role.READER else (Role.WRITER, Role.LAYOUT)


class Mark(NamedTuple):
    """A token that a transaction presents at the fence."""

    lock: Fenceable
    role: Role

    @property
    def row(self) -> str:
        """The name of the row with the lock's newest token."""
        return storage_name(fence_name(self.lock))

    def digest(self, detail: object) -> bytes:
        """Return 8 bytes that stand for the lock and a detail."""
        # The lineage keeps a worker that uses the wrong store from ending the right one's sessions.
        text = f"{fence_name(self.lock)}\0{lineage_in(self.lock)}\0{detail}"
        return hashlib.sha256(text.encode()).digest()[:8]

    def log_end(self, session: int) -> None:
        """Log that a former holder's session was ended."""
        log.warning(
            "lock %r: ended database session %d, in which a former holder of the lock had kept a "
            "fenced transaction open",
            self.lock.name,
            session,
        )


# PostgreSQL. A mark is a pair of advisory locks, whose keys have the two halves of the token.
# Reading `pg_locks` disturbs the whole server, so a third one, the *gate*, shows when that is
# needed.

_HALF = 31
_LOW = (1 << _HALF) - 1
_MARKS = (
    "SELECT pid, virtualtransaction, CAST(classid AS bigint), CAST(objid AS bigint) AS half "
    "FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND pid <> pg_backend_pid() "
    "AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) ORDER BY half"
)
# The conditions on roles are the server's own. A session that waits for a standby has committed,
# and ending it would reveal that too early.
_TERMINATE = (
    "SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid) "
    "JOIN pg_roles ON pg_roles.oid = usesysid "
    "WHERE pid = ? AND virtualtransaction = ? AND locktype = 'virtualxid' "
    "AND wait_event IS DISTINCT FROM 'SyncRep' "
    "AND (NOT rolsuper OR current_setting('is_superuser') = 'on') "
    "AND (pg_has_role(usesysid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))"
)
IN_ONE_SNAPSHOT = (
    "SELECT 1 WHERE current_setting('transaction_isolation') IN ('repeatable read', 'serializable')"
)
_HAS_PLPGSQL = "SELECT 1 WHERE has_language_privilege('plpgsql', 'USAGE')"
_HAS_WAITED = (
    "'could not serialize access, because this transaction has waited for another one at the fence'"
)
# Programs retry on SQLSTATE 40001, which plain SQL cannot raise. For a role that may not use DO, a
# cast aborts the transaction with the same message, but with another code.
_FAIL_TO_SERIALIZE = (
    f"DO $$ BEGIN RAISE serialization_failure USING MESSAGE = {_HAS_WAITED}; END $$"
)
_FAIL_WITHOUT_PLPGSQL = f"SELECT CAST({_HAS_WAITED} AS integer)"


async def enter_postgresql(sql: SqlConnection, table: str, mark: Mark, *, is_shared: bool) -> None:
    """Mark the transaction, and wait until it can lock the fence's rows in the given mode."""
    token, name = int(mark.lock.token), hashlib.sha256(mark.row.encode()).digest()
    high, low = _classes(mark, mark.role)
    lock = f"advisory_xact_lock{'_shared' if is_shared else ''}"
    key = int.from_bytes(name[:8], signed=True)
    table_id = f"CAST(CAST('{table}' AS regclass) AS bigint)"  # schemas differ
    half = "pg_advisory_xact_lock_shared"
    is_open = await _evaluate_if_permitted(
        sql,
        f"{half}({high}, {token >> _HALF & _LOW}), {half}({low}, {token & _LOW}), "
        f"pg_try_{lock}({key} # {table_id})",
        functions=(f"{half}(integer, integer)", f"pg_try_{lock}(bigint)", f"pg_{lock}(bigint)"),
    )
    if is_open is not False:
        return
    first = await sql.attempt(_end_older_in_postgresql(sql, mark)) or set()
    # The holder's own transactions are awaited at the gate, where the server detects deadlocks.
    await sql.fetch(f"SELECT pg_{lock}(CAST(? AS bigint) # {table_id})", key)
    # At REPEATABLE READ, this transaction would miss what it has waited for. If that was a writer,
    # the server notices the changed token by itself, but readers leave the token as it is.
    may_miss = not is_shared and first != {Role.WRITER}
    if may_miss and await sql.fetch(IN_ONE_SNAPSHOT):
        has_plpgsql = await sql.attempt(sql.fetch(_HAS_PLPGSQL))
        await sql.execute(_FAIL_TO_SERIALIZE if has_plpgsql else _FAIL_WITHOUT_PLPGSQL)


async def _evaluate_if_permitted(
    sql: SqlConnection, calls: str, functions: Iterable[str]
) -> bool | None:
    """Make calls of which one has a result, and return that; None if a function is revoked."""
    # A statement that merely mentions a revoked function aborts the caller's transaction, and a
    # savepoint or a separate check would cost each fence a round trip. So the calls are passed as
    # text to `ts_stat`, which executes a query, and needs neither PL/pgSQL nor XML support.
    query = f"SELECT CAST(concat({calls}) AS tsvector)"
    may = " AND ".join(
        f"has_function_privilege(CAST('{it}' AS regprocedure), 'EXECUTE')" for it in functions
    )
    rows = await sql.fetch(f"SELECT word = 't' FROM ts_stat(CASE WHEN {may} THEN ? END)", query)
    return bool(rows[0][0]) if rows else None


async def _end_older_in_postgresql(sql: SqlConnection, mark: Mark) -> set[Role]:
    """Wait for former holders, and end those that outlast the grace. Returns their roles."""
    former = first = await _older_in_postgresql(sql, mark)
    for _ in range(round(GRACE_S / POLL_S)):
        if not former:
            break
        await sql.fetch(f"SELECT pg_sleep({POLL_S})")
        former = await _older_in_postgresql(sql, mark)
    for session, transaction in former:
        if await _terminate(sql, session, transaction):
            mark.log_end(session)
    return set(first.values())


async def _terminate(sql: SqlConnection, session: int, transaction: str) -> bool:
    """End a session that is still in this transaction. Returns False if that was not possible."""
    if await sql.fetch(_TERMINATE, session, transaction):
        return True
    # After SET ROLE, as with Django's `assume_role`, a user may not end even its own sessions.
    [(role,)] = await sql.fetch("SELECT current_setting('role')")
    await sql.fetch("SELECT set_config('role', 'none', true)")
    has_ended = bool(await sql.fetch(_TERMINATE, session, transaction))
    await sql.fetch("SELECT set_config('role', ?, true)", role)
    return has_ended


def _classes(mark: Mark, role: Role) -> tuple[int, int]:
    """Return the first parts of the keys that have the high and the low half of a token."""
    number = int.from_bytes(mark.digest(role.value))
    return number >> 32 & _LOW, number & _LOW


async def _older_in_postgresql(sql: SqlConnection, mark: Mark) -> dict[tuple[int, str], Role]:
    """Return the rival transactions with lower tokens, by process id and transaction."""
    halves = {(pid, id, kind): half for pid, id, kind, half in await sql.fetch(_MARKS)}
    older = {}
    for role in mark.role.rivals:
        high, low = _classes(mark, role)
        for (pid, id, kind), half in halves.items():
            is_mark = kind == high and (pid, id, low) in halves
            if is_mark and half << _HALF | halves[pid, id, low] < mark.lock.token:
                older[pid, id] = role
    return older


# MySQL and MariaDB. Their named locks outlast a transaction, and only privileged users can list row
# locks. So a mark is a pair of rows that the transaction inserts and deletes at once. Nobody ever
# sees them, but they stay locked until it ends. One is named after its role and its session, and
# the other after its token and its session.

# A mark outlasts a restart if its transaction is prepared, or is still being rolled back. The next
# run of the server gives the same numbers to unrelated sessions, so a mark also names the run: by
# the server's id and the second of its start, and by the bits of a UUID that it draws at its start.
_RUN = "(UUID_SHORT() >> 24) ^ CRC32(SUBSTRING(UUID(), 20))"
# Without the addition, MySQL gives the variable a collation, which may conflict with the table's.
_NAME = "CONCAT(?, @quorate_run + 0, '.', {session})"
# With this setting at SERIALIZABLE, MariaDB takes a snapshot when a mark is written. The
# transaction would then fail because of the very commit for which it waits at the fence.
_SUSPEND_SNAPSHOTS = (
    "/*M!100618 , @quorate_strict = @@innodb_snapshot_isolation, innodb_snapshot_isolation = 0 */"
)
_RESUME_SNAPSHOTS = "/*M!100618 , innodb_snapshot_isolation = @quorate_strict */"


async def pass_mysql(
    sql: SqlConnection, table: str, marks: Sequence[Mark], check: Callable[[bool], Awaitable[None]]
) -> None:
    """Mark the transaction, and call `check`, which locks the rows of the marks' fences.

    The argument of `check` is false if the transaction has certainly begun only with this call.
    """
    # The token comes first, so that a session that has a role is never seen without its token.
    rows = [_row(mark, detail) for mark in marks for detail in (mark.lock.token, mark.role.value)]

    async def attempt() -> None:
        name = _NAME.format(session="CONNECTION_ID()")
        values = ", ".join([f"({name}, 0)"] * len(rows))
        # Unlike INSERT, REPLACE is denied to a user that could not delete the rows again.
        replace = sql.execute(f"REPLACE INTO {table} (name, token) VALUES {values}", *rows)
        if await succeeds(replace, [_MYSQL_DENIED]):
            for row in rows:  # for a list of names, the server may scan and lock the whole table
                await sql.execute(f"DELETE FROM {table} WHERE name = {name}", row)
        await check(has_begun)

    grace_ends_at = time.monotonic() + GRACE_S
    timeout = "innodb_lock_wait_timeout"
    shorter = f"CAST(LEAST(@@{timeout}, {round(GRACE_S)}) AS UNSIGNED)"
    prepare = f"SET @quorate_run = {_RUN}, @quorate_timeout = @@{timeout}, {timeout} = {shorter}"
    restore = f"SET {timeout} = @quorate_timeout"
    if await succeeds(sql.execute(prepare + _SUSPEND_SNAPSHOTS), [MYSQL_UNKNOWN_VARIABLE]):
        restore += _RESUME_SNAPSHOTS
    else:  # as in MariaDB before 2024
        await sql.execute(prepare)
    # PyMySQL does not update its flag after a query, but has now done so.
    has_begun = await sql.in_transaction()
    try:
        return await attempt()
    except Exception as error:
        if error_code(error) not in _MYSQL_LOCKED:
            raise
        is_clear = await sql.attempt(_end_others_in_mysql(sql, table, marks, grace_ends_at))
        [(allowed_s, is_rolled_back)] = await sql.fetch(
            "SELECT @quorate_timeout, @@innodb_rollback_on_timeout"
        )
        if is_rolled_back or not (is_clear or allowed_s > GRACE_S):
            raise
        await sql.execute(f"SET {timeout} = @quorate_timeout")
        return await attempt()
    finally:
        with contextlib.suppress(Exception):  # the connection may be lost, which is reported anyway
            await sql.execute(restore)


def _row(mark: Mark, detail: object) -> str:
    """Return the beginning of a mark's name, which sorts directly after the lock's other rows."""
    return f"{mark.row[:-48]}z{mark.digest(detail).hex()}"


async def _end_others_in_mysql(
    sql: SqlConnection, table: str, marks: Sequence[Mark], grace_ends_at: float
) -> bool:
    """Wait for the rival transactions with other tokens, and end those that outlast the grace.

    Returns whether any has ended, by itself or not.
    """
    is_mariadb = (await sql.mysql_version()).is_mariadb
    mode, schema = "LOCK IN SHARE MODE", "information_schema"
    if not is_mariadb:
        mode = "FOR SHARE"
        if await sql.fetch("SELECT @@performance_schema") == [(1,)]:  # the other is deprecated
            schema = "performance_schema"

    async def is_locked(session: int, row: str) -> bool:
        query = f"SELECT token FROM {table} WHERE name = {_NAME.format(session='?')} {mode} NOWAIT"
        return not await succeeds(sql.fetch(query, row, session), _MYSQL_LOCKED)

    async def is_former(session: int, mark: Mark) -> bool:
        # A mark does not show whether its token is the older one. Without this check, a former
        # holder that resumes would end a slow transaction of its successor.
        if not getattr(marks[0].lock, "held", False):
            return False
        # The role is tested before and after the token. The holder's own session may end its
        # transaction between two of these queries, and would then seem to have another token.
        for role in mark.role.rivals:
            rival = _row(mark, role.value)
            if await is_locked(session, rival):
                is_own = await is_locked(session, _row(mark, mark.lock.token))
                return not is_own and await is_locked(session, rival)
        return False

    async def end(session: int, mark: Mark) -> bool:
        """Return whether the former holder's transaction is gone."""
        # The session's own lock timeout may be shorter than the grace.
        while time.monotonic() < grace_ends_at:
            if not await is_former(session, mark):
                return True
            await sql.execute(f"DO SLEEP({POLL_S})")
        has_proof = is_mariadb or await sql.attempt(_has_none_prepared(sql))
        if not await is_former(session, mark):
            return True
        if not has_proof:
            return False
        # ProxySQL takes `KILL 7` for its own client 7. It passes an expression on.
        kill = sql.execute(f"KILL CAST({session:d} AS UNSIGNED)")
        if await succeeds(kill, [_MYSQL_NO_SUCH_SESSION]):
            mark.log_end(session)
        return True

    sessions = await sql.fetch(f"SELECT id FROM {schema}.processlist")
    found = [(id, mark) for (id,) in sessions for mark in marks if await is_former(id, mark)]
    results = [await sql.attempt(end(*former)) for former in found]  # some may be other users'
    return any(results)


async def _has_none_prepared(sql: SqlConnection) -> bool:
    """Return whether MySQL certainly has no prepared transaction of its present run."""
    # MySQL detaches a prepared transaction from its session, which goes on to unrelated work while
    # the mark still names it. Only a user with XA_RECOVER_ADMIN can list such transactions.
    [(_, count)] = await sql.fetch("SHOW GLOBAL STATUS LIKE 'Com_xa_prepare'")
    if not int(count):
        return True
    for _ in range(_PREPARED_POLLS):
        if not await sql.fetch("XA RECOVER CONVERT XID"):
            return True
        await sql.execute(f"DO SLEEP({POLL_S})")
    return False
