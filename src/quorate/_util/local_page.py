"""The rules for a page that is served on the loopback interface, and a way to open it."""

import contextlib
import html
import tempfile
import threading
import webbrowser
from collections.abc import Iterator
from pathlib import Path

HOST = "127.0.0.1"
CONTENT_TYPES = {
    ".html": "text/html",
    ".css": "text/css",
    ".js": "text/javascript",
    ".svg": "image/svg+xml",
}
HEADERS = {
    # With trusted types required and none defined, the browser rejects all uses of innerHTML.
    "Content-Security-Policy": (
        "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'"
    ),
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",
    "Cache-Control": "no-store",
}
"""The headers of each response."""


def find_file(folder: Path, name: str) -> Path | None:
    """Return the page's static file with this name, if any. The empty name means index.html."""
    files = {file.name: file for file in folder.iterdir() if file.suffix in CONTENT_TYPES}
    return files.get(name or "index.html")


def is_same_origin(host: str, origin: str | None) -> bool:
    """Whether a request with these Host and Origin headers may come from the page itself.

    This rejects scripts from other sites, even if their host name resolves to 127.0.0.1 (DNS
    rebinding). Any port is accepted, so that the page can be reached through a tunnel.
    """
    is_loopback = host.partition(":")[0] in (HOST, "localhost")
    return is_loopback and origin in (None, f"http://{host}")


def open_in_browser(url: str) -> None:
    """Open an address in the user's browser, and return at once."""
    # Some browsers do not return until they are closed.
    threading.Thread(target=webbrowser.open, args=(url,), daemon=True).start()


@contextlib.contextmanager
def private_redirect(url: str) -> Iterator[str]:
    """Yield the URL of a temporary file that redirects to `url`, and that only this user can read.

    A browser gets its URL as a command-line argument, which every user can see in the process list.
    """
    # Not a NamedTemporaryFile, which no other program can open on Windows.
    with tempfile.TemporaryDirectory(prefix="quorate-", ignore_cleanup_errors=True) as directory:
        file = Path(directory, "redirect.html")
        file.touch(0o600)
        file.write_text(f'<meta http-equiv="refresh" content="0; url={html.escape(url)}">', "utf-8")
        yield file.as_uri()
