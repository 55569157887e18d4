"""`quorate ui`: the dashboard in the browser."""

import contextlib
from typing import Annotated, get_args

from quorate._util import local_page, terminal
from quorate._util.parameters import Json, Option
from quorate._util.threads import Event
from quorate.cli.browser import NoBrowser, announce
from quorate.cli.service.options import Endpoints, Namespace, Timeout, require_store
from quorate.store.transports.target import StoreAccess

Shown = Annotated[
    str,
    Option(
        **get_args(Endpoints)[1].settings
        | {
            "help": "The store to show: a connection string, a file that contains one, replica "
            "addresses, a folder or postgresql://HOST/DATABASE."
        }
    ),
]


def ui_command(
    endpoints: Shown = "",
    namespace: Namespace = None,
    port: Annotated[
        int, Option(min=0, max=65535, metavar="N", help="The HTTP port (0: any free port).")
    ] = 0,
    no_browser: NoBrowser = False,
    timeout: Timeout = 5.0,
    json: Json = False,
) -> None:
    """Open a live dashboard: replicas, throughput, latency, jobs, locks, keys and events.

    The dashboard listens only on the loopback interface, and runs until you press Ctrl-C. Anyone on
    this machine who knows its URL can act with your permissions, so keep the URL secret.
    """
    # This is imported first, so that a missing extra is reported before anything else.
    from quorate.admin.dashboard.server import DashboardServer

    terminal.keep_stdout_private()
    where = require_store(endpoints).with_access(endpoints, StoreAccess.WATCH)
    with (
        DashboardServer(where, namespace=namespace, port=port, timeout=timeout) as server,
        contextlib.ExitStack() as cleanup,
        contextlib.suppress(KeyboardInterrupt),
    ):
        announce("dashboard", server.url, json=json)
        if not no_browser:
            redirect = cleanup.enter_context(local_page.private_redirect(server.url))
            local_page.open_in_browser(redirect)
        Event().wait()
