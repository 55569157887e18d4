"""Serves the playground's page and API on the loopback interface."""

import threading
from collections.abc import Callable
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from quorate._util import local_page
from quorate.workbench.playground.links import RUN_MAX_BYTES

STATIC = Path(__file__).with_name("static")


class PlaygroundServer(ThreadingHTTPServer):
    """An HTTP server on 127.0.0.1. Port 0 picks a free one.

    `call` responds to a request of the page, as `Playground.call` does.
    """

    def __init__(self, call: Callable[[bytes], str], port: int = 0) -> None:
        super().__init__((local_page.HOST, port), _Handler)
        self.url = f"http://{local_page.HOST}:{self.server_port}/"
        self._call = call
        self._lock = threading.Lock()

    def call(self, request: bytes) -> bytes:
        """Pass a request on to the playground, which handles one at a time."""
        with self._lock:
            return self._call(request).encode()


class _Handler(BaseHTTPRequestHandler):
    server: PlaygroundServer

    def do_GET(self) -> None:
        file = local_page.find_file(STATIC, self.path.removeprefix("/"))
        if not self._is_from_the_page():
            self.send_error(HTTPStatus.FORBIDDEN)
        elif file is None:
            self.send_error(HTTPStatus.NOT_FOUND)
        else:
            self._reply(local_page.CONTENT_TYPES[file.suffix], file.read_bytes())

    def do_POST(self) -> None:
        length = self.headers.get("Content-Length", "")
        # Browsers let other sites post forms and plain text, but not JSON.
        if not self._is_from_the_page() or self.headers.get_content_type() != "application/json":
            self.send_error(HTTPStatus.FORBIDDEN)
        elif self.path != "/call":
            self.send_error(HTTPStatus.NOT_FOUND)
        elif not length.isdecimal() or int(length) > RUN_MAX_BYTES:
            self.send_error(HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
        else:
            self._reply("application/json", self.server.call(self.rfile.read(int(length))))

    def _is_from_the_page(self) -> bool:
        return local_page.is_same_origin(self.headers.get("Host", ""), self.headers.get("Origin"))

    def _reply(self, content_type: str, body: bytes) -> None:
        self.send_response(HTTPStatus.OK)
        self.send_header("Content-Type", f"{content_type}; charset=utf-8")
        self.send_header("Content-Length", str(len(body)))
        for name, value in local_page.HEADERS.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Suppress the request log, which would otherwise print a line for every click."""
