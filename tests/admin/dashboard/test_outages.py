"""The dashboard in Chromium says what has stopped: the store, a relay, or its own server."""

import sqlite3
import time
from contextlib import closing
from pathlib import Path

import msgspec
import pytest
from playwright.sync_api import Browser, expect

from quorate import Client, LocalCluster
from quorate.sql import Outbox, create_outbox
from quorate.sql.status import InDoubtStatus, status_key
from support.dashboard import dashboard
from support.waiting import HANG_S

pytestmark = pytest.mark.external

RECORD_VERDICTS = """() => {
    const health = document.querySelector("#health");
    window.verdicts = new Set();
    new MutationObserver(() => verdicts.add(health.textContent))
        .observe(health, { childList: true, subtree: true, characterData: true });
}"""


def test_an_outage_is_not_blamed_on_the_server_however_long_requests_wait(
    browser: Browser, tmp_path: Path
) -> None:
    """Six panels wait for the store, and a browser has six connections. The header goes on.

    A panel sends two requests per second, so it has waited for 10 s after 20 of them."""
    with (
        LocalCluster(tmp_path, nodes=3, port=0) as cluster,
        dashboard(browser, cluster.connection_string, timeout=10 * HANG_S) as page,
    ):
        expect(page.locator("#health")).to_have_text("Healthy")
        expect(page.locator("#keys .content")).not_to_be_empty()
        page.evaluate(RECORD_VERDICTS)
        cluster.crash("n1")
        cluster.crash("n2")
        for _ in range(6 * 20):
            page.wait_for_event("response", lambda response: response.status == 202)
        expect(page.locator("#health")).to_have_text("No leader")
        expect(page.locator("#keys .problem")).to_contain_text(" s ago")
        cluster.crash("n3")
        expect(page.locator("#health")).to_have_text("Unreachable")
        expect(page.locator("#events")).to_contain_text("unknown")
        assert "Disconnected" not in page.evaluate("[...verdicts]")


def test_an_outbox_without_a_relay_and_an_old_report_are_not_green(
    browser: Browser, folder: Path, tmp_path: Path
) -> None:
    """The relay last saw an empty outbox, and a coordinator last reported three hours ago."""
    database, outbox = tmp_path / "shop.db", Outbox("orders")
    with Client(folder, timeout=HANG_S) as client, closing(sqlite3.connect(database)) as db:
        create_outbox(db)
        outbox.relay(client, f"sqlite:///{database}", ttl=HANG_S)(lambda message: None)
        client.start()
        old = InDoubtStatus("ledger")
        record = msgspec.to_builtins(old) | {"time": time.time() - 3 * 3600}
        client.put(status_key(old), msgspec.json.encode(record))
        with dashboard(browser, str(folder)) as page:
            orders, ledger = page.locator("[data-outbox]"), page.locator("[data-database]")
            expect(orders.locator(".good")).to_have_text("empty")
            expect(ledger.locator(".badge")).to_have_text("old report")
            expect(ledger).to_contain_text("3 h ago")

            client.jobs.pause("orders")
            expect(orders.locator(".badge")).to_have_text("no relay")
            expect(orders).to_contain_text(" s ago")
            expect(page.locator("#transactions .good")).to_have_count(0)
            client.jobs.resume("orders")
            expect(orders.locator(".good")).to_have_text("empty")
