"""The dashboard in Chromium is green only on recent evidence, and shows a job's whole error."""

import re
import sys
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from quorate import Client, LocalCluster
from support.dashboard import dashboard
from support.servers.process import Process
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external

SHOP = """
import sys, quorate

client = quorate.Client(sys.argv[1])
client.cron("0 0 29 2 *", name="audit", ttl=5)(lambda: None)
client.singleton("shop/mailer", ttl=5)(lambda run: run.sleep(3600))

@client.sharded("shop/indexer", shards=2, ttl=5)
def index(run):
    if run.shard:
        raise ConnectionError("no index")
    run.sleep(3600)

client.run()
"""


def test_a_suspended_server_is_disconnected_and_a_hidden_page_claims_nothing(
    browser: Browser, folder: Path, tmp_path: Path
) -> None:
    """The kernel still accepts the page's requests, so none of them ever fails."""
    command = [sys.executable, "-m", "quorate", "ui", "--no-browser", "--endpoints", str(folder)]
    with Client(folder, timeout=HANG_S) as client:
        client.singleton("mailer", ttl=HANG_S)(lambda run: run.sleep(3600))
        client.start()
        wait_until(client.jobs.list)
        with Process(command, tmp_path / "ui.log") as ui, browser.new_page() as page:
            page.goto(wait_until(lambda: re.search(r"http://\S+", ui.output))[0])
            health, state = page.locator("#health"), page.locator("[data-job] .badge")
            expect(health).to_have_text("Healthy")
            expect(state).to_have_text("running")
            ui.pause()
            try:
                expect(health).to_have_text("Disconnected")
                expect(state).to_have_text("unknown")
                page.get_by_role("button", name="Pause").click()
                expect(page.locator("#toast.bad")).to_be_visible()
            finally:
                ui.resume()
            expect(health).to_have_text("Healthy")
            expect(state).to_have_text(["paused"])  # until its function ends, it is running too

            # A hidden page stops polling, but its title remains in the bar of tabs.
            page.evaluate("""() => {
                Object.defineProperty(document, "hidden", { value: true });
                document.dispatchEvent(new Event("visibilitychange"));
            }""")
            assert (page.title(), health.inner_text()) == ("Quorate", "Checking")


def test_a_limited_user_is_warned_when_the_only_worker_dies(
    browser: Browser, tmp_path: Path
) -> None:
    """The worker registers below its first job, "audit", which the user of `shop/*` cannot read.

    The failure of the shard disappears with its lock, which must not leave a healthy page.
    """
    with (
        LocalCluster(tmp_path / "cluster", nodes=1, port=0, secure=True) as cluster,
        cluster.client(timeout=HANG_S) as root,
        Process(
            [sys.executable, "-c", SHOP, cluster.connection_string], tmp_path / "log"
        ) as worker,
    ):
        root.users.set_role("shop", lock=["shop/*"])
        root.users.set("ada", roles=["shop"])
        token = root.users.create_token("ada").secret
        with dashboard(browser, re.sub("//.*@", f"//{token}@", cluster.connection_string)) as page:
            alerts, mailer = page.locator("#alerts"), page.locator("[data-job='shop/mailer']")
            expect(alerts).to_contain_text("no index")
            expect(mailer.locator(".badge")).to_have_text(["running"])
            worker.kill()
            expect(mailer.locator(".badge")).to_have_text(["not running"])
            expect(alerts).not_to_contain_text("no index")
            expect(alerts).to_contain_text(re.compile("shop/indexer.*shop/mailer"))
            expect(page.locator("#health")).to_have_text("Needs attention")
            expect(mailer.locator(".buttons button")).to_have_text(["Pause"])


def test_a_job_that_is_being_retried_shows_its_whole_error_and_is_not_healthy(
    browser: Browser, folder: Path
) -> None:
    """The backoff outlasts the test, so the run stays between its first and second attempt."""
    error = "the warehouse at 10.0.3.17 has rejected the batch, because its schema lacks sku_v2" * 2
    with Client(folder, timeout=HANG_S) as client:

        @client.every(10**9, backoff=3600, ttl=HANG_S, run_at_start=True)
        def sync() -> None:
            raise ConnectionError(error)

        client.start()
        wait_until(client.jobs.list)
        with dashboard(browser, str(folder)) as page:
            row = page.locator("[data-job=sync]")
            expect(row.locator(".badge")).to_have_text(["retrying"])
            expect(row).to_contain_text("attempt 1 of 8 failed")
            expect(page.locator("#health")).to_have_text("Needs attention")
            for width in 1280, 360:
                page.set_viewport_size({"width": width, "height": 720})
                hidden = row.get_by_text(error).evaluate("it => it.scrollWidth - it.clientWidth")
                assert (hidden, page.evaluate("document.documentElement.scrollWidth")) == (0, width)
