"""Each list of the dashboard has pages and a filter, however many entries the store has."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import msgspec
import pytest
from playwright.sync_api import Browser, Route, expect

from quorate import Client
from quorate.sql.status import InDoubtStatus, status_key
from support.dashboard import dashboard
from support.recipes.bank import Bank
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external

NAMES = [f"entry {number:04}" for number in range(10_000)]


def named(entry: Any, name: str, part: str = "") -> Any:
    return entry | ({part: entry[part] | {"name": name}} if part else {"name": name})


def with_findings(cluster: Any) -> Any:
    findings = [{"problem": name} for name in NAMES]
    return cluster | {"health": cluster["health"] | {"findings": findings}}


def with_readers(locks: Any) -> Any:
    holders = [locks[0]["holders"][0]] * len(NAMES)
    return [locks[0] | {"holders": holders}, *(named(locks[0], name) for name in NAMES[1:])]


MULTIPLIED: dict[str, Callable[[Any], Any]] = {
    "jobs": lambda jobs: [named(jobs[0], name, "status") for name in NAMES],
    "objects": lambda objects: [named(objects[0], name, "summary") for name in NAMES],
    "transactions": lambda reports: [named(reports[0], name) for name in NAMES],
    "locks": with_readers,
    "cluster": with_findings,
}


def test_lists_of_ten_thousand_entries_fit_on_a_page_and_can_be_searched(
    browser: Browser, folder: Path
) -> None:
    """The store has one entry of each kind, and the page gets 10,000 copies with other names."""

    def respond(data: Any, route: Route) -> None:
        if data:  # later polls stay unanswered, because each would transfer megabytes
            route.fulfill(json={"data": data.pop()})

    with Client(folder, timeout=HANG_S) as client, dashboard(browser, str(folder)) as page:
        client.cron("0 0 29 2 *", name="report", ttl=HANG_S)(lambda run: None)
        client.start()
        wait_until(client.jobs.list)
        client.put(status_key(status := InDoubtStatus("ledger")), msgspec.json.encode(status))
        with client.replicated("bank", Bank) as bank, client.lock("a", ttl=HANG_S):
            bank.call(Bank.deposit, "ada", 1)
            for view, multiply in MULTIPLIED.items():
                data = multiply(page.request.get(f"{page.url}api/{view}").json()["data"])
                page.route(f"**/api/{view}?*", partial(respond, [data]))
        page.locator("#alerts").get_by_role("button", name="and 9,997 more").click()
        page.locator("#locks").get_by_role("button", name="and 9,995 more").click()
        expect(page.locator(".lock").first.locator("li")).to_have_count(20)
        for section in "alerts", "jobs", "objects", "transactions", "locks":
            panel = page.locator(f"#{section}")
            panel.get_by_role("button", name="Next page").first.click()
            expect(panel).to_contain_text("21–40 of 10,000")
            expect(panel).to_contain_text("entry 0039")
            expect(panel).not_to_contain_text("entry 0040")
            panel.get_by_role("searchbox").fill("Entry 9999")
            expect(panel).to_contain_text("entry 9999")


def test_a_folder_with_the_longest_name_has_a_next_page(browser: Browser, folder: Path) -> None:
    """A key may have 4,096 bytes, and each of these 1,360 characters takes three."""
    name = "鍵" * 1360
    with Client(folder, timeout=HANG_S) as client, dashboard(browser, str(folder)) as page:
        for number in range(51):
            client.put(f"{name}/{number:02}", "")
        page.get_by_role("button", name=name).click()
        page.get_by_role("button", name="Next page").click()
        expect(page.locator("#keys td:first-child code")).to_have_text([f"{name}/50"])
