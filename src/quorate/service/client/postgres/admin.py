"""What commands do with a store in PostgreSQL. Each function opens a connection of its own."""

from __future__ import annotations

import contextlib

import msgspec

from quorate._util.threads import on_selector_loop
from quorate.errors import UsageError
from quorate.service.client.postgres import schema, snapshots
from quorate.service.client.postgres.connection import connect
from quorate.service.client.postgres.log_reader import read_store
from quorate.service.client.postgres.sql_table import SqlTable, open_table
from quorate.service.client.postgres.table import Head, StoreMissing
from quorate.service.postgres_url import PostgresUrl
from quorate.service.store.state_machine import StateMachine


class DatabaseFacts(msgspec.Struct, frozen=True):
    """The properties of a server that matter to a store.

    Attributes:
        endpoint: The address of the server that accepts writes.
        server_version: The version of PostgreSQL.
        is_pooled: Whether a pooler is in between, so that processes poll.
        synchronous_standby_names: That setting; "" if replication is asynchronous.
        fsync: That setting. Without it, a crash of the host can lose writes unnoticed.
        has_timeline: False if the server denies its identity, so that each restart counts as a
            failover. True while there are no tables.
        can_truncate: Whether the role can keep the tables small beside an open transaction.
        table_bytes: The size of the tables of all stores in the database, with their dead rows.
        head: The head of the store's log; None if there is no such store.
    """

    endpoint: str
    server_version: str
    is_pooled: bool
    synchronous_standby_names: str
    fsync: bool
    has_timeline: bool = True
    can_truncate: bool = True
    table_bytes: int = 0
    head: Head | None = None


@on_selector_loop
async def describe(url: PostgresUrl) -> DatabaseFacts:
    """Query the server and the head of the store. This creates nothing. Raises RequestFailed."""
    with contextlib.closing(await connect(url)) as connection:
        ((version, standbys, fsync),) = await connection.query(
            "SELECT split_part(current_setting('server_version'), ' ', 1), "
            "current_setting('synchronous_standby_names'), current_setting('fsync')"
        )
        facts = DatabaseFacts(
            connection.endpoint, version or "", connection.is_pooled, standbys or "", fsync == "on"
        )
        table = SqlTable(connection, url.store)
        try:
            await table.check_tables(may_create=False)
        except StoreMissing:
            return facts
        ((has_timeline, can_truncate, size),) = await connection.query(
            "SELECT quorate_timeline() IS NOT NULL, "
            "bool_and(has_table_privilege(name, 'TRUNCATE')), sum(pg_total_relation_size(name)) "
            f"FROM unnest(ARRAY{list(schema.TABLES)}) name"
        )
        return msgspec.structs.replace(
            facts,
            has_timeline=has_timeline == "t",
            can_truncate=can_truncate == "t",
            table_bytes=int(size or 0),
            head=(await table.exchange(None)).head,
        )


@on_selector_loop
async def load_store(url: PostgresUrl) -> StateMachine:
    """Load a store at one revision, which includes every write acknowledged before the call.

    Raises:
        RequestFailed: If the database cannot be read. StoreMissing if it has no such store.
    """
    with contextlib.closing(await open_table(url, False, listens=False)) as table:
        return await read_store(table, str(url))


@on_selector_loop
async def install_store(url: PostgresUrl, machine: StateMachine) -> None:
    """Create a store, and the tables if needed, as a restored copy of `machine`.

    Raises:
        UsageError: If the store exists.
        RequestFailed: If the database cannot be written.
    """
    with contextlib.closing(await open_table(url, True, listens=False)) as table:
        is_new = (await table.exchange(None)).head is None
        if not is_new or not await snapshots.create_store(table, machine, url.failover_grace_s):
            raise UsageError(
                f"the store at {url} already exists, and was not changed. If you have restored it "
                "before, it is ready to use. Otherwise, choose another name with ?store=NAME. Or, "
                "to discard all its data, stop its programs and run: "
                f"DELETE FROM quorate_head WHERE store = '{url.store}'"
            )
