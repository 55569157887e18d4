"""Real programs on PostgreSQL: their connections, forks and gevent, TLS, and several hosts."""

import pytest

from client import test_gevent
from quorate import Client, ServiceError
from support.client.programs import Program
from support.servers.ports import free_port
from support.servers.postgres import PASSWORD, ROLE, Postgres, Standby, role_url
from support.servers.server import Database
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external


@pytest.fixture
def store(postgres_server: Postgres) -> Database:
    return postgres_server.create_role_database()


def sessions(database: Database) -> set[int]:
    """The process ids of the sessions that programs have in a database."""
    where = f"usename = '{ROLE}' AND datname = current_database()"
    return {pid for (pid,) in database.sql(f"SELECT pid FROM pg_stat_activity WHERE {where}")}


MANY_CLIENTS = """
    import asyncio, quorate

    async def main():
        async with quorate.AsyncClient(timeout=120) as other, other.lock("b"):
            await anext(other.watch("key"))
            print("ready")
            input()

    first, second = quorate.Client(timeout=120), quorate.Client(timeout=120, namespace="shop")
    with first, second, first.lock("a"), second.watch("key") as changes:
        next(changes)
        asyncio.run(main())
    print("closed")
    input()
"""


def test_all_clients_of_a_process_share_one_connection_and_close_it(store: Database) -> None:
    with Program(role_url(store), MANY_CLIENTS) as program:
        assert program.read_line() == "ready"
        wait_until(lambda: len(sessions(store)) == 1)
        program.send_line()
        assert program.read_line() == "closed"
        wait_until(lambda: not sessions(store))
        program.send_line()
        assert program.finish() == []


FORK = """
    import os, sys, quorate

    client = quorate.Client(timeout=120)
    lock = client.lock("invoices", ttl=120)
    lock.acquire()
    print("ready")
    input()
    if os.fork() == 0:
        client.put("child", "was here")
        print(client.lock("invoices").acquire(blocking=False))
        sys.exit()  # unlike os._exit, this finalizes all that the child has inherited
    os.wait()
    print(client.get("child").value.decode(), lock.held)
    input()
    lock.release()
"""


def test_a_forked_child_leaves_the_connection_and_the_lock_to_its_parent(store: Database) -> None:
    with Program(role_url(store), FORK) as program:
        assert program.read_line() == "ready"
        before = sessions(store)
        program.send_line()
        assert [program.read_line(), program.read_line()] == ["False", "was here True"]
        wait_until(lambda: sessions(store) <= before)
        assert sessions(store)
        program.send_line()
        assert program.finish() == []


@pytest.mark.nightly(except_for=["preloaded"])
@pytest.mark.parametrize("order", test_gevent.ORDERS)
def test_greenlets_share_a_client(order: str, store: Database) -> None:
    test_gevent.test_greenlets_share_a_client(order, role_url(store))


@pytest.mark.nightly
def test_a_lease_is_renewed_while_a_greenlet_computes(store: Database) -> None:
    test_gevent.test_a_lease_is_renewed_while_a_greenlet_computes(role_url(store))


def test_tls_is_verified_and_a_dead_host_and_a_standby_are_passed_over(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with Postgres() as primary:
        database = primary.create_role_database()
        ca = primary.require_tls()
        with Standby(primary) as standby:
            url = role_url(database, free_port(1), standby.port, primary.port)
            url = url.replace(f":{PASSWORD}", "").replace("postgresql:", "postgresql+asyncpg:")
            monkeypatch.setenv("PGPASSWORD", PASSWORD)
            with Client(f"{url}?sslmode=verify-full&sslrootcert={ca}", timeout=HANG_S) as client:
                client.put("colour", "green")
                query = "SELECT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)"
                assert database.sql(f"{query} WHERE usename = '{ROLE}'") == [(True,)]

            by_other_name = role_url(database).replace("127.0.0.1", "localhost")
            with (
                Client(
                    f"{by_other_name}?sslmode=verify-full&sslrootcert={ca}", timeout=1
                ) as client,
                pytest.raises(ServiceError) as caught,
            ):
                client.get("colour")
            assert PASSWORD not in str(caught.value)
