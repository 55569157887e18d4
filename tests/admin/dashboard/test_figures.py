"""With a known load, each rate and count in Chromium is right, on each kind of store."""

import contextlib
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from quorate import Client, LocalCluster
from support.dashboard import dashboard
from support.recipes.bank import Bank
from support.servers.postgres import Postgres, role_url
from support.waiting import HANG_S

pytestmark = pytest.mark.external


def check_rates(page: Page, client: Client) -> None:
    """Make 20 writes and 40 reads between two surveys, which the page takes to be 2 s apart."""
    client.put("key", "")  # the write that opens the session
    surveys = [page.request.get(f"{page.url}api/cluster").json()]
    for _ in range(20):
        client.put("key", "")
        client.get("key")
        client.get("missing")
    surveys.append(page.request.get(f"{page.url}api/cluster").json())
    for clock, survey in zip((0, 2), surveys, strict=True):
        for replica in survey["data"]["replicas"]:
            replica["clock"] = clock

    def respond(route: Route) -> None:
        if surveys:
            route.fulfill(json=surveys.pop(0))
        else:
            route.abort()  # the chart then keeps its last point

    page.route("**/api/cluster?*", respond)
    expect(page.locator("#health")).to_have_text("Disconnected")
    expect(page.locator("#throughput .legend li")).to_have_text(["writes10", "reads20"])
    page.unroute("**/api/cluster?*")


def check_counts(page: Page, client: Client, where: Any, *, has_replicas: bool = True) -> None:
    """Three programs hold a lock each. The store has one key, one object and no job."""
    with client.replicated("bank", Bank) as bank:
        bank.call(Bank.deposit, "ada", 1)
    with contextlib.ExitStack() as stack:
        others = [stack.enter_context(Client(where, timeout=HANG_S)) for _ in range(2)]
        for number, holder in enumerate([client, *others]):
            stack.enter_context(holder.lock(f"lock {number}", ttl=HANG_S))
        for panel, summary in {
            "locks": "3 held, 0 waiters",
            "objects": "1 object",
            "jobs": "0 jobs",
            "keys": "1 key, ",
        }.items():
            expect(page.locator(f"#{panel} .heading small")).to_contain_text(summary)
        if has_replicas:
            card, info = page.locator(".replica.accent"), client.info()
            expect(card.locator("dd").nth(1)).to_have_text(f"{info.revision:,}")
            expect(card.locator("dd").nth(2)).to_have_text("4")  # with the dashboard itself


def test_the_figures_of_a_folder(browser: Browser, folder: Path) -> None:
    with Client(folder, timeout=HANG_S) as client, dashboard(browser, str(folder)) as page:
        check_rates(page, client)
        check_counts(page, client, folder)


def test_postgresql_has_counts_and_no_rates(browser: Browser, postgres_server: Postgres) -> None:
    url = role_url(postgres_server.create_role_database())
    with Client(url, timeout=HANG_S) as client:
        client.put("key", "")
        with dashboard(browser, url) as page:
            check_counts(page, client, url, has_replicas=False)
            expect(page.locator("#throughput")).to_be_hidden()


@pytest.mark.parametrize(("protocol", "nodes"), [("multi_paxos", 3), ("pbft", 4)])
def test_the_figures_of_a_cluster_also_with_a_replica_down(
    browser: Browser, tmp_path: Path, protocol: Any, nodes: int
) -> None:
    with (
        LocalCluster(tmp_path, nodes=nodes, port=0, protocol=protocol) as cluster,
        cluster.client(timeout=HANG_S) as client,
        dashboard(browser, str(tmp_path)) as page,
    ):
        check_rates(page, client)
        check_counts(page, client, tmp_path)
        cluster.crash(max(cluster.addresses.keys() - {cluster.leader()}))
        check_rates(page, client)
        check_counts(page, client, tmp_path)
        expect(page.locator("#latency")).to_be_visible(visible=protocol != "pbft")
