"""A read-only server is no primary: it may lack any commit, so what it shows proves nothing."""

import asyncio
import contextlib
import queue
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psycopg
import pytest

import quorate
from quorate._util.database_state import POSTGRES_IS_WRITABLE
from quorate.sql import Aborted, Coordinator, DatabaseUnsuitable, Outbox, create_outbox
from quorate.sql.connection import adapt, resolve
from quorate.sql.sources import connector
from quorate.sql.two_phase import check_database, requirements
from quorate.sql.two_phase.databases import Database as OwnConnection
from quorate.sql.two_phase.ids import TransactionId
from support.servers.mariadb import MariaDB
from support.servers.marks import database_cases
from support.servers.mysql import MySQL
from support.servers.pgbouncer import PgBouncer
from support.servers.postgres import Postgres, Standby, role_url
from support.servers.server import Database, Server
from support.servers.wire import Wire
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external

SERVERS = {"postgres": Postgres, "mariadb": MariaDB, "mysql": MySQL}
ID = TransactionId(1, "a", 1)


@pytest.fixture
def stack() -> Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as stack:
        yield stack


@pytest.fixture
def client(tmp_path: Path, stack: contextlib.ExitStack) -> quorate.Client:
    cluster = stack.enter_context(quorate.LocalCluster(tmp_path, nodes=1, port=0))
    return stack.enter_context(cluster.client(timeout=HANG_S))


class Switchover:
    """Two servers, and a name that leads to the old one until `happen` is called."""

    def __init__(self, kind: type[Server], stack: contextlib.ExitStack) -> None:
        self.old, self.new = (stack.enter_context(kind()).create_database() for _ in range(2))
        self.name = stack.enter_context(Wire(self.old.server.port))
        self.url = self.old.url().replace(f":{self.old.server.port}/", f":{self.name.port}/")

    def happen(self) -> None:
        """Make the old server read-only. Its connections stay open."""
        make_read_only(self.old)
        self.name.server_port = self.new.server.port


def make_read_only(database: Database) -> None:
    if not isinstance(database.server, Postgres):
        database.sql("SET GLOBAL read_only = ON")
        return
    database.sql("ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()")
    wait_until(lambda: database.sql("SHOW transaction_read_only") == [("on",)])


def prepare(database: Database) -> None:
    name, insert = ID.branch_name(0), "INSERT INTO quorate_markers VALUES ('other', 1)"
    if isinstance(database.server, Postgres):
        database.sql("BEGIN", insert, f"PREPARE TRANSACTION '{name}'")
    else:
        database.sql(f"XA START '{name}'", insert, f"XA END '{name}'", f"XA PREPARE '{name}'")


@pytest.mark.parametrize("kind", database_cases(SERVERS))
def test_a_coordinator_and_an_idle_relay_leave_a_server_that_is_made_read_only(
    kind: str, client: quorate.Client, stack: contextlib.ExitStack
) -> None:
    servers = Switchover(SERVERS[kind], stack)
    outbox, received = Outbox("orders"), queue.Queue[Any]()
    outbox.relay(client, servers.url)(lambda message: received.put(message.payload))

    def send(database: Database, payload: str) -> None:
        with database.connect() as connection:
            outbox.send(connection, payload)
            connection.commit()

    for database in servers.old, servers.new:
        with contextlib.closing(OwnConnection("orders", database.connect)) as own:
            own.install()
        with database.connect() as connection:
            create_outbox(connection)
            quorate.create_fence(connection)
            connection.commit()
    coordinator = stack.enter_context(Coordinator(client, {"orders": servers.url}, recover=False))
    assert coordinator.in_doubt() == []
    client.start()
    send(servers.old, "before")
    assert received.get(timeout=HANG_S) == "before"
    wait_until(lambda: not servers.old.sql("SELECT 1 FROM quorate_outbox"))

    servers.happen()
    prepare(servers.new)
    assert [branch.id for branch in coordinator.in_doubt()] == [str(ID)]
    send(servers.new, "after")
    assert received.get(timeout=HANG_S) == "after"

    assert check_database(servers.old.connect) == [requirements.READ_ONLY]
    left = stack.enter_context(contextlib.closing(OwnConnection("orders", servers.old.connect)))
    for query in left.prepared, lambda: left.has_commit_marker(ID):
        with pytest.raises(DatabaseUnsuitable, match=r"'orders'.*read-only"):
            query()


def test_a_standby_is_passed_over_in_a_list_of_hosts_and_left_when_its_name_moves_on(
    stack: contextlib.ExitStack,
) -> None:
    primary = stack.enter_context(Postgres())
    database = primary.create_role_database()
    standby = stack.enter_context(Standby(primary))
    name = stack.enter_context(Wire(standby.port))

    def at(*ports: int) -> OwnConnection:
        own = OwnConnection("orders", role_url(database, *ports))
        return stack.enter_context(contextlib.closing(own))

    at(standby.port, primary.port).install()
    prepare(database)
    standby.catch_up()
    assert list(at(standby.port, primary.port).prepared()) == [ID.branch_name(0)]
    moving = at(name.port)
    moving.inspect()
    assert moving.problems == [requirements.READ_ONLY]
    name.server_port = primary.port
    moving.inspect()
    assert moving.problems == []


def test_a_client_that_only_reads_leaves_a_server_that_is_made_read_only(
    stack: contextlib.ExitStack,
) -> None:
    old = stack.enter_context(Postgres())
    database = old.create_role_database()
    new = stack.enter_context(Standby(old))
    url = role_url(database, old.port, new.port)
    reader = stack.enter_context(quorate.Client(url, timeout=HANG_S))
    reader.put("price", "old")
    make_read_only(database)
    new.catch_up()
    new.promote()
    with quorate.Client(role_url(database, new.port), timeout=HANG_S) as writer:
        writer.put("price", "new")
    assert reader.get("price").value == b"new"


@pytest.mark.parametrize("is_async", [False, True])
def test_the_primary_is_found_behind_poolers_that_remember_the_former_roles(
    is_async: bool, stack: contextlib.ExitStack
) -> None:
    """PgBouncer greets each client with the settings of its first connection to the server."""
    old = stack.enter_context(Postgres())
    database = old.create_role_database()
    new = stack.enter_context(Standby(old))
    url = role_url(database, *(stack.enter_context(PgBouncer(it)).port for it in (new, old)))

    async def port() -> int:
        sql = adapt(await resolve(connector(url, is_async=is_async)()))
        try:
            assert not await sql.in_transaction()
            return (await sql.fetch("SELECT inet_server_port()"))[0][0]
        finally:
            await resolve(sql.discard())

    assert asyncio.run(port()) == old.port
    make_read_only(database)
    with pytest.raises(psycopg.OperationalError, match="read-only"):
        wait_until(lambda: not asyncio.run(port()))
    new.promote()
    assert asyncio.run(port()) == new.port


def test_a_setting_of_the_session_does_not_hide_that_the_server_is_read_only(
    stack: contextlib.ExitStack,
) -> None:
    """PgBouncer 1.26 sends this SET for each client of a pool that is older than the switchover."""
    database = stack.enter_context(Postgres()).create_database()
    make_read_only(database)
    with database.connect(autocommit=True) as connection:
        connection.execute("SET default_transaction_read_only = off")
        assert connection.execute(f"SELECT {POSTGRES_IS_WRITABLE}").fetchall() == [(False,)]
        assert connection.execute("SHOW transaction_read_only").fetchall() == [("off",)]


@pytest.mark.parametrize("read_only", ["server", "role"])
def test_an_open_transaction_is_aborted_once_its_server_is_read_only(
    client: quorate.Client, stack: contextlib.ExitStack, read_only: str
) -> None:
    """PostgreSQL would let it commit. A role that is read-only by default may still write."""
    database = stack.enter_context(Postgres()).create_database()
    database.sql("CREATE TABLE orders (id integer)")
    coordinator = Coordinator(client, {"shop": database.url()}, recover=False)
    stack.enter_context(coordinator).install()
    options = "-c default_transaction_read_only=on" * (read_only == "role")
    connection = stack.enter_context(psycopg.connect(database.url(), options=options))
    connection.read_only = False
    is_aborted = read_only == "server"
    with (
        pytest.raises(Aborted, match="read-only") if is_aborted else contextlib.nullcontext(),
        coordinator.transaction() as tx,
    ):
        tx.enlist(connection).execute("INSERT INTO orders VALUES (1)")
        if is_aborted:
            make_read_only(database)
            default = "SHOW default_transaction_read_only"
            wait_until(lambda: connection.execute(default).fetchall() == [("on",)])
    assert database.sql("SELECT count(*) FROM orders") == [(0 if is_aborted else 1,)]
