"""Opens the dashboard in a browser, and retires the store that it shows."""

import contextlib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from playwright.sync_api import Browser, Error, Page

from quorate._util.local_page import private_redirect
from quorate.admin.dashboard.server import DashboardServer
from quorate.cli import run
from support.waiting import HANG_S


@contextlib.contextmanager
def dashboard(browser: Browser, where: str, *, timeout: float = HANG_S) -> Iterator[Page]:
    """The page, opened as `quorate ui` does. It must not fail, nor load anything from elsewhere."""
    errors: list[Error] = []
    loaded: list[str] = []
    with (
        DashboardServer(where, timeout=timeout) as server,
        private_redirect(server.url) as redirect,
        browser.new_page() as page,
    ):
        page.set_default_timeout(1000 * HANG_S)
        page.on("pageerror", lambda error: errors.append(error))
        page.on("request", lambda request: loaded.append(request.url))
        page.goto(redirect, wait_until="commit")
        page.wait_for_url(server.url)
        yield page
    assert errors == []
    assert [url for url in loaded if not url.startswith(server.url)] == [redirect]


def retire(where: str, folder: Path) -> None:
    """Run `quorate backup --retire`. It needs a thread, because Playwright has this one's loop."""
    command = ["backup", str(folder / "last.backup"), "--retire", "--endpoints", where]
    with ThreadPoolExecutor(1) as thread:
        assert thread.submit(run, command).result() == 0


def trigger(page: Page, job: str) -> None:
    """Press Trigger in the row of a job, and confirm."""
    page.locator(f"[data-job={job}]").get_by_role("button", name="Trigger").click()
    page.get_by_role("dialog").get_by_role("button", name="Trigger").click()
