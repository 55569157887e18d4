"""`quorate ui`: the dashboard in the browser."""

from __future__ import annotations

import contextlib
import sys
import threading
from typing import Annotated

import typer

from quorate._util import local_page, terminal
from quorate.cli.service.options import Endpoints, Timeout, require_store
from quorate.service.config import DEFAULT_FOLDER


def ui_command(
    endpoints: Endpoints = DEFAULT_FOLDER,
    port: Annotated[
        int, typer.Option(min=0, max=65535, metavar="N", help="The page's port; 0: a free one.")
    ] = 0,
    no_browser: Annotated[bool, typer.Option("--no-browser", help="Only print the URL.")] = False,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """Open a live dashboard: replicas, throughput, latency, jobs, locks, keys and events.

    The page is served to this machine only, until Ctrl-C. It has your rights, so keep its address
    to yourself.
    """
    from quorate.service.dashboard.server import DashboardServer  # --help needs no aiohttp

    require_store(endpoints)
    with (
        DashboardServer(endpoints, port=port, timeout=timeout) as server,
        contextlib.ExitStack() as cleanup,
        contextlib.suppress(KeyboardInterrupt),
    ):
        if json:
            terminal.print_json({"url": server.url})
        else:
            print(server.url)
            terminal.warn("The dashboard is open at this address. Ctrl-C ends it.")
        sys.stdout.flush()
        if not no_browser:
            redirect = cleanup.enter_context(local_page.private_redirect(server.url))
            local_page.open_in_browser(redirect)
        threading.Event().wait()
