"""The playground's server."""

from __future__ import annotations

import threading
from collections.abc import Iterator

import pytest

from quorate.workbench.playground.api import Playground
from quorate.workbench.playground.server import PlaygroundServer


@pytest.fixture
def server() -> Iterator[PlaygroundServer]:
    with PlaygroundServer(Playground()) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()
