"""The panels of keys and locks in Chromium, on a folder."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from quorate import Client
from support.dashboard import dashboard
from support.waiting import HANG_S

pytestmark = pytest.mark.external


@pytest.fixture
def client(folder: Path) -> Iterator[Client]:
    with Client(folder, timeout=HANG_S) as client:
        yield client


def test_a_lock_with_waiters_comes_first_and_each_waiter_shows_its_mode(
    browser: Browser, folder: Path, client: Client
) -> None:
    """By its name, the lock "z" would come last."""

    def read() -> None:
        with Client(folder, timeout=HANG_S) as other, other.lock("z", shared=True, ttl=HANG_S):
            pass

    with (
        ThreadPoolExecutor(1) as pool,
        client.lock("a", ttl=HANG_S),
        client.lock("z", ttl=HANG_S),
        dashboard(browser, str(folder)) as page,
    ):
        pool.submit(read)
        expect(page.locator(".lock b")).to_have_text(["z", "a"])
        expect(page.locator(".lock .badge")).to_have_text(
            ["holding", "waiting (shared)", "holding"]
        )


def test_keys_are_shown_exactly_and_a_binary_folder_can_be_searched_and_left(
    browser: Browser, folder: Path, client: Client
) -> None:
    """Two keys differ by a space. The folder's name has the byte 0xff, which no text can spell."""
    client.put("a b", "x" * 1023)
    client.put("a  b", "")
    for name in (b"one", b"two"):
        client.put(b"bin\xff/" + name, "")
    with dashboard(browser, str(folder)) as page:
        keys = page.locator("#keys td:first-child :is(code, button)")
        expect(keys).to_have_count(3)
        assert keys.all_inner_texts()[:2] == ["a  b", "a b"]
        expect(page.locator("#keys")).to_contain_text("1,023 B")

        keys.last.click()
        expect(keys).to_have_count(2)
        page.get_by_label("Prefix").press("End")
        page.keyboard.type("tw")
        expect(keys).to_have_text([r"bin\xff/two"])
        page.go_back()
        expect(keys).to_have_count(3)
        expect(page.get_by_label("Prefix")).to_have_value("")


@pytest.mark.parametrize("outage", ["fails", "hangs"])
def test_in_an_outage_a_folder_does_not_show_the_rows_of_its_parent(
    browser: Browser, folder: Path, client: Client, outage: str
) -> None:
    client.put("colour", "green")
    client.put("paints/oil", "")
    with dashboard(browser, str(folder)) as page:
        rows = page.locator("#keys tbody tr")
        expect(rows).to_have_count(2)
        page.route("**/api/keys?*", lambda route: route.abort() if outage == "fails" else None)
        page.get_by_role("button", name="paints/").click()
        expect(page.locator("#keys .problem")).not_to_be_empty()
        assert rows.count() == 0
