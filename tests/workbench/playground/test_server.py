"""What the playground's server refuses."""

import pytest

from quorate.workbench.playground.server import PlaygroundServer
from support.workbench.playground.requests import JSON, ask


@pytest.mark.parametrize(
    ("method", "path", "headers", "status"),
    [
        ("GET", "/", {}, 200),
        ("POST", "/call", JSON, 200),
        ("GET", "/../api.py", {}, 404),
        ("GET", "/", {"Host": "rebound.example:7300"}, 403),
        ("POST", "/call", {**JSON, "Host": "rebound.example"}, 403),
        ("POST", "/call", {**JSON, "Origin": "http://127.0.0.1:1"}, 403),
        ("POST", "/call", {"Content-Type": "text/plain"}, 403),
        ("POST", "/call", {**JSON, "Content-Length": "999999999"}, 413),
    ],
)
def test_only_its_own_page_is_served(
    server: PlaygroundServer, method: str, path: str, headers: dict[str, str], status: int
) -> None:
    assert server.server_address[0] == "127.0.0.1"
    assert ask(server.url, method, path, headers)[0] == status
