"""The dashboard in Chromium, on PostgreSQL and on a Byzantine cluster from `quorate init`."""

import sqlite3
import threading
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from quorate import Client
from quorate.admin.setup.cluster_init import init_cluster
from quorate.admin.setup.supervisor import Supervisor
from quorate.sql import Outbox, OutboxMessage, create_outbox
from support.dashboard import dashboard, retire, trigger
from support.recipes.bank import Bank
from support.servers.ports import free_port
from support.servers.postgres import PASSWORD, Postgres, role_url
from support.waiting import HANG_S

pytestmark = pytest.mark.external


@pytest.fixture
def replicas(tmp_path: Path) -> Iterator[Supervisor]:
    """Four replicas of PBFT. The file `connection` in `tmp_path / "cluster"` names them."""
    directory = tmp_path / "cluster"
    port = free_port(4)
    init_cluster(directory, [f"127.0.0.1:{port + n}" for n in range(4)], protocol="pbft")
    supervisor = Supervisor(directory, [directory / f"n{n}.toml" for n in range(1, 5)])
    try:
        supervisor.spawn()
        supervisor.wait_for_leader()
        yield supervisor
    finally:
        supervisor.stop()


def use_each_panel(page: Page, client: Client, folder: Path) -> None:
    """Fill each panel. The outbox's handler hangs at first, and then rejects one of 3 messages."""
    database = folder / "shop.db"
    outbox = Outbox("orders")
    released = threading.Event()

    @outbox.relay(client, f"sqlite:///{database}", attempts=1, ttl=HANG_S, time_limit=10 * HANG_S)
    def deliver(message: OutboxMessage) -> None:
        released.wait(HANG_S)
        if message.payload == 2:
            raise ValueError("no such order")

    with closing(sqlite3.connect(database)) as db:
        create_outbox(db)
        with db:
            for number in range(3):
                outbox.send(db, number)
    client.cron("0 0 29 2 *", name="report", ttl=HANG_S)(lambda run: None)
    client.start()
    client.put("colour", "green")
    with client.replicated("bank", Bank) as bank, client.lock("invoices", ttl=HANG_S):
        bank.call(Bank.deposit, "ada", 5)
        expect(page.locator("#locks")).to_contain_text("invoices")
        expect(page.locator("#objects .state")).to_contain_text('"ada": 5')
    expect(page.locator("#keys td code")).to_have_text(["colour", "green"])
    expect(page.locator("#keys .heading small")).to_contain_text("1 key, ")
    job = page.locator("[data-job=report]")
    trigger(page, "report")
    expect(job).to_contain_text("done")
    assert len(client.jobs.runs("report")) == 1

    expect(page.locator("[data-outbox=orders]")).to_contain_text("3 messages")
    released.set()
    expect(page.locator("[data-outbox=orders] .badge")).to_have_text(["1 dead"])
    expect(page.locator("#health")).to_have_text("Needs attention")
    expect(page.locator("#alerts")).to_contain_text("orders")


def test_a_store_in_postgresql_has_a_card_instead_of_replicas(
    browser: Browser, postgres_server: Postgres, tmp_path: Path
) -> None:
    url = role_url(postgres_server.create_role_database())
    with Client(url, timeout=HANG_S) as client:
        client.put("colour", "red")
        with dashboard(browser, url) as page:
            expect(page.locator("#health")).to_have_text("Healthy")
            expect(page.locator("#replicas")).to_contain_text(str(postgres_server.port))
            expect(page.locator("#latency")).to_be_hidden()
            use_each_panel(page, client, tmp_path)
            assert PASSWORD not in page.content()
            client.close()
            retire(url, tmp_path)
            expect(page.locator("#health")).to_have_text("Retired")


def test_the_header_names_the_namespace_of_a_store_in_postgresql(
    browser: Browser, postgres_server: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Such a store has no users of its own, so the header names nothing else."""
    monkeypatch.setenv("QUORATE_NAMESPACE", "shop")
    url = role_url(postgres_server.create_role_database())
    with Client(url, timeout=HANG_S) as client:
        client.put("colour", "red")
        with dashboard(browser, url) as page:
            expect(page.locator("#health")).to_have_text("Healthy")
            expect(page.locator("#user")).to_be_visible()
            expect(page.locator("#user")).to_have_text("Namespace shop", use_inner_text=True)


def test_a_byzantine_cluster_is_followed_from_one_address(
    browser: Browser, replicas: Supervisor, tmp_path: Path
) -> None:
    """The page knows only the address of n4. When n4 dies, the three others are still a quorum."""
    connection = (tmp_path / "cluster" / "connection").read_text().strip()
    user, _, rest = connection.partition("@")
    with (
        Client(connection, timeout=HANG_S) as client,
        dashboard(browser, f"{user}@{rest.rpartition(',')[2]}") as page,
    ):
        expect(page.locator("#health")).to_have_text("Healthy")
        expect(page.locator(".replica h2")).to_have_text(["n1", "n2", "n3", "n4"])
        use_each_panel(page, client, tmp_path)
        replicas.kill("n4")
        expect(page.locator("#health")).to_have_text("Degraded")
        expect(page.locator("#alerts")).to_contain_text("n4 is missing")
        expect(page.locator(".replica dl")).to_have_count(3)
        client.close()
        replicas.kill("n3")
        expect(page.locator("#health")).to_have_text("No quorum")
