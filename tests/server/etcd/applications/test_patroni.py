"""Patroni, unchanged, keeps one PostgreSQL primary with a Quorate cluster as its etcd."""

import asyncio
import contextlib
import time
from collections.abc import Iterator
from typing import Any

import psycopg
import pytest

from quorate import LocalCluster
from quorate.admin.members.reconfigure import reconfigure
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.config.certificates import CA_FILE
from support.servers.patroni import LEADER_KEY, TTL_S, Patroni
from support.servers.server import Database
from support.waiting import HANG_S, wait_until

pytestmark = [pytest.mark.external, pytest.mark.nightly]


def count_rows(server: Patroni) -> int | None:
    with contextlib.suppress(psycopg.Error):
        return int(Database(server, None).sql("SELECT count(*) FROM orders")[0][0])
    return None


@pytest.fixture
def pair(store: LocalCluster) -> Iterator[tuple[Patroni, Patroni]]:
    """A primary and its standby. Their user has rights only to Patroni's keys."""
    with store.client(timeout=HANG_S) as client:
        client.users.set_role("patroni", read=["/service/*"], write=["/service/*"])
        client.users.set("patroni", roles=["patroni"])
        token = client.users.create_token("patroni").secret
    etcd3 = {
        "protocol": "https",
        "hosts": [url.removeprefix("https://") for url in store.etcd_endpoints],
        "username": "patroni",
        "password": token,
    }
    ca = (store.directory / CA_FILE).read_text()
    with Patroni("first", etcd3, ca) as first:
        wait_until(lambda: leader_key(store))
        with Patroni("second", etcd3, ca) as second:
            Database(first, None).sql("CREATE TABLE orders ()")
            wait_until(lambda: count_rows(second) == 0)
            yield first, second
            print(first.output, second.output)  # shown if the test has failed


def leader_key(store: LocalCluster) -> Any:
    with store.client(timeout=HANG_S) as client:
        return client.get(LEADER_KEY)


def lead_where_connected(store: LocalCluster, patroni: Patroni) -> None:
    """Make the replica that Patroni uses the leader, so that a fault takes both from it."""
    ports = [int(url.rpartition(":")[2]) for url in store.etcd_endpoints]
    nodes = dict(zip(ports, store.addresses, strict=True))
    used = [nodes[port] for port in patroni.remote_ports if port in nodes]
    node = max(used, key=used.count)
    asyncio.run(reconfigure(store.connection_string, Reconfigure(MemberAction.LEAD, node)))
    wait_until(lambda: store.leader() == node)


def keep_writing(session: psycopg.Connection[Any]) -> int:
    """Insert rows for longer than the primary's key lasts without renewal. Returns how many."""
    rows = 0
    end = time.monotonic() + TTL_S + 5
    while time.monotonic() < end:
        rows += session.execute("INSERT INTO orders DEFAULT VALUES").rowcount
        time.sleep(0.5)
    return rows


def test_patroni_fails_over_only_when_its_primary_fails(
    store: LocalCluster, pair: tuple[Patroni, Patroni]
) -> None:
    first, second = pair
    elected = leader_key(store)
    assert elected.value == b"first"

    # A demotion restarts PostgreSQL, which would end this session.
    with first.connect(None, autocommit=True) as session:
        lead_where_connected(store, first)
        store.crash("leader")
        rows = keep_writing(session)
        store.start()
        lead_where_connected(store, first)
        with store.pause("leader"):
            rows += keep_writing(session)
    assert leader_key(store) == elected
    assert "demot" not in first.output.lower()
    assert not second.is_primary
    wait_until(lambda: count_rows(second) == rows)

    first.kill()
    wait_until(lambda: second.is_primary)
    assert leader_key(store).value == b"second"
    Database(second, None).sql("INSERT INTO orders DEFAULT VALUES")
    assert count_rows(second) == rows + 1
