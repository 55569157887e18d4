"""The documentation site builds without a warning, and works in a browser without the internet."""

import importlib
import re
import threading
from collections.abc import Iterator
from functools import cache, partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest
from playwright.sync_api import Page, ViewportSize, expect, sync_playwright

import fetch_pyodide
from docs import build
from lint_docstrings import PUBLIC_MODULES, public_members
from quorate import AsyncClient, Client
from quorate.cli.commands import all_commands
from quorate.protocols import names
from quorate.workbench.studies.lecture import claims
from support.prerequisites import Missing, program
from support.workbench.playground.player import GAMES, Player

pytestmark = pytest.mark.external
TIMEOUT_MS = 120_000
PLAYED_CLAIM = "agreement-is-safety-termination-is-liveness"
SEARCHES = {
    "lock": "guides/locks",
    "locks": "guides/locks",
    "take a lock": "guides/locks",
    "mutex": "guides/locks",
    "semaphore": "guides/locks",
    "watch": "guides/keys-and-transactions",
    "transaction": "guides/keys-and-transactions",
    "byzantine": "guides/byzantine-cluster",
    "two-phase commit": "guides/atomic-commit",
    "backup": "guides/backup-and-restore",
    "back up": "guides/backup-and-restore",
    "restore": "guides/backup-and-restore",
    "leader election": "guides/one-worker-of-many",
    "rate limit": "guides/keys-and-transactions",
    "outbox": "guides/outbox",
    "namespace": "guides/namespaces",
    "Client.lock": "reference/api/locks",
}
"""The page that each search must find first: a guide for a task, and the API for a name."""
WIDE_TABLES = ("guides/locks", "reference/metrics", "reference/properties", "reference/settings")
"""Pages whose tables have long code, long names or many columns."""
PHONE: ViewportSize = {"width": 360, "height": 740}
DESKTOP: ViewportSize = {"width": 1280, "height": 720}


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    try:
        fetch_pyodide.fetch_all()
    except SystemExit as error:
        raise Missing(f"the playground could not be downloaded\n{error}") from error
    return build(tmp_path_factory.mktemp("site"))


@cache
def anchors(page: Path) -> list[str]:
    return re.findall(r' id="([^"]+)"', page.read_text())


def dead_links(site: Path) -> Iterator[str]:
    for page in site.rglob("*.html"):
        if page.name == "404.html":  # its links are absolute, because it is served at any path
            continue
        for link in set(re.findall(r' (?:href|src)="([^"]+)"', page.read_text())):
            url = urlsplit(link)
            target = (page.parent / unquote(url.path)).resolve() if url.path else page
            if url.scheme:
                continue
            anchor = "" if "=" in url.fragment else url.fragment  # with "=", it names a run
            if not target.exists() or (anchor and anchor not in anchors(target)):
                yield f"{page.relative_to(site)}: {link}"


def pages_outside_the_navigation(site: Path) -> list[str]:
    navigation = (site.parent / "mkdocs.yml").read_text()
    staged = site.parent / "docs"
    pages = [page.relative_to(staged).as_posix() for page in staged.rglob("*.md")]
    return [page for page in pages if f'"{page}"' not in navigation]


def unrendered(site: Path) -> list[str]:
    """Pages that show the markup of a table, a template field, an alert or a code block."""
    markup = re.compile(r"\| ---|\{\{ \w+ \}\}|\{ \.\w+|<p>(///|:::|!!!|```|\[!)")
    return [page.name for page in site.rglob("*.html") if markup.search(page.read_text())]


def undocumented(site: Path) -> Iterator[str]:
    """The protocols, claims, commands and public names that the site lacks."""
    for name in names():
        if 'class="diagram"' not in (site / "protocols" / f"{name}.html").read_text():
            yield name
    lecture = {anchor for page in site.glob("lecture/*.html") for anchor in anchors(page)}
    yield from (claim.name for claim in claims() if f"claim-{claim.name}" not in lecture)
    for command in all_commands():
        if f"quorate-{command.replace(' ', '-')}" not in anchors(site / "reference/cli.html"):
            yield command
    api = {anchor for page in site.glob("reference/api/*.html") for anchor in anchors(page)}
    for module in PUBLIC_MODULES:
        yield from {f"{module}.{name}" for name in importlib.import_module(module).__all__} - api
    for client in (Client, AsyncClient):
        yield from {f"quorate.{client.__name__}.{name}" for name, _ in public_members(client)} - api


@pytest.fixture
def page(site: Path) -> Iterator[Page]:
    """The home page in Chromium. A script error or a request to another host fails the test."""
    chromium = program("chromium")
    handler = partial(SimpleHTTPRequestHandler, directory=site)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server, sync_playwright() as playwright:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        home = f"http://127.0.0.1:{server.server_port}/"
        errors: list[Exception] = []
        requested: list[str] = []
        browser = playwright.chromium.launch(executable_path=chromium, args=["--no-sandbox"])
        page = browser.new_page(base_url=home, reduced_motion="reduce")
        page.set_default_timeout(TIMEOUT_MS)
        page.on("pageerror", lambda error: errors.append(error))
        page.context.on("request", lambda request: requested.append(request.url))
        page.goto(home)
        yield page
        browser.close()
        server.shutdown()
    assert errors == []
    assert [url for url in requested if url.startswith("http") and home not in url] == []


def first_result(page: Page, query: str) -> str:
    """Type into the open search dialog, and return the page of the first result."""
    results = page.locator("a[href*='?h=']")
    page.get_by_role("combobox").clear()
    expect(results).to_have_count(0, timeout=TIMEOUT_MS)  # or we could read the previous results
    page.get_by_role("combobox").fill(query)
    link = results.first.get_attribute("href") or ""
    return urlsplit(link).path.lstrip("./").removesuffix(".html")


def is_cut_off(page: Page, name: str) -> bool:
    """Open a page, and tell whether a cell of one of its tables extends beyond the screen."""
    page.goto(f"{name}.html")
    page.locator(".md-typeset__table").first.wait_for()
    overhangs = "cells => cells.some(cell => cell.getBoundingClientRect().right > innerWidth)"
    return bool(page.locator("article td").evaluate_all(overhangs))


def test_the_site_is_complete_and_searchable(site: Path, page: Page) -> None:
    """One test, because each worker of pytest-xdist would build the site again."""
    assert list(dead_links(site)) == []
    assert pages_outside_the_navigation(site) == []
    assert unrendered(site) == []
    assert list(undocumented(site)) == []
    # The docstring of `put` is printed for `Client`, and `AsyncClient` only links to it.
    summary = (Client.put.__doc__ or "").splitlines()[0]
    assert (site / "reference/api/keys.html").read_text().count(summary) == 1

    page.get_by_role("button", name="Search").first.click()
    assert {query: first_result(page, query) for query in SEARCHES} == SEARCHES
    assert first_result(page, "one worker of many") == "guides/one-worker-of-many"
    page.locator("a[href*='?h=']").first.click()
    expect(page.locator("h1")).to_contain_text("Leader election", timeout=TIMEOUT_MS)

    page.set_viewport_size(PHONE)
    assert [name for name in WIDE_TABLES if is_cut_off(page, name)] == []
    page.goto("guides/locks.html")
    expect(page.locator("td[data-label='What it does']").first).to_have_css("display", "block")
    page.set_viewport_size(DESKTOP)
    expect(page.locator("[data-stacked]")).to_have_count(0, timeout=TIMEOUT_MS)

    # Python in the browser has only a few packages, so a new import can break the playground.
    page.get_by_title("Switch to dark mode").click()
    page.goto("playground/index.html")
    assert not Player(page).red()
    expect(page.locator("html")).to_have_css("color-scheme", "dark")
    page.get_by_role("link", name="Documentation").click()
    expect(page).to_have_url(re.compile(r"(?<!playground)/index.html$"))


@pytest.mark.nightly
def test_the_playground_of_the_site_plays_every_game(site: Path, page: Page) -> None:
    """Python is slow in a browser. The playground's own tests play against a server."""
    anchor = f"claim-{PLAYED_CLAIM}"
    chapter = next(each for each in site.glob("lecture/*.html") if anchor in anchors(each))
    page.goto(f"lecture/{chapter.name}")
    page.locator(f"#{anchor} ~ p > a.play").first.click()
    player = Player(page)
    assert player.red()
    for game in GAMES:
        game(player)
