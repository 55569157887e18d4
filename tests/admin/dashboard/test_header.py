"""The dashboard's verdict in Chromium, while a real cluster has faults."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from quorate import Client, LocalCluster
from quorate.store.config.files import load_config
from support.dashboard import dashboard, retire
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[LocalCluster]:
    with LocalCluster(tmp_path, nodes=3, port=0) as cluster:
        yield cluster


def test_the_page_follows_an_election_and_says_when_there_is_no_leader(
    browser: Browser, cluster: LocalCluster
) -> None:
    """The page is given only the address of the leader, which then dies."""
    old = cluster.leader()
    with (
        cluster.client(timeout=HANG_S) as root,
        dashboard(browser, cluster.addresses[old], timeout=1) as page,
    ):
        health = page.locator("#health")
        leader = page.locator(".replica", has=page.get_by_text("leader", exact=True))
        expect(health).to_have_text("Healthy")

        def plots_a_read() -> bool:
            root.get("colour")
            legends = " ".join(page.locator(".legend").all_text_contents())
            return bool(re.search(r"reads[1-9].*reads[\d.,]+ ms", legends))

        wait_until(plots_a_read)
        expect(page.locator("#keys .content")).to_contain_text(re.compile("Key|no keys"))
        expect(leader.locator("h2")).to_have_text([old])
        cluster.crash(old)
        expect(page.locator(f"[data-node={old}] .badge")).to_have_text("no response")
        expect(health).to_have_text("Degraded")
        new = cluster.leader()
        expect(leader.locator("h2")).to_have_text([new])
        expect(page.locator("#events")).to_contain_text(f"{new} is the leader now")

        cluster.crash(new)
        expect(page.locator("#alerts")).to_contain_text("1 of 3 voters")
        expect(health).to_have_text("No leader")
        expect(page.locator("#keys")).to_contain_text("Not up to date")


def test_a_replica_that_responds_but_cannot_vote_is_reported(
    browser: Browser, cluster: LocalCluster
) -> None:
    """With a wrong secret, n3 responds to clients, but the other replicas reject it."""
    cluster.crash("n3")
    file = cluster.directory / "n3.toml"
    secret = load_config(file).secret
    file.write_text(file.read_text().replace(secret, secret[::-1]))
    cluster.start()
    with dashboard(browser, cluster.connection_string) as page:
        expect(page.locator("[data-node=n3] dl")).to_be_visible()
        expect(page.locator("#health")).to_have_text("Degraded")
        expect(page.locator("#alerts")).to_contain_text(re.compile("n3.*secret"))


@pytest.mark.parametrize("word", ["Full", "Retired"])
def test_a_store_that_rejects_writes_is_not_healthy(
    browser: Browser, tmp_path: Path, word: str
) -> None:
    """The replica responds and leads all along. The quota of 1 MiB is below the 1.5 MB stored."""
    with LocalCluster(tmp_path / "cluster", nodes=1, port=0) as cluster:
        where = cluster.connection_string
        with Client(where, timeout=HANG_S) as client, dashboard(browser, where) as page:
            for number in range(3):
                client.put(f"large/{number}", bytes(500_000))
            expect(page.locator("#health")).to_have_text("Healthy")
            if word == "Full":
                client.set_limits(quota_bytes=1 << 20)
            else:
                retire(where, tmp_path)
            expect(page.locator("#health")).to_have_text(word)
            expect(page.locator("#alerts")).to_contain_text(word.lower())
