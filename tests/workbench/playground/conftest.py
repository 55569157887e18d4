"""The playground's server, and a player on its page."""

import threading
from collections.abc import Iterator
from typing import TYPE_CHECKING

import pytest

from quorate.workbench.playground.api import Playground
from quorate.workbench.playground.server import PlaygroundServer

if TYPE_CHECKING:
    from playwright.sync_api import Browser

    from support.workbench.playground.player import Player


@pytest.fixture
def server() -> Iterator[PlaygroundServer]:
    with PlaygroundServer(Playground().call) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def player(browser: Browser, server: PlaygroundServer) -> Iterator[Player]:
    """Any error in the browser fails the test."""
    from support.workbench.playground.player import Player  # the other tests need no Playwright

    complaints: list[str] = []
    page = browser.new_page(viewport={"width": 1440, "height": 900}, reduced_motion="reduce")
    page.on("console", lambda message: complaints.append(message.text))
    page.on("pageerror", lambda error: complaints.append(str(error)))
    page.goto(server.url)
    yield Player(page)
    page.close()
    assert complaints == []
