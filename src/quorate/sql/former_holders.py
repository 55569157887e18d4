"""Ends the transactions of a lock's former holders, which keep its holder waiting at the fence.

A holder that is frozen in a fenced transaction loses its lock, but the database keeps the fence's
rows locked for it. A timeout for idle transactions would also hit a slow holder that still has its
lock. So each fenced transaction bears a *mark* with its token, which vanishes when the transaction
ends, and **a holder that has waited for GRACE_S ends the sessions with a former holder's mark.**
Every database user may end its own sessions, so this needs no privilege and no other connection.
"""

import contextlib
import enum
import hashlib
import logging
from collections.abc import Awaitable, Callable, Sequence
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
_MYSQL_CANNOT_KILL = 1094, 1095  # the session has ended; it belongs to another user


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
# The conditions on roles are the server's own, whose violation would abort this transaction. A
# session that waits for a standby has committed, and ending it would reveal that too early.
_TERMINATE = (
    "SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid) "
    "JOIN pg_roles ON pg_roles.oid = usesysid "
    "WHERE pid = ? AND virtualtransaction = ? AND locktype = 'virtualxid' "
    "AND wait_event IS DISTINCT FROM 'SyncRep' "
    "AND (NOT rolsuper OR current_setting('is_superuser') = 'on') "
    "AND (pg_has_role(usesysid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))"
)
_IN_ONE_SNAPSHOT = (
    "SELECT EXISTS (SELECT FROM pg_language WHERE lanname = 'plpgsql' "
    "AND has_language_privilege(oid, 'USAGE')) "
    "WHERE current_setting('transaction_isolation') IN ('repeatable read', 'serializable')"
)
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
    gate = (
        f"advisory_xact_lock{'_shared' if is_shared else ''}"
        f"(CAST(? AS bigint) # CAST(CAST('{table}' AS regclass) AS bigint))"  # schemas differ
    )
    key = int.from_bytes(name[:8], signed=True)
    half = "pg_advisory_xact_lock_shared(CAST(? AS integer), CAST(? AS integer))"
    halves = high, token >> _HALF & _LOW, low, token & _LOW
    [(*_, is_open)] = await sql.fetch(
        f"SELECT {half} AS high, {half} AS low, pg_try_{gate} AS gate", *halves, key
    )
    if is_open:
        return
    # The holder's own transactions are awaited at the gate, where the server detects deadlocks.
    former = first = await _older_in_postgresql(sql, mark)
    for _ in range(round(GRACE_S / POLL_S)):
        if not former:
            break
        await sql.fetch(f"SELECT pg_sleep({POLL_S})")
        former = await _older_in_postgresql(sql, mark)
    for session, transaction in former:
        if await _terminate(sql, session, transaction):
            mark.log_end(session)
    await sql.fetch(f"SELECT pg_{gate}", key)
    # At REPEATABLE READ, this transaction would miss what it has waited for. If that was a writer,
    # the server notices the changed token by itself, but readers leave the token as it is.
    may_miss = not is_shared and set(first.values()) != {Role.WRITER}
    if may_miss and (rows := await sql.fetch(_IN_ONE_SNAPSHOT)):
        [(has_plpgsql,)] = rows
        await sql.execute(_FAIL_TO_SERIALIZE if has_plpgsql else _FAIL_WITHOUT_PLPGSQL)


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


async def pass_mysql(
    sql: SqlConnection, table: str, marks: Sequence[Mark], check: Callable[[], Awaitable[None]]
) -> None:
    """Mark the transaction, and call `check`, which locks the rows of the marks' fences."""
    # The token comes first, so that a session that has a role is never seen without its token.
    rows = [_row(mark, detail) for mark in marks for detail in (mark.lock.token, mark.role.value)]

    async def attempt() -> None:
        name = "CONCAT(?, CONNECTION_ID())"
        values = ", ".join([f"({name}, 0)"] * len(rows))
        await sql.execute(f"INSERT INTO {table} (name, token) VALUES {values}", *rows)
        for row in rows:  # for a list of names, the server may scan and lock the whole table
            await sql.execute(f"DELETE FROM {table} WHERE name = {name}", row)
        await check()

    timeout = "innodb_lock_wait_timeout"
    shorter = f"CAST(LEAST(@@{timeout}, {round(GRACE_S)}) AS UNSIGNED)"
    await sql.execute(f"SET @quorate_timeout = @@{timeout}, {timeout} = {shorter}")
    try:
        return await attempt()
    except Exception as error:
        if error_code(error) not in _MYSQL_LOCKED:
            raise
        has_ended_any = await _end_others_in_mysql(sql, table, marks)
        [(allowed_s, is_rolled_back)] = await sql.fetch(
            "SELECT @quorate_timeout, @@innodb_rollback_on_timeout"
        )
        if is_rolled_back or not (has_ended_any or allowed_s > GRACE_S):
            raise
    finally:
        with contextlib.suppress(Exception):  # the connection may be lost, which is reported anyway
            await sql.execute(f"SET {timeout} = @quorate_timeout")
    return await attempt()


def _row(mark: Mark, detail: object) -> str:
    """Return the beginning of a mark's name, which sorts directly after the lock's other rows."""
    return f"{mark.row[:-48]}z{mark.digest(detail).hex()}"


async def _end_others_in_mysql(sql: SqlConnection, table: str, marks: Sequence[Mark]) -> bool:
    """End the rival transactions that have other tokens. Returns whether there were any."""
    # A mark does not show whether its token is the older one. Without this check, a former holder
    # that resumes would end a slow transaction of its successor.
    if not getattr(marks[0].lock, "held", False):
        return False
    mode, schema = "LOCK IN SHARE MODE", "information_schema"
    if not (await sql.mysql_version()).is_mariadb:
        mode = "FOR SHARE"
        if await sql.fetch("SELECT @@performance_schema") == [(1,)]:  # the other is deprecated
            schema = "performance_schema"

    async def is_locked(row: str) -> bool:
        query = f"SELECT token FROM {table} WHERE name = ? {mode} NOWAIT"
        return not await succeeds(sql.fetch(query, row), _MYSQL_LOCKED)

    async def is_former(session: int, mark: Mark) -> bool:
        # The role is tested before and after the token. The holder's own session may end its
        # transaction between two of these queries, and would then seem to have another token.
        own = f"{_row(mark, mark.lock.token)}{session}"
        for role in mark.role.rivals:
            rival = f"{_row(mark, role.value)}{session}"
            if await is_locked(rival):
                return not await is_locked(own) and await is_locked(rival)
        return False

    has_ended_any = False
    for (session,) in await sql.fetch(f"SELECT id FROM {schema}.processlist"):
        for mark in marks:
            if await is_former(session, mark):
                if await succeeds(sql.execute(f"KILL {session:d}"), _MYSQL_CANNOT_KILL):
                    mark.log_end(session)
                    has_ended_any = True
                break
    return has_ended_any
