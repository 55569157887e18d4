"""What commands do with a store in PostgreSQL. Each function opens a connection of its own."""

import asyncio
import contextlib
from collections.abc import Sequence

import msgspec

from quorate._util.threads import on_selector_loop
from quorate.errors import UsageError
from quorate.store.api.errors import IncompatibleVersion, Unavailable
from quorate.store.api.store_format import FORMAT, check_members
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import schema, snapshots
from quorate.store.transports.postgres.entries import decode_entry
from quorate.store.transports.postgres.log_reader import LogReader, read_store
from quorate.store.transports.postgres.sql_table import SqlTable, open_table
from quorate.store.transports.postgres.table import StoreMissing, TablesLocked
from quorate.store.transports.postgres.url import PostgresUrl

OBSERVE_S = 0.25
"""How often the sessions that delay a trial write are looked up."""


class DatabaseFacts(msgspec.Struct, frozen=True):
    """The properties of a server that matter to a store.

    Attributes:
        endpoint: The address of the server that accepts writes.
        database: The name of the database.
        schema: The name of the schema that has the tables.
        server_version: The version of PostgreSQL.
        is_pooled: Whether a pooler is in between, so that processes poll.
        synchronous_standby_names: That setting; "" if replication is asynchronous.
        fsync: That setting. Without it, a crash of the host can lose writes unnoticed.
        is_logged: False if a table is UNLOGGED, so that a crash empties it.
        has_timeline: False if the server denies its identity, so that a clean restart counts as a
            failover.
        table_bytes: The size of the tables of all stores in the schema, with their dead rows.
        notify_error: The error of a trial notification; None if that has succeeded.
    """

    endpoint: str
    database: str
    schema: str
    server_version: str
    is_pooled: bool
    synchronous_standby_names: str
    fsync: bool
    is_logged: bool
    has_timeline: bool
    table_bytes: int
    notify_error: str | None


class BlockingSession(msgspec.Struct, frozen=True):
    """A session for which writes to a store wait. Other roles' sessions may not show their state.

    Attributes:
        pid: Its process id; 0 for a prepared transaction.
        role: Its role.
        application: Its application_name.
        state: Its state, such as "idle in transaction", or the event for which it waits.
    """

    pid: int
    role: str
    application: str
    state: str


class WritesBlocked(Unavailable):
    """A write has not completed.

    Attributes:
        sessions: The sessions that it has waited for, as far as they are known.
    """

    sessions: Sequence[BlockingSession] = ()


@on_selector_loop
async def describe(url: PostgresUrl) -> DatabaseFacts:
    """Query the server. This creates nothing. Raises RequestFailed."""
    with contextlib.closing(await open_table(url, False)) as table:
        ((database, version, standbys, fsync, is_logged, has_timeline, size),) = await table.query(
            "SELECT current_database(), split_part(current_setting('server_version'), ' ', 1), "
            "current_setting('synchronous_standby_names'), current_setting('fsync'), "
            f"bool_and(relpersistence = 'p'), {table.schema}.quorate_timeline() IS NOT NULL, "
            f"sum(pg_total_relation_size(oid)) FROM pg_class WHERE oid = ANY ({_tables(table)})"
        )
        return DatabaseFacts(
            table.connection.endpoint,
            database or "",
            url.schema,
            version or "",
            table.connection.is_pooled,
            standbys or "",
            fsync == "on",
            is_logged == "t",
            has_timeline == "t",
            int(size or 0),
            await table.try_notify(["trial"], 0),
        )


@on_selector_loop
async def store_exists(url: PostgresUrl) -> bool:
    """Whether the database has the store. This creates nothing. Raises RequestFailed."""
    try:
        with contextlib.closing(await open_table(url, False)) as table:
            return (await table.exchange(None, flush=False)).head is not None
    except StoreMissing:
        return False


@on_selector_loop
async def try_write(url: PostgresUrl) -> None:
    """Check that the store can be written, without changing it.

    Raises:
        WritesBlocked: If the write waits for another session, or for a standby.
        RequestFailed: If it fails for another reason, such as StoreFull.
    """
    with (
        contextlib.closing(await open_table(url, False)) as writer,
        contextlib.closing(await open_table(url, False)) as observer,
    ):
        writing = asyncio.create_task(writer.try_write())
        sessions: list[BlockingSession] = []
        try:
            while not (await asyncio.wait([writing], timeout=OBSERVE_S))[0]:
                sessions = await _blocking_sessions(observer) or sessions
            await writing
        except Unavailable as error:
            if not sessions and not isinstance(error, TablesLocked):
                raise
            blocked = WritesBlocked(str(error))
            blocked.sessions = sessions
            raise blocked from None
        finally:
            writing.cancel()


async def _blocking_sessions(table: SqlTable) -> list[BlockingSession]:
    """The sessions for which users of the tables wait, directly or not, and those that wait for a
    standby. Quorate's own sessions that only stand in the queue are left out."""
    rows = await table.query(
        "WITH RECURSIVE users AS ("
        f"    SELECT pid FROM pg_locks WHERE relation = ANY ({_tables(table)})"
        "    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
        "), blockers(pid) AS ("
        "    SELECT unnest(pg_blocking_pids(pid)) FROM users"
        "    UNION SELECT pid FROM users JOIN pg_stat_activity USING (pid)"
        "    WHERE wait_event = 'SyncRep'"
        "    UNION SELECT unnest(pg_blocking_pids(pid)) FROM blockers"
        ") SELECT pid, usename, application_name,"
        "    CASE WHEN state = 'active' THEN 'waiting for ' || wait_event ELSE state END "
        "FROM blockers LEFT JOIN pg_stat_activity USING (pid) "
        "WHERE pg_blocking_pids(pid) = '{}' "
        "    OR application_name <> current_setting('application_name') ORDER BY pid"
    )
    return [
        BlockingSession(int(pid or 0), *(column or "" for column in rest)) for pid, *rest in rows
    ]


def _tables(table: SqlTable) -> str:
    return f"ARRAY{[f'{table.schema}.{name}' for name in schema.TABLES]}::regclass[]"


@on_selector_loop
async def exclude_older_programs(url: PostgresUrl, format: int) -> None:
    """Raise the format in the store's head. Programs that cannot apply it stop there.

    Raises:
        IncompatibleVersion: If this program cannot apply the format, or one that writes cannot.
        RequestFailed: If the database cannot be written.
    """
    check_members(format, {"this program": FORMAT})
    with contextlib.closing(await open_table(url, False)) as table:
        reader = LogReader(str(url))
        await reader.catch_up(table, await reader.exchange(table))
        assert reader.head is not None
        if format <= reader.head.format:
            return
        # The store has no list of members, but each entry has its author's format. The holder of a
        # lock renews it several times in each grace period, and would lose it if it were excluded.
        grace_ms = reader.head.grace_ms
        rows = await table.query(
            f"SELECT encode(entry, 'hex') FROM {table.schema}.quorate_log "
            f"WHERE store = '{url.store}' AND now_ms > '{reader.head.current_ms - grace_ms}'"
        )
        entries = (decode_entry(bytes.fromhex(text or "")) for (text,) in rows)
        if older := [entry.release for entry in entries if 0 < entry.format < format]:
            raise IncompatibleVersion(
                f"format {format} requires that all programs can apply it, but one with Quorate "
                f"{'.'.join(map(str, min(older)))} has written in the last {grace_ms / 1000:g} s",
                "upgrade or stop all programs that use the store, and retry after that time",
            )
        # A head that a failover has moved must not come to look intact; see `epochs`.
        if not await table.query(
            f"SELECT {table.schema}.quorate_begin(); UPDATE {table.schema}.quorate_head "
            f"SET format = greatest(format, '{format}'), txid = txid_current() "
            f"WHERE store = '{url.store}' "
            f"AND {table.schema}.quorate_is_intact(xmin, txid, instance, timeline) RETURNING 1"
        ):
            raise Unavailable("the database has just failed over; run the command again")


@on_selector_loop
async def load_store(url: PostgresUrl, *, partial: bool = False) -> StateMachine:
    """Load a store for a backup, with every write that was acknowledged before the call.

    The store does not keep PostgreSQL's small default limits, because the backup may be restored
    as a folder or a cluster. `install_store` sets them again.

    With `partial`, the store ends before the first entry that cannot be applied, if there is one.

    Raises:
        RequestFailed: If the database cannot be read. StoreMissing if it has no such store.
    """
    with contextlib.closing(await open_table(url, False)) as table:
        machine = await read_store(table, str(url), partial=partial)
    snapshots.raise_default_limits(machine)
    return machine


@on_selector_loop
async def install_store(url: PostgresUrl, machine: StateMachine) -> None:
    """Create a store, and the tables if needed, as a restored copy of `machine`.

    Raises:
        UsageError: If the store exists.
        RequestFailed: If the database cannot be written.
    """
    with contextlib.closing(await open_table(url, True)) as table:
        is_new = (await table.exchange(None)).head is None
        if not is_new or not await snapshots.create_store(table, machine, url.failover_grace_s):
            raise UsageError(
                f"the store at {url} already exists, and was not changed. If you have restored it "
                "before, it is ready to use. Otherwise, choose another name with ?store=NAME. Or, "
                "to discard all its data, stop its programs and run: "
                f"DELETE FROM {table.schema}.quorate_head WHERE store = '{url.store}'"
            )
